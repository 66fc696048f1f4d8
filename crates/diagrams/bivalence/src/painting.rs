//! The reader's paintings, which the link key `paint` holds for every puzzle.
//!
//! A *puzzle* is a picture with *cells*. The argument fixes the paint of some cells, and the reader
//! paints the *free* ones. A *painting* has one character for each free cell. It is the reader's
//! claim, and never changes a run.

use figure::{Action, MenuItem};
use i18n::tr;
use params::Warning;
use protocols::consensus::Bit;
use scene::targets;

/// The largest number of paintings in a link: all those of five cells, and an unfinished one at
/// each end.
const PAINTINGS_MAX: usize = 34;
/// The largest number of cells in a painting.
const CELLS_MAX: usize = 16;

targets! {
    /// The parts of a puzzle.
    #[derive(Copy)]
    pub enum PuzzleTarget {
        /// A free cell, by its index in a painting.
        Free(usize) = "paint",
        /// A cell that the argument fixes, by a number that its puzzle chooses.
        Fixed(usize) = "fixed",
    }
}

/// The paint of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paint {
    /// The value 0.
    Zero,
    /// The value 1.
    One,
    /// Both values are still possible.
    Bivalent,
}

impl Paint {
    /// The paints of a cell that must have a value.
    pub const VALUES: &[Self] = &[Self::Zero, Self::One];
    /// All paints.
    pub const ALL: &[Self] = &[Self::Zero, Self::One, Self::Bivalent];

    /// Returns the paint of a value.
    #[must_use]
    pub fn of(value: Bit) -> Self {
        if value == 0 { Self::Zero } else { Self::One }
    }

    /// Returns the character that stands for a paint, or for an unpainted cell, in a link.
    fn code(paint: Option<Self>) -> char {
        match paint {
            Some(Self::Zero) => '0',
            Some(Self::One) => '1',
            Some(Self::Bivalent) => 'b',
            None => '-',
        }
    }
}

/// The paint of each free cell. An unpainted cell has `None`.
pub type Painting = Vec<Option<Paint>>;

/// The paintings that a puzzle allows.
#[derive(Clone, Copy)]
pub struct Rules {
    /// The number of free cells.
    pub cells: usize,
    /// The paints, in the order in which clicks select them.
    pub paints: &'static [Paint],
}

/// The value of the key `paint`, such as `00,10,run5`.
#[derive(Clone, Default, PartialEq)]
pub struct Paintings {
    /// The paintings that the reader has tried, and last the present one.
    list: Vec<Painting>,
    /// The index of the run of a wall that is played.
    pub run: Option<usize>,
}

impl Paintings {
    /// Reads the value of the key, up to its first invalid item.
    ///
    /// # Errors
    /// Returns a message that names the first ignored item.
    pub fn parse(&mut self, text: &str) -> Result<(), String> {
        *self = Self::default();
        let cell = |code| {
            let paints = Paint::ALL.iter().copied().map(Some);
            paints.chain([None]).find(|paint| Paint::code(*paint) == code)
        };
        for (item, number) in
            text.split(',').map(str::trim).filter(|it| !it.is_empty()).zip(1_u32..)
        {
            let run = item.strip_prefix("run").and_then(|it| it.parse::<u8>().ok()?.checked_sub(1));
            let has_room = item.len() <= CELLS_MAX && self.list.len() < PAINTINGS_MAX;
            match (run, item.chars().map(cell).collect()) {
                (Some(run), _) => self.run = Some(run.into()),
                (None, Some(painting)) if has_room => self.list.push(painting),
                _ => {
                    return Err(tr!(
                        "paint: the list cannot be read from item {number} on. Give at most \
                         {limit} paintings, each with 0, 1, b or - for every free cell.",
                        limit = PAINTINGS_MAX
                    ));
                }
            }
        }
        Ok(())
    }

