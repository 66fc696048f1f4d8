//! The main picture: the same run without a safety mechanism (the *guard*) and with it.
//!
//! Below the invariant, each run has a panel with the threat, its cluster, one attempt's evidence and
//! action, and its verdict. The user acts on the *main run*. The other panel shows the *control
//! run*, in which the mechanism is toggled. The panels are side by side, or stacked on a phone.

use super::attempt::AttemptView;
use super::cards::{self, INVARIANT, THREAT};
use super::cause;
use super::config::Store;
use super::diagram::Guardian;
use super::episode::Script;
use super::evidence::{Act, Attempt, Attempts};
use super::finding::{Finding, invariant_verdict, moment};
use super::pair::{Pair, retarget};
use super::params::{Guard, Params};
use super::replicas::ClusterView;
use super::target::GuardianTarget;
use super::violation::{self, Wording};
use figure::run::Run as _;
use figure::{Verdict, VerdictStatus};
use i18n::tr;
use machine::Time;
use protocols::store::client::Value;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, Target, TextStyle};
use store_kit::cluster::{ClusterMonitor, ClusterReport, DrawContext, Episode, Run, SHOWN_KEY};
use store_kit::crash_lane;

/// The picture height from which the panels have larger text and margins.
const ROOMY_HEIGHT: f32 = 400.0;
/// The room for a radio button, a check or a cross before a text.
const MARK_WIDTH: f32 = 18.0;
/// The room for the name of the crashes' lane.
const CRASH_HEAD_WIDTH: f32 = 64.0;

