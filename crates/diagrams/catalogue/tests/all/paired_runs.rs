//! Runs that a picture compares face the same faults.

use crate::first_screen::draw;
use crate::helpers::run;
use figure::{Figure, TraceKind, VerdictStatus};
use machine::Time;
use params::Link;
use scene::Hit;

const SPLIT_BRAIN: &str = "guardian?seed=6&clients=2&pace=manual&values=ordered&jitter=0%&len=3s&\
                           ev=ic1-1@0.6,pAB@0.8,ic1-1@1.6,ic2-0@1.9";
const RACE: &str = "latency?pace=manual&values=ordered&len=4s&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.1";

/// Returns a figure's link with other settings, and with its random crashes as interventions.
pub fn control_link(figure: &Figure, settings: &[(&str, &str)]) -> String {
    let mut link = Link { fingerprint: None, ..figure.link(false) };
    link.pairs.retain(|(key, _)| key != "crash" && settings.iter().all(|(id, _)| id != key));
    link.pairs.extend(settings.iter().map(|&(id, value)| (id.to_owned(), value.to_owned())));
    let mut inputs: Vec<_> =
        figure.interventions().into_iter().map(|it| (it.at, it.code)).collect();
    figure.trace(&mut |event| {
        let code = match (event.kind, &event.process) {
            (TraceKind::Crash, Some(node)) => format!("x{node}"),
            (TraceKind::Restart, Some(node)) => format!("r{node}"),
            _ => return,
        };
        if inputs.iter().all(|(at, _)| *at != event.at) {
            inputs.push((event.at, code));
        }
    });
    inputs.sort_by_key(|(at, _)| *at);
    link.ev = inputs.iter().map(|(at, code)| format!("{code}@{at}")).collect::<Vec<_>>().join(",");
    link.to_string()
}

fn hits(figure: &mut Figure, view: &str, ms: u64) -> Vec<Hit> {
    let view = figure.entry().views.iter().position(|it| it.id == view).expect(view);
    figure.seek(Time::ms(ms));
    draw(figure, view, (902.0, 460.0)).hits
}

fn label(hits: &[Hit], target: &str) -> String {
    hits.iter()
        .find(|hit| hit.target.as_str() == target)
        .expect(target)
        .label
        .replace('\u{a0}', " ")
}

#[test]
fn both_runs_have_the_same_crashed_replicas() {
    // Without clients, the view "Both runs" has a lane for each replica.
    for link in [
        "guardian?example=none&guard=pbft&crash=60",
        "guardian?example=none&guard=pbft&on=on&crash=120",
    ] {
        let (mut figure, mut faults) = (run(link), 0);
        for ms in (0..3_000).step_by(100) {
            let hits = hits(&mut figure, "twin", ms);
            let crashes = |is_control: bool| {
                let marked = hits.iter().filter(|hit| hit.symbol == "crashed");
                let own = marked.filter(|it| it.target.as_str().starts_with("twin:") == is_control);
                Vec::from_iter(own.map(|hit| &hit.label))
            };
            assert_eq!(crashes(false), crashes(true), "{link} at {ms} ms");
            faults += crashes(false).len();
        }
        assert!(faults > 0, "{link}");
    }
}

#[test]
fn both_stores_face_the_partition_of_the_leader() {
    let mut figure = run("cap?mode=cp&part=leader&panes=summary");
    let hits = hits(&mut figure, "cluster", 3_000);
    for zone in ["zone:cp", "zone:ap"].map(|zone| label(&hits, zone)) {
        assert!(zone.contains("answered, Minority: ") && zone.ends_with(" failed"), "{zone}");
    }
}

#[test]
fn a_dropped_request_is_dropped_in_both_runs() {
    let latest_requests = |link: &str| {
        let hits = hits(&mut run(link), "twin", 1_800);
        ["o:", "twin:o:"].map(|prefix| {
            let hit = hits.iter().rfind(|it| it.target.as_str().starts_with(prefix));
            hit.expect(prefix).label.clone()
        })
    };
    let [main, control] = latest_requests(SPLIT_BRAIN);
    assert_ne!(main, control);
    let [main, control] = latest_requests(&SPLIT_BRAIN.replace(",ic2", ",d443@1.601,ic2"));
    assert_eq!(main, control);
}

#[test]
fn a_dropped_message_spares_an_unrelated_one_with_its_id() {
    let cues = run(&format!("{RACE},d118@1.1006")).narration().cues;
    for start in ["A local read would return", "The linearizable read fails"] {
        assert!(cues.iter().any(|cue| cue.text.starts_with(start)), "{start}: {cues:?}");
    }
}

#[test]
fn no_read_passes_through_a_paused_replica() {
    let cues = run("latency?level=eventual&ev=zC@4,aC@5.5").narration().cues;
    let mut paused = cues.iter().filter(|cue| (Time::ms(4_010)..Time::ms(5_500)).contains(&cue.at));
    assert!(
        paused.all(|cue| ["read takes", "read would take"].iter().all(|it| !cue.text.contains(it))),
        "{cues:?}"
    );
}

#[test]
fn every_level_faces_the_partition() {
    let mut figure = run(&format!("{}&panes=levels", RACE.replace(",ic3", ",pC@1.099,ic3")));
    let hits = hits(&mut figure, "curve", 3_100);
    for level in ["way:bounded", "way:lease", "way:index"] {
        assert!(label(&hits, level).contains("failed"), "{}", label(&hits, level));
    }
    assert!(
        label(&hits, "way:causal").contains("1 ms, measured with the same requests and faults")
    );
}

#[test]
fn a_race_rests_when_both_reads_have_ended() {
    let figure = crate::agreeing_texts::after_change("latency", "level", "ryw");
    assert_eq!(figure.now(), Time::ms(1_395));
}

#[test]
fn every_level_keeps_its_guarantee_when_clients_retry() {
    let params::Kind::Choice(levels) = catalogue::latency::ENTRY.specs[0].kind else {
        panic!("the level comes first")
    };
    for (level, seed) in levels.iter().flat_map(|it| (0..4).map(|seed| (it.id, seed))) {
        let more = ["writes=local", "move=on", "crash=20", "writes=local&move=on"][seed];
        let link =
            format!("latency?level={level}&tries=5&timeout=200ms&loss=15%&seed={seed}&{more}");
        let verdict = run(&link).report().verdicts.remove(0);
        let is_allowed = verdict.label.contains("as this level allows");
        assert!(verdict.status != VerdictStatus::Violated || is_allowed, "{link}: {verdict:?}");
    }
}
