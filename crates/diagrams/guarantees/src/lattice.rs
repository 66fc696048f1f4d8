//! Guarantee vectors: a product of seven lattices, one for each axis.
//!
//! Six axes are totally ordered, and a larger number is a stronger guarantee. Scope is a bit set,
//! and is ordered by inclusion.

use i18n::tr;
use machine::{Ratio, Time};
use scene::number;
use std::ops::{Index, IndexMut};

/// A component of a guarantee vector. Its values are numbers, and 0 is the weakest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// The extent of order and visibility: one object, [`RANGE`], [`TRANSACTION`] or [`GLOBAL`].
    Scope,
    /// The ordering of operations on single objects. From weakest to strongest: none, [`CAUSAL`],
    /// [`SEQUENTIAL`], [`LINEARIZABLE`].
    Order,
    /// The isolation of transactions. From weakest to strongest: fractured reads, [`READ_ATOMIC`],
    /// [`SNAPSHOT`], [`SERIALIZABLE`].
    Visibility,
    /// 0 for eventual consistency, or [`FRESH`] minus the staleness bound in microseconds.
    Recency,
    /// 1 if a repeated write is executed once.
    Idempotence,
    /// 1 if the stores know the identity of the client whose request they execute.
    Auth,
    /// The probability that a request succeeds, in parts per million.
    Availability,
}

/// Scope: all keys of one store.
pub const RANGE: u32 = 1;
/// Scope: the keys of a transaction. Not comparable with [`RANGE`].
pub const TRANSACTION: u32 = 2;
/// Scope: all keys.
pub const GLOBAL: u32 = RANGE | TRANSACTION;
/// Order: no effect is seen before its cause. [Ahamad et al. 1995]
pub const CAUSAL: u32 = 1;
/// Order: one total order that respects each client's program order. [Lamport 1979]
pub const SEQUENTIAL: u32 = 2;
/// Order: one total order that respects real time. [Herlihy & Wing 1990]
pub const LINEARIZABLE: u32 = 3;
/// Order: one total order of transactions that respects real time. Only an author's vector has it.
pub const STRICT: u32 = 4;
/// Visibility: a transaction sees all or none of another's writes.
/// [Cerone, Bernardi & Gotsman 2015]
pub const READ_ATOMIC: u32 = 1;
/// Visibility: each transaction reads a prefix of one order of commits. [Berenson et al. 1995]
pub const SNAPSHOT: u32 = 2;
/// Visibility: the transactions appear to run one at a time. [Papadimitriou 1979]
pub const SERIALIZABLE: u32 = 3;
/// Recency: never stale.
pub const FRESH: u32 = u32::MAX;

/// Returns the recency of reads whose staleness is at most `age`.
#[must_use]
pub fn within(age: Time) -> u32 {
    u64::from(FRESH).saturating_sub(age.as_us()) as u32
}

impl Axis {
    /// All axes, in the order of a vector's components.
    pub const ALL: [Self; 7] = [
        Self::Scope,
        Self::Order,
        Self::Visibility,
        Self::Recency,
        Self::Idempotence,
        Self::Auth,
        Self::Availability,
    ];

    /// Returns the name that readers see inside a text.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Scope => tr!("guarantee" => "scope"),
            Self::Order => tr!("guarantee" => "order"),
            Self::Visibility => tr!("guarantee" => "visibility"),
            Self::Recency => tr!("guarantee" => "recency"),
            Self::Idempotence => tr!("guarantee" => "idempotence"),
            Self::Auth => tr!("guarantee" => "authentication"),
            Self::Availability => tr!("guarantee" => "availability"),
        }
    }

    /// Returns the name that readers see at the start of a row.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Scope => tr!("guarantee" => "Scope"),
            Self::Order => tr!("guarantee" => "Order"),
            Self::Visibility => tr!("guarantee" => "Visibility"),
            Self::Recency => tr!("guarantee" => "Recency"),
            Self::Idempotence => tr!("guarantee" => "Idempotence"),
            Self::Auth => tr!("guarantee" => "Authentication"),
            Self::Availability => tr!("guarantee" => "Availability"),
        }
    }

    /// Returns the id, which is also the id of the store's invariant if there is one.
    #[must_use]
    pub fn name(self) -> &'static str {
        ["scope", "order", "visibility", "recency", "idempotence", "auth", "availability"]
            [self as usize]
    }

    /// Returns true if the value `a` promises no more than the value `b`.
    #[must_use]
    pub fn at_most(self, a: u32, b: u32) -> bool {
        if self == Self::Scope { a & !b == 0 } else { a <= b }
    }

    /// Returns the greatest lower bound of two values.
    #[must_use]
    pub fn meet(self, a: u32, b: u32) -> u32 {
        if self == Self::Scope { a & b } else { a.min(b) }
    }

    /// Returns the least upper bound of two values.
    #[must_use]
    pub fn join(self, a: u32, b: u32) -> u32 {
        if self == Self::Scope { a | b } else { a.max(b) }
    }

    /// Formats a value on this axis in a word or two.
    #[must_use]
    pub fn text(self, value: u32) -> String {
        let names: &[&str] = match self {
            Self::Scope => &[tr!("one key"), tr!("one store"), tr!("transaction"), tr!("all keys")],
            Self::Order => &[
                tr!("level of a guarantee" => "none"),
                tr!("causal"),
                tr!("sequential"),
                tr!("linearizable"),
            ],
            Self::Visibility => &[
                tr!("level of a guarantee" => "fractured"),
                tr!("read atomic"),
                tr!("snapshot"),
                tr!("serializable"),
            ],
            Self::Idempotence => {
                &[tr!("level of a guarantee" => "none"), tr!("level of a guarantee" => "by key")]
            }
            Self::Auth => {
                &[tr!("level of a guarantee" => "none"), tr!("level of a guarantee" => "identity")]
            }
            Self::Recency if value == 0 => &[tr!("level of a guarantee" => "unbounded")],
            Self::Recency if value == FRESH => {
                return tr!("level of a guarantee" => "fresh").to_owned();
            }
            Self::Recency => return number::duration((FRESH - value).into()),
            Self::Availability => return super::chain::AVAILABILITY_SPEC.text(value.into()),
        };
        names[value as usize].to_owned()
    }
}

/// The guarantees of a service or of a graph of services, with one value per [`Axis`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Vector(pub [u32; 7]);

impl Vector {
    /// The vector of a service that weakens no guarantee.
    pub const TOP: Self =
        Self([GLOBAL, LINEARIZABLE, SERIALIZABLE, FRESH, 1, 1, Ratio::ONE.as_ppm()]);

    /// The greatest lower bound.
    #[must_use]
    pub fn meet(self, other: Self) -> Self {
        Self(Axis::ALL.map(|axis| axis.meet(self[axis], other[axis])))
    }

    /// The least upper bound.
    #[must_use]
    pub fn join(self, other: Self) -> Self {
        Self(Axis::ALL.map(|axis| axis.join(self[axis], other[axis])))
    }
}

impl Index<Axis> for Vector {
    type Output = u32;

    fn index(&self, axis: Axis) -> &u32 {
        &self.0[axis as usize]
    }
}

impl IndexMut<Axis> for Vector {
    fn index_mut(&mut self, axis: Axis) -> &mut u32 {
        &mut self.0[axis as usize]
    }
}
