//! The causes that `hol` states, checked against the packets in the trace.

use crate::cause_claims::{Claim, check_causes};
use crate::helpers::run;
use crate::lessons;
use figure::{TraceEvent, TraceKind};
use machine::Time;
use sim::LossReason;

const EXTRA: [&str; 6] = [
    "hol?seed=322&qpack=on&loss=8%&ev=d2@0",
    "hol?loss=0%&reorder=20%&by=9",
    "hol?loss=10%&reorder=20%&by=20&k=1",
    "hol?loss=20%&qpack=on&fs=4000&k=6",
    "hol?loss=0%&qpack=on&fs=2400&ev=d1@0,d2@0",
    "hol?mode=window&queue=3&loss=3%&fs=3000",
];
const KINDS: [&str; 4] =
    ["packet-lost", "retransmission-arrived", "held-for-other-stream", "own-data-missing"];

/// A data packet in the trace. Packets and frames count from 1.
struct Packet {
    id: u64,
    number: u32,
    is_retransmission: bool,
    /// The frames whose data it carries for the first time.
    frames: Vec<u32>,
    arrived: Option<Time>,
    lost: Option<(Time, LossReason)>,
}

/// The packets and deliveries of the claim's transport, up to the time of the cause.
struct Connection {
    at: Time,
    streams: u32,
    packets: Vec<Packet>,
    deliveries: Vec<(Time, u32)>,
}

fn sent_packet(event: &TraceEvent) -> Option<Packet> {
    let (number, _) = event.text.split_once("packet ")?.1.split_once(' ')?;
    let frame = |target: &str| target.strip_prefix("m:")?.split_once(':')?.1.parse::<u32>().ok();
    Some(Packet {
        id: event.message.as_ref()?.id,
        number: number.parse().ok()?,
        is_retransmission: event.text.contains("retransmitted"),
        frames: event.targets.iter().filter_map(|it| Some(frame(it.as_str())? + 1)).collect(),
        arrived: None,
        lost: None,
    })
}

impl Connection {
    fn of(claim: &Claim<'_>) -> Self {
        let seconds = |text: &str| Time::us((text.parse::<f64>().unwrap() * 1e6).round() as u64);
        let at = claim.cause.field("at").map_or(claim.at, seconds);
        let streams = claim.figure.param_value("k").unwrap().parse().unwrap();
        let (mut packets, mut deliveries) = (Vec::<Packet>::new(), Vec::new());
        let transport = claim.field("transport");
        let is_own = |event: &&TraceEvent| {
            let sender = event.message.as_ref().map(|message| &message.from);
            sender.or(event.process.as_ref()).is_some_and(|name| name.starts_with(transport))
        };
        for event in claim.past().iter().filter(is_own).filter(|event| event.at <= at) {
            let id = event.message.as_ref().map_or(u64::MAX, |message| message.id);
            match (event.kind, packets.binary_search_by_key(&id, |packet| packet.id)) {
                (TraceKind::Sent, _) => packets.extend(sent_packet(event)),
                (TraceKind::Arrived, Ok(index)) => packets[index].arrived = Some(event.at),
                (TraceKind::Lost, Ok(index)) => {
                    packets[index].lost = event.loss_reason.map(|reason| (event.at, reason));
                }
                _ => {
                    let frames = event.details.iter().filter_map(|fact| fact.field("frame"));
                    deliveries.extend(frames.map(|it| (event.at, it.parse::<u32>().unwrap())));
                }
            }
        }
        Self { at, streams, packets, deliveries }
    }

    fn is_delivered(&self, frame: u32) -> bool {
        self.deliveries.iter().any(|(_, it)| *it == frame)
    }

    /// Returns true if a frame is the first of its stream that is not delivered.
    fn is_next(&self, frame: u32) -> bool {
        !self.is_delivered(frame)
            && (frame <= self.streams || self.is_delivered(frame - self.streams))
    }

    /// Returns true if some first transmission of a frame's data has not arrived.
    fn has_missed(&self, frame: u32) -> bool {
        self.packets.iter().any(|it| it.frames.contains(&frame) && it.arrived.is_none())
    }

    fn has_retransmission(&self) -> bool {
        self.packets.iter().any(|it| it.is_retransmission && it.arrived.is_some())
    }

    /// Returns true if some stream's next frame has arrived completely, and is not delivered.
    fn holds_complete_frame(&self) -> bool {
        // The last frame may have been sent only in part.
        let last = self.packets.iter().flat_map(|it| &it.frames).max().copied().unwrap_or(0);
        (1..last).any(|frame| self.is_next(frame) && !self.has_missed(frame))
    }

