//! Collects the text of a step's caption in spans of one style each.

use content::lessons::Span;

/// A caption that is being read from HTML.
#[derive(Default)]
pub struct Caption {
    spans: Vec<Span>,
    /// The name of each open element, with the address if it is a link.
    open: Vec<(String, Option<String>)>,
}

impl Caption {
    /// Records the start of an element.
    pub fn open(&mut self, name: &str, href: Option<String>) {
        self.open.push((name.to_owned(), href.filter(|_| name == "a")));
    }

    /// Records the end of an element.
    pub fn close(&mut self, name: &str) {
        if let Some(index) = self.open.iter().rposition(|(open, _)| open == name) {
            self.open.remove(index);
        }
    }

    /// Adds text in the style of the open elements. White space is collapsed, as a browser does.
    pub fn push(&mut self, text: &str) {
        let is_in = |names: &[&str]| self.open.iter().any(|(name, _)| names.contains(&&**name));
        let style = Span {
            text: String::new(),
            em: is_in(&["em", "i"]),
            strong: is_in(&["strong", "b"]),
            code: is_in(&["code"]),
            href: self.open.iter().rev().find_map(|(_, href)| href.clone()),
        };
        for char in text.chars().map(|char| if char.is_ascii_whitespace() { ' ' } else { char }) {
            match self.spans.last_mut() {
                None if char == ' ' => {}
                Some(last) if char == ' ' && last.text.ends_with(' ') => {}
                Some(last) if last.style() == style.style() => last.text.push(char),
                _ => self.spans.push(Span { text: char.into(), ..style.clone() }),
            }
        }
    }

    /// Returns the plain text, and the spans unless all of them are plain.
    pub fn finish(mut self) -> (String, Vec<Span>) {
        if let Some(last) = self.spans.last_mut() {
            last.text.truncate(last.text.trim_end_matches(' ').len());
        }
        self.spans.retain(|span| !span.text.is_empty());
        let text = self.spans.iter().map(|span| span.text.as_str()).collect();
        let is_plain = self.spans.iter().all(Span::is_plain);
        (text, if is_plain { Vec::new() } else { self.spans })
    }
}
