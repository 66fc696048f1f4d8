//! The sentences that tell a user how a text was read.

use super::conclusion::overriding;
use super::document::Line;
use super::reader::{Candidate, Origin, Reader, Reason, Unused};
use crate::configuration::assignments;
use database_format::{Product, Settings};
use i18n::tr;

/// The number of skipped lines whose numbers are listed.
const LISTED_LINES_MAX: usize = 10;

/// Describes the settings that were used, and everything that could hide another one. `decisions`
/// explains the choices among several values.
pub fn describe(reader: &Reader<'_>, used: &Settings, decisions: Vec<String>) -> Vec<String> {
    let (product, settings) = (&reader.product.name, assignments(used));
    let mut sentences = vec![if used.is_empty() {
        tr!("The text gives no value that the model of {product} can use.")
    } else {
        tr!("Used for {product}: {settings}.")
    }];
    let mut defaults = reader.product.defaults();
    for setting in &reader.product.settings {
        if used.contains_key(&setting.name)
            || overriding(setting.overridden.as_ref(), used).is_some()
        {
            defaults.remove(&setting.name);
        }
    }
    if !defaults.is_empty() {
        sentences.push(tr!("Assumed defaults: {settings}.", settings = assignments(&defaults)));
    }
    let mut details = decisions;
    for (index, it) in reader.unused.iter().enumerate() {
        details.push(unused(it));
        let reason = |it: &Unused<'_>| {
            if let Reason::Ignored(place, _) = it.reason { place.ignored.clone() } else { None }
        };
        // Lines in a row share their reason.
        details.extend(
            reason(it)
                .filter(|own| reader.unused.get(index + 1).and_then(reason).as_ref() != Some(own)),
        );
    }
    let is_used = |(name, value): (&String, &String)| used.get(name) == Some(value);
    let signs = reader.signs.iter().filter(|it| it.defaults.iter().all(is_used));
    details.extend(signs.map(|it| it.text.clone()));
    details.extend(reader.other_products.iter().map(|it| {
        tr!(
            "The text also seems to describe {other}. These answers are only about {product}.",
            other = it.name
        )
    }));
    details.dedup();
    sentences.extend(details);
    sentences.extend(skipped(&reader.skipped_lines));
    sentences.extend(reader.product.topology.clone());
    sentences
}

/// Says where one of a setting's several values comes from.
pub fn origin(product: &Product, (name, value, candidate): (&str, &str, &Candidate<'_>)) -> String {
    let (product, setting) = (&product.name, format!("{name}={value}"));
    match (candidate.origin, candidate.line) {
        (Origin::Read, Some(line)) => tr!("Line {line} has {setting}."),
        (Origin::Read, None) => tr!("The text has {setting}."),
        (Origin::InDoubt, Some(line)) => {
            tr!("Line {line} has {setting}, in a place that {product} might ignore.")
        }
        (Origin::InDoubt, None) => {
            tr!("The text has {setting}, in a place that {product} might ignore.")
        }
        (Origin::Omitted, Some(line)) => {
            tr!(
                "Line {line} describes another client, topic or server, which keeps the default {setting}."
            )
        }
        (Origin::Omitted, None) => tr!(
            "The text describes another client, topic or server, which keeps the default {setting}."
        ),
        (Origin::Default, _) => tr!("The default is {setting}."),
    }
}

/// Names the value that was chosen among several.
pub fn decision(name: &str, value: &str) -> String {
    tr!(
        "Of these values, {setting} allows the most anomalies, so the answers use it.",
        setting = format!("{name}={value}")
    )
}

/// Names a line that mentions a setting and was not used.
pub fn unused(&Unused { name, line, reason, .. }: &Unused<'_>) -> String {
    match (reason, line) {
        (Reason::Included, _) => {
            tr!("The text includes other files, which were not read.").to_owned()
        }
        (Reason::Misspelt, Some(line)) => {
            tr!("Line {line} was not used, but its name resembles {name}.")
        }
        (Reason::Misspelt, None) => tr!("An unknown name was not used, but it resembles {name}."),
        (Reason::Replaced(Some(later)), Some(line)) => {
            tr!("Line {later} replaces the value of {name} in line {line}.")
        }
        (Reason::Ignored(..), Some(line)) => {
            tr!("The value of {name} in line {line} was not used.")
        }
        (Reason::Ignored(..), None) => {
            tr!("One value of {name} was not used.")
        }
        (_, Some(line)) => tr!("Line {line} mentions {name}, but was not read as its value."),
        (_, None) => tr!("The text mentions {name}, but no value was read for it."),
    }
}

fn skipped(lines: &[Line]) -> Vec<String> {
    let mut sentences = Vec::new();
    if lines.contains(&None) {
        sentences.push(
            tr!("The text has an unknown name, which is not shown because it could be secret.")
                .to_owned(),
        );
    }
    let numbers: Vec<_> = lines.iter().flatten().collect();
    if let [line] = numbers[..] {
        sentences.push(tr!(
            "Line {line} has an unknown name, which is not shown because it could be secret."
        ));
    } else if !numbers.is_empty() {
        let listed = numbers.iter().take(LISTED_LINES_MAX).map(ToString::to_string);
        let rest = (numbers.len() > LISTED_LINES_MAX).then(|| "…".to_owned());
        sentences.push(tr!(
            "Lines {lines} have unknown names, which are not shown because they could be secret.",
            lines = listed.chain(rest).collect::<Vec<_>>().join(", ")
        ));
    }
    sentences
}
