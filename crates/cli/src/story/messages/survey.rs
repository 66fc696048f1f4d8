//! Plays a story as its readers may, to find the messages that its figure shows.

use super::log::{Log, record};
use super::place::Place;
use anyhow::{Result, anyhow};
use catalogue::ENTRIES;
use content::lessons::Step;
use content::story::{Story, print};
use figure::{Entry, Figure, Frame, MenuItem, Report, image, wire};
use i18n::translate;
use lab::slides::{self, Format, Slides};
use machine::Time;
use params::{Kind, Link, Spec};
use scene::metrics::with_wider_text;
use scene::{Scene, Target};
use serde_json::json;
use site::standalone;
use std::collections::BTreeSet;

/// The sizes of a picture on a phone, in a column of text, on a page and in print. The last value is
/// true for print.
const SIZES: [(f32, f32, bool); 4] =
    [(340.0, 300.0, false), (640.0, 360.0, false), (902.0, 460.0, false), (640.0, 440.0, true)];

/// The size of the chart beside a slider.
const CHART_SIZE: (f32, f32) = (300.0, 150.0);

/// The factor by which a translation may be wider than English, so that shorter forms are drawn.
const WIDENING: f32 = 1.4;

/// The number of moments at which a story's own run is looked at, and that for a changed run.
const MOMENTS: u64 = 100;
const MOMENTS_OF_VARIANT: u64 = 12;

/// Returns the keys of a story's messages, each with its place, in the order of their first use.
/// With `explores`, the reader also opens the controls and intervenes.
///
/// # Errors
/// Fails if a step's link is invalid.
pub fn messages(story: &Story, explores: bool) -> Result<Vec<(Place, &'static str)>> {
    let mut survey = Survey { story, explores, log: Log::default(), actions: Vec::new() };
    let mut outcome = Ok(());
    let keys = record(|| outcome = survey.run());
    outcome?;
    Ok(keys.into_iter().filter_map(|key| Some((survey.log.place_of(key)?, key))).collect())
}

/// Returns true if the story's figure has only the parts that the story selects.
pub fn is_small(story: &Story) -> bool {
    story.verdicts.is_some() || story.controls.is_some()
}

struct Survey<'a> {
    story: &'a Story,
    explores: bool,
    log: Log,
    /// The items of the menus at the steps of the present run, each with its step's moment.
    actions: Vec<(Time, MenuItem)>,
}

