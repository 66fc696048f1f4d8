//! The declarations of a main picture's panes, and of the labels that an author can rename.
//!
//! A *pane* is a part of a picture that makes sense alone. The link key `panes` chooses among them.

mod layout;

pub(crate) use layout::Layout;

use crate::Entry;
use i18n::{tr, translate};
use params::Warning;
use scene::Scene;
use serde::Serialize;

/// The id of the pane that has the figure for a book.
pub const SUMMARY: &str = "summary";

/// One pane of a main picture. Its texts are message keys.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pane {
    /// The permanent id.
    pub id: &'static str,
    /// The name in the Share dialog, and on the pane's tab.
    pub label: &'static str,
    /// The name of a tab that starts with this pane, and has others too.
    pub group_label: &'static str,
    /// One sentence that says what the pane shows, for alt text and for the manual.
    pub about: &'static str,
    /// The smallest width and height, without the margin.
    pub size_min: (f32, f32),
    /// The parameters whose controls visibly change the pane. Only a summary declares them.
    pub controls: &'static [&'static str],
    /// False if nothing travels in the pane, so that it needs no Play button.
    pub moves: bool,
    /// The place among other panes.
    pub place: Place,
    /// True if the pane is part of the picture that a link without the key `panes` shows.
    pub is_default: bool,
    /// False if a page offers no tab for the pane while it is not part of that picture. Neighbouring
    /// panes with the same group label share one tab.
    pub has_tab: bool,
    /// A parameter and the value that it must have for the pane to exist.
    pub when: Option<(&'static str, &'static str)>,
    /// A parameter and a value with which the pane does not exist.
    pub unless: Option<(&'static str, &'static str)>,
    /// A parameter and the value that it must have for the pane to be shown by default. A picture
    /// without any default pane is drawn whole.
    pub default_when: Option<(&'static str, &'static str)>,
    /// Sets of parameters and their values. If a link has all values of one set, the pane is not
    /// shown by default.
    pub default_unless: &'static [&'static [(&'static str, &'static str)]],
}

/// The place of a pane that shares the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Place {
    /// In a row with the other panes of this place, or in several rows if the picture is narrow.
    Row,
    /// A band of this height above that row, if the row is complete and is not divided. Otherwise,
    /// the pane is part of the row.
    Above(f32),
    /// A band of the pane's smallest height, below all other panes.
    Below,
}

impl Pane {
    /// Declares a pane that a picture shows by default, in a row with the others.
    #[must_use]
    pub const fn new(id: &'static str, label: &'static str, size_min: (f32, f32)) -> Self {
        let (place, group_label, when, default_when) = (Place::Row, label, None, None);
        Self {
            id,
            label,
            group_label,
            about: "",
            size_min,
            controls: &[],
            moves: true,
            place,
            is_default: true,
            has_tab: true,
            when,
            unless: None,
            default_when,
            default_unless: &[],
        }
    }

    /// Sets the pane's [description](Self::about).
    #[must_use]
    pub const fn about(self, about: &'static str) -> Self {
        Self { about, ..self }
    }
}

/// The panes that a figure shows together, while it has others behind tabs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaneTab {
    /// The name on the tab.
    pub label: &'static str,
    /// The ids of its panes.
    pub panes: Vec<&'static str>,
    /// False if the tab is a page's offer of panes that are not part of its picture.
    pub is_in_picture: bool,
    /// True if the tab is open until another is chosen.
    pub is_initial: bool,
    /// True if the figure shows this tab.
    pub is_open: bool,
}

/// A pane as the Share dialog offers it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct PaneChoice {
    /// The pane's id.
    pub id: &'static str,
    /// The pane's name.
    pub label: &'static str,
    /// True if the picture has the pane.
    pub is_chosen: bool,
    /// The words of the option `params` whose controls are known to change the pane.
    pub controls: Vec<&'static str>,
    /// False if the pane needs no Play button.
    pub moves: bool,
}

