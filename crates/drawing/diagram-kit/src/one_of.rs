//! A macro that combines several consensus protocols into one state machine, so that a page
//! contains only one instance of the simulator or the model checker.

/// Declares an enum `Protocol` of the given machines and implements `Machine` and `Consensus` for
/// it. Also declares the matching enums `State`, `Disk`, `Msg` and `Timer`.
///
/// The call `one_of!(First(A), Second(B))` gives each enum the variants `First` and `Second`. Each
/// method unwraps its arguments, calls the chosen machine, and wraps the results. All processes
/// run the same protocol, so the wildcard arms are never reached.
#[macro_export]
macro_rules! one_of {
    ($($variant:ident($machine:ty)),+) => {
        /// The chosen protocol. All processes run the same one.
        #[derive(Clone, PartialEq)]
        pub enum Protocol { $($variant($machine)),+ }

        /// The state of a process that is up.
        #[derive(Clone, PartialEq, Eq, Hash)]
        pub enum State { $($variant(<$machine as machine::Machine>::State)),+ }

        /// The state that survives a crash.
        #[derive(Clone, PartialEq, Eq, Hash, Default)]
        pub enum Disk {
            /// Nothing was ever written.
            #[default]
            Empty,
            $($variant(<$machine as machine::Machine>::Disk)),+
        }

        /// A message.
        #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Msg { $($variant(<$machine as machine::Machine>::Msg)),+ }

        /// A timer.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Timer { $($variant(<$machine as machine::Machine>::Timer)),+ }

        impl machine::Machine for Protocol {
            type State = State;
            type Disk = Disk;
            type Msg = Msg;
            type Timer = Timer;
            type Note = protocols::consensus::Note;

            fn boot(&self, me: machine::NodeId, disk: Disk, out: &mut machine::Effects<Self>) -> State {
                match self {
                    $(Self::$variant(machine) => {
                        // On a first boot, the disk is `Empty`.
                        let disk = match disk {
                            Disk::$variant(disk) => disk,
                            _ => Default::default(),
                        };
                        let mut inner_effects = machine::Effects::<$machine>::default();
                        let state = machine.boot(me, disk, &mut inner_effects);
                        // All protocols share one type of note, so `Some` passes each note on.
                        inner_effects.forward(out, Msg::$variant, Timer::$variant, Some);
                        State::$variant(state)
                    })+
                }
            }

            fn step(
                &self,
                me: machine::NodeId,
                state: &mut State,
                event: machine::Event<Self>,
                out: &mut machine::Effects<Self>,
            ) {
                use machine::Event;
                match (self, state) {
                    $((Self::$variant(machine), State::$variant(state)) => {
                        let event = match event {
                            Event::Message { from, msg: Msg::$variant(msg) } => {
                                Event::Message { from, msg }
                            }
                            Event::Timeout(Timer::$variant(timer)) => Event::Timeout(timer),
                            Event::Command(code) => Event::Command(code),
                            Event::Chosen(choice) => Event::Chosen(choice),
                            _ => return,
                        };
                        let mut inner_effects = machine::Effects::<$machine>::default();
                        machine.step(me, state, event, &mut inner_effects);
                        inner_effects.forward(out, Msg::$variant, Timer::$variant, Some);
                    })+
                    _ => {}
                }
            }

            fn crash(&self, state: State) -> Disk {
                match (self, state) {
                    $((Self::$variant(machine), State::$variant(state)) => {
                        Disk::$variant(machine.crash(state))
                    })+
                    _ => Disk::Empty,
                }
            }

            fn election_timer_of(&self, state: &State) -> Option<machine::ElectionTimer<Timer>> {
                match (self, state) {
                    $((Self::$variant(machine), State::$variant(state)) => {
                        Some(machine.election_timer_of(state)?.map(Timer::$variant))
                    })+
                    _ => None,
                }
            }
        }

        impl protocols::consensus::Consensus for Protocol {
            fn inputs(&self) -> &[protocols::consensus::Bit] {
                match self {
                    $(Self::$variant(machine) => machine.inputs()),+
                }
            }

            fn decision(state: &State) -> Option<protocols::consensus::Bit> {
                match state {
                    $(State::$variant(state) => <$machine>::decision(state)),+
                }
            }
        }

        /// Formats a message in its protocol's short notation.
        impl std::fmt::Display for Msg {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                match self {
                    $(Self::$variant(msg) => msg.fmt(f)),+
                }
            }
        }

        /// Formats the state of a process in a few words.
        impl std::fmt::Display for State {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                match self {
                    $(Self::$variant(state) => state.fmt(f)),+
                }
            }
        }
    };
}
