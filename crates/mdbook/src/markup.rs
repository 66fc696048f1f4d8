//! The text that replaces a block: a live figure in HTML, and static images in every other format.
//!
//! A live figure is the custom element `<bivalent-figure>`. Its poster is the static image that it
//! shows until it runs. A block with steps is a story, which has one image per step.

use crate::block::Block;
use crate::language;
use crate::output::{OutputTarget, Site};
use crate::pictures::{Image, Picture, Pictures};
use crate::reference::ReferenceWriter;
use crate::steps::BlockStep;
use content::story::html::list_start;
use content::story::print::{self as markdown, literal};
use i18n::tr;
use po_files::Translation;
use std::fmt::Write;

/// The script that loads the element from a relative `base`.
const RELATIVE_LOADER: &str = include_str!("relative-loader.js");

/// The styles of a figure whose script has not loaded yet.
const BEFORE_SCRIPT: &str = include_str!("before-script.css");

/// The screens that get the narrow image of a figure.
const NARROW_SCREEN: &str = "screen and (max-width:480px)";

/// Returns the `<script>` that defines the element, and the styles that apply until then.
pub fn script(site: Site<'_>) -> String {
    let rules: String = BEFORE_SCRIPT.rsplit("*/").take(1).flat_map(str::lines).collect();
    format!("{}<style>{rules}</style>", script_tag(site))
}

fn script_tag(site: Site<'_>) -> String {
    if !site.is_relative() {
        let url = format!("{}bivalent.js", site.from_root);
        return format!("<script type=\"module\" src=\"{}\"></script>", escaped(&url));
    }
    // Escaping `<` keeps a `</script>` in the URL from ending the script.
    let base = serde_json::Value::from(site.from_root).to_string().replace('<', "\\u003c");
    // The loader is joined into one line, where a `//` comment would swallow the rest.
    let lines = RELATIVE_LOADER.lines().map(str::trim).filter(|line| !line.starts_with("//"));
    let loader: String = lines.collect();
    let root = "../".repeat(site.depth);
    format!("<script type=\"module\">{loader}load({base}, \"{root}\")</script>")
}

/// Returns the live figure. It is one line, so that it can appear in a list or a quotation.
/// `script` precedes the element.
pub fn element(
    block: &Block,
    pictures: &Pictures,
    translation: Option<&Translation>,
    script: &str,
    book: OutputTarget<'_>,
) -> String {
    let id = block.value("label").map_or_default(|label| format!(" id=\"{label}\""));
    // A story's poster is its first step, because the run's own image might give an answer away.
    let posters = if pictures.steps.is_empty() { &pictures.runs[..] } else { &pictures.steps[..1] };
    let poster_images = |attributes: &str| -> String {
        let alt = block.value("alt");
        let poster = |it: &Picture| image(attributes, it, alt.unwrap_or(&it.description), book);
        posters.iter().map(poster).collect()
    };
    let poster_html = match book.page {
        None => poster_images(" slot=\"poster\""),
        Some(_) => format!("<div slot=\"poster\">{}</div>", poster_images("")),
    };
    let mut html = format!("<div{id}>{script}<bivalent-figure src=\"{}\"", escaped(&block.link));
    for option in block.attributes() {
        html += &attribute(option.key, &option.value);
    }
    _ = write!(html, ">{poster_html}");
    if block.has_caption() {
        _ = write!(html, "<div slot=\"caption\">{}</div>", caption_html(block, pictures));
    }
    if let Some(text) = block.value("instruction") {
        // The element reveals it, so that it stays hidden in print and without scripts.
        _ = write!(html, "<div slot=\"instruction\" hidden>{}</div>", escaped(text));
    }
    if !block.steps.is_empty() {
        let picture = |it: &Picture| image("", it, &it.description, book);
        let item = |(index, step): (usize, &BlockStep)| {
            step.html(&pictures.steps.get(index).map_or_default(picture))
        };
        let items: String = block.steps.iter().enumerate().map(item).collect();
        _ = write!(html, "{}{items}</ol>", list_start(translation));
    }
    html + "</bivalent-figure></div>"
}

/// Returns an `<img>`, or a `<picture>` if there are two widths. Each of the extra `attributes`
/// starts with a space.
fn image(attributes: &str, picture: &Picture, alt: &str, book: OutputTarget<'_>) -> String {
    let size = |Image { size: (width, height), .. }: &Image| {
        format!(" width=\"{width}\" height=\"{height}\"")
    };
    let layout = match book.page {
        // The images of a host page are files, which load when they come into view.
        Some(_) => format!(" loading=\"lazy\"{}", size(&picture.image)),
        None if picture.narrow.is_none() => String::new(),
        // The element's styles do not reach inside a `<picture>`.
        None => {
            let style = "display:block;margin:auto;max-width:100%;object-fit:contain";
            size(&picture.image) + &attribute("style", style)
        }
    };
    let rest = format!("{layout} src=\"{}\"{}", picture.image.url, attribute("alt", alt));
    let Some(narrow) = &picture.narrow else { return format!("<img{attributes}{rest}>") };
    let source = format!("media=\"{NARROW_SCREEN}\"{} srcset=\"{}\"", size(narrow), narrow.url);
    format!("<picture{attributes}><source {source}><img{rest}></picture>")
}

