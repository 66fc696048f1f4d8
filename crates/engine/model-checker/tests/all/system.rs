//! Tests timeouts, losses and restarts in a `System` against manually derived state counts.

use machine::{Effects, Event, Machine, NodeId, NodeSet, Time};
use model_checker::{Action, EventKind, Faults, Limits, Model, Search, System, View};

/// A machine that stores the messages it has received on disk, and can run two timers.
#[derive(Clone)]
struct Counter {
    /// True if the machine sets two timers. The second cancels the first.
    ticks: bool,
    /// The messages that process A sends to B whenever it boots.
    sends: &'static [u8],
}

impl Machine for Counter {
    type State = u8;
    type Disk = u8;
    type Msg = u8;
    type Timer = u8;
    type Note = ();

    fn boot(&self, me: NodeId, disk: u8, out: &mut Effects<Self>) -> u8 {
        if self.ticks {
            [0, 1].iter().for_each(|timer| out.set_timer(*timer, Time::ZERO..=Time::ZERO));
        }
        if me == NodeId(0) {
            self.sends.iter().for_each(|msg| out.send(NodeId(1), *msg));
        }
        disk
    }

    fn step(&self, _me: NodeId, state: &mut u8, event: Event<Self>, out: &mut Effects<Self>) {
        match event {
            Event::Message { msg, .. } => *state |= msg,
            Event::Timeout(1) => out.cancel_timer(0),
            Event::Timeout(_) | Event::Command(_) | Event::Chosen(_) => {}
        }
    }

    fn crash(&self, state: u8) -> u8 {
        state
    }
}

/// A view in which, if the flag is set, B's timers expire only after A has none left.
#[derive(Clone)]
struct TimerOrder(bool);

impl View<Counter> for TimerOrder {
    fn may_time_out(
        &self,
        me: NodeId,
        _state: &u8,
        _timer: <Counter as Machine>::Timer,
        all: &[&model_checker::Process<Counter>],
    ) -> bool {
        let waits = matches!(all[0], model_checker::Process::Up(_, timers) if !timers.is_empty());
        !self.0 || me == NodeId(0) || !waits
    }
}

/// Returns the number of states, the number of edges and the depth of the state graph.
fn graph_size(machine: Counter, faults: Faults, b_waits_for_a: bool) -> (u32, u64, u32) {
    let system = System::new(vec![machine], 2, TimerOrder(b_waits_for_a)).with_faults(faults);
    let search = Search::new(system, Limits::default()).run_to_end();
    let graph = search.graph();
    assert!(graph.is_complete());
    (graph.states(), graph.edges(), graph.depth())
}

/// A process with timers 0 and 1 moves to a state with only timer 1, or to one with no timer,
/// because 1 cancels 0. That gives three states and three steps, so two processes have 9 states, 18
/// edges and depth 2.
#[test]
fn timers_expire_in_any_order_and_can_be_cancelled() {
    let ticks = Counter { ticks: true, sends: &[] };
    assert_eq!(graph_size(ticks.clone(), Faults::default(), false), (9, 18, 2));
    // If B waits for A, A has three states and B adds two. Each takes three steps.
    assert_eq!(graph_size(ticks, Faults::default(), true), (5, 6, 2));
}

/// Each of two messages is in flight, received or lost, and at most one is lost: 9 - 1 states.
/// There are 4 actions with both in flight. With one in flight there are 2, or 1 if the other was
/// lost.
#[test]
fn losses_are_bounded_by_the_fault_budget() {
    let sends = Counter { ticks: false, sends: &[1, 2] };
    let losing = |losses| Faults { losses, ..Faults::default() };
    assert_eq!(graph_size(sends.clone(), losing(0), false), (4, 4, 2));
    assert_eq!(graph_size(sends.clone(), losing(1), false), (8, 10, 2));
    // All 3 x 3 states, distinguished by the loss count. Each message in flight has 2 actions.
    assert_eq!(graph_size(sends, losing(2), false), (9, 12, 2));
}

