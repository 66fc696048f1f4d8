//! The page `try/`, where an adversary searches for a run that breaks the reader's own protocol.

use crate::reader::Reader;
use challenge_format::{Challenge, StartingPoint};
use script_adversary::ScriptLink;
use suite::browser::{BrowserConfig, Screen, Theme, key};
use suite::site;

const SEARCH: &str = "Find a run that breaks it";
const EDITOR: &str = "document.getElementById('editor').shadowRoot";

fn challenge(id: &str) -> &'static Challenge {
    content::challenges::built_in(id).expect(id)
}

fn link(challenge: &Challenge, script: &str, run: &str) -> String {
    let (challenge, script, run) = (challenge.clone(), script.to_owned(), run.to_owned());
    ScriptLink { challenge, script, run, stall: None }.to_string()
}

fn open(screen: Screen, fragment: &str) -> Reader {
    let reader = Reader::blank(&BrowserConfig::new(screen, Theme::Light));
    reader.open(&format!("{}try/{fragment}", site::url()));
    reader.wait_for("the editor", &format!("return {EDITOR}?.querySelector('.cm-line')"));
    reader
}

fn wait_for_editor_text(reader: &Reader, css: &str, expected: &str) {
    let text = format!("{EDITOR}?.querySelector('{css}')?.textContent");
    reader.wait_for(expected, &format!("return {text}?.includes({expected:?})"));
}

fn choose_starter_script(reader: &Reader, title: &str) {
    let script = "const menu = document.getElementById('starts'); \
                  [...menu.options].find((it) => it.text === arguments[0]).selected = true; \
                  menu.dispatchEvent(new Event('change'))";
    reader.run(script, &[title.into()]);
}

/// Types a letter at the start of the script.
fn type_letter(reader: &Reader, letter: char) {
    reader.run(&format!("{EDITOR}.querySelector('.cm-content').focus()"), &[]);
    reader.press(letter);
}

