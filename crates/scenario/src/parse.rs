//! Splits a scenario's text into its link and its statements.

mod grammar;
mod suggestion;
mod tokens;

use crate::error::ScenarioError;
use crate::statement::{Line, Scenario};
use i18n::tr;
use params::Link;

/// The largest number of statements in a scenario.
pub const STATEMENTS_MAX: usize = 500;

/// The largest size of a scenario's text in bytes.
pub const BYTES_MAX: usize = 64 * 1024;

/// Parses a scenario, without looking at its diagram.
///
/// # Errors
/// Fails if the text exceeds a limit, does not start with a link, or has an invalid line.
pub fn parse(text: &str) -> Result<Scenario, ScenarioError> {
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
    let mut lines = content_lines(text);
    let (link_line, address) = lines.next().unwrap_or((1, ""));
    let link = link(link_line, address)?;
    let zoom = address.split(['?', '&', '#']).find_map(|pair| pair.strip_prefix("zoom="));
    let statements = lines.map(|it| line(it).ok_or_else(|| suggestion::error(it)));
    let statements = statements.collect::<Result<_, _>>()?;
    Ok(Scenario { link, zoom: zoom.map(str::to_owned), link_line, statements })
}

/// Returns the number and the content of each line that is neither blank nor a comment.
pub fn content_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = text.lines().map(|line| {
        let line = without_bullet(line.trim_start_matches('\u{feff}').trim());
        line.strip_suffix(['.', '。']).unwrap_or(line).trim()
    });
    (1..).zip(lines).filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
}

/// Parses one of the [`content_lines`].
pub fn line((number, text): (usize, &str)) -> Option<Line> {
    let statement = grammar::statement(&tokens::split(text)?)?;
    Some(Line { number, text: text.to_owned(), statement })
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

fn link(number: usize, address: &str) -> Result<Link, ScenarioError> {
    let (mut link, warnings) = Link::parse(address);
    link.diagram.make_ascii_lowercase();
    link.fingerprint = None;
    if link.diagram.is_empty() || link.diagram.contains(' ') || line((number, address)).is_some() {
        let message = tr!("A scenario starts with a link, which names a diagram and its settings.");
        return Err(ScenarioError::new(number, message).suggesting("cap?n=3"));
    }
    if let Some(warning) = warnings.into_iter().next() {
        return Err(ScenarioError::new(number, warning.message));
    }
    if !std::mem::take(&mut link.ev).is_empty() {
        let message = tr!("The link cannot have the key ev, because the statements replace it.");
        return Err(ScenarioError::new(number, message).suggesting(link.to_string()));
    }
    Ok(link)
}
