//! The sentences that narrate the run of the user's design, and the answer to "Why?".

use super::designs::Designs;
use super::params::Params;
use super::ranking::Rank;
use super::target::FrontierTarget;
use crate::kit::cluster::{ClientOperation, ClusterReport, Narrator};
use crate::kit::geography::Sites;
use figure::{Cue, Reason};
use machine::Time;
use protocols::store::client::Op;
use scene::number::duration;

/// Returns the cues for the faults, and for the slowest read and the slowest write.
pub fn narrate(sites: &Sites, narrator: &Narrator<'_>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let (replicas, users) = (sites.servers.len(), sites.clients.len());
    let plural = if users == 1 { "" } else { "s" };
    let text =
        format!("Your design has {replicas} replicas, and serves users in {users} region{plural}.");
    let mut cues = vec![Cue::new(Time::ZERO, text)];
    cues.extend(narrator.faults());
    cues.extend(narrator.elections().into_iter().skip(1));
    cues.extend(narrator.requests());
    for (verb, is_write) in [("read", false), ("write", true)] {
        let is_match = |operation: &&ClientOperation| {
            operation.answered_by(report.now) && matches!(operation.op, Op::Write(..)) == is_write
        };
        let finished = report.operations().iter().filter(is_match);
        let timed = finished
            .filter_map(|operation| Some((operation.ended? - operation.invoked, operation)));
        if let Some((latency, slowest)) = timed.max_by_key(|(latency, _)| *latency) {
            // The chart and the result have the latency, which they average over several runs.
            let region = sites.region_name_of(slowest.id.client);
            let text = format!("The slowest {verb} of this run starts in {region}.");
            let cue = Cue::new(slowest.invoked, text).until(slowest.invoked + latency);
            cues.push(cue.named(format!("slowest {verb}")));
        }
    }
    cues
}

/// Returns the reason for the rank of the user's design, once it has one.
pub fn reason(params: &Params, designs: &Designs, rank: Rank<'_>) -> Option<Reason> {
    let sites = params.texts.sites();
    let user_target = FrontierTarget::UserDesign.into();
    let (user_design, better) = match rank {
        Rank::Behind(user_design, better) => (user_design, better),
        Rank::OnFrontier(_) => {
            let [x, y] = params.values.axes().map(super::params::Axis::label);
            let text = format!(
                "No comparable design that was tried is clearly better on one axis without being worse on the other. To improve your {x} or your {y}, you must give something up."
            );
            return Some(Reason::new(text, vec![user_target]));
        }
        _ => return None,
    };
    let worst_round_trip = |leader: usize| {
        let trips = sites.clients.iter().map(|user| sites.region_round_trip(*user, leader));
        (trips.max().unwrap_or_default(), &sites.matrix.regions()[leader].name)
    };
    // A plan lists its leader's region first.
    let (old_round_trip, old_region) = worst_round_trip(user_design.plan.regions[0]);
    let (new_round_trip, new_region) = worst_round_trip(better.plan.regions[0]);
    let is_about_leaders = user_design.plan.store == better.plan.store
        && user_design.plan.store.has_leader()
        && params.values.axes().iter().any(|axis| axis.is_latency());
    let text = if is_about_leaders && new_round_trip < old_round_trip {
        format!(
            "Your leader is in {old_region}, a round trip of {} from the farthest user. The better design's leader is in {new_region}, at most {} from every user.",
            duration(old_round_trip.as_us()),
            duration(new_round_trip.as_us())
        )
    } else {
        format!(
            "Another design is clearly better on one axis, and no worse on the other. It uses {}, with replicas in {}.",
            better.plan.store.label(),
            better.plan.placement(&sites.matrix)
        )
    };
    Some(Reason::new(
        text,
        vec![user_target, FrontierTarget::Design(designs.number(better)).into()],
    ))
}
