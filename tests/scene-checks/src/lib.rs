//! Checks of finished scenes, which the tests of pictures share.

mod legibility;
mod validate;

pub use legibility::Legibility;
pub use validate::Validate;

#[cfg(test)]
mod tests;
