//! The lifecycle of a common coin, as a state diagram with one token for the coin of each round.
//!
//! The states follow the knowledge of the honest processes. A Byzantine node that reads the shares
//! in flight can learn a coin earlier.

use crate::Workbench;
use crate::protocol::{Disk, Protocol, State};
use diagram_kit::cast::{Fill, Value, disc};
use diagram_kit::state_diagram::{draw_transition, label_state};
use diagram_kit::target::AgreementTarget;
use figure::{Headline, Tone};
use i18n::tr;
use layers_shared::target::LayersTarget;
use machine::NodeSet;
use protocols::byzantine::{cachin, rabin};
use protocols::consensus::{Bit, Note};
use scene::layout::Span;
use scene::{Color, Hit, Rect, Scene, Style, TEXT};
use sim::ProcessState::{Down, Up};

/// The largest size of the diagram, the length of an arrow, and the width of a token with its gap.
const SIZE_MAX: (f32, f32) = (620.0, 400.0);
const ARROW: f32 = 28.0;
const TOKEN_WIDTH: f32 = 116.0;

impl Workbench<'_> {
    /// Returns the number of shares that reveal a coin, if the protocol has a common coin.
    pub(super) fn shares_needed(self) -> Option<usize> {
        match &self.run.setup().machine {
            Protocol::Coin(system) => Some(system.machine.tolerated + 1),
            Protocol::Rabin(system) => Some(rabin::max_faulty(system.machine.inputs.len()) + 1),
            Protocol::Cachin(system) => Some(system.machine.quorum),
            _ => None,
        }
    }

    /// Returns the largest number of shares of a round's coin that one honest process holds.
    fn shares_held(self, round: u32) -> usize {
        let world = self.run.playhead();
        let honest = NodeSet::first(world.size()).minus(self.record().byzantine);
        let shares = honest.iter().map(|node| match world.process_state(node) {
            Up(State::Coin(state)) | Down(Disk::Coin(Some(state))) => state.shares(round),
            Up(State::Rabin(state)) | Down(Disk::Rabin(Some(state))) => state.shares(round),
            Up(State::Cachin(state)) | Down(Disk::Cachin(Some(state))) => {
                state.voters(round, cachin::Payload::Share)
            }
            _ => NodeSet::default(),
        });
        shares.map(NodeSet::len).max().unwrap_or(0)
    }

    /// Returns the coins that honest processes have revealed, starting with that of round 1.
    fn revealed_coins(self) -> Vec<Bit> {
        let (record, mut coins) = (self.record(), Vec::new());
        let mut seen = vec![0; record.proposals.len()];
        for (_, node, note) in record.notes_until(self.now) {
            if let Note::Flipped(value) = *note
                && !record.byzantine.contains(node)
            {
                seen[node.index()] += 1;
                coins.extend((seen[node.index()] > coins.len()).then_some(value));
            }
        }
        coins
    }

    /// Reports the latest coin, if the picture shows the lifecycle.
    pub(crate) fn coin_headline(self) -> Option<Headline> {
        let count = self.shares_needed().filter(|_| self.params.lifecycle)?;
        let coins = self.revealed_coins();
        let (round, Some(value)) = (coins.len(), coins.last()) else {
            let sentence =
                tr!("No honest process has revealed the first coin, which takes {count} share."
                    | "No honest process has revealed the first coin, which takes {count} shares."
                        % count);
            return Some(Headline::new(Tone::Measured, tr!("No coin revealed yet"), sentence));
        };
        let sentence = tr!(
            "With {count} share, any process computes the same coin for round {round}: {value}."
                | "With {count} shares, any process computes the same coin for round {round}: {value}."
                    % count
        );
        Some(Headline::new(Tone::Measured, tr!("Coin {round} revealed"), sentence))
    }

    /// Returns the round and the text of each token, for each of the four states. The most recent
    /// token comes first.
    fn coin_tokens(self, needed: usize) -> [Vec<(u32, String)>; 4] {
        let values = self.revealed_coins().into_iter().map(|value| tr!("value {value}"));
        let mut superseded: Vec<_> = (1..).zip(values).collect();
        let next = superseded.len() as u32 + 1;
        let revealed = superseded.pop().into_iter().collect();
        superseded.reverse();
        let (mut dealt, mut collecting) = (Vec::new(), Vec::new());
        for round in [next, next + 1] {
            match self.shares_held(round).min(needed) {
                0 => dealt.push((round, tr!("unknown").to_owned())),
                held => collecting.push((round, tr!("shares: {held}/{needed}"))),
            }
        }
        [dealt, collecting, revealed, superseded]
    }

    /// Draws the lifecycle of coins that need this number of shares.
    pub(super) fn draw_coins(self, needed: usize, area: Rect, scene: &mut Scene) {
        let area = area.centered(area.w.min(SIZE_MAX.0), area.h.min(SIZE_MAX.1)).inset(6.0, 6.0);
        let boxes = area.rows([Span::Share(1.0); 4], ARROW.min(area.h / 10.0));
        let states = [
            (tr!("Dealt"), [tr!("each process keeps one secret share"), tr!("secret shares")]),
            (tr!("Collecting"), [tr!("the processes exchange their shares"), tr!("shares travel")]),
            (tr!("Revealed"), [tr!("the value is the same for all"), tr!("same for all")]),
            (tr!("Superseded"), [tr!("a known coin is never reused"), tr!("never reused")]),
        ];
        let fills = [Fill::Hollow, Fill::Hollow, Fill::Solid, Fill::Hollow];
        let slots = (area.w / 2.0 / TOKEN_WIDTH).floor().max(1.0);
        for (index, tokens) in self.coin_tokens(needed).iter().enumerate() {
            let (rect, (name, descriptions)) = (boxes[index], states[index]);
            let (label, row) = rect.split_left(rect.w - slots * TOKEN_WIDTH);
            scene.rect(rect, 8.0, Style::stroke(Color::Gray, 1.25));
            label_state(scene, label.centered(label.w, 46.0), (name, &descriptions), TEXT);
            for (slot, (round, text)) in tokens.iter().take(slots as usize).enumerate() {
                let cell = row.column(slot, slots as usize, 0.0).centered(TOKEN_WIDTH - 6.0, 44.0);
                let ink = disc(scene, cell, &Value::new("", fills[index]));
                label_state(scene, cell, (&tr!("Coin {round}"), &[text]), TEXT.color(ink));
                let label = tr!("Coin of round {round}: {state}, {text}", state = name);
                scene.add_hit(Hit::new(AgreementTarget::Round(*round), label, cell));
            }
        }
        let shares = tr!("{count} share" | "{count} shares" % needed);
        let combined =
            tr!("a process combines {count} share" | "a process combines {count} shares" % needed);
        let transitions = [
            [tr!("a process has counted the round's votes"), tr!("votes counted")],
            [combined.as_str(), shares.as_str()],
            [tr!("the next round's coin is revealed"), tr!("next coin")],
        ];
        for (index, wordings) in transitions.iter().enumerate() {
            let ends = (boxes[index], boxes[index + 1]);
            let rect = draw_transition(scene, ends, 0.5, wordings, TEXT.muted());
            scene.add_hit(Hit::pointer_only(LayersTarget::Transition(index), wordings[0], rect));
        }
    }
}
