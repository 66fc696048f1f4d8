//! The key `version` of a story file, a lesson file or an incident file.
//!
//! The files of earlier releases lack the key, and so have version 1. Their links without `v` are
//! read as `v=1`, and their steps take neither a moment nor a view from a link. An author may also
//! have forgotten the key, so its absence is a likely mistake if the two versions show different things.

use super::{Problem, Step, Story, deserialize};
use figure::{Entry, Figure};
use serde::Deserialize;
use toml::{Spanned, Value};

/// A version of the file format.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Version {
    First,
    Second,
}

#[derive(Deserialize)]
struct Header {
    version: Option<Spanned<Value>>,
}

impl Version {
    /// Reads a file's version, if it has one. All other keys are ignored, because a newer version
    /// may change them.
    pub(super) fn of(text: &str) -> Result<Option<Self>, Problem> {
        let Some(version) = deserialize::<Header>(text)?.version else { return Ok(None) };
        let message = match version.get_ref().as_integer() {
            Some(1) => return Ok(Some(Self::First)),
            Some(2) => return Ok(Some(Self::Second)),
            Some(newer @ 3..) => format!(
                "this file has version {newer}, and needs a newer release of Bivalent; this \
                 release reads versions 1 and 2"
            ),
            _ => "version takes the number 1 or 2, without quotes; write version = 2".to_owned(),
        };
        Err(Problem::at(text, version.span().start, message))
    }
}

impl Story {
    /// Returns a warning about the first step that shows something else in `newest`, which is the
    /// same story in the newest version.
    pub(super) fn compare_readings(&self, newest: &Self, entries: &[&Entry]) -> Option<Problem> {
        let mut compared = None;
        let index = self.steps.iter().zip(&newest.steps).position(|(old, new)| {
            let is_new_pair = compared.replace(&new.link) != Some(&new.link);
            let shown = |step: &Step| self.compute(entries, step).ok().map(shown_run);
            (old.at, &old.view) != (new.at, &new.view)
                || (is_new_pair && old.link != new.link && shown(old) != shown(new))
        })?;
        let message = format!(
            "version: the file has no version, so the link {:?} has its meaning of release 0.9.0, \
             which differs from today's. At the top of the file, write version = 1 to keep the old \
             runs, or version = 2 for today's meaning",
            newest.steps[index].link
        );
        Some(Problem::warning(self.lines[index], message))
    }
}

/// Returns the properties by which a reader can tell two runs apart. Their settings may differ
/// without any effect, and a diagram that sends no messages has only one fingerprint.
fn shown_run(mut figure: Figure) -> impl PartialEq {
    figure.seek(figure.end());
    (figure.fingerprint(), figure.end(), figure.link(false).panes, figure.report())
}
