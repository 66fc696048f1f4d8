//! A page and a picture for every diagram.

use crate::files::write;
use crate::frame::COMPARE;
use crate::{card, machines, offline, reference, search, tours, weigh};
use anyhow::{Context, Result, bail};
use chapter::{atlas, glossary};
use diagrams::ENTRIES;
use figure::Entry;
use figure::still::{SLICE, picture, telling};
use figure::wire::{Catalogue, Listed, Texts};
use figure::{Figure, Frame, Preset, TextAlternative};
use params::Link;
use scene::{Lettering, Scene, tokens};
use std::fs;
use std::path::Path;
use svg::Coloring;

/// How large a poster is, in CSS pixels: what the gallery's plates ask for.
pub const POSTER: (f32, f32) = (640.0, 360.0);

/// The folder of a diagram's stills.
pub const STILLS: &str = "stills";

/// The folder that holds an unchanging copy of each release.
pub const RELEASES: &str = "v";

/// Updates only the catalogue and the service worker's lists.
///
/// # Errors
/// A file cannot be read or written.
pub fn update_lists(dir: &Path) -> Result<()> {
    write(&dir.join("catalogue.json"), catalogue(dir)?)?;
    offline::list(dir)
}

/// Writes the site's pages.
///
/// # Errors
/// A file cannot be read or written.
pub fn build(dir: &Path, base: Option<&str>, only: Option<&str>) -> Result<()> {
    let is_finished = |entry: &Entry| only.is_none_or(|id| id == entry.id);
    let path = dir.join("index.html");
    let template = fs::read_to_string(&path).with_context(|| path.display().to_string())?;
    write(&dir.join("tokens.css"), tokens::css())?;
    write(&dir.join("catalogue.json"), catalogue(dir)?)?;
    write(&dir.join("glossary.json"), serde_json::to_string(glossary::TERMS)?)?;
    write(&dir.join("search.json"), serde_json::to_string(&search::index())?)?;
    let version = offline::version(dir)?;
    let draft = is_draft(dir);
    let gallery = gallery(&template, &version, base, draft);
    let gallery = gallery.with_context(|| path.display().to_string())?;
    on_all_cores(ENTRIES, |entry| {
        diagram(entry, dir, &template, (&version, base), is_finished(entry))
    })?;
    stills(dir, is_finished)?;
    write(&path, gallery)?;
    if let Some(first) = ENTRIES.first() {
        write(&dir.join("card.png"), card::of_site(opened(first, "").as_mut())?)?;
    }
    let pages = [
        (reference::FOLDER, reference::page(&version, base)),
        (tours::FOLDER, tours::page(&version, base)),
        (COMPARE.folder, COMPARE.html(&version, base)),
    ];
    for (folder, page) in pages {
        let folder = dir.join(folder);
        fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
        write(&folder.join("index.html"), page)?;
    }
    if let Some(base) = base {
        write(&dir.join("sitemap.xml"), machines::sitemap(base))?;
        write(&dir.join("404.html"), missing(base))?;
    }
    // Last, when all other files are there.
    offline::list(dir)
}

/// Returns true if the site is a draft, in which every diagram runs in the module `lab`.
fn is_draft(dir: &Path) -> bool {
    weigh::modules(dir).is_ok_and(|modules| modules == [DRAFT_MODULE])
}

const DRAFT_MODULE: &str = "lab";

/// Writes a diagram's page and what belongs to it. Unless it is to be `finished`, the slow parts are
/// left out: its social card, and the auxiliary runs behind its charts.
fn diagram(
    entry: &Entry,
    dir: &Path,
    template: &str,
    (version, base): (&str, Option<&str>),
    finished: bool,
) -> Result<()> {
    let folder = &dir.join(entry.id);
    let mut figure = if finished { opened(entry, "") } else { opened_roughly(entry) };
    let alternative = figure.text_alternative();
    let head = machines::head(entry, &alternative, version, base);
    fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
    write(&folder.join("index.html"), page(template, entry, &alternative, &head, is_draft(dir))?)?;
    write(&folder.join("poster.svg"), poster(figure.as_mut(), None))?;
    write(&folder.join("cover.svg"), cover(entry))?;
    if finished {
        write(&folder.join("card.png"), card::card(figure.as_mut())?)?;
    }
    write(&folder.join("texts.json"), serde_json::to_string(&Texts::of(entry))?)?;
    write(&folder.join("oembed.json"), machines::oembed(entry, base))
}

