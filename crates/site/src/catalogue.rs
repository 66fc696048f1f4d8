//! `catalogue.json`: the diagrams, their openings and static images, and the module sizes.

use crate::assets::Assets;
use crate::folder::Folder;
use crate::{images, modules};
use anyhow::Result;
use catalogue::ENTRIES;
use content::lessons::{self, Example};
use figure::Entry;
use figure::wire::{Catalogue, DiagramSummary};

/// The folder that holds an unchanging copy of each release.
pub const RELEASES_FOLDER: &str = "v";

/// Returns every current example with its diagram.
pub fn examples() -> impl Iterator<Item = (&'static Entry, &'static Example)> {
    let of_entry = |entry: &&'static Entry| {
        let entry = *entry;
        lessons::of(entry.id).examples.iter().map(move |example| (entry, example))
    };
    ENTRIES.iter().flat_map(of_entry)
}

/// Writes the catalogue of a site. A page that embeds several diagrams uses the module
/// sizes to decide whether the combined module is the smaller download.
pub fn write(folder: &dyn Folder, assets: &Assets) -> Result<()> {
    // A draft (a development build) has only one module, which is slow to compress.
    let names = if modules::is_draft(assets) { Vec::new() } else { modules::names(assets) };
    let sizes = names.iter().map(|name| Ok((name.clone(), modules::gzipped_size(assets, name)?)));
    // Images are listed by their run's link, in the form in which a figure writes it.
    let normalized = |entry: &Entry, link| lessons::run_of(entry, link).to_string();
    let defaults = ENTRIES.iter().map(|it| (normalized(it, it.id), images::default_path(it)));
    let examples = ENTRIES.iter().flat_map(|entry| images::of_examples(entry));
    // The element cannot normalize a link, so examples are also listed as the manual prints them.
    let examples = examples.flat_map(|image| {
        [normalized(image.entry, image.link), image.link.to_owned()]
            .map(|link| (link, image.path.clone()))
    });
    let version = env!("CARGO_PKG_VERSION");
    let release = format!("{RELEASES_FOLDER}/{version}/");
    let catalogue = Catalogue {
        figures: ENTRIES.iter().map(|entry| DiagramSummary::of(entry)).collect(),
        weights: sizes.collect::<Result<_>>()?,
        static_images: defaults.chain(examples).collect(),
        openings: ENTRIES
            .iter()
            .map(|it| (it.id, lessons::opening_link(it.id).to_string()))
            .collect(),
        version,
        pinned: folder.has_folder(&release).then_some(release),
    };
    let json = serde_json::to_string(&catalogue)?;
    let name = "catalogue.json";
    [name, &assets.path(name)].iter().try_for_each(|path| folder.write(path, json.as_bytes()))
}
