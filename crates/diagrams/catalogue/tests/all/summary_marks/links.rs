//! The marks of `partitions`, `hol`, `evidence`, `modes` and `guardian`.
