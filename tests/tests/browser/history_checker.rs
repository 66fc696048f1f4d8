//! The page that checks a user's own history.

use crate::reader::Reader;
use crate::share::CAPTURE_DOWNLOADS;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme};
use suite::site;

/// A Jepsen history in which a register returns an old value.
const STALE: &str = include_str!("../../histories/register-stale.edn");

/// Linearizable only if the initial value is 0.
const READS_ZERO: &str = "0 :invoke :read nil\n0 :ok :read 0\n0 :invoke :write 1\n0 :ok :write 1\n";

/// A set that is eventually consistent, but not linearizable.
const STALE_SET: &str = "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read []\n\
                         1 :invoke :read nil\n1 :ok :read [1]\n";

/// Write skew, which snapshot isolation allows.
const SKEW: &str = "{:process 0, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
{:process 0, :type :ok, :f :txn, :value [[:r :y []] [:append :x 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]]}";

/// A read that returns the latest write.
const FRESH: &str = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1\n";

const VALID: &str = "There is an order of all operations";

impl Reader {
    /// Opens the checker at `fragment`, without waiting for a result.
    fn open_checker_at(screen: Screen, theme: Theme, fragment: &str) -> Self {
        let reader = Self::blank(&BrowserConfig::new(screen, theme));
        reader.open(&format!("{}check/{fragment}", site::url()));
        reader
    }

    /// Opens the checker, and waits for the result of its first example.
    fn open_checker() -> Self {
        let reader = Self::open_checker_at(Screen::DESKTOP, Theme::Light, "");
        reader.wait_for_text("#headline", "Not linearizable");
        reader
    }

    /// Types a history into the text field, and checks it.
    pub(crate) fn check_history(&self, history: &str) {
        let script = "const field = document.getElementById('text'); \
                      field.value = arguments[0]; field.dispatchEvent(new Event('input'))";
        self.run(script, &[json!(history)]);
        self.press_named("Check the history");
    }

    /// Drops a file whose contents the script `content` computes.
    fn drop_computed_file(&self, name: &str, content: &str) {
        let script = format!(
            "const data = new DataTransfer(); data.items.add(new File([{content}], arguments[0])); \
             for (const type of ['dragover', 'drop']) document.body.dispatchEvent(\
               new DragEvent(type, {{ dataTransfer: data, bubbles: true, cancelable: true }}))"
        );
        self.run(&script, &[json!(name)]);
    }

    fn drop_file(&self, name: &str, text: &str) {
        self.drop_computed_file(name, &json!(text).to_string());
    }

    fn select_option(&self, id: &str, value: &str) {
        let script = "const el = document.getElementById(arguments[0]); \
                      el.value = arguments[1]; el.dispatchEvent(new Event('change'))";
        self.run(script, &[json!(id), json!(value)]);
    }

    fn value_of(&self, id: &str) -> String {
        let value = self.run("return document.getElementById(arguments[0]).value", &[json!(id)]);
        value.as_str().expect("a value").to_owned()
    }

    fn paste(&self, text: &str) {
        let script = "const clipboardData = new DataTransfer(); clipboardData.setData('text/plain', arguments[0]); \
            document.getElementById('text').dispatchEvent(\
              Object.assign(new Event('paste', { bubbles: true, cancelable: true }), { clipboardData }))";
        self.run(script, &[json!(text)]);
    }

    /// Waits until the history from `source` has a verdict, such as `holds`.
    fn wait_for_verdict_on(&self, source: &str, tone: &str) {
        self.wait_for_text("#source", source);
        self.wait_for(tone, &format!("return headline.dataset.tone === {tone:?}"));
    }

    /// Returns the fragment of the link to the history, without its `#`.
    fn copy_history_link(&self) -> String {
        let mock_clipboard = "Object.defineProperty(navigator, 'clipboard', \
            { configurable: true, value: { writeText: async text => void (window.copied = text) } })";
        self.run(mock_clipboard, &[]);
        self.press_named("Copy a link");
        self.wait_for_text("#status", "Link copied");
        self.run("return copied.split('#')[1]", &[]).as_str().expect("a link").to_owned()
    }

    /// Waits until the position slider describes its window with `expected`.
    fn wait_for_window(&self, expected: &str) {
        let script = format!(
            "return document.getElementById('position').ariaValueText?.includes({expected:?})"
        );
        self.wait_for(expected, &script);
    }
}

