//! The lesson files, the diagrams and the reference agree with each other.

use catalogue::ENTRIES;
use catalogue::layers::map::{MENTIONS, Mention};
use content::lessons;
use content::reference;
use std::collections::BTreeSet;

#[test]
fn each_diagram_has_one_lesson() {
    let diagrams: BTreeSet<_> = ENTRIES.iter().map(|entry| entry.id).collect();
    assert_eq!(lessons::ids().collect::<BTreeSet<_>>(), diagrams);
    for id in &diagrams {
        let lesson = lessons::of(id);
        assert!(!lesson.simplifications.is_empty(), "{id} lists no simplification");
        for other in &lesson.related {
            assert!(diagrams.contains(&**other) && other != id, "{id} is related to {other}");
        }
    }
}

#[test]
fn diagrams_are_numbered_in_order() {
    assert!(ENTRIES.iter().map(|entry| usize::from(entry.number)).eq(1..=ENTRIES.len()));
}

#[test]
fn table_rows_and_errata_match() {
    let rows = reference::all_tables().flat_map(|table| &table.rows);
    let claims: BTreeSet<_> =
        rows.map(|row| row.misconception.as_str()).filter(|claim| !claim.is_empty()).collect();
    for claim in &claims {
        assert!(lessons::erratum(claim).is_some(), "no erratum corrects {claim:?}");
    }
    for erratum in lessons::table_errata() {
        assert!(claims.contains(&*erratum.claim), "no row cites {:?}", erratum.claim);
    }
}

#[test]
fn the_layers_map_repeats_the_ids_and_names_of_table_rows_exactly() {
    let advice = "update crates/diagrams/layers/map/src/map/mentions.rs";
    for &Mention { table_number, table_id, row_id, name, .. } in MENTIONS {
        let table = &reference::numbered_tables()[table_number - 1];
        assert_eq!(table.id, table_id, "table {table_number}: {advice}");
        let row = table.rows.iter().find(|row| row.id == row_id);
        assert_eq!(row.map(|row| &*row.cells[0]), Some(name), "{table_id}-{row_id}: {advice}");
    }
}

#[test]
fn every_result_bound_detector_and_coin_belongs_to_a_node_of_the_layers_map() {
    for id in ["results", "bounds", "detectors", "coins"] {
        for row in &reference::all_tables().find(|table| table.id == id).expect(id).rows {
            let is_mentioned = MENTIONS.iter().any(|it| it.table_id == id && it.row_id == row.id);
            assert!(is_mentioned, "{id}-{}", row.id);
        }
    }
}

/// Identifies a paper by its RFC number, or else by its first author and year.
fn paper(citation: &str) -> Option<(&str, &str)> {
    let citation = citation.find("RFC ").map_or(citation, |at| &citation[at..]);
    let mut words = citation.split([' ', ',', ')']);
    let author = words.find(|word| word.starts_with(char::is_uppercase))?;
    Some((author, words.find(|word| word.len() > 2 && word.parse::<u16>().is_ok())?))
}

#[test]
fn errata_and_glossary_cite_listed_sources() {
    let listed: Vec<_> = reference::sources().iter().filter_map(|it| paper(&it.name)).collect();
    let errata = lessons::all_errata().map(|erratum| &*erratum.source);
    let cited = errata.chain(reference::terms().iter().map(|term| &*term.source));
    let papers = cited.flat_map(|all| all.split(';')).filter_map(paper);
    assert_eq!(papers.filter(|paper| !listed.contains(paper)).collect::<Vec<_>>(), []);
}
