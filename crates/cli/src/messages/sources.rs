//! Extracts the messages of a checkout, and assigns each to a *domain*, which is one PO file.

use super::{children, file_name};
use anyhow::{Context, Result};
use catalogue::ENTRIES;
use params::{Kind, Spec};
use po_files::{Message, chapter, content, extract};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// The messages of each domain, in the order of the sources.
pub type Domains = BTreeMap<&'static str, Vec<Message>>;

/// The domain of the authors' tools and the importers, which the site shows in English.
pub const TOOLS: &str = "tools";
const FIGURES: &str = "figures";
const INTERFACE: &str = "interface";

/// The domains that only the site's generator reads. It has the messages of all domains.
const GENERATOR_DOMAINS: [&str; 5] = ["chapter", "databases", "glossary", "incidents", "site"];

/// The beginnings of the paths in each domain. The first match counts. A diagram's own files are in
/// the domain with its id, and all other files are in `figures`.
const PREFIXES: &[(&str, &[&str])] = &[
    (
        TOOLS,
        &[
            "crates/engine/consistency/src/import",
            "crates/analyses/history-report/",
            "crates/site/templates/check.html",
            "web/js/check/",
            "web/js/story/draft.js",
            "web/js/story/editor.js",
            "web/js/story/object-labels.js",
            "web/js/story/step-card.js",
            "web/js/story/story-export.js",
            "web/js/story/story-form.js",
            "web/src/bin/check.rs",
        ],
    ),
    (
        "try",
        &[
            "content/challenges/",
            "crates/analyses/script-adversary/",
            "crates/base/challenge-format/",
            "web/src/bin/challenge.rs",
        ],
    ),
    ("scenario", &["crates/analyses/database-answers/", "crates/analyses/scenario/"]),
    ("databases", &["content/databases/"]),
    (INTERFACE, &["web/js/"]),
    ("site", &["content/scenarios/", "crates/site/"]),
    ("chapter", &["content/chapter/"]),
    ("glossary", &["content/glossary.toml"]),
    ("incidents", &["content/incidents/", "crates/content/content/src/story/incident.rs"]),
];

/// The paths that are not searched. The reference and the tours stay English.
const EXCLUDED: [&str; 5] = [
    "content/reference",
    "content/table-errata.toml",
    "content/tours",
    "content/translations",
    "crates/base/i18n",
];

/// The file that declares the parameters of the model checker's systems.
const MODEL_KEYS: &str = "crates/engine/checked-models/src/keys.rs";

/// Returns the messages of every domain. The texts of parameters come from this program, because
/// macros compose them at compile time.
pub fn extract(root: &Path) -> Result<Domains> {
    let mut uses = Vec::new();
    for entry in ENTRIES {
        let path = format!("crates/diagrams/{}/src/lib.rs", entry.id);
        let keys = entry.specs.iter().flat_map(parameter_keys);
        uses.extend(keys.map(|key| (key.to_owned(), path.clone())));
    }
    for spec in checked_models::MODELS.iter().flat_map(|model| model.specs) {
        uses.push((spec.help.to_owned(), MODEL_KEYS.to_owned()));
    }
    for folder in ["crates", "web/src", "web/js", "content"] {
        search(root, folder, &mut uses)?;
    }
    let (mut keys, mut files) = (Vec::new(), BTreeMap::<_, BTreeSet<_>>::new());
    for (key, path) in uses.iter().filter(|(key, _)| !key.is_empty()) {
        keys.extend((!files.contains_key(key)).then_some(key));
        files.entry(key).or_default().insert(path.clone());
    }
    // A domain without messages keeps its file, which may hold obsolete translations.
    let names = PREFIXES.iter().map(|it| it.0).chain(ENTRIES.iter().map(|entry| entry.id));
    let mut domains: Domains = names.map(|name| (name, Vec::new())).collect();
    for key in keys {
        let references: Vec<String> = files[key].iter().cloned().collect();
        let messages = domains.entry(common_domain(&references)).or_default();
        messages.push(Message { key: key.clone(), references });
    }
    Ok(domains)
}

fn parameter_keys(spec: &Spec) -> Vec<&'static str> {
    let mut keys = vec![spec.group, spec.label, spec.help, spec.unit_key];
    if let Kind::Choice(options) = spec.kind {
        keys.extend(options.iter().flat_map(|it| [it.label, it.help]));
    }
    keys
}

