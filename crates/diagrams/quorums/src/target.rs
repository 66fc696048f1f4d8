//! The objects in this diagram that a user can point at.

use scene::target::Field;
use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum QuorumTarget<'a> {
        /// A caption about the quorums, by the id of its legend symbol.
        Caption(&'a str) = "q",
        /// A sample of the share of stale reads, by index.
        Freshness(u32) = "t",
        /// The same share for a write that never spreads.
        FrozenFreshness(FrozenSample) = "t",
    }
}

/// The index of a sample for a write that never spreads, written as `frozen-3`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FrozenSample(pub u32);

impl Field<'_> for FrozenSample {
    fn write(&self, out: &mut String) {
        out.push_str("frozen-");
        self.0.write(out);
    }

    fn read(text: &str) -> Option<Self> {
        u32::read(text.strip_prefix("frozen-")?).map(Self)
    }
}
