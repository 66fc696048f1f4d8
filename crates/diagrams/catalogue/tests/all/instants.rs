//! A drawn network shows one instant of its run, wherever the reader has moved the sliders.
//!
//! The network's painter records the time, the values and the crashes that it draws. These tests
//! compare that record with the sketch, which comes from a separate simulation of the same run.

use crate::first_screen::{PAGE_SIZES, draw_tabs, networks_in_tabs};
use crate::helpers::{assert_none, opening, selected, visible_controls};
use figure::curves::grid;
use figure::export::TraceKind;
use figure::sketch::{Actor, Fill, Look, Sketch, Status, Value};
use figure::{Entry, Figure, RunTarget};
use machine::Time;
use scene::{Color, DrawnNetwork, DrawnNode, Item, Scene, Shape};
use sim::Rng;

/// The diagrams whose networks rest on an outcome while the playhead moves on.
const RESTING: [&str; 1] = ["pacelc"];

/// The labels of the sliders for faults and delays.
const SLIDERS: [&str; 3] = ["latency", "message loss", "node crashes"];

/// The pages that need not have all of [`SLIDERS`].
const WITH_OTHER_SLIDERS: [&str; 3] = ["bivalence", "layers", "hol"];

const SEEDS: u64 = 228;

/// The number of random times at which each run is drawn, besides the times of its cues.
const TIMES: usize = 40;

/// Returns a page's start, and the page after seeded moves of its sliders, each with its moves.
pub fn moved_starts(entry: &'static Entry) -> impl Iterator<Item = (String, Figure)> {
    let moved = |seed| {
        let (mut figure, mut random, mut name) =
            (opening(entry.id), Rng::new(seed), "start".to_owned());
        let mut sliders = visible_controls(&figure);
        // A page without all three moves its own sliders.
        let has_all = SLIDERS.iter().all(|label| sliders.iter().any(|it| it.label == *label));
        sliders
            .retain(|it| if has_all { SLIDERS.contains(&it.label) } else { grid::is_slider(it) });
        let first = seed as usize % sliders.len().max(1);
        sliders.rotate_left(first);
        for spec in sliders.into_iter().take(1 + (random.bits() % 4) as usize) {
            // Most requests fail at the far end of a slider, so low values are more likely.
            let stops = 1 + random.bits() % ((spec.max - spec.min) / spec.step + 1);
            let stop = if spec.label == "node crashes" { stops - 1 } else { random.bits() % stops };
            let value = spec.text(spec.min + stop * spec.step);
            figure.adjust(spec.id, &value);
            while figure.work(10_000) {}
            name = format!("{name} {}={value}", spec.id);
        }
        (name, figure)
    };
    [("start".to_owned(), opening(entry.id))].into_iter().chain(sampling::seeds(SEEDS).map(moved))
}

#[test]
fn the_pages_with_a_timed_network_have_the_sliders_for_faults_and_delays() {
    let has_all = |entry: &&Entry| {
        let sliders = visible_controls(&opening(entry.id));
        SLIDERS.iter().all(|label| sliders.iter().any(|it| it.label == *label))
    };
    let mut others = selected();
    others.retain(|it| !has_all(it) && !WITH_OTHER_SLIDERS.contains(&it.id));
    assert_eq!(Vec::from_iter(others.iter().map(|it| it.id)), [""; 0]);
}

/// Returns the networks in all panes and tabs of the main picture, at the playhead.
fn networks(figure: &mut Figure) -> Vec<DrawnNetwork> {
    PAGE_SIZES.into_iter().flat_map(|size| networks_in_tabs(figure, size)).collect()
}

fn scenes(figure: &mut Figure) -> Vec<Scene> {
    PAGE_SIZES.into_iter().flat_map(|size| draw_tabs(figure, 0, size)).collect()
}

/// Returns true if a picture has a process, which then has to be in a recorded network.
fn draws_process(figure: &mut Figure) -> bool {
    let mut hits = scenes(figure).into_iter().flat_map(|scene| scene.hits);
    hits.any(|hit| matches!(hit.target.decode(), Some(RunTarget::Process(_))))
}

