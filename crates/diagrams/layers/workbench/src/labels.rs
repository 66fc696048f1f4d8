//! The texts for the workbench's messages: their labels in the picture, their descriptions and
//! their purposes.

use super::protocol::Msg;
use super::subjects::generals::{oral_label, oral_purpose, signed_label, signed_purpose};
use figure::names::node::marked;
use i18n::tr;
use protocols::byzantine::common_coin::{self, Payload};
use protocols::byzantine::pbft::log;
use protocols::byzantine::reliable_broadcast::Message::{Echo, Initial, Ready};
use protocols::byzantine::{cachin, hotstuff, pbft, reliable_broadcast};
use protocols::consensus::{bit_symbol, gossip};
use protocols::crdt::escrow;

/// Returns the label of a message.
pub fn message_label(msg: &Msg) -> String {
    match msg {
        Msg::Pbft(msg) => match msg {
            pbft::Message::PrePrepare(value) => tr!("propose {value}"),
            pbft::Message::Prepare(_, value) => tr!("prepare {value}"),
            pbft::Message::Commit(_, value) => tr!("commit {value}"),
            pbft::Message::ViewChange(..) => tr!("change the leader").to_owned(),
            pbft::Message::NewView(_, value, _) => tr!("new view: propose {value}"),
            pbft::Message::Decided(value) => tr!("decided {value}"),
        },
        Msg::HotStuff(msg) => match msg {
            hotstuff::Message::NewView(view, _) => tr!("start view {view}"),
            hotstuff::Message::Propose(_, value, _) => tr!("propose {value}"),
            hotstuff::Message::Vote(_, _, value) => tr!("vote {value}"),
            hotstuff::Message::Certified(proof) => tr!("quorum for {value}", value = proof.value),
        },
        Msg::Broadcast(msg) => broadcast_label(*msg),
        Msg::Local(msg) => broadcast_label(msg.payload),
        Msg::Coin(msg) | Msg::Rabin(msg) => match msg.payload {
            Payload::Estimate(value) => tr!("estimate {value}"),
            Payload::Candidate(value) => tr!("candidate {value}"),
            Payload::Confirm(Some(value)) => tr!("confirm {value}"),
            Payload::Confirm(None) => tr!("confirm neither").to_owned(),
            Payload::Share => tr!("coin share").to_owned(),
        },
        Msg::Flood(value) => tr!("smallest {value}"),
        Msg::Chain(chain) => tr!("chain of {length}", length = chain.length),
        Msg::Close(value) => tr!("value {value}"),
        Msg::Data(_) => tr!("my state").to_owned(),
        Msg::Operations(_) => tr!("my updates").to_owned(),
        Msg::Gossip(gossip::Message::Push) => tr!("rumour").to_owned(),
        Msg::Gossip(gossip::Message::Pull) => tr!("any news?").to_owned(),
        Msg::Log(msg) => log_label(msg),
        Msg::Oral(msg) => oral_label(msg),
        Msg::Signed(msg) => signed_label(msg.payload()),
        Msg::Cachin(msg) => match msg.payload {
            cachin::Payload::Input(value) => tr!("input {value}"),
            cachin::Payload::PreVote(value) => tr!("pre-vote {value}"),
            cachin::Payload::MainVote(Some(value)) => tr!("main vote {value}"),
            cachin::Payload::MainVote(None) => tr!("abstain").to_owned(),
            cachin::Payload::Share => tr!("coin share").to_owned(),
        },
        Msg::Bank(escrow::Message::Paid(total)) => tr!("paid {total}"),
        Msg::Bank(escrow::Message::Request(_)) => tr!("one more?").to_owned(),
        Msg::Bank(escrow::Message::Answer(_, true)) => tr!("granted").to_owned(),
        Msg::Bank(escrow::Message::Answer(_, false)) => tr!("none left").to_owned(),
        Msg::Vote(value) => tr!("vote {value}"),
        Msg::Commit(msg) => msg.label().to_owned(),
    }
}

fn log_label(msg: &log::Message) -> String {
    match msg {
        log::Message::Order(phase, log::Entry { number, value, .. }) => match phase {
            log::Phase::PrePrepare => tr!("pre-prepare {value} as #{number}"),
            log::Phase::Prepare => tr!("prepare {value} as #{number}"),
            log::Phase::Commit => tr!("commit {value} as #{number}"),
        },
        log::Message::Checkpoint(it) => tr!("checkpoint #{number}", number = it.number),
        log::Message::Stable(it) => tr!("stable checkpoint #{number}", number = it.number),
        log::Message::ViewChange(log::ViewChange { view, stable, .. }) => {
            tr!("view {view} from checkpoint #{number}", number = stable.number)
        }
        log::Message::NewView(view, _) => tr!("new view {view}"),
    }
}

