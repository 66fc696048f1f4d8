//! An author's own names for nodes, clients, keys and values.
//!
//! Diagrams write their texts with the ids `A`, `c1` and `x`. The names replace those ids in the
//! finished texts, so they cannot change a run, a target or a link's codes. A value's id is its
//! number, which only counts as an id where the diagram has [marked](value::marked) it.
//!
//! A name may not fit where its id did. Each text of a picture therefore gets several *wordings*,
//! from the full names to ever shorter forms, and the scene picks one that fits. The last wording has
//! the ids of processes and keys. It never has the id of a named value, which would read as another
//! value or as a count.

mod abbreviation;
pub mod node;
pub mod value;

use self::abbreviation::{abbreviations, are_distinct, prefix, truncations};
use crate::panes::Label;
use crate::report::{Report, TextAlternative};
use crate::sketch::NODES_MAX;
use i18n::tr;
use machine::NodeId;
use params::Warning;
use scene::id_marks::unmark;
use scene::{Hit, Item, Scene, Unfitted};

/// The largest number of characters in a name.
pub const LENGTH_MAX: usize = 16;

/// The largest number of characters in the text of a fixed label.
pub const LABEL_LENGTH_MAX: usize = 200;

/// The character that stands for the argument in a formatted message.
const GAP: char = '\0';

/// The steps by which names are shortened. Each step gives new lengths to some kinds of name, and
/// the other kinds keep their form from the step before. A value of length 0 is just an ellipsis.
const SHORTENING_STEPS: [&[(Kind, usize)]; 5] = [
    &[(Kind::Key, 3)],
    // This step only drops the first words that several names share.
    &[(Kind::Process, LENGTH_MAX)],
    &[(Kind::Process, 3), (Kind::Value, 6)],
    &[(Kind::Process, 2), (Kind::Value, 3)],
    &[(Kind::Process, 1), (Kind::Value, 0)],
];

/// The names, as pairs of an id and its name, the pairs of ids that mean the same node, and the
/// texts of [fixed labels](Label) with their ids.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names(Vec<(String, String)>, Vec<[String; 2]>, Vec<(String, String)>);

impl Names {
    /// Parses the value of the link key `names`, such as `A:Oslo,c1:Alice,x:balance`. An invalid
    /// item is left out, and adds a warning.
    pub fn parse(text: &str, warnings: &mut Vec<Warning>) -> Self {
        let mut names = Self::default();
        for item in items(text).into_iter().map(str::trim).filter(|item| !item.is_empty()) {
            let (id, name) = item.split_once(':').unwrap_or((item, ""));
            let (id, name) = (id.trim(), name.trim());
            if is_label_id(id) && item.contains(':') {
                warnings.extend(names.add_label(id, name).err());
                continue;
            }
            let is_valid = kind_of(id).is_some()
                && (1..=LENGTH_MAX).contains(&name.chars().count())
                && !name.contains(char::is_control);
            if is_valid && names.name_of(id).is_none() {
                names.0.push((id.to_owned(), name.to_owned()));
            } else {
                let (item, limit) = (prefix(item, 2 * LENGTH_MAX), LENGTH_MAX);
                let message = tr!(
                    "\"{item}\" is not a valid name. Give each id, such as A, c1, x or 2, one \
                     name of at most {limit} characters, as in A:Oslo."
                );
                warnings.push(Warning::adjustment("names", message));
            }
        }
        names
    }

    fn add_label(&mut self, id: &str, text: &str) -> Result<(), Warning> {
        let is_valid = text.chars().count() <= LABEL_LENGTH_MAX
            && !text.contains(char::is_control)
            && self.2.iter().all(|(known, _)| known != id);
        if is_valid {
            self.2.push((id.to_owned(), text.to_owned()));
            return Ok(());
        }
        let (id, limit) = (prefix(id, 2 * LENGTH_MAX), LABEL_LENGTH_MAX);
        let message = tr!("Give the label {id} one text of at most {limit} characters.");
        Err(Warning::adjustment("names", message))
    }

