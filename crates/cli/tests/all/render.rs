//! `bivalent render`.

use crate::call::{bivalent, call, folder};
use content::lessons;
use figure::image::{self, PrintOptions};
use machine::Time;
use std::fs;
use std::path::Path;

fn pixels(file: &Path) -> resvg::tiny_skia::Pixmap {
    resvg::tiny_skia::Pixmap::load_png(file).expect("a PNG")
}

#[test]
fn an_svg_shows_the_requested_time_and_theme() {
    let cluster =
        |args: &str| bivalent(&format!("render {args} --size 640x360 --view cluster")).out;
    let light = cluster("cap --at 2.2s --theme light");
    assert!(light.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"640\""));
    assert!(!light.contains("var(--"), "the colours must be literal");
    let dark = cluster("cap --at 2.2s --theme dark");
    assert_ne!(light, dark);
    assert_eq!(dark, cluster("cap?t=2.2 --theme dark"));
    assert_ne!(dark, cluster("cap --at 0.5s --theme dark"));
    // The link's time is drawn even if many events precede it.
    let long_run = "partitions?example=none&n=9&hb=10ms&len=9s";
    assert_eq!(cluster(&format!("{long_run}&t=8")), cluster(&format!("{long_run} --at 8s")));

    let file = folder("render").join("x.svg");
    let name = file.to_str().expect("text");
    assert_eq!(call(&["render", "cap", "-o", name], b"").status, 0);
    let auto = fs::read_to_string(file).expect("a picture");
    assert!(auto.contains("@media (prefers-color-scheme:dark)") && auto.contains("width=\"640\""));
}

#[test]
fn a_picture_contains_the_link_that_replays_it() {
    let draw = |link: &str| bivalent(&format!("render {link} --view cluster")).out;
    let permalink = bivalent("run cap?example=none --json").json()["permalink"].clone();
    let fp = permalink.as_str().and_then(|link| link.strip_prefix("cap?v=2&fp=")).expect("fp");
    let relative = draw("cap?example=none&n=5&t=1");
    assert!(
        relative.contains(&format!(">cap?v=2&amp;t=1&amp;fp={fp}</text>"))
            && !relative.contains("<a "),
        "{relative}"
    );
    let site = draw("https://example.org/atlas/cap/index.html?example=none&t=1#part");
    let address = format!("https://example.org/atlas/cap/?v=2&amp;t=1&amp;fp={fp}");
    for markup in [format!("<a href=\"{address}\">"), format!(">{address}</text>")] {
        assert!(site.contains(&markup), "{markup} is not in {site}");
    }
    // A long link is printed in full, and the picture gives up only three lines for it.
    let crashes = (0..200).map(|ms| format!("xA@0.{ms:03},rA@0.{ms:03}5"));
    let long = draw(&format!("cap?t=1&ev={}", crashes.collect::<Vec<_>>().join(",")));
    let line = |element: &str| Some(element.split_once('>')?.1.split_once("</text>")?.0.to_owned());
    let printed: String = long.split("<text").skip(1).filter_map(line).collect();
    assert!(
        printed.contains("rA@0.1995&amp;t=1&amp;fp=") && !long.contains("0 0 640 440"),
        "{long}"
    );

    let file = folder("signed").join("x.png");
    assert_eq!(bivalent(&format!("render cap?example=none&t=1 -o {}", file.display())).status, 0);
    let text = "Description\0\0\0\0\0cap?v=2&t=1";
    let png = fs::read(file).expect("a picture");
    assert!(png.windows(text.len()).any(|part| part == text.as_bytes()), "the PNG lacks the link");
}

#[test]
fn a_bare_id_is_the_start_and_the_option_opening_puts_a_script_on_it() {
    let start = lessons::of("cap").first_example();
    let draw = |args: &str| {
        let output = bivalent(&format!("render {args}"));
        assert_eq!(output.status, 0, "{args}: {}", output.err);
        output.out
    };
    assert!(draw("cap") == draw(&format!("{}&t={}", start.link, start.at)));
    assert!(draw("cap --opening") == draw("cap"));
    let script = "ev=ic1-1@0.5&t=1";
    let on_start = draw(&format!("cap?{script} --opening"));
    assert!(on_start == draw(&format!("cap?example={}&{script}", start.id)));
    assert!(on_start != draw(&format!("cap?{script}")));
    assert!(draw("cap?v=1&mode=cp --opening") == draw("cap?v=1&mode=cp"));
    let unknown = bivalent("render cpa --opening");
    assert!(unknown.status == 3 && unknown.err.contains("unknown diagram"), "{}", unknown.err);
}

#[test]
fn a_run_without_an_example_is_never_drawn_at_an_empty_moment() {
    for entry in catalogue::ENTRIES {
        let mut figure = entry.open(&params::Link::default());
        while figure.work(image::SLICE) {}
        let (time, end) = (figure.representative_time(), figure.end());
        // The stall of `hol` comes early, and a later picture does not show it.
        assert!(
            time >= end / 5 || entry.id == "hol",
            "{} is drawn at {time} s of {end} s",
            entry.id
        );
        let mut items_at = |time: Time| {
            figure.seek(time);
            image::print_scene(&mut figure, &PrintOptions::default()).items.len()
        };
        let most = (1..=4).map(|quarter| items_at(end * quarter / 4)).max().unwrap_or_default();
        let drawn = items_at(time);
        assert!(3 * drawn >= most, "{} draws {drawn} of {most} items at {time} s", entry.id);
    }
}

