//! The panes of the main picture: the same run without a safety mechanism (the *guard*) and with it.
//!
//! Each run has a panel with its cluster, one attempt's evidence and action, and its verdict. The user
//! acts on the *main run*. The other panel shows the *control run*, in which the mechanism is toggled.

use super::attempt::AttemptView;
use super::cards::{self, INVARIANT, MECHANISM, THREAT};
use super::config::Store;
use super::diagram::Guardian;
use super::episode::Script;
use super::evidence::{Act, Attempt, Attempts};
use super::finding::{Finding, invariant_verdict, moment};
use super::pair::{Pair, control_beat, retarget};
use super::params::{Guard, Params};
use super::replicas::ClusterView;
use super::target::GuardianTarget;
use super::violation;
use super::{cause, chain, summary};
use diagram_kit::summary::{mark_this_run, this_run_size};
use figure::panes::{Place, SUMMARY};
use figure::run::Run as _;
use figure::{Pane, Verdict, VerdictStatus};
use i18n::tr;
use machine::Time;
use protocols::store::client::Value;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Playback, Point, Rect, Scene, Shape, Style, TextStyle};
use store_kit::cluster::{ClusterMonitor, ClusterReport, DrawContext, Episode, Run, SHOWN_KEY};
use store_kit::crash_lane;

/// The room for a check or a cross before a text.
const MARK_WIDTH: f32 = 18.0;
/// The room for the name of the crashes' lane.
const CRASH_HEAD_WIDTH: f32 = 64.0;
/// The height from which a panel has room for the crashes' lane, and for larger text.
const TALL_HEIGHT: f32 = 330.0;

const INVARIANT_PANE: Pane = Pane {
    place: Place::Above(22.0),
    group_label: STAGE.label,
    ..Pane::new("invariant", tr!(const "Invariant"), (300.0, 20.0))
        .about(tr!(const "One line states the invariant that must hold."))
};

const STAGE: Pane = Pane::new("stage", tr!(const "Selected run"), (300.0, 246.0))
    .about(tr!(const "A server of the cluster collects evidence before it acts."));

const TWIN: Pane = Pane::new("twin", tr!(const "Other run"), (300.0, 246.0))
    .about(tr!(const "The same scenario runs again, with the mechanism switched the other way."));

const THREAT_PANE: Pane = Pane {
    place: Place::Below,
    group_label: TWIN.label,
    ..Pane::new("threat", tr!(const "Threat and mechanism"), (300.0, 32.0))
        .about(tr!(const "Two lines name the threat, and the mechanism that guards against it."))
};

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    INVARIANT_PANE,
    STAGE,
    TWIN,
    THREAT_PANE,
    Pane {
        is_default: false,
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0)).about(tr!(
            const "A chain leads from a threat to an invariant, a mechanism, its evidence and the \
                   action that the evidence authorizes."
        ))
    },
];

