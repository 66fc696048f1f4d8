//! The texts for the workbench's messages: their labels in the picture, and their purposes.

use super::protocol::Msg;
use protocols::byzantine::common_coin::Payload;
use protocols::byzantine::{hotstuff, pbft, reliable_broadcast};
use protocols::consensus::gossip;

/// Returns the label of a message.
pub fn message_label(msg: &Msg) -> String {
    match msg {
        Msg::Pbft(msg) => match msg {
            pbft::Message::PrePrepare(value) => format!("propose {value}"),
            pbft::Message::Prepare(_, value) => format!("prepare {value}"),
            pbft::Message::Commit(_, value) => format!("commit {value}"),
            pbft::Message::ViewChange(..) => "change the leader".to_owned(),
            pbft::Message::NewView(_, value, _) => format!("new view: propose {value}"),
            pbft::Message::Decided(value) => format!("decided {value}"),
        },
        Msg::HotStuff(msg) => match msg {
            hotstuff::Message::NewView(view, _) => format!("start view {view}"),
            hotstuff::Message::Propose(_, value, _) => format!("propose {value}"),
            hotstuff::Message::Vote(_, _, value) => format!("vote {value}"),
            hotstuff::Message::Certified(proof) => format!("quorum for {}", proof.value),
        },
        Msg::Broadcast(msg) => broadcast(msg),
        Msg::Local(msg) => broadcast(&msg.payload),
        Msg::Coin(msg) | Msg::Rabin(msg) => match msg.payload {
            Payload::Estimate(value) => format!("estimate {value}"),
            Payload::Candidate(value) => format!("candidate {value}"),
            Payload::Confirm(Some(value)) => format!("confirm {value}"),
            Payload::Confirm(None) => "confirm neither".to_owned(),
            Payload::Share => "coin share".to_owned(),
        },
        Msg::Flood(msg) => format!("smallest {msg}"),
        Msg::Chain(chain) => format!("chain of {}", chain.length),
        Msg::Close(msg) => format!("value {msg}"),
        Msg::Data(_) => "my state".to_owned(),
        Msg::Operations(_) => "my updates".to_owned(),
        Msg::Gossip(gossip::Message::Push) => "rumour".to_owned(),
        Msg::Gossip(gossip::Message::Pull) => "any news?".to_owned(),
        Msg::Log(_) | Msg::Bank(_) | Msg::Commit(_) => msg.to_string(),
    }
}

fn broadcast(msg: &reliable_broadcast::Message) -> String {
    use reliable_broadcast::Message::{Echo, Initial, Ready};
    let (verb, value) = match *msg {
        Initial(value) => ("send", value),
        Echo(value) => ("echo", value),
        Ready(value) => ("ready for", value),
    };
    // In agreement with local coins, 2 encodes "no value".
    if value < 2 { format!("{verb} {value}") } else { format!("{verb} no value") }
}

/// Returns the purpose of a message, as the end of a sentence such as `B sends “vote 1” ...`.
pub fn message_purpose(msg: &Msg) -> &'static str {
    const PROPOSES: &str = "as the leader, and asks the others to accept that value";
    const REQUESTS_VIEW_CHANGE: &str =
        "to ask for a new leader, because the last one achieved no decision";
    let broadcast = |msg: &reliable_broadcast::Message| match msg {
        reliable_broadcast::Message::Initial(_) => "to start a broadcast",
        reliable_broadcast::Message::Echo(_) => "to tell the others what the sender told it",
        reliable_broadcast::Message::Ready(_) => "because enough processes vouch for that value",
    };
    match msg {
        Msg::Pbft(msg) => match msg {
            pbft::Message::PrePrepare(_) => PROPOSES,
            pbft::Message::Prepare(..) => "so that all can compare what the leader told them",
            pbft::Message::Commit(..) => "to claim that a quorum has prepared that value",
            pbft::Message::ViewChange(..) => REQUESTS_VIEW_CHANGE,
            pbft::Message::NewView(..) => "as the new leader",
            pbft::Message::Decided(_) => "to help a process that has fallen behind",
        },
        Msg::HotStuff(msg) => match msg {
            hotstuff::Message::NewView(..) => "to the leader of that view",
            hotstuff::Message::Propose(..) => PROPOSES,
            hotstuff::Message::Vote(..) => "only to the leader, which collects the votes",
            hotstuff::Message::Certified(_) => "with the collected votes as proof",
        },
        Msg::Broadcast(msg) => broadcast(msg),
        Msg::Local(msg) => broadcast(&msg.payload),
        Msg::Coin(msg) | Msg::Rabin(msg) => match msg.payload {
            Payload::Estimate(_) => "to announce the value that it prefers",
            Payload::Candidate(_) => "to name a value that has enough support",
            Payload::Confirm(_) => "to commit itself before the coin is known",
            Payload::Share => "so that all can compute the same random coin",
        },
        Msg::Log(_) => "to order the requests",
        Msg::Flood(_) => "to spread the smallest value that it knows",
        Msg::Chain(_) => "so that the others build on its newest block",
        Msg::Close(_) => "so that all can move closer to each other",
        Msg::Data(_) | Msg::Operations(_) => "for another replica to merge with its own",
        Msg::Gossip(_) => "to a random peer",
        Msg::Bank(_) => "to another branch of the bank",
        Msg::Commit(msg) => msg.purpose(),
    }
}
