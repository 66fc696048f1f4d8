//! The diagram's text alternative: a table of possible deliveries, processes and probabilities.

use super::game::{event, name, nodes};
use super::motion::Motion;
use super::report::ReportInput;
use super::tally::Tally;
use super::text;
use figure::TextAlternative;
use i18n::tr;
use machine::Time;

impl ReportInput<'_> {
    /// Returns a table with a row for each possible delivery, process and probability sample.
    pub fn text_alternative(&self) -> TextAlternative {
        let Self { run, params, snapshot, curves, .. } = *self;
        let mut rows = Vec::new();
        let now = snapshot.levels.last();
        for branch in now.iter().flat_map(|level| &level.branches) {
            let pending = run.ready(snapshot.step, branch.pair());
            rows.push(vec![
                event(branch.delivery.to, branch.delivery.from),
                text::payload(branch.delivery.from, &branch.delivery.payload),
                text::effect(branch),
                pending.map_or_default(|message| text::deliveries(snapshot.step - message.since)),
            ]);
        }
        for (node, summary) in nodes().zip(&snapshot.summaries) {
            let decided = summary.decided.map_or_default(|value| tr!("decided {value}"));
            let tally = Tally::of(run, params, node, Motion::at(Time::s(snapshot.step.into())));
            let counted: Vec<_> = tally.counted.into_iter().map(|it| it.text).collect();
            let mut state = vec![text::process_state(summary)];
            if !counted.is_empty() {
                state.push(tr!(
                    "{name}: {meaning}",
                    name = tally.label,
                    meaning = counted.join(", ")
                ));
            }
            let wait = text::deliveries(snapshot.waits[node.index()]);
            rows.push(vec![name(node), text::joined(state), decided, wait]);
        }
        rows.extend(
            curves.iter().flat_map(|it| (0..it.adversary.len()).map(|index| it.row(index))),
        );
        let status = now.map_or_default(|level| text::status(level.status));
        let caption = tr!(
            "After {deliveries} from inputs {inputs}: {status}",
            deliveries = text::deliveries(snapshot.step),
            inputs = text::inputs(run.inputs)
        );
        let header =
            [tr!("item"), tr!("content or state"), tr!("effect or decision"), tr!("waiting time")];
        TextAlternative { caption, header: header.map(str::to_owned).into(), rows }
    }
}
