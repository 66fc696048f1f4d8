//! The formulas in a list of steps: `<sup>`, `<sub>` and MathML.
//!
//! A live figure gets a formula's markup. All other formats get one line of text with the same
//! meaning, by the rules of `web/js/story/formula-text.js`.

use super::{BLOCK_ELEMENTS, attribute};
use content::story::html;
use html5ever::tokenizer::{Tag, TagKind, Token};

/// The attributes of MathML that carry meaning or layout.
const ATTRIBUTES: &str =
    "accent close display linethickness mathvariant notation open separators stretchy width";

/// The elements that keep their tags, besides those of MathML that start with `m`.
const ELEMENTS: [&str; 8] = ["sup", "sub", "em", "i", "strong", "b", "code", "none"];

const INVISIBLE: [&str; 5] = ["annotation", "annotation-xml", "mphantom", "script", "style"];

/// The ordinal suffixes that could also be exponents, as in `e^(st)`, unless they follow a number.
const NUMBER_SUFFIXES: [&str; 5] = ["st", "nd", "rd", "er", "re"];

/// The other ordinal suffixes.
const SUFFIXES: [&str; 5] = ["th", "ère", "ème", "º", "ª"];

/// The deepest nesting of elements in a formula, which limits the recursion.
const DEPTH_MAX: usize = 64;

/// A formula, or a part of one.
pub enum Formula {
    /// The text between two tags.
    Text(String),
    /// An element with its visible children.
    Element(Tag, Vec<Formula>),
}

impl Formula {
    /// Reads the formula that starts at the first token, if one does. Also returns the number of
    /// its tokens.
    pub fn read(tokens: &[(usize, Token)]) -> Option<(Self, usize)> {
        let (_, Token::TagToken(tag)) = tokens.first()? else { return None };
        ["math", "sup", "sub"].contains(&&*tag.name).then(|| Self::read_element(tokens, 0))?
    }

    fn read_element(tokens: &[(usize, Token)], depth: usize) -> Option<(Self, usize)> {
        let (_, Token::TagToken(tag)) = tokens.first()? else { return None };
        // A superscript with a link is the mark of a footnote.
        let is_prose = &*tag.name == "a" || BLOCK_ELEMENTS.contains(&&*tag.name);
        if is_prose || tag.kind == TagKind::EndTag || depth > DEPTH_MAX {
            return None;
        }
        let (mut children, mut count, mut is_closed) = (Vec::new(), 1, tag.self_closing);
        while !is_closed {
            match (&tokens.get(count)?.1, children.last_mut()) {
                (Token::TagToken(end), _)
                    if end.kind == TagKind::EndTag && end.name == tag.name =>
                {
                    is_closed = true;
                }
                (Token::TagToken(_), _) => {
                    let (child, length) = Self::read_element(&tokens[count..], depth + 1)?;
                    children.push(child);
                    count += length - 1;
                }
                (Token::CharacterTokens(text), Some(Self::Text(last))) => last.push_str(text),
                (Token::CharacterTokens(text), _) => children.push(Self::Text(text.to_string())),
                _ => {}
            }
            count += 1;
        }
        children.retain(|child| match child {
            Self::Text(text) => !text.trim_ascii().is_empty(),
            Self::Element(tag, _) => !INVISIBLE.contains(&&*tag.name),
        });
        Some((Self::Element(tag.clone(), children), count))
    }

    /// Returns the markup, on one line.
    pub fn html(&self) -> String {
        let (tag, children) = match self {
            Self::Text(text) => return html::escaped(text),
            Self::Element(tag, children) => (tag, children),
        };
        let (name, content) = (&*tag.name, children.iter().map(Self::html).collect::<String>());
        if !name.starts_with('m') && !ELEMENTS.contains(&name) {
            return content;
        }
        let kept = |key| Some(html::attribute(key, &attribute(tag, key)?));
        let attributes: String = ATTRIBUTES.split(' ').filter_map(kept).collect();
        format!("<{name}{attributes}>{content}</{name}>")
    }

