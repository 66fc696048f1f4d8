//! The *demonstration* of the main picture: a limit, and then the runs of one or two of its
//! protocols.
//!
//! An *act* is one such run. The demonstration divides the route's time into equal *periods*: one
//! for the limit, and for every act one for its pattern and two for its run. Without an act, each
//! layer has one period. A route without steps shows only the end of its demonstration.

use crate::branch::{Branch, branches, contains, neighbours};
use crate::focus::Settings;
use crate::map::{Layer, MapNode};
use crate::path::is_unneeded;
use crate::preview::Preview;
use crate::route::applies;
use machine::Time;

/// The largest number of runs that fit into a short playback.
const ACTS_MAX: usize = 2;
/// The number of periods of an act.
const ACT_PERIODS: u64 = 3;

/// The run of one branch's protocol.
pub struct Act {
    /// The protocol, with its limit and its pattern.
    pub branch: Branch,
    /// The run, on the demonstration's clock.
    pub preview: Preview,
}

/// The branches of the main picture, and the runs that it plays.
pub struct Demonstration {
    /// The branches of the chosen limit from left to right.
    pub branches: Vec<Branch>,
    /// The branches of other limits, starting with the most important.
    pub neighbours: Vec<Branch>,
    /// The branches that playback follows: the usable ones, and those of the acts.
    pub followed: Vec<Branch>,
    /// The runs in order. There is none if no small run fits the limit.
    pub acts: Vec<Act>,
    /// The length of a period.
    pub period: Time,
    /// The part of the demonstration that is over when the route starts.
    skipped: Time,
}

impl Demonstration {
    /// Runs the protocols that work under the assumptions, or the first protocol if none works.
    /// A selected pattern or protocol leaves only its own branch.
    pub fn new(params: &Settings, end: Time) -> Self {
        let branches = branches(params);
        let selected = params.texts.node().filter(|it| it.layer != Layer::Limit);
        let offered = branches.iter().filter(|it| selected.is_none_or(|node| contains(it, node)));
        let run = |it: &Branch| Some(Act { branch: *it, preview: Preview::of(params, it)? });
        let working = offered.clone().filter(|it| applies(params, it[2]));
        let mut acts: Vec<_> = working.clone().filter_map(run).take(ACTS_MAX).collect();
        acts.dedup_by_key(|act| act.branch[1].id);
        // The pattern that has lifted a limit is the whole demonstration.
        if let Some(&Act { branch: [limit, pattern, _], .. }) = acts.first()
            && !applies(params, limit)
            && !is_unneeded(params, limit, pattern)
        {
            acts.truncate(1);
        }
        if working.count() == 0 {
            acts.extend(offered.clone().find_map(run));
        }
        let is_followed = |branch: &&Branch| {
            branch[1..].iter().all(|node| applies(params, node))
                || acts.iter().any(|act| contains(&act.branch, branch[2]))
        };
        let followed = offered.filter(is_followed).copied().collect();
        let skipped = Time::s(1).saturating_sub(end);
        let period = (skipped + end) / (1 + ACT_PERIODS * acts.len() as u64).max(3);
        for (index, act) in (0..).zip(&mut acts) {
            act.preview.reschedule(period * (2 + ACT_PERIODS * index), period);
        }
        let neighbours = neighbours(params, &branches);
        Self { branches, neighbours, followed, acts, period, skipped }
    }

    /// Returns the demonstration's time at the route's time `now`.
    pub fn time(&self, now: Time) -> Time {
        self.skipped + now
    }

    /// Returns the acts that have ended by `now`.
    pub fn ended_acts(&self, now: Time) -> impl Iterator<Item = &Act> {
        self.acts.iter().filter(move |act| act.preview.sketch.end <= self.time(now))
    }

    /// Returns the act that plays at `now`, or whose pattern is being introduced.
    pub fn act_at(&self, now: Time) -> Option<&Act> {
        let has_begun = |act: &&Act| act.preview.sketch.start <= self.time(now) + self.period;
        self.acts.iter().rfind(has_begun).or(self.acts.first())
    }

    /// Returns the shares of the wires to a followed branch's pattern and protocol that playback has
    /// passed. Each wire takes the period of the node above it.
    pub fn progress(&self, branch: &Branch, now: Time) -> [f32; 2] {
        let periods = self.time(now).as_us() as f32 / self.period.as_us() as f32;
        let act = self.acts.iter().position(|act| contains(&act.branch, branch[2])).unwrap_or(0);
        [0, 1 + ACT_PERIODS * act as u64].map(|start| (periods - start as f32).clamp(0.0, 1.0))
    }

    /// Returns the node of an act that the caption is about at `now`. The end has none.
    pub fn node_at(&self, now: Time) -> Option<&'static MapNode> {
        let (act, layer) = match (self.time(now).as_us() / self.period.as_us()).checked_sub(1) {
            None => (0, 0),
            Some(it) => (it / ACT_PERIODS, (1 + it % ACT_PERIODS).min(2)),
        };
        Some(self.acts.get(act as usize)?.branch[layer as usize])
    }
}
