//! Explains why a run violates a goal, and which step of an impossibility proof it has followed.

mod stalled;

pub use stalled::stall;

use crate::execution::Execution;
use crate::nodes::node_name;
use crate::protocol::Protocol;
use crate::recording::Recording;
use crate::script::ScriptError;
use crate::step::Origin;
use crate::world::{Request, Violation, World};
use challenges::{SystemModel, Theorem};
use i18n::tr;

/// The words about a whole run.
#[derive(Default)]
pub struct Explanation {
    pub cause: String,
    /// The line that is responsible, or 0.
    pub line: u32,
    /// The step of the impossibility proof that the run has followed.
    pub proof: Option<&'static str>,
    /// The messages and timers that the cause names.
    pub decisive: Vec<Origin>,
}

/// Describes the end of a run that has broken nothing.
pub fn played(run: &Execution) -> Explanation {
    let count = run.world.pending.len();
    let state = match run.world.proposer() {
        Some(node) => tr!("Node {node} needs its proposal next.", node = node_name(node)),
        None if count == 0 => tr!("No message is in flight and no timer is running.").to_owned(),
        None => tr!("{count} message or timer is pending."
            | "{count} messages or timers are pending." % count),
    };
    let cause = format!("{} {state}", tr!("This run has violated no goal so far."));
    Explanation { cause, ..Explanation::default() }
}

/// Explains the violation in which a run ends.
pub fn violation(
    protocol: &mut Protocol,
    recording: &Recording,
    violation: &Violation,
) -> Explanation {
    let line = match *violation {
        // No single line makes a node wait forever, so its latest line is shown.
        Violation::Stuck { node, .. } => recording.last_lines[usize::from(node)].unwrap_or(1),
        Violation::Error(ScriptError { line, .. })
        | Violation::Unwritten { line, .. }
        | Violation::NotLinearizable { line, .. }
        | Violation::Diverged { line, .. }
        | Violation::Repeated { line, .. }
        | Violation::Missing { line, .. }
        | Violation::Overwritten { line, .. }
        | Violation::Disagreement { line, .. }
        | Violation::Unproposed { line, .. } => line,
    };
    let (cause, proof) =
        (cause(&recording.run.world, violation), proof_step(protocol.model, violation));
    Explanation { cause, line, proof, decisive: Vec::new() }
}

/// Describes a request with its value: `write x = 1`.
pub fn request_text(request: &Request) -> String {
    match (request.is_write, request.is_answered) {
        (true, _) => tr!("write x = {value}", value = request.value),
        (false, true) => tr!("read x = {value}", value = request.value),
        (false, false) => tr!("read x").to_owned(),
    }
}

/// Describes a request without its register, where space is short: `write 1`.
pub fn short_request_text(request: &Request) -> String {
    match (request.is_write, request.is_answered) {
        (true, _) => tr!("write {value}", value = request.value),
        (false, true) => tr!("read {value}", value = request.value),
        (false, false) => request_text(request),
    }
}

/// Explains the violation in which a run ends.
fn cause(world: &World, violation: &Violation) -> String {
    let answer = |read: usize, line: u32| {
        let Request { node, value, .. } = world.requests[read];
        tr!("Line {line} answers the read at {node} with x = {value}.", node = node_name(node))
    };
    match *violation {
        Violation::Error(ref error) => {
            tr!("Line {line}: {message}", line = error.line, message = error.message)
        }
        Violation::Unwritten { read, value, line } => tr!(
            "Line {line} answers the read at {node} with x = {value}, which no client has written.",
            node = node_name(world.requests[read].node)
        ),
        Violation::Repeated { read, value, line } => tr!(
            "Line {line} answers the read at {node} with a set that lists {value} twice.",
            node = node_name(world.requests[read].node)
        ),
        Violation::Missing { read, write, line } => tr!(
            "Line {line} answers the read at {node} with a set that lacks {value}.",
            node = node_name(world.requests[read].node),
            value = world.requests[write].value
        ),
        Violation::NotLinearizable { read, line } => {
            format!("{} {}", answer(read, line), contradiction(&world.requests, read))
        }
        Violation::Diverged { read, other, line } => {
            let [read, other] = [read, other].map(|index| world.requests[index]);
            tr!(
                "Line {line} answers the read at {node} with x = {value}, but {other} has \
                 answered x = {other_value}. The network has settled, so the replicas should \
                 agree.",
                node = node_name(read.node),
                value = read.value,
                other = node_name(other.node),
                other_value = other.value
            )
        }
        Violation::Overwritten { read, line } => {
            let reason =
                tr!("The replicas agree, but on a value that is not the last write of any client.");
            format!("{} {reason}", answer(read, line))
        }
        // Decisions are 0 or 1, so the other node has decided `1 - value`.
        Violation::Disagreement { node, value, other, line } => tr!(
            "Line {line} makes {node} decide {value}, but {other} has already decided \
             {other_value}.",
            node = node_name(node),
            other = node_name(other),
            other_value = 1 - value
        ),
        Violation::Unproposed { node, value, line } => {
            tr!(
                "Line {line} makes {node} decide {value}, which no node has proposed.",
                node = node_name(node)
            )
        }
        Violation::Stuck { node, cycle } => stuck(world, node, cycle),
    }
}

