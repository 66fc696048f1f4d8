//! Sketches of `bivalence`, an author's order of deliveries, and the pairs of runs in the FLP proof.

use crate::first_screen::draw;
use crate::helpers::{intervene, metric_text, run};
use figure::Figure;
use figure::knowledge::{Incomparable, InputKind};
use figure::sketch::{Ending, Fill, Sketch};
use machine::Time;
use scene::{Item, Target};
use scene_checks::{Legibility, Validate};

const M_FIRST: &str = "order=CA,AB,BC,CA,start,AC:m,BC:k:late,C:silent,rest";
const K_FIRST: &str = "order=CA,AB,BC,CA,start,BC:k,AC:m:late,C:silent,rest";
const ROUND: &str = "proof=round&order=BA,CB,AC,BA,AB,BC";
const COIN: &str = "proof=round&coin=local&seed=3&order=BA,CB,BC,BA,AB,BC,BA,CB,BC,BA,AB,BC";
const MOMENTS: &str = "proof=moments&order=CA,AB,BC,CA,start,AB,BC:k,AC:m:late,CB,BC";

fn staged(keys: &str) -> Figure {
    let figure = run(&format!("bivalence?player=hand&{keys}"));
    assert!(figure.warnings().is_empty(), "{keys}: {:?}", figure.warnings());
    figure
}

fn sketch(figure: &Figure) -> &Sketch {
    &figure.sheet().expect("a sketch").runs[0].1
}

/// Returns the remark of each node at the playhead.
fn remarks(figure: &Figure) -> Vec<&str> {
    let looks = sketch(figure).actors.iter().filter_map(|actor| actor.look(figure.now()));
    looks.map(|look| look.remark.as_ref().map_or("", |(text, _)| text)).collect()
}

/// Returns the kind of the first input by which a node can tell two runs apart.
fn difference([first, second]: &[Figure; 2], node: &str) -> Option<InputKind> {
    let seen = first.observe(second, node, None).expect("comparable runs");
    let index = seen.difference?.index;
    seen.records.iter().find_map(|record| Some(record.inputs.get(index)?.kind))
}

/// Returns the texts and the labels of a view.
fn texts(figure: &mut Figure, view: &str) -> Vec<String> {
    let view = figure.entry().view_ids().position(|id| id == view).expect("a view");
    let scene = draw(figure, view, (900.0, 480.0));
    assert_eq!(scene.validate(), Ok(()));
    let text = |item| if let Item::Text { text, .. } = item { Some(text) } else { None };
    let labels = scene.hits.into_iter().map(|hit| hit.label);
    scene.items.into_iter().filter_map(text).chain(labels).collect()
}

#[test]
fn two_starts_that_differ_in_a_silent_node_look_the_same_to_the_others() {
    let runs = ["110", "111"].map(|inputs| staged(&format!("inputs={inputs}&order=C:silent,rest")));
    let found = ["A", "p2", "C"].map(|node| difference(&runs, node));
    assert_eq!(found, [None, None, Some(InputKind::Start)]);
    for figure in &runs {
        assert_eq!(remarks(figure), ["decides 1", "decides 1", "silent"]);
        assert_eq!(metric_text(&figure.report(), "crashes"), "0");
        let fills: Vec<Fill> = sketch(figure).messages.iter().map(|it| it.value.fill).collect();
        assert_eq!(fills, [Fill::Hollow, Fill::Hollow, Fill::Pale, Fill::Pale]);
    }
}

#[test]
fn the_order_of_two_messages_to_a_silent_node_is_invisible_to_the_others() {
    let mut runs = [M_FIRST, K_FIRST].map(staged);
    let found = ["A", "B", "C"].map(|node| difference(&runs, node));
    assert_eq!(found, [None, None, Some(InputKind::Message)]);
    assert_eq!(runs[0].end(), runs[1].end());
    for (figure, (first, late)) in runs.iter_mut().zip([("got m", "k"), ("got k", "m")]) {
        assert_eq!(remarks(figure), ["decides 0", "decides 0", "silent"]);
        let ignored = sketch(figure).messages.iter().filter(|it| it.ending == Ending::Ignored);
        assert_eq!(ignored.map(|it| &it.label).collect::<Vec<_>>(), [late]);
        assert_eq!(sketch(figure).start, Time::s(4));
        figure.seek(Time::s(5));
        assert_eq!(remarks(figure), ["", "", first]);
    }
    let starts = [staged(M_FIRST), run("bivalence?len=4")];
    assert_eq!(["A", "B", "C"].map(|node| difference(&starts, node)), [None; 3]);
}