/// Draws the chosen panes. Returns the centres of the main run's replicas.
pub fn draw(context: &DrawContext<'_, Guardian>, pair: &mut Pair, scene: &mut Scene) -> Vec<Point> {
    let (params, now) = (context.params, context.monitor.snapshot().at);
    let main = Some((&*context.monitor, context.run));
    let result = moment(params, context.monitor.report(context.run, now), pair);
    let is_last = params.is_manual() && context.run.inputs().iter().all(|it| it.at <= result);
    let is_still =
        scene.print || now == result || is_last && now > result && context.play.is_playing;
    pair.read_attempts(&context.monitor.report(context.run, now));
    let control = &pair.control;
    let other = (control.run.now() == now).then_some((&control.monitor, &control.run));
    let runs = if params.on { [other, main] } else { [main, other] };
    let reports = runs.map(|run| run.map(|(monitor, run)| monitor.report(run, now)));
    let main_first = [params.on, !params.on].map(|on| reports[usize::from(on)]);
    let [threat, invariant] = violation::subject(params.guard, &main_first);
    let Script { episode, .. } =
        Script::of(params, context.run.inputs(), &context.monitor.report(context.run, now));
    let shown @ [followed, _] = shown_attempts(params, reports[0], pair, episode, now);
    let verdict = reports[0].map(|report| invariant_verdict(params.guard, &report));
    let is_violated = verdict.is_some_and(|it| it.status == VerdictStatus::Violated);
    let revived = match followed.map(|it| it.act) {
        Some(Act::Store(SHOWN_KEY, value)) if is_violated => Some(value),
        _ => None,
    };
    let revived = revived.filter(|_| params.guard == Guard::Tombstones);
    let panel = |on: bool| {
        let (monitor, run) = runs[usize::from(on)]?;
        let (attempts, attempt) = (pair.attempts(on), shown[usize::from(on)]);
        let revived = revived.filter(|_| !on);
        Some(Panel { params, on, monitor, run, attempts, attempt, episode, revived, is_still })
    };
    let is_pair = scene.pane(STAGE.id).and(scene.pane(TWIN.id)).is_some();
    let mut centers = Vec::new();
    scene.draw_panes(&mut |pane, scene| {
        if pane.id == INVARIANT_PANE.id {
            return cards::draw(INVARIANT, invariant, pane.area, scene);
        } else if pane.id == THREAT_PANE.id {
            let (lines, rule) = (pane.area.centered(pane.area.w, 32.0), chain::of(params.guard));
            cards::draw(THREAT, threat, lines.row(0, 2, 0.0), scene);
            return cards::draw(MECHANISM, rule.mechanism_wording(), lines.row(1, 2, 0.0), scene);
        }
        // Of two runs, the one without the mechanism is always first.
        let is_twin = pane.id == TWIN.id;
        let on = if is_pair && pane.id != SUMMARY { is_twin } else { params.on != is_twin };
        match panel(on) {
            Some(panel) if pane.id == SUMMARY => {
                summary::draw([threat, invariant], &panel.attempt_view(), scene);
            }
            Some(panel) => {
                let other = reports[usize::from(!on)].as_ref();
                let drawn = panel.draw(other, is_pair, context.play, scene);
                centers.extend(drawn.into_iter().filter(|_| on == params.on));
            }
            None => {
                let is_over = control.run.end() < now;
                scene.is_provisional |= !is_over;
                let text = match is_over {
                    true => tr!("This run is too long to compare."),
                    false => tr!("Computing this run…"),
                };
                scene.fit_text(pane.area, &[text], scene.typography().note);
            }
        }
    });
    centers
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
    let is_preparation =
        |it: &Attempt| violated.is_none() && it.began < episode.start && episode.start <= now;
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

/// One of the two runs.
pub struct Panel<'a> {
    /// The parameters of the main run.
    pub params: &'a Params,
    /// True if the run has the mechanism.
    pub on: bool,
    /// The run's state at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The run.
    pub run: &'a Run<Store>,
    /// All attempts of the run.
    pub attempts: &'a Attempts,
    /// The attempt that the panel shows.
    pub attempt: Option<&'a Attempt>,
    /// The episode of the main run.
    pub episode: Episode,
    /// The deleted value that has come back in this run.
    pub revived: Option<Value>,
    /// True in print and at the finding's moment, where unrelated messages would freeze halfway,
    /// and after a script's result, where they would look like its cause.
    pub is_still: bool,
}

