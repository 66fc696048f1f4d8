//! Conversion of scene items to SVG elements.
//!
//! A *mark* is a small shape, such as a dot or an arrowhead. Consecutive lines or marks that look
//! alike form a *batch*, which becomes one `path` element. Any other item is a batch of its own.

use scene::metrics::{is_measured, text_width};
use scene::number::push_pixels;
use scene::{Anchor, Color, Font, Item, Point, Pose, Rect, Scene, Segment, Shape, Style};

use crate::escape::push_escaped;
use crate::sheet::StyleSheet;

/// The elements written so far.
pub(crate) struct Body<'a> {
    out: String,
    sheet: &'a mut StyleSheet,
}

impl<'a> Body<'a> {
    pub(crate) fn new(sheet: &'a mut StyleSheet) -> Self {
        Self { out: String::new(), sheet }
    }

    pub(crate) fn finish(self) -> String {
        self.out
    }

    /// Writes all items of a scene, each batch as one element.
    pub(crate) fn items(&mut self, scene: &Scene) {
        for batch in scene.batches() {
            self.batch(scene, batch);
        }
    }

    /// Writes a rectangle.
    pub(crate) fn rect(&mut self, rect: Rect, radius: f32, style: Style) {
        self.open("<rect", style);
        push_box(&mut self.out, rect);
        if radius > 0.0 {
            push_attribute(&mut self.out, "rx", radius);
        }
        self.out.push_str("/>\n");
    }

    fn batch(&mut self, scene: &Scene, batch: &[Item]) {
        match &batch[0] {
            Item::Rect { rect, radius, style } => self.rect(*rect, *radius, *style),
            Item::Circle { center, radius, style } => {
                self.open("<circle", *style);
                push_attribute(&mut self.out, "cx", center.x);
                push_attribute(&mut self.out, "cy", center.y);
                push_attribute(&mut self.out, "r", *radius);
                self.out.push_str("/>\n");
            }
            Item::Line { style, .. } => self.lines(batch, *style),
            Item::Path { path, style } => {
                self.segments(&scene.segments[path.start as usize..path.end as usize], *style);
            }
            Item::Text { at, text, font, anchor, color } => {
                self.text(*at, text, (*font, *anchor, *color));
            }
            Item::Mark { shape, style, .. } => self.marks(batch, *shape, *style),
            // A nested svg clips without an id, which would have to be unique in a page.
            Item::Clip(rect) => {
                self.out.push_str("<svg");
                push_box(&mut self.out, *rect);
                self.out.push_str(" viewBox=\"");
                for (index, value) in [rect.x, rect.y, rect.w, rect.h].into_iter().enumerate() {
                    if index > 0 {
                        self.out.push(' ');
                    }
                    push_length(&mut self.out, value);
                }
                self.out.push_str("\">\n");
            }
            Item::EndClip => self.out.push_str("</svg>\n"),
            Item::Series(id) => self.sheet.push_series(&mut self.out, *id),
            Item::EndSeries => self.out.push_str("</g>\n"),
        }
    }

    fn lines(&mut self, batch: &[Item], style: Style) {
        self.open_path(style);
        for item in batch {
            if let Item::Line { from, to, .. } = item {
                push_command(&mut self.out, 'M', &[*from]);
                push_command(&mut self.out, 'L', &[*to]);
            }
        }
        self.out.push_str("\"/>\n");
    }

    fn segments(&mut self, segments: &[Segment], style: Style) {
        self.open_path(style);
        for segment in segments {
            match *segment {
                Segment::Move(to) => push_command(&mut self.out, 'M', &[to]),
                Segment::Line(to) => push_command(&mut self.out, 'L', &[to]),
                Segment::Cubic(a, b, to) => push_command(&mut self.out, 'C', &[a, b, to]),
                Segment::Close => self.out.push('Z'),
            }
        }
        self.out.push_str("\"/>\n");
    }

    fn marks(&mut self, batch: &[Item], shape: Shape, style: Style) {
        self.open_path(style);
        for item in batch {
            let Item::Mark { at, size, turn, .. } = item else { continue };
            // A circle has an empty outline, so the loop below adds nothing for it.
            if shape == Shape::Circle {
                push_circle(&mut self.out, *at, *size);
            }
            let pose = Pose::new(*at, *size, *turn);
            for line in shape.outline() {
                for (index, &point) in line.iter().enumerate() {
                    push_command(
                        &mut self.out,
                        if index == 0 { 'M' } else { 'L' },
                        &[pose.transform(point)],
                    );
                }
                if shape.is_closed() {
                    self.out.push('Z');
                }
            }
        }
        self.out.push_str("\"/>\n");
    }

    fn text(&mut self, at: Point, text: &str, (font, anchor, color): (Font, Anchor, Color)) {
        self.out.push_str("<text");
        self.sheet.push_text_style(&mut self.out, font, anchor, color);
        push_attribute(&mut self.out, "x", at.x);
        push_attribute(&mut self.out, "y", at.y);
        // `textLength` forces the width that the layout used, whatever font the reader has. It is
        // left out where that width is only an estimate, which would distort the glyphs.
        if text.len() > 1 && is_measured(text) {
            push_attribute(&mut self.out, "textLength", text_width(text, font));
            self.out.push_str(" lengthAdjust=\"spacingAndGlyphs\"");
        }
        self.out.push('>');
        push_escaped(&mut self.out, text);
        self.out.push_str("</text>\n");
    }

    fn open(&mut self, tag: &str, style: Style) {
        self.out.push_str(tag);
        self.sheet.push_style(&mut self.out, style);
    }

    fn open_path(&mut self, style: Style) {
        self.open("<path", style);
        self.out.push_str(" d=\"");
    }
}

/// Writes a length to the nearest tenth of a pixel.
pub(crate) fn push_length(out: &mut String, value: f32) {
    push_pixels(out, to_tenths(value));
}

fn to_tenths(length: f32) -> f32 {
    (length * 10.0).round() / 10.0
}

/// Writes an attribute that is a length in pixels.
pub(crate) fn push_attribute(out: &mut String, name: &str, value: f32) {
    out.push(' ');
    out.push_str(name);
    out.push_str("=\"");
    push_length(out, value);
    out.push('"');
}

/// Writes the attributes of a rectangle.
pub(crate) fn push_box(out: &mut String, rect: Rect) {
    push_attribute(out, "x", rect.x);
    push_attribute(out, "y", rect.y);
    push_attribute(out, "width", rect.w);
    push_attribute(out, "height", rect.h);
}

/// Writes a path command with its points.
fn push_command(out: &mut String, command: char, points: &[Point]) {
    out.push(command);
    for (index, value) in points.iter().flat_map(|point| [point.x, point.y]).enumerate() {
        let number_start = out.len();
        push_length(out, value);
        // A minus sign already separates two numbers.
        if index > 0 && out.as_bytes().get(number_start) != Some(&b'-') {
            out.insert(number_start, ' ');
        }
    }
}

/// Writes a circle as two semicircles: from its leftmost point to the right, and back.
fn push_circle(out: &mut String, at: Point, radius: f32) {
    // The diameter must be exactly twice the written radius.
    let radius = to_tenths(radius);
    push_command(out, 'M', &[at.offset(-radius, 0.0)]);
    for dx_in_radii in [2.0, -2.0] {
        push_command(out, 'a', &[Point::new(radius, radius)]);
        // The arc's rotation, large-arc flag and sweep flag. Its relative end point follows.
        out.push_str(" 0 1 0 ");
        push_length(out, dx_in_radii * radius);
        out.push_str(" 0");
    }
    out.push('Z');
}
