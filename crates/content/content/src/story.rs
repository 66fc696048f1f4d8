//! Stories: an author's own guided steps, in the format of the lesson files.
//!
//! Each `[[examples]]` table of a TOML file becomes one [`Story`]. The table's own link, time and
//! caption are its opening moment, which precedes its steps. A link such as `cap?n=5` identifies a
//! run. "The element" is `<bivalent-figure>`, which plays a story in a web page.
//!
//! A file is deserialized separately for its version, for its contents, and for the line numbers
//! that messages cite.

pub mod html;
mod incident;
mod link;
pub mod locale;
mod markdown;
mod playback;
pub mod print;
mod resolution;
mod syntax;
mod version;
pub(crate) mod warnings;

pub use incident::{Account, Date, Kind, Source};
pub use playback::ReachedStep;
pub use syntax::syntax_advice;

use crate::lessons::{Example, Lesson, Question, Span, Step};
use figure::names::{self, Names};
use locale::Locale;
use params::Link;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use std::collections::BTreeMap;
use std::fmt;
use toml::Spanned;
use version::Version;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// A sequence of captioned moments in runs of one diagram.
#[derive(Clone, Debug)]
pub struct Story {
    /// The id that selects the story in a file with several. It may be empty.
    pub id: String,
    /// The title.
    pub title: String,
    /// The display names of nodes, clients and keys, in link syntax: `A:Oslo,B:Rome`.
    pub names: String,
    /// The verdicts to show instead of the result, as the value of the element's attribute
    /// `verdicts`: ids separated by commas, or `none`.
    pub verdicts: Option<String>,
    /// The keys of the parameters whose controls are shown, separated by commas, or `none`.
    pub controls: Option<String>,
    /// The same choice as the value of the element's attribute `params`, in which a slider name may
    /// hide a key. [`Story::resolve`] replaces such keys.
    pub params: Option<String>,
    /// The value of the key `language`, which is a BCP 47 tag.
    pub language: Option<String>,
    /// The value of the key `messages`, which names a PO file relative to the story file.
    pub messages: Option<String>,
    /// The translations that those two keys select. The caller loads them, because parsing reads
    /// no other file.
    pub locale: Option<Locale>,
    /// The steps, each with its link. There is at least one. An opening moment with a caption is
    /// the first step.
    pub steps: Vec<Step>,
    /// The line of the file on which each step starts.
    lines: Vec<usize>,
    /// For each step, true if it has no `at`. The list is empty if [`Story::resolve`] has been
    /// called, or if the file's steps inherit nothing.
    inherits_moment: Vec<bool>,
    /// The lines of the story's optional keys, and the line of each name by its id.
    key_lines: BTreeMap<String, usize>,
    /// The warnings that parsing found in this story's lines.
    warnings: Vec<Problem>,
    /// If the file has no `version`, the same story as the newest version reads it.
    /// [`Story::resolve`] compares the two.
    newest_reading: Option<Box<Self>>,
    /// The warning that those two readings differ.
    version_warning: Option<Problem>,
}

/// A problem on a line of a story file or a challenge file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line number, starting at 1.
    pub line: usize,
    /// The description of the problem.
    pub message: String,
    /// The kind of the problem, which decides whether a check fails.
    pub kind: ProblemKind,
}

/// The kinds of problem in a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProblemKind {
    /// The story is invalid, or an expected fact is false.
    Error,
    /// The story can still be shown, but a strict check fails: it has a likely mistake, or the
    /// wording of a result differs from the expected text.
    Warning,
    /// A highlighted item is not shown. Any release may redraw a picture, so even a strict check
    /// passes, unless its author has asked for strict highlights.
    Highlight,
    /// A label or a control does not suit the picture. Any release may redraw it, so no check fails.
    Hint,
}

impl Problem {
    fn new(line: usize, message: impl Into<String>) -> Self {
        Self { line, message: message.into(), kind: ProblemKind::Error }
    }

    /// Creates an error at a byte offset of the file's text.
    pub(crate) fn at(text: &str, offset: usize, message: impl Into<String>) -> Self {
        Self::new(line_at(text, offset), message)
    }

