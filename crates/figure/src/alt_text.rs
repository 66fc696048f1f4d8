//! The alt text of a picture: a few sentences that describe the run at the playhead.

use crate::{Clock, Figure};

/// Describes the picture of `view` at the playhead: its state, the latest event and the result.
/// A picture that goes with a question is described without the result, which may be the answer.
#[must_use]
pub fn alt_text(figure: &dyn Figure, view: Option<usize>, with_result: bool) -> String {
    let entry = figure.entry();
    let is_timeless = entry.clock == Clock::Static
        || entry.is_many_runs(view)
        || view.and_then(|index| entry.views.get(index)).is_some_and(|view| view.timeless);
    let cues = if is_timeless { Vec::new() } else { figure.narration().cues };
    let event = cues.into_iter().rfind(|cue| cue.at <= figure.now()).map(|cue| cue.text);
    let state = figure.text_alternative().caption;
    let mut sentences = vec![format!("{}.", state.trim_end_matches('.'))];
    let has_event = event.is_some();
    sentences.extend(event);
    if with_result {
        let headline = figure.report().headline;
        sentences.push(format!("Result: {}.", headline.title));
        // The sentence of a result usually repeats the latest event.
        sentences.extend((!has_event).then_some(headline.sentence));
    }
    sentences.join(" ").trim_end().to_owned()
}