fn first_line(reader: &Reader) -> String {
    let script = format!("return {EDITOR}?.querySelector('.cm-line')?.textContent");
    reader.wait_for("the first line", &script).as_str().expect("a text").to_owned()
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_counterexample_highlights_a_line_and_its_link_replays_it() {
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        let reader = open(screen, "");
        reader.press_named(SEARCH);
        reader.wait_for_text("#headline", "The adversary wins in 5 steps");
        reader.wait_for_text("#proof", "proof of CAP");
        reader.wait_for_text("#picture", "line 13");
        wait_for_editor_text(&reader, ".blamed", "reply(request, this.x)");
        assert_eq!(reader.accessibility_violations(), [""; 0]);
        let ending = reader.text("#sentence");
        reader.press_named("Back");
        reader.wait_for_text("#position", "Step 4 of 5");
        reader.reload();
        reader.wait_for_text("#headline", "replayed and checked");
        assert_eq!(reader.text("#sentence"), ending);
        reader.wait_for_text("#goals", "Answers every request: not searched");
        let top = "return document.getElementById('picture').getBoundingClientRect().top";
        reader.wait_for("the picture on the screen", &format!("{top} < innerHeight / 2"));
        assert_eq!(reader.console_errors(), [""; 0]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_search_can_be_stopped_and_a_draft_survives_a_reload() {
    let reader = open(Screen::DESKTOP, "#register");
    choose_starter_script(&reader, "A solution");
    let start_and_stop = "const button = document.getElementById('search'); button.click(); \
                          const label = button.textContent; button.click(); return label";
    assert_eq!(reader.run(start_and_stop, &[]), "Stop the search");
    reader.wait_for_text("#headline", "This is not a win");
    reader.reload();
    wait_for_editor_text(&reader, ".cm-line", "ABD");
    reader.press_named("Use a clock");
    choose_starter_script(&reader, "A solution");
    reader.press_named(SEARCH);
    reader.wait_for_text("#headline", "You win");
    reader.press_named("Bounds of the search");
    reader.wait_for_text("#coverage", "Searched completely");
    reader.press_named("Search 4 times as long");
    reader.wait_for_text("#search", "Stop the search");

    let winning = first_line(&reader);
    type_letter(&reader, 'x');
    assert_ne!(first_line(&reader), winning);
    choose_starter_script(&reader, "Your winning script");
    assert_eq!(first_line(&reader), winning);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_second_tab_shows_the_same_draft() {
    let reader = open(Screen::DESKTOP, "#register");
    reader.run("window.second = open(location.href)", &[]);
    let second = format!("second.{}", EDITOR.replace(".shadowRoot", "?.shadowRoot"));
    let text = format!("{second}?.querySelector('.cm-line')?.textContent");
    reader.wait_for("the second tab", &format!("return {text}"));
    choose_starter_script(&reader, "A solution");
    reader.wait_for("the draft in the second tab", &format!("return {text}.includes('ABD')"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_search_never_replaces_a_known_counterexample_with_a_win() {
    // The search never writes 200, so it cannot find this mistake.
    let solution = challenge("register").solution.as_deref().expect("a solution");
    let trap = "if value == 200 { reply(request); return; } this.open = request;";
    let script = solution.replace("this.open = request;", trap);
    let run = "w0-1-200.r1-2.d2-0.d3-0.d4-0.d5-0";
    let reader = open(Screen::DESKTOP, &link(challenge("register"), &script, run));
    reader.wait_for_text("#headline", "replayed and checked");
    reader.press_named(SEARCH);
    reader.wait_for_text("#headline", "replayed and checked");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_script_from_a_link_stays_text_and_a_damaged_link_is_reported() {
    let script = r#"fn on_write(request, value) { broadcast("<img src=x>"); }"#;
    let link = link(challenge("cap"), script, "i0.w0-1-1");
    for link in [link.clone(), link.replace('=', "%3D").replace('&', "%26")] {
        let reader = open(Screen::DESKTOP, &link);
        reader.wait_for_text("#sentence", "<img src=x>");
        assert_eq!(reader.count(".attack img"), 0);
    }
    let reader = open(Screen::DESKTOP, &link[..40]);
    reader.wait_for_text("#headline", "damaged");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_reader_plays_the_adversary_and_continues_after_a_reload() {
    let script = r#"fn start() { #{ x: 0 } }
        fn on_write(request, value) { this.x = value; broadcast(value); reply(request); }
        fn on_message(from, value) { this.x = value; print("<b>stored</b>"); }
        fn on_read(request) { reply(request, this.x); }"#;
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        let reader = open(screen, &link(challenge("register"), script, ""));
        reader.wait_for_text("#saved", "from a link");
        reader.press_named("Play the adversary");
        reader.wait_for_text("#moves", "Write x = 1 at A");
        // The focus has moved from the hidden button to the first move.
        reader.press(key::ENTER);
        reader.wait_for("two handles", "return document.querySelectorAll('#handles *').length > 1");
        assert_eq!(reader.accessibility_violations(), [""; 0]);
        reader.click("#handles [data-step='d1-0']");
        reader.wait_for_text("#prints", "<b>stored</b>");
        assert_eq!(reader.run("return document.activeElement.localName", &[]), "button");
        reader.reload();
        reader.wait_for_text("#position", "Step 2 of 2");
        reader.press_named("Read x at C");
        reader.wait_for_text("#headline", "You have played a run that breaks the protocol");
        reader.press_named("Undo the step");
        reader.wait_for_text("#position", "Step 2 of 2");
        reader.press_named("Back");
        reader.press_named("Play the adversary from this step");
        reader.wait_for_text("#position", "Step 1 of 1");
        assert_eq!(reader.console_errors(), [""; 0]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_replaced_draft_can_be_restored_after_a_reload() {
    let reader = open(Screen::DESKTOP, "#register");
    let mut drafts = Vec::new();
    for (letter, next) in [('x', "One leader"), ('y', "A solution")] {
        type_letter(&reader, letter);
        drafts.push(first_line(&reader));
        choose_starter_script(&reader, next);
    }
    reader.press_named("Beat FLP");
    reader.reload();
    reader.wait_for_text("#headline", "The adversary is ready");
    reader.press_named("Survive a crash");
    reader.press_named("Restore the previous draft");
    assert_eq!(first_line(&reader), drafts[1]);
    reader.press_named("Restore the previous draft");
    assert_eq!(first_line(&reader), drafts[0]);
    let stored = reader.run("return localStorage['bivalent-script-register']", &[]);
    assert!(stored.as_str().is_some_and(|script| script.starts_with(&drafts[0])), "{stored}");

    // An edit of a link's script replaces the draft too.
    reader.run("location.hash = arguments[0]", &[link(challenge("register"), "// a", "").into()]);
    reader.wait_for_text("#saved", "from a link");
    type_letter(&reader, 'z');
    reader.reload();
    assert_eq!(first_line(&reader), "z// a");
    reader.press_named("Restore the previous draft");
    assert_eq!(first_line(&reader), drafts[0]);

    reader.run("document.getElementById('starts').focus()", &[]);
    reader.press(key::DOWN);
    assert_eq!(first_line(&reader), drafts[0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_draft_is_not_overwritten_if_the_storage_has_no_room_for_its_copy() {
    let reader = open(Screen::DESKTOP, "#register");
    type_letter(&reader, 'x');
    let draft = first_line(&reader);
    let refuse_new_keys = "const set = Storage.prototype.setItem; \
                           Storage.prototype.setItem = function (key, value) { \
                             if (this.getItem(key) == null) throw new Error('full'); \
                             set.call(this, key, value) }";
    reader.run(refuse_new_keys, &[]);
    choose_starter_script(&reader, "A solution");
    reader.wait_for_text("#saved", "full or blocked");
    reader.reload();
    assert_eq!(first_line(&reader), draft);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn after_a_win_the_sliders_change_the_costs_and_move_nothing() {
    let reader = open(Screen::DESKTOP, "#rounds");
    choose_starter_script(&reader, "A solution");
    reader.press_named(SEARCH);
    reader.wait_for_text("#cost-table", "100 %");
    assert_eq!(reader.count("#cost-table th[scope=col]"), 2);
    let height = "return document.getElementById('answer').offsetHeight";
    let (height_before, table_before) = (reader.run(height, &[]), reader.text("#cost-table"));
    reader.run("document.getElementById('loss').focus()", &[]);
    reader.press(key::END);
    reader.wait_for_text("#loss-value", "50 %");
    reader.wait_for_text("#caveats", "no random loss");
    assert_ne!(reader.text("#cost-table"), table_before);
    assert_eq!(reader.run(height, &[]), height_before);
    assert_eq!(reader.accessibility_violations(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_stalled_run_is_unknown_and_its_link_keeps_the_repeating_part() {
    let script = r#"fn start() { #{ tries: 0 } }
        fn on_write(request, value) { set_timer("retry", 100); }
        fn on_read(request) { set_timer("retry", 100); }
        fn on_timer(name) { this.tries += 1; set_timer("retry", 100); }"#;
    let reader = open(Screen::DESKTOP, &link(challenge("cap"), script, ""));
    reader.wait_for_text("#saved", "from a link");
    reader.press_named(SEARCH);
    let check = || {
        reader.wait_for_text("#headline[data-tone=waiting]", "a run stalls");
        reader.press_named("All steps");
        reader.wait_for_text("#steps .repeats", "The repeating part starts here");
    };
    check();
    reader.reload();
    check();
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_teachers_challenge_has_its_own_tab_and_draft() {
    let script = challenge("register").starts[0].script.clone();
    // It has the id of a built-in challenge, whose draft it must not touch.
    let homework = Challenge {
        title: "<i>Homework</i>".to_owned(),
        rules: vec!["<img src=x>".to_owned()],
        hints: Vec::new(),
        solution: None,
        starts: vec![StartingPoint {
            id: "first".to_owned(),
            title: "First".to_owned(),
            script: script.clone(),
        }],
        nodes: 5,
        is_built_in: false,
        ..challenge("register").clone()
    };
    let teachers_link = link(&homework, &script, "");
    let reader = open(Screen::NARROW, &teachers_link);
    let wait_for_tab = || reader.wait_for_text("[role=tab][aria-selected=true]", &homework.title);
    wait_for_tab();
    reader.wait_for_text("#rules-first", "<img src=x>");
    assert!(!reader.is_shown("#rules"), "the page shows the rules once");
    assert!(!reader.is_shown("#hint"));
    assert_eq!(reader.run("return document.documentElement.scrollWidth <= innerWidth", &[]), true);
    type_letter(&reader, ' ');
    let draft = first_line(&reader);
    assert!(draft.starts_with(' '), "{draft}");
    assert!(reader.run("return localStorage.getItem('bivalent-script-register')", &[]).is_null());
    reader.press_named(SEARCH);
    reader.wait_for_text("#states", "E");
    reader.reload();
    wait_for_tab();
    reader.wait_for_text("#headline", "replayed and checked");
    reader.press_named("Beat CAP");
    reader.run("location.hash = arguments[0]", &[teachers_link.into()]);
    wait_for_tab();
    assert_eq!(draft, first_line(&reader));
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_disagreement_highlights_its_turning_point_instead_of_the_decision() {
    let consensus = challenge("consensus");
    let run = "p0-1.p1-0.p2-1.d2-0.d4-0.d5-0.d3-0.d7-0.d8-0";
    let reader = open(Screen::DESKTOP, &link(consensus, &consensus.starts[2].script, run));
    reader.wait_for_text("#sentence", "The turning point is step 8");
    reader.wait_for_text("#picture", "turning point");
    let lines = format!("[...{EDITOR}.querySelectorAll('.blamed')]");
    let blamed = reader.run(&format!("return {lines}.map((it) => it.textContent).join()"), &[]);
    let blamed = blamed.as_str().expect("a text");
    assert!(blamed.contains("send(from") && !blamed.contains("decide("), "{blamed}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_texts_of_a_challenge_keep_their_line_breaks() {
    let text = "// Tell the others.\n  broadcast(value);";
    let (goal, rules, hints) = (text.to_owned(), vec![text.to_owned()], vec![text.to_owned()]);
    let homework = Challenge { goal, rules, hints, is_built_in: false, ..challenge("cap").clone() };
    let reader = open(Screen::DESKTOP, &link(&homework, "fn start() {}", ""));
    reader.wait_for_text("#goal", "Tell the others");
    reader.press_named("Show a hint");
    for css in ["#goal", "#rules-first li", "#hints p"] {
        let script = "return document.querySelector(arguments[0]).innerText";
        assert_eq!(reader.run(script, &[css.into()]), text, "{css}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_edit_outdates_the_answer_and_the_tabs_show_drafts_and_wins() {
    let reader = open(Screen::DESKTOP, "#cap");
    let tab_is = |title: &str, state: &str| {
        reader.wait_for_text(&format!("#challenges [data-state=\"{state}\"]"), title);
    };
    tab_is("Beat CAP", "");
    type_letter(&reader, ')');
    tab_is("Beat CAP", "draft");
    reader.press_named(SEARCH);
    reader.wait_for("the error", "return document.querySelector('#headline[data-tone=violated]')");
    type_letter(&reader, ' ');
    reader.wait_for_text("#headline[data-tone=waiting]", "The script has changed");

    reader.press_named("Use a clock");
    choose_starter_script(&reader, "A solution");
    reader.press_named(SEARCH);
    reader.wait_for_text("#headline", "You win");
    type_letter(&reader, ' ');
    reader.wait_for_text("#headline[data-tone=waiting]", "The script has changed");
    reader.reload();
    tab_is("Use a clock", "won");
    tab_is("Beat CAP", "draft");
    reader.assert_no_errors("with marked tabs");
}