fn broadcast_label(msg: reliable_broadcast::Message) -> String {
    match msg {
        // In agreement with local coins, 2 encodes "no value".
        Initial(2..) => tr!("send no value").to_owned(),
        Echo(2..) => tr!("echo no value").to_owned(),
        Ready(2..) => tr!("ready for no value").to_owned(),
        Initial(value) => tr!("send {value}"),
        Echo(value) => tr!("echo {value}"),
        Ready(value) => tr!("ready for {value}"),
    }
}

/// Describes the content of a message.
pub fn describe_message(msg: &Msg) -> String {
    match msg {
        Msg::Pbft(msg) => describe_pbft(msg),
        Msg::HotStuff(msg) => describe_hotstuff(msg),
        Msg::Broadcast(msg) => describe_broadcast(*msg),
        Msg::Local(msg) => {
            // `msg.step` counts from 0 across all rounds, and each round has three steps.
            let (round, step) = (msg.step / 3 + 1, msg.step % 3 + 1);
            let (name, content) = (marked(msg.origin), describe_broadcast(msg.payload));
            tr!("for {name}'s broadcast in step {step} of round {round}: {content}")
        }
        Msg::Flood(value) => tr!("smallest known value: {value}"),
        Msg::Chain(chain) => tr!(
            "a chain of {count} block, which holds {value}"
                | "a chain of {count} blocks whose first block holds {value}" % chain.length,
            value = chain.value
        ),
        Msg::Close(value) => tr!("value in round {round}: {value}", round = value.round),
        Msg::Operations(log) => {
            tr!("a log of {count} operation"
                | "a log of {count} operations" % log.operation_count())
        }
        Msg::Data(state) => tr!("full state: {data}", data = super::states::data(&state.data)),
        Msg::Gossip(gossip::Message::Push) => tr!("the rumour").to_owned(),
        Msg::Gossip(gossip::Message::Pull) => tr!("a request for updates").to_owned(),
        Msg::Coin(common_coin::Message { round, payload })
        | Msg::Rabin(common_coin::Message { round, payload }) => match payload {
            Payload::Estimate(value) => tr!("estimate {value} in round {round}"),
            Payload::Candidate(value) => tr!("candidate {value} in round {round}"),
            Payload::Confirm(Some(value)) => tr!("confirmation of {value} in round {round}"),
            Payload::Confirm(None) => tr!("confirmation of no single value in round {round}"),
            Payload::Share => tr!("a share of the coin of round {round}"),
        },
        Msg::Cachin(cachin::Message { round, .. }) => {
            tr!("{contents}, round {round}", contents = message_label(msg))
        }
        Msg::Oral(_)
        | Msg::Signed(_)
        | Msg::Log(_)
        | Msg::Bank(_)
        | Msg::Commit(_)
        | Msg::Vote(_) => message_label(msg),
    }
}

fn describe_broadcast(msg: reliable_broadcast::Message) -> String {
    let (Initial(value) | Echo(value) | Ready(value)) = msg;
    let value = bit_symbol(Some(value).filter(|value| *value < 2));
    match msg {
        Initial(_) => tr!("initial value {value}"),
        Echo(_) => tr!("echo of {value}"),
        Ready(_) => tr!("ready to deliver {value}"),
    }
}

fn describe_pbft(msg: &pbft::Message) -> String {
    use pbft::Message;
    match msg {
        Message::PrePrepare(value) => tr!("pre-prepare: the leader proposes {value}"),
        Message::Prepare(view, value) => tr!("prepare: the sender accepts {value} in view {view}"),
        Message::Commit(view, value) => tr!("commit: a quorum has accepted {value} in view {view}"),
        Message::ViewChange(view, None) => {
            tr!("view change to view {view}, with no prepared value")
        }
        Message::ViewChange(view, Some((earlier, value))) => {
            tr!("view change to view {view}, with {value} prepared in view {earlier}")
        }
        Message::NewView(view, value, changes) => {
            tr!("new view {view}, requested by {count} replica, proposes {value}"
                | "new view {view}, requested by {count} replicas, proposes {value}"
                    % changes.len())
        }
        Message::Decided(value) => tr!("the sender has decided {value}"),
    }
}

