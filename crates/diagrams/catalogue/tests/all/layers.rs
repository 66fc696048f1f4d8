//! The map and its workbench, as a reader uses them.

use crate::first_screen::{draw, main_texts, picture_problems};
use catalogue::layers::map::NODES;
use figure::Figure;
use figure::VerdictStatus::{self, Holds, Unknown, Violated};
use figure::image::{PrintOptions, print_scene};
use figure::{Action, Frame};
use machine::Time;
use params::Link;
use scene::{Color, Glide, Item, Playback, Scene, Target};
use scene_checks::{Legibility, Validate};

struct Page(Figure);

/// Opens the figure of a query at the end of its run.
fn page(query: &str) -> Page {
    let mut page =
        Page(catalogue::layers::ENTRY.open(&Link::parse_stored(&format!("layers?{query}")).0));
    page.finish();
    page
}

impl Page {
    fn finish(&mut self) {
        while self.0.work(10_000) {}
        self.0.seek(self.0.end());
    }

    fn metric(&self, id: &str) -> f64 {
        let metric = self.0.report().metrics.into_iter().find(|it| it.id == id);
        metric.and_then(|it| it.amount).expect(id).get()
    }

    fn status(&self, id: &str) -> VerdictStatus {
        self.0.report().verdicts.iter().find(|it| it.id == id).expect(id).status
    }

    fn tap(&mut self, target: &str) {
        let choice =
            self.0.menu(&Target::parse(target)).into_iter().find(|it| it.direct).expect(target);
        assert_eq!(self.0.apply_action(&choice.action), Ok(()), "{target}");
    }

    fn is_task_done(&self, task: &str) -> bool {
        self.0.report().tasks.contains(&(task, true))
    }

    /// Draws a view, and returns the targets whose text starts with `kind`.
    fn targets(&mut self, view: usize, (width, height): (f32, f32), kind: &str) -> Vec<String> {
        let mut scene = Scene::default();
        self.0.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
        assert_eq!(scene.validate(), Ok(()), "{}", self.0.link(false));
        scene
            .hits
            .into_iter()
            .map(|it| it.target.to_string())
            .filter(|it| it.starts_with(kind))
            .collect()
    }
}

const OVERVIEW: usize = 0;
const FULL_MAP: usize = 1;
const DESKTOP: (f32, f32) = (915.0, 460.0);
const PHONE: (f32, f32) = (296.0, 330.0);

#[test]
#[ignore = "slow: cargo xtask test"]
fn messages_per_decision_equal_the_closed_forms_from_4_to_100_processes() {
    for n in (4..=100).map(f64::from) {
        let linear = 7.0 * (n - 1.0);
        for (show, messages, steps) in [
            ("pbft", 2.0 * n * (n - 1.0), 3.0),
            ("hotstuff", linear, 7.0),
            ("hotstuff&views=chained", linear, 7.0),
        ] {
            let page = page(&format!("show={show}&f=0&n={n}"));
            let found = ["messages", "usual", "steps"].map(|id| page.metric(id) as u64);
            assert_eq!(found, [messages, messages, steps].map(|it| it as u64), "{show}, n = {n}");
        }
    }
}

#[test]
fn an_intervention_gives_the_same_counts_by_click_and_by_link() {
    let mut interactive = page("show=pbft&f=0");
    interactive.0.seek(Time::ms(500));
    interactive.0.apply_action(&Action::Intervene("xD".to_owned())).expect("a crash");
    interactive.finish();
    for page in [interactive, page("show=pbft&f=0&ev=xD@0.5")] {
        assert_eq!(page.metric("messages") as u64, 3 + 2 * 3 + 3 * 3);
    }
}

#[test]
fn faults_and_schedulers_cost_time_but_not_agreement() {
    for faults in
        ["f=0&down=1", "how=late", "how=twice&sched=random", "f=0&sched=adversary", "f=0&drop=20%"]
    {
        let page = page(&format!("show=hotstuff&len=400&{faults}"));
        assert_eq!((page.0.warnings(), page.status("agreement")), (&[][..], Holds), "{faults}");
        assert!(
            page.status("termination") == Unknown || (page.metric("steps") - 7.0).abs() > 0.1,
            "{faults}"
        );
    }
    assert_eq!(page("show=pbft&f=0&down=2").status("termination"), Unknown);
    assert_eq!(page("show=pbft").targets(OVERVIEW, DESKTOP, "band:"), ["band:0", "band:1"]);
}

