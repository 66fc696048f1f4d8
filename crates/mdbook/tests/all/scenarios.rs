//! Blocks that hold a scenario.

use crate::notes::noted;
use crate::sketches::{HTML, PAPER};
use mdbook_bivalent::{BOOK_SWITCHES, BlockError, HostPage, OutputTarget, expand, expand_in};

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
    let link = link_with_text(STATEMENTS);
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
        (&["hol", "caption: Two streams"], 5, "write caption = "),
    ] {
        let error = error(lines);
        assert!(error.line == line && error.message.contains(part), "{lines:?}: {error:?}");
    }
}

#[test]
fn a_false_expectation_fails_the_build() {
    html(&[LINK, STATEMENTS, "expect = \"with w=2: linearizable: holds\""]);
    for (claim, reason) in [
        ("expect Bob reads 2", "the expectation is false"),
        ("expect = \"with w=2: linearizable: violated\"", "expected violated, found holds"),
    ] {
        let error = error(&[LINK, "bare", STATEMENTS, claim]);
        assert!(error.line == 11 && error.message.contains(reason), "{error:?}");
    }
}

#[test]
fn without_perform_a_variant_keeps_the_compiled_times() {
    // Compiled at 100 ms, the read would wait for the update, and would not be stale.
    let claim = "expect = \"with lat=100ms: linearizable: violated\"";
    let statements = "Alice writes 1 at A\nBob reads at B\nexpect Bob reads 1";
    html(&[LINK, statements, "perform = false", claim]);
    assert!(error(&[LINK, statements, claim]).message.contains("expected violated, found holds"));
}

/// Returns the link of [`LINK`] with statements, as `bivalent scenario` prints it.
fn link_with_text(statements: &str) -> String {
    let text = format!("{LINK}\n{statements}");
    let link = scenario::compile(&text, catalogue::ENTRIES).expect("a scenario").link;
    scenario::with_text(&link, &text).expect("a short text")
}

#[test]
fn a_scenario_is_performed_by_default_if_a_reader_can_change_its_run() {
    for (words, options, is_performed) in [
        ("", "", true),
        ("", "bare\nparams = lat", true),
        ("", "bare\ncontrols", true),
        ("[Slow](fig:?lat=500ms)", "bare", true),
        ("[Slow](fig:?lat=500ms#lag)", "bare\nlabel = lag", true),
        ("", "bare", false),
        ("", "params = none", false),
        ("", "perform = false", false),
        ("[Bob](fig:n:c2)", "bare", false),
        ("[Slow](fig:?lat=500ms)\n```bivalent\ncap?len=1s\n```", "bare", false),
    ] {
        let text = format!("{words}\n{}", chapter(&[LINK, STATEMENTS, options]));
        assert_eq!(
            expand(&text, HTML).expect(&text).contains(";scenario="),
            is_performed,
            "{text}"
        );
    }
}

#[test]
fn a_block_with_perform_carries_its_text() {
    let pasted = link_with_text(STATEMENTS);
    let performed = html(&[LINK, "perform", "# Lag", STATEMENTS]);
    assert!(performed.contains(&format!(" src=\"{}\">", pasted.replace('&', "&amp;"))));
    assert!(performed == html(&[&pasted]) && performed == html(&[&pasted, "perform"]));
}

#[test]
fn a_variant_of_a_link_with_a_text_is_performed_in_both_runs() {
    let statements = "Alice writes 1 at A\nBob reads at B\nexpect Bob reads 1";
    let claims = "against = &seed=2\n\
                  expect = with lat=500ms: both: event: read node=c2 value=1\n\
                  expect = with lat=500ms&t=0.2s: both: metric reads: = 0\n\
                  expect = with lat=500ms&ev=ic1-1@0.1,ic2-0@0.2: linearizable: violated";
    html(&[LINK, statements, "perform", claims]);
    html(&[&link_with_text(statements), claims]);
    let unmet = error(&[LINK, statements, "perform = false", claims]).message;
    assert!(unmet.contains("event: expected \"read node=c2 value=1\""), "{unmet}");
    for (setting, part) in [("lat=slow", "lat"), ("colour=red", "colour")] {
        let claim = format!("expect = with {setting}: linearizable: holds");
        assert!(error(&[LINK, statements, "perform", &claim]).message.contains(part));
    }
}

#[test]
fn a_scenario_of_consensus_is_performed_too() {
    let link = "flp-triangle?protocol=paxos&n=3";
    let statements = "C crashes\nstart the picture\nA proposes X\nexpect B decides X";
    let claim = "expect = with lat=200ms: event: decide node=B value=1";
    assert!(html(&[link, statements, "perform", claim]).contains(";scenario="));
    let unmet = error(&[link, statements, "expect no decision"]).message;
    assert!(unmet.contains("the expectation is false"), "{unmet}");
}