/// Adds the key and the path of each message in a file, or in the files of a folder.
fn search(root: &Path, path: &str, uses: &mut Vec<(String, String)>) -> Result<()> {
    let file = root.join(path);
    if EXCLUDED.contains(&path) || path.ends_with("/tests") || path.ends_with("tests.rs") {
        return Ok(());
    }
    if file.is_dir() {
        let mut names = children(&file)?.into_iter().map(|child| file_name(&child));
        return names.try_for_each(|name| search(root, &format!("{path}/{name}"), uses));
    }
    let read = || {
        let text = fs::read_to_string(&file).with_context(|| path.to_owned());
        text.map(|text| text.replace("\r\n", "\n"))
    };
    let keys: Vec<String> = match path.rsplit('.').next() {
        Some("rs") => extract::rust(&read()?),
        Some("js") if path.starts_with("web/") => extract::script(&read()?),
        Some("html") if path.contains("/templates/") => extract::template(&read()?),
        Some("toml") if path.starts_with("content/") => content::texts(&read()?),
        Some("md") if path.starts_with("content/chapter/") => chapter::texts(&read()?),
        // Only the title of an example scenario is translated.
        Some("txt") if path.starts_with("content/scenarios/") => {
            read()?.lines().take(1).map(|it| it.trim_start_matches("# ").to_owned()).collect()
        }
        _ => Vec::new(),
    };
    uses.extend(keys.into_iter().map(|key| (key, path.to_owned())));
    Ok(())
}

fn domain_of(path: &str) -> &'static str {
    let own = path.strip_prefix("crates/diagrams/").or(path.strip_prefix("content/lessons/"));
    let id = own.and_then(|rest| rest.split(['/', '.']).next()).unwrap_or("");
    let diagram = ENTRIES.iter().map(|entry| entry.id).find(|known| *known == id);
    let listed = PREFIXES.iter().find(|it| it.1.iter().any(|prefix| path.starts_with(prefix)));
    diagram.or(listed.map(|it| it.0)).unwrap_or(FIGURES)
}

/// Returns the domain that every user of a message loads. Each page loads `interface`, and
/// `figures` has the texts that several diagrams share.
fn common_domain(references: &[String]) -> &'static str {
    let domains: BTreeSet<_> = references.iter().map(|path| domain_of(path)).collect();
    let (generated, loaded): (Vec<&str>, Vec<&str>) = domains
        .into_iter()
        .filter(|it| *it != TOOLS)
        .partition(|it| GENERATOR_DOMAINS.contains(it));
    match loaded[..] {
        [] => generated.first().copied().unwrap_or(TOOLS),
        [only] => only,
        _ if loaded.contains(&INTERFACE) => INTERFACE,
        _ => FIGURES,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_diagrams_crate_is_in_its_own_domain_and_the_kits_are_shared() {
        let cases = [
            ("crates/diagrams/evidence/src/lib.rs", "evidence"),
            ("crates/diagrams/evidence-cost/src/diagram.rs", "evidence-cost"),
            ("content/lessons/flp-triangle.toml", "flp-triangle"),
            ("crates/drawing/diagram-kit/src/sketch.rs", FIGURES),
            ("crates/drawing/store-kit/src/cluster.rs", FIGURES),
        ];
        for (path, domain) in cases {
            assert!(root().join(path).is_file(), "{path} has moved");
            assert_eq!(domain_of(path), domain);
        }
    }

    /// A stale prefix would silently move its messages to `figures`.
    #[test]
    fn every_listed_path_matches_a_file() {
        let prefixes = PREFIXES.iter().flat_map(|it| it.1).chain(&EXCLUDED).chain([&MODEL_KEYS]);
        for prefix in prefixes {
            let (folder, start) = prefix.rsplit_once('/').expect("a folder");
            let files = children(&root().join(folder)).unwrap_or_default();
            let matches = files.iter().any(|file| file_name(file).starts_with(start));
            assert!(matches, "no file starts with {prefix}");
        }
    }

    #[test]
    fn each_former_wording_leads_to_a_present_message_with_the_same_placeholders() {
        let domains = extract(&root()).expect("the messages");
        let present: BTreeSet<_> = domains.values().flatten().map(|it| &it.key).collect();
        let shape = |key: &str| {
            let names = key.split('{').skip(1).filter_map(|rest| rest.split('}').next());
            (names.map(str::to_owned).collect::<BTreeSet<_>>(), key.contains('\0'))
        };
        let reworded_again = po_files::FORMER_WORDINGS.keys().filter(|it| !present.contains(it));
        assert_eq!(reworded_again.collect::<Vec<_>>(), [""; 0], "use the present texts as keys");
        for (key, former_keys) in po_files::FORMER_WORDINGS.iter() {
            for former in former_keys {
                assert_eq!(shape(former), shape(key), "{former:?} and {key:?}");
            }
        }
    }

    #[test]
    fn the_former_wordings_of_0_9_0_still_lead_to_their_messages() {
        let recorded =
            include_str!("../../../../tests/compatibility/files-0.9.0/former-wordings.json");
        let recorded: BTreeMap<String, Vec<String>> = serde_json::from_str(recorded).expect("JSON");
        let domains = extract(&root()).expect("the messages");
        for key in domains.values().flatten().map(|it| &it.key) {
            let now: Vec<_> = po_files::former_keys(key).collect();
            let wordings = now.iter().copied().chain([key]);
            for former in wordings.filter_map(|it| recorded.get(it)).flatten() {
                assert!(former == key || now.contains(&former), "{key:?} has lost {former:?}");
            }
        }
    }

    fn root() -> std::path::PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
    }
}
