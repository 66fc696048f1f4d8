//! Images and GIFs of a sketch, and of two runs in one sketch.

use crate::call::{bivalent, call, folder};

const RUN: &str = "cap?nodes=2&stored=on&clients=2&pace=manual&part=none&jitter=0&r=1&sync=0&w=1\
                   &ev=pB@0.9,ic2-0@1.1&view=sketch";
const PAIR: &str = "--against &ev=pB@0.9,ic1-1@1,ic2-0@1.1 --observer B --titles Idle|Busy";

fn svg(options: &str) -> String {
    bivalent(&format!("render {RUN} --no-link {options}")).out
}

fn height(svg: &str) -> u16 {
    svg.split("height=\"")
        .nth(1)
        .and_then(|rest| rest.split('"').next()?.parse().ok())
        .expect("a height")
}

#[test]
fn a_sketch_is_as_high_as_it_needs_and_shows_its_outcome() {
    let (one, two) = (svg(""), svg(PAIR));
    assert!(height(&one) < 200 && height(&two) > 2 * height(&one));
    assert_eq!(height(&svg("--size 400x300")), 300);
    assert_eq!(one, svg("--outcome"));
    assert!([">Idle<", ">Busy<", "stale<"].iter().all(|text| two.contains(text)), "{two}");
    let early = svg(&format!("{PAIR} --at 1.05"));
    assert!(early.contains("wrote 2") && !early.contains("stale"), "{early}");
}

#[test]
fn a_pair_that_cannot_be_drawn_is_an_error() {
    for (options, message) in [
        ("--observer B", "--against"),
        ("--against &ev= --observer Z", "\"Z\" is not a node"),
        ("--against hol --observer B", "different diagrams"),
        ("--against &ev= --observer B --view lanes", "needs the view sketch"),
    ] {
        let output = bivalent(&format!("render {RUN} {options}"));
        assert!(output.status == 3 && output.err.contains(message), "{}", output.err);
    }
}

#[test]
fn the_gif_of_a_sketch_has_only_the_picture_and_one_loop() {
    let file = folder("sketch-gif").join("sketch.gif");
    call(
        &["render", RUN, "--no-link", "--scale", "0.5", "-o", file.to_str().expect("a path")],
        b"",
    );
    let gif = gif::Decoder::new(std::fs::File::open(file).expect("a file")).expect("a GIF");
    assert_eq!((gif.width(), gif.height()), (640, height(&svg(""))));
    let delays: Vec<_> = gif.into_iter().map(|frame| frame.expect("a frame").delay).collect();
    assert!(delays.len() > 10 && (500..=1100).contains(&delays.iter().sum::<u16>()), "{delays:?}");
}

#[test]
fn a_sequence_is_complete_and_has_the_names_of_its_author() {
    let link = RUN.replace("view=sketch", "view=sequence&names=c2:Bob,B:Oslo,1:red");
    let svg = |options| bivalent(&format!("render {link} --no-link {options}")).out;
    let (one, two) = (svg(""), svg(PAIR));
    assert!(one.contains("Bob at Oslo: reads red"), "{one}");
    assert_eq!(one, svg("--outcome"));
    assert!(svg("--at 1.1").contains("Bob at Oslo: reads (pending)."));
    assert!(two.contains("Bob at Oslo: reads red: stale") && height(&two) > height(&one), "{two}");
}
