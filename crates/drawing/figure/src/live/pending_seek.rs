//! Seeks to a time that is not computed yet. Such a seek stays pending until the run gets there.

use super::{Figure, SLICE};
use machine::Time;

/// The maximum number of slices that [`Figure::request_seek`] computes before it returns. They
/// take about a tenth of a second.
pub const EAGER_SLICES: u32 = 25;

impl Figure {
    /// Returns the time of the pending seek, or else that of the playhead.
    pub(super) fn requested_time(&self) -> Time {
        self.pending_seek.unwrap_or_else(|| self.instance.now())
    }

    /// Moves the playhead to `moment`, computing up to [`EAGER_SLICES`] slices to get there. If
    /// they are not enough, the seek stays pending until later work reaches that time.
    pub(super) fn request_seek(&mut self, moment: Time) {
        self.pending_seek = Some(moment);
        self.finish_pending_seek();
        for _ in 0..EAGER_SLICES {
            if self.pending_seek.is_none() || !self.instance.work(SLICE) {
                break;
            }
            self.finish_pending_seek();
        }
        // The loop skips this call after the slice that ends the run.
        self.finish_pending_seek();
    }

    /// Completes the pending seek if the run is computed that far, or if a limit has stopped it.
    pub(super) fn finish_pending_seek(&mut self) {
        self.check_against_end();
        // The seek waits for the check against the end, which may clamp it.
        if let Some(pending_seek) = self.pending_seek
            && self.status.is_end_checked
            && (pending_seek <= self.instance.computed_until() || self.instance.hit_limit())
        {
            self.pending_seek = None;
            self.instance.seek(pending_seek);
            // Restart the event log, so that it also covers the events before this time.
            self.logged_until = Time::ZERO;
            self.instance.sync_to_playhead();
        }
    }
}
