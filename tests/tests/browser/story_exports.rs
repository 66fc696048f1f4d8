//! A story as one offline file, as a GIF and as a video.

use crate::reader::Reader;
use crate::share::CAPTURE_DOWNLOADS;
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use figure::image::{PrintOptions, render_print};
use flate2::{Compression, write::ZlibEncoder};
use lessons::story::Story;
use serde_json::json;
use std::fs;
use std::io::Write;
use std::path::Path;
use suite::browser::{BrowserConfig, Capability, Screen, Theme};

pub(crate) const STORY: &str = r#"
[[examples]]
title = "A </script> & a partition"
link = "cap?mode=ap&pace=manual&clients=2&part=none&len=2s&ev=pCD@0.5,ic1-1@0.6,ic2-0@1"
names = { c1 = "Alice", c2 = "Bob" }

[[examples.steps]]
at = "0.9s"
caption = "Alice writes."
highlight = ["n:c1"]
question = { text = "Seen?", answers = ["Yes", "No"], correct = "No" }

[[examples.steps]]
at = "1.2s"
caption = "Bob misses <!-- it."
"#;

/// The start of a script that has the element's shadow tree as `root`.
const ROOT: &str = "const root = document.querySelector('bivalent-figure').shadowRoot;";

/// The number of steps whose caption and picture are both visible in the list.
const COUNT_LISTED_STEPS: &str = "return [...document.querySelectorAll('[slot=steps]>li>img')] \
    .filter(image => image.checkVisibility() && image.naturalWidth >= 640).length";

fn story() -> Story {
    lessons::story::parse(STORY).expect("a story").remove(0)
}

/// Opens the story from its link, and then opens Share.
fn open_story_exports() -> Reader {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(story().link_json().to_string().as_bytes()).expect("memory");
    let data = URL_SAFE_NO_PAD.encode(encoder.finish().expect("memory"));
    let reader = Reader::on_desktop(&format!("cap/#story={data}"));
    reader.wait_for_text(".caption", "Alice writes.");
    reader.open_exports();
    reader
}

/// Returns the printed answer, if it follows all steps and its own list does not mark it.
const PRINTED_ANSWER: &str = "const key = root.querySelector('.key'); \
    const steps = document.querySelector('[slot=steps]'); \
    return key.getBoundingClientRect().top >= steps.getBoundingClientRect().bottom \
      && getComputedStyle(steps.querySelector('[data-correct]'), '::after').content === 'none' \
      && key.innerText.trim()";

impl Reader {
    fn open_exports(&self) {
        self.run(CAPTURE_DOWNLOADS, &[]);
        self.press_named("Share");
        self.wait_for_text(".exports", "Save a GIF");
    }

    /// Presses a button, and returns the file that it saves.
    fn save_file(&self, button: &str, name: &str) -> Vec<u8> {
        self.press_named(button);
        self.wait_for_text(".exports", &format!("Saved {name}"));
        let script = "const bytes = new Uint8Array(await files[arguments[0]].arrayBuffer()); \
                      return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))";
        let text = self.run_async(script, &[json!(name)]);
        assert_eq!(self.console_errors(), [""; 0]);
        STANDARD.decode(text.as_str().expect("a text")).expect("Base64")
    }

    fn open_from_disk(&self, name: &str, html: &str) {
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        fs::write(&file, html).expect("a file");
        self.open(url::Url::from_file_path(file).expect("an absolute path").as_str());
    }

