//! Checks of the translated pages, in the sites that the tests of `bivalent site` write.

use super::{assert_links_resolve, attribute, tags};
use content::incidents;
use content::languages::{LANGUAGES, Language};
use content::lessons;
use po_files::Translation;
use serde_json::Value;
use std::fs;
use std::path::Path;

const NOTICE: &str =
    "A language model wrote this translation, and no native speaker has reviewed it.";

/// Returns the folders of the pages that have translations.
fn pages() -> impl Iterator<Item = String> {
    let diagrams = catalogue::ENTRIES.iter().map(|entry| format!("{}/", entry.id));
    let incidents = incidents::all().iter().map(|incident| format!("incidents/{}/", incident.id));
    let others = ["", "databases/", "incidents/", "read/", "try/", "write/"].map(str::to_owned);
    others.into_iter().chain(diagrams).chain(incidents)
}

/// Returns a text as a page shows it. A reworded text is English until it is translated again.
fn shown(whole: &Translation, text: &str) -> String {
    whole.messages.get(text).map_or(text, String::as_str).replace('\u{200b}', "")
}

fn read(dir: &Path, file: &str) -> String {
    fs::read_to_string(dir.join(file)).expect(file)
}

/// Adds a fake module for `cap`, which has only the key of the diagram's title, and the list of
/// licences that the pages link to.
pub fn write_built_files(dir: &Path) {
    let modules = dir.join("assets/b1/modules");
    fs::create_dir_all(&modules).expect("a folder");
    fs::write(modules.join("cap.js"), "").expect("written");
    fs::write(modules.join("cap_bg.wasm"), catalogue::cap::ENTRY.title).expect("written");
    fs::write(dir.join("licences.txt"), "").expect("written");
}

/// Checks the pages and data files of each language.
pub fn assert_complete(dir: &Path) {
    for language in LANGUAGES {
        let whole = language.whole();
        for page in pages() {
            assert_is_translated(dir, &page, language, &whole);
        }
        let [english, translated] = ["", language.tag].map(|folder| {
            let html = read(&dir.join(folder), "read/index.html");
            tags(&html)
                .filter_map(|tag| attribute(tag, "id"))
                .map(str::to_owned)
                .collect::<Vec<_>>()
        });
        assert_eq!(translated, english, "the chapter's anchors");
        assert_incidents_are_translated(dir, language.tag, &whole);
        assert_data_is_translated(dir, language, &whole);
        assert_only_its_readers_store_it(dir, language.tag);
    }
}

fn assert_is_translated(dir: &Path, page: &str, language: &Language, whole: &Translation) {
    let tag = language.tag;
    let file = dir.join(tag).join(page).join("index.html");
    let (html, english) =
        (read(dir, &format!("{tag}/{page}index.html")), read(dir, &format!("{page}index.html")));
    assert!(html.contains(&format!("<html lang=\"{tag}\" data-language=\"{tag}\">")), "{page}");
    assert!(html.contains(&shown(whole, NOTICE)), "{page} has no notice");
    assert!(html.contains("/docs/translating/\""), "{page} does not say how to correct it");
    assert!(!html.contains('\u{200b}'), "{page} has a mark for wrapping pictures");
    assert!(!html.contains("。\n<a ") && !html.contains("。</b> "), "{page} has a needless space");
    assert!(
        html.contains(&format!("../{page}\" hreflang=\"en\" lang=\"en\">")),
        "{page}: no switch"
    );
    assert!(english.contains(&format!("/{tag}/{page}\" hreflang=\"{tag}\"")), "{page}: no switch");
    assert!(!english.contains("translated.css") && !english.contains("data-messages"), "{page}");

    let preload = tags(&html).find(|tag| tag.ends_with(" data-messages")).expect("a preload");
    assert!(file.with_file_name(attribute(preload, "href").expect("an address")).is_file());
    let leaves_the_language = "../".repeat(page.matches('/').count() + 1);
    for link in tags(&html).filter(|tag| tag.starts_with("a ")) {
        let address = attribute(link, "href").unwrap_or_default();
        let is_marked = attribute(link, "hreflang").is_some();
        assert_eq!(is_marked, address.starts_with(&leaves_the_language), "{page}: <{link}>");
    }
    assert_links_resolve(&file);
}