/// Returns the Markdown for a format without scripts. `base` is the site's URL, and `answers`
/// collects the answers to questions.
pub fn print(
    block: &Block,
    pictures: &Pictures,
    base: Option<&str>,
    answers: &mut ReferenceWriter<'_>,
) -> String {
    let caption = &(legend(block) + outcome(block, pictures));
    let anchor = block.value("label").map(|label| format!("<span id=\"{label}\"></span>"));
    let figure_prefix = block.number.as_ref().map_or_default(|it| markdown::figure_label(it) + " ");
    // A picture's parsed link has lost `zoom`, the span of the time axis, so copy the author's.
    let zoom = block.link.split(['?', '&']).find(|pair| pair.starts_with("zoom="));
    let zoom = zoom.map_or_default(|pair| format!("&{pair}"));
    let base = base.map(|base| base.to_owned() + &language::site_folder(block));
    let base = base.as_deref();
    let captioned = |picture: &Picture, alt: &str, caption: &str| {
        let Picture { image: Image { url, .. }, link, .. } = picture;
        let address = base.map(|base| format!("{base}{}/?{}{zoom}", link.diagram, link.query()));
        captioned_image(url, alt, caption, address)
    };
    let mut parts = Vec::new();
    if block.steps.is_empty() {
        let is_comparison = pictures.runs.len() > 1;
        for (index, picture) in pictures.runs.iter().enumerate() {
            let of_run = |caption: &str| match index {
                _ if !is_comparison => caption.to_owned(),
                0 => tr!("{caption}: first run"),
                _ => tr!("{caption}: second run"),
            };
            let own = block.value("alt").map(of_run);
            let alt = own.unwrap_or_else(|| picture.description.clone());
            let caption = format!("{figure_prefix}{}", of_run(caption));
            parts.push(captioned(picture, &alt, if block.has_caption() { &caption } else { "" }));
        }
    } else {
        let label =
            block.number.as_ref().map(|it| markdown::label_text(&markdown::figure_label(it)) + " ");
        parts.push(format!("**{}{}**", label.unwrap_or_default(), literal(caption.trim())));
        parts.extend(block.value("alt").map(literal));
    }
    for (number, (block_step, picture)) in (1..).zip(block.steps.iter().zip(&pictures.steps)) {
        let alt = &picture.description;
        let label = markdown::step_label(number);
        let has_plain_caption = block_step.step.spans.is_empty();
        parts.push(if has_plain_caption {
            captioned(picture, alt, &format!("{label} {}", block_step.step.caption))
        } else {
            // The caption's own emphasis and links cannot be nested in the link to the run.
            let lead = captioned(picture, alt, &label);
            format!("{lead} {}", markdown::caption(&block_step.step))
        });
        if let Some(question) = &block_step.step.question {
            let reference = answers.answer(markdown::answer(question));
            parts.push(format!("{}\n\n{}", markdown::question(question), reference.trim_end()));
        }
    }
    anchor.unwrap_or_default() + &parts.join("\n\n")
}

/// Returns an image above its caption. The caption links to the run if its address is known.
/// Without a caption, the image itself is the link.
fn captioned_image(url: &str, alt: &str, caption: &str, address: Option<String>) -> String {
    let (image, caption) = (format!("![{}]({url})", literal(alt)), literal(caption));
    match address {
        Some(address) if caption.is_empty() => format!("[{image}](<{address}>)"),
        None if caption.is_empty() => image,
        Some(address) => format!("{image}  \n[*{caption}*](<{address}>)"),
        None => format!("{image}  \n*{caption}*"),
    }
}

/// Returns the caption. Its outcome is marked if a number or a legend must outlast a reader's change.
fn caption_html(block: &Block, pictures: &Pictures) -> String {
    let label = block.number.as_ref().map(markdown::figure_label);
    let number = label.map_or_default(|label| format!("<b>{}</b> ", escaped(&label)));
    let lasting = number + &escaped(&legend(block));
    let outcome = escaped(outcome(block, pictures));
    if lasting.is_empty() {
        return outcome;
    }
    format!("{lasting}<span data-outcome=\"\">{outcome}</span>")
}

/// Returns the part of the caption that holds for every run, with any space before the next part.
fn legend(block: &Block) -> String {
    let legend = block.value("legend").unwrap_or_default();
    let is_followed = !legend.is_empty() && block.value("caption").is_some();
    // A full-width stop includes its own space.
    format!("{legend}{}", if is_followed && !legend.ends_with('。') { " " } else { "" })
}

/// Returns the part of the caption that describes the author's run.
fn outcome<'a>(block: &'a Block, pictures: &'a Pictures) -> &'a str {
    let default = if block.value("legend").is_some() { "" } else { &pictures.title };
    block.value("caption").unwrap_or(default)
}

fn attribute(name: &str, value: &str) -> String {
    format!(" {name}=\"{}\"", escaped(value))
}

/// Escapes text, and keeps it on the one line of its [`element`].
fn escaped(text: &str) -> String {
    svg::escape(text).replace('\n', " ")
}
