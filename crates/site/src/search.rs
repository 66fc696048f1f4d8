//! The index that the gallery's search reads.

use crate::catalogue;
use crate::markdown::Section;
use crate::pages::reference::{SECTIONS, row_id, slug};
use crate::pages::{attempt, check, compare, incidents, manual, read};
use diagrams::ENTRIES;
use lessons::tours::{self, TourStep};

/// A search entry: its title, its kind, its address within the site, and extra keywords.
type Item = [String; 4];

fn item(title: &str, kind: &str, address: String, keywords: &str) -> Item {
    [title.to_owned(), kind.to_owned(), address, keywords.to_owned()]
}

/// Returns all search entries, with the most important first.
pub fn index() -> Vec<Item> {
    let diagrams = ENTRIES.iter().map(|it| {
        let question = &lessons::of(it.id).question;
        item(it.title, "Diagram", format!("{}/", it.id), &[it.id, question, it.purpose].join(" "))
    });
    let terms = reference::terms().iter().map(|it| {
        item(&it.name, "Term", format!("chapter/#term-{}", slug(&it.name)), &it.forms.join(" "))
    });
    let step = |kind, page, it: &TourStep| {
        item(&it.title, kind, format!("{page}/#{}", it.id), &it.step.caption)
    };
    let steps = tours::all().iter().flat_map(|tour| &tour.steps);
    let steps = steps.map(|it| step("Tour step", "tours", it));
    let quiz = tours::quiz().iter().map(|it| step("Quiz", "chapter", it));
    diagrams
        .chain(terms)
        .chain(chapter_headings())
        .chain(incident_items())
        .chain(steps)
        .chain(quiz)
        .chain(examples())
        .chain(reference_items())
        .chain(manual_pages())
        .collect()
}

fn manual_pages() -> impl Iterator<Item = Item> {
    ENTRIES.iter().map(|entry| {
        let title = format!("{} (parameters, views and verdicts)", entry.title);
        item(&title, "Manual", manual::diagram_path(entry.id), entry.id)
    })
}

fn incident_items() -> impl Iterator<Item = Item> {
    lessons::incidents::all().iter().map(|incident| {
        let account = &incident.account;
        let keywords = format!("{} {} {}", account.kind.label(), account.date, account.fix);
        item(&account.title, "Incident", incidents::path(incident), &keywords)
    })
}

fn chapter_headings() -> impl Iterator<Item = Item> {
    let page = item(read::PAGE.title, "Chapter", read::PAGE.path.to_owned(), "");
    let heading =
        |it: Section| item(&it.title, "Chapter", format!("{}#{}", read::PAGE.path, it.id), "");
    [page].into_iter().chain(read::outline().flatten().map(heading))
}

fn examples() -> impl Iterator<Item = Item> {
    catalogue::examples().map(|(entry, example)| {
        let address = format!("{}/?{}", entry.id, example.query().replace('%', "%25"));
        item(&example.title, &format!("Example in {}", entry.title), address, "")
    })
}

fn reference_items() -> Vec<Item> {
    let mut all =
        SECTIONS.map(|(id, title)| item(title, "Reference", format!("chapter/#{id}"), "")).to_vec();
    for table in reference::all_tables() {
        all.push(item(&table.title, "Table", format!("chapter/#{}", table.id), ""));
        all.extend(table.rows.iter().map(|row| {
            let address = format!("chapter/#{}", row_id(table, row));
            item(
                &row.cells[0],
                &format!("Row in {}", table.title),
                address,
                &row.cells[1..].join(" "),
            )
        }));
    }
    for (number, insight) in (1..).zip(reference::insights()) {
        all.push(item(
            &insight.thesis,
            "Insight",
            format!("chapter/#insight-{number}"),
            &insight.why,
        ));
    }
    for duality in reference::dualities() {
        all.push(item(&duality.title(), "Duality", format!("chapter/#duality-{}", duality.id), ""));
    }
    for node in diagrams::layers::map::NODES {
        all.push(item(
            node.name,
            "Map of theorems and designs",
            format!("layers/?at={}", node.id),
            node.kind,
        ));
    }
    for (page, kind) in
        [(compare::PAGE, "Compare"), (check::PAGE, "Checker"), (attempt::PAGE, "Challenges")]
    {
        all.push(item(page.title, kind, page.path.to_owned(), page.description));
    }
    for source in reference::sources() {
        all.push(item(
            &source.name,
            "Source",
            format!("chapter/#{}", slug(&source.name)),
            &source.title,
        ));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::assets::Assets;
    use crate::pages::{self, Site};
    use flate2::{Compression, write::GzEncoder};

    #[test]
    fn the_gzipped_index_is_at_most_30_kb() {
        let mut packed = GzEncoder::new(Vec::new(), Compression::best());
        serde_json::to_writer(&mut packed, &index()).expect("JSON");
        let bytes = packed.finish().expect("gzip").len();
        assert!(bytes <= 30 * 1024, "{bytes} bytes");
    }

    #[test]
    fn every_indexed_or_linked_anchor_exists_once() {
        let site = Site::new(None, Assets { build: String::new(), dir: "".into() })
            .expect("valid templates");
        let (_, chapter) = read::files(&site, Some("")).expect("a page").remove(0);
        let pages = [
            ("read/#", chapter),
            ("chapter/#", pages::reference::render(&site).expect("a page")),
            ("tours/#", pages::tours::render(&site).expect("a page")),
        ];
        let index = index();
        for (folder, page) in &pages {
            let linked = page.split("href=\"#").skip(1).filter_map(|rest| rest.split('"').next());
            for id in index.iter().filter_map(|item| item[2].strip_prefix(folder)).chain(linked) {
                assert_eq!(page.matches(&format!(" id=\"{id}\"")).count(), 1, "{folder}{id}");
            }
        }
    }
}
