//! The layout of the main picture, which has a band for each layer and a column for each branch.
//!
//! A run plays on a *card* in the lowest band. In a wide picture, each run has its own card, as wide
//! as its column. In a narrow one, the runs share a card below all columns.

use crate::branch::{Branch, rank};
use crate::demonstration::Demonstration;
use crate::map::MapNode;
use scene::Rect;
use scene::layout::Span::{Fixed, Share};

/// The width of the left margin that holds the titles, and the smallest picture that has one.
const MARGIN_WIDTH: f32 = 122.0;
const MARGIN_FROM: (f32, f32) = (800.0, 380.0);
/// The size of a title above its boxes.
const TITLE_SIZE: (f32, f32) = (59.0, 18.0);
/// The smallest widths of a column, without and with its own card.
const COLUMN_MIN: f32 = 76.0;
const CARD_MIN: f32 = 200.0;
/// The number of columns up to which neighbours are added.
const COLUMNS_MAX: usize = 5;
/// The width that the word "or" adds between two columns.
const OR_WIDTH: f32 = 16.0;
/// The height of an outcome above a shared card.
const OUTCOME_HEIGHT: f32 = 17.0;

/// The places of the bands and the boxes.
pub struct Grid {
    /// The band of each layer.
    pub bands: [Rect; 3],
    /// The room for the title of each band.
    pub titles: [Rect; 3],
    /// The branches from left to right, with as many neighbours as fit.
    pub columns: Vec<Branch>,
    /// The box of each node, layer by layer.
    pub boxes: Vec<(&'static MapNode, Rect)>,
    /// True if the titles are to the left of the boxes, and not above them.
    pub has_margin: bool,
    /// True if all runs play on one card.
    pub shares_card: bool,
    /// The lowest band, without its title and its padding.
    floor: Rect,
}

impl Grid {
    /// Fills `area` with the branches of a demonstration.
    pub fn new(demonstration: &Demonstration, area: Rect) -> Self {
        let has_margin = area.w >= MARGIN_FROM.0 && area.h >= MARGIN_FROM.1;
        let (padding, gap) = if has_margin { (10.0, 30.0) } else { (5.0, 4.0) };
        let has_runs = !demonstration.acts.is_empty();
        let upper = if has_runs { Fixed((area.h * 0.155).max(56.0)) } else { Share(1.0) };
        let bands = area.rows([upper, upper, Share(1.0)], gap);
        let parts = bands.map(|band| match has_margin {
            true => band.inset(padding, padding).split_left(MARGIN_WIDTH),
            false => {
                Rect { h: band.h - padding, ..band.inset(padding, 0.0) }.split_top(TITLE_SIZE.1)
            }
        });
        let mut rows = parts.map(|(_, row)| row.centered(row.w, row.h.min(88.0)));
        let floor = parts[2].1;
        if has_runs {
            rows[2] = Rect { h: rows[1].h.min(42.0), ..floor };
        }
        let title = |layer: usize| match (parts[layer].0, rows[layer]) {
            (room, row) if has_margin => Rect { y: row.y, h: row.h, w: room.w - padding, ..room },
            (room, _) => Rect { w: TITLE_SIZE.0, ..room },
        };
        let mut grid = Self {
            bands,
            titles: [0, 1, 2].map(title),
            columns: demonstration.branches.clone(),
            boxes: Vec::new(),
            has_margin,
            shares_card: false,
            floor,
        };
        grid.add_columns(demonstration, rows, padding);
        grid
    }

    /// Adds the neighbours that fit, and places the boxes in `rows`.
    fn add_columns(&mut self, demonstration: &Demonstration, rows: [Rect; 3], gap: f32) {
        let (limit, acts) = (demonstration.branches[0][0], &demonstration.acts);
        let or_width = if limit.forces_either_or() { OR_WIDTH } else { 0.0 };
        let room = |count: usize| rows[0].w - or_width - gap * (count - 1) as f32;
        let needed = |count: usize, cards: usize| {
            COLUMN_MIN * (count - cards) as f32 + CARD_MIN * cards as f32
        };
        // Neighbours matter more than a card for each run.
        let count = (self.columns.len() + demonstration.neighbours.len().min(2)).min(COLUMNS_MAX);
        self.shares_card = needed(count, acts.len()) > room(count);
        let cards = if self.shares_card { 0 } else { acts.len() };
        for neighbour in &demonstration.neighbours {
            let count = self.columns.len() + 1;
            let fits = count <= COLUMNS_MAX && needed(count, cards) <= room(count);
            self.columns.extend(fits.then_some(*neighbour));
        }
        machine::sort_by_key(&mut self.columns, |branch| rank(branch[0]));
        let scale = room(self.columns.len()) / needed(self.columns.len(), cards);
        for (layer, row) in rows.into_iter().enumerate() {
            let mut x = row.x;
            for branch in &self.columns {
                let has_card = cards > 0 && acts.iter().any(|it| it.branch[2].id == branch[2].id);
                let cell =
                    Rect { x, w: scale * if has_card { CARD_MIN } else { COLUMN_MIN }, ..row };
                let is_first = branch[2].id == demonstration.branches[0][2].id;
                x = cell.right() + gap + if is_first { or_width } else { 0.0 };
                match self.boxes.last_mut() {
                    Some((node, rect)) if node.id == branch[layer].id => *rect = rect.union(cell),
                    _ => self.boxes.push((branch[layer], cell)),
                }
            }
        }
    }

    /// Returns the card for the run of the protocol that has this box.
    pub fn card(&self, protocol: Rect) -> Rect {
        let (column, y) = match self.shares_card {
            true => (self.floor, protocol.bottom() + OUTCOME_HEIGHT),
            false => (protocol, protocol.bottom()),
        };
        Rect { y, h: self.floor.bottom() - y, ..column }
    }
}
