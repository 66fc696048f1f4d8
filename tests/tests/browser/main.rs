//! The browser tests. They run in Chromium, or in the engine that `BIVALENT_BROWSER` names, and
//! need the built site: run `cargo xtask test`.
//!
//! The modules `reader`, `host_page` and `static_host` hold shared helpers. Every other module
//! tests the diagram or feature that it is named after.

mod bivalence;
mod books;
mod cap;
mod challenges;
mod chapter_page;
mod compare;
mod controls;
mod curves;
mod determinism;
mod draft_build;
mod element;
mod element_isolation;
mod element_steps;
mod embedding;
mod environment;
mod evidence;
mod evidence_cost;
mod explore;
mod flp_triangle;
mod frontier;
mod glossary;
mod guarantees;
mod guardian;
mod guide;
mod history_checker;
mod hol;
mod host_page;
mod incidents;
mod interface;
mod interventions;
mod keyboard;
mod latency;
mod layers;
mod layout;
mod links;
mod modes;
mod offline;
mod old_browsers;
mod pacelc;
mod pages;
mod partitions;
mod permalinks;
mod playback;
mod quorums;
mod reader;
mod reference;
mod release;
mod released_pages;
mod share;
mod shrink;
mod small_figures;
mod static_host;
mod story_editor;
mod story_exports;
mod story_playback;
mod story_sharing;
mod sweep;
mod tasks;
mod tours;
mod upgrades;
mod why;
mod workers_and_keys;
