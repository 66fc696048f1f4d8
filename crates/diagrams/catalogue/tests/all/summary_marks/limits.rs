//! The marks of `flp-triangle`, `bivalence` and `frontier`.
