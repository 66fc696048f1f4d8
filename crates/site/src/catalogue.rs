//! `catalogue.json`: the diagrams, their static images, and the module sizes.

use crate::assets::Assets;
use crate::folder::Folder;
use crate::{images, modules};
use anyhow::Result;
use catalogue::ENTRIES;
use content::lessons::{self, Example};
use figure::Entry;
use figure::wire::{Catalogue, DiagramSummary};
use params::Link;
use std::collections::BTreeMap;

/// The folder that holds an unchanging copy of each release.
pub const RELEASES_FOLDER: &str = "v";

/// Returns every example with its diagram.
pub fn examples() -> impl Iterator<Item = (&'static Entry, &'static Example)> {
    let of_entry = |entry: &&'static Entry| {
        let entry = *entry;
        lessons::of(entry.id).examples.iter().map(move |example| (entry, example))
    };
    ENTRIES.iter().flat_map(of_entry)
}

/// Returns the path of each image of a diagram, under every link that people write for its run.
/// The element cannot resolve a link before the module has loaded, so it compares the keys. Each
/// link has the moment and the view of its image.
fn static_images(entry: &'static Entry) -> BTreeMap<String, String> {
    let start = entry.open(&entry.link_to(&entry.examples[0]));
    let mut paths = BTreeMap::new();
    for (index, example) in lessons::of(entry.id).examples.iter().enumerate() {
        let shown = |link: Link| {
            let (moment, view) = (Some(example.at.as_us()), example.opening().view);
            Link { moment, view, ..link }.to_string()
        };
        let run = lessons::run_of(entry, &example.link);
        let mut links = vec![start.shortened(run.clone()), run];
        if let Some(example) = entry.examples.get(index) {
            links.push(Link { example: Some(example.id.to_owned()), ..entry.link_to(example) });
        }
        if index == 0 {
            paths.insert(shown(entry.link_to(&entry.examples[0])), images::default_path(entry));
        }
        for link in links {
            paths.entry(shown(link)).or_insert_with(|| images::example_path(entry, example));
        }
    }
    paths
}

/// Writes the catalogue of a site. A page that embeds several diagrams uses the module
/// sizes to decide whether the combined module is the smaller download.
pub fn write(folder: &dyn Folder, assets: &Assets) -> Result<()> {
    // A draft (a development build) has only one module, which is slow to compress.
    let names = if modules::is_draft(assets) { Vec::new() } else { modules::names(assets) };
    let sizes = names.iter().map(|name| Ok((name.clone(), modules::gzipped_size(assets, name)?)));
    let version = env!("CARGO_PKG_VERSION");
    let release = format!("{RELEASES_FOLDER}/{version}/");
    let catalogue = Catalogue {
        figures: ENTRIES.iter().map(|entry| DiagramSummary::of(entry)).collect(),
        weights: sizes.collect::<Result<_>>()?,
        static_images: ENTRIES.iter().flat_map(|entry| static_images(entry)).collect(),
        version,
        pinned: folder.has_folder(&release).then_some(release),
    };
    let json = serde_json::to_string(&catalogue)?;
    let name = "catalogue.json";
    [name, &assets.path(name)].iter().try_for_each(|path| folder.write(path, json.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow: cargo xtask test"]
    fn each_listed_link_has_the_run_of_its_image() {
        for entry in ENTRIES {
            let (listed, examples) = (static_images(entry), &lessons::of(entry.id).examples);
            let default = images::default_path(entry);
            for (link, path) in &listed {
                let has_image = |it: &&Example| images::example_path(entry, it) == *path;
                let example = examples.iter().find(|it| has_image(it) || *path == default);
                let run = lessons::run_of(entry, &example.expect("an example").link);
                assert_eq!(lessons::run_of(entry, link), run, "{link}");
            }
            let is_listed = |text: &str| {
                let run = |link: &str| Link { moment: None, view: None, ..Link::parse(link).0 };
                listed.keys().any(|link| run(link) == run(text))
            };
            assert!(is_listed(entry.id), "{}", entry.id);
            for example in entry.examples {
                assert!(is_listed(&format!("{}?example={}", entry.id, example.id)), "{example:?}");
            }
        }
    }
}
