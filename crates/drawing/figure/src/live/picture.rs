//! Draws a figure's views, and keeps the sheet from which its sketch and its sequence are drawn.

use super::Figure;
use super::pane_choice::PaneState;
use crate::curves::draw_chart;
use crate::highlight::highlight;
use crate::knowledge::Incomparable;
use crate::panes::SUMMARY;
use crate::sketch::{CLIENTS_MAX, Drawing, LATENCY_KEYS, Medium, NODES_MAX, Sheet, Sketch};
use crate::target::FocusTarget;
use crate::{Frame, Narration, RunTarget};
use i18n::tr;
use machine::Time;
use scene::{Beat, Playback, Scene, Target, TextStyle};

/// The height of the sentence that replaces a sketch.
const NOTICE_HEIGHT: f32 = 96.0;

impl Figure {
    /// Clears `into` and draws the run at the playhead, as a paused picture.
    pub fn draw(&mut self, frame: Frame, into: &mut Scene) {
        self.draw_with(frame, Playback::PAUSED, into);
    }

    /// Like [`Figure::draw`], for any state of the playback. The figure adds its beat and its ghosts.
    pub fn draw_with(&mut self, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        let (scale, panes) = self.place_panes(frame);
        self.pane_state.scale = scale;
        let Frame { width, height, .. } = frame;
        into.clear(width / scale, height / scale);
        let can_change = self.has_controls || self.pane_state.offers_others;
        into.marks_choice = panes.len() > 1 || (can_change && !into.print);
        into.panes = panes;
        self.draw_view(Frame { width: into.width, height: into.height, ..frame }, play, into);
        if scale < 1.0 {
            scene::scale_scene(into, scale);
            (into.width, into.height) = (width, height);
        }
    }

    /// Draws the summary without its minor labels, and leaves the figure as it was.
    pub fn draw_thumbnail(&mut self, frame: Frame, into: &mut Scene) {
        let bare = self.names.clone().hiding(self.entry.minor_labels.iter().copied());
        let names = std::mem::replace(&mut self.names, bare);
        let pane_state = std::mem::replace(&mut self.pane_state, PaneState::new(vec![SUMMARY]));
        into.print = true;
        self.draw(frame, into);
        (self.names, self.pane_state) = (names, pane_state);
    }

    fn draw_view(&mut self, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        self.shows_curve = self.entry.is_many_runs(frame.view);
        self.shows_sketch = self.entry.is_sketch(frame.view);
        if self.shows_curve {
            // Called for its side effect of updating the curves.
            self.curves();
            return draw_chart(self.sliders.enlarged_curve(), into);
        }
        if let Some(drawing) = self.drawing(frame.view) {
            match self.sheet() {
                Ok(sheet) => (drawing.draw)(sheet, self.now().max(self.picture_start()), into),
                Err(notice) => {
                    let style = TextStyle::new(14.0).middle().muted();
                    into.fit_text(into.bounds().inset(16.0, 4.0), &[notice], style);
                }
            }
        } else {
            into.names.extend_from_slice(self.names.pairs());
            into.labels.extend_from_slice(self.names.labels());
            into.highlights.clone_from(&self.highlights);
            let (beat, ghosts) = (&self.beat(play.is_playing), Some(&self.comparison.ghosts));
            self.instance.draw(frame, Playback { beat, ghosts, ..play }, into);
            self.names.apply_to_scene(into);
        }
        let targets: Vec<Target> = self.highlights.iter().map(|it| self.resolved(it)).collect();
        highlight(into, &targets, &|target| self.instance.objects().related_targets(target));
    }

    /// Returns the emphasis at the playhead. A run has none until it is computed.
    pub fn beat(&self, is_playing: bool) -> Beat {
        if !self.status.is_judged {
            return Beat::default();
        }
        let mut beat = self.beats.get_or_init(|| self.narration()).beat_at(self.now(), is_playing);
        // A message that an author or a reader has highlighted is never faint.
        if !beat.key_messages.is_empty() {
            let plain = |target: &Target| match target.decode() {
                Some(FocusTarget::Focus(inner)) => inner,
                None => target.clone(),
            };
            beat.key_messages.extend(self.highlights.iter().map(plain));
        }
        beat
    }

