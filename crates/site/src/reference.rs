//! The page of the chapter's reference: tables, insights, dualities, errata, terms and sources. It
//! is read without a script.

use crate::frame::Page;
use crate::site::escaped;
use crate::tours;
use chapter::reference::tours::QUIZ;
use chapter::reference::{
    BOARD, DEBUGGING, DUALITIES, Duality, INSIGHTS, Insight, Pole, Row, Run, Shows, Source, TABLES,
    Table,
};
use chapter::{Erratum, errata, glossary};
use diagrams::ENTRIES;
use figure::Entry;

/// The page's folder in the site.
pub const FOLDER: &str = "chapter";

/// Its heading.
const TITLE: &str = "Tables, insights and sources";

const ABOUT: &str = "What is proved, what it costs, and what is often said instead. Every line \
                     has its source, and what can be run has a run.";

/// The way to it from a page of the site.
pub fn link() -> String {
    format!("<a href=\"./{FOLDER}/\">{TITLE}</a>\n")
}

/// A part of the page: its id, its heading, and what writes it.
type Part = (&'static str, &'static str, fn() -> String);

/// All parts, in order.
pub const PARTS: [Part; 9] = [
    ("tables", "Ten tables", tables),
    ("insights", "25 insights", insights),
    ("dualities", "Seven dualities", dualities),
    ("quiz", "Anti-patterns: a quiz", quiz),
    ("debugging", "Debugging", debugging),
    ("board", "The operator's board", board),
    ("errata", "Errata", errata),
    ("glossary", "Glossary", terms),
    ("sources", "Sources", sources),
];

/// The page, whose folder stands in that of the site.
pub fn page(version: &str, base: Option<&str>) -> String {
    let part = |(id, title, body): &Part| {
        format!("<section id=\"{id}\">\n<h2 class=\"serif\">{title}</h2>\n{}</section>\n", body())
    };
    let link = |(id, title, _): &Part| {
        let within = if *id == "tables" { contents() } else { String::new() };
        format!("<li><a href=\"#{id}\">{title}</a>{within}</li>\n")
    };
    let body = format!(
        "<nav class=\"contents\" aria-label=\"Contents\">\n<ul>\n{}</ul>\n</nav>\n{}",
        PARTS.each_ref().map(link).concat(),
        PARTS.each_ref().map(part).concat()
    );
    Page { folder: FOLDER, title: TITLE, about: ABOUT, body: &body }.html(version, base)
}

/// The list of tables.
fn contents() -> String {
    let link = |Table { id, title, .. }: &Table| {
        format!("<li><a href=\"#{id}\">{}</a></li>\n", escaped(title))
    };
    format!("\n<ol>\n{}</ol>\n", TABLES.iter().map(link).collect::<String>())
}

fn tables() -> String {
    (1..).zip(TABLES).map(|(number, it)| table(Some(number), it)).collect()
}

/// A table, which a narrow screen shows as a card for each row: its cells then say their columns.
fn table(number: Option<usize>, Table { id, title, about, head, rows }: &Table) -> String {
    let columns = head.iter().map(|name| format!("<th scope=\"col\">{}</th>", escaped(name)));
    format!(
        "<div class=\"long\"><table id=\"{id}\">\n<caption>{}<p>{}</p></caption>\n\
         <thead>\n<tr>{}</tr>\n</thead>\n{}</table></div>\n",
        heading(id, number, title),
        escaped(about),
        columns.collect::<String>(),
        rows.iter().map(|row| self::row(id, head, row)).collect::<String>()
    )
}

/// A heading that leads to itself, so that its address can be had.
fn heading(id: &str, number: Option<usize>, title: &str) -> String {
    let number = number.map(|number| format!("<span>{number}</span> ")).unwrap_or_default();
    format!("<h3 class=\"serif\"><a href=\"#{id}\">{number}{}</a></h3>\n", escaped(title))
}

/// A row, and under it what belongs to all of it.
fn row(
    table: &str,
    head: &[&str],
    Row { id, cells, said, sources, runs, unmeasured }: &Row,
) -> String {
    let id = format!("{table}-{id}");
    let cell = |(name, text): (&&str, &&str)| {
        format!("<td data-of=\"{}\">{}</td>", escaped(name), escaped(text))
    };
    let cells_after = head.iter().zip(*cells).skip(1).map(cell).collect::<String>();
    let said = errata::find(said).map(erratum).unwrap_or_default();
    let but = if unmeasured.is_empty() {
        String::new()
    } else {
        format!("<p>Not measured: {}</p>", escaped(unmeasured))
    };
    format!(
        "<tbody id=\"{id}\">\n\
         <tr><th scope=\"rowgroup\" rowspan=\"2\"><a href=\"#{id}\">{}</a></th>{cells_after}</tr>\n\
         <tr><td colspan=\"{}\"><p>{}{}</p>{but}{said}</td></tr>\n</tbody>\n",
        escaped(cells[0]),
        head.len() - 1,
        runs.iter().map(run).collect::<String>(),
        cited(sources)
    )
}

fn insights() -> String {
    let insights = (1..).zip(INSIGHTS).map(|(number, it)| insight(number, it));
    format!("<div class=\"many\">\n{}</div>\n", insights.collect::<String>())
}

