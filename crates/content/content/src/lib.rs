//! Embeds and reads the teaching material in the folder `content/`.
//!
//! No WebAssembly module includes this crate, so editing a text never rebuilds a module.
//!
//! The lessons, the incidents, the challenges and the glossary are translated when they are parsed,
//! if [`i18n::set_process_catalogue`] was called first.

pub mod challenges;
pub mod databases;
pub mod incidents;
pub mod languages;
pub mod lessons;
pub mod reference;
pub mod scenarios;
pub mod story;
pub mod tours;
