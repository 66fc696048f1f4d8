//! Explains an invalid line, and offers a correction if one has the same meaning.
//!
//! A correction therefore only replaces a misspelled fixed word or a known synonym. It never removes
//! a name, splits one, or chooses between two meanings.

use super::grammar::statement;
use super::lookalikes::is_server_id;
use super::tokens::{self, Token};
use super::{note, punctuation};
use crate::characters::excerpt;
use crate::error::{ScenarioError, distance, is_misspelling};
use crate::forms::{self, CLASSES, FORMS, Form};
use crate::protocol;
use crate::roles::Role;
use figure::stepper::Protocol;
use i18n::tr;

/// The largest number of words in a line that gets a correction.
const WORDS_MAX: usize = 24;

/// Phrases that authors try, each with the phrase of the grammar.
const SYNONYMS: [(&str, &str); 35] = [
    ("drop", "lose"),
    ("delay", "hold"),
    ("deliver", "release"),
    ("sleep", "wait"),
    ("split", "partition"),
    ("assert", "expect"),
    ("fails", "crashes"),
    ("dies", "crashes"),
    ("recovers", "restarts"),
    ("timeout", "times out"),
    ("crash", "crashes"),
    ("puts", "writes"),
    ("into", "to"),
    ("->", "to"),
    ("→", "to"),
    ("lose next", "lose the next"),
    ("hold from", "hold messages from"),
    ("heal the partition", "heal"),
    ("heal the network", "heal"),
    ("the primary", "the leader"),
    ("a secondary", "a follower"),
    ("the follower", "a follower"),
    ("the new leader", "the leader"),
    ("another server", "another node"),
    ("finishes", "is done"),
    ("begins", "starts"),
    ("starts a transaction", "starts the transaction"),
    ("start picture", "start the picture"),
    ("votes abort", "votes no"),
    ("learns", "decides"),
    ("nack", "reject"),
    ("nacks", "rejects"),
    ("becomes leader", "leads"),
    ("becomes the leader", "leads"),
    ("is elected", "leads"),
];

/// The verbs with which authors try to send a message of their own.
const SENDING: [&str; 5] = ["sends", "send", "broadcasts", "forwards", "replies"];

/// Returns the error for a line that is not a statement.
pub fn error((number, typed): (usize, &str), protocol: Protocol) -> ScenarioError {
    if let Some(repaired) = note::repaired(typed).filter(|it| !it.contains(char::is_control)) {
        return ScenarioError::new(number, note_advice(&excerpt(typed))).suggesting(repaired);
    }
    let (text, comment) = punctuation::normalized(typed);
    let Some(mut words) = tokens::split(&text) else {
        return ScenarioError::new(number, tr!("A quotation mark in this line is not closed."));
    };
    let repaired = (words.len() <= WORDS_MAX).then(|| repaired(&words, protocol)).flatten();
    let repaired = repaired.filter(|it| !it.contains(char::is_control));
    words.truncate(WORDS_MAX);
    let text = excerpt(typed);
    if let Some(kind) = unknown_kind(&words) {
        let is_own = |word: &str| protocol::kinds(protocol).any(|it| it.contains(&word));
        let suggestion = repaired.filter(|it| it.split(' ').any(is_own));
        let error = ScenarioError::new(number, protocol::missing_kind(&excerpt(&kind), protocol));
        return ScenarioError { suggestion, ..error }.with_comment(comment);
    }
    if let Some(repaired) = repaired {
        let syntax = nearest_form(&tokens::split(&repaired).unwrap_or(words), None).syntax;
        let message = tr!("\"{text}\" is not a statement. The nearest form is \"{syntax}\".");
        return ScenarioError::new(number, message).suggesting(repaired).with_comment(comment);
    }
    let form = nearest_form(&words, Some(protocol));
    let (syntax, example) = (form.syntax, form.example_in(protocol));
    let message = if let Some(advice) = advice(&words, &text, protocol) {
        advice
    } else if is_sending(&words) {
        tr!(
            "\"{text}\" is not a statement, because only the protocol sends messages. Let a client \
             read or write, or let a node propose. Control the resulting messages with hold, lose \
             and until."
        )
    } else if syntax == "until EVENT" {
        tr!(
            "\"{text}\" is not a statement. The nearest form is \"{syntax}\", as in \"{example}\". \
             The other events are: {events}. For anything else, use wait.",
            events = protocol::events(protocol)
        )
    } else if protocol == Protocol::Store && has_spaced_name(&words) {
        tr!("\"{text}\" is not a statement. The nearest form is \"{syntax}\". A name that has a \
             space needs quotation marks.")
    } else {
        tr!("\"{text}\" is not a statement. The nearest form is \"{syntax}\", as in \"{example}\".")
    };
    ScenarioError::new(number, message)
}