    /// Steps through the story in an offline file, and then prints it.
    fn check_offline_file(&self, name: &str, html: &str) {
        self.open_from_disk(name, html);
        let wait_for_text = |css: &str, text: &str| {
            let script =
                format!("{ROOT} return root.querySelector({css:?}).innerText.includes({text:?})");
            self.wait_for(text, &script);
        };
        self.wait_for_text("h1", "A </script> & a partition");
        wait_for_text(".authored", "Seen?");
        assert_eq!(self.run(COUNT_LISTED_STEPS, &[]), 0);
        self.run(&format!("{ROOT} root.querySelector('.answers button').click()"), &[]);
        wait_for_text(".authored", "Bob misses <!-- it.");
        wait_for_text(".authored", "The answer is: No.");
        wait_for_text(".time", "1.200");
        self.wait_for(
            "Bob",
            &format!("{ROOT} return root.querySelector('.hits [aria-label^=Bob]')"),
        );
        let links = format!(
            "{ROOT} return [...root.querySelectorAll('a')].filter(a => a.checkVisibility()).length"
        );
        assert_eq!(self.run(&links, &[]), 0);
        // The file's own policy turns any request into an error.
        assert_eq!(self.console_errors(), [""; 0]);
        self.click("footer summary");
        for notice in ["Permission is hereby granted", "wasm-bindgen", "CC BY 4.0"] {
            self.wait_for_text("footer", notice);
        }
        if Capability::PrintMedia.is_supported() {
            self.emulate_print();
            assert_eq!(self.run(COUNT_LISTED_STEPS, &[]), 2);
            assert_eq!(self.run(&format!("{ROOT} {PRINTED_ANSWER}"), &[]), "Answer to step 1: No");
        }
        assert!(html.contains("</bivalent-figure><noscript><p>Answer to step 1: No</p>"));
    }
}

/// Returns the file that `bivalent story html` makes from a site.
fn standalone_html(site: &Path) -> String {
    let (story, mut pictures) = (story(), Vec::new());
    let played = story.play(diagrams::ENTRIES, |step| {
        pictures.push((render_print(step.figure, &PrintOptions::default()), step.alt_text()));
    });
    played.expect("a valid story");
    site::standalone::html(site, &story, &pictures).expect("the file")
}

