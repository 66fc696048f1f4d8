//! Paints a scene on a 2D canvas.
//!
//! A *scene* is a list of drawing items. A
//! *mark* is a small symbol, such as a chart's point. A *series* groups the items of one data set
//! of a chart, and is dimmed while the reader points at another.

use core::f64::consts::TAU;

use js_sys::{Array, JsString};
use scene::metrics::text_width;
use scene::number::push_pixels;
use scene::tokens::{self, Theme};
use scene::{Anchor, Color, Dash, Font, Item, Point, Pose, Rect, Scene, Segment, Shape, Style};
use wasm_bindgen::prelude::*;
use web_sys::CanvasRenderingContext2d;

#[wasm_bindgen]
extern "C" {
    /// A canvas context whose colours are JavaScript strings. `web_sys` would convert a Rust string
    /// for every change of colour.
    type ColorSetters;

    #[wasm_bindgen(method, setter = fillStyle)]
    fn set_fill_style(this: &ColorSetters, color: &JsString);

    #[wasm_bindgen(method, setter = strokeStyle)]
    fn set_stroke_style(this: &ColorSetters, color: &JsString);
}

thread_local! {
    /// The CSS values, indexed by the theme and the colour.
    static PALETTES: [Vec<JsString>; 2] = [palette(Theme::Light), palette(Theme::Dark)];
}

fn palette(theme: Theme) -> Vec<JsString> {
    tokens::ALL.iter().map(|color| tokens::rgb(*color, theme).hex().into()).collect()
}

/// Paints `scene` at the top left corner of the canvas in the colours of `theme`, replacing the
/// previous picture.
///
/// `dpr` is the number of canvas pixels per CSS pixel. The canvas keeps its size. The scene's
/// background is omitted, because the page provides it.
pub fn paint(ctx: &CanvasRenderingContext2d, scene: &Scene, theme: Theme, dpr: f64) {
    Painter::new(ctx, theme, dpr).replace(scene, &|_| true);
}

/// Paints only the `areas` of `scene`, and keeps the rest of the canvas. See [`paint`].
pub(crate) fn paint_areas(
    ctx: &CanvasRenderingContext2d,
    scene: &Scene,
    areas: &[Rect],
    theme: Theme,
    dpr: f64,
) {
    if areas.is_empty() {
        return;
    }
    let mut painter = Painter::new(ctx, theme, dpr);
    // A clip that cut through pixels would blend the two pictures along its edge.
    let ratio = dpr as f32;
    let snap = |length: f32, round: fn(f32) -> f32| round(length * ratio) / ratio;
    let whole_pixels = |area: &Rect| {
        let (x, y) = (snap(area.x, f32::floor), snap(area.y, f32::floor));
        Rect::new(x, y, snap(area.right(), f32::ceil) - x, snap(area.bottom(), f32::ceil) - y)
    };
    let areas: Vec<Rect> = areas.iter().map(whole_pixels).collect();
    ctx.save();
    ctx.begin_path();
    areas.iter().for_each(|area| painter.add_rect(*area));
    ctx.clip();
    painter.replace(scene, &|batch| {
        scene.area_of(batch).is_none_or(|rect| areas.iter().any(|area| area.overlaps(rect)))
    });
    ctx.restore();
}

// The number of items in one canvas path, measured in Chromium without a GPU. Rasterising 4,000
// long lines takes 72 ms as one path, 11 ms with four per path, and 10 ms with one per path. 4,000
// diamonds take 9 ms as one path, and 3.3 ms with sixteen per path. At these sizes, the extra calls
// from Rust still cost little.
const LINES_PER_PATH: usize = 4;
const MARKS_PER_PATH: usize = 16;
/// The radius, in canvas pixels, up to which a disc is drawn as a square. This reduces the time for
/// 4,000 discs from 6 ms to 1.3 ms.
const DOT_RADIUS_MAX: f64 = 2.25;
/// Half the side of a square mark of size 1, as in [`Shape::outline`].
const SQUARE_HALF_SIDE: f32 = 0.9;
/// Half the side of the square with the area of the unit disc: √π / 2.
const DISC_HALF_SIDE: f32 = 0.886;
/// A line counts as vertical or horizontal if it deviates by less than this many CSS pixels.
const ALIGNMENT_TOLERANCE: f32 = 0.01;
/// The number of CSS pixels by which a text may exceed its computed width.
const TEXT_WIDTH_TOLERANCE: f64 = 0.5;
/// The opacity of a dimmed series is divided by this number.
const DIMMING_DIVISOR: u8 = 5;

