//! Decides the result of a run, and puts it into words. Each pair of values is for TCP and QUIC.

use super::awaited::{awaited_packet, has_arrived};
use super::diagram::Hol;
use super::measure::{Measurements, measure};
use super::narration::{held_fact, stall_cause};
use super::paired_run::dropped;
use super::params::Mode;
use super::report::{BLOCKING, VERDICTS};
use super::run::{BYTES, PacketRecord, QUIC, TCP};
use super::target::{HolTarget, lane_target};
use super::text;
use figure::diagram::RunAt;
use figure::run::Run as _;
use figure::{Cause, Explanation, Headline, Outcome, OutcomeKind, Reason, Tone, sentences};
use i18n::tr;
use machine::Time;
use scene::number::duration;

/// The number of random losses above which a run shows their total effect instead of one stall.
const SINGLE_LOSSES_MAX: usize = 3;

/// The result of a run up to some time.
enum Finding {
    /// Streams are stalled.
    Stalled {
        /// The next frame of each stalled stream.
        frames: [Vec<u32>; 2],
        /// True if one of those frames waits only for another stream's data.
        blocks: [bool; 2],
        /// True if every stalled stream waits for a lost packet, and not for a late one.
        is_loss: bool,
    },
    /// No stream is stalled now, but some data was late.
    Late,
    /// All data was on time.
    OnTime,
}

/// A finding with its run.
pub struct HolOutcome<'a> {
    at: RunAt<'a, Hol>,
    measured: [Measurements; 2],
    finding: Finding,
}

impl<'a> HolOutcome<'a> {
    /// Decides the result.
    pub fn of(at: RunAt<'a, Hol>) -> Self {
        let (workload, lanes, now) = (&at.run.workload, &at.run.lanes, at.now);
        let measured = lanes.each_ref().map(|lane| measure(workload, lane, now));
        let frames = lanes.each_ref().map(|lane| text::stalled_frames(workload, lane, now));
        let finding = if frames.iter().any(|frames| !frames.is_empty()) {
            let blocks = [TCP, QUIC]
                .map(|lane| frames[lane].iter().any(|it| has_arrived(&lanes[lane], *it, now)));
            let is_loss = lanes.iter().zip(&frames).all(|(lane, frames)| {
                let mut awaited = frames.iter().map(|it| awaited_packet(workload, lane, *it, now));
                awaited.all(|packet| packet.is_some_and(|it| it.is_lost_by(now)))
            });
            Finding::Stalled { frames, blocks, is_loss }
        } else if measured.iter().any(|lane| lane.late_frames > 0) {
            Finding::Late
        } else {
            Finding::OnTime
        };
        Self { at, measured, finding }
    }

    /// Returns the reason why data was or was not held back, at a time without a stall.
    fn earlier_reason(&self) -> Reason {
        let Some(held) = self.measured[TCP].first_blocked else {
            let text = tr!(
                "One stream blocks another only while an earlier packet is missing. Over TCP, no \
                 stream has had to wait for another stream's data."
            );
            return Reason::new("no-blocking", text, Vec::new());
        };
        let mut text = tr!(
            "TCP held back data of other streams while packet {packet} was missing, because it \
             keeps one order for all data.",
            packet = held.packet
        );
        if !self.at.params.qpack {
            text = sentences(&text, tr!("QUIC keeps a separate order for each stream."));
        }
        let fact = held_fact(self.at.run, TCP, held.frame, held.since);
        Reason::new("earlier-blocking", text, Vec::new()).stating(fact).rests_on(held.since)
    }

    /// Names the packet for which TCP's stalled `frames` wait.
    fn describe_wait(&self, frames: &[u32]) -> Option<String> {
        let (run, now, frame) = (self.at.run, self.at.now, *frames.iter().min()?);
        let number = awaited_packet(&run.workload, &run.lanes[TCP], frame, now)?.shown_number();
        let wait = duration(now.saturating_sub(run.lanes[TCP].due[frame as usize]?).as_us());
        Some(tr!("Packet {number} is {wait} overdue."))
    }
}

