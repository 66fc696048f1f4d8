//! The menu items and labels for Raft's membership changes and leadership transfer.

use super::config::{self, Run};
use super::store::{ObservableStore, server};
use diagram_kit::parts::{menu, text};
use figure::RunTarget;
use figure::action::{Action, MenuItem};
use i18n::tr;
use protocols::store::raft::{
    AdminAction, AdminNote, AdminRefusal, AdminRequest, Membership, State,
};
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
            let node = text::name(names, node);
            items.push(match action {
                AdminAction::AddLearner => item(tr!("Add {node} as a learner")),
                AdminAction::Promote => item(tr!("Promote {node} to voter")),
                AdminAction::Remove => item(tr!("Remove {node} from the cluster")).under_more(),
                AdminAction::TransferLeadership => item(tr!("Make {node} the leader")).under_more(),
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
        let [name, server] = [node, request.server].map(|id| text::name(names, id));
        return match request.action {
            AdminAction::AddLearner => tr!("ask {name} to add {server} as a learner"),
            AdminAction::Promote => tr!("ask {name} to promote {server} to voter"),
            AdminAction::Remove => tr!("ask {name} to remove {server}"),
            AdminAction::TransferLeadership => tr!("ask {name} to transfer leadership to {server}"),
        };
    }
    text::intervention(names, intervention)
}

/// Describes a step of a membership change or a leadership transfer at the server `name`.
pub(super) fn describe(name: &str, note: AdminNote) -> String {
    let (request, refusal) = match note {
        AdminNote::Started(request) => (request, None),
        AdminNote::Refused(request, refusal) => (request, Some(describe_refusal(refusal))),
        AdminNote::ChangeCommitted => return tr!("{name} commits the membership change"),
        AdminNote::LeaderRemoved => return tr!("{name} steps down"),
        AdminNote::TransferAborted(target) => {
            return tr!(
                "{name} aborts the transfer to {server}",
                server = super::text::server(target.0)
            );
        }
    };
    let server = super::text::server(request.server.0);
    match (request.action, refusal) {
        (AdminAction::AddLearner, None) => tr!("{name} starts to add {server} as a learner"),
        (AdminAction::Promote, None) => tr!("{name} starts to promote {server} to voter"),
        (AdminAction::Remove, None) => tr!("{name} starts to remove {server}"),
        (AdminAction::TransferLeadership, None) => {
            tr!("{name} starts to transfer leadership to {server}")
        }
        (AdminAction::AddLearner, Some(reason)) => {
            tr!("{name} refuses to add {server} as a learner: {reason}")
        }
        (AdminAction::Promote, Some(reason)) => {
            tr!("{name} refuses to promote {server} to voter: {reason}")
        }
        (AdminAction::Remove, Some(reason)) => tr!("{name} refuses to remove {server}: {reason}"),
        (AdminAction::TransferLeadership, Some(reason)) => {
            tr!("{name} refuses to transfer leadership to {server}: {reason}")
        }
    }
}

fn describe_refusal(refusal: AdminRefusal) -> &'static str {
    match refusal {
        AdminRefusal::NotLeader => tr!("it is not the leader"),
        AdminRefusal::TransferInProgress => tr!("a leadership transfer is in progress"),
        AdminRefusal::AlreadyMember => tr!("that server is already a member"),
        AdminRefusal::NotLearner => tr!("that server is not a learner"),
        AdminRefusal::NotMember => tr!("that server is not a member"),
        AdminRefusal::LastVoter => tr!("that server is the last voter"),
        AdminRefusal::NotVoter => tr!("that server is not a voter"),
        AdminRefusal::AlreadyLeader => tr!("it is already the leader"),
        AdminRefusal::UncommittedChange => tr!("the previous change is not committed"),
        AdminRefusal::NoCommitInTerm => tr!("it has not committed an entry of its own term"),
        AdminRefusal::NotCaughtUp => tr!("that server has not caught up"),
    }
}

/// Returns the label of a log entry that changes the membership: `remove D`.
pub(super) fn change_label(change: AdminRequest) -> String {
    let server = super::text::server(change.server.0);
    match change.action {
        AdminAction::AddLearner => tr!("add {server} as a learner"),
        AdminAction::Promote => tr!("promote {server} to voter"),
        // A transfer of leadership has no log entry.
        AdminAction::Remove | AdminAction::TransferLeadership => tr!("remove {server}"),
    }
}