/// A canvas context and its cached state. A property is set only when it changes, because setting a
/// colour or font for every item costs more than drawing the items.
struct Painter<'a> {
    ctx: &'a CanvasRenderingContext2d,
    dpr: f64,
    theme: Theme,
    /// The fonts used so far, each with its CSS text.
    fonts: Vec<(Font, String)>,
    state: State,
    /// The states to restore at the end of each open clip.
    saved: Vec<State>,
    /// True while the items belong to a dimmed series.
    is_dimmed: bool,
}

/// The last value set for each property of the context, or `None` if it is unknown.
#[derive(Clone, Copy, Default)]
struct State {
    fill: Option<Color>,
    stroke: Option<Color>,
    alpha: Option<u8>,
    /// The line width as `f32::to_bits`.
    width_bits: Option<u32>,
    dash: Option<Dash>,
    font: Option<Font>,
    anchor: Option<Anchor>,
}

impl<'a> Painter<'a> {
    fn new(ctx: &'a CanvasRenderingContext2d, theme: Theme, dpr: f64) -> Self {
        // One unit of the canvas is one CSS pixel from here on.
        let _ = ctx.set_transform(dpr, 0.0, 0.0, dpr, 0.0, 0.0);
        Self {
            ctx,
            dpr,
            theme,
            fonts: Vec::new(),
            state: State::default(),
            saved: Vec::new(),
            is_dimmed: false,
        }
    }

    /// Erases the canvas within its clip, and draws the batches of `scene` that are needed.
    fn replace(&mut self, scene: &Scene, is_needed: &dyn Fn(&[Item]) -> bool) {
        self.ctx.clear_rect(0.0, 0.0, f64::from(scene.width), f64::from(scene.height));
        self.ctx.set_line_join("round");
        let is_background =
            |item: &Item| matches!(item, Item::Rect { rect, .. } if *rect == scene.bounds());
        for batch in scene.batches().filter(|batch| !is_background(&batch[0]) && is_needed(batch)) {
            self.draw(scene, batch);
        }
    }

    /// Draws one batch from [`Scene::batches`]. Its items differ only in position.
    fn draw(&mut self, scene: &Scene, batch: &[Item]) {
        match &batch[0] {
            Item::Rect { rect, radius, style } => self.rect(*rect, *radius, *style),
            Item::Circle { center, radius, style } => {
                self.ctx.begin_path();
                self.add_circle(*center, *radius);
                self.fill_and_stroke(*style);
            }
            Item::Line { style, .. } => self.lines(batch, Style { fill: None, ..*style }),
            Item::Path { path, style } => {
                self.ctx.begin_path();
                self.segments(&scene.segments[path.start as usize..path.end as usize]);
                self.fill_and_stroke(*style);
            }
            Item::Text { at, text, font, anchor, color } => {
                self.set_text_style(*font, *anchor, *color);
                // The layout assumed this width, so a wider system font is condensed to fit.
                let (x, y) = (f64::from(at.x), f64::from(at.y));
                let width = f64::from(text_width(text, *font)) + TEXT_WIDTH_TOLERANCE;
                let _ = self.ctx.fill_text_with_max_width(text, x, y, width);
            }
            Item::Mark { shape, size, style, .. } => self.marks(batch, *shape, *size, *style),
            Item::Clip(rect) => {
                self.ctx.save();
                self.saved.push(self.state);
                self.ctx.begin_path();
                self.add_rect(*rect);
                self.ctx.clip();
            }
            Item::EndClip => {
                if let Some(state) = self.saved.pop() {
                    // `restore` also resets the context's properties, so the cache must follow.
                    self.ctx.restore();
                    self.state = state;
                }
            }
            Item::Series(id) => self.is_dimmed = scene.is_dimmed(*id),
            Item::EndSeries => self.is_dimmed = false,
        }
    }

