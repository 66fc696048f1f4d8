//! Tests local clocks with processes that report their clock readings.

use machine::{ClockReading, Effects, Event, Machine, NodeId, Time};
use sim::{Clock, Delay, Input, Intervention, Network, Observer, Setup, SimEvent, World};

/// Notes what its clock shows, every second by that clock.
#[derive(Clone)]
struct Watch;

impl Machine for Watch {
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

/// When which process noted what, all but the uncertainty in milliseconds.
#[derive(Default)]
struct ClockNotes(Vec<(NodeId, u64, u64)>);

impl Observer<Watch> for ClockNotes {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Watch>) {
        if let SimEvent::Noted(node, reading) = what {
            let ms = |time: Time| time.as_us() / 1_000;
            self.0.push((*node, ms(at), ms(reading.time)));
        }
    }
}

fn told(clocks: Vec<Clock>, inputs: Vec<Input>) -> [Vec<(u64, u64)>; 2] {
    let mut setup = Setup::new(Watch, 2, 1, Network::uniform(Delay::Fixed(Time::ms(1))));
    (setup.clocks, setup.inputs) = (clocks, inputs);
    let mut told = ClockNotes::default();
    World::new(&setup, &mut told).run(&setup, Time::ms(3_500), &mut told);
    [0, 1].map(|node| {
        let of_node = told.0.iter().filter(|(of, ..)| *of == NodeId(node));
        of_node.map(|(_, at, shows)| (*at, *shows)).collect()
    })
}

#[test]
fn timers_have_the_rate_of_their_clock_and_readings_its_steps() {
    let right = vec![(0, 0), (1_000, 1_000), (2_000, 2_000), (3_000, 3_000)];
    assert_eq!(told(Vec::new(), Vec::new()), [right.clone(), right.clone()]);
    // A quarter too fast: a second of its own takes 800 ms, and 1,000 ms are 1,250 of its own.
    let fast = Clock { offset_us: 50_000, rate_ppm: 250_000, ..Clock::default() };
    let fast = Clock { steps: vec![(Time::s(2), -500_000)], ..fast };
    let [wrong, other] = told(vec![fast], Vec::new());
    assert_eq!(wrong, [(0, 50), (800, 1_050), (1_600, 2_050), (2_400, 2_550), (3_200, 3_550)]);
    assert_eq!(other, right, "the others' clocks are right");
}

#[test]
fn a_paused_process_reads_its_clock_when_it_goes_on() {
    let input = |ms, what| Input { at: Time::ms(ms), what };
    let pause = vec![
        input(900, Intervention::Pause(NodeId(0))),
        input(1_700, Intervention::Resume(NodeId(0))),
    ];
    let [paused, _] = told(Vec::new(), pause);
    assert_eq!(paused, [(0, 0), (1_700, 1_700), (2_700, 2_700)]);
}

#[test]
fn a_clock_that_is_slowed_by_hand_takes_its_running_timers_along() {
    let slow = Intervention::Pace { node: NodeId(0), percent: 50 };
    let [slowed, other] = told(Vec::new(), vec![Input { at: Time::ms(500), what: slow }]);
    assert_eq!(slowed, [(0, 0), (1_500, 1_000), (3_500, 2_000)]);
    assert_eq!(other.len(), 4, "the others' clocks are right");
}
