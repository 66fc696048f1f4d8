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
//! In a path, `DIAGRAM` is the diagram's id, and `MODULE` is the module that holds the diagram.

use crate::assets::Assets;
use crate::modules;
use anyhow::{Context, Result, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use flate2::{Compression, write::GzEncoder};
use lessons::story::{Story, html::image_attributes};
use params::Link;
use std::fs;
use std::io::Write;
use std::path::Path;

/// The path of the template among the assets.
const TEMPLATE: &str = "standalone/template.txt";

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
    let module = if modules::is_draft(&assets) { modules::LAB } else { &diagram };
    let read = |path: &str| {
        let file = assets.dir.join(path.replace("DIAGRAM", &diagram).replace("MODULE", module));
        fs::read(&file).with_context(|| file.display().to_string())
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
            ("figure", _) => story.element_html(image) + &answer_key(story),
            ("text", path) => svg::escape_content(&String::from_utf8(read(path)?)?),
            ("code", path) => inline_code(&String::from_utf8(read(path)?)?),
            ("data", path) => gzip_base64(&read(path)?)?,
            _ => bail!("the site in {} is from a newer release than this command", dir.display()),
        };
        html += rest;
    }
    Ok(html)
}

/// Returns the answers for a reader without JavaScript. Otherwise, the element prints them.
fn answer_key(story: &Story) -> String {
    let lines = (1..).zip(&story.steps).filter_map(|(number, step)| {
        let answer = svg::escape_content(&step.question.as_ref()?.correct);
        Some(format!("<p>Answer to step {number}: {answer}</p>"))
    });
    format!("<noscript>{}</noscript>", lines.collect::<String>())
}

/// Escapes the sequences that would end a script element, or keep it from ending.
fn inline_code(code: &str) -> String {
    code.replace("</script", "\\x3C/script").replace("<!--", "\\x3C!--")
}

fn gzip_base64(bytes: &[u8]) -> Result<String> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes)?;
    Ok(STANDARD.encode(encoder.finish()?))
}
