//! Compares names by their words, whatever their letter case and separators.

/// The letters of a text in lower case, and the places where its words begin.
#[derive(Default)]
pub struct Words {
    letters: String,
    /// For each word, its position in `letters` and in the source text.
    starts: Vec<(usize, usize)>,
}

impl Words {
    /// A capital after a small letter begins a word. An escape such as `\n` or `%20` separates two.
    pub fn new(text: &str) -> Self {
        let (mut words, mut previous, mut skipped) = (Self::default(), b' ', 0);
        let bytes = text.as_bytes();
        for (index, &byte) in bytes.iter().enumerate() {
            match bytes[index..] {
                [b'\\', b'n' | b'r' | b't', ..] => skipped = index + 2,
                [b'%', b'2' | b'3', digit, ..] if digit.is_ascii_hexdigit() => skipped = index + 3,
                _ => {}
            }
            let byte = if index < skipped { b' ' } else { byte };
            if byte.is_ascii_alphanumeric() {
                let is_hump = byte.is_ascii_uppercase() && previous.is_ascii_lowercase();
                if is_hump || !previous.is_ascii_alphanumeric() {
                    words.starts.push((words.letters.len(), index));
                }
                words.letters.push(char::from(byte.to_ascii_lowercase()));
            }
            previous = byte;
        }
        words
    }

    pub fn letters(&self) -> &str {
        &self.letters
    }

    pub fn into_letters(self) -> String {
        self.letters
    }

    /// Returns true if the letters before `end` finish with the whole words of `name`.
    pub fn has_before(&self, end: usize, name: &str) -> bool {
        !name.is_empty()
            && self.letters[..end].ends_with(name)
            && self.is_boundary(end - name.len())
    }

    /// Returns the position in the source text of each occurrence of a name's whole words.
    pub fn positions(&self, name: &str) -> impl Iterator<Item = usize> {
        let is_found = move |start: usize| {
            self.letters[start..].starts_with(name) && self.is_boundary(start + name.len())
        };
        self.starts.iter().filter(move |it| is_found(it.0)).map(|it| it.1)
    }

    fn is_boundary(&self, position: usize) -> bool {
        position == self.letters.len()
            || self.starts.binary_search_by_key(&position, |it| it.0).is_ok()
    }
}

/// Returns the letters of a name in lower case.
pub fn letters(name: &str) -> String {
    Words::new(name).into_letters()
}
