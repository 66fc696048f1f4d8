//! Draws a figure's views, and keeps the sheet from which its sketch is drawn.

use super::Figure;
use crate::curves::draw_chart;
use crate::highlight::highlight;
use crate::knowledge::Incomparable;
use crate::sketch::{CLIENTS_MAX, NODES_MAX, Sheet, Sketch};
use crate::{Frame, Narration};
use i18n::tr;
use machine::Time;
use scene::{Scene, TextStyle};

/// The height of the sentence that replaces a sketch.
const NOTICE_HEIGHT: f32 = 96.0;

impl Figure {
    /// Clears `into` and draws the run at the playhead.
    pub fn draw(&mut self, frame: Frame, into: &mut Scene) {
        into.clear(frame.width, frame.height);
        self.shows_curve = self.entry.is_many_runs(frame.view);
        self.shows_sketch = self.entry.is_sketch(frame.view);
        if self.shows_curve {
            // Called for its side effect of updating the curves.
            self.current_curves();
            return draw_chart(self.sliders.enlarged_curve(), into);
        }
        if let Some(sketcher) = self.entry.sketcher.filter(|_| self.shows_sketch) {
            match self.sheet() {
                Ok(sheet) => (sketcher.draw)(sheet, self.now(), into),
                Err(notice) => {
                    let style = TextStyle::new(14.0).middle().muted();
                    into.fit_text(into.bounds().inset(16.0, 4.0), &[notice], style);
                }
            }
        } else {
            self.instance.draw(frame, into);
            self.names.apply_to_scene(into);
        }
        highlight(into, &self.highlights, &|target| {
            self.instance.objects().related_targets(target)
        });
    }

    /// Returns the contents of the view `sketch`, with the author's names in all texts.
    ///
    /// # Errors
    /// Returns the sentence that the view shows instead.
    pub fn sheet(&self) -> Result<&Sheet, &str> {
        self.sheet.get_or_init(|| self.new_sheet()).as_ref().map_err(String::as_str)
    }

    /// Returns the height that the sketch needs at a width.
    pub fn sketch_height(&self, width: f32) -> f32 {
        let sheet = self.entry.sketcher.zip(self.sheet().ok());
        sheet.map_or(NOTICE_HEIGHT, |(sketcher, sheet)| (sketcher.height)(sheet, width).ceil())
    }

    /// Returns the pace at which a repeating figure plays a view, from its start to its outcome.
    /// The link's time takes the place of the outcome until the run changes.
    pub fn cycle(&self, view: Option<usize>) -> Narration {
        let chosen = self.link_time.filter(|at| *at > Time::ZERO).map(|at| at.min(self.end()));
        if self.entry.is_sketch(view)
            && let Ok(sheet) = self.sheet()
        {
            let pace = sheet.pace(chosen.unwrap_or_else(|| sheet.outcome_time()));
            return Narration { cues: Vec::new(), pace };
        }
        let outcome = chosen.or_else(|| self.instance.outcome(self.computed_until()).moment());
        let end = outcome.filter(|at| *at > Time::ZERO).unwrap_or_else(|| self.end());
        Narration::new(self.narration().cues, end)
    }

    fn new_sheet(&self) -> Result<Sheet, String> {
        let Some(pair) = &self.pair else {
            return Ok(Sheet {
                runs: vec![(String::new(), self.sketch_of(self)?)],
                ..Sheet::default()
            });
        };
        let observe = |node: &String| self.observe(&pair.figure, node, None);
        let observations: Result<_, Incomparable> = pair.observers.iter().map(observe).collect();
        let mut sheet =
            Sheet { runs: Vec::new(), observations: observations.map_err(|it| it.to_string())? };
        let runs = [(self, tr!("First run")), (&pair.figure, tr!("Second run"))];
        for ((run, default), title) in runs.into_iter().zip(&pair.titles) {
            let title = if title.is_empty() { default } else { title };
            sheet.runs.push((title.to_owned(), self.sketch_of(run)?));
        }
        Ok(sheet)
    }

    /// Returns the sketch of a run, with this figure's names.
    fn sketch_of(&self, run: &Self) -> Result<Sketch, String> {
        let sketch = run.instance.account(run.recorded_until()).sketch();
        let mut sketch = sketch.ok_or(tr!("A sketch needs a run of a protocol."))?;
        let nodes = sketch.node_count();
        if nodes > NODES_MAX || sketch.actors.len() - nodes > CLIENTS_MAX {
            let (nodes, clients) = (NODES_MAX, CLIENTS_MAX);
            return Err(tr!("A sketch shows at most {nodes} nodes and {clients} clients."));
        }
        for actor in &mut sketch.actors {
            self.names.apply(&mut actor.name);
            for (_, look) in &mut actor.looks {
                self.names.apply(&mut look.value.text);
                look.remark.iter_mut().for_each(|(text, _)| self.names.apply(text));
            }
        }
        sketch.messages.iter_mut().for_each(|it| self.names.apply(&mut it.value.text));
        Ok(sketch)
    }
}
