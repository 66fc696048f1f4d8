//! Splits a pasted text into names and values with their parents, without knowing any product.
//!
//! One grammar covers connection strings, command lines, tables, `name=value`, `name value`, YAML
//! and JSON. A user often pastes only a few lines, a shell's output or several files at once, which
//! the parser of any one format would reject.

mod connection;
mod parents;
mod tokens;

use parents::{Kind, Parent, Parents};
use std::ops::Range;
use tokens::{Ends, Sign, is_option, is_separator, split_name, split_quoted, split_sign, trimmed};
pub use tokens::{QUOTES, is_in_name, without_comments};

/// The words that can precede a name, as in `ALTER SYSTEM SET` and `CONFIG SET`.
const COMMANDS: [&str; 10] =
    ["alter", "system", "config", "set", "global", "persist", "session", "local", "export", "env"];

/// The pairs of fields that hold a name and its value, as in the environment of a Kubernetes pod.
const FIELD_PAIRS: [(&str, &str); 3] = [("name", "value"), ("key", "value"), ("name", "setting")];

/// The largest number of values within each other that are searched for further pairs.
const NESTING_MAX: usize = 3;

/// The syntax of an entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// A whole line of the file or section that begins on this line, or of the top level for 0.
    Line(usize),
    /// A field of YAML or JSON.
    Field,
    /// An option of a command line.
    Option,
    /// An option of the connection string with this index.
    Connection(usize),
    /// Anything else, such as an SQL statement or an item of a list.
    Other,
}

/// A name and its value. Both may be secret.
pub struct Entry {
    /// The line's number, counted from 1.
    pub line: usize,
    pub form: Form,
    /// The names of the innermost parents, with a dot after each.
    pub parents: String,
    /// The name, which is empty if the text has no known form.
    pub name: String,
    pub value: Option<String>,
    /// The positions of the name and of the innermost parent in the text.
    pub spans: [Range<usize>; 2],
    /// True if the name is a part of another name's value, and so could be a part of a password.
    pub is_in_value: bool,
}

/// The contents of a text.
#[derive(Default)]
pub struct Parsed {
    pub entries: Vec<Entry>,
    /// The scheme of each connection string in lower case, and its line.
    pub connections: Vec<(String, usize)>,
}

/// Parses a text [without comments](without_comments). An address counts as a connection string if
/// `is_known` accepts its scheme.
pub fn parse(text: &str, is_known: &dyn Fn(&str) -> bool) -> Parsed {
    let mut scanner = Scanner { text, ..Scanner::default() };
    let mut is_continued = false;
    for (number, line) in (1..).zip(text.lines()).filter(|it| !it.1.trim().is_empty()) {
        scanner.line = number;
        let mut rest = scanner.begin_line(line, is_continued);
        while let Some(found) = connection::first(rest, is_known) {
            scanner.items(found.before);
            rest = found.after;
            scanner.connection(found);
        }
        scanner.items(rest);
        is_continued = line.ends_with('\\');
    }
    scanner.parsed
}

#[derive(Default)]
struct Scanner<'a> {
    text: &'a str,
    parsed: Parsed,
    parents: Parents<'a>,
    line: usize,
    /// The present line after its indentation. An item of a YAML list begins after its dash.
    content: &'a str,
    column: usize,
    /// The form of a `name=value` or `name value` at the start of the present line.
    line_form: Option<Form>,
    nesting: usize,
    /// The index of an option's entry whose value may be the next word.
    open_option: Option<usize>,
    /// The index of the entry of a field in [`FIELD_PAIRS`], and the position of its value.
    open_field: Option<(usize, Range<usize>)>,
}

