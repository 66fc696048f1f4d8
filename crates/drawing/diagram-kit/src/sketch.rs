//! The view `sketch`: one run, or two stacked runs with their observers' inboxes.
//!
//! [`Replay`] records a simulated run as a [`Sketch`], with a diagram's [`Labels`]. The other
//! modules draw any sketch, also as the view `sequence`, and know no protocol.
//!
//! To give a diagram a sketch, set `Entry::sketcher`, and implement `Labels` and `Account::sketch`.
//! Pairs and `compare --observer` also need `Account::knowledge`. A store implements `SketchedStore`
//! instead of `Labels`. In a released diagram, set `bare_shows_sketch: false`, so that authors' bare
//! figures keep their picture. `crates/diagrams/partitions/src/sketch.rs` is an example.

mod actors;
mod inbox;
mod inputs;
mod layout;
mod legend;
mod links;
mod log_row;
mod messages;
mod notes;
mod replay;
mod sequence;
mod space;
mod visibility;

pub use actors::draw_disc;
pub use inbox::draw_equality;
pub use replay::{EVENTS_MAX, Labels, Replay};
pub use sequence::draw as draw_sequence;

use figure::sketch::{Drawing, Sheet, Sketch, Sketcher};
use i18n::tr;
use layout::Layout;
use machine::Time;
use scene::layout::Span;
use scene::{Rect, Scene, TextStyle};

/// The value of [`figure::Entry::sketcher`] for a diagram with a sketch.
pub const SKETCHER: Sketcher = Sketcher {
    sketch: Drawing::sketch(|sheet, width, _| height(sheet, width), draw),
    sequence: Drawing::sequence(sequence::height, sequence::draw),
    legend: &legend::SYMBOLS,
};

const TITLE: TextStyle = TextStyle::new(15.0).bold();
const LABEL: TextStyle = TextStyle::new(13.0).middle().muted();

/// The largest width of a sheet, and the smallest that has the inboxes beside the runs.
const WIDTH_MAX: f32 = 720.0;
const BESIDE_WIDTH_MIN: f32 = 560.0;
/// The width of an inbox beside its run.
const INBOX_WIDTH: f32 = 156.0;
/// The room for the sign between the inboxes.
const SIGN_SIZE: f32 = 30.0;
/// The space at the left and right edges of a pair.
const MARGIN: f32 = 4.0;

/// The sizes of the parts of a pair, which are the same for both runs.
struct PairSizes {
    is_beside: bool,
    title: f32,
    /// The height of a run with its title.
    run: f32,
    /// The height between the runs.
    middle: f32,
}

impl PairSizes {
    fn new(sheet: &Sheet, width: f32) -> Self {
        let is_beside = width >= BESIDE_WIDTH_MIN;
        let run_width = if is_beside { width - INBOX_WIDTH } else { width };
        let (mut title, mut picture) = (0.0_f32, 0.0_f32);
        for (text, sketch) in &sheet.runs {
            title = title.max(TITLE.font.wrapped_height(text, run_width) + 2.0);
            picture = picture.max(run_height(sketch, run_width));
        }
        let (run, middle) = if is_beside {
            ((title + picture).max(inbox::height(sheet, INBOX_WIDTH)), SIGN_SIZE)
        } else {
            (title + picture, inbox::height(sheet, (width - SIGN_SIZE) / 2.0) + 16.0)
        };
        Self { is_beside, title, run, middle }
    }
}

fn run_height(sketch: &Sketch, width: f32) -> f32 {
    layout::height(sketch, width) + notes::strip_height(sketch, width)
}

fn height(sheet: &Sheet, width: f32) -> f32 {
    let width = width.min(WIDTH_MAX);
    if let [(_, sketch)] = &sheet.runs[..] {
        return run_height(sketch, width);
    }
    let sizes = PairSizes::new(sheet, width - 2.0 * MARGIN);
    2.0 * sizes.run + sizes.middle
}

fn draw(sheet: &Sheet, now: Time, scene: &mut Scene) {
    let mut bounds = scene.bounds();
    if now > sheet.end() {
        let (row, rest) = bounds.split_top(18.0);
        scene.fit_text(row, &[&tr!("The sketch ends at {time} s.", time = sheet.end())], LABEL);
        bounds = rest;
    }
    let now = now.min(sheet.end());
    let area = bounds.centered(bounds.w.min(WIDTH_MAX), bounds.h.min(height(sheet, bounds.w)));
    if let [(_, sketch)] = &sheet.runs[..] {
        return draw_run(scene, area, (sheet, sketch), now);
    }
    let area = area.inset(MARGIN, 0.0);
    let sizes = PairSizes::new(sheet, area.w);
    let around = |size| [Span::Share(1.0), Span::Fixed(size), Span::Share(1.0)];
    let (runs, side) = area.split_left(if sizes.is_beside { area.w - INBOX_WIDTH } else { area.w });
    let [top, middle, bottom] = runs.rows(around(sizes.middle), 0.0);
    for ((title, sketch), row) in sheet.runs.iter().zip([top, bottom]) {
        let (title_row, picture) = row.split_top(sizes.title);
        scene.fit_text(title_row, &[title], TITLE);
        draw_run(scene, picture, (sheet, sketch), now);
    }
    let rooms = if sizes.is_beside {
        side.rows(around(SIGN_SIZE), 0.0)
    } else {
        middle.columns(around(SIGN_SIZE), 0.0)
    };
    inbox::draw(scene, sheet, rooms, now);
}

fn draw_run(scene: &mut Scene, area: Rect, (sheet, sketch): (&Sheet, &Sketch), now: Time) {
    let (area, strip) = area.split_top((area.h - notes::strip_height(sketch, area.w)).max(0.0));
    notes::draw_strip(scene, strip, sketch, now);
    let layout = Layout::new(sketch, area);
    let visible = visibility::visible(sketch, now);
    let mut texts = Vec::new();
    for (index, actor) in sketch.actors.iter().enumerate() {
        let mut records = sheet.observations.iter().map(|it| &it.records[0]);
        let is_observer = records.any(|it| it.target == actor.target);
        texts.extend(actors::draw(scene, &layout, index, now, is_observer));
    }
    let links = links::Links::new(&layout, &visible, now);
    let mut space = links.space(texts);
    actors::draw_long_states(scene, &mut space, now);
    let traffic = messages::Traffic::place(&mut space, &visible, now);
    traffic.draw_labels(scene, &mut space, now);
    links.draw(scene, &space.texts);
    // An action applies to both runs of a pair, but a message's id belongs to only one.
    traffic.draw(scene, sketch, sheet.runs.len() == 1);
}