impl Survey<'_> {
    fn run(&mut self) -> Result<()> {
        for steps in self.story.steps.chunk_by(|a, b| a.link == b.link) {
            let mut named = self.story.compute(ENTRIES, &steps[0]).map_err(|it| anyhow!(it))?;
            let entry = named.entry();
            let views: BTreeSet<_> = steps.iter().map(|step| view_of(entry, step)).collect();
            self.see_steps(&mut named, steps);
            // A name replaces words such as "Client 1", so that a message's words would not be found.
            let link = Link { names: String::new(), ..named.link(false) };
            let mut figure = entry.open(&link);
            image::run_to_end(&mut figure);
            self.see_steps(&mut figure, steps);
            self.see_run(&mut figure, &views, Place::Picture);
            self.see_controls(&mut figure, &views);
            // The caption shows the hint after a reader has left the story's run.
            self.log.see(Place::Changed, [translate(entry.hint)]);
            self.log.see(Place::Changed, entry.touch_hint.map(translate));
            if self.explores {
                self.see_fault_tests(&mut entry.open(&link), steps);
                self.explore(&mut figure, &views);
            }
        }
        self.see_gif()?;
        self.see_printed_labels();
        Ok(())
    }

    fn see_steps(&mut self, figure: &mut Figure, steps: &[Step]) {
        self.actions.clear();
        for step in steps {
            figure.seek(step.at);
            let view = view_of(figure.entry(), step);
            // The first call also computes the curves of the view "Many runs".
            let printed =
                image::print_scene(figure, &image::PrintOptions::for_view(view, &step.link));
            let menus = printed.hits.iter().flat_map(|hit| figure.menu(&hit.target));
            self.actions.extend(menus.map(|item| (step.at, item)));
            self.see_moment(figure, view, Place::Picture);
            with_wider_text(WIDENING, || self.see_moment(figure, view, Place::Picture));
        }
    }

    /// Asks "Why?" at each step, which repeats the run without its faults.
    fn see_fault_tests(&mut self, figure: &mut Figure, steps: &[Step]) {
        image::run_to_end(figure);
        for step in steps {
            figure.seek(step.at);
            let report = figure.fault_test().map(figure::FaultTest::finish);
            self.log.see_json(Place::Exploring, &json!(report));
        }
    }

    /// Looks at moments throughout a run. No text gets a more visible place than `floor`.
    fn see_run(&mut self, figure: &mut Figure, views: &BTreeSet<usize>, floor: Place) {
        let cues: Vec<_> = views.iter().flat_map(|view| figure.narration_of(*view).cues).collect();
        self.log.see(Place::Timeline.max(floor), cues.iter().map(|cue| &cue.name));
        self.log.see(Place::Exploring, cues.iter().map(|cue| &cue.text));
        let count = if floor == Place::Picture { MOMENTS } else { MOMENTS_OF_VARIANT };
        let end = figure.end();
        let regular = (0..=count).map(|index| end * index / count);
        let described = cues.iter().map(|cue| cue.at).take(count as usize);
        for at in regular.chain(described).collect::<BTreeSet<_>>() {
            figure.seek(at);
            views.iter().for_each(|view| self.see_moment(figure, *view, floor));
            self.log
                .see(Place::Exploring, figure.take_log_lines().into_iter().map(|line| line.text));
        }
    }

    fn see_moment(&mut self, figure: &mut Figure, view: usize, floor: Place) {
        let mut targets = BTreeSet::new();
        figure.offer_other_panes(true);
        for (width, height, print) in SIZES {
            let mut scene = Scene { print, ..Scene::default() };
            let frame = Frame { width, height, view, zoom: 1.0 };
            let tabs = figure.pane_tabs(frame);
            self.log.see(Place::Buttons.max(floor), tabs.iter().map(|tab| tab.label));
            let height = height.max(figure.stacked_height(view, width).unwrap_or_default());
            let keys = record(|| figure.draw(Frame { height, ..frame }, &mut scene));
            self.log.see_scene(floor, &scene, keys);
            self.log.see(Place::Pointer.max(floor), scene.hits.iter().map(|hit| &hit.label));
            let is_drawn = |id: &str| scene.hits.iter().any(|hit| hit.symbol == id);
            let symbols = figure.entry().legend.iter().filter(|symbol| is_drawn(symbol.id));
            self.log.see(Place::Exploring, symbols.map(figure::LegendSymbol::label));
            targets.extend(scene.hits.iter().map(|hit| hit.target.as_str().to_owned()));
        }
        for target in targets.iter().map(|target| Target::parse(target)) {
            let labels = figure.menu(&target).into_iter().map(|item| item.label);
            self.log.see(Place::Pointer.max(floor), labels.chain(figure.describe(&target)));
        }
        self.log.see(
            Place::ScreenReader.max(floor),
            [true, false].map(|it| figure::alt_text(figure, view, it)),
        );
        self.log.see_json(Place::Exploring, &json!(figure.text_alternative()));
        self.log.see_json(Place::Exploring, &json!(figure.menu(&Target::parse(""))));
        self.see_results(figure, floor);
    }

    fn see_results(&mut self, figure: &Figure, floor: Place) {
        let report = figure.report();
        self.log.see_json(Place::Exploring, &json!(report));
        let Report { headline, verdicts, explanation, note, .. } = report;
        let (visible, clicked) = (Place::Result.max(floor), Place::Pointer.max(floor));
        if let Some(ids) = self.story.verdict_ids() {
            for verdict in verdicts.into_iter().filter(|verdict| ids.contains(&verdict.id)) {
                self.log.see(visible, [verdict.label]);
                self.log.see(clicked, [verdict.explanation]);
            }
        } else {
            self.log.see(visible, [headline.title, headline.sentence]);
            self.log.see(visible, headline.plain.or(headline.term));
            self.log.see(clicked, figure.reason().map(|reason| reason.text));
        }
        self.log.see_json(Place::Changed.max(floor), &json!((explanation, note)));
    }

    /// Looks at the visible controls, and at the runs to which they lead.
    fn see_controls(&mut self, figure: &mut Figure, views: &BTreeSet<usize>) {
        let entry = figure.entry();
        let usual = if is_small(self.story) { &[] } else { entry.controls };
        let applies = |id: &&str| {
            let spec = entry.specs.iter().find(|spec| spec.id == *id);
            spec.is_some_and(|spec| spec.applies(|id| figure.param_value(id)))
        };
        let usual = usual.iter().copied().take(entry.choices).filter(applies).collect();
        let ids = self.story.control_ids().unwrap_or(usual);
        for spec in entry.specs.iter().filter(|spec| ids.contains(&spec.id)) {
            self.log.see(Place::Buttons, [translate(spec.label), &spec.unit()]);
            if let Kind::Choice(options) = spec.kind {
                self.log.see(Place::Buttons, options.iter().map(|option| translate(option.label)));
            }
            self.log.see(Place::Buttons, values_of(spec).into_iter().map(|it| spec.display(it)));
            self.see_variants(figure, spec, views, Place::Changed);
        }
        if is_small(self.story) && !ids.is_empty() {
            figure.choose_curves(ids.into_iter().map(str::to_owned).collect());
            self.see_chart(figure, Place::Buttons);
        }
        if let figure::Clock::Steps(name) = entry.clock {
            self.log.see(Place::Timeline, [translate(name)]);
        }
    }

    fn see_chart(&mut self, figure: &mut Figure, place: Place) {
        let (entry, (width, height)) = (figure.entry(), CHART_SIZE);
        if let Some(curves) = figure.curves() {
            self.log.see_json(place, &json!(curves.view(width, height)));
            curves.complete(entry);
            self.log.see_json(place, &json!(curves.view(width, height)));
        }
    }

    fn see_variants(
        &mut self,
        figure: &Figure,
        spec: &Spec,
        views: &BTreeSet<usize>,
        floor: Place,
    ) {
        for value in values_of(spec) {
            let mut variant = figure.entry().open(&figure.link(false));
            let adjustment = variant.adjust(spec.id, &spec.text(value));
            self.log.see_json(floor, &json!(adjustment.warning));
            while variant.work(image::SLICE) {}
            self.see_run(&mut variant, views, floor);
        }
    }

    /// Opens the other views, changes the main controls, and tries the actions in the menus.
    fn explore(&mut self, figure: &mut Figure, views: &BTreeSet<usize>) {
        let entry = figure.entry();
        if !is_small(self.story) {
            self.log.see_json(Place::Exploring, &json!(wire::Schema::of(entry)));
            self.log.see_json(Place::Exploring, &json!(wire::values(figure)));
            self.see_chart(figure, Place::Exploring);
            self.see_run(figure, &(0..entry.tabs().count()).collect(), Place::Exploring);
            for spec in entry.specs.iter().filter(|spec| entry.controls.contains(&spec.id)) {
                self.see_variants(figure, spec, views, Place::Exploring);
            }
        }
        let mut tried = BTreeSet::new();
        for (at, MenuItem { action, label, .. }) in std::mem::take(&mut self.actions) {
            // Labels that differ only in their ids, such as "Crash A", are one kind of action.
            if tried.insert(label.replace(|c: char| !c.is_lowercase(), "")) {
                let mut variant = entry.open(&figure.link(false));
                while variant.work(image::SLICE) {}
                variant.seek(at);
                self.log.see(
                    Place::Exploring,
                    variant.apply_action(&action).err().map(|it| it.message),
                );
                while variant.work(image::SLICE) {}
                self.log.see_json(Place::Exploring, &json!(variant.interventions()));
                self.see_run(&mut variant, views, Place::Exploring);
            }
        }
    }

    fn see_gif(&mut self) -> Result<()> {
        let story = slides::Story::from_json(&self.story.link_json())?;
        let mut slides = Slides::of_story(&story, &Format::default())?;
        for scene in (0..).map_while(|index| slides.draw(index)) {
            self.log.see_scene(Place::Picture, &scene, Vec::new());
        }
        Ok(())
    }

    fn see_printed_labels(&mut self) {
        self.log.see(Place::Print, [print::step_label(1), print::figure_label(1)]);
        if self.story.steps.iter().any(|step| step.question.is_some()) {
            self.log.see(Place::Print, [print::question_label(), print::answers_heading()]);
            self.log.see(Place::Print, [print::answer_label(1), print::answer_reference(1)]);
        }
        self.log.see(Place::Print, [print::link_label(), standalone::footer()]);
    }
}

fn view_of(entry: &Entry, step: &Step) -> usize {
    entry.view_index(step.view.as_deref()).unwrap_or(figure::MAIN_VIEW)
}

/// Returns every value of a menu, and the ends and the default of a slider.
fn values_of(spec: &Spec) -> BTreeSet<u64> {
    match spec.kind {
        Kind::Choice(options) => (0..options.len() as u64).collect(),
        Kind::Switch => [0, 1].into(),
        Kind::Seed => [spec.default].into(),
        _ => [spec.min, spec.default, spec.max].into(),
    }
}
