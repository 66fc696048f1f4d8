//! The JavaScript interface to one live figure. Times are microseconds, and results have the types
//! of [`wire`].
//!
//! A *figure* is a diagram opened with the settings of a *link*. It computes one simulated run, and
//! shows it at the *playhead* time. Most methods forward to [`Figure`], and use these terms:
//!
//! - A *target* is an object in the picture, such as a node. A *hit region* is its clickable area.
//! - An *intervention* is a reader's change to the run, such as a crash.
//! - A *curve* charts a measurement across a slider's range, from *sampled runs* with many seeds.
//! - *Auxiliary runs* supply measurements that appear next to the main run. They can be divided
//!   into numbered *work items* for web workers.
//! - The *narration* is a list of timed sentences that describe the run.

mod changes;
mod fault_test;
mod links;
mod panes;
mod sketch;

use crate::js::{to_js, to_js_or_undefined};
use figure::curves::SampledRun;
use figure::wire;
use figure::{Action, Entry, Figure, Frame, Narration, Report};
use i18n::tr;
use machine::Time;
use params::{Link, Warning};
use scene::tokens::Theme;
use scene::{Glide, Hit, Playback, Point, Scene, SeriesId, Target};
use std::cell::{Cell, RefCell};
use wasm_bindgen::prelude::*;
use web_sys::CanvasRenderingContext2d;

thread_local! {
    /// The diagrams of this module.
    static ENTRIES: RefCell<Vec<&'static Entry>> = const { RefCell::new(Vec::new()) };
    static AFTER_OPENING: Cell<fn(&mut Figure, &Link)> = const { Cell::new(|_, _| {}) };
}

/// Registers the diagrams of this WebAssembly module. Each program calls it once, on loading.
/// Diagrams that a program does not list are left out of its module.
///
/// It also installs a panic hook, which logs the panic with its location and throws an error that
/// the page can catch and show.
pub fn run(entries: Vec<&'static Entry>) {
    std::panic::set_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        wasm_bindgen::throw_str(&info.to_string());
    }));
    ENTRIES.set(entries);
}

/// Sets the function that completes each figure that this module opens.
pub fn after_opening(complete: fn(&mut Figure, &Link)) {
    AFTER_OPENING.set(complete);
}

/// Returns the hash of a link's run as 16 hexadecimal digits. Native builds give the same hash.
///
/// # Errors
/// Fails if this module does not contain the diagram.
#[wasm_bindgen]
pub fn run_hash(link: &str) -> Result<String, JsError> {
    let (link, _) = Link::parse(link);
    let mut figure = entry(&link)?.open(&link);
    Ok(format!("{:016x}", figure.hash()))
}

/// Words all later hints for a touch screen, or for a mouse.
#[wasm_bindgen]
pub fn set_touch(is_touch: bool) {
    i18n::set_touch(is_touch);
}

/// A live figure and its most recently drawn scene.
#[wasm_bindgen]
pub struct Player {
    figure: Figure,
    /// The warnings from parsing the link.
    warnings: Vec<Warning>,
    scene: Scene,
    glide: Glide,
    /// The size, view and zoom of the next picture.
    frame: Frame,
    device_pixel_ratio: f64,
    last_sent: LastSent,
    /// The experiment for the latest "Why?".
    fault_test: Option<figure::FaultTest>,
    /// The scene and the theme on the canvas, if [`Player::paint_changes`] has painted them.
    on_canvas: Option<(Scene, Theme)>,
}

/// The values last sent to the page, which are not sent again while they stay the same.
#[derive(Default)]
struct LastSent {
    report: Option<Report>,
    narration: Option<Narration>,
    hits: Option<Vec<Hit>>,
}

#[wasm_bindgen]
impl Player {
    /// Opens a link.
    ///
    /// # Errors
    /// Fails if this module does not contain the diagram, or if the link is of a later release.
    #[wasm_bindgen(constructor)]
    pub fn new(link: &str) -> Result<Player, JsError> {
        let (link, warnings) = Link::parse(link);
        let mut figure = open(&link)?;
        figure.set_pane_tabs(false);
        Ok(Self {
            figure,
            warnings,
            scene: Scene::default(),
            glide: Glide::default(),
            frame: Frame { width: 0.0, height: 0.0, view: figure::MAIN_VIEW, zoom: 1.0 },
            device_pixel_ratio: 1.0,
            last_sent: LastSent::default(),
            fault_test: None,
            on_canvas: None,
        })
    }

