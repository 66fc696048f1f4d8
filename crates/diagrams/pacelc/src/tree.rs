//! Draws the main picture: the PACELC decision tree, with the measured price of each choice.
//!
//! Each leaf is a pane, whose *card* shows its store's network above its measurements. The reader
//! chooses one leaf on each of the two *branches*. The pane `summary` has the questions.

use super::auxiliary::Auxiliary;
use super::diagram::Pacelc;
use super::followed::{has_failed, is_read, latency};
use super::layout::typography;
use super::leaf::{self, Card, Source};
use super::leaf_runs::LeafRuns;
use super::meter::GOOD_REQUEST;
use super::moment::Moment;
use super::network::LeafNetwork;
use super::requests::{PARTITIONED, Request, Tally};
use super::{products, summary};
use diagram_kit::cast::{self, Fill, Status};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use diagram_kit::target::ClusterTarget;
use figure::LegendSymbol;
use i18n::tr;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Playback, Rect, Scene, Shape, Style};
use store_kit::cluster::{ClusterAt, ClusterMonitor, Outage};

/// The legend symbols of the tree.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("question", tr!(const "decision"), |scene| {
        summary::draw_decision(Rect::around(MIDDLE, 12.0, 6.0), true, tr!("decision"), scene);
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

/// The largest width of a card, as a multiple of its height.
const ASPECT_MAX: f32 = 1.2;

