//! Checks the README and the pages in `docs/`: their generated regions, links and limits.

use crate::call::{call, folder, root};
use std::fs;
use std::path::{Path, PathBuf};

/// The largest size of the README, in bytes.
const README_MAX: usize = 7_000;

/// The complete index of the manual.
const INDEX: &str = "docs/README.md";

/// The largest length of the whole guide, in words.
const GUIDE_WORDS_MAX: usize = 4_500;

/// The largest length of `docs/` without its generated regions and files, in words.
const WRITTEN_WORDS_MAX: usize = 45_000;

/// The largest length of the whole of `docs/`, in words.
const MANUAL_WORDS_MAX: usize = 75_000;

/// The largest length of the map of the code, in words.
const ARCHITECTURE_WORDS_MAX: usize = 2_000;

/// The largest length of an earlier release's section in the changelog, in words.
const EARLIER_RELEASE_WORDS_MAX: usize = 100;

/// Returns the text of a file, given its path from the top of the repository.
pub fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).expect(path)
}

/// Returns the paths of the manual's pages, such as `docs/links.md`.
pub fn pages() -> Vec<String> {
    let entries = fs::read_dir(root().join("docs")).expect("docs/");
    let names = entries.map(|entry| entry.expect("an entry").file_name());
    let paths = names.map(|name| format!("docs/{}", name.display()));
    let mut pages: Vec<_> = paths.filter(|path| path.ends_with(".md")).collect();
    pages.sort();
    pages
}

/// A fenced code block of a Markdown file.
pub struct CodeBlock<'a> {
    /// The text after the opening fence, such as `sh`.
    pub info: &'a str,
    pub lines: Vec<&'a str>,
}

/// Splits Markdown into the lines of prose and the fenced code blocks.
pub fn split(markdown: &str) -> (Vec<&str>, Vec<CodeBlock<'_>>) {
    let (mut prose, mut blocks) = (Vec::new(), Vec::new());
    let mut lines = markdown.lines();
    while let Some(line) = lines.next() {
        if line.starts_with("```") {
            let info = line.trim_start_matches('`');
            let fence = &line[..line.len() - info.len()];
            let lines = lines.by_ref().take_while(|line| *line != fence).collect();
            blocks.push(CodeBlock { info, lines });
        } else {
            prose.push(line);
        }
    }
    (prose, blocks)
}

/// Returns each piece of `text` that lies between `open` and the next `close`.
pub fn between<'a>(text: &'a str, open: &str, close: &str) -> Vec<&'a str> {
    text.split(open).skip(1).filter_map(|rest| Some(rest.split_once(close)?.0)).collect()
}

/// Returns the text from the heading `## HEADING` to the next heading of that level.
fn section<'a>(markdown: &'a str, heading: &str) -> &'a str {
    let (_, rest) = markdown.split_once(&format!("\n## {heading}\n")).expect(heading);
    rest.split_once("\n## ").map_or(rest, |(section, _)| section)
}

