//! The causes that `evidence-cost` states. The costs are recomputed from the settings and from the
//! definition of each method.

use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes::confirms;
use crate::evidence_causes::setting;
use crate::random_runs::bounded_run;
use figure::Figure;
use libm::pow;

const SECONDS_PER_YEAR: f64 = 365.25 * 86_400.0;

fn run(query: &str) -> Figure {
    bounded_run(&catalogue::evidence_cost::ENTRY, &format!("evidence-cost?{query}"))
}

/// Returns the probability that a node and the peers that answer it are a majority of `nodes`. It
/// enumerates the sets of answering peers.
fn majority_answers(nodes: u32, answers: f64) -> f64 {
    let counts = (0..1_u32 << (nodes - 1)).map(u32::count_ones);
    let probability =
        |count: u32| pow(answers, count.into()) * pow(1.0 - answers, (nodes - 1 - count).into());
    counts.filter(|count| 2 * (count + 1) > nodes).map(probability).sum()
}

/// Returns the messages of one round of renewals, and the probability that the round succeeds.
fn round(method: &str, nodes: f64, arrives: f64) -> (f64, f64) {
    let (peers, answers) = (nodes - 1.0, arrives * arrives);
    let majority = majority_answers(nodes as u32, answers);
    match method {
        "all" => (nodes * peers, arrives),
        "ring" => (nodes, arrives),
        "lease" => (2.0 * nodes, answers),
        "reads" => (2.0 * nodes * peers, majority),
        "certificate" => (3.0 * peers, majority * arrives),
        _ => {
            let proxies_fail = pow(1.0 - pow(arrives, 4.0), (nodes - 2.0).min(3.0));
            (2.0 * nodes, 1.0 - (1.0 - answers) * proxies_fail)
        }
    }
}

/// Returns the probability that a suspicion begins in a round, which takes a success followed by
/// enough failures, and the probability that every round of a lifetime has failed. They have this
/// closed form only if every round ends within its interval. `evidence_cost_lapses` checks slower
/// networks.
fn suspicion_probabilities(figure: &Figure, interval: f64, succeeds: f64) -> Option<[f64; 2]> {
    let value = |id| setting(figure, id);
    let (latency, loss, method) =
        (value("lat") / 1e6, value("loss") / 1e6, figure.param_value("kind")?);
    let jitter = match &*figure.param_value("shape")? {
        "fixed" => 0.0,
        "uniform" => latency * value("jitter") / 1e6,
        _ => return None,
    };
    // A read is of no use if the reader and all that answer lack the new heartbeat.
    let useless = match &*method {
        "reads" if 3.0 * jitter > latency => return None,
        "reads" => {
            let lacks = if jitter > 0.0 { f64::midpoint(1.0, loss) } else { loss };
            let (answers, peers) = (libm::floor(value("n") / 2.0), value("n") - 1.0);
            loss * (answers * pow(lacks, answers - 1.0) + (peers - answers) * pow(lacks, answers))
                / peers
        }
        _ => 0.0,
    };
    let succeeds = succeeds * (1.0 - useless);
    let fails = 1.0 - succeeds;
    // The last renewal of a lifetime is due just as the evidence expires.
    let with_late_share =
        |late: f64| succeeds * pow(fails, value("renewals") - 1.0) * (fails + succeeds * late);
    let probability = match &*method {
        "swim" => succeeds * fails,
        // A holder renews sooner, to allow for a drift of 1 %.
        "lease" => with_late_share(1.0) * 1.01 / 0.99,
        _ if jitter <= 0.0 => with_late_share(0.0),
        "reads" | "certificate" => with_late_share(0.5),
        // The difference of two delays is triangular, and must exceed the time to the next tick.
        _ => {
            let tick = interval / 32.0 / (2.0 * jitter);
            with_late_share((1.0 - pow((1.0 - tick).max(0.0), 3.0)) / (6.0 * tick))
        }
    };
    let is_out = if method == "swim" { fails } else { pow(fails, value("renewals")) };
    (2.0 * (latency + jitter) < 0.98 * interval && 6.0 * jitter < interval)
        .then_some([probability, is_out])
}

