//! Blocks that hold a scenario.

use crate::notes::noted;
use crate::sketches::{HTML, PAPER};
use mdbook_bivalent::{BlockError, HostPage, OutputTarget, expand, expand_in};

const LINK: &str = "cap?nodes=2&r=1&w=1";
const STATEMENTS: &str = "Alice writes 1 at A\nhold messages from A to B\nAlice writes 2 at A\n\
                          Bob reads at B\nexpect Bob reads 1";

/// Returns a chapter in which the block's body starts at line 4.
fn chapter(lines: &[&str]) -> String {
    format!("# Lag\n\n```bivalent\n{}\n```\n", lines.join("\n"))
}

fn html(lines: &[&str]) -> String {
    expand(&chapter(lines), HTML).unwrap_or_else(|errors| panic!("{lines:?}: {errors:?}"))
}

fn error(lines: &[&str]) -> BlockError {
    expand(&chapter(lines), HTML).map(drop).expect_err("an invalid block").remove(0)
}

struct Page;

impl HostPage for Page {
    fn wants_images(&self, _: &str) -> bool {
        true
    }

    fn add_image(&self, svg: String) -> String {
        assert!(svg.contains("Alice") && svg.contains("Bob"));
        "image.svg".to_owned()
    }
}

#[test]
fn a_scenario_gives_the_figure_of_its_link_in_every_output() {
    let link = scenario::compile(&[LINK, STATEMENTS].join("\n"), diagrams::ENTRIES)
        .expect("a scenario")
        .link;
    for book in [HTML, PAPER, OutputTarget { page: Some(&Page), ..HTML }] {
        for language in [None, Some("zh-Hans")] {
            let figure = |lines| expand_in(language, &chapter(lines), book).expect("a figure");
            let (written, compiled) = ([LINK, STATEMENTS], [link.as_str()]);
            assert!(figure(&written) == figure(&compiled));
            assert!(figure(&written).contains("view=sequence"));
        }
    }
}

#[test]
fn options_may_precede_or_follow_a_pasted_text() {
    let options = "bare\ncaption = \"Bob reads\"";
    let expected = html(&[LINK, options, "scenario:", STATEMENTS]);
    let list = format!("- {}.", STATEMENTS.replace('\n', ".\r\n\r\n- "));
    for lines in [
        &[LINK, options, STATEMENTS][..],
        &[&format!("# Lag\n{LINK}\n{STATEMENTS}").replace('\n', "\r"), options],
        &[LINK, "Scenario:", STATEMENTS, options],
        &["\u{feff}# Lag", "", LINK, "# r = 1", &list, options],
    ] {
        assert!(html(lines) == expected, "{lines:?}");
    }
}

#[test]
fn a_statement_may_resemble_an_option() {
    let claim = "expect event: read node=c1 value=1";
    html(&[LINK, "observer writes 1 at A", "observer reads at B", "show", claim]);
}

#[test]
fn a_mistake_is_reported_at_its_line_of_the_chapter() {
    for (lines, line, part) in [
        (&[LINK, "bare", "scenario:", "Alice wrties 1"][..], 7, "Alice writes 1"),
        (&[LINK, "Alice wrties 1"], 5, "Alice writes 1"),
        (&[LINK, "A crashes", "hael"], 6, "heal"),
        (&[LINK, "opening", STATEMENTS], 5, "opening cannot be combined with a scenario"),
        (&["story = \"a.toml\"", STATEMENTS], 4, "story cannot be combined with a scenario"),
        (&["cap?ev=xA@1", STATEMENTS], 4, "ev"),
        (&["hol", STATEMENTS], 4, "quorums"),
        (&[LINK, STATEMENTS, "colour = red"], 10, "unknown option"),
        (&["hol", "bar"], 5, "unknown option"),
        (&["hol", "caption: Two streams"], 5, "unknown option"),
    ] {
        let error = error(lines);
        assert!(error.line == line && error.message.contains(part), "{lines:?}: {error:?}");
        assert!(!error.is_false_claim, "{error:?}");
    }
}

#[test]
fn a_false_expectation_fails_the_build() {
    html(&[LINK, STATEMENTS, "expect = \"with w=2: linearizable: holds\""]);
    for claim in ["expect Bob reads 2", "expect = \"with w=2: linearizable: violated\""] {
        let error = error(&[LINK, "bare", STATEMENTS, claim]);
        assert_eq!((error.line, error.is_false_claim), (11, true), "{error:?}");
    }
}

#[test]
fn a_variant_keeps_the_compiled_times() {
    // Compiled at 100 ms, the read would wait for the update, and would not be stale.
    let claim = "expect = \"with lat=100ms: linearizable: violated\"";
    html(&[LINK, "Alice writes 1 at A", "Bob reads at B", "expect Bob reads 1", claim]);
}

#[test]
fn message_numbers_give_a_warning_only_if_a_reader_can_change_the_run() {
    let lossy = "lose the next update from A to B\nAlice writes 1 at A";
    for options in ["", "bare\nparams = lat", "bare\nactions = heal", "bare\ncontrols"] {
        let (_, note) = noted(&chapter(&[LINK, lossy, options]));
        assert!(note.starts_with("5: ") && note.contains("numbers"), "{note}");
    }
    let (_, note) = noted(&format!("[Slow](fig:?lat=21ms)\n{}", chapter(&[LINK, lossy, "bare"])));
    assert!(note.starts_with("1: ") && note.contains("numbers"), "{note}");
    html(&[LINK, lossy, "bare"]);
    html(&[LINK, lossy, "params = none"]);
}

#[test]
fn a_character_that_could_be_misread_only_warns_in_a_strict_book() {
    let hidden = "Al writes 1 to cart\nBo reads cart\u{200b}";
    for (lines, start, character) in [
        ([LINK, hidden, "expect Bo reads 1"], "6: ", "U+200B"),
        ([LINK, hidden, "expect Bo reads nothing"], "6: ", "U+200B"),
        (["cap?names=A:db#1&n=3", "db#1 crashes # why", "＃ 注释"], "4: ", "#"),
        (["cap?names=A:db#1&n=3", "E crashes", ""], "4: ", "#"),
    ] {
        let (_, note) = noted(&chapter(&lines));
        assert!(note.starts_with(start) && note.contains(character), "{note}");
    }
}

#[test]
fn a_line_that_looks_blank_does_not_turn_a_link_into_a_scenario() {
    assert!(html(&["cap?len=1s", "\u{200b}"]) == html(&["cap?len=1s"]));
}

#[test]
fn the_option_names_adds_to_the_names_of_the_scenario() {
    let html = html(&[LINK, STATEMENTS, "names = \"A:Oslo,c2:Robert\""]);
    assert!(html.contains(" names=\"c1:Alice,A:Oslo,c2:Robert\""));
}

#[test]
fn steps_may_follow_the_statements() {
    let steps = "<ol slot=\"steps\">\n<li data-t=\"0.2s\">\nCarol reads\n</li>\n</ol>";
    let html = html(&[LINK, STATEMENTS, steps]);
    assert!(html.contains("Carol reads") && !html.contains("c3:Carol"));
}
