//! Parses an author's own guarantee vectors, such as `Cache: ⟨Range, Causal, SI, BS(5s), Idem, Auth⟩`,
//! and computes their meet. They replace the services of the summary, and never affect the run.

use super::lattice::{
    Axis, CAUSAL, FRESH, GLOBAL, LINEARIZABLE, RANGE, READ_ATOMIC, SEQUENTIAL, SERIALIZABLE,
    SNAPSHOT, STRICT, TRANSACTION, within,
};
use i18n::tr;
use machine::Time;
use params::parse_duration_us;
use scene::number;

const VECTORS_MAX: usize = 6;
/// The largest number of characters in a name or a value.
const LENGTH_MAX: usize = 40;

/// The recency of a bound that is a symbol, such as `BS(δ)`. It is above no bound at all.
const BOUNDED: u32 = 2;

/// The values of each axis but availability: their spellings, of which messages show the first, and
/// their levels.
const VALUES: [&[(&str, u32)]; 6] = [
    &[("Object", 0), ("Range", RANGE), ("Transaction", TRANSACTION), ("Global", GLOBAL)],
    &[
        ("None", 0),
        ("Causal", CAUSAL),
        ("Sequential", SEQUENTIAL),
        ("Lx|Linearizable", LINEARIZABLE),
        ("SS|Strict serializable", STRICT),
    ],
    &[
        ("Fractured", 0),
        ("RA|Read atomic", READ_ATOMIC),
        ("SI|Snapshot", SNAPSHOT),
        ("SER|Serializable", SERIALIZABLE),
    ],
    &[("None", 0), ("EO|Eventual", 0), ("BS(5s)|BS|Bounded", BOUNDED), ("Fresh", FRESH)],
    &[("None|No", 0), ("Idem|Yes", 1)],
    &[("Unauth|None|No", 0), ("Auth|Yes", 1)],
];

/// One component of a vector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    /// The text as the author has typed it.
    pub text: String,
    /// The element of the axis's lattice.
    pub level: u32,
}

/// An author's vector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedVector {
    /// The service's name, which may be empty.
    pub name: String,
    /// The values, in the order of [`Axis::ALL`].
    pub values: Vec<Value>,
}

/// Splits a text at the separators that are outside parentheses, and drops the empty parts.
fn split<'a>(text: &'a str, separators: &str) -> Vec<&'a str> {
    let mut depth = 0;
    let is_separator = |it: char| {
        depth += i32::from(it == '(') - i32::from(it == ')');
        depth <= 0 && separators.contains(it)
    };
    text.split(is_separator).map(str::trim).filter(|it| !it.is_empty()).collect()
}

/// Splits `BS(5s)` into `BS` and `5s`. The argument of a plain word is empty.
fn word_and_argument(text: &str) -> (&str, &str) {
    let parts = text.strip_suffix(')').and_then(|it| it.split_once('('));
    parts.map_or((text, ""), |(word, argument)| (word.trim(), argument.trim()))
}

/// Returns the usual spelling of each value of an axis, with its level.
fn spellings(axis: Axis) -> impl Iterator<Item = (&'static str, u32)> {
    VALUES[axis as usize].iter().filter_map(|(all, level)| Some((all.split('|').next()?, *level)))
}

fn parse_value(axis: Axis, text: &str) -> Option<Value> {
    let (word, argument) = word_and_argument(text);
    let is_spelled = |all: &str| all.split('|').any(|it| it.eq_ignore_ascii_case(word));
    let level = match VALUES[axis as usize].iter().find(|(all, _)| is_spelled(all))?.1 {
        level if (axis, level) != (Axis::Recency, BOUNDED) => level,
        _ if ["∞", "inf", "infinity"].contains(&argument) => 0,
        _ if argument.starts_with(char::is_alphabetic) => BOUNDED,
        // A number needs its unit.
        _ if !argument.ends_with(char::is_alphabetic) => return None,
        _ => within(Time::us(parse_duration_us(argument).ok()?)).max(BOUNDED),
    };
    Some(Value { text: text.to_owned(), level })
}

