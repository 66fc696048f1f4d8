//! The picture, the result, the caption and the menus of one screen agree with each other.

use crate::helpers::{finish, opening, run, subject_example};
use figure::export::{HistoryEvent, HistoryEventKind};
use figure::{Action, ActionId, Figure, Frame, MenuLevel};
use machine::Time;
use scene::metrics::text_width;
use scene::{Anchor, Item, Rect, Scene, Target};

pub fn scene(figure: &mut Figure, view: &str, width: f32) -> Scene {
    let view = figure.entry().view_index(Some(view)).expect("a view");
    let mut scene = Scene::default();
    let height = if width < 400.0 { 330.0 } else { 460.0 };
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    scene
}

/// Returns the texts of a view, one in each line.
pub fn picture(figure: &mut Figure, view: &str) -> String {
    let texts = scene(figure, view, 902.0).items.into_iter().filter_map(|item| match item {
        Item::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
        _ => None,
    });
    texts.collect::<Vec<_>>().join("\n")
}

pub fn caption(figure: &Figure) -> String {
    figure.narration().cue_at(figure.now()).expect("a cue").text.replace('\u{a0}', " ")
}

pub fn explanation(figure: &Figure) -> String {
    figure.report().explanation.expect("an explanation").cause.replace('\u{a0}', " ")
}

/// Opens a diagram's page, and changes one setting as its control does.
pub fn after_change(diagram: &str, id: &str, value: &str) -> Figure {
    with_change(opening(diagram), id, value)
}

/// Moves one control of a figure, and goes to the moment that the page would show.
pub fn with_change(mut figure: Figure, id: &str, value: &str) -> Figure {
    let now = figure.now();
    let moment = figure.adjust(id, value).moment;
    while figure.work(10_000) {}
    figure.seek(moment.unwrap_or(now));
    figure
}

/// Presses a button, and plays to its consequence.
fn press(figure: &mut Figure, id: ActionId) {
    let mut buttons = figure.menu(&Target::default()).into_iter();
    let button = buttons.find(|item| item.id == Some(id)).expect("the button");
    assert_eq!(figure.apply_action(&button.action), Ok(()));
    while figure.work(10_000) {}
    figure.seek(figure.narration().consequence(figure.now()));
}

#[test]
fn menus_start_with_plain_actions() {
    let first_level = |link: &str, target: &str| -> Vec<String> {
        let items = run(link).menu(&Target::parse(target)).into_iter();
        items.filter(|item| item.level == MenuLevel::First).map(|item| item.label).collect()
    };
    let cap = "cap?mode=cp&part=none&keys=3&len=1s";
    assert_eq!(first_level(cap, "n:c1"), ["Read x", "Write x"]);
    assert_eq!(first_level(cap, "n:B"), ["Crash B", "Pause B", "Partition B from the others"]);
    assert_eq!(first_level("evidence?len=1s", "n:A")[..2], ["Crash A", "Pause A"]);
}

#[test]
fn a_partition_on_the_latency_map_replays_the_read() {
    let mut figure = crate::latency::start_with_levels();
    press(&mut figure, ActionId::Partition);
    assert_eq!(figure.report().headline.title, "Your read fails");
    let failure = "The linearizable read fails after 1.2 s. 3 attempts failed: blocked by the \
                   partition (2) and no leader (1). Its side of the partition (C) is not a majority.";
    assert_eq!(caption(&figure), failure);
    for view in ["curve", "map"] {
        assert!(!picture(&mut figure, view).contains("295 ms"), "{view}");
    }
    assert!(!picture(&mut figure, "curve").contains("226 ms"), "the lease read fails too");
    press(&mut figure, ActionId::Heal);
    assert_eq!(figure.report().headline.title, "Your read misses the target");
    assert_eq!(caption(&figure), "The linearizable read returns x = 2 after 295 ms.");
}

#[test]
fn a_partition_before_the_read_happens_at_the_playhead() {
    let mut figure = opening("latency");
    figure.seek(Time::ms(800));
    assert_eq!(figure.menu(&Target::default())[0].action, Action::Intervene("pC".to_owned()));
}

#[test]
fn no_route_crosses_a_region_name_on_a_phone() {
    let mut figure = opening("latency");
    let scene = scene(&mut figure, "curve", 368.0);
    let centre = |name: &str| {
        let hit = scene.hits.iter().find(|hit| hit.target.as_str() == name);
        hit.expect(name).rect.center()
    };
    let names = scene.items.iter().filter_map(|item| match item {
        Item::Text { at, text, font, anchor, .. } if text.starts_with("Virginia") => {
            let width = text_width(text, *font);
            let shift = match anchor {
                Anchor::Start => 0.0,
                Anchor::Middle => width / 2.0,
                Anchor::End => width,
            };
            Some(Rect::new(at.x - shift, at.y - font.size * 0.7, width, font.size * 0.7))
        }
        _ => None,
    });
    let [name] = names.collect::<Vec<_>>()[..] else { panic!("the leader's region has one name") };
    for other in ["n:B", "n:C"] {
        let mut route =
            (0..100_u8).map(|step| centre("n:A").lerp(centre(other), f32::from(step) / 100.0));
        assert!(!route.any(|point| name.contains(point)), "{other}");
    }
}

