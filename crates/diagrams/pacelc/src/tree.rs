//! Draws the main picture: the PACELC decision tree, with the measured price of each choice.
//!
//! The root asks whether the network is partitioned. Each answer leads to one *branch*, which has a
//! second decision and two *cards* as its leaves. The reader chooses one leaf on each branch. Each
//! card shows its store's network above its measurements.

use super::auxiliary::Auxiliary;
use super::followed::{has_failed, is_read, latency};
use super::leaf::{self, Card, Source};
use super::meter::GOOD_REQUEST;
use super::network::{Network, Shared};
use super::requests::{PARTITIONED, Request, Tally};
use super::target::PacelcTarget;
use diagram_kit::cast::{self, Fill, Status};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use diagram_kit::target::ClusterTarget;
use figure::LegendSymbol;
use i18n::tr;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};

/// The legend symbols of the tree.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("question", tr!(const "decision"), |scene| {
        draw_decision(Rect::around(MIDDLE, 12.0, 6.0), true, tr!("decision"), scene);
    }),
    symbol("leaf", tr!(const "choice and its measured price"), |scene| {
        scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 3.0, Style::stroke(Color::Ink, 2.0));
    }),
    symbol("unapplied", tr!(const "value received, but not yet applied"), |scene| {
        let value = cast::Value::new("", Fill::Pale);
        cast::node_body(scene, Rect::around(MIDDLE, 7.0, 7.0), &value, Status::Running);
    }),
    symbol(
        "tree-request",
        tr!(const "requests, of which the red ones failed or were stale"),
        |scene| {
            scene.mark(MIDDLE.offset(-6.0, 0.0), Shape::Cross, 4.0, Style::stroke(Color::Red, 2.0));
            scene.circle(MIDDLE.offset(6.0, 0.0), 3.5, GOOD_REQUEST);
        },
    ),
];

/// The positions of the parts of one branch.
struct Branch {
    decision: Rect,
    cards: [Rect; 2],
}

/// Returns the positions of the root and the branches. A narrow picture stacks the branches, and
/// has no root.
fn layout(area: Rect) -> (Option<Rect>, [Branch; 2]) {
    let line = if area.h >= 420.0 { 26.0 } else { 20.0 };
    let branch = |area: Rect, gap: f32, share: f32| {
        let [decision, cards] = area.rows([Fixed(line), Share(1.0)], gap);
        let cards = [0, 1].map(|it| cards.column(it, 2, 6.0));
        Branch { decision: decision.centered(area.w * share, line), cards }
    };
    if area.is_narrow() {
        // The top right corner stays free, for the note that invites a first tap.
        let body = area.inset(3.0, 2.0).split_top(8.0).1;
        let mut branches = [0, 1].map(|it| branch(body.row(it, 2, 4.0), 3.0, 1.0));
        branches[PARTITIONED].decision.w *= 0.68;
        return (None, branches);
    }
    let [top, body] = area.inset(6.0, 4.0).rows([Fixed(line), Share(1.0)], 4.0);
    let branches = [0, 1].map(|it| branch(body.column(it, 2, area.w * 0.02), 13.0, 0.6));
    (Some(top.centered(top.w * 0.36, line)), branches)
}

/// The data for the decision tree.
pub struct Tree<'a> {
    /// The runs that the leaves show.
    pub shared: Shared<'a>,
    /// The measurements of the other choices.
    pub auxiliary: &'a Auxiliary,
    /// The number of acknowledged writes that the main run has lost, if that is its result.
    pub lost_writes: Option<usize>,
}

