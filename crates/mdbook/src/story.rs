//! The story of a block: a sequence of captioned moments, called steps. It comes from a story file
//! or from the block's own list of steps.

use crate::block::{Block, link_from_address};
use crate::error::BlockError;
use crate::output::OutputTarget;
use crate::steps::BlockStep;
use catalogue::ENTRIES;
use content::story::{self, Problem, ProblemKind, ReachedStep, Story};
use params::Link;
use serde_json::json;
use std::fs;
use std::io::{self, Write as _};
use std::path::Path;

/// Returns the story of a block, if it has one. If the block names a story file, this function
/// fills in the block's link and steps, and any options that the block lacks. `folder`
/// holds the chapter.
///
/// # Errors
/// Fails if the file cannot be read, or if the story is malformed.
pub fn load(block: &mut Block, folder: Option<&Path>) -> Result<Option<Story>, BlockError> {
    let mut story = match block.option("story").cloned() {
        Some(file) => {
            let story = read(&file.value, folder).map_err(|message| file.error(message))?;
            copy_into_block(block, &story, file.line)?;
            story
        }
        None if block.steps.is_empty() => return Ok(None),
        None => from_steps(block)?,
    };
    story.names = block.names();
    // As in the live figure, a step without a view has the block's view.
    let view = block.entry().and_then(|it| block.view(&it.open(&Link::parse(&block.link).0)));
    for step in story.steps.iter_mut().filter(|step| step.view.is_none()) {
        step.view.clone_from(&view);
    }
    Ok(Some(story))
}

/// Computes the story of a block, and calls `visit` at each step.
///
/// # Errors
/// Fails at the first step that does not fit its run, or whose expectation is not met.
/// Outdated wording and a highlight that is not drawn go to the book's collectors, if it has them.
pub fn play(
    story: &Story,
    block: &Block,
    book: OutputTarget<'_>,
    visit: impl FnMut(ReachedStep<'_>),
) -> Result<(), BlockError> {
    let located = |problem: &Problem| match block.option("story") {
        Some(file) => file.error(in_file(&file.value, problem)),
        None => {
            let index = story.step_index_at(problem.line);
            let line = block.steps.get(index).map_or(block.line, |step| step.line);
            BlockError::new(line, format!("step {}: {}", index + 1, problem.message))
        }
    };
    if !book.checks_claims() {
        return story.play_once(ENTRIES, visit).map(drop).map_err(|problem| located(&problem));
    }
    for problem in story.play(ENTRIES, visit).map_err(|problem| located(&problem))? {
        let warnings = match problem.kind {
            ProblemKind::Error => None,
            ProblemKind::Warning => book.warnings,
            ProblemKind::Hint if book.hints.is_none() => continue,
            ProblemKind::Hint => book.hints,
            ProblemKind::Highlight => book.highlight_warnings,
        };
        warnings.ok_or_else(|| located(&problem))?.borrow_mut().push(located(&problem));
    }
    Ok(())
}

/// Reads a file whose path starts at the chapter's folder.
pub fn read_text(file: &str, folder: Option<&Path>) -> Result<String, String> {
    let bytes = fs::read(folder.unwrap_or(Path::new("")).join(file)).map_err(|error| {
        format!("cannot read {file}: {error}; the path starts at the chapter's folder")
    })?;
    let input::Decoded { text, note } =
        input::decode(bytes).map_err(|error| format!("cannot read {file}: {error}"))?;
    if let Some(note) = note {
        _ = writeln!(io::stderr(), "mdbook-bivalent: note: {}: {note}", input::escape(file));
    }
    Ok(text)
}

/// Reads the story that `FILE` or `FILE#ID` names.
fn read(name: &str, folder: Option<&Path>) -> Result<Story, String> {
    let (file, id) = name.split_once('#').unwrap_or((name, ""));
    let text = read_text(file, folder)?;
    let mut stories = story::parse(&text).map_err(|problem| in_file(name, &problem))?;
    let ids = stories.iter().map(|story| story.id.as_str()).collect::<Vec<_>>().join(", ");
    stories.retain(|story| id.is_empty() || story.id == id);
    match <[Story; 1]>::try_from(stories) {
        Ok([mut story]) => {
            story.resolve(ENTRIES);
            Ok(story)
        }
        Err(_) => Err(format!("name one story of {file} as \"{file}#ID\"; the ids are {ids}")),
    }
}

/// Formats a problem as `FILE:LINE: MESSAGE`. `name` is `FILE` or `FILE#ID`.
fn in_file(name: &str, problem: &Problem) -> String {
    format!("{}:{problem}", name.split('#').next().unwrap_or(name))
}

/// Copies a story from a file into its block. `line` is the line of the option `story`.
fn copy_into_block(block: &mut Block, story: &Story, line: usize) -> Result<(), BlockError> {
    let link = |address: &str| {
        link_from_address(address).map_err(|message| BlockError::new(line, message))
    };
    let mut previous = &story.steps[0].link;
    block.link = link(previous)?;
    for original in &story.steps {
        let mut step = original.clone();
        // An empty link means that the step continues the previous run.
        step.link = if step.link == *previous { String::new() } else { link(&step.link)? };
        previous = &original.link;
        block.steps.push(BlockStep { line, step, alt: None, marked: None });
    }
    let (verdicts, params) = (story.verdicts.as_deref(), story.params.as_deref());
    let options = [
        ("caption", story.title.as_str()),
        ("names", &story.names),
        ("verdicts", verdicts.unwrap_or_default()),
        ("params", params.unwrap_or_default()),
    ];
    for (key, value) in options {
        if !value.is_empty() {
            block.set_default(key, value);
        }
    }
    Ok(())
}

/// Converts a block's own steps to the format of a story file, so that both have the same checks.
fn from_steps(block: &Block) -> Result<Story, BlockError> {
    // JSON's strings and arrays are valid TOML. Each step takes one line.
    let table = |BlockStep { step, .. }: &BlockStep| {
        let (link, caption, highlight) =
            (json!(step.link), json!(step.caption), json!(step.highlight));
        let view = step.view.as_ref().map(|view| format!(", view = {}", json!(view)));
        let (at, view) = (step.at, view.unwrap_or_default());
        format!(
            "{{ at = '{at}s', link = {link}, caption = {caption}, highlight = {highlight}{view} }},\n"
        )
    };
    let header =
        format!("version = 2\n[[examples]]\ntitle = ''\nlink = {}\nsteps = [\n", json!(block.link));
    let file = format!("{header}{}]", block.steps.iter().map(table).collect::<String>());
    let first_step_line = header.lines().count() + 1;
    let mut stories = story::parse(&file).map_err(|Problem { line, message, .. }| {
        // Map the line of the generated file back to the step's line in the chapter.
        let step = line.checked_sub(first_step_line).and_then(|index| block.steps.get(index));
        BlockError::new(step.map_or(block.line, |step| step.line), message)
    })?;
    Ok(stories.remove(0))
}