/// Explains a run in which a node waits forever, and whose last `cycle` steps repeat.
fn stuck(world: &World, node: u8, cycle: usize) -> String {
    let request = world.open_request(node).map(|index| &world.requests[index]);
    let (node, last) = (node_name(node), usize::from(world.next.step));
    let failure = match request {
        Some(Request { is_write: true, value, .. }) => {
            tr!("{node} never answers the write x = {value}.")
        }
        Some(_) => tr!("{node} never answers the read x."),
        None => tr!("{node} never decides."),
    };
    let reason = match cycle {
        0 => tr!("No message is in flight and no timer is running.").to_owned(),
        1 => tr!("Step {last} changes nothing, and can repeat forever."),
        _ => tr!(
            "Steps {first} to {last} lead back to the same state, and can repeat forever although \
             no message is held back for good.",
            first = last + 1 - cycle
        ),
    };
    format!("{failure} {reason}")
}

/// Names an earlier request that shows the value of a read to be out of date.
fn contradiction(requests: &[Request], read: usize) -> String {
    let write_of =
        |value| requests.iter().position(|request| request.is_write && request.value == value);
    let precedes = |earlier: usize, later: usize| requests[later].began_after(earlier);
    let value = requests[read].value;
    // The initial value has no write, and every other value is newer.
    let source = write_of(value);
    let is_newer = |index: &usize| {
        let other_value = requests[*index].value;
        let overwrites = |source| precedes(source, *index);
        precedes(*index, read) && other_value != value && source.is_none_or(overwrites)
    };
    match (0..read).rfind(is_newer).map(|index| &requests[index]) {
        Some(&Request { is_write: true, value, node, .. }) => tr!(
            "That value is stale, because the write x = {value} at {node} had finished before \
             this read began.",
            node = node_name(node)
        ),
        Some(&Request { value, node, .. }) => tr!(
            "That value is stale, because the read x = {value} at {node} had finished before this \
             read began.",
            node = node_name(node)
        ),
        None => tr!("No single order of the writes explains this read and the earlier reads.")
            .to_owned(),
    }
}

/// Relates a lost run to the proof of the challenge's theorem, if it has one.
fn proof_step(model: SystemModel, violation: &Violation) -> Option<&'static str> {
    Some(match (model.theorem()?, violation) {
        (_, Violation::Error(_)) => return None,
        (Theorem::Cap, Violation::Stuck { .. }) => {
            tr!("This is the first step of the proof of CAP. A node cannot know whether a \
                 partition will ever heal, so an available store must answer without the other \
                 side.")
        }
        (Theorem::Cap, _) => {
            tr!("This is the last step of the proof of CAP. A node that answers without hearing \
                 from the others cannot tell whether they have accepted a write, so its answer \
                 can be wrong.")
        }
        (Theorem::Flp, Violation::Unproposed { .. }) => {
            tr!("The proof of FLP first excludes protocols that ignore their inputs. Because the \
                 decision must depend on the inputs, some inputs allow both decisions.")
        }
        (Theorem::Flp, Violation::Stuck { cycle: 0, .. }) => {
            tr!("This is the first step of the proof of FLP. A protocol must decide without any \
                 one node, because that node may have crashed. This protocol waits instead. One \
                 that does not wait lets the order of messages pick the value, which the proof \
                 then exploits.")
        }
        (Theorem::Flp, Violation::Stuck { .. }) => {
            tr!("This is the last step of the proof of FLP. The adversary delivers every message, \
                 but always at a moment when it settles nothing.")
        }
        (Theorem::Flp, _) => {
            tr!("This is the central step of the proof of FLP. A node cannot tell a slow node \
                 from a crashed one. If it decides without that node, the order of messages picks \
                 the value, and two nodes can see different orders.")
        }
    })
}