impl Panel<'_> {
    /// Returns true if a value never has a solid fill, because it precedes the episode or was
    /// deleted.
    pub fn is_old(&self, value: Value) -> bool {
        [self.episode.initial.map(|(_, value)| value), self.revived].contains(&Some(value))
    }

    fn attempt_view(&self) -> AttemptView<'_> {
        let (now, guard) = (self.monitor.snapshot().at, self.params.guard);
        let attempt = match self.attempt {
            _ if !self.attempts.covers(now) => Err(tr!("Not recorded this late")),
            attempt => attempt.ok_or(tr!("None is needed yet")),
        };
        AttemptView { guard, on: self.on, attempt, next: self.attempts.next(now), now }
    }

    /// Draws the run into the present pane, and returns the centres of its replicas. `is_pair` is
    /// true if the picture also has the `other` run.
    fn draw(
        &self,
        other: Option<&ClusterReport<'_>>,
        is_pair: bool,
        play: Playback<'_>,
        scene: &mut Scene,
    ) -> Vec<Point> {
        let (area, earlier_hits) = (scene.bounds(), std::mem::take(&mut scene.hits));
        let beat = (self.on != self.params.on).then(|| control_beat(play.beat));
        let play = Playback { beat: beat.as_ref().unwrap_or(play.beat), ..play };
        let report = self.monitor.report(self.run, self.monitor.snapshot().at);
        let (inner, line, gap) = match area.h >= TALL_HEIGHT {
            true => (area.inset(12.0, 7.0), 20.0, 6.0),
            false => (area.inset(6.0, 3.0), 17.0, 2.0),
        };
        scene.rect(area, 8.0, Style::stroke(Color::Line, 1.25));
        let inner = self.draw_crashes(&report, inner, scene);
        let [header, cluster, attempt, verdict_area] =
            inner.rows([Fixed(line), Share(1.0), Fixed(54.0), Fixed(line)], gap);
        let style = TextStyle::new(line - 4.0).bold();
        self.draw_title(header, is_pair, style, scene);
        let guard = self.params.guard;
        let (finding, verdict) =
            Finding::of(guard, &report, &|| Some(invariant_verdict(guard, other?)));
        self.draw_verdict((finding, &verdict), verdict_area.split_left(MARK_WIDTH).1, style, scene);
        self.attempt_view().draw(attempt.centered(attempt.w.min(460.0), attempt.h), scene);
        let cluster = Rect { x: area.x + 3.0, w: (area.w - 6.0).max(0.0), ..cluster };
        let cluster = cluster.centered(cluster.w.min(2.6 * cluster.h), cluster.h);
        let view = ClusterView { panel: self, report: &report, verdict: &verdict };
        let centers = view.draw(cluster, play, scene);
        if beat.is_some() {
            // Clicks in this panel must not act on the main run.
            retarget(&mut scene.hits);
            play.amend_record(|it| it.is_main_run = false);
        }
        scene.hits.splice(..0, earlier_hits);
        centers
    }

    /// Draws the random crashes of the whole run in a lane at the bottom, because the cluster shows
    /// only the playhead's moment. Returns the remaining area.
    fn draw_crashes(&self, report: &ClusterReport<'_>, area: Rect, scene: &mut Scene) -> Rect {
        if self.params.faults.crashes == 0 || scene.bounds().h < TALL_HEIGHT {
            return area;
        }
        let [area, row] = area.rows([Share(1.0), Fixed(crash_lane::HEIGHT)], 0.0);
        let (head, rect) = row.split_left(CRASH_HEAD_WIDTH);
        let lane = Lanes { rect, count: 1, from_us: 0, to_us: self.params.length.as_us() };
        crash_lane::draw(report, &lane, head, scene);
        area
    }

    /// Draws the title. A click on the control run's title makes that run the main one.
    fn draw_title(&self, header: Rect, is_pair: bool, style: TextStyle, scene: &mut Scene) {
        let mechanism = self.params.guard.label();
        let titles = if self.on {
            [&tr!("With {mechanism}"), tr!("With the mechanism"), tr!("With it")]
        } else {
            [&tr!("Without {mechanism}"), tr!("Without the mechanism"), tr!("Without it")]
        };
        let is_main = self.on == self.params.on;
        let mark_width =
            if is_main && is_pair && !scene.print { this_run_size(scene).0 } else { 0.0 };
        let (room, mark) = header.split_left(header.w - mark_width);
        let title = scene.fit_text(room, &titles, style);
        if mark_width > 0.0 {
            mark_this_run(scene, mark.center().offset(0.0, 1.0));
        } else if !is_main && !scene.print {
            let label =
                if self.on { tr!("The mechanism is off") } else { tr!("The mechanism is on") };
            scene.add_hit(Hit::new(GuardianTarget::Switch, label, title));
        }
    }

    /// Draws the verdict on the invariant into `room`, after its mark.
    fn draw_verdict(
        &self,
        (finding, verdict): (Finding<'_>, &Verdict),
        room: Rect,
        style: TextStyle,
        scene: &mut Scene,
    ) {
        let style = style.middle();
        // A run without the mechanism has only escaped the threat, so it gets no check mark.
        let (check, color) =
            if self.on { (Some(Shape::Check), Color::Blue) } else { (None, Color::Muted) };
        let holds = |long| ([long, tr!("Invariant holds"), tr!("Holds")], check, color);
        let untested = |long| ([long, tr!("Not tested"), ""], None, Color::Muted);
        let (wordings, mark, color) = match finding {
            Finding::Violated(_) => {
                ([tr!("Invariant violated"), tr!("Violated"), ""], Some(Shape::Cross), Color::Red)
            }
            Finding::Holds(Some(_)) => holds(tr!("Invariant holds, but a request failed")),
            Finding::Holds(None) => holds(self.caveat()),
            Finding::Unanswered(_) => untested(tr!("No read succeeded")),
            Finding::Untested => untested(tr!("Not tested yet")),
        };
        let rect = scene.fit_text(room, &wordings, style.color(color));
        let at = Point::new(rect.x - 10.0, room.center().y);
        if let Some(shape) = mark {
            scene.mark(at, shape, 4.5, Style::stroke(color, 2.25));
        }
        let (target, rect) =
            (GuardianTarget::verdict(self.on), rect.union(Rect::around(at, 7.0, 7.0)));
        scene.add_hit(Hit::pointer_only(target, verdict.explanation.clone(), rect));
    }

    /// Returns the long form of "Invariant holds", or an empty text if there is nothing to add.
    fn caveat(&self) -> &'static str {
        let report = self.monitor.report(self.run, self.monitor.snapshot().at);
        let operations = report.operations();
        let begun = &operations[..operations.partition_point(|it| it.invoked <= report.now)];
        let mut writes =
            begun.iter().rev().filter(|it| self.attempts.stamp(it.id, report.now).is_some());
        if self.params.guard == Guard::CommitWait
            && let (Some(later), Some(earlier)) = (writes.next(), writes.next())
            && !earlier.answered_by(later.invoked)
        {
            tr!("Invariant holds: the writes overlap, so either may win")
        } else {
            ""
        }
    }
}
