//! The replay after a change of a control, and the gestures that cut and heal the network.

use crate::helpers::{assert_none, finish, intervene, open, opening, selected, visible_controls};
use figure::PlaybackCommand::{Keep, OfferReplay, ReplayToResult};
use figure::{Change, CueKind, Director, Figure, Frame, Narration, PlaybackState, Reaction};
use machine::Time;
use params::Kind;
use scene::{Point, Scene, Target};

/// A write, and then a read that is stale because B is cut off. With `r=2`, the read fails.
const STALE: &str = "cap?nodes=2&r=1&w=1&pace=manual&part=none&jitter=0&values=ordered&sync=0\
                     &homes=A.B&len=6s&ev=pB@0.05,ic1-1@0.1,ic2-0@1&t=5";

const CHOICE: Change<'_> = Change::Control("mode", "cp");
const SLIDER: Change<'_> = Change::Control("r", "2");

/// Changes the state of a paused page.
type Page = fn(&mut PlaybackState);

fn computed(link: &str) -> Figure {
    let mut figure = open(link);
    while figure.work(10_000) {}
    figure
}

fn react(figure: &mut Figure, change: Change<'_>, page: Page) -> Reaction {
    let moment = figure.now();
    let mut state = PlaybackState { moment, intended_moment: moment, ..PlaybackState::default() };
    page(&mut state);
    let reaction = figure.react(change, state);
    while figure.work(10_000) {}
    reaction
}

#[test]
fn a_choice_replays_and_a_slider_offers_the_replay() {
    let commands =
        |page: Page| [CHOICE, SLIDER].map(|it| react(&mut computed(STALE), it, page).command);
    assert_eq!(commands(|_| {}), [ReplayToResult, OfferReplay]);
    assert_eq!(commands(|it| it.reduces_motion = true), [OfferReplay; 2]);
    assert_eq!(commands(|it| it.is_playing = true), [ReplayToResult, Keep]);
    assert_eq!(commands(|it| it.director = Director::Author), [Keep; 2]);
    assert_eq!(commands(|it| it.director = Director::Cycle), [Keep; 2]);
    assert_eq!(commands(|it| it.director = Director::Task), [Keep; 2]);
    assert_eq!(commands(|it| it.is_timeless = true), [Keep; 2]);
    for change in
        [Change::Phrase("mode=cp"), Change::Setting("mode", "cp"), Change::Control("mode", "?")]
    {
        assert_eq!(react(&mut computed(STALE), change, |_| {}).command, Keep, "{change:?}");
    }
}