#[test]
fn each_step_delivers_one_message_and_an_overtaken_one_waits_or_is_ignored() {
    for (figure, has_scheduler) in
        [(staged("order=BA,CB,AC,BA,AB,BC"), false), (run("bivalence?len=6"), true)]
    {
        let sketch = sketch(&figure);
        let arrived = sketch.messages.iter().filter(|it| it.ended <= sketch.end);
        let (ignored, delivered): (Vec<_>, Vec<_>) =
            arrived.partition(|it| it.ending == Ending::Ignored);
        assert_eq!((delivered.len(), !ignored.is_empty()), (6, has_scheduler));
        for late in ignored {
            assert!(delivered.iter().any(|it| (it.to, it.ended) == (late.to, late.ended)));
        }
    }
}

#[test]
fn a_node_knows_its_senders_but_not_the_steps_of_others() {
    let commuted = ["order=AB,BC", "order=BC,AB"].map(staged);
    assert_eq!(["B", "C"].map(|node| difference(&commuted, node)), [None; 2]);
    assert_eq!(difference(&["order=AC", "order=BC"].map(staged), "C"), Some(InputKind::Message));
    // Only after a crash does the graph renumber the rounds of A and B.
    let slow = ["inputs=100&order=C:silent,rest", "inputs=100&crashed=p3&order=rest"].map(staged);
    assert_eq!(["A", "B"].map(|node| difference(&slow, node)), [None; 2]);
    let error = |keys, node| slow[0].observe(&staged(keys), node, None).err();
    assert_eq!(error("coin=parity", "A"), Some(Incomparable::DifferentPrograms));
    assert_eq!(error("order=AB", "D"), Some(Incomparable::UnknownNode("D".into())));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_node_knows_its_coins_clocks_and_suspicions() {
    let tossed =
        |seed| staged(&format!("coin=local&crashed=p3&inputs=100&order=AB,BA,BA&seed={seed}"));
    let found = (1..8).map(|seed| {
        let runs = [0, seed].map(tossed);
        let has_same_vote = sketch(&runs[0]).actors[0] == sketch(&runs[1]).actors[0];
        assert_eq!(difference(&runs, "A"), (!has_same_vote).then_some(InputKind::Choice));
        has_same_vote
    });
    assert!((1..7).contains(&found.filter(|same| *same).count()));
    let clocks = ["none", "p3"].map(|it| staged(&format!("clocks=on&gst=1&order=AB&crashed={it}")));
    assert_eq!(difference(&clocks, "A"), Some(InputKind::Timeout));
    let figure = run("bivalence?protocol=chandra-toueg&crashed=p3");
    let records = ["A", "B"].map(|node| figure.observe(&figure, node, None).expect("a record"));
    let inputs = records.iter().flat_map(|seen| &seen.records[0].inputs);
    let count = inputs.filter(|input| input.kind == InputKind::Timeout).count();
    assert!(count > 0);
    assert_eq!(count.to_string(), metric_text(&figure.report(), "suspicions"));
}

#[test]
fn a_sketch_shows_the_outcome_of_each_node() {
    for (keys, expected) in [
        ("protocol=wait-all&order=rest", ["decides 0"; 3]),
        ("protocol=wait-all&crashed=p3&order=rest", ["blocked", "blocked", ""]),
        ("protocol=wait-all&order=C:silent,rest", ["", "", "silent"]),
        ("protocol=wait-all&order=C:silent,rest,CA", ["decides 0", "", ""]),
        ("protocol=wait-one&order=AB,BA,AC", ["decides 1", "decides 1", "decides 0"]),
        ("order=AB,BA,AB,BA,rest", ["decides 1"; 3]),
        ("order=CA,CB,rest", ["decides 0"; 3]),
    ] {
        assert_eq!(remarks(&staged(keys)), expected, "{keys}");
    }
}

#[test]
fn a_bad_order_warns_and_a_reader_can_leave_a_good_one() {
    for item in ["AD", "AA", "é", "C:silent:late", "AC:mm", "CB", "AB:late", "AC:late"] {
        let figure = run(&format!("bivalence?player=hand&order=AB,{item},BA"));
        assert_eq!((figure.warnings().len(), figure.end()), (1, Time::s(1)), "{item}");
    }
    let bounded = run("bivalence?player=hand&coin=own&inputs=100&order=C:silent,rest");
    assert_eq!(bounded.warnings().len(), 1);
    let mut figure = staged(M_FIRST);
    figure.seek(Time::s(4));
    assert!(figure.apply_action(&intervene("32")).is_ok());
    let replayed = run(&figure.link(false).to_string());
    assert_eq!((replayed.end(), &*metric_text(&replayed.report(), "bivalent")), (Time::s(5), "5"));
}

#[test]
fn letters_replace_the_ids_in_every_view_at_every_step() {
    for keys in ["len=16", M_FIRST, "player=chance", "protocol=wait-all&crashed=p1"] {
        let mut figure = run(&format!("bivalence?names=p1:A,p2:B,p3:C&{keys}"));
        let mut all: Vec<String> = figure.narration().cues.into_iter().map(|it| it.text).collect();
        for step in 0..=16 {
            figure.seek(Time::s(step));
            for (view, panes) in [("path", "summary"), ("path", ""), ("why", ""), ("sketch", "")] {
                figure.set_panes(panes).expect("known panes");
                all.extend(texts(&mut figure, view));
            }
            let report = figure.report();
            all.extend(report.caption.into_iter().chain([report.headline.sentence]));
            all.extend(report.verdicts.into_iter().map(|it| it.explanation));
            all.extend(figure.text_alternative().rows.concat());
            all.extend(figure.take_log_lines().into_iter().map(|line| line.text));
        }
        all.retain(|text| ["p1", "p2", "p3"].iter().any(|id| text.contains(id)));
        assert!(all.is_empty(), "{keys}: {all:?}");
    }
}

#[test]
fn both_ids_of_a_node_name_and_highlight_it() {
    let mut figure = staged("names=p1:Oslo,C:p&order=AB");
    let names: Vec<&str> = sketch(&figure).actors.iter().map(|it| &*it.name).collect();
    assert_eq!(names, ["Oslo", "B", "p"]);
    let view = figure.entry().sketch_view().expect("a sketch");
    let [none, letter, id] = ["n:D", "n:B", "n:p2"].map(|target| {
        figure.set_highlights(vec![Target::parse(target)]);
        draw(&mut figure, view, (600.0, 300.0)).items
    });
    assert!(letter == id && letter != none);
}

#[test]
fn each_moment_for_m_agrees_with_a_run_that_delivers_m_there() {
    let others = ["AB", "BC", "CB", "BC"];
    let mut figure = staged(MOMENTS);
    let shown = texts(&mut figure, "why");
    let rows: Vec<_> = shown.iter().filter(|it| it.starts_with("m arrives")).collect();
    assert_eq!(rows.len(), 5);
    for (wait, possible) in ["only 0", "only 0", "0 or 1", "0 or 1", "only 1"].iter().enumerate() {
        let m = if wait < 2 { "AC" } else { "AC:late" };
        let real = staged(&format!("order=CA,AB,BC,CA,{},{m}", others[..wait].join(",")));
        assert!(real.text_alternative().caption.contains(possible), "{wait}");
        assert!(rows[wait].contains(possible), "{rows:?}");
    }
    for (wait, forced) in [(1, "0"), (4, "1"), (7, "1")] {
        let report = staged(&format!("{MOMENTS}&wait={wait}")).report();
        assert_eq!(metric_text(&report, "forced"), forced);
    }
    let shown = texts(&mut staged("proof=moments&order=AB:m,BC"), "why");
    assert_eq!(shown.iter().filter(|it| it.starts_with("m arrives")).count(), 1);
}

#[test]
fn the_tree_of_futures_and_the_round_follow_the_run() {
    for (keys, prefix, expected) in [
        ("proof=futures", "forces ", "01"),
        ("proof=futures&inputs=111", "forces ", "1111111"),
        (ROUND, "default: ", "0"),
        (ROUND, "Same ", "votes"),
        ("proof=round&order=CA,BA:late", "Same ", ""),
        (COIN, "coin: ", "1"),
        (COIN, "Deci", "sion"),
        // Only A has finished the round, and it has decided.
        ("proof=round&inputs=111&order=BA,CB,BC,BA", "Deci", "sion"),
        ("proof=round&order=BA,CB,BC,BA", "Deci", ""),
    ] {
        let shown = texts(&mut staged(keys), "why");
        let found: String = shown.iter().filter_map(|it| it.strip_prefix(prefix)).collect();
        assert_eq!(found, expected, "{keys}");
    }
}

#[test]
fn the_authors_pictures_are_legible_on_a_phone() {
    let notices = ["proof=moments", "proof=round&protocol=wait-all"];
    for keys in [ROUND, COIN, MOMENTS, "proof=futures", "proof=chain", "proof=flip", "proof=orders"]
        .into_iter()
        .chain(notices)
    {
        let mut figure = staged(keys);
        let view = figure.entry().view_ids().position(|id| id == "why").expect("a view");
        for width in [320.0, 640.0] {
            let scene = draw(&mut figure, view, (width, 340.0));
            assert_eq!(scene.illegible_texts(11.0), [""; 0], "{keys} at {width} px");
            assert_eq!(scene.unfitted, [], "{keys} at {width} px");
        }
    }
}

#[test]
fn a_brief_sketch_has_only_the_delivered_messages() {
    let figure = staged("order=brief,AB,CA");
    let contents: Vec<_> = sketch(&figure).messages.iter().map(|it| &*it.contents).collect();
    assert_eq!(contents, ["vote 1", "vote 0"]);
    let lettered = staged("order=brief,AB:m,CA");
    assert!(sketch(&lettered).messages.iter().all(|it| it.contents.is_empty()));
}

#[test]
fn the_round_shows_delays_only_if_they_hinder_a_decision() {
    for (inputs, has_delays) in [("110", true), ("111", false)] {
        let shown = texts(&mut staged(&format!("{ROUND}&inputs={inputs}")), "why");
        assert_eq!(shown.iter().any(|it| it == "delayed"), has_delays, "{inputs}");
    }
}

#[test]
fn one_step_of_the_proof_appears_alone_with_the_authors_letters() {
    let mut figure = staged(&format!("proof=delay&{K_FIRST}"));
    figure.seek(Time::s(4));
    let shown = texts(&mut figure, "why").join("\n");
    assert!(shown.contains("Why m must wait") && shown.contains("With k first"), "{shown}");
    assert!(!shown.contains("commute") && !shown.contains("reorder"), "{shown}");
}

#[test]
fn the_result_and_the_caption_describe_the_selected_moment_for_m() {
    let mut figure = staged(MOMENTS);
    for (wait, sentence) in [
        ("1", "With a delay of 1 delivery, m leaves only 0 possible."),
        ("2", "With a delay of 2 deliveries, m leaves both decisions possible."),
        ("0", "With a delay of 0 deliveries, m leaves only 0 possible."),
        ("7", "With a delay of 4 deliveries, m leaves only 1 possible."),
    ] {
        figure.set_param("wait", wait).expect("a delay");
        while figure.work(10_000) {}
        assert_eq!(figure.conclusion(figure.now()), sentence);
        assert_eq!(figure.report().headline.sentence, sentence);
        assert!(figure.reason().expect("an answer").text.ends_with(sentence));
    }
}
