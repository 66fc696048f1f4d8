//! The diagram's text alternative: a table of possible deliveries, processes and probabilities.

use super::game::{event, name};
use super::motion::Motion;
use super::params::Params;
use super::play::Run;
use super::probability::UndecidedCurves;
use super::snapshot::Snapshot;
use super::tally::Tally;
use super::text;
use figure::TextAlternative;
use i18n::tr;
use machine::{NodeId, Time};

/// Returns a table with a row for each possible delivery, process and probability sample.
pub fn text_alternative(
    (run, params): (&Run, &Params),
    snapshot: &Snapshot,
    curves: Option<&UndecidedCurves>,
) -> TextAlternative {
    let mut rows = Vec::new();
    let now = snapshot.levels.last();
    for branch in now.iter().flat_map(|level| &level.branches) {
        let pending = snapshot
            .messages
            .iter()
            .find(|message| (message.to, message.from) == branch.pair() && message.is_ready);
        rows.push(vec![
            event(branch.delivery.to, branch.delivery.from),
            text::payload(branch.delivery.from, &branch.delivery.payload),
            text::effect(branch),
            pending.map_or_else(String::new, |message| {
                text::deliveries(snapshot.step - message.since)
            }),
        ]);
    }
    for (index, summary) in snapshot.summaries.iter().enumerate() {
        let decided = summary.decided.map_or_else(String::new, |value| tr!("decided {value}"));
        let motion = Motion::at(Time::s(snapshot.step.into()));
        let tally = Tally::of(run, params, NodeId(index as u8), motion);
        let counted: Vec<_> = tally.counted.into_iter().map(|it| it.text).collect();
        let mut state = vec![text::process_state(summary)];
        if !counted.is_empty() {
            state.push(tr!("{name}: {meaning}", name = tally.label, meaning = counted.join(", ")));
        }
        rows.push(vec![
            name(NodeId(index as u8)),
            text::joined(state),
            decided,
            text::deliveries(snapshot.waits[index]),
        ]);
    }
    rows.extend(
        curves.iter().flat_map(|curves| (0..curves.adversary.len()).map(|index| curves.row(index))),
    );
    let status = now.map_or_else(String::new, |level| text::status(level.status));
    TextAlternative {
        caption: tr!(
            "After {deliveries} from inputs {inputs}: {status}",
            deliveries = text::deliveries(snapshot.step),
            inputs = text::inputs(snapshot.start)
        ),
        header: [
            tr!("item"),
            tr!("content or state"),
            tr!("effect or decision"),
            tr!("waiting time"),
        ]
        .map(str::to_owned)
        .into(),
        rows,
    }
}
