//! The main picture: the same run without a safety mechanism (the *guard*) and with it.
//!
//! Cards name the five links from the threat to the action. Below them, each run has a panel with
//! its verdict, its cluster, and one attempt's evidence and action under their cards. The user acts
//! on the *main run*. The other panel shows the *control run*, in which the mechanism is toggled.

use super::attempt::{ARROW_WIDTH, AttemptView};
use super::cards;
use super::config::Store;
use super::control_run::{ControlRun, retarget};
use super::diagram::{Guardian, invariant_verdict};
use super::evidence::{Attempt, Attempts};
use super::params::{Guard, Params};
use super::replicas::{ClusterView, has_failed};
use super::target::GuardianTarget;
use super::violation::{self, usual_invariant, violated_invariant};
use crate::kit::cluster::param_groups::Pace;
use crate::kit::cluster::{ClusterMonitor, ClusterReport, DrawContext, Run};
use crate::kit::replica_row::ReplicaRow;
use figure::{Verdict, VerdictStatus};
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The panel height from which a panel has larger text and margins.
const ROOMY_HEIGHT: f32 = 165.0;
/// The room for a radio button, a check or a cross before a text.
const MARK_WIDTH: f32 = 18.0;

/// Draws the picture into the whole scene. Returns the layout of the main run's replicas.
pub fn draw(
    context: &DrawContext<'_, Guardian>,
    control: &ControlRun,
    scene: &mut Scene,
) -> Option<ReplicaRow> {
    let (params, now) = (context.params, context.monitor.snapshot().at);
    let (margin, gap) = if scene.is_narrow() { (2.0, 4.0) } else { (8.0, 8.0) };
    let area = scene.bounds().inset(margin, margin / 2.0);
    let [top, below] = area.rows([Fixed(cards::height(area)), Share(1.0)], gap);
    let main = Some((&*context.monitor, context.run));
    let other = control.computed_until(now);
    let runs = if params.on { [other, main] } else { [main, other] };
    let reports = runs.map(|run| run.map(|(monitor, run)| monitor.report(run, now)));
    let violated_in =
        |on: bool| violated_invariant(params.guard, reports[usize::from(on)].as_ref()?);
    let invariant = violated_in(params.on).or_else(|| violated_in(!params.on));
    let invariant = invariant.unwrap_or_else(|| usual_invariant(params.guard));
    let columns = cards::draw(params.guard, invariant, top, scene);

    // Both panels show the attempt that matters in the run without the mechanism.
    let attempts = control.attempts(context.run);
    let verdict = reports[0].map(|report| invariant_verdict(params.guard, &report));
    let follows_requests = params.clients.pace == Pace::Manual
        && verdict.as_ref().is_some_and(|verdict| verdict.id == "linearizable");
    let followed = attempts[0].followed(now, verdict.and_then(|it| it.since), follows_requests);
    let shown = [followed, attempts[1].counterpart(followed, now)];
    let mut row = None;
    for (index, on) in [false, true].into_iter().enumerate() {
        let (area, attempts) = (below.row(index, 2, gap), &attempts[index]);
        scene.rect(area, 8.0, Style::fill(Token::Gray).alpha(22));
        let Some((monitor, run)) = runs[index] else {
            scene.fit_text(area, &["Computing this run…"], TextStyle::new(13.0).muted().middle());
            continue;
        };
        let first_hit = scene.hits.len();
        let panel = Panel { params, on, monitor, run, attempts, attempt: shown[index] };
        let drawn = panel.draw(area, columns, scene);
        if on == params.on {
            row = Some(drawn);
        } else {
            // Clicks in this panel must not act on the main run.
            retarget(&mut scene.hits[first_hit..]);
        }
    }
    row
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
}

