//! Writes a picture as a vector PDF, with the text layout and the fonts of its PNG.
//!
//! It converts only the parts of SVG that scenes use: paths and text in plain colours, and
//! rectangular clips. The general converters would each add a second version of the SVG parser.

use anyhow::{Context, Result};
use krilla::configure::{ConfigurationBuilder, PdfVersion};
use krilla::geom::{Path, PathBuilder, Point, Transform};
use krilla::metadata::Metadata;
use krilla::num::NormalizedF32;
use krilla::page::PageSettings;
use krilla::paint::{Fill, FillRule, LineJoin, Paint, Stroke, StrokeDash};
use krilla::surface::Surface;
use krilla::text::{Font, GlyphId, KrillaGlyph, Tag};
use krilla::{Document, SerializeSettings, color::rgb};
use resvg::usvg::{self, Node, tiny_skia_path::PathSegment};
use std::collections::BTreeMap;

/// An inch has 72 points, and 96 CSS pixels.
const POINTS_PER_PIXEL: f32 = 0.75;

/// Returns a PDF whose only page is the picture, with `description` in its metadata.
pub fn encode(tree: &usvg::Tree, description: &str) -> Result<Vec<u8>> {
    // pdfLaTeX warns of a picture in a later version than its own default.
    let configuration = ConfigurationBuilder::new().with_version(PdfVersion::Pdf15).finish();
    let configuration = configuration.expect("there is no validator to disagree");
    let mut document = Document::new_with(SerializeSettings { configuration, ..<_>::default() });
    document.set_metadata(Metadata::new().description(description.to_owned()));
    let [width, height] =
        [tree.size().width(), tree.size().height()].map(|it| it * POINTS_PER_PIXEL);
    let mut page = document
        .start_page_with(PageSettings::from_wh(width, height).context("the picture is empty")?);
    let mut painter = Painter { tree, surface: page.surface(), fonts: BTreeMap::new() };
    painter.surface.push_transform(&Transform::from_scale(POINTS_PER_PIXEL, POINTS_PER_PIXEL));
    painter.group(tree.root());
    painter.surface.pop();
    drop(painter);
    page.finish();
    Ok(document.finish()?)
}

struct Painter<'a> {
    tree: &'a usvg::Tree,
    surface: Surface<'a>,
    fonts: BTreeMap<FontInstance, Option<Font>>,
}

/// A font, with the tag of each of its variable axes and the bits of that axis's value.
type FontInstance = (usvg::FontKey, Vec<([u8; 4], u32)>);

impl Painter<'_> {
    fn group(&mut self, group: &usvg::Group) {
        self.surface.push_transform(&transform(group.transform()));
        let clip = match group.clip_path().map(|it| it.root().children()) {
            Some([Node::Path(rectangle)]) => outline(rectangle),
            _ => None,
        };
        clip.iter().for_each(|it| self.surface.push_clip_path(it, &FillRule::NonZero));
        for node in group.children() {
            match node {
                Node::Group(inner) => self.group(inner),
                // Without a fill or a stroke, krilla would fill the path in black.
                Node::Path(path) if path.fill().is_some() || path.stroke().is_some() => {
                    self.surface.set_fill(path.fill().map(fill));
                    self.surface.set_stroke(path.stroke().map(stroke));
                    outline(path).iter().for_each(|it| self.surface.draw_path(it));
                }
                Node::Text(text) => text.layouted().iter().for_each(|span| self.text(span)),
                Node::Path(_) | Node::Image(_) => {}
            }
        }
        clip.iter().for_each(|_| self.surface.pop());
        self.surface.pop();
    }

    fn text(&mut self, span: &usvg::layout::Span) {
        self.surface.set_fill(span.fill.as_ref().map(fill));
        self.surface.set_stroke(None);
        for glyph in &span.positioned_glyphs {
            let Some(font) = self.font(glyph.font, &span.variations) else { continue };
            // The glyph's transform includes the scale of the font size, which krilla also applies.
            let (size, text) = (glyph.font_size(), &glyph.text);
            let scale = font.units_per_em() / size;
            self.surface.push_transform(&transform(glyph.transform().pre_scale(scale, scale)));
            let id = GlyphId::new(glyph.id.0);
            let glyphs = [KrillaGlyph::new(id, 0.0, 0.0, 0.0, 0.0, 0..text.len(), None)];
            self.surface.draw_glyphs(Point::from_xy(0.0, 0.0), &glyphs, font, text, size, false);
            self.surface.pop();
        }
    }

    /// Loads a font. A variable font takes its weight from `axes`, and a static font ignores them.
    fn font(&mut self, key: usvg::FontKey, axes: &[usvg::FontVariation]) -> Option<Font> {
        let instance = (key, axes.iter().map(|it| (it.tag, it.value.to_bits())).collect());
        let load = || {
            let file = self.tree.font(key)?;
            let axes: Vec<_> = axes.iter().map(|it| (Tag::new(&it.tag), it.value)).collect();
            Font::new_variable(file.data.clone().into(), file.index, &axes)
        };
        self.fonts.entry(instance).or_insert_with(load).clone()
    }
}

