//! BBR and a second flow in the `hol` diagram. The link carries one packet per millisecond.

use crate::helpers::{amount, run, violated};
use figure::{Figure, TraceKind};

fn transfer(settings: &str) -> Figure {
    run(&format!("hol?mode=window&pt=1ms&{settings}"))
}

/// Returns a metric of the first and of the second flow.
fn both(figure: &Figure, metric: &str) -> [f64; 2] {
    ["tcp", "versus"].map(|flow| amount(figure, &format!("{flow}-{metric}")))
}

/// Returns the times of one kind of event for a sender's own data packets, in milliseconds.
fn packet_times(figure: &Figure, sender: &str, kind: TraceKind) -> Vec<f64> {
    let mut times = Vec::new();
    figure.trace(&mut |event| {
        let is_own = event.message.as_ref().is_some_and(|it| it.from == sender);
        if is_own && event.kind == kind && event.text.contains("(stream") {
            times.push(event.at.as_ms_f64());
        }
    });
    times
}

#[test]
fn bbr_beats_loss_based_control_only_under_random_loss() {
    let path = "rtt=100ms&queue=500&n=2000";
    let [reno, cubic, bbr] = ["newreno", "cubic", "bbr&versus=cubic"]
        .map(|cc| transfer(&format!("{path}&loss=1%&cc={cc}")));
    for id in ["tcp-goodput", "quic-goodput"] {
        assert!(amount(&bbr, id) > 1.5 * amount(&cubic, id).max(amount(&reno, id)), "{id}");
    }
    assert_eq!(bbr.report().headline.title, "BBR is faster");
    assert!((amount(&bbr, "versus-throughput") - amount(&cubic, "tcp-goodput")).abs() < 0.01);
    let [bbr, cubic] =
        both(&transfer(&format!("{path}&loss=0%&cc=bbr&versus=cubic")), "throughput");
    assert!(bbr < 1.25 * cubic, "{bbr} {cubic}");
}

#[test]
fn a_deep_queue_delays_cubic_but_not_bbr() {
    let delays = |queue| {
        both(
            &transfer(&format!("cc=bbr&versus=cubic&rtt=40ms&n=4000&loss=0%&queue={queue}")),
            "queueing",
        )
    };
    let ([bbr, cubic], [_, shallow]) = (delays(200), delays(10));
    assert!(bbr < 20.0 && cubic > 100.0 && shallow < 10.0, "{bbr} {cubic} {shallow}");
}

#[test]
fn the_queue_decides_which_competitor_wins() {
    let rates = |queue| {
        both(
            &transfer(&format!(
                "cc=bbr&versus=cubic&compete=on&rtt=40ms&n=4000&loss=0%&queue={queue}"
            )),
            "throughput",
        )
    };
    let (shallow, deep) = (rates(10), rates(200));
    assert!(shallow[0] > 1.5 * shallow[1] && deep[1] > 1.5 * deep[0], "{shallow:?} {deep:?}");
    assert!([shallow, deep].iter().all(|[bbr, cubic]| bbr + cubic <= 1_200.0));
}

#[test]
fn the_queueing_delay_agrees_with_the_trace() {
    let figure = transfer("cc=cubic&versus=bbr&rtt=40ms&n=400&loss=0%&queue=500");
    let total = |kind| packet_times(&figure, "TCP.A", kind).iter().sum::<f64>();
    let delay = (total(TraceKind::Arrived) - total(TraceKind::Sent)) / 400.0;
    // Propagation takes 20 ms, and transmission 1 ms.
    assert!((delay - 21.0 - amount(&figure, "tcp-queueing")).abs() < 0.01, "{delay}");
}

#[test]
fn both_transports_pace_with_the_gains_of_the_draft() {
    let figure = transfer("cc=bbr&rtt=100ms&n=4000&loss=0%&queue=500");
    for sender in ["TCP.A", "QUIC.A"] {
        let sent = packet_times(&figure, sender, TraceKind::Sent);
        // The first rate is 2.885 initial windows of ten packets per round trip.
        assert!((sent[9] - 90.0 / 2.885).abs() < 1.0, "{sender}: {}", sent[9]);
        let rates: Vec<_> =
            sent[2_000..3_600].windows(51).map(|it| 50.0 / (it[50] - it[0])).collect();
        let share = |gain: f64| {
            rates.iter().filter(|it| (**it - gain).abs() < 0.04).count() * 100 / rates.len()
        };
        let shares = [1.25, 0.75, 1.0].map(share);
        assert!(shares[0] >= 5 && shares[1] >= 2 && shares[2] >= 60, "{sender}: {shares:?}");
    }
}

#[test]
fn bbr_shrinks_its_flight_to_four_packets_after_ten_seconds() {
    let figure = run("hol?mode=window&cc=bbr&rtt=100ms&pt=5ms&n=2400&loss=0%&queue=500");
    let sent = packet_times(&figure, "TCP.A", TraceKind::Sent);
    let per_round_trip =
        |from: f64| sent.iter().filter(|at| (from..from + 105.0).contains(*at)).count();
    let counts = [9_800.0, 10_150.0, 10_800.0].map(per_round_trip);
    assert!(counts[0] > 14 && counts[1] == 4 && counts[2] > 14, "{counts:?}");
}

#[test]
fn a_compared_flow_repairs_a_lost_retransmission_without_a_timeout() {
    let done = |versus| {
        amount(
            &transfer(&format!("cc=cubic&rtt=40ms&n=4000&loss=0%&queue=100&versus={versus}")),
            "tcp-done",
        )
    };
    // Slow start overflows the queue. The link needs four seconds if it is never idle.
    assert!(done("bbr") < 4.1 && done("none") > 4.4);
}

#[test]
fn bbr_delivers_everything_on_a_bad_path() {
    for path in ["loss=10%", "queue=1", "reorder=30%&by=60", "rwnd=4&swnd=1", "burst=4&fs=300"] {
        let figure = transfer(&format!("cc=bbr&versus=bbr&compete=on&rtt=4ms&n=100&{path}"));
        assert_eq!(figure.warnings(), [], "{path}");
        assert!(violated(&figure).iter().all(|id| *id == "tcp-held"), "{path}");
    }
}
