//! The text that replaces a block: a live figure in HTML, and static images in every other format.

use crate::block::Block;
use crate::output::{Site, literal};
use crate::pictures::{Picture, Pictures};
use crate::reference::ReferenceWriter;
use crate::steps::BlockStep;
use lessons::Question;
use std::fmt::Write;

/// Returns the `<script>` that defines the element.
pub fn script(site: Site<'_>) -> String {
    let url = format!("{}bivalent.js", site.from_root);
    if !site.is_relative() {
        return format!("<script type=\"module\" src=\"{}\"></script>", escaped(&url));
    }
    // mdBook also copies a chapter into print.html and index.html, and does not adjust the address
    // of a script there. Its theme defines `path_to_root` on every page.
    let url = serde_json::Value::from(url).to_string().replace('<', "\\u003c");
    format!("<script type=\"module\">import(new URL(path_to_root + {url}, location))</script>")
}

/// Returns the live figure. It is one line, so that it can appear in a list or a quotation.
pub fn element(block: &Block, pictures: &Pictures, script: &str) -> String {
    let id = block.value("label").map(|label| format!(" id=\"{label}\"")).unwrap_or_default();
    let mut html = format!("<div{id}>{script}<bivalent-figure src=\"{}\"", escaped(&block.link));
    for option in block.attributes() {
        html += &attribute(option.key, &option.value);
    }
    html.push('>');
    let caption = caption(block, pictures);
    let alt = block.value("alt").map_or_else(|| format!("Static image: {caption}"), str::to_owned);
    // A story's run might open at a moment that gives its answer away.
    for poster in pictures.steps.get(..1).unwrap_or(&pictures.runs) {
        _ = write!(html, "<img slot=\"poster\" src=\"{}\" alt=\"{}\">", poster.url, escaped(&alt));
    }
    _ = write!(html, "<div slot=\"caption\">{}</div>", escaped(caption));
    if !block.steps.is_empty() {
        let items = block.steps.iter().zip(&pictures.steps).map(|(step, it)| list_item(step, it));
        _ = write!(html, "<ol slot=\"steps\">{}</ol>", items.collect::<String>());
    }
    html + "</bivalent-figure></div>"
}

fn list_item(BlockStep { step, alt, .. }: &BlockStep, picture: &Picture) -> String {
    let mut html = format!("<li data-t=\"{}s\"", step.at);
    let (view, highlight) = (step.view.as_deref().unwrap_or_default(), step.highlight.join(" "));
    let data = [("data-src", &*step.link), ("data-view", view), ("data-highlight", &highlight)];
    html.extend(data.iter().filter(|it| !it.1.is_empty()).map(|it| attribute(it.0, it.1)));
    let alt = attribute("alt", alt.as_ref().unwrap_or(&picture.description));
    _ = write!(html, ">{}<img src=\"{}\"{alt}>", escaped(&step.caption), picture.url);
    if let Some(Question { text, answers, correct }) = &step.question {
        _ = write!(html, "<p data-question>{}</p><ul>", escaped(text));
        for answer in answers {
            let mark = if answer == correct { " data-correct" } else { "" };
            _ = write!(html, "<li{mark}>{}</li>", escaped(answer));
        }
        html += "</ul>";
    }
    html + "</li>"
}

/// Returns the Markdown for a format without scripts. `answers` collects the answers to questions.
pub fn print(
    block: &Block,
    pictures: &Pictures,
    base: Option<&str>,
    answers: &mut ReferenceWriter<'_>,
) -> String {
    let caption = caption(block, pictures);
    let anchor = block.value("label").map(|label| format!("<span id=\"{label}\"></span>"));
    let mut parts = Vec::new();
    if !block.steps.is_empty() {
        parts.push(format!("**{}**", literal(caption.trim())));
        parts.extend(block.value("alt").map(literal));
    }
    let suffixes = if pictures.runs.len() > 1 { [": first run", ": second run"] } else { [""; 2] };
    for (picture, suffix) in pictures.runs.iter().zip(suffixes).filter(|_| block.steps.is_empty()) {
        let alt = format!("{}{suffix}", block.value("alt").unwrap_or(caption));
        parts.push(captioned(picture, &alt, &format!("{caption}{suffix}"), base));
    }
    for (number, (it, picture)) in (1..).zip(block.steps.iter().zip(&pictures.steps)) {
        let caption = format!("Step {number}. {}", it.step.caption);
        let alt = it.alt.as_ref().unwrap_or(&picture.description);
        parts.push(captioned(picture, alt, &caption, base));
        if let Some(question) = &it.step.question {
            let choices = question.answers.iter().map(|it| format!("- {}\n", literal(it)));
            let reference = answers.answer(literal(&question.correct));
            let (text, choices) = (literal(&question.text), choices.collect::<String>());
            parts.push(format!("**Question.** {text}\n\n{choices}\n{}", reference.trim_end()));
        }
    }
    anchor.unwrap_or_default() + &parts.join("\n\n")
}

/// Returns an image above its caption. The caption links to the run if the site is known.
fn captioned(picture: &Picture, alt: &str, caption: &str, base: Option<&str>) -> String {
    let Picture { url, link, .. } = picture;
    let (image, caption) = (format!("![{}]({url})", literal(alt)), literal(caption));
    match base {
        Some(base) => {
            format!("{image}  \n[*{caption}*](<{base}{}/?{}>)", link.diagram, link.query())
        }
        None => format!("{image}  \n*{caption}*"),
    }
}

fn caption<'a>(block: &'a Block, pictures: &Pictures) -> &'a str {
    block.value("caption").unwrap_or(pictures.title)
}

fn attribute(name: &str, value: &str) -> String {
    format!(" {name}=\"{}\"", escaped(value))
}

fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    text.replace('"', "&quot;").replace('\n', " ")
}
