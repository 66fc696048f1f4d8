//! The four leaves of the decision tree, and the card that shows the measurements of each.
//!
//! The tree has a branch for each of the reader's two *switches*. During a partition, a store stays
//! consistent (PC) or available (PA). Else, it stays consistent (EC) or has low latency (EL). A
//! *class* is one choice from each branch.

use super::class::{self, DuringPartition, Otherwise, PA_EC, PA_EL, PC_EL, PacelcClass};
use super::meter::Quantity;
use super::params::Settings;
use super::requests::Tally;
use super::target::PacelcTarget;
use database_models::Product;
use diagram_kit::lanes::HAIRLINE;
use figure::sentences;
use i18n::{tr, translate};
use machine::Time;
use scene::label::try_fit;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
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
    consistent: bool,
    /// At most two products that make this choice by default.
    products: &'static [Product],
}

/// The least height of a card that shows the products.
const FULL_HEIGHT: f32 = 215.0;
/// The products whose settings can make them PA/EC. Even then, their minority side is not available.
const PA_EC_PRODUCTS: &[Product] = &[Product::MongoDb, Product::Kafka];
const UNCHOSEN: Style = Style::stroke(Color::Gray, 1.0);

/// The reason why the consistent leaf of a partition can have stale reads.
const PC_EL_CAVEAT: &str = tr!(
    const "With low latency (EL), a read can be stale at any time. PC means only that a partition \
           does not weaken consistency further."
);

/// The leaves, from left to right.
pub static ALL: [Leaf; 4] = [
    Leaf {
        id: "pc",
        query: "p=consistent",
        partitioned: true,
        consistent: true,
        products: &[Product::Etcd, Product::CockroachDb],
    },
    Leaf {
        id: "pa",
        query: "p=available",
        partitioned: true,
        consistent: false,
        products: &[Product::Cassandra],
    },
    Leaf {
        id: "ec",
        query: "e=consistent",
        partitioned: false,
        consistent: true,
        products: &[Product::Etcd, Product::Spanner],
    },
    Leaf {
        id: "el",
        query: "e=fast",
        partitioned: false,
        consistent: false,
        products: &[Product::DynamoDb, Product::Cosmos],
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
    /// True while playback awaits the branch's first followed read, which the meters would anticipate.
    pub hides_meters: bool,
}

/// The run that a card shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// The run on screen, because the reader has chosen the leaf.
    MainRun,
    /// A repetition of that run with the leaf's choice.
    Repetition,
    /// A repetition with earlier settings, or none, while the present one is being computed.
    Outdated,
    /// A run of the same script with the leaf's choice.
    ControlRun,
}

