//! A story whose author has translated the messages that `bivalent story messages` lists. The
//! translation is in capitals, so that any word in small letters has bypassed it.

use crate::host_page::{eval_on_figure, serve_host_page, wait_until_true};
use crate::reader::Reader;
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use suite::browser::{BrowserConfig, Capability, Screen, Theme};
use suite::site;

const STORY: &str = r#"
version = 1
[[examples]]
title = "DER PREIS"
link = "quorums?r=2&w=2&jitter=0%25&pace=manual&values=ordered&len=1s&ev=ic1-1@0.05,pAB@0.3,ic1-1@0.35,ic3-0@0.5,h@0.7"
names = { A = "KÖLN", c1 = "ANNA", x = "PREIS", 1 = "90 €", 2 = "120 €" }
language = "de"
messages = "preis.po"
steps = [
  { at = "0.44s", caption = "EINS" },
  { at = "0.45s", caption = "ZWEI", question = { text = "NEU?", answers = ["JA", "NEIN"], correct = "NEIN" } },
  { at = "0.56s", caption = "DREI" },
  { at = "0.9s", caption = "VIER" },
]
"#;

/// The site's own German notice, which no translation replaces.
const NOTICE: &str = "Vom Urheber dieses Links verfasst, nicht von Bivalent";

/// Makes the browser a German one, and records every text that a picture draws.
const PREPARE: &str = "Object.defineProperty(navigator, 'languages', { value: ['de-AT'] }); \
    window.drawn = new Set(); \
    { const { prototype } = CanvasRenderingContext2D, { fillText } = prototype; \
      prototype.fillText = function (text, ...rest) { drawn.add(text); fillText.call(this, text, ...rest) } }";

/// Returns the texts with small letters in the tab's title, the pictures and the visible elements.
const UNTRANSLATED: &str = "\
    const textsIn = el => [...el.childNodes, ...(el.shadowRoot?.childNodes ?? [])].flatMap(node => \
      node.nodeType !== Node.TEXT_NODE ? (node.matches?.('.hide') ? [] : textsIn(node)) \
        : el.checkVisibility({ visibilityProperty: true }) ? [node.data] : []); \
    return [document.title, ...drawn, ...textsIn(document.body)] \
      .filter(text => /[a-z]{3}/.test(arguments[0].reduce((rest, own) => rest.replace(own, ''), text)))";

/// Runs an action of `bivalent story` on the story in a folder, and returns its output.
fn story(folder: &Path, action: &str, options: &[&str]) -> String {
    let mut command = Command::new(site::commands().join("bivalent"));
    command.current_dir(folder).args(["story", action, "preis.toml"]).args(options);
    let output = command.output().expect("the command starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("text")
}

/// Fills each form of a PO file's entry with its last English text in capitals.
fn in_capitals(entry: &str) -> String {
    let line = entry.lines().rfind(|line| line.starts_with("msgid")).expect("an entry");
    let parts = line.split_once(' ').expect("a text").1.split_inclusive(['{', '}']);
    let text: String =
        parts.map(|it| if it.ends_with('}') { it.to_owned() } else { it.to_uppercase() }).collect();
    format!("{}\n", entry.replace(" \"\"", &format!(" {text}")))
}

/// Writes the story and its translation, and returns their folder. `options` are those of
/// `story messages`.
fn translated_story(options: &[&str]) -> PathBuf {
    let name = format!("translated-story{}", options.concat());
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join("preis.toml"), STORY).expect("a file");
    story(&folder, "messages", options);
    let po = fs::read_to_string(folder.join("preis.po")).expect("the messages");
    let entries: Vec<_> = po.split("\n\n").map(in_capitals).collect();
    fs::write(folder.join("preis.po"), entries.join("\n")).expect("a file");
    folder
}

impl Reader {
    fn assert_translated(&self, situation: &str) {
        self.wait_for_frames();
        let english = self.run(UNTRANSLATED, &[json!([NOTICE, "A chapter"])]);
        assert_eq!(english, json!([]), "{situation}");
    }

    /// Plays the story, reveals its answer and starts it again, on a desktop and on a phone.
    fn read_translated_story(&self, output: &str) {
        let wait_for_time = |time: &str| {
            let is_reached = format!("shown('.time')[0]?.textContent.startsWith('{time}')");
            let is_ready = "figure?.shadowRoot && figure.figure?.guide.waits";
            wait_until_true(self, &format!("{is_ready} && {is_reached}"));
        };
        for screen in [Screen::DESKTOP, Screen::PHONE] {
            self.set_screen(screen);
            wait_for_time("0.440");
            for (button, time) in [
                ("transport.el.querySelector('.play')", "0.450"),
                ("guide.caption.skip", "0.560"),
                ("guide.caption.forward", "0.900"),
                ("guide.caption.forward", "0.440"),
            ] {
                eval_on_figure(self, &format!("figure.figure.{button}.click()"));
                wait_for_time(time);
                self.assert_translated(&format!("{output} at {time} s and {} px", screen.width));
            }
        }
        assert_eq!(self.run("return [...drawn].some(text => text.includes('ANNA'))", &[]), true);
        assert_eq!(self.console_errors(), [""; 0], "{output}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_link_the_embed_the_offline_file_and_their_prints_have_no_english() {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let folder = translated_story(&[]);
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { reduced_motion: true, ..config });
    reader.before_each_page(PREPARE);

    reader.open(story(&folder, "link", &["--base", site::url()]).trim());
    reader.read_translated_story("the link");
    let page = reader.run("return [document.documentElement.lang, document.title]", &[]);
    assert_eq!(page, json!(["de", format!("DER PREIS · {NOTICE}")]));
    wait_until_true(&reader, &format!("shown('.byline')[0].textContent === '{NOTICE}: DER PREIS'"));
    // This result has only a formal check, which is not among the author's messages.
    assert_eq!(eval_on_figure(&reader, "inside('.headline .link').hidden"), true);
    eval_on_figure(&reader, "inside('.caption .go').click()");
    reader.wait_for("the step in the address", "return location.hash.endsWith('&step=2')");

    let dist = site::folder();
    story(&folder, "html", &["--site", dist.to_str().expect("a path")]);
    let file = url::Url::from_file_path(folder.join("preis-offline.html")).expect("a path");
    let embed = serve_host_page("", &story(&folder, "embed", &["--no-script"]));
    for (output, address) in [("the embed", embed.as_str()), ("the file", file.as_str())] {
        reader.devtools("Emulation.setEmulatedMedia", &json!({ "media": "screen" }));
        reader.open(address);
        reader.read_translated_story(output);
        reader.emulate_print();
        wait_until_true(&reader, "shown('.key p')[0]?.textContent.endsWith('NEIN')");
        reader.assert_translated(&format!("{output} in print"));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn with_all_messages_the_controls_and_share_of_an_embed_have_no_english() {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let folder = translated_story(&["--all"]);
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { reduced_motion: true, ..config });
    reader.before_each_page(PREPARE);
    reader.open(&serve_host_page("", &story(&folder, "embed", &["--no-script"])));
    wait_until_true(&reader, "figure?.shadowRoot && figure.figure?.guide.waits");
    for (label, opened) in [("CONTROLS", "input[type=range][id]"), ("SHARE", "dialog")] {
        let button =
            format!("[...inside('.foot').children].find(it => it.textContent === '{label}')");
        eval_on_figure(&reader, &format!("{button}.click()"));
        wait_until_true(&reader, &format!("shown('{opened}').length > 0"));
        reader.assert_translated(label);
    }
}
