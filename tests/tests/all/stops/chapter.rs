//! Reads the chapter's figures from the elements that its page has.

use super::reader::{Control, Start, entry};
use figure::Entry;
use mdbook_bivalent::{HostPage, OutputTarget, Site};
use params::{LARGEST, Link, Spec};
use std::collections::BTreeMap;
use std::fs;
use suite::book::{chapter_files, chapter_source};

/// A page without static images, for which the expansion runs no figure.
struct PlainPage;

impl HostPage for PlainPage {
    fn wants_images(&self, _: &str) -> bool {
        false
    }

    fn add_image(&self, _: String) -> String {
        String::new()
    }
}

const TARGET: OutputTarget<'static> = OutputTarget {
    html: true,
    site: Some(Site { from_root: "../", depth: 0 }),
    folder: None,
    chapter_number: 1,
    definition_lists: false,
    site_has_pages: true,
    site_links: false,
    figure_count: None,
    page: Some(&PlainPage),
    warnings: None,
    highlight_warnings: None,
    hints: None,
    // The chapter turns on all of them, and `perform` decides what a move does.
    switches: &mdbook_bivalent::BOOK_SWITCHES,
};

/// Returns the figures that have a control. Each is named by its label, or else by its file and its
/// number in that file.
pub fn starts() -> Vec<Start> {
    let mut starts = Vec::new();
    for file in chapter_files() {
        let source = fs::read_to_string(chapter_source().join(&file)).expect(&file);
        let html = mdbook_bivalent::expand(&source, TARGET).expect(&file);
        let elements = html.lines().filter_map(|line| line.split_once("><bivalent-figure "));
        for (number, (wrapper, element)) in (1..).zip(elements) {
            let label = wrapper.split('"').nth(1).map(str::to_owned);
            let name = label.unwrap_or_else(|| format!("{file}#{number}"));
            starts.push(start(name, &attributes(element)));
        }
    }
    starts.retain(|start| !start.controls.is_empty());
    assert!(!starts.is_empty(), "no figure of the chapter has a control");
    starts
}

/// Reads the attributes at the beginning of `element`, each of which has a quoted value.
fn attributes(element: &str) -> BTreeMap<&str, String> {
    let entities = [("&quot;", "\""), ("&#39;", "'"), ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")];
    let unescaped = |value: &str| {
        entities.iter().fold(value.to_owned(), |text, (entity, plain)| text.replace(entity, plain))
    };
    let pieces: Vec<_> = element.split('"').collect();
    let pairs = pieces.chunks(2).take_while(|pair| !pair[0].starts_with('>'));
    pairs.map(|pair| (pair[0].trim_matches([' ', '=']), unescaped(pair[1]))).collect()
}

/// Follows `web/js/element/attributes.js` and `selection.js`.
fn start(name: String, attributes: &BTreeMap<&str, String>) -> Start {
    let value = |key| attributes.get(key).map(String::as_str);
    let has = |key| attributes.contains_key(key);
    let (mut link, _) = Link::parse(value("src").expect("a link"));
    if let Some(names) = value("names") {
        names.clone_into(&mut link.names);
    }
    let entry = entry(&link.diagram);
    let is_small = ["bare", "view", "verdicts", "transport", "actions"].into_iter().any(has);
    let ids: Vec<_> = match value("params") {
        Some(ids) => ids.split([',', ' ']).collect(),
        None if is_small => Vec::new(),
        None if has("controls") => entry.controls.to_vec(),
        None => entry.controls[..entry.choices].to_vec(),
    };
    let specs = ids.iter().flat_map(|word| entry.controls_named(word));
    let controls: Vec<_> =
        specs.map(|spec| narrowed(entry, spec, value("ranges").unwrap_or_default())).collect();
    let pair = value("against").map(|against| {
        let is_followed = has("observer") || controls.is_empty();
        assert!(is_followed, "{name}: this test cannot yet move two figures in one element");
        [against, value("observer").unwrap_or_default(), value("titles").unwrap_or_default()]
    });
    if has("opening") {
        link = entry.on_start(link);
    }
    let opened = entry.open(&link).opened().clone();
    let prefers_sketch = has("bare") && entry.bare_shows_sketch && opened.panes.is_empty();
    let is_sketch = pair.is_some() || prefers_sketch;
    let view = match value("view").or(opened.view.as_deref()) {
        None if is_sketch => entry.sketch_view().unwrap_or(0),
        named => entry.view_index(named).expect(&name),
    };
    Start {
        name,
        link,
        choice: None,
        controls,
        view,
        is_page: false,
        keeps_times: value("perform") == Some("false"),
        has_live_caption: has("live-caption"),
        has_cycle: has("bare") || has("repeat") || pair.is_some(),
        pair: pair.map(|texts| texts.map(str::to_owned)),
    }
}

/// Returns a control with its values, within its range if `ranges` has one.
fn narrowed(entry: &Entry, spec: &Spec, ranges: &str) -> Control {
    let mut items = ranges.split(',').filter_map(|item| item.trim().split_once(':'));
    let own = items.find(|(word, _)| entry.controls_named(word).contains(&spec));
    let Some((_, range)) = own else { return spec.into() };
    let unlimited = Spec { link_min: 0, interval_min: 0, link_max: LARGEST, ..*spec };
    let amounts = range.split("..").flat_map(|part| part.split('/'));
    let amounts: Vec<_> = amounts.map(|it| unlimited.parse_strict(it).expect(range)).collect();
    let spec = Spec { min: amounts[0], max: amounts[1], ..*spec };
    let Some(step) = amounts.get(2) else { return (&spec).into() };
    let values: Vec<_> = (spec.min..=spec.max).step_by(*step as usize).collect();
    Control::slider(spec, &values)
}
