//! The diagrams that the tests visit, and the runs that the determinism tests compare.

use catalogue::ENTRIES;
use figure::Figure;
use params::Link;

/// Returns all diagrams, or those that the variable `DIAGRAM` names.
pub fn selected() -> Vec<&'static figure::Entry> {
    let entries = ENTRIES.iter().copied().filter(|entry| sampling::includes_diagram(entry.id));
    let entries: Vec<_> = entries.collect();
    assert!(!entries.is_empty(), "DIAGRAM names no diagram");
    entries
}

/// Returns links to every selected diagram: its defaults with four seeds, and each of its examples.
pub fn links() -> Vec<String> {
    let of_entry = |entry: &'static figure::Entry| {
        let seeds = (1..=3).map(|seed| format!("v=2&seed={seed}"));
        let examples = entry.examples.iter().map(|example| format!("example={}", example.id));
        let queries = ["v=2".to_owned()].into_iter().chain(seeds).chain(examples);
        queries.map(|query| format!("{}?{query}", entry.id))
    };
    selected().into_iter().flat_map(of_entry).collect()
}

/// Opens a link of a known diagram.
pub fn open(link: &str) -> Figure {
    let (link, _) = Link::parse(link);
    let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram");
    entry.open(&link)
}

/// Returns the hash of a link's run, computed natively.
pub fn native_hash(link: &str) -> String {
    format!("{:016x}", open(link).hash())
}

/// Returns the value of `fp` that a shared link to this run carries, computed natively.
pub fn fp(link: &str) -> String {
    let mut figure = open(link);
    while figure.work(10_000) {}
    let shared = figure.permalink(false).to_string();
    shared.rsplit_once("&fp=").expect("a fingerprint").1.to_owned()
}