    fn rect(&mut self, rect: Rect, radius: f32, style: Style) {
        // A plain filled rectangle needs no path.
        if let Some(color) = style.fill
            && style.stroke.is_none()
            && radius <= 0.0
        {
            self.set_alpha(style.alpha);
            self.set_fill(color);
            let [x, y, w, h] = [rect.x, rect.y, rect.w, rect.h].map(f64::from);
            return self.ctx.fill_rect(x, y, w, h);
        }
        self.ctx.begin_path();
        if radius > 0.0 {
            let [x, y, w, h] = [rect.x, rect.y, rect.w, rect.h].map(f64::from);
            let _ = self.ctx.round_rect_with_f64(x, y, w, h, f64::from(radius));
        } else {
            self.add_rect(rect);
        }
        self.fill_and_stroke(style);
    }

    fn lines(&mut self, batch: &[Item], style: Style) {
        for chunk in batch.chunks(LINES_PER_PATH) {
            self.ctx.begin_path();
            for item in chunk {
                if let Item::Line { from, to, .. } = item {
                    let (from, to) = self.snap_to_pixels(*from, *to, style.width);
                    self.move_to(from);
                    self.line_to(to);
                }
            }
            self.fill_and_stroke(style);
        }
    }

    /// Moves a horizontal or vertical line by less than a pixel, so that its edges lie on the pixel
    /// grid and a thin line is not blurred across two pixels. Other lines are unchanged.
    fn snap_to_pixels(&self, mut from: Point, mut to: Point, width: f32) -> (Point, Point) {
        let dpr = self.dpr as f32;
        let snap = |middle: f32| {
            let edge = middle - width / 2.0;
            (edge * dpr).round() / dpr + width / 2.0
        };
        if (from.x - to.x).abs() < ALIGNMENT_TOLERANCE {
            from.x = snap(from.x);
            to.x = from.x;
        } else if (from.y - to.y).abs() < ALIGNMENT_TOLERANCE {
            from.y = snap(from.y);
            to.y = from.y;
        }
        (from, to)
    }

    fn marks(&mut self, batch: &[Item], shape: Shape, size: f32, style: Style) {
        if let Some(color) = style.fill
            && style.stroke.is_none()
            && let Some(half) = self.square_half_side(shape, size, batch)
        {
            self.set_alpha(style.alpha);
            self.set_fill(color);
            for item in batch {
                if let Item::Mark { at, .. } = item {
                    let (x, y) = (f64::from(at.x - half), f64::from(at.y - half));
                    self.ctx.fill_rect(x, y, f64::from(2.0 * half), f64::from(2.0 * half));
                }
            }
            return;
        }
        for chunk in batch.chunks(MARKS_PER_PATH) {
            self.ctx.begin_path();
            for item in chunk {
                let Item::Mark { at, turn, .. } = item else { continue };
                match shape {
                    Shape::Circle => self.add_circle(*at, size),
                    _ => self.add_polylines(shape, Pose::new(*at, size, *turn), style),
                }
            }
            self.fill_and_stroke(style);
        }
    }

    /// Returns half the side of a square that can replace each mark, because `fill_rect` is faster
    /// than a path. This works for upright squares, and for discs so small that no corners show.
    fn square_half_side(&self, shape: Shape, size: f32, batch: &[Item]) -> Option<f32> {
        // `turn` is the mark's rotation, which must be exactly zero.
        let upright = |item: &Item| matches!(item, Item::Mark { turn, .. } if turn.abs() <= 0.0);
        match shape {
            Shape::Square if batch.iter().all(upright) => Some(size * SQUARE_HALF_SIDE),
            Shape::Circle if f64::from(size) * self.dpr <= DOT_RADIUS_MAX => {
                Some(size * DISC_HALF_SIDE)
            }
            _ => None,
        }
    }

    fn add_polylines(&self, shape: Shape, pose: Pose, style: Style) {
        for line in shape.outline() {
            self.move_to(pose.transform(line[0]));
            for &point in &line[1..] {
                self.line_to(pose.transform(point));
            }
            // Filling closes a path implicitly, and Chromium's closePath is slow in a path with
            // many subpaths.
            if shape.is_closed() && style.stroke.is_some() {
                self.ctx.close_path();
            }
        }
    }