/// Writes a still of the run of every example and every stop, for the diagrams that are `wanted`.
fn stills(dir: &Path, wanted: impl Fn(&Entry) -> bool + Sync) -> Result<()> {
    let examples = examples()
        .map(|(entry, it)| (still(entry, it), format!("{}?{}", entry.id, it.query), None));
    let stops = chapter::reference::tours::stops()
        .map(|it| (tours::still(it), it.run.link.to_owned(), it.run.view));
    on_all_cores(&examples.chain(stops).collect::<Vec<_>>(), |(file, link, view)| {
        let (file, entry) = (dir.join(file), lab::open::entry(&Link::parse(link).0.diagram)?);
        if !wanted(entry) {
            return Ok(());
        }
        fs::create_dir_all(file.with_file_name(""))?;
        write(&file, poster(opened(entry, link).as_mut(), *view))
    })
}

/// Does something for each; the first failure in their order is the answer.
fn on_all_cores<T: Sync>(all: &[T], work: impl Fn(&T) -> Result<()> + Sync) -> Result<()> {
    let mut results: Vec<Result<()>> = all.iter().map(|_| Ok(())).collect();
    rayon_core::scope(|scope| {
        for (one, result) in all.iter().zip(&mut results) {
            scope.spawn(|_| *result = work(one));
        }
    });
    results.into_iter().collect()
}

/// Every example, with its diagram.
pub fn examples() -> impl Iterator<Item = (&'static Entry, &'static Preset)> {
    ENTRIES.iter().flat_map(|entry| entry.presets.iter().map(|preset| (*entry, preset)))
}

/// What there is, and what each module in `dir` weighs: a page with figures of many diagrams loads the
/// module with all where that is less.
fn catalogue(dir: &Path) -> Result<String> {
    // A draft has no modules to choose between, and its one module is slow to compress.
    let modules = if is_draft(dir) { Vec::new() } else { weigh::modules(dir)? }.into_iter();
    let weights = modules.map(|name| Ok((name.clone(), weigh::weight(dir, &name)?)));
    let weights = weights.collect::<Result<_>>()?;
    let figures = ENTRIES.iter().map(|entry| Listed::of(entry)).collect();
    let stills = examples().map(|(entry, preset)| {
        let run = entry.open(&Link::parse(preset.query).0).link(false);
        (run.to_string(), still(entry, preset))
    });
    let (stills, version) = (stills.collect(), env!("CARGO_PKG_VERSION"));
    let pinned = Some(format!("{RELEASES}/{version}/")).filter(|folder| dir.join(folder).is_dir());
    Ok(serde_json::to_string(&Catalogue { figures, weights, stills, version, pinned })?)
}

/// Where the still of an example stands in the site.
fn still(entry: &Entry, preset: &Preset) -> String {
    format!("{}/{STILLS}/{}.svg", entry.id, preset.id)
}

/// The run of a link's query, at a telling moment.
fn opened(entry: &Entry, query: &str) -> Box<dyn Figure> {
    let mut figure = entry.open(&Link::parse(query).0);
    figure::still::complete(figure.as_mut());
    figure.seek(telling(figure.as_ref()));
    figure
}

/// The default run without its auxiliary runs.
fn opened_roughly(entry: &Entry) -> Box<dyn Figure> {
    let mut figure = entry.open(&Link::default());
    while figure.work(SLICE) {}
    figure.seek(telling(figure.as_ref()));
    figure
}

fn poster(figure: &mut dyn Figure, view: Option<&str>) -> String {
    let (width, height) = POSTER;
    // A plate is too small for all views side by side.
    let view = figure.entry().views.iter().position(|it| Some(it.id) == view).or(Some(0));
    picture(figure, Frame { width, height, view, zoom: 1.0 }, Coloring::Auto)
}

/// As large as a poster, and true of every run.
fn cover(Entry { title, purpose, .. }: &Entry) -> String {
    let (width, height) = POSTER;
    let mut scene = Scene::default();
    scene.clear(width, height);
    scene.text(scene.bounds().center(), *title, Lettering::new(34.0).bold().middle());
    let theme = Coloring::Auto;
    svg::to_svg(&scene, &svg::Options { theme, title, description: purpose, standalone: true })
}

