//! Approximate agreement, in which the processes end with nearly equal values.

use crate::Workbench;
use crate::descriptor::Descriptor;
use crate::monitors::holds;
use crate::normalize::unsupported_behaviour;
use crate::protocol::{Protocol, State};
use crate::setup::{byzantine, with_byzantine};
use diagram_kit::agreement::{DecisionTerm, RoundTerm};
use figure::{Claim, Headline, Verdict, VerdictStatus, sentences};
use i18n::tr;
use layers_shared::params::{ByzantineBehaviour, Params};
use machine::NodeSet;
use protocols::byzantine::approximate::{ApproximateAgreement, EPSILON, INPUT_MAX};
use protocols::consensus::Bit;
use scene::number;

/// The claim that the final values of approximate agreement are within 1 of each other.
pub const CLOSENESS: Claim = ("close", tr!(const "all within 1 of each other"));

/// Approximate agreement.
pub static APPROXIMATE: Descriptor = Descriptor {
    proposal: |_, _| None,
    has_byzantine: true,
    processes_per_byzantine: Some(5),
    behaviour_objection: |params| match params.how {
        ByzantineBehaviour::Twice => {
            Some(tr!("This protocol has no votes, so Byzantine nodes send extreme values instead."))
        }
        _ => unsupported_behaviour(params),
    },
    // The messages go from all to all, so they use the lighter style.
    message_style: |_, vote| vote,
    verdicts: |bench| vec![bench.closeness(), bench.termination()],
    round_term: RoundTerm::Round,
    decision_term: DecisionTerm::ReachesFinalValue,
    shows_values: false,
    can_stall: true,
    violation_headline: |_, verdict| {
        let sentence =
            tr!("The final values differ by more than 1, or lie outside the honest inputs.");
        Headline::of(verdict, tr!("Values not close"), sentence.to_owned())
    },
    completion_title: tr!(const "Values within 1"),
    completion,
    ..Descriptor::new(tr!(const "Approximate agreement"), protocol)
};

fn protocol(params: &Params, _: Vec<Bit>) -> Protocol {
    Protocol::Close(with_byzantine(params, ApproximateAgreement::new(approximate_inputs(params))))
}

/// Returns the inputs of approximate agreement in hundredths, evenly spaced in ascending order.
fn approximate_inputs(params: &Params) -> Vec<u32> {
    let last = params.processes as u32 - 1;
    (0..=last).map(|node| node * INPUT_MAX / last).collect()
}

fn completion(time: &str, messages: &str, are_all_honest: bool) -> String {
    if are_all_honest {
        tr!("All running processes had finished after {time} and {messages}.")
    } else {
        tr!("All running honest processes had finished after {time} and {messages}.")
    }
}

impl Workbench<'_> {
    /// Checks that the honest outputs are close to each other and within the range of the honest
    /// inputs. All values are in hundredths.
    fn closeness(self) -> Verdict {
        let honest = NodeSet::first(self.params.processes as usize).minus(byzantine(self.params));
        let inputs = approximate_inputs(self.params);
        let inputs: Vec<u32> = honest.iter().map(|node| inputs[node.index()]).collect();
        let outputs = honest.iter().filter_map(|node| match self.run.playhead().state(node)? {
            State::Close(state) if state.is_done() => Some(state.now.value),
            _ => None,
        });
        let outputs: Vec<u32> = outputs.collect();
        let range = |values: &[u32]| (values.iter().min().copied(), values.iter().max().copied());
        let (input_min, input_max) = range(&inputs);
        let (output_min, output_max) = range(&outputs);
        let spread = output_max.zip(output_min).map_or(0, |(max, min)| max - min);
        let outside = !outputs.is_empty() && (output_min < input_min || output_max > input_max);
        let distance = number::decimal(f64::from(spread) / 100.0, 2);
        let finding = if outside {
            tr!(
                "The final values are {distance} apart, and outside the range of the honest inputs."
            )
        } else {
            tr!("The final values are {distance} apart, and within the range of the honest inputs.")
        };
        let guarantee = tr!(
            "Closeness is guaranteed if fewer than a fifth of the processes are Byzantine. (Dolev \
             et al. 1986)"
        );
        let explanation = sentences(&finding, guarantee);
        if spread > EPSILON || outside {
            Verdict::new(CLOSENESS.0, tr!("values not close"), VerdictStatus::Violated, explanation)
        } else {
            holds(CLOSENESS, explanation).waiting_unless(
                outputs.len() > 1,
                tr!("Fewer than two honest processes have finished."),
            )
        }
    }
}
