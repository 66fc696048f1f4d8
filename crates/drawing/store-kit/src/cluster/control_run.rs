//! The *control run*: another store under the faults of the run on screen, the *main run*.
//!
//! Equal settings and seeds do not give equal faults, because each store draws its own random
//! numbers, elects its own leader and numbers its own messages. The main run therefore decides:
//!
//! | In the main run | In the control run |
//! |---|---|
//! | A request, or an intervention on a process or a link | The same, at the same time |
//! | A random crash, and its restart | The same replica, at the same times |
//! | The scheduled partition of the leader | The same replica, whether or not it leads |
//! | An intervention on one message | The same on a message in flight with the same sender, receiver, kind and request, or else nothing |
//! | Random message loss | The same probability, because the stores send different messages |

use super::config::{ClusterConfig, Run};
use super::monitor::ClusterMonitor;
use super::param_groups::{Faults, Partition};
use super::report::ClusterReport;
use super::store::{Cluster, MessageKind, ObservableStore};
use super::text;
use diagram_kit::message_interventions::message_id;
use figure::run::Run as _;
use machine::{Machine, NodeId, Time};
use protocols::store::client::{OpId, WireMessage};
use sim::{InFlightMessage, Input, Intervention, MsgId, Observer, Setup, SimEvent, World};

/// The largest number of events that are replayed at once to find the faults. A control run that
/// needs this replay ends with it.
const REPLAY_EVENTS_MAX: u64 = 200_000;
/// The largest number of slices that [`ControlRun::catch_up`] computes, and the events in each.
const SLICES_MAX: u32 = 100;
const SLICE_EVENTS: u32 = 1_000;

/// A control run with its checks.
pub struct ControlRun<S: ObservableStore> {
    /// The run. Its interventions include the faults that the main run has chosen.
    pub run: Run<S>,
    /// Its checks, and its state at the playhead.
    pub monitor: ClusterMonitor,
    /// The settings of its remaining faults.
    pub faults: Faults,
    main_inputs: Vec<Input>,
}

impl<S: ObservableStore> ControlRun<S> {
    /// Prepares a run of at most `events` events under the faults of `main`. `config` differs from
    /// the main run's configuration only in its store.
    pub fn new(main: &Setup<Cluster<S>>, config: ClusterConfig<'_, S>, events: u64) -> Self {
        let replay_events = events.min(REPLAY_EVENTS_MAX);
        let (replay, length) = Replay::of(main, &config, replay_events);
        let mut faults = Faults { crashes: 0, ..*config.faults };
        if faults.partition == Partition::Leader {
            faults.partition = Partition::None;
        }
        let config = ClusterConfig { faults: &faults, length, ..config };
        let run = config.run(replay.inputs_for(config.setup(), replay_events), events);
        let monitor = ClusterMonitor::new(config.servers);
        Self { run, monitor, faults, main_inputs: main.inputs.clone() }
    }

    /// Returns true if this run was made for a main run with these interventions.
    pub fn is_for(&self, inputs: &[Input]) -> bool {
        self.main_inputs == inputs
    }

    /// Computes and checks about `events` more events. Returns true while work remains.
    pub fn work(&mut self, events: u32) -> bool {
        let is_running = self.run.work(events);
        self.monitor.check_run(&self.run, !is_running) || is_running
    }

    /// Computes and checks the run up to `now`, within a fixed budget.
    pub fn catch_up(&mut self, now: Time) {
        for _ in 0..SLICES_MAX {
            let is_running = self.run.work(SLICE_EVENTS);
            let is_checking = self.monitor.check_run(&self.run, !is_running);
            if !is_checking && (!is_running || self.run.computed_until() > now) {
                break;
            }
        }
    }

    /// Moves the playhead to `now`, or to the end of the computed part.
    pub fn seek(&mut self, now: Time) {
        self.run.seek(now.min(self.run.computed_until()));
        self.monitor.sync_to_playhead(&self.run);
    }

    /// Returns the report as of `now`, or of the end of the computed part.
    pub fn report(&self, now: Time) -> ClusterReport<'_> {
        self.monitor.report(&self.run, now.min(self.run.computed_until()))
    }
}

/// The sender, the receiver, the kind and the request of a message.
type Identity = (NodeId, NodeId, Option<MessageKind>, Option<OpId>);

