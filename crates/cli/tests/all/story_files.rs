//! The optional keys of a story file, its link, and the messages for common mistakes.

use crate::call::{Output, call};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use serde_json::{Value, json};

const STORY: &str = r#"[[examples]]
title = "A deposit"
link = "cap?mode=cp&n=3&clients=2&pace=manual&part=none&len=3s&jitter=0%&ev=ic1-1@0.5"
names = { c1 = "Alice", x = "balance", 0 = "$100", 1 = "$150" }
verdicts = ["no-lost-write"]
controls = ["mode", "lat"]
markdown = true

[[examples.steps]]
at = "0.4s"
caption = "1. Alice *will* pay <b>in</b> [**cash**](https://example.org/) to `x`."
highlight = ["n:B"]
question.text = "Is it safe?"
question.answers = ["Yes", "No"]
question.correct = "Yes"
question.feedback = { "No" = "A majority stores it." }

[[examples.steps]]
at = "0.9s"
caption = "The write is done."
"#;

fn story(action: &[&str], file: &str) -> Output {
    call(&[&["story"], action, &["-"]].concat(), file.as_bytes())
}

fn edited_story(old: &str, new: &str) -> String {
    assert!(STORY.contains(old), "{old}");
    STORY.replacen(old, new, 1)
}

fn decode_link(file: &str) -> Value {
    let link = story(&["link"], file).out;
    let data = link.trim_end().strip_prefix("/bivalent/cap/#story=").expect(&link);
    let json = decompress_to_vec_zlib(&URL_SAFE_NO_PAD.decode(data).expect("base64url"));
    serde_json::from_slice(&json.expect("zlib")).expect("JSON")
}

#[test]
fn check_prints_the_chosen_verdicts_instead_of_the_result() {
    let checked = story(&["check", "--strict"], STORY);
    assert_eq!((checked.status, &*checked.err), (0, ""));
    assert_eq!(checked.out.matches("Verdict no-lost-write: ").count(), 2, "{}", checked.out);
    assert!(
        checked.out.contains("Alice's write is acknowledged") && !checked.out.contains("Result:"),
        "{}",
        checked.out
    );
    let out = story(&["check"], &edited_story("[\"no-lost-write\"]", "[]")).out;
    assert!(
        out.contains("The write is done.") && !out.contains("Verdict") && !out.contains("Result:")
    );
}

#[test]
fn a_link_holds_the_whole_story() {
    let story = decode_link(STORY);
    let header = ["v", "title", "verdicts", "controls"].map(|key| story[key].clone());
    assert_eq!(header, [json!(2), json!("A deposit"), json!("no-lost-write"), json!("mode,lat")]);
    let (first, second) = (&story["steps"][0], &story["steps"][1]);
    assert_eq!(first["caption"], "1. Alice will pay <b>in</b> cash to x.");
    let spans = json!([
        { "text": "1. Alice " }, { "text": "will", "em": true }, { "text": " pay <b>in</b> " },
        { "text": "cash", "strong": true, "href": "https://example.org/" }, { "text": " to " },
        { "text": "x", "code": true }, { "text": "." },
    ]);
    assert_eq!(first["spans"], spans);
    assert_eq!(first["question"]["feedback"], json!(["", "A majority stores it."]));
    assert_eq!((second.get("spans"), &second["at"]), (None, &json!(900_000)));
    let link = params::Link::parse(second["link"].as_str().expect("a link")).0;
    assert_eq!(link.names, "0:$100,1:$150,c1:Alice,x:balance");

    let plain = decode_link(&edited_story(
        "controls = [\"mode\", \"lat\"]\nmarkdown = true",
        "controls = []",
    ));
    assert_eq!((&plain["controls"], plain["steps"][0].get("spans")), (&json!("none"), None));
}

#[test]
fn a_link_has_its_base_its_step_and_its_limits() {
    let out = story(&["link", "--base", "https://example.org/b", "--step", "2"], STORY).out;
    assert!(
        out.starts_with("https://example.org/b/cap/#story=") && out.ends_with("&step=2\n"),
        "{out}"
    );
    let with_steps =
        |count| STORY.to_owned() + "[[examples.steps]]\ncaption = 'More.'\n".repeat(count).as_str();
    assert_eq!(story(&["link"], &with_steps(48)).status, 0);
    for (action, file, message) in [
        (&["link", "--step", "3"][..], STORY.to_owned(), "no step 3; its steps are 1 to 2"),
        (&["link", "--step", "0"], STORY.to_owned(), "no step 0"),
        (&["link", "--base", "https://example.org/?a"], STORY.to_owned(), "without ? or #"),
        (&["link"], with_steps(49), "at most 50 steps"),
        (&["link"], edited_story("is done", &"x".repeat(33_000)), "32 KiB"),
    ] {
        let output = story(action, &file);
        assert!(
            output.status == 3 && output.out.is_empty() && output.err.contains(message),
            "{}",
            output.err
        );
    }
}

