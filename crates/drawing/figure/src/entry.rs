//! The static description of a diagram: its title, parameters, views and legend.
//!
//! A *link* is a diagram's id with its settings, such as `cap?mode=cp`. A *sweep* runs one link
//! with many seeds and parameter values. A *verdict* is the result of checking one property.

use crate::curves::{Sample, SampledRun, sampling};
use crate::diagram::Diagram;
use crate::legend::LegendSymbol;
use crate::sketch::{self, Sketcher};
use crate::{Example, Figure, MAIN_VIEW, Offer, Retired, View};
use consistency::analysis::statistics::Summary;
use i18n::tr;
use machine::NodeId;
use params::{Kind, Link, Parameters, Spec, Warning};
use serde::Serialize;

/// The kind of data that a paste box reads. The page turns the data into link keys, so a diagram
/// contains no file reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum PasteBox {
    /// A table of round-trip times, which sets `net` and `rtt` and resets the placement.
    RoundTrips,
    /// Latency samples, which set `p50` and `p99`.
    Latencies,
    /// Quorum expressions, which set `system`, `reads-of` and `writes-of`.
    Quorums,
}

/// The catalogue entry of a diagram. Its texts are message keys, which are translated where they
/// are shown.
pub struct Entry {
    /// The permanent id. It is the first word of a link, and names the page's folder and module.
    pub id: &'static str,
    /// The diagram's number, from 1 to 15.
    pub number: u8,
    /// The title.
    pub title: &'static str,
    /// A one-line summary that appears under the title.
    pub purpose: &'static str,
    /// The parameters.
    pub specs: &'static [Spec],
    /// Copies of some `specs` whose sliders end earlier. Each is used while its own conditions apply.
    pub short_sliders: &'static [Spec],
    /// The free-text values that a link may hold in addition to the parameters.
    pub texts: &'static [params::TextSpec],
    /// The ids of the parameters whose controls are always visible, in order. The diagram's own
    /// choice comes first. At most six may apply at once. The others are under "More settings".
    pub controls: &'static [&'static str],
    /// The number of leading `controls` that an embedded figure shows by default.
    pub choices: usize,
    /// The id of the slider that the chart below the controls shows at first. A diagram without one
    /// has no such chart, but it may still have the view "Many runs".
    pub charted: Option<&'static str>,
    /// True if the diagram's page shows that chart unasked, as an embedded figure does.
    pub page_has_chart: bool,
    /// The ids of the `controls` that the main picture draws too. Beside that picture, the
    /// diagram's page has their copies under "More settings".
    pub pictured: &'static [&'static str],
    /// The examples, which are generated from the lesson. The first is the *start*, with which the
    /// diagram's page opens.
    pub examples: &'static [Example],
    /// The keys that pick a subject. Another value starts from the first example that has it, or from
    /// none, because each subject needs its own script.
    pub subjects: &'static [&'static str],
    /// The ids of the parameters that set the length of a run. A reader's late intervention raises the
    /// one that applies.
    pub lengths: &'static [&'static str],
    /// The parameters that inject faults. "Why?" repeats the run without each of them.
    pub faults: &'static [crate::FaultSetting],
    /// True if a drop names a packet by its position on one link. That number keeps its meaning
    /// when another fault is removed, so "Why?" can test the drops and the faults before them.
    pub numbers_packets: bool,
    /// The legend symbols, in order. Every drawn [`scene::Hit`] names one of them.
    pub legend: &'static [LegendSymbol],
    /// The unit in which the playhead moves.
    pub clock: Clock,
    /// A parameter and its value with which a diagram that counts steps uses virtual time instead.
    /// [`Figure::clock`] returns the unit of a run.
    pub timed_when: Option<(&'static str, &'static str)>,
    /// The views, in the order of their tabs. The first is the main picture.
    pub views: &'static [View],
    /// The panes of the main picture, in the order of their places and of their tabs.
    pub panes: &'static [crate::Pane],
    /// A link key whose value, if it has one, selects another picture in place of the panes.
    pub replaces_panes: Option<&'static str>,
    /// The fixed labels of the summary, which the key `names` can replace.
    pub labels: &'static [crate::panes::Label],
    /// The ids of the labels that the diagram's card on the front page leaves out.
    pub minor_labels: &'static [&'static str],
    /// The ids of deleted labels. A link may still name them.
    pub retired_labels: &'static [&'static str],
    /// The items of the menu "Inspect", in order.
    pub offers: &'static [Offer],
    /// The code that draws the views `sketch` and `sequence`, if the diagram offers them.
    pub sketcher: Option<Sketcher>,
    /// False if a bare figure that names no view shows the main picture, although there is a sketch.
    pub bare_shows_sketch: bool,
    /// The deleted views, whose ids open their successors.
    pub retired: &'static [Retired],
    /// The deleted panes, whose ids open their successors.
    pub retired_panes: &'static [crate::panes::RetiredPane],
    /// True if clients use registers. Runs then have a history to export, and an imported history
    /// can be checked and drawn in the same way.
    pub history: bool,
    /// The kinds of target whose causal past a reader can ask for, besides verdicts.
    pub causal: &'static [&'static str],
    /// One sentence of instructions, which appears under the picture when no guide is running.
    pub hint: &'static str,
    /// The wording of `hint` on a touch screen, if that differs.
    pub touch_hint: Option<&'static str>,
    /// The drag gesture that the picture supports.
    pub gesture: Gesture,
    /// The names of the models that the page offers for model checking.
    pub models: &'static [&'static str],
    /// The function that names processes in those models as the pictures do.
    pub process: fn(NodeId) -> String,
    /// The label that a verdict has when it holds. Only the verdicts that start a run with another
    /// label are listed. A sweep uses the label for the count of runs in which the verdict holds.
    pub claims: &'static [Claim],
    /// The charts that a sweep offers first.
    pub charts: &'static [Chart],
    /// The function that summarizes a sweep in a sentence, if the diagram has one.
    pub summarize_sweep: Option<SweepSummarizer>,
    /// The kind of data that a user can paste, if the diagram has a paste box.
    pub samples: Option<PasteBox>,
    /// The function that computes a sampled run from its link and its seed, if the diagram's sliders
    /// have curves.
    pub sampler: Option<fn(&Link, u64) -> Sample>,
    /// The function that opens a link with a limit on the number of events. See [`Entry::open`].
    pub start: fn(&Link, u64) -> Figure,
}

