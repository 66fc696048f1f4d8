//! Runs the user's design as the main run, and compares it with all other designs.

use super::ENTRY;
use super::designs::Designs;
use super::draw::Chart;
use super::params::{Axis, Params};
use super::plans;
use super::store::Any;
use super::target::FrontierTarget;
use super::text_alternative;
use crate::kit::cluster::{Clustered, Design, Known, Run, Stage};
use crate::kit::geography::{self, Map, Side, Users, draw_views};
use crate::kit::setups;
use figure::diagram::Keeps;
use figure::units::Units;
use figure::{Action, Choice, Claim, Entry, Frame, Reading, Standing, TextAlternative, Verdict};
use machine::Time;
use params::Issue;
use scene::{Scene, Target};

/// That no other design is better.
pub const FOUND: Claim = ("frontier", "on the frontier");

/// The frontier diagram.
#[derive(Default)]
pub struct Frontier {
    designs: Designs,
    map: Map,
}

impl Clustered for Frontier {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Any;

    fn design(params: &Params) -> Design<'_, Any> {
        let (set, sites) = (&params.set, params.told.sites());
        Design {
            server: set.store.build(sites, set.clients.timeout),
            servers: sites.servers.len() as u64,
            network: sites,
            faults: &set.faults,
            clients: &set.clients,
            clocks: Vec::new(),
            begin: setups::begin(sites),
            length: set.length,
            seed: set.seed,
        }
    }

    fn settle(params: &mut Params) -> Vec<Issue> {
        let mut issues = params.told.settle(params.set.spread, params.set.jitter, Users::Usual);
        params.set.clients.count = params.told.sites().clients.len() as u64;
        if params.set.x == params.set.y {
            let other = if params.set.x == Axis::Read { Axis::Write } else { Axis::Read };
            let message =
                format!("Both axes would show the same: {} is shown upwards.", other.label());
            issues.push(Issue { key: "y".to_owned(), message });
            params.set.y = other;
        }
        issues
    }

    fn keeps(before: &Params, after: &Params) -> Keeps {
        let (x, y) = (before.set.x, before.set.y);
        let mut same = after.clone();
        (same.set.x, same.set.y) = (x, y);
        match (same == *before, same.told.sites() == before.told.sites()) {
            (true, _) => Keeps::Run,
            (false, true) => Keeps::Inputs,
            _ => Keeps::Nothing,
        }
    }

    /// The designs know by themselves what they are of.
    fn reset(&mut self) {}

    fn refine(&mut self, params: &Params, events: u32) -> bool {
        self.designs.work(params, events)
    }

    fn units(&mut self, params: &Params) -> Option<&mut dyn Units> {
        self.designs.fit(params);
        Some(&mut self.designs)
    }

    fn paste(params: &mut Params, text: &str) -> Result<String, String> {
        geography::paste::<_, Self>(params, text, |set| &mut set.spread)
    }

    fn draw(&mut self, stage: Stage<'_, Self>, frame: Frame, into: &mut Scene) {
        let chart = Chart { params: stage.params, designs: &self.designs };
        let draw = |area, into: &mut Scene| chart.draw(area, into);
        draw_views(stage, &self.map, (frame, Side::Left(0.54)), into, &draw);
    }

    fn verdicts(&self, params: &Params, known: &Known<'_>) -> Vec<Verdict> {
        vec![self.standing(params), known.linearizable(), known.answered(), known.kept()]
    }

    fn readout(&self, _params: &Params, known: &Known<'_>) -> Vec<Reading> {
        let own = self.designs.own();
        let ids = [
            "own-read",
            "own-write",
            "own-stale",
            "own-lost",
            "own-load",
            "own-stored",
            "own-asked",
            "own-honest",
        ];
        let mut readout: Vec<Reading> = ids
            .into_iter()
            .zip(Axis::ALL)
            .map(|(id, axis)| {
                let value = own.map(|own| own.value(*axis));
                Reading::new(id, axis.label(), value).unit(axis.unit()).decimals(1).beside()
            })
            .collect();
        let (done, all) = (self.designs.measured().count(), self.designs.count());
        let tried = Reading::count("tried", "designs measured", done as u64);
        readout.push(tried.note(format!("of {all}")).beside());
        readout.extend(known.readout().into_iter().filter(|one| one.id == "stale"));
        readout
    }

    fn tasks(&self, params: &Params, _known: &Known<'_>) -> Vec<(&'static str, bool)> {
        let unbeaten = self.standing(params).standing == Standing::Holds;
        let sites = params.told.sites();
        let far = sites.diameter() > Time::ms(50);
        let of = |axis| self.designs.own().map(|own| own.value(axis));
        let quick = of(Axis::Write).is_some_and(|write| write < 100.0);
        let both = of(Axis::Read).zip(of(Axis::Write)).map(|(read, write)| read + write);
        let passed = both.is_some_and(|both| both < least(params));
        let mut usual = Params::default();
        Self::settle(&mut usual);
        let moved = plans::own(params).changes(&plans::own(&usual)) == 1;
        vec![("near", unbeaten && far && quick), ("move", unbeaten && moved), ("pass", passed)]
    }

    fn describe(
        &self,
        params: &Params,
        _run: &Run<Self::Store>,
        target: &Target,
    ) -> Option<String> {
        params.told.sites().describe(target)
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<Choice> {
        let sites = params.told.sites();
        let Some(FrontierTarget::Design(at)) = target.decode() else { return sites.menu(target) };
        let found = self.designs.of(at);
        let make = |query| Choice::direct(Action::Set(query), "Make this your design");
        found.map(|one| make(one.plan.query(&sites.matrix))).into_iter().collect()
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        Some(text_alternative::text_alternative(params, &self.designs))
    }
}

/// What reads and writes of a linearizable store take together at least, in milliseconds: as long as a
/// message between the users who are farthest apart. [Lipton & Sandberg 1988]
pub fn least(params: &Params) -> f64 {
    let apart = params.told.sites().users_apart();
    (apart - params.set.jitter.of(apart)).as_us() as f64 / 1_000.0
}

impl Frontier {
    /// Whether the reader's own design is on the frontier, and what beats it if it is not.
    fn standing(&self, params: &Params) -> Verdict {
        let (done, all) = (self.designs.measured().count(), self.designs.count());
        let verdict = |label: &str, standing, why| Verdict::new(FOUND.0, label, standing, why);
        let Some(own) = self.designs.own() else {
            let why = "Your design is being measured.".to_owned();
            return verdict("frontier: being measured", Standing::Unknown, why);
        };
        let Some((better, changes)) = self.designs.better([params.set.x, params.set.y]) else {
            let none = if own.linearizable { "no linearizable one" } else { "none" };
            let so_far = if done < all { " so far" } else { "" };
            let why = format!(
                "Of the {done} designs measured{so_far}, {none} is as good in both and surely better in one."
            );
            let standing = if done < all { Standing::Unknown } else { Standing::Holds };
            let label = if done < all { "unbeaten so far" } else { FOUND.1 };
            return verdict(label, standing, why);
        };
        let what = better.plan.in_words(&params.told.sites().matrix);
        let change = if changes == 1 { "one change" } else { "several changes" };
        let why = format!("With {change} it is better in one and no worse in the other: {what}.");
        verdict("behind the frontier", Standing::Violated, why)
    }
}
