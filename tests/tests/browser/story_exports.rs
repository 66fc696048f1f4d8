//! A story as one offline file, as a GIF, as a video and on paper.

use crate::host_page::{eval_on_figure, open_in_column, wait_until_true};
use crate::reader::Reader;
use crate::share::CAPTURE_DOWNLOADS;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use content::lessons;
use content::story::Story;
use figure::image::{PrintOptions, render_print, run_to_end};
use lab::slides::{self, Excerpt, Format, Slides};
use machine::Time;
use serde_json::json;
use std::fs;
use std::path::Path;
use suite::browser::{BrowserConfig, Capability, Screen, Theme};

pub(crate) const STORY: &str = r#"
version = 1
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

/// The number of steps whose caption and picture are both visible in the list. In WebKit, the
/// natural width of an SVG image is the width at which it is shown.
const COUNT_LISTED_STEPS: &str = "return [...document.querySelectorAll('[slot=steps]>li>img')] \
    .filter(image => image.checkVisibility() && image.naturalWidth >= 600).length";

fn story() -> Story {
    content::story::parse(STORY).expect("a story").remove(0)
}

/// Returns the path that opens the story in the site, with the run `link` in place of its own.
pub(crate) fn story_path(link: &str) -> String {
    let mut story = story();
    story.steps.iter_mut().for_each(|step| link.clone_into(&mut step.link));
    story.address("", 1).expect("a short story").trim_start_matches('/').to_owned()
}

/// Opens the story from its link, and then opens Share.
fn open_story_exports() -> Reader {
    let reader = Reader::on_desktop(&story_path(&story().steps[0].link));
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
        self.wait_for_text("dialog", "for slides");
        self.click("dialog details:has(.exports) summary");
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
    let played = story.play(catalogue::ENTRIES, |step| {
        pictures.push((render_print(step.figure, &PrintOptions::default()), step.alt_text()));
    });
    played.expect("a valid story");
    site::standalone::html(site, &story, &pictures).expect("the file")
}

fn new_reader() -> Reader {
    Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light))
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_file_from_the_command_runs_from_a_disk() {
    new_reader().check_offline_file("production.html", &standalone_html(&suite::site::folder()));
}

