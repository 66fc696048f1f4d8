//! Puts an author's notes into the sketch of the run that they describe.
//!
//! A note may be false in any other run. It is therefore hidden while a reader's change lasts, unless
//! the link's scenario has been performed again with the same outcome.

use super::Figure;
use super::any_params::Params;
use crate::RunTarget;
use crate::diagram::Preserved;
use crate::notes::{self, LinkedNote};
use crate::report::TextAlternative;
use crate::sketch::{Detail, Note, Sketch};
use i18n::tr;
use machine::Time;
use params::Warning;
use scene::Target;

/// Notes, with the settings and the interventions of their run.
pub struct NotedRun {
    notes: Vec<LinkedNote>,
    params: Params,
    ev: String,
}

impl Figure {
    /// Attaches notes to the present run, in place of any earlier ones.
    pub(super) fn set_notes(&mut self, notes: Vec<LinkedNote>) {
        self.noted_run = (!notes.is_empty()).then(|| NotedRun {
            notes,
            params: self.params.clone(),
            ev: self.instance.ev(),
        });
        self.status.sheet.take();
    }

    /// Returns the notes on the present run.
    pub(super) fn notes(&self) -> &[LinkedNote] {
        let is_shown = |it: &&NotedRun| {
            it.ev == self.instance.ev()
                && (*it.params == *self.params
                    || self.params.preserved_since(&*it.params) == Preserved::Run)
        };
        self.noted_run.as_ref().filter(is_shown).map_or(&[], |it| &it.notes)
    }

    /// Adds the notes after `since` to a sketch of this figure's run.
    pub(super) fn add_notes(&self, sketch: &mut Sketch, since: Option<Time>) {
        // A run may end with its last decision, before the time of a note.
        let is_whole = self.status.is_complete && !sketch.is_truncated;
        for note in self.notes().iter().filter(|it| Some(it.at) > since) {
            // A brief sketch may draw a client as a part of its own node.
            let actor = index_of(sketch, &note.id).or_else(|| {
                let full = self.full_sketch()?;
                full.actors[index_of(&full, &note.id)?].home
            });
            if let Some(actor) = actor.filter(|_| is_whole || note.at <= sketch.end) {
                let at = note.at.max(sketch.start).min(sketch.end);
                sketch.notes.push(Note { at, actor, text: note.text.clone() });
            }
        }
    }

    /// Returns a warning for each note whose server or client is not in the computed run.
    pub(super) fn note_warnings(&self) -> Vec<Warning> {
        let sketch = self.notes().first().and_then(|_| self.full_sketch()).unwrap_or_default();
        let unknown = self.notes().iter().filter(|it| index_of(&sketch, &it.id).is_none());
        let message = |it: &LinkedNote| {
            tr!("notes: the sequence has no line for {id}, so its note is not shown.", id = it.id)
        };
        unknown.map(message).map(notes::warning).collect()
    }

    /// Adds a row to a table for each note up to the playhead.
    pub(super) fn with_notes(&self, mut table: TextAlternative) -> TextAlternative {
        for note in self.notes().iter().filter(|it| it.at.min(self.end()) <= self.now()) {
            let name = self.names.shown(&note.id);
            let mut row = vec![tr!("Note at {name}"), note.text.clone()];
            row.resize(table.header.len().max(2), String::new());
            table.rows.push(row);
        }
        table
    }

    fn full_sketch(&self) -> Option<Sketch> {
        self.instance.account(self.recorded_until()).sketch(Detail::Full)
    }
}

fn index_of(sketch: &Sketch, id: &str) -> Option<usize> {
    let target = Target::from(RunTarget::Process(id));
    sketch.actors.iter().position(|actor| actor.target == target)
}
