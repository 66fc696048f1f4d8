//! `catalogue.json`: the diagrams, the static images of their examples, and the module sizes.

use crate::{files, images, modules};
use anyhow::Result;
use diagrams::ENTRIES;
use figure::wire::{Catalogue, DiagramSummary};
use figure::{Entry, Preset};
use params::Link;
use std::path::Path;

/// The folder that holds an unchanging copy of each release.
pub const RELEASES_FOLDER: &str = "v";

/// Returns every example with its diagram.
pub fn examples() -> impl Iterator<Item = (&'static Entry, &'static Preset)> {
    ENTRIES.iter().flat_map(|entry| entry.presets.iter().map(|preset| (*entry, preset)))
}

/// Writes the catalogue of the site in `dir`. A page that embeds several diagrams uses the module
/// sizes to decide whether the combined module is the smaller download.
pub fn write(dir: &Path) -> Result<()> {
    // A draft has only one module, and that module is slow to compress.
    let names = if modules::is_draft(dir) { Vec::new() } else { modules::names(dir)? };
    let sizes = names.iter().map(|name| Ok((name.clone(), modules::gzipped_size(dir, name)?)));
    let stills = examples().map(|(entry, preset)| {
        let run = entry.open(&Link::parse(preset.query).0).link(false);
        (run.to_string(), images::example_path(entry, preset))
    });
    let version = env!("CARGO_PKG_VERSION");
    let release = format!("{RELEASES_FOLDER}/{version}/");
    let catalogue = Catalogue {
        figures: ENTRIES.iter().map(|entry| DiagramSummary::of(entry)).collect(),
        weights: sizes.collect::<Result<_>>()?,
        stills: stills.collect(),
        version,
        pinned: dir.join(&release).is_dir().then_some(release),
    };
    files::write(&dir.join("catalogue.json"), serde_json::to_string(&catalogue)?)
}