    pub(crate) fn warning(line: usize, message: impl Into<String>) -> Self {
        Self { kind: ProblemKind::Warning, ..Self::new(line, message) }
    }

    fn hint(line: usize, message: impl Into<String>) -> Self {
        Self { kind: ProblemKind::Hint, ..Self::new(line, message) }
    }
}

/// Writes `LINE: MESSAGE`, to follow a file name and a colon.
impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.message)
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StoryFile {
    #[serde(rename = "version")]
    _version: Option<IgnoredAny>,
    incident: Option<Account>,
    examples: Vec<Example>,
}

/// The positions of a file's examples and steps.
#[derive(Deserialize)]
struct Outline {
    /// Only a diagram's lesson file has this key.
    prompt: Option<IgnoredAny>,
    #[serde(default)]
    examples: Vec<Spanned<ExampleOutline>>,
}

#[derive(Deserialize)]
struct ExampleOutline {
    at: Option<IgnoredAny>,
    verdicts: Option<Spanned<IgnoredAny>>,
    controls: Option<Spanned<IgnoredAny>>,
    language: Option<Spanned<IgnoredAny>>,
    messages: Option<Spanned<IgnoredAny>>,
    #[serde(default)]
    names: BTreeMap<String, Spanned<IgnoredAny>>,
    #[serde(default)]
    steps: Vec<Spanned<StepOutline>>,
}

#[derive(Deserialize)]
struct StepOutline {
    at: Option<IgnoredAny>,
}

impl ExampleOutline {
    /// Returns true for each of the opening moment and the steps that has no `at`.
    fn missing_moments(&self) -> Vec<bool> {
        let steps = self.steps.iter().map(|step| &step.get_ref().at);
        [&self.at].into_iter().chain(steps).map(Option::is_none).collect()
    }

    /// Returns the lines of the optional keys, and the line of each name by its id.
    fn key_lines(&self, text: &str) -> BTreeMap<String, usize> {
        let lists = [
            ("verdicts", &self.verdicts),
            ("controls", &self.controls),
            ("language", &self.language),
            ("messages", &self.messages),
        ];
        let lists = lists.into_iter().filter_map(|(key, value)| Some((key, value.as_ref()?)));
        let keys = self.names.iter().map(|(id, name)| (id.trim(), name)).chain(lists);
        keys.map(|(key, value)| (key.to_owned(), line_at(text, value.span().start))).collect()
    }
}

/// Reads the stories in a story file or a lesson file. There is at least one.
///
/// # Errors
/// Returns the first problem that can be found without computing a run.
pub fn parse(text: &str) -> Result<Vec<Story>, Problem> {
    parse_with_account(text).map(|(stories, _)| stories)
}

/// Reads the stories in a file, and its table `[incident]` if it has one.
pub(crate) fn parse_with_account(text: &str) -> Result<(Vec<Story>, Option<Account>), Problem> {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    let version = Version::of(text)?;
    let (mut stories, incident) = parse_as(text, version.unwrap_or(Version::First))?;
    if version.is_none() {
        for (story, newest) in stories.iter_mut().zip(parse_as(text, Version::Second)?.0) {
            story.newest_reading = Some(Box::new(newest));
        }
    }
    Ok((stories, incident))
}

