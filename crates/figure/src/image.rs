//! Static images: computing a run to its end and rendering it as an SVG file.
//!
//! Live figures do not use this module. They compute one slice per frame and paint on a canvas.

use crate::Figure;
use crate::Frame;
use params::Warning;
use scene::metrics::{ellipsize, text_width};
use scene::{Address, Hit, Point, Scene, TextStyle};
use svg::Coloring;

/// The number of events to compute in one call.
pub const SLICE: u32 = 65_536;

/// Computes and checks the whole run, including auxiliary runs. Returns a warning if a limit ends
/// the run early.
pub fn run_to_end(figure: &mut dyn Figure) -> Option<Warning> {
    while figure.work(SLICE) || figure.work_auxiliary(SLICE) {}
    let (computed, end, events) = (figure.computed_until(), figure.end(), figure.event_count());
    (computed < end).then(|| Warning {
        key: "len".to_owned(),
        message: format!("The run stops at {computed} s: more than {events} events are not made."),
    })
}

/// Renders the run at the playhead as a standalone SVG file.
pub fn render_svg(figure: &mut dyn Figure, frame: Frame, theme: Coloring) -> String {
    let mut scene = Scene::default();
    figure.draw(frame, &mut scene);
    written(figure, &scene, theme, "")
}

/// Renders a standalone SVG file of the frame's size, with the replay URL `address` in small print
/// under the picture.
pub fn render_svg_with_url(
    figure: &mut dyn Figure,
    frame: Frame,
    theme: Coloring,
    address: &str,
) -> String {
    let lines = lines(address, frame.width - 2.0 * MARGIN);
    let foot = LINE * lines.len() as f32;
    let mut scene = Scene::default();
    figure.draw(Frame { height: frame.height - foot, ..frame }, &mut scene);
    scene.height = frame.height;
    let foot = scene.bounds().split_top(frame.height - foot).1;
    for (line, text) in (0_u8..).zip(lines) {
        let middle = foot.y + LINE * (f32::from(line) + 0.5);
        scene.text_middle(Point::new(MARGIN, middle), text, SMALL.muted());
    }
    if svg::is_url(address) {
        scene.add_hit(Hit::new(Address(address), "Open this run", foot));
    }
    written(figure, &scene, theme, address)
}

/// Returns the URL that replays the run at the playhead, on the same site as the URL `opened`.
/// Returns a bare link if `opened` is not a URL.
#[must_use]
pub fn replay_url(figure: &dyn Figure, opened: &str) -> String {
    let link = figure.permalink(true).to_string();
    let page = opened.trim().split(['?', '#']).next().unwrap_or_default();
    let page = page.trim_end_matches("index.html").trim_end_matches('/');
    match page.rfind('/') {
        Some(end) if svg::is_url(page) => {
            let (id, query) = link.split_once('?').unwrap_or((&link, ""));
            let mark = if query.is_empty() { "" } else { "?" };
            format!("{}/{id}/{mark}{query}", &page[..end])
        }
        _ => link,
    }
}

/// How an address stands under its picture: its letters, the height of a line, and its distance from the sides.
const SMALL: TextStyle = TextStyle::new(10.0);
const LINE: f32 = 14.0;
const MARGIN: f32 = 8.0;
/// More lines of it are not printed: the file itself has all of it.
const LINES: usize = 3;

/// An address in lines, broken wherever it must be.
fn lines(address: &str, width: f32) -> Vec<String> {
    let mut lines = vec![String::new()];
    for letter in address.chars() {
        let last = lines.len() - 1;
        lines[last].push(letter);
        if text_width(&lines[last], SMALL.font) <= width {
            continue;
        }
        if lines.len() == LINES {
            lines[last] = ellipsize(&lines[last], SMALL.font, width);
            break;
        }
        lines[last].pop();
        lines.push(letter.into());
    }
    lines
}

fn written(figure: &dyn Figure, scene: &Scene, theme: Coloring, address: &str) -> String {
    let entry = figure.entry();
    let description = format!("{} {}. {address}", entry.purpose, figure.text_alternative().caption);
    let (title, description) = (entry.title, description.trim_end());
    svg::to_svg(scene, &svg::Options { theme, title, description, standalone: true })
}
