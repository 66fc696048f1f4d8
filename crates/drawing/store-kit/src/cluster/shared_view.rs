//! The indices by which a diagram selects one of the views that all store diagrams share.

/// The replicas and their clients.
pub const CLUSTER: usize = 0;
/// The sequence diagram of the messages.
pub const MESSAGES: usize = 1;
/// The clients' operations on a time axis.
pub const HISTORY: usize = 2;
/// The table of the replicas' logs or values.
pub const LOGS: usize = 3;