#[test]
fn with_the_timer_of_the_paper_an_isolated_pbft_replica_stays_in_view_1() {
    for requests in [1, 4] {
        let view = |timer| {
            let query = format!("show=pbft&f=0&requests={requests}&len=200&ev=pD@0&timer={timer}");
            page(&query).metric("rounds") as u32
        };
        assert_eq!([view("request"), view("quorum")], [4, 1], "{requests} requests");
        // The leaders of views 0 and 1 crash, so the timer of view 1 must start and expire.
        let page = page(&format!(
            "show=pbft&n=7&f=0&down=2&requests={requests}&timer=quorum&len=99&ev=pA@0"
        ));
        assert_eq!((page.status("termination"), page.metric("rounds") as u32), (Holds, 2));
    }
}

#[test]
fn every_protocol_runs_outside_its_model() {
    let all = "pbft hotstuff bracha coin rabin local flood chain close gossip data data&by=ops bank commit";
    for (show, seed) in all.split(' ').flat_map(|show| (0..5).map(move |seed| (show, seed))) {
        let faults = "n=7&drop=10%&down=1&gst=5&ev=zC@1,pD@2,aC@6,h@7,rB@8";
        page(&format!("show={show}&seed={seed}&{faults}")).targets(OVERVIEW, PHONE, "");
    }
    page("show=pbft&n=100&f=33").targets(OVERVIEW, PHONE, "");
}

#[test]
fn monitors_detect_violations() {
    assert_eq!(page("show=bracha").status("totality"), Holds);
    assert_eq!(page("show=bracha&f=0&ev=pD@0.5").status("totality"), Violated);
    assert_eq!(page("show=bank").status("covered"), Holds);
    assert_eq!(page("show=bank&pay=merge").status("covered"), Violated);
    assert_eq!(page("show=chain&f=0&deep=6").status("agreement"), Unknown, "never certain");
}

#[test]
fn a_check_waits_until_the_run_has_tested_it() {
    for (query, id) in [
        ("show=pbft", "validity"),
        ("show=pbft&requests=4", "agreement"),
        ("show=flood&k=2&n=7", "agreement"),
        ("show=bracha", "totality"),
        ("show=close&n=6", "close"),
        ("show=data", "convergence"),
    ] {
        let mut page = page(query);
        for (at, waiting) in [(page.0.end(), false), (Time::s(1), true)] {
            page.0.seek(at);
            let verdict = page.0.report().verdicts.into_iter().find(|it| it.id == id).expect(id);
            let status = if waiting { Unknown } else { Holds };
            assert_eq!((verdict.status, verdict.waiting), (status, waiting), "{query} at {at:?}");
        }
    }
}

#[test]
fn attacks_shared_between_page_and_worker_agree_with_the_closed_forms() {
    for (query, measured, closed_form) in
        [("f=3&deep=6", "undone", "risk"), ("f=4&attack=selfish", "earned", "selfish")]
    {
        let [mut shown, mut worker] = [0; 2].map(|_| page(&format!("show=chain&n=10&{query}")));
        let items = shown.0.work_items().expect("work items");
        let results = worker.0.work_items().expect("work items").run(&items.next_pending(50));
        items.add_results(&results);
        assert_eq!((0..100).filter(|_| shown.0.work_auxiliary(1)).count(), 50);
        let (found, expected) = (shown.metric(measured), shown.metric(closed_form));
        assert!((found - expected).abs() < 1.2, "{query}: {found} %, {expected} %");
    }
}

#[test]
fn an_invalid_parameter_warns_and_falls_back() {
    for (query, key, fallback, message) in [
        ("show=pbft&n=6&f=2", "f", "2", "needs 7 processes. These 6 use thresholds for f = 1"),
        ("show=rabin", "f", "1", "needs 11 processes"),
        ("show=pbft&f=9", "f", "3", "is honest"),
        ("show=pbft&down=9", "down", "2", "stays up"),
        ("show=bracha&how=deny", "how", "two-faced", "no locks"),
        ("show=gossip&how=silent", "how", "two-faced", "no Byzantine nodes"),
        ("show=hotstuff&n=500", "n", "100", "100"),
        ("show=local&n=99", "n", "25", "too many to show"),
        ("show=coin&n=7&sched=adversary", "sched", "random", "4 processes"),
        ("show=commit&veto=9", "veto", "3", "does not vote"),
        ("show=commit&sched=adversary", "sched", "random", "two-phase commit"),
        ("at=nowhere", "at", "", "no such item"),
    ] {
        let figure = catalogue::layers::ENTRY
            .open_with_limit(1, &Link::parse_stored(&format!("layers?{query}")).0);
        assert_eq!(figure.param_value(key).unwrap_or_default(), fallback, "{query}");
        let warnings = figure.warnings();
        assert!(
            warnings.iter().any(|it| it.key == key && it.message.contains(message)),
            "{query}: {warnings:?}"
        );
    }
}

