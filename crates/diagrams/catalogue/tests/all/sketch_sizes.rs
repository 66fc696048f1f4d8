//! Generates the data from which the element reserves a picture's height before any module has loaded.

use crate::helpers::{open, run};
use catalogue::ENTRIES;
use content::lessons;
use figure::Entry;
use params::Kind;
use std::fmt::Write;
use std::path::Path;
use std::{env, fs};

const HEADER: &str = "\
// Made by `cargo xtask regenerate records`.

/**
 * For each diagram with a sketch: the link of its opening, and its default numbers of nodes and clients. If only some of
 * its subjects have a sketch, each has its own numbers, after the setting that selects it. With `keepsMainPicture`, a bare
 * figure shows the sketch only on request.
 * @type {Record<string, { opening: string, keepsMainPicture?: boolean, sizes: [setting: string, nodes: number, clients: number][] } | undefined>}
 */
// prettier-ignore
export const SKETCHES = {
";

const PANES_HEADER: &str = "
/**
 * For each diagram with panes: the heights of its stacked default panes at the widths 358, 540 and 700. `when` has a key,
 * the only value that has these panes, and the key's default. A link with the key `unless` has no panes.
 * @type {Record<string, { heights: number[], when?: string[], unless?: string } | undefined>}
 */
// prettier-ignore
export const STACKS = {
";

/// Links whose heights `web/tests/heights.test.js` checks, besides the defaults and the openings.
const CASES: [&str; 13] = [
    "cap?mode=cp",
    "cap?mode=cp&detail=logs",
    "cap?mode=cp&n=7&detail=logs",
    "cap?mode=cp&n=3&detail=all",
    "cap?detail=all",
    "cap?copies=2",
    "cap?nodes=2",
    "cap?nodes=2&clients=2",
    "cap?n=3&clients=1",
    "quorums?n=7",
    "partitions?nodes=2",
    "flp-triangle?n=4",
    "layers?show=vote&voters=5",
];

fn assert_current(path: &str, generated: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..").join(path);
    if env::var_os("UPDATE").is_some() {
        fs::write(&file, generated).expect("a writable file");
    }
    let committed = fs::read_to_string(&file).unwrap_or_default();
    assert!(committed == generated, "{path} is out of date; run `cargo xtask regenerate records`");
}

/// Returns each setting that gives the diagram a sketch, with its numbers of nodes and clients.
fn sizes(entry: &Entry) -> Vec<(String, usize, usize)> {
    let size = |setting: String| {
        let figure = run(&format!("{}?{setting}", entry.id));
        let (_, sketch) = &figure.sheet().ok()?.runs[0];
        Some((setting, sketch.node_count(), sketch.actors.len() - sketch.node_count()))
    };
    if let Some(default) = size(String::new()) {
        return vec![default];
    }
    let (default, mut sizes) = (open(entry.id), Vec::new());
    for spec in entry.specs.iter().filter(|spec| spec.applies(|id| default.param_value(id))) {
        if let Kind::Choice(options) = spec.kind {
            sizes.extend(options.iter().filter_map(|it| size(format!("{}={}", spec.id, it.id))));
        }
    }
    sizes
}

/// Returns the part of the script that has the heights of stacked panes.
fn stacks() -> String {
    let mut script = PANES_HEADER.to_owned();
    for entry in ENTRIES.iter().filter(|entry| !entry.panes.is_empty()) {
        let (id, when) = (entry.id, entry.panes[0].when);
        let setting = when.map_or_default(|(key, value)| format!("{key}={value}"));
        let figure = open(&format!("{id}?{setting}"));
        let heights = [358.0, 540.0, 700.0].map(|it| figure.stacked_height(Some(0), it));
        let heights = heights.map(|it| it.expect("default panes") as u32);
        let condition = when.map(|(key, value)| {
            let default = open(id).param_value(key).expect("a parameter");
            format!(", when: {:?}", [key, value, &default])
        });
        let exception = entry.replaces_panes.map(|key| format!(", unless: {key:?}"));
        let (condition, exception) = (condition.unwrap_or_default(), exception.unwrap_or_default());
        _ = writeln!(script, "  {id:?}: {{ heights: {heights:?}{condition}{exception} }},");
    }
    script + "};\n"
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_element_knows_the_sizes_of_sketches() {
    let (mut script, mut links) = (HEADER.to_owned(), CASES.map(str::to_owned).to_vec());
    for entry in ENTRIES.iter().filter(|entry| entry.sketcher.is_some()) {
        let opening = lessons::opening_link(entry.id).to_string();
        let flag = if entry.bare_shows_sketch { "" } else { " keepsMainPicture: true," };
        _ = writeln!(script, "  {:?}: {{ opening: {opening:?},{flag} sizes: [", entry.id);
        for (setting, nodes, clients) in sizes(entry) {
            _ = writeln!(script, "    [{setting:?}, {nodes}, {clients}],");
            links.push(format!("{}?{setting}", entry.id));
        }
        script += "  ] },\n";
        links.push(opening);
    }
    let mut cases = String::from("link\t350\t700\n");
    for link in links {
        let figure = run(&link);
        let [narrow, wide] = [350.0, 700.0].map(|width| figure.sketch_height(width));
        _ = writeln!(cases, "{link}\t{narrow}\t{wide}");
    }
    assert_current("web/js/element/sketch-sizes.js", &(script + "};\n" + &stacks()));
    assert_current("tests/sketch-heights.tsv", &cases);
}
