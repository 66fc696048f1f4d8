//! The sentences that narrate the run of the user's design, and the answer to "Why?".

use super::designs::Designs;
use super::finding::Finding;
use super::measurement::Measurement;
use super::params::{Axis, Params};
use super::store::StoreKind;
use super::target::FrontierTarget;
use figure::{Cue, CueKind, Fact, FactKind, Reason, sentences};
use i18n::tr;
use machine::Time;
use protocols::store::client::Op;
use scene::number::duration;
use store_kit::cluster::{ClientOperation, ClusterReport, Narrator};
use store_kit::geography::Sites;

/// Returns the cues for the faults, and for the slowest read and the slowest write.
pub fn narrate(sites: &Sites, narrator: &Narrator<'_>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let (replicas, users) = (sites.servers.len(), sites.clients.len());
    let text = sentences(
        &tr!("Your design has one replica." | "Your design has {count} replicas." % replicas),
        &tr!("It serves users in one region." | "It serves users in {count} regions." % users),
    );
    let mut cues = vec![Cue::new(CueKind::Introduction, Time::ZERO, text)];
    cues.extend(narrator.faults());
    cues.extend(narrator.elections().into_iter().skip(1));
    cues.extend(narrator.requests());
    for is_write in [false, true] {
        let is_match = |operation: &&ClientOperation| {
            operation.ended_by(report.now).is_some()
                && matches!(operation.op, Op::Write(..)) == is_write
        };
        let finished = report.operations().iter().filter(is_match);
        let timed = finished
            .filter_map(|operation| Some((operation.ended? - operation.invoked, operation)));
        if let Some((latency, slowest)) = timed.max_by_key(|(latency, _)| *latency) {
            // The chart and the result have the latency, which they average over several runs.
            let region = sites.region_name_of(slowest.id.client);
            let (kind, text, name) = if is_write {
                let text = tr!("The slowest write of this run starts in {region}.");
                (CueKind::SlowestWrite, text, tr!("slowest write"))
            } else {
                let text = tr!("The slowest read of this run starts in {region}.");
                (CueKind::SlowestRead, text, tr!("slowest read"))
            };
            cues.push(
                Cue::new(kind, slowest.invoked, text).until(slowest.invoked + latency).named(name),
            );
        }
    }
    cues
}

/// Returns the reason for the rank of the user's design, once it has one.
pub fn reason(params: &Params, designs: &Designs, rank: Finding<'_>) -> Option<Reason> {
    let sites = params.texts.sites();
    let user_target = FrontierTarget::UserDesign.into();
    let (user_design, better) = match rank {
        Finding::Behind(user_design, better) => (user_design, better),
        Finding::OnFrontier(_) => {
            let text = tr!(
                "No comparable design that was tried is clearly better on one axis without being \
                 worse on the other. To improve on one axis, you must give something up."
            );
            return Some(Reason::new("on-frontier", text, vec![user_target]));
        }
        _ => return None,
    };
    let worst_round_trip = |design: &Measurement| {
        // A plan lists its leader's region first.
        let leader = design.plan.regions[0];
        let trips = sites.clients.iter().map(|user| sites.region_round_trip(*user, leader));
        (trips.max().unwrap_or_default(), &sites.matrix.regions()[leader])
    };
    let [(old_trip, old), (new_trip, new)] = [user_design, better].map(worst_round_trip);
    let (store, saving) = (better.plan.store, old_trip.saturating_sub(new_trip).as_ms_f64());
    // The nearer leader must explain at least half of the gain of requests that go to the leader.
    let is_explained = |axis: Axis| {
        let gain = user_design.value(axis) - better.value(axis);
        let asks_leader =
            axis == Axis::Write || (axis == Axis::Read && store != StoreKind::Follower);
        asks_leader && gain > 0.1 * user_design.value(axis) && 2.0 * saving >= gain
    };
    let is_comparable = user_design.plan.store == store && store.has_leader();
    let explained = params.values.axes().into_iter().find(|it| is_comparable && is_explained(*it));
    let (kind, text) = if let Some(axis) = explained {
        let text = tr!(
            "The better design has its leader in {new} instead of {old}, which speeds up the \
             {measure}. The longest round trip from a user to the leader falls from {old_time} to \
             {new_time}.",
            measure = axis.label(),
            old = old.label(),
            new = new.label(),
            old_time = duration(old_trip.as_us()),
            new_time = duration(new_trip.as_us())
        );
        (FactKind::NearerLeader, text)
    } else {
        let text = tr!(
            "Another design is clearly better on one axis, and no worse on the other. It uses \
             {store}, with replicas in {regions}.",
            store = store.label(),
            regions = better.plan.placement(&sites.matrix)
        );
        (FactKind::BetterDesign, text)
    };
    let fact = Fact::new(kind).with("design", better.plan.query(&sites.matrix));
    let targets = vec![user_target, FrontierTarget::Design(designs.number(better)).into()];
    Some(Reason::new("behind-frontier", text, targets).stating(fact))
}
