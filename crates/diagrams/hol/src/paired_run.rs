//! Presents the TCP and QUIC simulations as one run with one playhead. Both are computed in full
//! when the run is opened.

use super::comparison::Comparison;
use super::flows::Flows;
use super::params::Params;
use super::run::{END, Lane, LinkConfig, TCP, run};
use figure::run::Run;
use i18n::tr;
use machine::Time;
use params::Warning;
use protocols::transport::TransportConfig;
use sim::{Input, Intervention, MsgId, NodeNames};

/// The TCP and QUIC runs of the same workload, with a shared playhead.
pub struct PairedRun {
    /// The workload and the transport settings.
    pub workload: TransportConfig,
    /// The records of TCP and QUIC, in that order.
    pub lanes: [Lane; 2],
    /// The records of TCP and of a second flow, if there is one.
    pub flows: Option<Flows>,
    /// The link from the sender to the receiver.
    pub link_config: LinkConfig,
    /// The packet-time: the time that the link takes to transmit one packet.
    pub packet_time: Time,
    /// The user's interventions, each of which drops one packet.
    drops: Vec<Input>,
    now: Time,
}

impl PairedRun {
    /// Simulates the workload over both transports, and loses the packets in `drops`.
    pub fn open(params: &Params, drops: Vec<Input>) -> Self {
        let mut paired = Self {
            workload: params.transport(),
            lanes: Default::default(),
            flows: None,
            link_config: params.link_config(),
            packet_time: params.packet_time,
            drops,
            now: Time::ZERO,
        };
        paired.simulate();
        paired
    }

    fn simulate(&mut self) {
        let drops = self.drops.iter().filter_map(dropped).collect();
        self.lanes = run(&self.workload, &self.link_config, &drops);
        self.flows = self
            .link_config
            .second_flow
            .map(|it| Flows::of(&self.lanes[TCP], &self.workload, it, &self.link_config, &drops));
        self.now = self.now.min(self.end());
    }

    /// Returns the end of the run: one packet-time after the last arrival or loss, but at most [`END`].
    pub fn end(&self) -> Time {
        let ends =
            self.lanes.iter().flat_map(|lane| &lane.transmissions).map(|record| record.ended);
        let flows = self.flows.iter().flat_map(|flows| flows.done).map(|at| at.unwrap_or(END));
        END.min(ends.chain(flows).max().unwrap_or_default() + self.packet_time)
    }

    fn sends_packet(&self, number: u32) -> bool {
        self.lanes.iter().any(|lane| number < lane.numbered)
    }

    /// Compares the two flows at `now`, if the run has a second flow.
    pub fn comparison(&self, now: Time) -> Option<Comparison<'_>> {
        self.flows.as_ref().map(|flows| Comparison::of(flows, now, self.end()))
    }
}

/// Returns the number of the packet that an intervention drops. It counts from 0, whereas messages
/// to the reader count from 1.
pub fn dropped(input: &Input) -> Option<u32> {
    match input.intervention {
        Intervention::Drop(MsgId(number)) => Some(number),
        _ => None,
    }
}

impl Run for PairedRun {
    type Notation = NodeNames;

    /// Does nothing, because the runs are short and were computed in full by `open`.
    fn work(&mut self, _events: u32) -> bool {
        false
    }

    fn now(&self) -> Time {
        self.now
    }

    fn known_end(&self) -> Option<Time> {
        Some(self.end())
    }

    fn computed_until(&self) -> Time {
        self.end()
    }

    fn event_count(&self) -> u64 {
        self.lanes.iter().map(|lane| lane.events).sum()
    }

    fn seek(&mut self, to: Time) {
        self.now = to.min(self.end());
    }

    fn step(&mut self, forward: bool) {
        let packets = self.lanes.iter().flat_map(|lane| &lane.transmissions);
        let event_times = packets.flat_map(|record| [record.sent, record.ended]);
        let to = if forward {
            event_times.filter(|at| *at > self.now).min().unwrap_or_else(|| self.end())
        } else {
            event_times.filter(|at| *at < self.now).max().unwrap_or_default()
        };
        self.seek(to);
    }

    fn hash(&self) -> u64 {
        // The rotation keeps equal hashes from cancelling out.
        let [tcp, quic] = &self.lanes;
        tcp.hash ^ quic.hash.rotate_left(1)
    }

    fn inputs(&self) -> &[Input] {
        &self.drops
    }

    fn intervene(&mut self, input: Input) -> Result<(), String> {
        // The diagram's `check_intervention` admits only drops.
        let number = dropped(&input).unwrap_or_default();
        if self.drops.iter().any(|other| other.intervention == input.intervention) {
            return Err(tr!("Packet {number} has already been dropped.", number = number + 1));
        }
        if !self.sends_packet(number) {
            return Err(tr!("This run does not send packet {number}.", number = number + 1));
        }
        let index = self.drops.partition_point(|other| other.at <= input.at);
        self.drops.insert(index, input);
        self.simulate();
        Ok(())
    }

    fn remove_input(&mut self, index: usize) {
        if index < self.drops.len() {
            self.drops.remove(index);
            self.simulate();
        }
    }

    /// Warns about drops of packets that were never sent, and about a run that loses so much that
    /// it reaches the time limit before all data is delivered.
    fn warnings(&self, names: &NodeNames) -> Vec<Warning> {
        let is_never_sent =
            |input: &&Input| dropped(input).is_some_and(|number| !self.sends_packet(number));
        let missing = self.drops.iter().filter(is_never_sent).map(|input| {
            let code = names.write(&input.intervention);
            Warning::remark("ev", tr!("{code}: no such packet was sent."))
        });
        let mut warnings: Vec<Warning> = missing.collect();
        let has_unfinished_flow = self.flows.as_ref().is_some_and(|it| it.done.contains(&None));
        if has_unfinished_flow || self.lanes.iter().any(|lane| lane.done().is_none()) {
            let message = tr!("The run stops at {end} s, before all data is delivered.", end = END);
            warnings.push(Warning::remark("n", message));
        }
        warnings
    }
}
