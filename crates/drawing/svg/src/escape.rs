//! Escapes text for XML and HTML. The crates that write HTML also use these functions.

/// Escapes text for an element's content or for an attribute value in double quotes.
#[must_use]
pub fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    text.chars().for_each(|c| push_char(&mut out, c));
    out
}

/// Escapes only `&` and `<`, which is enough for an HTML element's content but not for attributes.
#[must_use]
pub fn escape_content(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' | '<' => push_char(&mut out, c),
            _ => out.push(c),
        }
    }
    out
}

/// Writes text as [`escape`] does, but drops the characters that XML 1.0 forbids. Also drops
/// the marks for line breaks, which would hide words from a search.
pub(crate) fn push_escaped(out: &mut String, text: &str) {
    for c in scene::metrics::without_line_breaks(text).chars() {
        match c {
            '\0'..='\u{1f}' if !matches!(c, '\t' | '\n' | '\r') => {}
            '\u{fffe}' | '\u{ffff}' => {}
            _ => push_char(out, c),
        }
    }
}

fn push_char(out: &mut String, c: char) {
    match c {
        '&' => out.push_str("&amp;"),
        '<' => out.push_str("&lt;"),
        '>' => out.push_str("&gt;"),
        '"' => out.push_str("&quot;"),
        _ => out.push(c),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_context_escapes_its_own_characters() {
        let (text, mut xml) = ("<\"&lt;'/é>\n\u{1}", String::new());
        assert_eq!(escape(text), "&lt;&quot;&amp;lt;'/é&gt;\n\u{1}");
        assert_eq!(escape_content(text), "&lt;\"&amp;lt;'/é>\n\u{1}");
        push_escaped(&mut xml, text);
        assert_eq!(xml, "&lt;&quot;&amp;lt;'/é&gt;\n");
    }
}
