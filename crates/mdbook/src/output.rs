//! The kind of book that is being written, and the escaping of text in its Markdown.

/// The output target of a book: its format, and the site that its figures refer to.
#[derive(Clone, Copy)]
pub struct OutputTarget<'a> {
    /// True for HTML, which gets live figures. Every other format gets static images.
    pub html: bool,
    /// The URL of the Bivalent site, with a trailing slash.
    pub base: Option<&'a str>,
}

/// Escapes text so that Markdown renders it literally, without emphasis, links or HTML.
pub fn literal(text: &str) -> String {
    let mut out = String::new();
    for char in text.chars() {
        if char.is_ascii_punctuation() && !",.:;".contains(char) {
            out.push('\\');
        }
        out.push(char);
    }
    out
}
