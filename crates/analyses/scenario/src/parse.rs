//! Splits a scenario's text into its link and its statements.

mod first_line;
mod grammar;
mod lookalikes;
mod note;
mod punctuation;
mod suggestion;
mod tokens;

use self::punctuation::Processes;
use crate::characters::without_strays;
use crate::error::ScenarioError;
use crate::statement::{Line, Scenario};
use crate::stores::{DIAGRAMS, Entries};
use crate::warning::{Ambiguities, Ambiguity};
use i18n::tr;
use params::Link;

/// The largest number of statements in a scenario.
pub const STATEMENTS_MAX: usize = 500;

/// The largest size of a scenario's text in bytes.
pub const BYTES_MAX: usize = 64 * 1024;

/// Parses a scenario as a reader sees it, without checking its settings or performing it.
///
/// # Errors
/// Fails if the text exceeds a limit, does not start with a link, or has an invalid line.
pub fn parse(text: &str, entries: Entries<'_>) -> Result<Scenario, ScenarioError> {
    let (scenario, error) = apparent(text, entries, &mut Vec::new())?;
    error.map_or(Ok(scenario), Err)
}

/// Returns the diagram that a text needs, if its first line names one that takes scenarios.
#[must_use]
pub fn diagram(text: &str) -> Option<&'static str> {
    let (link, _) = unfinished(text, &[]);
    DIAGRAMS.into_iter().find(|id| id.eq_ignore_ascii_case(&link.diagram))
}

/// Returns true if a line is a whole statement, whatever its names mean.
#[must_use]
pub fn is_statement(line: &str) -> bool {
    parse(&format!("cap\n{line}"), &[]).is_ok_and(|it| it.statements.len() == 1)
}

/// Returns the apparent reading of the valid lines, and the error of the first invalid statement.
pub fn apparent(
    text: &str,
    entries: Entries<'_>,
    ambiguities: &mut Ambiguities,
) -> Result<(Scenario, Option<ScenarioError>), ScenarioError> {
    check_limits(text)?;
    let lines = visible_lines(text, ambiguities);
    let (link_line, address) = lines.first().map_or((1, ""), |(number, it)| (*number, it));
    let mut scenario =
        start(link_line, &first_line::address((link_line, address), entries, ambiguities))?;
    let rest = lines.get(1..).unwrap_or_default();
    let (statements, invalid) = statements(&scenario.link, rest, ambiguities);
    scenario.statements = statements;
    let protocol = crate::protocol::of_diagram(&scenario.link.diagram);
    Ok((scenario, invalid.map(|line| suggestion::error(line, protocol))))
}

/// Returns the literal reading of a text, if it has one.
pub fn literal(text: &str) -> Option<Scenario> {
    check_limits(text).ok()?;
    let mut lines = content_lines(text);
    let (link_line, address) = lines.next()?;
    let scenario = start(link_line, address).ok()?;
    Some(Scenario { statements: lines.map(line).collect::<Option<_>>()?, ..scenario })
}

/// Returns the link and the valid statements of a text that may be unfinished or too long.
pub fn unfinished(text: &str, entries: Entries<'_>) -> (Link, Vec<Line>) {
    let ignored = &mut Vec::new();
    let mut lines = visible_lines(&text[..text.floor_char_boundary(BYTES_MAX)], ignored);
    lines.truncate(1 + STATEMENTS_MAX);
    let Some(((number, address), rest)) = lines.split_first() else { return Default::default() };
    let (link, _) = Link::parse(&first_line::address((*number, address), entries, ignored));
    let (statements, _) = statements(&link, rest, ignored);
    (link, statements)
}

fn check_limits(text: &str) -> Result<(), ScenarioError> {
    if text.len() > BYTES_MAX {
        let line = text.bytes().take(BYTES_MAX).filter(|byte| *byte == b'\n').count() + 1;
        let message =
            tr!("A scenario can have at most {size} KB of text.", size = BYTES_MAX / 1024);
        return Err(ScenarioError::new(line, message));
    }
    if let Some((line, _)) = content_lines(text).nth(1 + STATEMENTS_MAX) {
        let message =
            tr!("A scenario can have at most {limit} statements.", limit = STATEMENTS_MAX);
        return Err(ScenarioError::new(line, message));
    }
    Ok(())
}