fn write_manual(dir: &Path) {
    let output = call(&["docs", dir.to_str().expect("a path in UTF-8")], b"");
    assert_eq!(output.status, 0, "{}", output.err);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn generated_regions_are_current() {
    if std::env::var_os("UPDATE").is_some() {
        write_manual(&root().join("docs"));
        fs::remove_file(root().join("docs/reference.md")).expect("the reference");
    }
    let dir = folder("manual-current");
    write_manual(&dir.join("docs"));
    for page in pages() {
        let generated = fs::read_to_string(dir.join(&page)).expect("`bivalent docs` writes it");
        assert!(
            read(&page) == generated,
            "{page} is out of date: run `cargo xtask regenerate manual`"
        );
    }
}

#[test]
fn an_existing_page_keeps_its_prose() {
    let dir = folder("manual-existing");
    let page = |value| format!("Mine: <!-- generated: link-size -->{value}<!-- end -->.\n");
    fs::write(dir.join("limits.md"), page("old")).expect("a file");
    fs::write(dir.join("glossary.md"), "<!-- Written by `bivalent docs` -->").expect("a file");
    fs::write(dir.join("sweeps.md"), "No regions.").expect("a file");
    write_manual(&dir);
    let written = |name| fs::read_to_string(dir.join(name)).expect("a page");
    assert_eq!(written("limits.md"), page("64 KiB"));
    assert_eq!(written("sweeps.md"), "No regions.");
    assert!(written("glossary.md").starts_with("# Glossary"), "a generated file is replaced");
}

#[test]
fn the_reference_joins_the_reference_pages() {
    let dir = folder("manual-reference");
    write_manual(&dir);
    let reference = fs::read_to_string(dir.join("reference.md")).expect("the reference");
    for (heading, part) in [
        ("Links", "\n### Interventions\n"),
        ("Diagrams", "| `checkquorum` |"),
        ("Shared parameters", "| `seed` |"),
        ("Models", "two-phase-commit"),
        ("Commands", "| `story` |"),
        ("Fields", "`readout[].value`"),
        ("Histories", "\n#### Isolation levels\n"),
    ] {
        assert!(section(&reference, heading).contains(part), "{heading} lacks {part}");
    }
}

#[test]
fn a_damaged_region_is_an_error() {
    let dir = folder("manual-damaged");
    for page in ["<!-- generated: nothing --><!-- end -->", "<!-- generated: pages --> My text"] {
        fs::write(dir.join("getting-started.md"), page).expect("a file");
        let output = call(&["docs", dir.to_str().expect("a path in UTF-8")], b"");
        assert_eq!(output.status, 3, "{page}");
        assert_eq!(fs::read_to_string(dir.join("getting-started.md")).expect("the file"), page);
    }
}

#[test]
fn the_readme_is_short_and_links_to_the_index() {
    let readme = read("README.md");
    assert!(readme.len() <= README_MAX, "the README has {} bytes", readme.len());
    assert!(section(&readme, "Documentation").contains(&format!("]({INDEX})")));
}

#[test]
fn the_index_lists_every_page() {
    let index = read(INDEX);
    for page in pages().iter().filter(|it| *it != INDEX) {
        let file = page.trim_start_matches("docs/");
        assert!(index.contains(&format!("]({file}) |")), "{INDEX} lacks {file}");
        let has_title = file.starts_with("diagram-") || read(page).starts_with("# ");
        assert!(has_title, "{page} must start with its title");
    }
}

fn words(text: &str) -> usize {
    text.split_whitespace().count()
}

/// Counts the words of a page that `bivalent docs` does not generate.
fn written_words(page: &str) -> usize {
    if page.starts_with("<!-- Written by `bivalent docs`") {
        return 0;
    }
    let parts = page.split("<!-- generated: ");
    parts.map(|part| words(part.split_once("<!-- end -->").map_or(part, |(_, rest)| rest))).sum()
}

#[test]
fn the_manual_is_short() {
    let pages: Vec<_> = pages().iter().map(|page| read(page)).collect();
    let guide: usize = site::MANUAL[0].topics.iter().map(|topic| words(topic.markdown)).sum();
    for (part, count, most) in [
        ("the guide", guide, GUIDE_WORDS_MAX),
        ("the written part", pages.iter().map(|it| written_words(it)).sum(), WRITTEN_WORDS_MAX),
        ("the manual", pages.iter().map(|it| words(it)).sum(), MANUAL_WORDS_MAX),
    ] {
        assert!(count <= most, "{part} has {count} words, and may have {most}");
    }
}

#[test]
fn the_changelog_is_short_about_earlier_releases() {
    let changelog = read("CHANGELOG.md");
    let releases = between(&changelog, "\n## ", "\n");
    assert_eq!(releases.last(), Some(&"0.1.0"));
    for release in &releases[1..] {
        let words = section(&changelog, release).split_whitespace().count();
        assert!(words <= EARLIER_RELEASE_WORDS_MAX, "{release} has {words} words");
    }
}

#[test]
fn the_map_of_the_code_is_short() {
    let words = read("ARCHITECTURE.md").split_whitespace().count();
    assert!(words <= ARCHITECTURE_WORDS_MAX, "ARCHITECTURE.md has {words} words");
}

#[test]
fn every_diagram_has_a_page_and_a_row_in_the_list() {
    let index = read("docs/diagrams.md");
    for id in catalogue::ENTRIES.iter().map(|entry| entry.id) {
        let link = format!("](diagram-{id}.md)");
        assert!(index.contains(&format!("| [`{id}`{link} |")), "the table lacks {id}");
        let page = read(&format!("docs/diagram-{id}.md"));
        assert!(!page.contains("\\u{"), "{id}: an escape in a doc comment is not interpreted");
    }
}

#[test]
fn every_parameter_is_on_its_diagrams_page_or_is_shared() {
    let shared = read("docs/shared-parameters.md");
    for entry in catalogue::ENTRIES {
        let page = read(&format!("docs/diagram-{}.md", entry.id));
        let defaults = between(&page, "](shared-parameters.md)", "\n").concat();
        for spec @ params::Spec { id, help, .. } in entry.specs {
            let is_shared = defaults.contains(&format!("`{id}={}`", spec.text(spec.default)));
            let table = if is_shared { &shared } else { &page };
            let row = between(table, &format!("\n| `{id}` |"), "\n").concat().replace("\\|", "|");
            assert!(row.contains(help), "{}: {id} is not described", entry.id);
        }
    }
}

/// Returns the fragment that GitHub gives each heading.
fn anchors(markdown: &str) -> Vec<String> {
    let anchor = |heading: &str| {
        let slug = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        slug.chars().filter(|c| c.is_alphanumeric() || "-_".contains(*c)).collect()
    };
    split(markdown).0.into_iter().filter(|line| line.starts_with('#')).map(anchor).collect()
}

#[test]
fn relative_links_resolve() {
    let others = ["README.md", "CHANGELOG.md", "ARCHITECTURE.md", "static/README.md"];
    for page in pages().into_iter().chain(others.map(str::to_owned)) {
        let prose = split(&read(&page)).0.join("\n");
        for link in between(&prose, "](", ")").into_iter().filter(|link| !link.contains("://")) {
            let (file, fragment) = link.split_once('#').unwrap_or((link, ""));
            let source = root().join(&page);
            let target = if file.is_empty() { source } else { source.with_file_name(file) };
            assert!(target.exists(), "{page}: {link} names no file");
            if !fragment.is_empty() {
                let anchors = anchors(&fs::read_to_string(target).expect(link));
                assert!(
                    anchors.iter().any(|anchor| anchor == fragment),
                    "{page}: {link} names no heading"
                );
            }
        }
    }
}

fn files_below(path: PathBuf) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(&path) else { return vec![path] };
    entries.flat_map(|entry| files_below(entry.expect("an entry").path())).collect()
}

