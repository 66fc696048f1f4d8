//! Converts a counterexample from the model checker into a link to this diagram.

use super::ENTRY;
use super::game::PROCESSES;
use super::play::{ScheduleInput, UserChoice, write_all};
use checked_models::Witness;
use model_checker::EventKind;
use params::Link;

/// Returns a link that replays `run`, or `None` if this diagram cannot show it. `model` is the
/// model's name followed by its `key=value` settings.
///
/// The diagram has exactly three processes, of which one may have crashed before its first step. It
/// tosses its own coins.
pub fn replay(model: &str, run: &Witness) -> Option<String> {
    let (protocol, keys) = model.split_once(' ')?;
    let coin = keys.split(' ').find_map(|key| key.strip_prefix("coin=")).unwrap_or("zero");
    let coin = if coin == "common-early" { "early" } else { coin };
    let (mut choices, mut crashed) = (Vec::new(), "none".to_owned());
    for (_, event) in &run.events {
        match &event.kind {
            EventKind::Arrival(message, None) => {
                let choice = UserChoice::Deliver(event.node, message.from);
                choices.push(ScheduleInput { at: choices.len() as u32, choice });
            }
            EventKind::Absence => crashed = format!("p{}", event.node.0 + 1),
            EventKind::Result => {}
            _ => return None,
        }
    }
    let (inputs, ev) = (&run.inputs, write_all(&choices));
    let link = format!(
        "{}?protocol={protocol}&coin={coin}&inputs={inputs}&crashed={crashed}&player=hand&ev={ev}",
        ENTRY.id
    );
    // The diagram warns about any setting or delivery that it does not support.
    let (link, _) = Link::parse(&link);
    let mut figure = (inputs.len() == usize::from(PROCESSES)).then(|| ENTRY.open(&link))?;
    while figure.work(10_000) {}
    figure.seek(figure.end());
    figure.warnings().is_empty().then(|| figure.link(true).to_string())
}
