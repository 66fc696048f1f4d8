//! Collects the texts that a reader sees in a figure.

use figure::{Figure, Frame};
use lab::narration::Transcript;
use machine::Time;
use scene::{Item, Scene};
use std::collections::BTreeSet;

/// The place of a text in the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Cue,
    /// A cue that `run --narration` prints.
    Transcript,
    Result,
    Why,
    Caption,
    Cure,
    /// A pane of the picture, with its id.
    Pane(&'static str),
}

/// The sentences of one text, or the labels of one pane, at one time.
pub struct Passage {
    pub at: Time,
    pub place: Place,
    /// Each has ordinary spaces, and no final full stop.
    pub sentences: Vec<String>,
}

impl Passage {
    pub fn new<'a>(at: Time, place: Place, texts: impl IntoIterator<Item = &'a str>) -> Self {
        let mut sentences = Vec::new();
        for text in texts {
            let mut text = text.replace(['\u{a0}', '\u{202f}'], " ");
            scene::id_marks::unmark(&mut text);
            sentences.extend(text.split(". ").map(|it| it.trim_end_matches('.').to_owned()));
        }
        sentences.retain(|sentence| !sentence.is_empty());
        Self { at, place, sentences }
    }
}

/// Reads the cues of the link's view. It also reads the result and the picture at each cue, at the
/// playhead, at the resting moment and at the end.
pub fn read(figure: &mut Figure) -> Vec<Passage> {
    let view = figure.entry().view_index(figure.opened().view.as_deref()).expect("a view");
    let narration = figure.narration_of(view);
    let cues = [narration.preparation, narration.cues].concat();
    let mut moments: BTreeSet<Time> = cues.iter().map(|cue| cue.at).collect();
    moments.extend([figure.now(), figure.representative_time(), figure.end()]);
    let mut passages: Vec<_> =
        cues.iter().map(|cue| Passage::new(cue.at, Place::Cue, [&*cue.text])).collect();
    // Only here does the main picture show another system than the traced one. A transcript is slow,
    // because it also searches for the responsible faults.
    if figure.entry().id == "evidence-cost" {
        figure.seek(figure.end());
        let printed = Transcript::of(figure, view).narration;
        passages
            .extend(printed.iter().map(|it| Passage::new(it.at, Place::Transcript, [&*it.text])));
    }
    for at in moments {
        figure.seek(at);
        passages.extend(result(figure));
        passages.extend(picture(figure, view));
    }
    passages
}

/// Reads the result, the answer to "Why?", the caption and the cure at the playhead.
fn result(figure: &Figure) -> impl Iterator<Item = Passage> {
    let (at, report) = (figure.now(), figure.report());
    // During playback, the cure remains that of the resting moment, which alone has a caption.
    let explanation = report.explanation.filter(|_| report.caption.is_some());
    let texts = [
        (Place::Result, Some(format!("{}. {}", report.headline.title, report.headline.sentence))),
        (Place::Why, figure.reason().map(|reason| reason.text)),
        (Place::Caption, report.caption),
        (Place::Cure, explanation.map(|explanation| explanation.cause)),
    ];
    texts.into_iter().filter_map(move |(place, text)| Some(Passage::new(at, place, [&*text?])))
}

/// Reads the labels of each pane at the playhead.
fn picture(figure: &mut Figure, view: usize) -> Vec<Passage> {
    let mut scene = Scene::default();
    figure.draw(Frame { width: 915.0, height: 472.0, view, zoom: 1.0 }, &mut scene);
    let mut panes: Vec<_> = scene.panes.iter().map(|pane| (pane.id, pane.area)).collect();
    if panes.is_empty() {
        panes.push(("", scene.bounds()));
    }
    let read_pane = |(id, area): (&'static str, scene::Rect)| {
        let labels = scene.items.iter().filter_map(|item| match item {
            Item::Text { at, text, .. } if area.inset(-4.0, -4.0).contains(*at) => Some(&**text),
            _ => None,
        });
        // The evidence of `guardian` is drawn as slots, and only its accessible name has their count.
        let slots = scene.hits.iter().filter(|hit| hit.target.as_str() == "evidence");
        let counts = slots.filter(|hit| area.overlaps(hit.rect)).map(|hit| &*hit.label);
        Passage::new(figure.now(), Place::Pane(id), counts.chain(labels))
    };
    panes.into_iter().map(read_pane).collect()
}