fn confirms_costs(claim: &Claim<'_>) -> Option<bool> {
    let must_balance = match claim.cause.kind.id() {
        "yearly-costs" => false,
        "balanced-costs" => true,
        _ => return None,
    };
    let value = |id| setting(claim.figure, id);
    let field = |name| claim.field(name).parse::<f64>().expect(name);
    let method = claim.figure.param_value("kind").expect("a method");
    let (lifetime, wait, nodes) = (field("lifetime"), field("wait"), value("n"));
    let interval = lifetime / value("renewals");
    let (messages, succeeds) = round(&method, nodes, 1.0 - value("loss") / 1e6);
    let rounds = SECONDS_PER_YEAR / interval;
    let suspicions =
        suspicion_probabilities(claim.figure, interval, succeeds).map(|[begins, is_out]| {
            rounds * begins * value("alarm") + is_out * SECONDS_PER_YEAR / 60.0 * value("harm")
        });
    let messages = rounds * messages * value("price") / 1e6;
    let downtime = value("crashes") * wait / 60.0 * value("harm");
    let is_near = |name, dollars: f64, tolerance: f64| {
        (field(name) / 100.0 - dollars).abs() <= tolerance * dollars + 0.01
    };
    // Evidence outlives the crash by most of its lifetime. News travels for some hops, and on a
    // ring or by gossip also for some rounds.
    let (shortest, spread) = match &*method {
        "swim" => (interval, 3.0 * nodes * interval),
        "ring" => (lifetime - interval, nodes * interval),
        _ => (lifetime - interval, interval),
    };
    let delays = 8.0 * value("lat") / 1e6;
    let is_balanced = (0.6..1.7).contains(&(messages / downtime));
    let is_selected = (lifetime * 1e6 - value("life")).abs() < 1.0;
    Some(
        is_near("messages", messages, 0.1)
            && suspicions.is_none_or(|suspicions| is_near("suspicions", suspicions, 1e-3))
            && is_near("downtime", downtime, 1e-3)
            && (shortest - delays..=lifetime + spread + delays).contains(&wait)
            && if must_balance { is_balanced } else { is_selected },
    )
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_or_an_independent_computation_confirms_every_cause() {
    let links = ["all", "ring", "swim", "lease", "reads", "certificate"]
        .map(|method| format!("evidence-cost?kind={method}&loss=20%&n=4&renewals=3"));
    let unbalanced = "evidence-cost?harm=100000&crashes=10000";
    let lossy = "evidence-cost?life=10s&loss=25%&least=16s&seed=138&ev=xA@6,oBC@10.82,h@20.78";
    let extra: Vec<_> = links.iter().map(String::as_str).chain([unbalanced, lossy]).collect();
    let kinds = ["yearly-costs", "balanced-costs", "no-lease"];
    check_causes("evidence-cost", &extra, &kinds, &[confirms_costs, confirms]);
}

#[test]
fn the_costs_are_called_equal_only_where_the_cheapest_lifetime_balances_them() {
    let is_balanced = |query| {
        let causes = run(query).reason().expect("a reason").basis.causes;
        causes.iter().any(|cause| cause.kind.id() == "balanced-costs")
    };
    // In the last two, the shortest lifetime of the range and the latency set the minimum.
    let queries = ["harm=200", "harm=100000&crashes=10000", "life=10s&harm=20000&lat=500ms"];
    assert_eq!(queries.map(is_balanced), [true, false, false]);
}

#[test]
fn a_lifetime_is_called_too_short_only_if_a_reply_can_miss_its_timeout() {
    // A holder renews after 490 ms of its 980 ms. SWIM waits for a third of its interval of 500 ms,
    // and a message can take a quarter longer than the latency.
    for (method, usable, unusable) in [("lease", 240, 250), ("swim", 66, 68)] {
        let has_cost = |latency| run(&format!("kind={method}&lat={latency}ms")).reason().is_some();
        assert_eq!([usable, unusable].map(has_cost), [true, false], "{method}");
    }
}

#[test]
fn a_crash_has_this_narration_in_the_view_of_the_messages() {
    let figure = run("life=100ms&least=730ms&ev=xA@0.5");
    let cues = figure.narration_of(figure.entry().view_index(Some("lanes")).expect("a view")).cues;
    let texts: Vec<_> = cues.into_iter().map(|cue| cue.text).collect();
    let expected = [
        "The lock service, F, grants one replica a lease of 100\u{a0}ms. Its holder must keep \
         renewing it.",
        "A acquires the lock with token 1.",
        "A crashes.",
        "F lets the lease with token 1 expire.",
        "E acquires the lock with token 2.",
    ];
    assert_eq!(texts, expected);
}
