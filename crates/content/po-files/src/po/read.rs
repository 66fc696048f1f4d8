//! Parses the lines of a PO file.

use super::{Entry, PoError, plural_context};

/// An entry whose lines are still being read.
#[derive(Default)]
struct Draft {
    entry: Entry,
    /// Each keyword, such as `msgid`, with its text and its line.
    fields: Vec<(String, String, usize)>,
}

/// Returns all entries, including the header.
pub fn entries(text: &str) -> Result<Vec<Entry>, PoError> {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let (mut entries, mut draft) = (Vec::new(), Draft::default());
    for (line, number) in text.split(['\n', '\r']).zip(1..) {
        if line.contains(['\0', '\u{fffd}']) {
            return Err(PoError::new(number, "the encoding is wrong; save the file as UTF-8"));
        }
        let line = line.trim();
        let (line, is_obsolete) = match line.strip_prefix("#~") {
            Some(rest) if rest.starts_with('|') => (format!("#{rest}"), true),
            Some(rest) => (rest.trim_start().to_owned(), true),
            None => (line.to_owned(), false),
        };
        let starts_entry = ["#", "msgctxt", "msgid"].iter().any(|start| line.starts_with(start));
        if starts_entry && draft.fields.last().is_some_and(|last| last.0.starts_with("msgstr")) {
            entries.push(std::mem::take(&mut draft).finish()?);
        }
        if line.starts_with('#') {
            draft.add_comment(&line);
        } else if !line.is_empty() {
            draft.entry.is_obsolete = is_obsolete;
            draft.add_text(&line, number).map_err(|message| PoError::new(number, message))?;
        }
    }
    if !draft.fields.is_empty() {
        entries.push(draft.finish()?);
    }
    Ok(entries)
}

impl Draft {
    fn add_comment(&mut self, line: &str) {
        let entry = &mut self.entry;
        if let Some(references) = line.strip_prefix("#:") {
            entry.references.extend(references.split_whitespace().map(str::to_owned));
        } else if let Some(flags) = line.strip_prefix("#,") {
            let flags = flags.split(',').map(str::trim).filter(|flag| !flag.is_empty());
            entry.flags.extend(flags.map(str::to_owned));
        } else if let Some(previous) = line.strip_prefix("#|") {
            entry.previous.push(previous.trim().to_owned());
        } else {
            entry.comments.push(line.to_owned());
        }
    }

    /// Adds a line that has a keyword and a string, or that continues the last string.
    fn add_text(&mut self, line: &str, number: usize) -> Result<(), String> {
        let expected = "expected msgid or msgstr, and a text in straight double quotes";
        let (keyword, quoted) = line.split_once('"').ok_or(expected)?;
        match keyword.trim() {
            "" => self.fields.last_mut().ok_or(expected)?.1.push_str(&unquote(quoted)?),
            keyword if keyword.starts_with("msg") && !keyword.contains(' ') => {
                self.fields.push((keyword.to_owned(), unquote(quoted)?, number));
            }
            _ => return Err(expected.to_owned()),
        }
        Ok(())
    }

    /// Checks the order of the keywords, and returns the entry.
    fn finish(self) -> Result<Entry, PoError> {
        let Self { mut entry, fields } = self;
        let last_line = fields.last().map_or(1, |field| field.2);
        let mut fields = fields.into_iter().peekable();
        let mut take = |keyword: &str| fields.next_if(|field| field.0 == keyword);
        let [context, id, plural] = ["msgctxt", "msgid", "msgid_plural"].map(&mut take);
        let keyword = |index: usize| match plural {
            Some(_) => format!("msgstr[{index}]"),
            None => "msgstr".to_owned(),
        };
        let limit = if plural.is_some() { usize::MAX } else { 1 };
        let forms: Vec<_> = (0..limit).map_while(|index| take(&keyword(index))).collect();
        let unexpected = fields.next();
        let (Some(id), Some(first), None) = (&id, forms.first(), &unexpected) else {
            let expected = match id {
                Some(_) if plural.is_some() || forms.is_empty() => keyword(forms.len()),
                _ => "msgid".to_owned(),
            };
            let line = unexpected.map_or(last_line, |field| field.2);
            return Err(PoError::new(line, format!("expected {expected}")));
        };
        let context = context.as_ref().map_or("", |field| &field.1);
        let suffix = plural.as_ref().map_or_default(|field| plural_context(&field.1));
        let context = context.strip_suffix(&suffix).unwrap_or(context);
        let plural = plural.as_ref().map_or_default(|field| format!("\0{}", field.1));
        let separator = if context.is_empty() { "" } else { "\u{4}" };
        entry.key = format!("{context}{separator}{}{plural}", id.1);
        entry.line = first.2;
        entry.forms = forms.into_iter().map(|field| field.1).collect();
        Ok(entry)
    }
}

/// Decodes a string that starts after its opening quote and ends with the line.
fn unquote(quoted: &str) -> Result<String, String> {
    let (mut text, mut chars) = (String::new(), quoted.chars());
    loop {
        text.push(match chars.next().ok_or("the closing quote is missing")? {
            '"' if chars.as_str().is_empty() => return Ok(text),
            '"' => return Err("text follows the closing quote; write a quote as \\\"".to_owned()),
            '\\' => match chars.next() {
                Some('n') => '\n',
                Some('t') => '\t',
                Some('r') => '\r',
                Some(char @ ('"' | '\\')) => char,
                _ => return Err("the escape is unknown; write a backslash as \\\\".to_owned()),
            },
            char if char.is_control() && char != '\t' => {
                return Err(format!("the text has the control character U+{:04X}", char as u32));
            }
            char => char,
        });
    }
}
