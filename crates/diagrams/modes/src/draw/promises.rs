//! Draws the table of modes: each mode's *promise* (its guarantee), and the responses that clients
//! got. The last row is the form of degraded mode that the run does not use.

use super::{COLOURS, Picture};
use crate::diagram::{is_tested, keeps_promise, promise};
use crate::params::Policy;
use crate::periods::{self, DEGRADED, MODE_IDS, NORMAL, RECOVERY, ResponseCounts};
use crate::target::ModesTarget;
use diagram_kit::bars;
use diagram_kit::parts::symbols::check_or_cross;
use diagram_kit::parts::text::attributes;
use i18n::tr;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Rect, Scene, TextStyle};

const TEXT: TextStyle = TextStyle::new(13.0);

/// Returns the name of a mode under a policy.
fn name(policy: Policy, mode: usize) -> &'static str {
    let degraded = if policy == Policy::Cp { tr!("Degraded: CP") } else { tr!("Degraded: AP") };
    [
        periods::title(NORMAL),
        degraded,
        periods::title(RECOVERY),
        tr!("Floor: no side has a majority"),
    ][mode]
}

/// Draws the table into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let Picture { params, report, periods, .. } = picture;
    let (table, policy) = (area.inset(8.0, 8.0).centered(560.0, 320.0), params.policy);
    let row = |index| table.row(index, MODE_IDS.len() + 1, 6.0);
    let counts = periods::count_responses(report, periods, params);
    for (mode, counts) in counts.iter().enumerate() {
        let summary = summary(counts);
        let check = draw_row(scene, row(mode), (policy, mode), &summary);
        if is_tested(policy, mode, counts) {
            check_or_cross(scene, check.center(), keeps_promise(policy, mode, counts));
        }
        let label = tr!(
            "{title}. Promise: {promise}. Requests: {summary}",
            title = name(policy, mode),
            promise = promise(policy, mode),
        );
        let hit = Hit::pointer_only(ModesTarget::Promise(MODE_IDS[mode]), label, row(mode));
        scene.add_hit(hit.symbol("promise"));
    }
    let (other, last) =
        (if policy == Policy::Cp { Policy::Ap } else { Policy::Cp }, row(MODE_IDS.len()));
    draw_row(scene, last, (other, DEGRADED), tr!("not in use"));
    let label = tr!("Not in use: {mode}", mode = name(other, DEGRADED));
    scene.add_hit(Hit::pointer_only(ModesTarget::State("alternative"), label, last));
}

/// Draws a mode with its promise and its responses, and returns the room for its verdict.
fn draw_row(
    scene: &mut Scene,
    row: Rect,
    (policy, mode): (Policy, usize),
    responses: &str,
) -> Rect {
    let [title, check, rest] = row.columns([Share(2.0), Fixed(14.0), Share(1.0)], 8.0);
    bars::draw_box(scene, title, COLOURS[mode]);
    let lines = title.inset(8.0, 0.0).centered(title.w, 2.0 * TEXT.font.line_height());
    scene.fit_text(lines.row(0, 2, 0.0), &[name(policy, mode)], TEXT.bold());
    scene.fit_text(lines.row(1, 2, 0.0), &[promise(policy, mode)], TEXT);
    scene.fit_text(rest, &[responses], TEXT.muted());
    check
}

/// Lists the responses by their outcome.
fn summary(&ResponseCounts { answered, stale, refused, unanswered }: &ResponseCounts) -> String {
    let outcomes = [
        (answered, tr!("{answered} answered")),
        (stale, tr!("{stale} of them stale")),
        (refused, tr!("{refused} refused")),
        (unanswered, tr!("{unanswered} timed out")),
    ];
    let occurred = outcomes.iter().filter(|(count, _)| *count > 0);
    let parts: Vec<&str> = occurred.map(|(_, label)| label.as_str()).collect();
    if parts.is_empty() { tr!("no requests").to_owned() } else { attributes(&parts) }
}
