//! Writes a story as markup for the element `<bivalent-figure>`.

use super::Story;
use super::markdown::checked_address;
use crate::lessons::{Question, Span, Step};
use po_files::Translation;

/// The characters that MDX or one of its common plugins reads as syntax between tags.
const MDX_SYNTAX: &str = "{}*_`[]\\~$";

/// The syntax of the markup.
#[derive(Clone, Copy)]
pub enum Syntax {
    /// HTML that is also valid MDX.
    Html,
    /// JSX. Each text is a string expression, which no Markdown plugin changes.
    Jsx,
}

impl Story {
    /// Returns the element with its caption and steps. `image` returns the [`image_attributes`] of
    /// the picture of a step, by the step's number from 1, if it has one.
    pub fn element_html(&self, image: impl Fn(usize) -> Option<String>) -> String {
        self.element(Syntax::Html, "", image)
    }

    /// Returns the element in any syntax. `caption_attributes` go into the caption's tag, and
    /// start with a space. `image` is as in [`Story::element_html`].
    pub fn element(
        &self,
        syntax: Syntax,
        caption_attributes: &str,
        image: impl Fn(usize) -> Option<String>,
    ) -> String {
        let attributes = [
            attribute("src", &self.steps[0].link),
            attribute("names", &self.names),
            attribute("verdicts", self.verdicts.as_deref().unwrap_or_default()),
            attribute("params", self.params.as_deref().unwrap_or_default()),
            attribute("language", self.locale.as_ref().map_or("", |locale| &locale.tag)),
        ];
        format!(
            "<bivalent-figure{} compact=\"\">\n<span slot=\"caption\"{caption_attributes}>{}</span>\n{}\n\
             </bivalent-figure>",
            attributes.concat(),
            syntax.text(self.title.trim()),
            self.step_list(syntax, image)
        )
    }

    /// Returns the list `<ol slot="steps">`, with one line for each step. The first step has the
    /// element's own link. `image` is as in [`Story::element_html`].
    pub fn step_list(&self, syntax: Syntax, image: impl Fn(usize) -> Option<String>) -> String {
        let mut html = list_start(self.own_translation()) + "\n";
        let mut previous = &self.steps[0].link;
        for (number, step) in (1..).zip(&self.steps) {
            let link = if step.link == *previous { "" } else { &step.link };
            let image = image(number).map(|attributes| format!("<img{attributes} />"));
            html += &syntax.list_item(step, link, &image.unwrap_or_default());
            html.push('\n');
            previous = &step.link;
        }
        html + "</ol>"
    }
}

impl Syntax {
    /// Returns a step as an `<li>` on one line. `link` is empty if the step continues the previous
    /// run, and `image` is the markup of its picture.
    #[must_use]
    pub fn list_item(self, step: &Step, link: &str, image: &str) -> String {
        let attributes = [
            attribute("data-t", &format!("{}s", step.at)),
            attribute("data-src", link),
            attribute("data-view", step.view.as_deref().unwrap_or_default()),
            attribute("data-highlight", &step.highlight.join(" ")),
            attribute("data-alt", step.alt.as_deref().unwrap_or_default().trim()),
        ];
        let caption = match step.spans.as_slice() {
            [] => self.text(step.caption.trim()),
            spans => spans.iter().map(|span| self.span(span)).collect(),
        };
        let question = step.question.as_ref().map_or_default(|it| self.question(it));
        format!("<li{}>{caption}{image}{question}</li>", attributes.concat())
    }

    fn span(self, span: &Span) -> String {
        let tags = [("code", span.code), ("em", span.em), ("strong", span.strong)];
        let tags = tags.into_iter().filter_map(|(tag, applies)| applies.then_some(tag));
        let html = tags.fold(self.text(&span.text), |html, tag| format!("<{tag}>{html}</{tag}>"));
        match span.href.as_deref().map(checked_address) {
            Some(Ok(href)) => format!("<a href=\"{}\">{html}</a>", escaped(&href)),
            // The span has no link, or a link with an unsafe scheme.
            _ => html,
        }
    }

    fn question(self, Question { text, answers, correct, feedback }: &Question) -> String {
        let correct_index = answers.iter().position(|answer| answer == correct);
        let item = |(index, answer): (usize, &String)| {
            let mark = if Some(index) == correct_index { " data-correct" } else { "" };
            let feedback = attribute("data-feedback", feedback.get(answer).map_or("", |it| it));
            format!("<li{mark}{feedback}>{}</li>", self.text(answer.trim()))
        };
        let items: String = answers.iter().enumerate().map(item).collect();
        format!("<p data-question>{}</p><ul>{items}</ul>", self.text(text.trim()))
    }

    /// Returns the markup that shows a text between tags.
    fn text(self, text: &str) -> String {
        match self {
            Self::Html => MDX_SYNTAX.chars().fold(escaped(text), |html, char| {
                html.replace(char, &format!("&#{};", u32::from(char)))
            }),
            Self::Jsx => format!("{{{}}}", serde_json::Value::from(single_spaced(text))),
        }
    }
}

/// Returns the start tag of the list of steps, which carries the author's translations as JSON.
#[must_use]
pub fn list_start(translation: Option<&Translation>) -> String {
    let json = translation.map_or_default(|it| serde_json::json!(it).to_string());
    // An attribute's spaces are collapsed. Template engines, such as Jinja and Hugo, read `{{`, `{%`
    // and `{#` even in an attribute. JSON has none of these outside its strings.
    let escapes =
        [("  ", "\\u0020\\u0020"), ("{{", "{\\u007b"), ("{%", "{\\u0025"), ("{#", "{\\u0023")];
    let json = escapes.iter().fold(json, |json, (text, escape)| json.replace(text, escape));
    format!("<ol slot=\"steps\"{}>", attribute("data-translation", &json))
}

/// Returns the attributes of a step's picture, each with a space before it.
#[must_use]
pub fn image_attributes(address: &str, alt: &str) -> String {
    attribute("src", address) + &attribute("alt", alt)
}

/// Returns an attribute with a space before it, or nothing if the value is empty.
#[must_use]
pub fn attribute(name: &str, value: &str) -> String {
    if value.is_empty() { String::new() } else { format!(" {name}=\"{}\"", escaped(value)) }
}

/// Escapes text, and puts it on one line, because a blank line would end HTML inside Markdown.
#[must_use]
pub fn escaped(text: &str) -> String {
    svg::escape(&single_spaced(text))
}

/// Replaces each run of white space with one space, as a browser does.
pub(super) fn single_spaced(text: &str) -> String {
    let mut line = String::new();
    for char in text.chars() {
        if !char.is_ascii_whitespace() {
            line.push(char);
        } else if !line.ends_with(' ') {
            line.push(' ');
        }
    }
    line
}