/// Returns the valid statements, and the first invalid line.
fn statements<'a>(
    link: &Link,
    lines: &'a [(usize, String)],
    ambiguities: &mut Ambiguities,
) -> (Vec<Line>, Option<(usize, &'a str)>) {
    let lines = || lines.iter().map(|(number, text)| (*number, text.as_str()));
    let mut processes = Processes::in_link(link);
    let requests: Vec<_> = lines().filter_map(|it| punctuation::read(it, &processes)).collect();
    processes.add_clients(requests.iter().map(|(line, _)| line));
    let (mut statements, mut quotations, mut invalid) = (Vec::new(), Vec::new(), None);
    for line in lines() {
        if let Some((statement, quoted)) = punctuation::read(line, &processes) {
            statements.push(statement);
            quotations.extend(quoted);
        } else {
            invalid.get_or_insert(line);
        }
    }
    lookalikes::unquote(&mut statements, &quotations.into_iter().collect());
    lookalikes::unify(link, &mut statements, ambiguities);
    (statements, invalid)
}

/// Returns a line without its bullet and, unless it is a note, its full stop. A comment gives an empty text.
fn content(line: &str) -> &str {
    let line = without_bullet(line.trim_start_matches('\u{feff}').trim());
    let line =
        line.strip_suffix(['.', '。']).filter(|_| !note::is_note(line)).unwrap_or(line).trim();
    if line.starts_with('#') { "" } else { line }
}

/// Returns the number and the content of each line that is neither blank nor a comment.
fn content_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    (1..).zip(text.lines().map(content)).filter(|(_, line)| !line.is_empty())
}

/// Returns the lines of a text that are neither blank nor a comment.
pub fn without_comment_lines(text: &str) -> String {
    let lines = text.lines().filter(|line| !content(line).is_empty());
    lines.map(|line| line.trim_start_matches('\u{feff}')).collect::<Vec<_>>().join("\n")
}

/// Returns the [`content_lines`] without stray invisible characters and full-width comments.
fn visible_lines(text: &str, ambiguities: &mut Ambiguities) -> Vec<(usize, String)> {
    let mut lines = Vec::new();
    for (number, typed) in (1..).zip(text.lines()).filter(|(_, it)| !content(it).is_empty()) {
        if note::is_note(content(typed)) {
            lines.push((number, content(typed).to_owned()));
            continue;
        }
        let (visible, strays) = without_strays(typed.trim_start_matches('\u{feff}'));
        ambiguities.extend(strays.into_iter().map(|it| (number, Ambiguity::Invisible(it))));
        let visible = content(&visible);
        let is_comment = visible.starts_with('＃') && line((number, visible)).is_none();
        if !visible.is_empty() && !is_comment {
            lines.push((number, visible.to_owned()));
        }
    }
    lines
}

/// Parses the content of a line that has only the grammar's own punctuation.
fn line((number, text): (usize, &str)) -> Option<Line> {
    if let Some(note) = note::line(number, text) {
        return Some(note);
    }
    let statement = grammar::statement(&tokens::split(text)?)?;
    Some(Line { number, text: text.to_owned(), comment: String::new(), statement })
}

/// Returns a name as an author must write it: in quotation marks, unless it is one plain word.
pub fn spelled(name: &str) -> String {
    let is_plain = matches!(tokens::split(name).as_deref(), Some([it]) if it.name() == Some(name));
    if is_plain { name.to_owned() } else { format!("\"{name}\"") }
}

fn without_bullet(line: &str) -> &str {
    let (first, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    let is_number = first.strip_suffix(['.', ')']).is_some_and(|it| it.parse::<u32>().is_ok());
    if is_number || ["-", "*", "+", "–", "—"].contains(&first) {
        rest
    } else {
        line.trim_start_matches(['•', '◦', '‣', '·'])
    }
}

/// Returns a scenario that has its link, but no statements yet.
fn start(link_line: usize, address: &str) -> Result<Scenario, ScenarioError> {
    let (mut link, warnings) = Link::parse(address);
    link.diagram.make_ascii_lowercase();
    (link.fingerprint, link.scenario) = (None, None);
    let error = |message: &str| Err(ScenarioError::new(link_line, message));
    if link.diagram.is_empty() || link.diagram.contains(' ') || line((1, address)).is_some() {
        return error(tr!(
            "A scenario starts with a link, which names a diagram and its settings. Add a first \
             line such as cap?n=3."
        ));
    }
    if let Some(warning) = warnings.first() {
        return error(&warning.message);
    }
    if !link.ev.is_empty() {
        return error(tr!("The link cannot have the key ev, because the statements replace it."));
    }
    if !link.notes.is_empty() {
        return error(tr!(
            "The link cannot have the key notes. Write a line such as \"note at A: your text\"."
        ));
    }
    let zoom = address.split(['?', '&', '#']).find_map(|pair| pair.strip_prefix("zoom="));
    Ok(Scenario { link, zoom: zoom.map(str::to_owned), link_line, statements: Vec::new() })
}
