//! Names and descriptions of detectors, events and messages.

use super::cluster::Msg;
use super::record::{ProcessEvent, ProcessEventKind, RaftEvent, SuspicionChange};
use figure::names::node::marked;
use i18n::tr;
use machine::NodeId;
use protocols::detector::estimate::Method;
use protocols::detector::{monitor, swim};
use protocols::store::client::WireMessage;
use protocols::store::raft::{self, Role};

/// Returns the id of a node with its mark, as a message takes it.
pub fn id(node: NodeId) -> String {
    marked(node)
}

/// Returns the marked ids of two nodes.
pub fn ids((first, second): (NodeId, NodeId)) -> (String, String) {
    (id(first), id(second))
}

/// Returns the name of a detector.
pub fn method(method: Method) -> &'static str {
    match method {
        Method::Fixed => tr!("fixed timeout"),
        Method::Adaptive => tr!("adaptive timeout"),
        Method::Additive => tr!("additive back-off"),
        Method::Normal => tr!("phi, normal"),
        Method::Exponential => tr!("phi, exponential"),
        Method::Swim => tr!("SWIM"),
    }
}

/// Describes a detector's rule for suspecting a node.
pub fn rule(method: Method) -> &'static str {
    match method {
        Method::Fixed => tr!("Fixed timeout suspects a node after a fixed period of silence."),
        Method::Adaptive => {
            tr!("Adaptive timeout waits for the mean gap between heartbeats plus four deviations.")
        }
        Method::Additive => {
            tr!("Additive back-off waits one heartbeat interval longer after each mistake.")
        }
        Method::Normal => {
            tr!("Phi, normal suspects a node when its silence is unlikely under a normal fit.")
        }
        Method::Exponential => tr!(
            "Phi, exponential suspects a node when its silence is unlikely under an exponential \
             fit."
        ),
        Method::Swim => {
            tr!("SWIM probes a node directly and indirectly, and lets a suspect refute.")
        }
    }
}

/// Returns the abbreviated name of a detector.
pub fn short(method: Method) -> &'static str {
    match method {
        Method::Fixed => tr!("fixed"),
        Method::Adaptive => tr!("adaptive"),
        Method::Additive => tr!("additive"),
        Method::Normal => tr!("phi normal"),
        Method::Exponential => tr!("phi exp."),
        Method::Swim => tr!("SWIM"),
    }
}

/// Describes an event at `node`.
pub fn process_event(node: NodeId, kind: &ProcessEventKind) -> String {
    let node = id(node);
    match kind {
        ProcessEventKind::Crashed => tr!("{node} crashes"),
        ProcessEventKind::Restarted(_) => tr!("{node} restarts"),
        ProcessEventKind::Paused => tr!("{node} is paused"),
        ProcessEventKind::Resumed => tr!("{node} resumes"),
        ProcessEventKind::Noted(RaftEvent::StartedElection(term)) => {
            tr!("{node} starts an election in term {term}")
        }
        ProcessEventKind::Noted(RaftEvent::BecameLeader(term)) => tr!("{node} leads term {term}"),
        ProcessEventKind::Noted(RaftEvent::SteppedDown(_)) => tr!("{node} steps down"),
        ProcessEventKind::Held(to) => {
            tr!("messages from {name} to {to} are held", name = node, to = id(*to))
        }
        ProcessEventKind::Released(to) => {
            tr!("messages from {name} to {to} are released", name = node, to = id(*to))
        }
        ProcessEventKind::ConnectivityChanged => tr!("links changed manually").to_owned(),
    }
}

/// Describes the event in which a leader without a successor crashed or stepped down.
pub fn leader_loss(event: &ProcessEvent) -> String {
    let (node, time) = (id(event.node), scene::number::duration(event.at.as_us()));
    if event.kind == ProcessEventKind::Crashed {
        tr!("The leader {node} crashed at {time}, and no node has been elected since.")
    } else {
        tr!("The leader {node} stepped down at {time}, and no node has been elected since.")
    }
}

/// Describes a change in a detector's output.
pub fn suspicion_change(change: &SuspicionChange) -> String {
    let ((by, of), detector) = (ids(change.pair()), method(change.note.method));
    match change.note.suspects {
        true => tr!("{by} suspects {of} ({detector})"),
        false => tr!("{by} trusts {of} ({detector})"),
    }
}

/// Returns the label of a Raft server's role and term.
pub fn role(server: &raft::State) -> String {
    let term = server.term();
    match server.role() {
        Role::Leader => tr!("Leader in term {term}"),
        Role::Follower => tr!("Follower in term {term}"),
        Role::PreCandidate => tr!("Pre-vote for term {term}", term = server.ballot_term()),
        Role::Candidate => tr!("Candidate in term {term}"),
    }
}

/// Returns the label of a message.
pub fn message(msg: &Msg) -> String {
    let label = match msg {
        Msg::Detector(monitor::Msg::Alive(_)) => tr!("Heartbeat"),
        Msg::Detector(monitor::Msg::Probe) => tr!("Request for a heartbeat"),
        Msg::Detector(monitor::Msg::Suspects(_)) => tr!("List of suspects"),
        Msg::Detector(monitor::Msg::Swim(msg)) => {
            let node = id(msg.target);
            return match msg.kind {
                swim::Kind::Ping => tr!("SWIM: is {node} up?"),
                swim::Kind::PingReq => tr!("SWIM: please probe {node} for me"),
                swim::Kind::Ack => tr!("SWIM: {node} is up"),
            };
        }
        Msg::Raft(WireMessage::Peer(msg)) => return raft_message(msg),
        Msg::Raft(_) => tr!("Raft's message"),
    };
    label.to_owned()
}

fn raft_message(msg: &raft::Message) -> String {
    use raft::Message;
    match msg {
        Message::RequestVote(ballot) => tr!("Raft: vote request, term {term}", term = ballot.term),
        Message::Vote { term, granted: true } => tr!("Raft: vote granted, term {term}"),
        Message::Vote { term, granted: false } => tr!("Raft: vote refused, term {term}"),
        Message::RequestPreVote(ballot) => {
            tr!("Raft: pre-vote request, term {term}", term = ballot.term)
        }
        Message::PreVote { term, granted: true } => tr!("Raft: pre-vote granted, term {term}"),
        Message::PreVote { term, granted: false } => tr!("Raft: pre-vote refused, term {term}"),
        Message::Append(append) => tr!("Raft: append request, term {term}", term = append.term),
        Message::Appended { term, .. } => tr!("Raft: append accepted, term {term}"),
        Message::Rejected { term, .. } => tr!("Raft: append rejected, term {term}"),
        _ => tr!("Raft's message").to_owned(),
    }
}
