//! The menu items and labels for Raft's membership changes and leadership transfer.

use super::config::{self, Run};
use super::store::{ObservableStore, server};
use crate::kit::parts::{menu, text};
use figure::RunTarget;
use figure::action::{Action, MenuItem};
use protocols::store::raft::{AdminAction, AdminRequest, Membership, State};
use scene::Target;
use sim::{Intervention, NodeNames};

/// Returns the requests that the current leader can be sent about the server `target`. The
/// function `raft` finds Raft's state in the state of a server.
pub fn menu<S: ObservableStore>(
    run: &Run<S>,
    target: &Target,
    raft: fn(&S::State) -> Option<&State>,
) -> Option<Vec<MenuItem>> {
    let RunTarget::Process(name) = target.decode()? else { return None };
    let (names, store, world) = (config::names(run), &run.setup().machine.server, run.playhead());
    let node = menu::process_named(names, name)?;
    let leader = store.leader(&|id| server(world, id))?;
    let actions: &[AdminAction] = match raft(server(world, leader)?)?.members().of(node) {
        Membership::NonMember => &[AdminAction::AddLearner],
        Membership::Learner => &[AdminAction::Promote, AdminAction::Remove],
        Membership::Voter if node == leader => &[AdminAction::Remove],
        Membership::Voter => &[AdminAction::TransferLeadership, AdminAction::Remove],
    };
    let mut items = Vec::new();
    for &action in actions {
        let request = AdminRequest { action, server: node };
        let code = request.code();
        if AdminRequest::from_code(code) == Some(request) && store.accepts_command(leader, code) {
            let intervention = Intervention::Command { node: leader, code };
            let item =
                |label| MenuItem::in_menu(Action::Intervene(names.write(&intervention)), label);
            items.push(match action {
                AdminAction::AddLearner => item(format!("Add {node} as a learner")),
                AdminAction::Promote => item(format!("Promote {node} to voter")),
                AdminAction::Remove => item(format!("Remove {node} from the cluster")).under_more(),
                AdminAction::TransferLeadership => {
                    item(format!("Make {node} the leader")).under_more()
                }
            });
        }
    }
    Some(items)
}

/// Describes an intervention, which may be a request to a Raft server: `ask A to remove D`.
pub fn label(names: NodeNames, intervention: &Intervention) -> String {
    if let Intervention::Command { node, code } = *intervention
        && node.0 < names.servers
        && let Some(request) = AdminRequest::from_code(code)
    {
        return format!("ask {node} to {request}");
    }
    text::intervention(names, intervention)
}
