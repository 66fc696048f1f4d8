//! The main picture: one cluster, above the chain from a threat to an action.
//!
//! The picture shows the *main run*, on which the user acts. The *control run*, in which the
//! mechanism is toggled, leaves only its outcome.

use super::attempt::AttemptView;
use super::cards::Cards;
use super::config::Store;
use super::diagram::Guardian;
use super::episode::Script;
use super::evidence::{Act, Attempt, Attempts};
use super::finding::{invariant_verdict, is_about_a_read, moment};
use super::pair::Pair;
use super::params::{Guard, Params};
use super::replicas::ClusterView;
use super::{cause, ghost, summary, violation};
use figure::panes::{Place, RetiredPane, SUMMARY};
use figure::run::Run as _;
use figure::{Pane, VerdictStatus};
use i18n::tr;
use machine::Time;
use protocols::store::client::Value;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Point, Rect, Scene};
use store_kit::cluster::{
    ClusterMonitor, ClusterReport, DrawContext, Episode, Run, SHOWN_KEY, draw_fault_note,
};
use store_kit::crash_lane;

/// The room for the name of the crashes' lane.
const CRASH_HEAD_WIDTH: f32 = 64.0;
/// The smallest and the largest ratio of a cluster's width to its height.
const ASPECT_MIN: f32 = 1.5;
const ASPECT_MAX: f32 = 2.9;
/// The largest height of a cluster.
const HEIGHT_MAX: f32 = 380.0;

const REPLICAS: Pane = Pane::new("replicas", tr!(const "Cluster"), (300.0, 156.0))
    .about(tr!(const "Clients send their requests to the replicas of one cluster."));

const CHAIN: Pane = Pane {
    place: Place::Below,
    group_label: REPLICAS.label,
    ..Pane::new("chain", tr!(const "Chain"), (300.0, 138.0)).about(tr!(
        const "Five boxes show the threat, the invariant, the mechanism, and this run's evidence \
               and action. A dashed box has the outcome with the mechanism switched the other way."
    ))
};

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    REPLICAS,
    CHAIN,
    Pane {
        is_default: false,
        controls: &["on", "loss"],
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0)).about(tr!(
            const "A chain leads from a threat to an invariant, a mechanism, its evidence and the \
                   action that the evidence authorizes."
        ))
    },
];

/// The deleted panes, with those that have their contents.
pub const RETIRED_PANES: &[RetiredPane] = &[
    ("invariant", &[CHAIN.id]),
    ("stage", &[REPLICAS.id, CHAIN.id]),
    ("twin", &[REPLICAS.id, CHAIN.id]),
    ("threat", &[CHAIN.id]),
];

/// Draws the chosen panes. Returns the centres of the replicas.
pub fn draw(context: &DrawContext<'_, Guardian>, pair: &mut Pair, scene: &mut Scene) -> Vec<Point> {
    let (params, run, monitor) = (context.params, context.run, &*context.monitor);
    let (guard, now) = (params.guard, monitor.snapshot().at);
    let report = monitor.report(run, now);
    let result = moment(params, report, pair);
    let is_last = params.is_manual() && run.inputs().iter().all(|it| it.at <= result);
    let is_still =
        scene.print || now == result || is_last && now > result && context.play.is_playing;
    pair.read_attempts(&report);
    let other = Some(pair.control.report(now)).filter(|it| it.now == now);
    scene.is_provisional |= other.is_none() && now <= pair.control.run.end();
    let without = if params.on { other } else { Some(report) };
    let Script { episode, .. } = Script::of(params, run.inputs(), &report);
    let shown = shown_attempts(params, without, pair, episode, now);
    let [attempt, other_attempt] = [params.on, !params.on].map(|on| shown[usize::from(on)]);
    let verdict = invariant_verdict(guard, &report);
    let is_revival =
        guard == Guard::Tombstones && !params.on && verdict.status == VerdictStatus::Violated;
    let revived = match attempt.map(|it| it.act) {
        Some(Act::Store(SHOWN_KEY, value)) if is_revival => Some(value),
        _ => None,
    };
    let attempts = pair.attempts(params.on);
    let main = MainRun { params, monitor, run, attempts, attempt, episode, revived, is_still };
    let (subject, view) = (violation::subject(guard, &[Some(report), other]), main.attempt_view());
    let mut centers = Vec::new();
    scene.draw_panes(&mut |pane, scene| {
        if pane.id == REPLICAS.id {
            let area = draw_crashes(params, &report, scene.bounds(), scene);
            let height = area.h.min(area.w / ASPECT_MIN).min(HEIGHT_MAX);
            let area = area.centered(area.w.min(ASPECT_MAX * height), height);
            let cluster = ClusterView { main: &main, report: &report, verdict: &verdict };
            centers = cluster.draw(area, context.play, scene);
        } else if pane.id == CHAIN.id {
            let room = Cards { subject, verdict: &verdict, view: &view }.draw(scene);
            let outcome = other
                .and_then(|it| ghost::outcome(params, (&report, attempt), (&it, other_attempt)));
            if let Some(outcome) = outcome {
                ghost::draw(!params.on, &outcome, room, scene);
            }
        } else {
            let area = draw_fault_note(&report, diagram_kit::summary::area(scene), scene);
            summary::draw(subject, verdict.status, &view, area, scene);
        }
    });
    centers
}

