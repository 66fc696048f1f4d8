//! Replays the reader's scripted read after a partition or its end.
//!
//! A fault at the playhead cannot affect a read that has already begun, so the picture would keep
//! that read's route and latency. These actions therefore change the network just before the read.

use super::diagram::{Latency, Store};
use super::params::Params;
use figure::run::Run as _;
use figure::{Action, ActionId, MenuItem};
use machine::Time;
use machine::command::Request;
use sim::{Input, Intervention};
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClusterDiagram, Run};

/// The time between the change of the network and the read.
const LEAD: Time = Time::ms(1);
/// The time for which the run continues after the read's timeout.
const MARGIN: Time = Time::ms(400);

/// Returns the action that replaces `item`'s own, if the item partitions the network after the last
/// scripted read has begun, or heals such a partition.
pub fn action(params: &Params, run: &Run<Store>, item: &MenuItem) -> Option<Action> {
    let (settings, client) = (&params.values, params.texts.sites().own_client());
    let is_own_read = |input: &&Input| match input.intervention {
        Intervention::Command { node, code } => {
            node == client && !Request::from_code(code).is_write
        }
        _ => false,
    };
    let read = run.inputs().iter().rfind(is_own_read)?.at;
    let Action::Intervene(code) = &item.action else { return None };
    if settings.clients.pace != Pace::Manual {
        return None;
    }
    let (names, start) = (Latency::config(params).names(), read.saturating_sub(LEAD));
    let mut inputs = run.inputs().to_vec();
    match item.id? {
        ActionId::Partition if run.now() > read => {
            let position = inputs.partition_point(|input| input.at <= start);
            inputs.insert(position, Input { at: start, intervention: names.read(code).ok()? });
        }
        // Only a partition that an earlier replay has added is taken back.
        ActionId::Heal => {
            inputs.retain(|input| input.at != start || !input.intervention.changes_connectivity());
        }
        _ => return None,
    }
    if inputs == run.inputs() {
        return None;
    }
    let ev = names.write_inputs(&inputs);
    let length =
        settings.length.max(read + settings.clients.timeout * settings.clients.tries + MARGIN);
    Some(Action::Set(format!("len={}ms&ev={ev}&t={start}", length.as_us().div_ceil(1_000))))
}
