//! The link keys with which an author stages a run: an exact order of deliveries, a single step of
//! the proof, and the paintings of that step if it is a puzzle.

use super::draw::ExplanationTab;
use super::game::PROCESSES;
use super::painting::Paintings;
use super::params::Params;
use super::wall::WallKind;
use i18n::tr;
use machine::NodeId;
use params::{TextParams, TextSpec, WithTexts};

/// The largest number of items in an order.
const ITEMS_MAX: usize = 200;

/// The indices of the keys `order` and `paint` in [`Staging::ALL`].
const ORDER: usize = 0;
const PAINT: usize = 2;

/// The values of the key `proof`.
const PROOF_STEPS: [(&str, ExplanationTab); 15] = [
    ("inputs", ExplanationTab::Inputs),
    ("reorder", ExplanationTab::Diamond),
    ("delay", ExplanationTab::Delay),
    ("round", ExplanationTab::Round),
    ("futures", ExplanationTab::Futures),
    ("chain", ExplanationTab::Chain),
    ("moments", ExplanationTab::Moments),
    ("flip", ExplanationTab::Flip),
    ("starts", ExplanationTab::Starts),
    ("column", ExplanationTab::Column),
    ("orders", ExplanationTab::Orders),
    ("bricks", ExplanationTab::Wall(WallKind::Bricks)),
    ("exchange", ExplanationTab::Wall(WallKind::Exchange)),
    ("one-round", ExplanationTab::Wall(WallKind::OneRound)),
    ("two-rounds", ExplanationTab::Wall(WallKind::TwoRounds)),
];

/// All settings in a link.
pub type Settings = WithTexts<Params, Staging>;

/// The author's settings, which have no controls.
#[derive(Clone, Default, PartialEq)]
pub struct Staging {
    /// The items that the run follows before its scheduler takes over, each with its text.
    pub order: Vec<(Item, String)>,
    /// The only step that the view of the proof shows.
    pub proof: Option<ExplanationTab>,
    /// The reader's paintings, if that step is a puzzle.
    pub paint: Paintings,
}

impl Staging {
    /// Returns the wall that the link shows, if it shows one.
    #[must_use]
    pub fn wall(&self) -> Option<WallKind> {
        if let Some(ExplanationTab::Wall(kind)) = self.proof { Some(kind) } else { None }
    }
}

/// One item of an order.
#[derive(Clone, Copy, PartialEq)]
pub enum Item {
    /// `AC`, `AC:m`, `AC:late` or `AC:m:late` delivers a message from A to C.
    Deliver {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The author's letter for the message.
        letter: Option<char>,
        /// True for a message that another has overtaken, so that its receiver ignores it.
        is_late: bool,
    },
    /// `C:silent` holds back all messages from and to C.
    Silence(NodeId),
    /// `start` marks the step at which a sketch starts.
    Start,
    /// `brief` limits a sketch to the delivered messages, and omits the rounds.
    Brief,
    /// `rest` delivers the oldest messages, until all processes but a silent one have decided.
    Rest,
}

impl Item {
    fn read(text: &str) -> Option<Self> {
        let node = |byte: u8| byte.checked_sub(b'A').filter(|it| *it < PROCESSES).map(NodeId);
        let late = text.strip_suffix(":late");
        let (from, to, letter) = match *late.unwrap_or(text).as_bytes() {
            _ if text == "start" => return Some(Self::Start),
            _ if text == "brief" => return Some(Self::Brief),
            _ if text == "rest" => return Some(Self::Rest),
            [id, ..] if text.get(1..) == Some(":silent") => return node(id).map(Self::Silence),
            [from, to] => (from, to, None),
            [from, to, b':', letter @ b'a'..=b'z'] => (from, to, Some(letter.into())),
            _ => return None,
        };
        Some(Self::Deliver { from: node(from)?, to: node(to)?, letter, is_late: late.is_some() })
    }
}

impl TextParams for Staging {
    const ALL: &'static [TextSpec] = &[
        TextSpec {
            id: "order",
            help: tr!(
                const "the first deliveries, each as its sender and its receiver: `AB,CA,rest`."
            ),
        },
        TextSpec {
            id: "proof",
            help: tr!(
                const "the only step in the view of the proof: `inputs`, `reorder`, `delay`, \
                       `round`, `futures`, `chain`, `moments` or `flip`. The puzzles `starts`, \
                       `column`, `orders`, `bricks`, `exchange`, `one-round` and `two-rounds` \
                       replace the run."
            ),
        },
        TextSpec {
            id: "paint",
            help: tr!(
                const "the paintings of a puzzle, with the present one last: `00,1-`. Each has \
                       `0`, `1`, `b` (bivalent) or `-` (unpainted) for every free cell."
            ),
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        if index == PAINT {
            return self.paint.text();
        }
        if index == ORDER {
            let items: Vec<&str> = self.order.iter().map(|(_, text)| text.as_str()).collect();
            return (!items.is_empty()).then(|| items.join(","));
        }
        PROOF_STEPS.iter().find(|(_, tab)| Some(*tab) == self.proof).map(|(id, _)| (*id).to_owned())
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        if index == PAINT {
            return self.paint.parse(text);
        }
        if index != ORDER {
            self.proof = PROOF_STEPS.iter().find(|(id, _)| *id == text).map(|(_, tab)| *tab);
            if self.proof.is_none() && !text.is_empty() {
                let values = PROOF_STEPS.map(|(id, _)| id).join(", ");
                return Err(tr!("proof: the value must be one of these: {values}."));
            }
            return Ok(());
        }
        self.order.clear();
        for text in text.split(',').map(str::trim).filter(|text| !text.is_empty()) {
            let Some(item) = Item::read(text).filter(|_| self.order.len() < ITEMS_MAX) else {
                return Err(tr!(
                    "order: the list cannot be read from item {number} on. Give at most {limit} \
                     items, such as AC, AC:m, AC:late, C:silent, start or rest.",
                    number = self.order.len() + 1,
                    limit = ITEMS_MAX
                ));
            };
            self.order.push((item, text.to_owned()));
        }
        Ok(())
    }
}