fn new_reader() -> Reader {
    Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light))
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_file_from_the_command_runs_from_a_disk() {
    new_reader().check_offline_file("production.html", &standalone_html(&xtask::site::dist()));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_file_from_a_draft_runs_from_a_disk() {
    new_reader().check_offline_file("draft.html", &standalone_html(&xtask::site::tested_draft()));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_file_from_share_runs_from_a_disk() {
    let html = open_story_exports().save_file("Save one offline file", "cap-story.html");
    new_reader().check_offline_file("shared.html", &String::from_utf8(html).expect("text"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_sandboxed_frame_runs_the_file_or_lists_its_steps() {
    let html = standalone_html(&xtask::site::dist()).replace('&', "&amp;").replace('"', "&quot;");
    let frame = |id, sandbox| {
        format!(
            "<iframe id={id} sandbox='{sandbox}' width=700 height=900 srcdoc=\"{html}\"></iframe>"
        )
    };
    let reader = new_reader();
    let page = [frame("live", "allow-scripts"), frame("listed", "allow-same-origin")].concat();
    reader.open_from_disk("frames.html", &format!("<!doctype html><meta charset=utf-8>{page}"));
    let is_live =
        format!("{ROOT} return root?.querySelector('.authored')?.innerText.includes('Seen?')");
    reader.wait_until("the live story", || reader.in_frame("#live", &is_live) == true);
    assert_eq!(
        reader.run(&COUNT_LISTED_STEPS.replace("document", "listed.contentDocument"), &[]),
        2
    );
}

/// Decodes a GIF of slide size into whole RGBA pictures, each with its duration in milliseconds.
fn decode_gif(file: &[u8], mut visit: impl FnMut(&[u8], u32)) {
    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    options.check_frame_consistency(true);
    let mut decoder = options.read_info(file).expect("a GIF");
    assert_eq!((decoder.width(), decoder.height()), (1280, 720));
    let mut picture = vec![0; 1280 * 720 * 4];
    while let Some(frame) = decoder.read_next_frame().expect("a frame") {
        assert_eq!(frame.dispose, gif::DisposalMethod::Keep);
        let [left, top, width] = [frame.left, frame.top, frame.width].map(usize::from);
        for (index, pixel) in frame.buffer.chunks(4).enumerate().filter(|(_, pixel)| pixel[3] > 0) {
            let offset = 4 * ((top + index / width) * 1280 + left + index % width);
            picture[offset..offset + 4].copy_from_slice(pixel);
        }
        visit(&picture, u32::from(frame.delay) * 10);
    }
    assert_eq!(decoder.repeat(), gif::Repeat::Infinite);
}

/// A script that records the texts painted on slides in `window.written`, and the last pixels
/// that were read in `window.painted`.
const RECORD_SLIDES: &str = "
    window.written = new Set();
    const context = CanvasRenderingContext2D.prototype, { fillText, getImageData } = context;
    context.fillText = function (...args) { if (this.canvas.height === 720) written.add(args[0]); fillText.apply(this, args); };
    context.getImageData = function (...args) { return (window.painted = getImageData.apply(this, args)); };";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_gif_of_a_story_holds_each_step_and_matches_the_painted_frames() {
    let reader = open_story_exports();
    reader.run(RECORD_SLIDES, &[]);
    let (mut delays, mut last) = (Vec::new(), Vec::new());
    decode_gif(&reader.save_file("Save a GIF", "cap-story.gif"), |picture, delay| {
        delays.push(delay);
        picture.clone_into(&mut last);
    });
    assert!(delays.len() >= 18, "{delays:?}");
    delays.dedup();
    assert_eq!(delays, [100, 2000, 100, 2030]);
    for text in ["Alice writes.", "Seen?", "The answer is: No.", "Bob misses <!-- it."] {
        assert_eq!(reader.run("return written.has(arguments[0])", &[json!(text)]), true, "{text}");
    }
    let red = "return btoa(Array.from({ length: 1280 * 720 }, (_, at) => String.fromCharCode(painted.data[4 * at])).join(''))";
    let red = STANDARD.decode(reader.run(red, &[]).as_str().expect("a text")).expect("Base64");
    let errors = red.iter().zip(last.chunks(4)).map(|(red, pixel)| red.abs_diff(pixel[0]));
    let wrong = errors.filter(|error| *error > 32).count();
    assert!(wrong < 100, "{wrong} pixels of the last frame differ from the painted ones");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_animation_of_a_run_is_narrated_and_can_be_cancelled() {
    let reader = Reader::on_desktop("cap/?mode=cp&t=1");
    reader.open_exports();
    reader.run(RECORD_SLIDES, &[]);
    let first = "const { Player } = await imported(arguments[0], 'cap.js'); \
                 const player = new Player('cap?mode=cp'); while (player.work(1e5)); \
                 return player.narration().cues[0].text.slice(0, 40)";
    let first = reader.run_async(first, &[json!(suite::site::url())]);
    reader.press_named("Save a GIF");
    reader.wait_for(
        "the narration",
        &format!("return [...written].some(it => it.startsWith({first}))"),
    );
    reader.assert_no_errors("during an export");
    reader.press_named("Cancel the export");
    reader.wait_for_text(".exports", "cap.gif was not saved: it was cancelled.");
    assert_eq!(reader.run("return Object.keys(files).length", &[]), 0);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_browser_that_can_record_saves_a_video_of_slide_size() {
    let reader = open_story_exports();
    let can_record = "return ['video/mp4;codecs=avc1', 'video/webm;codecs=vp8'] \
                      .some(type => window.MediaRecorder?.isTypeSupported(type))";
    if reader.run(can_record, &[]) == false {
        return assert!(!reader.text(".exports").contains("video"));
    }
    let has_mp4 = reader.run("return MediaRecorder.isTypeSupported('video/mp4;codecs=avc1')", &[]);
    let format = if has_mp4 == true { "mp4" } else { "webm" };
    let video = STANDARD.encode(reader.save_file("Save a video", &format!("cap-story.{format}")));
    // The site's policy forbids playing the video, so another page plays it.
    let page = format!(
        "<!doctype html><video muted autoplay src='data:video/{format};base64,{video}'></video>"
    );
    reader.open_from_disk("video.html", &page);
    let played = "const { ended, videoWidth, videoHeight, currentTime } = document.querySelector('video'); \
                  return ended && [videoWidth, videoHeight, currentTime > 5 && currentTime < 12]";
    assert_eq!(reader.wait_for("the video's end", played), json!([1280, 720, true]));
}
