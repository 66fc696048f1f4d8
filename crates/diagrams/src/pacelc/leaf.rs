//! The four leaves of the decision tree, and the card that shows the measurements of each.

use super::class::{DuringPartition, Otherwise, PacelcClass};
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

const ETCD: (Setup, &str) = (Setup::Log, "etcd");
const PNUTS: (Setup, &str) = (Setup::Timeline, "PNUTS");

/// The leaves, from left to right.
pub const ALL: [Leaf; 4] = [
    Leaf {
        id: "pc",
        query: "p=consistent",
        partitioned: true,
        consistent: true,
        title: "Consistent (PC)",
        behaviour: "Refuse requests",
        products: [ETCD, PNUTS],
    },
    Leaf {
        id: "pa",
        query: "p=available",
        partitioned: true,
        consistent: false,
        title: "Available (PA)",
        behaviour: "Answer anyway",
        products: [(Setup::CassandraOne, "Cassandra ONE"), (Setup::Dynamo, "Riak")],
    },
    Leaf {
        id: "ec",
        query: "e=consistent",
        partitioned: false,
        consistent: true,
        title: "Consistent (EC)",
        behaviour: "Wait for other replicas",
        products: [ETCD, (Setup::Lease, "CockroachDB")],
    },
    Leaf {
        id: "el",
        query: "e=fast",
        partitioned: false,
        consistent: false,
        title: "Low latency (EL)",
        behaviour: "Read a nearby replica",
        products: [PNUTS, (Setup::Cosmos, "Cosmos DB")],
    },
];

impl Leaf {
    /// Returns the class that results from choosing this leaf and keeping the other switch.
    pub fn applied_to(&self, (p, e): PacelcClass) -> PacelcClass {
        match (self.partitioned, self.consistent) {
            (true, true) => (DuringPartition::Consistent, e),
            (true, false) => (DuringPartition::Available, e),
            (false, true) => (p, Otherwise::Consistent),
            (false, false) => (p, Otherwise::Fast),
        }
    }

    /// Returns the leaf's main number, the name of that number, and a second measurement.
    fn figures(&self, tally: Option<Tally>) -> [String; 3] {
        let known = tally.unwrap_or_default();
        let failed = (known.failed_text(), "of requests fail");
        let stale = (known.stale_text(), "of reads are stale");
        let (main, second) = match (self.partitioned, self.consistent) {
            (true, true) => (failed, stale),
            (true, false) => (stale, failed),
            (false, _) => ((known.median_text(), "median read latency"), stale),
        };
        let second = match second {
            (Some(value), name) => format!("{value} {name}"),
            _ if tally.is_none() => "measuring\u{2026}".to_owned(),
            _ if known.requests == 0 => "no results yet".to_owned(),
            _ => "no read has returned".to_owned(),
        };
        [main.0.unwrap_or_else(|| "\u{2013}".to_owned()), main.1.to_owned(), second]
    }

    /// Draws the leaf's card. `tally` is `None` while the leaf's run is being computed.
    pub fn draw(&self, card: Rect, tally: Option<Tally>, chosen: bool, scene: &mut Scene) {
        let token = if self.consistent { Token::Blue } else { Token::Green };
        if chosen {
            scene.rect(card, 8.0, Style::fill(token).alpha(32));
        }
        let outline = if chosen { Style::stroke(token, 3.0) } else { Style::stroke(token, 1.0) };
        scene.rect(card, 8.0, outline);
        let [value, name, second] = self.figures(tally);
        let source = if chosen {
            "Your choice, measured in this run"
        } else {
            "Measured in the same run with the other choice, without your interventions"
        };
        let label = format!("{}: {value} {name}, {second}. {source}.", self.title);
        scene.add_hit(Hit::new(PacelcTarget::Leaf(self.id), label, card).symbol("leaf"));
        let size = if card.w >= 190.0 && card.h >= 180.0 { 15.0 } else { 13.0 };
        let plain = TextStyle::new(size).middle();
        let number = |size: f32| TextStyle::new(size).middle().bold();
        let mut line = |share: f32, text: &str, style: TextStyle| {
            scene.text_middle(Point::new(card.center().x, card.y + card.h * share), text, style);
        };
        if card.h < FULL_HEIGHT {
            line(0.15, self.title, plain.bold());
            line(0.41, &value, number(20.0));
            line(0.66, &name, plain);
            return line(0.85, &second, plain.muted());
        }
        line(0.11, self.title, number(size + 1.0));
        line(0.225, self.behaviour, plain);
        line(0.425, &value, number(card.h.min(220.0) * 0.16));
        line(0.585, &name, plain);
        line(0.705, &second, plain.muted());
    }

    /// Draws the product names at the foot of the card, if there is room. Each name runs its store.
    pub fn draw_products(&self, card: Rect, selected: Setup, scene: &mut Scene) {
        if card.h < FULL_HEIGHT {
            return;
        }
        let rule = Point::new(card.x + 14.0, card.y + card.h * 0.805);
        scene.line(rule, rule.offset(card.w - 28.0, 0.0), Style::stroke(Token::Line, 1.0));
        let muted = TextStyle::new(if card.w >= 190.0 { 14.0 } else { 13.0 }).muted();
        let width = |text: &str| text_width(text, muted.font);
        let lead = if card.w >= 200.0 { "like" } else { "" };
        let [(_, first), (_, second)] = self.products;
        let gap = width(" ");
        let total = width(lead) + width(first) + width(",") + width(second) + 2.0 * gap;
        let mut at = Point::new(card.center().x - total / 2.0, card.y + card.h * 0.9);
        if !lead.is_empty() {
            scene.text_middle(at, lead, muted);
        }
        at.x += width(lead) + gap;
        for ((store, product), comma) in self.products.into_iter().zip([",", ""]) {
            let text = format!("{product}{comma}");
            let style = if store == selected { muted.token(Token::Ink) } else { muted };
            let place = Rect::new(at.x, at.y - 12.0, width(product), 24.0);
            let label = format!("Run a store like {product}: {}", store.label());
            scene.add_hit(Hit::pointer_only(PacelcTarget::Store(store.id()), label, place));
            scene.text_middle(at, &*text, style);
            at.x += width(&text) + gap;
        }
    }
}

/// The least height of a card that also shows the behaviour and the products.
const FULL_HEIGHT: f32 = 140.0;
