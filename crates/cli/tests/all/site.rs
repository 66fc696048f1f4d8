//! Tests of `bivalent site`.

mod translations;

use crate::call::{call, folder, root};
use content::lessons;
use figure::{Entry, Frame, image};
use params::Link;
use resvg::tiny_skia::Pixmap;
use sampling::all_seeds;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

/// Creates a folder that the command accepts as a built site.
fn site_folder(name: &str) -> PathBuf {
    let dir = folder(name);
    fs::create_dir_all(dir.join("assets/b1")).expect("a folder");
    fs::write(dir.join("build.json"), r#"{ "build": "b1" }"#).expect("written");
    dir
}

/// Returns the diagrams whose images are drawn. Drawing all of them takes about a minute.
fn illustrated() -> impl Iterator<Item = &'static Entry> {
    catalogue::ENTRIES.iter().copied().filter(|entry| all_seeds() || entry.id == "cap")
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_site_has_a_page_and_a_poster_for_every_diagram() {
    let dir = site_folder("site");
    fs::write(dir.join("sw.js"), "listen();\n").expect("written");
    translations::write_built_files(&dir);
    let mut args = vec!["site", dir.to_str().expect("text")];
    args.extend((!all_seeds()).then_some("--only=cap"));
    let built = call(&args, b"");
    assert_eq!(built.status, 0);
    assert!(!built.err.contains("content/incidents/"), "{}", built.err);
    let worker = fs::read_to_string(dir.join("sw.js")).expect("the service worker");
    for entry in catalogue::ENTRIES {
        let read = |name: &str| fs::read_to_string(dir.join(entry.id).join(name)).expect(name);
        let (page, poster) = (read("index.html"), read("poster.svg"));
        let head = page.split("<body").next().expect("a head");
        assert!(head.contains(&format!("<title>{} · Bivalent</title>", entry.title)), "{head}");
        let id = entry.id;
        let data = format!("data-page=\"{id}\" data-live=\"{id}\" data-told=\"");
        assert!(page.contains(&data), "{page}");
        assert!(page.contains("<nav class=\"way\""), "{page}");
        let texts: Value = serde_json::from_str(&read("texts.json")).expect("JSON");
        assert!(texts["errata"][0]["said"].is_string(), "{texts}");
        let preload = format!("href=\"../assets/b1/modules/{id}_bg.wasm\"");
        assert!(head.contains(&preload), "the module is not preloaded: {head}");
        for text in [entry.purpose, &lessons::of(entry.id).prompt, "/poster.svg", "<caption>"] {
            assert!(page.contains(text), "{text} is not in {page}");
        }
        // The policy forbids inline scripts and styles. Their files are one folder up.
        for inline in ["<style", "style=", "<script>", "javascript:", " onclick", "href=\"./"] {
            assert!(!page.contains(inline), "{inline} in {page}");
        }
        assert!(page.contains("<script type=\"module\" src=\"../assets/b1/page.js\">"), "{page}");
        assert!(poster.contains("@media (prefers-color-scheme:dark)"), "one file, both themes");
        assert!(poster.contains("<desc>"), "{poster}");
        assert!(worker.contains(&format!("\"{id}/poster.svg\"")), "not cached: {worker}");
    }
    let (in_advance, _) = worker.split_once(",ON_DEMAND=").expect("the lists");
    assert!(!in_advance.contains("\"docs/"), "the manual is stored in advance: {worker}");
    // The gallery has a social card, and shows each diagram once.
    let gallery = fs::read_to_string(dir.join("index.html")).expect("the gallery");
    assert_eq!(value_after(&gallery, "property=\"og:title\""), "Bivalent");
    for entry in catalogue::ENTRIES {
        assert!(dir.join(value_after(&gallery, "og:image\"")).is_file(), "{gallery}");
        let image_tag = format!("<img src=\"./{}/thumbnail.svg?build=b1\"", entry.id);
        let (_, cards) = gallery.split_once(" id=\"diagrams\"").expect("the list of diagrams");
        assert_eq!(cards.matches(&image_tag).count(), 1, "{gallery}");
    }
    let tokens = fs::read_to_string(dir.join("tokens.css")).expect("tokens.css");
    assert_eq!(tokens, scene::tokens::css());
    assert_every_example_and_default_run_has_an_image(&dir);
    assert_reference_is_valid(&dir);
    assert_links_resolve(&dir.join("read/index.html"));
    assert_front_page_is_a_short_way_to_every_page(&dir, &gallery);
    let tours = fs::read_to_string(dir.join("tours/index.html")).expect("the tours");
    assert!(tours.contains(" alt=\"The cluster at "), "no image of a step is described");
    assert_cards_have_a_title_and_a_picture(&dir);
    assert_metadata(&dir, None);
    translations::assert_complete(&dir);
    assert!(worker.contains("\"chapter/\""), "not cached: {worker}");
    for absolute in ["sitemap.xml", "404.html"] {
        assert!(!dir.join(absolute).exists(), "{absolute} needs the site's address");
    }
}

/// The front page keeps its anchors, and leads to each page. The chapter leads to the tours.
fn assert_front_page_is_a_short_way_to_every_page(dir: &Path, html: &str) {
    let values = |name: &'static str| tags(html).filter_map(move |tag| attribute(tag, name));
    assert!(["figure", "diagrams"].iter().all(|id| values("id").any(|it| it == *id)), "{html}");
    assert!(html.matches("<a ").count() <= 35, "{html}");
    for page in "read databases try write check compare incidents tours chapter docs".split(' ') {
        assert!(values("href").any(|it| it == format!("./{page}/")), "{page} in {html}");
    }
    let chapter = fs::read_to_string(dir.join("read/index.html")).expect("the chapter");
    assert!(chapter.contains("href=\"../tours/"));
}

/// Checks that the reference page has no inline code and no broken links.
fn assert_reference_is_valid(dir: &Path) {
    let page = fs::read_to_string(dir.join("chapter/index.html")).expect("the page");
    for inline in ["<style", "style=", "<script>", "javascript:", " onclick", "href=\"./"] {
        assert!(!page.contains(inline), "{inline} in {page}");
    }
    let values = |name: &str| {
        let parts = page.split(name).skip(1).map(|rest| rest.split('"').next().expect("a value"));
        parts.map(str::to_owned).collect::<Vec<_>>()
    };
    let ids = values(" id=\"");
    assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len(), "an id is used twice");
    for link in values(" href=\"") {
        if let Some(id) = link.strip_prefix('#') {
            assert!(ids.iter().any(|known| known == id), "{link} leads nowhere");
        } else if let Some((folder, _)) = link.split_once("/?") {
            assert!(dir.join("chapter").join(folder).join("index.html").is_file(), "{link}");
        }
    }
    for from in ["index.html", "cap/index.html"] {
        let from = fs::read_to_string(dir.join(from)).expect(from);
        assert!(from.contains("/chapter/\">"), "no link to the reference: {from}");
    }
}

