//! Checks the ideal model against the closed forms, and both transports under arbitrary link
//! behaviour.

use super::closed_form::{ExpectedDelay, completion, expected};
use super::measure::measure;
use super::run::{BYTES, Lane, LinkConfig, PacketRecord, run};
use machine::{Ratio, Time};
use proptest::prelude::*;
use protocols::transport::{CongestionControl, Pacing, RangeSet, TransportConfig};
use sim::LossModel;
use std::collections::BTreeSet;
use std::iter::once;
use std::ops::Range;

const PACKET_TIME: Time = Time::ms(20);
const NEVER: (Ratio, Time) = (Ratio::ZERO, Time::ZERO);
const WINDOW: Pacing =
    Pacing::Window { control: CongestionControl::NewReno, buffer: 100_000, stream_buffer: 100_000 };

/// Returns an ideal workload with `frames` whole frames per packet.
fn ideal(streams: u32, frames: u32, retransmit_slots: u32) -> TransportConfig {
    let pace = Pacing::Ideal { slot_duration: PACKET_TIME, retransmit_slots };
    TransportConfig {
        streams,
        frame_size: BYTES / frames,
        packets: 400,
        packet_size: BYTES,
        qpack: false,
        pace,
    }
}

fn link_config(workload: &TransportConfig, losses: LossModel, seed: u64) -> LinkConfig {
    match workload.pace {
        Pacing::Ideal { slot_duration: packet_time, retransmit_slots } => {
            let one_way = Time::us((2 * u64::from(retransmit_slots) - 1) * packet_time.as_us() / 4);
            LinkConfig {
                one_way,
                packet_time: None,
                queue: 0,
                losses,
                reordering: NEVER,
                seed,
                second_flow: None,
                is_shared: false,
            }
        }
        Pacing::Window { .. } => {
            let (one_way, packet_time) = (Time::ms(20), Some(Time::ms(1)));
            LinkConfig {
                one_way,
                packet_time,
                queue: 20,
                losses,
                reordering: NEVER,
                seed,
                second_flow: None,
                is_shared: false,
            }
        }
    }
}

/// Returns the delay of a frame, relative to a run without loss.
fn late(lane: &Lane, frame: u32) -> Option<Time> {
    Some(lane.delivered[frame as usize]?.saturating_sub(lane.due[frame as usize]?))
}

/// Measures the fraction of late frames and the mean delay of a lane.
fn measured(workload: &TransportConfig, lane: &Lane) -> ExpectedDelay {
    let late: Vec<Time> =
        (0..workload.all_frames()).map(|frame| late(lane, frame).expect("delivered")).collect();
    let count = late.len() as f64;
    let stalled = late.iter().filter(|late| **late > Time::ZERO).count() as f64 / count;
    let sum: u64 = late.iter().map(|late| late.as_us()).sum();
    ExpectedDelay {
        late_share: stalled,
        mean_delay: sum as f64 / PACKET_TIME.as_us() as f64 / count,
    }
}

/// `1 - (1-p)^d`, and `D(d) = d - ((1-p)/p) (1 - (1-p)^d)`.
fn closed_forms(p: f64, d: f64) -> (f64, f64) {
    let stalled = 1.0 - libm::pow(1.0 - p, d);
    (stalled, d - (1.0 - p) / p * stalled)
}

