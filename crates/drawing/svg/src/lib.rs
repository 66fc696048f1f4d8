//! Renders a scene as SVG text, for static images, print and the command line.
//!
//! The same scene and options always give the same text. This crate never computes a layout or
//! chooses a colour. It writes the scene's items with the colours of the token table.

mod escape;
mod sheet;
mod write;

pub use escape::{escape, escape_content};

use escape::push_escaped;
use scene::{Color, Hit, Scene, Style};
use sheet::StyleSheet;
use write::{Body, push_attribute, push_length};

/// The source of a picture's colours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Coloring {
    /// The light theme's values.
    Light,
    /// The dark theme's values.
    Dark,
    /// The reader's theme. An inline picture uses the page's CSS custom properties. A standalone
    /// picture has the light theme's values, which a media query overrides on a dark system.
    /// The fragment `#dark` in its address has the same effect.
    #[default]
    Auto,
}

/// The options for SVG output.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options<'a> {
    /// The source of the colours.
    pub theme: Coloring,
    /// The accessible name. It is omitted if empty.
    pub title: &'a str,
    /// The accessible description. It is omitted if empty.
    pub description: &'a str,
    /// True for a separate file, with an XML namespace and a background. False for inline HTML.
    pub standalone: bool,
}

/// Writes `scene` as one `svg` element.
#[must_use]
pub fn to_svg(scene: &Scene, options: &Options) -> String {
    let mut sheet = StyleSheet::new(options.theme, options.standalone);
    let mut body = Body::new(&mut sheet);
    if options.standalone {
        body.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
    }
    body.items(scene);
    let body = body.finish();

    let mut out = String::with_capacity(body.len() + 2048);
    push_root(&mut out, scene, options, sheet.root_class());
    for (tag, text) in [("title", options.title), ("desc", options.description)] {
        if !text.is_empty() {
            push_element(&mut out, tag, text);
        }
    }
    out.push_str("<style>");
    sheet.push_css(&mut out);
    out.push_str("</style>\n");
    out.push_str(&body);
    push_hits(&mut out, &scene.hits);
    out.push_str("</svg>\n");
    out
}

fn push_root(out: &mut String, scene: &Scene, options: &Options, class: &str) {
    out.push_str("<svg");
    if options.standalone {
        out.push_str(" xmlns=\"http://www.w3.org/2000/svg\"");
    }
    push_attribute(out, "width", scene.width);
    push_attribute(out, "height", scene.height);
    out.push_str(" viewBox=\"0 0 ");
    push_length(out, scene.width);
    out.push(' ');
    push_length(out, scene.height);
    out.push_str("\" class=\"");
    out.push_str(class);
    if options.standalone && options.theme == Coloring::Auto {
        out.push_str("\" id=\"dark");
    }
    out.push_str("\" role=\"img\">");
}

/// Returns true if a target is an HTTP or HTTPS URL. Its hit region then becomes a link.
#[must_use]
pub fn is_url(target: &str) -> bool {
    target.starts_with("https://") || target.starts_with("http://")
}

/// Writes a labelled, invisible rectangle for each focusable hit region. Other regions, such as
/// messages in flight, would only be noise in a static image.
fn push_hits(out: &mut String, hits: &[Hit]) {
    if !hits.iter().any(|hit| hit.focusable) {
        return;
    }
    out.push_str("<g fill=\"none\" pointer-events=\"all\">\n");
    for hit in hits.iter().filter(|hit| hit.focusable) {
        let is_link = is_url(hit.target.as_str());
        if is_link {
            out.push_str("<a href=\"");
            push_escaped(out, hit.target.as_str());
            out.push_str("\">");
        }
        out.push_str("<rect role=\"img\" aria-label=\"");
        push_escaped(out, &hit.label);
        out.push_str("\" data-target=\"");
        push_escaped(out, hit.target.as_str());
        out.push('"');
        write::push_box(out, hit.rect);
        out.push('>');
        push_element(out, "title", &hit.label);
        out.push_str(if is_link { "</rect></a>\n" } else { "</rect>\n" });
    }
    out.push_str("</g>\n");
}

fn push_element(out: &mut String, tag: &str, text: &str) {
    out.push('<');
    out.push_str(tag);
    out.push('>');
    push_escaped(out, text);
    out.push_str("</");
    out.push_str(tag);
    out.push('>');
}
