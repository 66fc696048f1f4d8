//! Moves a figure's controls as a page does, and reads the figure at rest.

use super::auxiliary;
use super::messages::{self, Message};
use super::rules::Evidence;
use figure::curves::grid;
use figure::image::SLICE;
use figure::{Change, Clock, Director, Entry, Figure, Frame, PlaybackState, Reaction, Tone};
use machine::Time;
use params::{Kind, Link, Spec};
use scene::Scene;
use std::collections::BTreeSet;

/// The number of stops of a slider that has more values.
const STOPS: usize = 7;

/// The size of the picture on a wide page.
const SIZE: (f32, f32) = (902.0, 460.0);

/// The place of the picture's labels.
pub const PICTURE: &str = "picture";

/// A visible control.
#[derive(Clone)]
pub struct Control {
    pub spec: Spec,
    stops: Vec<u64>,
}

impl Control {
    /// Returns a slider whose stops are evenly spread among `values`, and include both ends.
    pub fn slider(spec: Spec, values: &[u64]) -> Self {
        let stop = |index| values[index * (values.len() - 1) / (STOPS - 1)];
        let mut stops: Vec<_> = (0..STOPS).map(stop).collect();
        stops.dedup();
        Self { spec, stops }
    }
}

impl From<&Spec> for Control {
    fn from(spec: &Spec) -> Self {
        match spec.kind {
            Kind::Seed => Self { spec: *spec, stops: Vec::new() },
            _ if grid::is_slider(spec) => Self::slider(*spec, &grid::values(spec)),
            _ => Self { spec: *spec, stops: (spec.min..=spec.max).collect() },
        }
    }
}

/// A figure before a move.
#[derive(Clone)]
pub struct Start {
    /// `page`, the main choice on that page, or the name of a figure of the chapter.
    pub name: String,
    pub link: Link,
    /// The control that the reader has set first, and its value.
    pub choice: Option<(&'static str, String)>,
    /// The controls that are visible whenever they apply.
    pub controls: Vec<Control>,
    pub view: usize,
    /// True for a diagram's page, whose controls open the example of another subject.
    pub is_page: bool,
    /// True if the figure has `perform="false"`.
    pub keeps_times: bool,
    /// True if the figure's own sentence replaces an author's caption after a change.
    pub has_live_caption: bool,
    /// True if the figure rests at the end of its [cycle](Figure::cycle).
    pub has_cycle: bool,
    /// The attributes `against`, `observer` and `titles` of a pair.
    pub pair: Option<[String; 3]>,
}

/// The rows of one control at one start. Without a control, the only row is the start itself.
pub struct Series {
    pub start: String,
    pub control: Option<Spec>,
    /// The control's value at the start.
    pub origin: u64,
    pub rows: Vec<Row>,
}

/// A figure at rest.
pub struct Row {
    /// The value to which the control has moved.
    pub value: u64,
    /// The link to the run, with the playhead and the view.
    pub link: String,
    pub texts: Vec<Text>,
    pub evidence: Evidence,
}

/// A displayed text.
pub struct Text {
    /// The place of the text, such as `caption`. For the result's title, it is the tone.
    pub place: &'static str,
    pub english: String,
    pub messages: Vec<Message>,
}

impl Text {
    /// Reads a text with marks. A text without any message, such as a number, is one argument.
    fn new(place: &'static str, marked: &str, english: &str) -> Self {
        let (english, mut messages) = (messages::plain(english), messages::split(marked));
        if messages.is_empty() {
            messages.push(Message { template: "{}".to_owned(), arguments: vec![english.clone()] });
        }
        Self { place, english, messages }
    }

    /// Reads a label of the picture. Nearly every move changes its numbers, so only a start keeps
    /// the arguments. The ticks of an axis and the nodes' names have no message.
    fn label(marked: &str, is_start: bool) -> Self {
        let mut messages = messages::split(marked);
        if !is_start {
            messages.iter_mut().for_each(|message| message.arguments.clear());
        }
        Self { place: PICTURE, english: messages::plain(marked), messages }
    }
}

pub fn entry(id: &str) -> &'static Entry {
    catalogue::ENTRIES.iter().find(|entry| entry.id == id).expect(id)
}