/// Returns the problems of the recorded examples at the playhead. A recording has no second
/// simulation, so it is compared with itself: its picture must not depend on earlier pictures.
fn recording_problems(figure: &mut Figure, drawn: &[DrawnNetwork]) -> Vec<String> {
    let (now, mut found) = (figure.now(), Vec::new());
    for detour in
        [figure.end(), Time::ZERO].into_iter().filter(|_| drawn.iter().any(|it| it.is_recording))
    {
        figure.seek(detour);
        networks(figure);
        figure.seek(now);
        if networks(figure) != drawn {
            found.push(format!("a recording at {now} s differs after a visit to {detour} s"));
        }
    }
    found
}

/// Returns the values in a text such as `2 | 3`. An empty register has none.
fn numbers(text: &str) -> Vec<u32> {
    text.split(|c: char| !c.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

/// Returns true if a node's text is a value, or the dash of an empty register.
fn shows_value(node: &DrawnNode) -> bool {
    node.value.contains(|c: char| c.is_ascii_digit() || c == '–')
}

/// Returns a replica's value of `x`, which is the register that a network shows.
fn shown_register(look: &Look) -> Option<&Value> {
    let mut values = std::iter::once(&look.value).chain(&look.other_values);
    values.find(|it| !it.text.contains('=') || it.text.contains('x'))
}

/// Returns true if a replica has the drawn values at a time. A replica that has crashed, or whose
/// latest value is not committed, may also show an earlier value.
fn holds(replica: &Actor, at: Time, drawn: &[u32]) -> bool {
    let agrees = |look: &Look| {
        let held = shown_register(look).map_or_default(|it| numbers(&it.text));
        held.is_empty() == drawn.is_empty() && drawn.iter().all(|it| held.contains(it))
    };
    let allows_earlier = |look: &Look| {
        look.status == Status::Crashed
            || shown_register(look).is_some_and(|it| it.fill == Fill::Pale)
    };
    let mut earlier = replica.looks.iter().take_while(|(since, _)| *since <= at);
    replica.looks_at(at).any(agrees)
        || replica.looks_at(at).any(allows_earlier) && earlier.any(|(_, look)| agrees(look))
}

/// Returns each way in which a drawn network differs from the run at the network's own time.
fn differences(network: &DrawnNetwork, run: &Sketch, playhead: Time) -> Vec<String> {
    let at = Time::us(network.at);
    if at > playhead.min(run.end) {
        return vec![format!("the network shows the later time {at} s")];
    }
    let mut found = Vec::new();
    for node in &network.nodes {
        let Some(replica) = run.actors.get(node.index).filter(|it| it.home.is_none()) else {
            found.push(format!("the run has no node {}", node.target));
            continue;
        };
        let name = &replica.target;
        if replica.looks_at(at).all(|it| (it.status == Status::Crashed) != node.is_crashed) {
            let drawn = if node.is_crashed { "crashed" } else { "running" };
            found.push(format!("{name} is wrongly drawn as {drawn} at {at} s"));
        }
        // A control run has the main run's faults, but its own values.
        let drawn = numbers(&node.value);
        let has_values = replica.looks.iter().any(|(_, look)| !look.value.text.is_empty());
        if network.is_main_run && has_values && shows_value(node) && !holds(replica, at, &drawn) {
            let held = replica.look(at).and_then(shown_register).map(|it| numbers(&it.text));
            let held = held.unwrap_or_default();
            found.push(format!("{name} shows {drawn:?}, but has {held:?} at {at} s"));
        }
    }
    found
}

/// Returns the crashes and restarts of a run that has no sketch. Its values are unknown.
fn crashes_in_trace(figure: &Figure) -> Sketch {
    let actor = |name: char| Actor {
        target: RunTarget::Process(&name.to_string()).into(),
        name: name.to_string(),
        home: None,
        looks: vec![(Time::ZERO, Look::default())],
    };
    let mut actors: Vec<Actor> = ('A'..='Z').map(actor).collect();
    figure.trace(&mut |event| {
        let status = match event.kind {
            TraceKind::Crash => Status::Crashed,
            TraceKind::Restart => Status::Running,
            _ => return,
        };
        let actor = actors.iter_mut().find(|it| event.process.as_ref() == Some(&it.name));
        actor
            .into_iter()
            .for_each(|it| it.looks.push((event.at, Look { status, ..Look::default() })));
    });
    Sketch { actors, end: figure.end(), ..Sketch::default() }
}

/// Draws a computed run at many times. Returns the problems of the first time that has any, and
/// adds the drawn networks to `seen`.
fn problems(figure: &mut Figure, seen: &mut Vec<DrawnNetwork>) -> Vec<String> {
    let sketch = figure.sheet().map(|sheet| sheet.runs[0].1.clone());
    let run = sketch.unwrap_or_else(|_| crashes_in_trace(figure));
    let (start, end) = (figure.episode_start(), figure.end().min(run.end));
    let mut random = Rng::new(end.as_us());
    let times = (0..TIMES).map(|_| start + Time::us(random.bits() % (end - start).as_us().max(1)));
    let cues = figure.narration().cues.into_iter().map(|cue| cue.at).filter(|at| *at <= end);
    let may_rest = RESTING.contains(&figure.entry().id);
    for at in [figure.now().min(end), end].into_iter().chain(cues).chain(times) {
        figure.seek(at);
        let drawn = networks(figure);
        let mut found = recording_problems(figure, &drawn);
        if !drawn.iter().any(|it| it.is_main_run) && draws_process(figure) {
            found.push("no network of the main run is drawn".to_owned());
        }
        for network in drawn.iter().filter(|it| !it.is_recording) {
            found.extend(differences(network, &run, at));
            if network.at < at.as_us() && !may_rest {
                found.push(format!("the network shows the time {} s", Time::us(network.at)));
            }
        }
        seen.extend(drawn);
        if !found.is_empty() {
            found.sort();
            found.dedup();
            return found.iter().map(|it| format!("{}: {it}", figure.link(true))).collect();
        }
    }
    Vec::new()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn after_any_move_a_network_shows_the_values_and_crashes_of_its_time() {
    let mut all = Vec::new();
    for entry in selected() {
        let mut seen = Vec::new();
        for (name, mut figure) in moved_starts(entry) {
            all.extend(problems(&mut figure, &mut seen).iter().map(|it| format!("{name}, {it}")));
        }
        if !seen.iter().any(|it| !it.is_recording) {
            continue;
        }
        // The sliders' crashes can be too rare for the sample of seeds.
        let mut crashed = opening(entry.id);
        let crash = format!("ev=xA@{}", Time::s(1).min(crashed.end() / 4));
        crashed.apply_action(&figure::Action::Set(crash)).expect("a crash");
        while crashed.work(10_000) {}
        all.extend(problems(&mut crashed, &mut seen));
        let nodes = seen.iter().filter(|it| it.is_main_run).flat_map(|it| &it.nodes);
        let has_values = stores_values(&opening(entry.id));
        if !nodes.clone().any(|it| it.is_crashed) || has_values && !nodes.clone().any(shows_value) {
            all.push(format!("{}: no crash or no value was compared", entry.id));
        }
    }
    assert_none(&all);
}

/// Returns true if the pictures have the painter's mark of the fault with this link code.
fn has_mark(scenes: &[Scene], networks: &[DrawnNetwork], code: &str) -> bool {
    let is_purple_arrow = |item: &Item| matches!(item, Item::Mark { shape: Shape::Arrow, style, .. } if style.fill == Some(Color::Purple));
    match code {
        "oAB" => scenes.iter().flat_map(|it| &it.items).any(is_purple_arrow),
        "xA" => networks.iter().flat_map(|it| &it.nodes).any(|it| it.is_crashed),
        _ => scenes
            .iter()
            .flat_map(|it| &it.hits)
            .any(|hit| hit.target.as_str() == "cut" || hit.symbol == "cut"),
    }
}

#[test]
fn every_stage_with_the_nodes_a_and_b_marks_their_faults_alike() {
    let (mut problems, mut count) = (Vec::new(), 0);
    for (entry, code) in
        selected().into_iter().flat_map(|it| ["oAB", "pA", "xA"].map(|code| (it, code)))
    {
        let mut figure = opening(entry.id);
        let at = figure.now();
        let fault = figure::Action::Set(format!("ev={code}@{}", at.min(Time::ms(100))));
        let is_accepted =
            figure.apply_action(&fault).is_ok() && figure.link(false).to_string().contains(code);
        while figure.work(10_000) {}
        let has_pair = |it: &DrawnNetwork| {
            !it.is_recording && it.nodes.iter().filter(|node| node.index < 2).count() == 2
        };
        let (mut pictures, mut drawn) = (Vec::new(), Vec::new());
        for at in [at.min(Time::ms(300)), at] {
            figure.seek(at);
            pictures.extend(scenes(&mut figure));
            drawn.extend(networks(&mut figure));
        }
        if is_accepted && drawn.iter().any(has_pair) {
            count += 1;
            let is_marked = has_mark(&pictures, &drawn, code);
            problems.extend((!is_marked).then(|| format!("{}: {code}", entry.id)));
        }
    }
    assert_none(&problems);
    assert!(count > 0 || selected().len() == 1, "no stage was checked");
}

/// Returns true if a replica in the sketch of a run has a number.
fn stores_values(figure: &Figure) -> bool {
    let runs = figure.sheet().map_or_default(|sheet| sheet.runs.clone());
    let mut looks = runs.iter().flat_map(|(_, run)| &run.actors).flat_map(|it| &it.looks);
    looks.any(|(_, look)| !numbers(&look.value.text).is_empty())
}

/// Returns a run in which A stores 2 instead of 1 at 1 s, and B, which has 1, crashes at 2 s.
fn constructed_run() -> Sketch {
    let look =
        |text, status| Look { value: Value::new(text, Fill::Solid), status, ..Look::default() };
    let actor = |name: &str, later| Actor {
        target: RunTarget::Process(name).into(),
        name: name.to_owned(),
        home: None,
        looks: vec![(Time::ZERO, look("1", Status::Running)), later],
    };
    let actors = vec![
        actor("A", (Time::s(1), look("2", Status::Running))),
        actor("B", (Time::s(2), look("1", Status::Crashed))),
    ];
    Sketch { actors, end: Time::s(4), ..Sketch::default() }
}

#[test]
fn the_comparison_finds_a_network_that_mixes_two_times() {
    let run = constructed_run();
    let compare = |ms, value_of_a: &str, is_b_crashed, is_main_run| {
        let node = |index: usize, value: &str, is_crashed| {
            let target = run.actors[index].target.clone();
            DrawnNode { index, target, value: value.to_owned(), is_crashed }
        };
        let nodes = vec![node(0, value_of_a, false), node(1, "1", is_b_crashed)];
        let network =
            DrawnNetwork { is_main_run, ..DrawnNetwork::new(Time::ms(ms).as_us(), nodes) };
        differences(&network, &run, Time::s(3)).join("; ")
    };
    assert_eq!([compare(500, "1", false, true), compare(3_000, "2", true, true)], ["", ""]);
    assert_eq!(compare(500, "1", true, true), "n:B is wrongly drawn as crashed at 0.5 s");
    assert_eq!(compare(500, "2", false, true), "n:A shows [2], but has [1] at 0.5 s");
    assert_eq!(compare(2_500, "1", true, true), "n:A shows [1], but has [2] at 2.5 s");
    assert_eq!(compare(2_500, "–", true, true), "n:A shows [], but has [2] at 2.5 s");
    assert_eq!(compare(3_500, "2", true, true), "the network shows the later time 3.5 s");
    // Only the crashes of a control run count.
    assert_eq!(compare(2_500, "1", false, false), "n:B is wrongly drawn as running at 2.5 s");
}
