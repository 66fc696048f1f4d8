//! Compares the pictures of known runs with golden files. `UPDATE=1` rewrites the files. Review the
//! differences afterwards.

use figure::image::BOOK_SIZE;
use figure::{Frame, MAIN_VIEW, View};
use machine::Time;
use params::Link;
use scene::{Point, Scene, append_scene};
use scene_checks::Validate;
use std::fs;
use std::path::Path;

/// Returns an SVG image of a link at a given time, with one row for each view that a page offers.
fn render(link: &str, at: Time) -> String {
    let (link, warnings) = Link::parse_stored(link);
    assert_eq!(warnings, [], "the link must be valid");
    let entry =
        catalogue::ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    while figure.work(10_000) || figure.work_auxiliary(10_000) {}
    figure.seek(at);
    let mut scene = Scene::default();
    let ((width, height), offered) = (BOOK_SIZE, figure.offered_views());
    for (view, View { id, tab, .. }) in entry.views.iter().enumerate() {
        if view == MAIN_VIEW || *tab || offered.contains(id) {
            let mut row = Scene::default();
            figure.draw_for_export(Frame { width, height, view, zoom: 1.0 }, &mut row);
            assert_eq!(row.validate(), Ok(()), "{link}, {id}");
            let corner = Point::new(0.0, scene.height);
            (scene.width, scene.height) = (width, scene.height + height);
            append_scene(&mut scene, row, corner);
        }
    }
    let (theme, standalone) = (svg::Coloring::Auto, true);
    svg::to_svg(
        &scene,
        &svg::Options { theme, title: entry.title, description: entry.purpose, standalone },
    )
}

#[test]
fn pictures_match_the_golden_files() {
    let runs = [
        ("available", "cap", Time::ms(1_300)),
        ("consistent", "cap?mode=cp&ev=xC@2,rC@2.1", Time::ms(2_200)),
        ("bridge", "cap?mode=cp&part=bridge&n=7&clients=4", Time::ms(1_500)),
        ("middle", "flp-triangle", Time::ms(250)),
        ("with-time", "flp-triangle?async=off&seed=3", Time::ms(400)),
        ("in-rounds", "flp-triangle?async=off&time=always&n=5", Time::ms(60)),
        ("undecided", "bivalence", Time::s(9)),
        ("waits", "bivalence?player=hand&ev=12@0", Time::s(1)),
        ("head-of-line", "hol?loss=0%&ev=d20@0", Time::ms(700)),
        ("header-compression", "hol?qpack=on&loss=0%&ev=d1@0", Time::ms(300)),
        ("suspected", "bivalence?protocol=chandra-toueg&inputs=101", Time::s(9)),
        ("one-way", "cap?part=oneway&merge=lww", Time::ms(1_500)),
        ("not-heard", "partitions?raft=on", Time::s(8)),
        ("every-kind", "partitions?show=table", Time::s(8)),
        (
            "expired",
            "evidence?pace=manual&jitter=0%&len=3500ms&ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
            Time::ms(2_900),
        ),
        (
            "votes",
            "evidence?check=majority&pace=manual&jitter=0%&len=3500ms&seed=4&\
             ev=ic1-1@0.3,zA@0.8,ic3-1@2,ic1-0@2.5,aA@2.8",
            Time::ms(2_900),
        ),
        (
            "split-brain",
            "guardian?pace=manual&jitter=0%&len=2500ms&ev=ic1-1@0.6,pDE@0.8,ic3-1@1.6,ic1-0@1.9",
            Time::ms(2_050),
        ),
        ("equivocation", "guardian?guard=pbft&n=4&q=2&jitter=0%&len=1s", Time::ms(300)),
        ("leader-lease", "evidence?check=leader&part=leader&drift=20%&reads=90%", Time::ms(2_400)),
        ("modes", "modes", Time::ms(2_700)),
        (
            "two-caches",
            "guarantees?cache=800ms&behind=1s&pace=manual&jitter=0%&len=4s&\
             ev=ic1-1@0.4,ic1-0@0.6,ic2-1@0.7,ic1-0@1.5,ic1-0@2.25",
            Time::ms(2_300),
        ),
        ("layers", "layers?async=off&from=cap", Time::s(4)),
        ("lifetimes", "evidence-cost?ev=xA@1.2", Time::ms(2_300)),
        ("quorums-meet", "quorums?system=grid&n=6", Time::ms(900)),
        ("quorums-miss", "quorums?r=2&w=2", Time::ms(900)),
        ("levels", "latency", Time::s(8)),
        ("without-leader", "latency?level=abd&in=dub.sin.tyo&eps=50ms", Time::s(8)),
        ("leaves", "pacelc?store=sloppy", Time::s(7)),
        ("frontier", "frontier?net=continents&runs=2", Time::s(3)),
        ("frontier-quorums", "frontier?store=quorums", Time::ms(1_250)),
        ("frontier-load", "frontier?net=continents&runs=2&x=write&y=load", Time::s(3)),
        ("silence", "partitions?on=all&way=both&loss=10%&show=belief", Time::s(8)),
    ];
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("golden");
    for (name, link, at) in runs {
        let (file, actual) = (folder.join(format!("{name}.svg")), render(link, at));
        if std::env::var_os("UPDATE").is_some() {
            fs::create_dir_all(&folder).expect("a folder");
            fs::write(&file, &actual).expect("a file");
        }
        let expected = fs::read_to_string(&file).expect("UPDATE=1 writes a missing picture");
        assert!(expected == actual, "{link} at {at} s no longer looks like {}", file.display());
    }
}
