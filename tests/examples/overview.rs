//! Draws the README's picture of all diagrams, each as its page opens.
//!
//! `cargo xtask regenerate pictures` runs this program.

use content::lessons;
use figure::image::{append_scene, run_for_view};
use figure::{Entry, Frame};
use params::Link;
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

const FILE: &str = "docs/diagrams.png";
const COLUMNS: usize = 3;
const PADDING: f32 = 8.0;
const PICTURE: Frame = Frame { width: 820.0, height: 430.0, view: 0, zoom: 1.0 };
const TITLE_HEIGHT: f32 = 64.0;
const GAP: f32 = 28.0;

/// The number of pixels for each CSS pixel. The image is then about twice as wide as a README.
const SCALE: f32 = 0.65;

fn opening_picture(entry: &'static Entry) -> Scene {
    let example = lessons::of(entry.id).first_example();
    let link = Link { moment: Some(example.at.as_us()), ..Link::parse(&example.link).0 };
    let mut figure = entry.open(&link);
    run_for_view(&mut figure, PICTURE.view);
    let mut scene = Scene::default();
    figure.draw(PICTURE, &mut scene);
    scene
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let (width, height) = (PICTURE.width + 2.0 * PADDING, TITLE_HEIGHT + PICTURE.height + PADDING);
    let offset = |cells: usize, size: f32| GAP + cells as f32 * (size + GAP);
    let rows = catalogue::ENTRIES.len().div_ceil(COLUMNS);
    let mut sheet = Scene::default();
    sheet.clear(offset(COLUMNS, width), offset(rows, height));
    sheet.rect(sheet.bounds(), 0.0, Style::fill(Color::Ground));
    for (index, entry) in catalogue::ENTRIES.iter().enumerate() {
        let (x, y) = (offset(index % COLUMNS, width), offset(index / COLUMNS, height));
        let card = Style::stroke(Color::Line, 2.0).filled(Color::Surface);
        sheet.rect(Rect::new(x, y, width, height), 16.0, card);
        let title = Rect::new(x, y, width, TITLE_HEIGHT).inset(20.0, 4.0);
        sheet.fit_text(title, &[entry.title], TextStyle::new(38.0).bold());
        append_scene(&mut sheet, opening_picture(entry), Point::new(x + PADDING, y + TITLE_HEIGHT));
    }
    let title = "The diagrams of Bivalent";
    let options =
        svg::Options { theme: svg::Coloring::Light, title, description: "", standalone: true };
    let png = site::raster::png(&svg::to_svg(&sheet, &options), SCALE, title)?;
    Ok(std::fs::write(xtask::root().join(FILE), png)?)
}