    /// Removes the texts of the labels that a diagram has never had, and adds a warning for each.
    #[must_use]
    pub fn with_known_labels(
        mut self,
        labels: &[Label],
        is_retired: &dyn Fn(&str) -> bool,
        warnings: &mut Vec<Warning>,
    ) -> Self {
        let is_known = |id: &str| is_retired(id) || labels.iter().any(|it| it.id == id);
        for (id, _) in self.2.extract_if(.., |(id, _)| !is_known(id)) {
            let id = prefix(&id, 2 * LENGTH_MAX);
            let ids = labels.iter().map(|label| label.id).collect::<Vec<_>>().join(", ");
            let message = tr!("There is no label \"{id}\". A comma before a word and a colon \
                               starts a new name. The labels are: {ids}.");
            warnings.push(Warning::adjustment("names", message));
        }
        self
    }

    /// Gives the labels with these ids an empty text, which hides them.
    pub(crate) fn hiding<'a>(mut self, ids: impl Iterator<Item = &'a str>) -> Self {
        self.2.splice(..0, ids.map(|id| (id.to_owned(), String::new())));
        self
    }

    /// Returns the id of each fixed label that has an author's text, with that text.
    pub(crate) fn labels(&self) -> &[(String, String)] {
        &self.2
    }

    /// Returns the value of the link key `names`.
    #[must_use]
    pub fn to_link_value(&self) -> String {
        let items: Vec<String> =
            self.0.iter().chain(&self.2).map(|(id, name)| format!("{id}:{name}")).collect();
        items.join(",")
    }

    /// Lets a name apply to both ids of a node: its letter in a sketch, and the diagram's own id.
    #[must_use]
    pub fn with_aliases(mut self, own_id: fn(NodeId) -> String) -> Self {
        let ids = (0..NODES_MAX as u8).map(NodeId).map(|node| [node.to_string(), own_id(node)]);
        self.1 = ids.filter(|[letter, own]| letter != own).collect();
        self
    }

    /// Gives an id a valid name, which replaces any earlier name. The id itself changes nothing.
    pub fn rename(&mut self, id: &str, name: &str) {
        if id != name {
            self.0.retain(|(known, _)| known != id);
            self.0.push((id.to_owned(), name.to_owned()));
        }
    }

    /// Returns the name of an id, or the id itself if it has no name.
    #[must_use]
    pub fn shown<'a>(&'a self, id: &'a str) -> &'a str {
        self.name_of(id).unwrap_or(id)
    }

    /// Returns the name of an id, if it has one.
    #[must_use]
    pub fn name_of(&self, id: &str) -> Option<&str> {
        let find = |id: &str| self.0.iter().find(|(known, _)| known == id);
        let aliases = self.1.iter().filter(|ids| ids.iter().any(|alias| alias == id));
        let found = find(id).or_else(|| aliases.flatten().find_map(|alias| find(alias)));
        found.map(|(_, name)| name.as_str())
    }

    /// Returns each id that has a name, with that name.
    pub(crate) fn pairs(&self) -> &[(String, String)] {
        &self.0
    }

    /// Returns the id that has this name. Any other text, and a text that is an id, stays as it is.
    pub(crate) fn id_of<'a>(&'a self, name: &'a str) -> &'a str {
        let named = self.0.iter().find(|(_, known)| known == name && kind_of(name).is_none());
        named.map_or(name, |(id, _)| id)
    }

    /// Replaces the ids in a text with their names.
    pub fn apply(&self, text: &mut String) {
        if self.0.is_empty() {
            unmark(text);
        } else {
            *text = self.renamed(text, false);
        }
    }

    /// Returns a text with its ids replaced.
    #[must_use]
    pub fn applied(&self, mut text: String) -> String {
        self.apply(&mut text);
        text
    }

    /// Returns a report with the ids in its result, verdicts, metrics and marks replaced.
    #[must_use]
    pub fn in_report(&self, mut report: Report) -> Report {
        self.apply(&mut report.headline.title);
        report.headline.plain.iter_mut().for_each(|plain| self.apply(plain));
        report.headline.term.iter_mut().for_each(|term| self.apply(term));
        self.apply(&mut report.headline.sentence);
        report.caption.iter_mut().for_each(|caption| self.apply(caption));
        report.explanation.iter_mut().for_each(|it| self.apply(&mut it.cause));
        report.scenario.iter_mut().flat_map(|it| &mut it.deviation).for_each(|it| self.apply(it));
        for verdict in &mut report.verdicts {
            self.apply(&mut verdict.label);
            self.apply(&mut verdict.explanation);
        }
        report.metrics.iter_mut().for_each(|metric| self.apply(&mut metric.note));
        report.values.iter_mut().for_each(|value| self.apply(&mut value.text));
        report.marks.iter_mut().for_each(|mark| self.apply(&mut mark.label));
        report
    }

    /// Returns a table with its ids replaced.
    #[must_use]
    pub fn in_table(&self, mut table: TextAlternative) -> TextAlternative {
        self.apply(&mut table.caption);
        for row in table.rows.iter_mut().chain([&mut table.header]) {
            row.iter_mut().for_each(|cell| self.apply(cell));
        }
        table
    }

    /// Replaces the ids in a picture. Where a name does not fit, a shorter form is used.
    pub fn apply_to_scene(&self, scene: &mut Scene) {
        scene.hits.iter_mut().for_each(|hit| self.apply(&mut hit.label));
        if !self.0.is_empty() {
            let forms = self.shorter_forms(scene);
            let key_count = self.0.iter().filter(|(id, _)| kind_of(id) == Some(Kind::Key)).count();
            scene.reword(&|text| {
                let full = self.renamed(text, false);
                let without_names = Self::default().applied(text.to_owned());
                if full == without_names {
                    return Vec::new();
                }
                // A single key is omitted straight away. Several keys are abbreviated first.
                let omits_keys = |step: usize| key_count < 2 || step > 0;
                let steps = forms.iter().enumerate();
                let shorter = steps.map(|(step, names)| names.renamed(text, omits_keys(step)));
                [full].into_iter().chain(shorter).collect()
            });
        }
        for item in &mut scene.items {
            if let Item::Text { text, .. } = item {
                unmark(text);
            }
        }
        for Unfitted::Truncated(text) | Unfitted::Dropped(text) in &mut scene.unfitted {
            unmark(text);
        }
    }

    /// Returns the names after each of the [`SHORTENING_STEPS`], and then those of the values alone.
    /// A kind of name keeps its longer form if the shorter form would make two objects in the scene
    /// look the same.
    fn shorter_forms(&self, scene: &Scene) -> Vec<Self> {
        let is_unnamed_process = |id: &String| {
            let is_target = |hit: &Hit| hit.target.as_str().strip_prefix("n:") == Some(id.as_str());
            self.name_of(id).is_none() && scene.hits.iter().any(is_target)
        };
        let (mut forms, mut names) = (Vec::new(), self.clone());
        for step in SHORTENING_STEPS {
            for &(kind, length) in step {
                let of_kind = self.0.iter().filter(|(id, _)| kind_of(id) == Some(kind));
                let full: Vec<&str> = of_kind.map(|(_, name)| name.as_str()).collect();
                let shorten = if kind == Kind::Value { truncations } else { abbreviations };
                let short = shorten(&full, length);
                let is_unambiguous =
                    || are_distinct(&full, &short) && !short.iter().any(is_unnamed_process);
                let is_last_resort = length == 0;
                if is_last_resort || is_unambiguous() {
                    let of_kind = names.0.iter_mut().filter(|(id, _)| kind_of(id) == Some(kind));
                    of_kind
                        .zip(short)
                        .filter(|(_, short)| !short.is_empty())
                        .for_each(|((_, name), short)| *name = short);
                }
            }
            forms.push(names.clone());
        }
        names.0.retain(|(id, _)| kind_of(id) == Some(Kind::Value));
        forms.push(names);
        forms
    }

    /// Returns a text in which each id is replaced with its name. With `omits_keys`, an assignment
    /// such as `x = 3` becomes its value alone.
    fn renamed(&self, text: &str, omits_keys: bool) -> String {
        // A name replaces the whole of "Client 1", "Replica A" or "Storage E", in any language.
        let client = tr!("Client {number}", number = GAP);
        let servers = [tr!("Replica {name}", name = GAP), tr!("Storage {name}", name = GAP)];
        let (mut out, mut rest) = (String::new(), text);
        while let Some(first) = rest.chars().next() {
            // A word is a run of ASCII letters and digits, or any other single character.
            let (word, after) = rest.split_at(word_length(rest).max(first.len_utf8()));
            let server = servers.iter().find_map(|phrase| self.split_replica(rest, phrase));
            let phrase = self.split_client(rest, &client).or(server);
            let replacement = match kind_of(word) {
                _ if phrase.is_some() => phrase,
                // The word may be the mark that starts a value.
                None => self.split_value(rest),
                // A number without that mark is not a value.
                Some(Kind::Value) => None,
                Some(kind) => {
                    let name = self.name_of(word).filter(|_| !is_ordinary_word(&out, word, after));
                    let assigned = after.strip_prefix(" = ").or(after.strip_prefix('='));
                    let is_omitted_before = |assigned: &str| {
                        omits_keys && kind == Kind::Key && value::split(assigned).is_some()
                    // An assignment stays whole if neither side has a name.
                    && (name.is_some() || self.split_value(assigned).is_some())
                    };
                    match assigned {
                        Some(assigned) if is_omitted_before(assigned) => Some(("", assigned)),
                        _ => name.map(|name| (name, after)),
                    }
                }
            };
            let (written, remaining) = replacement.unwrap_or((word, after));
            out.push_str(written);
            rest = remaining;
        }
        unmark(&mut out);
        out
    }

    /// Returns the name of the marked value at the start of a text, and the text after it.
    fn split_value<'a>(&self, text: &'a str) -> Option<(&str, &'a str)> {
        let (id, rest) = value::split(text)?;
        Some((self.name_of(id)?, rest))
    }

    /// Returns the name for the `Client 1` or `Client c1` at the start of a text, and the text
    /// after it.
    fn split_client<'a>(&self, text: &'a str, phrase: &str) -> Option<(&str, &'a str)> {
        let (number, rest) = split_phrase(text, phrase)?;
        Some((self.name_of(&["c", number.trim_start_matches('c')].concat())?, rest))
    }

    /// Returns the name for the `Replica A` at the start of a text, and the text after it.
    fn split_replica<'a>(&self, text: &'a str, phrase: &str) -> Option<(&str, &'a str)> {
        let (id, rest) = split_phrase(text, phrase)?;
        kind_of(id).filter(|kind| *kind == Kind::Process)?;
        Some((self.name_of(id)?, rest))
    }
}

