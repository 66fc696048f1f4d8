//! Describes the state of a workbench process as a list of short labels.

use super::protocol::State;
use i18n::tr;
use protocols::byzantine::{hotstuff, pbft, reliable_broadcast};
use protocols::crdt::CrdtValue;

/// Describes a state, without its decision.
pub fn describe(state: &State) -> String {
    match state {
        State::Pbft(state) => describe_pbft(state),
        State::HotStuff(state) => describe_hotstuff(state),
        State::Broadcast(state) => describe_broadcast(state),
        State::Log(state) => tr!(
            "view {view}, executed {executed}, water marks {low} and {high}",
            view = state.view,
            executed = state.executed.number,
            low = state.stable.number,
            high = state.stable.number + pbft::log::WINDOW
        ),
        State::Coin(state) => {
            let first = describe_estimate(state.round, state.estimate);
            labels(first, &[state.announced.map(|_| tr!("waits for the coin").to_owned())])
        }
        State::Cachin(state) => describe_estimate(state.round, state.value),
        State::Oral(state) => tr!("completed rounds: {number}", number = state.round() - 1),
        State::Signed(state) => tr!("valid orders: {values}", values = state.inner().accepted()),
        State::Rabin(state) => describe_estimate(state.round, state.value),
        // Each round has three steps.
        State::Local(state) => {
            tr!("round {round}, step {step}", round = state.step / 3 + 1, step = state.step % 3 + 1)
        }
        State::Flood(state) => {
            let (round, value) = (state.round(), state.inner().message.minimum);
            tr!("round {round}, smallest {value}")
        }
        State::Gossip(state) if state.informed => tr!("has the rumour").to_owned(),
        State::Gossip(_) => tr!("lacks the rumour").to_owned(),
        State::Chain(state) => tr!(
            "{count} block on {value}" | "{count} blocks on {value}" % state.chain.length,
            value = state.chain.value
        ),
        State::Close(state) => {
            tr!("{value} in round {round}", value = state.now, round = state.now.round)
        }
        State::Data(state) => describe_replica(&state.replica),
        State::Operations(state) => describe_replica(&state.replica.replica),
        State::Bank(state) => tr!(
            "paid {paid}, refused {refused}, may pay {rights} more",
            paid = state.paid,
            refused = state.refused,
            rights = state.rights
        ),
        State::Vote(state) => state.to_string(),
        State::Commit(state) => state.to_string(),
    }
}

/// Formats the data of a replica. The letters of a list look like a word, but have no language.
pub fn data(value: &CrdtValue) -> String {
    match value {
        CrdtValue::List(letters) => tr!("verbatim data" => "{letters}"),
        _ => value.to_string(),
    }
}

/// Joins a label with those of the `others` that are present.
fn labels(first: String, others: &[Option<String>]) -> String {
    others.iter().flatten().fold(first, |others, next| tr!("list" => "{others}, {next}"))
}

fn describe_estimate(round: u32, value: u8) -> String {
    tr!("round {round}, estimate {value}")
}

fn describe_pbft(state: &pbft::State) -> String {
    let others = [
        state.awaits_new_view.then(|| tr!("waits for its leader").to_owned()),
        state.accepted.map(|value| tr!("accepted {value}")),
        state.prepared.map(|(view, value)| tr!("{value} prepared in view {view}")),
    ];
    labels(tr!("view {number}", number = state.view), &others)
}

fn describe_hotstuff(state: &hotstuff::State) -> String {
    let others = [
        state
            .prepared
            .map(|it| tr!("{value} prepared in view {view}", value = it.value, view = it.view)),
        state.locked.map(|lock| tr!("locked on {value}", value = lock.value)),
    ];
    labels(tr!("view {number}", number = state.view), &others)
}

fn describe_broadcast(state: &reliable_broadcast::State) -> String {
    let first =
        state.echoed.map_or(tr!("has echoed nothing").to_owned(), |value| tr!("echoed {value}"));
    labels(first, &[state.ready.map(|value| tr!("ready for {value}"))])
}

fn describe_replica(replica: &protocols::crdt::Message) -> String {
    tr!(
        "has {data} after {count} update" | "has {data} after {count} updates" % replica.seen.sum(),
        data = data(&replica.data)
    )
}
