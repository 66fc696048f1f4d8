//! The summary's run of the store that the reader has not chosen, under the same faults.

use super::diagram::{Cap, config_for};
use super::params::Mode;
use figure::run::Run as _;
use store_kit::cluster::{ControlRun, DrawContext};
use store_kit::raft_or_dynamo::Store;

/// The largest number of events in the second run, which is computed at once.
pub const EVENTS_MAX: u64 = 100_000;

/// The run of the store that the reader has not chosen.
pub type OtherRun = ControlRun<Store>;

/// Returns the run of the other store. It is computed on first use and kept in `cache`.
pub fn cached<'a>(cache: &'a mut Option<OtherRun>, context: &DrawContext<'_, Cap>) -> &'a OtherRun {
    let (params, main) = (context.params, context.run);
    // A new intervention invalidates the cached run.
    cache.take_if(|other| !other.is_for(main.inputs()));
    cache.get_or_insert_with(|| {
        let mode = if params.mode == Mode::Cp { Mode::Ap } else { Mode::Cp };
        let mut other = ControlRun::new(main.setup(), config_for(params, mode), EVENTS_MAX);
        while other.work(u32::MAX) {}
        other
    })
}
