//! The diagram's text alternative: the result, and a table of assumptions and processes.

use super::claim::{Assumption, Witness};
use super::params::Params;
use super::protocol::Protocol;
use super::run::Run;
use super::text;
use diagram_kit::agreement::ObservableConsensus as _;
use diagram_kit::parts::text::paragraph;
use figure::TextAlternative;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};

/// Returns a table with the claim as its caption, and a row for each assumption and process.
pub fn text_alternative(params: &Params, run: &Run) -> TextAlternative {
    let (world, record) = (run.playhead(), &run.record().record);
    let claim = Witness::of(params).claim();
    let assumption = |assumption: Assumption| {
        let status = if assumption.holds(params) { tr!("kept") } else { tr!("given up") };
        vec![
            assumption.label().to_owned(),
            assumption.short_meaning().to_owned(),
            status.to_owned(),
        ]
    };
    let process = |node: NodeId| {
        let proposal = record.proposals[node.index()].unwrap_or_default();
        let decided = record.decisions(world.now()).find(|(_, decider, _)| *decider == node);
        let state = world.state(node).map(Protocol::describe_state);
        let values = match decided {
            Some((.., value)) => tr!("proposed {proposal}, decided {value}"),
            None => tr!("proposed {proposal}, undecided"),
        };
        vec![marked(node), values, state.unwrap_or_else(|| tr!("crashed").to_owned())]
    };
    let mut rows: Vec<Vec<String>> = Assumption::ALL.into_iter().map(assumption).collect();
    rows.extend(NodeSet::first(world.size()).iter().map(process));
    let (note, time) = (Witness::choice_note(params), tr!("At {time} s", time = world.now()));
    let header = [tr!("property or process"), tr!("description"), tr!("state")];
    TextAlternative {
        caption: text::titled(claim.title, &paragraph(&[claim.sentence, note, &time])),
        header: header.map(str::to_owned).into(),
        rows,
    }
}