fn transform(it: usvg::Transform) -> Transform {
    Transform::from_row(it.sx, it.ky, it.kx, it.sy, it.tx, it.ty)
}

fn outline(path: &usvg::Path) -> Option<Path> {
    let mut builder = PathBuilder::new();
    for segment in path.data().segments() {
        match segment {
            PathSegment::MoveTo(to) => builder.move_to(to.x, to.y),
            PathSegment::LineTo(to) => builder.line_to(to.x, to.y),
            PathSegment::QuadTo(a, to) => builder.quad_to(a.x, a.y, to.x, to.y),
            PathSegment::CubicTo(a, b, to) => builder.cubic_to(a.x, a.y, b.x, b.y, to.x, to.y),
            PathSegment::Close => builder.close(),
        }
    }
    builder.finish()
}

fn ink(paint: &usvg::Paint, opacity: usvg::Opacity) -> (Paint, NormalizedF32) {
    let color = if let usvg::Paint::Color(color) = paint { *color } else { usvg::Color::black() };
    let opacity = NormalizedF32::new(opacity.get()).unwrap_or(NormalizedF32::ONE);
    (rgb::Color::new(color.red, color.green, color.blue).into(), opacity)
}

fn fill(fill: &usvg::Fill) -> Fill {
    let (paint, opacity) = ink(fill.paint(), fill.opacity());
    Fill { paint, opacity, rule: FillRule::NonZero }
}

fn stroke(stroke: &usvg::Stroke) -> Stroke {
    let ((paint, opacity), width) = (ink(stroke.paint(), stroke.opacity()), stroke.width().get());
    let dash = stroke.dasharray().map(|it| StrokeDash { array: it.to_vec(), offset: 0.0 });
    Stroke { paint, opacity, width, dash, line_join: LineJoin::Round, ..Stroke::default() }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Selects a font whose only letter, I, grows from a hairline to a block along the axis `wght`.
    struct VariableBar;

    impl usvg::FontResolver for VariableBar {
        fn select_font(&self, _: &usvg::Font) -> Option<usvg::FontKey> {
            Some(usvg::FontKey(0))
        }

        fn select_fallback(
            &self,
            _: char,
            _: &usvg::Font,
            _: &[usvg::FontKey],
        ) -> Option<usvg::FontKey> {
            None
        }

        fn load(&self, _: usvg::FontKey) -> Option<usvg::FontData> {
            Some(usvg::FontData::new(
                include_bytes!("../../tests/all/variable-bar.ttf").to_vec(),
                0,
            ))
        }
    }

    fn pdf(weights: [u16; 2]) -> Vec<u8> {
        let texts = weights.map(|it| format!("<text y='20' font-weight='{it}'>I</text>")).concat();
        let svg =
            format!("<svg xmlns='http://www.w3.org/2000/svg' width='30' height='30'>{texts}</svg>");
        let resolvers = usvg::Resolvers { font: &VariableBar, ..<_>::default() };
        let tree = usvg::Tree::from_str(&svg, &<_>::default(), &resolvers).unwrap();
        encode(&tree, "").unwrap()
    }

    #[test]
    fn a_variable_font_is_embedded_once_for_each_weight() {
        let count = |weights| String::from_utf8_lossy(&pdf(weights)).matches("/FontFile2").count();
        assert_eq!([count([400, 400]), count([400, 700])], [1, 2]);
        assert!(pdf([400, 400]) != pdf([100, 100]), "the text has the font's default weight");
    }
}