/// A diagram's page: the template with its own words, one folder further down.
fn page(
    template: &str,
    entry: &Entry,
    alternative: &TextAlternative,
    for_machines: &str,
    draft: bool,
) -> Result<String> {
    let Entry { id, number, title, purpose, prompt, .. } = entry;
    let (title, purpose, prompt) = (escaped(title), escaped(purpose), escaped(prompt));
    let head = format!(
        "<div class=\"head\">\n<span class=\"num serif\">{number}</span>\n\
         <h1 class=\"serif\">{title}</h1>\n<p class=\"purpose serif\">{purpose}</p>\n</div>"
    );
    let picture = format!(
        "<img src=\"./poster.svg\" alt=\"{title}: a still of its run.\" width=\"{}\" height=\"{}\">\n\
         <p class=\"serif\">{prompt}</p>\n{}",
        POSTER.0,
        POSTER.1,
        table(alternative)
    );
    // What the template says about itself is of no use to a reader, and weighs.
    let (before, rest) = template.split_once("<!-- ").unwrap_or((template, ""));
    let page = [before, rest.split_once(" -->\n").map_or(rest, |(_, after)| after)].concat();
    let mut page = with_live(&page, entry, draft)?;
    for here in ["href=\"./", "src=\"./", "data-base=\"./"] {
        page = page.replace(here, &here.replace("./", "../"));
    }
    for (from, to, text) in [
        ("<title>", "</title>", format!("{title} · Bivalent")),
        ("<meta name=\"description\" content=\"", "\"", purpose.clone()),
        ("<body data-page=\"", "\"", (*id).to_owned()),
        ("<!--head-->\n", "\n<!--/head-->", head),
        ("<!--machines-->", "<!--/machines-->", for_machines.to_owned()),
        ("<!--picture-->", "<!--/picture-->", picture),
        ("<!--way-->", "<!--/way-->", way(id).replace("./", "../")),
    ] {
        page = put(&page, from, to, &text)?;
    }
    // The marks are of use in the template alone.
    let marks = ["machines", "module", "picture", "way"].into_iter();
    let marks = marks.flat_map(|name| [format!("<!--{name}-->"), format!("<!--/{name}-->")]);
    Ok(marks.fold(page, |page, mark| page.replace(&mark, "")))
}

/// The page with the figure that runs in it, whose module is fetched before a script asks.
fn with_live(page: &str, Entry { id, presets, .. }: &Entry, draft: bool) -> Result<String> {
    let module = if draft { DRAFT_MODULE } else { id };
    let links = format!(
        "<link rel=\"preload\" href=\"./{module}_bg.wasm\" as=\"fetch\" type=\"application/wasm\" crossorigin>\n\
         <link rel=\"modulepreload\" href=\"./{id}.js\">"
    );
    let first = presets.first().map_or("", |preset| preset.query);
    let told =
        presets.first().and_then(|preset| preset.steps.first()).map_or("", |step| step.words);
    let page = put(page, "data-live=\"", "\"", id)?;
    let page = put(&page, "data-first=\"", "\"", &escaped(first))?;
    let page = put(&page, "data-told=\"", "\"", &escaped(told))?;
    put(&page, "<!--module-->", "<!--/module-->", &links)
}

/// The gallery: the template itself, with what machines read, and a plate for every diagram.
fn gallery(template: &str, version: &str, base: Option<&str>, draft: bool) -> Result<String> {
    let description = template
        .split_once("<meta name=\"description\" content=\"")
        .and_then(|(_, rest)| Some(rest.split_once('"')?.0))
        .context("there is no description in it; it is not the page that others are made from")?;
    let head = machines::gallery(description, version, base);
    let page = put(template, "<!--machines-->", "<!--/machines-->", &head)?;
    let first @ Entry { id, number, title, .. } = ENTRIES[0];
    let heading = format!("<a href=\"./{id}/\">{number} {}</a>", escaped(title));
    let page = put(&with_live(&page, first, draft)?, "<!--live-->", "<!--/live-->", &heading)?;
    let page = put(&page, "<!--picture-->", "<!--/picture-->", "")?;
    let page = put(&page, "<!--tours-->", "<!--/tours-->", &tours::links())?;
    put(&page, "<!--way-->", "<!--/way-->", &plates())
}

/// All plates, grouped.
fn plates() -> String {
    let group = |group: &atlas::Group| {
        let plates: String = group.plates.iter().filter_map(card).collect();
        format!(
            "<section class=\"group\">\n<h2>{}</h2>\n<div>\n{plates}</div>\n</section>\n",
            group.title
        )
    };
    let groups: String = atlas::GROUPS.iter().map(group).collect();
    format!(
        "<div class=\"gallery\">\n{groups}</div>\n\
         <p class=\"way\"><span>What the figures show stands in words as well: {}</span></p>",
        reference::link()
    )
}