#[test]
fn expected_delay_of_a_long_run_matches_the_closed_forms() {
    let (p, d, k) = (0.02, 12, 4);
    let workload = TransportConfig { packets: 100_000, ..ideal(k, 1, d) };
    let near = |actual: f64, predicted: f64| {
        assert!((actual / predicted - 1.0).abs() < 1e-3, "{actual} for {predicted}");
    };
    let (tcp, quic) = (expected(&workload, 1, d, p), expected(&workload, k, d, p));
    let ((tcp_stalled, tcp_late), (quic_stalled, quic_late)) =
        (closed_forms(p, d.into()), closed_forms(p, f64::from(d / k)));
    near(tcp.late_share, tcp_stalled);
    near(tcp.mean_delay, tcp_late);
    near(quic.late_share, quic_stalled);
    near(quic.mean_delay, f64::from(k) * quic_late);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn runs_agree_with_the_closed_forms_within_their_confidence_interval() {
    let workloads = [
        (4, BYTES, 12, 2),
        (6, BYTES / 2, 9, 5),
        (3, BYTES, 10, 10),
        (3, 1_000, 9, 5),
        (4, 5_000, 12, 2),
    ];
    for (streams, frame_size, later, percent) in sampling::cases(workloads, 1) {
        let (workload, runs) = (TransportConfig { frame_size, ..ideal(streams, 1, later) }, 300);
        let losses = LossModel::independent(Ratio::percent(percent));
        let lanes = (0..runs)
            .map(|seed| run(&workload, &link_config(&workload, losses, seed), &BTreeSet::new()));
        let all: Vec<[ExpectedDelay; 2]> =
            lanes.map(|pair| pair.map(|lane| measured(&workload, &lane))).collect();
        for (index, sequences) in [(0, 1), (1, streams)] {
            let predicted = expected(&workload, sequences, later, f64::from(percent) / 100.0);
            assert_agrees(all.iter().map(|pair| pair[index].late_share), predicted.late_share);
            assert_agrees(all.iter().map(|pair| pair[index].mean_delay), predicted.mean_delay);
        }
        // Both transports complete at the same time, with the predicted delay.
        let whole = Time::us(PACKET_TIME.as_us() * u64::from(workload.packets - 1));
        let without = whole + link_config(&workload, losses, 0).one_way;
        let runs = (0..1_000)
            .map(|seed| run(&workload, &link_config(&workload, losses, seed), &BTreeSet::new()));
        let late: Vec<f64> = runs
            .map(|[tcp, quic]| {
                assert_eq!(tcp.done(), quic.done());
                (tcp.done().expect("done") - without).as_us() as f64 / PACKET_TIME.as_us() as f64
            })
            .collect();
        let predicted = completion(workload.packets, later, f64::from(percent) / 100.0);
        assert_agrees(late.iter().copied(), predicted);
    }
}

/// Asserts that the mean of independent runs is within 3.3 standard errors of the prediction (99.9
/// % confidence).
fn assert_agrees(runs: impl Iterator<Item = f64> + Clone, predicted: f64) {
    let count = runs.clone().count() as f64;
    let mean = runs.clone().sum::<f64>() / count;
    let variance = runs.map(|run| (run - mean) * (run - mean)).sum::<f64>() / (count - 1.0);
    let error = (variance / count).sqrt();
    assert!((mean - predicted).abs() < 3.3 * error, "{mean} +- {error}, and not {predicted}");
    assert!(error < 0.1 * predicted, "standard error {error} is too large for {predicted}");
}

#[test]
fn both_transports_lose_the_same_packet_numbers() {
    for pace in [ideal(4, 1, 12).pace, WINDOW] {
        let workload = TransportConfig { pace, ..ideal(4, 1, 12) };
        let losses = LossModel::bursts(Ratio::percent(4), 2);
        // No queue to overflow: only the link's own losses count.
        let link = LinkConfig { queue: 10_000, ..link_config(&workload, losses, 3) };
        let lanes = run(&workload, &link, &[17].into());
        let lost = |lane: &Lane| -> Vec<u32> {
            let lost = lane.transmissions.iter().filter(|record| record.lost.is_some());
            lost.filter_map(|record| record.number).filter(|number| *number < 400).collect()
        };
        assert_eq!(lost(&lanes[0]), lost(&lanes[1]));
        assert!(lost(&lanes[0]).len() > 5 && lost(&lanes[0]).contains(&17));
    }
}

#[test]
fn one_loss_stops_every_stream_of_tcp_and_one_of_quic() {
    let workload = TransportConfig { packets: 60, ..ideal(4, 1, 12) };
    let none = LossModel::independent(Ratio::ZERO);
    let lanes = run(&workload, &link_config(&workload, none, 1), &[20].into());
    assert_eq!(late_streams(&workload, &lanes[0]), [0, 1, 2, 3].into());
    assert_eq!(late_streams(&workload, &lanes[1]), [0].into());
}

fn late_streams(workload: &TransportConfig, lane: &Lane) -> BTreeSet<u32> {
    let frames = 0..workload.all_frames();
    let late = frames.filter(|frame| late(lane, *frame) > Some(Time::ZERO));
    late.map(|frame| workload.stream(frame)).collect()
}

/// RFC 9293, sec. 3.7: segments are cut from the byte stream, wherever frames begin and end in it.
#[test]
fn a_lost_segment_can_touch_two_frames_and_a_lost_frame_two_segments() {
    let workload = TransportConfig { packets: 60, frame_size: 1_600, ..ideal(4, 1, 12) };
    let none = LossModel::independent(Ratio::ZERO);
    // Packet 22 has bytes 26400 to 27600, packet 20 bytes 24000 to 25200; frame 17 begins at 27200.
    for (lost, touched, late) in
        [(22, vec![16, 17], BTreeSet::from([0, 1])), (20, vec![15], BTreeSet::from([3]))]
    {
        let lanes = run(&workload, &link_config(&workload, none, 1), &[lost].into());
        for lane in &lanes {
            let frames: Vec<u32> = lane.transmissions[lost as usize].frames(&workload).collect();
            assert_eq!(frames, touched);
        }
        assert_eq!(late_streams(&workload, &lanes[0]), [0, 1, 2, 3].into());
        assert_eq!(late_streams(&workload, &lanes[1]), late);
    }
}

/// RFC 9000, sec. 4.1: a sender may send up to the flow control limit, even if that splits a frame.
#[test]
fn a_quic_sender_uses_its_credit_to_the_last_byte() {
    let pace =
        Pacing::Window { control: CongestionControl::NewReno, buffer: 100, stream_buffer: 2 };
    let workload = TransportConfig { pace, frame_size: 1_000, ..ideal(4, 1, 1) };
    let [_, quic] = run(
        &workload,
        &link_config(&workload, LossModel::independent(Ratio::ZERO), 1),
        &BTreeSet::new(),
    );
    let sizes = |at: Time| -> Vec<u32> {
        let sent = quic.transmissions.iter().filter(|record| record.sent == at);
        sent.map(|record| record.data.count()).collect()
    };
    // Two packets' worth of each stream: two frames and 400 bytes of the third.
    assert_eq!(sizes(Time::ZERO), [BYTES; 8]);
    let first: RangeSet = once(0..8_000).collect();
    let begun = [8_000..8_400, 9_000..9_400, 10_000..10_400, 11_000..11_400];
    let sent = quic.transmissions.iter().take(8).flat_map(|record| record.data.iter());
    assert_eq!(sent.collect::<RangeSet>(), first.iter().chain(begun).collect());
    assert!(
        quic.done().is_some() && quic.transmissions.iter().all(|record| !record.is_retransmission)
    );
}

/// RFC 9204, sec. 2.2.1: a header that refers to missing table entries blocks its stream.
#[test]
fn with_qpack_a_lost_header_blocks_the_streams_that_refer_to_it() {
    let none = LossModel::independent(Ratio::ZERO);
    for (qpack, lost, late) in [
        (false, 1, BTreeSet::from([1])),
        (true, 1, BTreeSet::from([1, 2, 3])),
        (true, 3, BTreeSet::from([3])),
        (true, 5, BTreeSet::from([1])),
    ] {
        let workload = TransportConfig { packets: 60, qpack, ..ideal(4, 1, 12) };
        let [_, quic] = run(&workload, &link_config(&workload, none, 1), &[lost].into());
        assert_eq!(late_streams(&workload, &quic), late, "packet {lost} lost, {qpack}");
    }
}

/// A connection that is limited by flow control sends one buffer per round trip (RFC 9293, sec.
/// 3.8.6). QUIC has a limit for the connection and one for each stream (RFC 9000, sec. 4.1).
#[test]
fn a_full_buffer_bounds_the_throughput() {
    let none = LossModel::independent(Ratio::ZERO);
    let done = |buffer, stream_buffer| {
        let pace = Pacing::Window { control: CongestionControl::NewReno, buffer, stream_buffer };
        let workload = TransportConfig { pace, ..ideal(4, 1, 1) };
        let lanes = run(&workload, &link_config(&workload, none, 1), &BTreeSet::new());
        lanes.map(|lane| lane.done().expect("done").as_us() / 1_000)
    };
    let [free, bound, streams] = [done(400, 400), done(8, 400), done(400, 2)];
    // At 8 packets per round trip of 41 ms, 400 packets take 50 round trips.
    let expected = 50 * 41 - 20;
    assert!(bound.iter().all(|ms| ms.abs_diff(expected) < 60), "{bound:?} for {expected}");
    assert!(free.iter().all(|ms| *ms < 600), "{free:?}");
    assert!(streams[0] == free[0] && streams[1].abs_diff(bound[1]) < 60, "{streams:?}");
}

/// RFC 9438, sec. 5.2: with a large bandwidth-delay product, NewReno's window recovers slowly.
#[test]
fn cubic_recovers_faster_than_newreno_on_a_long_path() {
    let none = LossModel::independent(Ratio::ZERO);
    let done = |control| {
        let pace = Pacing::Window { control, buffer: 100_000, stream_buffer: 100_000 };
        let workload = TransportConfig { packets: 8_000, pace, ..ideal(4, 1, 1) };
        let (one_way, packet_time) = (Time::ms(100), Some(Time::us(500)));
        let link =
            LinkConfig { one_way, packet_time, queue: 60, ..link_config(&workload, none, 1) };
        run(&workload, &link, &[900].into()).map(|lane| lane.done().expect("done"))
    };
    let (reno, cubic) = (done(CongestionControl::NewReno), done(CongestionControl::Cubic));
    assert!(cubic[0] < reno[0] && cubic[1] < reno[1], "{cubic:?} and {reno:?}");
}

/// RFC 6675, sec. 2, and RFC 9002, sec. 6.1.1: a packet that is overtaken by fewer than three
/// others is not declared lost.
#[test]
fn slight_reordering_causes_no_spurious_retransmission() {
    let retransmissions = |by: u64| {
        let workload = TransportConfig { pace: WINDOW, packets: 1_000, ..ideal(4, 1, 1) };
        let none = LossModel::independent(Ratio::ZERO);
        let reordering = (Ratio::percent(5), Time::us(1_000 * by - 500));
        let link = LinkConfig { reordering, queue: 10_000, ..link_config(&workload, none, 1) };
        run(&workload, &link, &BTreeSet::new())
            .map(|lane| lane.transmissions.iter().filter(|record| record.is_retransmission).count())
    };
    assert_eq!(retransmissions(3), [0, 0]);
    assert!(retransmissions(12).iter().all(|count| *count > 10), "{:?}", retransmissions(12));
}

#[test]
fn an_undelivered_frame_counts_with_its_delay_so_far() {
    let workload = TransportConfig { packets: 60, ..ideal(4, 1, 12) };
    let none = LossModel::independent(Ratio::ZERO);
    let [tcp, quic] = run(&workload, &link_config(&workload, none, 1), &[20].into());
    let due = tcp.due[20].expect("sent");
    let after =
        |packets: u64| measure(&workload, &tcp, due + Time::us(packets * PACKET_TIME.as_us()));
    assert_eq!((after(0).late_frames, after(1).late_frames), (0, 1), "due, and then late");
    let five = after(5);
    assert_eq!((five.late_frames, five.frames), (5, 20), "20 to 24 wait");
    assert_eq!(five.delays.last(), Some(&Time::ms(100)), "the longest so far");
    assert_eq!(five.mean(), Some(20_000.0 * f64::from(5 + 4 + 3 + 2 + 1) / 26.0));
    // The hole lasts 12 packet-times, and the streams wait for it from their next turn on.
    let stalls = |lane: &Lane| measure(&workload, lane, lane.done().expect("done")).stalls;
    assert_eq!(stalls(&tcp), [240, 220, 200, 180].map(Time::ms));
    assert_eq!(stalls(&quic), [240, 0, 0, 0].map(Time::ms));
}

/// Every byte is delivered once, in order on its stream, and not before it arrived.
fn delivered_once_and_in_order(workload: &TransportConfig, lane: &Lane) {
    let mut next: Vec<u32> = (0..workload.streams).collect();
    for &(at, frame) in &lane.deliveries {
        let stream = workload.stream(frame) as usize;
        assert_eq!(frame, next[stream], "out of order, twice, or with a gap");
        next[stream] += workload.streams;
        assert!(lane.arrived[frame as usize].is_some_and(|arrived| arrived <= at));
    }
}

/// Asserts that QUIC delivers a frame as soon as it and all earlier frames of its stream have
/// arrived. With header compression, the headers of the preceding streams must have arrived too.
fn waits_for_its_own_stream_only(workload: &TransportConfig, lane: &Lane) {
    let mut ready = vec![Some(Time::ZERO); workload.streams as usize];
    if workload.qpack {
        for stream in 1..ready.len() {
            let entry = workload.frame(stream as u32 - 1).start;
            let arrivals = lane.transmissions.iter().filter(|record| record.lost.is_none());
            let arrivals = arrivals.filter(|record| record.data.contains(entry));
            let entry = arrivals.map(|record| record.ended).min();
            ready[stream] = ready[stream - 1].zip(entry).map(|(before, at)| before.max(at));
        }
    }
    for frame in 0..workload.all_frames() {
        let own = &mut ready[workload.stream(frame) as usize];
        *own = own.zip(lane.arrived[frame as usize]).map(|(own, at)| own.max(at));
        assert_eq!(lane.delivered[frame as usize], *own, "frame {frame}");
    }
}

/// Asserts that the sender respects flow control: TCP's window, and QUIC's credit for the
/// connection and for each stream.
fn within_the_buffers(workload: &TransportConfig, [tcp, quic]: &[Lane; 2]) {
    let (all, each) = workload.buffers();
    let room =
        |read: u32, packets: u32| read.saturating_add(packets.saturating_mul(workload.packet_size));
    let sent = |lane: &Lane, at: Time, stream: Option<u32>| {
        let sent = lane.transmissions.iter().filter(|record| record.sent <= at);
        let bytes: RangeSet = sent.flat_map(|record| record.data.iter()).collect();
        stream_bytes(workload, &bytes, stream)
    };
    for at in tcp.transmissions.iter().map(|record| record.sent) {
        assert!(sent(tcp, at, None) <= room(arrived(tcp, at).first_missing(), all), "TCP's window");
    }
    for at in quic.transmissions.iter().map(|record| record.sent) {
        let received = arrived(quic, at);
        let read: Vec<u32> =
            (0..workload.streams).map(|stream| in_order(workload, &received, stream)).collect();
        assert!(sent(quic, at, None) <= room(read.iter().sum(), all), "MAX_DATA");
        for (stream, read) in (0..).zip(read) {
            let within = sent(quic, at, Some(stream)) <= room(read, each);
            assert!(within, "MAX_STREAM_DATA of {stream}");
        }
    }
}

/// Counts the bytes of a stream that were received before the first gap.
fn in_order(workload: &TransportConfig, received: &RangeSet, stream: u32) -> u32 {
    let frames = (stream..workload.all_frames()).step_by(workload.streams as usize);
    let frames = frames.map(|frame| workload.frame(frame));
    let mut hole = false;
    let parts = frames.map_while(|frame| {
        let end = received.range_end(frame.start).unwrap_or(frame.start).min(frame.end);
        let part = (!hole).then_some(end - frame.start);
        hole |= end < frame.end;
        part
    });
    parts.sum()
}

/// Returns the bytes that had arrived by `at`.
fn arrived(lane: &Lane, at: Time) -> RangeSet {
    let received = |record: &&PacketRecord| record.lost.is_none() && record.ended <= at;
    lane.transmissions.iter().filter(received).flat_map(|record| record.data.iter()).collect()
}

/// Counts the bytes that belong to `stream`, or all bytes if `stream` is `None`.
fn stream_bytes(workload: &TransportConfig, bytes: &RangeSet, stream: Option<u32>) -> u32 {
    let count_in = |bytes: Range<u32>| {
        let own_frames = workload
            .frames(&bytes)
            .filter(|frame| stream.is_none_or(|s| s == workload.stream(*frame)));
        own_frames
            .map(|frame| {
                let frame = workload.frame(frame);
                frame.end.min(bytes.end) - frame.start.max(bytes.start)
            })
            .sum::<u32>()
    };
    bytes.iter().map(count_in).sum()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]
    #[test]
    fn every_byte_is_delivered_once_and_in_order_whatever_the_link_does(
        (streams, frame_size, window, qpack) in (1u32..=6, 300u32..4_000, any::<bool>(), any::<bool>()),
        (cubic, buffer, stream_buffer) in (any::<bool>(), 4u32..40, 1u32..20),
        (retransmit_slots, loss, burst) in (1u32..30, 0u32..35, 1u32..8),
        (reordering, by) in (0u32..30, 0u64..60),
        (queue, seed) in (1u32..60, any::<u64>()),
        drops in prop::collection::btree_set(0u32..200, 0..12),
    ) {
        let control = if cubic { CongestionControl::Cubic } else { CongestionControl::NewReno };
        let pace = match window {
            true => Pacing::Window { control, buffer, stream_buffer },
            false => Pacing::Ideal { slot_duration: PACKET_TIME, retransmit_slots },
        };
        let workload = TransportConfig { packets: 80, frame_size, qpack, pace, ..ideal(streams, 1, retransmit_slots) };
        let losses = LossModel::bursts(Ratio::percent(loss), burst);
        let reordering = (Ratio::percent(reordering), Time::ms(by));
        let link = LinkConfig { queue, reordering, ..link_config(&workload, losses, seed) };
        let lanes = run(&workload, &link, &drops);
        lanes.iter().for_each(|lane| delivered_once_and_in_order(&workload, lane));
        waits_for_its_own_stream_only(&workload, &lanes[1]);
        within_the_buffers(&workload, &lanes);
        // Long loss bursts make the timers back off for minutes, so such runs may not finish in
        // time.
        if !window || (burst == 1 && loss <= 10) {
            prop_assert!(lanes.iter().all(|lane| lane.done().is_some()), "undelivered frames");
        }
    }
}

