//! The manual. Its Markdown files are embedded, so the installed command needs no checkout.

use super::{Page, Site};
use crate::markdown::{self, Document, Target};
use crate::templates::list;
use anyhow::{Context, Result, anyhow};
use minijinja::{Value, context};

/// The manual's folder, both in the repository and in the site.
pub const FOLDER: &str = "docs";

/// The pages whose examples run above their code.
const LIVE_TOPICS: [&str; 4] =
    ["making-figures", "small-steps", "scenarios", "consensus-scenarios"];

/// A page of the manual.
pub struct Topic {
    /// The file name without `.md`, which is also the page's folder.
    pub name: &'static str,
    /// One line for the index and for search engines.
    pub summary: &'static str,
    /// The text of the file.
    pub markdown: &'static str,
}

impl Topic {
    fn document(&self) -> Result<Document> {
        if !LIVE_TOPICS.contains(&self.name) {
            return markdown::convert(self.markdown, resolve);
        }
        markdown::convert(&with_live_scenarios(&with_live_examples(self.markdown))?, resolve)
    }
}

macro_rules! topics {
    ($($name:literal: $summary:literal),* $(,)?) => {
        &[$(Topic {
            name: $name,
            summary: $summary,
            markdown: include_str!(concat!("../../../../docs/", $name, ".md")),
        }),*]
    };
}

/// The manual's pages by audience, apart from the diagrams' pages. `bivalent docs` writes the pages
/// of this list, and generates the index in `docs/README.md` from it.
pub static GROUPS: [(&str, &[Topic]); 4] = [
    (
        "For readers",
        topics![
            "getting-started": "Run the site, install the command and make a first run.",
            "readers-guide": "Play, change and share a run.",
            "databases": "The anomalies, availability and latency of twelve database products.",
            "diagrams": "The parameters, views and verdicts of each diagram.",
            "accessibility": "Keyboard use, alt text, the checks that were made and the known gaps.",
            "glossary": "Definitions of the technical terms.",
        ],
    ),
    (
        "For authors",
        topics![
            "making-figures": "Start with a scenario, and learn when to use anything else.",
            "scenarios": "Write a run in words, and get its space-time diagram.",
            "consensus-scenarios": "Scenarios of Paxos, two-phase commit and Raft.",
            "small-steps": "Build an explanation from sketches and pairs of runs.",
            "stories": "Your own steps, captions, names and questions, in the browser, in HTML or in a file.",
            "embedding": "Put a live figure in a web page.",
            "books": "Put figures in books, documentation sites and notebooks.",
            "links": "How a link describes a run.",
            "deploying": "Build the site and publish it on a static host.",
            "translating": "Correct a translation of the site, or add a language.",
        ],
    ),
    (
        "For teachers",
        topics![
            "challenges": "Write your own protocol, and let an adversary search for a run that breaks it.",
            "challenge-files": "Set your own challenge, share it as a link, and grade a class.",
            "lessons": "The format of the files that hold examples, guided steps and tasks.",
        ],
    ),
    (
        "For developers",
        topics![
            "command-line": "Every command, with its options and exit statuses.",
            "histories": "Check a history that you recorded from your own system.",
            "your-data": "The encodings, tables and numbers that Bivalent reads.",
            "sweeps": "Run a diagram with many seeds and parameter values.",
            "model-checking": "Explore every schedule of a small model.",
            "output-formats": "The fields of the output that is meant for programs.",
            "limits": "The limits on size, nesting and count.",
            "performance": "Measured speeds and sizes, with the commands that measure them.",
            "compatibility": "The links and interfaces that stay stable between releases.",
            "corrected-results": "The wrong results of earlier releases, and their corrections.",
            "corrected-results-earlier": "The corrections of the releases up to 0.5.0.",
            "contributing": "The development commands, tests and conventions.",
            "recipes": "Where to change the code, and how to add a diagram.",
            "design": "The reasons for choices in the code.",
        ],
    ),
];

macro_rules! diagram_topics {
    ($($id:literal)*) => {
        &[$(Topic {
            name: concat!("diagram-", $id),
            summary: concat!("The parameters, views and verdicts of the diagram ", $id, "."),
            markdown: include_str!(concat!("../../../../docs/diagram-", $id, ".md")),
        }),*]
    };
}

