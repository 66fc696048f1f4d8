//! The invariants of an atomic register, as functions that check all servers together. A *copy* is
//! a value with its version.
//!
//! The disk of a server that is down is not visible, so such a server is assumed to satisfy them.

use super::{Abd, State};
use machine::{NodeId, NodeSet};

/// An invariant over the states of all servers. `None` represents a server that is down.
pub type Invariant = crate::invariant::Invariant<fn(&Abd, &[Option<&State>]) -> Option<String>>;

/// Each version has exactly one value.
pub const ONE_VALUE: Invariant =
    Invariant { id: "one-value", name: "One value a version", check: one_value };

/// The value of every completed operation, or a newer one, is stored at a write quorum. No later
/// read can miss it.
pub const ANSWERS_ARE_STORED: Invariant =
    Invariant { id: "answers-are-stored", name: "Answers are stored", check: answers_are_stored };

/// No server stores or returns a value that a Byzantine server forged.
pub const NOTHING_FORGED: Invariant =
    Invariant { id: "nothing-forged", name: "Nothing forged", check: nothing_forged };

/// All three invariants.
pub const ALL: [&Invariant; 3] = [&ONE_VALUE, &ANSWERS_ARE_STORED, &NOTHING_FORGED];

/// Checks [`ONE_VALUE`]. Returns an explanation if two servers hold different values for one
/// version.
pub fn one_value(_: &Abd, servers: &[Option<&State>]) -> Option<String> {
    let all =
        (0..).map(NodeId).zip(servers).filter_map(|(server, state)| Some((server, (*state)?)));
    let copies = all.flat_map(|(server, state)| {
        state.keys().map(move |key| (server, key, state.versioned_value(key)))
    });
    let mut copies: Vec<_> = copies.collect();
    machine::sort_by_key(&mut copies, |(server, key, copy)| (*key, *copy, *server));
    copies.windows(2).find_map(|pair| {
        let [(server, key, copy), (other_server, other_key, other)] = pair else { return None };
        let differ = key == other_key && copy.version == other.version && copy.value != other.value;
        differ.then(|| format!("{server} holds k{key} {copy}, {other_server} holds {other}"))
    })
}

/// Checks [`ANSWERS_ARE_STORED`]. Returns an explanation if no write quorum holds the version of a
/// completed operation or a newer one.
pub fn answers_are_stored(abd: &Abd, servers: &[Option<&State>]) -> Option<String> {
    let sessions = servers.iter().flatten().flat_map(|state| &state.disk.sessions);
    let answered = sessions.filter(|session| session.outcome.is_some());
    answered.filter_map(|session| Some((session, session.copy?))).find_map(|(session, copy)| {
        let holds = |state: &Option<&State>| {
            state.is_none_or(|state| state.versioned_value(session.key).version >= copy.version)
        };
        let all = (0..).map(NodeId).zip(servers);
        let holders: NodeSet =
            all.filter(|(_, state)| holds(state)).map(|(server, _)| server).collect();
        let missed = !abd.writes.is_quorum(holders);
        missed.then(|| {
            let holders: Vec<String> = holders.iter().map(|holder| holder.to_string()).collect();
            let (op, key, holders) = (session.op, session.key, holders.join(" "));
            format!("{op} was answered with k{key} {copy}, held by no more than {holders}")
        })
    })
}

/// Checks [`NOTHING_FORGED`]. Returns an explanation if the forged value was returned or stored.
pub fn nothing_forged(_: &Abd, servers: &[Option<&State>]) -> Option<String> {
    let mut all =
        (0..).map(NodeId).zip(servers).filter_map(|(server, state)| Some((server, (*state)?)));
    all.find_map(|(server, state)| {
        let held = state.keys().map(|key| state.versioned_value(key));
        let returned = state.disk.sessions.iter().filter_map(|session| session.copy);
        let forged = held.chain(returned).find(|copy| copy.is_forged())?;
        Some(format!("{server} believes {forged}"))
    })
}
