//! Reads a real history, and finds its anomalies.

use crate::comparison::answer;
use consistency::{Budget, Register, check_linearizability};
use database_answers::{Configuration, Question, Verdict, client_history, find_anomaly};
use machine::{NodeId, Time};
use scenario::{Operation, Reply};
use serde::Deserialize;
use serde_json::Value;

/// The id of the first client, which follows those of the three servers.
const FIRST_CLIENT: u8 = 3;

/// An `Event` of `tests/real/history.mjs`.
#[derive(Deserialize)]
struct Event {
    r#type: Kind,
    index: usize,
    process: u8,
    key: u32,
    value: Option<u32>,
    time_us: u64,
    line: usize,
    region: u8,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Kind {
    Invoke,
    Ok,
    Fail,
    Info,
}

/// Converts events to the form in which a simulated run reports its requests.
pub fn operations(events: &[Value]) -> serde_json::Result<Vec<Operation>> {
    let mut operations: Vec<Operation> = Vec::new();
    for event in events {
        let Event { r#type, index, process, key, value, time_us, line, region } =
            Event::deserialize(event)?;
        let reply = match r#type {
            Kind::Invoke => {
                operations.push(Operation {
                    client: NodeId(FIRST_CLIENT + process),
                    client_name: process.to_string(),
                    server: NodeId(region),
                    key,
                    value,
                    invoked: Time::us(time_us),
                    ended: None,
                    reply: None,
                    siblings: Vec::new(),
                    line: (line > 0).then_some(line),
                });
                continue;
            }
            Kind::Ok if operations[index].value.is_some() => Reply::Written,
            Kind::Ok => Reply::Read(value.unwrap_or(0)),
            Kind::Fail => Reply::Refused,
            Kind::Info => Reply::Unknown,
        };
        operations[index].ended = Some(Time::us(time_us));
        operations[index].reply = Some(reply);
    }
    Ok(operations)
}

/// Returns true if each request that succeeds in the `model` also succeeds in the `real` history.
pub fn succeeds_like(real: &[Operation], model: &[Operation]) -> bool {
    let succeeds = |it: &Operation| matches!(it.reply, Some(Reply::Written | Reply::Read(_)));
    real.iter().zip(model).all(|(real, model)| succeeds(real) || !succeeds(model))
}

/// Returns true if a trial has a confirmed write, and reads that succeed before and after recovery.
pub fn tests_everything(operations: &[Operation], final_line: usize) -> bool {
    let reads = || operations.iter().filter(|it| matches!(it.reply, Some(Reply::Read(_))));
    operations.iter().any(|it| it.reply == Some(Reply::Written))
        && reads().any(|it| it.line < Some(final_line))
        && reads().any(|it| it.line >= Some(final_line))
}

/// Returns all anomalies of a history, whichever questions its scenario was written for.
pub fn anomalies(operations: &[Operation], recovery_line: Option<usize>) -> Vec<Question> {
    let history = client_history(operations);
    let first_final =
        recovery_line.and_then(|line| operations.iter().find(|it| it.line >= Some(line)));
    let is_seen = |question: &Question| {
        find_anomaly(*question, &history, first_final.map(|it| it.invoked)).is_some()
    };
    Question::ANOMALIES.into_iter().filter(is_seen).collect()
}

/// Returns true if a history is not linearizable, although the answers rule out all four anomalies.
pub fn breaks_linearizability(model: &Configuration<'_>, operations: &[Operation]) -> bool {
    let is_ruled_out = |it| model.promise(it).is_some() && answer(model, it).answer == Verdict::No;
    let check = || {
        check_linearizability(Register::default(), client_history(operations), Budget::default())
    };
    Question::ANOMALIES.into_iter().all(is_ruled_out)
        && !matches!(check(), consistency::Verdict::Linearizable { .. })
}