#[test]
fn an_error_names_its_cause_and_what_to_write() {
    let (caption, step) = ("\"The write is done.\"", "[[examples.steps]]\nat = \"0.9s\"");
    let mut failures = Vec::new();
    for (old, new, message) in [
        (
            "no-lost-write",
            "lost",
            "5: verdicts: unknown id \"lost\"; the first step's run has linearizable, ",
        ),
        (
            "\"lat\"]",
            "\"speed\"]",
            "6: controls: unknown id \"speed\"; the first step's run has mode, ",
        ),
        ("\"mode\", \"lat\"", "\"mode, lat\"", "6: controls: \"mode, lat\" is not one id"),
        (
            "{ \"No\"",
            "{ \"no\"",
            "9: question.feedback: \"no\" is not one of the answers [\"Yes\", \"No\"]",
        ),
        (
            "https://example.org/",
            "JavaScript:void",
            "9: caption: the link \"JavaScript:void\" must be",
        ),
        (caption, "“The write is done.”", "20: “ is a curly quote"),
        (caption, "\"The write is done.”", "20: ” is a curly quote"),
        (caption, "\"The write is done.", "20: the closing quote is missing"),
        (caption, "\"The \"write\" is done.\"", "20: text follows the closing quote"),
        (caption, "'Alice's write is done.'", "20: an apostrophe ends"),
        (caption, "\"$\\alpha$\"", "20: in double quotes, a backslash starts an escape"),
        (caption, "\"Done.\"\nverdicts = []", "21: verdicts belongs to the whole story"),
        ("title = ", "title\u{a0}= ", "2: this line has a no-break space (U+00A0)"),
        ("title = ", "\u{200b}title = ", "2: this line has an invisible character (U+200B)"),
        ("title = ", "title ＝ ", "2: ＝ is a full-width character (U+FF1D); write = instead"),
        ("title = ", "title: ", "2: write title = instead of title:"),
        ("[[examples]]", "```toml\n[[examples]]", "1: this line is a Markdown fence"),
        ("[[examples]]", "// Mine\n[[examples]]", "1: start a comment with #"),
        ("[[examples]]", "[examples]", "1: write [[examples]] instead of [examples]"),
        (step, "[examples.steps]", "18: write [[examples.steps]] instead of [examples.steps]"),
        (step, "[[steps]]", "18: write [[examples.steps]] instead of [[steps]]"),
        (step, "at = \"0.9s\"", "18: this key is repeated"),
        ("\"0.9s\"", "0.9s", "19: the value needs quotes; write at = \"0.9s\""),
        (
            "[\"n:B\"]",
            "\"n:B result\"",
            "12: highlight takes a list; write highlight = [\"n:B\", \"result\"]",
        ),
        ("\"$150\"", "150", "4: 1 takes text; write \"150\""),
        ("[\"Yes\", \"No\"]", "[1, 2]", "14: question.answers takes text; write \"1\""),
        ("= true", "= \"yes\"", "7: markdown takes true or false"),
        (
            "{ \"No\" = \"A majority stores it.\" }",
            "\"Well done\"",
            "16: question.feedback takes a text for each",
        ),
    ] {
        let output = story(&["check"], &edited_story(old, new));
        if output.status != 3 || !output.err.contains(&format!("standard input:{message}")) {
            failures.push(format!("{new}: {}", output.err));
        }
    }
    assert!(failures.is_empty(), "{}", failures.concat());
}

#[test]
fn a_likely_mistake_fails_the_check_unless_strict_is_off() {
    for (old, new, message) in [
        ("is done", "$\\frac{n}{2}$", "20: the backslash in \\frac makes a control character"),
        ("Is it safe", "Is $a \\neq b$", "13: the backslash in \\neq"),
        ("A deposit", "2 \\times 2", "2: the backslash in \\times"),
        ("A deposit", "A \\u0007", "2: the text has the control character U+0007"),
        (
            "c1 = ",
            "C1 = ",
            "4: names: \"Alice\" is never used, because the run has no C1. Did you mean c1?",
        ),
        ("c1 = ", "D = ", "4: names: \"Alice\" is never used, because the run has no D."),
        (" 1 = ", " 2 = ", "4: names: \"$150\" is never used, because the run has no 2."),
        ("c1 = ", "c2 = \"Alice\", c1 = ", "4: names: c1 and c2 have the same name"),
        ("&ev=", "&names=A:Oslo&ev=", "9: the story's names replace those in the link"),
        ("\"No\"]", "\"No\", \"Yes\"]", "9: question.answers: \"Yes\" is repeated"),
        ("Is it safe?", "", "9: the question or one of its answers is empty"),
    ] {
        let file = edited_story(old, new);
        let output = story(&["check", "--no-strict"], &file);
        let warning = format!("warning: standard input:{message}");
        assert!(output.status == 0 && output.err.starts_with(&warning), "{new}: {}", output.err);
        assert_eq!(story(&["check"], &file).status, 1, "{new}");
    }
    for caption in ["'$\\frac{n}{2}$'", "\"$\\\\frac{n}{2}$\"", "\"One\\nnot two\""] {
        let output =
            story(&["check", "--strict"], &edited_story("\"The write is done.\"", caption));
        assert_eq!((output.status, &*output.err), (0, ""), "{caption}");
    }
}