    /// Returns the static description of the diagram.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Schema")]
    pub fn schema(&self) -> JsValue {
        to_js(&wire::Schema::of(self.figure.entry()))
    }

    /// Returns the warnings about invalid link values and about limits that the run has hit.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Issue[]")]
    pub fn issues(&self) -> JsValue {
        to_js(&[&self.warnings, self.figure.warnings()].concat())
    }

    /// Returns the values of all parameters, in the schema's order.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Value[]")]
    pub fn values(&self) -> JsValue {
        to_js(&wire::values(&self.figure))
    }

    /// Returns the value of one parameter in link syntax.
    #[must_use]
    pub fn value(&self, id: &str) -> Option<String> {
        self.figure.param_value(id)
    }

    /// Sets a parameter and recomputes the run. Returns a warning if there is one.
    #[wasm_bindgen(unchecked_return_type = "wire.Issue | undefined")]
    pub fn set(&mut self, id: &str, text: &str) -> JsValue {
        to_js_or_undefined(self.figure.set_param(id, text).err().as_ref())
    }

    /// Adds the status of the link's scenario to the report. See [`Figure::check_scenario`].
    pub fn check_scenario(&mut self) {
        self.figure.check_scenario();
    }

    /// Lays out the chart below the sliders in the given size, as far as its runs are computed.
    #[wasm_bindgen(unchecked_return_type = "wire.ChartView | undefined")]
    pub fn chart(&mut self, width: f32, height: f32) -> JsValue {
        to_js_or_undefined(self.figure.curves().and_then(|it| it.view(width, height)).as_ref())
    }

    /// Chooses the sliders that can have the curve.
    pub fn choose_curves(&mut self, ids: Vec<String>) {
        self.figure.choose_curves(ids);
    }

    /// Selects the slider whose curve the small chart and the view "Many runs" show.
    pub fn enlarge_curve(&mut self, id: &str) {
        self.figure.enlarge_curve(id);
    }

    /// Returns the id of the slider whose curve the view "Many runs" shows.
    pub fn enlarged_curve(&mut self) -> Option<String> {
        self.figure.enlarged_curve().map(str::to_owned)
    }

    /// Takes up to `count` of the runs that the curves still need.
    #[wasm_bindgen(unchecked_return_type = "wire.SampledRun[]")]
    pub fn take_pending_runs(&mut self, count: usize) -> JsValue {
        to_js(&self.figure.curves().map_or_default(|curves| curves.take_pending(count)))
    }

    /// Computes sampled runs of this diagram, usually in a worker. Each link has one seed.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.SampledRun[]")]
    pub fn sample_runs(&self, links: Vec<String>, seeds: &[u32]) -> JsValue {
        let run = |(link, &seed)| SampledRun { link, seed, values: Vec::new() };
        let mut runs: Vec<SampledRun> = links.into_iter().zip(seeds).map(run).collect();
        runs.iter_mut().for_each(|run| self.figure.entry().sample(run));
        to_js(&runs)
    }

    /// Stores the values of a sampled run, with NaN for a missing value.
    pub fn add_sampled_run(&mut self, link: String, seed: u32, values: &[f64]) {
        let values = values.iter().map(|value| value.is_finite().then_some(*value)).collect();
        if let Some(curves) = self.figure.curves() {
            curves.add_results(vec![SampledRun { link, seed, values }]);
        }
    }

    /// Computes about `events` more events, then auxiliary runs. Returns true while work remains.
    pub fn work(&mut self, events: u32) -> bool {
        self.figure.work(events) || self.figure.work_auxiliary(events)
    }

    /// Computes about `events` more events, without auxiliary runs. Returns true while the run
    /// itself has work left.
    pub fn work_on_run(&mut self, events: u32) -> bool {
        self.figure.work(events)
    }

    /// Stores the results of work items from workers, and returns up to `count` pending items.
    pub fn share(&mut self, results: &[f32], count: usize) -> Vec<usize> {
        let pending = self.figure.work_items().map(|items| {
            items.add_results(results);
            items.next_pending(count)
        });
        pending.unwrap_or_default()
    }

