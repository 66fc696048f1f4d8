//! Draws the pictures of an animation, which share most of their elements.
//!
//! Setting a text takes much longer than painting it. A picture is therefore cut into *layers*: each
//! text, and each stretch of other elements between two texts. A layer that the previous picture had
//! is not parsed again. The crate `svg` writes one element on each line, and its class names encode
//! their styles, so equal layers look the same.

use super::fonts::Fonts;
use anyhow::{Context, Result};
use resvg::tiny_skia::Pixmap;
use resvg::usvg::Tree;
use std::collections::BTreeMap;

/// The parsed layers of the previous picture, by their source.
#[derive(Default)]
pub struct Layers<'a>(BTreeMap<&'a str, Tree>);

impl<'a> Layers<'a> {
    /// Renders `svg` with `scale` pixels per CSS pixel.
    pub fn rasterize(&mut self, svg: &'a str, scale: f32, fonts: &mut Fonts) -> Result<Pixmap> {
        let (head, sources) = split(svg);
        let mut earlier = std::mem::take(&mut self.0);
        for source in &sources {
            let tree = match earlier.remove(source).or_else(|| self.0.remove(source)) {
                Some(tree) => tree,
                None => fonts.lay_out(&[head, source, END].concat())?,
            };
            self.0.insert(source, tree);
        }
        let trees: Vec<_> = sources.iter().filter_map(|source| self.0.get(source)).collect();
        super::paint(trees.first().context("a picture is empty")?.size(), &trees, scale)
    }
}

const END: &str = "</svg>\n";

/// Returns a picture's root tag with its style sheet, and its layers from the bottom to the top.
fn split(svg: &str) -> (&str, Vec<&str>) {
    const HEAD_END: &str = "</style>\n";
    let (head, body) = svg.split_at(svg.find(HEAD_END).map_or(0, |at| at + HEAD_END.len()));
    let body = body.strip_suffix(END).unwrap_or(body);
    let (mut cuts, mut at, mut depth) = (vec![0], 0, 0);
    for line in body.split_inclusive('\n') {
        // A group or a clip applies to its children together, so it stays whole.
        if line.starts_with("<g ") || line.starts_with("<svg ") {
            depth += 1;
        } else if line.starts_with("</g>") || line.starts_with("</svg>") {
            depth -= 1;
        }
        cuts.extend((depth == 0 && line.starts_with("<text")).then_some(at));
        at += line.len();
        cuts.extend((depth == 0 && line.ends_with("</text>\n")).then_some(at));
    }
    cuts.push(at);
    cuts.dedup();
    (head, cuts.array_windows().map(|&[from, to]| &body[from..to]).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raster::Rasterizer;
    use figure::image::{render_svg, run_to_end};
    use figure::{Frame, MAIN_VIEW};

    #[test]
    fn the_layers_give_the_pixels_of_the_whole_picture() {
        for id in ["cap", "hol"] {
            let (mut figure, _) = lab::open::link(id).expect("a diagram");
            run_to_end(&mut figure);
            let frame = Frame { width: 480.0, height: 270.0, view: MAIN_VIEW, zoom: 1.0 };
            let pictures = [figure.end() / 2, figure.end()].map(|time| {
                figure.seek(time);
                render_svg(&mut figure, frame, svg::Coloring::Light)
            });
            let (mut layers, mut fonts) = (Layers::default(), Fonts::embedded());
            for picture in &pictures {
                assert!(split(picture).1.len() > 3, "{id} has few layers");
                let whole = Rasterizer::new(None).rasterize(picture, 1.0).expect("a picture");
                assert!(layers.rasterize(picture, 1.0, &mut fonts).expect("a picture") == whole);
            }
        }
    }
}
