//! Explains why a run violates a goal, and which step of an impossibility proof it has followed.

mod counterfactual;
mod decisive;
mod proof;
mod stalled;
mod turning_point;

pub use stalled::stall;

use crate::execution::Execution;
use crate::narration::rotates;
use crate::nodes::node_name;
use crate::protocol::Protocol;
use crate::recording::Recording;
use crate::script::ScriptError;
use crate::step::Origin;
use crate::step::Step;
use crate::world::{Request, Violation, World};
use challenge_format::Workload;
use decisive::Decisive;
use i18n::tr;
use turning_point::TurningPoint;

/// The words about a whole run.
pub struct Explanation {
    pub cause: String,
    /// The line that is responsible, or 0.
    pub line: u32,
    /// The step of the impossibility proof that the run has followed.
    pub proof: Option<&'static str>,
    /// The messages and timers that the cause names.
    pub decisive: Vec<Origin>,
    /// If two nodes disagree, the step after which the other value could be decided.
    pub turning_point: Option<usize>,
}

impl Explanation {
    fn new(cause: String, line: u32, proof: Option<&'static str>, last: Option<Decisive>) -> Self {
        let (cause, decisive) = match last {
            Some(Decisive { text, origins }) => (format!("{cause} {text}"), origins),
            None => (cause, Vec::new()),
        };
        Self { cause, line, proof, decisive, turning_point: None }
    }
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
    Explanation::new(cause, 0, None, None)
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
    let proof = proof::of_violation(recording, violation);
    if let Some(TurningPoint { step, cause, origins }) =
        turning_point::of_violation(protocol, recording, violation)
    {
        return Explanation { cause, line, proof, decisive: origins, turning_point: Some(step) };
    }
    let decisive = decisive::of_violation(protocol, recording, violation);
    Explanation::new(cause(recording, violation), line, proof, decisive)
}

/// Writes the values that the read of a set has returned: `[1, 2]`.
pub fn set_text(requests: &[Request], read: &Request) -> String {
    let seen = requests.iter().enumerate().filter(|(index, _)| read.seen & 1 << index != 0);
    format!("[{}]", seen.map(|(_, write)| write.value.to_string()).collect::<Vec<_>>().join(", "))
}

fn cause(recording: &Recording, violation: &Violation) -> String {
    let world = &recording.run.world;
    let answer = |read: usize, line: u32| {
        let Request { node, value, .. } = world.requests[read];
        tr!("Line {line} answers the read at {node} with x = {value}.", node = node_name(node))
    };
    match *violation {
        Violation::Error(ref error) => {
            tr!("Line {line}: {message}", line = error.line, message = error.message)
        }
        Violation::Unwritten { read, value, line } if world.model.workload == Workload::Set => tr!(
            "Line {line} answers the read at {node} with a set that contains {value}, which no \
             client has added.",
            node = node_name(world.requests[read].node)
        ),
        Violation::Unwritten { read, value, line } => tr!(
            "Line {line} answers the read at {node} with x = {value}, which no client has written.",
            node = node_name(world.requests[read].node)
        ),
        Violation::Repeated { read, value, line } => tr!(
            "Line {line} answers the read at {node} with a set that lists {value} twice.",
            node = node_name(world.requests[read].node)
        ),
        Violation::Missing { read, write, line } => missing(recording, read, write, line),
        Violation::NotLinearizable { read, line } => {
            format!("{} {}", answer(read, line), contradiction(&world.requests, read))
        }
        Violation::Diverged { read, other, line } => diverged(recording, read, other, line),
        Violation::Overwritten { read, line } => {
            let reason =
                tr!("The replicas agree, but on a value that is not the last write of any client.");
            format!("{} {reason}", answer(read, line))
        }
        // Decisions are 0 or 1, so the earlier decision is `1 - value`.
        Violation::Disagreement { node, value, other, line } if node == other => tr!(
            "Line {line} makes {node} decide {value}, although {node} has already decided \
             {other_value}. A decision is final.",
            node = node_name(node),
            other_value = 1 - value
        ),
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

fn missing(recording: &Recording, read: usize, write: usize, line: u32) -> String {
    let requests = &recording.run.world.requests;
    let failure = tr!(
        "Line {line} answers the read at {node} with {set}, which lacks {value}, although {other} \
         has acknowledged that value.",
        node = node_name(requests[read].node),
        set = set_text(requests, &requests[read]),
        value = requests[write].value,
        other = node_name(requests[write].node)
    );
    format!("{failure} {}", agreement_is_due(recording))
}

fn diverged(recording: &Recording, read: usize, other: usize, line: u32) -> String {
    let World { requests, model, .. } = &recording.run.world;
    let [read, earlier] = [read, other].map(|index| &requests[index]);
    let (node, other) = (node_name(read.node), node_name(earlier.node));
    let failure = match model.workload {
        Workload::Set => tr!(
            "Line {line} answers the read at {node} with {set}, but {other} has answered \
             {other_set}.",
            set = set_text(requests, read),
            other_set = set_text(requests, earlier)
        ),
        _ => tr!(
            "Line {line} answers the read at {node} with x = {value}, but {other} has answered \
             x = {other_value}.",
            value = read.value,
            other_value = earlier.value
        ),
    };
    format!("{failure} {}", agreement_is_due(recording))
}

/// States why the final reads must agree.
fn agreement_is_due(recording: &Recording) -> String {
    let last = recording.run.steps.iter().position(|step| *step == Step::Settle).unwrap_or(0);
    if rotates(&recording.worlds[..=last], recording.settling_cycle) {
        let first = last + 1 - recording.settling_cycle;
        return tr!("Steps {first} to {last} can repeat forever, so waiting longer does not help.");
    }
    tr!("The network has settled, so the replicas should agree.").to_owned()
}

/// Explains a run in which a node waits forever, and whose last `cycle` steps repeat.
fn stuck(world: &World, node: u8, cycle: usize) -> String {
    let request = world.open_request(node).map(|index| &world.requests[index]);
    let (node, last) = (node_name(node), usize::from(world.next.step));
    let is_set = world.model.workload == Workload::Set;
    let failure = match request {
        Some(Request { is_write: true, value, .. }) if is_set => {
            tr!("{node} never acknowledges the addition of {value}.")
        }
        Some(Request { is_write: false, .. }) if is_set => {
            tr!("{node} never answers the read of the set.")
        }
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
