//! Pictures of stories, captioned GIFs, and the fonts of PNG and GIF files.

use crate::call::{Output, call, folder};
use catalogue::ENTRIES;
use figure::image::{self, PrintOptions};
use resvg::tiny_skia::Pixmap;
use scene::{Item, Scene};
use std::fs;
use std::path::Path;

const BANK: &str = include_str!("bank.toml");

/// Two steps at the start of a run, so that the animation has few pictures.
const SHORT: &str = r#"
version = 1
[[examples]]
title = "Short"
link = "cap?len=2s"
[[examples.steps]]
caption = "One."
highlight = ["n:A"]
question = { text = "Two?", answers = ["Yes", "No"], correct = "No" }
[[examples.steps]]
caption = "Three."
"#;

fn render_story(dir: &Path, story: &str, options: &str) -> Output {
    let mut args = vec!["story", "render", "-", "-o", dir.to_str().expect("a path")];
    args.extend(options.split_whitespace());
    call(&args, story.as_bytes())
}

/// A decoded GIF, with each frame as a viewer shows it.
struct Gif {
    size: (usize, usize),
    pictures: Vec<Vec<[u8; 3]>>,
    delays_ms: Vec<u32>,
    /// The first row that each frame changes.
    tops: Vec<usize>,
}

fn read_gif(file: &Path) -> Gif {
    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    let mut decoder = options.read_info(fs::File::open(file).expect("a file")).expect("a GIF");
    let size = (usize::from(decoder.width()), usize::from(decoder.height()));
    let mut gif = Gif { size, pictures: Vec::new(), delays_ms: Vec::new(), tops: Vec::new() };
    let mut canvas = vec![[0; 3]; size.0 * size.1];
    while let Some(frame) = decoder.read_next_frame().expect("a frame") {
        let [left, top, width] = [frame.left, frame.top, frame.width].map(usize::from);
        for (index, pixel) in frame.buffer.chunks(4).enumerate().filter(|(_, pixel)| pixel[3] > 0) {
            canvas[(top + index / width) * size.0 + left + index % width] =
                [pixel[0], pixel[1], pixel[2]];
        }
        gif.pictures.push(canvas.clone());
        gif.delays_ms.push(u32::from(frame.delay) * 10);
        gif.tops.push(top);
    }
    gif
}

/// Returns true if the picture has a pixel in the yellow of a highlight.
fn has_highlight(picture: &[[u8; 3]]) -> bool {
    picture.iter().any(|&[red, green, blue]| red > 225 && green > 210 && blue < 160)
}

#[test]
fn the_steps_take_the_options_of_render() {
    let dir = folder("slides-options");
    let first = |options: &str| {
        let output = render_story(&dir, SHORT, &format!("--no-animation {options}"));
        assert_eq!((output.status, &*output.err), (0, ""), "{options}");
        fs::read_to_string(dir.join("story-1.svg")).expect("a picture")
    };
    let plain = first("");
    assert!(
        plain.contains("viewBox=\"0 0 640 440\" class=\"bv-light\"") && !plain.contains("cap?")
    );
    assert!(first("--size 800x500 --theme dark").contains("0 0 800 500\" class=\"bv-dark\""));
    assert!(first("--view lanes") != plain && first("--link").contains(">cap?v=2"));
    assert!(!first("--legend").contains("0 0 640 440") && first("--link --no-link") == plain);
    for (options, width) in [("", 1280), ("--scale 0.5", 320)] {
        render_story(&dir, SHORT, &format!("--png --no-animation {options}"));
        assert_eq!(Pixmap::load_png(dir.join("story-2.png")).expect("a PNG").width(), width);
    }
}