#[test]
fn a_gap_of_zero_is_called_just_before() {
    let start = "cap?copies=5&part=none&clients=2&pace=manual&values=ordered&sync=0ms&len=2s\
                 &ev=ic1-1@0.6,pCD@0.85,ic1-1@0.95";
    let mut figure = run(start);
    figure.seek(figure.narration().consequence(Time::ms(950)));
    let read = Action::Intervene("ic2-0".to_owned());
    assert_eq!(figure.apply_action(&read), Ok(()));
    finish(&mut figure);
    let sentence = figure.report().headline.sentence;
    assert!(sentence.ends_with("had finished just before."), "{sentence}");
    assert!(!picture(&mut figure, "cluster").contains("finished 0"));
}

#[test]
fn the_result_counts_every_failed_request_of_the_picture() {
    let link = "cap?mode=cp&loss=50%&len=4s";
    let figure = run(link);
    let is_failure = |event: &&HistoryEvent| {
        matches!(event.kind, HistoryEventKind::Fail | HistoryEventKind::Info)
            && event.at < figure.end()
    };
    let failed = figure.history().iter().filter(is_failure).count();
    let sentence = figure.report().headline.sentence;
    assert!(sentence.starts_with(&format!("{failed} of ")), "{sentence}");
}

#[test]
fn the_map_of_frontier_calls_its_times_usual() {
    let mut figure = run("frontier");
    figure.seek(Time::s(3));
    let map = picture(&mut figure, "map");
    assert!(map.contains("from Singapore: usual round trips"), "{map}");
}

#[test]
fn modes_states_each_number_once() {
    let mut figure = after_change("modes", "wait", "5s");
    assert!(picture(&mut figure, "promises").contains("Normal\nnever returns stale data"));
    assert!(!explanation(&figure).contains("1.5 s"));
    let figure = after_change("modes", "wait", "20ms");
    assert!(!explanation(&figure).contains("false alarms"));
}

#[test]
fn partitions_draws_the_other_nodes_that_its_result_counts() {
    let mut figure = crate::helpers::former_start("partitions");
    assert!(figure.report().headline.sentence.contains("also suspects 3 other"));
    assert!(picture(&mut figure, "faults").contains("A also suspects C, D and E"));
}

#[test]
fn a_lease_that_its_holder_cannot_use_is_marked() {
    let mut figure = run("evidence?buffer=200ms&jitter=0%&pace=manual&len=4s&lat=500ms");
    assert!(picture(&mut figure, "lifecycle").contains("cannot rely on it"));
    assert!(!picture(&mut opening("evidence"), "lifecycle").contains("cannot rely on it"));
}

#[test]
fn a_caption_names_its_subject() {
    let figure = after_change("pacelc", "p", "available");
    assert!(figure.report().caption.expect("a caption").starts_with("Replicas keep answering"));
    assert_eq!(
        after_change("layers", "loss", "off").report().caption.expect("a caption"),
        "Without message loss, “CAP theorem” does not apply. It would mean: During a partition, a \
         store cannot be both consistent and available."
    );
}

#[test]
fn a_violation_that_the_replicas_do_not_show_points_to_the_logs() {
    let mut figure = crate::helpers::former_start("guardian");
    crate::controls::apply(&mut figure, &("loss", "50%".to_owned()));
    let cause = figure.report().caption.expect("a caption");
    assert!(cause.contains("lacked a committed entry. The picture shows only x"), "{cause}");
    let texts = picture(&mut figure, "comparison");
    for expected in ["Leaders have all", "lacked an entry", "wins term"] {
        assert!(texts.contains(expected), "{expected}: {texts}");
    }
}

#[test]
fn a_phone_draws_the_lost_packet_that_stalls_a_stream() {
    let mut figure = run("hol?loss=30%&ev=d20@0");
    for ms in (300..1500).step_by(25) {
        figure.seek(Time::ms(ms));
        let stalled = picture(&mut figure, "streams").matches("by its own loss").count();
        let hits = scene(&mut figure, "streams", 368.0).hits;
        let lost = hits.iter().filter(|hit| hit.symbol == "lost");
        let mut rows: Vec<f32> = lost.map(|hit| hit.rect.y).collect();
        rows.dedup();
        assert!(rows.len() >= stalled, "{ms} ms: {stalled} stalled, losses in {rows:?}");
    }
}

