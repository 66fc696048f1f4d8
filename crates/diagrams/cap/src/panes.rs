//! The panes of the main picture.

use super::diagram::Cap;
use super::other_run::OtherRun;
use super::params::Mode;
use super::summary;
use figure::Pane;
use figure::panes::{Place, SUMMARY};
use figure::run::Run as _;
use i18n::tr;
use scene::{Rect, Scene};
use store_kit::cluster::DrawContext;
use store_kit::cluster::param_groups::Pace;

const STAGE: Pane = Pane::new("stage", tr!(const "Cluster"), (270.0, 165.0))
    .about(tr!(const "The replicas and their clients exchange messages across a network."));

const TIMELINE: Pane = Pane {
    place: Place::Below,
    ..Pane::new("timeline", tr!(const "Timeline"), (270.0, 80.0))
        .about(tr!(const "Each client has a lane that shows its requests over time."))
};

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    STAGE,
    TIMELINE,
    Pane {
        is_default: false,
        controls: &["mode", "lat", "loss"],
        moves: false,
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 286.0)).about(tr!(
            const "A partition forces a choice between consistency (CP) and availability (AP). \
                   Each choice shows the outcomes of its own run."
        ))
    },
];

/// Draws the chosen panes. The summary keeps the run of the other store in `cache`.
pub fn draw(
    cache: &mut Option<OtherRun>,
    context: &mut DrawContext<'_, Cap>,
    zoom: f32,
    scene: &mut Scene,
) {
    let strip_height = context.monitor.strip_height(scene.height);
    make_room_for_lanes(strip_height, scene);
    scene.draw_panes(&mut |pane, scene| {
        let area = pane.area.inset(if scene.is_narrow() { 2.0 } else { 14.0 }, 0.0);
        if pane.id == STAGE.id {
            context.monitor.draw_large_cluster(context.run, area, context.play, scene);
        } else if pane.id == TIMELINE.id {
            // Lanes that fill a tall pane would be too far apart to compare.
            let height = area.h.min(1.6 * strip_height);
            let area = Rect::around(area.center(), area.w / 2.0, height / 2.0);
            context.monitor.draw_strip(context.run, (area, zoom), scene);
        } else {
            draw_summary(OtherRun::cached(cache, context), context, scene);
        }
    });
}

/// Gives the timeline the height that many clients need, as far as the stage above it can spare that.
fn make_room_for_lanes(strip_height: f32, scene: &mut Scene) {
    if let [stage, timeline] = &mut scene.panes[..]
        && (stage.id, timeline.id) == (STAGE.id, TIMELINE.id)
    {
        let growth = (strip_height - timeline.area.h).min(stage.area.h - STAGE.size_min.1).max(0.0);
        stage.area.h -= growth;
        timeline.area.y -= growth;
        timeline.area.h += growth;
    }
}

fn draw_summary(other: &OtherRun, context: &DrawContext<'_, Cap>, scene: &mut Scene) {
    let (run, mode) = (context.run, context.params.mode);
    let (now, end) = (run.now(), run.computed_until());
    let own = context.monitor.report(run, now);
    // The stores answer at different times, and playback rests on the chosen one's last answer.
    let is_over = context.params.clients.pace == Pace::Manual
        && own.operations().iter().all(|it| it.ended_by(now).is_some());
    let (own, other) = (Some(own), other.report(if is_over { end } else { now }));
    summary::draw(mode, if mode == Mode::Cp { [own, other] } else { [other, own] }, scene);
}
