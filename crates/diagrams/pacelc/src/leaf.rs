//! The four leaves of the decision tree, and the card that shows the measurements of each.
//!
//! The tree has a branch for each of the reader's two *switches*. During a partition, a store stays
//! consistent (PC) or available (PA). Else, it stays consistent (EC) or has low latency (EL). A
//! *class* is one choice from each branch.

use super::class::{self, DuringPartition, Otherwise, PC_EL, PacelcClass};
use super::meter::Quantity;
use super::params::Settings;
use super::questions::draw_letters;
use super::requests::Tally;
use super::target::PacelcTarget;
use database_models::Product;
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::summary::draw_wordings;
use figure::panes::{Label, Pane, SUMMARY};
use figure::sentences;
use i18n::{tr, translate};
use machine::Time;
use scene::label::try_fit;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Playback, Point, Rect, Scene, Style, TextStyle};
use store_kit::setups::Setup;

/// A leaf: one position of one of the two switches.
pub struct Leaf {
    /// The letters of the choice, in lower case.
    pub id: &'static str,
    /// The query that moves the switch to this position.
    pub query: &'static str,
    /// True if the leaf is on the branch for partitions.
    pub partitioned: bool,
    /// True if the leaf keeps consistency.
    pub consistent: bool,
    /// The name of the choice in the summary.
    pub title: Label,
    /// The label by which an author replaces the products.
    pub examples: Label,
    /// At most two products that make this choice by default.
    pub products: &'static [Product],
}

/// The reason why the consistent leaf of a partition can have stale reads.
const PC_EL_CAVEAT: &str = tr!(
    const "With low latency (EL), a read can be stale at any time. PC means only that a partition \
           does not weaken consistency further."
);

/// The titles of a leaf whose run does not fully keep its promise.
pub const LIMITS: [Label; 5] = [
    Label { id: "bounded", text: tr!(const "Bounded staleness") },
    Label { id: "consistent-writes", text: tr!(const "Consistent writes") },
    Label { id: "not-consistent", text: tr!(const "Not consistent") },
    Label { id: "partly-available", text: tr!(const "Partly available") },
    Label { id: "not-available", text: tr!(const "Not available") },
];

const EXAMPLES: &str = tr!(const "Example products");

/// The leaves, from left to right.
pub const ALL: &[Leaf; 4] = &[
    Leaf {
        id: "pa",
        query: "p=available",
        partitioned: true,
        consistent: false,
        title: Label { id: "pa", text: tr!(const "Available (PA)") },
        examples: Label { id: "pa-products", text: EXAMPLES },
        products: &[Product::Cassandra],
    },
    Leaf {
        id: "pc",
        query: "p=consistent",
        partitioned: true,
        consistent: true,
        title: Label { id: "pc", text: tr!(const "Consistent (PC)") },
        examples: Label { id: "pc-products", text: EXAMPLES },
        products: &[Product::Etcd, Product::Spanner],
    },
    Leaf {
        id: "el",
        query: "e=fast",
        partitioned: false,
        consistent: false,
        title: Label { id: "el", text: tr!(const "Low latency (EL)") },
        examples: Label { id: "el-products", text: EXAMPLES },
        products: &[Product::DynamoDb, Product::Cosmos],
    },
    Leaf {
        id: "ec",
        query: "e=consistent",
        partitioned: false,
        consistent: true,
        title: Label { id: "ec", text: tr!(const "Consistent (EC)") },
        examples: Label { id: "ec-products", text: EXAMPLES },
        products: &[Product::Etcd, Product::Spanner],
    },
];

/// The panes of the main picture.
pub const PANES: &[Pane] = &[
    Pane::new("tree", tr!(const "Your store"), (330.0, 280.0)).about(tr!(
        const "A decision tree shows the same write and read with and without a partition. The two \
               chosen leaves show their replicas, and the other two only their outcomes."
    )),
    ALL[0].pane(tr!(const "During a partition, the available store answers a read with old data.")),
    ALL[1].pane(
        tr!(const "During a partition, the consistent store refuses a read that could be stale."),
    ),
    ALL[2].pane(
        tr!(const "Without a partition, the low-latency store answers from the nearest replica."),
    ),
    ALL[3].pane(tr!(const "Without a partition, the consistent store waits for distant replicas.")),
    Pane {
        is_default: false,
        controls: &["p", "e", "scale"],
        moves: false,
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 280.0)).about(tr!(
            const "The decision tree asks whether there is a partition, and then what the store \
                   gives up. Each leaf has an outcome and example products."
        ))
    },
];

impl Leaf {
    /// Returns the pane that shows the leaf alone as a stage, whether or not it is chosen.
    const fn pane(&self, about: &'static str) -> Pane {
        let group_label =
            if self.partitioned { tr!(const "Partition") } else { tr!(const "No partition") };
        let pane = Pane::new(self.id, self.title.text, (160.0, 260.0)).about(about);
        Pane { group_label, is_default: false, has_tab: false, ..pane }
    }

