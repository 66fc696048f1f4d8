//! Settings that are wrapped in any syntax get the same answers, or a doubt, or a refusal.

use content::databases::catalogue;
use database_answers::{Configuration, Question, Settings, Verdict, read_text};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use std::collections::BTreeMap;
use std::sync::Mutex;

/// Syntaxes that must be read. `@n` is a name, `@N` is the name of an environment variable, `@v` is
/// the value, and `@s` is a secret.
const KNOWN: [&str; 16] = [
    "@n=@v",
    "@n = '@v' # @s",
    "@n @v",
    "@n: \"@v\"",
    "{\"password\": \"@s\", \"@n\": \"@v\"}",
    " @n | @v | @s",
    "ALTER SYSTEM SET @n TO '@v';",
    "environment:\n  - PASSWORD=@s\n  - @N=@v",
    "services:\n  @s:\n    environment:\n      @N: '@v'",
    "env:\n- name: PASSWORD\n  value: @s\n- name: @N\n  value: \"@v\"",
    "command: server -c @n=@v -c password=@s",
    "command: [\"server\", \"--@n=@v\",\n  \"--password=@s\"]",
    "[\"server\", \"--@n\", \"@v\"]",
    "args:\n  - --@n\n  - \"@v\"",
    "data:\n  @s.conf: |\n    @n=@v",
    "docker run \\\n  -e @N=@v \\\n  @s",
];

/// Syntaxes whose meaning cannot be known.
const UNKNOWN: [&str; 13] = [
    "@s.@n=@v",
    "MY_@N=@v",
    "@s:\n  @n: @v",
    "[@s]\n@n=@v",
    "{\"@s\": [{\"@n\": \"@v\"}]}",
    "props.put(\"@n\", \"@v\");",
    "<@n>@v</@n>",
    "<property name=\"@n\" value=\"@v\"/>",
    "@n:\n  value: @v",
    "@n: {{ @s | default('@v') }}",
    "@N=${@s:-@v}",
    "\"@s\": \"a=b\\n@n=@v\"",
    "ALTER ROLE @s SET @n = @v;",
];

/// The products, each with a line that identifies it.
const PRODUCTS: [(&str, &str); 5] = [
    ("kafka", "bootstrap.servers=a"),
    ("mongodb", "replSetName=a"),
    ("mysql", "group_replication_group_name=a"),
    ("postgres", "wal_level=replica"),
    ("redis", "dbfilename a"),
];

fn wrap(template: &str, name: &str, value: &str) -> String {
    let variable = name.to_uppercase().replace(['.', '-'], "_");
    let pairs = [("@n", name), ("@N", &variable), ("@v", value), ("@s", "hunqz2")];
    pairs.iter().fold(template.to_owned(), |text, (mark, word)| text.replace(mark, word))
}

/// Ranks the answers about the four anomalies, unless the product refuses the settings.
fn ranks(product: &str, settings: &Settings) -> Option<[usize; 4]> {
    static KNOWN_RANKS: Mutex<BTreeMap<String, [usize; 4]>> = Mutex::new(BTreeMap::new());
    let pairs = Vec::from_iter(settings.clone());
    let configuration = Configuration::new(catalogue(), product, &pairs).ok()?;
    let rank = |question| {
        let verdict = configuration.answer(question).unwrap().answer;
        let order = [Verdict::No, Verdict::NotSeen, Verdict::Possible, Verdict::Yes];
        order.iter().position(|it| *it == verdict).unwrap()
    };
    let mut known = KNOWN_RANKS.lock().unwrap();
    Some(*known.entry(configuration.link()).or_insert_with(|| Question::ANOMALIES.map(rank)))
}

#[test]
fn every_value_is_read_in_every_known_syntax() {
    for (id, identifying) in PRODUCTS {
        let product = catalogue().products.iter().find(|it| it.id == id).unwrap();
        for setting in &product.settings {
            for (value, template) in
                setting.values.iter().flat_map(|it| KNOWN.map(|form| (it, form)))
            {
                let text = format!("{identifying}\n{}", wrap(template, &setting.name, &value.name));
                let reading =
                    read_text(catalogue(), &text, id).unwrap_or_else(|it| panic!("{text}: {it}"));
                let expected = Settings::from([(setting.name.clone(), value.name.clone())]);
                assert_eq!((reading.settings, reading.doubts), (expected, vec![]), "{text}");
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(96))]

    /// Two wrapped lines may be about the same setting, and then either may be in effect.
    #[test]
    #[ignore = "slow: cargo xtask test"]
    fn no_syntax_improves_an_answer_without_a_doubt(
        (id, identifying) in select(&PRODUCTS[..]),
        lines in prop::collection::vec(
            (any::<Index>(), any::<Index>(), select([&KNOWN[3..], &UNKNOWN[..]].concat())),
            1..=2,
        ),
    ) {
        let product = catalogue().products.iter().find(|it| it.id == id).unwrap();
        let (mut text, mut meant) = (identifying.to_owned(), Vec::new());
        for (setting, value, template) in lines {
            let setting = setting.get(&product.settings);
            let value = &value.get(&setting.values).name;
            text = format!("{text}\n{}", wrap(template, &setting.name, value));
            meant.push((setting.name.clone(), value.clone()));
        }
        let result = read_text(catalogue(), &text, id);
        let shown = format!("{result:?}");
        prop_assert!(!shown.contains("qz"), "{shown}");
        let Ok(reading) = result else { return Ok(()) };
        let Some(found) = ranks(id, &reading.settings) else { return Ok(()) };
        for settings in [meant.iter().cloned().collect(), meant.iter().rev().cloned().collect()] {
            let Some(expected) = ranks(id, &settings) else { continue };
            prop_assert!(found == expected || !reading.doubts.is_empty(), "{text}\n{shown}");
            for (index, question) in Question::ANOMALIES.iter().enumerate() {
                let is_doubted = reading.doubts.iter().any(|it| it.questions.contains(question));
                prop_assert!(found[index] >= expected[index] || is_doubted, "{text}\n{shown}");
            }
        }
    }
}
