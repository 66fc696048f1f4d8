//! The selected node and the search text, which a link stores along with the parameters.

use super::params::{Params, RouteStart};
use chapter::layers::{MapNode, PLACES};
use figure::words;
use params::{TextParams, TextSpec, WithTexts};

/// All settings in a link: the parameters, the selection and the search text.
pub type Settings = WithTexts<Params, Focus>;

/// The selected node and the search text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Focus {
    /// The selected node, as an index into [`PLACES`].
    at: Option<usize>,
    /// The start of the route at the time of the selection.
    from: Option<RouteStart>,
    /// The search text.
    pub find: String,
}

impl Focus {
    /// The selected place.
    pub fn place(&self) -> Option<&'static MapNode> {
        PLACES.get(self.at?)
    }

    /// Drops the selection if the reader has since chosen another truth to begin at.
    pub fn settle(&mut self, from: RouteStart) {
        if self.from.replace(from).is_some_and(|before| before != from) {
            self.at = None;
        }
    }

    /// Whether the search finds a place, by its name, kind, sentence or source.
    pub fn finds(&self, place: &MapNode) -> bool {
        [place.name, place.kind, place.words, place.source].into_iter().any(|text| self.is_in(text))
    }

    /// The places that it finds, those by name first.
    pub fn found(&self) -> Vec<&'static MapNode> {
        let mut found: Vec<_> = PLACES.iter().filter(|place| self.finds(place)).collect();
        machine::sort_by_key(&mut found, |place| !self.is_in(place.name));
        found
    }

    fn is_in(&self, text: &str) -> bool {
        let wanted = self.find.as_bytes();
        !wanted.is_empty()
            && text.as_bytes().windows(wanted.len()).any(|part| part.eq_ignore_ascii_case(wanted))
    }
}

impl TextParams for Focus {
    const ALL: &'static [TextSpec] = &[
        TextSpec { id: "at", help: words("the selected node of the map: `hotstuff`.") },
        TextSpec {
            id: figure::wire::SEARCH,
            help: words("words to search the map for: `Bracha`."),
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        let text = if index == 0 { self.place()?.id } else { &self.find };
        (!text.is_empty()).then(|| text.to_owned())
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        if index == 1 {
            self.find = text.trim().to_owned();
        } else {
            (self.at, self.from) = (PLACES.iter().position(|place| place.id == text), None);
        }
        let found = if index == 1 { !self.found().is_empty() } else { self.at.is_some() };
        if found || text.trim().is_empty() {
            return Ok(());
        }
        Err("The map has no such item, so nothing is selected.".to_owned())
    }
}