/// Splits the value of the key `names` at its commas. A label's text keeps a comma, unless one word
/// and a colon follow it. `namesIn` in `web/js/story/draft.js` follows the same rule.
#[must_use]
pub fn items(text: &str) -> Vec<&str> {
    let (mut items, mut start) = (Vec::new(), 0);
    for (comma, _) in text.match_indices(',') {
        let is_label =
            text[start..comma].split_once(':').is_some_and(|(id, _)| is_label_id(id.trim()));
        let next = text[comma + 1..].split(',').next().unwrap_or_default();
        let is_word = |id: &str| id.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
        let starts_item = next.split_once(':').is_some_and(|(id, _)| is_word(id.trim()));
        if !is_label || starts_item || next.trim().is_empty() {
            items.push(&text[start..comma]);
            start = comma + 1;
        }
    }
    items.push(&text[start..]);
    items
}

/// Matches the start of a text against a phrase that has a [`GAP`]. Returns the word in the gap,
/// and the text after the phrase.
fn split_phrase<'a>(text: &'a str, phrase: &str) -> Option<(&'a str, &'a str)> {
    let (before, after) = phrase.split_once(GAP)?;
    let rest = text.strip_prefix(before)?.trim_start_matches(node::MARK);
    let (word, rest) = rest.split_at(word_length(rest));
    Some((word, rest.strip_prefix(after)?))
}

