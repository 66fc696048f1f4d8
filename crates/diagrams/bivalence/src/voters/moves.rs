//! The reader's choices in a run of the four voters, and their notation in the link key `ev`.

use figure::names::node::marked;
use figure::run::Notation;
use i18n::tr;
use machine::{NodeId, Time};

/// A choice for one round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Move {
    /// The number of rounds before that round.
    pub after: u32,
    /// The choice.
    pub choice: Choice,
}

/// The kinds of choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// `lAC` makes A's vote the one that is late for C.
    Late {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
    },
    /// `xC` crashes C at the start of the round, before its vote leaves.
    Crash(NodeId),
}

impl Move {
    /// Describes the move, as in `crash A`.
    pub fn label(&self) -> String {
        match self.choice {
            Choice::Late { from, to } => {
                tr!("make {from}'s vote late for {to}", from = marked(from), to = marked(to))
            }
            Choice::Crash(voter) => tr!("crash {name}", name = marked(voter)),
        }
    }

    /// Returns true if a run cannot have both moves. It has one late vote for each voter in a round,
    /// and one crash.
    pub fn excludes(&self, other: &Self) -> bool {
        match (self.choice, other.choice) {
            (Choice::Late { to, .. }, Choice::Late { to: same, .. }) => {
                (to, self.after) == (same, other.after)
            }
            (Choice::Crash(_), Choice::Crash(_)) => true,
            _ => false,
        }
    }

    /// Returns the move with its time, as in `lAC@0`.
    pub fn code(&self) -> String {
        format!("{}@{}", MoveNotation.write(self), self.after)
    }
}

fn read_choice(code: &str) -> Option<Choice> {
    let voter = |letter: u8| {
        diagram_kit::voters::all().find(|it| b'A' + it.0 == letter.to_ascii_uppercase())
    };
    match *code.as_bytes() {
        [b'x', name] => voter(name).map(Choice::Crash),
        [b'l', from, to] if !from.eq_ignore_ascii_case(&to) => {
            Some(Choice::Late { from: voter(from)?, to: voter(to)? })
        }
        _ => None,
    }
}

fn read_move(code: &str) -> Result<Move, String> {
    let read = || {
        let (choice, after) = code.split_once('@')?;
        Some(Move { after: after.parse().ok()?, choice: read_choice(choice)? })
    };
    read().ok_or_else(|| tr!("\"{code}\" is no late vote such as lAC@0, and no crash such as xC@1"))
}

/// The notation. The number after `@` counts the finished rounds, which is also the time in seconds.
pub struct MoveNotation;

impl Notation for MoveNotation {
    type Input = Move;

    fn read_all(&self, ev: &str) -> (Vec<Move>, Vec<String>) {
        let (mut moves, mut errors) = (Vec::<Move>::new(), Vec::new());
        for code in ev.split(',').map(str::trim).filter(|it| !it.is_empty()) {
            match read_move(code) {
                Ok(it)
                    if matches!(it.choice, Choice::Crash(_))
                        && moves.iter().any(|other| it.excludes(other)) =>
                {
                    errors.push(tr!(
                        "\"{code}\" is a second crash, but the voters tolerate only one"
                    ));
                }
                Ok(it) => {
                    moves.retain(|other| !it.excludes(other));
                    moves.push(it);
                }
                Err(error) => errors.push(error),
            }
        }
        machine::sort_by_key(&mut moves, |it| it.after);
        (moves, errors)
    }

    fn write_all(&self, moves: &[Move]) -> String {
        moves.iter().map(Move::code).collect::<Vec<_>>().join(",")
    }

    fn read(&self, code: &str, now: Time) -> Result<Move, String> {
        match read_choice(code) {
            Some(choice) => Ok(Move { after: crate::schedule::step_of(now), choice }),
            None => read_move(code),
        }
    }

    fn write(&self, input: &Move) -> String {
        match input.choice {
            Choice::Late { from, to } => format!("l{from}{to}"),
            Choice::Crash(voter) => format!("x{voter}"),
        }
    }

    fn time_of(&self, input: &Move) -> Time {
        Time::s(input.after.into())
    }
}