    /// Runs work items in a worker. Pass the results to [`Player::share`] on the page's player for
    /// the same link.
    pub fn run_units(&mut self, units: &[usize]) -> Vec<f32> {
        self.figure.work_items().map_or_default(|work| work.run(units))
    }

    /// Returns the time of the playhead.
    #[must_use]
    pub fn now(&self) -> f64 {
        to_micros(self.figure.now())
    }

    /// Returns the end time of the run.
    #[must_use]
    pub fn end(&self) -> f64 {
        to_micros(self.figure.end())
    }

    /// Returns a good time at which to show the computed run while it is paused.
    #[must_use]
    pub fn representative_time(&self) -> f64 {
        to_micros(self.figure.representative_time())
    }

    /// Returns the time up to which the run is computed.
    #[must_use]
    pub fn computed(&self) -> f64 {
        to_micros(self.figure.computed_until())
    }

    /// Returns the number of events computed so far.
    #[must_use]
    pub fn events(&self) -> f64 {
        self.figure.event_count() as f64
    }

    /// Moves the playhead.
    pub fn seek(&mut self, to: f64) {
        self.figure.seek(from_micros(to));
    }

    /// Moves the playhead by one event.
    pub fn step(&mut self, forward: bool) {
        self.figure.step(forward);
    }

    /// Applies an action, given its kind and its code. Returns a warning if there is one.
    #[wasm_bindgen(unchecked_return_type = "wire.Issue | undefined")]
    pub fn act(&mut self, kind: &str, code: &str) -> JsValue {
        // An action that cannot be parsed is ignored without a warning.
        let result = Action::from_kind(kind, code).map(|action| self.figure.apply_action(&action));
        to_js_or_undefined(result.and_then(Result::err).as_ref())
    }

    /// Returns the run's interventions in time order.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Intervened[]")]
    pub fn interventions(&self) -> JsValue {
        to_js(&self.figure.interventions())
    }

    /// Removes the intervention at `index`.
    pub fn forget(&mut self, index: usize) {
        self.figure.remove_intervention(index);
    }

    /// Returns the actions available on a target, or on the whole figure (`""`).
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Choice[]")]
    pub fn menu(&self, target: &str) -> JsValue {
        to_js(&self.figure.menu(&Target::parse(target)))
    }

    /// Returns the action for a pointer trail, given as alternating x and y coordinates.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Action | undefined")]
    pub fn drawn(&self, trail: &[f32]) -> JsValue {
        let (points, _) = trail.as_chunks::<2>();
        let points: Vec<Point> = points.iter().map(|&[x, y]| Point { x, y }).collect();
        to_js_or_undefined(self.figure.gesture_action(&points).as_ref())
    }

    /// Sets the size in CSS pixels, the device pixel ratio and the index of the view.
    pub fn frame(&mut self, width: f32, height: f32, ratio: f64, view: usize) {
        self.frame = Frame { width, height, view, ..self.frame };
        self.device_pixel_ratio = ratio;
        self.on_canvas = None;
    }

    /// Sets the visible time span, as a multiple of the default span.
    pub fn zoom(&mut self, zoom: f32) {
        self.frame.zoom = zoom;
    }

    /// Chooses whether later pictures are for print, and so have no words of the interface.
    pub fn set_print(&mut self, print: bool) {
        self.scene.print = print;
    }

    /// Sets the distance by which the picture trails the playhead and the last change of settings.
    pub fn glide(&mut self, steps: f32, change: f32) {
        self.glide = Glide { steps, change };
    }

    fn draw(&mut self, is_playing: bool) {
        let play = Playback { is_playing, glide: self.glide, ..Playback::PAUSED };
        self.figure.draw_with(self.frame, play, &mut self.scene);
    }

    /// Draws the run at the playhead.
    pub fn paint(&mut self, context: &CanvasRenderingContext2d, dark: bool) {
        self.draw(false);
        crate::paint(context, &self.scene, theme(dark), self.device_pixel_ratio);
        self.on_canvas = None;
    }

