//! Reads the interventions of a link, and builds the warnings about them.
//!
//! An *intervention* is an input that the reader adds to a run, such as a crash. A link encodes all
//! of them in its `ev` parameter.

use crate::diagram::Diagram;
use crate::entry::Clock;
use crate::run::{InputOf, Notation};
use i18n::{tr, translate};
use machine::Time;
use params::Warning;

const INTERVENTIONS_KEY: &str = "ev";

/// Returns the interventions in `encoded` that are possible with these parameters, and adds a
/// warning for each of the others.
pub fn valid_inputs<D: Diagram>(
    params: &D::Params,
    encoded: &str,
    warnings: &mut Vec<Warning>,
) -> Vec<InputOf<D::Run>> {
    let notation = D::notation(params);
    let (mut inputs, errors) = notation.read_all(encoded);
    warnings.extend(errors.into_iter().map(|error| warning(tr!("{error}: left out."))));
    inputs.retain(|input| match D::check_intervention(params, input) {
        Ok(()) => true,
        Err(reason) => {
            let removal = tr!("{error}: left out.", error = notation.write(input));
            warnings.push(warning(crate::sentences(&removal, &reason)));
            false
        }
    });
    inputs
}

/// Returns the warning that a change of settings has removed `count` interventions, if it has.
pub fn removal_warning(count: usize) -> Option<Warning> {
    (count > 0).then(|| {
        warning(tr!("One intervention does not fit the new settings, and was removed."
            | "{count} interventions do not fit the new settings, and were removed." % count))
    })
}

/// Formats a time for a reader, such as `2.5 s` or `delivery 12`.
pub fn describe_time(clock: Clock, at: Time) -> String {
    match clock {
        // A diagram with discrete steps stores step n as the time n seconds.
        Clock::Steps(name) => {
            let (step, number) = (translate(name), at.as_us() / Time::s(1).as_us());
            tr!("numbered step" => "{step} {number}")
        }
        Clock::Time => format!("{at} s"),
    }
}

/// Creates a warning about interventions.
pub fn warning(message: String) -> Warning {
    unmarked(Warning::adjustment(INTERVENTIONS_KEY, message))
}

/// Removes the marks of ids from a warning. The ids get no names, because a warning quotes a link.
pub fn unmarked(mut warning: Warning) -> Warning {
    scene::id_marks::unmark(&mut warning.message);
    warning
}