/// A limit that the command cannot read has a comment `<!-- source: FOLDER DECLARATION -->`.
#[test]
fn quoted_limits_match_their_source() {
    let limits = read("docs/limits.md");
    let quotes = between(&limits, "<!-- source: ", " -->");
    assert!(!quotes.is_empty());
    for quote in quotes {
        let (dir, declaration) = quote.split_once(' ').expect(quote);
        let has_declaration =
            |file| fs::read_to_string(file).is_ok_and(|source| source.contains(declaration));
        assert!(
            files_below(root().join(dir)).into_iter().any(has_declaration),
            "{dir} no longer has `{declaration}`: update the limit in docs/limits.md"
        );
    }
}

#[test]
fn every_documented_intervention_code_parses() {
    let links = read("docs/links.md");
    let codes = between(section(&links, "Interventions"), "\n| `", "`");
    assert!(!codes.is_empty());
    let names = sim::NodeNames { servers: 5, nodes: 8 };
    for code in codes {
        assert_eq!(
            names.read(code).map(|intervention| names.write(&intervention)).as_deref(),
            Ok(code)
        );
    }
}

/// `bivalent docs` finds the ids in short runs. The corpus has the ids of complete runs.
#[test]
fn every_verdict_of_the_link_corpus_is_documented() {
    let (index, corpus) = (read("docs/diagrams.md"), read("tests/compatibility/links-0.1.0.tsv"));
    let log_invariants = between(&index, "<!-- generated: log-invariants -->", "<!-- end -->")[0];
    for line in corpus.lines() {
        let [link, _, verdicts] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("a line of the corpus has three columns: {line}");
        };
        let diagram = params::Link::parse(link).0.diagram;
        let page = read(&format!("docs/diagram-{diagram}.md"));
        let listed = between(&page, "**Verdicts:**", "\n")[0];
        for (id, _) in verdicts.split(' ').filter_map(|verdict| verdict.split_once('=')) {
            let is_listed =
                [listed, log_invariants].iter().any(|list| list.contains(&format!("`{id}`")));
            assert!(is_listed, "docs/diagram-{diagram}.md lacks {id} of {link}");
        }
    }
}
