//! The claim that observers can, or cannot, tell a block's two runs apart.

use figure::Figure;
use figure::knowledge::{Difference, Observation};
use machine::{NodeId, Time};

/// Checks that up to `until` no observer can tell the runs apart if `is_same`, and otherwise that
/// each of them can.
///
/// # Errors
/// Fails if the claim is false, or if it is true only because there is nothing to compare.
pub fn check(
    [first, second]: [&mut Figure; 2],
    observers: &str,
    until: Time,
    is_same: bool,
) -> Result<(), String> {
    // A claim about the whole of the shorter run lets the longer run deliver the same inputs later.
    let is_whole = is_same && until == first.end().min(second.end());
    let limit = (!is_whole).then_some(until);
    for node in observers.split(',').map(str::trim) {
        let seen = first.observe(second, node, limit).map_err(|it| it.to_string())?;
        match &seen.difference {
            Some(difference) if is_same => return Err(describe(node, &seen, difference)),
            None if !is_same => {
                return Err(format!("{node} cannot tell the runs apart up to {until} s"));
            }
            None if seen.is_empty() => {
                return Err(format!("{node} has received nothing in either run up to {until} s"));
            }
            _ => {}
        }
    }
    if is_same && are_identical(first, second, until) {
        return Err(format!("the two runs are identical up to {until} s"));
    }
    Ok(())
}

fn describe(node: &str, seen: &Observation, Difference { index, at }: &Difference) -> String {
    let [first, second] = seen.records.each_ref().map(|record| match record.inputs.get(*index) {
        Some(input) => format!("\"{}\" at {} s", input.text, input.at),
        None => "nothing more".to_owned(),
    });
    format!(
        "{node} can tell the runs apart at {at} s: it has {first} in the first run, and {second} \
         in the second"
    )
}

/// Returns true if the runs have the same events, and all nodes have the same inputs. The events
/// alone would miss the initial state of a silent node.
fn are_identical(first: &mut Figure, second: &mut Figure, until: Time) -> bool {
    let trace = |figure: &mut Figure| {
        let mut events = Vec::new();
        figure.seek(until);
        figure.trace(&mut |event| {
            // Texts and ids are left out, because a later request can change the numbers in them.
            if event.at <= until {
                events.push((event.at, event.kind, event.process.clone()));
            }
        });
        events
    };
    let are_events_equal = trace(first) == trace(second);
    let observe = |index| first.observe(second, &NodeId(index).to_string(), Some(until)).ok();
    are_events_equal && (0..u8::MAX).map_while(observe).all(|seen| seen.difference.is_none())
}