    fn segments(&self, segments: &[Segment]) {
        for segment in segments {
            match *segment {
                Segment::Move(to) => self.move_to(to),
                Segment::Line(to) => self.line_to(to),
                Segment::Cubic(a, b, to) => {
                    let [ax, ay, bx, by, x, y] = [a.x, a.y, b.x, b.y, to.x, to.y].map(f64::from);
                    self.ctx.bezier_curve_to(ax, ay, bx, by, x, y);
                }
                Segment::Close => self.ctx.close_path(),
            }
        }
    }

    fn add_circle(&self, at: Point, radius: f32) {
        // Without this move, the canvas would join the circle to the path's previous point.
        self.move_to(at.offset(radius, 0.0));
        let _ = self.ctx.arc(f64::from(at.x), f64::from(at.y), f64::from(radius), 0.0, TAU);
    }

    fn add_rect(&self, rect: Rect) {
        let [x, y, w, h] = [rect.x, rect.y, rect.w, rect.h].map(f64::from);
        self.ctx.rect(x, y, w, h);
    }

    fn move_to(&self, to: Point) {
        self.ctx.move_to(f64::from(to.x), f64::from(to.y));
    }

    fn line_to(&self, to: Point) {
        self.ctx.line_to(f64::from(to.x), f64::from(to.y));
    }

    /// Fills and strokes the current path.
    fn fill_and_stroke(&mut self, style: Style) {
        self.set_alpha(style.alpha);
        if let Some(color) = style.fill {
            self.set_fill(color);
            self.ctx.fill();
        }
        if let Some(color) = style.stroke {
            if update_cache(&mut self.state.stroke, color) {
                self.set_color(ColorSetters::set_stroke_style, color);
            }
            if update_cache(&mut self.state.width_bits, style.width.to_bits()) {
                self.ctx.set_line_width(f64::from(style.width));
            }
            if update_cache(&mut self.state.dash, style.dash) {
                // These are the lengths of a dash and a gap. A canvas reads a plain array faster
                // than a typed array.
                let lengths = match style.dash {
                    Dash::Solid => Array::new(),
                    Dash::Dashed => Array::of2(&4.0.into(), &3.0.into()),
                    Dash::Dotted => Array::of2(&1.0.into(), &3.0.into()),
                };
                let _ = self.ctx.set_line_dash(&lengths);
            }
            self.ctx.stroke();
        }
    }

    fn set_text_style(&mut self, font: Font, anchor: Anchor, color: Color) {
        self.set_alpha(u8::MAX);
        self.set_fill(color);
        if update_cache(&mut self.state.anchor, anchor) {
            self.ctx.set_text_align(match anchor {
                Anchor::Start => "left",
                Anchor::Middle => "center",
                Anchor::End => "right",
            });
        }
        if update_cache(&mut self.state.font, font) {
            let cached = self.fonts.iter().position(|(cached, _)| *cached == font);
            let index = cached.unwrap_or_else(|| {
                self.fonts.push((font, css_font(font)));
                self.fonts.len() - 1
            });
            let (_, css) = &self.fonts[index];
            self.ctx.set_font(css);
        }
    }

    fn set_fill(&mut self, color: Color) {
        if update_cache(&mut self.state.fill, color) {
            self.set_color(ColorSetters::set_fill_style, color);
        }
    }

    fn set_color(&self, setter: fn(&ColorSetters, &JsString), color: Color) {
        let theme = usize::from(self.theme == Theme::Dark);
        PALETTES.with(|it| setter(self.ctx.unchecked_ref(), &it[theme][color as usize]));
    }

    fn set_alpha(&mut self, alpha: u8) {
        let alpha = if self.is_dimmed { alpha / DIMMING_DIVISOR } else { alpha };
        if update_cache(&mut self.state.alpha, alpha) {
            self.ctx.set_global_alpha(f64::from(alpha) / 255.0);
        }
    }
}

/// Stores `value`, and returns true if it differs from the cached value.
fn update_cache<T: Copy + PartialEq>(cached: &mut Option<T>, value: T) -> bool {
    cached.replace(value) != Some(value)
}

/// Formats a font for CSS, such as `600 12px system-ui,...`.
fn css_font(font: Font) -> String {
    let mut css = String::from(if font.bold { "600 " } else { "" });
    push_pixels(&mut css, font.size);
    css.push_str("px ");
    css.push_str(tokens::FAMILY);
    css
}