#[test]
fn a_crash_that_prevents_or_ends_the_pause_is_explained() {
    let mut figure = run("evidence?pause=2s&pace=manual&len=3s&ev=xA@0.5,rA@1");
    assert!(explanation(&figure).ends_with("skips the pause."));
    assert!(picture(&mut figure, "lifecycle").contains("crashed"));
    let figure = run("evidence?pause=2s&pace=manual&len=3s&ev=xA@1,rA@1.5");
    assert!(explanation(&figure).contains("crashed 200 ms into its pause"));
}

#[test]
fn a_caption_before_the_first_crash_does_not_forecast_it() {
    let text = caption(&after_change("quorums", "crash", "30"));
    assert!(text.ends_with("Crashes come at random times, and none has happened yet."), "{text}");
}

#[test]
fn a_replica_that_stays_empty_is_not_said_to_have_caught_up() {
    for (mode, text) in [("ap", "needs x only on A, B and C"), ("cp", "caught up")] {
        let mut modes = run(&format!("{}&mode={mode}&local=off", crate::modes::five_replicas()));
        modes.seek(Time::ms(1_540));
        press(&mut modes, ActionId::Heal);
        assert!(caption(&modes).contains(text), "{}", caption(&modes));
    }
}

#[test]
fn a_power_failure_names_all_crashes_and_the_replica_that_answered() {
    let guardian = subject_example(opening("guardian").entry(), "guard", "flush");
    let reason = guardian.reason().expect("a reason");
    assert!(reason.text.contains("C forwarded the read"), "{}", reason.text);
    let is_highlighted = |name| reason.targets.contains(&figure::RunTarget::Process(name).into());
    assert_eq!(["A", "C"].map(is_highlighted), [true, false]);
    let narration = guardian.narration();
    let marks = [690, 750].map(|ms| &*narration.cue_at(Time::ms(ms)).expect("a cue").name);
    assert_eq!(marks, ["3 nodes crash", "2 nodes restart"]);
}

#[test]
fn a_heal_plays_until_the_selected_run_has_recovered() {
    let mut guardian = crate::helpers::former_start("guardian");
    picture(&mut guardian, "comparison");
    let heal = guardian.now();
    assert_eq!(guardian.apply_action(&Action::Intervene("h".to_owned())), Ok(()));
    finish(&mut guardian);
    picture(&mut guardian, "comparison");
    guardian.seek(guardian.narration().consequence(heal));
    assert!(caption(&guardian).contains("caught up"), "{}", caption(&guardian));
}

#[test]
fn an_available_store_is_not_likened_to_etcd_and_names_no_key() {
    let mut pacelc = after_change("pacelc", "p", "available");
    assert!(!picture(&mut pacelc, "tree").contains("etcd"));
    // In the summary, only the choice that would restore consistency names it.
    pacelc.set_panes("summary").expect("a pane");
    assert_eq!(picture(&mut pacelc, "tree").matches("etcd").count(), 1);
    let cues = crate::pacelc_results::steady_after("p", "available").narration().cues;
    let lost = cues.iter().find(|cue| cue.kind == figure::CueKind::WriteLost).expect("a loss");
    assert!(!lost.text.contains('='), "{}", lost.text);
}

#[test]
fn no_tag_covers_the_client_of_a_refusal() {
    let mut cap = crate::helpers::former_start("cap");
    cap.adjust("mode", "cp");
    while cap.work(10_000) {}
    let moment = cap.adjust("lat", "500ms").moment.expect("a moment");
    finish(&mut cap);
    cap.seek(moment);
    for width in (340_u16..1_000).step_by(40).map(f32::from) {
        for height in [330.0, 400.0, 460.0, 520.0] {
            let mut scene = Scene::default();
            cap.draw(Frame { width, height, view: 0, zoom: 1.0 }, &mut scene);
            let hits = |symbol| scene.hits.iter().filter(move |hit| hit.symbol == symbol);
            assert!(hits("refused").count() > 0);
            for tag in hits("candidate").filter(|hit| !hit.focusable) {
                assert!(!hits("refused").any(|it| it.rect.overlaps(tag.rect)), "{width}x{height}");
            }
        }
    }
}

#[test]
fn a_read_that_goes_back_in_time_names_the_earlier_read() {
    let mut quorums = after_change("quorums", "r", "2");
    press(&mut quorums, ActionId::ShowInversion);
    quorums.seek(quorums.narration().consequence(Time::ms(450)));
    assert!(caption(&quorums).contains("after Client 2 has read x = 2"), "{}", caption(&quorums));
}

#[test]
fn a_route_through_a_minority_admits_the_other_replies() {
    let reason = after_change("latency", "net", "zone").reason().expect("a reason");
    assert!(reason.text.contains("only the slowest"), "{}", reason.text);
}

#[test]
fn a_long_lease_keeps_the_lane_of_the_other_writer() {
    let texts = picture(&mut after_change("evidence", "lease", "20s"), "lifecycle");
    assert_eq!(["B", "C"].map(|name| texts.lines().any(|it| it == name)), [false, true]);
}