#[test]
fn impossible_options_are_refused_and_write_nothing() {
    let dir = folder("slides-refused").join("out");
    for (options, message) in [
        ("--view clutser", "did you mean \"cluster\""),
        ("--scale 2 --no-animation", "add --png"),
        ("--gif --to 1s", "cannot be used with"),
        ("--gif --size 200x200", "at least 480x270"),
        ("--gif --scale 4", "5120x2880 exceeds the limit"),
        ("--size 4000x4000", "add --no-animation"),
    ] {
        let Output { status, err, .. } = render_story(&dir, SHORT, options);
        assert!(status == 3 && err.contains(message) && !dir.exists(), "{options}: {err}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_gif_holds_each_caption_question_and_answer_for_its_reading_time() {
    let dir = folder("slides-story");
    let output = render_story(&dir, SHORT, "--gif");
    assert!(
        output.err.is_empty() && output.out.ends_with("story-animation.gif\n"),
        "{}",
        output.err
    );
    let gif = read_gif(&dir.join("story-animation.gif"));
    assert_eq!((gif.size, &gif.delays_ms[..]), ((1280, 720), &[1_600, 4_600, 1_600, 3_600][..]));
    assert!(gif.tops[1] > 600 && gif.tops[2] > 600, "only the caption changes: {:?}", gif.tops);
    let highlights: Vec<bool> = gif.pictures.iter().map(|picture| has_highlight(picture)).collect();
    assert_eq!((highlights, gif.pictures[0][0]), (vec![true, true, true, false], [255; 3]));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_step_plays_without_highlights_and_a_long_caption_takes_several_pages() {
    let dir = folder("slides-pages");
    let long: String = (0..60).map(|number| format!("word{number} ")).collect();
    let steps =
        format!("caption = \"Zero.\"\n[[examples.steps]]\nat = \"5ms\"\ncaption = {long:?}");
    let story = SHORT.replace("caption = \"One.\"", &steps);
    let output = render_story(&dir, &story, "--gif --size 480x270 --legend");
    assert_eq!((output.status, &*output.err), (0, ""));
    let gif = read_gif(&dir.join("story-animation.gif"));
    assert!(gif.size.0 == 480 && gif.size.1 > 270, "{:?}", gif.size);
    assert!(!has_highlight(&gif.pictures[1]), "the second step plays");
    let holds = gif.pictures.iter().filter(|picture| has_highlight(picture)).count();
    assert_eq!(holds, 3 + 2, "three pages, the question and the answer");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_gif_of_a_run_plays_the_chosen_part() {
    let file = folder("slides-run").join("run.gif");
    let render = |options: &str| {
        let args = ["render", "cap", "-o", file.to_str().expect("a path")];
        call(&args.into_iter().chain(options.split(' ')).collect::<Vec<_>>(), b"")
    };
    let output = render("--from 1s --at 1.02s --theme dark --size 640x360 --scale 0.5");
    assert_eq!((output.status, &*output.err), (0, ""));
    let gif = read_gif(&file);
    assert_eq!((gif.size, gif.pictures[0][0]), ((320, 180), [0x1c, 0x20, 0x27]));
    let total: u32 = gif.delays_ms.iter().sum();
    assert!(gif.pictures.len() > 5 && (3_600..12_000).contains(&total), "{:?}", gif.delays_ms);
    let backwards = render("--from 2s --at 1s");
    assert!(backwards.status == 3 && backwards.err.contains("after its end"), "{}", backwards.err);
}

#[test]
fn the_steps_of_a_story_share_one_layout_and_stay_readable() {
    let story = content::story::parse(BANK).expect("a story").remove(0);
    let mut scenes: Vec<Scene> = Vec::new();
    let played = story.play(ENTRIES, |step| {
        let highlighted = image::print_scene(step.figure, &PrintOptions::default());
        step.figure.set_highlights(Vec::new());
        let plain = image::print_scene(step.figure, &PrintOptions::default());
        let added = highlighted.items.strip_prefix(&plain.items[..]).expect("the same picture");
        let is_frame =
            |item: &Item| matches!(item, Item::Rect { style, .. } if style.fill.is_none());
        assert!(added.iter().all(is_frame), "a highlight covers nothing: {added:?}");
        assert_eq!(added.is_empty(), step.step.highlight.is_empty());
        scenes.push(highlighted);
    });
    assert_eq!((played, scenes.len()), (Ok(Vec::new()), 5));
    let layout = |scene: &Scene| {
        let nodes =
            scene.hits.iter().filter(|hit| hit.focusable && hit.target.as_str().starts_with("n:"));
        (nodes.map(|hit| hit.rect).collect::<Vec<_>>(), scene.time_axis)
    };
    assert_eq!(layout(&scenes[0]).0.len(), 5);
    scenes.iter().for_each(|scene| assert_eq!(layout(scene), layout(&scenes[0])));
}

/// The tests' machine has Liberation Sans or Arial, which have Cyrillic letters.
#[test]
#[ignore = "slow: cargo xtask test"]
fn a_png_takes_other_scripts_from_installed_fonts_but_the_site_does_not() {
    let (dir, link) = (folder("slides-fonts"), "cap?names=A:Київ");
    let file = dir.join("names.png");
    let output = call(&["render", link, "--no-link", "-o", file.to_str().expect("a path")], b"");
    assert_eq!((output.status, &*output.err), (0, ""));
    let svg = call(&["render", link, "--no-link"], b"").out;
    let embedded = |svg: &str| site::raster::png(svg, 1.0, "").expect("an image");
    let boxes = embedded(&svg.replace("Київ", "□□□□"));
    assert!(embedded(&svg) == boxes);
    assert!(Pixmap::load_png(file).expect("a PNG") != Pixmap::decode_png(&boxes).expect("a PNG"));
}

#[test]
#[cfg(target_os = "linux")]
fn letters_without_a_font_are_reported() {
    let dir = folder("slides-no-fonts");
    let config = format!("<fontconfig><dir>{}</dir></fontconfig>", dir.display());
    fs::write(dir.join("fonts.conf"), config).expect("a file");
    let warning = |file: &str| {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.current_dir(&dir).env("FONTCONFIG_FILE", dir.join("fonts.conf"));
        let output = command.args(["render", "cap?names=A:東京,B:Łódź", "-o", file]).output();
        let output = output.expect("the command starts");
        assert!(output.status.success());
        String::from_utf8(output.stderr).expect("text")
    };
    let png = warning("x.png");
    assert!(png.contains("PNG and GIF files: 京 東\n") && png.contains("use SVG"), "{png}");
    assert_eq!(warning("x.pdf"), png);
    assert_eq!(warning("x.svg"), "");
}

#[test]
fn no_label_of_a_message_lies_across_a_partition() {
    let link = "cap?copies=5&lat=40ms&part=none&clients=2&pace=manual&merge=lww&len=3s\
                &ev=ic1-1@0.3,pCD@0.8,ic1-1@1,ic2-1@1.4&names=1:$100,2:$150,3:$80,x:balance";
    let link = params::Link::parse(link).0;
    let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    image::run_to_end(&mut figure);
    let mut labels = 0;
    for ms in (900..1800).step_by(10) {
        figure.seek(machine::Time::ms(ms));
        let scene = image::print_scene(&mut figure, &PrintOptions::default());
        let marks = scene.hits.iter().filter(|hit| hit.symbol == "cut");
        let boundary = marks.max_by(|a, b| a.rect.h.total_cmp(&b.rect.h)).expect("a partition");
        let x = boundary.rect.center().x;
        for item in &scene.items {
            let Item::Text { at, text, font, .. } = item else { continue };
            if text.starts_with('$') && font.size <= 13.0 {
                labels += 1;
                let half = scene::metrics::text_width(text, *font) / 2.0;
                assert!((at.x - x).abs() > half, "{text} at {ms} ms");
            }
        }
    }
    assert!(labels > 0);
}