impl<'a> Scanner<'a> {
    /// Handles a line's indentation, its dash or its section title, and returns the rest.
    fn begin_line(&mut self, line: &'a str, is_continued: bool) -> &'a str {
        let item = line.trim_start().strip_prefix('-').filter(|it| it.starts_with(' '));
        self.content = item.unwrap_or(line).trim_start();
        self.column = line.len() - self.content.len();
        self.parents.begin_line(self.column);
        let is_in_bracket = self.parents.has(Kind::Bracket);
        if item.is_some() {
            self.open_field = None;
        } else if !is_continued && !is_in_bracket {
            self.open_option = None;
        }
        self.line_form = self.parents.file().filter(|_| item.is_none()).map(Form::Line);
        let title = self.content.strip_prefix('[').and_then(|it| it.strip_suffix(']'));
        match title.filter(|it| it.chars().all(|it| is_in_name(it) || it == ' ')) {
            Some(title) if !is_in_bracket => self.open(Kind::Section, title),
            _ if self.content == "---" => self.parents.close_to(0),
            _ => return self.content,
        }
        &line[line.len()..]
    }

    fn connection(&mut self, found: connection::Connection<'a>) {
        let (form, depth) = (Form::Connection(self.parsed.connections.len()), self.parents.depth());
        self.parsed.connections.push((found.scheme, self.line));
        self.open(Kind::Bracket, found.owner);
        for (source, name, value) in connection::options(found.query) {
            let entry = Entry { name, value: Some(value), ..self.entry(source, None, form) };
            self.parsed.entries.push(entry);
        }
        self.parents.close_to(depth);
        self.open_option = None;
    }

    fn items(&mut self, mut rest: &'a str) {
        while let Some(first) = rest.chars().next() {
            let after = &rest[first.len_utf8()..];
            match first {
                ';' => self.parents.end_statement(),
                '{' | '[' | '(' => self.open(Kind::Bracket, &after[..0]),
                '}' | ']' | ')' => {
                    (self.open_option, self.open_field) = (None, None);
                    self.parents.close_bracket();
                }
                '|' | '\\' | '!' => {}
                _ if is_separator(first) => {}
                _ => {
                    rest = self.item(rest);
                    continue;
                }
            }
            rest = after;
        }
    }

    /// Reads the option, the quoted text or the word at the start of a text, and returns the rest.
    fn item(&mut self, text: &'a str) -> &'a str {
        if is_option(text) {
            return self.option(text.trim_start_matches('-'), !text.starts_with("--"));
        }
        let quoted = split_quoted(text);
        let (name, after) = quoted.unwrap_or_else(|| split_name(text));
        let is_first = self.span(text).start == self.span(self.content).start;
        let form = self.line_form.filter(|_| is_first).unwrap_or(Form::Other);
        if let Some((sign, value)) = split_sign(after).filter(|_| !name.is_empty()) {
            let form = match (sign, self.open_option.take()) {
                (Sign::Equals, Some(_)) => Form::Option,
                (Sign::Equals, None) => form,
                (Sign::Colon, _) => Form::Field,
                (Sign::Bar, _) => Form::Other,
            };
            return self.pair(name, sign, value, form);
        }
        let is_value = !name.is_empty() && !is_option(name) && !name.contains('=');
        if let Some(option) = self.open_option.take_if(|_| is_value) {
            self.parsed.entries[option].value = Some(name.to_owned());
        } else if quoted.is_some() {
            self.search(&name[..0], name);
        } else if after.trim_start().starts_with('{') && !name.is_empty() {
            self.open(Kind::Bracket, name);
            return &after.trim_start()[1..];
        } else if name.is_empty()
            || after.starts_with(|it| !is_separator(it) && !"(}])".contains(it))
        {
            self.add(&text[..0], None, Form::Other);
            let rest = &text[text.chars().next().map_or(0, char::len_utf8)..];
            let rest = rest.trim_start_matches(|it| !is_separator(it));
            return self.skip_words(text, rest);
        } else if !after.starts_with('(')
            && !COMMANDS.iter().any(|it| name.eq_ignore_ascii_case(it))
        {
            return self.directive(text, form);
        }
        after
    }

    /// Reads an option after its dashes.
    fn option(&mut self, text: &'a str, has_one_dash: bool) -> &'a str {
        let (name, after) = split_name(text);
        self.open_option = None;
        if let Some(value) = after.strip_prefix('=') {
            // Java takes `-Dname=value`, and PostgreSQL `-cname=value`.
            let glued =
                name.strip_prefix('D').or(name.strip_prefix('c').filter(|it| it.contains('_')));
            return self.pair(
                glued.filter(|_| has_one_dash).unwrap_or(name),
                Sign::Equals,
                value,
                Form::Option,
            );
        }
        self.open_option = Some(self.parsed.entries.len());
        self.add(name, None, Form::Option);
        after
    }

    /// Reads a name alone or `name value`.
    fn directive(&mut self, text: &'a str, form: Form) -> &'a str {
        let (name, after) = split_name(text);
        let rest = after.trim_start();
        let rest = ["TO ", "to "]
            .iter()
            .find_map(|it| rest.strip_prefix(it))
            .map_or(rest, str::trim_start);
        if let Some((value, rest)) = split_quoted(rest) {
            self.add(name, Some(value), form);
            self.search(name, value);
            return rest;
        }
        if rest.is_empty() || rest.starts_with(is_separator) {
            self.add(name, None, if rest.is_empty() { form } else { Form::Other });
            return rest;
        }
        let words = &rest[..tokens::next_item(rest)];
        self.add(
            name,
            words.split_whitespace().next().map(trimmed),
            if words.is_empty() { Form::Other } else { form },
        );
        self.skip_words(text, rest)
    }

    /// Skips the words at the start of `rest`. The last words of `text` up to there become the
    /// parent of the statement's further pairs.
    fn skip_words(&mut self, text: &'a str, rest: &'a str) -> &'a str {
        let rest = &rest[tokens::next_item(rest)..];
        if !rest.starts_with(['{', '[', '(']) {
            self.open(Kind::Words, tokens::last_words(&text[..text.len() - rest.len()]));
        }
        rest
    }

    /// Reads the value after a name and its sign.
    fn pair(&mut self, name: &'a str, sign: Sign, text: &'a str, form: Form) -> &'a str {
        if sign == Sign::Bar {
            let cell = text.split('|').next().unwrap_or_default().trim();
            self.add(name, Some(split_quoted(cell).map_or(cell, |it| it.0)), form);
            return &text[text.len()..];
        }
        if let Some(rest) = text.strip_prefix(['{', '[']) {
            self.open(Kind::Bracket, name);
            return rest;
        }
        if let Some(kind) = block_kind(text).filter(|_| sign == Sign::Colon) {
            self.open(kind, name);
            return &text[text.len()..];
        }
        if let Some((value, rest)) = split_quoted(text) {
            self.add(name, Some(value), form);
            self.search(name, value);
            return rest;
        }
        // As in `options=-c name=value`.
        if sign == Sign::Equals && is_option(text) {
            self.add(name, Some(&text[..0]), form);
            return text;
        }
        let ends =
            Ends { at_comma: self.parents.has(Kind::Bracket), at_pair: sign == Sign::Equals };
        let (own, rest) = text.split_at(tokens::value_length(text, ends));
        let value = &own[..tokens::value_length(own, Ends { at_pair: true, ..ends })];
        self.add(name, Some(trimmed(value)), form);
        if own.contains(['=', ' ']) {
            self.search(name, own);
        }
        rest
    }

    /// Reads the pairs and the options within a value. An item of a list has no name.
    fn search(&mut self, name: &'a str, value: &'a str) {
        let has_pairs = value.contains('=') || value.contains("--") || is_option(value);
        if !has_pairs || self.nesting == NESTING_MAX {
            return;
        }
        let (depth, open_field) = (self.parents.depth(), self.open_field.take());
        self.open(Kind::Value, name);
        self.nesting += 1;
        self.items(value);
        self.nesting -= 1;
        self.parents.close_to(depth);
        self.open_field = open_field;
        self.open_option.take_if(|_| !name.is_empty());
    }

    fn open(&mut self, kind: Kind, name: &'a str) {
        self.parents.open(Parent { kind, name, column: self.column, line: self.line });
    }

    fn add(&mut self, name: &'a str, value: Option<&'a str>, form: Form) {
        let entry = self.entry(name, value, form);
        let is_field = |(first, second): &(&str, &str)| {
            name.eq_ignore_ascii_case(first) || name.eq_ignore_ascii_case(second)
        };
        if let Some(value) = value.filter(|_| FIELD_PAIRS.iter().any(is_field)) {
            let span = self.span(value);
            if let Some(earlier) = self.open_field.take()
                && self.join_fields(earlier, &entry, &span)
            {
                return;
            }
            self.open_field = Some((self.parsed.entries.len(), span));
        }
        self.parsed.entries.push(entry);
    }

    /// Replaces an earlier field by the entry that it describes together with `later`, if the two
    /// hold a name and its value.
    fn join_fields(
        &mut self,
        (index, earlier_span): (usize, Range<usize>),
        later: &Entry,
        later_span: &Range<usize>,
    ) -> bool {
        let earlier = &self.parsed.entries[index];
        let is_pair = |name: &Entry, value: &Entry| {
            let matches = |it: &(&str, &str)| {
                name.name.eq_ignore_ascii_case(it.0) && value.name.eq_ignore_ascii_case(it.1)
            };
            name.parents == value.parents && FIELD_PAIRS.iter().any(matches)
        };
        let (name, span, value) = if is_pair(earlier, later) {
            (earlier, earlier_span, later)
        } else if is_pair(later, earlier) {
            (later, later_span.clone(), earlier)
        } else {
            return false;
        };
        self.parsed.entries[index] = Entry {
            line: name.line,
            form: Form::Other,
            parents: name.parents.clone(),
            name: name.value.clone().unwrap_or_default(),
            value: value.value.clone(),
            spans: [span, name.spans[1].clone()],
            is_in_value: true,
        };
        true
    }

    fn entry(&self, name: &'a str, value: Option<&'a str>, form: Form) -> Entry {
        Entry {
            line: self.line,
            form,
            parents: self.parents.path(),
            name: name.to_owned(),
            value: value.map(str::to_owned),
            spans: [self.span(name), self.parents.names().next().map_or(0..0, |it| self.span(it))],
            is_in_value: self.nesting > 0
                || (self.parents.has(Kind::Words) && form != Form::Option),
        }
    }

    /// Returns the position of a part of the text.
    fn span(&self, part: &'a str) -> Range<usize> {
        self.text.substr_range(part).expect("the scanner only slices its text").into()
    }
}

/// Returns the kind of parent that a YAML key is, if this is the whole text after its colon.
fn block_kind(text: &str) -> Option<Kind> {
    let is_anchor = text.starts_with('&') && !text.contains(' ');
    let is_block_text =
        text.strip_prefix(['|', '>']).is_some_and(|it| ["", "-", "+"].contains(&it));
    (text.is_empty() || is_anchor).then_some(Kind::Block).or(is_block_text.then_some(Kind::File))
}