fn describe_hotstuff(msg: &hotstuff::Message) -> String {
    use hotstuff::{Certificate, Message, Phase};
    match msg {
        Message::NewView(view, None) => tr!("request for view {view}, with nothing prepared"),
        Message::NewView(view, Some(Certificate { value, .. })) => {
            tr!("request for view {view}, with {value} prepared")
        }
        Message::Propose(view, value, _) => tr!("the leader of view {view} proposes {value}"),
        Message::Vote(view, phase, value) => {
            tr!("vote for {value} in phase {phase} of 3 in view {view}", phase = *phase as u8 + 1)
        }
        Message::Certified(Certificate { view, phase, value }) => match phase {
            Phase::Prepare => {
                tr!("a certificate: a quorum voted for {value} in view {view}; vote again")
            }
            Phase::PreCommit => tr!(
                "a certificate: a quorum voted for {value} in view {view}; lock the value and vote \
                 once more"
            ),
            Phase::Commit => {
                tr!(
                    "a certificate: a quorum voted for {value} in view {view}; the value is decided"
                )
            }
        },
    }
}

fn cachin_purpose(payload: cachin::Payload) -> &'static str {
    match payload {
        cachin::Payload::Input(_) => {
            tr!(const "Each process adopts the majority of the first inputs.")
        }
        cachin::Payload::PreVote(_) => tr!(const "A pre-vote announces a value for this round."),
        cachin::Payload::MainVote(Some(_)) => {
            tr!(const "A main vote claims a quorum of equal pre-votes.")
        }
        cachin::Payload::MainVote(None) => {
            tr!(const "An abstention claims that both values are justified.")
        }
        cachin::Payload::Share => tr!(const "The shares let all compute the same random coin."),
    }
}

/// Returns the message key of a sentence on the purpose of this kind of message. The sentence gives
/// no reason why the message was sent, because a Byzantine sender needs none.
pub fn message_purpose(msg: &Msg) -> &'static str {
    const PROPOSES: &str = tr!(const "The leader asks the others to accept a value.");
    let broadcast = |msg: &reliable_broadcast::Message| match msg {
        Initial(_) => tr!(const "This message starts a broadcast."),
        Echo(_) => tr!(const "An echo tells the others which value a process has received."),
        Ready(_) => tr!(const "This message claims that enough processes vouch for the value."),
    };
    match msg {
        Msg::Pbft(msg) => match msg {
            pbft::Message::PrePrepare(_) => PROPOSES,
            pbft::Message::Prepare(..) => {
                tr!(const "These messages let all compare what the leader told them.")
            }
            pbft::Message::Commit(..) => {
                tr!(const "This message claims that a quorum has prepared the value.")
            }
            pbft::Message::ViewChange(..) => tr!(const "This message asks for a new view."),
            pbft::Message::NewView(..) => tr!(const "The new leader begins its view."),
            pbft::Message::Decided(_) => {
                tr!(const "This message helps a process that has fallen behind.")
            }
        },
        Msg::HotStuff(msg) => match msg {
            hotstuff::Message::NewView(..) => tr!(const "It goes to the leader of that view."),
            hotstuff::Message::Propose(..) => PROPOSES,
            hotstuff::Message::Vote(..) => {
                tr!(const "Votes go only to a leader, which collects them.")
            }
            hotstuff::Message::Certified(_) => tr!(const "The collected votes are the proof."),
        },
        Msg::Broadcast(msg) => broadcast(msg),
        Msg::Local(msg) => broadcast(&msg.payload),
        Msg::Coin(msg) | Msg::Rabin(msg) => match msg.payload {
            Payload::Estimate(_) => tr!(const "An estimate announces a preferred value."),
            Payload::Candidate(_) => {
                tr!(const "A candidate is meant to be a value with enough support.")
            }
            Payload::Confirm(_) => {
                tr!(const "A confirmation binds a process before the coin is known.")
            }
            Payload::Share => tr!(const "The shares let all compute the same random coin."),
        },
        Msg::Cachin(msg) => cachin_purpose(msg.payload),
        Msg::Oral(msg) => oral_purpose(msg),
        Msg::Signed(msg) => signed_purpose(msg),
        Msg::Log(_) => tr!(const "Such messages put the requests in order."),
        Msg::Flood(_) => tr!(const "Each process spreads the smallest value that it knows."),
        Msg::Chain(_) => tr!(const "Honest miners build on the longest chain that they know."),
        Msg::Close(_) => tr!(const "The processes exchange values to move closer to each other."),
        Msg::Data(_) | Msg::Operations(_) => {
            tr!(const "The receiver merges that data with its own.")
        }
        Msg::Vote(_) => tr!(const "A decision needs equal votes from all processes but one."),
        Msg::Gossip(_) => tr!(const "Gossip goes to a random peer."),
        // Two-phase commit has its own narration, which needs no purposes.
        Msg::Commit(_) => "",
        Msg::Bank(_) => tr!(const "It goes to another branch of the bank."),
    }
}