/// Returns the number of ASCII letters and digits at the start of a text.
fn word_length(text: &str) -> usize {
    text.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(text.len())
}

/// The kind of object that an id refers to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// A node (`A`, `A1`, `p1`) or a client (`c1`).
    Process,
    /// A key (`x`, `k6`).
    Key,
    /// A written value (`3`), or the initial value (`0`).
    Value,
}

/// Returns the kind of an id, or `None` if the text is not an id.
fn kind_of(id: &str) -> Option<Kind> {
    let is_number = |digits: &[u8], length_max| {
        (1..=length_max).contains(&digits.len()) && digits.iter().all(u8::is_ascii_digit)
    };
    match id.as_bytes() {
        [b'A'..=b'Z'] => Some(Kind::Process),
        [b'u'..=b'z'] => Some(Kind::Key),
        [b'A'..=b'Z' | b'c' | b'p', digits @ ..] if is_number(digits, 3) => Some(Kind::Process),
        [b'k', digits @ ..] if is_number(digits, 3) => Some(Kind::Key),
        digits @ ([b'0'] | [b'1'..=b'9', ..]) if is_number(digits, 10) => Some(Kind::Value),
        _ => None,
    }
}

/// Returns true if an id in the key `names` has the form of a [label's](Label).
#[must_use]
pub fn is_label_id(id: &str) -> bool {
    id.len() > 1
        && id
            .split('-')
            .all(|word| !word.is_empty() && word.bytes().all(|it| it.is_ascii_lowercase()))
}

