//! The messages and the latency of protocols, against values that follow from their design.

use crate::{challenge, start};
use script_adversary::{Costs, Network, measure_costs};

fn measure(id: &str, script: &str, latency_ms: u32, loss_percent: u32) -> Costs {
    measure_costs(challenge(id).model(), script, Network { latency_ms, loss_percent }).unwrap()
}

fn solution(id: &str, latency_ms: u32, loss_percent: u32) -> Costs {
    measure(id, challenge(id).solution.as_ref().unwrap(), latency_ms, loss_percent)
}

fn says(costs: &Costs, text: &str) -> bool {
    costs.sentence.as_ref().is_some_and(|sentence| sentence.contains(text))
}

#[test]
fn abd_takes_eight_messages_and_two_round_trips() {
    for latency in [1, 50, 500] {
        let costs = solution("register", latency, 0);
        assert_eq!((costs.requests, costs.answered), (36, 36));
        assert_eq!((costs.messages_per_request, costs.sentence), (Some(8.0), None));
        let [median, p95] = [costs.median_ms, costs.p95_ms].map(Option::unwrap);
        let delays = f64::from(4 * latency);
        assert!(0.9 * delays <= median && median < p95 && p95 <= 1.2 * delays, "{median} {p95}");
    }
}

#[test]
fn abd_times_out_under_loss_as_often_as_probability_predicts() {
    // A phase needs one of two round trips, so (1 - 0.75^2)^2 = 19% of 36 requests succeed.
    let costs = solution("register", 50, 50);
    assert!((2..=13).contains(&costs.answered), "{costs:?}");
    assert!(says(&costs, "no random loss"));
    assert!(says(&costs, &format!("{} requests had no answer", 36 - costs.answered)));
    assert_eq!(costs, solution("register", 50, 50));
}

#[test]
fn floodset_takes_two_rounds_up_to_the_bound_and_disagrees_beyond_it() {
    for latency in [1, 90, 99] {
        let costs = solution("rounds", latency, 0);
        assert_eq!((costs.median_ms, costs.p95_ms), (Some(200.0), Some(200.0)));
        assert_eq!((costs.answered, costs.messages_per_request), (24, Some(12.0)));
        assert_eq!(costs.sentence, None);
    }
    // Every node decides its own proposal before any message arrives.
    let costs = solution("rounds", 300, 0);
    assert_eq!((costs.requests, costs.answered, costs.median_ms), (24, 0, None));
    assert!(says(&costs, "at most 99 ms") && says(&costs, "“Nodes agree”"), "{costs:?}");
}

#[test]
fn periodic_and_lost_messages_count() {
    // In the second of each request, three nodes send to two others ten times.
    for loss in [0, 50] {
        let costs = solution("converge", 500, loss);
        assert_eq!((costs.messages_per_request, costs.p95_ms), (Some(60.0), Some(0.0)));
    }
}

#[test]
fn a_message_to_the_sender_is_free() {
    // Two of three clients need a round trip to the leader.
    let costs = measure("register", start("register", "leader"), 50, 0);
    assert_eq!(costs.messages_per_request, Some(4.0 / 3.0));
    let costs = measure("register", start("register", "leader"), 50, 100);
    assert_eq!((costs.answered, costs.p95_ms), (12, Some(0.0)));
}

#[test]
fn a_cancelled_or_restarted_timer_does_not_expire() {
    let script = r#"fn on_propose(value) {
            set_timer("a", 10); cancel_timer("a"); set_timer("b", 20); set_timer("c", 15);
        }
        fn on_timer(name) { if name == "c" { set_timer("b", 30) } else { decide(0) } }"#;
    assert_eq!(measure("rounds", script, 1, 0).median_ms, Some(45.0));
}

#[test]
fn floods_and_endless_loops_stop() {
    for script in [
        "fn on_propose(value) { broadcast(0) } fn on_message(from, m) { broadcast(0) }",
        "fn on_propose(value) { send(me(), 0) } fn on_message(from, m) { send(me(), 0) }",
        "fn start() { set_timer(0, 1) } fn on_timer(name) { set_timer(name + 1, 1) }",
    ] {
        let costs = measure("rounds", script, 1, 0);
        assert!(costs.answered == 0 && says(&costs, "stopped early"), "{costs:?}");
    }
}

#[test]
fn an_error_is_a_caveat_only_beyond_the_rules() {
    let script = "fn on_propose(value) {\n send(7, value) }";
    let network = Network { latency_ms: 1, loss_percent: 0 };
    assert_eq!(measure_costs(challenge("rounds").model(), script, network).unwrap_err().line, 2);
    let costs = measure("rounds", script, 1, 10);
    assert!(costs.messages_per_request.is_none() && says(&costs, "error in line 2"));
}