/// The page of each diagram. The page `diagrams` links to them, and the navigation omits them.
const DIAGRAM_TOPICS: &[Topic] = diagram_topics!(
    "flp-triangle" "bivalence" "cap" "pacelc" "evidence" "guarantees" "modes" "latency" "guardian"
    "quorums" "hol" "partitions" "evidence-cost" "layers" "frontier"
);

fn all_topics() -> impl Iterator<Item = &'static Topic> {
    GROUPS.iter().flat_map(|(_, topics)| *topics).chain(DIAGRAM_TOPICS)
}

const INDEX: Page<'_> = Page {
    template: "manual_index.html",
    path: "docs/",
    title: "Manual",
    description: "This manual explains how to use Bivalent's diagrams, run its command and embed \
                  figures in your own pages.",
};

/// Returns the folders of the index and of all pages.
pub fn paths() -> impl Iterator<Item = String> {
    [INDEX.path.to_owned()].into_iter().chain(all_topics().map(|topic| path(topic.name)))
}

/// Returns the folder of a diagram's page in the manual.
pub fn diagram_path(id: &str) -> String {
    path(&format!("diagram-{id}"))
}

/// Returns the address of an example scenario in the manual.
pub fn scenario_path(example: content::scenarios::ExampleScenario) -> String {
    format!("{}#{}", path(example.page), markdown::github_slug(example.title))
}

fn path(name: &str) -> String {
    format!("{FOLDER}/{name}/")
}

/// Returns the path and content of every file of the manual.
pub fn files(site: &Site<'_>) -> Result<Vec<(String, Vec<u8>)>> {
    let convert = |topic: &'static Topic| {
        Ok((topic, topic.document().with_context(|| format!("{FOLDER}/{}.md", topic.name))?))
    };
    let documents: Vec<(&Topic, Document)> = all_topics().map(convert).collect::<Result<_>>()?;
    let groups = list(GROUPS, |(title, topics)| {
        let members =
            documents.iter().filter(|(topic, _)| topics.iter().any(|it| it.name == topic.name));
        let pages = list(members, |(topic, document)| {
            context! { name => topic.name, title => &document.title, summary => topic.summary }
        });
        context! { title, pages }
    });
    let mut files =
        vec![(INDEX.file(), site.render(&INDEX, context! { groups => &groups })?.into())];
    for (&Topic { name, summary, .. }, Document { title, sections, html }) in documents {
        let page = Page {
            template: "manual_page.html",
            path: &path(name),
            title: &title,
            description: summary,
        };
        let content = context! {
            name,
            has_figures => LIVE_TOPICS.contains(&name),
            groups => &groups,
            sections => list(sections, |it| context! { id => it.id, title => it.title }),
            html => Value::from_safe_string(html),
        };
        files.push((page.file(), site.render(&page, content)?.into()));
    }
    Ok(files)
}

/// Repeats each HTML code block that has a figure as raw HTML, above the block.
fn with_live_examples(markdown: &str) -> String {
    const FENCE: &str = "\n```html\n";
    let mut parts = markdown.split(FENCE);
    let mut page = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let code = part.split("\n```").next().unwrap_or_default();
        if code.contains("<bivalent-figure") {
            // A blank line would end the raw HTML.
            let lines: Vec<_> = code.lines().filter(|line| !line.trim().is_empty()).collect();
            page.extend(["\n<div class=\"live-example\">\n", &lines.join("\n"), "\n</div>\n"]);
        }
        page.extend([FENCE, part]);
    }
    page
}

/// Puts the figure of each `scenario` code block above the block.
fn with_live_scenarios(markdown: &str) -> Result<String> {
    const FENCE: &str = "\n```scenario\n";
    let mut parts = markdown.split(FENCE);
    let mut page = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let text = part.split("\n```").next().unwrap_or_default();
        let link = scenario::compile(text, catalogue::ENTRIES)
            .map_err(|error| anyhow!("{error}\n{text}"))?
            .link;
        let link = scenario::with_text(&link, text).unwrap_or(link);
        let start = "\n<div class=\"live-example\"><bivalent-figure bare src=\"";
        page.extend([start, &svg::escape(&link), "\"></bivalent-figure></div>\n", FENCE, part]);
    }
    Ok(page)
}