/// Checks that the catalogue maps the link of each example, and of each default run, to an image of
/// that run.
fn assert_every_example_and_default_run_has_an_image(dir: &Path) {
    let catalogue = fs::read_to_string(dir.join("catalogue.json")).expect("the catalogue");
    let catalogue: Value = serde_json::from_str(&catalogue).expect("JSON");
    let open = |link: &str| lab::open::link(link).expect(link).0;
    for entry in catalogue::ENTRIES {
        let id = entry.id;
        let examples = lessons::of(id).examples.iter();
        let examples =
            examples.map(|it| (&*it.link, format!("stills/{}", it.id), it.at, it.opening().view));
        let start = lessons::of(id).first_example().opening();
        let default_run = [(id, "default".to_owned(), start.at, start.view)];
        for (link, name, at, view) in default_run.into_iter().chain(examples) {
            let path = format!("{id}/{name}.svg");
            let file = fs::read_to_string(dir.join(&path)).ok();
            assert_eq!(file.is_some(), illustrated().any(|it| it.id == id), "{path}");
            let mut figure = open(link);
            let run = if name == "default" { Link::parse(id).0 } else { figure.link(false) };
            let listed = Link { moment: Some(at.as_us()), view: view.clone(), ..run };
            assert_eq!(catalogue["stills"][listed.to_string()], path, "{listed}");
            if id == "cap" {
                image::run_to_end(&mut figure);
                figure.seek(at);
                let view = entry.view_index(view.as_deref()).expect("a known view");
                let frame = Frame { width: 816.0, height: 459.0, view, zoom: 1.0 };
                let drawn = image::render_svg(&mut figure, frame, svg::Coloring::Auto);
                assert!(file == Some(drawn), "{link} has the image of another run");
            }
        }
    }
    let count = |entry: &&Entry| lessons::of(entry.id).examples.len();
    let files = catalogue["stills"].as_object().expect("a map").values().filter_map(Value::as_str);
    let of_examples: BTreeSet<_> = files.filter(|path| path.contains("/stills/")).collect();
    assert_eq!(of_examples.len(), catalogue::ENTRIES.iter().map(count).sum::<usize>());
}