/// Log lines in which process 0 writes each value in turn.
fn writes(values: std::ops::Range<u32>) -> String {
    values.map(|value| format!("0 :invoke :write {value}\n0 :ok :write {value}\n")).collect()
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_violation_is_explained_and_drawn_in_the_colours_of_the_theme() {
    for (screen, theme) in [(Screen::DESKTOP, Theme::Light), (Screen::PHONE, Theme::Dark)] {
        let reader = Reader::open_checker_at(screen, theme, "");
        reader.wait_for_text("#headline", "Not linearizable");
        reader.check_history(STALE);
        reader.wait_for_text("#source", "the text below");
        reader.wait_for_text("#caption", "had returned");
        reader.wait_for_text("#timeline", "read 4");
        let red_bars = "const probe = document.body.appendChild(document.createElement('i')); \
            probe.style.color = 'var(--red)'; const red = getComputedStyle(probe).color; probe.remove(); \
            return [...document.querySelectorAll('#timeline rect')].filter(el => getComputedStyle(el).stroke === red).length";
        let red_bars = reader.run(red_bars, &[]).as_u64();
        assert_eq!(red_bars, Some(reader.count(".counterexample tbody tr") as u64));
        assert!(red_bars > Some(1), "{red_bars:?} operations in red");
        reader.assert_no_errors("with a counterexample");
        reader.press_named("Table");
        reader.wait_for_text("#table", "read 4");
        reader.assert_no_errors("with the table");
        assert_eq!(reader.console_errors(), [""; 0]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_example_selects_its_model_and_a_dropped_file_resets_only_that() {
    let reader = Reader::open_checker();
    for (file, model, css, expected) in [
        ("register-raft.edn", "register", "#headline", VALID),
        ("mutex-expired-lease.csv", "mutex", "#headline", "Not linearizable"),
        ("list-append-write-skew.edn", "list-append", ".parts", "snapshot-isolation: holds"),
    ] {
        reader.select_option("example", file);
        reader.wait_for_text(css, expected);
        assert_eq!(reader.value_of("model"), model, "{file}");
    }
    reader.wait_for_text("#cycle", "read");
    reader.select_option("isolation", "snapshot-isolation");
    reader.wait_for("a tick", "return document.querySelector('#headline[data-tone=holds]')");
    reader.drop_file("skew.edn", SKEW);
    reader.wait_for_verdict_on("skew.edn", "holds");
    assert_eq!(reader.value_of("model"), "auto");
    assert_eq!(reader.value_of("isolation"), "snapshot-isolation");
    for (file, tone) in
        [("register-stale-read.edn", "violated"), ("list-append-write-skew.edn", "holds")]
    {
        reader.select_option("example", file);
        reader.wait_for_verdict_on(file, tone);
        assert_eq!(reader.value_of("isolation"), "snapshot-isolation");
    }
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_file_dropped_on_a_diagram_is_checked_and_a_malformed_file_names_its_line() {
    let reader = Reader::on_desktop("cap/?t=1");
    reader.drop_file("stale.edn", STALE);
    reader.wait_for_text("#source", "stale.edn");
    reader.wait_for_text("#headline", "Not linearizable");
    let broken = STALE.replacen(":type :ok", ":type :perhaps", 1);
    reader.drop_file("broken.edn", &broken);
    reader.wait_for_text("#placeholder", "Error: line ");
    assert_eq!(reader.value_of("text"), broken);
    assert_eq!(reader.count("#findings *, #timeline *"), 0);

    reader.drop_computed_file("huge.edn", "new Uint8Array(201e6)");
    reader.wait_for_text("#placeholder", "The file huge.edn has 201.0 MB");

    let lock = "0 :invoke :acquire nil\r\n0 :ok :acquire nil";
    let utf16 = format!("new Uint16Array([0xfeff, ...[...{lock:?}].map(c => c.charCodeAt(0))])");
    reader.drop_computed_file("windows.log", &utf16);
    reader.wait_for_text("#headline", VALID);
    reader.select_option("model", "register");
    reader.wait_for_text("#placeholder", "this model supports read, write");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn only_the_result_of_the_latest_request_is_shown() {
    let reader = Reader::open_checker();
    reader.run(
        "const read = Blob.prototype.arrayBuffer; \
         Blob.prototype.arrayBuffer = async function () { \
           if (this.name === 'slow.log') await new Promise(done => (window.release = done)); \
           return (window.reading = read.call(this)); }",
        &[],
    );
    reader.drop_file("slow.log", &writes(1..2));
    reader.drop_file("other.log", &writes(1..3));
    reader.wait_for_window("of 4");
    reader.run_async("release(); await null; await reading", &[]);
    reader.wait_for_frames();
    assert!(!reader.is_shown("#working"), "the earlier file is being checked");
    reader.wait_for_text("#source", "other.log");
    reader.wait_for_window("of 4");

    reader.type_into("#text", "3");
    reader.wait_for_text("#headline", "Check the history again");
    assert_eq!(reader.count("main.outdated"), 1);
    reader.check_history(&writes(1..4));
    reader.wait_for_window("of 6");
    assert_eq!(reader.count("main.outdated"), 0);

    let keys = (0..70_000).map(|key| format!("0,invoke,write,k{key},1\n0,ok,write,k{key},1\n"));
    reader
        .drop_file("keys.csv", &format!("process,type,f,key,value\n{}", keys.collect::<String>()));
    reader.wait_for_text(".parts", "and 69,950 more keys");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_reader_moves_through_100_000_operations_and_jumps_to_the_violation() {
    let reader = Reader::open_checker();
    let nemesis = |f: &str| format!(":nemesis :info :{f}-partition nil\n").repeat(2);
    let stale = "1 :invoke :read nil\n1 :ok :read 69998\n".to_owned();
    let (before, after) = (writes(1..70_000), writes(70_000..100_000));
    let history = [before, nemesis("start"), stale, nemesis("stop"), after].concat();
    reader.paste(&history);
    reader.wait_for_text("#timeline", "read 69998");
    assert_eq!(reader.count("#text[placeholder^='pasted text: 4.2 MB']:placeholder-shown"), 1);

    reader.press_named("Whole history");
    reader.press_named("Zoom to fit");
    reader.wait_for_window("Events 1 to 200,000 of 200,000");
    reader.wait_for("merged bars", "return !timeline.textContent.includes('69998')");
    assert!(reader.count("#timeline svg *") < 100);
    reader.press_named("Zoom in");
    reader.wait_for_window("Events 50,001 to 150,000");
    reader.run("timeline.focus()", &[]);
    reader.press('-');
    reader.wait_for_window("Events 1 to 200,000");

    reader.press_named("Jump to the violation");
    reader.wait_for_text("#timeline", "69998");
    reader.wait_for_text("#timeline", "Faults");
    let position = reader.value_of("position");
    reader.drag(&[(300.0, 400.0), (400.0, 400.0), (600.0, 400.0)]);
    let moved = format!("return Number(position.value) < {position} - 3");
    reader.wait_for("an earlier window", &moved);
    reader.press_named("Table");
    reader.press_named("Jump to the violation");
    reader.wait_for_text("#table", "partition");

    reader.press_named("Counterexample");
    reader.run(CAPTURE_DOWNLOADS, &[]);
    reader.press_named("Save as SVG");
    assert!(reader.wait_for_download("history.svg").contains("read 69998"));
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_long_search_is_cancelled_or_ends_at_its_time_limit() {
    let reader = Reader::open_checker();
    // Sixteen concurrent enqueues are dequeued in the order that the search tries last.
    let enqueues = |kind: &str| {
        let enqueue = |process| format!("{process} :{kind} :enqueue {}\n", process + 1);
        (0..16).map(enqueue).collect::<String>()
    };
    let dequeue = |value| format!("0 :invoke :dequeue nil\n0 :ok :dequeue {value}\n");
    let dequeues: String = (1..=16).rev().map(dequeue).collect();
    // Only a queue that gets some value twice needs the search.
    let repeat = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n";
    reader.check_history(&format!("{}{}{dequeues}{repeat}", enqueues("invoke"), enqueues("ok")));
    reader.wait_for_text("#headline", "The search is at step");
    reader.press_named("Cancel the check");
    reader.wait_for_text("#headline", "The check was cancelled");

    reader.press_named("Check the history");
    reader.wait_for_text("#headline", "The search is at step");
    let advance_clock =
        "const now = performance.now.bind(performance); performance.now = () => now() + 61_000";
    reader.run(advance_clock, &[]);
    reader.wait_for_text("#headline", "The search timed out after 60 s.");
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_short_history_is_a_link_and_links_to_the_former_dialog_still_open() {
    let reader = Reader::open_checker();
    reader.check_history(FRESH);
    reader.wait_for_text("#headline", VALID);
    let keys = reader.copy_history_link();
    let legacy_keys = keys.replace("&isolation=&order=&key=&refusal=&nil-reads=", "");
    for address in [format!("check/#{keys}"), format!("cap/?mode=cp#judge?{legacy_keys}")] {
        reader.open("about:blank");
        reader.open(&format!("{}{address}", site::url()));
        reader.wait_for_text("#source", "the history in the link");
        reader.wait_for_text("#headline", VALID);
    }
    reader.open(&format!("{}#judge?history=xyz", site::url()));
    reader.wait_for_text("#placeholder", "The history in the link is damaged.");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_verdict_is_shown_while_its_counterexample_is_minimised() {
    let reader = Reader::open_checker();
    let put = |index: u32| format!("0 :invoke :put {0}\n0 :ok :put {0}\n", index % 2);
    let stale = "0 :invoke :get nil\n0 :ok :get 0\n";
    reader.run(
        "window.headlines = new Set(); new MutationObserver(() => headlines.add(headline.textContent))\
           .observe(headline, { subtree: true, childList: true, characterData: true })",
        &[],
    );
    reader.check_history(&((0..10_000).map(put).collect::<String>() + stale));
    reader.wait_for_text("#headline", "The contradiction is among these");
    let early = "return [...headlines].some(text => /not linearizable.*minimising/i.test(text))";
    assert_eq!(reader.run(early, &[]), true);
    assert!(!reader.is_shown("#working"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_reload_keeps_the_readers_own_history() {
    let reader = Reader::open_checker();
    reader.check_history(&writes(1..3));
    reader.select_option("model", "cas-register");
    reader.wait_for_text("#coverage", "The model is cas-register.");
    reader.reload();
    reader.wait_for_text("#coverage", "The model is cas-register.");
    assert_eq!(reader.value_of("text"), writes(1..3));

    reader.drop_file("stale.edn", STALE);
    reader.wait_for_text("#headline", "Not linearizable");
    reader.reload();
    reader.wait_for_text("#source", "stale.edn");
    assert_eq!(reader.value_of("text"), STALE);

    reader.drop_file("long.log", &(writes(2..30_000) + FRESH));
    reader.wait_for_text("#headline", VALID);
    reader.reload();
    reader.wait_for_text("#placeholder", "no copy of the history (long.log)");

    reader.select_option("example", "unique-ids-duplicate.edn");
    reader.wait_for_text("#headline", "Not globally unique");
    reader.reload();
    reader.wait_for_text("#source", "the example unique-ids-duplicate.edn");
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_options_that_the_reader_has_set_on_an_example_apply_to_the_next_file_only() {
    for (id, value, history, tone) in
        [("init", "0", READS_ZERO, "holds"), ("model", "set", STALE_SET, "violated")]
    {
        let reader = Reader::open_checker();
        reader.select_option(id, value);
        reader.reload();
        reader.wait_for_text("#source", "the example");
        reader.drop_file("own.log", history);
        reader.wait_for_verdict_on("own.log", tone);
        reader.reload();
        reader.wait_for_verdict_on("own.log", tone);
        assert_eq!(reader.value_of(id), value);
        reader.drop_file("other.log", history);
        reader.wait_for_verdict_on("other.log", "unknown");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_lost_value_passes_only_while_the_reader_skips_reads_of_nil() {
    let lost = format!("{FRESH}0 :invoke :read nil\n0 :ok :read nil\n");
    let reader = Reader::open_checker();
    reader.check_history(&lost);
    reader.select_option("init", "0");
    reader.wait_for_text("#headline", "“Reads of nil: skip”");
    reader.select_option("nil-reads", "skip");
    reader.wait_for_text("#headline", "The check skipped 1 read of nil");
    reader.check_history(&lost);
    reader.wait_for_verdict_on("the text below", "violated");
    assert_eq!([reader.value_of("init"), reader.value_of("nil-reads")], ["", ""]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_options_of_a_link_follow_the_fields_and_apply_only_to_its_history() {
    let author = Reader::open_checker();
    author.check_history(READS_ZERO);
    author.select_option("init", "0");
    author.wait_for_verdict_on("the text below", "holds");
    let fragment = format!("#{}", author.copy_history_link());
    author.type_into("#init", "7");
    author.wait_for_text("#headline", "The options have changed");

    let reader = Reader::open_checker_at(Screen::DESKTOP, Theme::Light, &fragment);
    reader.wait_for_verdict_on("the history in the link", "holds");
    reader.select_option("model", "cas-register");
    reader.reload();
    reader.wait_for_text("#coverage", "The model is cas-register.");
    // An edit keeps the options, which still belong to this history.
    reader.type_into("#text", " ");
    reader.reload();
    reader.wait_for_verdict_on("the text below", "holds");
    reader.drop_file("own.log", READS_ZERO);
    reader.wait_for_text("#source", "own.log");
    assert_eq!([reader.value_of("model"), reader.value_of("init")], ["auto", ""]);
    reader.wait_for_text("main", "which no operation had written");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_refused_file_leaves_no_earlier_history_to_share() {
    let reader = Reader::open_checker();
    reader.drop_file("good.log", FRESH);
    reader.wait_for_verdict_on("good.log", "holds");
    reader.drop_computed_file("archive.gz", "new Uint8Array([0x1f, 0x8b, 8, 0, 0xff, 0xfe])");
    reader.wait_for_verdict_on("archive.gz", "failed");
    assert!(!reader.value_of("text").contains(":write"));
    reader.drop_file("good.log", FRESH);
    reader.wait_for_verdict_on("good.log", "holds");
    reader.drop_computed_file("huge.edn", "new Uint8Array(201e6)");
    reader.wait_for_verdict_on("huge.edn", "failed");
    reader.press_named("Copy a link");
    reader.wait_for_text("#status", "too long for a link");
    reader.run("location.hash = 'history=xyz'", &[]);
    reader.wait_for_text("#placeholder", "damaged");
    reader.press_named("Copy a link");
    reader.wait_for_text("#status", "There is no history to share.");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_typed_history_survives_a_link_an_example_a_file_and_its_tab() {
    let reader = Reader::open_checker();
    reader.check_history(FRESH);
    reader.wait_for_verdict_on("the text below", "holds");
    let keys = reader.copy_history_link();
    reader.check_history(READS_ZERO);
    reader.select_option("init", "0");
    let is_back = || {
        reader.wait_for_verdict_on("the text below", "holds");
        assert_eq!([reader.value_of("text"), reader.value_of("init")], [READS_ZERO, "0"]);
    };
    reader.run("location.hash = arguments[0]", &[json!(keys)]);
    reader.wait_for_text("#source", "the history in the link");
    reader.run("history.back()", &[]);
    is_back();
    reader.select_option("example", "register-raft.edn");
    reader.wait_for_text("#source", "the example");
    reader.reload();
    reader.press_named("Restore your draft");
    is_back();
    reader.drop_file("stale.edn", STALE);
    reader.wait_for_text("#source", "stale.edn");
    reader.assert_no_errors("with drafts");
    reader.run("sessionStorage.clear()", &[]);
    reader.reload();
    is_back();
    reader.press_named("Restore the previous draft");
    assert_eq!(reader.value_of("text"), FRESH);

    reader.run("window.confirm = () => true", &[]);
    reader.select_option("drafts", "Delete the earlier drafts…");
    assert!(!reader.is_shown("#restore") && !reader.is_shown("#drafts"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_pasted_history_that_is_too_large_to_store_is_reported_and_stays_restorable() {
    let reader = Reader::open_checker();
    reader.paste(&writes(1..30_000));
    reader.wait_for_text("#saved", "A history is not saved");
    reader.check_history(&writes(1..3));
    reader.wait_for_window("of 4");
    reader.wait_for_text("#saved", "A history is not saved");
    reader.press_named("Restore the previous draft");
    reader.wait_for_window("of 59,998");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn each_refusal_names_the_control_that_resolves_it() {
    let reader = Reader::open_checker();
    reader.drop_file(
        "unclear.csv",
        "time_us,process,type,f,register,value\n\
         5,1,invoke,read,x,\n6,1,ok,read,x,1\n7,1,invoke,read,y,\n8,1,ok,read,y,\n\
         1,0,invoke,write,x,1\n2,0,ok,write,x,1\n3,0,invoke,cas,x,[2 3]\n4,0,ok,cas,x,0\n",
    );
    for (advice, id, value) in [
        ("“Order of events: times”", "order", "times"),
        ("“Key field: register”", "key", "register"),
        ("“Result of a refusal”", "refusal", "0"),
    ] {
        reader.wait_for_text("#headline", advice);
        reader.select_option(id, value);
    }
    reader.wait_for_verdict_on("unclear.csv", "holds");
    reader.reload();
    reader.wait_for_verdict_on("unclear.csv", "holds");
}
