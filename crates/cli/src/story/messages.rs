//! `bivalent story messages`: writes the PO file in which an author translates a story's figure.
//!
//! A *message* is one text of a picture or a button, and its English text is its *key*. The file has
//! only the messages that the story shows, because a diagram has hundreds more.

mod log;
mod place;
mod scripts;
mod survey;

use super::StoryFile;
use crate::{ExitStatus, input_file, text};
use anyhow::{Context, Result, anyhow, bail, ensure};
use content::languages;
use content::story::locale::Locale;
use content::story::{Problem, ProblemKind, Story};
use place::Place;
use po_files::{Message, Status, former_keys};
use scene::metrics::without_line_breaks;
use site::files;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::PathBuf;

/// The largest number of messages that a warning lists.
const LISTED_MAX: usize = 10;

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    source: StoryFile,
    /// The PO file to write or update. The default is the file that the story's
    /// key messages names, or else NAME.LANGUAGE.po beside the story
    #[arg(short, long, value_name = "FILE", verbatim_doc_comment)]
    output: Option<PathBuf>,
    /// The language's tag, such as de, if the story has no key language yet
    #[arg(long, value_name = "LANGUAGE")]
    lang: Option<String>,
    /// Also list the messages that a reader meets by opening the controls or Share,
    /// or by intervening in the run, and those that a built-in language translates
    #[arg(long, verbatim_doc_comment)]
    all: bool,
    /// Write no file, but print a JSON object with the translation of
    /// each message that has one. A plural message has its singular
    #[arg(long, verbatim_doc_comment, conflicts_with_all = ["output", "lang"])]
    json: bool,
}

/// Writes or updates the file, and reports how many messages need translating.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    if args.json {
        return print_json(args, out);
    }
    let stories = args.source.untranslated_stories()?;
    let tag = &args.language(&stories)?;
    let named = stories[0].messages.as_deref().map(|file| args.source.sibling(file));
    let default = || args.source.sibling(&format!("{}.{tag}.po", args.source.stem(&stories[0])));
    let file = args.output.clone().or_else(|| named.clone()).unwrap_or_else(default);
    let name = file.display().to_string();
    let existing = file.exists().then(|| input_file::read_input(&name, &name)).transpose()?;
    let statuses = |po: &str| po_files::statuses(po).map_err(|error| anyhow!("{name}:{error}"));
    let kept = existing.as_deref().filter(|po| !po.trim().is_empty()).map(statuses).transpose()?;
    for story in &stories {
        // This reports an invalid step with its line.
        args.source.problems(story, |_| {})?;
    }
    let messages = args.messages(&stories, tag, &kept.unwrap_or_default())?;
    let po = po_files::write_po(tag, &messages, existing.as_deref())
        .map_err(|error| anyhow!("{name}:{error}"))?;
    files::write(&file, &po)?;
    let translated = statuses(&po)?.into_values().filter(|it| *it == Status::Translated).count();
    let total = text::pluralize(messages.len() as u64, "message");
    writeln!(out, "{name}: {total}, {} to translate", messages.len() - translated)?;
    if named.as_ref() != Some(&file) {
        let folder = args.source.sibling("");
        let path = file.strip_prefix(folder).unwrap_or(&file).display().to_string();
        writeln!(out, "To use the file, write these lines under [[examples]]:")?;
        if stories[0].language.is_none() {
            writeln!(out, "language = {tag:?}")?;
        }
        writeln!(out, "messages = {}", serde_json::json!(path))?;
    }
    Ok(ExitStatus::Holds)
}

fn print_json(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let mut story = args.source.only_story()?;
    let locale = story.locale.take();
    let stories = [story];
    let mut shown = shown_messages(&stories)?;
    if args.all {
        add_explored(&mut shown, &stories)?;
    }
    let translated = |(_, key)| Some((key, without_line_breaks(locale.as_ref()?.get(key)?)));
    let messages: BTreeMap<_, _> = shown.into_iter().filter_map(translated).collect();
    writeln!(out, "{}", serde_json::json!(messages))?;
    Ok(ExitStatus::Holds)
}

impl Args {
    /// Returns the tag of the file's language. All stories must share one file.
    fn language(&self, stories: &[Story]) -> Result<String> {
        let (name, first) = (self.source.name(), &stories[0]);
        ensure!(
            stories.iter().all(|it| it.language == first.language && it.messages == first.messages),
            "the stories of {name} differ in language or messages; select one with --example ID"
        );
        let chosen = self.lang.as_deref().map(po_files::tag::parse).transpose();
        let chosen = chosen.map_err(|message| anyhow!("--lang: {message}"))?;
        let tag = match (first.language.as_deref(), chosen.as_deref()) {
            (Some(own), Some(other)) if own != other => {
                bail!("--lang {other:?}: {name} has the language {own:?}; change its key language")
            }
            (own, other) => own.or(other).with_context(|| {
                format!(
                    "{name} has no key language; name the language with --lang, as in --lang de"
                )
            })?,
        };
        Ok(tag.to_owned())
    }