fn assert_incidents_are_translated(dir: &Path, tag: &str, whole: &Translation) {
    for incident in incidents::all() {
        let (id, account) = (incident.id, &incident.account);
        let html = read(dir, &format!("{tag}/incidents/{id}/index.html"));
        let texts = [&account.summary, &account.explanation, &incident.fix.steps[0].caption];
        for text in texts.into_iter().chain(&account.reported) {
            assert!(html.contains(&svg::escape(&shown(whole, text))), "{id}: {text}");
        }
        let figures = tags(&html).filter(|it| it.starts_with("bivalent-figure "));
        let languages: Vec<_> = figures.map(|figure| attribute(figure, "language")).collect();
        assert_eq!(languages, [Some(tag); 2], "{id}");
        for source in &account.sources {
            assert!(html.contains(&svg::escape(&source.title)), "{id}: {}", source.title);
        }
    }
    let image = |folder| read(&dir.join(folder), "incidents/cloudflare-2020/stills/fix-1.svg");
    assert!(image(tag).contains(&shown(whole, "Node 1")) && image("").contains("Node 1"));
}

fn assert_data_is_translated(dir: &Path, language: &Language, whole: &Translation) {
    let assets = dir.join("assets/b1");
    let json = |file: &str| -> Value { serde_json::from_str(&read(&assets, file)).expect(file) };
    let translated = |file: &str| json(&format!("{}/{file}", language.tag));
    assert!(json("languages.json").as_array().expect("tags").contains(&language.tag.into()));

    let title = catalogue::cap::ENTRY.title;
    assert_eq!(translated("cap.json")["messages"][title], whole.messages[title]);
    assert_eq!(translated("hol.json"), translated("interface.json"), "hol has no module here");
    assert_eq!(translated("interface.json")["messages"][title], Value::Null);

    let (texts, english) = (translated("cap/texts.json"), json("cap/texts.json"));
    assert_eq!(texts["prompt"], shown(whole, &lessons::of("cap").prompt));
    assert_eq!(texts["precomputed"], english["precomputed"]);
    let poster = |folder: &str| read(&dir.join(folder), "cap/poster.svg");
    assert_ne!(poster(language.tag), poster(""));
    assert!(poster("zh-Hans").contains("Noto Sans CJK SC") && !poster("").contains("CJK"));
    assert!(!poster("zh-Hans").contains('\u{200b}'));

    let index: Vec<[String; 4]> = serde_json::from_value(translated("search.json")).expect("items");
    let [found, .., keywords] = index.iter().find(|item| item[2] == "cap/").expect("an entry");
    assert_eq!(*found, shown(whole, title));
    assert!(keywords.contains(title), "the English title finds it too: {keywords}");
    for [.., address, _] in &index {
        let page = address.split(['?', '#']).next().unwrap_or_default();
        assert!(dir.join(language.tag).join(page).join("index.html").is_file(), "{address}");
    }
}

fn assert_only_its_readers_store_it(dir: &Path, tag: &str) {
    let worker = read(dir, "sw.js");
    let (for_everyone, rest) = worker.split_once(",ON_DEMAND=").expect("the lists");
    assert!(!for_everyone.contains(tag), "{for_everyone}");
    let (_, translations) = rest.split_once(",TRANSLATIONS=").expect("the translations");
    for file in [format!("{tag}/cap/"), format!("assets/b1/{tag}/cap.json")] {
        assert!(translations.contains(&format!("\"{file}\"")), "{file} is not stored");
    }
}

/// Checks that the site at `base` tells search engines about each version of a page.
pub fn assert_announced(dir: &Path, base: &str) {
    let sitemap = read(dir, "sitemap.xml");
    for Language { tag, .. } in LANGUAGES {
        for page in pages() {
            let versions = [("en", page.clone()), (tag, format!("{tag}/{page}"))];
            for (_, path) in &versions {
                let html = read(dir, &format!("{path}index.html"));
                assert!(html.contains(&format!("\"canonical\" href=\"{base}/{path}\"")), "{path}");
                assert!(sitemap.contains(&format!("<loc>{base}/{path}</loc>")), "{path}");
                for (tag, other) in &versions {
                    let link = format!("\"alternate\" hreflang=\"{tag}\" href=\"{base}/{other}\"");
                    assert!(html.contains(&link), "{path} does not name {other}");
                }
            }
        }
        let diagram = read(dir, &format!("{tag}/cap/index.html"));
        assert!(diagram.replace(' ', "").contains(&format!("\"inLanguage\":\"{tag}\"")));
    }
    for untranslated in ["404.html", "tours/index.html"] {
        assert!(!read(dir, untranslated).contains("hreflang"), "{untranslated}");
    }
}
