//! The social card: what a chat shows of a link to a page.

use crate::raster;
use anyhow::Result;
use figure::Figure;
use figure::{Frame, Standing};
use scene::metrics::wrap;
use scene::{Lettering, Point, Rect, Scene, Style, Token};
use svg::{Coloring, Options};

/// Width and height in pixels: what previews are asked to be.
pub const SIZE: (u16, u16) = (1200, 630);

/// The left column: its left side, and how wide its lines may be.
const COLUMN: (f32, f32) = (56.0, 416.0);

/// The still on the right: its left side, and how much larger than on a page it is drawn, since a
/// preview is shown at half its size.
const STILL: (f32, f32) = (512.0, 1.5);

/// A line of text: how high the letters are, and how far apart the baselines.
const LINE: f32 = 1.3;

/// The card of a run at its playhead, as PNG: name, purpose and verdict beside a still.
///
/// # Errors
/// It cannot be drawn.
pub fn card(figure: &mut dyn Figure) -> Result<Vec<u8>> {
    let mut face = face();
    words(figure, &mut face);
    beside(&face, figure)
}

/// The card of the site: what it is about, beside a still of one of its figures.
///
/// # Errors
/// It cannot be drawn.
pub fn of_site(figure: &mut dyn Figure) -> Result<Vec<u8>> {
    let mut face = face();
    let bottom = paragraph(&mut face, 108.0, ABOUT.0, Lettering::new(54.0).bold());
    paragraph(&mut face, bottom + 12.0, ABOUT.1, Lettering::new(27.0).token(Token::Muted));
    beside(&face, figure)
}

/// What the site is about.
const ABOUT: (&str, &str) = (
    "What distributed systems cannot do",
    "An atlas of real protocols that run in your browser, and of what goes wrong.",
);

/// The side of the words, with the site's name.
fn face() -> Scene {
    let (width, height) = (f32::from(SIZE.0), f32::from(SIZE.1));
    let mut face = Scene::default();
    face.clear(width, height);
    face.rect(Rect::new(0.0, 0.0, STILL.0, height), 0.0, Style::fill(Token::Ground));
    let name = Lettering::new(26.0).bold().token(Token::Blue);
    face.text(Point::new(COLUMN.0, height - 48.0), "Bivalent", name);
    face
}

/// Both sides as PNG.
fn beside(face: &Scene, figure: &mut dyn Figure) -> Result<Vec<u8>> {
    let (width, height) = (f32::from(SIZE.0), f32::from(SIZE.1));
    let (left, zoom) = STILL;
    let mut still = Scene::default();
    let frame =
        Frame { width: (width - left) / zoom, height: height / zoom, view: Some(0), zoom: 1.0 };
    figure.scene(frame, &mut still);
    let options = Options { theme: Coloring::Light, ..Options::default() };
    let still = svg::to_svg(&still, &options);
    let face = svg::to_svg(face, &Options { standalone: true, ..options });
    let face = face.trim_end().trim_end_matches("</svg>");
    let card =
        format!("{face}<g transform=\"translate({left} 0) scale({zoom})\">{still}</g></svg>");
    raster::png(&card, 1.0, figure.entry().title)
}

/// The column of words.
fn words(figure: &dyn Figure, face: &mut Scene) {
    let entry = figure.entry();
    let title = Lettering::new(54.0).bold();
    let bottom = paragraph(face, 108.0, entry.title, title);
    let purpose = Lettering::new(27.0).token(Token::Muted);
    let most = if bottom > 250.0 { 4 } else { 5 };
    let said = sentences(entry.purpose, most, purpose);
    let bottom = paragraph(face, bottom + 12.0, said, purpose);
    let verdicts = figure.report().verdicts;
    // What went wrong says more than what did not.
    let worst = verdicts.iter().find(|verdict| verdict.standing == Standing::Violated);
    if let Some(verdict) = worst.or(verdicts.first()) {
        let token = match verdict.standing {
            Standing::Holds => Token::Blue,
            Standing::Violated => Token::Red,
            Standing::Unknown => Token::Muted,
        };
        let says = format!("{} {}", lab::glyph(verdict.standing), verdict.label);
        paragraph(face, bottom + 30.0, &says, Lettering::new(30.0).bold().token(token));
    }
}

/// As many whole sentences of a text as fit into so many lines, and the first at any rate.
fn sentences(text: &str, most: usize, lettering: Lettering) -> &str {
    let mut text = text;
    while wrap(text, lettering.font, COLUMN.1).len() > most {
        let Some(end) = text.trim_end_matches('.').rfind(". ") else { break };
        text = &text[..=end];
    }
    text
}

/// A text in lines, the first with its baseline at `y`; gives the baseline that comes next.
fn paragraph(face: &mut Scene, y: f32, text: &str, lettering: Lettering) -> f32 {
    let (left, width) = COLUMN;
    let mut baseline = y;
    for line in wrap(text, lettering.font, width) {
        face.text(Point::new(left, baseline), line, lettering);
        baseline += lettering.font.size * LINE;
    }
    baseline
}