impl Entry {
    /// Creates an entry with empty texts and no optional features. Use it as a base:
    /// `Entry { title: "...", ..Entry::of::<Cap>("cap", 3) }`.
    #[must_use]
    pub const fn of<D: Diagram>(id: &'static str, number: u8) -> Self {
        Self {
            id,
            number,
            title: "",
            purpose: "",
            controls: &[],
            choices: 1,
            charted: None,
            page_has_chart: false,
            pictured: &[],
            examples: &[],
            subjects: &[],
            lengths: &["len"],
            specs: D::Params::SPECS,
            short_sliders: &[],
            texts: D::Params::TEXTS,
            faults: &[],
            numbers_packets: false,
            legend: &[],
            clock: Clock::Time,
            timed_when: None,
            views: &[],
            panes: &[],
            replaces_panes: None,
            labels: &[],
            offers: &[],
            sketcher: None,
            bare_shows_sketch: true,
            retired: &[],
            retired_panes: &[],
            minor_labels: &[],
            retired_labels: &[],
            history: false,
            // Messages, processes and operations, by the prefixes of `RunTarget`.
            causal: &["m", "n", "o"],
            hint: tr!(const "Point at anything in the picture."),
            touch_hint: None,
            gesture: Gesture::Idle,
            process: |node| node.to_string(),
            models: &[],
            claims: &[],
            charts: &[],
            summarize_sweep: None,
            samples: None,
            sampler: if D::SAMPLING.is_some() { Some(sampling::sample::<D>) } else { None },
            start: Figure::start::<D>,
        }
    }

