//! Chooses the messages of the page's scripts that a story's figure shows.

use super::place::Place;
use super::survey::is_small;
use content::languages;
use content::story::Story;

/// A kind of story.
#[derive(Clone, Copy)]
enum Condition {
    Always,
    Question,
    Feedback,
    /// The story shows the diagram's result.
    Result,
    /// The story shows some verdicts instead.
    Verdicts,
    /// The figure has the buttons "Controls" and "Share".
    Whole,
}

/// The keys of the messages that a figure shows without its controls.
const LISTED: &[(Place, Condition, &[&str])] = &[
    (
        Place::Buttons,
        Condition::Always,
        &[
            "step\u{4}Next",
            "step\u{4}Back",
            "Start again",
            "Step {number} of {total}",
            "Play",
            "Pause",
        ],
    ),
    (
        Place::Buttons,
        Condition::Question,
        &["Show me", "Your prediction was right.", "The answer is: {answer}."],
    ),
    (Place::Buttons, Condition::Feedback, &["You chose “{answer}”."]),
    (Place::Buttons, Condition::Result, &["Why?"]),
    (Place::Buttons, Condition::Verdicts, &["Why?"]),
    (Place::Buttons, Condition::Whole, &["Controls", "button\u{4}Share"]),
    (Place::Buttons, Condition::Always, &["Open the full page", "Interactive figure", "Loading…"]),
    (Place::Print, Condition::Question, &["Answer to step {number}: {answer}"]),
    (
        Place::Print,
        Condition::Always,
        &["Written by the author of this link, not by Bivalent: “{title}”"],
    ),
    (
        Place::Pointer,
        Condition::Always,
        &["Resume the guide", "The guide is paused.", "More", "Close"],
    ),
    (Place::Pointer, Condition::Verdicts, &["Go to {time}"]),
    (
        Place::ScreenReader,
        Condition::Always,
        &["noun\u{4}Guide", "Playback", "Time in the run", "{time} of {end}"],
    ),
    (
        Place::ScreenReader,
        Condition::Always,
        &["In the picture", "List messages and other objects", "Parts of the picture"],
    ),
    (Place::ScreenReader, Condition::Whole, &["{label}, typed"]),
    (Place::ScreenReader, Condition::Result, &["Result"]),
    (Place::ScreenReader, Condition::Verdicts, &["Verdicts", "not tested yet"]),
    (
        Place::ScreenReader,
        Condition::Verdicts,
        &["verdict\u{4}holds", "verdict\u{4}violated", "verdict\u{4}unknown"],
    ),
];

/// The scripts whose other messages a reader may meet while exploring.
const EXPLORED: &[(Condition, &[&str])] = &[
    (
        Condition::Always,
        &[
            "element/announcement.js",
            "element/placeholder.js",
            "element/reset.js",
            "figure/canvas.js",
            "figure/edits.js",
            "figure/fault-test.js",
            "figure/objects.js",
            "figure/panel.js",
            "figure/reason.js",
            "panels/why.js",
        ],
    ),
    (
        Condition::Whole,
        &[
            "figure/chart.js",
            "figure/controls.js",
            "figure/dom.js",
            "figure/figure.js",
            "figure/notes.js",
            "figure/tabs.js",
            "figure/transport.js",
            "figure/wording.js",
        ],
    ),
];

/// The scripts of the dialog "Share", and of the files that it saves.
const SHARING: &[&str] = &[
    "panels/share.js",
    "panels/share-links.js",
    "panels/qr-code.js",
    "story/story-link.js",
    "export/controls.js",
    "export/offline-file.js",
    "export/slides.js",
    "export/video.js",
    "workers/job.js",
];

impl Condition {
    fn holds(self, story: &Story) -> bool {
        let mut questions = story.steps.iter().filter_map(|step| step.question.as_ref());
        match self {
            Self::Always => true,
            Self::Question => questions.next().is_some(),
            Self::Feedback => questions.any(|question| !question.feedback.is_empty()),
            Self::Result => story.verdicts.is_none(),
            Self::Verdicts => story.verdict_ids().is_some_and(|ids| !ids.is_empty()),
            Self::Whole => !is_small(story),
        }
    }
}

/// Returns the keys of the messages in a script, whose path starts at `web/js/`.
fn keys_in(script: &str) -> impl Iterator<Item = &'static str> {
    let in_script = languages::script_messages()
        .iter()
        .filter(move |it| it.references.iter().any(|file| file.ends_with(script)));
    in_script.map(|message| message.key.as_str())
}

/// Returns the keys of the scripts' messages that a story shows, each with its place.
pub fn messages(story: &Story) -> Vec<(Place, &'static str)> {
    let mut chosen = Vec::new();
    for (place, _, keys) in LISTED.iter().filter(|(_, condition, _)| condition.holds(story)) {
        chosen.extend(keys.iter().map(|key| (*place, *key)));
    }
    for (_, scripts) in EXPLORED.iter().filter(|(condition, _)| condition.holds(story)) {
        let keys = scripts.iter().flat_map(|script| keys_in(script));
        chosen.extend(keys.map(|key| (Place::Exploring, key)));
    }
    if Condition::Whole.holds(story) {
        let keys = SHARING.iter().flat_map(|script| keys_in(script));
        chosen.extend(keys.map(|key| (Place::Sharing, key)));
    }
    chosen
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_message_and_script_exists() {
        for key in LISTED.iter().flat_map(|(_, _, keys)| *keys) {
            assert!(languages::script_messages().iter().any(|it| it.key == *key), "{key}");
        }
        for script in EXPLORED.iter().flat_map(|(_, scripts)| *scripts).chain(SHARING) {
            assert!(keys_in(script).next().is_some(), "{script}");
        }
    }
}
