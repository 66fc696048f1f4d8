//! Presents the TCP and QUIC simulations as one run with one playhead. Both are computed in full
//! when the run is opened.

use super::params::Params;
use super::run::{END, Lane, LinkConfig, run};
use figure::run::Run;
use machine::Time;
use params::Warning;
use protocols::transport::TransportConfig;
use sim::{Input, Intervention, MsgId, NodeNames};

/// The TCP and QUIC runs of the same workload, with a shared playhead.
pub struct PairedRun {
    /// The workload and the transport settings.
    pub load: TransportConfig,
    /// The records of TCP and QUIC, in that order.
    pub lanes: [Lane; 2],
    lossy: LinkConfig,
    /// The packet-time: the time that the link takes to transmit one packet.
    every: Time,
    /// The user's interventions, each of which drops one packet.
    drops: Vec<Input>,
    now: Time,
}

impl PairedRun {
    /// Runs the load that these parameters make, without the packets dropped by hand.
    pub fn open(params: &Params, drops: Vec<Input>) -> Self {
        let mut both = Self {
            load: params.transport(),
            lanes: Default::default(),
            lossy: params.lossy(),
            every: params.every,
            drops,
            now: Time::ZERO,
        };
        both.run();
        both
    }

    fn run(&mut self) {
        let drops = self.drops.iter().filter_map(dropped).collect();
        self.lanes = run(&self.load, &self.lossy, &drops);
        self.now = self.now.min(self.end());
    }

    /// Where the run ends.
    pub fn end(&self) -> Time {
        let ends = self.lanes.iter().flat_map(|lane| &lane.sendings).map(|sending| sending.ended);
        ends.max().unwrap_or_default() + self.every
    }

    fn sends(&self, number: u32) -> bool {
        let mut sendings = self.lanes.iter().flat_map(|lane| &lane.sendings);
        sendings.any(|sending| sending.number == Some(number))
    }

    /// The moments at which something happens.
    fn moments(&self) -> Vec<Time> {
        let packets = self.lanes.iter().flat_map(|lane| lane.sendings.iter());
        let mut moments: Vec<Time> =
            packets.flat_map(|sending| [sending.sent, sending.ended]).collect();
        machine::sort(&mut moments);
        moments
    }
}

/// The number of the packet that an intervention drops.
pub fn dropped(input: &Input) -> Option<u32> {
    match input.what {
        Intervention::Drop(MsgId(number)) => Some(number),
        _ => None,
    }
}

impl Run for PairedRun {
    type Notation = NodeNames;

    /// The runs are short: they are whole from the start.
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
        let moments = self.moments();
        let to = if forward {
            moments.into_iter().find(|at| *at > self.now).unwrap_or_else(|| self.end())
        } else {
            moments.into_iter().rfind(|at| *at < self.now).unwrap_or_default()
        };
        self.seek(to);
    }

    fn hash(&self) -> u64 {
        self.lanes[0].hash ^ self.lanes[1].hash.rotate_left(1)
    }

    fn inputs(&self) -> &[Input] {
        &self.drops
    }

    fn intervene(&mut self, input: Input) -> Result<(), String> {
        let number = dropped(&input).unwrap_or_default();
        if self.drops.iter().any(|before| before.what == input.what) {
            return Err(format!("Packet {} has already been dropped.", number + 1));
        }
        if !self.sends(number) {
            return Err(format!("This run does not send packet {}.", number + 1));
        }
        let place = self.drops.partition_point(|before| before.at <= input.at);
        self.drops.insert(place, input);
        self.run();
        Ok(())
    }

    fn remove_input(&mut self, index: usize) {
        if index < self.drops.len() {
            self.drops.remove(index);
            self.run();
        }
    }

    /// A run of too many losses ends before all is delivered, and says so.
    fn warnings(&self, names: &NodeNames) -> Vec<Warning> {
        let never = |input: &&Input| dropped(input).is_some_and(|number| !self.sends(number));
        let missing = self.drops.iter().filter(never).map(|input| {
            let code = names.write(&input.what);
            Warning { key: "ev".to_owned(), message: format!("{code}: no such packet was sent.") }
        });
        let mut issues: Vec<Warning> = missing.collect();
        if self.lanes.iter().any(|lane| lane.done().is_none()) {
            let message = format!("The run stops at {END} s, before all data is delivered.");
            issues.push(Warning { key: "n".to_owned(), message });
        }
        issues
    }
}
