//! The style sheet of a picture, with one CSS class for each style that it uses.
//!
//! A class name encodes its style: `f7a24` is fill token 7 with alpha 24. A *token* is a colour
//! that is named by its role. Widths and sizes are in hundredths of a pixel. The letters are:
//!
//! - for shapes: `f` fill, `s` stroke, `w` width, `d` dashed, `o` dotted, `a` alpha, `n` no paint;
//! - for text: `t` size, `b` bold, `m` middle anchor, `e` end anchor, `c` colour;
//! - for charts: `k0` is any series of chart 0, and `k0-1` is its series 1.
//!
//! Every rule is scoped to the root element's class, so that pictures in one page cannot restyle
//! each other.

use scene::number::push_pixels as push_number;
use scene::tokens::{self, Theme};
use scene::{Anchor, Dash, Font, SeriesId, Style, Token};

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
    /// The colours that the dark media query overrides. It is empty if they are the same.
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
        let mut class = String::new();
        if let Some(fill) = style.fill {
            push_key(&mut class, 'f', fill as u32);
        }
        if let Some(stroke) = style.stroke {
            push_key(&mut class, 's', stroke as u32);
            push_key(&mut class, 'w', hundredths(style.width));
            match style.dash {
                Dash::Solid => {}
                Dash::Dashed => class.push('d'),
                Dash::Dotted => class.push('o'),
            }
        }
        if class.is_empty() {
            class.push('n');
        } else if style.alpha < 255 {
            push_key(&mut class, 'a', u32::from(style.alpha));
        }
        self.push_class(out, class, |sheet| sheet.style_rule(style));
    }

    /// Writes a `class` attribute for text.
    pub(crate) fn push_text_style(
        &mut self,
        out: &mut String,
        font: Font,
        anchor: Anchor,
        token: Token,
    ) {
        let mut class = String::new();
        push_key(&mut class, 't', hundredths(font.size));
        if font.bold {
            class.push('b');
        }
        match anchor {
            Anchor::Start => {}
            Anchor::Middle => class.push('m'),
            Anchor::End => class.push('e'),
        }
        push_key(&mut class, 'c', token as u32);
        self.push_class(out, class, |sheet| sheet.text_rule(font, anchor, token));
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
        out.extend([".", root, "{stroke-linejoin:round;font-variant-numeric:tabular-nums}"]);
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
        for (media, state) in [("(prefers-color-scheme:dark)", ""), ("screen", ":target")] {
            out.extend(["@media ", media, "{"]);
            for rule in self.rules.iter().filter(|rule| !rule.dark.is_empty()) {
                out.extend([".", root, state, " .", &rule.class, "{", &rule.dark, "}"]);
            }
            out.push('}');
        }
    }

    /// Writes a `class` attribute, and adds the class's rule on its first use.
    fn push_class(&mut self, out: &mut String, class: String, rule: impl FnOnce(&Self) -> Rule) {
        out.push_str(" class=\"");
        out.push_str(&class);
        out.push('"');
        if !self.rules.iter().any(|known| known.class == class) {
            self.rules.push(Rule { class, ..rule(self) });
        }
    }

    fn style_rule(&self, style: Style) -> Rule {
        let mut rule = self.color_rule(style.fill, style.stroke);
        let css = &mut rule.declarations;
        if style.stroke.is_some() {
            css.push_str(";stroke-width:");
            push_number(css, style.width);
            css.push_str(match style.dash {
                Dash::Solid => "",
                Dash::Dashed => ";stroke-dasharray:4 3",
                Dash::Dotted => ";stroke-dasharray:1 3",
            });
        }
        if style.alpha < 255 {
            let painted = [(style.fill, ";fill-opacity:"), (style.stroke, ";stroke-opacity:")];
            for (_, property) in painted.into_iter().filter(|(token, _)| token.is_some()) {
                css.push_str(property);
                push_number(css, f32::from(style.alpha) / 255.0);
            }
        }
        rule
    }

    fn text_rule(&self, font: Font, anchor: Anchor, token: Token) -> Rule {
        let mut rule = self.color_rule(Some(token), None);
        let css = &mut rule.declarations;
        css.push_str(";font-size:");
        push_number(css, font.size);
        css.push_str("px");
        if font.bold {
            css.push_str(";font-weight:600");
        }
        css.push_str(match anchor {
            Anchor::Start => "",
            Anchor::Middle => ";text-anchor:middle",
            Anchor::End => ";text-anchor:end",
        });
        rule
    }

    /// Starts a rule with its colours.
    fn color_rule(&self, fill: Option<Token>, stroke: Option<Token>) -> Rule {
        let colors = |theme: Option<Theme>| {
            let value = |token| match theme {
                Some(theme) => tokens::color(token, theme).hex(),
                None => format!("var(--{})", tokens::name(token)),
            };
            let fill = fill.map_or_else(|| "none".to_owned(), value);
            match stroke {
                Some(token) => format!("fill:{fill};stroke:{}", value(token)),
                None => format!("fill:{fill}"),
            }
        };
        let (declarations, dark) = (colors(self.theme), colors(Some(Theme::Dark)));
        let dark = if dark == declarations { String::new() } else { dark };
        Rule { declarations, dark, ..Rule::default() }
    }
}

/// Writes one part of a class name, such as `f7`.
fn push_key(out: &mut String, prefix: char, number: u32) {
    out.push(prefix);
    push_number(out, number as f32);
}

fn hundredths(length: f32) -> u32 {
    (length * 100.0).round() as u32
}
