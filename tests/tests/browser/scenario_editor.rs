//! The page `write/`, where an author types a scenario and sees its picture.

use crate::reader::Reader;
use crate::share::CAPTURE_DOWNLOADS;
use serde_json::{Value, json};
use suite::browser::{BrowserConfig, Screen, Theme, key};
use suite::site;

const EDITOR: &str = "document.getElementById('editor').shadowRoot";

/// Returns a field of the record of the editor's stored formats.
fn recorded(field: &str) -> Value {
    let file = xtask::root().join("tests/compatibility/scenario-editor-0.6.0.json");
    let record = std::fs::read_to_string(file).expect("the record");
    serde_json::from_str::<Value>(&record).expect("JSON")[field].take()
}

fn recorded_text(field: &str) -> String {
    recorded(field).as_str().expect("a text").to_owned()
}

fn open(screen: Screen, theme: Theme, page: &str) -> Reader {
    let reader = Reader::blank(&BrowserConfig::new(screen, theme));
    reader.open(&format!("{}{page}", site::url()));
    wait_until_drawn(&reader);
    reader
}

fn wait_until_drawn(reader: &Reader) {
    reader.wait_for("the picture", "return !!document.querySelector('#picture[aria-busy=false]')");
}

fn wait_in_editor(reader: &Reader, css: &str, text: &str) {
    let found = format!("[...{EDITOR}?.querySelectorAll('{css}') ?? []]");
    let script = format!("return {found}.some((it) => it.textContent.includes({}))", json!(text));
    reader.wait_for(&format!("{text} in {css}"), &script);
}

/// Returns the window coordinates of the centre of the element that a script expression gives.
fn centre(reader: &Reader, element: &str) -> (f64, f64) {
    let script = format!(
        "const el = {element}; el?.scrollIntoView({{ block: 'nearest' }}); \
         const box = el?.getBoundingClientRect(); \
         return box && [box.x + box.width / 2, box.y + box.height / 2]"
    );
    serde_json::from_value(reader.wait_for(element, &script)).expect("a point")
}

/// Puts the cursor at the end of a line. A negative index counts from the last line.
fn click_line(reader: &Reader, index: i32) {
    let line = format!("[...{EDITOR}.querySelectorAll('.cm-line')].at({index})");
    reader.drag(&[centre(reader, &line)]);
    reader.press(key::END);
}

fn type_text(reader: &Reader, text: &str) {
    text.chars().for_each(|it| reader.press(if it == '\n' { key::ENTER } else { it }));
}

