//! The words for the runs and the bricks of a wall.

use super::run::{NODES, Network, Seen, WallRun};
use super::{Brick, PaintedWall, WallKind, WallTarget};
use crate::painting::Paint;
use figure::names::node::marked;
use figure::sentences;
use i18n::tr;
use machine::NodeId;

/// Returns the proposals of A, B and C, with a question mark for each unknown one.
#[must_use]
pub fn digits(seen: Seen, separator: &str) -> String {
    seen.map(|value| value.map_or_else(|| "?".to_owned(), |it| it.to_string())).join(separator)
}

/// Returns the label of a paint.
#[must_use]
pub fn decision(paint: Option<Paint>) -> &'static str {
    match paint {
        Some(Paint::Zero) => tr!("decide 0"),
        Some(Paint::One) => tr!("decide 1"),
        Some(Paint::Bivalent) | None => tr!("unpainted"),
    }
}

/// Returns the label of a run's result.
#[must_use]
pub fn agreement(agrees: Option<bool>) -> &'static str {
    match agrees {
        Some(true) => tr!("the nodes of a run" => "agree"),
        Some(false) => tr!("the nodes of a run" => "disagree"),
        None => "?",
    }
}

/// Returns the wordings of a brick's knowledge, best first. Each has the node's own proposal.
#[must_use]
pub fn knowledge(brick: &Brick, kind: WallKind) -> Vec<String> {
    // After two rounds, a node knows more than the proposals.
    let Some(own) = brick.seen[brick.node.index()].filter(|_| kind != WallKind::TwoRounds) else {
        return Vec::new();
    };
    let (mut heard, mut named, mut values) = (Vec::new(), Vec::new(), Vec::new());
    for (node, value) in NODES.into_iter().zip(brick.seen) {
        let (name, Some(value)) = (marked(node), value) else { continue };
        named.push(format!("{name}={value}"));
        values.push(value.to_string());
        heard.extend((node != brick.node).then_some((name, value)));
    }
    let mut wordings = match heard.as_slice() {
        [(node, value)] => {
            let mut wordings = vec![
                tr!("I have {own}, and {node} has {value}"),
                tr!("I have {own}, {node} has {value}"),
            ];
            wordings.extend((*value == own).then(|| tr!("both have {value}")));
            wordings
        }
        [(node, value), (other, second)] => {
            vec![tr!("I have {own}, {node} has {value}, {other} has {second}")]
        }
        _ => Vec::new(),
    };
    wordings.extend([named.join(" "), values.join(", "), values.join(" "), values.concat()]);
    wordings
}

/// Describes a brick, and the reason for its paint.
#[must_use]
pub fn brick(brick: &Brick, paint: Option<Paint>) -> String {
    let (node, proposals) = (marked(brick.node), digits(brick.seen, ", "));
    let (first, last) = (brick.runs.start + 1, brick.runs.end);
    let knowledge = if first == last {
        tr!("{node} knows the proposals {proposals} in run {first}.")
    } else {
        tr!("{node} knows the proposals {proposals} in runs {first} to {last}.")
    };
    let value = u8::from(paint == Some(Paint::One));
    let reason = match (paint, brick.free, brick.forced()) {
        (None, ..) => tr!("The brick is unpainted.").to_owned(),
        (_, Some(_), _) => tr!("You claim that it decides {value}."),
        (_, _, Some(_)) => tr!("It has seen only {value}, so validity makes it decide {value}."),
        _ => tr!("FloodMin decides {value}."),
    };
    sentences(&knowledge, &reason)
}

/// Describes the proposals and the network of a run.
#[must_use]
pub fn run(run: &WallRun, index: usize) -> String {
    let (number, proposals) = (index + 1, digits(run.proposals.map(Some), ", "));
    let [a, b, c] = NODES.map(marked);
    let start = tr!("In run {number}, {a}, {b} and {c} propose {proposals}.");
    let network = match run.network {
        Network::Hears(senders) => {
            let [first, second, third] = senders.map(marked);
            tr!("{a} hears {first}, {b} hears {second}, and {c} hears {third}.")
        }
        Network::Reliable => tr!("No node crashes.").to_owned(),
        Network::Crash(node, None) => {
            tr!("{node} crashes, and reaches nobody.", node = marked(node))
        }
        Network::Crash(node, Some(other)) => {
            tr!(
                "{node} crashes, and reaches only {other}.",
                node = marked(node),
                other = marked(other)
            )
        }
    };
    sentences(&start, &network)
}

/// Describes a column: its result, the decision of each node, and its run.
#[must_use]
pub fn column(painted: &PaintedWall<'_>, index: usize) -> String {
    let (wall, number) = (painted.wall, index + 1);
    let result = match wall.agrees(index, &painted.painting) {
        Some(true) => tr!("The nodes of run {number} agree."),
        Some(false) => tr!("The nodes of run {number} disagree."),
        None => tr!("Run {number} has no result yet."),
    };
    let decision = |brick: &Brick| {
        let (node, paint) = (marked(brick.node), brick.paint(&painted.painting));
        let value = u8::from(paint == Some(Paint::One));
        match (paint, brick.forced()) {
            (None, _) => tr!("The brick of {node} is unpainted."),
            (_, Some(_)) => tr!("Validity makes {node} decide {value}."),
            (_, None) => tr!("{node} decides {value}."),
        }
    };
    // A crashed node has no brick, and the description of the run names it.
    let decisions = NODES.into_iter().filter_map(|node| wall.brick(index, node)).map(decision);
    let texts = decisions.chain([run(&wall.runs[index], index)]);
    texts.fold(result, |text, next| sentences(&text, &next))
}

/// Returns the title of a run, which names the first message that a node receives.
#[must_use]
pub fn first_heard(run: &WallRun, node: NodeId) -> String {
    let heard = run.deliveries.iter().find(|it| it.to == node);
    heard.map_or_else(String::new, |it| {
        tr!("{node} hears {other} first", node = marked(node), other = marked(it.from))
    })
}

/// Returns the number of runs in disagreement as a label.
#[must_use]
pub fn disagreements(count: usize) -> String {
    tr!("{count} run disagrees" | "{count} runs disagree" % count)
}

/// Returns the buttons of a wall, with their labels.
#[must_use]
pub fn buttons(kind: WallKind) -> Vec<(WallTarget, &'static str)> {
    match kind {
        WallKind::Bricks | WallKind::Exchange => Vec::new(),
        WallKind::OneRound => vec![
            (WallTarget::Preset, tr!("Paint FloodMin")),
            (WallTarget::Rounds, tr!("Add a second round")),
        ],
        WallKind::TwoRounds => vec![(WallTarget::Rounds, tr!("Return to one round"))],
    }
}
