//! The map's verdicts, metrics and text alternative, and the descriptions of its nodes.

use super::finding::Finding;
use super::focus::Settings;
use super::latency_choice::worded;
use super::map::{Assumption, Layer, MapNode, NODES, map_node};
use super::navigation::Navigation;
use super::route::{Route, applies, assumptions, listed, missing, stall_sentence};
use super::summary::title;
use figure::{Claim, Metric, TextAlternative, Verdict, VerdictStatus, sentences};
use i18n::{tr, translate};
use layers_shared::target::LayersTarget;
use machine::Time;
use scene::Target;

/// The claim that a protocol of the map reaches agreement.
pub const AGREEMENT_POSSIBLE: Claim = ("possible", tr!(const "agreement is possible"));
/// The claim that the assumptions escape the FLP theorem.
pub const NO_FLP: Claim = ("flp", tr!(const "FLP does not apply"));
/// The claim that the assumptions escape the CAP theorem.
pub const NO_CAP: Claim = ("cap", tr!(const "CAP does not apply"));

/// Returns the node that a target names.
pub fn target_node(target: &Target) -> Option<&'static MapNode> {
    let LayersTarget::Node(id) = target.decode()? else {
        return None;
    };
    map_node(id)
}

/// Returns the first consensus protocol of the map that works under the assumptions.
fn consensus_protocol(params: &Settings) -> Option<&'static MapNode> {
    let ids = ["raft", "paxos", "ben-or", "flood-set", "pbft", "hotstuff", "common-coin"];
    ids.into_iter().filter_map(map_node).find(|protocol| applies(params, protocol))
}

/// Reports whether a protocol of the map reaches agreement, and under which conditions.
fn agreement_possible(params: &Settings) -> Verdict {
    let (id, holds_label) = AGREEMENT_POSSIBLE;
    if let Some(protocol) = consensus_protocol(params) {
        let (name, source) = (protocol.label(), translate(protocol.source));
        let decides = if params.values.losses {
            tr!("The protocol “{name}” ({source}) decides once messages get through again.")
        } else {
            tr!("The protocol “{name}” ({source}) decides.")
        };
        let needs = tr!("It needs {needs}.", needs = listed(&assumptions(params, protocol)));
        let explanation = sentences(&decides, &needs);
        return Verdict::new(id, translate(holds_label), VerdictStatus::Holds, explanation);
    }
    let mut reliable = params.clone();
    reliable.values.losses = false;
    let needs_bounded_delays =
        |protocol: &MapNode| protocol.needs[0].contains(&(Assumption::Asynchrony, false));
    let mut explanation =
        tr!("No protocol on this map guarantees agreement under these assumptions.").to_owned();
    if let Some(protocol) = consensus_protocol(&reliable) {
        let name = protocol.label();
        // Retransmission turns losses into unbounded delays.
        let remedy = if needs_bounded_delays(protocol) {
            tr!("The protocol “{name}” would work if no message were lost.")
        } else {
            tr!("The protocol “{name}” would work if every lost message were resent.")
        };
        explanation = sentences(&explanation, &remedy);
    }
    Verdict::new(
        id,
        tr!("no protocol here guarantees agreement"),
        VerdictStatus::Violated,
        explanation,
    )
}

/// Reports whether agreement is possible, and whether FLP and CAP apply.
pub fn map_verdicts(params: &Settings) -> Vec<Verdict> {
    let theorem = |(id, holds_label): Claim, violated_label: &str| {
        let node = map_node(id).expect("a node of the map");
        let Finding::Lifted(unmet) = Finding::of(params, node) else {
            let explanation = node.cited_statement();
            let verdict = Verdict::new(id, violated_label, VerdictStatus::Violated, explanation);
            // A theorem that applies is not a failure of the run.
            return Verdict { is_promised: false, ..verdict };
        };
        Verdict::new(
            id,
            translate(holds_label),
            VerdictStatus::Holds,
            tr!("It needs {needs}.", needs = listed(&unmet)),
        )
    };
    vec![
        agreement_possible(params),
        theorem(NO_FLP, tr!("FLP applies")),
        theorem(NO_CAP, tr!("CAP applies")),
    ]
}

/// Returns a node's statement, and the reason if it does not apply.
pub fn describe_node(params: &Settings, node: &MapNode) -> String {
    let (node, unmet) = (worded(params, node), missing(params, node));
    let heading = tr!("{name}, {kind}.", name = node.label(), kind = translate(node.kind));
    let description = sentences(&heading, &node.cited_statement());
    if unmet.is_empty() {
        return description;
    }
    let needs = listed(&unmet);
    let lack = stall_sentence(node.label(), &unmet)
        .unwrap_or_else(|| tr!("The assumptions rule it out, because it needs {needs}."));
    sentences(&description, &lack)
}

/// Counts the nodes that apply in each layer, and the ways around FLP that the user has found.
pub fn map_metrics(params: &Settings, navigation: &Navigation) -> Vec<Metric> {
    let count = |id, label, layer: Layer| {
        let nodes = NODES.iter().filter(move |node| node.layer == layer);
        let applicable = nodes.clone().filter(|node| applies(params, node)).count();
        Metric::count(id, label, applicable as u64).note(tr!("of {total}", total = nodes.count()))
    };
    vec![
        count("truths", tr!("limits that apply"), Layer::Limit),
        count("designs", tr!("usable design patterns"), Layer::Pattern),
        count("running", tr!("usable implementations"), Layer::Implementation),
        Metric::count("escapes", tr!("ways around FLP found"), navigation.escapes())
            .note(tr!("of {total}", total = 4)),
    ]
}

/// Returns the map as a table with a row for each node, and then for each run that has ended by `now`.
pub fn map_table(params: &Settings, route: &Route, now: Time) -> TextAlternative {
    let ended = route.demonstration(params).ended_acts(now);
    let runs = ended.map(|act| {
        let (name, run) = (tr!("One run of {name}", name = title(act.branch[2])), &act.preview);
        [&name, act.branch[1].label(), "", &run.ending, ""].map(str::to_owned).into()
    });
    let row = |node: &MapNode| {
        let applies_text = if applies(params, node) { tr!("yes") } else { tr!("no") };
        let [kind, statement, source] = [node.kind, node.statement, node.source].map(translate);
        [node.label(), kind, applies_text, statement, source].map(str::to_owned).into()
    };
    TextAlternative {
        caption: tr!("Limits, design patterns and implementations under the assumptions")
            .to_owned(),
        header: [tr!("name"), tr!("kind"), tr!("applies"), tr!("statement"), tr!("source")]
            .map(str::to_owned)
            .into(),
        rows: NODES.iter().map(|node| row(worded(params, node))).chain(runs).collect(),
    }
}