    /// Returns the class that results from choosing this leaf and keeping the other switch.
    pub fn applied_to(&self, (during_partition, otherwise): PacelcClass) -> PacelcClass {
        match (self.partitioned, self.consistent) {
            (true, true) => (DuringPartition::Consistent, otherwise),
            (true, false) => (DuringPartition::Available, otherwise),
            (false, true) => (during_partition, Otherwise::Consistent),
            (false, false) => (during_partition, Otherwise::Fast),
        }
    }
}

/// The card of a leaf.
pub struct Card {
    /// The leaf.
    pub leaf: &'static Leaf,
    /// The class that results from choosing the leaf.
    pub class: PacelcClass,
    /// The run that the card shows.
    pub source: Source,
    /// The requests of that run that took the leaf's branch.
    pub tally: Tally,
    /// True while the branch's stage awaits its first followed read, which an outcome must not anticipate.
    pub awaits_read: bool,
}

/// The run that a card shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// The run of the reader's own store, because the reader has chosen the leaf.
    MainRun,
    /// A repetition of that run with the leaf's choice.
    Repetition,
    /// A repetition with earlier settings, or none, while the present one is being computed.
    Outdated,
    /// A run of the same script with the leaf's choice.
    ControlRun,
}

impl Card {
    /// Returns true if the reader has chosen the leaf.
    pub fn is_chosen(&self) -> bool {
        self.source == Source::MainRun
    }

    /// Draws the outline, which is bold for the reader's choice in the tree.
    pub fn draw_frame(&self, area: Rect, is_in_tree: bool, scene: &mut Scene) {
        let is_bold = self.is_chosen() && is_in_tree;
        let outline = if is_bold { (Color::Ink, 2.0) } else { (Color::Line, 1.25) };
        scene.rect(area, 8.0, Style::stroke(outline.0, outline.1).filled(Color::Surface));
    }

    /// Writes the name of the choice, in the tree after its letter. Outside the tree and a short
    /// run, it has the class of its store.
    pub fn draw_title(
        &self,
        mut room: Rect,
        (mut style, is_in_tree): (TextStyle, bool),
        settings: &Settings,
        scene: &mut Scene,
    ) {
        let [long, short] = match self.names(settings).0 {
            // The numbers of this card are not the product's.
            names if is_in_tree && settings.has_product() && !self.is_chosen() => {
                names.map(|name| tr!("{name} (generic)"))
            }
            names if is_in_tree || settings.is_short() => names.map(str::to_owned),
            _ => self.titles(false, settings),
        };
        if is_in_tree {
            let (size, renamed) = (style.font.size + 5.0, self.label(settings).renamed(scene));
            let mut width = text_width(renamed.unwrap_or(&long), style.font);
            // A title that wraps stays in the middle, together with its letter.
            if width + size + 7.0 > room.w && room.h >= 2.0 * style.font.line_height() {
                width = room.w * 0.62;
            }
            let whole = room.centered(room.w.min(width + size + 7.0), room.h);
            let letter = self.leaf.id[1..].to_ascii_uppercase();
            let square = whole.split_left(size).0.centered(size, size);
            draw_letters(square, &letter, self.is_chosen(), scene);
            (room, style) = (whole.split_left(size + 6.0).1, style.anchor(Anchor::Start));
        }
        let wordings = [&long, &short, class::name(self.class)];
        draw_wordings(scene, room, (self.label(settings), &wordings), style);
    }

    /// Returns the long and the short name of the choice, with its own letters if `is_half`, and
    /// otherwise with its class.
    pub fn titles(&self, is_half: bool, settings: &Settings) -> [String; 2] {
        let class = match class::name(self.class).split_once('/').filter(|_| is_half) {
            Some((first, _)) if self.leaf.partitioned => first,
            Some((_, second)) => second,
            None => class::name(self.class),
        };
        self.names(settings).0.map(|name| tr!("{name} ({class})"))
    }