/// B may crash once, before or after the delivery, and restarts from its disk. A message that was
/// in flight during the crash can still be delivered after the restart.
#[test]
fn restarted_process_keeps_its_disk_and_pending_messages() {
    let sends = Counter { ticks: false, sends: &[1] };
    let among = [NodeId(1)].into_iter().collect::<NodeSet>();
    let faults = Faults { among, crashes: 1, recover: false, losses: 0 };
    assert_eq!(graph_size(sends.clone(), faults, false), (4, 3, 2));
    let faults = Faults { recover: true, ..faults };
    assert_eq!(graph_size(sends.clone(), faults, false), (6, 6, 3));

    let mut system = System::new(vec![sends], 2, TimerOrder(false)).with_faults(faults);
    let mut out = model_checker::Successors::default();
    system.initial(&mut out);
    let mut words = out.state(0).to_vec();
    let mut observed = Vec::new();
    for wanted in ["B crashes", "B comes back", "B receives a message from A", ""] {
        out.clear();
        system.expand(&words, &mut out);
        let at = (0..out.len()).find(|at| system.describe(&words, *at as u32) == wanted);
        let Some(at) = at else { break };
        observed.push(system.action(&words, at as u32));
        words = out.state(at).to_vec();
    }
    assert!(matches!(observed[0], Action::Crash(NodeId(1))));
    assert!(matches!(observed[1], Action::Recover { node: NodeId(1), outcome: 0 }));
    assert!(matches!(observed[2], Action::Deliver { msg: 1, .. }));
    assert_eq!(system.processes(&words)[1].state(), Some(&1));
}

/// A machine that reads the clock.
#[derive(Clone)]
struct ClockReader;

impl Machine for ClockReader {
    type State = ();
    type Disk = ();
    type Msg = ();
    type Timer = ();
    type Note = ();

    const READS_CLOCK: bool = true;

    fn boot(&self, _me: NodeId, _disk: (), _out: &mut Effects<Self>) {}
    fn step(&self, _me: NodeId, _state: &mut (), _event: Event<Self>, _out: &mut Effects<Self>) {}
    fn crash(&self, _state: ()) {}
}

impl View<ClockReader> for TimerOrder {}

#[test]
#[should_panic(expected = "every schedule of a machine that reads clocks cannot be searched")]
fn machines_that_read_clocks_are_refused() {
    let _ = System::new(vec![ClockReader], 1, TimerOrder(false));
}

/// A sends a message when it boots, and another when it restarts.
#[test]
fn trace_records_when_each_message_was_sent() {
    let sends = Counter { ticks: false, sends: &[1] };
    let among = [NodeId(0)].into_iter().collect::<NodeSet>();
    let faults = Faults { among, crashes: 1, recover: true, losses: 0 };
    let mut system = System::new(vec![sends], 2, TimerOrder(false)).with_faults(faults);
    let mut out = model_checker::Successors::default();
    system.initial(&mut out);
    let start = out.state(0).to_vec();
    let (mut words, mut actions) = (start.clone(), Vec::new());
    let arrives = "B receives a message from A";
    let wanted = [arrives, "A crashes", "A comes back", arrives];
    for wanted in wanted {
        out.clear();
        system.expand(&words, &mut out);
        let at = (0..out.len()).find(|at| system.describe(&words, *at as u32) == wanted);
        let at = at.expect(wanted);
        actions.push(at as u32);
        words = out.state(at).to_vec();
    }
    let events = system.trace(&start, &actions);
    let observed: Vec<_> =
        events.iter().map(|event| event.describe(|node| node.to_string())).collect();
    assert_eq!(observed, wanted);
    let sent = events.iter().filter_map(|event| match &event.kind {
        EventKind::Arrival(message, _) => Some(message.sent),
        _ => None,
    });
    assert_eq!(sent.collect::<Vec<_>>(), [0, 3]);
}