/// Maps a link in `docs/NAME.md` to its target as seen from the page `docs/NAME/`.
fn resolve(link: &str) -> Target {
    let (file, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
    let is_same_page = file.is_empty();
    let has_scheme = file.contains(':');
    if is_same_page || has_scheme {
        return Target::Url(link.to_owned());
    }
    let file = file.trim_start_matches("./");
    let page = file.strip_suffix(".md").filter(|page| all_topics().any(|it| it.name == *page));
    if let Some(page) = page {
        Target::Url(format!("../{page}/{fragment}"))
    } else if let Some(path) = file.strip_prefix("../") {
        Target::RepositoryFile(path.to_owned())
    } else {
        Target::RepositoryFile(format!("{FOLDER}/{file}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_diagram_has_a_page() {
        let pages: Vec<_> = DIAGRAM_TOPICS.iter().map(|topic| path(topic.name)).collect();
        let expected: Vec<_> = catalogue::ENTRIES.iter().map(|it| diagram_path(it.id)).collect();
        assert_eq!(pages, expected, "DIAGRAM_TOPICS must list the ids of ENTRIES");
    }

    #[test]
    fn every_released_page_and_anchor_exists() {
        let mut gone = Vec::new();
        for line in include_str!("../../../../tests/compatibility/manual-anchors.tsv").lines() {
            let (address, anchors) = line.split_once('\t').expect(line);
            let topic = all_topics().find(|topic| path(topic.name) == address);
            let topic = topic.unwrap_or_else(|| panic!("the page {address} is gone"));
            let html = markdown::convert(topic.markdown, resolve).unwrap().html;
            // A code block can show such markup, but its `<` is escaped.
            let tags = html.split('<').filter_map(|rest| Some(rest.split_once('>')?.0));
            let ids: Vec<_> = tags.filter_map(|tag| tag.split(" id=\"").nth(1)).collect();
            let count =
                |anchor| ids.iter().filter(|id| id.split('"').next() == Some(anchor)).count();
            let wrong = anchors.split(' ').filter(|anchor| count(*anchor) != 1);
            gone.extend(wrong.map(|anchor| format!("{address}#{anchor}")));
        }
        assert_eq!(
            gone, [""; 0],
            "keep each once: as a heading, or as a <span id=\"...\"></span> before a link to its new place"
        );
    }

    #[test]
    fn only_a_block_with_a_figure_runs_above_its_code() {
        let source = "# T\n\n```html\n<hr>\n```\n\n```html\n<br>\n\n*a*<bivalent-figure>\n```\n";
        let html = markdown::convert(&with_live_examples(source), resolve).unwrap().html;
        assert!(html.contains("<br>\n*a*<bivalent-figure>\n</div>\n<pre>"), "{html}");
        assert!(html.contains("&lt;bivalent-figure&gt;") && !html.contains("<hr>"), "{html}");
    }

    #[test]
    fn the_live_figures_are_short_and_need_no_script() {
        const END: &str = "</bivalent-figure>";
        let topic = all_topics().find(|topic| topic.name == "small-steps").unwrap();
        let html = topic.document().unwrap().html;
        assert!(html.contains(END) && !html.contains("<script"), "{html}");
        for (start, _) in html.match_indices("<bivalent-figure") {
            let figure = html[start..].split_inclusive(END).next().unwrap();
            assert!(figure.chars().count() <= 500, "{figure}");
        }
    }

    #[test]
    fn every_example_scenario_is_live_at_its_address() {
        for example in content::scenarios::all() {
            let topic = all_topics().find(|topic| topic.name == example.page).unwrap();
            let html = topic.document().unwrap().html;
            let start = format!("docs/{}/#", example.page);
            let id = scenario_path(example).replace(&start, " id=\"") + "\"";
            let section = html.split("<h3").find(|section| section.starts_with(&id)).expect(&id);
            assert!(section.contains("<bivalent-figure bare src="), "{section}");
            assert!(section.contains("&amp;scenario="), "{section}");
        }
    }

    #[test]
    fn links_are_mapped_to_the_site() {
        for (link, url) in [
            ("#fields", "#fields"),
            ("links.md", "../links/"),
            ("diagram-cap.md", "../diagram-cap/"),
            ("./links.md#fields", "../links/#fields"),
            ("https://example.org/links.md", "https://example.org/links.md"),
        ] {
            assert_eq!(resolve(link), Target::Url(url.to_owned()));
        }
        for (link, path) in [("../README.md#limits", "README.md"), ("notes/", "docs/notes/")] {
            assert_eq!(resolve(link), Target::RepositoryFile(path.to_owned()));
        }
    }
}
