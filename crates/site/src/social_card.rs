//! Social cards: the preview images that chat apps and social networks show for a link.
//!
//! A static host returns the same card for every run of a page. A card therefore shows no result:
//! its picture is a sketch of the diagram, without words, status symbols or status colours.

#[cfg(feature = "raster")]
use crate::raster::png;
use anyhow::Result;
use figure::{Figure, Frame};
use scene::metrics::wrap;
use scene::{Color, Item, Point, Rect, Scene, Shape, Style, TextStyle};
use svg::{Coloring, Options};

/// The width and height in pixels that Open Graph consumers recommend.
pub const SIZE: (u16, u16) = (1200, 630);

const TEXT_LEFT: f32 = 56.0;
const TEXT_WIDTH: f32 = 416.0;
const FIGURE_LEFT: f32 = 512.0;

/// The figure is enlarged because previews are shown at half size.
const FIGURE_ZOOM: f32 = 1.5;

const TITLE_SIZE: f32 = 54.0;
const TITLE_BASELINE: f32 = 108.0;
const SUBTITLE_SIZE: f32 = 27.0;
const SUBTITLE_GAP: f32 = 12.0;

/// A title that ends below this line has more than two lines, and leaves the subtitle less room.
const SHORT_TITLE_BOTTOM: f32 = 250.0;

const SITE_NAME_SIZE: f32 = 26.0;
const BOTTOM_MARGIN: f32 = 48.0;

/// The distance between baselines, as a multiple of the font size.
const LINE_HEIGHT: f32 = 1.3;

const SITE_TITLE: &str = "What distributed systems cannot do";
const SITE_SUBTITLE: &str = "Fifteen interactive diagrams that run real protocols in your browser.";

/// Returns a diagram's card as PNG: its title and purpose next to a sketch of the figure.
pub fn for_diagram(figure: &mut Figure) -> Result<Vec<u8>> {
    compose(&text_panel(figure.entry().title, figure.entry().purpose), figure)
}

/// Returns the site's card as PNG: its headline next to a sketch of the figure.
pub fn for_site(figure: &mut Figure) -> Result<Vec<u8>> {
    compose(&text_panel(SITE_TITLE, SITE_SUBTITLE), figure)
}

/// Draws the text column: the site's name, a title, and as much of the subtitle as fits.
fn text_panel(title: &str, subtitle: &str) -> Scene {
    let (width, height) = (f32::from(SIZE.0), f32::from(SIZE.1));
    let mut panel = Scene::default();
    panel.clear(width, height);
    panel.rect(Rect::new(0.0, 0.0, FIGURE_LEFT, height), 0.0, Style::fill(Color::Ground));
    let name = TextStyle::new(SITE_NAME_SIZE).bold().color(Color::Blue);
    panel.text(Point::new(TEXT_LEFT, height - BOTTOM_MARGIN), "Bivalent", name);
    let bottom = paragraph(&mut panel, TITLE_BASELINE, title, TextStyle::new(TITLE_SIZE).bold());
    let style = TextStyle::new(SUBTITLE_SIZE).color(Color::Muted);
    let subtitle =
        leading_sentences(subtitle, if bottom > SHORT_TITLE_BOTTOM { 6 } else { 7 }, style);
    paragraph(&mut panel, bottom + SUBTITLE_GAP, subtitle, style);
    panel
}

/// Places the figure next to the text panel and returns the PNG.
fn compose(panel: &Scene, figure: &mut Figure) -> Result<Vec<u8>> {
    let (width, height) = (f32::from(SIZE.0), f32::from(SIZE.1));
    let (left, zoom) = (FIGURE_LEFT, FIGURE_ZOOM);
    let mut picture = Scene::default();
    let frame = Frame {
        width: (width - left) / zoom,
        height: height / zoom,
        view: figure::MAIN_VIEW,
        zoom: 1.0,
    };
    figure.draw_for_export(frame, &mut picture);
    picture.items.retain_mut(restyle_for_sketch);
    let options = Options { theme: Coloring::Light, ..Options::default() };
    let picture = svg::to_svg(&picture, &options);
    let panel = svg::to_svg(panel, &Options { standalone: true, ..options });
    // Reopen the panel's SVG to nest the picture in it.
    let panel = panel.trim_end().trim_end_matches("</svg>");
    let card =
        format!("{panel}<g transform=\"translate({left} 0) scale({zoom})\">{picture}</g></svg>");
    png(&card, 1.0, figure.entry().title)
}

#[cfg(not(feature = "raster"))]
fn png(_svg: &str, _scale: f32, title: &str) -> Result<Vec<u8>> {
    anyhow::bail!("the card of {title} needs the feature `raster`")
}

/// Gives an item neutral colours. Returns false, to drop the item, if it could reveal a result.
fn restyle_for_sketch(item: &mut Item) -> bool {
    match item {
        Item::Text { .. } | Item::Mark { shape: Shape::Check | Shape::Cross, .. } => return false,
        Item::Rect { style, .. }
        | Item::Circle { style, .. }
        | Item::Line { style, .. }
        | Item::Path { style, .. }
        | Item::Mark { style, .. } => {
            style.fill = style.fill.map(neutral);
            style.stroke = style.stroke.map(neutral);
        }
        Item::Clip(_) | Item::EndClip | Item::Series(_) | Item::EndSeries => {}
    }
    true
}

/// Keeps the backgrounds and the greys, and replaces every other colour with the ink's.
fn neutral(color: Color) -> Color {
    match color {
        Color::Ground | Color::Surface | Color::Line | Color::Muted | Color::Gray => color,
        _ => Color::Ink,
    }
}

/// Returns the leading sentences that fit into `max_lines`, and always at least one.
fn leading_sentences(text: &str, max_lines: usize, style: TextStyle) -> &str {
    let mut text = text;
    while wrap(text, style.font, TEXT_WIDTH).len() > max_lines {
        let Some(end) = text.trim_end_matches('.').rfind(". ") else { break };
        text = &text[..=end];
    }
    text
}

/// Draws wrapped text with its first baseline at `y`. Returns the next free baseline.
fn paragraph(panel: &mut Scene, y: f32, text: &str, style: TextStyle) -> f32 {
    let mut baseline = y;
    for line in wrap(text, style.font, TEXT_WIDTH) {
        panel.text(Point::new(TEXT_LEFT, baseline), line, style);
        baseline += style.font.size * LINE_HEIGHT;
    }
    baseline
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The tested draft has the card of only one diagram.
    #[test]
    #[ignore = "slow: cargo xtask test"]
    fn every_diagram_has_a_card_with_a_sketch() {
        for entry in ::catalogue::ENTRIES {
            let (mut figure, _) = lab::open::link(entry.id).expect("a diagram");
            while figure.work(figure::image::SLICE) {}
            figure.seek(figure.representative_time());
            let file = for_diagram(&mut figure).expect(entry.id);
            let mut reader =
                ::png::Decoder::new(std::io::Cursor::new(file)).read_info().expect("a PNG");
            let mut bytes = vec![0; reader.output_buffer_size().expect("a small picture")];
            let info = reader.next_frame(&mut bytes).expect("a picture");
            assert_eq!((info.width, info.height), (SIZE.0.into(), SIZE.1.into()), "{}", entry.id);
            let left = FIGURE_LEFT as usize * info.color_type.samples();
            let is_plain = |row: &[u8]| row[left..] == bytes[left..info.line_size];
            assert!(!bytes.chunks(info.line_size).all(is_plain), "{} has no sketch", entry.id);
        }
    }
}
