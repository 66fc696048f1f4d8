//! The classes that a page's workers use, with one object per worker. Times are microseconds, and
//! results are JavaScript values or the contents of files.

mod animation;
mod bitmap;
mod compare;
mod explore;
mod export;
mod shrink;
mod sweep;

pub use animation::Animation;
pub use compare::Compare;
pub use explore::Exploring;
pub use export::Whole;
pub use shrink::Shrink;
pub use sweep::Sweep;
