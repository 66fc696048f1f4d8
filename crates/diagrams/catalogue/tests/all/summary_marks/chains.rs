//! The marks of `guarantees`, `layers` and `evidence-cost`.
