//! A story as one HTML file that works offline.
//!
//! The template is `web/standalone.html`, which the build copies among the site's assets.
//! `web/js/export/offline-file.js` fills the same template in the browser. Its fields are:
//!
//! - `{{title}}`, `{{diagram}}` and `{{figure}}`: the story's title, diagram id and element.
//! - `{{text PATH}}`: an asset, escaped as HTML text.
//! - `{{code PATH}}`: an asset, as the content of a script or a style sheet.
//! - `{{data PATH}}`: an asset, compressed with gzip and written in Base64.
//!
//! In a path, `DIAGRAM` is the diagram's id, and `MODULE` is the module that holds the diagram. It
//! also has the compiler if a step has the text of a scenario.

use crate::assets::Assets;
use crate::{files, modules};
use anyhow::{Context, Result, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use content::languages;
use content::story::{Story, html::image_attributes};
use flate2::Compression;
use i18n::tr;
use params::Link;
use po_files::Translation;
use scene::metrics::without_line_breaks;
use std::fs;
use std::path::Path;

/// The path of the template among the assets.
const TEMPLATE: &str = "standalone/template.txt";

/// The start tag and the footer's text in the template, which a story's language replaces.
const ENGLISH_START: &str = "<html lang=\"en\">";
const FOOTER: &str = tr!(const "Made with Bivalent. Licence notices");

/// Returns the text of the file's footer.
#[must_use]
pub fn footer() -> &'static str {
    i18n::translate(FOOTER)
}

/// Returns true if `dir` is a built site that has the template.
#[must_use]
pub fn has_template(dir: &Path) -> bool {
    Assets::find(dir).is_ok_and(|assets| assets.dir.join(TEMPLATE).is_file())
}

/// Returns the offline file of a story, made from the built site in `dir`. `pictures` holds an SVG
/// picture of each step and its alt text, for print and for readers without JavaScript.
///
/// # Errors
/// Fails if `dir` is not a built site, or if it lacks a file that the template names.
pub fn html(dir: &Path, story: &Story, pictures: &[(String, String)]) -> Result<String> {
    let assets = Assets::find(dir)?;
    let template = fs::read_to_string(assets.dir.join(TEMPLATE)).with_context(|| {
        format!("the site in {} cannot make offline files; use a newer release", dir.display())
    })?;
    let diagram = Link::parse(&story.steps[0].link).0.diagram;
    let story = &with_built_in_messages(story, &diagram);
    let template = story.localized(|| translated(&template, story));
    let own = modules::for_scenarios(&diagram).filter(|_| has_scenario(story));
    let own = own.as_deref().unwrap_or(&diagram);
    let module = if modules::is_draft(&assets) { modules::LAB } else { own };
    let read = |path: &str| {
        files::read(&assets.dir.join(path.replace("DIAGRAM", &diagram).replace("MODULE", module)))
    };
    let image = |number: usize| {
        let (svg, alt) = pictures.get(number - 1)?;
        Some(image_attributes(&format!("data:image/svg+xml;base64,{}", STANDARD.encode(svg)), alt))
    };
    let mut parts = template.split("{{");
    let mut html = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (field, rest) = part.split_once("}}").context("the template is damaged")?;
        html += &match field.split_once(' ').unwrap_or((field, "")) {
            ("title", _) => svg::escape_content(&story.title),
            ("diagram", _) => svg::escape_content(&diagram),
            ("figure", _) => story.element_html(image) + &story.localized(|| answer_key(story)),
            ("text", path) => svg::escape_content(&String::from_utf8(read(path)?)?),
            ("code", path) => inline_code(&String::from_utf8(read(path)?)?),
            ("data", path) => STANDARD.encode(files::gzip(&read(path)?, Compression::default())?),
            _ => bail!("the site in {} is from a newer release than this command", dir.display()),
        };
        html += rest;
    }
    Ok(html)
}

/// Returns true if a step's link has the text of a scenario.
fn has_scenario(story: &Story) -> bool {
    story.steps.iter().any(|step| Link::parse(&step.link).0.scenario.is_some())
}

/// Adds the messages of a built-in language to the author's, because the file cannot fetch them.
fn with_built_in_messages(story: &Story, diagram: &str) -> Story {
    let of_compiler = has_scenario(story).then_some("scenario");
    let mut story = story.clone();
    if let Some(locale) = &mut story.locale
        && let Some(language) = languages::find(&locale.tag)
    {
        let domains = ["figures", "interface", diagram].into_iter().chain(of_compiler);
        let built_in = domains.map(|name| language.domain(name));
        locale.own = built_in.chain(locale.own.take()).reduce(|mut all: Translation, part| {
            all.extend(part);
            all
        });
    }
    story
}

/// Returns the template with the story's language and a translated footer.
fn translated(template: &str, story: &Story) -> String {
    let Some(locale) = &story.locale else { return template.to_owned() };
    let start = format!("<html lang=\"{}\">", svg::escape(&locale.tag));
    // Two braces would start a field.
    let footer = plain(footer()).replace('{', "&#123;");
    template.replacen(ENGLISH_START, &start, 1).replacen(FOOTER, &footer, 1)
}

/// Escapes a translated text, and removes its marks for line breaks.
fn plain(text: &str) -> String {
    svg::escape_content(&without_line_breaks(text))
}

/// Returns the answers for a reader without JavaScript. Otherwise, the element prints them.
fn answer_key(story: &Story) -> String {
    let lines = (1..).zip(&story.steps).filter_map(|(number, step)| {
        let answer = &step.question.as_ref()?.correct;
        Some(format!("<p>{}</p>", plain(&tr!("Answer to step {number}: {answer}"))))
    });
    format!("<noscript>{}</noscript>", lines.collect::<String>())
}

/// Escapes the sequences that would end a script element, or keep it from ending.
fn inline_code(code: &str) -> String {
    code.replace("</script", "\\x3C/script").replace("<!--", "\\x3C!--")
}