#[test]
fn each_map_task_is_completed_by_its_last_tap() {
    let mut page = page("");
    for switch in ["async", "crash", "det"] {
        for (value, status) in [("off", Holds), ("on", Violated)] {
            page.0.set_param(switch, value).expect(switch);
            assert_eq!(page.status("flp"), status, "{switch}");
        }
    }
    for (task, taps) in [
        ("escape", "weaker"),
        ("stays", "pacelc rounds light"),
        ("confused", "flp"),
        ("code", "timeouts hotstuff"),
    ] {
        for id in taps.split(' ') {
            assert!(!page.is_task_done(task), "{task} before {id}");
            page.tap(&format!("place:{id}"));
        }
        assert!(page.is_task_done(task), "{task}");
    }
    page.finish();
    assert!(page.is_task_done("among"), "HotStuff agrees with one Byzantine node among four");
}

#[test]
fn the_card_of_every_node_offers_its_run_and_its_table_rows() {
    for node in NODES {
        let mut page = page(&format!("at={}&f=3&how=deny", node.id));
        for size in [DESKTOP, PHONE] {
            let offered = page.targets(FULL_MAP, size, &format!("choice:{}:", node.id));
            assert_eq!(offered.len(), 1 + node.mentions().count(), "{}, {size:?}", node.id);
        }
        page.tap(&format!("choice:{}:0", node.id));
    }
}

#[test]
fn the_full_map_lists_every_node_under_its_layer() {
    let all: Vec<_> = NODES.iter().map(|node| format!("place:{}", node.id)).collect();
    let mut page = page("");
    for size in [DESKTOP, PHONE] {
        let list = |layer| {
            assert!(page.targets(FULL_MAP, size, "layer:").contains(&"layer:2".to_owned()));
            page.tap(&format!("layer:{layer}"));
            page.targets(FULL_MAP, size, "place:")
        };
        assert_eq!([0, 1, 2].map(list).concat(), all);
    }
    page.tap("layer:3");
    assert_eq!(
        page.targets(FULL_MAP, DESKTOP, "place:").len(),
        all.len(),
        "folded nodes keep their targets"
    );
}

#[test]
fn a_search_offers_nodes_and_choosing_another_limit_clears_the_selection() {
    let mut page = page("find=BRACHA");
    let found = page.0.menu(&Target::default());
    assert!(found.iter().map(|it| &it.label).eq(["Go to reliable broadcast", "Go to local coins"]));
    page.0.apply_action(&found[1].action).expect("a node");
    assert_eq!(page.0.param_value("at").as_deref(), Some("local-coin"));
    page.0.set_param("from", "cap").expect("a limit");
    assert_eq!(page.0.param_value("at"), None);
}

#[test]
fn a_search_finds_a_translated_name_across_its_marks_for_line_breaks() {
    let chinese =
        |key, _| (key == "reliable broadcast").then_some("可\u{200b}靠\u{200b}广\u{200b}播");
    let found = i18n::with_translator(chinese, || page("find=广播").0.menu(&Target::default()));
    assert_eq!(found.len(), 1, "{found:?}");
}

#[test]
fn the_main_picture_shows_the_selected_node_and_the_branches_of_its_limits() {
    let shown = |query: &str, (width, height)| {
        let mut scene = Scene::default();
        page(query).0.draw(Frame { width, height, view: 0, zoom: 1.0 }, &mut scene);
        assert_eq!(scene.illegible_texts(13.0), [""; 0], "{query} at {width}");
        let targets = scene.hits.iter().filter(|it| it.focusable).map(|it| it.target.to_string());
        targets.filter_map(|it| it.strip_prefix("place:").map(str::to_owned)).collect::<Vec<_>>()
    };
    assert_eq!(
        shown("from=cap&async=off&clock=on", DESKTOP).join(" "),
        "silence cap light timeouts refuse answer leases breaker raft dynamo lock"
    );
    for size in [DESKTOP, (698.0, 340.0), (368.0, 330.0)] {
        for (assumptions, expected) in [
            ("", "cap flp refuse answer coins raft dynamo ben-or"),
            ("async=off", "cap light refuse answer raft dynamo"),
            ("async=off&lie=on", "cap liars refuse answer outvote raft dynamo pbft"),
            ("det=off&loss=off", "cap flp refuse answer raft dynamo"),
        ] {
            let mut ids = shown(&format!("from=cap&{assumptions}"), size);
            ids.retain(|id| expected.split(' ').any(|it| it == id));
            assert_eq!(ids.join(" "), expected);
        }
        for node in NODES {
            for assumptions in ["", "&async=off&lie=on&det=off&loss=off"] {
                let ids = shown(&format!("at={}{assumptions}", node.id), size);
                assert!(ids.iter().any(|id| id == node.id), "{}: {ids:?}", node.id);
            }
        }
    }
}

