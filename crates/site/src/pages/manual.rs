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

/// The start of a scenario's code block.
const SCENARIO_FENCE: &str = "\n```scenario\n";

/// The start of a code block with the address of a run.
const LINK_FENCE: &str = "\n```link\n";

/// The start of a code block of HTML.
const HTML_FENCE: &str = "\n```html\n";

/// The start of the region with the diagrams' summaries.
const SUMMARIES_REGION: &str = "<!-- generated: summaries -->";

impl Topic {
    /// Returns true if the page's examples run above their code.
    fn has_figures(&self) -> bool {
        GUIDE.iter().any(|topic| topic.name == self.name)
            || self.name.starts_with("diagram-")
            || self.markdown.contains(LINK_FENCE)
            || self.markdown.contains(SCENARIO_FENCE)
            || self.markdown.contains(SUMMARIES_REGION)
    }

    fn document(&self) -> Result<Document> {
        let mut source = self.markdown.to_owned();
        if self.has_figures() {
            source = with_live_examples(&source)?;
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

/// Puts the figure of each example above the example's code block.
fn with_live_examples(markdown: &str) -> Result<String> {
    let page = with_figures(markdown, HTML_FENCE, |code| {
        // A blank line would end the raw HTML, and the page loads the script itself.
        let is_kept = |line: &&str| !line.trim().is_empty() && !line.starts_with("<script");
        let lines: Vec<_> = code.lines().filter(is_kept).collect();
        Ok(code.contains("<bivalent-figure").then(|| lines.join("\n")))
    })?;
    let page = with_figures(&page, LINK_FENCE, |link| {
        Ok(Some(format!("<bivalent-figure src=\"{}\"></bivalent-figure>", svg::escape(link))))
    })?;
    with_figures(&page, SCENARIO_FENCE, |text| {
        let link = scenario::compile(text, catalogue::ENTRIES)
            .map_err(|error| anyhow!("{error}\n{text}"))?
            .link;
        let link = scenario::with_text(&link, text).unwrap_or(link);
        Ok(Some(format!("<bivalent-figure bare src=\"{}\"></bivalent-figure>", svg::escape(&link))))
    })
}

/// Above each code block that starts with `fence`, inserts the HTML that `figure` makes of its code.
fn with_figures(
    markdown: &str,
    fence: &str,
    figure: impl Fn(&str) -> Result<Option<String>>,
) -> Result<String> {
    let mut parts = markdown.split(fence);
    let mut page = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        if let Some(html) = figure(part.split("\n```").next().unwrap_or_default())? {
            page.extend(["\n<div class=\"live-example\">\n", &html, "\n</div>\n"]);
        }
        page.extend([fence, part]);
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
    fn a_diagrams_page_starts_with_its_picture_and_folds_its_other_parameters() {
        for id in catalogue::ENTRIES.iter().map(|entry| entry.id) {
            let html = contents::topic(&format!("diagram-{id}")).unwrap().document().unwrap().html;
            let (start, _) = html.split_once("<h2 id=\"controls\">").expect(id);
            assert!(start.contains(&format!("<bivalent-figure src=\"{id}\">")), "{start}");
            let (_, folded) = html.split_once("</summary>").expect(id);
            assert!(folded.contains("<table>") && folded.ends_with("</details>\n"), "{folded}");
        }
    }

    #[test]
    fn only_a_block_with_a_figure_runs_above_its_code() {
        let source = "# T\n\n```html\n<hr>\n```\n\n```html\n<br>\n\n*a*<bivalent-figure>\n```\n";
        let html = markdown::convert(&with_live_examples(source).unwrap(), resolve).unwrap().html;
        assert!(html.contains("<br>\n*a*<bivalent-figure>\n</div>\n<pre>"), "{html}");
        assert!(html.contains("&lt;bivalent-figure&gt;") && !html.contains("<hr>"), "{html}");
    }

    #[test]
    fn each_page_of_the_guide_starts_with_a_live_figure() {
        let names: Vec<_> = GUIDE.iter().map(|topic| topic.name).collect();
        assert_eq!(names, ["getting-started", "making-figures", "sharing"]);
        for topic in GUIDE {
            let html = topic.document().unwrap().html;
            let (start, _) = html.split_once("<h2").unwrap();
            assert!(start.contains("<bivalent-figure") && !html.contains("<script"), "{html}");
        }
    }

    #[test]
    fn the_guides_html_figures_are_short() {
        for block in GUIDE.iter().flat_map(|topic| topic.markdown.split(HTML_FENCE).skip(1)) {
            let code = block.split("\n```").next().unwrap();
            for figure in code.split("<bivalent-figure").skip(1) {
                assert!(figure.chars().count() <= 500, "{figure}");
            }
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