fn parse_as(text: &str, version: Version) -> Result<(Vec<Story>, Option<Account>), Problem> {
    let outline: Outline = deserialize(text)?;
    if outline.examples.is_empty() {
        let message = "the file has no story; a story starts with the line [[examples]]";
        return Err(Problem::new(1, message));
    }
    let is_lesson_file = outline.prompt.is_some();
    let (incident, mut examples) = if is_lesson_file {
        (None, deserialize::<Lesson>(text)?.examples)
    } else {
        deserialize(text).map(|file: StoryFile| (file.incident, file.examples))?
    };
    if version == Version::First {
        examples.iter_mut().for_each(Example::migrate_links);
    }
    // A lesson defines the moments and the views that links inherit.
    let inherits = version == Version::Second && !is_lesson_file;
    let to_story = |(example, outline): (&Example, &Spanned<ExampleOutline>)| {
        let steps = outline.get_ref().steps.iter().map(Spanned::span);
        let spans = [outline.span()].into_iter().chain(steps);
        let lines = spans.map(|span| line_at(text, span.start)).collect();
        let mut story = Story::from_example(example, lines, outline.get_ref().key_lines(text))?;
        if inherits {
            // The opening moment may have been dropped.
            let mut missing = outline.get_ref().missing_moments();
            story.inherits_moment = missing.split_off(missing.len() - story.steps.len());
        }
        Ok(story)
    };
    let mut stories: Vec<Story> =
        examples.iter().zip(&outline.examples).map(to_story).collect::<Result<_, Problem>>()?;
    let start_lines: Vec<_> =
        outline.examples.iter().map(|it| line_at(text, it.span().start)).collect();
    for warning in warnings::control_characters(text) {
        // A warning belongs to the last story that starts at or before its line.
        let index = start_lines.iter().rposition(|start| *start <= warning.line).unwrap_or(0);
        stories[index].warnings.push(warning);
    }
    for (index, Example { id, .. }) in examples.iter().enumerate() {
        if !id.is_empty() && examples[..index].iter().any(|earlier| earlier.id == *id) {
            let message = format!("id: an earlier story is also called {id:?}");
            stories[index].warnings.push(Problem::warning(start_lines[index], message));
        }
    }
    Ok((stories, incident))
}

fn deserialize<T: DeserializeOwned>(text: &str) -> Result<T, Problem> {
    toml::from_str(text).map_err(|error| syntax::explain(text, &error))
}

pub(crate) fn line_at(text: &str, offset: usize) -> usize {
    1 + text.bytes().take(offset).filter(|&byte| byte == b'\n').count()
}

impl Story {
    /// Converts an example. `lines` has the line of the example, and then those of its steps.
    fn from_example(
        example: &Example,
        mut lines: Vec<usize>,
        key_lines: BTreeMap<String, usize>,
    ) -> Result<Self, Problem> {
        let example_line = lines[0];
        let names =
            names_link_value(example).map_err(|message| Problem::new(example_line, message))?;
        let mut steps = example.opening_and_steps();
        // An opening moment without a caption is dropped, so the story opens at its first step.
        if example.caption.is_empty() && steps.len() > 1 {
            if !steps[0].expect.is_empty() {
                let message = "an opening moment with expectations needs a caption".to_owned();
                return Err(Problem::new(example_line, message));
            }
            steps.remove(0);
            lines.remove(0);
        }
        let diagram = Link::parse(&example.link).0.diagram;
        for (step, &line) in steps.iter_mut().zip(&lines) {
            if example.markdown {
                read_markdown(step).map_err(|message| Problem::new(line, message))?;
            }
            validate_step(step, &diagram).map_err(|message| Problem::new(line, message))?;
        }
        let (id, title) = (example.id.clone(), example.title.clone());
        let list_attribute = |key: &str, ids: Option<&[String]>| {
            let line = key_lines.get(key).copied().unwrap_or(example_line);
            let value = ids.map(attribute_value).transpose();
            value.map_err(|message| Problem::new(line, format!("{key}: {message}")))
        };
        let verdicts = list_attribute("verdicts", example.verdicts.as_deref())?;
        let controls = list_attribute("controls", example.controls.as_deref())?;
        let language = example.language.as_deref().map(po_files::tag::parse).transpose();
        let language = language
            .map_err(|it| Problem::new(key_lines["language"], format!("language: {it}")))?;
        Ok(Self {
            id,
            title,
            names,
            verdicts,
            params: controls.clone(),
            controls,
            language,
            messages: example.messages.clone(),
            locale: None,
            steps,
            lines,
            inherits_moment: Vec::new(),
            key_lines,
            warnings: Vec::new(),
            newest_reading: None,
            version_warning: None,
        })
    }

