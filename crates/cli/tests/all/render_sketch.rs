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
fn a_panel_of_logs_is_as_high_as_its_rows_if_only_its_width_is_given() {
    let height_with = |options: &str| {
        height(&bivalent(&format!("render cap?mode=cp&view=logs&{options} --no-link")).out)
    };
    assert_eq!(["n=3 --size 700", "n=5 --size 700"].map(height_with), [272, 400]);
    assert_eq!(["n=3", "n=3 --size 700x500"].map(height_with), [440, 500]);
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

#[test]
fn a_width_alone_chooses_the_height() {
    assert_eq!(svg("--size 640"), svg(""));
    let main_picture = |width: u16| height(&svg(&format!("--view cluster --size {width}")));
    assert_eq!([360, 640, 1280].map(main_picture), [340, 440, 880]);
}

#[test]
fn an_export_has_the_whole_scenario_or_warns() {
    let render = |writes: usize, options: &str| {
        let lines = (1..=writes).map(|it| format!("Alice writes v{it} at A\nBob reads at B\n"));
        let text = format!("cap?n=3\n{}", lines.collect::<String>());
        let link = call(&["scenario", "--plain", "-"], text.as_bytes()).out;
        let output = bivalent(&format!("render {} --no-link {options}", link.trim()));
        assert_eq!(output.status, 0, "{}", output.err);
        (output.out.contains("Part of the run"), output.err)
    };
    for options in ["", "--size 360", "--size 1200x8000"] {
        assert_eq!(render(15, options), (false, String::new()), "{options}");
    }
    let (is_part, warning) = render(15, "--size 700x500");
    assert!(is_part && warning.contains("The whole run needs a height of"), "{warning}");
    let (is_part, warning) = render(200, "");
    assert!(is_part && warning.contains("more than 16000 pixels"), "{warning}");
}

#[test]
fn an_export_warns_if_its_recording_ends_early() {
    let text =
        b"cap?mode=cp&n=5\nA times out\nAlice writes 1 at A\nwait 170s\nwait 170s\nBob reads at A";
    let link = call(&["scenario", "--plain", "-"], text).out;
    let warning = |options| bivalent(&format!("render {} {options}", link.trim())).err;
    assert!(warning("").contains("too many events"));
    assert_eq!(warning("--at 2"), "");
}

#[test]
fn a_legend_explains_only_the_symbols_in_the_picture() {
    let sequence = svg("--view sequence --legend");
    for name in ["Partition or cut link", "Message", "Request, from its start to its answer"] {
        assert!(sequence.contains(&format!(">{name}<")), "{name}");
    }
    assert!(!sequence.contains(">Crash<") && !sequence.contains(">Client<"));
    let sketch = svg("--legend");
    assert!(sketch.contains(">Client<") && sketch.contains(">Partition or cut link<"));
}