    /// Returns true if the frame is next, and the packet is missing with another stream's data.
    fn is_held(&self, frame: u32, number: u32) -> bool {
        let is_other =
            |other: &u32| *other < frame && !(frame - other).is_multiple_of(self.streams);
        let is_needed = |other: &u32| is_other(other) && !self.is_delivered(*other);
        let packet = self.packets.iter().find(|packet| packet.number == number);
        self.is_next(frame)
            && (!self.has_missed(frame) || self.has_retransmission())
            && packet.is_some_and(|it| {
                // QUIC can send new data together with a retransmission.
                it.arrived.is_none() && (it.is_retransmission || it.frames.iter().any(is_needed))
            })
    }
}

fn checker(claim: &Claim<'_>) -> Option<bool> {
    let connection = Connection::of(claim);
    let number = |name| claim.field(name).parse::<u32>().unwrap();
    let (at, mut packets) = (connection.at, connection.packets.iter());
    let has_shared_order = claim.field("transport") == "TCP"
        || claim.figure.param_value("qpack").as_deref() == Some("on");
    let claims_only = claim.cause.field("only").is_some();
    Some(match claim.cause.kind.id() {
        "packet-lost" => {
            let reason = match claim.field("reason") {
                "dropped" => LossReason::Dropped,
                "queue" => LossReason::Queue,
                _ => LossReason::Random,
            };
            let packet = packets.find(|packet| packet.number == number("packet"));
            packet.and_then(|packet| packet.lost).is_some_and(|(_, it)| it == reason)
        }
        "retransmission-arrived" => {
            packets.any(|packet| packet.is_retransmission && packet.arrived == Some(at))
                && connection.deliveries.iter().any(|(time, _)| *time == at)
        }
        "held-for-other-stream" => {
            has_shared_order && connection.is_held(number("frame"), number("packet"))
        }
        _ if claims_only && (has_shared_order || connection.holds_complete_frame()) => false,
        "own-data-missing" => claim.field("frames").split(',').all(|frame| {
            let frame = frame.parse().unwrap();
            connection.is_next(frame) && connection.has_missed(frame)
        }),
        _ => return None,
    })
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    check_causes("hol", &EXTRA, &KINDS, &[checker]);
}

#[test]
fn reordering_is_blamed_neither_on_loss_nor_on_a_stream_that_does_not_exist() {
    let (mut figure, mut stalls) = (run("hol?loss=0%&reorder=20%&by=9&k=1"), 0);
    for ms in (0..1_400).step_by(20) {
        figure.seek(Time::ms(ms));
        assert!(!figure.report().headline.sentence.contains("Packet loss"), "at {ms} ms");
        let causes = figure.reason().expect("a reason").basis.causes;
        assert!(causes.iter().all(|cause| cause.kind.id() == "own-data-missing"), "{causes:?}");
        stalls += causes.len();
    }
    assert!(stalls > 0);
}

#[test]
fn a_stream_waits_for_the_lost_header_and_not_for_the_first_lost_packet() {
    // Packet 2 ends the first frame of stream 1. Packet 3 has the header of stream 2.
    let report = run("hol?loss=0%&qpack=on&fs=2400&ev=d1@0,d2@0").report();
    let verdict = report.verdicts.iter().find(|it| it.id == "quic-held").expect("a verdict");
    assert!(verdict.explanation.contains("packet 3 "), "{}", verdict.explanation);
}

#[test]
fn the_first_example_has_its_narration() {
    let cues = run(&lessons::of("hol").first_example().link).narration().cues;
    let texts: Vec<_> = cues.iter().map(|cue| cue.text.as_str()).collect();
    let expected = [
        "4 streams share one connection, and take turns.",
        "Packet 21 (stream 1) is dropped on purpose. Its data is missing.",
        "TCP delivers all data in one order, so it holds back the later packets of other streams.",
        "QUIC orders each stream separately, so it stalls only the streams whose own data is \
         missing.",
        "The retransmission arrives, and TCP delivers the data that waited.",
        "In all, 20.0 % of the data was late over TCP, and 5.0 % over QUIC.",
    ];
    assert_eq!(texts, expected);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_stopped_run_ends_at_its_time_limit() {
    let figure = run("hol?mode=window&loss=13%&rtt=536ms&queue=500&n=2000&pt=1ms&seed=641");
    assert_eq!(figure.end(), Time::s(300));
}