/// Returns true if `word` only looks like an id: an "A" without a [mark](node::marked) before
/// another word, or at the start of a sentence that a line break cuts short.
fn is_ordinary_word(before: &str, word: &str, after: &str) -> bool {
    let precedes_word =
        after.strip_prefix(' ').is_some_and(|it| it.starts_with(char::is_alphabetic));
    let is_cut_short = after.is_empty() && before.ends_with(". ");
    word == "A" && !before.ends_with(node::MARK) && (precedes_word || is_cut_short)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn renamed(text: &str) -> String {
        let names = Names::parse("A:Oslo, B:A, E:São Paulo, c1:Alice, x:balance", &mut Vec::new());
        names.renamed(text, false)
    }

    #[test]
    fn ids_are_replaced_once_and_only_as_whole_words() {
        for (text, expected) in [
            ("\u{2062}A leads term 2", "Oslo leads term 2"),
            ("B, C and E follow A.", "A, C and São Paulo follow Oslo."),
            (
                "Client 1 read x = 1; c1's write x=3",
                "Alice read balance = 1; Alice's write balance=3",
            ),
            ("Client c1, Client 12, client 2", "Alice, Client 12, client 2"),
            (
                "Replica A's lease, Replica C, the replica A",
                "Oslo's lease, Replica C, the replica Oslo",
            ),
            ("A read began. A newer value reached A", "A read began. A newer value reached Oslo"),
            ("No; AP, A1, xA, max", "No; AP, A1, xA, max"),
        ] {
            assert_eq!(renamed(text), expected);
        }
    }

    #[test]
    fn a_name_replaces_the_translated_phrase_for_a_client_or_a_replica() {
        let chinese = |key, _| match key {
            "Client {number}" => Some("{number}号客户端"),
            "Replica {name}" => Some("副本 {name}"),
            _ => None,
        };
        let text = "1号客户端读取副本 \u{2062}A的值，11号客户端和副本 C等待";
        let text = i18n::with_translator(chinese, || renamed(text));
        assert_eq!(text, "Alice读取Oslo的值，11号客户端和副本 C等待");
    }

    #[test]
    fn a_label_has_a_longer_text_and_must_belong_to_the_diagram() {
        let read = |text: &str| {
            let mut warnings = Vec::new();
            let names = Names::parse(text, &mut warnings);
            let labels = [Label { id: "normal", text: "" }];
            let names = names.with_known_labels(&labels, &|id| id == "gone", &mut warnings);
            (names.to_link_value(), warnings.len())
        };
        let longest = format!("A:Oslo,normal:{}", "é".repeat(LABEL_LENGTH_MAX));
        assert_eq!(read(&longest), (longest.clone(), 0));
        assert_eq!(read("normal:,A:Oslo"), ("A:Oslo,normal:".to_owned(), 0));
        for kept in ["normal:Fast, but stale", "normal:CP: a, b|AP: c, and then: d", "gone:ours"] {
            assert_eq!(read(kept), (kept.to_owned(), 0));
        }
        assert_eq!(read("normal:Fast, stale,A:Oslo,"), ("A:Oslo,normal:Fast, stale".to_owned(), 0));
        for bad in [&format!("{longest}e"), "A:Oslo,floor:Last resort"] {
            assert_eq!(read(bad), ("A:Oslo".to_owned(), 1), "{bad}");
        }
    }

    #[test]
    fn an_invalid_item_is_reported_and_the_others_are_kept() {
        for bad in ["Oslo", "A:", "AB:Oslo", "B:Rome", "A:a name that is too long", "A:two\nlines"]
        {
            let mut warnings = Vec::new();
            let names = Names::parse(&format!("B:Paris,{bad}"), &mut warnings);
            assert_eq!((&*names.to_link_value(), warnings.len()), ("B:Paris", 1), "{bad}");
        }
    }
}
