//! The main picture: the same run without a safety mechanism (the *guard*) and with it.
//!
//! Three cards name the threat, the invariant and the mechanism. Below
//! them, each run has a panel with its verdict, its cluster, and one attempt's evidence and action.
//! The user acts on the *main run*. The other panel shows the *control run*, in which the mechanism
//! is toggled. A narrow picture has only the main run's cluster.

use super::attempt::AttemptView;
use super::cards;
use super::cause;
use super::config::Store;
use super::diagram::Guardian;
use super::evidence::{Act, Attempt, Attempts};
use super::finding::{Finding, invariant_verdict, moment};
use super::pair::{Pair, retarget};
use super::params::{Guard, Params};
use super::replicas::ClusterView;
use super::target::GuardianTarget;
use super::violation;
use figure::run::Run as _;
use figure::{Verdict, VerdictStatus};
use i18n::tr;
use machine::Time;
use protocols::store::client::{Op, Outcome, Value};
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{
    ClusterMonitor, ClusterReport, DrawContext, Run, SHOWN_KEY, newest_value,
};
use store_kit::crash_lane;
use store_kit::replica_row::ReplicaRow;

/// The picture height from which the panels have larger text and margins.
const ROOMY_HEIGHT: f32 = 400.0;
/// The room for a radio button, a check or a cross before a text.
const MARK_WIDTH: f32 = 18.0;
/// The room for the name of the crashes' lane.
const CRASH_HEAD_WIDTH: f32 = 64.0;

/// Draws the picture into the whole scene. Returns the layout of the main run's replicas.
pub fn draw(
    context: &DrawContext<'_, Guardian>,
    pair: &mut Pair,
    scene: &mut Scene,
) -> Option<ReplicaRow> {
    let (params, now) = (context.params, context.monitor.snapshot().at);
    let area = draw_crashes(context, scene);
    let [top, upper, lower] = layout(scene, area, params.on);
    let main = Some((&*context.monitor, context.run));
    let is_still =
        scene.print || now == moment(params, context.monitor.report(context.run, now), pair);
    let control = &pair.control;
    let other = (control.run.now() == now).then_some((&control.monitor, &control.run));
    let runs = if params.on { [other, main] } else { [main, other] };
    let reports = runs.map(|run| run.map(|(monitor, run)| monitor.report(run, now)));
    let main_first = [params.on, !params.on].map(|on| reports[usize::from(on)]);
    cards::draw(params.guard, violation::subject(params.guard, &main_first), top, scene);

    // Both panels show the attempt that matters in the run without the mechanism.
    let attempts = [false, true].map(|on| pair.attempts(on));
    let verdict = reports[0].map(|report| invariant_verdict(params.guard, &report));
    let follows_requests = params.clients.pace == Pace::Manual
        && verdict.as_ref().is_some_and(|verdict| verdict.id == "linearizable");
    let followed =
        attempts[0].followed(now, violation_times(params, reports[0], pair), follows_requests);
    let shown = [followed, attempts[1].counterpart(followed, now)];
    let is_violated = verdict.is_some_and(|it| it.status == VerdictStatus::Violated);
    let revived = match followed.map(|it| it.act) {
        Some(Act::Store(SHOWN_KEY, value)) if is_violated => Some(value),
        _ => None,
    };
    let revived = revived.filter(|_| params.guard == Guard::Tombstones);
    let newest = newest_values(&reports).map(|value| value.filter(|_| value != revived));
    let (mut row, mut last_remark) = (None, None);
    for (index, on) in [false, true].into_iter().enumerate() {
        let (area, attempts) = ([upper, lower][index], attempts[index]);
        scene.rect(area, 8.0, Style::stroke(Token::Line, 1.25));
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
            Panel { params, on, monitor, run, attempts, attempt, newest, revived, is_still };
        let drawn = panel.draw(reports[1 - index].as_ref(), area, &mut last_remark, scene);
        if on == params.on {
            row = drawn;
        } else {
            // Clicks in this panel must not act on the main run.
            retarget(&mut scene.hits[first_hit..]);
        }
    }
    row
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
    if context.params.faults.crashes == 0 {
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
fn layout(scene: &Scene, area: Rect, is_main_run_lower: bool) -> [Rect; 3] {
    let is_roomy = scene.height >= ROOMY_HEIGHT;
    let cards = Fixed(cards::height(scene.bounds()));
    if !scene.is_narrow() {
        let spans = [cards, Share(1.0), Share(1.0)];
        return area.inset(8.0, 5.0).rows(spans, if is_roomy { 9.0 } else { 5.0 });
    }
    let (main, other) = (Share(1.0), Fixed(if is_roomy { 120.0 } else { 96.0 }));
    let [upper, lower] = if is_main_run_lower { [other, main] } else { [main, other] };
    let area = area.inset(3.0, 2.0);
    area.rows([cards, upper, lower], if is_roomy { 7.0 } else { 4.0 })
}

/// The reports on the run without the mechanism and on the run with it, once they are computed.
type Reports<'a> = [Option<ClusterReport<'a>>; 2];

/// Returns the newest value of each run, unless the other run has overwritten that value. A value
/// then has the same look in both panels.
pub fn newest_values(reports: &Reports<'_>) -> [Option<Value>; 2] {
    let newest = reports.map(|it| it.and_then(|it| newest_value(it.operations(), it.now)));
    let has_written = |report: &ClusterReport<'_>, value| {
        report.operations().iter().rev().any(|it| {
            it.op == Op::Write(SHOWN_KEY, value)
                && it.invoked <= report.now
                && it.ended_by(report.now) != Some(Outcome::Refused)
        })
    };
    [(0, 1), (1, 0)].map(|(own, other)| {
        newest[own].filter(|value| {
            newest[0] == newest[1] || reports[other].is_none_or(|it| !has_written(&it, *value))
        })
    })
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
    /// The values that have a solid fill.
    pub newest: [Option<Value>; 2],
    /// The deleted value that has come back in this run.
    pub revived: Option<Value>,
    /// True in print and at the finding's moment, where unrelated messages would freeze halfway.
    pub is_still: bool,
}

