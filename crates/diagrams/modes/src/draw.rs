//! Lays out the views.
//!
//! A mode is *wrong* while it disagrees with the replica's actual connectivity.
//!
//! A `mode: usize` is an index into [`periods::MODE_IDS`]. Besides the three modes of a replica,
//! that list has the *floor*: degraded mode while no side of the partition has a majority.

mod board;
mod promises;
mod stage;
mod state_machine;
mod timeline;

pub use state_machine::LABELS;

use super::ViewId;
use super::diagram::OperatingModes;
use super::params::Params;
use super::periods::{self, BreakerPeriod, DEGRADED, FLOOR, ModePeriod, NORMAL, RECOVERY};
use diagram_kit::parts::symbols::{MIDDLE, check_or_cross, symbol};
use diagram_kit::{bars, cast};
use figure::panes::{Pane, Place, SUMMARY};
use figure::{Frame, LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use scene::{Color, Playback, Rect, Scene, Style, number};
use store_kit::cluster::{
    ClusterDiagram, ClusterMonitor, ClusterReport, DrawContext, Run, shared_view,
};

const STAGE: &str = "stage";
const TIMELINE: &str = "timeline";

/// The panes of the replicas' picture. The busy server has none.
pub const PANES: &[Pane] = &[
    Pane {
        group_label: tr!(const "Replicas"),
        ..pane(STAGE, tr!(const "Replicas"), (308.0, 180.0))
    }
    .about(tr!(const "Replicas exchange heartbeats, and answer their clients.")),
    Pane { place: Place::Below, ..pane(TIMELINE, tr!(const "Timeline"), (300.0, 100.0)) }
        .about(tr!(const "A timeline compares one replica's mode with the state of the network.")),
    Pane {
        is_default: false,
        controls: &["mode", "wait", "loss"],
        ..pane(SUMMARY, tr!(const "State machine"), (240.0, 260.0))
    }
    .about(tr!(const "A state machine shows the modes, and the evidence for each change of mode.")),
];

const fn pane(id: &'static str, label: &'static str, size_min: (f32, f32)) -> Pane {
    Pane { when: Some(("system", "replicas")), ..Pane::new(id, label, size_min) }
}

/// The legend symbols that this diagram adds to those of a cluster.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("target", tr!(const "normal (target) mode: hears from a majority"), |scene| {
        draw_mode_bar(scene, LEGEND_BAR, NORMAL, false);
    }),
    symbol("minority", tr!(const "degraded mode: assumes that it is in a minority"), |scene| {
        draw_mode_bar(scene, LEGEND_BAR, DEGRADED, false);
    }),
    symbol(
        "recovery",
        tr!(const "recovery mode: hears from a majority again, but is not yet back to normal"),
        |scene| draw_mode_bar(scene, LEGEND_BAR, RECOVERY, false),
    ),
    symbol(
        "floor",
        tr!(const "floor: degraded on all sides, because none has a majority"),
        |scene| draw_mode_bar(scene, LEGEND_BAR, FLOOR, false),
    ),
    symbol("wrong", tr!(const "solid red bar: in the wrong mode"), |scene| {
        draw_mode_bar(scene, LEGEND_BAR, NORMAL, true);
    }),
    symbol(
        "truth",
        tr!(const "bar above the modes: in fact unable to reach a majority"),
        |scene| {
            timeline::draw_fault_bar(scene, LEGEND_BAR, Color::Red, f32::MAX);
        },
    ),
    symbol(
        "call",
        tr!(const "circuit breaker: closed (blue), open (red) or half-open (green)"),
        |scene| {
            for mode in [NORMAL, DEGRADED, RECOVERY] {
                draw_mode_bar(scene, LEGEND_BAR.column(mode, 3, 0.0), mode, false);
            }
        },
    ),
    symbol(
        "timeout",
        tr!(const "time until a replica degrades, unless heartbeats arrive"),
        |scene| {
            cast::timer(scene, (MIDDLE, 2.0), 0.7, Color::Green);
        },
    ),
    symbol("pending", tr!(const "value that is not yet known to be committed"), |scene| {
        let value = cast::Value::new("", cast::Fill::Pale);
        cast::node_body(scene, Rect::around(MIDDLE, 7.0, 7.0), &value, cast::Status::Running);
    }),
    symbol("news", tr!(const "time left until a peer's last heartbeat times out"), |scene| {
        board::draw_gauge(scene, LEGEND_BAR, 0.6);
    }),
    symbol("promise", tr!(const "a mode's promise was kept"), |scene| {
        check_or_cross(scene, MIDDLE, true);
    }),
];