    /// Returns the value of the key, unless it is empty.
    #[must_use]
    pub fn text(&self) -> Option<String> {
        let write = |painting: &Painting| painting.iter().copied().map(Paint::code).collect();
        let mut items: Vec<String> = self.list.iter().map(write).collect();
        items.extend(self.run.map(|run| format!("run{}", run + 1)));
        (!items.is_empty()).then(|| items.join(","))
    }

    /// Removes the paintings that a puzzle does not allow, and the played run unless it is among
    /// the first `runs`. Returns a warning if it has removed anything.
    pub fn fit(&mut self, rules: Rules, runs: usize) -> Option<Warning> {
        let count = self.list.len();
        self.list.retain(|painting| {
            painting.len() == rules.cells
                && painting.iter().flatten().all(|paint| rules.paints.contains(paint))
        });
        let missing_run = self.run.take_if(|run| *run >= runs);
        let message = if self.list.len() == count {
            tr!("paint: this picture has no run {number} to play.", number = missing_run? + 1)
        } else if rules.cells == 0 {
            tr!("paint: this picture has nothing to paint.").to_owned()
        } else {
            let codes = rules.paints.iter().map(|paint| Paint::code(Some(*paint)).to_string());
            tr!(
                "paint: a painting is not valid. In this picture, a painting has the length \
                 {length}, and each character is one of these: {codes}, -.",
                length = rules.cells,
                codes = codes.collect::<Vec<_>>().join(", ")
            )
        };
        Some(Warning::adjustment("paint", message))
    }

    /// Returns the present paint of a free cell.
    #[must_use]
    pub fn get(&self, cell: usize) -> Option<Paint> {
        *self.list.last()?.get(cell)?
    }

    /// Returns the present painting.
    #[must_use]
    pub fn present(&self, rules: Rules) -> Painting {
        (0..rules.cells).map(|cell| self.get(cell)).collect()
    }

    /// Returns the finished paintings that the reader has tried, including the present one.
    pub fn tried(&self) -> impl Iterator<Item = &Painting> {
        self.list.iter().filter(|painting| !painting.contains(&None))
    }

    /// Returns true until the reader's first click, which adds an item to the key.
    #[must_use]
    pub fn is_untouched(&self) -> bool {
        self.list.len() <= 1 && self.run.is_none()
    }

    /// Returns the action of a click on a free cell, which gives the cell its next paint.
    #[must_use]
    pub fn click(&self, cell: usize, rules: Rules) -> Option<MenuItem> {
        let mut painting = self.present(rules);
        let paint = painting.get_mut(cell)?;
        let position = rules.paints.iter().position(|it| Some(*it) == *paint);
        *paint = rules.paints.get(position.map_or(0, |it| (it + 1) % rules.paints.len())).copied();
        let label = match (*paint)? {
            Paint::Zero => tr!("Paint it 0"),
            Paint::One => tr!("Paint it 1"),
            Paint::Bivalent => tr!("Paint it bivalent"),
        };
        Some(MenuItem::direct(self.show(painting), label))
    }

    /// Returns the action that makes `painting` the present one. The finished paintings stay.
    #[must_use]
    pub fn show(&self, painting: Painting) -> Action {
        let mut list: Vec<Painting> = self.tried().filter(|it| **it != painting).cloned().collect();
        list.drain(..list.len().saturating_sub(PAINTINGS_MAX - 1));
        if list.is_empty() {
            // A blank painting records that the reader has clicked.
            list.push(vec![None; painting.len()]);
        }
        list.push(painting);
        Action::Set(format!("paint={}", Self { list, run: None }.text().unwrap_or_default()))
    }

    /// Returns the action that plays a run of a wall from its start.
    #[must_use]
    pub fn play(&self, run: usize) -> Action {
        let paint = Self { list: self.list.clone(), run: Some(run) }.text().unwrap_or_default();
        Action::Set(format!("paint={paint}&ev=&t=0"))
    }
}
