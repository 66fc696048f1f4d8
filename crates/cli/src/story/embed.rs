//! `bivalent story embed`: prints the markup that shows a story in a page.
//!
//! A story is a list of captioned steps through a run. The markup has a custom HTML element that
//! plays them, the script that defines the element, and optionally a static picture of each step.
//! It is plain HTML, MDX for Docusaurus, or Markdown for Quarto.

use super::StoryFile;
use crate::ExitStatus;
use anyhow::Result;
use content::story::html::Syntax;
use content::story::{Story, html, print};
use serde_json::json;
use std::io::Write;

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    source: StoryFile,
    /// The address of your copy of the site
    #[arg(long, value_name = "URL", default_value = "/bivalent/")]
    base: String,
    /// The address of the folder with the SVG pictures from `story render`.
    /// They appear in print, and for readers without JavaScript
    #[arg(long, value_name = "URL", verbatim_doc_comment)]
    images: Option<String>,
    /// Print a file for a host instead of HTML: an MDX file to import, or a .qmd
    /// file to include, which uses the pictures from `story render --png`. The
    /// label of NAME.toml is fig-NAME
    #[arg(long = "for", value_name = "HOST", requires = "images", verbatim_doc_comment)]
    host: Option<Host>,
    /// Leave out the script, for a page that loads it already
    #[arg(long)]
    no_script: bool,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Host {
    Docusaurus,
    Quarto,
}

/// Prints the markup.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let story = args.source.published_story()?;
    let mut alt_texts = Vec::new();
    let status = args.source.play(&story, |step| alt_texts.push(step.alt_text()))?.status();
    let embed = Embed { args, stem: args.source.stem(&story), story, alt_texts };
    let markup = embed.story.localized(|| match args.host {
        None => embed.html(),
        Some(Host::Docusaurus) => embed.docusaurus(),
        Some(Host::Quarto) => embed.quarto(),
    });
    writeln!(out, "{markup}")?;
    Ok(status)
}

/// Docusaurus checks links only against the anchors that a page reports.
const DOCUSAURUS_IMPORTS: &str = r#"import Head from "@docusaurus/Head";
import useBaseUrl from "@docusaurus/useBaseUrl";
import useBrokenLinks from "@docusaurus/useBrokenLinks";"#;

/// The space below a figure, and the space above it after a jump to its label.
const DOCUSAURUS_SPACING: &str =
    r#"className="margin-bottom--lg" style={{ scrollMarginTop: "5rem" }}"#;

/// The starts of Quarto's blocks for web pages, and for all other formats.
const QUARTO_LIVE: &str = r#"::: {.content-visible when-format="html:js"}"#;
const QUARTO_PRINTED: &str = r#"::: {.content-visible unless-format="html:js"}"#;

/// Keeps an answer that starts with a markup character from becoming a heading or a list in Typst,
/// one of Quarto's PDF engines. Each answer is a Markdown list item. The raw Typst `#none;` prints
/// nothing, but the character is then no longer first in its item.
fn guard_answers(question: &str) -> String {
    ['=', '+', '-', '/'].iter().fold(question.to_owned(), |text, marker| {
        text.replace(&format!("\n- \\{marker}"), &format!("\n- `#none;`{{=typst}}\\{marker}"))
    })
}

/// Returns the markup that loads the element's script in Quarto. With `embed-resources`, Quarto
/// copies every module script into the page, where it cannot find the site. It leaves this link
/// alone, but still adjusts its address to the page's folder.
fn quarto_loader(address: &str) -> String {
    format!(
        "<link rel=\"modulepreload\" href=\"{address}\" data-external=\"1\" />\n\
         <script>import(document.currentScript.previousElementSibling.href)</script>\n"
    )
}

struct Embed<'a> {
    args: &'a Args,
    story: Story,
    /// The first part of the names of the pictures.
    stem: String,
    /// The alt text of each step's picture.
    alt_texts: Vec<String>,
}

