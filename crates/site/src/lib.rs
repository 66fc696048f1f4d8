//! The static site generator.
//!
//! Cargo and esbuild compile the scripts, style sheets and WebAssembly modules into a folder.
//! [`build`] then adds the pages, images and data files. All HTML comes from the templates in
//! `templates/`, and every page extends `base.html`.

mod assets;
mod catalogue;
pub mod files;
mod folder;
mod generate;
mod images;
mod markdown;
mod messages;
mod metadata;
mod modules;
mod offline;
mod pages;
pub mod precomputed;
#[cfg(feature = "raster")]
pub mod raster;
mod search;
mod social_card;
pub mod standalone;
mod templates;
pub mod versions;

pub use folder::Folder;
pub use generate::{
    Options, build, build_quick_pages, build_quick_posters, build_translation, update_lists,
};
pub use images::Selection;
pub use markdown::github_slug;
pub use pages::manual::{PARTS as MANUAL, Part, Topic};
