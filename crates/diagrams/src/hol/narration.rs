//! Narrates a run, and answers "Why?": each loss, the streams that it stalls over TCP and over
//! QUIC, and the retransmission that ends the stall.

use super::measure::Measurements;
use super::paired_run::PairedRun;
use super::params::{Mode, Params};
use super::run::{BYTES, Lane, PacketRecord, QUIC, TCP};
use super::target::{HolTarget, lane_target};
use super::text;
use figure::{Cue, Explanation, Reason};
use machine::Time;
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
        1 => "One stream sends its packets over TCP and over QUIC.".to_owned(),
        count => format!("{count} streams share one connection, and take turns to send data."),
    };
    let first_gap_at = gaps.first().map_or(end, |gap| gap.from);
    let mut cues = vec![Cue::new(Time::ZERO, introduction).until(first_gap_at)];
    let mut is_summarized = false;
    for (index, gap) in gaps.iter().enumerate() {
        if index < GAPS_MAX || gap.is_manual() {
            cues.extend(gap_cues(run, gap));
            is_summarized = false;
        } else if !is_summarized {
            // One cue covers all consecutive gaps that are not narrated.
            is_summarized = true;
            let text = "More packets are lost, and each loss stalls data until it is resent.";
            cues.push(Cue::new(gap.from, text).until(end));
        }
    }
    if let [Some(tcp_done), Some(quic_done)] = run.lanes.each_ref().map(Lane::done) {
        let text = match measured.each_ref().map(text::late_share) {
            _ if measured.iter().all(|lane| lane.late_frames == 0) => {
                "All data was on time.".to_owned()
            }
            [tcp, quic] => {
                format!("In all, {tcp} of the data was late over TCP, and {quic} over QUIC.")
            }
        };
        cues.push(Cue::new(tcp_done.max(quic_done), text).until(end).named("done"));
    }
    cues
}

/// Returns the period of the first gap that the reader has caused, or else of the first gap.
pub fn main_stall(run: &PairedRun) -> Option<(Time, Time)> {
    let gaps = gaps(run);
    let gap = gaps.iter().find(|gap| gap.is_manual()).or(gaps.first())?;
    Some((gap.from, gap.to.unwrap_or_else(|| run.end()).max(gap.from)))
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

/// Returns the cues for one gap. The loss, TCP and QUIC each get a third of its duration.
fn gap_cues(run: &PairedRun, gap: &Gap<'_>) -> Vec<Cue> {
    let (first, end) = (gap.lost[0], gap.to.unwrap_or_else(|| run.end()));
    let third = end.saturating_sub(gap.from) / 3;
    let outcome = match first.lost {
        Some(LossReason::Dropped) => "is dropped on purpose",
        Some(LossReason::Queue) => "is lost in a full queue",
        _ => "is lost",
    };
    let further_losses = match gap.lost.len() - 1 {
        0 => "so its data is missing".to_owned(),
        more => format!("and {more} more will be lost soon"),
    };
    let packet = crate::kit::parts::text::capitalize(&text::packet(&run.workload, first));
    let loss = Cue::new(gap.from, format!("{packet} {outcome}, {further_losses}."));
    let mut cues = vec![loss.until(gap.from + third).named("packet lost")];
    for (transport, thirds) in [(TCP, 1), (QUIC, 2)] {
        let at = gap.from + third * thirds;
        cues.extend(
            describe_stall(run, transport, at).map(|text| Cue::new(at, text).until(at + third)),
        );
    }
    if let Some(to) = gap.to {
        let subject = if gap.lost.len() == 1 { "The" } else { "The last" };
        let text =
            format!("{subject} retransmission arrives, and TCP delivers the data that waited.");
        cues.push(Cue::new(to, text).until(to + third).named("resent").outcome());
    }
    cues
}

/// Returns the stalled streams of one transport, each with true if its own data is missing.
fn stalled(run: &PairedRun, transport: usize, at: Time) -> Vec<(u32, bool)> {
    let state = |stream| {
        let [_, waiting, missing] = text::counts(&run.workload, &run.lanes[transport], stream, at);
        (waiting + missing > 0).then_some((stream, missing > 0))
    };
    (0..run.workload.streams).filter_map(state).collect()
}

/// Describes why one transport stalls streams at `at`. The sentence has no count, because a cue
/// stays on screen while the number of stalled streams changes.
fn describe_stall(run: &PairedRun, transport: usize, at: Time) -> Option<&'static str> {
    let stalled = stalled(run, transport, at);
    let blocks_others = stalled.iter().any(|(_, is_missing)| !is_missing);
    Some(match (transport, blocks_others) {
        _ if stalled.is_empty() => return None,
        (TCP, true) => {
            "TCP delivers all data in one order, so it holds back the later packets of other streams."
        }
        (TCP, false) => "TCP stalls a stream while that stream's own data is missing.",
        (_, true) if run.workload.qpack => {
            "QUIC stalls other streams too, because compressed headers depend on another stream's data."
        }
        (_, true) => "QUIC also stalls a stream while earlier data is late.",
        (_, false) if stalled.len() == run.workload.streams as usize => {
            "QUIC orders each stream separately, but that cannot help a stream whose own data is missing."
        }
        (_, false) => {
            "QUIC orders each stream separately, so it stalls only the streams whose own data is missing."
        }
    })
}

/// Explains a setting under which the transports differ less than usual, or the adaptive rate.
pub fn explanation(params: &Params, run: &PairedRun) -> Option<Explanation> {
    let has_loss = run.lanes[TCP].transmissions.iter().any(|packet| packet.lost.is_some());
    // A packet of smaller frames carries several streams, so its loss can stall them all.
    let is_resent_early = params.resend_after < params.streams && params.frame >= BYTES.into();
    let cause = match params.mode {
        _ if params.streams == 1 => {
            "With one stream, a loss has no other stream to block, so QUIC has no advantage over TCP."
        }
        Mode::Window => {
            "The sender adapts its rate with congestion control: it speeds up while packets \
             arrive, and slows down after a loss."
        }
        Mode::Ideal if has_loss && is_resent_early => {
            "At this latency, a lost packet is resent before every stream has had its turn, so a \
             single loss does not stall all TCP streams."
        }
        Mode::Ideal => return None,
    };
    Some(Explanation { cause: cause.to_owned(), cure: None })
}

/// Explains the stalls at `now`, or else the earlier ones in `measured`.
pub fn reason(run: &PairedRun, measured: &[Measurements; 2], now: Time) -> Reason {
    let sentences: Vec<_> = [TCP, QUIC]
        .into_iter()
        .filter_map(|transport| describe_stall(run, transport, now))
        .collect();
    let streams = |transport| {
        let stalled = stalled(run, transport, now).into_iter();
        stalled.map(move |(stream, _)| lane_target(HolTarget::Stream, transport, stream))
    };
    let text = if !sentences.is_empty() {
        sentences.join(" ")
    } else if let Some(held) = measured[TCP].first_blocked {
        format!(
            "TCP held back data of other streams until packet {} arrived, because it keeps one \
             order for all data. QUIC keeps a separate order for each stream.",
            held.packet
        )
    } else {
        "One stream blocks another only while an earlier packet is missing. No complete data has \
         had to wait for such a packet over TCP."
            .to_owned()
    };
    Reason::new(text, [TCP, QUIC].into_iter().flat_map(streams).collect())
}