impl Embed<'_> {
    fn html(&self) -> String {
        let element = self.story.element_html(|number| self.image_attributes(number, "svg"));
        // Markdown leaves the contents of a div alone.
        format!("<div>\n{}{element}\n</div>", self.script_tag())
    }

    fn docusaurus(&self) -> String {
        let src_attribute = |address: String| format!(" src={{useBaseUrl({})}}", json!(address));
        let head = self.script_url().map(|address| {
            format!("<Head>\n<script type=\"module\"{} />\n</Head>\n\n", src_attribute(address))
        });
        let element = self.story.element(Syntax::Jsx, "", |number| {
            let alt = html::attribute("alt", &self.alt_texts[number - 1]);
            Some(src_attribute(self.image_url(number, "svg")?) + alt.as_str())
        });
        let head = head.unwrap_or_default();
        let label = self.label();
        format!(
            "{DOCUSAURUS_IMPORTS}\n\n{head}<div id=\"{label}\" {DOCUSAURUS_SPACING}>\n\
             {{useBrokenLinks().collectAnchor(\"{label}\")}}\n{element}\n</div>"
        )
    }

    /// Returns a Quarto figure, with the story's title as its caption. On the web, the figure holds
    /// the element. On paper, it holds only the first picture, because a figure cannot continue on
    /// the next page; the steps and then the answers to their questions follow it.
    fn quarto(&self) -> String {
        // Quarto shows the caption, so the element's own caption is hidden.
        let element = self.story.element(Syntax::Html, " hidden", |number| {
            Some(self.image_attributes(number, "png")? + " style=\"max-width:min(100%,12cm)\"")
        });
        // With `embed-resources`, Pandoc would take the link of a run for a file to embed. Texts and
        // values are escaped, so these patterns match only the tags.
        let element = element
            .replace("<bivalent-figure ", "<bivalent-figure data-external=\"1\" ")
            .replace(" data-src=\"", " data-external=\"1\" data-src=\"");
        let label = self.label();
        let script = self.script_url().as_deref().map_or_default(quarto_loader);
        let title = print::literal(self.story.title.trim());
        let picture = self.quarto_picture(1);
        let (mut steps, mut answers) = (Vec::new(), Vec::new());
        for (number, step) in (1..).zip(&self.story.steps) {
            steps.push(format!(
                "{} {}",
                print::bold(&print::step_label(number)),
                print::caption(step)
            ));
            steps.extend((number > 1).then(|| self.quarto_picture(number)));
            if let Some(question) = &step.question {
                steps.push(guard_answers(&print::question(question)));
                let label = print::bold(&print::answer_label(number));
                answers.push(format!("{label} {}", print::answer(question)));
            }
        }
        let steps = [steps, answers].concat().join("\n\n");
        format!(
            ":::: {{#{label} fig-pos=\"H\"}}\n\
             {QUARTO_LIVE}\n```{{=html}}\n{script}{element}\n```\n:::\n\n\
             {QUARTO_PRINTED}\n{picture}\n:::\n\n\
             {title}\n::::\n\n\
             {QUARTO_PRINTED}\n{steps}\n:::"
        )
    }

    fn quarto_picture(&self, number: usize) -> String {
        let address = print::destination(&self.image_url(number, "png").unwrap_or_default());
        let alt = json!(super::one_line(&self.alt_texts[number - 1]));
        format!("![]({address}){{width=80% fig-alt={alt}}}")
    }

    /// Returns the anchor by which the page's text refers to the figure.
    fn label(&self) -> String {
        format!("fig-{}", self.stem.replace(|char: char| !char.is_alphanumeric(), "-"))
    }

    fn image_attributes(&self, number: usize, extension: &str) -> Option<String> {
        let address = self.image_url(number, extension)?;
        Some(html::image_attributes(&address, &self.alt_texts[number - 1]))
    }

    /// Returns the address of a step's picture, or `None` without `--images`.
    fn image_url(&self, number: usize, extension: &str) -> Option<String> {
        let folder = self.args.images.as_deref()?.trim_end_matches('/');
        Some(format!("{folder}/{}-{number}.{extension}", self.stem))
    }

    /// Returns the address of the element's script, unless the page loads it already.
    fn script_url(&self) -> Option<String> {
        let base = self.args.base.trim_end_matches('/').replace('"', "%22");
        (!self.args.no_script).then(|| format!("{base}/bivalent.js"))
    }

    fn script_tag(&self) -> String {
        let tag = |address| format!("<script type=\"module\" src=\"{address}\"></script>\n");
        self.script_url().map_or_default(tag)
    }
}