/// A fixed label of a summary, which the link key `names` can replace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Label {
    /// The permanent id: at least two lower-case letters, which hyphens may separate.
    pub id: &'static str,
    /// The message key of the built-in text.
    pub text: &'static str,
}

impl Label {
    /// Returns the author's text for the label, if there is one.
    #[must_use]
    pub fn renamed<'a>(&self, scene: &'a Scene) -> Option<&'a str> {
        scene.labels.iter().find(|(id, _)| id == self.id).map(|(_, text)| text.as_str())
    }

    /// Returns true if an empty text hides the label, as that of an author or of a thumbnail does.
    #[must_use]
    pub fn is_hidden(&self, scene: &Scene) -> bool {
        self.renamed(scene).is_some_and(str::is_empty)
    }

    /// Returns the items of a list: the parts of the label's text between its bars (`|`).
    #[must_use]
    pub fn items(&self, scene: &Scene) -> Vec<String> {
        let text = self.shown(scene);
        text.split('|').map(str::trim).filter(|it| !it.is_empty()).map(str::to_owned).collect()
    }

    /// Returns the author's text, or else the built-in one.
    #[must_use]
    pub fn shown(&self, scene: &Scene) -> String {
        self.renamed(scene).unwrap_or(translate(self.text)).to_owned()
    }
}

impl Entry {
    /// Returns true if a label with this id has been deleted. Every diagram had the label `this-run`.
    #[must_use]
    pub fn has_retired_label(&self, id: &str) -> bool {
        id == "this-run" || self.retired_labels.contains(&id)
    }
}

/// A deleted pane's id, and the ids of the panes that open in its place.
pub type RetiredPane = (&'static str, &'static [&'static str]);

/// Reads the value of the key `panes`. Returns the ids in the order of their declarations, and adds
/// a warning for each unknown one.
pub(crate) fn parse(text: &str, entry: &Entry, warnings: &mut Vec<Warning>) -> Vec<&'static str> {
    parse_among(text, entry.panes, entry.retired_panes, warnings)
}

fn parse_among(
    text: &str,
    declared: &[Pane],
    retired: &[RetiredPane],
    warnings: &mut Vec<Warning>,
) -> Vec<&'static str> {
    let successors = |id: String| match retired.iter().find(|(old, _)| *old == id) {
        Some((_, successors)) => successors.iter().map(|it| (*it).to_owned()).collect(),
        None => vec![id],
    };
    let ids = text.split(',').map(|id| id.trim().to_lowercase()).filter(|id| !id.is_empty());
    let named: Vec<String> = ids.flat_map(successors).collect();
    let known = declared.iter().map(|pane| pane.id);
    if named.iter().any(|id| known.clone().all(|it| it != id)) {
        let ids = known.clone().collect::<Vec<_>>().join(", ");
        let message = if declared.is_empty() {
            tr!("This diagram has no panes, so the key panes does not apply.").to_owned()
        } else {
            tr!("The link names an unknown pane. The panes are: {ids}.")
        };
        warnings.push(Warning::adjustment("panes", message));
    }
    known.filter(|id| named.iter().any(|it| it == id)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const PANES: [Pane; 2] =
        [Pane::new("stage", "", (1.0, 1.0)), Pane::new(SUMMARY, "", (1.0, 1.0))];

    #[test]
    fn ids_are_read_leniently_and_an_unknown_one_is_reported() {
        let read = |text, declared| {
            let mut warnings = Vec::new();
            (parse_among(text, declared, &[("old", &["stage"])], &mut warnings), warnings.len())
        };
        assert_eq!(read(" Summary,stage,,summary", &PANES), (vec!["stage", SUMMARY], 0));
        assert_eq!(read("tree,summary", &PANES), (vec![SUMMARY], 1));
        assert_eq!(read("summary,old", &PANES), (vec!["stage", SUMMARY], 0));
        assert_eq!(read("", &PANES), (vec![], 0));
        assert_eq!(read("stage", &[]), (vec![], 1));
    }
}
