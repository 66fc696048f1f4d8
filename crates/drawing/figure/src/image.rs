//! Static images: computing a run to its end and rendering it as an SVG file.
//!
//! Live figures do not use this module. They compute one slice per frame and paint on a canvas.

mod excerpt;
mod footer;
mod idle_controls;
mod print;
mod span;

use crate::{Figure, Frame, alt_text};
use i18n::{tr, translate};
use params::Warning;
use scene::Scene;
use svg::Coloring;

pub use excerpt::{Excerpt, excerpt};
pub use footer::{PrintedLink, append_footers};
pub use idle_controls::idle_controls;
pub use print::{BOOK_SIZE, PrintOptions, print_scene, render_print};
pub use scene::append_scene;
pub use span::{Span, span_from};

/// The number of events to compute in one call.
pub const SLICE: u32 = 65_536;

/// Computes and checks the whole run, including auxiliary runs. Returns a warning if a limit ends
/// the run early.
pub fn run_to_end(figure: &mut Figure) -> Option<Warning> {
    run_for_view(figure, crate::MAIN_VIEW)
}

/// Like [`run_to_end`], but skips the auxiliary runs for a sketch or a sequence, which shows none
/// of their results.
pub fn run_for_view(figure: &mut Figure, view: usize) -> Option<Warning> {
    let needs_auxiliary = !figure.entry().is_sketch(view);
    while figure.work(SLICE) || (needs_auxiliary && figure.work_auxiliary(SLICE)) {}
    let (computed, end, events) = (figure.computed_until(), figure.end(), figure.event_count());
    (computed < end).then(|| {
        Warning::remark(
            "len",
            tr!("The run stops at {computed} s: more than {events} events are not made."),
        )
    })
}

/// Renders the run at the playhead as a standalone SVG file.
pub fn render_svg(figure: &mut Figure, frame: Frame, theme: Coloring) -> String {
    let mut scene = Scene::default();
    complete_view(figure, frame.view);
    figure.draw_for_export(frame, &mut scene);
    scene_to_svg(figure, (&scene, frame.view), theme, "")
}

/// Like [`render_svg`], but draws what a live figure of this size shows at first. Of panes that do
/// not all fit, that is the first tab.
pub fn render_poster(figure: &mut Figure, frame: Frame, theme: Coloring) -> String {
    let mut scene = Scene::default();
    complete_view(figure, frame.view);
    figure.draw(frame, &mut scene);
    scene_to_svg(figure, (&scene, frame.view), theme, "")
}

/// Renders the summary with only its main labels.
pub fn render_thumbnail(figure: &mut Figure, frame: Frame, theme: Coloring) -> String {
    let mut scene = Scene::default();
    figure.draw_thumbnail(frame, &mut scene);
    scene_to_svg(figure, (&scene, frame.view), theme, "")
}

/// Computes the sampled runs that the view "Many runs" needs. Other views need none.
fn complete_view(figure: &mut Figure, view: usize) {
    let entry = figure.entry();
    if entry.is_many_runs(view) {
        figure.curves().into_iter().for_each(|curves| curves.complete(entry));
    }
}

/// Returns the URL that replays the run at the playhead, on the same site as the URL `opened`.
/// Returns a bare link if `opened` is not a URL.
#[must_use]
pub fn replay_url(figure: &Figure, opened: &str) -> String {
    let link = figure.permalink(true).to_string();
    let opened = params::Link::unwrapped(opened.trim());
    let page = opened.split(['?', '#']).next().unwrap_or_default();
    let page = page.trim_end_matches("index.html").trim_end_matches('/');
    match page.rfind('/') {
        // The last segment of the page's path is a diagram's id, which the link's id replaces.
        Some(site_end) if svg::is_url(page) => {
            let (id, query) = link.split_once('?').unwrap_or((&link, ""));
            let separator = if query.is_empty() { "" } else { "?" };
            format!("{}/{id}/{separator}{query}", &page[..site_end])
        }
        _ => link,
    }
}

fn scene_to_svg(
    figure: &Figure,
    (scene, view): (&Scene, usize),
    theme: Coloring,
    address: &str,
) -> String {
    let entry = figure.entry();
    let description = format!("{} {address}", alt_text(figure, view, true));
    let (title, description) = (translate(entry.title), description.trim_end());
    svg::to_svg(scene, &svg::Options { theme, title, description, standalone: true })
}
