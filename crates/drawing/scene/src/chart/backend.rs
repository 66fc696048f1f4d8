//! A plotters backend that draws into a scene.
//!
//! Plotters uses integer coordinates and colours, whereas a scene uses fractional pixels and
//! [`Color`]s, which are named by their role. One plotters unit is a twentieth of a pixel, so
//! a 1.25 px hairline is a whole number of units. A plotters colour carries indices instead of a
//! real colour: the [`Color`] in red, the dash pattern in green and the glyph (a point's shape) in
//! blue. [`encode_style`] packs them, and the backend unpacks them when plotters calls it.

use crate::builder::TextStyle;
use crate::item::{Color, Dash, Point, Rect, Scene, Shape, Style};
use crate::tokens;
use plotters::drawing::DrawingAreaErrorKind;
use plotters::style::text_anchor::VPos;
use plotters::style::{RGBAColor, ShapeStyle};
use plotters_backend::{
    BackendColor, BackendCoord, BackendStyle, DrawingBackend, DrawingErrorKind,
};

/// The number of plotters units in a pixel.
const UNITS_PER_PIXEL: f32 = 20.0;
/// The corner radius of rectangles, in pixels.
const CORNER_RADIUS: f32 = 2.0;

/// A plotters backend that adds shapes to a scene. Texts go through [`draw_text`] instead.
pub struct SceneBackend<'a>(pub &'a mut Scene);

/// The result of drawing into a scene, which cannot fail.
pub type DrawResult = Result<(), DrawingErrorKind<!>>;

/// Converts pixels to plotters units.
pub fn units(pixels: f32) -> i32 {
    (pixels * UNITS_PER_PIXEL).round() as i32
}

/// Converts plotters coordinates to a point in pixels.
pub fn point((x, y): BackendCoord) -> Point {
    Point::new(x as f32 / UNITS_PER_PIXEL, y as f32 / UNITS_PER_PIXEL)
}

/// Encodes a style for plotters. `glyph` is the shape that replaces plotters' circles. Without a
/// glyph, circles are not drawn.
pub fn encode_style(style: Style, glyph: Option<Shape>) -> ShapeStyle {
    let color = style.fill.or(style.stroke).map_or(0, |color| color as u8);
    // The code 0 means no glyph.
    let glyph = glyph.map_or(0, |shape| shape as u8 + 1);
    let color = RGBAColor(color, style.dash as u8, glyph, f64::from(style.alpha) / 255.0);
    let stroke_width = units(style.width).unsigned_abs();
    ShapeStyle { color, filled: style.fill.is_some(), stroke_width }
}

/// Draws text at `at` with the given style and vertical alignment. Like the elements of plotters,
/// it is placed at whole units.
pub fn draw_text(scene: &mut Scene, at: Point, text: &str, (style, v_pos): (TextStyle, VPos)) {
    // `baseline_offset` is half the height of a capital.
    let baseline = match v_pos {
        VPos::Top => 2.0 * style.font.baseline_offset(),
        VPos::Center => style.font.baseline_offset(),
        VPos::Bottom => 0.0,
    };
    if !text.is_empty() {
        scene.text(point((units(at.x), units(at.y))).offset(0.0, baseline), text, style);
    }
}

/// Consumes a drawing result, and asserts in debug builds that it is a success.
pub fn assert_drawn(result: &Result<(), DrawingAreaErrorKind<!>>) {
    debug_assert!(result.is_ok(), "drawing into a scene cannot fail");
}

fn decode_color(color: BackendColor) -> Color {
    let (index, _, _) = color.rgb;
    tokens::ALL[usize::from(index)]
}

fn decode_glyph(color: BackendColor) -> Option<Shape> {
    let (_, _, glyph_code) = color.rgb;
    Shape::ALL.get(usize::from(glyph_code).checked_sub(1)?).copied()
}

fn decode_fill(style: &impl BackendStyle) -> Style {
    let color = style.color();
    Style::fill(decode_color(color)).alpha((color.alpha * 255.0).round() as u8)
}

fn decode_stroke(style: &impl BackendStyle) -> Style {
    let Style { fill, alpha, .. } = decode_fill(style);
    let (_, dash_index, _) = style.color().rgb;
    let dash = [Dash::Solid, Dash::Dashed, Dash::Dotted][usize::from(dash_index)];
    let width = style.stroke_width() as f32 / UNITS_PER_PIXEL;
    Style { fill: None, stroke: fill, width, dash, alpha }
}