const LEGEND_BAR: Rect =
    Rect { x: 2.0, y: 3.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 6.0 };
/// The shortest period that a timeline shows without zooming.
const WINDOW_MIN: Time = Time::s(3);

/// The time that the main timeline shows before the first event of an episode.
const LEAD_IN: Time = Time::ms(300);
/// The shortest period that the main timeline of a script shows.
const EPISODE_MIN: Time = Time::s(1);

/// A change of mode: the time, the replica, its new mode, and the replicas that it hears from.
type ModeChange = (Time, NodeId, Mode, NodeSet);

/// The colours of the modes, in the order of [`periods::MODE_IDS`].
const COLOURS: [Color; 4] = [Color::Blue, Color::Red, Color::Green, Color::Yellow];

/// Draws the bar of a mode, which is solid red if the mode is wrong.
fn draw_mode_bar(scene: &mut Scene, rect: Rect, mode: usize, is_wrong: bool) {
    if is_wrong {
        scene.rect(rect, bars::corner_radius(rect), Style::fill(Color::Red));
    } else {
        bars::draw_box(scene, rect, COLOURS[mode]);
    }
}

/// Returns the length of time that the main picture's timeline shows without zooming.
pub fn main_window_length(params: &Params) -> Time {
    (params.detection * 3).max(WINDOW_MIN)
}

/// Draws the view that `frame` selects.
pub fn draw(context: &mut DrawContext<'_, OperatingModes>, frame: Frame, scene: &mut Scene) {
    let (bounds, zoom) = (scene.bounds(), frame.zoom);
    scene.rect(bounds, 0.0, Style::fill(Color::Surface));
    let shared = match ViewId::of(frame) {
        ViewId::Modes => return Picture::of(context).draw_main(zoom, scene),
        ViewId::Timeline => return Picture::of(context).draw_timeline(bounds, zoom, scene),
        ViewId::Heartbeats => return board::draw(context, bounds, scene),
        ViewId::Promises => return promises::draw(&Picture::of(context), bounds, scene),
        ViewId::Cluster => shared_view::CLUSTER,
        ViewId::Messages => shared_view::MESSAGES,
    };
    context.draw_view(shared, bounds, zoom, scene);
}

/// The data that the main picture and the timelines draw.
struct Picture<'a> {
    params: &'a Params,
    run: &'a Run<<OperatingModes as ClusterDiagram>::Store>,
    monitor: &'a ClusterMonitor,
    /// The report at the playhead.
    report: ClusterReport<'a>,
    /// The report on everything that has been computed.
    whole_run: ClusterReport<'a>,
    /// The periods up to the playhead.
    periods: Vec<ModePeriod>,
    /// The state of each replica at the playhead.
    current: Vec<ModePeriod>,
    /// The changes of mode in the whole run.
    changes: Vec<ModeChange>,
    play: Playback<'a>,
}

impl<'a> Picture<'a> {
    fn of(context: &'a DrawContext<'_, OperatingModes>) -> Self {
        let (&DrawContext { params, run, play, .. }, monitor) = (context, &*context.monitor);
        let [report, whole_run] =
            [run.playhead().now(), Time::MAX].map(|at| monitor.report(run, at));
        let (periods, changes) =
            (periods::of_replicas(&report), whole_run.mode_changes().collect());
        let current = periods::current(&report);
        Self { params, run, monitor, report, whole_run, periods, current, changes, play }
    }

    /// Returns the zoomed `length`, limited to the length of the run.
    fn zoomed(&self, length: Time, zoom: f32) -> Time {
        let zoomed = Time::us((length.max(WINDOW_MIN).as_us() as f32 * zoom) as u64);
        zoomed.min(self.params.length).max(Time::ms(1))
    }

