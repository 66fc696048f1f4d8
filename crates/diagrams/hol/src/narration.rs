//! Narrates a run: each loss, the streams that it stalls over TCP and over
//! QUIC, and the retransmission that ends the stall.

use super::awaited::{awaited_number, has_arrived, own_missing_packet};
use super::measure::Measurements;
use super::paired_run::PairedRun;
use super::release::releases;
use super::report::TRANSPORTS;
use super::run::{Lane, PacketRecord, QUIC, TCP};
use super::target::{HolTarget, lane_target};
use super::text;
use diagram_kit::parts::text::paragraph;
use figure::{Cause, Cue, CueKind, Fact, FactKind, KeyMessage};
use i18n::tr;
use machine::Time;
use scene::Target;
use sim::LossReason;

/// The number of gaps that are narrated. Gaps that the reader caused are narrated in addition.
const GAPS_MAX: usize = 2;

/// A period in which the TCP receiver lacks data that should have arrived.
struct Gap<'a> {
    from: Time,
    /// The arrival of the last missing frame, or `None` if that frame never arrives.
    to: Option<Time>,
    /// The lost packets, in the order of sending.
    lost: Vec<&'a PacketRecord>,
}

impl Gap<'_> {
    /// Returns true if an intervention has dropped one of the packets.
    fn is_manual(&self) -> bool {
        self.lost.iter().any(|packet| packet.lost == Some(LossReason::Dropped))
    }
}

/// Returns the narration, given the measurements at the end of the run.
pub fn narrate(run: &PairedRun, measured: &[Measurements; 2]) -> Vec<Cue> {
    let (gaps, end) = (gaps(run), run.end());
    let introduction = match run.workload.streams {
        1 => tr!("One stream sends its packets over TCP and over QUIC.").to_owned(),
        count => tr!("{count} streams share one connection, and take turns."),
    };
    let first_gap_at = gaps.first().map_or(end, |gap| gap.from);
    let mut cues =
        vec![Cue::new(CueKind::Introduction, Time::ZERO, introduction).until(first_gap_at)];
    let mut is_summarized = false;
    for (index, gap) in gaps.iter().enumerate() {
        if index < GAPS_MAX || gap.is_manual() {
            // A long narration explains the stalls only at the gaps that the reader caused.
            let is_minor = !gap.is_manual() && gaps.iter().any(Gap::is_manual);
            cues.extend(gap_cues(run, gap).into_iter().map(|cue| match cue.kind {
                CueKind::TcpStall | CueKind::QuicStall if is_minor => cue.optional(),
                _ => cue,
            }));
            is_summarized = false;
        } else if !is_summarized {
            // One cue covers all consecutive gaps that are not narrated.
            is_summarized = true;
            let text = tr!("More packets are lost, and each loss stalls data until it is resent.");
            cues.push(Cue::new(CueKind::MoreLosses, gap.from, text).until(end));
        }
    }
    if let [Some(tcp_done), Some(quic_done)] = run.lanes.each_ref().map(Lane::done) {
        let text = match measured.each_ref().map(text::late_share) {
            _ if measured.iter().all(|lane| lane.late_frames == 0) => {
                tr!("All data was on time.").to_owned()
            }
            [tcp, quic] => {
                tr!("In all, {tcp} of the data was late over TCP, and {quic} over QUIC.")
            }
        };
        cues.push(
            Cue::new(CueKind::Done, tcp_done.max(quic_done), text)
                .until(end)
                .named(tr!("done"))
                .outcome(),
        );
    }
    // A sentence that names no stream is about all of them. Frame n belongs to stream n.
    for cue in cues.iter_mut().filter(|cue| cue.actors.is_empty()) {
        cue.actors =
            [TCP, QUIC].map(|it| stream_targets(run, it, 0..run.workload.streams)).concat();
    }
    cues
}

/// Returns the targets of the streams to which some frames belong.
fn stream_targets(
    run: &PairedRun,
    transport: usize,
    frames: impl IntoIterator<Item = u32>,
) -> Vec<Target> {
    let stream = |frame| lane_target(HolTarget::Stream, transport, run.workload.stream(frame));
    frames.into_iter().map(stream).collect()
}

