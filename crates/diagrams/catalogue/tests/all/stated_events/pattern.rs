//! Matches a sentence against a pattern.
//!
//! In a pattern, `(a|b)` is a choice of wordings, and a *hole* in braces stands for a name or a number:
//!
//! | Hole | Examples |
//! |---|---|
//! | `{node}` | `A` |
//! | `{nodes}` | `A`, or `A, B and C` |
//! | `{party}` | `A`, `Client 2`, or `the client` |
//! | `{n}` | `12` |
//! | `{op}` | `read`, or `write` |
//! | `{data}` | `x = 1` |
//! | `{any}` | Any text, which may be empty |

/// A pattern, with each of its choices written out.
pub struct Pattern(Vec<String>);

impl Pattern {
    pub fn new(pattern: &str) -> Self {
        Self(wordings(pattern))
    }

    /// Returns the text of each hole, if the whole sentence matches.
    pub fn holes(&self, sentence: &str) -> Option<Vec<String>> {
        self.0.iter().find_map(|wording| fill(wording, sentence))
    }
}

fn wordings(pattern: &str) -> Vec<String> {
    let Some((head, rest)) = pattern.split_once('(') else { return vec![pattern.to_owned()] };
    let (choices, tail) = rest.split_once(')').expect(pattern);
    choices.split('|').flat_map(|choice| wordings(&format!("{head}{choice}{tail}"))).collect()
}

fn fill(wording: &str, text: &str) -> Option<Vec<String>> {
    let Some((head, rest)) = wording.split_once('{') else {
        return (wording == text).then(Vec::new);
    };
    let text = text.strip_prefix(head)?;
    let (hole, tail) = rest.split_once('}').expect(wording);
    let longest = if matches!(hole, "any" | "nodes") { text.len() } else { text.len().min(16) };
    (0..=longest).filter_map(|end| text.split_at_checked(end)).find_map(|(filling, rest)| {
        let later = fits(hole, filling).then(|| fill(tail, rest))??;
        Some([vec![filling.to_owned()], later].concat())
    })
}

fn fits(hole: &str, text: &str) -> bool {
    let is_number = |text: &str| text.parse::<u32>().is_ok();
    let is_node = |text: &str| matches!(text.as_bytes(), [b'A'..=b'Z']);
    match hole {
        "node" => is_node(text),
        "nodes" => items(text).all(is_node),
        "party" => {
            is_node(text)
                || text == "the client"
                || text.strip_prefix("Client ").is_some_and(is_number)
        }
        "n" => is_number(text),
        "op" => matches!(text, "read" | "write"),
        "data" => text.split_once(" = ").is_some_and(|(key, it)| key.len() == 1 && is_number(it)),
        "any" => true,
        _ => panic!("{hole} is no hole"),
    }
}

/// Returns the items of a list such as `A, B and C`.
pub fn items(list: &str) -> impl Iterator<Item = &str> {
    list.split(", ").flat_map(|part| part.split(" and "))
}

#[test]
fn a_pattern_matches_whole_sentences_in_each_wording() {
    let pattern = Pattern::new("{node} (is|was) waiting for {nodes}");
    assert_eq!(pattern.holes("E is waiting for B").expect("holes"), ["E", "B"]);
    assert_eq!(pattern.holes("E was waiting for B, C and D").expect("holes"), ["E", "B, C and D"]);
    assert_eq!(pattern.holes("E was waiting for B and Dublin"), None);
    assert_eq!(pattern.holes("Then E is waiting for B"), None);
}
