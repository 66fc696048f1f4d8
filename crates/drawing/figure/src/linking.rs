//! Keeps code out of the WebAssembly modules that never run it.
//!
//! All modules link the same compiled diagrams. The linker keeps every method of a trait object, so
//! a live figure would download its diagram's traces and steppers. Such a method therefore starts with
//! [`Part::require`]. If a module never calls [`Part::include`], link-time optimisation finds that
//! the method always panics, and drops the rest of it. A native program has every part.

use std::sync::atomic::{AtomicBool, Ordering};

/// The steppers and the traces of the diagrams that take scenarios.
pub static SCENARIOS: Part = Part::new();

/// The histories, and the traces of the other diagrams.
pub static EXPORTS: Part = Part::new();

/// Code that only some programs need.
pub struct Part(AtomicBool);

impl Part {
    const fn new() -> Self {
        Self(AtomicBool::new(cfg!(not(target_arch = "wasm32"))))
    }

    /// Makes the part available in this program.
    #[inline(always)]
    pub fn include(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    /// Marks the rest of the calling function as belonging to the part.
    ///
    /// # Panics
    /// Panics if the program has not included the part.
    #[inline(always)]
    pub fn require(&self) {
        assert!(self.0.load(Ordering::Relaxed), "this module lacks the code for this call");
    }
}
