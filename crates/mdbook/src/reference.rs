//! Blocks that name a part of the reference material in the `chapter` crate, such as
//! `table results`. Each block expands to Markdown, in which figures are ordinary `bivalent`
//! blocks.

use crate::output::{OutputTarget, literal};
use chapter::reference::tours::{self, DISTANCES, QUIZ, Question, TOURS, Tour, TourStep};
use chapter::reference::{
    DEBUGGING, DUALITIES, Duality, INSIGHTS, Insight, Row, Run, Source, TABLES, Table,
};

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
    pub fn named(&mut self, body: &str) -> Option<Result<String, String>> {
        let (kind, id) = body.trim().split_once(char::is_whitespace).unwrap_or((body.trim(), ""));
        let asked = (kind, id.trim());
        let tables = TABLES.iter().chain([&DEBUGGING]);
        Some(match kind {
            "table" => find(asked, tables.map(|it| (it.id, it))).map(|it| self.table(it)),
            "insight" => find(asked, (1..).zip(INSIGHTS)).map(|it| self.insight(it)),
            "stop" => find(asked, tours::all_steps().map(|it| (it.id, it))).map(|it| self.stop(it)),
            "tour" => find(asked, TOURS.iter().map(|it| (it.id, it))).map(|it| self.tour(it)),
            "duality" => find(asked, DUALITIES.iter().map(|it| (it.id, it))).map(duality),
            "quiz" if id.is_empty() => Ok(QUIZ.iter().map(|it| self.stop(it)).collect()),
            _ => return None,
        })
    }

    /// Returns the "Answers" section that ends the chapter, or an empty string if there are no
    /// answers.
    pub fn answers(self) -> String {
        let line = |(number, answer)| format!("{number}. {answer}\n");
        let lines: String = (1..).zip(self.answers).map(line).collect();
        if lines.is_empty() { lines } else { format!("\n\n## Answers\n\n{lines}") }
    }

    fn table(&self, Table { title, about, head, rows, .. }: &Table) -> String {
        // More columns leave a word a line on a book's page: each row becomes a list.
        let is_wide = head.len() > 5;
        let cells = |cells: &[&str]| {
            cells.iter().map(|it| format!("| {} ", literal(it))).collect::<String>()
        };
        let row = |row: &Row| format!("{}|\n", cells(row.cells));
        let note = |row: &Row| {
            let said = lessons::erratum(row.said);
            let said =
                said.map(|it| format!("Often said: {} In fact: {} ", it.claim, it.correction));
            let [name, said] = [row.cells[0], &said.unwrap_or_default()].map(literal);
            let field = |(name, text): (&&str, &&str)| {
                format!("  - **{}:** {}\n", literal(name), literal(text))
            };
            let fields = head.iter().zip(row.cells).skip(1).map(field);
            let lead = if is_wide {
                format!("\n{}  -", fields.collect::<String>())
            } else {
                String::new()
            };
            format!("- *{name}.*{lead} {said}{}\n", self.shown(row.runs, row.sources))
        };
        let grid = format!(
            "{}|\n{}|\n{}\n",
            cells(head),
            "|---".repeat(head.len()),
            rows.iter().map(row).collect::<String>()
        );
        format!(
            "**{}.** {}\n\n{}{}",
            literal(title),
            literal(about),
            if is_wide { "" } else { &grid },
            rows.iter().map(note).collect::<String>()
        )
    }

    fn insight(&mut self, it: &Insight) -> String {
        let [thesis, why, model] = [it.thesis, it.why, it.model].map(literal);
        let question = self.question(&Question { words: it.question, answer: it.answer });
        format!(
            "> **{thesis}.** {why} *{model}*\n>\n> {}\n\n{question}",
            self.shown(it.runs, it.sources)
        )
    }

    fn tour(&mut self, tour: &Tour) -> String {
        let stops: String = tour.stops.iter().map(|it| self.stop(it)).collect();
        let test = |(distance, it)| format!("*{distance}.* {}", self.question(it));
        let tests: String = DISTANCES.iter().zip(&tour.transfer).map(test).collect();
        format!("{}\n\n{stops}### Transfer tests\n\n{tests}", literal(tour.about))
    }

    fn stop(&mut self, it: &TourStep) -> String {
        let [title, story, predict, right, lesson] =
            [it.title, it.story, it.predict, it.choices[it.right], it.lesson].map(literal);
        let choices: String = it.choices.iter().map(|it| format!("- {}\n", literal(it))).collect();
        let answer =
            self.answer(format!("**{right}.** {lesson} {}", self.shown(&[it.run], &[it.source])));
        let figure = format!(
            "```bivalent\n{}\ncaption = {}\n{}reveal = interaction\n```",
            it.run.link,
            it.title,
            view(&it.run)
        );
        let question = self.question(&it.question);
        format!(
            "### {title}\n\n{story}\n\n**Predict.** {predict}\n\n{choices}\n{figure}\n\n{answer}{question}"
        )
    }

    fn question(&mut self, Question { words, answer }: &Question) -> String {
        format!("**Question.** {}\n\n{}", literal(words), self.answer(literal(answer)))
    }

    /// The way to an answer at the chapter's end. HTML has it folded away here as well; paper cannot unfold it.
    fn answer(&mut self, answer: String) -> String {
        let number = self.answers.len() + 1;
        let folded =
            format!("<details><summary>Answer {number}</summary>\n\n{answer}\n\n</details>\n\n");
        self.answers.push(answer);
        if self.book.html { folded } else { format!("*See answer {number}.*\n\n") }
    }

    /// Links to runs, and their sources.
    fn shown(&self, runs: &[Run], sources: &[Source]) -> String {
        let run = |run: &Run| match self.book.base {
            Some(base) => format!("[{}](<{base}{}>). ", literal(&run.sentence()), run.page()),
            None => format!("{}. ", literal(&run.sentence())),
        };
        let sources: Vec<_> = sources.iter().map(|source| literal(source.name)).collect();
        format!("{}({})", runs.iter().map(run).collect::<String>(), sources.join("; "))
    }
}

/// The line of a block that chooses the view of a run, if it needs one.
fn view(run: &Run) -> String {
    run.view.map(|view| format!("view = {view}\n")).unwrap_or_default()
}

fn duality(duality: &Duality) -> String {
    let poles = duality.poles.map(|it| {
        format!("- **{}.** {} {}.\n", it.name, literal(it.words), literal(&it.run.sentence()))
    });
    let [one, other] = duality.poles.map(|pole| pole.run.link);
    let (poles, title, view) = (poles.concat(), duality.title(), view(&duality.poles[0].run));
    format!(
        "{poles}\n```bivalent\n{one}\nagainst = {other}\ncaption = {title}\n{view}actions = none\nreveal = interaction\n```\n"
    )
}

fn find<T>(
    (kind, id): (&str, &str),
    all: impl Iterator<Item = (impl ToString, T)>,
) -> Result<T, String> {
    let (ids, mut all): (Vec<_>, Vec<_>) = all.map(|(id, it)| (id.to_string(), it)).unzip();
    let found = ids.iter().position(|known| known == id).map(|at| all.swap_remove(at));
    found.ok_or_else(|| format!("unknown {kind} {id:?}; expected one of {}", ids.join(", ")))
}
