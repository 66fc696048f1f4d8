//! Generates the data from which the element reserves a picture's height before any module has loaded.

use catalogue::ENTRIES;
use figure::{Entry, Figure, image};
use params::{Kind, Link};
use std::fmt::Write;
use std::path::Path;
use std::{env, fs};

const HEADER: &str = "\
// Made by `cargo xtask regenerate records`.

/**
 * For each diagram with a sketch: its numbers of nodes and clients in a link without an example. If only some of
 * its subjects have a sketch, each has its own numbers, after the setting that selects it. With `keepsMainPicture`, a bare
 * figure shows the sketch only on request.
 * @type {Record<string, { keepsMainPicture?: boolean, sizes: [setting: string, nodes: number, clients: number][] } | undefined>}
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

const EXAMPLES_HEADER: &str = "
/**
 * For each diagram: the sizes of the example that a setting selects. The empty setting selects the start, and a setting is
 * left out if it has the start's sizes. `actors` has the numbers of nodes and clients in a sketch, and `stack` the heights of
 * the stacked panes. `keys` has the other keys that affect a height, with only the first letter of each intervention.
 * @type {Record<string, Record<string, { actors?: number[], stack?: number[], keys?: string }> | undefined>}
 */
// prettier-ignore
export const EXAMPLES = {
";

/// The widths at which the heights of stacked panes are measured.
const STACK_WIDTHS: [f32; 3] = [358.0, 540.0, 700.0];

/// Links whose heights `web/tests/heights.test.js` checks, each with its start and without an example.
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

/// Opens a link as the element does, so that a typed link starts from an example.
fn open(link: &str) -> Figure {
    let (link, _warnings) = Link::parse(link);
    ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram").open(&link)
}

fn run(link: &str) -> Figure {
    let mut figure = open(link);
    while figure.work(image::SLICE) {}
    figure
}

/// Returns the numbers of nodes and clients in the sketch of a computed run, if it has a sketch.
fn actors(figure: &Figure) -> Option<[usize; 2]> {
    let (_, sketch) = &figure.sheet().ok()?.runs[0];
    Some([sketch.node_count(), sketch.actors.len() - sketch.node_count()])
}

fn stack(figure: &Figure) -> Option<Vec<u32>> {
    STACK_WIDTHS.iter().map(|it| Some(figure.stacked_height(0, *it)? as u32)).collect()
}

/// Returns each setting that gives the diagram a sketch, with its numbers of nodes and clients.
fn sizes(entry: &Entry) -> Vec<(String, usize, usize)> {
    let size = |setting: String| {
        let [nodes, clients] = actors(&run(&format!("{}?v=2&{setting}", entry.id)))?;
        Some((setting, nodes, clients))
    };
    if let Some(default) = size(String::new()) {
        return vec![default];
    }
    let (default, mut sizes) = (open(&format!("{}?v=2", entry.id)), Vec::new());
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
        let heights = stack(&open(&format!("{id}?v=2&{setting}"))).expect("default panes");
        let condition = when.map(|(key, value)| {
            let default = open(&format!("{id}?v=2")).param_value(key).expect("a parameter");
            format!(", when: {:?}", [key, value, &default])
        });
        let exception = entry.replaces_panes.map(|key| format!(", unless: {key:?}"));
        let (condition, exception) = (condition.unwrap_or_default(), exception.unwrap_or_default());
        _ = writeln!(script, "  {id:?}: {{ heights: {heights:?}{condition}{exception} }},");
    }
    script + "};\n"
}

/// Returns the settings with which a typed link selects an example, followed by the empty setting.
fn example_settings(entry: &Entry) -> Vec<String> {
    let mut settings: Vec<_> =
        entry.examples.iter().map(|it| format!("example={}", it.id)).collect();
    for spec in entry.specs.iter().filter(|spec| entry.subjects.contains(&spec.id)) {
        if let Kind::Choice(options) = spec.kind {
            settings.extend(options.iter().map(|it| format!("{}={}", spec.id, it.id)));
        }
    }
    settings.push(String::new());
    settings
}