    /// Returns the length of time in the view "Timeline", which grows with the run.
    fn overview_length(&self, zoom: f32) -> Time {
        self.zoomed(self.report.now, zoom)
    }

    /// Returns the period of this length that includes the playhead and starts as early as it can.
    fn window(&self, length: Time) -> (Time, Time) {
        let from = self.report.now.saturating_sub(length);
        (from, from + length)
    }

    /// Draws the panes of the main picture.
    fn draw_main(&self, zoom: f32, scene: &mut Scene) {
        let window = self.window(self.zoomed(main_window_length(self.params), zoom));
        let window = (window.0.max(self.preparation_end().min(self.report.now)), window.1);
        let followed = timeline::followed(self, window.0);
        let window = (window.0, self.episode_end(followed, window).unwrap_or(window.1));
        scene.draw_panes(&mut |pane, scene| match pane.id {
            STAGE => stage::draw(self, followed, scene),
            TIMELINE => timeline::draw_followed(self, pane, followed, window, scene),
            _ => state_machine::draw(self, scene),
        });
    }

    /// Returns the time before which the main timeline has nothing to show, because a script only
    /// stores its initial value.
    fn preparation_end(&self) -> Time {
        let faults = self.whole_run.reachability_changes().filter(|at| *at > Time::ZERO);
        let first = faults.chain(self.changes.first().map(|it| it.0)).min();
        let first = first.filter(|_| self.params.is_stored);
        first.map_or(Time::ZERO, |at| at.saturating_sub(LEAD_IN))
    }

    /// Returns the end of a script's timeline, which its first fault fills until the playhead has
    /// passed that fault.
    fn episode_end(&self, server: NodeId, (from, to): (Time, Time)) -> Option<Time> {
        let connectivity = periods::connectivity(&self.whole_run, server, to);
        let fault = connectivity.into_iter().find(|it| it.is_cut_off() && it.end > from);
        let end = fault.filter(|_| self.params.is_stored)?.end;
        Some(end.max(self.report.now).max(from + EPISODE_MIN).min(to))
    }

    /// Draws the timeline of all replicas.
    fn draw_timeline(&self, area: Rect, zoom: f32, scene: &mut Scene) {
        let margin = if area.is_narrow() { 4.0 } else { 16.0 };
        let area = area.inset(margin, 6.0);
        timeline::draw_all(self, area, self.window(self.overview_length(zoom)), scene);
    }

    /// Returns the context capsule that a service reports to its caller: its state as JSON, with
    /// the capsule of its callee nested inside (see static/context-capsule.schema.json). The
    /// service is `hops` calls away from the server, and 0 means the server itself.
    fn capsule(&self, breakers: &[BreakerPeriod], server: NodeId, hops: u8, now: Time) -> String {
        let seconds = |at: Time| number::seconds(at.as_us(), 3);
        if hops > 0 {
            let latest = breakers.iter().rfind(|period| {
                (period.server, period.service + 1) == (server, hops) && period.start <= now
            });
            let (since, mode) =
                latest.map_or((Time::ZERO, Mode::Target), |period| (period.start, period.mode));
            let mode = match mode {
                Mode::Target => "closed",
                Mode::Minority => "open",
                Mode::Recovery => "half-open",
            };
            let callee = self.capsule(breakers, server, hops - 1, now);
            return format!(
                r#"{{"service":"{server}.{hops}","mode":"{mode}","since":{},"calls":{callee}}}"#,
                seconds(since)
            );
        }
        let members = self.params.replicas;
        let initial = (Time::ZERO, server, Mode::Target, NodeSet::first(members as usize));
        let latest = self.changes.iter().rfind(|&&(at, node, ..)| node == server && at <= now);
        let (since, _, mode, heard) = latest.copied().unwrap_or(initial);
        let heard: Vec<String> = heard.iter().map(|peer| format!("\"{peer}\"")).collect();
        format!(
            r#"{{"replica":"{server}","mode":"{}","since":{},"heard":[{}],"members":{members}}}"#,
            mode.name(),
            seconds(since),
            heard.join(",")
        )
    }
}
