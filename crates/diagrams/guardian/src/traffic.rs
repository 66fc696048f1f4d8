//! The messages of one run that its picture shows.

use super::overview::MainRun;
use diagram_kit::cast::{Fill, Value};
use diagram_kit::network::{Role, Transit};
use figure::RunTarget;
use scene::Beat;
use sim::LossReason;
use store_kit::cluster::{ClusterReport, LoggedMessage, Purpose};

/// The largest number of messages in steady traffic that get a token.
const TOKENS_MAX: usize = 3;

/// Returns the token of a message.
pub fn token(main: &MainRun<'_>, report: &ClusterReport<'_>, id: u32) -> Value {
    let log = &report.record.messages;
    let Some(message) = log.get(id) else { return main.monitor.message_token(main.run, id) };
    let is_check = message.purpose == Purpose::Heartbeat
        && log.cause_of(message).is_some_and(|cause| cause.purpose == Purpose::Query);
    let purpose = match message.purpose {
        // A client's link is too short for words.
        Purpose::Write(value) => Purpose::Copy(value),
        _ if is_check => Purpose::Confirmation,
        other => other,
    };
    let mut token = report.token(&LoggedMessage { purpose, ..*message });
    if purpose.value().is_some_and(|value| main.is_old(value)) {
        token.fill = Fill::Hollow;
    }
    token
}

/// Returns the recent messages, and the `losses` of the episode's requests. In a script, only the
/// caption's messages have tokens.
pub fn transits(main: &MainRun<'_>, losses: &[&LoggedMessage], beat: &Beat) -> Vec<Transit> {
    let snapshot = main.monitor.snapshot();
    let mut transits = snapshot.transits(&|it, kind| {
        if snapshot.is_routine(kind, it.ends, it.sent) { Role::Routine } else { Role::Watched }
    });
    transits.retain(|it| {
        let is_key = beat.is_key(RunTarget::Message(it.id));
        (is_key || it.role == Role::Watched && !main.is_still)
            && it.ends.0 != it.ends.1
            && losses.iter().all(|loss| loss.id != it.id)
    });
    machine::sort_by_key(&mut transits, |it| it.id);
    let is_steady = !main.params.is_scripted();
    let is_held = |id| snapshot.in_flight.iter().any(|it| it.id == id && it.is_held);
    for (index, it) in transits.iter_mut().filter(|it| it.ended > snapshot.at).enumerate() {
        let has_token = (is_steady || is_held(it.id)) && index < TOKENS_MAX;
        it.role = if has_token { Role::Followed } else { Role::Routine };
    }
    let lasting = losses.iter().filter_map(|it| {
        let is_cut = it.loss == Some(LossReason::Cut);
        (!is_cut || it.purpose != Purpose::Heartbeat).then_some(Transit {
            ended: it.ended?,
            role: if is_cut { Role::Watched } else { Role::Followed },
            ..it.followed("")
        })
    });
    transits.extend(lasting);
    transits
}