/// Parses the vector with this `number`, counted from 1.
fn parse_vector(number: usize, text: &str) -> Result<NamedVector, String> {
    let mut parts = split(text, ":=⟨〈<");
    let (texts, name) = (split(parts.pop().unwrap_or_default(), ","), parts.join(" "));
    if texts.iter().chain([&name.as_str()]).any(|it| it.chars().count() > LENGTH_MAX) {
        let limit = LENGTH_MAX;
        return Err(tr!("Vector {number} has a name or a value of more than {limit} characters."));
    }
    if texts.len() != VALUES.len() {
        return Err(tr!(
            "Vector {number} needs 6 values, but has {found}. Give its scope, order, visibility, \
             recency, idempotence and authentication, as in Global,Lx,SER,Fresh,Idem,Auth. A \
             semicolon separates two vectors.",
            found = texts.len()
        ));
    }
    let value = |(axis, text): (Axis, &str)| {
        parse_value(axis, text).ok_or_else(|| {
            tr!(
                "Vector {number}, value {position} ({guarantee}): \"{text}\" is not valid. The \
                 values are: {values}.",
                position = axis as usize + 1,
                guarantee = axis.label(),
                values = Vec::from_iter(spellings(axis).map(|it| it.0)).join(", "),
            )
        })
    };
    let values = Axis::ALL.into_iter().zip(texts).map(value).collect::<Result<_, _>>()?;
    Ok(NamedVector { name, values })
}

/// Parses the value of the key `vectors`. A semicolon, an arrow or a closing bracket ends a vector.
pub fn parse(text: &str) -> Result<Vec<NamedVector>, String> {
    let text = text.replace("->", ";").replace(char::is_control, " ");
    let mut texts = split(&text, ";→⟩〉>");
    texts.iter_mut().for_each(|it| *it = it.trim_start_matches(','));
    if texts.len() > VECTORS_MAX {
        return Err(tr!("The summary takes at most {limit} vectors.", limit = VECTORS_MAX));
    }
    (1..).zip(texts).map(|(number, text)| parse_vector(number, text)).collect()
}

/// Returns the value of the key `vectors`, in the form that needs the fewest escapes in a link.
pub fn to_link(vectors: &[NamedVector]) -> String {
    let text = |NamedVector { name, values }: &NamedVector| {
        let values = Vec::from_iter(values.iter().map(|it| it.text.as_str())).join(",");
        if name.is_empty() { values } else { format!("{name}:{values}") }
    };
    Vec::from_iter(vectors.iter().map(text)).join(";")
}

/// Returns the meet of some vectors on one axis, except that staleness bounds add up.
pub fn meet(vectors: &[NamedVector], axis: Axis) -> Value {
    let values = Vec::from_iter(vectors.iter().map(|it| &it.values[axis as usize]));
    let level = values.iter().map(|it| it.level).reduce(|a, b| axis.meet(a, b)).unwrap_or(0);
    let bounds = Vec::from_iter(values.iter().copied().filter(|it| it.level < FRESH));
    if axis == Axis::Recency && level > 0 && bounds.len() > 1 {
        return sum(&bounds);
    }
    let weakest = Vec::from_iter(values.iter().filter(|it| it.level == level).map(|it| &*it.text));
    let word = |text| word_and_argument(text).0;
    let usual = spellings(axis).filter(|it| it.1 == level).map(|it| it.0);
    let text = match weakest[..] {
        [first, ..] if weakest.iter().all(|it| *it == first) => first,
        [first, ..] if level > 0 => word(first),
        // The meet of `Range` and `Transaction` is neither, and `None` is below `EO`.
        _ => usual
            .min_by_key(|it| !weakest.iter().any(|own| own.eq_ignore_ascii_case(it)))
            .unwrap_or(""),
    };
    Value { text: text.to_owned(), level }
}

/// Adds the bounds that are durations. The symbols stay terms of the sum: `BS(δ + 6s)`.
fn sum(bounds: &[&Value]) -> Value {
    let arguments = bounds.iter().map(|it| word_and_argument(&it.text).1);
    let total: u64 = arguments.clone().filter_map(|it| parse_duration_us(it).ok()).sum();
    let mut terms = Vec::from_iter(arguments.filter(|it| parse_duration_us(it).is_err()));
    let level = if terms.is_empty() { within(Time::us(total)).max(1) } else { 1 };
    let duration = number::duration(total).replace([' ', '\u{a0}'], "");
    terms.extend((total > 0).then_some(duration.as_str()));
    let word = word_and_argument(&bounds[0].text).0;
    Value { text: format!("{word}({})", terms.join(" + ")), level }
}
