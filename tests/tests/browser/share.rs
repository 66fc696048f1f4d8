//! The Share dialog (links, embed code and exported files), and the import of histories.

use crate::reader::{Reader, strings};
use serde_json::{Value, json};
use suite::browser::{Screen, Theme, key};
use suite::site;

/// A register that answered with an old value, as Jepsen writes it down.
const STALE: &str = include_str!("../../histories/register-stale.edn");

/// Keeps what is made a file of, in place of the browser.
pub(crate) const KEEPS_FILES: &str = "
    window.files = {};
    const blobs = new Map();
    const make = URL.createObjectURL;
    URL.createObjectURL = blob => { const url = make(blob); blobs.set(url, blob); return url; };
    HTMLAnchorElement.prototype.click = function () { files[this.download] = blobs.get(this.getAttribute('href')); };
";

impl Reader {
    fn opens_the_dialog(&self) {
        self.press_named("Share");
        self.sees("dialog", "Link to the start");
    }

    /// The text of a file that was made, once it is there.
    pub(crate) fn has_file(&self, name: &str) -> String {
        self.wait_for(name, &format!("return Boolean(window.files[{name:?}])"));
        let text = self.run_async("return files[arguments[0]].text()", &[json!(name)]);
        text.as_str().expect("a text").to_owned()
    }

    fn judges(&self, history: &str) {
        let script = "const field = document.querySelector('.judge textarea'); \
                      field.value = arguments[0]; field.dispatchEvent(new Event('input'))";
        self.run(script, &[json!(history)]);
        self.press_named("Check the history");
    }

    /// Drops a file on the page.
    fn drops(&self, name: &str, text: &str) {
        let script = "const data = new DataTransfer(); \
                      data.items.add(new File([arguments[1]], arguments[0])); \
                      for (const type of ['dragover', 'drop']) document.body.dispatchEvent(\
                        new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }))";
        self.run(script, &[json!(name), json!(text)]);
    }

