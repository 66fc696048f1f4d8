//! Finds the diagrams, modules and languages that a book's figures load.
//!
//! It reads the elements in the expanded chapters, so an element that the author wrote in HTML
//! counts too. The rules follow `web/js/element/loading.js` and `language-source.js`.

use crate::markdown;
use crate::steps::attribute;
use catalogue::ENTRIES;
use content::languages::{self, LANGUAGES};
use html5ever::tokenizer::{Tag, TagKind};
use params::Link;
use serde_json::Value;
use std::collections::BTreeSet;

/// The module that compares two runs, and finds the causes of an event.
pub(super) const LAB: &str = "lab";

/// The tag of a built-in language, or `None` for English.
pub(super) type Language = Option<&'static str>;

/// The parts of the site that a book's figures load.
#[derive(Default)]
pub struct Demand {
    /// True if the book has a figure.
    pub(super) has_figures: bool,
    /// The id of each diagram, with each of its languages.
    pub(super) diagrams: BTreeSet<(&'static str, Language)>,
    /// The name of each WebAssembly module, with each of its languages.
    pub(super) modules: BTreeSet<(String, Language)>,
    /// True if a link has the key `why`, which opens the causes of an event.
    pub(super) shows_causes: bool,
}

impl Demand {
    /// Adds the figures of a chapter whose blocks are expanded.
    pub fn add_chapter(&mut self, chapter: &str, definition_lists: bool) {
        let tags = markdown::html_tags(markdown::parser(chapter, definition_lists));
        let tags: Vec<Tag> = tags.into_iter().map(|(_, tag)| tag).collect();
        let is_element = |tag: &Tag| &*tag.name == "bivalent-figure";
        for (index, tag) in tags.iter().enumerate() {
            if is_element(tag) && tag.kind == TagKind::StartTag {
                let rest = &tags[index + 1..];
                self.add_element(
                    tag,
                    &rest[..rest.iter().take_while(|it| !is_element(it)).count()],
                );
            }
        }
    }

    /// Returns the modules in which figures run, with each of their languages.
    pub(super) fn figure_modules(&self) -> impl Iterator<Item = &(String, Language)> {
        self.modules.iter().filter(|(name, _)| name != LAB)
    }

    fn add_element(&mut self, element: &Tag, children: &[Tag]) {
        self.has_figures = true;
        let runs = ["src", "against"].map(|name| attribute(element, name).unwrap_or_default());
        let steps = children.iter().filter_map(|tag| attribute(tag, "data-src"));
        let links: Vec<_> = runs.iter().cloned().chain(steps).collect();
        // A story in a link is compressed, and may have a scenario's text and any language.
        let has_linked_story =
            runs[0].split_once('#').is_some_and(|it| it.1.to_lowercase().contains("story"));
        let has_two_figures =
            attribute(element, "against").is_some() && attribute(element, "observer").is_none();
        let performs = attribute(element, "perform").is_none_or(|value| value != "false");
        let has_text = performs && links.iter().any(|link| Link::parse(link).0.scenario.is_some());
        let shows_causes = links.iter().any(|link| has_key(link, "why"));
        self.shows_causes |= shows_causes;

        let languages: Vec<Language> = if has_linked_story {
            LANGUAGES.iter().map(|it| Some(it.tag)).chain([None]).collect()
        } else {
            vec![language_of(element, children), None]
        };
        let ids = runs.each_ref().map(|link| Link::parse(link).0.diagram);
        let mut modules = Vec::from_iter((has_two_figures || shows_causes).then(|| LAB.to_owned()));
        for id in ENTRIES.iter().map(|entry| entry.id).filter(|id| ids.iter().any(|it| it == id)) {
            self.diagrams.extend(languages.iter().map(|language| (id, *language)));
            let has_compiler = scenario::DIAGRAMS.contains(&id);
            if has_compiler && (has_text || has_linked_story) {
                modules.push(format!("{id}-scenario"));
            }
            // Each of two figures chooses its module by its own link.
            if !(has_compiler && has_text) || has_two_figures {
                modules.push(id.to_owned());
            }
        }
        for module in modules {
            self.modules.extend(languages.iter().map(|language| (module.clone(), *language)));
        }
    }
}

fn has_key(link: &str, key: &str) -> bool {
    let query = link.split_once('?').map_or(link, |(_, query)| query);
    Link::keys_in(query).any(|it| it == key)
}

/// Returns the language that an element's attribute names, or else that of its author's translation.
fn language_of(element: &Tag, children: &[Tag]) -> Language {
    let of_translation = || {
        let json = children.iter().find_map(|tag| attribute(tag, "data-translation"))?;
        Some(serde_json::from_str::<Value>(&json).ok()?["language"].as_str()?.to_owned())
    };
    let own = attribute(element, "language").filter(|tag| !tag.trim().is_empty());
    languages::find(own.or_else(of_translation)?.trim()).map(|language| language.tag)
}