/// Returns the text of a field in the dialog "Share or embed".
fn shared(reader: &Reader, label: &str) -> String {
    reader.press_named("Share or embed");
    let field = format!("return document.querySelector('dialog [aria-label={label:?}]')?.value");
    let value = reader.wait_for(label, &field);
    reader.press(key::ESCAPE);
    reader.wait_for("the closed dialog", "return !document.querySelector('dialog')");
    value.as_str().expect("a text").to_owned()
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_released_link_and_draft_open_and_the_picture_follows_the_typing() {
    let reader = open(Screen::DESKTOP, Theme::Light, &recorded_text("link"));
    wait_in_editor(&reader, ".cm-line", "小明 reads at B");
    wait_in_editor(&reader, ".cm-line", "cap?v=1");
    // Only a compiled text marks its expectations, so the text still gives the link's run.
    wait_in_editor(&reader, ".met", "expect 小明 reads 1");
    let code = shared(&reader, "HTML element");
    let src = code.split("live-caption src=\"").nth(1).and_then(|it| it.split('"').next());
    let [embedded, released] = [src.expect(&code).replace("&amp;", "&"), recorded_text("run")]
        .map(|link| suite::runs::open(&link).link(false));
    assert!(src.is_some_and(|it| it.contains("&amp;scenario=")), "{src:?}");
    assert_eq!(embedded, released);
    reader.run("Object.assign(localStorage, arguments[0])", &[recorded("storage")]);

    let before = reader.picture_hash();
    click_line(&reader, -1);
    type_text(&reader, "Alice reads at A\nexpect Alice reads 1");
    wait_in_editor(&reader, ".unmet", "expect Alice reads 1");
    wait_in_editor(&reader, ".met", "expect 小明 reads 1");
    reader.wait_for_text("#feedback .problem", "Line 8:");
    type_text(&reader, "\n");
    wait_until_drawn(&reader);
    let valid = reader.picture_hash();
    assert_ne!(valid, before);

    type_text(&reader, "B crahses");
    reader.wait_for_text("#feedback button", "B crashes");
    wait_in_editor(&reader, ".blamed", "B crahses");
    assert_eq!(reader.picture_hash(), valid);
    reader.assert_no_errors("with an error");
    reader.click("#feedback button");
    reader.wait_for_picture_change(&valid);

    reader.reload();
    wait_in_editor(&reader, ".cm-line", "B crashes");
    assert_eq!(reader.count("#starts optgroup option"), 2, "both stored drafts remain");
    reader.press_named("Restore the previous draft");
    wait_in_editor(&reader, ".met", "expect Dora reads 7");
    wait_in_editor(&reader, ".cm-line", "cap?v=1&n=3");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_line_and_its_part_highlight_each_other_and_the_run_plays() {
    for (screen, theme) in [(Screen::DESKTOP, Theme::Light), (Screen::PHONE, Theme::Dark)] {
        let reader = open(screen, theme, &recorded_text("link"));
        // An edit replaces the link's run with that of the present compiler.
        click_line(&reader, -1);
        type_text(&reader, " ");
        wait_until_drawn(&reader);
        click_line(&reader, 4);
        wait_in_editor(&reader, ".active", "小明 reads at B");
        let band = centre(&reader, "document.querySelector('#bands div')");
        let scrolled = reader.number("return scrollY");
        click_line(&reader, 1);
        wait_in_editor(&reader, ".active", "Alice writes 1");
        reader.run("scrollTo(0, arguments[0])", &[json!(scrolled)]);
        reader.drag(&[band]);
        wait_in_editor(&reader, ".active", "小明 reads at B");
        reader.assert_no_errors("with a highlight");

        let is_at_end = "(({ value, max }) => value === max)(document.getElementById('time'))";
        reader.press_named("Step back one event");
        reader.wait_for("an earlier time", &format!("return !{is_at_end}"));
        reader.press_named("Play");
        reader.wait_for("the end", &format!("return {is_at_end}"));
        let sequence = reader.picture_hash();
        reader.press_named("Sketch");
        reader.wait_for_picture_change(&sequence);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_example_meets_its_expectations_and_words_are_completed() {
    let reader = open(Screen::DESKTOP, Theme::Light, "write/#scenario=damaged");
    reader.wait_for_text("#link-problem", "incomplete or damaged");
    for example in content::scenarios::all() {
        reader.run("location.hash = `example=${arguments[0]}`", &[json!(example.id)]);
        wait_in_editor(&reader, ".cm-line", example.title);
        wait_until_drawn(&reader);
        reader.wait_for_text("#feedback", " met.");
    }
    reader.run("location.hash = 'example=read-your-writes'", &[]);
    wait_in_editor(&reader, ".cm-line", "Read your writes");
    click_line(&reader, -1);
    type_text(&reader, "Al");
    wait_in_editor(&reader, "[role=option]", "Alice");
    type_text(&reader, "ice wr");
    wait_in_editor(&reader, "[role=option]", "writes");
    reader.assert_no_errors("with completions");
}

/// Opens the editor with a text as its draft.
pub(crate) fn open_text(text: &str) -> Reader {
    let reader = open(Screen::DESKTOP, Theme::Light, "write/");
    reader.run("localStorage.setItem('bivalent-scenario', arguments[0])", &[json!(text)]);
    reader.reload();
    wait_until_drawn(&reader);
    reader
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_scenario_of_paxos_is_completed_and_checked() {
    let reader = open_text("flp-triangle?protocol=paxos&n=3\nC crashes\n");
    let before = reader.picture_hash();
    click_line(&reader, -1);
    type_text(&reader, "A pro");
    wait_in_editor(&reader, "[role=option]", "proposes");
    type_text(&reader, "poses X\nexpect B decides X\nexpect C decides X\n");
    wait_in_editor(&reader, ".met", "expect B decides X");
    wait_in_editor(&reader, ".unmet", "expect C decides X");
    reader.wait_for_picture_change(&before);
    type_text(&reader, "hold pro");
    wait_in_editor(&reader, "[role=option]", "promises");
    reader.assert_no_errors("with Paxos");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn enter_completes_a_whole_statement_only_after_a_choice() {
    let reader = open_text("cap?n=3\nAlice writes 5 to orders at A\n");
    click_line(&reader, -1);
    let lines = format!("[...{EDITOR}.querySelectorAll('.cm-line')].map((it) => it.textContent)");
    for (typed, offered, keys, expected) in [
        ("Bob writes 6 to order", "orders", &[key::ENTER][..], &["Bob writes 6 to order", ""][..]),
        ("Bob reads ord", "orders", &[key::DOWN, key::ENTER], &["Bob reads orders"]),
        ("\nAlice reads ord", "orders", &[key::TAB], &["Alice reads orders"]),
        ("\nB cra", "crashes", &[key::ENTER], &["B crashes"]),
    ] {
        type_text(&reader, typed);
        wait_in_editor(&reader, ".cm-tooltip-autocomplete:not([class*=disabled]) li", offered);
        // The editor ignores the keys for a list that has only just appeared.
        reader.run_async("await new Promise((resolve) => setTimeout(resolve, 400))", &[]);
        keys.iter().for_each(|key| reader.press(*key));
        let last = reader.run(&format!("return {lines}.slice(-{})", expected.len()), &[]);
        assert_eq!(last, json!(expected), "{typed}");
    }
    reader.assert_no_errors("after the completions");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_warning_names_its_character_beside_a_result_or_an_error() {
    let reader = open_text("cap?n=3\nAlice writes 1 to cart\nBob reads cart\u{200b} at B\n");
    reader.wait_for_text("#feedback .warning", "Line 3: The invisible character U+200B");
    wait_in_editor(&reader, ".warned", "Bob reads cart");
    click_line(&reader, -1);
    type_text(&reader, "heal");
    reader.wait_for_text("#feedback .problem", "Line 4:");
    reader.wait_for_text("#feedback .warning", "U+200B");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_composed_and_a_decomposed_name_are_one_name() {
    let reader = open_text("cap?n=3\nAlice writes 1 to caf\u{e9}\nBob reads cafe\u{301} at B\n");
    reader.wait_for_text("#feedback .warning", "they differ in the character U+0301");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_link_to_the_page_of_a_long_run_has_a_short_query() {
    let reader = open_text(&format!("cap?n=5\n{}", "cut A and B C D E\nheal\n".repeat(20)));
    reader.press_named("Share or embed");
    let address = "return document.querySelector('dialog a[href*=\"/cap/?\"]')?.href";
    let address = reader.wait_for("the link to the page", address);
    let (page, data) = address.as_str().and_then(|it| it.split_once("#z=")).expect("a fragment");
    let query = page.split_once('?').expect("a query").1;
    assert!(query.len() < 300, "{query}");
    let (link, warnings) = params::Link::parse(&format!("cap?{query}#z={data}"));
    assert_eq!((link.ev.split(',').count(), warnings), (100, vec![]));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_list_of_examples_keeps_its_keys_in_a_browser_that_cannot_open_it() {
    let reader = open(Screen::DESKTOP, Theme::Light, "write/");
    let is_cancelled = "HTMLSelectElement.prototype.showPicker = arguments[0] ? () => {} : undefined; \
        const event = new KeyboardEvent('keydown', { key: 'ArrowDown', cancelable: true }); \
        return !document.getElementById('starts').dispatchEvent(event)";
    for has_method in [true, false] {
        assert_eq!(reader.run(is_cancelled, &[json!(has_method)]), json!(has_method));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_link_shows_its_own_run_until_an_edit_and_exports_keep_the_text_inert() {
    let reader = open(Screen::DESKTOP, Theme::Light, "write/");
    let text = "# --> --!> <b> ```\ncap?n=3\nAlice writes 1 at A\n";
    let open_link = "const zlib = new Blob([arguments[0]]).stream().pipeThrough(new CompressionStream('deflate')); \
        const data = btoa(String.fromCharCode(...new Uint8Array(await new Response(zlib).arrayBuffer()))); \
        location.hash = 'scenario=' + data.replaceAll('+', '-').replaceAll('/', '_')";
    let linked = json!({ "v": 2, "text": text, "run": recorded("run") });
    reader.run_async(open_link, &[linked.to_string().into()]);
    reader.wait_for_text("#feedback", "saved in the link");
    let saved = reader.picture_hash();
    click_line(&reader, -1);
    type_text(&reader, " ");
    reader.wait_for_picture_change(&saved);

    let element = shared(&reader, "HTML element");
    let (comment, _) = element.split_once("<style>").expect("the styles");
    assert!(comment.matches("--").count() == 2 && !element.contains("<b>"), "{comment}");
    assert_eq!(
        shared(&reader, "mdBook block"),
        format!("````bivalent\n{text}bare\nlive-caption\n````")
    );
    let link = shared(&reader, "Link");
    reader.run("localStorage.clear()", &[]);
    reader.open(&link);
    reader.wait_for_text("#saved", "from a link");
    wait_in_editor(&reader, ".cm-line", "--> --!> <b>");

    reader.run(CAPTURE_DOWNLOADS, &[]);
    reader.press_named("Share or embed");
    reader.wait_for_text("dialog", "Save as a file");
    reader.press_named("SVG");
    assert!(reader.wait_for_download("cap.svg").contains(">Alice<"));
    reader.press_named("PNG");
    assert!(reader.wait_for_download("cap.png").contains("IHDR"));
    reader.assert_no_errors("with the dialog open");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn back_returns_from_a_link_to_the_draft_and_an_error_outdates_the_caption() {
    let reader = open_text("cap?n=3\nDora writes 7 at A\n");
    reader.run("location.hash = 'example=read-your-writes'", &[]);
    wait_in_editor(&reader, ".cm-line", "Read your writes");
    reader.run("history.back()", &[]);
    wait_in_editor(&reader, ".cm-line", "Dora writes 7");
    wait_until_drawn(&reader);
    click_line(&reader, -1);
    type_text(&reader, "B crahses");
    reader.wait_for_text("#caption", "The picture shows an earlier text");
    reader.click("#feedback button");
    reader.wait_for("a current caption", "return !caption.textContent.includes('earlier text')");

    // The caption of the embed code outlives its dialog and a reload.
    reader.press_named("Share or embed");
    reader.wait_for_text("dialog", "Embed in a page");
    reader.type_into("dialog .choose input[type=text]", "My caption");
    reader.press(key::ESCAPE);
    reader.wait_for("the closed dialog", "return !document.querySelector('dialog')");
    reader.reload();
    wait_until_drawn(&reader);
    assert!(shared(&reader, "mdBook block").contains("My caption"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_results_of_an_earlier_text_are_withdrawn_while_the_next_one_is_compiled() {
    let reader = open(Screen::DESKTOP, Theme::Light, "write/");
    reader.wait_for_text("#feedback", " met.");
    // The requests to the compiler wait, as they do while its module loads.
    let choose_slowly = "const { postMessage } = Worker.prototype, held = []; \
        Worker.prototype.postMessage = function (...args) { held.push([this, args]); }; \
        window.release = () => { \
          Worker.prototype.postMessage = postMessage; \
          for (const [worker, args] of held) worker.postMessage(...args); \
        }; \
        Object.assign(document.getElementById('starts'), { selectedIndex: 2 }) \
          .dispatchEvent(new Event('change'))";
    reader.run(choose_slowly, &[]);
    reader.wait_for_text("#caption", "still being compiled");
    assert_eq!((reader.text("#feedback").as_str(), reader.count("#picture.outdated")), ("", 1));
    reader.run("release()", &[]);
    reader.wait_for_text("#feedback", " met.");
    assert_eq!(reader.count("#picture.outdated"), 0);
}