/// Without loss or queue overflow, the sender saturates the link, whatever its initial window.
#[test]
fn without_loss_the_window_opens_until_the_link_is_full() {
    let workload =
        TransportConfig { packets: 2_000, ..TransportConfig { pace: WINDOW, ..ideal(4, 1, 1) } };
    let link = LinkConfig {
        queue: 10_000,
        ..link_config(&workload, LossModel::independent(Ratio::ZERO), 1)
    };
    for lane in run(&workload, &link, &BTreeSet::new()) {
        let done = lane.done().expect("done");
        // 2000 packets of 1 ms, a one-way delay of 20 ms, and two round trips of 40 ms until 40
        // packets are in flight.
        assert!(done < Time::ms(2_000 + 20 + 2 * 40) && done > Time::ms(2_020), "{done}");
        assert!(
            lane.transmissions.iter().all(|record| !record.is_retransmission),
            "nothing is sent twice"
        );
    }
}

/// Counts each transport's unnecessary packets on a lossless link that delays every packet after
/// the handshake by `extra_delay`. These are retransmissions, and probes beyond the initial window
/// that are sent before the first acknowledgement.
fn spurious_packets(
    control: CongestionControl,
    one_way: Time,
    packet_time: Time,
    extra_delay: Time,
) -> [usize; 2] {
    let pace = Pacing::Window { control, buffer: 100_000, stream_buffer: 100_000 };
    let workload = TransportConfig { pace, ..ideal(4, 1, 1) };
    let first = one_way + packet_time + extra_delay + one_way;
    let (packet_time, reordering) = (Some(packet_time), (Ratio::percent(100), extra_delay));
    let none = link_config(&workload, LossModel::independent(Ratio::ZERO), 1);
    let link = LinkConfig { one_way, packet_time, reordering, queue: 10_000, ..none };
    run(&workload, &link, &BTreeSet::new()).map(|lane| {
        assert!(lane.done().is_some(), "a frame was never delivered");
        let transmissions = (0..).zip(&lane.transmissions);
        transmissions
            .filter(|(index, sent)| sent.is_retransmission || *index >= 10 && sent.sent < first)
            .count()
    })
}

