//! The index that the gallery's search reads.
//!
//! Note that the address `chapter/` is the reference page. The chapter itself is at `read/`.

use crate::catalogue;
use crate::markdown::Section;
use crate::pages::reference::{PAGE, SECTIONS, row_id, slug};
use crate::pages::{attempt, check, compare, incidents, manual, products, read, write};
use crate::versions;
use ::catalogue::ENTRIES;
use content::lessons;
use content::reference::{self, Insight, Source};
use content::tours::{self, TourStep};
use i18n::{tr, translate, translate_content};
use scene::metrics::without_line_breaks;

/// The asset that holds the entries of [`chapter_text`].
pub const CHAPTER_FILE: &str = "search-chapter.json";

/// A search entry: its title, its kind, its address within the site, and extra keywords.
pub type Item = [String; 4];

fn item(title: &str, kind: &str, address: String, keywords: &str) -> Item {
    [translate_content(title).to_owned(), kind.to_owned(), address, distinct_words(keywords)]
}

/// Returns the entry for an anchor of the reference page.
fn reference_item(title: &str, kind: &str, anchor: &str, keywords: &str) -> Item {
    item(title, kind, format!("{}#{anchor}", PAGE.path), keywords)
}

/// Removes what the search ignores: repeated words, capitals, and punctuation around words.
fn distinct_words(text: &str) -> String {
    let (text, mut words) = (text.to_ascii_lowercase(), Vec::new());
    for word in text.split_whitespace() {
        let word = word.trim_matches(|it: char| it.is_ascii_punctuation());
        if !word.is_empty() && !words.contains(&word) {
            words.push(word);
        }
    }
    words.join(" ")
}

/// Returns all search entries, with the most important first.
pub fn index() -> Vec<Item> {
    let diagrams = ENTRIES.iter().map(|entry| {
        let keywords =
            [entry.id, &lessons::of(entry.id).question, translate(entry.purpose)].join(" ");
        item(entry.title, tr!("search result" => "Diagram"), format!("{}/", entry.id), &keywords)
    });
    let terms = reference::terms().iter().map(|term| {
        let anchor = format!("term-{}", slug(&term.name));
        reference_item(&term.name, tr!("search result" => "Term"), &anchor, &term.forms.join(" "))
    });
    let step_item = |kind, page, tour_step: &TourStep| {
        item(&tour_step.title, kind, format!("{page}/#{}", tour_step.id), &tour_step.step.caption)
    };
    let steps = tours::all().iter().flat_map(|tour| &tour.steps);
    let steps = steps.map(|step| step_item(tr!("search result" => "Tour step"), "tours", step));
    let quiz =
        tours::quiz().iter().map(|step| step_item(tr!("search result" => "Quiz"), "chapter", step));
    product_items()
        .chain(diagrams)
        .chain(terms)
        .chain(chapter_headings())
        .chain(incident_items())
        .chain(steps)
        .chain(quiz)
        .chain(scenarios())
        .chain(examples())
        .chain(reference_items())
        .chain(manual_pages())
        .collect()
}

/// Returns the entries for a translated front page, given the [`index`] of the English site. Their
/// addresses start at that front page, and an English title also finds its entry.
pub fn translated_index(english: Vec<Item>) -> Vec<Item> {
    let combine = |([title, kind, _, keywords], [english_title, _, address, _]): (Item, Item)| {
        let parent = if versions::is_translated(&address) { "" } else { "../" };
        let keywords =
            if title == english_title { keywords } else { format!("{keywords} {english_title}") };
        [title, kind, format!("{parent}{address}"), keywords].map(|text| without_line_breaks(&text))
    };
    index().into_iter().zip(english).map(combine).collect()
}

fn product_items() -> impl Iterator<Item = Item> {
    content::databases::catalogue().products.iter().map(|product| {
        let settings = product.settings.iter().map(|setting| &setting.name);
        let keywords: Vec<_> = product.aliases.iter().chain(settings).map(String::as_str).collect();
        item(&product.name, tr!("Your database"), products::address(product), &keywords.join(" "))
    })
}

fn manual_pages() -> impl Iterator<Item = Item> {
    ENTRIES.iter().map(|entry| {
        let title = tr!("{title} (parameters, views and verdicts)", title = translate(entry.title));
        item(&title, tr!("search result" => "Manual"), manual::diagram_path(entry.id), entry.id)
    })
}

fn scenarios() -> impl Iterator<Item = Item> {
    content::scenarios::all().map(|example| {
        let (kind, address) = (tr!("search result" => "Manual"), manual::scenario_path(example));
        item(example.title, kind, address, &format!("scenario {}", example.id))
    })
}

fn incident_items() -> impl Iterator<Item = Item> {
    content::incidents::all().iter().map(|incident| {
        let account = &incident.account;
        let keywords = format!("{} {} {}", account.kind.label(), account.date, account.fix);
        let kind = tr!("search result" => "Incident");
        item(&account.title, kind, incidents::path(incident), &keywords)
    })
}

fn chapter_headings() -> impl Iterator<Item = Item> {
    let kind = tr!("Chapter");
    let page = item(read::PAGE.title, kind, read::PAGE.path.to_owned(), "");
    let heading =
        move |it: Section| item(&it.title, kind, format!("{}#{}", read::PAGE.path, it.id), "");
    [page].into_iter().chain(read::outline().flatten().map(heading))
}

