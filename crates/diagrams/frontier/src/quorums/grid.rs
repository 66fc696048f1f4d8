//! The 25 designs, each measured in one run without faults, and their frontier.

use super::story::{self, Sizes};
use crate::diagram::ON_FRONTIER;
use crate::params::Params;
use figure::{TextAlternative, Verdict, VerdictStatus};
use i18n::{tr, translate};
use machine::{Ratio, Time};
use scene::number::duration;
use std::cell::{Ref, RefCell};

/// The place of a design among the others.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Rank {
    /// Its quorums do not overlap, so its read has missed the write.
    Below,
    /// No design whose read has seen the write is faster.
    Frontier,
    /// This design of the frontier is faster.
    Behind(Sizes),
}

impl Rank {
    /// Returns the label of the verdict.
    pub fn label(self) -> &'static str {
        match self {
            Self::Below => tr!("quorums do not overlap"),
            Self::Frontier => translate(ON_FRONTIER.1),
            Self::Behind(_) => tr!("behind the frontier"),
        }
    }
}

/// One design with its measured latencies.
#[derive(Clone, Copy)]
pub struct Design {
    pub sizes: Sizes,
    pub write: Time,
    pub read: Time,
    pub rank: Rank,
}

impl Design {
    fn measure(params: &Params, sizes: Sizes) -> Self {
        let mut setup = story::setup(params, sizes);
        (setup.crashes, setup.network.loss) = (None, Ratio::ZERO);
        let run = story::rehearse(&mut setup);
        let [write, read] = [run.write, run.read].map(|it| it.expect("no fault stops a request"));
        Self { sizes, write, read, rank: if run.is_fresh { Rank::Frontier } else { Rank::Below } }
    }

    /// Returns true if the design's read sees the write, and it is faster without being slower.
    fn beats(&self, other: &Self) -> bool {
        self.rank != Rank::Below
            && (self.write <= other.write && self.read <= other.read)
            && self.write + self.read < other.write + other.read
    }

    /// Describes the design with its latencies.
    pub fn description(&self) -> String {
        let [write, read] = [self.write, self.read].map(|it| duration(it.as_us()));
        tr!("{name}: a write takes {write}, and a read {read}", name = self.sizes.name())
    }
}

/// All designs, in the order of [`Sizes::all`].
#[derive(Default)]
pub struct Grid {
    /// The setting of the latency slider, on which alone the designs depend.
    scale: u64,
    pub designs: Vec<Design>,
    /// The time that one message needs from the writer's region to the reader's.
    pub bound: Time,
}

/// A cache of the designs, so that only a move of the latency slider measures them again.
#[derive(Default)]
pub struct GridCache(RefCell<Grid>);

impl GridCache {
    /// Returns the designs for `params`.
    pub fn get(&self, params: &Params) -> Ref<'_, Grid> {
        if self.0.borrow().scale != params.values.network.scale {
            self.0.replace(Grid::measure(params));
        }
        self.0.borrow()
    }
}

impl Grid {
    fn measure(params: &Params) -> Self {
        let measured: Vec<_> = Sizes::all().map(|sizes| Design::measure(params, sizes)).collect();
        let ranked = |design: &Design| {
            // The design whose slower request is fastest, and then whose sum is least, is unbeaten.
            let better =
                measured.iter().filter(|it| design.rank != Rank::Below && it.beats(design));
            let best = better.min_by_key(|it| (it.write.max(it.read), it.write + it.read));
            Design { rank: best.map_or(design.rank, |it| Rank::Behind(it.sizes)), ..*design }
        };
        let sites = params.texts.sites();
        Self {
            scale: params.values.network.scale,
            designs: measured.iter().map(ranked).collect(),
            bound: sites.one_way(sites.clients[0], sites.clients[1]),
        }
    }

    /// Returns the design with these sizes.
    pub fn design(&self, sizes: Sizes) -> Design {
        *self.designs.iter().find(|it| it.sizes == sizes).expect("the sliders end at five")
    }

    /// Returns the designs of the frontier, from the fastest read to the slowest.
    pub fn frontier(&self) -> impl Iterator<Item = &Design> {
        self.designs.iter().filter(|it| it.rank == Rank::Frontier)
    }

    /// Returns the verdict on whether the user's design is on the frontier.
    pub fn verdict(&self, params: &Params) -> Verdict {
        let rank = self.design(Sizes::of(&params.values)).rank;
        let explanation = match rank {
            Rank::Below => tr!("Without faults, the quorums of this design do not overlap.").into(),
            Rank::Frontier => {
                tr!("Every faster design has quorums that do not overlap.").to_owned()
            }
            Rank::Behind(better) => tr!(
                "Another design is better on one axis and at least tied on the other: \
                 {description}.",
                description = better.name()
            ),
        };
        let status =
            if rank == Rank::Frontier { VerdictStatus::Holds } else { VerdictStatus::Violated };
        Verdict::new(ON_FRONTIER.0, rank.label(), status, explanation)
    }

    /// Returns the designs as a table, which starts with the user's.
    pub fn table(&self, params: &Params) -> TextAlternative {
        let own = self.design(Sizes::of(&params.values));
        let row = |design: &Design| {
            let [write, read] = [design.write, design.read].map(|it| duration(it.as_us()));
            vec![design.sizes.name(), write, read, design.rank.label().to_owned()]
        };
        let others = self.designs.iter().filter(|it| it.sizes != own.sizes);
        let [read, write] = super::LATENCY_LABELS.map(translate);
        TextAlternative {
            caption: tr!("The 25 designs without faults, starting with yours").to_owned(),
            header: [tr!("design"), write, read, tr!("result")].map(str::to_owned).to_vec(),
            rows: [&own].into_iter().chain(others).map(row).collect(),
        }
    }
}
