//! The keys of a challenge file, and advice for a wrong key or a value of the wrong type.

use super::Problem;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The smallest similarity, from 0 to 1, at which a known word is suggested.
const SIMILARITY_MIN: f64 = 0.8;

/// The number of characters of an unknown word that are compared and quoted.
const WORD_CHARS: usize = 40;

/// The type of a key's value.
#[derive(Clone, Copy)]
enum Kind {
    Text,
    /// A whole number, with the largest one that its field can hold.
    Number(u32),
    Switch,
    Choice(&'static [&'static str]),
    List(&'static Kind),
    Table(&'static Schema),
}

/// The keys of one table.
struct Schema {
    /// The place of the table, as in "`loss` belongs PLACE".
    place: &'static str,
    keys: &'static [(&'static str, Kind)],
    required: &'static [&'static str],
}

const SMALL_NUMBER: Kind = Kind::Number(u8::MAX as u32);

const GOALS: [&str; 6] =
    ["linearizable", "converges", "answers", "agreement", "validity", "termination"];

const FILE: Schema = Schema {
    place: "at the top of the file, above the first line in square brackets",
    keys: &[
        ("version", SMALL_NUMBER),
        ("id", Kind::Text),
        ("title", Kind::Text),
        ("goal", Kind::Text),
        ("workload", Kind::Choice(&["register", "consensus", "set"])),
        ("nodes", SMALL_NUMBER),
        ("goals", Kind::List(&Kind::Choice(&GOALS))),
        ("faults", Kind::Table(&FAULTS)),
        ("timing", Kind::Table(&TIMING)),
        ("rules", Kind::List(&Kind::Text)),
        ("hints", Kind::List(&Kind::Text)),
        ("starts", Kind::List(&Kind::Table(&START))),
        ("solution", Kind::Text),
        ("proof", Kind::Text),
        ("diagrams", Kind::List(&Kind::Text)),
    ],
    required: &["id", "title", "goal", "workload"],
};

const FAULTS: Schema = Schema {
    place: "in the table `faults`",
    keys: &[
        ("crashes", SMALL_NUMBER),
        ("restarts", Kind::Switch),
        ("partitions", Kind::Choice(&["none", "temporary", "permanent"])),
        ("loss", Kind::Switch),
        ("duplication", Kind::Switch),
    ],
    required: &[],
};

const TIMING: Schema = Schema {
    place: "in the table `timing`",
    keys: &[
        ("timers", Kind::Switch),
        ("max-delay-ms", Kind::Number(u32::MAX)),
        ("calm", Kind::Switch),
    ],
    required: &[],
};

const START: Schema = Schema {
    place: "in a starting point, below a line [[starts]]",
    keys: &[("id", Kind::Text), ("title", Kind::Text), ("script", Kind::Text)],
    required: &["script"],
};

impl Schema {
    fn kind(&self, key: &str) -> Option<Kind> {
        self.keys.iter().find(|(name, _)| *name == key).map(|(_, kind)| *kind)
    }
}

/// Returns the problems with the keys of a file and the types of their values.
pub(super) fn problems(text: &str, file: &DeTable<'_>) -> Vec<Problem> {
    let mut checker = Checker { text, problems: Vec::new() };
    checker.table(&FILE, file, 0);
    checker.problems
}

/// Returns the value of a whole number that is not negative.
pub(super) fn number(value: &DeValue<'_>) -> Option<u64> {
    let integer = value.as_integer()?;
    u64::from_str_radix(integer.as_str(), integer.radix()).ok()
}

/// Returns the known word that is most like an unknown one, if any is similar.
fn nearest<'a>(word: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let word = shortened(word).to_lowercase();
    let scores = known.map(|known| (strsim::jaro_winkler(&word, known), known));
    let (score, best) = scores.max_by(|a, b| a.0.total_cmp(&b.0))?;
    (score >= SIMILARITY_MIN).then_some(best)
}

fn shortened(word: &str) -> String {
    word.chars().take(WORD_CHARS).flat_map(char::escape_debug).collect()
}

struct Checker<'a> {
    text: &'a str,
    problems: Vec<Problem>,
}

impl Checker<'_> {
    fn add(&mut self, offset: usize, message: String) {
        self.problems.push(Problem::at(self.text, offset, message));
    }

    fn table(&mut self, schema: &Schema, table: &DeTable<'_>, offset: usize) {
        let names = || schema.keys.iter().map(|(name, _)| *name);
        // The keys that are present, or that a misspelled key stands for.
        let mut meant = Vec::new();
        for (key, value) in table {
            let name: &str = key.get_ref();
            if let Some(kind) = schema.kind(name) {
                meant.push(name);
                self.value(name, kind, value);
                continue;
            }
            let home =
                [&FILE, &FAULTS, &TIMING, &START].into_iter().find(|it| it.kind(name).is_some());
            let unknown = format!("The key `{}` is unknown.", shortened(name));
            let message = if let Some(home) = home {
                format!("`{name}` belongs {}.", home.place)
            } else if let Some(nearest) = nearest(name, names()) {
                meant.push(nearest);
                format!("{unknown} Did you mean `{nearest}`?")
            } else {
                format!("{unknown} The keys here are {}.", names().collect::<Vec<_>>().join(", "))
            };
            self.add(key.span().start, message);
        }
        for key in schema.required.iter().filter(|key| !meant.contains(key)) {
            self.add(offset, format!("The key `{key}` is missing. It belongs {}.", schema.place));
        }
    }

    fn value(&mut self, key: &str, kind: Kind, value: &Spanned<DeValue<'_>>) {
        let offset = value.span().start;
        let message = match (kind, value.get_ref()) {
            (Kind::Text, DeValue::String(_)) | (Kind::Switch, DeValue::Boolean(_)) => return,
            (Kind::Table(schema), DeValue::Table(table)) => {
                return self.table(schema, table, offset);
            }
            (Kind::List(kind), DeValue::Array(items)) => {
                return items.iter().for_each(|item| self.value(key, *kind, item));
            }
            (Kind::Number(max), integer @ DeValue::Integer(_)) => match number(integer) {
                Some(number) if number <= max.into() => return,
                _ => format!("`{key}` is negative or far too large."),
            },
            (Kind::Choice(choices), found) => {
                let word = found.as_str().unwrap_or_default();
                if choices.contains(&word) {
                    return;
                }
                let nearest = nearest(word, choices.iter().copied());
                let advice = nearest.map(|nearest| format!(" Did you mean \"{nearest}\"?"));
                let choices = choices.join("\", \"");
                format!("The values of `{key}` are \"{choices}\".{}", advice.unwrap_or_default())
            }
            (Kind::Text, _) => format!("`{key}` takes text in quotes."),
            (Kind::Number(_), _) => format!("`{key}` takes a whole number, without quotes."),
            (Kind::Switch, _) => format!("`{key}` takes true or false, without quotes."),
            (Kind::List(Kind::Table(_)) | Kind::Table(_), _) if key == "starts" => {
                "Begin each starting point with the line [[starts]].".to_owned()
            }
            (Kind::List(_), _) => {
                format!("`{key}` takes a list, as in {key} = [\"...\", \"...\"].")
            }
            (Kind::Table(_), _) => {
                format!("`{key}` takes a table, as in {key} = {{ KEY = VALUE, KEY = VALUE }}.")
            }
        };
        self.add(offset, message);
    }
}
