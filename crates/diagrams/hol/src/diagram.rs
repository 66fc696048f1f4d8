//! The `Diagram` implementation of head-of-line blocking. It offers packets to drop and caches the
//! measurements. The run has two *lanes*: the records of the same workload over TCP and over QUIC.

use super::ENTRY;
use super::closed_form::Prediction;
use super::curves;
use super::draw::Picture;
use super::finding::HolOutcome;
use super::measure::{Measurements, measure};
use super::paired_run::{PairedRun, dropped};
use super::params::{Mode, NAMES, Params};
use super::report::Query;
use super::run::TCP;
use figure::diagram::{Diagram, RunAt, RunPlan, Sampling, TimeJump};
use figure::fingerprint::Fingerprint;
use figure::run::Run as _;
use figure::{Account, Action, ActionId, Entry, Frame, Mark, MenuItem, Objects};
use i18n::tr;
use machine::Time;
use scene::{Playback, Scene, Target};
use sim::{Input, Intervention, MsgId, NodeNames};

/// The diagram's state apart from the run: cached predictions and measurements.
#[derive(Default)]
pub struct Hol {
    prediction: Prediction,
    /// The time of `at_playhead`.
    playhead: Time,
    /// The measurements of both lanes at the playhead.
    at_playhead: [Measurements; 2],
    /// The measurements of both lanes at the end of the run.
    at_end: [Measurements; 2],
    /// The hash of the run that `at_end` and `prediction` belong to, once they are computed.
    run_hash: Option<u64>,
}

impl Hol {
    /// Returns the measurements at the playhead. Any other time is taken as the end of the run.
    fn measured(&self, now: Time) -> &[Measurements; 2] {
        if now == self.playhead { &self.at_playhead } else { &self.at_end }
    }

    fn query<'a>(&'a self, at: RunAt<'a, Self>) -> Query<'a> {
        Query {
            at,
            prediction: &self.prediction,
            measured: self.measured(at.now),
            at_end: &self.at_end,
        }
    }
}

fn measure_at(run: &PairedRun, now: Time) -> [Measurements; 2] {
    run.lanes.each_ref().map(|lane| measure(&run.workload, lane, now))
}

impl Diagram for Hol {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Run = PairedRun;
    const SAMPLING: Option<Sampling<Self>> = Some(Sampling {
        measure: curves::measure,
        make_steady: curves::make_steady,
        sample: |plan| curves::sample(&Self::build_run(plan)),
        prepare: |_, _, _| (),
    });

    fn notation(_params: &Params) -> NodeNames {
        NAMES
    }

    fn build_run(plan: RunPlan<'_, Self>) -> PairedRun {
        PairedRun::open(plan.params, plan.inputs)
    }

    fn fingerprint(_params: &Params, run: &PairedRun) -> Fingerprint {
        let [tcp, quic] = &run.lanes;
        tcp.fingerprint.combine(quic.fingerprint)
    }

    fn new(_params: &Params) -> Self {
        Self::default()
    }

    fn check_intervention(_params: &Params, input: &Input) -> Result<(), String> {
        let error = || tr!("Only packets can be dropped here.").to_owned();
        dropped(input).map(|_| ()).ok_or_else(error)
    }

    /// Clears the cache, because different parameters can give the same events but different
    /// predictions.
    fn on_new_run(&mut self, _params: &Params) {
        *self = Self::default();
    }

    fn sync_to_playhead(&mut self, params: &Params, run: &mut PairedRun) {
        let hash = Some(run.hash());
        if self.run_hash != hash {
            self.run_hash = hash;
            self.at_end = measure_at(run, run.end());
            // The formulas assume random losses, so they do not apply after a manual drop.
            let loss_probability = params.loss_probability().filter(|_| run.inputs().is_empty());
            self.prediction = loss_probability.map_or_default(|loss| Prediction::of(params, loss));
        }
        self.playhead = run.now();
        self.at_playhead = measure_at(run, run.now());
    }

    fn intervention_label(_params: &Params, input: &Input) -> String {
        dropped(input).map_or_default(|number| tr!("drop packet {number}", number = number + 1))
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, _: Playback<'_>, into: &mut Scene) {
        // Show 2.5 retransmission delays or 2 round trips, with a margin of some packets.
        let default_span = match at.params.mode {
            Mode::Ideal => at.params.packet_time * (at.params.resend_after * 5 / 2 + 12),
            Mode::Window => at.params.packet_time * 24 + at.params.rtt * 2,
        };
        let end = at.run.end();
        let zoomed_us = (default_span.as_us() as f32 * frame.zoom).max(1.0) as u64;
        let span = Time::us(zoomed_us.min(end.as_us()));
        let picture = Picture {
            workload: at.run.workload,
            lanes: &at.run.lanes,
            measured: self.measured(at.now),
            now: at.now,
            span,
            flows: at.run.flows.as_ref(),
            packet_time: at.params.packet_time,
            one_way: at.params.link_config().one_way,
            loss: at.params.loss,
            end,
        };
        picture.draw(frame, into);
    }

    /// Marks each dropped packet at its send time.
    fn intervention_marks(&self, at: RunAt<'_, Self>) -> Vec<Mark> {
        self.query(at).drops()
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn figure::Outcome + 'a> {
        match at.run.comparison(at.now) {
            Some(comparison) => Box::new(comparison),
            None => Box::new(HolOutcome::of(at)),
        }
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        Box::new(self.query(at))
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        Box::new(self.query(at))
    }
}

impl Objects for Query<'_> {
    fn describe(&self, target: &Target) -> Option<String> {
        self.target(target)?.describe()
    }

    fn related_targets(&self, target: &Target) -> Vec<Target> {
        self.target(target).map_or_default(|target| target.related())
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        self.target(target).map_or_default(|target| target.time_jumps())
    }

    /// Offers to drop the selected packet or, without a target, the latest packet that arrived.
    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        let at = self.at;
        let selected = self.target(target).and_then(|target| target.packet());
        if selected.is_none() && !target.is_empty() {
            return Vec::new();
        }
        let number = match selected {
            Some(packet) if packet.lost.is_some() => None,
            Some(packet) => packet.number,
            None => {
                // The main picture shows packets as they arrive, so this drop has a visible effect.
                let packets = at.run.lanes[TCP].transmissions.iter();
                let arrived =
                    packets.filter(|packet| packet.lost.is_none() && packet.ended <= at.now);
                Some(arrived.filter_map(|packet| packet.number).max().unwrap_or(0))
            }
        };
        let drop_item = |number: u32| {
            let intervention = Intervention::Drop(MsgId(number));
            let is_new = at.run.inputs().iter().all(|input| input.intervention != intervention);
            let label = tr!("Drop packet {number}", number = number + 1);
            let item = MenuItem::in_menu(Action::Intervene(NAMES.write(&intervention)), label);
            is_new.then(|| MenuItem {
                direct: selected.is_some(),
                ..item.with_id(ActionId::DropPacket)
            })
        };
        number.and_then(drop_item).into_iter().collect()
    }
}