/// RFC 6298, (2.1), and RFC 9002, sec. 5.1 and 6.2.2: the timeout is one second, or three times 333
/// ms, until the first round-trip sample. The handshake provides that sample, so a long path is not
/// mistaken for a loss.
#[test]
fn the_handshake_measures_the_first_round_trip() {
    for control in [CongestionControl::NewReno, CongestionControl::Cubic] {
        for (one_way, packet_time) in [(2, 1), (2, 20), (2, 100), (500, 1), (500, 20), (900, 1)] {
            let sent =
                spurious_packets(control, Time::ms(one_way), Time::ms(packet_time), Time::ZERO);
            assert_eq!(
                sent,
                [0, 0],
                "{control:?}, {one_way} ms there, a packet each {packet_time} ms"
            );
        }
    }
}

/// RFC 6298, sec. 3 and 5, Karn's algorithm: a timer stays backed off until a round trip is
/// measured. Otherwise, a round trip that has grown beyond the timeout would cause spurious
/// retransmissions forever.
#[test]
fn a_round_trip_that_exceeds_the_rto_causes_one_spurious_timeout() {
    let (short, packet_time, extra_delay) = (Time::ms(20), Time::ms(1), Time::ms(1_160));
    let [tcp, _] = spurious_packets(CongestionControl::NewReno, short, packet_time, extra_delay);
    assert_eq!(tcp, 10, "the first flight");
}

