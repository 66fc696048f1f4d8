//! The manual. Its Markdown files are embedded, so the installed command needs no checkout.

mod contents;
mod tables;

use super::{Page, Site};
use crate::markdown::{self, Document, Target};
use crate::templates::list;
use anyhow::{Context, Result, anyhow};
use contents::{GUIDE, all_topics};
pub use contents::{PARTS, Part, Topic};
use minijinja::{Value, context};

/// The manual's folder, both in the repository and in the site.
pub const FOLDER: &str = "docs";

/// The start of a scenario's code block. In a page that has one, the examples run above their code.
const SCENARIO_FENCE: &str = "\n```scenario\n";

/// The start of the region with the diagrams' summaries, whose examples also run.
const SUMMARIES_REGION: &str = "<!-- generated: summaries -->";

impl Topic {
    fn has_figures(&self) -> bool {
        self.markdown.contains(SCENARIO_FENCE) || self.markdown.contains(SUMMARIES_REGION)
    }

    fn document(&self) -> Result<Document> {
        let mut source = self.markdown.to_owned();
        if self.has_figures() {
            source = with_live_scenarios(&with_live_examples(&source))?;
        }
        markdown::convert(&source, resolve)
    }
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
    format!("{}#{}", path("scenarios"), markdown::github_slug(example.title))
}

fn path(name: &str) -> String {
    format!("{FOLDER}/{name}/")
}

/// Returns the path and content of every file of the manual.
pub fn files(site: &Site<'_>) -> Result<Vec<(String, Vec<u8>)>> {
    let entry =
        |it: &Topic| context! { name => it.name, title => it.title(), summary => it.summary };
    let parts = list(&PARTS, |&Part { title, topics }| {
        context! { id => markdown::github_slug(title), title, pages => list(topics, entry) }
    });
    let mut files = vec![(INDEX.file(), site.render(&INDEX, context! { parts => &parts })?.into())];
    for topic @ &Topic { name, summary, .. } in all_topics() {
        let Document { title, sections, html } =
            topic.document().with_context(|| format!("{FOLDER}/{name}.md"))?;
        let page = Page {
            template: "manual_page.html",
            path: &path(name),
            title: &title,
            description: summary,
        };
        let position = GUIDE.iter().position(|topic| topic.name == name);
        let neighbour = |offset| Some(entry(GUIDE.get(position?.checked_add_signed(offset)?)?));
        let content = context! {
            name,
            has_figures => topic.has_figures(),
            previous => neighbour(-1),
            next => neighbour(1),
            parts => &parts,
            sections => list(sections, |it| context! { id => it.id, title => it.title }),
            html => Value::from_safe_string(tables::with_labels(&html)),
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
    let mut parts = markdown.split(SCENARIO_FENCE);
    let mut page = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let text = part.split("\n```").next().unwrap_or_default();
        let link = scenario::compile(text, catalogue::ENTRIES)
            .map_err(|error| anyhow!("{error}\n{text}"))?
            .link;
        let link = scenario::with_text(&link, text).unwrap_or(link);
        let start = "\n<div class=\"live-example\"><bivalent-figure bare src=\"";
        page.extend([start, &svg::escape(&link), "\"></bivalent-figure></div>\n"]);
        page.extend([SCENARIO_FENCE, part]);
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
    if let Some(Topic { name, .. }) = file.strip_suffix(".md").and_then(contents::topic) {
        Target::Url(format!("../{name}/{fragment}"))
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
        let pages: Vec<_> = contents::DIAGRAMS.iter().map(|topic| path(topic.name)).collect();
        let expected: Vec<_> = catalogue::ENTRIES.iter().map(|it| diagram_path(it.id)).collect();
        assert_eq!(pages[1..], expected, "DIAGRAMS must list the ids of ENTRIES");
    }

    #[test]
    fn only_a_block_with_a_figure_runs_above_its_code() {
        let source = "# T\n\n```html\n<hr>\n```\n\n```html\n<br>\n\n*a*<bivalent-figure>\n```\n";
        let html = markdown::convert(&with_live_examples(source), resolve).unwrap().html;
        assert!(html.contains("<br>\n*a*<bivalent-figure>\n</div>\n<pre>"), "{html}");
        assert!(html.contains("&lt;bivalent-figure&gt;") && !html.contains("<hr>"), "{html}");
    }

    #[test]
    fn the_guides_html_figures_are_short_and_need_no_script() {
        const END: &str = "</bivalent-figure>";
        let source = with_live_examples(contents::topic("making-figures").unwrap().markdown);
        let html = markdown::convert(&source, resolve).unwrap().html;
        assert!(html.contains(END) && !html.contains("<script"), "{html}");
        for (start, _) in html.match_indices("<bivalent-figure") {
            let figure = html[start..].split_inclusive(END).next().unwrap();
            assert!(figure.chars().count() <= 500, "{figure}");
        }
    }

    #[test]
    fn every_summary_is_live_on_the_page_of_figures_for_a_book() {
        let html = contents::topic("fifteen-figures").unwrap().document().unwrap().html;
        for entry in catalogue::ENTRIES {
            let start = format!("<bivalent-figure bare src=\"{}?", entry.id);
            let (_, rest) = html.split_once(&start).expect(entry.id);
            assert!(rest.split('"').next().unwrap().contains("panes=summary"), "{}", entry.id);
        }
    }

    #[test]
    fn every_example_scenario_is_live_at_its_address() {
        let html = contents::topic("scenarios").unwrap().document().unwrap().html;
        for example in content::scenarios::all() {
            let id = scenario_path(example).replace("docs/scenarios/#", " id=\"") + "\"";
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
