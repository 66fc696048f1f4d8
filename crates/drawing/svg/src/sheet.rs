//! The style sheet of a picture. An element has one CSS class for each of its colours, and one for
//! the rest of its style, so that the dark theme overrides each colour only once.
//!
//! A class name encodes its style: `f7` is the fill with the [`Color`] at index 7.
//! Widths and sizes are in hundredths of a pixel. The letters are:
//!
//! - for colours: `f` fill, `s` stroke;
//! - for shapes: `w` width, `d` dashed, `o` dotted, `a` alpha;
//! - for text: `t` size, `b` bold, `m` middle anchor, `e` end anchor;
//! - for charts: `k0` is any series of chart 0, and `k0-1` is its series 1.
//!
//! Every rule is scoped to the root element's class, so that pictures in one page cannot restyle
//! each other.

use scene::number::push_pixels as push_number;
use scene::tokens::{self, Theme};
use scene::{Anchor, Color, Dash, Font, SeriesId, Style};

use crate::Coloring;

/// The classes used so far, in order of first use.
pub(crate) struct StyleSheet {
    /// The theme whose values the rules hold, or `None` if they use the page's custom properties.
    theme: Option<Theme>,
    /// True if a media query switches the picture to the dark theme.
    follows_system: bool,
    rules: Vec<Rule>,
    series: Vec<SeriesId>,
}

/// The declarations of one class.
#[derive(Default)]
struct Rule {
    class: String,
    declarations: String,
    /// The colour that the dark media query overrides. It is empty if that is the same.
    dark: String,
}

impl StyleSheet {
    pub(crate) fn new(coloring: Coloring, standalone: bool) -> Self {
        let theme = match coloring {
            Coloring::Light => Some(Theme::Light),
            Coloring::Dark => Some(Theme::Dark),
            // librsvg and Typst do not resolve custom properties, and would paint them black.
            Coloring::Auto => standalone.then_some(Theme::Light),
        };
        let follows_system = standalone && coloring == Coloring::Auto;
        Self { theme, follows_system, rules: Vec::new(), series: Vec::new() }
    }