/// Adds the held packets that TCP delivers at the time of a cue, and their streams.
fn showing_releases(run: &PairedRun, mut cue: Cue) -> Cue {
    let times @ (at, _) = (cue.at, run.end());
    for stream in 0..run.workload.streams {
        let all = releases(&run.workload, &run.lanes[TCP], stream, run.packet_time, times);
        if let Some(it) = all.into_iter().find(|it| it.at == at) {
            let message = KeyMessage { target: it.target, sent: at, ended: it.until };
            cue = cue.about([lane_target(HolTarget::Stream, TCP, stream)]).showing([message]);
        }
    }
    cue
}

/// Returns the gaps of the TCP receiver in order. Overlapping losses form one gap.
fn gaps(run: &PairedRun) -> Vec<Gap<'_>> {
    let lane = &run.lanes[TCP];
    let mut gaps: Vec<Gap<'_>> = Vec::new();
    for packet in lane
        .transmissions
        .iter()
        .filter(|packet| packet.lost.is_some() && !packet.is_retransmission)
    {
        let Some(frame) = packet.frames(&run.workload).next() else { continue };
        let Some(from) = lane.due[frame as usize] else { continue };
        let to = lane.arrived[frame as usize];
        match gaps.last_mut() {
            Some(last) if last.to.is_none_or(|end| end >= from) => {
                last.to = last.to.zip(to).map(|(gap_end, arrival)| gap_end.max(arrival));
                last.lost.push(packet);
            }
            // The frame was complete by its due time despite the loss, so there is no gap.
            _ if to.is_some_and(|to| to <= from) => {}
            _ => gaps.push(Gap { from, to, lost: vec![packet] }),
        }
    }
    gaps
}

/// Returns the cues for one gap. The loss, TCP and QUIC each get a third of its duration,
/// counted from the reader's last drop. The stall is the outcome, because the repair shows only
/// which transport happened to resend first.
fn gap_cues(run: &PairedRun, gap: &Gap<'_>) -> Vec<Cue> {
    let end = gap.to.unwrap_or_else(|| run.end());
    let dropped = gap.lost.iter().rfind(|packet| packet.lost == Some(LossReason::Dropped));
    let due = dropped.and_then(|it| run.lanes[TCP].due[it.frames(&run.workload).next()? as usize]);
    let from = due.filter(|due| (gap.from..end).contains(due)).unwrap_or(gap.from);
    let third = end.saturating_sub(from) / 3;
    let mut cues = vec![loss_cue(run, gap).until(from + third).named(tr!("packet lost"))];
    for (transport, kind, thirds) in [(TCP, CueKind::TcpStall, 1), (QUIC, CueKind::QuicStall, 2)] {
        let at = from + third * thirds;
        if let Some(Cause { sentence, basis }) = stall_cause(run, transport, at) {
            let stalled = text::stalled_frames(&run.workload, &run.lanes[transport], at);
            let cue = Cue::new(kind, at, sentence).about(stream_targets(run, transport, stalled));
            cues.push(Cue { basis, ..cue.until(at + third) });
        }
    }
    if let Some(stall) = cues.last_mut() {
        stall.is_outcome = true;
    }
    if let Some(to) = gap.to {
        let cue = repair_cue(run, gap, to).until(to + third).named(tr!("resent"));
        cues.push(showing_releases(run, cue));
    }
    cues
}

/// Returns the cue for the loss that opens a gap.
fn loss_cue(run: &PairedRun, gap: &Gap<'_>) -> Cue {
    let first = gap.lost[0];
    let (number, streams) = (first.shown_number(), text::streams_of(&run.workload, first));
    let (reason, loss) = match first.lost {
        Some(LossReason::Dropped) => {
            ("dropped", tr!("Packet {number} ({streams}) is dropped on purpose."))
        }
        Some(LossReason::Queue | LossReason::Full) => {
            ("queue", tr!("Packet {number} ({streams}) is lost in a full queue."))
        }
        // Both hosts stay up and connected, so only chance remains.
        Some(LossReason::Random | LossReason::Cut | LossReason::Down) | None => {
            ("random", tr!("Packet {number} ({streams}) is lost."))
        }
    };
    let effect = tr!("Its data is missing.");
    // With congestion control, the two transports send and lose different packets.
    let is_same_loss = |other: &PacketRecord| {
        other.number == first.number && other.lost.is_some() && other.data == first.data
    };
    let text = match run.lanes[QUIC].transmissions.iter().any(is_same_loss) {
        true => paragraph(&[&loss, effect]),
        false => paragraph(&[&loss, effect, tr!("This happens on the TCP connection.")]),
    };
    let fact =
        Fact::new(FactKind::PacketLost).with("transport", TRANSPORTS[TCP]).with("packet", number);
    Cue::new(CueKind::PacketLost, gap.from, text)
        .stating(fact.with("reason", reason))
        .rests_on(first.ended)
        .about(stream_targets(run, TCP, first.frames(&run.workload)))
}