impl Panel<'_> {
    /// Draws the run, with its evidence and action below the `cards` of those names. Returns the
    /// layout of the replicas.
    fn draw(&self, area: Rect, cards: [Rect; 2], scene: &mut Scene) -> ReplicaRow {
        let now = self.monitor.snapshot().at;
        let is_roomy = area.h >= ROOMY_HEIGHT;
        let inner = if is_roomy { area.inset(10.0, 7.0) } else { area.inset(5.0, 2.0) };
        let [header, body] =
            inner.rows([Fixed(if is_roomy { 24.0 } else { 18.0 }), Share(1.0)], 0.0);
        let (cluster, attempt_areas) = if scene.is_narrow() {
            let [cluster, attempt] = body.rows([Share(1.0), Fixed(36.0)], 4.0);
            (cluster, attempt.columns([Share(1.2), Share(1.0)], 4.0))
        } else {
            let [evidence, action] = cards;
            let y = body.y + (body.h * 0.5 - 36.0).max(0.0);
            let x = evidence.x - (action.x - evidence.right() - ARROW_WIDTH).max(12.0);
            let evidence = Rect::new(x, y, action.x - ARROW_WIDTH - x, body.bottom() - y);
            let action = Rect { w: inner.right() - action.x, ..action };
            (Rect { w: evidence.x - body.x - 4.0, ..body }, [evidence, action])
        };
        let report = self.monitor.report(self.run, now);
        let verdict = invariant_verdict(self.params.guard, &report);
        let style = TextStyle::new(if is_roomy { 15.0 } else { 13.0 }).bold();
        let title_end = self.draw_title(header, style, scene);
        let rest = header.split_left(title_end + MARK_WIDTH + 6.0 - header.x).1;
        self.draw_verdict((&verdict, &report), rest, style, scene);
        let attempt = match self.attempt {
            _ if !self.attempts.covers(now) => Err("Not recorded this late"),
            attempt => attempt.ok_or("None is needed yet"),
        };
        AttemptView { guard: self.params.guard, attempt, now }.draw(attempt_areas, scene);
        ClusterView { panel: self, report: &report, verdict: &verdict }.draw(cluster, scene)
    }

    /// Draws the title after a radio button, which selects the main run. Returns its right edge.
    fn draw_title(&self, header: Rect, style: TextStyle, scene: &mut Scene) -> f32 {
        let mechanism = self.params.guard.label();
        let titles = if self.on {
            [&format!("With {mechanism}"), "With the mechanism", "With it"]
        } else {
            [&format!("Without {mechanism}"), "Without the mechanism", "Without it"]
        };
        let indent = if scene.print { 0.0 } else { MARK_WIDTH };
        let room = Rect { x: header.x + indent, w: header.w * 0.62 - MARK_WIDTH * 2.0, ..header };
        let title = scene.fit_text(room, &titles, style);
        if !scene.print {
            let button = Point::new(header.x + 7.0, header.center().y);
            scene.circle(button, 6.0, Style::stroke(Token::Ink, 1.25).filled(Token::Surface));
            if self.on == self.params.on {
                scene.circle(button, 3.25, Style::fill(Token::Ink));
            } else {
                let label = if self.on { "The mechanism is off" } else { "The mechanism is on" };
                let rect = title.union(Rect::around(button, 8.0, 8.0));
                scene.add_hit(Hit::new(GuardianTarget::Switch, label, rect));
            }
        }
        title.right()
    }

    /// Draws the verdict on the invariant at the right end of `room`.
    fn draw_verdict(
        &self,
        (verdict, report): (&Verdict, &ClusterReport<'_>),
        room: Rect,
        style: TextStyle,
        scene: &mut Scene,
    ) {
        let violated = format!("Invariant violated: {}", violation::describe(verdict, report));
        let (wordings, mark, token) = match verdict.status {
            VerdictStatus::Violated => {
                ([&violated, "Invariant violated", "Violated"], Some(Shape::Cross), Token::Red)
            }
            VerdictStatus::Holds if !verdict.waiting => {
                ([self.caveat(report), "Invariant holds", "Holds"], Some(Shape::Check), Token::Blue)
            }
            _ => (["Not tested yet", "Not tested", ""], None, Token::Muted),
        };
        let rect = scene.fit_text(room, &wordings, style.token(token).end());
        let at = Point::new(rect.x - 10.0, room.center().y);
        if let Some(shape) = mark {
            scene.mark(at, shape, 4.5, Style::stroke(token, 2.25));
        }
        let (target, rect) =
            (GuardianTarget::verdict(self.on), rect.union(Rect::around(at, 7.0, 7.0)));
        scene.add_hit(Hit::pointer_only(target, verdict.explanation.clone(), rect));
    }

    /// Returns the long form of "Invariant holds", or an empty text if there is nothing to add.
    fn caveat(&self, report: &ClusterReport<'_>) -> &'static str {
        let operations = report.operations();
        let begun = &operations[..operations.partition_point(|it| it.invoked <= report.now)];
        let mut writes =
            begun.iter().rev().filter(|it| self.attempts.stamp(it.id, report.now).is_some());
        if begun.iter().any(|operation| has_failed(operation, report.now)) {
            "Invariant holds, but a request failed"
        } else if self.params.guard == Guard::CommitWait
            && let (Some(later), Some(earlier)) = (writes.next(), writes.next())
            && !earlier.answered_by(later.invoked)
        {
            "Invariant holds: the writes overlap, so either may win"
        } else {
            ""
        }
    }
}
