//! The three corners of the triangle, and the choice of the corners to keep.

use crate::claim::Assumption;
use crate::params::Params;
use i18n::tr;

/// The top, left and right corners.
pub const CORNERS: [Assumption; 3] =
    [Assumption::Safety, Assumption::Liveness, Assumption::Asynchrony];

/// The set of corners that are kept, as bits in the order of [`CORNERS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeptCorners(pub u8);

impl KeptCorners {
    /// All three corners, which the middle of the triangle represents.
    pub const ALL: Self = Self(0b111);

    /// Returns the two corners of the edge opposite a corner.
    pub fn without(corner: usize) -> Self {
        Self(Self::ALL.0 & !(1 << corner))
    }

    /// Returns the parameters that keep these corners, crash tolerance and determinism.
    pub fn of(self, params: &Params) -> Params {
        let mut params = Params { crash: true, deterministic: true, ..params.clone() };
        for (bit, corner) in CORNERS.into_iter().enumerate() {
            corner.set_kept(&mut params, (self.0 >> bit) & 1 == 1);
        }
        params
    }

    /// Returns the label of the action that chooses these corners.
    pub fn label(self) -> &'static str {
        match self.0 {
            0b111 => tr!("Keep all three corners"),
            0b011 => tr!("Give up asynchrony"),
            0b101 => tr!("Give up liveness"),
            0b110 => tr!("Give up safety"),
            _ => tr!("Give up several corners"),
        }
    }
}