/// Returns a page's opening, and the page after each other *main choice*. That is a value of the
/// first menu, of the subject menu or of a menu that an embedded figure shows, or a value that
/// reveals another control.
pub fn page_starts(entry: &'static Entry) -> Vec<Start> {
    let spec = |id: &&str| entry.specs.iter().find(|spec| spec.id == *id).expect(id);
    let page = Start {
        name: "page".to_owned(),
        link: Link::parse(entry.id).0,
        choice: None,
        controls: entry.controls.iter().map(|id| spec(id).into()).collect(),
        view: 0,
        is_page: true,
        keeps_times: false,
        has_live_caption: false,
        has_cycle: false,
        pair: None,
    };
    let (opened, visible) = (entry.open(&page.link), page.visible_controls());
    let is_new = |control: &Control| visible.iter().all(|it| it.spec.id != control.spec.id);
    let mut starts = vec![page.clone()];
    let menus = visible.iter().filter(|it| !grid::is_slider(&it.spec));
    for (index, Control { spec, stops }) in menus.enumerate() {
        let is_main = index == 0
            || entry.subjects.contains(&spec.id)
            || entry.controls[..entry.choices].contains(&spec.id);
        let values = stops.iter().map(|value| spec.text(*value));
        for value in values.filter(|it| opened.param_value(spec.id).as_ref() != Some(it)) {
            let name = format!("{}={value}", spec.id);
            let start = Start { name, choice: Some((spec.id, value)), ..page.clone() };
            if is_main || start.visible_controls().iter().any(is_new) {
                starts.push(start);
            }
        }
    }
    starts
}

impl Start {
    /// Returns the controls that the reader can move next.
    pub fn visible_controls(&self) -> Vec<Control> {
        let figure = self.open();
        let is_next = |Control { spec, .. }: &&Control| {
            let is_chosen = self.choice.as_ref().is_some_and(|(id, _)| *id == spec.id);
            !is_chosen && spec.applies(|id| figure.param_value(id))
        };
        self.controls.iter().filter(is_next).cloned().collect()
    }

    /// Moves a control to each of its stops, each time from a newly opened figure.
    pub fn series(&self, control: Option<&Control>) -> Series {
        let mut series = Series {
            start: self.name.clone(),
            control: control.map(|it| it.spec),
            origin: 0,
            rows: Vec::new(),
        };
        messages::marked(|| {
            let Some(Control { spec, stops }) = control else {
                let mut figure = self.open();
                let mut row = self.read(&mut figure, None, None);
                row.texts.extend(fault_test(&figure));
                return series.rows.push(row);
            };
            let mut titles = BTreeSet::new();
            for value in stops {
                let mut figure = self.open();
                let origin = figure.param_value(spec.id).expect(spec.id);
                let unlimited =
                    Spec { link_min: 0, interval_min: 0, link_max: params::LARGEST, ..*spec };
                series.origin = unlimited.parse_strict(&origin).expect(&origin);
                // A control sends no event for the value that it already has.
                if *value != series.origin {
                    let warning = self.set(&mut figure, spec.id, &spec.text(*value));
                    let mut row = self.read(&mut figure, Some(*value), warning);
                    // A fault test takes dozens of runs, so a slider has one for each result's title.
                    let title = row.texts[0].messages[0].template.clone();
                    if grid::is_slider(spec) && titles.insert(title) {
                        row.texts.extend(fault_test(&figure));
                    }
                    series.rows.push(row);
                }
            }
        });
        series
    }

    fn open(&self) -> Figure {
        let mut figure = self.open_link(&self.link);
        if let Some((id, value)) = &self.choice {
            self.set(&mut figure, id, value);
        }
        figure
    }

    fn open_link(&self, link: &Link) -> Figure {
        let open = |link: &Link| {
            let mut figure = entry(&link.diagram).open(link);
            figure.follow_scenario(link, scenario::performer);
            if self.keeps_times {
                figure.keep_times();
            }
            figure
        };
        let mut figure = open(link);
        if let Some([against, observer, titles]) = &self.pair {
            let first = figure.opened().to_string();
            let (second, _) = Link::parse(&figure::second_link(&first, against));
            figure.pair_with(open(&Link { names: link.names.clone(), ..second }), observer, titles);
        }
        while figure.work(SLICE) {}
        if self.has_cycle {
            self.end_cycle(&mut figure);
        } else if figure.opened().moment.is_none() {
            figure.seek(figure.representative_time());
        }
        figure
    }

    fn end_cycle(&self, figure: &mut Figure) {
        // A figure knows its view from its last picture.
        self.draw(figure);
        let pace = figure.cycle(self.view).pace;
        figure.seek(pace.last().map_or(Time::ZERO, |point| point.0));
    }

    /// Sets a control and waits until the figure rests. Returns the warning beside the control.
    fn set(&self, figure: &mut Figure, id: &str, value: &str) -> Option<String> {
        let entry = figure.entry();
        let opens_examples = self.is_page || figure.example().is_some();
        if let Some(link) = figure.subject_link(&format!("{id}={value}")).filter(|_| opens_examples)
        {
            *figure = self.open_link(&link);
            return None;
        }
        let (now, was_at_end) = (figure.now(), figure.now() >= figure.end());
        let paused = PlaybackState {
            moment: now,
            intended_moment: now,
            director: Director::Author,
            ..PlaybackState::default()
        };
        let Reaction { warning, moment, .. } = figure.react(Change::Control(id, value), paused);
        while figure.work(SLICE) {}
        figure.seek(moment.min(figure.end()));
        if self.has_cycle {
            self.end_cycle(figure);
        } else if entry.clock != Clock::Time && was_at_end && figure.report().caption.is_none() {
            figure.seek(figure.end());
        }
        warning.map(|it| it.message)
    }

