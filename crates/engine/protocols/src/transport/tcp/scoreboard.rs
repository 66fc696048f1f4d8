//! The sender's SACK scoreboard, which tracks each segment's status and selects the next segment to
//! send (RFC 6675).
//!
//! Segments are identified by index. A *hole* is a sent segment that is not acknowledged. Names
//! such as HighData (the highest segment sent), IsLost and NextSeg are those of the RFC.

use crate::transport::RangeSet;

/// The number of duplicate acknowledgements that indicate a loss. RFC 6675, sec. 2.
const DUP_THRESH: u32 = 3;

/// The loss recovery phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// No loss is known.
    Open,
    /// Fast recovery, which lasts until all data sent before it began is acknowledged.
    Fast {
        /// RecoveryPoint: one past HighData when it began.
        point: u32,
    },
    /// Recovery after a timeout. Every unacknowledged segment before `point` counts as lost.
    Timeout {
        /// One past HighData when the timer expired.
        point: u32,
    },
}

/// The status of each sent segment.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Scoreboard {
    /// The segments acknowledged cumulatively or selectively.
    pub acked: RangeSet,
    /// The first segment that has never been sent.
    pub next: u32,
    /// The number of consecutive duplicate acknowledgements that carried new information.
    pub duplicates: u32,
    /// The number of new segments sent by Limited Transmit since the first duplicate
    /// acknowledgement (RFC 3042; RFC 6675, sec. 5, (3)).
    limited_transmits: u32,
    /// The loss recovery phase.
    pub phase: Phase,
    /// One past HighRxt, the highest segment resent in this phase.
    high_rxt: u32,
    /// RescueRxt: no further rescue retransmission is sent until the cumulative acknowledgement has
    /// passed this segment.
    rescue_rxt: Option<u32>,
}

impl Default for Scoreboard {
    fn default() -> Self {
        Self {
            acked: RangeSet::default(),
            next: 0,
            duplicates: 0,
            limited_transmits: 0,
            phase: Phase::Open,
            high_rxt: 0,
            rescue_rxt: None,
        }
    }
}

impl Scoreboard {
    /// Returns FlightSize in segments, for use in reducing the window. It excludes segments sent by
    /// Limited Transmit. RFC 5681, sec. 3.2, (2).
    pub fn flight_size(&self) -> u32 {
        self.next - self.acked.first_missing() - self.limited_transmits
    }

    /// Resets the duplicate and Limited Transmit counts after the cumulative acknowledgement has
    /// advanced.
    pub fn reset_duplicates(&mut self) {
        (self.duplicates, self.limited_transmits) = (0, 0);
    }

    /// Returns the segment below which every unacknowledged segment is lost, because three later
    /// segments have arrived (IsLost). For full segments, this equals the RFC's rule of more than
    /// `2 * SMSS` later bytes.
    fn lost_below(&self) -> u32 {
        self.acked.from_top(DUP_THRESH).unwrap_or(0)
    }

    /// Returns true if fast recovery must begin (RFC 6675, sec. 5). It never begins during recovery
    /// from a timeout.
    pub fn must_recover(&self) -> bool {
        let first = self.acked.first_missing();
        let lost = self.duplicates >= DUP_THRESH || first < self.lost_below();
        self.phase == Phase::Open && first < self.next && lost
    }

    /// Starts fast recovery, and returns the segment to retransmit immediately. RFC 6675, sec. 5,
    /// (4).
    pub fn enter_fast_recovery(&mut self) -> u32 {
        let first = self.acked.first_missing();
        self.phase = Phase::Fast { point: self.next };
        self.high_rxt = first + 1;
        debug_assert!(first < self.next, "no segment is outstanding");
        first
    }

    /// Starts recovery after a retransmission timeout. RFC 6675, sec. 5.1.
    pub fn enter_timeout_recovery(&mut self) {
        self.reset_duplicates();
        self.phase = Phase::Timeout { point: self.next };
        self.high_rxt = self.acked.first_missing();
        debug_assert!(self.high_rxt <= self.next, "HighRxt is beyond the sent data");
    }

    /// Ends the recovery phase if the cumulative acknowledgement has reached its recovery point.
    pub fn maybe_exit_recovery(&mut self, cumulative: u32) {
        debug_assert!(cumulative <= self.next, "an unsent segment is acknowledged");
        if let Phase::Fast { point } | Phase::Timeout { point } = self.phase
            && cumulative >= point
        {
            self.phase = Phase::Open;
        }
    }

    /// Returns the holes that the present recovery phase has retransmitted.
    pub fn resent_holes(&self) -> impl Iterator<Item = u32> {
        self.acked.gaps(0..self.high_rxt).flatten()
    }

    /// Returns the estimated number of segments in flight (SetPipe).
    pub fn pipe(&self) -> u32 {
        let lost_below = match self.phase {
            Phase::Timeout { point } => point,
            _ => self.lost_below(),
        };
        let copies_in_flight = |segment: u32| {
            // The original counts unless it is lost, and a retransmission counts as well.
            let resent = self.phase != Phase::Open && segment < self.high_rxt;
            u32::from(segment >= lost_below) + u32::from(resent)
        };
        let outstanding = self.acked.first_missing()..self.next;
        outstanding.filter(|segment| !self.acked.contains(*segment)).map(copies_in_flight).sum()
    }