    /// Pastes a text into the field.
    fn pastes(&self, text: &str) {
        let script = "const clipboardData = new DataTransfer(); \
                      clipboardData.setData('text/plain', arguments[0]); \
                      document.querySelector('.judge textarea').dispatchEvent(\
                        Object.assign(new Event('paste', { bubbles: true, cancelable: true }), { clipboardData }))";
        self.run(script, &[json!(text)]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_run_is_taken_away_as_links_and_as_lines_of_code() {
    let reader = Reader::at_a_desk("cap/?mode=cp&seed=11&t=1.5");
    reader.opens_the_dialog();
    reader.finds_nothing_wrong("with the dialog open");
    let fields = "return [...document.querySelectorAll('.copy')].map(row => row.querySelector('input,textarea').value)";
    let (base, fp) = (site::url(), suite::runs::fp("cap?mode=cp&seed=11"));
    assert_eq!(
        strings(&reader.run(fields, &[])),
        [
            format!("{base}cap/?v=1&mode=cp&seed=11&t=1.5&fp={fp}"),
            format!("{base}cap/?v=1&mode=cp&seed=11&fp={fp}"),
            format!(
                "<script type=\"module\" src=\"{base}bivalent.js\"></script>\n\
                 <bivalent-figure src=\"cap?v=1&amp;mode=cp&amp;seed=11&amp;t=1.5&amp;fp={fp}\"></bivalent-figure>"
            ),
            format!(
                "<iframe src=\"{base}cap/?embed&amp;v=1&amp;mode=cp&amp;seed=11&amp;t=1.5&amp;fp={fp}\" sandbox=\"allow-scripts\" \
                 width=\"700\" height=\"560\" title=\"CAP: what a partition forces\"></iframe>"
            ),
            format!("```bivalent\ncap?v=1&mode=cp&seed=11&t=1.5&fp={fp}\n```"),
        ]
    );
    drop(reader.clipboard());
    reader.press_named("Copy: HTML element");
    reader.sees("dialog", "Copied");
    assert!(reader.clipboard().starts_with("<script type=\"module\""));

    // Who asks twice gets it once.
    reader.run("document.getElementById('share').click()", &[]);
    // What is loaded for it is there, so that another would be too.
    reader.run_async("await new Promise(requestAnimationFrame)", &[]);
    assert_eq!(reader.count("dialog"), 1);

    // Escape closes it, and the focus is where it was.
    reader.press(key::ESCAPE);
    reader.wait_for("no dialog", "return !document.querySelector('dialog')");
    assert_eq!(reader.run("return document.activeElement.id", &[]), "share");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_run_without_clients_is_kept_as_pictures_and_trace() {
    let reader = Reader::at_a_desk("hol/?t=0.7");
    reader.opens_the_dialog();
    let said = reader.run("return document.querySelector('dialog').textContent", &[]);
    let (_, files) =
        said.as_str().and_then(|said| said.split_once("Save as a file")).expect("files");
    let words: String = files.chars().filter(|letter| !letter.is_whitespace()).collect();
    assert!(words.starts_with("Pictureforprint,atthecurrenttimeSVGPNGAddalegend"), "{files}");
    assert!(words.contains("TraceeveryeventJSONlines") && !words.contains("History"), "{files}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_picture_has_the_chosen_span_legend_and_link() {
    let reader = Reader::at_a_desk("cap/?t=1.5&view=lanes");
    reader.run(KEEPS_FILES, &[]);
    reader.opens_the_dialog();
    let choose = "const [legend, link, , from] = document.querySelectorAll('.print input'); \
                  legend.checked = true; link.checked = false; from.value = arguments[0]";
    reader.run(choose, &[json!("2")]);
    reader.press_named("SVG");
    reader.sees("dialog", "the span must start before the time of the picture");
    reader.run(choose, &[json!("1")]);
    reader.press_named("SVG");
    let svg = reader.has_file("cap.svg");
    assert!(svg.contains(">1.1 s<") && svg.contains(">lost message<"), "{svg}");
    assert!(!svg.contains("?v=1"), "{svg}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_run_is_kept_as_pictures_history_and_trace() {
    let reader = Reader::at_a_desk("cap/?mode=ap&seed=7&len=4s&t=1.5");
    reader.run(KEEPS_FILES, &[]);
    reader.opens_the_dialog();
    reader.press_named("ShiViz log");
    let log = reader.has_file("cap-shiviz.log");
    // As ShiViz reads it.
    let hosts = reader.run(
        r"const found = [...arguments[0].matchAll(/(?<host>\S*) (?<clock>{.*})\n(?<event>.*)/gm)];
          const own = {};
          for (const { groups: { host, clock } } of found) {
            const now = JSON.parse(clock)[host];
            if (now !== (own[host] ?? 0) + 1) return [`${host} goes from ${own[host]} to ${now}`];
            own[host] = now;
          }
          return Object.keys(own).sort()",
        &[json!(log)],
    );
    assert_eq!(strings(&hosts), ["A", "B", "C", "D", "E", "c1", "c2", "c3"]);
    reader.press_named("JSON lines");
    let trace = reader.has_file("cap-trace.jsonl");
    let parsed = trace.lines().map(serde_json::from_str::<Value>);
    assert!(parsed.clone().count() > 1000 && parsed.clone().all(|line| line.is_ok()));
    reader.press_named("SVG");
    let svg = reader.has_file("cap.svg");
    // The file shows the main picture: the replicas above the history of their clients.
    assert!(svg.starts_with("<svg xmlns") && svg.contains("Majority: 3 of 5 replicas"), "{svg}");
    assert!(svg.contains("stale: x = 26"), "{svg}");
    let address = format!("{}cap/?v=1&t=1.5&fp={}", site::url(), suite::runs::fp("cap"));
    let escaped = address.replace('&', "&amp;");
    assert!(svg.contains(&format!("<a href=\"{escaped}\">")), "{svg}");
    assert!(svg.contains(&format!(">{escaped}</text>")), "{svg}");
    reader.press_named("PNG");
    assert!(
        reader.has_file("cap.png").contains(&address),
        "its file does not say where it is from"
    );
    let png = reader.run_async(
        "const { width } = await createImageBitmap(files['cap.png']); return width",
        &[],
    );
    assert_eq!(png.as_u64(), Some(3 * 640));

    // The history is judged here as the run was.
    for (label, name) in [
        ("JSON", "cap-history.json"),
        ("Jepsen EDN", "cap-history.edn"),
        ("CSV", "cap-history.csv"),
    ] {
        reader.press_named(label);
        let history = reader.has_file(name);
        reader.press_named("Check your own history");
        reader.sees("dialog.judge", "Check a recorded history");
        reader.judges(&history);
        reader.sees(".judge .result", "not linearizable");
        // The dialog grows once more, and its button moves.
        reader.wait_for("its picture", "return document.querySelector('.judge .picture svg')");
        reader.press_named("Close");
        reader.wait_for("no dialog", "return !document.querySelector('dialog')");
        reader.opens_the_dialog();
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_history_from_elsewhere_is_judged_and_drawn() {
    for (screen, theme) in [(Screen::DESKTOP, Theme::Light), (Screen::PHONE, Theme::Dark)] {
        let reader = Reader::with(screen, theme, "cap/?t=1");
        reader.opens_the_dialog();
        reader.press_named("Check your own history");
        reader.sees("dialog.judge", "Check a recorded history");
        reader.judges(STALE);
        reader.sees(".judge .result", "not linearizable");
        reader.sees(".judge .chip", "had returned");
        reader.wait_for("its picture", "return document.querySelector('.picture svg rect')");
        // In ink and red of the theme that is in force, under a policy that lets no style in.
        let stroke = "const red = getComputedStyle(document.documentElement).getPropertyValue('--red').trim(); \
            const probe = document.body.appendChild(document.createElement('i')); probe.style.color = red; \
            const want = getComputedStyle(probe).color; probe.remove(); \
            return [...document.querySelectorAll('.picture rect')].filter(el => getComputedStyle(el).stroke === want).length";
        let accused = reader.run(stroke, &[]).as_u64();
        assert_eq!(accused, Some(reader.count(".judge .chip ~ .scroll tr") as u64));
        assert!(accused > Some(1), "{accused:?} operations in red");
        reader.press_named("The history as a table");
        reader.sees(".judge .alternative", "read 4");
        reader.finds_nothing_wrong("with a history judged");
        assert_eq!(reader.console_errors(), [""; 0]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn an_example_is_judged_under_its_model() {
    let reader = Reader::at_a_desk("cap/?t=1");
    reader.opens_the_dialog();
    reader.press_named("Check your own history");
    reader.sees("dialog.judge", "Try an example");
    let model = "return document.querySelector('.judge select').value";
    for (example, want, said) in [
        ("Lock with two holders", "mutex", "not linearizable"),
        ("Raft without faults", "register", "There is an order of all operations"),
        ("Write skew", "list-append", "snapshot-isolation: holds"),
    ] {
        reader.press_named(example);
        reader.sees(".judge .result", said);
        assert_eq!(reader.run(model, &[]), want, "{example}");
    }
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_dropped_file_is_judged_and_a_malformed_one_names_its_line() {
    let reader = Reader::at_a_desk("cap/?t=1");
    reader.drops("stale.edn", STALE);
    reader.sees(".judge .result", "not linearizable");
    let broken =
        STALE.replace(":type :info", ":type :perhaps").replace("[:majority", "[[:majority");
    reader.drops("broken.edn", &broken);
    reader.sees(".judge .failed", "Line ");
    assert!(reader.run("return document.querySelector('.judge textarea').value", &[]) == broken);
    assert_eq!(reader.run("return document.querySelector('.judge .result').textContent", &[]), "");

    // What was found before does not stand beside what went wrong.
    reader.drops("stale.edn", STALE);
    reader.sees(".judge .result", "not linearizable");
    reader.drops("huge.edn", &" ".repeat(33_000_000));
    reader.sees(".judge .failed", "The size of huge.edn is 33.0 MB");
    assert_eq!(reader.text(".judge .result"), "");

    let holds = "process,type,f,key,value\n0,invoke,write,x,1\n0,ok,write,x,1\n1,invoke,read,x,\n1,ok,read,x,1\n";
    reader.judges(&holds.replace("1,ok,read,x,1", "1,ok,read"));
    reader.sees(".judge .failed", "Line 5, column 1: expected 5 cells, found 3.");
    reader.judges(holds);
    reader.sees(".judge .result", "linearizable");
    reader.sees(".judge .result", "There is an order of all operations");
    assert!(!reader.is_shown(".judge .failed"));

    // Which model it is, the operations say; of another it is said which it has.
    let lock = "0 :invoke :acquire nil\n0 :ok :acquire nil";
    reader.judges(lock);
    reader.sees(".judge .result", "There is an order of all operations");
    reader.run("document.querySelector('.judge select').value = 'register'", &[]);
    reader.judges(lock);
    reader.sees(".judge .failed", "this model supports read, write");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_last_question_is_the_one_that_is_answered() {
    let reader = Reader::at_a_desk("cap/?t=1");
    let write = |value: u32| format!("0 :invoke :write {value}\n0 :ok :write {value}\n");
    reader.drops("small.log", &write(1));
    reader.sees(".judge .result", "1 operation,");
    // A file that takes long to be read, and another before it is.
    let long: String = (0..400_000).map(write).collect();
    reader.run(
        "window.slow = File.prototype.text; \
         File.prototype.text = async function () { \
           if (this.name === 'long.log') await new Promise(done => setTimeout(done, 500)); \
           return slow.call(this); }",
        &[],
    );
    reader.drops("long.log", &long);
    reader.drops("other.log", &(write(1) + &write(2)));
    reader.sees(".judge .result", "2 operations,");
    std::thread::sleep(std::time::Duration::from_millis(700));
    reader.sees(".judge .result", "2 operations,");

    // What is found is not about what is typed since, and says so.
    reader.type_into(".judge textarea", "3");
    reader.sees(".judge", "Check the history again");
    assert_eq!(reader.count(".judge .result.old"), 1);
    reader.judges(&write(5));
    reader.wait_for("a new verdict", "return !document.querySelector('.judge .result.old')");

    // Thousands of keys are counted, not listed.
    let keys = (0..70_000).map(|key| format!("0,invoke,write,k{key},1\n0,ok,write,k{key},1\n"));
    reader.drops(
        "keys.csv",
        &(String::from("process,type,f,key,value\n") + &keys.collect::<String>()),
    );
    reader.sees(".judge .by-key", "and 69,950 more keys");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn much_text_is_pasted_without_being_shown() {
    let reader = Reader::at_a_desk("cap/?t=1");
    reader.opens_the_dialog();
    reader.press_named("Check your own history");
    reader.sees("dialog.judge", "Check a recorded history");
    let write = |value: u32| format!("0 :invoke :write {value}\n0 :ok :write {value}\n");
    let history: String = (0..40_000).map(write).collect();
    reader.pastes(&history);
    reader.sees(".judge .result", "40,000 operations");
    let field = "return document.querySelector('.judge textarea').value";
    assert_eq!(reader.run(field, &[]), "pasted text: 1.7 MB");
    // What is typed then takes its place.
    reader.judges(&write(1));
    reader.sees(".judge .result", "1 operation,");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_long_search_is_cancelled_or_ends_when_its_time_is_spent() {
    let reader = Reader::at_a_desk("cap/?t=1");
    reader.opens_the_dialog();
    reader.press_named("Check your own history");
    reader.sees("dialog.judge", "Check a recorded history");
    reader.run("document.querySelector('.judge select').value = 'fifo-queue'", &[]);
    // Sixteen are enqueued at once, and dequeued the last first: most orders are searched before that one.
    let enqueues = |kind: &str| {
        let enqueue = |process| format!("{process} :{kind} :enqueue {}\n", process + 1);
        (0..16).map(enqueue).collect::<String>()
    };
    let dequeue = |value| format!("0 :invoke :dequeue nil\n0 :ok :dequeue {value}\n");
    let dequeues: String = (1..=16).rev().map(dequeue).collect();
    let history = format!("{}{}{dequeues}", enqueues("invoke"), enqueues("ok"));
    reader.judges(&history);
    reader.sees(".judge", "The search is at step");
    reader.press_named("Cancel");
    reader.sees(".judge", "The check was cancelled.");
    assert_eq!(reader.text(".judge .result"), "");

    reader.press_named("Check the history");
    reader.sees(".judge", "The search is at step");
    reader.run(
        "const now = performance.now.bind(performance); performance.now = () => now() + 61_000",
        &[],
    );
    reader.sees(".judge .result", "The search timed out after 60 s.");
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_history_is_a_link() {
    let reader = Reader::at_a_desk("cap/");
    let keeps = "Object.defineProperty(navigator, 'clipboard', \
                 { value: { writeText: async text => void (window.copied = text) } })";
    reader.run(keeps, &[]);
    reader.press_named("Check your own history");
    reader.sees("dialog.judge", "Check a recorded history");
    reader.judges(STALE);
    reader.sees(".judge .found", "not linearizable");
    reader.press_named("Copy a link to the history");
    reader.sees(".judge p[role=status]", "Link copied");
    let link = reader.run("return copied.split('/cap/')[1]", &[]);
    let other = Reader::at_a_desk(&format!("cap/{}", link.as_str().expect("a link")));
    other.sees(".judge .found", "not linearizable");
    let damaged = Reader::at_a_desk("cap/#judge?history=xyz");
    damaged.sees(".judge .failed", "The history in the link is damaged.");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_class_sees_the_figure_alone_and_has_its_link_as_a_code() {
    let reader = Reader::at_a_desk("cap/#present");
    reader.wait_for("the figure alone", "return document.body.matches('.presented')");
    assert!(!reader.is_shown("h1") && reader.is_shown("#figure canvas"));
    let sharp = "const area = document.querySelector('.area'); \
                 return area.querySelector('canvas').width / (area.clientWidth * devicePixelRatio)";
    reader.wait_for("a sharp picture", &format!("{sharp} > 1.3"));
    reader.press_named("Exit the presentation");
    reader.wait_for("its page", "return !location.hash && !document.body.matches('.presented')");
    reader.opens_the_dialog();
    reader.press_named("Show the link as a QR code");
    reader.wait_for(
        "the code",
        "return document.querySelector('.code svg path')?.getTotalLength() > 0",
    );
    reader.finds_nothing_wrong("with the code");
}