impl Card {
    /// Draws the card into `area`, and returns the room for its network and that of its meters,
    /// which a short run leaves to the network. A read that takes `slowest` fills its bar.
    pub fn draw(
        &self,
        area: Rect,
        slowest: Time,
        settings: &Settings,
        scene: &mut Scene,
    ) -> [Rect; 2] {
        let Self { leaf, tally, source, .. } = *self;
        let (outline, origin) = match source {
            Source::MainRun => {
                (Style::stroke(Color::Ink, 2.5), tr!("Your choice, measured in this run."))
            }
            Source::Repetition => (
                UNCHOSEN,
                tr!("Measured in the same run with the other choice, without your interventions."),
            ),
            Source::ControlRun => {
                (UNCHOSEN, tr!("Measured with the same requests and the other choice."))
            }
            Source::Outdated => (UNCHOSEN, tr!("Still measuring with the present settings.")),
        };
        scene.rect(area, 8.0, outline.filled(Color::Surface));
        let (is_full, is_short) = (area.h >= FULL_HEIGHT, settings.is_short());
        let text = TextStyle::new(if area.w >= 190.0 { 15.0 } else { 13.0 });
        let (inner, meters, products) = match is_full {
            true => (area.inset(area.w * 0.045, 4.0), if is_short { 28.0 } else { 70.0 }, 17.0),
            false => (area.inset(7.0, 2.0), if is_short { 5.0 } else { 20.0 }, 0.0),
        };
        let spans = [Fixed(text.font.size + 4.0), Share(1.0), Fixed(meters), Fixed(products)];
        let [title, network, meters, products] = inner.rows(spans, if is_full { 3.0 } else { 0.0 });
        let [name, short] = self.names(settings);
        let class = match class::name(self.class).split_once('/').filter(|_| is_short) {
            Some((first, _)) if leaf.partitioned => first,
            Some((_, second)) => second,
            None => class::name(self.class),
        };
        let titles = [name, short].map(|name| tr!("{name} ({class})"));
        let wordings = [&titles[0], &titles[1], short, class];
        scene.fit_text(title, &wordings, text.bold());
        // The consistent leaf of a partition can have stale reads only with low latency.
        let allows_stale = leaf.partitioned && self.class == PC_EL;
        let quantities = [
            if leaf.partitioned { Quantity::Failed } else { Quantity::Latency(slowest) },
            Quantity::Stale,
        ];
        let label = sentences(&self.describe(&titles[0], quantities), origin);
        let label = sentences(&label, if allows_stale { translate(PC_EL_CAVEAT) } else { "" });
        let weights = tr!(
            "Every client has the same weight in a percentage, and in the median that gives a typical read."
        );
        let label = sentences(&label, if tally.requests > 0 && !is_short { weights } else { "" });
        if is_full {
            for &it in self.former_products() {
                for target in [PacelcTarget::Store(alias(it).id()), PacelcTarget::Product(it.id())]
                {
                    scene.add_hit(Hit::pointer_only(target, &label, title));
                }
            }
        }
        scene.add_hit(Hit::new(PacelcTarget::Leaf(leaf.id), label, area).symbol("leaf"));
        // The first meter shows the price of the choice.
        let [first, stale] = quantities;
        let pays_in_staleness =
            leaf.partitioned && !leaf.consistent && tally.stale_rate >= tally.failure_rate;
        if !is_short {
            let quantities = if pays_in_staleness { [stale, first] } else { quantities };
            self.draw_meters(meters, quantities, scene);
        }
        if is_full {
            self.draw_products(products, settings, scene);
        }
        [network, meters]
    }

    /// Draws the measurements of all clients. A low card has room for only the first number.
    fn draw_meters(&self, area: Rect, [price, other]: [Quantity; 2], scene: &mut Scene) {
        let (tally, note) = (self.tally, TextStyle::new(13.0).muted());
        let is_outdated = self.source == Source::Outdated;
        let median = tally.median_read.map(Time::as_us);
        let earlier = scene.ghosts.value(self.leaf.id, median).map(Time::us);
        scene.line(Point::new(area.x, area.y), Point::new(area.right(), area.y), HAIRLINE);
        if self.hides_meters {
            return;
        }
        if tally.requests == 0 {
            let text = if is_outdated { tr!("Measuring") } else { tr!("No requests so far") };
            scene.fit_text(area, &[text], note);
        } else if area.h < 40.0 {
            price.draw(area, tally, earlier, is_outdated, scene);
        } else {
            let [head, first, second] = area.rows([Fixed(19.0), Share(1.0), Fixed(18.0)], 1.0);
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

    /// Returns the long and the short name of the choice. Neither claims more than the meters show.
    fn names(&self, settings: &Settings) -> [&'static str; 2] {
        let Tally { requests, failed, stale, .. } = self.tally;
        match (self.leaf.consistent, self.leaf.partitioned) {
            (true, _) if self.is_bounded(settings) => class::store_names(Setup::Bounded),
            (true, _) if self.class == PC_EL => [tr!("Consistent writes"); 2],
            (true, _) if stale > 0 => [tr!("Not consistent"), tr!("Inconsistent")],
            (true, _) => [tr!("Consistent"); 2],
            (false, true) if failed == 0 => [tr!("Available"); 2],
            (false, true) if failed < requests => [tr!("Partly available"), tr!("Partly up")],
            (false, true) => [tr!("Not available"), tr!("Down")],
            (false, false) => [tr!("Low latency"); 2],
        }
    }

    /// Returns the card's title with the values of its meters.
    fn describe(&self, title: &str, quantities: [Quantity; 2]) -> String {
        let [first, second] = quantities.map(|quantity| {
            let [unit, _] = quantity.names(self.tally);
            tr!("number and unit" => "{number} {unit}", number = quantity.text(self.tally))
        });
        tr!("{title}: {first}, {second}.")
    }

    /// Returns the products to name. They make the leaf's choice, and if possible the other one too.
    fn products(&self) -> &'static [Product] {
        match (self.class, self.leaf.partitioned) {
            (PC_EL, true) => &[],
            (PA_EC, false) => PA_EC_PRODUCTS,
            (PA_EL, false) => &[Product::Cassandra],
            _ => self.leaf.products,
        }
    }

    /// Returns the products that released stories highlight on this card. Their targets lie beneath
    /// the card's.
    fn former_products(&self) -> &'static [Product] {
        use Product::{Cassandra, Cosmos, DynamoDb, Kafka, MongoDb, Riak};
        match (self.class, self.leaf.partitioned) {
            (PA_EC, true) => &[Cassandra, Riak, MongoDb, Kafka],
            (PC_EL, true) => &[DynamoDb, Cosmos],
            (PA_EL, _) => &[Riak],
            _ => &[],
        }
    }