#[test]
fn a_linked_phrase_is_checked_against_the_performed_run() {
    let block = |option| chapter(&[LINK, "Alice writes 1 at A\nBob reads at B", "bare", option]);
    let build = |option| expand(&format!("[Slow](fig:?lat=500ms)\n{}", block(option)), HTML);
    assert!(build("perform").is_ok_and(|html| html.contains("data-set=\"lat=500ms\"")));
    let lossy = chapter(&[LINK, "lose the next update from A to B\nAlice writes 1 at A\nperform"]);
    expand(&format!("[Slow](fig:?lat=500ms)\n{lossy}"), HTML).expect("no warning about numbers");
}

#[test]
fn perform_needs_a_usable_text() {
    let pasted = link_with_text(STATEMENTS);
    let other_diagram = format!("hol?{}", pasted.rsplit('&').next().expect("a text"));
    for (lines, line, part) in [
        (&[LINK, STATEMENTS, "perform = yes"][..], 10, "expected true, false or no value"),
        (&[&pasted[..pasted.len() - 9]], 4, "damaged"),
        (&[&other_diagram], 4, "damaged"),
    ] {
        let error = error(lines);
        assert!(error.line == line && error.message.contains(part), "{lines:?}: {error:?}");
    }
}

#[test]
fn a_statement_may_start_with_the_name_of_a_later_option() {
    for name in ["perform", "live-caption", "no-chart", "goal", "legend"] {
        let client = html(&[LINK, &format!("{name} writes 1 at A")]);
        let server = html(&[&format!("{LINK}&names=A:{name}"), &format!("{name} crashes")]);
        assert!(client.contains(&format!("c1:{name}")) && server.contains("ev=xA@"), "{name}");
    }
}

#[test]
fn a_switch_of_the_book_applies_to_each_block_that_it_affects_and_that_does_not_set_it() {
    let book = OutputTarget { switches: &BOOK_SWITCHES, ..HTML };
    let off = "perform = false\nlive-caption = false\nno-chart = false";
    for (lines, own) in [
        ([LINK, STATEMENTS, ""], "perform\nlive-caption\nno-chart"),
        ([LINK, STATEMENTS, off], ""),
        ([LINK, STATEMENTS, "bare"], "perform"),
        (["cap?len=1s", "bare", ""], ""),
        (["cap?len=1s", "bare", "caption = Five"], "live-caption"),
    ] {
        let inherited = expand(&chapter(&lines), book).expect("a figure");
        assert!(inherited == html(&[&lines.join("\n"), own]), "{lines:?}");
    }
    let both = html(&["cap?len=1s", "live-caption", "no-chart"]);
    assert!(both.contains(" live-caption=\"\" no-chart=\"\">"));
}

#[test]
fn without_perform_message_numbers_are_a_mistake_if_a_reader_can_change_the_run() {
    let lossy = "lose the next update from A to B\nAlice writes 1 at A\nperform = false";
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
fn a_character_that_could_be_misread_is_a_likely_mistake() {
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

#[test]
fn an_expectation_that_only_the_hidden_write_meets_gives_a_warning() {
    let (link, write) = ("cap?n=3&r=2&w=3&stored=on", "C crashes\nAlice writes 2 at A");
    let (_, note) = noted(&chapter(&[link, write, "expect event: written node=Alice"]));
    assert!(note.starts_with("7: Only the hidden write"), "{note}");

    let warnings = std::cell::RefCell::default();
    let book = OutputTarget { warnings: Some(&warnings), ..HTML };
    let claims = "expect = event: written node=c1\nexpect = with w=2: event: written node=c1";
    expand(&chapter(&[link, write, "perform", claims]), book).expect("a figure");
    let [warning] = <[_; 1]>::try_from(warnings.take()).expect("one warning");
    assert!(warning.line == 8 && warning.message.contains("hidden write"), "{warning:?}");
}

#[test]
fn an_edited_link_and_a_second_run_are_performed_unless_perform_is_off() {
    let text = format!("{LINK}\nAlice writes 1 at A\nBob reads at B\nexpect Bob reads 1");
    let plain = scenario::compile(&text, catalogue::ENTRIES).expect("a scenario").link;
    let link = scenario::permalink(&plain, &text, catalogue::ENTRIES).expect("a short text");
    let claim = "expect = both: event: read node=c2 value=1";
    for lines in
        [[&*format!("{link}&lat=500ms"), "against = &seed=2"], [&link, "against = &lat=500ms"]]
    {
        html(&[lines[0], lines[1], claim]);
        let unmet = error(&[lines[0], lines[1], "perform = false", claim]).message;
        assert!(unmet.contains("event: expected"), "{unmet}");
    }
}
