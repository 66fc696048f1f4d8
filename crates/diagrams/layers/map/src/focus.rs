//! The selected node and the search text, which a link stores along with the parameters.

use super::map::{MapNode, NODES};
use i18n::{tr, translate};
use layers_shared::params::{Params, RouteStart};
use params::{TextParams, TextSpec, WithTexts};
use scene::metrics::LINE_BREAK;

/// All settings in a link: the parameters, the selection and the search text.
pub type Settings = WithTexts<Params, Focus>;

/// The index of the selection in [`Focus::ALL`]. The other entry is the search text.
const SELECTION: usize = 0;

/// The selected node and the search text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Focus {
    /// The selected node, as an index into [`NODES`].
    selected: Option<usize>,
    /// The start of the route at the last call of [`Focus::normalize`]. A new selection resets it
    /// to `None`, so that a link can set both the selection and the start.
    from: Option<RouteStart>,
    /// The search text.
    pub search_text: String,
}

impl Focus {
    /// Returns the selected node.
    pub fn node(&self) -> Option<&'static MapNode> {
        NODES.get(self.selected?)
    }

    /// Clears the selection if the user has since chosen another limit as the start of the route.
    pub fn normalize(&mut self, from: RouteStart) {
        if self.from.replace(from).is_some_and(|before| before != from) {
            self.selected = None;
        }
    }

    /// Returns true if the search text occurs in the node's name, kind, statement or source.
    pub fn matches_search(&self, node: &MapNode) -> bool {
        [node.name, node.kind, node.statement, node.source]
            .into_iter()
            .any(|text| self.matches_text(text))
    }

    /// Returns the search results, starting with the nodes whose name matches.
    pub fn search_results(&self) -> Vec<&'static MapNode> {
        let mut search_results: Vec<_> =
            NODES.iter().filter(|node| self.matches_search(node)).collect();
        machine::sort_by_key(&mut search_results, |node| !self.matches_text(node.name));
        search_results
    }

    /// The English text also matches, so that a link finds its results in every language.
    fn matches_text(&self, key: &'static str) -> bool {
        let query = self.search_text.as_bytes();
        let contains = |text: &str| {
            text.as_bytes().windows(query.len()).any(|part| part.eq_ignore_ascii_case(query))
        };
        !query.is_empty() && (contains(key) || contains(&translate(key).replace(LINE_BREAK, "")))
    }
}

impl TextParams for Focus {
    const ALL: &'static [TextSpec] = &[
        TextSpec { id: "at", help: tr!(const "the selected node of the map: `hotstuff`.") },
        TextSpec {
            id: figure::wire::SEARCH,
            help: tr!(const "words to search the map for: `Bracha`."),
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        let text = if index == SELECTION { self.node()?.id } else { &self.search_text };
        (!text.is_empty()).then(|| text.to_owned())
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        let is_found = if index == SELECTION {
            self.selected = NODES.iter().position(|node| node.id == text);
            self.from = None;
            self.selected.is_some()
        } else {
            self.search_text = text.trim().to_owned();
            !self.search_results().is_empty()
        };
        if is_found || text.trim().is_empty() {
            return Ok(());
        }
        Err(tr!("The map has no such item, so nothing is selected.").to_owned())
    }
}