/// Returns the cue for the retransmission that closes a gap at `at`.
fn repair_cue(run: &PairedRun, gap: &Gap<'_>, at: Time) -> Cue {
    let cue = |text| Cue::new(CueKind::RetransmissionArrives, at, text);
    // The data may still wait for another packet, which is only late.
    if run.lanes[TCP].deliveries.iter().all(|(time, _)| *time != at) {
        return cue(tr!("The retransmission arrives, but TCP cannot deliver the data yet."));
    }
    let text = match gap.lost.len() {
        1 => tr!("The retransmission arrives, and TCP delivers the data that waited."),
        _ => tr!("A retransmission fills the gap, and TCP delivers the data that waited."),
    };
    cue(text).stating(Fact::new(FactKind::RetransmissionArrived).with("transport", TRANSPORTS[TCP]))
}

/// Returns the fact that a complete frame waits at `at` for a packet with another stream's data.
pub fn held_fact(run: &PairedRun, transport: usize, frame: u32, at: Time) -> Fact {
    let packet = awaited_number(&run.workload, &run.lanes[transport], frame, at);
    let fact = Fact::new(FactKind::HeldForOtherStream).with("transport", TRANSPORTS[transport]);
    fact.with("frame", frame + 1).with("packet", packet).with("at", at)
}

/// Explains why one transport stalls streams at `at`. The sentence has no count, because a cue
/// stays on screen while the number of stalled streams changes.
pub fn stall_cause(run: &PairedRun, transport: usize, at: Time) -> Option<Cause> {
    let (workload, lane) = (&run.workload, &run.lanes[transport]);
    let stalled = text::stalled_frames(workload, lane, at);
    // A stream's next frame that has arrived can only wait for another stream.
    if let Some(&frame) = stalled.iter().find(|frame| has_arrived(lane, **frame, at)) {
        let sentence = match transport {
            TCP => tr!(
                "TCP delivers all data in one order, so it holds back the later packets of other \
                 streams."
            ),
            _ => {
                tr!("QUIC stalls other streams too, because compressed headers depend on another \
                 stream's data.")
            }
        };
        let cause = Cause::new(held_fact(run, transport, frame, at), sentence);
        return Some(cause.rests_on(lane.arrived[frame as usize]?));
    }
    let frames: Vec<String> = stalled.iter().map(|frame| (frame + 1).to_string()).collect();
    let mut fact = Fact::new(FactKind::OwnDataMissing).with("transport", TRANSPORTS[transport]);
    let sentence = match transport {
        _ if stalled.is_empty() => return None,
        TCP => tr!("TCP stalls a stream while that stream's own data is missing."),
        _ if workload.qpack => {
            tr!("QUIC stalls a stream while that stream's own data is missing.")
        }
        _ if stalled.len() == workload.streams as usize => tr!(
            "QUIC orders each stream separately, but that cannot help a stream whose own data is \
             missing."
        ),
        _ => {
            fact = fact.with("only", "true");
            tr!("QUIC orders each stream separately, so it stalls only the streams whose own data \
                 is missing.")
        }
    };
    let packets = stalled.iter().filter_map(|frame| own_missing_packet(workload, lane, *frame, at));
    let cause = Cause::new(fact.with("frames", frames.join(",")).with("at", at), sentence);
    Some(packets.fold(cause, |cause, packet| cause.rests_on(packet.sent)))
}
