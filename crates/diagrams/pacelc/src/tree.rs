//! Draws the main picture: the PACELC decision tree, with the measured price of each choice.
//!
//! The reader chooses one leaf on each of the two *branches*. That leaf is a stage, and the other is
//! a small card with its outcome. The stages play in turn.

use super::auxiliary::Auxiliary;
use super::diagram::Pacelc;
use super::followed::is_read;
use super::leaf::{self, Card, Source};
use super::leaf_runs::LeafRuns;
use super::moment::Moment;
use super::questions::{QUESTIONS, Questions, draw_decision};
use super::requests::{Request, Tally};
use super::{small_card, summary};
use diagram_kit::cast::{self, Fill, Status};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use diagram_kit::summary::draw_label;
use figure::LegendSymbol;
use figure::panes::SUMMARY;
use i18n::tr;
use scene::{Color, Playback, Rect, Scene, Style};
use store_kit::cluster::{ClusterAt, ClusterMonitor, Outage};

/// The legend symbols of the tree.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("question", tr!(const "decision"), |scene| {
        draw_decision(Rect::around(MIDDLE, 12.0, 6.0), tr!("decision"), scene);
    }),
    symbol("leaf", tr!(const "choice and its measured price"), |scene| {
        scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 3.0, Style::stroke(Color::Ink, 2.0));
    }),
    symbol("unapplied", tr!(const "value received, but not yet applied"), |scene| {
        let value = cast::Value::new("", Fill::Pale);
        cast::node_body(scene, Rect::around(MIDDLE, 7.0, 7.0), &value, Status::Running);
    }),
];

/// The largest width of a leaf that is a pane, as a multiple of its height.
const ASPECT_MAX: f32 = 1.2;

/// The smallest width at which the two leaves of a branch are side by side.
const WIDE: f32 = 640.0;

/// The veil over the branch that is waiting.
const VEIL: Style = Style::fill(Color::Surface).alpha(127);

/// The data for the decision tree.
pub struct Tree<'a> {
    /// The main run, up to the playhead.
    pub at: ClusterAt<'a, Pacelc>,
    /// The monitor, which holds the state at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The runs that the leaves show.
    pub leaf_runs: &'a LeafRuns,
    /// The crashes and the pauses, which all runs share.
    pub outages: &'a [Outage],
    /// The measurements of the other choices.
    pub auxiliary: &'a Auxiliary,
    /// The number of acknowledged writes that the main run has lost, if that is its result.
    pub lost_writes: Option<usize>,
    /// The state of the playback.
    pub play: Playback<'a>,
}

impl Tree<'_> {
    /// Draws the chosen panes.
    pub fn draw(&self, scene: &mut Scene) {
        scene.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
        let report = &self.at.report;
        let main_requests = self.leaf_runs.phases.requests(report.record, report.operations());
        let cards = [0, 1, 2, 3].map(|it| self.card(it, &main_requests));
        scene.is_provisional |= cards.iter().any(|it| it.source == Source::Outdated);
        scene.draw_panes(&mut |pane, scene| {
            let area = pane.area.inset(1.0, 1.0);
            match leaf::ALL.iter().position(|leaf| leaf.id == pane.id) {
                Some(index) => {
                    let area = area.centered(area.w.min(area.h * ASPECT_MAX), area.h);
                    self.draw_stage((index, &cards), area, false, scene);
                }
                None if pane.id == SUMMARY => summary::draw(self, &cards, scene),
                None => self.draw_tree(&cards, area, scene),
            }
        });
    }

    /// Draws the questions above the leaves. A narrow tree has the second ones as headings.
    fn draw_tree(&self, cards: &[Card; 4], area: Rect, scene: &mut Scene) {
        let is_wide = area.w >= WIDE;
        let height = if is_wide { (area.h * 0.07).clamp(24.0, 34.0) } else { 24.0 };
        let (top, rest) = area.split_top(height * if is_wide { 3.3 } else { 1.25 });
        let branches = [0, 1].map(|it| rest.column(it, 2, if is_wide { 22.0 } else { 8.0 }));
        let parts = branches.map(|it| it.split_top(if is_wide { 0.0 } else { 16.0 }));
        let leaves = [0, 1, 2, 3].map(|it| self.place(it, parts[it / 2].1, is_wide));
        let questions = Questions { tree: self, area: top, height, is_summary: false };
        if is_wide {
            questions.draw(leaves, scene);
        } else {
            questions.draw_root(branches, scene);
            for ((heading, _), label) in parts.iter().zip(&QUESTIONS) {
                draw_label(scene, *heading, (label, &[]), scene.typography().label.bold());
            }
        }
        for (index, card) in cards.iter().enumerate() {
            match card.is_chosen() {
                true => self.draw_stage((index, cards), leaves[index], true, scene),
                false => small_card::draw(self, (index, card), leaves[index], scene),
            }
        }
        for (_, (_, branch)) in parts.iter().enumerate().filter(|it| self.is_waiting(it.0)) {
            scene.rect(branch.inset(-1.0, -1.0), 0.0, VEIL);
        }
    }

    /// Returns the area of the leaf with an index. The two leaves of a `branch` keep their order,
    /// whichever of them is the stage.
    fn place(&self, index: usize, branch: Rect, is_wide: bool) -> Rect {
        let (whole, card, gap) = match is_wide {
            true => (branch.w, (branch.w * 0.3).max(116.0), 10.0),
            false => (branch.h, small_card::STRIP_HEIGHT, 3.0),
        };
        let is_stage = self.leaf_runs.is_chosen(index);
        let size = if is_stage { whole - card - gap } else { card };
        let start = if index.is_multiple_of(2) { 0.0 } else { whole - size };
        match (is_wide, is_stage) {
            (true, true) => Rect { x: branch.x + start, w: size, ..branch },
            (true, false) => {
                Rect::new(branch.x + start, branch.y, size, small_card::height(self, index))
            }
            (false, _) => Rect { y: branch.y + start, h: size, ..branch },
        }
    }

    /// Returns true if a branch has yet to play, or if the other branch is playing.
    fn is_waiting(&self, branch: usize) -> bool {
        let (runs, now) = (self.leaf_runs, self.at.report.now);
        let moment = |branch| Moment::new(runs, runs.choice(branch), now);
        !runs.is_current(branch, now)
            && (runs.starts[branch].iter().all(|at| now < *at)
                || moment(1 - branch).is_unfinished(now) && !moment(branch).is_unfinished(now))
    }

    /// Returns the card of the leaf with an index.
    fn card(&self, index: usize, main_requests: &[Request]) -> Card {
        let (leaf, settings, now) = (&leaf::ALL[index], &self.at.params.values, self.at.report.now);
        let (class, runs) = (leaf.applied_to(settings.switches()), self.leaf_runs);
        let source = if runs.is_chosen(index) { Source::MainRun } else { Source::ControlRun };
        let (requests, source) = match self.auxiliary.repeated(class) {
            _ if runs.control_number(index).is_none() => (main_requests, source),
            _ if !settings.is_steady() => (&runs.of_leaf(index).requests[..], source),
            (requests, true) => (requests, Source::Repetition),
            (requests, false) => (requests, Source::Outdated),
        };
        let mut reads = runs.of_leaf(runs.choice(index / 2)).exchanges.iter();
        let first = reads.find(|it| is_read(&it.request) && runs.takes(index / 2, it.due));
        let awaits_read = first.is_some_and(|it| it.request.ended > Some(now));
        let tally = Tally::of(requests, leaf.partitioned, now, &settings.clients);
        Card { leaf, class, source, tally, awaits_read }
    }
}