/// Returns the word in the place of a kind of message, if the line has no other mistake.
fn unknown_kind(words: &[Token<'_>]) -> Option<String> {
    let at = words.iter().position(|word| word.is("from"))?.checked_sub(1)?;
    statement(&[&words[..at], &[Token::Keyword("message")], &words[at + 1..]].concat())?;
    Some(words[at].to_string())
}

/// Returns the error for a line that dictates an outcome of the protocol, or that asks about one.
fn advice(words: &[Token<'_>], text: &str, protocol: Protocol) -> Option<String> {
    let has = |tried: &[&str]| words.iter().any(|word| tried.iter().any(|it| word.is(it)));
    let is_about_leader = has(&["leads", "elected"])
        || (has(&["is", "becomes"]) && words.last().is_some_and(|it| it.is("leader")));
    let is_note = note::is_attempt(text) && !has(&["reads", "writes"]);
    Some(match protocol {
        _ if is_note => note_advice(text),
        Protocol::Store if is_about_leader => tr!(
            "\"{text}\" is not a statement. \"A times out\" starts an election, \"until A leads\" \
             waits for its result, and \"expect event: leader node=A\" checks that result."
        ),
        Protocol::Paxos if has(&["chosen", "chooses"]) => tr!(
            "\"{text}\" is not a statement. A value is chosen when a majority has accepted it in one \
             ballot. Check each of those nodes except the proposer with a line such as \"expect \
             event: accepted node=B ballot=1 value=X\". \"expect B decides X\" checks that B has \
             learned the value."
        ),
        Protocol::TwoPhaseCommit if has(&["votes"]) && has(&["yes", "commit"]) => tr!(
            "\"{text}\" is not a statement, because a participant votes yes by default. Remove \
             this line."
        ),
        _ => return None,
    })
}

fn note_advice(text: &str) -> String {
    tr!(
        "\"{text}\" is not a statement. A note has one server or client, a colon and a text, as in \
         \"note at B: not replicated yet\"."
    )
}

/// Returns true if the line's first verb is one of [`SENDING`].
fn is_sending(words: &[Token<'_>]) -> bool {
    let is_among = |word: &Token<'_>, verbs: &[&str]| verbs.iter().any(|verb| word.is(verb));
    let mut start = words.iter().take_while(|word| !is_among(word, &["reads", "writes"]));
    start.any(|word| is_among(word, &SENDING))
}

/// Returns true if a request would be valid with several of its words as one name.
fn has_spaced_name(words: &[Token<'_>]) -> bool {
    let is_valid = |start: usize, end: usize| {
        words[start..end].iter().all(|word| matches!(word, Token::Word(_)))
            && statement(&[&words[..start], &[Token::Quoted("name")], &words[end..]].concat())
                .is_some()
    };
    words.iter().any(|word| word.is("reads") || word.is("writes"))
        && (0..words.len()).any(|start| (start + 2..=words.len()).any(|end| is_valid(start, end)))
}

/// Returns the first valid line that one edit gives. The likeliest edits come first.
fn repaired(words: &[Token<'_>], protocol: Protocol) -> Option<String> {
    let valid = |line: &[Token<'_>]| statement(line).map(|_| tokens::join(line));
    let edit = |(at, removed, phrase): (usize, usize, &str)| {
        let inserted: Vec<_> = phrase.split_whitespace().map(Token::Keyword).collect();
        valid(&[&words[..at], &inserted, &words[at + removed..]].concat())
    };
    let rewritten = || rewritten(&tokens::join(words));
    let coordinator = words.windows(2).position(|it| it[0].is("the") && it[1].is("coordinator"));
    coordinator
        .filter(|_| protocol == Protocol::TwoPhaseCommit)
        .and_then(|at| valid(&[&words[..at], &[Token::Word("A")], &words[at + 2..]].concat()))
        .or_else(|| {
            (0..words.len()).find_map(|at| replacements(words, at).into_iter().find_map(edit))
        })
        .or_else(|| rewritten().into_iter().find_map(|it| valid(&tokens::split(&it)?)))
}

/// Returns the edits at one position: that position, the number of words to remove, and their
/// replacement.
fn replacements(words: &[Token<'_>], at: usize) -> Vec<(usize, usize, &'static str)> {
    let (word, rest) = (words[at], &words[at..]);
    let mut found = Vec::new();
    for (tried, phrase) in SYNONYMS {
        let length = tried.split(' ').count();
        if length <= rest.len() && tried.split(' ').zip(rest).all(|(it, word)| word.is(it)) {
            found.push((at, length, phrase));
        }
    }
    let is_any = |tried: &[&str]| tried.iter().any(|it| word.is(it));
    let is_server = |words: &[Token<'_>]| {
        let name = tokens::join(words);
        Role::named(&name).is_some()
            || (is_server_id(&name) && name.starts_with(char::is_uppercase))
    };
    let follows_number = at > 0 && words[at - 1].to_string().parse::<u64>().is_ok();
    let is_one_message = |word: &Token<'_>| CLASSES.iter().any(|([one, _], ..)| word.is(one));
    found.extend(match () {
        () if is_any(&["on", "from", "via"]) && is_server(&rest[1..]) => Some((at, 1, "at")),
        () if follows_number && is_server(rest) => Some((at, 0, "at")),
        () if is_any(&["gets", "sees"]) && words[0].is("expect") => Some((at, 1, "reads")),
        () if is_any(&["a", "an", "the"]) && rest.get(1).is_some_and(is_one_message) => {
            Some((at, 1, if words[0].is("lose") { "the next" } else { "a" }))
        }
        () if word.is("done") => Some((at, 1, "is done")),
        () => None,
    });
    found.extend(expected_state(words, at).map(|(removed, phrase)| (at, removed, phrase)));
    // A connective in place of a word would split a name, as in `writes big top hat`.
    let fixed = [forms::keywords(), forms::words()].concat();
    if let Some(text) = word.keyword().filter(|_| !is_any(&fixed)) {
        let near = fixed.into_iter().filter(|it| it.len() > 2 && is_misspelling(text, it));
        found.extend(near.map(|it| (at, 1, it)));
    }
    found
}

/// Returns the edit that gives `expect Alice is waiting` or `expect A stores 2 in y`: the number of
/// words to remove at a position, and their replacement.
fn expected_state(words: &[Token<'_>], at: usize) -> Option<(usize, &'static str)> {
    let is = |at: usize, tried: &[&str]| {
        words.get(at).is_some_and(|word| tried.iter().any(|it| word.is(it)))
    };
    // In `expect A has crashed`, the last word is not a value.
    let precedes_value = is(at + 1, &["nothing"])
        || words.get(at + 1).is_some_and(|it| it.to_string().parse::<u64>().is_ok());
    // In `expect available waiting`, the subject is a verdict.
    let follows_name = at == 2 && !words[1].to_string().starts_with(char::is_lowercase);
    match () {
        () if !is(0, &["expect"]) || at < 2 => None,
        () if is(at, &["waits"]) || (follows_name && is(at, &["waiting"])) => {
            Some((1, "is waiting"))
        }
        () if is(at, &["still"]) && is(at + 1, &["waiting"]) => Some((2, "waiting")),
        () if is(at, &["pending"]) => Some((1, "waiting")),
        () if is(at, &["has", "holds", "contains"]) && precedes_value => Some((1, "stores")),
        () if is(at - 2, &["stores"]) && is(at, &["to", "for", "under"]) => Some((1, "in")),
        () => None,
    }
}

/// Returns the line with a percent sign, without a possessive, with a claim's colon or its verb
/// `decides`, and with its verb after the server.
fn rewritten(line: &str) -> Vec<String> {
    let mut lines = Vec::new();
    // A smaller number is more likely a factor.
    if line.rsplit(' ').next().is_some_and(|it| it.parse::<u32>().is_ok_and(|it| it >= 10)) {
        lines.push(format!("{line}%"));
    }
    let possessive = line.split_once("'s clock").or(line.split_once("’s clock"));
    lines.extend(possessive.map(|(server, rest)| format!("the clock of {server}{rest}")));
    let (first, rest) = line.split_once(' ').unwrap_or_default();
    match first.to_ascii_lowercase().as_str() {
        "expect" if rest.ends_with(" commits") || rest.ends_with(" aborts") => {
            let (node, verb) = rest.rsplit_once(' ').unwrap_or_default();
            lines.push(format!("{first} {node} decides {}", verb.trim_end_matches('s')));
        }
        "expect" => lines.push(format!("{first} {}", rest.replacen(' ', ": ", 1))),
        "crash" => lines.push(format!("{rest} crashes")),
        verb @ ("restart" | "pause" | "resume") => lines.push(format!("{rest} {verb}s")),
        _ => {}
    }
    lines
}

/// Returns the form whose keyword is most like an early word of the line, among the forms of a
/// protocol or among all.
fn nearest_form(words: &[Token<'_>], protocol: Option<Protocol>) -> Form {
    let has_colon = tokens::join(words).contains(':');
    let rank = |form: &Form| {
        let distances = words.iter().map(|word| distance(&word.to_string(), form.keyword));
        let relative = distances.map(|mistakes| 100 * mistakes / form.keyword.len());
        let shared = form.syntax.split(' ').filter(|it| words.iter().any(|word| word.is(it)));
        // Of the forms of `until`, the general one wins unless another shares two more words, or
        // the word for a decision, a stored value or a wait.
        let is_telling = |it: &str| it.starts_with("deci") || ["stores", "waiting"].contains(&it);
        let is_specific = shared.clone().count() > 2 || shared.into_iter().any(is_telling);
        (relative.zip(0..).min(), form.example.contains(':') != has_colon, !is_specific)
    };
    let forms = FORMS.into_iter().filter(|form| protocol.is_none_or(|it| form.scope.contains(&it)));
    // A note has its own advice, and its keyword is close to common words such as "node".
    forms.filter(|form| form.keyword != "note").min_by_key(rank).unwrap_or(FORMS[0])
}