/// Draws the random crashes of the whole run in a lane at the bottom, because the cluster shows
/// only the playhead's moment. Returns the remaining area.
fn draw_crashes(
    params: &Params,
    report: &ClusterReport<'_>,
    area: Rect,
    scene: &mut Scene,
) -> Rect {
    if params.faults.crashes == 0 {
        return area;
    }
    let [area, row] = area.rows([Share(1.0), Fixed(crash_lane::HEIGHT)], 0.0);
    let (head, rect) = row.split_left(CRASH_HEAD_WIDTH);
    let lane = Lanes { rect, count: 1, from_us: 0, to_us: params.length.as_us() };
    crash_lane::draw(report, &lane, head, scene);
    area
}

/// Returns the attempt that matters in the run `without` the mechanism, and the other run's version of it.
pub fn shown_attempts<'a>(
    params: &Params,
    without: Option<ClusterReport<'_>>,
    pair: &'a Pair,
    episode: Episode,
    now: Time,
) -> [Option<&'a Attempt>; 2] {
    let follows_requests = params.is_manual()
        && without.is_some_and(|it| invariant_verdict(params.guard, &it).id == "linearizable");
    let times @ [violated, _] = violation_times(params, without, pair);
    let followed = pair.attempts(false).followed(now, times, follows_requests);
    // A majority may elect a leader with or without the mechanism.
    let is_usual_election = |it: &Attempt| {
        let script = without.filter(|run| params.is_manual() && is_about_a_read(params.guard, run));
        matches!(it.act, Act::Lead(_))
            && script.is_some_and(|run| 2 * run.side_of(it.actor, it.began).len() > run.servers())
    };
    let is_preparation = |it: &Attempt| {
        violated.is_none()
            && (it.began < episode.start && episode.start <= now || is_usual_election(it))
    };
    // A notable attempt of the preparation gives way to any attempt of the episode.
    let followed = followed
        .filter(|it| !is_preparation(it))
        .or_else(|| pair.attempts(false).counterpart(None, now));
    [followed, pair.attempts(true).counterpart(followed, now)]
        .map(|it| it.filter(|it| !is_preparation(it)))
}

/// Returns the time of the violation in the run without the mechanism, and that of its recorded cause.
fn violation_times(
    params: &Params,
    report: Option<ClusterReport<'_>>,
    pair: &Pair,
) -> [Option<Time>; 2] {
    let Some(report) = report else { return [None; 2] };
    let found = cause::find(&Params { on: false, ..params.clone() }, &report, pair);
    let blamed = found.and_then(|it| it.cause.basis.events.first().copied());
    [invariant_verdict(params.guard, &report).since, blamed]
}

/// The main run at the playhead.
pub struct MainRun<'a> {
    /// Its parameters.
    pub params: &'a Params,
    /// Its state at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The run.
    pub run: &'a Run<Store>,
    /// All its attempts.
    pub attempts: &'a Attempts,
    /// The attempt that the chain shows.
    pub attempt: Option<&'a Attempt>,
    /// Its episode.
    pub episode: Episode,
    /// The deleted value that has come back.
    pub revived: Option<Value>,
    /// True in print and at the finding's moment, where unrelated messages would freeze halfway,
    /// and after a script's result, where they would look like its cause.
    pub is_still: bool,
}

impl MainRun<'_> {
    /// Returns true if a value never has a solid fill, because it precedes the episode or was
    /// deleted.
    pub fn is_old(&self, value: Value) -> bool {
        [self.episode.initial.map(|(_, value)| value), self.revived].contains(&Some(value))
    }

    fn attempt_view(&self) -> AttemptView<'_> {
        let (now, &Params { guard, on, replicas, .. }) = (self.monitor.snapshot().at, self.params);
        let attempt = match self.attempt {
            _ if !self.attempts.covers(now) => Err(tr!("Not recorded this late")),
            attempt => attempt.ok_or(tr!("None is needed yet")),
        };
        AttemptView { guard, on, replicas, attempt, next: self.attempts.next(now), now }
    }
}