fn insight(number: usize, it: &Insight) -> String {
    let Insight { thesis, why, model, question, answer, sources, runs } = it;
    let id = format!("insight-{number}");
    format!(
        "<article id=\"{id}\">\n{}<p>{}</p>\n<p class=\"model serif\">{}</p>\n\
         <details>\n<summary>{}</summary>\n<p>{}</p>\n</details>\n<p>{}{}</p>\n</article>\n",
        heading(&id, Some(number), thesis),
        escaped(why),
        escaped(model),
        escaped(question),
        escaped(answer),
        runs.iter().map(run).collect::<String>(),
        cited(sources)
    )
}

fn dualities() -> String {
    DUALITIES.iter().map(duality).collect()
}

fn duality(duality: &Duality) -> String {
    let Duality { id, poles } = duality;
    let pole = |Pole { name, words, run }: &Pole| {
        format!(
            "<div>\n<h4>{}</h4>\n<p>{}</p>\n<p>{}</p>\n</div>\n",
            escaped(name),
            escaped(words),
            self::run(run)
        )
    };
    let id = format!("duality-{id}");
    let [a, b] = poles.map(|pole| pole.run.link.replace('%', "%25").replace('&', "%26"));
    let verdicts = poles.map(|pole| match pole.run.shows {
        Shows::Holds(id) | Shows::Violated(id) | Shows::Says(id, _) => id,
        Shows::Reads(..) => "none",
    });
    let (verdicts, view) = (verdicts.join(","), poles[0].run.view.unwrap_or_default());
    format!(
        "<article class=\"duality\" id=\"{id}\">\n{}{}\
         <p><a class=\"run both\" data-verdicts=\"{verdicts}\" data-view=\"{view}\" href=\"../compare/?a={a}&amp;b={b}\">\
         Run both, with a slider between them</a></p>\n</article>\n",
        heading(&id, None, &duality.title()),
        poles.each_ref().map(pole).concat()
    )
}

fn quiz() -> String {
    let stop = |(number, it)| tours::stop(it, &format!("{number} of {}", QUIZ.len()), "");
    format!(
        "{}<p class=\"progress\"><button type=\"button\" id=\"again\">Start the quiz again</button></p>\n\
         <div class=\"key\">\n{}</div>\n",
        (1..).zip(QUIZ).map(stop).collect::<String>(),
        QUIZ.iter().map(tours::answer).collect::<String>()
    )
}

/// The cases, and the place of the form that the page's script makes of them.
fn debugging() -> String {
    format!("<div id=\"guide\" aria-live=\"polite\"></div>\n{}", table(None, &DEBUGGING))
}

fn board() -> String {
    format!(
        "<p>One screen for an operator: how fresh each replica's news of each other one is, whether it \
         hears a majority, and the mode that it is in for that reason.</p>\n<p>{}</p>\n",
        run(&BOARD)
    )
}

/// Those of the figures, each figure's under its name, and the way to those of the tables, which
/// stand in their rows.
fn errata() -> String {
    let figure = |entry: &&Entry| {
        format!(
            "<div>\n<h3 class=\"serif\"><a href=\"../{}/\">{}</a></h3>\n{}</div>\n",
            entry.id,
            escaped(entry.title),
            errata::of(entry.id).iter().map(erratum).collect::<String>()
        )
    };
    let own = |row: &&Row| errata::TABLES.iter().any(|erratum| erratum.said == row.said);
    let rows = TABLES.iter().flat_map(|table| {
        table.rows.iter().filter(own).map(|row| {
            format!("<p><a href=\"#{}-{}\">{}</a></p>\n", table.id, row.id, escaped(row.said))
        })
    });
    format!(
        "<div class=\"many\">\n{}<div>\n{}{}</div>\n</div>\n",
        ENTRIES.iter().map(figure).collect::<String>(),
        heading("tables", None, "In the tables"),
        rows.collect::<String>()
    )
}

/// What is often said, and what is so.
fn erratum(Erratum { said, right, source }: &Erratum) -> String {
    format!(
        "<p><span class=\"said\">Often said: <q>{}</q></span> {} <small>{}</small></p>\n",
        escaped(said),
        escaped(right),
        escaped(source)
    )
}

fn terms() -> String {
    let term = |term: &glossary::Term| {
        format!(
            "<div id=\"term-{}\"><dt>{}</dt><dd>{} <small>{}</small></dd></div>\n",
            slug(term.name),
            escaped(term.name),
            escaped(term.meaning),
            escaped(term.source)
        )
    };
    format!("<dl class=\"many\">\n{}</dl>\n", glossary::TERMS.iter().map(term).collect::<String>())
}

/// All that is cited, by name.
fn sources() -> String {
    let source = |it @ Source { name, title, place, .. }: &Source| {
        format!(
            "<li id=\"{}\">{} <cite><a href=\"{}\">{}</a></cite> {}</li>\n",
            slug(name),
            escaped(name),
            it.address(),
            escaped(title),
            escaped(place)
        )
    };
    format!(
        "<ul class=\"many\">\n{}</ul>\n",
        chapter::reference::cited().into_iter().map(source).collect::<String>()
    )
}

/// Links to where it was shown.
fn cited(sources: &[Source]) -> String {
    let link = |source: &Source| {
        format!("<a href=\"#{}\">{}</a>", slug(source.name), escaped(source.name))
    };
    format!("<small>{}</small>", sources.iter().map(link).collect::<Vec<_>>().join("; "))
}

/// The way to a run, by what it shows.
fn run(run: &Run) -> String {
    format!(
        "<a class=\"run\" href=\"../{}\">{}</a> ",
        escaped(&run.page()),
        escaped(&run.sentence())
    )
}

/// A name as an anchor.
pub fn slug(name: &str) -> String {
    let words =
        name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_lowercase()
}