#[test]
fn an_assumption_can_be_changed_by_its_target_and_the_caption_explains_the_change() {
    for (target, expected) in [
        (
            "needs:Byzantine nodes",
            "“Byzantine bound” applies. You cannot rely on Raft, Paxos and Dynamo.",
        ),
        ("needs:asynchrony", "With asynchrony, “FLP theorem” applies. Raft and Paxos may stall."),
        ("needs:crashes", "Without crashes, “Slow or crashed” does not apply."),
        ("needs:determinism", "determinism, “FLP theorem” does not apply."),
    ] {
        let mut page = page("async=off&from=cap");
        page.tap(target);
        while page.0.work(10_000) {}
        page.0.seek(page.0.end());
        let caption = page.0.report().caption.expect(target);
        assert!(caption.ends_with(expected), "{caption}");
    }
}

#[test]
fn a_phone_shows_the_limit_that_a_change_has_switched() {
    let (mut page, mut scene) = (page("async=off&from=cap"), Scene::default());
    page.tap("needs:Byzantine nodes");
    page.0.draw(Frame { width: 368.0, height: 330.0, view: 0, zoom: 1.0 }, &mut scene);
    assert!(scene.hits.iter().any(|hit| hit.focusable && hit.target.as_str() == "place:liars"));
}

#[test]
fn a_change_fades_from_the_boxes_of_the_earlier_assumptions() {
    let boxes = |page: &mut Page, change: f32| {
        let play = Playback { glide: Glide { steps: 0.0, change }, ..Playback::PAUSED };
        let mut scene = Scene::default();
        page.0.draw_with(
            Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 },
            play,
            &mut scene,
        );
        // The cards show the new runs at once.
        scene.items.retain(|item| matches!(item, Item::Rect { rect, .. } if rect.y < 200.0));
        scene.items
    };
    let mut changed = page("async=off&from=cap");
    let before = boxes(&mut changed, 0.0);
    changed.tap("needs:message loss");
    let [start, middle, end] = [1.0, 0.6, 0.0].map(|change| boxes(&mut changed, change));
    assert!(start == before && middle != start && middle != end);
    assert_eq!(end, boxes(&mut page("async=off&from=cap&loss=off"), 0.0));
}

#[test]
fn two_messages_that_cross_each_keep_their_own_label() {
    // D's 0 to C crosses C's 1 to D halfway between the two lowest lanes.
    let (Page(mut figure), mut scene) = (page("show=flood&rounds=1&early=off"), Scene::default());
    figure.draw(Frame { width: 700.0, height: 360.0, view: 0, zoom: 1.0 }, &mut scene);
    // Each broadcast has one label, which lies on an arrow of a process that sent that value.
    for (text, is_from_d) in [("smallest 0", true), ("smallest 1", false)] {
        let labels: Vec<_> = scene.hits.iter().filter(|hit| hit.label == text).collect();
        let [label] = labels[..] else { panic!("{text} has {} labels", labels.len()) };
        let message = figure.describe(&label.target).expect("a message");
        assert_eq!(message.starts_with("D to "), is_from_d, "{message}");
    }
}

/// Returns the labels of the runs in a wide main picture.
fn runs(figure: &mut Figure) -> Vec<String> {
    let hits = draw(figure, OVERVIEW, DESKTOP).hits.into_iter();
    hits.filter(|hit| hit.target.as_str() == "preview").map(|hit| hit.label).collect()
}

#[test]
fn the_main_picture_ends_with_a_run_of_the_chosen_protocol() {
    for (query, protocol, outcome) in [
        ("async=off&at=raft", "Raft", "refused"),
        ("async=off&loss=off&at=refuse", "Raft", "got 2"),
        ("async=on", "Dynamo", "got 1: stale"),
        ("async=off&at=answer", "Dynamo", "got 1: stale"),
        ("async=off&lie=on", "PBFT", "decides"),
        ("at=dynamo&loss=off", "Dynamo", "got 2"),
        ("at=paxos", "Paxos", "decides 1"),
        ("at=ben-or", "Ben-Or", "decides"),
        ("at=flood-set", "FloodSet", "decides"),
        ("at=register", "", "got 2"),
    ] {
        let Page(mut figure) = page(&format!("from=cap&{query}"));
        let end = figure.end();
        let texts = main_texts(&mut figure).join(" ");
        let name = format!("One run of {protocol}");
        assert!(runs(&mut figure).iter().any(|it| it.starts_with(&name)), "{query}");
        assert!(texts.contains(outcome), "{query}: {texts}");
        for tenth in (0..=10).rev() {
            figure.seek(end * tenth / 10);
            assert_eq!(picture_problems(&mut figure, 0), [""; 0], "{query} at {tenth}/10");
        }
        // The route of a selected pattern has no steps, so its stage rests on the outcome.
        let is_at_rest = main_texts(&mut figure).join(" ").contains(outcome);
        assert_eq!(is_at_rest, end == Time::ZERO, "{query}");
    }
}

