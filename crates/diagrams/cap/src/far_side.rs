//! Keeps the last client cut off when a reader changes the number of replicas.
//!
//! With `homes=ends`, that client uses the last replica, whichever that is. The *far side* is the
//! largest minority at that end. A partition that kept its replicas would leave the client with the
//! majority, and more replicas would seem to defeat the theorem.

use super::params::Params;
use machine::NodeId;
use params::ChoiceOrServers;
use sim::{Intervention, NodeNames};
use store_kit::cluster::homes::Homes;
use store_kit::cluster::param_groups::Pace;

fn has_far_client(params: &Params) -> bool {
    params.homes == ChoiceOrServers::Choice(Homes::Ends) && params.clients.pace == Pace::Manual
}

/// Returns the start of a step that cuts off the far side, such as `pDE@`.
fn partition_code(params: &Params) -> String {
    let servers = params.servers() as u8;
    let names = NodeNames { servers, nodes: servers };
    let first = (servers / 2 + 1).min(servers - 1);
    let far_side = (first..servers).map(NodeId).collect();
    format!("{}@", names.write(&Intervention::Partition(vec![far_side])))
}

/// Returns the steps `ev`, in which each partition of the far side has followed that side.
pub fn move_partition(opened: &Params, present: &Params, ev: &str) -> String {
    if has_far_client(opened) && has_far_client(present) {
        ev.replace(&partition_code(opened), &partition_code(present))
    } else {
        ev.to_owned()
    }
}