    /// Returns a target with the id in place of an author's name: `n:c2` for `n:Bob`.
    #[must_use]
    pub fn resolved(&self, target: &Target) -> Target {
        match (target.decode(), target.decode()) {
            (Some(RunTarget::Process(name)), _) => {
                RunTarget::Process(self.names.id_of(name)).into()
            }
            (_, Some(FocusTarget::Focus(inner))) => {
                FocusTarget::Focus(self.resolved(&inner)).into()
            }
            _ => target.clone(),
        }
    }

    /// Returns the ids of the views that the menu "Inspect" offers for the present run.
    pub fn offered_views(&self) -> Vec<&'static str> {
        self.entry.offers.iter().filter(|it| (it.suits)(self)).map(|it| it.view).collect()
    }

    /// Returns true if all requests come from a script, and a sequence has room for all servers.
    /// The answer needs no computed run.
    pub fn has_short_sequence(&self) -> bool {
        let fits = |names: sim::NodeNames| usize::from(names.servers) <= NODES_MAX;
        self.params.is_scripted() && self.params.node_names().is_some_and(fits)
    }

    /// Names the parameters that have a control. With a latency slider, the sketch and the sequence
    /// state durations. With any control, a summary outlines the reader's choice.
    pub fn set_controls(&mut self, ids: &[&str]) {
        self.has_controls = !ids.is_empty();
        let is_shown = |key: &&str| ids.contains(key) && self.params.text(key).is_some();
        let shows_durations = LATENCY_KEYS.iter().any(is_shown);
        if std::mem::replace(&mut self.shows_durations, shows_durations) != shows_durations {
            self.status.sheet.take();
        }
    }

    /// Returns the code that draws a view, if that is the sketch or the sequence.
    pub(crate) fn drawing(&self, view: usize) -> Option<Drawing> {
        let sketcher = self.entry.sketcher.filter(|_| self.entry.is_sketch(view))?;
        Some(if self.entry.is_sequence(view) { sketcher.sequence } else { sketcher.sketch })
    }

    /// Returns the contents of the sketch and the sequence, with the author's names in all texts.
    ///
    /// # Errors
    /// Returns the sentence that the view shows instead.
    pub fn sheet(&self) -> Result<&Sheet, &str> {
        self.status.sheet.get_or_init(|| self.new_sheet()).as_ref().map_err(String::as_str)
    }

    /// Returns the height that a sketch or a sequence needs at a width. Other views fill any height.
    pub fn needed_height(&self, view: usize, width: f32) -> Option<f32> {
        self.height_on(Medium::Screen, view, width)
    }

    /// Like [`needed_height`](Self::needed_height), for any medium.
    pub fn height_on(&self, medium: Medium, view: usize, width: f32) -> Option<f32> {
        let height = self.drawing(view)?.height;
        Some(self.sheet().map_or(NOTICE_HEIGHT, |sheet| height(sheet, width, medium).ceil()))
    }

    /// Returns the time to which one step leads from `from` in a sketch or a sequence. Returns `None`
    /// in other views, and beyond the ends of the sketch. No step leads back beyond the link's `since`.
    pub fn visible_step(&self, view: usize, from: Time, forward: bool) -> Option<Time> {
        let start = self.since.map(|_| self.picture_start());
        let mut stops = (self.drawing(view)?.stops)(self.sheet().ok()?).into_iter();
        if forward { stops.find(|at| *at > from) } else { stops.rfind(|at| *at < from).or(start) }
    }

    /// Returns the link's `since` if that is within the run, and otherwise zero.
    pub fn picture_start(&self) -> Time {
        let end = self.instance.known_end().unwrap_or(Time::MAX);
        self.since.filter(|since| *since < end).unwrap_or(Time::ZERO)
    }

    /// Returns the time at which the link makes the figure rest, until the run changes.
    fn chosen_time(&self) -> Option<Time> {
        self.status.link_time.filter(|at| *at > Time::ZERO).map(|at| at.min(self.end()))
    }

    /// Returns the pace at which a repeating figure plays a view, from its start to its outcome.
    /// The link's time takes the place of the outcome until the run changes.
    pub fn cycle(&self, view: usize) -> Narration {
        let chosen = self.chosen_time();
        if let Some(drawing) = self.drawing(view)
            && let Ok(sheet) = self.sheet()
        {
            return Narration { pace: (drawing.pace)(sheet, chosen), ..Narration::default() };
        }
        let outcome = chosen.or_else(|| self.instance.outcome(self.computed_until()).moment());
        let end = outcome.filter(|at| *at > Time::ZERO).unwrap_or_else(|| self.end());
        self.within_playing_time(Narration::new(self.narration_of(view).cues, end))
    }

    fn new_sheet(&self) -> Result<Sheet, String> {
        let mut sheet = Sheet { chosen_time: self.chosen_time(), ..Sheet::default() };
        let Some(pair) = &self.timing.pair else {
            sheet.runs.push((String::new(), self.sketch_of(self)?));
            sheet.finding_time = self.instance.outcome(self.computed_until()).moment();
            return Ok(sheet);
        };
        let observe = |node: &String| self.observe(&pair.figure, node, None);
        let observations: Result<_, Incomparable> = pair.observers.iter().map(observe).collect();
        sheet.observations = observations.map_err(|it| it.to_string())?;
        for (run, title) in [self, &pair.figure].into_iter().zip(pair.shown_titles()) {
            sheet.runs.push((title.to_owned(), self.sketch_of(run)?));
        }
        Ok(sheet)
    }

    /// Returns the sketch of a run, with this figure's names.
    fn sketch_of(&self, run: &Self) -> Result<Sketch, String> {
        let detail = run.detail.or(self.detail).unwrap_or_default();
        let sketch = run.instance.account(run.recorded_until()).sketch(detail);
        let mut sketch = sketch.ok_or(tr!("A sketch needs a run of a protocol."))?;
        let since = run.since.or(self.since).filter(|since| *since < sketch.end);
        if let Some(since) = since {
            sketch.start_at(since);
        }
        run.add_notes(&mut sketch, since);
        if self.shows_durations {
            sketch.show_durations();
        }
        // The runs of a pair keep the same actors.
        if self.timing.pair.is_none() && self.hides_idle_clients {
            sketch.remove_idle_clients();
        }
        let nodes = sketch.node_count();
        if nodes > NODES_MAX || sketch.actors.len() - nodes > CLIENTS_MAX {
            let (nodes, clients) = (NODES_MAX, CLIENTS_MAX);
            return Err(tr!("A sketch shows at most {nodes} nodes and {clients} clients."));
        }
        for actor in &mut sketch.actors {
            self.names.apply(&mut actor.name);
            // A default name such as "Storage" contains no id.
            if let Some(RunTarget::Process(id)) = actor.target.decode()
                && let Some(name) = self.names.name_of(id)
            {
                name.clone_into(&mut actor.name);
            }
            for (_, look) in &mut actor.looks {
                self.names.apply(&mut look.value.text);
                look.other_values.iter_mut().for_each(|it| self.names.apply(&mut it.text));
                look.log.entries.iter_mut().for_each(|it| self.names.apply(&mut it.value.text));
                self.names.apply(&mut look.state);
                look.remark.iter_mut().for_each(|(text, _)| self.names.apply(text));
                // An author may have named a node after its role, such as "Coordinator".
                look.remark
                    .take_if(|it| detail.is_brief() && it.0.eq_ignore_ascii_case(&actor.name));
            }
        }
        for message in &mut sketch.messages {
            self.names.apply(&mut message.value.text);
            self.names.apply(&mut message.label);
            self.names.apply(&mut message.contents);
        }
        for request in &mut sketch.requests {
            self.names.apply(&mut request.text);
            request.result.iter_mut().for_each(|result| self.names.apply(&mut result.text));
        }
        Ok(sketch)
    }
}
