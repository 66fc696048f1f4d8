//! Reports the progress of parsing and loading, and lets the caller stop them.

use super::LoadError;
use std::ops::ControlFlow;

/// The units of work between two reports. A unit is an event or a value, about 50 nanoseconds.
const INTERVAL: usize = 16_384;

/// Calls the caller's function at intervals.
pub(super) struct ProgressReporter<'a> {
    report: &'a mut dyn FnMut(f32) -> ControlFlow<()>,
    /// The units of work since the last report.
    work: usize,
    /// The fraction that is done. It never decreases.
    fraction: f32,
}

impl<'a> ProgressReporter<'a> {
    pub(super) fn new(report: &'a mut dyn FnMut(f32) -> ControlFlow<()>) -> Self {
        Self { report, work: 0, fraction: 0.0 }
    }

    /// Counts units of work, and fails if the caller asks to stop.
    #[inline]
    pub(super) fn tick(&mut self, work: usize) -> Result<(), LoadError> {
        // The fraction never decreases, so 0 leaves it as it is.
        self.tick_at(work, || 0.0)
    }

    /// Counts units of work like [`ProgressReporter::tick`], with the fraction that is done.
    #[inline]
    pub(super) fn tick_at(
        &mut self,
        work: usize,
        fraction: impl FnOnce() -> f32,
    ) -> Result<(), LoadError> {
        self.work += work;
        if self.work < INTERVAL { Ok(()) } else { self.report(fraction()) }
    }

    fn report(&mut self, fraction: f32) -> Result<(), LoadError> {
        (self.work, self.fraction) = (0, self.fraction.max(fraction));
        match (self.report)(self.fraction) {
            ControlFlow::Continue(()) => Ok(()),
            ControlFlow::Break(()) => Err(LoadError::Stopped),
        }
    }
}

/// The share of parsing in the time to read a history. Loading takes the rest.
pub(super) const PARSING_SHARE: f32 = 0.7;