impl Panel<'_> {
    /// Draws the run. Returns the layout of the replicas, if they are drawn.
    fn draw(
        &self,
        other: Option<&ClusterReport<'_>>,
        area: Rect,
        last_remark: &mut Option<String>,
        scene: &mut Scene,
    ) -> Option<ReplicaRow> {
        let now = self.monitor.snapshot().at;
        let (is_narrow, is_roomy) = (scene.is_narrow(), scene.height >= ROOMY_HEIGHT);
        let inner =
            area.inset(if is_narrow { 8.0 } else { 10.0 }, if is_roomy { 6.0 } else { 3.0 });
        let line = Fixed(if is_roomy { 20.0 } else { 17.0 });
        let style = TextStyle::new(if is_roomy && !is_narrow { 15.0 } else { 13.0 }).bold();
        let [header, body] = inner.rows([line, Share(1.0)], 2.0);
        let title_end = self.draw_title(header, style, scene);
        let (cluster, attempt_area, verdict_area) = if is_narrow {
            let (height, gap) = if is_roomy { (58.0, 4.0) } else { (54.0, 0.0) };
            let [cluster, attempt, verdict] = body.rows([Share(1.0), Fixed(height), line], gap);
            let cluster = Rect { h: (cluster.h - gap * 1.5).max(0.0), ..cluster };
            (cluster, attempt, verdict.split_left(MARK_WIDTH).1)
        } else {
            let [cluster, attempt] = body.columns([Share(1.4), Share(1.0)], body.w * 0.03);
            (cluster, attempt, header.split_left(title_end + MARK_WIDTH + 6.0 - header.x).1)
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
        AttemptView { guard, on: self.on, servers: report.servers(), attempt, now }.draw(
            attempt_area,
            last_remark,
            scene,
        );
        let view = ClusterView { panel: self, report: &report, verdict: &verdict };
        (!is_narrow || self.on == self.params.on).then(|| view.draw(cluster, scene))
    }

    /// Draws the title after a radio button, which selects the main run. Returns its right edge.
    fn draw_title(&self, header: Rect, style: TextStyle, scene: &mut Scene) -> f32 {
        let mechanism = self.params.guard.label();
        let titles = if self.on {
            [&tr!("With {mechanism}"), tr!("With the mechanism"), tr!("With it")]
        } else {
            [&tr!("Without {mechanism}"), tr!("Without the mechanism"), tr!("Without it")]
        };
        let share = if scene.is_narrow() { 1.0 } else { 0.55 };
        let indent = if scene.print { 0.0 } else { MARK_WIDTH };
        let room = Rect { x: header.x + indent, w: header.w * share - indent, ..header };
        let title = scene.fit_text(room, &titles, style);
        if !scene.print {
            let button = Point::new(header.x + 7.0, header.center().y);
            scene.circle(button, 6.0, Style::stroke(Token::Ink, 1.25).filled(Token::Surface));
            if self.on == self.params.on {
                scene.circle(button, 3.25, Style::fill(Token::Ink));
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
        let style = if scene.is_narrow() { style } else { style.end() };
        // A run without the mechanism has only escaped the threat, so it gets no check mark.
        let (check, color) =
            if self.on { (Some(Shape::Check), Token::Blue) } else { (None, Token::Muted) };
        let holds = |long| ([long, tr!("Invariant holds"), tr!("Holds")], check, color);
        let untested = |long| ([long, tr!("Not tested"), ""], None, Token::Muted);
        let (wordings, mark, token) = match finding {
            Finding::Violated(_) => {
                ([tr!("Invariant violated"), tr!("Violated"), ""], Some(Shape::Cross), Token::Red)
            }
            Finding::Holds(Some(_)) => holds(tr!("Invariant holds, but a request failed")),
            Finding::Holds(None) => holds(self.caveat()),
            Finding::Unanswered(_) => untested(tr!("No read succeeded")),
            Finding::Untested => untested(tr!("Not tested yet")),
        };
        let rect = scene.fit_text(room, &wordings, style.token(token));
        let at = Point::new(rect.x - 10.0, room.center().y);
        if let Some(shape) = mark {
            scene.mark(at, shape, 4.5, Style::stroke(token, 2.25));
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
