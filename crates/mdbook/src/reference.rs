//! Blocks that name a part of the reference or of the tours, such as `table results`. Each block
//! expands to Markdown, in which figures are ordinary `bivalent` blocks.
//!
//! A tour is a sequence of steps, each of which asks the reader to predict a run. The keyword for a
//! single step is `stop`. A duality is a trade-off whose two sides, or poles, each have a run.

use crate::output::OutputTarget;
use content::lessons;
use content::reference::{
    Duality, Insight, Row, Run, Source, Table, all_tables, dualities, insights,
};
use content::story::print::{self, bold, label_text, literal};
use content::tours::{self, Tour, TourStep, TransferQuestion};
use i18n::tr;

/// A table with more columns is unreadable in a book, so each of its rows becomes a list.
const GRID_COLUMNS_MAX: usize = 5;

/// A writer that renders reference material as Markdown for one chapter of a book.
pub struct ReferenceWriter<'a> {
    book: OutputTarget<'a>,
    /// The answers collected so far, which are listed at the end of the chapter.
    answers: Vec<String>,
}

impl<'a> ReferenceWriter<'a> {
    /// Creates a writer for the given output target.
    pub fn new(book: OutputTarget<'a>) -> Self {
        Self { book, answers: Vec::new() }
    }

    /// Renders the part that a block names, or returns `None` if the block is a link. If the id is
    /// unknown, the error lists the valid ids of that kind.
    pub fn render_named(&mut self, body: &str) -> Option<Result<String, String>> {
        let (kind, id) = body.trim().split_once(char::is_whitespace).unwrap_or((body.trim(), ""));
        let request = (kind, id.trim());
        Some(match kind {
            "table" => find(request, all_tables().map(|it| (&it.id, it))).map(|it| self.table(it)),
            "insight" => find(request, (1..).zip(insights())).map(|it| self.insight(it)),
            "stop" => {
                find(request, tours::all_steps().map(|it| (&it.id, it))).map(|it| self.step(it))
            }
            "tour" => {
                find(request, tours::all().iter().map(|it| (&it.id, it))).map(|it| self.tour(it))
            }
            "duality" => find(request, dualities().iter().map(|it| (&it.id, it))).map(duality),
            "quiz" if id.is_empty() => Ok(tours::quiz().iter().map(|it| self.step(it)).collect()),
            _ => return None,
        })
    }

    /// Returns the "Answers" section that ends the chapter, or an empty string if there are no
    /// answers.
    pub fn answers(self) -> String {
        let line = |(number, answer)| format!("{number}. {answer}\n");
        let lines: String = (1..).zip(self.answers).map(line).collect();
        if lines.is_empty() {
            lines
        } else {
            format!("\n\n## {}\n\n{lines}", label_text(print::answers_heading()))
        }
    }

    /// Renders a table as a grid, followed by a note on each row. A wide table has no grid, and its
    /// notes list the cells instead.
    fn table(&self, Table { title, about, columns, rows, .. }: &Table) -> String {
        let is_wide = columns.len() > GRID_COLUMNS_MAX;
        let grid = if is_wide { String::new() } else { markdown_grid(columns, rows) };
        let note = |row: &Row| {
            let name = literal(&row.cells[0]);
            let cells = if is_wide { cells_as_sublist(columns, row) } else { String::new() };
            let erratum = lessons::erratum(&row.misconception).map(|it| {
                tr!(
                    "Common misconception: {claim} Correction: {correction}",
                    claim = it.claim,
                    correction = it.correction
                ) + " "
            });
            let erratum = literal(&erratum.unwrap_or_default());
            let references = self.runs_and_sources(&row.runs, &row.sources);
            format!("- *{name}.*{cells} {erratum}{references}\n")
        };
        let notes: String = rows.iter().map(note).collect();
        format!("**{}.** {}\n\n{grid}{notes}", literal(title), literal(about))
    }

    fn insight(&mut self, insight: &Insight) -> String {
        let [thesis, reason, mental_model] =
            [&insight.thesis, &insight.why, &insight.model].map(|text| literal(text));
        let question = self.question(&insight.question, &insight.answer);
        format!(
            "> **{thesis}.** {reason} *{mental_model}*\n>\n> {}\n\n{question}",
            self.runs_and_sources(&insight.runs, &insight.sources)
        )
    }

    /// Renders a tour's steps, and then its transfer questions, which apply them to new cases.
    fn tour(&mut self, tour: &Tour) -> String {
        let steps: String = tour.steps.iter().map(|it| self.step(it)).collect();
        let transfer = |TransferQuestion { distance, question, answer }: &TransferQuestion| {
            let label = label_text(match distance.as_str() {
                "Near" => tr!("Near transfer."),
                "Medium" => tr!("Medium transfer."),
                _ => tr!("Far transfer."),
            });
            format!("*{label}* {}", self.question(question, answer))
        };
        let transfer: String = tour.transfer.iter().map(transfer).collect();
        let heading = label_text(tr!("Transfer tests"));
        format!("{}\n\n{steps}### {heading}\n\n{transfer}", literal(&tour.about))
    }