/// A plate of the gallery: a link with its picture and the question that it answers.
fn card(atlas::Plate { id, number, question, .. }: &atlas::Plate) -> Option<String> {
    let entry = lab::open::entry(id).ok()?;
    Some(format!(
        "<a class=\"card\" href=\"./{id}/\"><img src=\"./{id}/poster.svg\" alt=\"\" width=\"{}\" height=\"{}\" loading=\"lazy\">\
         <h3><span>{number}</span> {}</h3><p>{}</p></a>\n",
        POSTER.0,
        POSTER.1,
        escaped(entry.title),
        escaped(question)
    ))
}

/// What the way to the next diagram begins with.
const NEXT: &str = "Next: ";

/// The ways from a diagram's page: to the one before, the next, and those related.
fn way(id: &str) -> String {
    let at = ENTRIES.iter().position(|entry| entry.id == id);
    let beside = |step: isize| at.and_then(|at| ENTRIES.get(at.checked_add_signed(step)?));
    let link = |entry: &Entry, words: &str| {
        let class = if words == NEXT { " class=\"next\"" } else { "" };
        format!(
            "<a{class} href=\"./{}/\">{words}{} {}</a>\n",
            entry.id,
            entry.number,
            escaped(entry.title)
        )
    };
    let before = beside(-1).map_or(String::new(), |entry| link(entry, "\u{2190} "));
    let next = beside(1).map_or(String::new(), |entry| link(entry, NEXT));
    let related = atlas::plate_of(id).map_or(&[][..], |plate| plate.related).iter();
    let related = related.filter_map(|id| ENTRIES.iter().find(|entry| entry.id == *id));
    let related: String = related.map(|entry| link(entry, "See also: ")).collect();
    format!(
        "<nav class=\"way\" aria-label=\"Other pages\">\n{before}{next}{related}{}</nav>",
        reference::link()
    )
}

/// A diagram where no script runs.
fn plate(Entry { id, number, title, purpose, .. }: &Entry) -> String {
    format!(
        "<h2 class=\"live serif\"><a href=\"./{id}/\">{number} {0}</a></h2>\n\
         <img src=\"./{id}/poster.svg\" alt=\"{0}: a still of its run.\" width=\"{1}\" height=\"{2}\">\n\
         <p class=\"serif\">{3}</p>\n",
        escaped(title),
        POSTER.0,
        POSTER.1,
        escaped(purpose)
    )
}

/// What a host shows for a page that the site has not: those it has. It may be shown in any folder,
/// so its addresses are absolute.
fn missing(base: &str) -> String {
    let there = format!("\"{base}/");
    let plates: String = ENTRIES.iter().map(|entry| plate(entry).replace("\"./", &there)).collect();
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"robots\" content=\"noindex\">\n<title>No such figure \u{b7} Bivalent</title>\n\
         <link rel=\"stylesheet\" href={there}tokens.css\">\n\
         <link rel=\"stylesheet\" href={there}style.css\">\n</head>\n<body>\n\
         <header class=\"top\">\n<a class=\"serif\" href={there}\">Bivalent</a>\n</header>\n<main>\n\
         <h1 class=\"serif\">There is no figure at this address</h1>\n<p>There is:</p>\n{plates}</main>\n\
         </body>\n</html>\n"
    )
}

/// The page with `text` between the first `from` and the `to` after it.
fn put(page: &str, from: &str, to: &str, text: &str) -> Result<String> {
    let start = page.find(from).map(|at| at + from.len());
    let end = start.and_then(|start| Some(start + page[start..].find(to)?));
    let (Some(start), Some(end)) = (start, end) else {
        bail!("there is no {} in it; it is not the page that others are made from", from.trim());
    };
    Ok([&page[..start], text, &page[end..]].concat())
}

/// What the picture shows, for those who have neither the figure nor the picture.
fn table(alternative: &TextAlternative) -> String {
    let cell = |(column, text): (usize, &String)| {
        let (tag, scope) = if column == 0 { ("th", " scope=\"row\"") } else { ("td", "") };
        format!("<{tag}{scope}>{}</{tag}>", escaped(text))
    };
    let row = |cells: &Vec<String>| {
        format!("<tr>{}</tr>\n", cells.iter().enumerate().map(cell).collect::<String>())
    };
    let head =
        alternative.head.iter().map(|text| format!("<th scope=\"col\">{}</th>", escaped(text)));
    format!(
        "<div class=\"alternative\">\n<table>\n<caption>{}</caption>\n<thead>\n<tr>{}</tr>\n</thead>\n\
         <tbody>\n{}</tbody>\n</table>\n</div>\n",
        escaped(&alternative.caption),
        head.collect::<String>(),
        alternative.rows.iter().map(row).collect::<String>(),
    )
}

/// As text or an attribute in HTML.
pub fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