impl DrawingBackend for SceneBackend<'_> {
    type ErrorType = !;

    fn get_size(&self) -> (u32, u32) {
        (units(self.0.width).unsigned_abs(), units(self.0.height).unsigned_abs())
    }

    fn ensure_prepared(&mut self) -> DrawResult {
        Ok(())
    }

    fn present(&mut self) -> DrawResult {
        Ok(())
    }

    fn draw_pixel(&mut self, at: BackendCoord, color: BackendColor) -> DrawResult {
        self.draw_rect(at, (at.0 + 1, at.1 + 1), &color, true)
    }

    fn draw_line<S: BackendStyle>(
        &mut self,
        from: BackendCoord,
        to: BackendCoord,
        style: &S,
    ) -> DrawResult {
        self.0.line(point(from), point(to), decode_stroke(style));
        Ok(())
    }

    fn draw_rect<S: BackendStyle>(
        &mut self,
        upper_left: BackendCoord,
        bottom_right: BackendCoord,
        style: &S,
        fill: bool,
    ) -> DrawResult {
        let (from, to) = (point(upper_left), point(bottom_right));
        let rect = Rect::new(from.x, from.y, to.x - from.x, to.y - from.y);
        let style = if fill { decode_fill(style) } else { decode_stroke(style) };
        self.0.rect(rect, CORNER_RADIUS, style);
        Ok(())
    }

    fn draw_path<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(
        &mut self,
        path: I,
        style: &S,
    ) -> DrawResult {
        self.0.path().polyline(path.into_iter().map(point)).draw(decode_stroke(style));
        Ok(())
    }

    fn draw_circle<S: BackendStyle>(
        &mut self,
        center: BackendCoord,
        radius: u32,
        style: &S,
        _fill: bool,
    ) -> DrawResult {
        let color = style.color();
        if let Some(shape) = decode_glyph(color) {
            let style = super::glyph(shape, decode_color(color));
            self.0.mark(point(center), shape, radius as f32 / UNITS_PER_PIXEL, style);
        }
        Ok(())
    }

    fn fill_polygon<S: BackendStyle, I: IntoIterator<Item = BackendCoord>>(
        &mut self,
        vert: I,
        style: &S,
    ) -> DrawResult {
        self.0.path().polyline(vert.into_iter().map(point)).close().draw(decode_fill(style));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::item::Item;
    use crate::validate::Validate;
    use plotters::drawing::IntoDrawingArea;
    use plotters::element::{Circle, PathElement, Polygon};

    #[test]
    fn a_style_round_trips_through_plotters() {
        for (number, shape) in Shape::ALL.into_iter().enumerate() {
            assert_eq!(shape as usize, number, "a glyph is encoded as its index");
        }
        let stroke = Style::stroke(Color::Orange, 1.25).dashed().alpha(77);
        assert_eq!(decode_stroke(&encode_style(stroke, None)), stroke);
        let fill = Style::fill(Color::Night).alpha(46);
        assert_eq!(decode_fill(&encode_style(fill, Some(Shape::Arrow))), fill);
    }

    #[test]
    fn elements_of_plotters_become_items() {
        let mut scene = Scene::default();
        scene.clear(40.0, 40.0);
        let area = SceneBackend(&mut scene).into_drawing_area();
        let line = encode_style(Style::stroke(Color::Blue, 2.0).dotted(), None);
        area.draw(&PathElement::new([(0, 0), (400, 205)], line)).expect("a path");
        area.draw(&Polygon::new([(0, 0), (9, 0), (0, 9)], line)).expect("a polygon");
        for glyph in [None, Some(Shape::Diamond)] {
            let style = encode_style(Style::fill(Color::Red), glyph);
            area.draw(&Circle::new((20, 20), 110, style)).expect("a circle");
        }
        drop(area);
        assert_eq!(scene.validate(), Ok(()));
        let [Item::Path { style, .. }, Item::Path { style: fill, .. }, mark] = &scene.items[..]
        else {
            panic!("{:?}", scene.items);
        };
        assert_eq!(*style, Style::stroke(Color::Blue, 2.0).dotted());
        assert_eq!(fill.fill, Some(Color::Blue));
        assert!(matches!(mark, Item::Mark { shape: Shape::Diamond, size: 5.5, .. }), "{mark:?}");
        assert_eq!(scene.segments[1], crate::Segment::Line(Point::new(20.0, 10.25)));
    }

    #[test]
    fn texts_are_positioned_as_in_a_scene() {
        let mut scene = Scene::default();
        scene.clear(100.0, 40.0);
        let text_style = TextStyle::new(12.0).bold().end().muted();
        for text in ["120 ms", ""] {
            draw_text(&mut scene, Point::new(90.0, 20.0), text, (text_style, VPos::Center));
        }
        assert_eq!(scene.validate(), Ok(()));
        let mut direct = Scene::default();
        direct.clear(100.0, 40.0);
        direct.text_middle(Point::new(90.0, 20.0), "120 ms", text_style);
        assert_eq!(scene.items, direct.items);
    }
}