    /// Draws a frame of a playback, and paints only the areas that have changed since the last
    /// call. After a call of `frame` or `paint`, it paints the whole picture.
    pub fn paint_changes(&mut self, context: &CanvasRenderingContext2d, dark: bool) {
        self.draw(true);
        let (scene, theme, ratio) = (&self.scene, theme(dark), self.device_pixel_ratio);
        let earlier = self.on_canvas.take().filter(|(_, earlier_theme)| *earlier_theme == theme);
        match earlier.and_then(|(earlier, _)| scene.changes_since(&earlier)) {
            Some(areas) => crate::paint::paint_areas(context, scene, &areas, theme, ratio),
            None => crate::paint(context, scene, theme, ratio),
        }
        let Scene { width, height, pointed, .. } = *scene;
        let (items, segments) = (scene.items.clone(), scene.segments.clone());
        let copy = Scene { width, height, pointed, items, segments, ..Scene::default() };
        self.on_canvas = Some((copy, theme));
    }

    /// Returns true if the last drawn picture lacks a result that is still being computed.
    #[must_use]
    pub fn is_provisional(&self) -> bool {
        self.scene.is_provisional
    }

    /// Returns the focusable hit regions of the last drawn picture, or `undefined` if they have not
    /// changed.
    #[wasm_bindgen(unchecked_return_type = "wire.Hit[] | undefined")]
    pub fn hits(&mut self) -> JsValue {
        // The page makes a button for each region. Regions with the same target share the first.
        let mut buttons: Vec<&Hit> = Vec::new();
        for hit in self.scene.hits.iter().filter(|hit| hit.focusable) {
            if buttons.iter().all(|button| button.target != hit.target) {
                buttons.push(hit);
            }
        }
        if let Some(sent) = &self.last_sent.hits
            && sent.iter().eq(buttons.iter().copied())
        {
            return JsValue::UNDEFINED;
        }
        let hits = to_js(&buttons.iter().copied().map(wire::Hit::of).collect::<Vec<_>>());
        self.last_sent.hits = Some(buttons.into_iter().cloned().collect());
        hits
    }

    /// Returns every hit region of the last drawn picture, including those that are not focusable.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Hit[]")]
    pub fn objects(&self) -> JsValue {
        to_js(&self.scene.hits.iter().map(wire::Hit::of).collect::<Vec<_>>())
    }

    /// Returns every item that can be highlighted in the picture at the playhead, with repetitions.
    pub fn targets(&mut self) -> Vec<String> {
        self.draw(false);
        let mut targets = Vec::new();
        for hit in &self.scene.hits {
            targets.push(hit.target.as_str().to_owned());
            if !hit.symbol.is_empty() {
                targets.push(format!("sign:{}", hit.symbol));
            }
        }
        targets
    }

    /// Highlights targets and their related targets. `sign:ID` selects everything drawn with that
    /// legend symbol. Highlighting a chart series dims the other series.
    pub fn light(&mut self, targets: Vec<String>) {
        let targets = parse_targets(targets);
        self.scene.pointed = targets.iter().find_map(SeriesId::from_target);
        self.figure.set_highlights(targets);
    }

    /// Returns a full description of a target.
    #[must_use]
    pub fn describe(&self, target: &str) -> Option<String> {
        self.figure.describe(&Target::parse(target))
    }

    /// Returns the indices of the legend symbols that appear in the last drawn picture.
    #[must_use]
    pub fn signs(&self) -> Vec<usize> {
        let symbols = self.figure.entry().legend.iter().enumerate();
        let is_drawn = |id: &str| self.scene.hits.iter().any(|hit| hit.symbol == id);
        symbols.filter(|(_, symbol)| is_drawn(symbol.id)).map(|(index, _)| index).collect()
    }

    /// Draws a sample of the legend symbol at `index`.
    pub fn sample(&self, context: &CanvasRenderingContext2d, index: usize, ratio: f64, dark: bool) {
        if let Some(symbol) = self.figure.entry().legend.get(index) {
            crate::paint(context, &symbol.sample(), theme(dark), ratio);
        }
    }