    /// Returns the text in a sentence, in which an ordinal such as "2nd" is not a power.
    pub fn text_after(&self, preceding: &str) -> String {
        if let Self::Element(tag, children) = self
            && let ("sup", [Self::Text(text)]) = (&*tag.name, &children[..])
        {
            let suffix = text.trim().to_lowercase();
            let follows_number =
                preceding.trim_end_matches(')').ends_with(|char: char| char.is_ascii_digit());
            if SUFFIXES.contains(&&*suffix)
                || (follows_number && NUMBER_SUFFIXES.contains(&&*suffix))
            {
                return text.trim().to_owned();
            }
        }
        self.text()
    }

    /// Returns the text, such as `2^(n−1)`.
    fn text(&self) -> String {
        self.written(true).split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// `is_alone` is true if nothing is next to this part, so that a fraction needs no parentheses.
    fn written(&self, is_alone: bool) -> String {
        let (tag, children) = match self {
            // These are the invisible operators. The first applies a function, as in "log n".
            Self::Text(text) => {
                return text
                    .replace('\u{2061}', " ")
                    .replace(['\u{2062}', '\u{2063}', '\u{2064}'], "");
            }
            Self::Element(tag, children) => (tag, children),
        };
        let value = |key, default: &str| attribute(tag, key).unwrap_or_else(|| default.to_owned());
        let list = |sign: &str| children.iter().map(Self::text).collect::<Vec<_>>().join(sign);
        let part = |at: usize| grouped(&children.get(at).map_or_default(Self::text));
        let row = |is_whole: bool| {
            let parts = children.iter().map(|child| child.written(is_whole && children.len() == 1));
            parts.fold(String::new(), |text, next| {
                [&*text, gap_after_script(&text, &next), &*next].concat()
            })
        };
        match &*tag.name {
            "sup" => format!("^{}", grouped(row(true).trim())),
            "sub" => format!("_{}", grouped(row(true).trim())),
            "msup" | "mover" => format!("{}^{}", part(0), part(1)),
            "msub" | "munder" => format!("{}_{}", part(0), part(1)),
            "msubsup" | "munderover" => format!("{}_{}^{}", part(0), part(1), part(2)),
            "msqrt" => format!("√({})", row(true).trim()),
            "mroot" => format!("{}^(1/{})", part(0), part(1)),
            // A binomial coefficient brings its own parentheses.
            "mfrac" if value("linethickness", "").trim_end_matches(char::is_alphabetic) == "0" => {
                format!("{} choose {}", part(0), part(1))
            }
            "mfrac" if is_alone => format!("{}/{}", part(0), part(1)),
            "mfrac" => format!("({}/{})", part(0), part(1)),
            "mfenced" => {
                [value("open", "("), list(&value("separators", ",")), value("close", ")")].concat()
            }
            "mtable" => format!("[{}]", list("; ")),
            "mtr" => list(", "),
            "mspace" => " ".to_owned(),
            name @ ("menclose" | "mmultiscripts") => {
                format!("{}({})", value("notation", name), list(", "))
            }
            // A script Q is another variable than Q.
            _ => match value("mathvariant", "normal").as_str() {
                "normal" | "italic" => row(is_alone),
                variant => format!("{variant}({})", row(true)),
            },
        }
    }
}

/// Returns the space that keeps the text after a script from looking like a part of that script.
pub fn gap_after_script(before: &str, after: &str) -> &'static str {
    let script = before.rsplit_once(['^', '_']).map(|(_, script)| script);
    let is_open = script.is_some_and(|script| !script.is_empty() && is_symbol_or_number(script));
    if is_open && after.starts_with(|char: char| char.is_ascii_alphanumeric()) { " " } else { "" }
}

fn is_symbol_or_number(text: &str) -> bool {
    text.chars().count() == 1 || text.chars().all(|char| char.is_ascii_digit() || char == '.')
}

/// Puts a text in parentheses, unless it is one symbol, one number or one such group.
fn grouped(text: &str) -> String {
    let inner = text.strip_prefix('(').and_then(|rest| rest.strip_suffix(')'));
    let is_group = inner.is_some_and(|inner| !inner.contains(['(', ')']));
    if is_group || is_symbol_or_number(text) { text.to_owned() } else { format!("({text})") }
}
