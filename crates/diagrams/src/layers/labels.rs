//! The short labels of the messages in the workbench's sequence diagram.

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
        Msg::Local(msg) => broadcast(&msg.says),
        Msg::Coin(msg) | Msg::Rabin(msg) => match msg.says {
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
        Msg::Gossip(gossip::Message::Tell) => "rumour".to_owned(),
        Msg::Gossip(gossip::Message::Ask) => "any news?".to_owned(),
        Msg::Log(_) | Msg::Bank(_) => msg.to_string(),
    }
}

fn broadcast(msg: &reliable_broadcast::Message) -> String {
    use reliable_broadcast::Message::{Echo, Initial, Ready};
    let (verb, value) = match *msg {
        Initial(value) => ("send", value),
        Echo(value) => ("echo", value),
        Ready(value) => ("ready for", value),
    };
    // In agreement by local coins, 2 stands for no value.
    if value < 2 { format!("{verb} {value}") } else { format!("{verb} no value") }
}