/// Draws the picture into the whole scene. Returns the centres of the main run's replicas.
pub fn draw(context: &DrawContext<'_, Guardian>, pair: &mut Pair, scene: &mut Scene) -> Vec<Point> {
    let (params, now) = (context.params, context.monitor.snapshot().at);
    let area = draw_crashes(context, scene);
    let [top, without, with] = layout(scene, area);
    let main = Some((&*context.monitor, context.run));
    let result = moment(params, context.monitor.report(context.run, now), pair);
    let is_last = params.is_manual() && context.run.inputs().iter().all(|it| it.at <= result);
    let is_still = scene.print || now == result || is_last && now > result && scene.is_playing;
    let control = &pair.control;
    let other = (control.run.now() == now).then_some((&control.monitor, &control.run));
    let runs = if params.on { [other, main] } else { [main, other] };
    let reports = runs.map(|run| run.map(|(monitor, run)| monitor.report(run, now)));
    let main_first = [params.on, !params.on].map(|on| reports[usize::from(on)]);
    let [threat, invariant] = violation::subject(params.guard, &main_first);
    let lines = 1 + usize::from(scene.is_narrow());
    cards::draw(INVARIANT, invariant, top.row(0, lines, 0.0), scene);
    if scene.is_narrow() {
        cards::draw(THREAT, threat, top.row(1, lines, 0.0), scene);
    }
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
    let mut centers = Vec::new();
    for (index, on) in [false, true].into_iter().enumerate() {
        let (area, attempts) = ([without, with][index], pair.attempts(on));
        scene.rect(area, 8.0, Style::stroke(Color::Line, 1.25));
        let Some((monitor, run)) = runs[index] else {
            let text = if control.run.end() < now {
                tr!("This run is too long to compare.")
            } else {
                scene.is_provisional = true;
                tr!("Computing this run…")
            };
            scene.fit_text(area, &[text], TextStyle::new(13.0).muted().middle());
            continue;
        };
        let first_hit = scene.hits.len();
        let (attempt, revived) = (shown[index], revived.filter(|_| !on));
        let panel =
            Panel { params, on, monitor, run, attempts, attempt, episode, revived, is_still };
        let drawn = panel.draw(reports[1 - index].as_ref(), area, threat, scene);
        if on == params.on {
            centers = drawn;
        } else {
            // Clicks in this panel must not act on the main run.
            retarget(&mut scene.hits[first_hit..]);
        }
    }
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

/// Draws the random crashes of the whole run in a lane at the bottom, because the panels show only
/// the playhead's moment. Returns the remaining area.
fn draw_crashes(context: &DrawContext<'_, Guardian>, scene: &mut Scene) -> Rect {
    if context.params.faults.crashes == 0 || scene.is_narrow() && scene.height < ROOMY_HEIGHT {
        return scene.bounds();
    }
    let [area, row] = scene.bounds().rows([Share(1.0), Fixed(crash_lane::HEIGHT)], 0.0);
    let (head, rect) = row.inset(10.0, 0.0).split_left(CRASH_HEAD_WIDTH);
    let lane = Lanes { rect, count: 1, from_us: 0, to_us: context.params.length.as_us() };
    let report = context.monitor.report(context.run, context.monitor.snapshot().at);
    crash_lane::draw(&report, &lane, head, scene);
    area
}

/// Returns the areas of the cards and the two panels.
fn layout(scene: &Scene, area: Rect) -> [Rect; 3] {
    if scene.is_narrow() {
        return area
            .inset(2.0, 1.0)
            .rows([Fixed(2.0 * cards::HEIGHT), Share(1.0), Share(1.0)], 2.0);
    }
    let height = if scene.height >= ROOMY_HEIGHT { 26.0 } else { 18.0 };
    let [top, panels] = area.inset(5.0, 3.0).rows([Fixed(height), Share(1.0)], 2.0);
    [top, panels.column(0, 2, 8.0), panels.column(1, 2, 8.0)]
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
    /// Returns the target by which a cue names an object of this run.
    pub fn own(&self, target: Target) -> Target {
        if self.on == self.params.on { target } else { GuardianTarget::InControlRun(target).into() }
    }

    /// Returns true if a value never has a solid fill, because it precedes the episode or was
    /// deleted.
    pub fn is_old(&self, value: Value) -> bool {
        [self.episode.initial.map(|(_, value)| value), self.revived].contains(&Some(value))
    }

    /// Draws the run, and returns the centres of its replicas.
    fn draw(
        &self,
        other: Option<&ClusterReport<'_>>,
        area: Rect,
        threat: Wording,
        scene: &mut Scene,
    ) -> Vec<Point> {
        let now = self.monitor.snapshot().at;
        let is_roomy = scene.height >= ROOMY_HEIGHT && !scene.is_narrow();
        let (inner, line, gap) = if is_roomy {
            (area.inset(12.0, 7.0), 20.0, 6.0)
        } else {
            (area.inset(6.0, 3.0), 16.0, 2.0)
        };
        let style = TextStyle::new(if is_roomy { 15.0 } else { 13.0 }).bold();
        let [header, body] = inner.rows([Fixed(line), Share(1.0)], gap);
        let title_end = self.draw_title(header, style, scene);
        let (cluster, attempt_area, verdict_area) = if scene.is_narrow() {
            let [cluster, attempt] = body.rows([Share(1.0), Fixed(36.0)], 1.0);
            (cluster, attempt, header.split_left(title_end + MARK_WIDTH + 4.0 - header.x).1)
        } else {
            let attempt = Fixed(if is_roomy { 80.0 } else { 72.0 });
            let [label, cluster, attempt, verdict] =
                body.rows([Fixed(cards::HEIGHT), Share(1.0), attempt, Fixed(line)], gap);
            cards::draw(THREAT, threat, label, scene);
            (cluster, attempt, verdict.split_left(MARK_WIDTH).1)
        };
        let report = self.monitor.report(self.run, now);
        let guard = self.params.guard;
        let (finding, verdict) =
            Finding::of(guard, &report, &|| Some(invariant_verdict(guard, other?)));
        self.draw_verdict((finding, &verdict), verdict_area, style, scene);
        let attempt = match self.attempt {
            _ if !self.attempts.covers(now) => Err(tr!("Not recorded this late")),
            attempt => attempt.ok_or(tr!("None is needed yet")),
        };
        let (servers, next) = (report.servers(), self.attempts.next(now));
        AttemptView { guard, on: self.on, servers, attempt, next, now }.draw(attempt_area, scene);
        let cluster = Rect { x: area.x + 3.0, w: (area.w - 6.0).max(0.0), ..cluster };
        ClusterView { panel: self, report: &report, verdict: &verdict }.draw(cluster, scene)
    }

    /// Draws the title after a radio button, which selects the main run. Returns its right edge.
    fn draw_title(&self, header: Rect, style: TextStyle, scene: &mut Scene) -> f32 {
        let mechanism = self.params.guard.label();
        let titles = if self.on {
            [&tr!("With {mechanism}"), tr!("With the mechanism"), tr!("With it")]
        } else {
            [&tr!("Without {mechanism}"), tr!("Without the mechanism"), tr!("Without it")]
        };
        let share = if scene.is_narrow() { 0.6 } else { 1.0 };
        let indent = if scene.print { 0.0 } else { MARK_WIDTH };
        let room = Rect { x: header.x + indent, w: header.w * share - indent, ..header };
        let title = scene.fit_text(room, &titles, style);
        if !scene.print {
            let button = Point::new(header.x + 7.0, header.center().y);
            scene.circle(button, 6.0, Style::stroke(Color::Ink, 1.25).filled(Color::Surface));
            if self.on == self.params.on {
                scene.circle(button, 3.25, Style::fill(Color::Ink));
            } else {
                let label =
                    if self.on { tr!("The mechanism is off") } else { tr!("The mechanism is on") };
                let rect = title.union(Rect::around(button, 8.0, 8.0));
                scene.add_hit(Hit::new(GuardianTarget::Switch, label, rect));
            }
        }
        title.right()
    }

    /// Draws the verdict on the invariant into `room`, after its mark.
    fn draw_verdict(
        &self,
        (finding, verdict): (Finding<'_>, &Verdict),
        room: Rect,
        style: TextStyle,
        scene: &mut Scene,
    ) {
        let style = if scene.is_narrow() { style.end() } else { style.middle() };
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
