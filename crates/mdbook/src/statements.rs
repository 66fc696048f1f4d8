//! The statements of a block that holds a scenario. They compile to the block's link, so everything
//! else treats such a block like any other, and checks the link that readers get. With the switch
//! `perform`, that link also carries the text. The switch is on by default if a reader can change
//! the run.

use crate::block::Block;
use crate::error::BlockError;
use content::story::locale::in_english;
use params::Link;

/// Replaces the link of a block that has a scenario with the compiled link. The block's body starts
/// at `first_line`. The scenario's warnings become warnings of the block, even after an error.
///
/// # Errors
/// Fails if the scenario is invalid, if one of its expectations is false, or if the block has
/// `perform` and a text that is too long for its link.
pub fn compile(block: &mut Block, first_line: usize) -> Result<(), BlockError> {
    let perform = block.switch("perform").map(|option| option.line);
    let Some(text) = &block.scenario else { return Ok(()) };
    if let Some(option) = block.switch("opening").or(block.option("story")) {
        let message =
            format!("{} cannot be combined with a scenario, which has its own run", option.key);
        return Err(option.error(message));
    }
    let at = |line: usize, message| BlockError::new(first_line + line.saturating_sub(1), message);
    let compiled = in_english(|| scenario::compile(text, catalogue::ENTRIES));
    let warnings = compiled.as_ref().map_or_else(|error| &error.warnings, |it| &it.warnings);
    for warning in warnings {
        block.warnings.push(at(warning.line, warning.message.clone()));
    }
    let compiled = compiled.map_err(|it| at(it.line, in_english(|| it.explanation())))?;
    if let Some(line) = compiled.unmet().next() {
        let actual = line.expectation.as_ref().map_or("", |result| &result.message);
        return Err(at(line.line, format!("the expectation is false: {actual}")));
    }
    block.link = match perform {
        Some(line) => scenario::with_text(&compiled.link, text).ok_or_else(|| {
            let advice = "shorten it, or write perform = false";
            BlockError::new(line, format!("perform: the text is too long for a link; {advice}"))
        })?,
        None => compiled.link,
    };
    // Each performance finds the numbers again.
    block.uses_message_numbers = compiled.uses_message_numbers && perform.is_none();
    let numbered = compiled.lines.iter().find(|line| line.uses_message_numbers);
    if let Some(line) = numbered.filter(|_| block.uses_message_numbers && block.has_controls()) {
        let advice = "remove perform = false, or write bare without params, actions and controls";
        block.warnings.push(at(line.line, format!("{NUMBERS_WARNING}; {advice}")));
    }
    keep_names(block);
    Ok(())
}

/// The warning about a scenario that depends on message numbers, in a figure that a reader can change.
pub const NUMBERS_WARNING: &str = "this scenario loses or holds single messages by their numbers, \
                                   which may shift when a reader changes the run";

/// Adds the scenario's names to the option `names`, which replaces all names of the link.
fn keep_names(block: &mut Block) {
    let Some(option) = block.options.iter_mut().find(|it| it.key == "names") else { return };
    let id = |item: &str| item.split(':').next().unwrap_or_default().trim().to_owned();
    let renamed: Vec<String> = figure::names::items(&option.value).into_iter().map(id).collect();
    let compiled = Link::parse(&block.link).0.names;
    let kept =
        figure::names::items(&compiled).into_iter().filter(|item| !renamed.contains(&id(item)));
    let items = kept.chain([option.value.as_str()]).filter(|item| !item.is_empty());
    option.value = items.collect::<Vec<_>>().join(",");
}
