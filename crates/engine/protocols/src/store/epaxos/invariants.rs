//! The two invariants of EPaxos* (Ryabinin et al., OPODIS 2025), checked across all servers.
//!
//! They imply that all servers execute conflicting commands in the same order.

use super::{CommandId, Proposal, State};
use machine::NodeId;

/// An invariant over the states of all servers. `None` represents a server that is down.
pub type Invariant = crate::invariant::Invariant<fn(&[Option<&State>]) -> Option<String>>;

/// Agreement: all servers commit the same proposal for a command id.
pub const AGREEMENT: Invariant = Invariant { id: "agreement", name: "Agreement", check: agreement };

/// Visibility: of two conflicting committed commands, at least one depends on the other.
pub const VISIBILITY: Invariant =
    Invariant { id: "visibility", name: "Visibility", check: visibility };

/// Both invariants.
pub const ALL: [&Invariant; 2] = [&AGREEMENT, &VISIBILITY];

/// Returns every committed proposal, with the server that committed it.
fn committed<'a>(
    servers: &'a [Option<&State>],
) -> impl Iterator<Item = (NodeId, CommandId, Proposal)> + 'a {
    let up = (0..).map(NodeId).zip(servers).filter_map(|(server, state)| Some((server, (*state)?)));
    up.flat_map(|(server, state)| {
        let log = state.log();
        let commands = log.keys().flat_map(|key| log.commands(key));
        commands.filter_map(move |(id, instance)| Some((server, id, instance.committed()?)))
    })
}

/// Checks [`AGREEMENT`]. Returns an explanation if two servers committed different proposals for
/// one id.
pub fn agreement(servers: &[Option<&State>]) -> Option<String> {
    let mut all: Vec<_> =
        committed(servers).map(|(server, id, proposal)| (id, proposal, server)).collect();
    machine::sort(&mut all);
    all.windows(2).find_map(|pair| {
        let [(id, proposal, server), (other_id, other, other_server)] = pair else { return None };
        let differ = id == other_id && proposal != other;
        differ.then(|| format!("{id} is {proposal} for {server} and {other} for {other_server}"))
    })
}

/// Checks [`VISIBILITY`]. Returns an explanation if neither of two conflicting commands depends on
/// the other.
pub fn visibility(servers: &[Option<&State>]) -> Option<String> {
    let mut all: Vec<(CommandId, Proposal)> =
        committed(servers).map(|(_, id, proposal)| (id, proposal)).collect();
    machine::sort(&mut all);
    all.dedup();
    all.iter().enumerate().find_map(|(index, (id, proposal))| {
        let unordered = |(other_id, other): &&(CommandId, Proposal)| {
            let commands = proposal.command.zip(other.command);
            id.key == other_id.key
                && id != other_id
                && commands.is_some_and(|(first, second)| first.conflicts(&second))
                && !proposal.deps.contains(*other_id)
                && !other.deps.contains(*id)
        };
        let (other_id, other) = all[index + 1..].iter().find(unordered)?;
        Some(format!("{id} {proposal} and {other_id} {other} do not know of each other"))
    })
}
