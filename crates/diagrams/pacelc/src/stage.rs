//! Draws a leaf as a *stage*: its replicas and clients in motion, above the price of its choice.

use super::followed::{has_failed, is_read, latency};
use super::layout::typography;
use super::leaf::{self, Card};
use super::moment::Moment;
use super::network::LeafNetwork;
use super::products;
use super::requests::PARTITIONED;
use super::tree::Tree;
use diagram_kit::target::ClusterTarget;
use i18n::tr;
use machine::Time;
use scene::label::try_fit;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Rect, Scene, TextStyle};
use store_kit::geography::UNSCALED;

/// The height of the bar of a short run's read.
const BAR_HEIGHT: f32 = 6.0;

impl Tree<'_> {
    /// Draws the leaf with an index into `area`.
    pub fn draw_stage(
        &self,
        (index, cards): (usize, &[Card; 4]),
        area: Rect,
        is_in_tree: bool,
        scene: &mut Scene,
    ) {
        let (card, settings, text) = (&cards[index], &self.at.params.values, typography(area));
        let lost = self.lost_writes.filter(|_| card.is_chosen() && index / 2 == PARTITIONED);
        // A low stage needs its room for the replicas, so it has only one line below them.
        let is_low = area.h < 250.0 && !settings.is_short();
        let meters = match area.h {
            _ if settings.is_short() => BAR_HEIGHT,
            300.0.. => 62.0,
            _ if is_low && lost.is_some() => 0.0,
            _ => 21.0,
        };
        let margin = (area.w * 0.035).clamp(4.0, 10.0);
        let [title, network, _, meters, loss, footer] = area.inset(margin, 3.0).rows(
            [
                Fixed(text.heading.font.size * if area.h < 250.0 { 1.5 } else { 1.9 }),
                Share(1.0),
                Fixed(4.0),
                Fixed(meters),
                Fixed(if lost.is_some() { 18.0 } else { 0.0 }),
                Fixed(if is_low { 2.0 } else { products::HEIGHT + margin / 2.0 }),
            ],
            0.0,
        );
        let moment = Moment::new(self.leaf_runs, index, self.at.report.now);
        let drawing = LeafNetwork::new(self, (index, &moment), network, text);
        let latest = moment.begun().last().map(|it| drawing.describe(it));
        let latest = latest.map(|line| tr!("log line as a sentence" => "{line}."));
        card.draw_frame(area, is_in_tree, scene);
        card.draw_title(title, (text.heading, is_in_tree), settings, scene);
        card.add_hits(area, &latest.unwrap_or_default(), settings, scene);
        drawing.draw_zones(scene);
        drawing.draw_outcomes(scene);
        drawing.name_regions(scene);
        drawing.draw(scene, &mut |network, scene| {
            drawing.draw_round_trips(network, card.source, scene);
        });
        drawing.draw_date(scene);
        let full = self.bar_scale(index / 2, cards);
        let note = settings.is_short().then(|| drawing.draw_wait(meters, full, scene)).flatten();
        if !settings.is_short() && meters.h > 0.0 {
            card.draw_meters(meters, full, self.play, scene);
        }
        if let Some(count) = lost {
            draw_lost_writes(count, loss, scene);
        }
        if let Some(note) = note {
            try_fit(scene, footer.inset(-3.0, -2.0), footer.center(), &[&note], text.note);
        } else if !is_low && (is_in_tree || !settings.is_short()) {
            products::draw(card, footer, !is_in_tree, settings, scene);
        }
    }

    /// Returns the latency that fills the bars of a branch.
    fn bar_scale(&self, branch: usize, cards: &[Card; 4]) -> Time {
        let (settings, sites) = (&self.at.params.values, self.at.params.texts.sites());
        let slowest = |index: usize| {
            if !settings.is_short() {
                return cards[index].tally.median_read;
            }
            let all = self.leaf_runs.of_leaf(index).exchanges.iter();
            let own = all.filter(|it| self.leaf_runs.takes(branch, it.due)).map(|it| &it.request);
            // The scale ignores the latency slider, and has room for a read at its maximum.
            let least = sites.diameter() * (5 * UNSCALED) / settings.network.scale;
            own.filter(|it| is_read(it) && !has_failed(it)).map(latency).chain([least]).max()
        };
        let slowest = slowest(2 * branch).max(slowest(2 * branch + 1)).unwrap_or_default();
        Time::us(self.play.scale(leaf::ALL[2 * branch].id, slowest.as_us()))
    }
}

/// Writes the number of lost writes.
fn draw_lost_writes(lost: usize, line: Rect, scene: &mut Scene) {
    let long = tr!("{count} acknowledged write lost" | "{count} acknowledged writes lost" % lost);
    let short = tr!("{count} write lost" | "{count} writes lost" % lost);
    let style = TextStyle::new(13.0).bold().color(Color::Red);
    let rect = scene.fit_text(line, &[&long, &short], style);
    scene.add_hit(Hit::pointer_only(ClusterTarget::LostWrites, long, rect));
}
