//! The diagram's text alternative: the result, and a table of assumptions and processes.

use super::claim::{Assumption, Witness};
use super::params::Params;
use super::protocol::Protocol;
use super::report::ReportInput;
use super::run::Run;
use super::{manual, text, voters};
use diagram_kit::agreement::ObservableConsensus as _;
use diagram_kit::agreement::notation::bit;
use diagram_kit::parts::text::paragraph;
use figure::TextAlternative;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};

/// Returns a table with the claim as its caption, and a row for each assumption and process.
pub fn text_alternative(params: &Params, run: &Run) -> TextAlternative {
    let (world, record) = (run.playhead(), &run.record().record);
    let (claim, is_manual) = (voters::claim(params), Witness::of(params).is_manual());
    let assumption = |assumption: Assumption| {
        let status = if assumption.holds(params) { tr!("kept") } else { tr!("given up") };
        vec![
            assumption.label().to_owned(),
            assumption.short_meaning().to_owned(),
            status.to_owned(),
        ]
    };
    let process = |node: NodeId| {
        let proposal =
            record.proposals[node.index()].or_else(|| manual::proposal(run, node, world.now()));
        let decided = record.decisions(world.now()).filter(|(_, decider, _)| *decider == node);
        let remembers = record.decided(world.now()).contains(node);
        let decided = decided.last().filter(|_| remembers).map(|(.., value)| bit(value));
        let state = world.state(node).map(Protocol::describe_state);
        let values = match (proposal.map(bit), decided) {
            (Some(proposal), Some(value)) => tr!("proposed {proposal}, decided {value}"),
            (Some(proposal), None) => tr!("proposed {proposal}, undecided"),
            (None, Some(value)) => tr!("proposed nothing, decided {value}"),
            (None, None) => tr!("proposed nothing, undecided").to_owned(),
        };
        vec![marked(node), values, state.unwrap_or_else(|| tr!("crashed").to_owned())]
    };
    let assumptions = Assumption::ALL.into_iter().filter(|_| !is_manual);
    let mut rows: Vec<Vec<String>> = assumptions.map(assumption).collect();
    rows.extend(NodeSet::first(world.size()).iter().map(process));
    let (note, time) = (Witness::choice_note(params), tr!("At {time} s", time = world.now()));
    let limit = ReportInput { params, run, now: world.now() }.guarantee_note();
    let header = [tr!("property or process"), tr!("description"), tr!("state")];
    TextAlternative {
        caption: text::titled(claim.title, &paragraph(&[claim.sentence, limit, note, &time])),
        header: header.map(str::to_owned).into(),
        rows,
    }
}
