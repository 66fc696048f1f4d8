//! The language of a block's images, printed labels and live figure.

use crate::block::Block;
use crate::error::BlockError;
use crate::story::read_text;
use content::languages;
use content::story::Story;
use content::story::locale::Locale;
use std::path::Path;

/// Returns the language of a block, unless it is the book's. Also gives the block the option
/// `language`, for the element. The block's own option comes first, then its story's language, and
/// then the book's. `folder` holds the chapter.
///
/// # Errors
/// Fails if the story's translations are invalid.
pub fn load(
    block: &mut Block,
    story: Option<&Story>,
    book_language: Option<&str>,
    folder: Option<&Path>,
) -> Result<Option<Locale>, BlockError> {
    let of_story = story.and_then(|story| story.language.as_deref());
    let tag = block.value("language").or(of_story);
    // A block that asks for another language than its story does not use the story's translations.
    let messages = story.and_then(|story| story.messages.as_deref());
    let messages = messages.filter(|_| of_story.is_none() || of_story == tag);
    let locale = match (messages.zip(block.value("story")), &block.translation) {
        (Some((messages, story_name)), _) => Some(read_po(tag, messages, story_name, folder)),
        (None, Some(json)) => Some(Locale::from_json(tag, json)),
        _ if tag.is_none() || tag == book_language => None,
        _ => Some(Locale::new(tag, None)),
    };
    let locale = locale.transpose().map_err(|message| BlockError::new(block.line, message))?;
    let chosen = locale.as_ref().map(|locale| locale.tag.as_str()).or(book_language);
    if let Some(tag) = chosen {
        block.set_default("language", tag);
    }
    Ok(locale)
}

/// Returns the site's folder for the pages in a block's language. It is empty unless that language
/// is built in.
pub fn site_folder(block: &Block) -> String {
    let language = block.value("language").and_then(languages::find);
    language.map_or_default(|language| format!("{}/", language.tag))
}

/// Reads the PO file `messages`, which is beside the story that `FILE` or `FILE#ID` names.
fn read_po(
    tag: Option<&str>,
    messages: &str,
    story_name: &str,
    folder: Option<&Path>,
) -> Result<Locale, String> {
    let story_file = story_name.split('#').next().unwrap_or_default();
    let file = Path::new(story_file).with_file_name(messages).display().to_string();
    Locale::new(tag, Some((&file, &read_text(&file, folder)?)))
}
