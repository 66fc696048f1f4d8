//! The assumptions that the user makes on the map.

/// An assumption about the processes and their network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// Messages and steps may take any time. Otherwise, their delays have a known bound.
    Asynchrony,
    /// Processes may crash.
    Crashes,
    /// Some processes may be Byzantine.
    Byzantine,
    /// Signatures cannot be forged.
    Signatures,
    /// Processes make no random choices.
    Determinism,
    /// Messages may be lost, so the network can be partitioned. The losses end at an unknown time.
    Losses,
    /// Clock drift has a known bound.
    Clocks,
    /// Fewer than one in k processes is faulty: n > k f.
    FaultyBelow(u8),
}