#[test]
#[ignore = "needs the production site and a browser: cargo xtask test --full"]
fn the_file_from_a_draft_runs_from_a_disk() {
    new_reader().check_offline_file("draft.html", &standalone_html(&xtask::site::tested_draft()));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_file_from_share_runs_from_a_disk() {
    let html = open_story_exports().save_file("Save one offline file", "cap-story.html");
    new_reader().check_offline_file("shared.html", &String::from_utf8(html).expect("text"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn share_saves_a_run_without_a_story_and_offers_the_story_that_is_being_edited() {
    let reader = Reader::without_motion("cap/?lat=120ms");
    let hash = reader.run_hash();
    reader.open_exports();
    let html = String::from_utf8(reader.save_file("Save one offline file", "cap.html"));
    reader.click("dialog h3 ~ button");
    reader.wait_for_text(".editor", "The story has no step yet.");
    reader.type_into(".capture textarea", "My first step.");
    reader.press_named("Add this moment as a step");
    reader.press_named("Share");
    reader.wait_for_text("dialog", "Include the story");
    let link = reader.run("return document.querySelector('dialog [aria-label=Link]').value", &[]);
    assert!(link.to_string().contains("#story="), "{link}");

    reader.open_from_disk("run.html", &html.expect("text"));
    let caption = format!("{ROOT} return root?.querySelector('.authored')?.innerText");
    assert!(reader.wait_for("the caption", &caption).to_string().contains("had finished"));
    assert_eq!(eval_on_figure(&reader, "figure.figure.call('hash')"), hash);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn both_files_perform_a_scenario() {
    let (mut story, link) = (story(), crate::scenario_sliders::link());
    story.steps.iter_mut().for_each(|step| link.clone_into(&mut step.link));
    let of_command = site::standalone::html(&suite::site::folder(), &story, &[]).expect("the file");
    let reader = Reader::without_motion(&story_path(&link));
    reader.wait_for_text(".caption", "Alice writes.");
    reader.open_exports();
    let shared = reader.save_file("Save one offline file", "cap-story.html");
    for html in [of_command, String::from_utf8(shared).expect("text")] {
        reader.open_from_disk("scenario.html", &html);
        reader.wait_for("the story", &format!("{ROOT} return root.querySelector('.authored')"));
        eval_on_figure(&reader, "void figure.figure.set('r', '2')");
        let says =
            format!("{ROOT} return root.querySelector('figcaption').innerText.includes('Now Bob')");
        reader.wait_for("the deviation", &says);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_sandboxed_frame_runs_the_file_or_lists_its_steps() {
    let html = standalone_html(&suite::site::folder()).replace('&', "&amp;").replace('"', "&quot;");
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

/// A script that saves the last pixels that were read from a canvas in `window.painted`.
const RECORD_PIXELS: &str = "
    const context = CanvasRenderingContext2D.prototype, { getImageData } = context;
    context.getImageData = function (...args) { return (window.painted = getImageData.apply(this, args)); };";

/// Returns the share of a GIF's picture that has another colour than the command's frame.
fn share_unlike_the_command(picture: &[u8], slides: &mut Slides, index: usize) -> f64 {
    let options =
        svg::Options { theme: svg::Coloring::Light, standalone: true, ..Default::default() };
    let frame = site::raster::Frame {
        svg: svg::to_svg(&slides.draw(index).expect("a frame"), &options),
        ms: 10,
    };
    let (scale, theme) = (slides.scale(), scene::tokens::Theme::Light);
    let animation =
        site::raster::Animation { frames: &[frame], scale, theme, description: "A frame" };
    let file = site::raster::Rasterizer::new(None).gif(&animation, |_| {}).expect("a GIF");
    let mut different = 0;
    decode_gif(&file, |expected, _| {
        // The two painters place the edges of letters slightly differently, so compare blocks.
        let block = |pixels: &[u8], corner: usize| -> u32 {
            (0..64).map(|at| u32::from(pixels[4 * (corner + at / 8 * 1280 + at % 8) + 1])).sum()
        };
        let corners = (0..160 * 90).map(|at| 8 * (at / 160 * 1280 + at % 160));
        different = corners
            .filter(|at| block(picture, *at).abs_diff(block(expected, *at)) > 64 * 48)
            .count();
    });
    different as f64 / (160.0 * 90.0)
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_gif_of_a_story_has_the_frames_of_the_command() {
    let reader = open_story_exports();
    reader.run(RECORD_PIXELS, &[]);
    let (mut delays, mut last) = (Vec::new(), Vec::new());
    decode_gif(&reader.save_file("Save a GIF", "cap-story.gif"), |picture, delay| {
        delays.push(delay);
        picture.clone_into(&mut last);
    });
    let story = slides::Story::from_json(&story().link_json()).expect("a story");
    let mut slides = Slides::of_story(&story, &Format::default()).expect("an animation");
    let rounded: Vec<u32> = slides.durations_ms().iter().map(|ms| (ms + 5) / 10 * 10).collect();
    assert_eq!(delays, rounded);
    let unlike = share_unlike_the_command(&last, &mut slides, delays.len() - 1);
    assert!(unlike < 0.005, "{unlike} of the last frame differs from the command's");
    let red = "return btoa(Array.from({ length: 1280 * 720 }, (_, at) => String.fromCharCode(painted.data[4 * at])).join(''))";
    let red = STANDARD.decode(reader.run(red, &[]).as_str().expect("a text")).expect("Base64");
    let errors = red.iter().zip(last.chunks(4)).map(|(red, pixel)| red.abs_diff(pixel[0]));
    let wrong = errors.filter(|error| *error > 32).count();
    assert!(wrong < 100, "{wrong} pixels of the last frame differ from the painted ones");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_animation_of_a_run_is_narrated_and_can_be_cancelled() {
    let reader = Reader::on_desktop("cap/?v=1&mode=cp&t=1");
    reader.open_exports();
    let (mut figure, _) = lab::open::link("cap?v=1&mode=cp").expect("a known diagram");
    run_to_end(&mut figure);
    let (from, to, poster) = (Time::ZERO, figure.end(), lessons::opening_time(&figure));
    let excerpt = Excerpt { view: 0, zoom: 1.0, from, to, poster };
    let expected = Slides::of_run(figure, excerpt, &Format::default()).durations_ms();
    // The narration determines the frames' durations, which are the worker's first answer.
    // Firefox's driver gives a script its own built-in classes, so this one names the page's.
    let record = "const { addEventListener } = Worker.prototype; \
        Worker.prototype.addEventListener = function (...args) { \
          addEventListener.call(this, 'message', ({ data }) => \
            data.answer instanceof window.Uint32Array && \
            (window.durations = [...data.answer])); \
          addEventListener.apply(this, args); \
        }";
    reader.run(record, &[]);
    reader.press_named("Save a GIF");
    assert_eq!(reader.wait_for("the frames", "return window.durations"), json!(expected));
    reader.assert_no_errors("during an export");
    reader.press_named("Cancel the export");
    reader.wait_for_text(".exports", "cap.gif was not saved: it was cancelled.");
    assert_eq!(reader.run("return Object.keys(files).length", &[]), 0);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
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
                  return ended && [videoWidth, videoHeight, currentTime > 10 && currentTime < 20]";
    assert_eq!(reader.wait_for("the video's end", played), json!([1280, 720, true]));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_story_without_images_prints_a_picture_of_each_step() {
    let browser = open_in_column(Screen::DESKTOP, &story().element_html(|_| None));
    wait_until_true(&browser, "shown('.authored').length");
    eval_on_figure(&browser, "dispatchEvent(new Event('beforeprint'))");
    let pictures = "[...figure.querySelectorAll('[slot=steps] > li > canvas')]";
    let distinct = format!("new Set({pictures}.map(canvas => canvas.toDataURL())).size");
    assert_eq!(eval_on_figure(&browser, &distinct), 2);
    if Capability::PrintMedia.is_supported() {
        browser.emulate_print();
        let is_printed =
            "canvas => canvas.checkVisibility() && canvas.offsetWidth > 300 && canvas.ariaLabel";
        wait_until_true(
            &browser,
            &format!("{pictures}.every({is_printed}) && !shown('canvas').length"),
        );
    }
    eval_on_figure(&browser, "dispatchEvent(new Event('afterprint'))");
    assert_eq!(eval_on_figure(&browser, &format!("{pictures}.length")), 0);
}