    /// Returns the ids in [`Story::verdicts`], or `None` if the story shows the diagram's result.
    #[must_use]
    pub fn verdict_ids(&self) -> Option<Vec<&str>> {
        self.verdicts.as_deref().map(ids_in)
    }

    /// Returns the ids in [`Story::controls`], or `None` if the story shows the usual controls.
    #[must_use]
    pub fn control_ids(&self) -> Option<Vec<&str>> {
        self.controls.as_deref().map(ids_in)
    }

    /// Returns the index of the step that contains a line of the file.
    #[must_use]
    pub fn step_index_at(&self, line: usize) -> usize {
        self.lines.iter().rposition(|start| *start <= line).unwrap_or(0)
    }

    /// Calls `action` in the story's language.
    pub fn localized<T>(&self, action: impl FnOnce() -> T) -> T {
        locale::localized(self.locale.as_ref(), action)
    }

    /// Returns the line of an optional key or of a name, or else that of the first step.
    #[must_use]
    pub fn line_of(&self, key: &str) -> usize {
        self.key_lines.get(key).copied().unwrap_or(self.lines[0])
    }

    /// Returns the link of a step, with the story's names.
    #[must_use]
    pub fn named_link(&self, step: &Step) -> Link {
        let mut link = Link::parse(&step.link).0;
        if !self.names.is_empty() {
            link.names.clone_from(&self.names);
        }
        link
    }
}

/// The value of an attribute that lists no id.
const NONE: &str = "none";

fn attribute_value(ids: &[String]) -> Result<String, String> {
    match ids.iter().find(|id| id.is_empty() || id.contains([',', ' '])) {
        Some(id) => Err(format!("{id:?} is not one id; write a list such as [\"a\", \"b\"]")),
        None if ids.is_empty() => Ok(NONE.to_owned()),
        None => Ok(ids.join(",")),
    }
}

fn ids_in(attribute: &str) -> Vec<&str> {
    attribute.split(',').filter(|id| *id != NONE).collect()
}

/// Replaces a step's Markdown caption with its plain text and its spans.
fn read_markdown(step: &mut Step) -> Result<(), String> {
    let spans = markdown::spans(&step.caption)?;
    step.caption = spans.iter().map(|span| span.text.as_str()).collect();
    if !spans.iter().all(Span::is_plain) {
        step.spans = spans;
    }
    Ok(())
}

/// Returns an example's names as the value of the link key `names`.
fn names_link_value(example: &Example) -> Result<String, String> {
    let items: Vec<_> = example.names.iter().map(|(id, name)| format!("{id}:{name}")).collect();
    if let Some(item) = items.iter().find(|item| names::items(item).len() > 1) {
        return Err(format!(
            "names: {item:?} has a comma that would start another name. Only a label's text can \
             have a comma, and not at its end or before a word and a colon"
        ));
    }
    let mut warnings = Vec::new();
    let value = Names::parse(&items.join(","), &mut warnings).to_link_value();
    warnings.pop().map_or(Ok(value), |warning| Err(format!("names: {}", warning.message)))
}

fn validate_step(step: &Step, diagram: &str) -> Result<(), String> {
    let (link, _) = Link::parse(&step.link);
    link.check_version().map_err(|message| format!("link: {message}"))?;
    let step_diagram = link.diagram;
    if step_diagram != diagram {
        return Err(format!(
            "this step opens {step_diagram:?}, but the story is about {diagram:?}"
        ));
    }
    if step.caption.trim().is_empty() {
        return Err("a caption is missing".to_owned());
    }
    step.question.as_ref().map_or(Ok(()), validate_question)
}

fn validate_question(Question { answers, correct, feedback, .. }: &Question) -> Result<(), String> {
    if answers.len() < 2 {
        return Err("a question needs at least two answers".to_owned());
    }
    let feedback = feedback.keys().map(|answer| ("feedback", answer));
    let mut answer_references = [("correct", correct)].into_iter().chain(feedback);
    match answer_references.find(|(_, answer)| !answers.contains(answer)) {
        Some((key, answer)) => {
            Err(format!("question.{key}: {answer:?} is not one of the answers {answers:?}"))
        }
        None => Ok(()),
    }
}
