//! Every text for the reader is a message, and no message decides anything or reaches a trace.
//!
//! The tests use a pseudo-language, in which each Latin letter of a message is a Cyrillic one.
//! It replaces verbatim data with a symbol, so that such data does not count as an English word.

use crate::first_screen::draw_tabs;
use crate::helpers::{assert_none, finish, open, selected};
use crate::random_runs::{bounded_run, example_links, random_link};
use figure::Figure;
use machine::Time;
use params::Link;
use scene::{Item, Target};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The symbols that are the same in every language.
const SYMBOLS: [&str; 4] = ["ms", "km", "kB", "Mbit"];
/// The context of a message that shows only data from the run, such as the letters in a list.
const VERBATIM: &str = "verbatim data\u{4}";
const RANDOM_RUNS: u32 = 76;

pub fn pseudo_language(key: &'static str, count: u64) -> Option<&'static str> {
    thread_local! {
        static TEXTS: RefCell<BTreeMap<&'static str, &'static str>> = RefCell::default();
    }
    if key.starts_with(VERBATIM) {
        return Some("#");
    }
    let english = i18n::english(key, count);
    let mut in_placeholder = false;
    let convert = |c: char| {
        in_placeholder = c == '{' || (in_placeholder && c != '}');
        let offset = match c {
            'a'..='z' if !in_placeholder => 'а' as u32 - 'a' as u32,
            'A'..='Z' if !in_placeholder => 'А' as u32 - 'A' as u32,
            _ => 0,
        };
        char::from_u32(c as u32 + offset).unwrap()
    };
    let translate = || &*english.chars().map(convert).collect::<String>().leak();
    Some(TEXTS.with_borrow_mut(|texts| *texts.entry(english).or_insert_with(translate)))
}

/// Returns the text with the pseudo-language's letters as underscores, for a failure message.
fn blanked(text: &str) -> String {
    text.replace(is_pseudo, "_")
}

fn is_pseudo(c: char) -> bool {
    ('А'..='я').contains(&c)
}

/// Returns the examples and some random runs of each diagram.
fn links() -> Vec<String> {
    let of = |entry| {
        let random = (0..sampling::scaled(RANDOM_RUNS)).map(move |seed| random_link(entry, seed));
        example_links(entry).into_iter().chain(random)
    };
    selected().into_iter().flat_map(of).collect()
}

/// Returns every text that a reader can find at the playhead, each with its place.
fn texts_now(figure: &mut Figure) -> Vec<(&'static str, String)> {
    let mut texts = Vec::new();
    let mut add = |place, text: &str| texts.push((place, text.to_owned()));
    figure.take_log_lines().iter().for_each(|line| add("log", &line.text));
    figure.reason().iter().for_each(|reason| add("why", &reason.text));
    figure.interventions().iter().for_each(|it| add("intervention", &it.label));
    let table = figure.text_alternative();
    add("table", &table.caption);
    table.rows.iter().flatten().chain(&table.header).for_each(|cell| add("table", cell));
    let report = figure.report();
    add("result", &report.headline.title);
    add("result", &report.headline.sentence);
    if let Some(explanation) = &report.explanation {
        add("explanation", &explanation.cause);
        explanation.cure.iter().for_each(|cure| add("cure", cure.label));
    }
    for verdict in &report.verdicts {
        add("verdict", &verdict.label);
        add("verdict", &verdict.explanation);
    }
    for metric in &report.metrics {
        add("metric", metric.label);
        add("metric", &metric.note);
    }
    report.marks.iter().for_each(|mark| add("mark", &mark.label));
    let ids: Vec<_> = figure.entry().panes.iter().map(|pane| pane.id).collect();
    figure.set_panes(&ids.join(",")).expect("known panes");
    let mut targets = vec![Target::default()];
    for (index, view) in figure.entry().views.iter().enumerate() {
        let sizes = [(1400.0, 700.0), (368.0, 330.0)];
        for scene in sizes.into_iter().flat_map(|size| draw_tabs(figure, index, size)) {
            for item in &scene.items {
                if let Item::Text { text, .. } = item {
                    add(view.id, text);
                }
            }
            scene.hits.iter().for_each(|hit| add("object", &hit.label));
            targets.extend(scene.hits.into_iter().map(|hit| hit.target));
        }
    }
    // A few objects of each kind are enough.
    let mut counts = BTreeMap::<_, u32>::new();
    for target in &targets {
        let count = counts.entry(target.as_str().split(':').next()).or_default();
        *count += 1;
        if *count <= 8 {
            figure.describe(target).iter().for_each(|text| add("description", text));
            figure.menu(target).iter().for_each(|item| add("menu", &item.label));
        }
    }
    texts
}

/// Returns the first word of a text that is English, or that is an id or a mark left unreplaced.
fn bypassing_word(text: &str) -> Option<&str> {
    let is_english = |word: &str| {
        let has_lowercase_pair = word
            .as_bytes()
            .windows(2)
            .any(|pair| pair[0].is_ascii_alphabetic() && pair[1].is_ascii_lowercase());
        has_lowercase_pair && !SYMBOLS.contains(&word)
    };
    let mark = text.matches(['\u{2062}', '\u{2063}', '\u{2064}']).next();
    let is_unmarked_id = |at: usize| {
        !text[..at].ends_with(char::is_alphanumeric) && text[at + 2..].starts_with(is_pseudo)
    };
    let id = text.match_indices("A ").find(|(at, _)| is_unmarked_id(*at)).map(|_| "unmarked A");
    text.split(|c: char| !c.is_ascii_alphabetic()).find(|word| is_english(word)).or(mark).or(id)
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_text_is_a_message_and_the_trace_has_none() {
    let mut problems = BTreeMap::new();
    for link in links() {
        let named = Link { names: "A:Z9".to_owned(), ..Link::parse_stored(&link).0 };
        i18n::with_translator(pseudo_language, || {
            let mut figure = bounded_run(open(&link).entry(), &named.to_string());
            if link == figure.entry().id {
                finish(&mut figure);
            }
            let cues = figure.narration().cues.into_iter();
            let mut texts: Vec<_> =
                cues.flat_map(|it| [("cue", it.text), ("cue", it.name)]).collect();
            figure.seek(Time::ZERO);
            for third in 0..=3 {
                figure.seek(Time::us(figure.end().as_us() * third / 3));
                figure.step(true);
                texts.extend(texts_now(&mut figure));
            }
            let id = figure.entry().id;
            for (place, text) in texts {
                if let Some(word) = bypassing_word(&text) {
                    let problem = || format!("{id} {place}: {word:?} in {:?}", blanked(&text));
                    problems.entry((id, word.to_owned())).or_insert_with(problem);
                }
            }
            figure.trace(&mut |event| {
                if event.text.contains(is_pseudo) {
                    let problem = || format!("{id} trace: {}", blanked(&event.text));
                    problems.entry((id, format!("{:?}", event.kind))).or_insert_with(problem);
                }
            });
        });
    }
    assert_none(&problems.into_values().collect::<Vec<_>>());
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_language_changes_nothing_but_texts() {
    let facts = |link: &str| {
        let figure = bounded_run(open(link).entry(), link);
        let (report, cues) = (figure.report(), figure.narration().cues);
        let cues = cues.into_iter().map(|cue| (cue.at, cue.kind.id(), cue.is_outcome, cue.basis));
        let verdicts = report.verdicts.iter().map(|it| (it.id, it.status, it.waiting));
        let actions = figure.menu(&Target::default()).into_iter().map(|it| (it.id, it.action));
        let reason = figure.reason().map(|reason| (reason.kind, reason.basis, reason.targets));
        (
            (figure.fingerprint(), report.headline.tone, report.tasks, reason),
            (cues.collect::<Vec<_>>(), verdicts.collect::<Vec<_>>(), actions.collect::<Vec<_>>()),
        )
    };
    let differs =
        |link: &String| facts(link) != i18n::with_translator(pseudo_language, || facts(link));
    assert_none(&links().into_iter().filter(differs).collect::<Vec<_>>());
}
