//! A picture keeps its size on paper, and its printed link keeps its run.

use crate::call::{call, folder};
use figure::image::{PrintedLink, append_footers};
use params::Link;
use scene::{Item, Scene};
use std::fs;

const HANDOUT: &str = "https://example.org/bivalent/latency/?v=1&writes=local&pace=manual&\
    timeout=600ms&tries=5&values=ordered&len=4.5s&sla=200ms&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.1,ic1-1@2,ic3-0@2.1,ic1-1@3&t=1.5";

/// Returns the lines of the link below a picture of this width.
fn printed_lines(link: &str, width: u32) -> Vec<String> {
    let svg = call(&["render", link, "--size", &width.to_string()], b"").out;
    let text = |element: &str| Some(element.split_once('>')?.1.split_once("</")?.0.to_owned());
    let texts = svg.split("<text").skip(1).filter_map(text).map(|it| it.replace("&amp;", "&"));
    texts.skip_while(|it| !it.contains("?v=2&")).collect()
}

/// Returns the lines of any link at the width of a phone. A page prints a scenario's text too.
fn narrow_lines(link: &str) -> Vec<String> {
    let mut scenes = [Scene::default()];
    append_footers(&mut scenes, &[], Some(&PrintedLink::new(link, (360.0, 240.0), false)));
    let text = |item: &Item| match item {
        Item::Text { text, .. } => Some(text.clone()),
        _ => None,
    };
    scenes[0].items.iter().filter_map(text).collect()
}

/// Asserts that a space at each line break changes neither the run nor the scenario's text.
fn assert_survives_spaces(lines: &[String]) {
    let [whole, spaced] = ["", " "].map(|separator| lines.join(separator));
    let [expected, found] = [&whole, &spaced].map(|link| call(&["run", link, "--trace"], b""));
    assert!(lines.len() > 1 && !expected.out.is_empty(), "{whole}: {}", expected.err);
    assert!(found.out == expected.out && found.err == expected.err, "{spaced}: {}", found.err);
    assert_eq!(Link::parse(&spaced).0.scenario, Link::parse(&whole).0.scenario, "{spaced}");
}

#[test]
fn a_printed_link_breaks_between_keys() {
    for width in [360, 480, 640] {
        let lines = printed_lines(HANDOUT, width);
        assert!(lines.iter().rev().skip(1).all(|line| line.ends_with('&')), "{lines:?}");
        assert_survives_spaces(&lines);
    }
}

#[test]
fn a_key_that_is_longer_than_a_line_survives_its_breaks() {
    let step = |value| format!("Alice writes {value} at A\nBob reads at B\n");
    let writes: String = (2..8).map(step).collect();
    let scenario = call(&["scenario", "-"], format!("cap?v=1&n=3\n{writes}").as_bytes()).out;
    let long_name = format!("cap?v=1&len=1s&names=c1:{}", "%E7%88%B1".repeat(10));
    assert!(Link::parse(&scenario).0.scenario.is_some(), "{scenario}");
    for link in [scenario.trim(), &long_name] {
        let lines = narrow_lines(link);
        assert_eq!(lines.concat(), link);
        assert!(lines.iter().rev().skip(1).any(|line| !line.ends_with('&')), "{lines:?}");
        assert!(lines.iter().all(|line| !line.ends_with('-') && line.len() < 90), "{lines:?}");
        assert_survives_spaces(&lines);
        assert!(!Link::parse(&lines.join(" ")).0.names.contains('\u{fffd}'), "{lines:?}");
    }
}

#[test]
fn a_png_states_the_density_of_its_scale() {
    let file = folder("density").join("x.png");
    for (scale, pixels_per_metre) in [("1", 3_780_u32), ("3", 11_339)] {
        let path = file.to_str().expect("a path");
        call(&["render", "cap?t=1", "--size", "360", "--scale", scale, "-o", path], b"");
        let density = pixels_per_metre.to_be_bytes();
        let chunk = [&b"pHYs"[..], &density, &density, &[1]].concat();
        let png = fs::read(&file).expect("a picture");
        assert!(png.windows(chunk.len()).any(|part| part == chunk), "scale {scale}");
    }
}
