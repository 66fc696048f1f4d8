//! The answer to "Why?" about the rank of the user's design.

use super::designs::Designs;
use super::finding::Finding;
use super::measurement::{Comparison, Measurement};
use super::params::{Axis, Params};
use super::plans::Plan;
use super::store::StoreKind;
use super::target::FrontierTarget;
use figure::{Fact, FactKind, Reason, sentences};
use i18n::tr;
use machine::Time;
use scene::number::duration;
use store_kit::geography::Sites;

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
    let (kind, text) = if let Some(text) = nearer_leader(params, user_design, better) {
        (FactKind::NearerLeader, text)
    } else {
        let (store, regions) = (better.plan.store.label(), better.plan.placement(&sites.matrix));
        let [x, y] = params.values.axes().map(|axis| better.compare(user_design, axis));
        let text = match x.max(y) {
            Comparison::ClearlyBetter | Comparison::NoWorse => tr!(
                "Another design is clearly better on one axis, and no worse on the other. It uses \
                 {store}, with replicas in {regions}."
            ),
            Comparison::Tied => tr!(
                "Another design is clearly better on one axis, and within 10 % on the other. It \
                 uses {store}, with replicas in {regions}."
            ),
            Comparison::Worse => return None,
        };
        (FactKind::BetterDesign, text)
    };
    let fact = Fact::new(kind).with("design", better.plan.query(&sites.matrix));
    let targets = vec![user_target, FrontierTarget::Design(designs.number(better)).into()];
    Some(Reason::new("behind-frontier", text, targets).stating(fact))
}

/// Explains a gain by a leader that is nearer to the users, if that is the main cause. The text
/// credits the leader's move alone only if no replica moves with it.
fn nearer_leader(params: &Params, own: &Measurement, better: &Measurement) -> Option<String> {
    let (sites, store) = (params.texts.sites(), better.plan.store);
    // A plan lists its leader's region first.
    let [old_trip, new_trip] = [own, better].map(|design| {
        let trip = |user: &usize| sites.region_round_trip(*user, design.plan.regions[0]);
        sites.clients.iter().map(trip).max().unwrap_or_default()
    });
    let saving = old_trip.saturating_sub(new_trip).as_ms_f64();
    // The nearer leader must explain at least half of the gain of requests that go to the leader.
    let is_explained = |axis: Axis| {
        let gain = own.value(axis) - better.value(axis);
        let asks_leader =
            axis == Axis::Write || (axis == Axis::Read && store != StoreKind::Follower);
        asks_leader && gain > 0.1 * own.value(axis) && 2.0 * saving >= gain
    };
    let is_comparable = own.plan.store == store && store.has_leader();
    let axis = params.values.axes().into_iter().find(|it| is_comparable && is_explained(*it))?;
    let [old_time, new_time] = [old_trip, new_trip].map(|trip| duration(trip.as_us()));
    let [from, to] = [own, better].map(|design| &design.plan.regions);
    if from.len() == to.len() && from.iter().all(|region| to.contains(region)) {
        let [old, new] = [from, to].map(|regions| sites.matrix.regions()[regions[0]].label());
        return Some(tr!(
            "The better design has its leader in {new} instead of {old}, which speeds up the \
             {measure}. The longest round trip from a user to the leader falls from {old_time} to \
             {new_time}.",
            measure = axis.label()
        ));
    }
    let placement = tr!(
        "The better design has its replicas in {regions}. The longest round trip from a user to \
         the leader falls from {old_time} to {new_time}.",
        regions = better.plan.placement(&sites.matrix)
    );
    let [before, after] = [own, better].map(|design| write_quorum_trip(sites, &design.plan));
    if after >= before || !params.values.axes().contains(&Axis::Write) {
        return Some(placement);
    }
    let [before, after] = [before, after].map(|trip| duration(trip.as_us()));
    let quorum = tr!("The leader's round trip to a write quorum falls from {before} to {after}.");
    Some(sentences(&placement, &quorum))
}

/// Returns the round trip from a plan's leader to the farthest replica of its nearest write quorum.
fn write_quorum_trip(sites: &Sites, plan: &Plan) -> Time {
    let trip = |region: &usize| sites.region_round_trip(plan.regions[0], *region);
    let mut trips: Vec<Time> = plan.regions[1..].iter().map(trip).collect();
    machine::sort(&mut trips);
    let followers = match plan.store {
        StoreKind::Leader => 0,
        StoreKind::Flexible => 1,
        _ => plan.regions.len() / 2,
    };
    trips.into_iter().take(followers).max().unwrap_or_default()
}