/// Returns the chapter's text, with one entry for each heading and each fold. A page loads it only if
/// few titles of the [`index`] match. Repeated words stay, because they show a passage's subject.
pub fn chapter_text() -> Vec<Item> {
    let entry = |title, kind, id, text| [title, kind, format!("{}#{id}", read::PAGE.path), text];
    let passages = read::all_passages().into_iter().map(|it| {
        let text = format!("{} {}", it.section, it.text);
        entry(it.heading.title, tr!("Chapter").to_owned(), it.heading.id, text)
    });
    let folds = read::all_folds().into_iter().map(|fold| {
        let kind = tr!("Optional passage in {title}", title = fold.section);
        entry(fold.title, kind, fold.id, fold.text)
    });
    passages.chain(folds).collect()
}

/// An example opens at its first step, because its opening moment often shows only the outcome.
fn examples() -> impl Iterator<Item = Item> {
    catalogue::examples().map(|(entry, example)| {
        let step = example.steps().into_iter().next().unwrap_or_else(|| example.opening());
        let query = lessons::run_of(entry, &step.link).query();
        let view = step.view.map_or_default(|view| format!("&view={view}"));
        let address = format!("{}/?{query}&t={}{view}", entry.id, step.at.as_s_f64());
        let kind = tr!("Example in {title}", title = translate(entry.title));
        item(&example.title, &kind, address, "")
    })
}

fn reference_items() -> Vec<Item> {
    let section = |(id, title, _)| reference_item(title, translate(PAGE.title), id, "");
    let mut items = SECTIONS.map(section).to_vec();
    for table in reference::all_tables() {
        items.push(reference_item(&table.title, tr!("search result" => "Table"), &table.id, ""));
        let kind = tr!("Row in {title}", title = table.title);
        items.extend(table.rows.iter().map(|row| {
            let (name, other_cells) = (&row.cells[0], &row.cells[1..]);
            reference_item(name, &kind, &row_id(table, row), &other_cells.join(" "))
        }));
    }
    for (number, Insight { thesis, why, .. }) in (1..).zip(reference::insights()) {
        let anchor = format!("insight-{number}");
        items.push(reference_item(thesis, tr!("search result" => "Insight"), &anchor, why));
    }
    for duality in reference::dualities() {
        let (title, anchor) = (duality.title(), format!("duality-{}", duality.id));
        items.push(reference_item(&title, tr!("search result" => "Duality"), &anchor, ""));
    }
    for node in ::catalogue::layers::map::NODES {
        let address = format!("layers/?example=none&at={}", node.id);
        items.push(item(
            node.name,
            tr!("Map of theorems and designs"),
            address,
            translate(node.kind),
        ));
    }
    for (page, kind) in [
        (products::PAGE, tr!("Your database")),
        (compare::PAGE, tr!("search result" => "Compare")),
        (check::PAGE, tr!("search result" => "Checker")),
        (attempt::PAGE, tr!("search result" => "Challenges")),
        (write::PAGE, tr!("search result" => "Editor")),
    ] {
        let keywords = translate_content(page.description);
        items.push(item(page.title, kind, page.path.to_owned(), keywords));
    }
    for Source { name, title, .. } in reference::sources() {
        items.push(reference_item(name, tr!("search result" => "Source"), &slug(name), title));
    }
    items
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::assets::Assets;
    use crate::pages::{self, Site};
    use flate2::{Compression, write::GzEncoder};

    #[test]
    fn the_gzipped_index_is_at_most_30_kb_and_the_chapters_text_at_most_40_kb() {
        for (items, kb) in [(index(), 30), (chapter_text(), 40)] {
            let mut packed = GzEncoder::new(Vec::new(), Compression::best());
            serde_json::to_writer(&mut packed, &items).expect("JSON");
            let bytes = packed.finish().expect("gzip").len();
            assert!(bytes <= kb * 1024, "{bytes} bytes");
        }
    }

    #[test]
    fn a_heading_inside_a_fold_does_not_shift_the_later_passages() {
        let items = chapter_text();
        let text_of = |id| &items.iter().find(|item| item[2] == id).expect(id)[3];
        assert!(text_of("read/#quorums").contains("A quorum is a set of nodes"));
    }

    #[test]
    fn every_indexed_or_linked_anchor_exists_once() {
        let site = Site::new(None, Assets { build: String::new(), dir: "".into() }, None)
            .expect("valid templates");
        // No image is drawn, so the page is the only file.
        let (_, chapter) = read::files(&site, crate::Selection::Nothing).expect("a page").remove(0);
        let pages = [
            ("read/#", chapter),
            ("chapter/#", pages::reference::render(&site).expect("a page")),
            ("tours/#", pages::tours::render(&site).expect("a page")),
        ];
        let index = [index(), chapter_text()].concat();
        for (folder, page) in &pages {
            let linked = page.split("href=\"#").skip(1).filter_map(|rest| rest.split('"').next());
            let indexed =
                index.iter().filter_map(|[_, _, address, _]| address.strip_prefix(folder));
            for id in indexed.chain(linked) {
                assert_eq!(page.matches(&format!(" id=\"{id}\"")).count(), 1, "{folder}{id}");
            }
        }
    }
}