    /// Returns the class of the root element.
    pub(crate) fn root_class(&self) -> &'static str {
        match self.theme {
            None => "bv",
            Some(_) if self.follows_system => "bv-auto",
            Some(Theme::Light) => "bv-light",
            Some(Theme::Dark) => "bv-dark",
        }
    }

    /// Writes a `class` attribute for a fill and stroke.
    pub(crate) fn push_style(&mut self, out: &mut String, style: Style) {
        let fill = style.fill.map(|color| self.color_rule('f', "fill", color));
        let stroke = style.stroke.map(|color| self.color_rule('s', "stroke", color));
        self.push_classes(out, [fill, stroke, shape_rule(style)]);
    }

    /// Writes a `class` attribute for text.
    pub(crate) fn push_text_style(
        &mut self,
        out: &mut String,
        font: Font,
        anchor: Anchor,
        color: Color,
    ) {
        let fill = self.color_rule('f', "fill", color);
        self.push_classes(out, [Some(fill), None, Some(text_rule(font, anchor))]);
    }

    /// Opens the group of a series.
    pub(crate) fn push_series(&mut self, out: &mut String, id: SeriesId) {
        let SeriesId { chart, series } = id;
        out.push_str(&format!("<g class=\"k{chart} k{chart}-{series}\">\n"));
        if !self.series.contains(&id) {
            self.series.push(id);
        }
    }

    /// Writes all rules.
    pub(crate) fn push_css(&self, out: &mut String) {
        let root = self.root_class();
        out.extend([
            ".",
            root,
            "{fill:none;stroke-linejoin:round;font-variant-numeric:tabular-nums}",
        ]);
        out.extend([".", root, " text{font-family:", tokens::FAMILY, "}"]);
        for rule in &self.rules {
            out.extend([".", root, " .", &rule.class, "{", &rule.declarations, "}"]);
        }
        // While a series' legend entry has the pointer or the focus, its chart's other series fade.
        for id in &self.series {
            let SeriesId { chart, series } = id;
            let target = id.target();
            out.push_str(&format!(
                ".{root}:has([data-target=\"{target}\"]:is(:hover,:focus)) .k{chart}:not(.k{chart}-{series}){{opacity:.2}}"
            ));
        }
        if !self.follows_system {
            return;
        }
        // WebKit does not pass a page's colour scheme to its images, so the fragment `#dark`, which
        // names the root, also selects the dark colours.
        // LibreOffice applies the rules inside any media query, but skips those with a pseudo-class.
        let cases = [("(prefers-color-scheme:dark)", ":not(:target)"), ("screen", ":target")];
        for (media, state) in cases {
            out.extend(["@media ", media, "{"]);
            for rule in self.rules.iter().filter(|rule| !rule.dark.is_empty()) {
                out.extend([".", root, state, " .", &rule.class, "{", &rule.dark, "}"]);
            }
            out.push('}');
        }
    }

    /// Writes a `class` attribute, and adds each class's rule on its first use.
    fn push_classes(&mut self, out: &mut String, rules: [Option<Rule>; 3]) {
        out.push_str(" class=\"");
        for (index, rule) in rules.into_iter().flatten().enumerate() {
            out.extend([if index > 0 { " " } else { "" }, &rule.class]);
            if !self.rules.iter().any(|known| known.class == rule.class) {
                self.rules.push(rule);
            }
        }
        out.push('"');
    }

    fn color_rule(&self, prefix: char, property: &str, color: Color) -> Rule {
        let declaration = |theme: Option<Theme>| match theme {
            Some(theme) => format!("{property}:{}", tokens::rgb(color, theme).hex()),
            None => format!("{property}:var(--{})", tokens::name(color)),
        };
        let (declarations, dark) = (declaration(self.theme), declaration(Some(Theme::Dark)));
        let dark = if dark == declarations { String::new() } else { dark };
        let mut rule = Rule { declarations, dark, ..Rule::default() };
        push_key(&mut rule.class, prefix, color as u32);
        rule
    }
}

/// Returns the rule for a shape's stroke and opacity, unless the shape is only an opaque fill.
fn shape_rule(style: Style) -> Option<Rule> {
    let mut rule = Rule::default();
    let Rule { class, declarations: css, .. } = &mut rule;
    if style.stroke.is_some() {
        let (letter, dashes) = match style.dash {
            Dash::Solid => ("", ""),
            Dash::Dashed => ("d", ";stroke-dasharray:4 3"),
            Dash::Dotted => ("o", ";stroke-dasharray:1 3"),
        };
        push_key(class, 'w', hundredths(style.width));
        class.push_str(letter);
        css.push_str("stroke-width:");
        push_number(css, style.width);
        css.push_str(dashes);
    }
    if style.alpha < 255 {
        push_key(class, 'a', u32::from(style.alpha));
        for property in ["fill-opacity:", "stroke-opacity:"] {
            css.extend([if css.is_empty() { "" } else { ";" }, property]);
            push_number(css, f32::from(style.alpha) / 255.0);
        }
    }
    (!rule.class.is_empty()).then_some(rule)
}

fn text_rule(font: Font, anchor: Anchor) -> Rule {
    let mut rule = Rule::default();
    let Rule { class, declarations: css, .. } = &mut rule;
    let weight = if font.bold { ("b", ";font-weight:600") } else { ("", "") };
    let anchor = match anchor {
        Anchor::Start => ("", ""),
        Anchor::Middle => ("m", ";text-anchor:middle"),
        Anchor::End => ("e", ";text-anchor:end"),
    };
    push_key(class, 't', hundredths(font.size));
    class.extend([weight.0, anchor.0]);
    css.push_str("font-size:");
    push_number(css, font.size);
    css.extend(["px", weight.1, anchor.1]);
    rule
}

/// Writes one part of a class name, such as `f7`.
fn push_key(out: &mut String, prefix: char, number: u32) {
    out.push(prefix);
    push_number(out, number as f32);
}

fn hundredths(length: f32) -> u32 {
    (length * 100.0).round() as u32
}
