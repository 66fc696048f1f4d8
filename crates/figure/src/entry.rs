//! What is fixed about a diagram: its texts, parameters, views and examples.

use crate::Figure;
use crate::diagram::Diagram;
use crate::live::Live;
use check::analysis::measure::Summary;
use machine::{NodeId, Time};
use params::{Declared, Issue, Kind, Link, Spec};
use scene::Scene;
use serde::Serialize;

/// A diagram in the catalogue.
pub struct Entry {
    /// Stable for ever: the link's first word, the page's folder, the site's module.
    pub id: &'static str,
    /// The chapter's number, 1 to 15.
    pub number: u8,
    /// Heading.
    pub title: &'static str,
    /// One line under it.
    pub purpose: &'static str,
    /// The Socratic prompt.
    pub prompt: &'static str,
    /// What a reader can try, ticked off by the run; ids as in [`Report::tasks`](crate::report::Report::tasks).
    pub tasks: &'static [Task],
    /// Its parameters.
    pub specs: &'static [Spec],
    /// The texts that its links may hold beside them.
    pub texts: &'static [params::Text],
    /// The parameter that the page is about, by its id: its control stands above the picture.
    pub choice: Option<&'static str>,
    /// Examples; a page without a link of its own opens with the first.
    pub presets: &'static [Preset],
    /// The signs of its pictures, in the order of the legend: every [`scene::Hit`] that is drawn names
    /// one of them.
    pub legend: &'static [Sign],
    /// What its playhead counts.
    pub clock: Clock,
    /// Its views, in reading order.
    pub views: &'static [View],
    /// Whether clients use registers in it: its runs have a history to write out, and a history
    /// from elsewhere can be judged and drawn as theirs are.
    pub history: bool,
    /// The kinds of target whose causal past a reader can ask for, besides verdicts.
    pub causal: &'static [&'static str],
    /// What to do in the picture, said under it.
    pub hint: &'static str,
    /// The drag gesture that the picture supports.
    pub gesture: Gesture,
    /// The models of [`models`] that its page offers to explore, by name.
    pub models: &'static [&'static str],
    /// What processes are called there, as in its pictures.
    pub process: fn(NodeId) -> String,
    /// What a verdict says where it holds, by its id: of those that say something else as a run begins. A
    /// sweep counts the runs in which it is so.
    pub claims: &'static [Claim],
    /// What a sweep over many of its runs is drawn as first.
    pub charts: &'static [Chart],
    /// What many of its runs came to, in a sentence, where it has one to say.
    pub says: Option<Says>,
    /// What a reader can paste, and an example of it or its form: [`Figure::paste`].
    pub samples: Option<(&'static str, &'static str)>,
    /// Opens a link on a run of at most so many events: see [`Entry::open`].
    pub start: fn(&Link, u64) -> Box<dyn Figure>,
}

impl Entry {
    /// An entry without texts, and without what most diagrams do without. Others are made from it, as
    /// `Entry { title: "...", ..Entry::of::<Cap>("cap", 3) }`.
    #[must_use]
    pub const fn of<D: Diagram>(id: &'static str, number: u8) -> Self {
        Self {
            id,
            number,
            title: "",
            purpose: "",
            prompt: "",
            tasks: &[],
            choice: None,
            specs: D::Params::SPECS,
            texts: D::Params::TEXTS,
            presets: &[],
            legend: &[],
            clock: Clock::Time,
            views: &[],
            history: false,
            causal: &["m", "n", "o"],
            hint: "Point at anything in the picture.",
            gesture: Gesture::Idle,
            process: |node| node.to_string(),
            models: &[],
            claims: &[],
            charts: &[],
            says: None,
            samples: None,
            start: Live::<D>::start,
        }
    }

    /// The parameter that chance is drawn from; a diagram without any has no runs to sweep.
    #[must_use]
    pub fn seed(&self) -> Option<&'static Spec> {
        self.specs.iter().find(|spec| spec.kind == Kind::Seed)
    }

    /// The index of the view that a link names, if it names one.
    ///
    /// # Errors
    /// This diagram has no such view.
    pub fn linked_view(&self, link: &Link) -> Result<Option<usize>, Issue> {
        let Some(id) = &link.view else { return Ok(None) };
        self.views.iter().position(|view| view.id == id).map(Some).ok_or_else(|| {
            let ids = self.views.iter().map(|view| view.id).collect::<Vec<_>>().join(", ");
            let message = format!("The link names an unknown view. The views are: {ids}.");
            Issue { key: "view".to_owned(), message }
        })
    }

    /// Opens a link; what could not be taken as it stood is in [`Figure::issues`].
    #[must_use]
    pub fn open(&self, link: &Link) -> Box<dyn Figure> {
        self.open_within(sim::Limits::default().events, link)
    }

    /// Opens a link on a run that stops after so many events.
    #[must_use]
    pub fn open_within(&self, events: u64, link: &Link) -> Box<dyn Figure> {
        (self.start)(link, events)
    }
}

/// A verdict's id, and its words where it holds.
pub type Claim = (&'static str, &'static str);

/// Makes a sentence of what many runs came to: of each readout, by its id, the summary.
pub type Says = fn(&dyn Fn(&str) -> Option<Summary>) -> Option<String>;

