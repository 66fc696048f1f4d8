//! The marks of `cap`, `pacelc`, `quorums` and `latency`.
