//! Draws the state of all four voters as one row of votes, in the colour of its valency.

use crate::target::BivalenceTarget;
use diagram_kit::agreement::notation::bit;
use diagram_kit::cast::Fill;
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use diagram_kit::voters::glyph::{self, Row};
use figure::LegendSymbol;
use i18n::tr;
use protocols::consensus::voters::VOTERS;
use protocols::consensus::voters::valency::{Ballots, Valency};
use scene::{Color, Hit, Point, Scene};

/// The legend symbols of the states.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("tie", tr!(const "bivalent state of the voters: two against two"), |scene| {
        Row::new(MIDDLE, VOTERS, 2.5).draw_outline(scene, Color::Purple, 2.0);
    }),
    symbol(
        "majority",
        tr!(const "state of the voters that allows only 0 (green) or only 1 (orange)"),
        |scene| {
            Row::new(MIDDLE, VOTERS, 2.5).draw_outline(scene, Color::Green, 2.0);
        },
    ),
];

/// A state between two rounds.
#[derive(Clone, Copy)]
pub struct State {
    /// The votes.
    pub votes: Ballots,
    /// True for each voter that has decided.
    pub is_decided: [bool; VOTERS],
    /// The values that can still be decided.
    pub valency: Valency,
}

/// Returns the colour of a valency.
pub fn color(valency: Valency) -> Color {
    match valency {
        Valency::Only(0) => Color::Green,
        Valency::Only(_) => Color::Orange,
        Valency::Both => Color::Purple,
        Valency::Neither => Color::Gray,
    }
}

/// Returns the name of a valency.
pub fn name(valency: Valency) -> &'static str {
    match valency {
        Valency::Only(0) => tr!("0-valent"),
        Valency::Only(_) => tr!("1-valent"),
        Valency::Both => tr!("bivalent"),
        Valency::Neither => tr!("blocked"),
    }
}

impl State {
    /// Creates a state in which no voter has decided.
    pub fn new(votes: Ballots) -> Self {
        Self { votes, is_decided: [false; VOTERS], valency: Valency::between_rounds(votes) }
    }

    /// Lists the votes, with a dash for a voter that has crashed.
    pub fn text(&self) -> String {
        self.votes.map(|vote| vote.map_or_else(|| "–".to_owned(), bit)).join(" ")
    }

    /// Draws the state with the outline of its valency, and returns its row.
    pub fn draw(&self, scene: &mut Scene, center: Point, radius: f32) -> Row {
        let row = self.draw_in(scene, Row::new(center, VOTERS, radius), color(self.valency));
        let (id, symbol) = match self.valency {
            Valency::Only(0) => ("zero", "majority"),
            Valency::Only(_) => ("one", "majority"),
            Valency::Both | Valency::Neither => ("both", "tie"),
        };
        let label = tr!("{label}: {value}", label = name(self.valency), value = self.text());
        scene.add_hit(
            Hit::pointer_only(BivalenceTarget::Valency(id), label, row.rect).symbol(symbol),
        );
        row
    }

    /// Draws the votes into a row with an outline of any colour.
    pub fn draw_in(&self, scene: &mut Scene, row: Row, outline: Color) -> Row {
        row.draw_outline(scene, outline, 2.0);
        for (index, vote) in self.votes.into_iter().enumerate() {
            let fill = if self.is_decided[index] { Fill::Solid } else { Fill::Pale };
            match vote {
                Some(value) => glyph::vote(scene, row.slot(index), row.radius, (value, fill)),
                None => glyph::gap(scene, row.slot(index), row.radius),
            }
        }
        row
    }
}
