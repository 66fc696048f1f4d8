//! A bottleneck link with limited bandwidth, a drop-tail queue and packet loss.
//!
//! The loss of a packet depends only on the seed and the packet's number, not on other random draws
//! in the run. Two transports on equal links therefore lose the same n-th packet.

use crate::{LossReason, Rng};
use machine::{NodeId, Ratio, Time};

/// The properties of a message that a bottleneck link uses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PacketInfo {
    /// The size on the wire, in bytes.
    pub bytes: u32,
    /// True if the packet gets no number and is exempt from random loss. This models the ideal
    /// retransmission, where every packet is lost at most once.
    pub is_lossless: bool,
}

/// The loss model of Gilbert (1960) and Elliott (1963). The channel has a good and a bad state,
/// each with its own loss probability, and may change state before each packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LossModel {
    /// The probability of changing from the good state to the bad state.
    pub good_to_bad: Ratio,
    /// The probability of changing from the bad state to the good state.
    pub bad_to_good: Ratio,
    /// The loss probability in the good state.
    pub good: Ratio,
    /// The loss probability in the bad state.
    pub bad: Ratio,
}

impl LossModel {
    /// Returns a model that loses each packet independently with probability `loss`.
    #[must_use]
    pub const fn independent(loss: Ratio) -> Self {
        Self { good_to_bad: Ratio::ZERO, bad_to_good: Ratio::ONE, good: loss, bad: loss }
    }

    /// Returns a model that loses `share` of all packets in bursts of mean length `length`. This is
    /// Gilbert's channel, which loses every packet in the bad state and none in the good state. A
    /// length below 2 gives [`LossModel::independent`].
    #[must_use]
    pub fn bursts(share: Ratio, length: u32) -> Self {
        let (lost_ppm, million) = (u64::from(share.as_ppm()), u64::from(Ratio::ONE.as_ppm()));
        if length < 2 || lost_ppm == 0 || lost_ppm == million {
            return Self::independent(share);
        }
        // In the long run, share = good_to_bad / (good_to_bad + bad_to_good), and bad_to_good is
        // 1 / length. This solves for good_to_bad, in parts per million.
        let good_to_bad = lost_ppm * million / ((million - lost_ppm) * u64::from(length));
        Self {
            good_to_bad: Ratio::ppm(good_to_bad.min(million) as u32),
            bad_to_good: Ratio::ppm((million / u64::from(length)) as u32),
            good: Ratio::ZERO,
            bad: Ratio::ONE,
        }
    }
}

/// A link with limited bandwidth and a drop-tail queue. The network's delay is added as the
/// propagation delay.
#[derive(Clone, Debug)]
pub struct Bottleneck<Msg> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The function that extracts the packet properties from a message.
    pub packet_info: fn(&Msg) -> PacketInfo,
    /// The bandwidth in bytes per second, or 0 for no limit.
    pub rate: u64,
    /// The queue capacity in bytes. A packet that does not fit is dropped (drop-tail).
    pub queue: u64,
    /// The model of random loss.
    pub losses: LossModel,
    /// The probability that a packet is reordered, and the extra delay of such a packet.
    pub reordering: (Ratio, Time),
    /// The numbers of the packets to drop deliberately, counted from 0.
    pub drops: Vec<u32>,
}

/// The current state of a bottleneck link.
#[derive(Clone)]
pub(crate) struct LinkState {
    /// The time at which the last queued packet has been transmitted.
    busy_until: Time,
    /// The number of the next packet.
    next_packet: u32,
    /// True if the loss model is in its bad state.
    in_bad_state: bool,
    loss_rng: Rng,
    /// The generator for reordering. It is separate so that reordering does not change the losses.
    reorder_rng: Rng,
}

impl LinkState {
    /// Creates an idle link.
    pub fn new(seed: u64) -> Self {
        // The arbitrary salts separate these generators from each other and from that of the run.
        let loss_rng = Rng::new(seed ^ 0x6c69_6e6b_2062_6f64);
        let reorder_rng = Rng::new(seed ^ 0x6265_6869_6e64_2069);
        Self { busy_until: Time::ZERO, next_packet: 0, in_bad_state: false, loss_rng, reorder_rng }
    }

    /// Accepts a packet at `now`. Returns the time until its last bit has left, including any
    /// reordering delay, and the reason if the packet is lost.
    pub fn enqueue<Msg>(
        &mut self,
        bottleneck: &Bottleneck<Msg>,
        now: Time,
        msg: &Msg,
    ) -> (Time, Option<LossReason>) {
        let packet = (bottleneck.packet_info)(msg);
        let lost = if packet.is_lossless { None } else { self.draw_loss(bottleneck) };
        let transmit_time =
            |bytes: u64| Time::us((bytes * 1_000_000).checked_div(bottleneck.rate).unwrap_or(0));
        let queue_delay = self.busy_until.saturating_sub(now);
        debug_assert!(
            bottleneck.rate > 0 || queue_delay == Time::ZERO,
            "an unlimited link has a queue"
        );
        let bytes = u64::from(packet.bytes);
        // The backlog and the capacity are compared as times. An idle link accepts any packet.
        if queue_delay > Time::ZERO
            && queue_delay + transmit_time(bytes) > transmit_time(bottleneck.queue)
        {
            return (Time::ZERO, Some(LossReason::Queue));
        }
        let delay = queue_delay + transmit_time(bytes);
        self.busy_until = now + delay;
        debug_assert!(self.busy_until >= now, "a link is never free in the past");
        let (reorder_probability, reorder_delay) = bottleneck.reordering;
        // A lost packet takes a draw too, so that a loss does not shift the later draws.
        let reordered = !packet.is_lossless
            && self.reorder_rng.bernoulli(reorder_probability)
            && lost.is_none();
        (if reordered { delay + reorder_delay } else { delay }, lost)
    }