impl Outcome for HolOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        // A stall and the late data that it leaves are the same result at different times.
        let has_blocked = self.measured.each_ref().map(|lane| lane.held > 0);
        OutcomeKind::default().with((matches!(self.finding, Finding::OnTime), has_blocked))
    }

    fn headline(&self) -> Headline {
        let sentence = match &self.finding {
            Finding::Stalled { frames, is_loss, .. } => {
                let ([tcp, quic], streams) =
                    (frames.each_ref().map(Vec::len), self.at.params.streams);
                if *is_loss {
                    tr!("Packet loss now stalls {tcp} of {count} stream over TCP, and {quic} over \
                         QUIC."
                        | "Packet loss now stalls {tcp} of {count} streams over TCP, and {quic} \
                           over QUIC."
                            % streams)
                } else {
                    tr!(
                        "Missing data now stalls {tcp} of {count} stream over TCP, and {quic} over \
                         QUIC."
                            | "Missing data now stalls {tcp} of {count} streams over TCP, and \
                           {quic} over QUIC."
                                % streams
                    )
                }
            }
            Finding::Late => {
                let [over_tcp, over_quic] = self.measured.each_ref().map(text::late_share);
                tr!("So far, {over_tcp} of the data was late over TCP, and {over_quic} over QUIC.")
            }
            Finding::OnTime if self.at.now >= self.at.run.end() => {
                let sentence = tr!("All data was on time, so this run did not test blocking.");
                return Headline::new(Tone::Measured, tr!("No stream stalled"), sentence);
            }
            Finding::OnTime => {
                let sentence = tr!("So far, all data has been on time.");
                return Headline::new(Tone::Waiting, tr!("No stream has stalled yet"), sentence);
            }
        };
        let has_blocked = self.measured.each_ref().map(|lane| lane.held > 0);
        let (tone, title, transport) = match (has_blocked, &self.finding) {
            ([true, true], _) => (Tone::Violated, tr!("Both block other streams"), QUIC),
            ([true, false], _) => (Tone::Violated, tr!("TCP blocks other streams"), TCP),
            ([false, true], _) => (Tone::Violated, tr!("QUIC blocks other streams"), QUIC),
            (_, Finding::Late) => (Tone::Measured, tr!("No stream blocked another"), TCP),
            _ => (Tone::Measured, tr!("Stalled by missing packets"), TCP),
        };
        let term = (tone == Tone::Violated).then(|| tr!("Head-of-line blocking").to_owned());
        Headline { term, ..Headline::new(tone, title, sentence) }
            .explained_by(VERDICTS[transport][BLOCKING])
    }

    /// A stall is complete just before either transport gets the lost data. A packet that the
    /// reader has dropped precedes the random losses.
    fn moment(&self) -> Option<Time> {
        let run = self.at.run;
        let mut lost = run.lanes[TCP].transmissions.iter().filter(|it| it.lost.is_some());
        let first = lost.clone().next().filter(|_| lost.clone().count() <= SINGLE_LOSSES_MAX);
        let is_chosen =
            |packet: &&PacketRecord| run.inputs().iter().any(|it| dropped(it) == packet.number);
        let stall_end = lost.find(is_chosen).or(first).and_then(|packet| {
            let frame = packet.frames(&run.workload).next()? as usize;
            let due = run.lanes[TCP].due[frame]?;
            let late = run.lanes.iter().filter(|lane| lane.arrived[frame] > lane.due[frame]);
            let arrival =
                late.filter_map(|lane| lane.arrived[frame]).filter(|at| *at > due).min()?;
            Some(arrival.saturating_sub(self.at.params.packet_time / 4).max(due))
        });
        Some(stall_end.unwrap_or_else(|| run.end()))
    }

    fn reason(&self) -> Option<Reason> {
        let Finding::Stalled { frames, .. } = &self.finding else {
            return Some(self.earlier_reason());
        };
        let (run, lanes) = (self.at.run, [TCP, QUIC].into_iter());
        let targets = lanes.clone().flat_map(|lane| {
            let streams = frames[lane].iter().map(|frame| run.workload.stream(*frame));
            streams.map(move |stream| lane_target(HolTarget::Stream, lane, stream))
        });
        let mut causes = lanes.filter_map(|lane| stall_cause(run, lane, self.at.now));
        let Cause { sentence, basis } = causes.next()?;
        Some(
            Reason { basis, ..Reason::new("stall", sentence, targets.collect()) }
                .because(causes.next()),
        )
    }

    /// Explains a setting under which the transports differ less than usual.
    fn explanation(&self) -> Option<Explanation> {
        let params = self.at.params;
        // A packet of smaller frames carries several streams, so its loss can stall them all.
        let is_resent_early = params.mode == Mode::Ideal
            && params.resend_after < params.streams
            && params.frame >= BYTES.into();
        let cause = match &self.finding {
            Finding::OnTime => return None,
            Finding::Stalled { frames, .. }
                if params.streams > 1 && frames[TCP].len() as u64 == params.streams =>
            {
                return None;
            }
            _ if params.streams == 1 => tr!(
                "With one stream, a loss has no other stream to block, so QUIC gains nothing from \
                 ordering streams separately."
            ),
            _ if is_resent_early && self.measured[TCP].lost > 0 => tr!(
                "At this latency, a lost packet is resent before every stream has had its turn, \
                 so a single loss does not stall all TCP streams."
            ),
            _ => return None,
        };
        Some(Explanation { cause: cause.to_owned(), cure: None })
    }

    fn caption(&self) -> String {
        let (frames, blocks) = match (self.explanation(), &self.finding) {
            (Some(explanation), _) => return explanation.cause,
            (_, Finding::Stalled { frames, blocks, .. }) => (frames, blocks),
            _ => return self.headline().sentence,
        };
        let cause = match blocks {
            [true, false] => {
                let ([tcp, quic], streams) =
                    (frames.each_ref().map(Vec::len), self.at.params.streams);
                let effect =
                    tr!("TCP orders all data together and stalls {tcp} of {streams} streams. \
                         QUIC orders each stream separately and stalls {quic} of {streams}.");
                return sentences(&self.describe_wait(&frames[TCP]).unwrap_or_default(), &effect);
            }
            [_, true] => tr!("Compressed headers make QUIC's streams depend on each other."),
            [false, false] => tr!("Each stalled stream lacks a packet of its own."),
        };
        sentences(&self.headline().sentence, cause)
    }
}
