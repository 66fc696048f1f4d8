//! Configures the Byzantine generals, and words their messages. The *commander* A broadcasts an order
//! to the *lieutenants*, in oral (unsigned) or signed messages.

mod orders;

use crate::descriptor::Descriptor;
use crate::protocol::Protocol;
use crate::setup::{ROUND, first_proposal};
use diagram_kit::agreement::RoundTerm;
use figure::names::node::marked;
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::Params;
use machine::{NodeId, NodeSet};
use protocols::byzantine::dolev_strong::{Chains, DolevStrong};
use protocols::byzantine::oral_messages::{COMMANDER, Claims, OralMessages};
use protocols::byzantine::traitors::Attacked;
use protocols::consensus::Bit;
use protocols::consensus::rounds::{Faults, RoundMessage, Rounds};

/// The order of an honest commander. It differs from the default, 0.
const ORDER: Bit = 1;

/// The generals with oral messages.
pub static ORAL: Descriptor = Descriptor {
    unsafe_settings: |bench, _| bench.exceeded_bounds(false),
    ..descriptor(tr!(const "Generals with oral (unsigned) messages"), oral)
};

/// The generals with signed messages.
pub static SIGNED: Descriptor = Descriptor {
    unsafe_settings: |bench, _| bench.exceeded_bounds(true),
    ..descriptor(tr!(const "Generals with signed messages (Dolev-Strong)"), signed)
};

const fn descriptor(
    title: &'static str,
    protocol: fn(&Params, Vec<Bit>) -> Protocol,
) -> Descriptor {
    Descriptor {
        node_count: |params| params.generals,
        proposal: first_proposal,
        has_byzantine: true,
        byzantine: traitors,
        // The picture needs room for the rule after each decision.
        ending: |run| run.ending_after(STEP * 3 / 2, |writer| writer.record.end_time()),
        behaviour_objection: |_| Some(tr!("Byzantine generals follow one fixed attack.")),
        bands: |bench, width, window| bench.rule_bands(width, window),
        message_style: |msg, _| orders::style(msg.claim()),
        hides_label: |bench, msg, ends| bench.is_idle_relay(msg, ends),
        sketch: |bench, detail| {
            bench.refined_sketch(detail, 1, &|at, look| {
                if let Some([rule, _]) = bench.decision_rule(at.node, at.state) {
                    rule.clone_into(&mut look.state);
                }
            })
        },
        is_any_value_valid: |byzantine| byzantine.contains(COMMANDER),
        round_term: RoundTerm::Round,
        violation_headline: |bench, verdict| bench.generals_headline(verdict),
        completion_headline: |bench, verdict, _, _| bench.generals_headline(verdict),
        ..Descriptor::new(title, protocol)
    }
}

fn oral(params: &Params, _: Vec<Bit>) -> Protocol {
    let (processes, rounds) = (params.generals as usize, general_rounds(params));
    Protocol::Oral(attacked(params, OralMessages { order: [ORDER], processes, rounds }))
}

fn signed(params: &Params, _: Vec<Bit>) -> Protocol {
    let (processes, rounds) = (params.generals as usize, general_rounds(params));
    Protocol::Signed(attacked(params, DolevStrong { value: [ORDER], processes, rounds }))
}

fn attacked<P>(params: &Params, honest: P) -> Rounds<Attacked<P>> {
    let traitors = traitors(params);
    Rounds {
        protocol: Attacked { honest, traitors },
        faults: Faults::Byzantine(traitors),
        length: ROUND,
    }
}

/// Returns the Byzantine generals: the commander unless it is honest, and the last lieutenants.
fn traitors(params: &Params) -> NodeSet {
    let commander = (!params.honest_commander).then_some(COMMANDER);
    let lieutenants = (1..params.generals as u8).rev().map(NodeId);
    commander.into_iter().chain(lieutenants).take(params.byzantine as usize).collect()
}

/// Returns the number of rounds after which the generals decide.
fn general_rounds(params: &Params) -> u32 {
    (params.byzantine as u32 + u32::from(!params.omits_round)).max(1)
}

/// Returns the value on which all orders of a message agree.
pub fn sole_order(mut orders: impl Iterator<Item = Bit>) -> Option<Bit> {
    orders.next().filter(|first| orders.all(|order| order == *first))
}

/// Returns the label of an oral message.
pub fn oral_label(msg: &RoundMessage<Claims>) -> String {
    match (msg.round(), sole_order(msg.payload().values())) {
        (1, Some(value)) => tr!("order {value}"),
        (2, Some(value)) => tr!("{name} said {value}", name = marked(COMMANDER)),
        (_, Some(value)) => tr!("others said {value}"),
        (_, None) => tr!("others said 0 and 1").to_owned(),
    }
}

/// Returns true if a message has an order without the commander's signature.
fn is_forged(chains: &Chains) -> bool {
    chains.as_slice().iter().any(|chain| !chain.signers().contains(&COMMANDER))
}

/// Returns the label of a signed message.
pub fn signed_label(chains: &Chains) -> String {
    let [chain] = chains.as_slice() else { return tr!("0 and 1, signed").to_owned() };
    let value = chain.value();
    if is_forged(chains) {
        return tr!("{value}, not signed by {name}", name = marked(COMMANDER));
    }
    let signers = chain.signers().iter().copied().map(marked);
    let names =
        signers.reduce(|others, next| tr!("list" => "{others}, {next}")).unwrap_or_default();
    tr!("{value}, signed by {names}")
}

const OBEY: &str = tr!(const "All generals should obey an honest commander.");
const CONFLICT: &str = tr!(const "A Byzantine commander can give different orders.");

/// Returns the message key for the purpose of an oral message.
pub fn oral_purpose(msg: &RoundMessage<Claims>) -> &'static str {
    match (msg.round(), msg.payload().values().all(|value| value == ORDER)) {
        (1, true) => OBEY,
        (1, false) => CONFLICT,
        (_, true) => tr!(const "The generals compare orders."),
        (_, false) => tr!(const "Nobody can check this report."),
    }
}

/// Returns the message key for the purpose of a signed message.
pub fn signed_purpose(msg: &RoundMessage<Chains>) -> &'static str {
    match (msg.round(), msg.payload().as_slice().iter().all(|chain| chain.value() == ORDER)) {
        _ if is_forged(msg.payload()) => tr!(const "Such an order is ignored."),
        (1, true) => OBEY,
        (1, false) => CONFLICT,
        (_, true) => tr!(const "Each round adds a signature."),
        (_, false) => tr!(const "This order is valid too."),
    }
}
