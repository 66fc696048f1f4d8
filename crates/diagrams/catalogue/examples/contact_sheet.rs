//! Draws a diagram's main picture after each move of a control, and prints the texts beside it.
//!
//! `contact_sheet FOLDER START [KEY=VALUE...]` writes one SVG file for a wide page and one for a
//! phone. `START` is a link, such as a diagram's bare id for its start. Without settings, each
//! visible control moves to its ends and its middle. With `-` as the folder, it only prints the
//! results of the main runs.

use figure::curves::grid;
use figure::image::{SLICE, append_scene, run_to_end};
use figure::{Figure, Frame};
use params::Link;
use scene::{Color, Item, Point, Rect, Scene, Style, TextStyle};
use std::time::Instant;

/// The name, the size of a picture and the number of columns of each sheet.
const SHEETS: [(&str, f32, f32, usize); 2] =
    [("wide", 902.0, 460.0, 3), ("phone", 358.0, 330.0, 5)];
const CAPTION_HEIGHT: f32 = 80.0;

fn open(link: &Link) -> Figure {
    let entry = catalogue::ENTRIES.iter().find(|entry| entry.id == link.diagram);
    let mut figure = entry.expect("a diagram's id").open(link);
    while figure.work(SLICE) {}
    figure
}

/// Returns no move, followed by the ends and the middle of each control that keeps the example.
fn default_moves(figure: &Figure) -> Vec<String> {
    let (entry, mut moves) = (figure.entry(), vec![String::new()]);
    for spec in entry.specs {
        let is_visible =
            entry.controls.contains(&spec.id) && spec.applies(|id| figure.param_value(id));
        if !is_visible || entry.subjects.contains(&spec.id) {
            continue;
        }
        let values = if grid::is_slider(spec) {
            let grid = grid::values(spec);
            vec![spec.min, grid[grid.len() / 2], spec.max]
        } else {
            (spec.min..=spec.max).collect()
        };
        let texts = values.into_iter().map(|value| spec.text(value));
        let changes = texts.filter(|text| figure.param_value(spec.id).as_ref() != Some(text));
        moves.extend(changes.map(|text| format!("{}={text}", spec.id)));
    }
    moves
}

fn draw(figure: &mut Figure, width: f32, height: f32) -> Scene {
    let mut scene = Scene::default();
    figure.draw(Frame { width, height, view: 0, zoom: 1.0 }, &mut scene);
    scene
}

/// Counts the words of at least two letters, which leaves out numbers and the names of nodes.
fn word_count(scene: &Scene) -> usize {
    let is_word = |word: &&str| word.chars().filter(|it| it.is_alphabetic()).count() > 1;
    let count = |item: &Item| match item {
        Item::Text { text, .. } => text.split_whitespace().filter(is_word).count(),
        _ => 0,
    };
    scene.items.iter().map(count).sum()
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [folder, start, moves @ ..] = &args[..] else {
        return Err("usage: contact_sheet FOLDER START [KEY=VALUE...]".into());
    };
    let link = open(&Link::parse(start).0).opened().clone();
    let moves = if moves.is_empty() { default_moves(&open(&link)) } else { moves.to_vec() };
    let mut sheets = SHEETS.map(|(_, width, height, columns)| {
        let (mut sheet, rows) = (Scene::default(), moves.len().div_ceil(columns));
        sheet.clear(width * columns as f32, (height + CAPTION_HEIGHT) * rows as f32);
        sheet.rect(sheet.bounds(), 0.0, Style::fill(Color::Ground));
        sheet
    });
    for (index, change) in moves.iter().enumerate() {
        let (mut figure, began) = (open(&link), Instant::now());
        for (id, value) in change.split('&').filter_map(|pair| pair.split_once('=')) {
            figure.adjust(id, value);
            while figure.work(SLICE) {}
        }
        if folder == "-" {
            println!("{change}: {} ({:.0?})", figure.report().headline.title, began.elapsed());
            continue;
        }
        run_to_end(&mut figure);
        let report = figure.report();
        let caption =
            format!("[{change}] {}. {}", report.headline.title, report.caption.unwrap_or_default());
        println!("{caption}\n  Why? {}", figure.reason().map_or_default(|it| it.text));
        let cure = report.explanation.and_then(|it| it.cure).map_or("none", |it| it.label);
        println!("  {:?} at {} s, cure: {cure}", report.headline.tone, figure.now());
        for (sheet, (name, width, height, columns)) in sheets.iter_mut().zip(SHEETS) {
            let picture = draw(&mut figure, width, height);
            if change.is_empty() {
                println!("  {name}: {} words", word_count(&picture));
            }
            let x = width * (index % columns) as f32;
            let y = (height + CAPTION_HEIGHT) * (index / columns) as f32;
            append_scene(sheet, picture, Point::new(x, y));
            let room = Rect::new(x, y + height, width, CAPTION_HEIGHT).inset(8.0, 4.0);
            sheet.fit_text_top(room, &[&caption], TextStyle::new(10.0 + width / 100.0));
        }
    }
    let options = svg::Options {
        theme: svg::Coloring::Light,
        title: start,
        description: "",
        standalone: true,
    };
    for (sheet, (name, ..)) in sheets.iter().zip(SHEETS).filter(|_| folder != "-") {
        std::fs::write(
            format!("{folder}/{}-{name}.svg", link.diagram),
            svg::to_svg(sheet, &options),
        )?;
    }
    Ok(())
}
