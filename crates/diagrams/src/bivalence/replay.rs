//! Runs that the explorer found (`models`), as links to this diagram.

use super::ENTRY;
use super::game::PROCESSES;
use super::play::{Act, Choice, write_all};
use explore::Happening;
use models::Witness;
use params::Link;

/// The link that replays a run of `model`, a name and its keys; none if it cannot happen here. This
/// diagram has three processes, of which one may have been dead from the start, and draws for itself.
pub fn replay(model: &str, run: &Witness) -> Option<String> {
    let (protocol, keys) = model.split_once(' ')?;
    let coin = keys.split(' ').find_map(|key| key.strip_prefix("coin=")).unwrap_or("zero");
    let coin = if coin == "common-early" { "early" } else { coin };
    let (mut acts, mut crashed) = (Vec::new(), "none".to_owned());
    for (_, event) in &run.events {
        match &event.what {
            Happening::Arrival(letter, None) => {
                let what = Choice::Deliver(event.node, letter.from);
                acts.push(Act { at: acts.len() as u32, what });
            }
            Happening::Absence => crashed = format!("p{}", event.node.0 + 1),
            Happening::Result => {}
            _ => return None,
        }
    }
    let (inputs, ev) = (&run.inputs, write_all(&acts));
    let link = format!(
        "{}?protocol={protocol}&coin={coin}&inputs={inputs}&crashed={crashed}&player=hand&ev={ev}",
        ENTRY.id
    );
    // Whatever the diagram has not, it says.
    let (link, _) = Link::parse(&link);
    let mut figure = (inputs.len() == usize::from(PROCESSES)).then(|| ENTRY.open(&link))?;
    while figure.work(10_000) {}
    figure.seek(figure.end());
    figure.issues().is_empty().then(|| figure.link(true).to_string())
}