/// Returns the fields that describe the sizes of a typed link's figure, and true if it has a sketch.
fn example_sizes(entry: &Entry, link: &str) -> (String, bool) {
    let figure = if entry.sketcher.is_some() { run(link) } else { open(link) };
    let (opened, actors) = (figure.opened(), actors(&figure));
    let mut keys = Vec::from_iter(opened.view.iter().map(|view| format!("view={view}")));
    keys.extend((!opened.panes.is_empty()).then(|| format!("panes={}", opened.panes)));
    if actors.is_some() {
        keys.extend(opened.detail.map(|detail| format!("detail={}", detail.id())));
        keys.extend(figure.param_value("mode").filter(|it| it == "cp").map(|_| "mode=cp".into()));
        let has_one_home = |homes: &String| homes.split('.').all(|it| homes.ends_with(it));
        let homes = figure.param_value("homes").filter(|it| it.contains('.') && has_one_home(it));
        keys.extend(homes.map(|homes| format!("homes={homes}")));
        let codes = opened.ev.split(',').filter_map(|code| code.get(..1));
        let lengthening: Vec<_> = codes.filter(|code| ["i", "t"].contains(code)).collect();
        keys.extend((!lengthening.is_empty()).then(|| format!("ev={}", lengthening.join(","))));
    }
    let fields = [
        actors.map(|it| format!("actors: {it:?}")),
        stack(&figure).map(|it| format!("stack: {it:?}")),
        (!keys.is_empty()).then(|| format!("keys: {:?}", keys.join("&"))),
    ];
    (fields.into_iter().flatten().collect::<Vec<_>>().join(", "), actors.is_some())
}

/// Returns the part of the script that has the sizes of examples, and adds the links of their sketches.
fn examples(links: &mut Vec<String>) -> String {
    let mut script = EXAMPLES_HEADER.to_owned();
    for entry in ENTRIES {
        let (start, _) = example_sizes(entry, entry.id);
        _ = writeln!(script, "  {:?}: {{", entry.id);
        for setting in example_settings(entry) {
            let link = format!("{}?{setting}", entry.id);
            let (fields, has_sketch) = example_sizes(entry, &link);
            if fields != start || setting.is_empty() {
                _ = writeln!(script, "    {setting:?}: {{ {fields} }},");
                links.extend(has_sketch.then_some(link));
            }
        }
        script += "  },\n";
    }
    script + "};\n"
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_element_knows_the_sizes_of_sketches() {
    let mut script = HEADER.to_owned();
    let both = |link: &&str| [(*link).to_owned(), format!("{link}&example=none")];
    let mut links: Vec<_> = CASES.iter().flat_map(both).collect();
    for entry in ENTRIES.iter().filter(|entry| entry.sketcher.is_some()) {
        let flag = if entry.bare_shows_sketch { "" } else { " keepsMainPicture: true," };
        _ = writeln!(script, "  {:?}: {{{flag} sizes: [", entry.id);
        for (setting, nodes, clients) in sizes(entry) {
            _ = writeln!(script, "    [{setting:?}, {nodes}, {clients}],");
            links.push(format!("{}?v=2&{setting}", entry.id));
        }
        script += "  ] },\n";
    }
    script += &format!("}};\n{}{}", stacks(), examples(&mut links));
    let mut cases = String::from("link\t350\t700\n");
    for link in links {
        let figure = run(&link);
        let view = figure.entry().sketch_view().expect("a sketch");
        let [narrow, wide] =
            [350.0, 700.0].map(|width| figure.needed_height(view, width).expect("a height"));
        _ = writeln!(cases, "{link}\t{narrow}\t{wide}");
    }
    assert_current("web/js/element/sketch-sizes.js", &script);
    assert_current("tests/sketch-heights.tsv", &cases);
}