/// Returns the first attribute value that follows `marker` in `page`.
fn value_after<'a>(page: &'a str, marker: &str) -> &'a str {
    let (_, rest) = page.split_once(marker).expect(marker);
    rest.split('"').nth(1).expect("a value")
}

/// Checks each diagram's metadata. Its addresses start with `base`, or are relative.
fn assert_metadata(dir: &Path, base: Option<&str>) {
    let site = base.unwrap_or("..");
    for entry in catalogue::ENTRIES {
        let read = |name: &str| fs::read_to_string(dir.join(entry.id).join(name)).expect(name);
        let page = read("index.html");
        let page_url = format!("{site}/{}/", entry.id);
        let canonical = page.contains("canonical").then(|| value_after(&page, "rel=\"canonical\""));
        assert_eq!(canonical, base.map(|_| &*page_url));
        assert_eq!(value_after(&page, "property=\"og:title\""), entry.title);
        assert_eq!(value_after(&page, "property=\"og:image\""), page_url.clone() + "card.png");
        assert_eq!(value_after(&page, "json+oembed\""), page_url.clone() + "oembed-link.json");
        assert!(!page.contains("og:url"), "it would replace the address of a shared run");
        let alt = format!("The title “{}” next to a sketch of the diagram.", entry.title);
        assert_eq!(value_after(&page, "property=\"og:image:alt\""), alt);
        let advertised: Value = serde_json::from_str(&read("oembed-link.json")).expect("JSON");
        assert_eq!((&advertised["type"], &advertised["html"]), (&"link".into(), &Value::Null));
        assert!(page.contains(concat!("content=\"Bivalent ", env!("CARGO_PKG_VERSION"), "+")));

        let data = page.split("<script type=\"application/ld+json\">").nth(1).expect("data");
        let data = data.split("</script>").next().expect("its end");
        let data: Value = serde_json::from_str(data).expect("JSON");
        assert_eq!((&data["name"], &data["url"]), (&entry.title.into(), &page_url.clone().into()));

        let oembed: Value = serde_json::from_str(&read("oembed.json")).expect("JSON");
        assert_eq!((&oembed["version"], &oembed["title"]), (&"1.0".into(), &entry.title.into()));
        let frame = oembed["html"].as_str().unwrap_or_default();
        assert_eq!(frame.contains(&format!("<iframe src=\"{page_url}?embed\"")), base.is_some());
        assert_eq!(oembed["type"], if base.is_some() { "rich" } else { "link" });
        assert_eq!(frame.contains("width=\"700\" height=\"560\""), base.is_some());
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn a_base_url_makes_the_metadata_absolute() {
    let dir = site_folder("base-url");
    fs::write(dir.join("sw.js"), "listen();\n").expect("written");
    let path = dir.to_str().expect("text");
    let args = ["site", path, "--only", "cap", "--base", "https://example.org/atlas/"];
    let [first, second] = [(); 2].map(|()| {
        assert_eq!(call(&args, b"").status, 0);
        fs::read_to_string(dir.join("sw.js")).expect("the service worker")
    });
    assert_eq!(first, second, "a second run writes the same files");
    assert_metadata(&dir, Some("https://example.org/atlas"));
    translations::assert_announced(&dir, "https://example.org/atlas");
    // A host can serve 404.html in any folder, so its links must be absolute.
    let missing = fs::read_to_string(dir.join("404.html")).expect("a page");
    assert!(missing.contains("<a href=\"https://example.org/atlas/cap/\">"), "{missing}");
    assert!(!missing.contains("\"./"), "{missing}");
    let map = fs::read_to_string(dir.join("sitemap.xml")).expect("a sitemap");
    for page in ["", "read/", "chapter/", "docs/", "docs/links/"]
        .map(str::to_owned)
        .into_iter()
        .chain(catalogue::ENTRIES.iter().map(|entry| format!("{}/", entry.id)))
    {
        assert!(map.contains(&format!("<loc>https://example.org/atlas/{page}</loc>")), "{map}");
    }
}

fn assert_cards_have_a_title_and_a_picture(dir: &Path) {
    for entry in illustrated() {
        let card = Pixmap::load_png(dir.join(entry.id).join("card.png")).expect("a PNG");
        assert_eq!((card.width(), card.height()), (1200, 630));
        // Each half has its own background colour, which its top left pixel shows.
        let count_foreground = |columns: Range<u32>| {
            let background = card.pixel(columns.start, 0);
            let positions = columns.flat_map(|x| (0..630).map(move |y| (x, y)));
            positions.filter(|&(x, y)| card.pixel(x, y) != background).count()
        };
        assert!(count_foreground(0..512) > 1000, "{}: the title's letters", entry.id);
        assert!(count_foreground(512..1200) > 1000, "{}: the picture", entry.id);
        // One card represents every run, so it must not show the colour of a verdict. Only the
        // site's name, at the bottom left, has a colour.
        let positions = (0..1200).flat_map(|x| (0..630).map(move |y| (x, y)));
        let pixels =
            positions.filter(|&(x, y)| x >= 512 || y < 550).filter_map(|(x, y)| card.pixel(x, y));
        let colours = pixels.filter(|pixel| {
            pixel.red().abs_diff(pixel.green()).max(pixel.red().abs_diff(pixel.blue())) > 32
        });
        assert_eq!(colours.count(), 0, "{}: the colour of a verdict", entry.id);
    }
}

#[test]
fn a_folder_that_is_not_a_site_is_left_unchanged() {
    let dir = folder("not-a-site");
    fs::write(dir.join("index.html"), "<title>x</title>").expect("written");
    let refused = call(&["site", dir.to_str().expect("text")], b"");
    assert_eq!(refused.status, 3);
    assert!(refused.err.contains("is not a built site"), "{}", refused.err);
    assert_eq!(fs::read_to_string(dir.join("index.html")).expect("kept"), "<title>x</title>");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_page_has_the_policy_and_the_manual_has_no_broken_links() {
    let dir = site_folder("policy");
    fs::write(dir.join("licences.txt"), "").expect("written");
    let path = dir.to_str().expect("text");
    let built = call(&["site", path, "--only", "cap", "--base", "https://example.org"], b"");
    assert_eq!(built.status, 0, "{}", built.err);
    let pages = html_files(&dir);
    for expected in ["404.html", "compare/index.html", "docs/links/index.html"] {
        assert!(pages.contains(&dir.join(expected)), "{expected} is missing");
    }
    for page in &pages {
        assert_applies_the_policy(page);
        if page.starts_with(dir.join("docs")) {
            assert_links_resolve(page);
        }
    }
}

fn html_files(dir: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(dir).expect("a folder").map(|entry| entry.expect("an entry").path());
    let files = paths.flat_map(|path| if path.is_dir() { html_files(&path) } else { vec![path] });
    files.filter(|file| file.extension().is_some_and(|extension| extension == "html")).collect()
}

/// Returns the opening tags of a page, without their angle brackets.
fn tags(html: &str) -> impl Iterator<Item = &str> {
    html.split('<').filter_map(|rest| Some(rest.split_once('>')?.0))
}

fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    tag.split_once(&format!(" {name}=\""))?.1.split('"').next()
}

/// Checks that the page's first script applies the policy, and that the page has no inline code.
fn assert_applies_the_policy(page: &Path) {
    let policy = root().join("crates/site/content-security-policy.txt");
    let policy = fs::read_to_string(policy).expect("the policy");
    let (html, name) = (fs::read_to_string(page).expect("a page"), page.display());
    let first = tags(&html).find(|tag| tag.starts_with("script")).unwrap_or_default();
    assert!(
        attribute(first, "src").is_some_and(|src| src.ends_with("/boot.js?build=b1")),
        "{name}"
    );
    assert_eq!(attribute(first, "data-policy"), Some(policy.trim_end()), "{name}");
    for tag in tags(&html) {
        let is_script = tag.starts_with("script") && !tag.contains("application/ld+json");
        assert!(!is_script || attribute(tag, "src").is_some(), "{name}: <{tag}>");
        assert!(!tag.starts_with("style") && attribute(tag, "style").is_none(), "{name}: <{tag}>");
    }
}

/// Checks that each relative link and image of the page names an existing file and fragment.
fn assert_links_resolve(page: &Path) {
    let (html, name) = (fs::read_to_string(page).expect("a page"), page.display());
    let links = tags(&html).filter_map(|tag| match tag.split_whitespace().next() {
        Some("a") => attribute(tag, "href"),
        Some("img") => attribute(tag, "src"),
        _ => None,
    });
    for link in links.filter(|link| !link.contains(':')) {
        let (path, fragment) = link.split_once('#').unwrap_or((link, ""));
        let target =
            page.with_file_name("").join(path.split_once('?').map_or(path, |(file, _)| file));
        let target = if target.is_dir() { target.join("index.html") } else { target };
        assert!(target.is_file(), "{name}: {link} is broken");
        if !fragment.is_empty() {
            let html = fs::read_to_string(&target).expect("a page");
            assert!(html.contains(&format!(" id=\"{fragment}\"")), "{name}: {link} is broken");
        }
    }
}
