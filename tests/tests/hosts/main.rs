//! Builds the recipes of docs/books.md in real hosts, and reads the results in Chromium. Run these
//! tests with `cargo xtask test --hosts`.

mod mdbook;
mod mkdocs;
mod myst;
mod project;
mod reader;
mod reveal;
mod sphinx;
mod vite;
