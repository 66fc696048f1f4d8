//! The chapter's reference page: tables, insights, dualities, errata, terms and sources.

pub use super::variables::slug;
use super::variables::{run, source, step};
use super::{Page, Site};
use crate::templates::{list, strings};
use anyhow::Result;
use chapter::glossary::{TERMS, Term};
use chapter::reference::{
    BOARD, DEBUGGING, DUALITIES, Duality, Expectation, INSIGHTS, Insight, Pole, Row, TABLES, Table,
    cited,
};
use diagrams::ENTRIES;
use figure::Entry;
use lessons::{Erratum, tours};
use minijinja::{Value, context};

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "reference.html",
    path: "chapter/",
    title: "Tables, insights and sources",
    description: "The theorems, their practical costs and common misconceptions. Every entry \
                  cites its source, and links to a run if it can be simulated.",
};

/// The id and heading of each section, in order. The template selects the content by the id.
pub const SECTIONS: [(&str, &str); 9] = [
    ("tables", "Ten tables"),
    ("insights", "25 insights"),
    ("dualities", "Seven dualities"),
    ("quiz", "Anti-patterns: a quiz"),
    ("debugging", "Debugging"),
    ("board", "Operator dashboard"),
    ("errata", "Errata"),
    ("glossary", "Glossary"),
    ("sources", "Sources"),
];

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    let content = context! {
        sections => list(SECTIONS, |(id, title)| context! { id, title }),
        tables => list(TABLES, table),
        insights => list(INSIGHTS, insight),
        dualities => list(DUALITIES, duality),
        quiz => list(tours::quiz(), step),
        debugging => table(&DEBUGGING),
        board => run(&BOARD),
        diagram_errata => list(ENTRIES.iter().copied(), diagram_errata),
        table_errata => table_errata(),
        terms => list(TERMS, term),
        sources => list(cited(), source),
    };
    site.render(&PAGE, content)
}

/// Returns the HTML id of a table row.
pub fn row_id(table: &Table, row: &Row) -> String {
    format!("{}-{}", table.id, row.id)
}

fn table(table: &Table) -> Value {
    let row = |row: &Row| {
        context! {
            id => row_id(table, row),
            cells => strings(row.cells),
            runs => list(row.runs, run),
            sources => list(row.sources, source),
            unmeasured => row.unmeasured,
            erratum => lessons::erratum(row.said).map(erratum),
        }
    };
    context! {
        id => table.id,
        title => table.title,
        about => table.about,
        columns => strings(table.head),
        rows => list(table.rows, row),
    }
}

fn insight(&Insight { thesis, why, model, question, answer, sources, runs }: &Insight) -> Value {
    let (sources, runs) = (list(sources, source), list(runs, run));
    context! { thesis, why, model, question, answer, sources, runs }
}

fn duality(duality: &Duality) -> Value {
    let Duality { id, poles } = duality;
    let pole = |it: &Pole| context! { name => it.name, text => it.words, run => run(&it.run) };
    let [a, b] = poles.map(|pole| pole.run.link.replace('%', "%25").replace('&', "%26"));
    let verdicts = poles.map(|pole| match pole.run.shows {
        Expectation::Holds(id) | Expectation::Violated(id) | Expectation::Says(id, _) => id,
        Expectation::Reads(..) => "none",
    });
    context! {
        id => *id,
        title => duality.title(),
        poles => list(poles, pole),
        verdicts => verdicts.join(","),
        view => poles[0].run.view.unwrap_or_default(),
        query => format!("a={a}&b={b}"),
    }
}

fn erratum(erratum: &Erratum) -> Value {
    let Erratum { claim, correction, source } = erratum;
    context! { claim, correction, source }
}

fn diagram_errata(&Entry { id, title, .. }: &Entry) -> Value {
    context! { id, title, errata => list(&lessons::of(id).errata, erratum) }
}

/// Lists the errata that belong to a table row and not to a diagram.
fn table_errata() -> Value {
    let rows = TABLES.iter().flat_map(|table| table.rows.iter().map(move |row| (table, row)));
    let rows =
        rows.filter(|(_, row)| lessons::table_errata().iter().any(|it| it.claim == row.said));
    list(rows, |(table, row)| context! { row_id => row_id(table, row), claim => row.said })
}

fn term(&Term { name, meaning, source, .. }: &Term) -> Value {
    context! { id => slug(name), name, meaning, source }
}