    /// Draws the picture. A sketch keeps the texts of its first drawing, so it has only its shapes.
    fn draw(&self, figure: &mut Figure) -> Scene {
        if figure.entry().is_sketch(self.view) {
            return self.draw_shapes(figure);
        }
        self.draw_view(figure)
    }

    /// Draws the picture with one text for all messages, so that no shape follows a label's length.
    fn draw_shapes(&self, figure: &mut Figure) -> Scene {
        i18n::with_translator(|_, _| Some("text"), || self.draw_view(figure))
    }

    fn draw_view(&self, figure: &mut Figure) -> Scene {
        let frame = Frame { width: SIZE.0, height: SIZE.1, view: self.view, zoom: 1.0 };
        let mut scene = Scene::default();
        figure.draw(frame, &mut scene);
        scene
    }

    /// Reads the figure after the move to a `stop`, or else at the start.
    fn read(&self, figure: &mut Figure, stop: Option<u64>, warning: Option<String>) -> Row {
        let mut scene = self.draw(figure);
        // With all seeds, the same table shows that no other row needs the auxiliary runs.
        if scene.is_provisional
            || figure.report().headline.tone == Tone::Waiting
            || sampling::all_seeds()
        {
            auxiliary::complete(figure);
            scene = self.draw(figure);
        }
        // A name can replace words of a template, so the marks may hide it from the figure.
        let english = i18n::with_translator(
            |_, _| None,
            || texts(figure, self.has_live_caption, warning.clone()),
        );
        let both = texts(figure, self.has_live_caption, warning).into_iter().zip(english);
        let mut texts: Vec<_> = both
            .map(|((place, marked), (_, english))| Text::new(place, &marked, &english))
            .collect();
        if !figure.entry().is_sketch(self.view) {
            texts.extend(messages::labels(&scene).iter().map(|it| Text::label(it, stop.is_none())));
        }
        let view = figure.entry().view_ids().nth(self.view).filter(|_| self.view > 0);
        let link = Link { scenario: None, view: view.map(str::to_owned), ..figure.link(true) };
        let shapes = self.draw_shapes(figure);
        let evidence = Evidence::of(figure, &shapes);
        Row { value: stop.unwrap_or(0), link: link.to_string(), texts, evidence }
    }
}

/// Returns the sentences that the fault test adds to "Why?", as in `web/js/figure/fault-test.js`.
fn fault_test(figure: &Figure) -> impl Iterator<Item = Text> {
    let report = figure.fault_test().map_or_default(figure::FaultTest::finish);
    let sufficient = report.sufficient.into_iter().map(|it| it.text);
    let removals = report.removals.into_iter().map(|it| it.text);
    let sentences = report.notes.into_iter().chain(sufficient).chain(removals);
    sentences.map(|it| Text::new("fault-test", &it, &it))
}

/// Returns the texts beside the picture, each with its place. The caption follows
/// `web/js/figure/results.js`.
fn texts(
    figure: &Figure,
    has_live_caption: bool,
    warning: Option<String>,
) -> Vec<(&'static str, String)> {
    let report = figure.report();
    let tone = match report.headline.tone {
        Tone::Holds => "holds",
        Tone::Violated => "violated",
        Tone::Waiting => "waiting",
        Tone::Measured => "measured",
    };
    let (cause, cure) = report.explanation.map(|it| (it.cause, it.cure)).unzip();
    let narration = || {
        let mut cues = figure.narration().cues.into_iter();
        cues.rfind(|cue| cue.at <= figure.now()).map(|cue| cue.text)
    };
    let (plain, term) = report.headline.lines();
    let (plain, term) = (plain.to_owned(), term.map(str::to_owned));
    let texts = [
        (tone, Some(plain)),
        ("term", term),
        ("result", Some(report.headline.sentence)),
        ("network", report.network_effect),
        ("harmless", report.harmless_faults),
        ("caption", report.caption.or(cause).or_else(narration)),
        ("live-caption", has_live_caption.then(|| figure.conclusion(figure.now()))),
        ("scenario", report.scenario.and_then(|it| it.deviation)),
        ("why", figure.reason().map(|it| it.text)),
        ("button", cure.flatten().map(|it| it.label.to_owned())),
        ("warning", warning),
    ];
    let shown =
        |(place, text): (_, Option<String>)| Some((place, text.filter(|it| !it.is_empty())?));
    texts.into_iter().filter_map(shown).collect()
}