    /// Numbers the next packet and advances the loss model. Returns the reason if the packet is
    /// lost.
    fn draw_loss<Msg>(&mut self, bottleneck: &Bottleneck<Msg>) -> Option<LossReason> {
        let number = self.next_packet;
        self.next_packet += 1;
        let transition = if self.in_bad_state {
            bottleneck.losses.bad_to_good
        } else {
            bottleneck.losses.good_to_bad
        };
        self.in_bad_state ^= self.loss_rng.bernoulli(transition);
        let probability =
            if self.in_bad_state { bottleneck.losses.bad } else { bottleneck.losses.good };
        let lost = self.loss_rng.bernoulli(probability).then_some(LossReason::Random);
        if bottleneck.drops.contains(&number) { Some(LossReason::Dropped) } else { lost }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bottleneck(losses: LossModel) -> Bottleneck<u32> {
        let packet_info = |msg: &u32| PacketInfo { bytes: 1_000, is_lossless: *msg == 1 };
        let drops = Vec::new();
        Bottleneck {
            from: NodeId(0),
            to: NodeId(1),
            packet_info,
            rate: 1_000_000,
            queue: 3_000,
            losses,
            reordering: (Ratio::ZERO, Time::ZERO),
            drops,
        }
    }

    /// Returns a flag for each of the first `count` packets, true if the packet is lost.
    fn loss_flags(bottleneck: &Bottleneck<u32>, seed: u64, count: u32) -> Vec<bool> {
        let mut link = LinkState::new(seed);
        (0..count).map(|_| link.draw_loss(bottleneck).is_some()).collect()
    }

    #[test]
    fn a_link_takes_a_packet_at_a_time_and_its_queue_is_finite() {
        let (bottleneck, mut link) =
            (bottleneck(LossModel::independent(Ratio::ZERO)), LinkState::new(1));
        let taken: Vec<_> = (0..4).map(|_| link.enqueue(&bottleneck, Time::ZERO, &0)).collect();
        let ms = |ms| (Time::ms(ms), None);
        assert_eq!(taken, [ms(1), ms(2), ms(3), (Time::ZERO, Some(LossReason::Queue))]);
        assert_eq!(
            link.enqueue(&bottleneck, Time::ms(2), &0),
            (Time::ms(2), None),
            "two packets have left the queue"
        );
        assert_eq!(
            link.enqueue(&bottleneck, Time::ms(9), &0),
            (Time::ms(1), None),
            "it is idle again"
        );
    }

    #[test]
    fn bursts_lose_the_same_share_in_longer_runs() {
        let share = Ratio::percent(10);
        for length in [1, 2, 5, 12] {
            let lost = loss_flags(&bottleneck(LossModel::bursts(share, length)), 3, 400_000);
            let count = lost.iter().filter(|lost| **lost).count();
            let runs = lost.windows(2).filter(|pair| !pair[0] && pair[1]).count();
            assert!((38_000..42_000).contains(&count), "{count} lost, length {length}");
            let mean = count as f64 / runs as f64;
            // Independent losses come in runs of a mean length of 1 / (1 - share).
            let expected = if length == 1 { 10.0 / 9.0 } else { f64::from(length) };
            assert!((mean / expected - 1.0).abs() < 0.05, "{mean} for {expected}");
        }
    }

    #[test]
    fn listed_packets_are_dropped_and_exempt_packets_are_not_numbered() {
        let mut bottleneck = bottleneck(LossModel::independent(Ratio::ZERO));
        bottleneck.drops = [1, 2].into();
        let mut link = LinkState::new(5);
        let loss_flags: Vec<bool> = [0, 1, 0, 1, 0, 0]
            .iter()
            .map(|msg| link.enqueue(&bottleneck, Time::MAX, msg).1.is_some())
            .collect();
        assert_eq!(loss_flags, [false, false, true, false, true, false]);
    }

    #[test]
    fn a_listed_drop_changes_no_other_loss() {
        let mut dropping = bottleneck(LossModel::bursts(Ratio::percent(20), 3));
        let before = loss_flags(&dropping, 11, 1_000);
        dropping.drops.push(500);
        let mut after = loss_flags(&dropping, 11, 1_000);
        assert!(after[500]);
        after[500] = before[500];
        assert_eq!(before, after);
    }

    #[test]
    fn reordering_delays_some_packets_and_changes_no_loss() {
        let losses = LossModel::independent(Ratio::percent(10));
        let in_order = Bottleneck { rate: 0, ..bottleneck(losses) };
        let mixed =
            Bottleneck { reordering: (Ratio::percent(20), Time::ms(7)), ..in_order.clone() };
        let enqueue = |bottleneck: &Bottleneck<u32>| -> Vec<_> {
            let mut link = LinkState::new(9);
            (0..10_000).map(|_| link.enqueue(bottleneck, Time::ZERO, &0)).collect()
        };
        let (before, after) = (enqueue(&in_order), enqueue(&mixed));
        assert!(before.iter().zip(&after).all(|(before, after)| before.1 == after.1));
        let late = after.iter().filter(|(delay, _)| *delay == Time::ms(7)).count();
        let on_time = after.iter().filter(|(delay, _)| *delay == Time::ZERO).count();
        assert!((1_700..1_900).contains(&late) && late + on_time == 10_000, "{late} of 9000");
    }
}
