//! The interventions that name one message of one run.

use sim::{Input, Intervention, MsgId};

/// Returns the id in an intervention on a single message.
pub fn message_id(input: &mut Input) -> Option<&mut MsgId> {
    use Intervention::{Delay, Deliver, Drop};
    match &mut input.intervention {
        Drop(id) | Delay { id, .. } | Deliver(id) => Some(id),
        _ => None,
    }
}

/// Removes the interventions on single messages, because a message's id differs from run to run.
pub fn remove(inputs: &mut Vec<Input>) {
    inputs.retain_mut(|input| message_id(input).is_none());
}
