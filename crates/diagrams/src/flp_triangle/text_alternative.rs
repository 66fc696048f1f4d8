//! The diagram's text alternative: the result, and a table of assumptions and processes.

use super::claim::{Assumption, Witness};
use super::params::Params;
use super::run::Run;
use figure::TextAlternative;
use machine::{NodeId, NodeSet};

/// Returns a table with the claim as its caption, and a row for each assumption and process.
pub fn text_alternative(params: &Params, run: &Run) -> TextAlternative {
    let (world, record) = (run.playhead(), &run.record().record);
    let claim = Witness::of(params).claim();
    let assumption = |assumption: Assumption| {
        let status = if assumption.holds(params) { "kept" } else { "given up" };
        vec![
            assumption.label().to_owned(),
            assumption.short_meaning().to_owned(),
            status.to_owned(),
        ]
    };
    let process = |node: NodeId| {
        let proposal = record.proposals[node.index()].unwrap_or_default();
        let decided = record.decisions(world.now()).find(|(_, decider, _)| *decider == node);
        let state = world.state(node).map_or_else(|| "crashed".to_owned(), ToString::to_string);
        let decided =
            decided.map_or("undecided".to_owned(), |(_, _, value)| format!("decided {value}"));
        vec![node.to_string(), format!("proposed {proposal}, {decided}"), state]
    };
    let mut rows: Vec<Vec<String>> = Assumption::ALL.into_iter().map(assumption).collect();
    rows.extend(NodeSet::first(world.size()).iter().map(process));
    TextAlternative {
        caption: format!(
            "{}. {} {} At {} s",
            claim.title,
            claim.sentence,
            Witness::choice_note(params),
            world.now()
        ),
        header: ["property or process", "description", "state"].map(str::to_owned).into(),
        rows,
    }
}
