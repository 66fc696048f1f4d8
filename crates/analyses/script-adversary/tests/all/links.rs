//! Script links, which are a stored format.

use crate::{challenge, start};
use challenge_format::Challenge;
use content::challenges::CHALLENGES;
use proptest::prelude::*;
use script_adversary::{Replay, ScriptLink};

fn link(run: &str) -> ScriptLink {
    let script = start("cap", "local-reads").to_owned();
    ScriptLink { challenge: challenge("cap").clone(), script, run: run.to_owned(), stall: None }
}

fn parse(link: &str) -> Result<ScriptLink, String> {
    ScriptLink::parse(link, &*CHALLENGES)
}

const STALE: &str = "i2.w0-1-1.d2-0.d3-0.r2-2";

#[test]
fn a_link_survives_punctuation_and_reports_damage() {
    let text = format!("https://example.org/try/{}", link(STALE));
    for ending in ["", ").", "&utm_source=chat"] {
        assert_eq!(parse(&format!("{text}{ending}")), Ok(link(STALE)));
    }
    for length in 1..text.len() {
        assert!(parse(&text[..length]).is_err(), "{length}");
    }
    let newer = parse(&text.replace("v=1", "v=2"));
    assert!(newer.is_err_and(|error| error.contains("newer release")));
}

#[test]
fn a_link_survives_mail_and_chat_programs() {
    let text = link(STALE).to_string();
    let encoded = text[1..].replace('=', "%3D").replace('&', "%26");
    let lines: Vec<_> = text.as_bytes().chunks(60).map(String::from_utf8_lossy).collect();
    for changed in [
        format!("#{encoded}"),
        format!("https://example.org/try/%23{}", encoded.replace('%', "%25")),
        text.replace('&', "&amp;"),
        text.replace('&', "&amp;amp;"),
        text.replace('_', "\\_"),
        format!("{text}?fbclid=abc"),
        format!("{text}).?fbclid=abc"),
        format!("{text}%29%E3%80%82"),
        format!("https://example.org/try/?v=2{text}"),
        lines.join("\r\n> "),
        lines.join("%20"),
    ] {
        assert!(ScriptLink::is_link(&changed), "{changed}");
        assert_eq!(parse(&changed), Ok(link(STALE)), "{changed}");
    }
    for length in 1..encoded.len() {
        assert!(parse(&encoded[..length]).is_err_and(|it| it.contains("damaged")), "{length}");
    }
    for fragment in ["", "#", "#register", "#register?fbclid=abc", "#register%20"] {
        assert!(!ScriptLink::is_link(fragment), "{fragment}");
    }
}

#[test]
fn a_link_to_a_built_in_challenge_is_written_as_released() {
    let stored = include_str!("../../../../../tests/compatibility/script-links.txt");
    // The page receives the challenges as JSON, which does not mark them as built in.
    let json = serde_json::to_string(&*CHALLENGES).expect("JSON");
    let built_in: Vec<Challenge> = serde_json::from_str(&json).expect("challenges");
    for text in stored.lines().filter_map(|line| line.rsplit(' ').next()) {
        assert_eq!(ScriptLink::parse(text, &built_in).expect(text).to_string(), text);
    }
}

#[test]
fn a_link_marks_a_stalled_run() {
    for period in [0, 12] {
        let link = ScriptLink { stall: Some(period), ..link(STALE) };
        assert!(link.to_string().ends_with(&format!("{STALE}&stall={period}&challenge=cap")));
        assert_eq!(parse(&link.to_string()), Ok(link));
    }
    assert!(parse(&format!("{}&stall=-1", link(STALE))).is_err());
}

/// Returns a link that carries a changed copy of the challenge `register`.
fn carrying(change: impl FnOnce(&mut Challenge)) -> ScriptLink {
    let id = "week-31".to_owned();
    let mut challenge = Challenge { id, is_built_in: false, ..challenge("register").clone() };
    change(&mut challenge);
    ScriptLink { challenge, ..link("") }
}

#[test]
fn a_link_carries_any_other_challenge_without_its_solution() {
    let (text, public) = (carrying(|_| {}).to_string(), carrying(|it| it.solution = None));
    assert_eq!(text, public.to_string());
    assert_eq!(parse(&text), Ok(public));
    for length in 1..text.len() {
        assert!(parse(&text[..length]).is_err_and(|it| it.contains("damaged")), "{length}");
    }
    let namesake = parse(&carrying(|it| it.id = "cap".to_owned()).to_string()).expect("a link");
    assert_eq!((&*namesake.challenge.id, namesake.challenge.is_built_in), ("cap", false));
}

#[test]
fn the_challenge_in_a_link_is_checked() {
    let error = |link: ScriptLink| parse(&link.to_string()).expect_err("an invalid challenge");
    assert!(error(carrying(|it| it.nodes = 9)).contains("`nodes` must be from 3 to 5"));
    assert!(error(carrying(|it| it.starts.clear())).contains("at least one starting point"));
    assert!(error(carrying(|it| it.goal = "x".repeat(1_000_000))).contains("too large"));
    let unknown = link("").to_string().replace("challenge=cap", "challenge=raft");
    assert!(parse(&unknown).is_err_and(|error| error.contains("unknown challenge")));
}

#[test]
fn only_a_legal_run_replays() {
    assert_eq!(Replay::of_link(&link(STALE)).map(|replay| replay.line), Some(13));
    for run in ["", "i2.w0-1-1.d2-0.d3-0", "w0-1-1"] {
        assert_eq!(Replay::of_link(&link(run)).map(|replay| replay.goal()), Some(None), "{run}");
    }
    for run in ["i2.w0-1-1.d2-1", "x0", "i2.h", "i3", "i2.?"] {
        assert!(Replay::of_link(&link(run)).is_none(), "{run}");
    }
}

#[test]
fn stored_links_replay_the_same_runs() {
    let stored = include_str!("../../../../../tests/compatibility/script-links.txt");
    for line in stored.lines() {
        let [goal, script_line, link] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let replay = Replay::of_link(&parse(link).expect("a link")).expect(line);
        let stalled = replay.link.stall.map(|_| "stalled".to_owned());
        let found = replay.goal().map(|goal| format!("{goal:?}").to_lowercase()).or(stalled);
        assert_eq!(found.as_deref(), Some(goal));
        assert_eq!(replay.line.to_string(), script_line);
    }
    assert!(stored.lines().count() >= CHALLENGES.len());
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_steps_are_replayed_or_refused(
        steps in prop::collection::vec("i[0-2]|w[0-2]-[1-3]-[0-3]|r[0-2]-[1-4]|[dl][0-4]-[01]|[hs]|t[0-9]", 0..6),
    ) {
        if let Some(replay) = Replay::of_link(&link(&steps.join("."))) {
            prop_assert_eq!(replay.moments.len(), steps.len() + 1);
        }
    }
}

#[test]
fn a_stored_run_replays_although_a_handler_is_misnamed() {
    let script = "fn onRead(request) { reply(request, 0); }".to_owned();
    let replay = Replay::of_link(&ScriptLink { script, ..link("i0.r0-1") }).expect("a run");
    assert_eq!(replay.goal(), Some(challenge_format::Goal::Answers));
}
