//! The CAP diagram's choice of store, the constraints between its parameters, and the conditions
//! that complete its tasks.

use super::ENTRY;
use super::params::{Conflict, Mode, Params};
use crate::kit::cluster::{ClusterConfig, ClusterDiagram, ClusterReport};
use figure::Entry;
use machine::Time;
use params::Warning;
use protocols::store::any::{Either, Store};
use protocols::store::dynamo::{self, Dynamo};
use protocols::store::raft::Raft;
use scene::number;

/// The CAP diagram. It needs no state beyond that of the shared cluster.
#[derive(Default)]
pub struct Cap;

impl ClusterDiagram for Cap {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Store;

    fn config(params: &Params) -> ClusterConfig<'_, Store> {
        ClusterConfig {
            server: store(params),
            servers: params.replicas,
            network: &params.network,
            faults: &params.faults,
            clients: &params.clients,
            // Three election timeouts: by then there is a leader, but for bad luck.
            clocks: Vec::new(),
            begin: if params.mode == Mode::Cp { params.election * 3 } else { Time::ZERO },
            length: params.length,
            seed: params.seed,
        }
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        settle(params)
    }

    fn tasks(&self, params: &Params, known: &ClusterReport<'_>) -> Vec<(&'static str, bool)> {
        let consistent = params.mode == Mode::Cp;
        let overlap = params.read_quorum + params.write_quorum > params.copies;
        let strict = !consistent && overlap && !params.sloppy;
        vec![
            ("stale", !consistent && known.has_stale_read()),
            ("refuse", consistent && known.smaller_side_refused()),
            ("survive", consistent && known.survived_leader_crash()),
            ("strict", strict && known.violates_linearizability()),
        ]
    }
}

/// Makes parameters that depend on each other fit.
fn settle(params: &mut Params) -> Vec<Warning> {
    let mut issues = Vec::new();
    let mut at_most = |key: &str, value: &mut u64, most: u64, what: &str| {
        if *value > most {
            let message =
                format!("{key}={value} is more than there are {what}: {key}={most} is shown.");
            issues.push(Warning { key: key.to_owned(), message });
            *value = most;
        }
    };
    at_most("copies", &mut params.copies, params.replicas, "replicas");
    at_most("r", &mut params.read_quorum, params.copies, "copies");
    at_most("w", &mut params.write_quorum, params.copies, "copies");
    // Heartbeats at the pace of the election timeout would be elections.
    let hint = params.election / 2;
    if params.mode == Mode::Cp && params.heartbeat > hint {
        let message = format!(
            "The heartbeat is at most half the election timeout: {} is shown.",
            number::duration(hint.as_us())
        );
        issues.push(Warning { key: "hb".to_owned(), message });
        params.heartbeat = hint;
    }
    issues
}

fn store(params: &Params) -> Store {
    match params.mode {
        Mode::Cp => Either::Left(raft(params)),
        Mode::Ap => Either::Right(dynamo(params)),
    }
}

fn raft(params: &Params) -> Raft {
    let election = params.election..=params.election * 2;
    let heartbeat = params.heartbeat;
    let mut raft = Raft::new(params.replicas as u8);
    (raft.election, raft.heartbeat, raft.pre_vote) = (election, heartbeat, params.pre_vote);
    raft
}

fn dynamo(params: &Params) -> Dynamo {
    let round_trip =
        params.network.latency * 2 + params.network.jitter.of(params.network.latency * 2);
    let suspect_after = (round_trip * 3 / 2).min(params.clients.timeout / 3).max(Time::ms(1));
    Dynamo {
        servers: params.replicas as u8,
        n: params.copies as u8,
        r: params.read_quorum as u8,
        w: params.write_quorum as u8,
        conflict: match params.conflict {
            Conflict::Siblings => dynamo::ConflictResolution::Siblings,
            Conflict::LastWriterWins => dynamo::ConflictResolution::LastWriterWins,
        },
        read_repair: params.read_repair,
        sloppy: params.sloppy,
        handoff: params.sloppy.then_some(Time::ms(100)),
        anti_entropy: (params.anti_entropy > Time::ZERO).then_some(params.anti_entropy),
        suspect_after,
        request_timeout: params.clients.timeout * 9 / 10,
        ..Dynamo::default()
    }
}
