//! The selected node and the search text, which a link stores along with the parameters.

use super::map::{MapNode, NODES};
use super::params::{Params, RouteStart};
use figure::page_text;
use params::{TextParams, TextSpec, WithTexts};

/// All settings in a link: the parameters, the selection and the search text.
pub type Settings = WithTexts<Params, Focus>;

/// The selected node and the search text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Focus {
    /// The selected node, as an index into [`NODES`].
    at: Option<usize>,
    /// The start of the route at the time of the selection.
    from: Option<RouteStart>,
    /// The search text.
    pub find: String,
}

impl Focus {
    /// Returns the selected node.
    pub fn node(&self) -> Option<&'static MapNode> {
        NODES.get(self.at?)
    }

    /// Clears the selection if the user has since chosen another limit as the start of the route.
    pub fn normalize(&mut self, from: RouteStart) {
        if self.from.replace(from).is_some_and(|before| before != from) {
            self.at = None;
        }
    }

    /// Returns true if the search text occurs in the node's name, kind, statement or source.
    pub fn finds(&self, node: &MapNode) -> bool {
        [node.name, node.kind, node.statement, node.source]
            .into_iter()
            .any(|text| self.matches_text(text))
    }

    /// Returns the search results, starting with the nodes whose name matches.
    pub fn found(&self) -> Vec<&'static MapNode> {
        let mut found: Vec<_> = NODES.iter().filter(|node| self.finds(node)).collect();
        machine::sort_by_key(&mut found, |node| !self.matches_text(node.name));
        found
    }

    fn matches_text(&self, text: &str) -> bool {
        let query = self.find.as_bytes();
        !query.is_empty()
            && text.as_bytes().windows(query.len()).any(|part| part.eq_ignore_ascii_case(query))
    }
}

impl TextParams for Focus {
    const ALL: &'static [TextSpec] = &[
        TextSpec { id: "at", help: page_text("the selected node of the map: `hotstuff`.") },
        TextSpec {
            id: figure::wire::SEARCH,
            help: page_text("words to search the map for: `Bracha`."),
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        let text = if index == 0 { self.node()?.id } else { &self.find };
        (!text.is_empty()).then(|| text.to_owned())
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        if index == 1 {
            self.find = text.trim().to_owned();
        } else {
            (self.at, self.from) = (NODES.iter().position(|node| node.id == text), None);
        }
        let found = if index == 1 { !self.found().is_empty() } else { self.at.is_some() };
        if found || text.trim().is_empty() {
            return Ok(());
        }
        Err("The map has no such item, so nothing is selected.".to_owned())
    }
}