#[test]
fn a_limit_without_a_fitting_run_gives_the_bands_the_whole_picture() {
    for (query, has_run) in [("from=light", false), ("from=flp", false), ("det=off&loss=off", true)]
    {
        let Page(mut figure) = page(query);
        assert_eq!(runs(&mut figure).is_empty(), !has_run, "{query}");
        let hits = draw(&mut figure, OVERVIEW, DESKTOP).hits;
        let boxes = hits.iter().filter(|hit| hit.target.as_str().starts_with("place:"));
        let bottom = boxes.map(|hit| hit.rect.bottom()).fold(0.0, f32::max);
        assert_eq!(bottom > 0.85 * DESKTOP.1, !has_run, "{query}: {bottom}");
    }
}

#[test]
fn playback_lights_the_limit_and_then_each_layer_below_it() {
    let Page(mut figure) = page("from=light&clock=on");
    let end = figure.end();
    let counts = [Time::ZERO, end / 2, end].map(|at| {
        figure.seek(at);
        let items = draw(&mut figure, OVERVIEW, DESKTOP).items;
        [Color::Green, Color::Yellow].map(|color| {
            let is_lit = |item: &&Item| {
                matches!(item, Item::Rect { rect, style, .. } if style.fill == Some(color) && rect.w < 400.0)
            };
            items.iter().filter(is_lit).count()
        })
    });
    assert_eq!(counts, [[0, 0], [3, 0], [3, 3]]);
}

#[test]
fn the_retired_panes_open_the_bands() {
    for ids in ["assumptions,bands,stage", "stage"] {
        let Page(figure) = page(&format!("panes={ids}"));
        assert_eq!(figure.warnings(), []);
        assert!(figure.panes().iter().map(|pane| pane.id).eq(["bands"]), "{ids}");
    }
}

#[test]
fn a_route_keeps_its_released_number_of_steps() {
    let queries = ["at=cap", "at=refuse", "at=raft", "async=off&from=cap"];
    assert_eq!(queries.map(|query| page(query).0.end()), [0, 0, 1, 5].map(Time::s));
}

#[test]
fn a_phone_runs_the_narrated_protocol_and_each_outcome_stays_after_its_answer_arrives() {
    let Page(mut figure) = page("async=off&from=cap");
    let cues = figure.narration().cues;
    for (protocol, before, after) in [
        ("Raft", &[][..], &["read refused"][..]),
        ("Dynamo", &["read refused"], &["read refused", "stale read"]),
    ] {
        let first = cues.iter().position(|cue| cue.text.contains(protocol)).expect(protocol);
        let arrival = cues[first + 1].key_messages[0].ended;
        for (at, outcomes) in [(arrival - Time::us(1), before), (arrival, after)] {
            figure.seek(at);
            let scene = draw(&mut figure, OVERVIEW, (358.0, 330.0));
            assert!(scene.hits.iter().any(|hit| hit.label == format!("One run of {protocol}")));
            let mut texts = crate::helpers::texts(&scene);
            texts.retain(|text| ["read refused", "stale read"].contains(&text.as_str()));
            assert_eq!(texts, outcomes);
            assert_eq!(figure.text_alternative().rows.len(), NODES.len() + outcomes.len());
        }
    }
}

#[test]
fn a_printed_overview_shows_both_runs() {
    let scene = print_scene(&mut page("async=off&from=cap").0, &PrintOptions::default());
    for outcome in ["refused", "got 1: stale"] {
        let is_outcome = |item: &Item| matches!(item, Item::Text { text, .. } if text == outcome);
        assert!(scene.items.iter().any(is_outcome), "{outcome}");
    }
}

#[test]
fn a_run_outside_the_assumptions_names_its_own() {
    let texts = main_texts(&mut page("async=off&from=f-rounds").0);
    assert!(texts.iter().any(|it| it == "This run assumes reliable links."), "{texts:?}");
}