    /// Adds the card's hit region, whose name ends with the sentence about its `latest` request.
    pub fn add_hits(&self, area: Rect, latest: &str, settings: &Settings, scene: &mut Scene) {
        let origin = match self.source {
            Source::MainRun => tr!("Your choice, measured in this run."),
            Source::Repetition => {
                tr!("Measured in the same run with the other choice, without your interventions.")
            }
            Source::ControlRun => tr!("Measured with the same requests and the other choice."),
            Source::Outdated => tr!("Still measuring with the present settings."),
        };
        let label =
            sentences(&self.describe(&self.titles(settings.is_short(), settings)[0]), origin);
        // The consistent leaf of a partition can have stale reads only with low latency.
        let allows_stale = self.leaf.partitioned && self.class == PC_EL;
        let label = sentences(&label, if allows_stale { translate(PC_EL_CAVEAT) } else { "" });
        let weights =
            tr!("Every client has the same weight in the median that gives a typical read.");
        let is_weighted = self.tally.requests > 0 && !settings.is_short() && !self.leaf.partitioned;
        let label = sentences(&label, if is_weighted { weights } else { "" });
        let hit = Hit::new(PacelcTarget::Leaf(self.leaf.id), sentences(&label, latest), area);
        scene.add_hit(hit.symbol("leaf"));
    }

    /// Returns the price of the choice, and the other quantity. A read that takes `full` fills its bar.
    pub fn quantities(&self, full: Time) -> [Quantity; 2] {
        let Self { leaf, tally, .. } = self;
        match leaf.partitioned {
            true if !leaf.consistent && tally.stale >= tally.failed => {
                [Quantity::Stale, Quantity::Failed]
            }
            true => [Quantity::Failed, Quantity::Stale],
            false => [Quantity::Latency(full), Quantity::Stale],
        }
    }

    /// Draws the measurements of all clients. A low card has room for only the first number.
    pub fn draw_meters(&self, area: Rect, full: Time, play: Playback<'_>, scene: &mut Scene) {
        let [price, other] = self.quantities(full);
        let (tally, note) = (self.tally, TextStyle::new(13.0).muted());
        let is_outdated = self.source == Source::Outdated;
        let median = tally.median_read.filter(|_| !tally.median_fails).map(Time::as_us);
        let earlier = play.ghost(self.leaf.id, median).map(Time::us);
        scene.line(Point::new(area.x, area.y), Point::new(area.right(), area.y), HAIRLINE);
        if self.awaits_read && play.is_playing {
            return;
        }
        if tally.requests == 0 {
            let text = if is_outdated { tr!("Measuring") } else { tr!("No requests so far") };
            scene.fit_text(area, &[text], note);
        } else if area.h < 40.0 {
            price.draw(area, tally, earlier, is_outdated, scene);
        } else {
            let [head, first, second] = area.rows([Fixed(17.0), Share(1.0), Fixed(18.0)], 1.0);
            let before = price.draw(first, tally, earlier, is_outdated, scene);
            other.draw(second, tally, None, is_outdated, scene);
            scene.fit_text(head, &[tr!("All clients")], note);
            if let Some(time) = before {
                let at = Point::new(head.right(), head.center().y);
                try_fit(scene, head.inset(-1.0, 0.0), at, &[&tr!("before: {time}")], note.end());
            }
        }
    }

    /// Returns true if the card shows the generic PC/EL store during a partition. That store refuses
    /// reads, whereas the products of its class answer them with stale values.
    fn is_bounded(&self, settings: &Settings) -> bool {
        let is_generic = self.source != Source::MainRun
            || !settings.has_product() && settings.store == Setup::Bounded;
        self.leaf.partitioned && self.class == PC_EL && is_generic
    }

    /// Returns the label by which an author replaces the card's present title.
    pub fn label(&self, settings: &Settings) -> &'static Label {
        self.names(settings).1
    }

    /// Returns the long and the short name of the choice, and their label. None of them claims more
    /// than the meters show.
    fn names(&self, settings: &Settings) -> ([&'static str; 2], &'static Label) {
        let Tally { requests, failed, stale, .. } = self.tally;
        let [bounded, writes, inconsistent, partly, down] = &LIMITS;
        let kept = |name| ([name; 2], &self.leaf.title);
        let (label, short) = match (self.leaf.consistent, self.leaf.partitioned) {
            (true, true) if settings.is_short() && stale == 0 => return kept(tr!("Consistent")),
            (true, _) if self.is_bounded(settings) => (bounded, tr!("store" => "Bounded")),
            (true, _) if self.class == PC_EL => (writes, translate(writes.text)),
            (true, _) if stale > 0 => (inconsistent, tr!("Inconsistent")),
            (true, _) => return kept(tr!("Consistent")),
            (false, true) if failed == 0 => return kept(tr!("Available")),
            (false, true) if failed < requests => (partly, tr!("Partly up")),
            (false, true) => (down, tr!("Down")),
            (false, false) => return kept(tr!("Low latency")),
        };
        ([translate(label.text), short], label)
    }

    /// Returns the card's title with the values of its meters.
    fn describe(&self, title: &str) -> String {
        let [first, second] = self.quantities(Time::ZERO).map(|quantity| {
            let (number, [unit, ..]) = quantity.texts(self.tally);
            tr!("number and unit" => "{number} {unit}")
        });
        tr!("{title}: {first}, {second}.")
    }
}
