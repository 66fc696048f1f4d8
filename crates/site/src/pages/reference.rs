//! The chapter's reference page: tables, insights, dualities, misconceptions, terms and sources.

pub use super::variables::slug;
use super::variables::{run, source, step};
use super::{Page, Site, products};
use crate::templates::{list, strings};
use anyhow::Result;
use catalogue::ENTRIES;
use content::lessons::{self, Erratum};
use content::reference::{self, Duality, Insight, Pole, Row, Table, Term};
use content::tours;
use figure::Entry;
use i18n::tr;
use minijinja::{Value, context};

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "reference.html",
    path: "chapter/",
    title: tr!(const "Theorems and sources"),
    description: "The theorems, their practical costs and common misconceptions. Every entry \
                  cites its source, and links to a run if it can be simulated.",
};

/// The id, the heading and the summary of each section, in order. The template selects the content
/// by the id.
pub const SECTIONS: [(&str, &str, &str); 8] = [
    ("tables", "Ten tables", ""),
    ("insights", "Insights", "Each of the 25 has a reason, a mental model and a question."),
    ("dualities", "Dualities side by side", "Two runs show the two sides of each trade-off."),
    ("quiz", "Anti-patterns: a quiz", "Predict how a flawed design fails, and then watch it run."),
    ("debugging", "Debugging", "Trace a symptom to its cause, and watch an operator's dashboard."),
    (
        "errata",
        "Common misconceptions",
        "Each popular claim comes with its correction and a source.",
    ),
    ("glossary", "Glossary", "Look up a term that the diagrams use."),
    ("sources", "Sources", "Find a cited paper, book or manual."),
];

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    let content = context! {
        sections => list(SECTIONS, |(id, title, about)| context! { id, title, about }),
        tables => list(reference::numbered_tables(), table),
        insights => list(reference::insights(), insight),
        dualities => list(reference::dualities(), duality),
        quiz => list(tours::quiz(), step),
        debugging => table(reference::debugging_table()),
        board => run(reference::dashboard_run()),
        diagram_errata => list(ENTRIES.iter().copied(), diagram_errata),
        table_errata => table_errata(),
        terms => list(reference::terms(), term),
        sources => list(reference::sources(), source),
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
            cells => strings(&row.cells),
            products => products::named_in(&row.cells[0]),
            shared => row.shared.join(" "),
            runs => list(row.runs.iter().copied(), run),
            sources => list(row.sources.iter().copied(), source),
            unmeasured => &row.unmeasured,
            erratum => lessons::erratum(&row.misconception).map(erratum),
        }
    };
    context! {
        id => &table.id,
        title => &table.title,
        about => &table.about,
        columns => strings(&table.columns),
        rows => list(&table.rows, row),
    }
}

fn insight(Insight { thesis, why, model, question, answer, sources, runs }: &Insight) -> Value {
    let sources = list(sources.iter().copied(), source);
    let runs = list(runs.iter().copied(), run);
    context! { thesis, why, model, question, answer, sources, runs }
}

/// Describes a trade-off and its two sides, the poles.
fn duality(duality: &Duality) -> Value {
    let Duality { id, poles } = duality;
    let pole =
        |it: &Pole| context! { name => &it.name, text => &it.description, run => run(it.run) };
    // Each link becomes one value in `query`, so it is escaped.
    let [a, b] = duality.runs().map(|run| run.link.replace('%', "%25").replace('&', "%26"));
    let verdicts = duality.runs().map(|run| run.shows.verdict_id().unwrap_or("none"));
    context! {
        id,
        title => duality.title(),
        poles => list(poles, pole),
        verdicts => verdicts.join(","),
        view => poles[0].run.view.as_deref().unwrap_or_default(),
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
    let rows = reference::numbered_tables()
        .iter()
        .flat_map(|table| table.rows.iter().map(move |row| (table, row)));
    let rows = rows
        .filter(|(_, row)| lessons::table_errata().iter().any(|it| it.claim == row.misconception));
    list(
        rows,
        |(table, row)| context! { row_id => row_id(table, row), claim => &row.misconception },
    )
}

fn term(Term { name, meaning, source, .. }: &Term) -> Value {
    context! { id => slug(name), name, meaning, source }
}
