//! The four leaves of the decision tree, and the card that shows the measurements of each.
//!
//! The tree has a branch for each of the reader's two *switches*. During a partition, a store stays
//! consistent (PC) or available (PA). Else, it stays consistent (EC) or has low latency (EL). A
//! *class* is one choice from each branch.

use super::class::{DuringPartition, Otherwise, PC_EL, PacelcClass};
use super::requests::Tally;
use super::target::PacelcTarget;
use crate::kit::setups::Setup;
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// A leaf: one position of one of the two switches.
pub struct Leaf {
    /// The letters of the choice, in lower case.
    pub id: &'static str,
    /// The query that moves the switch to this position.
    pub query: &'static str,
    /// True if the leaf is on the branch for partitions.
    pub partitioned: bool,
    /// True if the leaf keeps consistency.
    consistent: bool,
    title: &'static str,
    behaviour: &'static str,
    /// The stores that make this choice, with the products that they are modelled on.
    products: [(Setup, &'static str); 2],
}

const CORNER_RADIUS: f32 = 8.0;
/// The size from which a card has large text.
const LARGE_WIDTH: f32 = 190.0;
const LARGE_HEIGHT: f32 = 180.0;
/// The least height of a card that also shows the behaviour and the products.
const FULL_HEIGHT: f32 = 140.0;
/// The width from which the word "like" fits before the products.
const PREFIX_WIDTH_MIN: f32 = 200.0;

/// The reason why the consistent leaf of a partition can have stale reads.
const PC_EL_CAVEAT: &str = " With low latency (EL), a read can be stale at any time. PC means only \
    that a partition does not weaken consistency further.";

const ETCD: (Setup, &str) = (Setup::Log, "etcd");
const COCKROACH: (Setup, &str) = (Setup::Lease, "CockroachDB");

/// The leaves, from left to right.
pub const ALL: [Leaf; 4] = [
    Leaf {
        id: "pc",
        query: "p=consistent",
        partitioned: true,
        consistent: true,
        title: "Consistent (PC)",
        behaviour: "Refuse requests",
        products: [ETCD, COCKROACH],
    },
    Leaf {
        id: "pa",
        query: "p=available",
        partitioned: true,
        consistent: false,
        title: "Available (PA)",
        behaviour: "Answer anyway",
        products: [(Setup::CassandraOne, "Cassandra"), (Setup::Dynamo, "Riak")],
    },
    Leaf {
        id: "ec",
        query: "e=consistent",
        partitioned: false,
        consistent: true,
        title: "Consistent (EC)",
        behaviour: "Wait for other replicas",
        products: [ETCD, COCKROACH],
    },
    Leaf {
        id: "el",
        query: "e=fast",
        partitioned: false,
        consistent: false,
        title: "Low latency (EL)",
        behaviour: "Read a nearby replica",
        products: [(Setup::Follower, "DynamoDB"), (Setup::Cosmos, "Cosmos DB")],
    },
];

impl Leaf {
    /// Returns the class that results from choosing this leaf and keeping the other switch.
    pub fn applied_to(&self, (during_partition, otherwise): PacelcClass) -> PacelcClass {
        match (self.partitioned, self.consistent) {
            (true, true) => (DuringPartition::Consistent, otherwise),
            (true, false) => (DuringPartition::Available, otherwise),
            (false, true) => (during_partition, Otherwise::Consistent),
            (false, false) => (during_partition, Otherwise::Fast),
        }
    }

    /// Returns the two measurements that the leaves of a branch compare, each with its name: the
    /// cost of consistency, and the cost of giving it up.
    fn measurements(
        &self,
        tally: Tally,
        class: PacelcClass,
    ) -> [(Option<String>, &'static str); 2] {
        let first = match self.partitioned {
            true => (tally.failed_text(), "failed requests"),
            false => (tally.median_text(), "median read"),
        };
        let is_due_to_el = self.partitioned && class == PC_EL && tally.stale > 0;
        [first, (tally.stale_text(), if is_due_to_el { "stale due to EL" } else { "stale reads" })]
    }

    /// Draws the leaf's card, given the positions of the `switches`. `tally` is `None` while the
    /// leaf's run is being computed.
    pub fn draw(&self, card: Rect, tally: Option<Tally>, switches: PacelcClass, scene: &mut Scene) {
        let class = self.applied_to(switches);
        let chosen = class == switches;
        let token = if self.consistent { Token::Blue } else { Token::Green };
        if chosen {
            scene.rect(card, CORNER_RADIUS, Style::fill(token).alpha(32));
        }
        let outline = if chosen { Style::stroke(token, 3.0) } else { Style::stroke(token, 1.0) };
        scene.rect(card, CORNER_RADIUS, outline);
        let is_large = card.w >= LARGE_WIDTH && card.h >= LARGE_HEIGHT;
        let plain = TextStyle::new(if is_large { 15.0 } else { 13.0 });
        let value_style = TextStyle::new(if is_large { 23.0 } else { 15.0 }).bold().end();
        let line = |share: f32| Point::new(card.center().x, card.y + card.h * share);
        // The positions of the title and the two measurements, as shares of the card's height.
        let [title_row, first_row, second_row] =
            if card.h < FULL_HEIGHT { [0.2, 0.52, 0.8] } else { [0.11, 0.45, 0.66] };
        scene.text_middle(line(title_row), self.title, plain.bold().middle());
        if card.h >= FULL_HEIGHT {
            scene.text_middle(line(0.235), self.behaviour, plain.middle());
        }
        let mut results = Vec::new();
        let measurements = self.measurements(tally.unwrap_or_default(), class);
        for ((value, name), share) in measurements.into_iter().zip([first_row, second_row]) {
            let missing = if tally.is_none() { "\u{2026}" } else { "\u{2013}" };
            let value = value.as_deref().unwrap_or(missing);
            // The value ends left of the card's centre, and its name follows.
            let at = line(share).offset(if is_large { -14.0 } else { -21.0 }, 0.0);
            scene.text_middle(at, value, value_style);
            scene.text_middle(at.offset(5.0, 0.0), name, plain);
            results.push(format!("{value} {name}"));
        }
        let source = match (chosen, tally) {
            (_, None) => "Still measuring",
            (true, _) => "Your choice, measured in this run",
            _ => "Measured in the same run with the other choice, without your interventions",
        };
        let caveat = if self.partitioned && class == PC_EL { PC_EL_CAVEAT } else { "" };
        let label = format!("{}: {}. {source}.{caveat}", self.title, results.join(", "));
        scene.add_hit(Hit::new(PacelcTarget::Leaf(self.id), label, card).symbol("leaf"));
    }

    /// Draws the product names at the foot of the card, if there is room. Each name runs its store.
    pub fn draw_products(&self, card: Rect, selected: Setup, scene: &mut Scene) {
        if card.h < FULL_HEIGHT {
            return;
        }
        let margin = 14.0;
        let rule = Point::new(card.x + margin, card.y + card.h * 0.805);
        scene.line(rule, rule.offset(card.w - 2.0 * margin, 0.0), Style::stroke(Token::Line, 1.0));
        let muted = TextStyle::new(if card.w >= LARGE_WIDTH { 14.0 } else { 13.0 }).muted();
        let width = |text: &str| text_width(text, muted.font);
        let prefix = if card.w >= PREFIX_WIDTH_MIN { "like" } else { "" };
        let [(_, first), (_, second)] = self.products;
        let gap = width(" ");
        // The line "like A, B" is centred, and drawn in pieces so that each product is a target.
        let total = width(prefix) + width(first) + width(",") + width(second) + 2.0 * gap;
        let mut at = Point::new(card.center().x - total / 2.0, card.y + card.h * 0.9);
        if !prefix.is_empty() {
            scene.text_middle(at, prefix, muted);
        }
        at.x += width(prefix) + gap;
        for ((store, product), comma) in self.products.into_iter().zip([",", ""]) {
            let text = format!("{product}{comma}");
            let style = if store == selected { muted.token(Token::Ink) } else { muted };
            let rect = Rect::new(at.x, at.y - 12.0, width(product), 24.0);
            let label = format!("Run a store like {product}: {}", store.label());
            scene.add_hit(Hit::pointer_only(PacelcTarget::Store(store.id()), label, rect));
            scene.text_middle(at, &*text, style);
            at.x += width(&text) + gap;
        }
    }
}