    /// Returns the hit region at a point of the last drawn picture. Touch has a larger tolerance.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Hit | undefined")]
    pub fn hit(&self, x: f32, y: f32, touch: bool) -> JsValue {
        let reach = if touch { scene::REACH_TOUCH } else { scene::REACH_MOUSE };
        to_js_or_undefined(self.scene.hit_test(Point { x, y }, reach).map(wire::Hit::of).as_ref())
    }

    /// Returns the report at the playhead, or `undefined` if it has not changed.
    #[wasm_bindgen(unchecked_return_type = "wire.Report | undefined")]
    pub fn report(&mut self) -> JsValue {
        let report = self.figure.report();
        if self.last_sent.report.as_ref() == Some(&report) {
            return JsValue::UNDEFINED;
        }
        to_js(self.last_sent.report.insert(report))
    }

    /// Returns the narration of the computed part, or `undefined` if it has not changed.
    #[wasm_bindgen(unchecked_return_type = "wire.Narration | undefined")]
    pub fn narration(&mut self) -> JsValue {
        let narration = self.figure.narration_of(self.frame.view);
        if self.last_sent.narration.as_ref() == Some(&narration) {
            return JsValue::UNDEFINED;
        }
        to_js(self.last_sent.narration.insert(narration))
    }

    /// Returns the time at which the effect of an action at `from` is visible, according to the
    /// narration that was last returned.
    #[must_use]
    pub fn consequence(&self, from: f64) -> f64 {
        let from = from_micros(from);
        to_micros(
            self.last_sent.narration.as_ref().map_or(from, |narration| narration.consequence(from)),
        )
    }

    /// Returns a moment, from the playhead on, at which the computed run has completed a task.
    pub fn completion(&mut self, task: &str) -> Option<f64> {
        figure::guidance::completion(&mut self.figure, task).map(to_micros)
    }

    /// Returns the plain answer to "Why?" about the result at the playhead, if there is one.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.Reason | undefined")]
    pub fn reason(&self) -> JsValue {
        to_js_or_undefined(self.figure.reason().as_ref().map(wire::Reason::of).as_ref())
    }

    /// Returns the event log lines since the previous call, oldest first. After a forward step, the
    /// lines also cover routine events.
    #[wasm_bindgen(unchecked_return_type = "wire.FeedLine[]")]
    pub fn say(&mut self) -> JsValue {
        to_js(&self.figure.take_log_lines())
    }

    /// Describes the picture at the playhead, optionally with the result.
    #[must_use]
    pub fn alt_text(&self, with_result: bool) -> String {
        figure::alt_text(&self.figure, self.frame.view, with_result)
    }

    /// Returns the content of the picture as a table.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.TextAlternative")]
    pub fn text_alternative(&self) -> JsValue {
        to_js(&self.figure.text_alternative())
    }

    /// Computes the rest of the run and returns its hash as 16 hexadecimal digits.
    pub fn hash(&mut self) -> String {
        format!("{:016x}", self.figure.hash())
    }
}

/// Returns the diagrams of this module.
#[must_use]
pub fn entries() -> Vec<&'static Entry> {
    ENTRIES.with_borrow(Vec::clone)
}

/// Opens a link. In a module with the compiler, the figure follows the link's scenario.
fn open(link: &Link) -> Result<Figure, JsError> {
    let mut figure = entry(link)?.open(link);
    AFTER_OPENING.get()(&mut figure, link);
    Ok(figure)
}

fn entry(link: &Link) -> Result<&'static Entry, JsError> {
    link.check_version().map_err(|message| JsError::new(&message))?;
    let find_entry = |entries: &Vec<&'static Entry>| {
        entries.iter().find(|entry| entry.id == link.diagram).copied()
    };
    ENTRIES.with_borrow(find_entry).ok_or_else(|| JsError::new(tr!("there is no such figure")))
}

/// Converts a time to microseconds. A double represents every time in a run exactly.
fn to_micros(time: Time) -> f64 {
    time.as_us() as f64
}

fn from_micros(micros: f64) -> Time {
    Time::us(micros.max(0.0) as u64)
}

fn theme(dark: bool) -> Theme {
    if dark { Theme::Dark } else { Theme::Light }
}

/// Converts the targets that a script passes in text form.
fn parse_targets(texts: Vec<String>) -> Vec<Target> {
    texts.into_iter().map(|text| Target::parse(&text)).collect()
}