/// The height of the tick for a lost write, and the distance between two ticks.
const TICK_HEIGHT: f32 = 4.0;
const TICK_SPACING: f32 = 2.4;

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
        let cards = [0, 1, 2, 3].map(|it| self.card(it, &main_requests, self.play.is_playing));
        scene.is_provisional |= cards.iter().any(|it| it.source == Source::Outdated);
        scene.draw_panes(&mut |pane, scene| match leaf::ALL
            .iter()
            .position(|leaf| leaf.id == pane.id)
        {
            Some(index) => self.draw_leaf(index, &cards, scene),
            None if pane.is_band => summary::draw_band(self, scene),
            None => summary::draw_whole(self, &cards, scene),
        });
    }

    fn draw_leaf(&self, index: usize, cards: &[Card; 4], scene: &mut Scene) {
        let (card, settings, pane) = (&cards[index], &self.at.params.values, scene.bounds());
        let area = pane.centered(pane.w.min(pane.h * ASPECT_MAX), pane.h).inset(1.0, 1.0);
        let has_band = scene.panes.iter().any(|it| it.is_band);
        let (text, full) = (typography(scene), self.bar_scale(index / 2, cards));
        let line = text.outcome.font.size + 8.0;
        let meters = match area.h - if has_band { products::HEIGHT } else { 0.0 } {
            _ if settings.is_short() => line,
            300.0.. => 66.0,
            265.0.. => 46.0,
            _ => 20.0,
        };
        let lost = self.lost_writes.filter(|_| card.is_chosen() && index / 2 == PARTITIONED);
        let [title, network, outcome, meters, loss, chips] = area.inset(5.0, 3.0).rows(
            [
                Fixed(text.heading.font.size * 1.8),
                Share(1.0),
                Fixed(line + 2.0),
                Fixed(meters),
                Fixed(if lost.is_some() { 16.0 + TICK_HEIGHT } else { 0.0 }),
                Fixed(if has_band { products::HEIGHT + 4.0 } else { 0.0 }),
            ],
            0.0,
        );
        let [outcome, meters, loss, chips] =
            [outcome, meters, loss, chips].map(|it| it.inset(3.0, 0.0));
        let moment = Moment::new(self.leaf_runs, index, self.at.report.now);
        let drawing = LeafNetwork::new(self, (index, &moment), network, scene);
        let latest = moment.begun().last().map(|it| drawing.describe(it));
        let latest = latest.map(|line| tr!("log line as a sentence" => "{line}."));
        card.draw_frame(area, scene);
        card.draw_title(title, has_band, settings, scene);
        card.add_hits(area, &latest.unwrap_or_default(), settings, scene);
        drawing.draw_zones(scene);
        drawing.draw_outcomes(outcome, scene);
        drawing.name_regions(scene);
        drawing.draw(scene, &mut |network, scene| {
            drawing.draw_round_trips(network, card.source, scene);
        });
        drawing.draw_date(scene);
        if moment.time == Time::ZERO && !drawing.is_current() {
            scene.rect(network, 0.0, Style::fill(Color::Surface).alpha(120));
        }
        match settings.is_short() {
            true => drawing.draw_reads(meters, full, scene),
            false => card.draw_meters(meters, full, self.play, scene),
        }
        if let Some(count) = lost {
            draw_lost_writes(count, loss, scene);
        }
        if has_band {
            products::draw(card, chips.split_top(products::HEIGHT).0, false, settings, scene);
        }
    }

    /// Returns the latency that fills the bars of a branch.
    fn bar_scale(&self, branch: usize, cards: &[Card; 4]) -> Time {
        let slowest = |index: usize| {
            if !self.at.params.values.is_short() {
                return cards[index].tally.median_read;
            }
            let all = self.leaf_runs.of_leaf(index).exchanges.iter();
            let own = all.filter(|it| self.leaf_runs.takes(branch, it.due)).map(|it| &it.request);
            // A fast read must not fill its bar only because the slow one has failed.
            let round_trip = self.at.params.texts.sites().diameter();
            own.filter(|it| is_read(it) && !has_failed(it)).map(latency).chain([round_trip]).max()
        };
        let slowest = slowest(2 * branch).max(slowest(2 * branch + 1)).unwrap_or_default();
        Time::us(self.play.scale(leaf::ALL[2 * branch].id, slowest.as_us()))
    }

    /// Returns the card of the leaf with an index.
    fn card(&self, index: usize, main_requests: &[Request], is_playing: bool) -> Card {
        let (leaf, settings, now) = (&leaf::ALL[index], &self.at.params.values, self.at.report.now);
        let (class, runs) = (leaf.applied_to(settings.switches()), self.leaf_runs);
        let source = if runs.is_chosen(index) { Source::MainRun } else { Source::ControlRun };
        let (requests, source) = match self.auxiliary.repeated(class) {
            _ if runs.control_number(index).is_none() => (main_requests, source),
            _ if !settings.is_steady() => (&runs.of_leaf(index).requests[..], source),
            (requests, true) => (requests, Source::Repetition),
            (requests, false) => (requests, Source::Outdated),
        };
        let awaits_read = [index, index ^ 1].iter().any(|it| {
            let mut reads = runs.of_leaf(*it).exchanges.iter().filter(|it| is_read(&it.request));
            let first = reads.find(|it| runs.takes(index / 2, it.due));
            first.is_some_and(|it| it.request.ended > Some(now))
        });
        let tally = Tally::of(requests, leaf.partitioned, now, &settings.clients);
        Card { leaf, class, source, tally, hides_meters: is_playing && awaits_read }
    }
}

/// Writes the number of lost writes above one tick for each, as far as they fit.
fn draw_lost_writes(lost: usize, area: Rect, scene: &mut Scene) {
    let (line, ticks) = area.split_top(area.h - TICK_HEIGHT);
    for index in 0..lost.min((ticks.w / TICK_SPACING) as usize) {
        let x = ticks.x + TICK_SPACING * index as f32;
        scene.rect(Rect { x, w: TICK_SPACING / 2.0, ..ticks }, 0.0, Style::fill(Color::Red));
    }
    let long = tr!("{count} acknowledged write lost" | "{count} acknowledged writes lost" % lost);
    let short = tr!("{count} write lost" | "{count} writes lost" % lost);
    let style = scene::TextStyle::new(13.0).bold().color(Color::Red);
    let rect = scene.fit_text(line, &[&long, &short], style);
    scene.add_hit(Hit::pointer_only(ClusterTarget::LostWrites, long, rect));
}
