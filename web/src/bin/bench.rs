//! The WebAssembly module that `cargo xtask bench` measures. It is never part of the site.

use catalogue::bench::{PlainBenchmark, RewindableBenchmark};
use wasm_bindgen::prelude::*;

/// A run of five Raft servers that cannot be rewound.
#[wasm_bindgen]
#[derive(Default)]
pub struct BareRun(PlainBenchmark);

#[wasm_bindgen]
impl BareRun {
    /// Creates the run in its initial state.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Runs `events` more events, and returns the number of messages that arrived.
    pub fn run(&mut self, events: u32) -> f64 {
        self.0.run(events) as f64
    }
}

/// The same run as [`BareRun`], with the history that rewinding needs.
#[wasm_bindgen]
#[derive(Default)]
pub struct RewindableRun(RewindableBenchmark);

#[wasm_bindgen]
impl RewindableRun {
    /// Creates the run in its initial state.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Runs `events` more events.
    pub fn run(&mut self, events: u32) {
        self.0.run(events);
    }

    /// Moves the playhead to a fraction of the run, given in millionths.
    pub fn seek(&mut self, millionths: u32) {
        self.0.seek(millionths);
    }
}

fn main() {
    console_error_panic_hook::set_once();
}
