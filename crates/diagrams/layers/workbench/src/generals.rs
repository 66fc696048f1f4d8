//! Configures the Byzantine generals, and words their messages. The *commander* A broadcasts an order
//! to the *lieutenants*, in oral (unsigned) or signed messages.

use figure::names::node::marked;
use i18n::tr;
use protocols::byzantine::dolev_strong::Chains;
use protocols::byzantine::oral_messages::{COMMANDER, Claims};
use protocols::consensus::Bit;
use protocols::consensus::rounds::RoundMessage;

/// The order of an honest commander. It differs from the default, 0.
pub const ORDER: Bit = 1;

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