/// The drag gesture that a picture supports; see [`Figure::drawn`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Gesture {
    /// Nothing.
    Idle,
    /// A loop is drawn round some of the things in it.
    Loop,
    /// A thing is dragged to another place.
    Drag,
    /// What is shown moves with the hand, code by code.
    Pan,
}

/// What a playhead counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// Virtual time.
    Time,
    /// Nothing: there is no run to move over.
    Still,
    /// Steps of this name, such as "delivery": the n-th is done from second n of the run on.
    Steps(&'static str),
}

/// Something to try.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Task {
    /// Stable id.
    pub id: &'static str,
    /// What is to be achieved.
    pub words: &'static str,
    /// What helps, from a nudge to the way itself.
    pub hints: [&'static str; 2],
}

/// An example: a run worth opening, and what it shows, step by step.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Preset {
    /// Stable id.
    pub id: &'static str,
    /// On its button: what will be seen.
    pub label: &'static str,
    /// The link's query, without `v`.
    pub query: &'static str,
    /// A narration, in order of time; the run waits for the reader at each step.
    pub steps: &'static [Step],
    /// What the reader is asked before the run shows it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub question: Option<Question>,
}

impl Preset {
    /// An example that asks nothing.
    #[must_use]
    pub const fn new(
        id: &'static str,
        label: &'static str,
        query: &'static str,
        steps: &'static [Step],
    ) -> Self {
        Self { id, label: words(label), query, steps, question: None }
    }

    /// The example, with a question: see [`Question`].
    #[must_use]
    pub const fn asks(
        mut self,
        step: usize,
        words: &'static str,
        answers: &'static [(&'static str, &'static str)],
    ) -> Self {
        if TELLS {
            self.question = Some(Question { step, words, answers });
        }
        self
    }
}

/// A step of a narration.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Step {
    /// When.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub at: Time,
    /// What happens, and where to look.
    pub words: &'static str,
    /// What to look at, lit meanwhile: targets of hits (`n:A`, `o:3`), or parts of the page: `verdict:ID`,
    /// `readout:ID`, `control:ID`.
    pub see: &'static [&'static str],
}

/// A step of a narration, as a line of a table.
#[must_use]
pub const fn step(at: Time, words: &'static str, see: &'static [&'static str]) -> Step {
    Step { at, words: self::words(words), see: told(see) }
}

/// Whether an entry has the words that a page reads from `texts.json` ([`crate::wire::Texts`]) while its
/// figure is live already. A page's own module does without them.
const TELLS: bool = cfg!(feature = "files");

/// Such words.
#[must_use]
pub const fn words(text: &'static str) -> &'static str {
    if TELLS { text } else { "" }
}

/// A list that is such words alone.
#[must_use]
pub const fn told<T>(all: &'static [T]) -> &'static [T] {
    if TELLS { all } else { &[] }
}

/// A prediction: asked at a step, answered by what the run tells up to the next one.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Question {
    /// The step that it is asked at, by its index; the next one reveals the answer.
    pub step: usize,
    /// The question.
    pub words: &'static str,
    /// The answers offered: on the button, and what a line of the feed between the two steps contains
    /// where this is the right one.
    #[cfg_attr(feature = "types", ts(type = "Array<[string, string]>"))]
    pub answers: &'static [(&'static str, &'static str)],
}

/// A sign of the pictures: what a mark, line or shape stands for.
#[derive(Clone, Copy)]
pub struct Sign {
    /// As in [`scene::Hit::sign`].
    pub id: &'static str,
    /// What it stands for, in a few words.
    pub name: &'static str,
    /// Draws a sample of it into a scene of the size of [`SAMPLE`], as the pictures draw it.
    pub draw: fn(&mut Scene),
}

/// The signs of one legend and of another, as many as there are in both.
#[must_use]
pub const fn signs<const N: usize>(first: &[Sign], second: &[Sign]) -> [Sign; N] {
    assert!(first.len() + second.len() == N, "a sign is missing, or too many");
    let mut all = [first[0]; N];
    let mut at = 0;
    while at < N {
        all[at] = if at < first.len() { first[at] } else { second[at - first.len()] };
        at += 1;
    }
    all
}

/// The size of a sample in a legend, in CSS pixels.
pub const SAMPLE: (f32, f32) = (30.0, 18.0);

/// A chart of many runs: some readouts over a parameter.
pub struct Chart {
    /// Stable id, unlike any readout's or verdict's.
    pub id: &'static str,
    /// What is measured.
    pub label: &'static str,
    /// The parameter, and values of it to begin with.
    pub over: (&'static str, &'static str),
    /// Whether equal lengths of both axes are equal ratios.
    pub log: bool,
    /// The readouts, all in one unit.
    pub curves: &'static [Curve],
}

/// A readout in a chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Curve {
    /// The readout's id. Runs need not have it.
    pub of: &'static str,
    /// What it is called in the legend.
    pub name: &'static str,
    /// Whether it is what a closed form says, the same in every run.
    pub closed: bool,
}

/// One way to look at a run.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct View {
    /// Stable id.
    pub id: &'static str,
    /// On its tab.
    pub label: &'static str,
}