#[test]
fn a_replay_starts_with_the_request_whose_outcome_differs_from_before_the_drag() {
    let mut figure = computed(STALE);
    let mut first_cue = |change, page: Page| {
        let result = react(&mut figure, change, page).moment;
        let start = Some(figure.replay_start(result)).filter(|at| *at != figure.episode_start())?;
        figure.narration().cue_at(start).map(|cue| cue.kind)
    };
    assert_eq!(first_cue(SLIDER, |_| {}), Some(CueKind::Read));
    let latency = |value| Change::Control("lat", value);
    assert_eq!(first_cue(latency("21ms"), |it| it.continues_gesture = true), Some(CueKind::Read));
    assert_eq!(first_cue(latency("22ms"), |_| {}), None);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_main_choice_replays_a_part_of_its_run() {
    for entry in selected() {
        let link = crate::lessons::full(entry.id);
        for spec in visible_controls(&open(&link)) {
            let values = match spec.kind {
                // The subject's menu opens an example instead.
                _ if entry.subjects.contains(&spec.id) => continue,
                Kind::Choice(options) => options.iter().map(|it| it.id).collect(),
                Kind::Switch => vec!["off", "on"],
                _ => continue,
            };
            for value in values {
                let mut figure = computed(&link);
                let Reaction { moment, command, .. } =
                    react(&mut figure, Change::Control(spec.id, value), |_| {});
                let start = figure.replay_start(moment);
                let case =
                    format!("{} {}={value}: {command:?} {start}..{moment}", entry.id, spec.id);
                assert_ne!(command, OfferReplay, "{case}");
                assert!(
                    command != ReplayToResult || start < moment || moment == Time::ZERO,
                    "{case}"
                );
                let replay = figure.abridged_narration(0, start..moment, REPLAY_MS);
                assert!(replay.duration_ms() <= REPLAY_MS, "{case}");
                assert_eq!(hurried_sentences(&replay), [""; 0], "{case}");
            }
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_example_of_every_subject_replays_in_readable_sentences() {
    for entry in selected().into_iter().filter(|entry| !entry.subjects.is_empty()) {
        for example in &crate::lessons::of(entry.id).examples {
            let figure = computed(&example.link);
            let part = figure.replay_start(example.at)..example.at;
            let replay = figure.abridged_narration(0, part, REPLAY_MS);
            assert!(replay.duration_ms() <= REPLAY_MS, "{}", example.link);
            assert_eq!(hurried_sentences(&replay), [""; 0], "{}", example.link);
        }
    }
}

/// The playing time that `web/js/figure/replay.js` gives to a replay.
const REPLAY_MS: u32 = 7_500;

/// Returns the sentences that playback shows for less than their reading time.
fn hurried_sentences(narration: &Narration) -> Vec<&str> {
    let end = narration.time_after(u32::MAX);
    let shown = narration.cues.iter().filter(|cue| !cue.is_skipped && cue.at < end);
    let ends = shown.clone().skip(1).map(|next| next.at).chain([end]);
    let is_hurried = |(cue, until): &(&figure::Cue, Time)| {
        let ms = narration.ms_until(*until) - narration.ms_until(cue.at);
        // Each change of speed rounds the time down to a millisecond.
        ms + 50 < cue.reading_ms()
    };
    shown.zip(ends).filter(is_hurried).map(|(cue, _)| cue.text.as_str()).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_run_with_many_faults_plays_for_at_most_thirty_seconds_in_readable_sentences() {
    let (mut problems, mut abridged) = (Vec::new(), 0);
    for entry in selected() {
        let faults = visible_controls(&opening(entry.id)).into_iter().filter(|spec| spec.fault);
        for spec in faults {
            let values = if spec.id == "loss" { ["10%", "50%"] } else { ["18", "54"] };
            for value in values {
                let mut figure = opening(entry.id);
                let case = format!("{} {}={value}", entry.id, spec.id);
                react(&mut figure, Change::Control(spec.id, value), |_| {});
                assert_ne!(figure.link(false), opening(entry.id).link(false), "{case}");
                let narration = figure.narration();
                let (ms, hurried) = (narration.duration_ms(), hurried_sentences(&narration));
                if ms > 30_000 || !hurried.is_empty() {
                    problems.push(format!("{case} plays for {ms} ms, and hurries {hurried:?}"));
                }
                abridged += usize::from(narration.cues.iter().any(|cue| cue.is_skipped));
            }
        }
    }
    assert_none(&problems);
    assert!(abridged >= 3 || selected().len() < catalogue::ENTRIES.len(), "{abridged} runs");
}

#[test]
fn a_long_script_without_random_faults_keeps_all_its_sentences() {
    let faults = (1..=12).map(|second| format!("xB@{second},rB@{second}.5")).collect::<Vec<_>>();
    let link = format!("cap?pace=manual&part=none&len=15s&ev={}", faults.join(","));
    let narration = computed(&link).narration();
    assert!(narration.duration_ms() > 30_000 && narration.cues.iter().all(|cue| !cue.is_skipped));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_setting_that_changes_nothing_says_so() {
    let (run, result) = (
        Some("Your change has no effect on this run."),
        Some("Your change alters the run, but not this result."),
    );
    let mut problems = Vec::new();
    for (id, changes, expected) in [
        ("quorums", &[("timeout", "3s")][..], run),
        ("evidence", &[("clock", "ticks")], result),
        ("cap", &[("sync", "10s")], result),
        ("cap", &[("jitter", "30%")], result),
        ("cap", &[("seed", "1575")], result),
        ("cap", &[("part", "minority")], run),
        ("modes", &[("local", "off")], run),
        ("cap", &[("mode", "cp")], None),
        ("cap", &[("lat", "50ms")], None),
        ("cap", &[("loss", "1%")], None),
        ("quorums", &[("timeout", "3s"), ("r", "2")], None),
        ("quorums", &[("timeout", "3s"), ("timeout", "2200ms")], None),
    ] {
        let mut figure = opening(id);
        for (key, value) in changes {
            while figure.work_auxiliary(100_000) {}
            react(&mut figure, Change::Control(key, value), |_| {});
        }
        while figure.work_auxiliary(100_000) {}
        let remark = figure.report().unchanged;
        problems.extend((remark != expected).then(|| format!("{id} {changes:?}: {remark:?}")));
    }
    assert_none(&problems);
}

fn draw(figure: &mut Figure, view: usize) -> Scene {
    let mut scene = Scene::default();
    figure.draw(Frame { width: 902.0, height: 460.0, view, zoom: 1.0 }, &mut scene);
    scene
}

/// Returns a line that crosses the link between A and B at a right angle.
fn line_between_a_and_b(figure: &mut Figure) -> [Point; 2] {
    let scene = draw(figure, 0);
    let hit = |target| scene.hits.iter().find(|hit| hit.target.as_str() == target).expect(target);
    let [a, b] = ["n:A", "n:B"].map(|target| hit(target).rect.center());
    [-1.0, 1.0].map(|sign| a.lerp(b, 0.5).offset(sign * (a.y - b.y), sign * (b.x - a.x)))
}

#[test]
fn a_line_partitions_wherever_a_loop_does() {
    for (link, code) in [
        (STALE, Some("pB")),
        ("quorums", Some("pA")),
        ("guardian", Some("pAE")),
        ("quorums?system=own", None),
    ] {
        let mut figure = open(link);
        finish(&mut figure);
        let line = line_between_a_and_b(&mut figure);
        assert_eq!(figure.gesture_action(&line), code.map(intervene), "{link}");
    }
}

#[test]
fn a_click_on_the_zigzag_heals_except_in_a_sketch() {
    let (mut figure, zigzag) = (computed(STALE), Target::parse("cut"));
    let sketch = figure.entry().sketch_view().expect("a sketch");
    draw(&mut figure, sketch);
    assert!(figure.menu(&zigzag).is_empty());
    assert!(draw(&mut figure, 0).hits.iter().any(|hit| hit.target == zigzag));
    let heal = figure.menu(&zigzag).into_iter().find(|item| item.direct).expect("an action");
    figure.apply_action(&heal.action).expect("a partition");
    finish(&mut figure);
    assert!(figure.menu(&zigzag).is_empty());
}
