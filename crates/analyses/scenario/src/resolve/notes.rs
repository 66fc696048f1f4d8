//! Records the time of each note. A note takes no time, and the other statements do not see it.

use super::{Outcome, Resolver};
use crate::characters::is_invisible;
use crate::statement::{Line, Statement};
use figure::RunTarget;
use figure::notes::{LinkedNote, NOTE_LENGTH_MAX, NOTES_MAX, is_valid_text};
use i18n::tr;

impl Resolver<'_> {
    pub(super) fn note(&mut self, line: &Line, process: &str, text: &str) -> Outcome {
        let id = self.cast.ids.name(self.process(line, process)?);
        if !is_valid_text(text) || text.chars().all(|it| is_invisible(it) || it.is_whitespace()) {
            return Err(line.error(tr!(
                "A note has a visible text of at most {limit} characters, without control \
                 characters. Put a longer text in the caption.",
                limit = NOTE_LENGTH_MAX
            )));
        }
        if self.notes.len() == NOTES_MAX {
            let limit = NOTES_MAX;
            return Err(line.error(tr!("A scenario can have at most {limit} notes.")));
        }
        if self.statements[self.index..].iter().any(|it| it.statement == Statement::StartPicture) {
            return Err(line.error(tr!(
                "This note would be hidden. Put it after the line \"start the picture\"."
            )));
        }
        self.mark(RunTarget::Process(&id));
        self.notes.push(LinkedNote { id, at: self.run.now(), text: text.to_owned() });
        Ok(())
    }
}