    /// Writes "Try A, B" in pieces, so that each product's name can run its model. A card that
    /// shows the run of a product, or of a store that the switches do not select, names only that.
    /// Beside a product, a card names its generic store.
    fn draw_products(&self, mut room: Rect, settings: &Settings, scene: &mut Scene) {
        let (muted, ink) = (TextStyle::new(13.0).muted(), TextStyle::new(13.0));
        if self.source == Source::MainRun && settings.has_product() {
            let name = settings.product.db.label();
            let short = name.split(' ').next().unwrap_or(name);
            scene.fit_text(room, &[&tr!("{name} model"), name, short], ink);
            return;
        }
        if settings.has_product() {
            let [name, short] = class::store_names(class::representative(self.class));
            scene.fit_text(room, &[&tr!("Generic: {name}"), name, short], muted);
            return;
        }
        if self.source == Source::MainRun && settings.store != class::representative(self.class) {
            let (store, rect) =
                (settings.store, scene.fit_text(room, &class::store_names(settings.store), ink));
            scene.add_hit(Hit::pointer_only(PacelcTarget::Store(store.id()), store.label(), rect));
            return;
        }
        let labels: Vec<_> = self.products().iter().map(|it| it.label()).collect();
        let Some(first) = labels.first() else {
            scene.fit_text(
                room,
                &[tr!("Lagging replicas refuse reads"), tr!("May refuse reads")],
                muted,
            );
            return;
        };
        let start = tr!("before a second product" => "Try {first},");
        let fits = |second| text_width(&format!("{start} {second} "), muted.font) <= room.w;
        let texts = match labels[..] {
            [_, second] if fits(second) => vec![start, second.to_owned()],
            // This product is not of the class in the card's title.
            _ if self.leaf.partitioned && self.class == PA_EC && !settings.is_short() => {
                vec![tr!("PA/EL: {first}")]
            }
            _ => vec![tr!("Try {first}")],
        };
        for (&product, text) in self.products().iter().zip(texts) {
            let rect = scene.fit_text(room, &[&text], muted);
            let label = tr!(
                "Run the model of {product}. This card shows a generic store.",
                product = product.label()
            );
            scene.add_hit(Hit::pointer_only(
                PacelcTarget::Store(alias(product).id()),
                &label,
                rect,
            ));
            scene.add_hit(Hit::pointer_only(PacelcTarget::Product(product.id()), label, rect));
            room = room.split_left(rect.w + text_width(" ", muted.font)).1;
        }
    }
}

/// Returns the store by whose id released stories highlight a product's name. Its target lies
/// beneath the product's.
fn alias(product: Product) -> Setup {
    product.descriptor().map_or(Setup::Log, |it| it.alias)
}
