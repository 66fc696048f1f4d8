//! Tests the faults that a store diagram blames, by repeating a run with only some of its faults.
//!
//! A request must fare differently without all the blamed faults, and also under any other fault
//! alone. A request that is stopped on its way never meets the faults behind that point, so getting
//! further counts as faring differently.

use crate::helpers::{assert_none, run};
use figure::{Fact, FactKind, HistoryEventKind};
use machine::Time;
use sim::Rng;
use std::collections::BTreeSet;

/// The number of scenarios of each store, with all seeds.
const SCENARIOS: u32 = 60;

/// Each store's link, its number of servers, and a latency that is too high for it.
const STORES: [(&str, usize, Option<&str>); 11] = [
    ("cap?mode=cp", 5, None),
    ("cap?copies=5&r=3&w=3&sync=0", 5, Some("300ms")),
    ("cap?copies=5&sync=0", 5, Some("300ms")),
    ("cap?copies=5&r=1&w=1&merge=lww&sync=0", 5, None),
    ("quorums?n=5", 5, Some("500ms")),
    ("modes?mode=ap", 5, None),
    ("guardian?on=on", 5, None),
    ("guarantees?chain=store", 3, None),
    ("evidence?check=majority&pause=0", 3, None),
    ("latency?level=index", 3, None),
    ("pacelc?store=log&at=60s", 5, None),
];

type Faults<'a> = BTreeSet<&'a str>;

/// A write, some faults, and then requests of which the last is examined.
struct Scenario {
    link: String,
    /// The name of each fault, with its interventions or its setting.
    faults: Vec<(&'static str, String)>,
    requests: String,
}

/// The end of a request.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Ending {
    Correct,
    Stale,
    /// The request did not get past its client's link, a server, or a link between servers.
    Stopped {
        at_client: bool,
        on_link: bool,
    },
    Failed,
}

impl Scenario {
    fn random((link, servers, latency): (&str, usize, Option<&str>), seed: u64) -> Self {
        let mut random = Rng::new(seed);
        let mut below = |end: usize| random.bits() as usize % end;
        let mut names: Vec<char> = ('A'..).take(servers).collect();
        let side: String = names.iter().filter(|_| below(3) == 0).take(servers - 1).collect();
        let mut faults = Vec::new();
        faults.extend((!side.is_empty()).then(|| ("partition", format!("p{side}@3,"))));
        for (fault, code) in [("crash", "x"), ("pause", "z")] {
            let count = below(2) * (1 + below(3)).min(names.len() - 1);
            let mut stop = || [code, &names.remove(below(names.len())).to_string(), "@3,"].concat();
            faults.extend((count > 0).then(|| (fault, (0..count).map(|_| stop()).collect())));
        }
        faults
            .extend(latency.filter(|_| below(3) == 0).map(|it| ("latency", format!("&lat={it}"))));
        let [writer, reader] = [(); 2].map(|()| 1 + below(3));
        let requests = match below(4) {
            0 => format!("ic{writer}-1@6"),
            1 => format!("ic{reader}-0@6"),
            2 => format!("ic{writer}-1@3.01"),
            _ => format!("ic{writer}-1@5,ic{reader}-0@6"),
        };
        let link =
            format!("{link}&part=none&pace=manual&values=ordered&jitter=0%&len=9s&seed={seed}");
        Self { link, faults, requests }
    }

    fn link_with(&self, is_kept: impl Fn(&str) -> bool) -> String {
        let [setting, events]: [String; 2] = [true, false].map(|is_setting| {
            let kept =
                self.faults.iter().filter(|it| is_kept(it.0) && (it.0 == "latency") == is_setting);
            kept.map(|(_, text)| text.as_str()).collect()
        });
        format!("{}{setting}&ev=ic1-1@2,{events}{}", self.link, self.requests)
    }
}

/// Returns the end of a run's last request, and the causes that the narration or "Why?" state.
fn last_request(link: &str) -> (Ending, Vec<Fact>) {
    let mut figure = run(link);
    let history = figure.history();
    let start = history.iter().rposition(|it| it.kind == HistoryEventKind::Invoke).expect(link);
    let (earlier, request) = (&history[..start], &history[start]);
    let Some(end) = history[start + 1..].iter().find(|it| it.process == request.process) else {
        return (Ending::Failed, Vec::new());
    };
    figure.seek(end.at);
    let cues = figure.narration().cues.into_iter().filter(|cue| cue.at == end.at);
    let reason =
        figure.reason().map(|it| it.basis).filter(|it| it.events.iter().any(|at| *at > request.at));
    let client = format!("c{}", request.process + 1);
    let mut stated = cues.map(|cue| cue.basis).chain(reason).map(|it| it.causes);
    let causes = stated
        .find(|it| it.iter().any(|it| it.field("client") == Some(&client)))
        .unwrap_or_default();
    let finished = earlier.iter().filter(|it| it.kind == HistoryEventKind::Ok);
    let ending = match (end.kind, causes.first()) {
        (HistoryEventKind::Ok, _) if end.value < finished.filter_map(|it| it.value).max() => {
            Ending::Stale
        }
        (HistoryEventKind::Ok, _) => Ending::Correct,
        (_, Some(cause)) if !blamed(&causes[..1]).is_empty() => Ending::Stopped {
            at_client: cause.field("node") == Some(&client),
            on_link: cause.field("to").is_some(),
        },
        _ => Ending::Failed,
    };
    (ending, causes)
}

