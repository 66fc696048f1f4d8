//! The alt text of a picture: a few sentences that describe the run at the playhead.

use crate::sketch::Drawing;
use crate::{Figure, MAIN_VIEW, sentences};
use i18n::{tr, translate};

/// Describes the picture of `view` at the playhead: its state, the latest event and the result.
/// A picture that goes with a question is described without the result, which may be the answer.
#[must_use]
pub fn alt_text(figure: &Figure, view: usize, with_result: bool) -> String {
    let entry = figure.entry();
    if let Some(Drawing { describe, .. }) = figure.drawing(view) {
        return figure.sheet().map_or_else(str::to_owned, |sheet| describe(sheet, figure.now()));
    }
    let is_timeless =
        entry.is_many_runs(view) || entry.views.get(view).is_some_and(|view| view.timeless);
    let cues = if is_timeless { Vec::new() } else { figure.narration_of(view).cues };
    let event = cues.into_iter().rfind(|cue| cue.at <= figure.now()).map(|cue| cue.text);
    let crate::Report { headline, caption: finding, .. } = figure.report();
    let event = finding.filter(|_| with_result && (view == MAIN_VIEW || !is_timeless)).or(event);
    let caption = figure.text_alternative().caption;
    // A table's caption is either a title or whole sentences.
    let is_sentence = caption.trim_end_matches(scene::metrics::LINE_BREAK).ends_with(['.', '。']);
    let state = if is_sentence { caption } else { tr!("title as a sentence" => "{caption}.") };
    let panes = if view == MAIN_VIEW { figure.chosen_panes() } else { Vec::new() };
    let state = panes.iter().rfold(state, |text, pane| sentences(translate(pane.about), &text));
    let text = sentences(&state, event.as_deref().unwrap_or_default());
    if !with_result {
        return text;
    }
    let text = sentences(&text, &tr!("Result: {title}.", title = headline.lines().0));
    // The sentence of a result usually repeats the latest event.
    if event.is_some() { text } else { sentences(&text, &headline.sentence) }
}
