//! Tests local clocks with processes that report their clock readings.

use machine::{ClockReading, Effects, Event, Machine, NodeId, Time};
use sim::{Clock, Delay, Input, Intervention, Network, Observer, Setup, SimEvent, World};

/// A process that reports its clock reading once per second of local time.
#[derive(Clone)]
struct ClockReporter;

impl Machine for ClockReporter {
    type State = ();
    type Disk = ();
    type Msg = ();
    type Timer = ();
    type Note = ClockReading;

    const READS_CLOCK: bool = true;

    fn boot(&self, _me: NodeId, _disk: (), out: &mut Effects<Self>) {
        out.note(out.clock());
        out.set_timer((), Time::s(1)..=Time::s(1));
    }

    fn step(&self, me: NodeId, _state: &mut (), _event: Event<Self>, out: &mut Effects<Self>) {
        self.boot(me, (), out);
    }

    fn crash(&self, _state: ()) {}
}

/// The reported readings: the process, the true time and the reading, in milliseconds.
#[derive(Default)]
struct ClockNotes(Vec<(NodeId, u64, u64)>);

impl Observer<ClockReporter> for ClockNotes {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, ClockReporter>) {
        if let SimEvent::Noted(node, reading) = event {
            let ms = |time: Time| time.as_us() / 1_000;
            self.0.push((*node, ms(at), ms(reading.time)));
        }
    }
}

fn readings(clocks: Vec<Clock>, inputs: Vec<Input>) -> [Vec<(u64, u64)>; 2] {
    let mut setup = Setup::new(ClockReporter, 2, 1, Network::uniform(Delay::Fixed(Time::ms(1))));
    (setup.clocks, setup.inputs) = (clocks, inputs);
    let mut notes = ClockNotes::default();
    World::new(&setup, &mut notes).run(&setup, Time::ms(3_500), &mut notes);
    [0, 1].map(|node| {
        let of_node = notes.0.iter().filter(|(of, ..)| *of == NodeId(node));
        of_node.map(|(_, at, reading)| (*at, *reading)).collect()
    })
}

#[test]
fn timers_follow_clock_drift_and_readings_also_follow_steps() {
    let exact = vec![(0, 0), (1_000, 1_000), (2_000, 2_000), (3_000, 3_000)];
    assert_eq!(readings(Vec::new(), Vec::new()), [exact.clone(), exact.clone()]);
    // The clock is 25% fast: a local second takes 800 ms, and a true second reads as 1,250 ms.
    let fast = Clock { offset_us: 50_000, rate_ppm: 250_000, ..Clock::default() };
    let fast = Clock { steps: vec![(Time::s(2), -500_000)], ..fast };
    let [skewed, other] = readings(vec![fast], Vec::new());
    assert_eq!(skewed, [(0, 50), (800, 1_050), (1_600, 2_050), (2_400, 2_550), (3_200, 3_550)]);
    assert_eq!(other, exact, "the others' clocks are right");
}

#[test]
fn a_paused_process_reads_its_clock_on_resuming() {
    let input = |ms, intervention| Input { at: Time::ms(ms), intervention };
    let pause = vec![
        input(900, Intervention::Pause(NodeId(0))),
        input(1_700, Intervention::Resume(NodeId(0))),
    ];
    let [paused, _] = readings(Vec::new(), pause);
    assert_eq!(paused, [(0, 0), (1_700, 1_700), (2_700, 2_700)]);
}

#[test]
fn slowing_a_clock_rescales_its_running_timers() {
    let slow = Intervention::ClockRate { node: NodeId(0), percent: 50 };
    let [slowed, other] =
        readings(Vec::new(), vec![Input { at: Time::ms(500), intervention: slow }]);
    assert_eq!(slowed, [(0, 0), (1_500, 1_000), (3_500, 2_000)]);
    assert_eq!(other.len(), 4, "the others' clocks are right");
}