fn blamed(causes: &[Fact]) -> Faults<'_> {
    let names = causes.iter().filter_map(|cause| match cause.kind {
        FactKind::PeersBlocked | FactKind::RequestBlocked | FactKind::Partitioned => {
            Some("partition")
        }
        FactKind::PeersDown | FactKind::ReceiverDown | FactKind::ServerCrashed => Some("crash"),
        FactKind::PeersPaused | FactKind::ServerPaused => Some("pause"),
        FactKind::PeersSlow | FactKind::InFlight => Some("latency"),
        FactKind::MessagesLost | FactKind::RequestLost => Some("loss"),
        FactKind::LowerTimestamp => Some("timestamp"),
        _ => cause.field("faults"),
    });
    names.flat_map(|it| it.split(',')).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_blamed_faults_decide_the_outcome() {
    let (mut problems, mut compared) = (Vec::new(), 0);
    for (index, store) in (0..).zip(STORES) {
        let before = compared;
        for seed in 0..sampling::scaled(SCENARIOS) {
            let scenario = Scenario::random(store, index * 1_000 + seed);
            let link = scenario.link_with(|_| true);
            let (ending, causes) = last_request(&link);
            let blamed = blamed(&causes);
            if blamed.is_empty() {
                continue;
            }
            compared += 1;
            if last_request(&scenario.link_with(|it| !blamed.contains(it))).0 == ending {
                problems.push(format!("{link}: {ending:?} even without {blamed:?}"));
            }
            for (fault, _) in scenario.faults.iter().filter(|it| !blamed.contains(it.0)) {
                if last_request(&scenario.link_with(|it| it == *fault)).0 == ending {
                    problems
                        .push(format!("{link}: {fault} suffices, but only {blamed:?} is blamed"));
                }
            }
        }
        println!("{}: {} runs blame a fault", store.0, compared - before);
    }
    assert!(compared >= STORES.len(), "only {compared} runs blame a fault");
    assert_none(&problems);
}

#[test]
fn only_the_faults_that_a_request_has_met_are_named() {
    let script = "part=none&pace=manual&values=ordered&jitter=0%&len=3s";
    let cases: [(&str, &str, &[&str]); 6] = [
        // The reply of D would have been enough.
        ("cap?copies=5&homes=ends&lat=300ms", "pDE@0.1,ic3-0@0.2", &["latency"]),
        ("cap?merge=lww", "pDE@0.1,ic1-1@0.2,ic1-1@0.3,ic3-1@0.5,ic1-0@1.2", &["partition"]),
        (
            "cap?copies=5&r=1&w=1&lat=500ms",
            "pDE@0.1,ic1-1@0.2,ic3-0@0.4",
            &["latency", "partition"],
        ),
        ("quorums?n=5", "xC@0.1,xD@0.1,xE@0.1,pAB@0.2,ic1-0@0.3", &["crash", "partition"]),
        ("quorums?n=5", "xC@0.1,xD@0.1,xE@0.1,pC@0.2,ic1-0@0.3", &["crash", "partition"]),
        ("cap?mode=cp", "xC@1,xD@1,xE@1,pAB@1,ic1-0@2", &["crash", "partition"]),
    ];
    for (store, events, expected) in cases {
        let (_, causes) = last_request(&format!("{store}&{script}&ev={events}"));
        assert_eq!(Vec::from_iter(blamed(&causes)), expected, "{store} {events}");
    }
}

#[test]
fn the_loss_of_a_refusal_is_not_blamed() {
    let link = "cap?mode=cp&part=none&pace=manual&tries=1&len=3s&ev=pDE@1,ic3-0@2";
    let mut refusal = None;
    run(link).trace(&mut |event| {
        let message = event.message.as_ref().filter(|it| it.to == "c3");
        refusal = refusal.or(message.map(|it| (it.id, event.at + Time::us(1))));
    });
    let (id, at) = refusal.expect("a refusal");
    let dropped = format!("{link},d{id}@{at}");
    assert_eq!(run(&dropped).reason().expect("a reason").kind, "request-timed-out");
    assert_eq!(blamed(&last_request(&dropped).1), Faults::from(["partition"]));
}
