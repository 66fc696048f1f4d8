//! The page `try/`, where an adversary searches for a run that breaks the reader's own protocol.

use crate::reader::Reader;
use adversary::ScriptLink;
use suite::browser::{BrowserConfig, Screen, Theme};
use suite::site;

const SEARCH: &str = "Find a run that breaks it";
const EDITOR: &str = "document.getElementById('editor').shadowRoot";

fn challenge(id: &str) -> &'static challenges::Challenge {
    lessons::challenges::built_in(id).expect(id)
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
        assert_eq!(reader.console_errors(), [""; 0]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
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
    reader.wait_for_text("#coverage", "Searched completely");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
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
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_search_never_replaces_a_known_counterexample_with_a_win() {
    // The search never writes 200, so it cannot find this mistake.
    let register = lessons::challenges::CHALLENGES.iter().find(|it| it.id == "register");
    let solution = register.and_then(|it| it.solution.as_deref()).expect("a solution");
    let trap = "if value == 200 { reply(request); return; } this.open = request;";
    let script = solution.replace("this.open = request;", trap);
    let run = "w0-1-200.r1-2.d2-0.d3-0.d4-0.d5-0".to_owned();
    let link = ScriptLink { challenge: challenge("register").clone(), script, run };
    let reader = open(Screen::DESKTOP, &link.to_string());
    reader.wait_for_text("#headline", "replayed and checked");
    reader.press_named(SEARCH);
    reader.wait_for_text("#headline", "replayed and checked");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_script_from_a_link_stays_text_and_a_damaged_link_is_reported() {
    let script = r#"fn on_write(request, value) { broadcast("<img src=x>"); }"#.to_owned();
    let link =
        ScriptLink { challenge: challenge("cap").clone(), script, run: "i0.w0-1-1".to_owned() };
    let reader = open(Screen::DESKTOP, &link.to_string());
    reader.wait_for_text("#sentence", "<img src=x>");
    assert_eq!(reader.count(".attack img"), 0);
    let reader = open(Screen::DESKTOP, &link.to_string()[..40]);
    reader.wait_for_text("#headline", "damaged");
}
