//! The embedded templates and the engine that renders them.

use crate::images::{NARROW_POSTER, NARROW_POSTER_SIZE, POSTER_SIZE, THUMBNAIL, THUMBNAIL_SIZE};
use crate::social_card;
use anyhow::{Context, Result};
use minijinja::syntax::SyntaxConfig;
use minijinja::value::Kwargs;
use minijinja::{Environment, Error, Output, State, UndefinedBehavior, Value, context};
use std::collections::BTreeMap;

/// The content security policy of every page. The development server sends the same file as a
/// header.
pub const POLICY: &str = include_str!("../content-security-policy.txt").trim_ascii_end();

macro_rules! embed {
    ($($name:literal),* $(,)?) => {
        &[$(($name, include_str!(concat!("../templates/", $name)))),*]
    };
}

/// The name and source of each template.
const SOURCES: &[(&str, &str)] = embed![
    "base.html",
    "check.html",
    "try.html",
    "compare.html",
    "databases.html",
    "diagram.html",
    "diagram_grid.html",
    "fallback.html",
    "figure_page.html",
    "gallery.html",
    "incident.html",
    "incidents.html",
    "manual_index.html",
    "manual_layout.html",
    "manual_page.html",
    "not_found.html",
    "oembed_frame.html",
    "poster.html",
    "read.html",
    "reference.html",
    "reference_macros.html",
    "run_player.html",
    "script.html",
    "sitemap.xml",
    "step_macros.html",
    "text_page.html",
    "tours.html",
    "write.html",
];

/// The compiled templates. They escape every value, and an undefined variable is an error.
pub struct Templates(Environment<'static>);

impl Templates {
    /// Compiles the templates. `imports` has the scripts that each entry point imports.
    pub fn new(imports: BTreeMap<String, Vec<String>>) -> Result<Self> {
        let mut engine = Environment::new();
        let mut syntax = SyntaxConfig::builder();
        syntax.trim_blocks(true).lstrip_blocks(true).keep_trailing_newline(true);
        engine.set_syntax(syntax.build()?);
        engine.set_undefined_behavior(UndefinedBehavior::Strict);
        engine.set_formatter(write_value);
        engine.add_function("tr", |text: &str, arguments: Kwargs| message(text, &arguments));
        engine.add_function("code", code);
        engine.add_global("policy", POLICY);
        engine.add_global("imports", imports);
        engine.add_global("release", env!("CARGO_PKG_VERSION"));
        let size = |(width, height): (u16, u16)| context! { width, height };
        engine.add_global("poster_size", size(POSTER_SIZE));
        engine.add_global("narrow_poster", NARROW_POSTER);
        engine.add_global("narrow_poster_size", size(NARROW_POSTER_SIZE));
        engine.add_global("thumbnail", THUMBNAIL);
        engine.add_global("thumbnail_size", size(THUMBNAIL_SIZE));
        engine.add_global("card_size", size(social_card::SIZE));
        for (name, source) in SOURCES {
            engine.add_template(name, source)?;
        }
        Ok(Self(engine))
    }

    /// Renders the template `name` with the given variables.
    pub fn render(&self, name: &str, variables: Value) -> Result<String> {
        let rendered = self.0.get_template(name).and_then(|template| template.render(variables));
        rendered.with_context(|| format!("cannot render the template {name}"))
    }
}

/// Escapes like the default formatter, but leaves slashes and apostrophes readable. Both are safe
/// in text and in double-quoted attributes, and tools such as the size check search the pages for
/// file paths.
fn write_value(out: &mut Output, state: &mut State, value: &Value) -> Result<(), Error> {
    match value.as_str() {
        Some(text) if !value.is_safe() => Ok(out.write_str(&svg::escape(text))?),
        _ => minijinja::escape_formatter(out, state, value),
    }
}

/// The templates' function `tr`, which formats a message. An argument may be safe HTML, but the
/// text and its translation are always escaped.
fn message(text: &str, arguments: &Kwargs) -> Result<Value, Error> {
    let mut rest = i18n::translate_content(text);
    let mut html = String::new();
    while let Some((before, after)) = rest.split_once('{') {
        let (name, after) = after.split_once('}').unwrap_or((after, ""));
        let value: Value = arguments.get(name)?;
        let text = value.to_string();
        html += &svg::escape(before);
        html += &if value.is_safe() { text } else { svg::escape(&text) };
        rest = after;
    }
    Ok(Value::from_safe_string(html + &svg::escape(rest)))
}

/// The templates' function `code`, which makes a piece of code an argument of a message.
fn code(text: &str) -> Value {
    let html = svg::escape_content(text).replace('>', "&gt;");
    Value::from_safe_string(format!("<code>{html}</code>"))
}

/// Converts each item to a template value and returns the list.
pub fn list<T, V: Into<Value>>(
    items: impl IntoIterator<Item = T>,
    convert: impl FnMut(T) -> V,
) -> Value {
    items.into_iter().map(convert).collect()
}

/// Returns the strings as a template list.
pub fn strings(items: &[impl AsRef<str>]) -> Value {
    list(items, AsRef::as_ref)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_escaped() {
        let variables = context! { page => "a/", width => 1, height => 2, title => "<\"&#x2f;'>" };
        let frame = Templates::new(BTreeMap::new())
            .unwrap()
            .render("oembed_frame.html", variables)
            .unwrap();
        assert!(frame.contains("src=\"a/?embed\""), "{frame}");
        assert!(frame.contains("allow=\"clipboard-write\""), "{frame}");
        assert!(frame.contains("title=\"&lt;&quot;&amp;#x2f;'&gt;\""), "{frame}");
    }

    #[test]
    fn a_translation_stays_text_and_may_reorder_its_arguments() {
        let records = "0".repeat(200) + "\u{1e}{a} and {b}\u{1f}<i>{b}\"{a}";
        i18n::set_catalogue(Some(i18n::Catalogue::load(records)));
        let Templates(engine) = Templates::new(BTreeMap::new()).unwrap();
        let source = r#"{{ tr("{a} and {b}", a="<{b}>", b=code("x<y")) }}"#;
        let html = engine.render_named_str("page.html", source, context! {});
        i18n::set_catalogue(None);
        assert_eq!(html.unwrap(), "&lt;i&gt;<code>x&lt;y</code>&quot;&lt;{b}&gt;");
    }

    #[test]
    fn no_text_of_a_translated_page_bypasses_the_catalogue() {
        const NAMES: [&str; 3] = ["Bivalent", "LearningResource", "WebSite"];
        let layouts = ["base", "fallback", "figure_page", "run_player", "text_page"];
        let pages =
            ["databases", "diagram", "gallery", "incident", "incidents", "read", "try", "write"];
        for name in layouts.into_iter().chain(pages).map(|name| format!("{name}.html")) {
            let (_, source) = SOURCES.iter().find(|it| it.0 == name).expect("a template");
            let without_comments = source.split("{#").filter_map(|it| it.rsplit("#}").next());
            let code = without_comments.collect::<String>().replace("tr(\"", "");
            // A text follows a tag or a quotation mark, and starts with a capitalized word.
            for text in code.split(['>', '"']).map(str::trim_start) {
                let is_text = matches!(text.as_bytes(), [b'A'..=b'Z', b'a'..=b'z', ..]);
                assert!(!is_text || NAMES.iter().any(|it| text.starts_with(it)), "{name}: {text}");
            }
        }
    }

    #[test]
    fn an_undefined_variable_is_an_error() {
        assert!(
            Templates::new(BTreeMap::new())
                .unwrap()
                .render("oembed_frame.html", context! {})
                .is_err()
        );
    }
}