    /// Returns the translated hint for the reader's pointer.
    #[must_use]
    pub fn shown_hint(&self) -> &'static str {
        // An author's translation may lack the second wording, which would then be English.
        let is_known = |key: &&str| i18n::catalogue().is_none_or(|it| it.get(key, 1).is_some());
        let touch = self.touch_hint.filter(is_known).unwrap_or(self.hint);
        i18n::translate(i18n::by_pointer(self.hint, touch))
    }

    /// Returns the ids of the parameters, followed by those of the text parameters.
    pub fn parameter_ids(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.specs.iter().map(|spec| spec.id).chain(self.texts.iter().map(|text| text.id))
    }

    /// Returns the seed parameter. A diagram without one has no randomness and cannot be swept.
    #[must_use]
    pub fn seed(&self) -> Option<&'static Spec> {
        self.specs.iter().find(|spec| spec.kind == Kind::Seed)
    }

    /// Returns the value of [`Frame::view`](crate::Frame::view) for a view's id. Without an id, it
    /// is that of the main picture. A retired id gives the index of its successor.
    ///
    /// # Errors
    /// Returns a warning if the diagram has no such view.
    pub fn view_index(&self, id: Option<&str>) -> Result<usize, Warning> {
        let id = self.retired_view(id).map_or(id, |retired| retired.view);
        let Some(id) = id else { return Ok(MAIN_VIEW) };
        self.tabs().position(|view| view.id == id).ok_or_else(|| {
            let ids = self.view_ids().collect::<Vec<_>>().join(", ");
            let message = tr!("The link names an unknown view. The views are: {ids}.");
            Warning::adjustment("view", message)
        })
    }

    /// Returns the ids of the views. [`Entry::view_index`] also accepts [retired](Entry::retired) ids.
    pub fn view_ids(&self) -> impl Iterator<Item = &'static str> + Clone {
        self.tabs().map(|view| view.id)
    }

    /// Returns the diagram's own views, followed by "Many runs" if its sliders have curves, and by
    /// the sketch and the sequence.
    pub fn tabs(&self) -> impl Iterator<Item = &'static View> + Clone + use<> {
        self.views
            .iter()
            .chain(self.sampler.map(|_| &MANY_RUNS))
            .chain(self.sketcher.map(|_| &sketch::VIEW))
            .chain(self.sketcher.map(|_| &sketch::SEQUENCE_VIEW))
    }

    /// Returns the index of the view `sketch`, if the diagram offers it.
    #[must_use]
    pub fn sketch_view(&self) -> Option<usize> {
        self.sketcher.map(|_| self.views.len() + usize::from(self.sampler.is_some()))
    }

    /// Returns the index of the view `sequence`, if the diagram offers it.
    #[must_use]
    pub fn sequence_view(&self) -> Option<usize> {
        self.sketch_view().map(|index| index + 1)
    }

    /// Returns true if `view` is the index of the view `sequence`.
    #[must_use]
    pub fn is_sequence(&self, view: usize) -> bool {
        Some(view) == self.sequence_view()
    }

    /// Returns the symbols that the legend of an exported view may have.
    #[must_use]
    pub fn legend_of(&self, view: usize) -> &'static [LegendSymbol] {
        self.sketcher.filter(|_| self.is_sketch(view)).map_or(self.legend, |it| it.legend)
    }

    /// Returns true if `view` draws the run's sketch, as the views `sketch` and `sequence` do.
    #[must_use]
    pub fn is_sketch(&self, view: usize) -> bool {
        Some(view) == self.sketch_view() || self.is_sequence(view)
    }

    /// Returns true if a value of [`Frame::view`](crate::Frame::view) means "Many runs".
    #[must_use]
    pub fn is_many_runs(&self, view: usize) -> bool {
        self.sampler.is_some() && view == self.views.len()
    }

    /// Computes the values of a sampled run.
    pub fn sample(&self, run: &mut SampledRun) {
        if let Some(sample) = self.sampler {
            let (link, _warnings) = Link::parse(&run.link);
            run.values = sample(&link, run.seed.into());
        }
    }

    /// Opens a link. Invalid link values are reported in [`Figure::warnings`].
    #[must_use]
    pub fn open(&self, link: &Link) -> Figure {
        self.open_with_limit(sim::Limits::default().events, link)
    }

    /// Opens a link, and limits the run to `events` events.
    #[must_use]
    pub fn open_with_limit(&self, events: u64, link: &Link) -> Figure {
        (self.start)(link, events)
    }
}

/// The view that enlarges a slider's curve.
static MANY_RUNS: View = View::new("runs", tr!(const "Many runs"))
    .about(tr!(
        const "The chart shows many runs at each value of one slider. Each dot is one run. \
               Select a dot to open it."
    ))
    .timeless();

/// A verdict's id and its label when it holds.
pub type Claim = (&'static str, &'static str);

/// A function that summarizes many runs in a sentence. Its argument looks up the statistics of a
/// metric by id.
pub type SweepSummarizer = fn(&dyn Fn(&str) -> Option<Summary>) -> Option<String>;

/// The drag gesture that a picture supports. See [`Figure::gesture_action`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Gesture {
    /// No gesture.
    Idle,
    /// Drawing a loop around objects in the picture.
    Loop,
    /// Panning the view. Each move of the pointer gives one action.
    Pan,
}

/// The unit in which a playhead moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// Virtual time.
    Time,
    /// Discrete steps with this name, such as "delivery". Step n takes effect at second n.
    Steps(&'static str),
}

/// A chart for sweeps, which plots metrics against a parameter.
pub struct Chart {
    /// Stable id. It differs from every metric id and verdict id.
    pub id: &'static str,
    /// The name of the measured quantity.
    pub label: &'static str,
    /// The id of the varied parameter, and its suggested values.
    pub over: (&'static str, &'static str),
    /// True if both axes are logarithmic.
    pub log: bool,
    /// The plotted metrics, which all have the same unit.
    pub curves: &'static [Curve],
}

/// A metric in a chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Curve {
    /// The metric's id. A run may lack this metric.
    pub metric: &'static str,
    /// The name in the legend.
    pub name: &'static str,
    /// True if the value comes from a closed-form formula, so that it is the same in every run.
    pub is_closed_form: bool,
}