    fn step(&mut self, tour_step: &TourStep) -> String {
        let TourStep { step, question, follow_up, .. } = tour_step;
        let [title, caption, prediction, correct, explanation, source] = [
            &tour_step.title,
            &step.caption,
            &question.text,
            &question.correct,
            &tour_step.explanation,
            &tour_step.source,
        ]
        .map(|text| literal(text));
        let choices: String =
            question.answers.iter().map(|answer| format!("- {}\n", literal(answer))).collect();
        let link = self.book.pages_url().map(|base| {
            format!("[{}](<{base}{}>). ", label_text(print::link_label()), tour_step.page())
        });
        let link = link.unwrap_or_default();
        let answer = self.answer(format!("**{correct}.** {explanation} {link}({source})"));
        let figure = format!(
            "```bivalent\n{}\ncaption = {}\n{}reveal = interaction\n```",
            step.link,
            tour_step.title,
            view_option(step.view.as_deref())
        );
        let follow_up = self.question(&follow_up.question, &follow_up.answer);
        let predict = bold(tr!("Predict."));
        format!(
            "### {title}\n\n{caption}\n\n{predict} {prediction}\n\n{choices}\n{figure}\n\n\
             {answer}{follow_up}"
        )
    }

    fn question(&mut self, question: &str, answer: &str) -> String {
        format!(
            "{} {}\n\n{}",
            bold(print::question_label()),
            literal(question),
            self.answer(literal(answer))
        )
    }

    /// Adds an answer to the end of the chapter, and returns a reference to it. In HTML, the
    /// reference is a collapsed copy of the answer.
    pub fn answer(&mut self, answer: String) -> String {
        let number = self.answers.len() + 1;
        let summary = svg::escape(&tr!("Answer {number}"));
        let collapsed =
            format!("<details><summary>{summary}</summary>\n\n{answer}\n\n</details>\n\n");
        self.answers.push(answer);
        if self.book.html {
            collapsed
        } else {
            format!("*{}*\n\n", label_text(&print::answer_reference(number)))
        }
    }

    /// Returns links to the runs, followed by the names of the sources.
    fn runs_and_sources(&self, runs: &[&Run], sources: &[&Source]) -> String {
        let run = |run: &&Run| match self.book.pages_url() {
            Some(base) => format!("[{}](<{base}{}>). ", literal(&run.description), run.page()),
            None => format!("{}. ", literal(&run.description)),
        };
        let sources: Vec<_> = sources.iter().map(|source| literal(&source.name)).collect();
        format!("{}({})", runs.iter().map(run).collect::<String>(), sources.join("; "))
    }
}

fn markdown_grid(columns: &[String], rows: &[Row]) -> String {
    let line = |cells: &[String]| {
        cells.iter().map(|cell| format!("| {} ", literal(cell))).collect::<String>() + "|\n"
    };
    let header = line(columns);
    let rule = "|---".repeat(columns.len());
    let body: String = rows.iter().map(|row| line(&row.cells)).collect();
    format!("{header}{rule}|\n{body}\n")
}

/// Lists the cells after the row's name, and opens one more item for the rest of the row's note.
fn cells_as_sublist(columns: &[String], row: &Row) -> String {
    let item = |(column, cell): (&String, &String)| {
        format!("  - **{}:** {}\n", literal(column), literal(cell))
    };
    let items: String = columns.iter().zip(&row.cells).skip(1).map(item).collect();
    format!("\n{items}  -")
}

/// Returns the line of a block that selects a view. The main picture needs no such line.
fn view_option(id: Option<&str>) -> String {
    id.map_or_default(|id| format!("view = {id}\n"))
}

fn duality(duality: &Duality) -> String {
    let poles = duality.poles.each_ref().map(|pole| {
        format!(
            "- **{}.** {} {}.\n",
            pole.name,
            literal(&pole.description),
            literal(&pole.run.description)
        )
    });
    let [first, second] = duality.runs().map(|run| &run.link);
    let poles = poles.concat();
    let title = duality.title();
    let view = view_option(duality.poles[0].run.view.as_deref());
    format!(
        "{poles}\n```bivalent\n{first}\nagainst = {second}\ncaption = {title}\n\
         {view}actions = none\nreveal = interaction\n```\n"
    )
}

/// Returns the item with the requested id, or an error that lists the valid ids.
fn find<T>(
    (kind, id): (&str, &str),
    items_by_id: impl Iterator<Item = (impl ToString, T)>,
) -> Result<T, String> {
    let (ids, mut items): (Vec<_>, Vec<_>) =
        items_by_id.map(|(id, item)| (id.to_string(), item)).unzip();
    let found = ids.iter().position(|known| known == id).map(|index| items.swap_remove(index));
    found.ok_or_else(|| format!("unknown {kind} {id:?}; expected one of {}", ids.join(", ")))
}