/// Mathis et al. 1997: (MSS / RTT) sqrt(3/2) / sqrt(p), where every (1/p)-th packet is lost.
#[test]
fn goodput_under_periodic_loss_is_that_of_mathis() {
    for period in [100usize, 400] {
        let workload = TransportConfig { packets: 20_000, pace: WINDOW, ..ideal(4, 1, 1) };
        let none = LossModel::independent(Ratio::ZERO);
        let packet_time = Some(Time::us(50));
        let link = LinkConfig {
            one_way: Time::ms(50),
            packet_time,
            queue: 10_000,
            losses: none,
            reordering: NEVER,
            seed: 1,
            second_flow: None,
            is_shared: false,
        };
        let drops = (period as u32..40_000).step_by(period).collect();
        let predicted = f64::from(BYTES) / 0.1 * (1.5 * period as f64).sqrt();
        for lane in run(&workload, &link, &drops) {
            let done = lane.done().expect("done").as_s_f64();
            let ratio = f64::from(workload.packets * BYTES) / done / predicted;
            // Packets sent by Limited Transmit do not count in the flight size that is halved (RFC
            // 6675, sec. 5). The shorter the period, the larger their share of a window.
            assert!((0.8..1.1).contains(&ratio), "{ratio} of the prediction, period {period}");
        }
    }
}
