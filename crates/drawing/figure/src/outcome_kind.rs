//! The comparable kind of a finding.

use std::hash::{Hash, Hasher};
use std::mem::discriminant;

/// The kind of a finding, without its requests, times and numbers.
///
/// Two runs of one diagram have the same sort of result if their kinds are equal. A kind depends on
/// the compiler's layout of enums, so it is only compared, and never stored or shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutcomeKind(Bytes);

impl OutcomeKind {
    /// Returns the kind that the variant of the enum `finding` determines.
    pub fn of<T>(finding: &T) -> Self {
        Self::default().with(discriminant(finding))
    }

    /// Refines the kind by the variant of another enum.
    #[must_use]
    pub fn and<T>(self, part: &T) -> Self {
        self.with(discriminant(part))
    }

    /// Refines the kind by a value, such as the id of a violated property.
    #[must_use]
    pub fn with(mut self, value: impl Hash) -> Self {
        value.hash(&mut self.0);
        self
    }
}

/// A hasher that keeps all its input, so that different values never collide.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Bytes(Vec<u8>);

impl Hasher for Bytes {
    fn write(&mut self, bytes: &[u8]) {
        self.0.extend_from_slice(bytes);
    }

    fn finish(&self) -> u64 {
        unreachable!("kinds are compared by their bytes")
    }
}