impl Tree<'_> {
    /// Draws the tree into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        scene.rect(area, 0.0, Style::fill(Color::Surface));
        let (Shared { at, phases, .. }, (root, branches)) = (self.shared, layout(area));
        if let Some(root) = root {
            draw_question(
                root,
                true,
                &[tr!("Is the network partitioned?"), tr!("Partition?")],
                scene,
            );
        }
        let main_requests = phases.requests(at.report.record, at.report.operations());
        for (index, branch) in branches.iter().enumerate() {
            let cards =
                [0, 1].map(|it| self.card(2 * index + it, &main_requests, scene.is_playing));
            scene.is_provisional |= cards.iter().any(|it| matches!(it.source, Source::Outdated));
            let is_current = phases.branch(at.report.now) == index;
            let question = match (index, root) {
                (PARTITIONED, Some(_)) => tr!("Consistent or available?"),
                (PARTITIONED, None) => tr!("Partition: consistent or available?"),
                (_, Some(_)) => tr!("Consistent or fast?"),
                (_, None) => tr!("No partition: consistent or fast?"),
            };
            let short = if index == PARTITIONED { tr!("Partition (P)") } else { tr!("Else (E)") };
            draw_question(branch.decision, is_current, &[question, short], scene);
            if let Some(root) = root {
                draw_edge(root, index, branch, is_current, scene);
            }
            let slowest = match at.params.values.is_short() {
                true => self.slowest_read(index),
                false => cards.iter().filter_map(|card| card.tally.median_read).max(),
            };
            let slowest = slowest.unwrap_or_default().as_us();
            let full = Time::us(scene.ghosts.scale(cards[0].leaf.id, slowest));
            for (card, rect) in cards.iter().zip(branch.cards) {
                let is_chosen = card.source == Source::MainRun;
                let line =
                    [branch.decision.bottom(), rect.y].map(|y| Point::new(rect.center().x, y));
                if root.is_some() {
                    draw_arrow(&line, is_chosen, scene);
                }
                let [mut room, meters] = card.draw(rect, full, &at.params.values, scene);
                if let Some(lost) = self.lost_writes.filter(|_| is_chosen && index == PARTITIONED) {
                    let (line, rest) = room.split_top(16.0);
                    draw_lost_writes(lost, line, scene);
                    room = rest;
                }
                let network = Network::new(self.shared, index, is_chosen, room, scene);
                let outcome = network.draw(room, scene);
                if at.params.values.is_short() {
                    network.draw_reads(card.leaf.id, meters, full, scene);
                    network.draw_pause(rect, scene);
                }
                let target: scene::Target = PacelcTarget::Leaf(card.leaf.id).into();
                if let Some(hit) = scene.hits.iter_mut().rfind(|hit| hit.target == target) {
                    hit.label = figure::sentences(&hit.label, &outcome.unwrap_or_default());
                }
            }
        }
    }

    /// Returns the longest latency of an answered read in the two leaves of a branch.
    fn slowest_read(&self, branch: usize) -> Option<Time> {
        let Shared { phases, leaf_runs, .. } = self.shared;
        let all = leaf_runs.main.exchanges.iter().chain(&leaf_runs.controls[branch].exchanges);
        let own = all.filter(|it| phases.branch(it.due) == branch).map(|it| &it.request);
        own.filter(|it| is_read(it) && !has_failed(it)).map(latency).max()
    }

    /// Returns the card of the leaf with an index.
    fn card(&self, index: usize, main_requests: &[Request], is_playing: bool) -> Card {
        let Shared { at, phases, leaf_runs, .. } = self.shared;
        let (leaf, settings, now) = (&leaf::ALL[index], &at.params.values, at.report.now);
        let (class, control) =
            (leaf.applied_to(settings.switches()), &leaf_runs.controls[index / 2]);
        let (requests, source) = match self.auxiliary.repeated(class) {
            _ if class == settings.switches() => (main_requests, Source::MainRun),
            _ if !settings.is_steady() => (&control.requests[..], Source::ControlRun),
            (requests, true) => (requests, Source::Repetition),
            (requests, false) => (requests, Source::Outdated),
        };
        let awaits_read = [&leaf_runs.main, control].iter().any(|replay| {
            let mut reads = replay.exchanges.iter().filter(|it| is_read(&it.request));
            let first = reads.find(|it| phases.branch(it.due) == index / 2);
            first.is_some_and(|it| it.request.ended > Some(now))
        });
        let tally = Tally::of(requests, leaf.partitioned, now, &settings.clients);
        Card { leaf, class, source, tally, hides_meters: is_playing && awaits_read }
    }
}

fn draw_lost_writes(lost: usize, line: Rect, scene: &mut Scene) {
    let long = tr!("{count} acknowledged write lost" | "{count} acknowledged writes lost" % lost);
    let short = tr!("{count} write lost" | "{count} writes lost" % lost);
    let rect =
        scene.fit_text(line, &[&long, &short], TextStyle::new(13.0).bold().color(Color::Red));
    scene.add_hit(Hit::pointer_only(ClusterTarget::LostWrites, long, rect));
}

/// Draws the line from the root to a branch, with its answer to the first question.
fn draw_edge(root: Rect, index: usize, branch: &Branch, is_current: bool, scene: &mut Scene) {
    let (x, y, text) = (branch.decision.center().x, root.center().y, text_style(root));
    let (start, answer, style) = match index {
        PARTITIONED => (root.x, [tr!("Yes, partition (P)"), tr!("Yes (P)")], text.end()),
        _ => (root.right(), [tr!("No, else (E)"), tr!("answer" => "No")], text),
    };
    let line = [Point::new(start, y), Point::new(x, y), Point::new(x, branch.decision.y)];
    draw_arrow(&line, is_current, scene);
    let room = Rect { y: root.y, h: root.h, ..branch.cards[index].inset(7.0, 0.0) };
    scene.fit_text(room, &answer, if is_current { style.bold() } else { style.muted() });
}

fn text_style(decision: Rect) -> TextStyle {
    TextStyle::new(if decision.h >= 24.0 { 15.0 } else { 13.0 })
}

/// Draws a decision with its question.
fn draw_question(area: Rect, is_current: bool, wordings: &[&str], scene: &mut Scene) {
    draw_decision(area, is_current, wordings[0], scene);
    scene.fit_text(area.inset(area.h * 0.3, 0.0), wordings, text_style(area).bold().middle());
}

/// Draws an arrow along `line`, which is bold if requests take it.
fn draw_arrow(line: &[Point], is_taken: bool, scene: &mut Scene) {
    let [ref first @ .., from, tip] = *line else { return };
    let (color, width) = if is_taken { (Color::Ink, 2.5) } else { (Color::Gray, 1.25) };
    let shaft = first.iter().copied().chain([from, tip.toward(from, 6.0)]);
    scene.path().polyline(shaft).draw(Style::stroke(color, width));
    scene.arrow_head(from, tip.toward(from, 1.0), 4.0 + width, Style::fill(color));
}

/// Draws the shape of a decision: a diamond that is stretched to hold text. It is pale unless
/// requests pass through it.
fn draw_decision(area: Rect, is_current: bool, label: &str, scene: &mut Scene) {
    let (tip, alpha) = (area.h * 0.4, if is_current { 70 } else { 16 });
    let (center, dx, dy) = (area.center(), area.w / 2.0, area.h / 2.0);
    let right = [(dx - tip, -dy), (dx, 0.0), (dx - tip, dy)];
    for style in [Style::fill(Color::Yellow).alpha(alpha), Style::stroke(Color::Ink, 1.25)] {
        let corners = [1.0, -1.0]
            .into_iter()
            .flat_map(|sign| right.map(|(x, y)| center.offset(sign * x, sign * y)));
        scene.path().polyline(corners).close().draw(style);
    }
    scene.add_hit(Hit::pointer_only(PacelcTarget::Question, label, area).symbol("question"));
}