#[test]
fn an_early_violation_is_drawn_if_a_fault_precedes_it() {
    let link = "cap?mode=ap&pace=manual&clients=2&part=none&len=9s&ev=pCD@0.1,ic1-1@0.2,ic2-0@0.5";
    let (mut figure, _) = lab::open::link(link).expect("a known diagram");
    image::run_to_end(&mut figure);
    assert!((Time::ms(500)..Time::s(1)).contains(&figure.representative_time()));
}

#[test]
fn a_png_has_the_requested_size_scale_and_theme() {
    let file = folder("pixels").join("x.png");
    let name = file.to_str().expect("text");
    let draw = |args: &str| {
        let line = format!("render cap --view cluster --size 320x240 {args} -o {name}");
        assert_eq!(bivalent(&line).status, 0, "{line}");
        pixels(&file)
    };
    let plain = draw("");
    assert_eq!((plain.width(), plain.height()), (320, 240));
    assert!(plain.data() == draw("--theme light").data(), "a PNG is light by default");
    assert!(plain.data() != draw("--theme dark").data());
    let double = draw("--scale 2.5");
    assert_eq!((double.width(), double.height()), (800, 600));
}

#[test]
fn a_run_without_an_example_is_drawn_when_it_has_its_final_result() {
    for link in [
        "hol?v=1",
        "quorums?v=1&r=1&w=1",
        "flp-triangle?v=1",
        "evidence?v=1",
        "guarantees?v=1&rate=50",
        "guardian?v=1&guard=commit-wait&rate=50",
    ] {
        let (mut figure, _) = lab::open::link(link).expect("a known diagram");
        image::run_to_end(&mut figure);
        let [drawn, last] = [lessons::opening_time(&figure), figure.end()].map(|time| {
            figure.seek(time);
            figure.report().headline.tone
        });
        assert_eq!(drawn, last, "{link}");
    }
    assert!(bivalent("render hol?v=1").out.contains("packet 4 is lost"));
}

#[test]
fn an_explicit_size_is_exact_however_long_the_link_is() {
    let folder = folder("exact");
    for (writes, is_whole) in [(30, true), (200, false)] {
        let script: Vec<_> = (0..writes).map(|ms| format!("ic1-1@1.{ms:03}")).collect();
        let render = format!("render cap?len=2s&ev={} --size 480x360", script.join(","));
        let svg = bivalent(&render).out;
        assert!(svg.contains("0 0 480 360") && svg.contains("&amp;fp="), "{svg}");
        let last_line = svg.rsplit("<text").next().expect("the link");
        assert_eq!(last_line.contains("…</text>"), !is_whole, "{svg}");
        let [png, gif] = ["x.png", "x.gif"].map(|name| folder.join(name));
        assert_eq!(bivalent(&format!("{render} -o {}", png.display())).status, 0);
        assert_eq!(pixels(&png).height(), 360);
        assert_eq!(bivalent(&format!("{render} --at 0 -o {}", gif.display())).status, 0);
        assert_eq!(fs::read(gif).expect("a GIF")[8..10], 360_u16.to_le_bytes());
    }
}

#[test]
fn a_retired_view_draws_its_successor() {
    let dir = folder("retired-views");
    let (story, shown) = (dir.join("story.toml"), dir.display());
    let svg = |arguments: &str| {
        let output = bivalent(&format!("render {arguments} --no-link -o -"));
        assert_eq!((output.status, &*output.err), (0, ""), "{arguments}");
        output.out
    };
    let step = |link: &str, view: &str| {
        let steps =
            format!("[[examples.steps]]\nat = \"0s\"\nview = {view:?}\ncaption = \"A step\"\n");
        fs::write(&story, format!("[[examples]]\ntitle = \"Views\"\nlink = {link:?}\n{steps}"))
            .expect("a story");
        let output =
            bivalent(&format!("story render {} --no-animation -o {shown}", story.display()));
        assert_eq!(output.status, 0, "{link}, {view}: {}", output.err);
        fs::read_to_string(output.out.trim()).expect("the step's picture")
    };
    assert!(svg("cap?v=1&len=1s&view=all") == svg("cap?v=1&len=1s"));
    // One diagram is enough, because the catalogue's tests cover every id.
    let with_pane = |entry: &&'static figure::Entry| {
        let figure = entry.open(&params::Link::parse(entry.id).0);
        let exists = |pane: &&str| figure.pane_choices().iter().any(|it| it.id == *pane);
        let mut retired = entry.retired.iter();
        retired.find_map(|it| Some((entry.id, entry.views[0].id, it.id, it.pane.filter(exists)?)))
    };
    let (id, main, retired, pane) = catalogue::ENTRIES.iter().find_map(with_pane).expect("a pane");
    let successor = format!("{id}?panes={pane}");
    assert!(svg(&format!("{id} --view {retired}")) == svg(&successor));
    assert!(step(id, retired) == step(&successor, main));
}