fn identity<S: ObservableStore>(
    flight: &InFlightMessage<<Cluster<S> as Machine>::Msg>,
) -> Identity {
    let kind = match &flight.msg {
        WireMessage::Peer(message) => Some(S::message_kind(message)),
        _ => None,
    };
    (flight.from, flight.to, kind, text::operation::<S>(&flight.msg))
}

/// An observer of the main run that records its faults as interventions.
struct Replay {
    inputs: Vec<Input>,
    /// The messages that the interventions name, each with its identity and time once it is sent.
    messages: Vec<(MsgId, Option<(Identity, Time)>)>,
    /// The time of the leader's partition, until it has begun.
    partition_at: Option<Time>,
}

impl Replay {
    /// Returns the faults of the main run, and the time up to which they are known.
    fn of<S: ObservableStore>(
        main: &Setup<Cluster<S>>,
        config: &ClusterConfig<'_, S>,
        events: u64,
    ) -> (Self, Time) {
        let Faults { partition, cut_at, cut_for, crashes, .. } = *config.faults;
        let mut inputs = main.inputs.clone();
        let messages = inputs.iter_mut().filter_map(message_id).map(|id| (*id, None)).collect();
        let partition_at = (partition == Partition::Leader).then_some(cut_at);
        let mut replay = Self { inputs, messages, partition_at };
        if crashes == 0 && partition_at.is_none() && replay.messages.is_empty() {
            return (replay, config.length);
        }
        let (mut world, mut isolation) = (World::new(main, &mut replay), None);
        while world.events() < events {
            if let Some(planned) = main.plan.iter().find(|it| Some(it.at) == replay.partition_at) {
                isolation = (planned.choose)(&world, main).pop();
            }
            if !world.next(main, config.length, &mut replay) {
                break;
            }
        }
        if let Some(isolation) = isolation {
            replay.insert(cut_at, isolation);
            replay.insert(cut_at + cut_for, Intervention::Heal);
        }
        (replay, world.now())
    }

    /// Adds a fault before the reader's interventions at the same time, unless it is one of them.
    fn insert(&mut self, at: Time, intervention: Intervention) {
        let (index, input) =
            (self.inputs.partition_point(|it| it.at < at), Input { at, intervention });
        if !self.inputs[index..].contains(&input) {
            self.inputs.insert(index, input);
        }
    }

    /// Returns the interventions with the message ids of the run of `setup`.
    fn inputs_for<S: ObservableStore>(
        self,
        mut setup: Setup<Cluster<S>>,
        events: u64,
    ) -> Vec<Input> {
        setup.limits.events = events;
        let mut world = World::new(&setup, &mut ());
        for mut input in self.inputs {
            let at = input.at;
            if let Some(id) = message_id(&mut input) {
                let original = self.messages.iter().find(|(known, _)| known == id);
                let Some(&(_, Some((wanted, sent)))) = original else { continue };
                world.run(&setup, at, &mut ());
                let alike = world.in_flight_messages().filter(|it| identity::<S>(it) == wanted);
                let nearest = alike.min_by_key(|it| {
                    (it.sent.as_us().abs_diff(sent.as_us()), it.id.0.abs_diff(id.0))
                });
                let Some(counterpart) = nearest else { continue };
                *id = counterpart.id;
            }
            setup.inputs.push(input);
        }
        setup.inputs
    }
}

impl<S: ObservableStore> Observer<Cluster<S>> for Replay {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        match *event {
            SimEvent::Crashed(node) => self.insert(at, Intervention::Crash(node)),
            SimEvent::Restarted(node, wiped) => {
                self.insert(at, Intervention::Restart { node, wiped });
            }
            SimEvent::ConnectivityChanged(_) if self.partition_at == Some(at) => {
                self.partition_at = None;
            }
            SimEvent::Sent(flight) => {
                if let Some((_, sent)) = self.messages.iter_mut().find(|(id, _)| *id == flight.id) {
                    *sent = Some((identity::<S>(flight), at));
                }
            }
            // An intervention that has missed its message must not hit a similar one.
            SimEvent::Ineffective(missed) => {
                let missed = self.inputs.iter_mut().rposition(|it| {
                    it.at == at && it.intervention == *missed && message_id(it).is_some()
                });
                if let Some(index) = missed {
                    self.inputs.remove(index);
                }
            }
            _ => {}
        }
    }
}
