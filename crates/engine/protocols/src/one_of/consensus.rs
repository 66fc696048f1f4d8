//! `Machine` and `Consensus` for an enum of consensus protocols.

/// Implements the traits for an enum that [`one_of!`](crate::one_of!) has declared.
#[doc(hidden)]
#[macro_export]
macro_rules! forward_consensus {
    ($name:ident { $($variant:ident($machine:ty),)+ }) => {
        impl machine::Machine for $name {
            type State = State;
            type Disk = Disk;
            type Msg = Msg;
            type Timer = Timer;
            type Note = $crate::consensus::Note;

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

        impl $crate::consensus::Consensus for $name {
            fn inputs(&self) -> &[$crate::consensus::Bit] {
                match self {
                    $(Self::$variant(machine) => machine.inputs()),+
                }
            }

            fn decision(state: &State) -> Option<$crate::consensus::Bit> {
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
