//! The *demonstration* of the main picture: a limit, and then the runs of one or two of its
//! protocols.
//!
//! An *act* is one such run. The demonstration divides the route's time into equal *periods*: one
//! for the limit, and one each for the pattern and the protocol of every act. A route without steps
//! shows only the end of its demonstration.

use crate::branch::{Branch, branches, contains};
use crate::focus::Settings;
use crate::map::{Layer, MapNode};
use crate::path::is_unneeded;
use crate::preview::Preview;
use crate::route::applies;
use machine::Time;

/// The largest number of runs that fit into a short playback.
const ACTS_MAX: usize = 2;

/// The run of one branch's protocol.
pub struct Act {
    /// The protocol, with its limit and its pattern.
    pub branch: Branch,
    /// The run, on the demonstration's clock.
    pub preview: Preview,
}

/// The branches of the main picture, and the runs that it plays.
pub struct Demonstration {
    /// The branches from left to right.
    pub branches: Vec<Branch>,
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
        let skipped = Time::s(1).saturating_sub(end);
        let period = (skipped + end) / (1 + 2 * acts.len() as u64);
        for (act, (first, count)) in acts.iter_mut().zip([(0, 3), (3, 2)]) {
            act.preview.reschedule(period * first, period, count);
        }
        Self { branches, acts, period, skipped }
    }

    /// Returns the demonstration's time at the route's time `now`.
    pub fn time(&self, now: Time) -> Time {
        self.skipped + now
    }

    /// Returns the acts that have ended by `now`.
    pub fn ended_acts(&self, now: Time) -> impl Iterator<Item = &Act> {
        self.acts.iter().filter(move |act| act.preview.sketch.end <= self.time(now))
    }

    /// Returns the act that plays at `now`.
    pub fn act_at(&self, now: Time) -> Option<&Act> {
        self.acts.iter().rfind(|act| act.preview.sketch.start <= self.time(now))
    }

    /// Returns the node that the caption is about at `now`. The end of the demonstration has none.
    pub fn node_at(&self, now: Time) -> Option<&'static MapNode> {
        let index = (self.time(now).as_us() / self.period.as_us()) as usize;
        let (act, layer) = index.checked_sub(1).map_or((0, 0), |it| (it / 2, 1 + it % 2));
        Some(self.acts.get(act)?.branch[layer])
    }
}