    /// Returns the messages for the file. `kept` has those that the author has translated, which
    /// stay as long as a reader can meet them.
    fn messages(
        &self,
        stories: &[Story],
        tag: &str,
        kept: &BTreeMap<String, Status>,
    ) -> Result<Vec<Message>> {
        let mut shown = shown_messages(stories)?;
        if self.all || !kept.keys().all(|key| is_shown(key, &shown)) {
            add_explored(&mut shown, stories)?;
        }
        let built_in = languages::find(tag).map_or_default(|it| it.whole().messages);
        shown.retain(|(place, key)| {
            let is_needed = *place < Place::Exploring && !built_in.contains_key(*key);
            let is_kept =
                kept.contains_key(*key) || former_keys(key).any(|it| kept.contains_key(it));
            self.all || is_needed || is_kept
        });
        let message = |(place, key): (Place, &str)| Message {
            key: key.to_owned(),
            references: vec![place.name().to_owned()],
        };
        Ok(shown.into_iter().map(message).collect())
    }
}

/// Returns true if a key is the present or a former key of a shown message.
fn is_shown(key: &str, shown: &[(Place, &str)]) -> bool {
    shown.iter().any(|(_, other)| *other == key || former_keys(other).any(|former| former == key))
}

/// Returns each message of the stories once, with its most visible place, in the order of the places.
/// Of the figure's own messages, those that a reader meets only by exploring are left out.
fn shown_messages(stories: &[Story]) -> Result<Vec<(Place, &'static str)>> {
    let mut messages = Vec::new();
    for story in stories {
        messages.extend(scripts::messages(story));
        messages.extend(survey::messages(story, false)?);
    }
    messages.sort_by_key(|(place, _)| *place);
    let mut seen = BTreeSet::new();
    messages.retain(|(_, key)| seen.insert(*key));
    Ok(messages)
}

/// Adds the messages that a reader meets only by exploring. Finding them takes a few seconds.
fn add_explored(messages: &mut Vec<(Place, &'static str)>, stories: &[Story]) -> Result<()> {
    let mut seen: BTreeSet<_> = messages.iter().map(|(_, key)| *key).collect();
    for story in stories {
        let keys = survey::messages(story, true)?.into_iter().map(|(_, key)| key);
        messages.extend(keys.filter(|key| seen.insert(key)).map(|key| (Place::Exploring, key)));
    }
    messages.sort_by_key(|(place, _)| *place);
    Ok(())
}

/// Removes the author's translations of all messages that `story messages` lists only with `--all`.
///
/// # Errors
/// Fails if a step's link is invalid.
pub fn drop_optional_translations(story: &mut Story) -> Result<()> {
    let mut needed = shown_messages(std::slice::from_ref(story))?;
    needed.retain(|(place, _)| *place < Place::Exploring);
    if let Some(own) = story.locale.as_mut().and_then(|locale| locale.own.as_mut()) {
        own.retain(|key| needed.iter().any(|(_, other)| *other == key));
    }
    Ok(())
}

/// Returns the warnings about the messages that a valid story still shows in English.
///
/// # Errors
/// Fails if a step's link is invalid.
pub fn warnings(story: &Story, locale: &Locale) -> Result<Vec<Problem>> {
    if locale.tag.split('-').next() == Some("en") {
        return Ok(Vec::new());
    }
    let stories = std::slice::from_ref(story);
    let mut shown = shown_messages(stories)?;
    let mut missing = shown.clone();
    missing.retain(|(place, key)| *place < Place::Exploring && locale.get(key).is_none());
    if missing.is_empty() {
        return Ok(Vec::new());
    }
    let line = story.line_of(if story.messages.is_some() { "messages" } else { "language" });
    let warning = |heading: &str, keys: Vec<&str>| Problem {
        line,
        message: format!("{heading} ({}):{}", keys.len(), listed(&keys)),
        kind: ProblemKind::Warning,
    };
    let heading = "messages that appear in English; run story messages, and translate them";
    let mut warnings = vec![warning(heading, missing.into_iter().map(|(_, key)| key).collect())];
    if let Some(own) = &locale.own {
        let unused = |shown: &[(Place, &str)]| -> Vec<&str> {
            let keys = own.messages.keys().map(String::as_str);
            keys.filter(|key| !is_shown(key, shown)).collect()
        };
        if !unused(&shown).is_empty() {
            add_explored(&mut shown, stories)?;
        }
        let unused = unused(&shown);
        if !unused.is_empty() {
            let heading = "translated messages that this release has reworded, or that the story \
                           no longer shows";
            warnings.push(warning(heading, unused));
        }
    }
    Ok(warnings)
}

/// Returns the English texts of the first keys, each on a new line.
fn listed(keys: &[&str]) -> String {
    let line = |key: &&str| format!("\n  {:?}", i18n::english(key, 1));
    let lines: String = keys.iter().take(LISTED_MAX).map(line).collect();
    match keys.len().saturating_sub(LISTED_MAX) {
        0 => lines,
        more => format!("{lines}\n  and {more} more"),
    }
}
