//! The lifecycle of a piece of evidence.

/// A state in the lifecycle of evidence. The last three states are final, and each is reached from
/// evidence that was still valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// The evidence was issued, but its holder does not rely on it yet.
    Issued,
    /// The holder has validated the evidence, but has not acted on it yet.
    Checked,
    /// The holder acts on the evidence.
    Active,
    /// A warning state: the evidence is still valid, but most of its duration has passed without a
    /// renewal.
    Expiring,
    /// The evidence has expired.
    Expired,
    /// The issuer has recalled the evidence, and the holder has returned it.
    Revoked,
    /// A later term has begun.
    Superseded,
}