    /// Returns the next segment to send among those before `end`, by rules (1) to (4) of NextSeg.
    pub fn next_segment(&mut self, end: u32) -> Option<u32> {
        let new = Some(self.next).filter(|segment| *segment < end);
        let next_hole_below = |below: u32| {
            (self.high_rxt.max(self.acked.first_missing())..below)
                .find(|segment| !self.acked.contains(*segment))
        };
        match self.phase {
            Phase::Open => new,
            Phase::Fast { point } => {
                // In order: (1) a lost segment, (2) new data, (3) any hole below a SACK, (4)
                // rescue.
                let sacked_below = self.acked.end();
                let found = next_hole_below(self.lost_below())
                    .or(new)
                    .or_else(|| next_hole_below(sacked_below));
                found.or_else(|| self.rescue_segment(point))
            }
            Phase::Timeout { point } => next_hole_below(point).or(new),
        }
    }

    /// Returns the last outstanding segment as a rescue retransmission, at most once per recovery
    /// (rule 4 of NextSeg). Its acknowledgement reveals which earlier segments were lost.
    fn rescue_segment(&mut self, point: u32) -> Option<u32> {
        let allowed =
            self.rescue_rxt.is_none_or(|rescue_rxt| self.acked.first_missing() > rescue_rxt);
        let last =
            self.next.checked_sub(1).filter(|last| allowed && !self.acked.contains(*last))?;
        self.rescue_rxt = Some(point);
        Some(last)
    }

    /// Records a sent segment. Retransmitting a hole advances HighRxt. A rescue retransmission,
    /// which lies beyond all acknowledged data, leaves HighRxt unchanged.
    pub fn on_sent(&mut self, segment: u32) {
        debug_assert!(segment <= self.next, "segments are sent in order at first");
        let is_rescue = matches!(self.phase, Phase::Fast { .. }) && segment >= self.acked.end();
        if segment == self.next {
            self.next += 1;
            let is_limited_transmit = self.phase == Phase::Open && self.duplicates > 0;
            self.limited_transmits += u32::from(is_limited_transmit);
        } else if !is_rescue {
            self.high_rxt = self.high_rxt.max(segment + 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn board(next: u32, acked: &[std::ops::Range<u32>]) -> Scoreboard {
        let mut board = Scoreboard { next, ..Scoreboard::default() };
        acked.iter().for_each(|span| _ = board.acked.insert(span.clone()));
        board
    }

    #[test]
    fn rfc_6675_section_4_a_segment_is_lost_when_three_beyond_it_arrived() {
        assert!(!board(10, &[0..2, 3..5]).must_recover(), "two are not enough");
        let mut three = board(10, &[0..2, 3..4, 5..7]);
        assert!(three.must_recover());
        assert_eq!(three.enter_fast_recovery(), 2);
        // 2 is resent; 4 is not lost by IsLost (two beyond it) and is in flight, as are 7, 8, 9.
        assert_eq!(three.pipe(), 1 + 1 + 3);
    }

    #[test]
    fn rfc_5681_section_3_2_limited_transmit_is_not_in_the_flight() {
        let mut board = board(22, &[]);
        assert_eq!(board.flight_size(), 22);
        for duplicates in 1..=2 {
            board.acked.insert(duplicates..duplicates + 1);
            board.duplicates = duplicates;
            board.on_sent(board.next);
        }
        assert_eq!((board.next, board.flight_size()), (24, 22));
        board.reset_duplicates();
        assert_eq!(board.flight_size(), 24, "an advance resets Limited Transmit");
    }

    #[test]
    fn rfc_6675_section_4_next_segment_takes_lost_ones_then_new_data_then_other_holes() {
        let mut board = board(9, &[0..1, 2..3, 4..6, 7..8]);
        assert_eq!(board.enter_fast_recovery(), 1);
        assert_eq!(board.next_segment(20), Some(3), "(1): lost, above HighRxt");
        board.on_sent(3);
        assert_eq!(board.next_segment(20), Some(9), "(2): 6 is not lost yet; new data");
        assert_eq!(board.next_segment(9), Some(6), "(3): no new data");
        board.on_sent(6);
        assert_eq!(board.next_segment(9), Some(8), "(4): the rescue retransmission");
        board.on_sent(8);
        assert_eq!(board.high_rxt, 7, "(4): HighRxt is not updated");
        assert_eq!(board.next_segment(9), None, "(4): once in a recovery");
        board.maybe_exit_recovery(8);
        assert_ne!(
            board.phase,
            Phase::Open,
            "a partial acknowledgement does not end it (RFC 6582)"
        );
        board.maybe_exit_recovery(9);
        assert_eq!(board.phase, Phase::Open);
    }

    #[test]
    fn rfc_6675_section_5_1_a_timeout_retransmits_all_unacknowledged_segments() {
        let mut board = board(6, &[0..1, 3..4]);
        board.enter_timeout_recovery();
        assert_eq!(board.pipe(), 0);
        let mut sent = Vec::new();
        while let Some(segment) = board.next_segment(6) {
            sent.push(segment);
            board.on_sent(segment);
        }
        assert_eq!(sent, [1, 2, 4, 5]);
        assert!(!board.must_recover(), "no fast recovery before the point is reached");
    }
}
