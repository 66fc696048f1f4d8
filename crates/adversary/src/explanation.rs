//! Explains why a run violates a goal, and which step of an impossibility proof it has followed.

use crate::challenge::{Challenge, node_name};
use crate::world::{Request, Violation, World};

/// Describes a request with its value: `write x = 1`.
pub fn request_text(request: &Request) -> String {
    match (request.is_write, request.is_answered) {
        (true, _) => format!("write x = {}", request.value),
        (false, true) => format!("read x = {}", request.value),
        (false, false) => "read x".to_owned(),
    }
}

/// Explains the violation in which a run ends.
pub fn cause(world: &World, violation: &Violation) -> String {
    let answer = |read: usize, line: u32| {
        let Request { node, value, .. } = world.requests[read];
        format!("Line {line} answers the read at {} with x = {value}", node_name(node))
    };
    match *violation {
        Violation::Error(ref error) => format!("Line {}: {}", error.line, error.message),
        Violation::Unwritten { read, value, line } => format!(
            "Line {line} answers the read at {} with x = {value}, which no client has written.",
            node_name(world.requests[read].node)
        ),
        Violation::NotLinearizable { read, line } => {
            format!("{}. {}", answer(read, line), contradiction(&world.requests, read))
        }
        Violation::Diverged { read, other, line } => format!(
            "{}, but {} has answered x = {}. The network has settled, so the replicas should agree.",
            answer(read, line),
            node_name(world.requests[other].node),
            world.requests[other].value
        ),
        Violation::Overwritten { read, line } => format!(
            "{}. The replicas agree, but on a value that is not the last write of any client.",
            answer(read, line)
        ),
        // Decisions are 0 or 1, so the other node has decided `1 - value`.
        Violation::Disagreement { node, value, other, line } => format!(
            "Line {line} makes {} decide {value}, but {} has already decided {}.",
            node_name(node),
            node_name(other),
            1 - value
        ),
        Violation::Unproposed { node, value, line } => {
            format!(
                "Line {line} makes {} decide {value}, which no node has proposed.",
                node_name(node)
            )
        }
        Violation::Stuck { node, cycle } => {
            let name = node_name(node);
            let last_step = usize::from(world.next.step);
            let failure = match world.open_request(node) {
                Some(index) => {
                    format!("{name} never answers the {}", request_text(&world.requests[index]))
                }
                None => format!("{name} never decides"),
            };
            match cycle {
                0 => format!("{failure}. No message is in flight and no timer is running."),
                1 => {
                    format!("{failure}. Step {last_step} changes nothing, and can repeat forever.")
                }
                _ => format!(
                    "{failure}. Steps {} to {last_step} lead back to the same state, and can \
                     repeat forever although no message is held back for good.",
                    last_step + 1 - cycle
                ),
            }
        }
    }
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
        Some(newer) => format!(
            "That value is stale, because the {} at {} had finished before this read began.",
            request_text(newer),
            node_name(newer.node)
        ),
        None => {
            "No single order of the writes explains this read and the earlier reads.".to_owned()
        }
    }
}

/// Relates a lost run to the proof of the challenge's theorem, if it has one.
pub fn proof_step(challenge: Challenge, violation: &Violation) -> Option<&'static str> {
    Some(match (challenge, violation) {
        (_, Violation::Error(_)) => return None,
        (Challenge::Cap, Violation::Stuck { .. }) => {
            "This is the first step of the proof of CAP. A node cannot know whether a partition \
             will ever heal, so an available store must answer without the other side."
        }
        (Challenge::Cap, _) => {
            "This is the last step of the proof of CAP. A node that answers without hearing from \
             the others cannot tell whether they have accepted a write, so its answer can be wrong."
        }
        (Challenge::Flp, Violation::Unproposed { .. }) => {
            "The proof of FLP first excludes protocols that ignore their inputs. Because the \
             decision must depend on the inputs, some inputs allow both decisions."
        }
        (Challenge::Flp, Violation::Stuck { cycle: 0, .. }) => {
            "This is the first step of the proof of FLP. A protocol must decide without any one \
             node, because that node may have crashed. This protocol waits instead. One that does \
             not wait lets the order of messages pick the value, which the proof then exploits."
        }
        (Challenge::Flp, Violation::Stuck { .. }) => {
            "This is the last step of the proof of FLP. The adversary delivers every message, but \
             always at a moment when it settles nothing."
        }
        (Challenge::Flp, _) => {
            "This is the central step of the proof of FLP. A node cannot tell a slow node from a \
             crashed one. If it decides without that node, the order of messages picks the value, \
             and two nodes can see different orders."
        }
        _ => return None,
    })
}
