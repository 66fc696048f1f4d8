//! Parsing of the `<ol slot="steps">` that may follow the options of a block.
//!
//! ```html
//! <ol slot="steps">
//!   <li data-t="2s">The caption of this moment in the run.
//!     <p data-question>An optional question?</p>
//!     <ul><li data-correct>Yes</li><li>No</li></ul>
//!   </li>
//! </ol>
//! ```
//!
//! A state machine reads the tokens. As in HTML, `</li>` and `</p>` may be left out, so some tags
//! are accepted in two states.

mod formula;

use crate::caption::Caption;
use crate::error::BlockError;
use content::lessons::{Question, Step};
use content::story::html::Syntax;
use formula::{Formula, gap_after_script};
use html5ever::tokenizer::{
    BufferQueue, Tag, TagKind, Token, TokenSink, TokenSinkResult, Tokenizer, TokenizerOpts,
};
use machine::Time;
use std::cell::RefCell;

/// The elements that separate words.
const BLOCK_ELEMENTS: [&str; 20] = [
    "br",
    "hr",
    "p",
    "div",
    "ul",
    "ol",
    "li",
    "dt",
    "dd",
    "td",
    "th",
    "pre",
    "blockquote",
    "figcaption",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
];

/// One step of a block's story.
#[derive(Clone, Debug)]
pub struct BlockStep {
    /// The line of the chapter that errors in this step refer to.
    pub line: usize,
    /// The step. Its link is empty if it continues the previous run.
    pub step: Step,
    /// The alt text in the step's `<img>`, which takes precedence in the static image.
    pub alt: Option<String>,
    /// If the list has formulas: the step with a [`mark`] for each, and their markup.
    pub(crate) marked: Option<(Step, Vec<String>)>,
}

impl BlockStep {
    /// Returns the step as an `<li>` with its formulas. `image` is the markup of its picture.
    #[must_use]
    pub fn html(&self, image: &str) -> String {
        let item = |step| Syntax::Html.list_item(step, &self.step.link, image);
        let Some((step, formulas)) = &self.marked else { return item(&self.step) };
        let formulas = formulas.iter().enumerate();
        formulas.fold(item(step), |html, (index, formula)| html.replace(&mark(index), formula))
    }
}

/// Returns the placeholder of a formula. Unicode reserves its delimiters for a program's own use.
fn mark(index: usize) -> String {
    format!("\u{fdd0}{index}\u{fdd1}")
}

/// Parses a list of steps that starts at line number `first_line`. A caption keeps its emphasis and
/// links, and all texts keep their formulas. Of other markup, only the text is kept.
///
/// # Errors
/// Fails if the text is not one complete list, or if a step or its question is malformed.
pub fn parse(html: &str, first_line: usize) -> Result<Vec<BlockStep>, BlockError> {
    let tokens = tokenize(html);
    let mut steps = parse_tokens(&tokens, first_line, |preceding, formula, following| {
        let text = formula.text_after(preceding);
        [&*text, gap_after_script(&text, following)].concat()
    })?;
    let mut formulas = Vec::new();
    let marked = parse_tokens(&tokens, first_line, |_, formula, _| {
        formulas.push(formula.html());
        mark(formulas.len() - 1)
    })?;
    for (step, marked) in steps.iter_mut().zip(marked) {
        step.marked = (!formulas.is_empty()).then(|| (marked.step, formulas.clone()));
    }
    Ok(steps)
}

/// `write` returns the text that replaces a formula. It also receives the text on both sides.
fn parse_tokens(
    mut tokens: &[(usize, Token)],
    first_line: usize,
    mut write: impl FnMut(&str, &Formula, &str) -> String,
) -> Result<Vec<BlockStep>, BlockError> {
    let (mut parser, mut preceding) = (Parser::default(), String::new());
    while let Some((line_in_html, token)) = tokens.first() {
        let line = first_line + line_in_html - 1;
        let result = if let Some((formula, count)) = Formula::read(tokens) {
            tokens = &tokens[count..];
            let following = tokens.iter().find_map(|(_, token)| match token {
                Token::CharacterTokens(text) => Some(&**text),
                _ => None,
            });
            preceding = write(&preceding, &formula, following.unwrap_or_default());
            parser.text(&preceding)
        } else {
            if let Token::CharacterTokens(text) = token {
                preceding.push_str(text);
            }
            tokens = &tokens[1..];
            parser.consume(token, line)
        };
        result.map_err(|message| BlockError::new(line, message))?;
    }
    if parser.state != State::AfterList {
        return Err(BlockError::new(first_line, "the list of steps has no closing </ol>"));
    }
    if parser.drafts.is_empty() {
        return Err(BlockError::new(first_line, "the list of steps has no <li>"));
    }
    parser.drafts.into_iter().map(Draft::finish).collect()
}

/// Returns the attribute `data-translation` of a list of steps.
pub fn translation(html: &str) -> Option<String> {
    let first_tag = tokenize(html).into_iter().find_map(|(_, token)| match token {
        Token::TagToken(tag) => Some(tag),
        _ => None,
    });
    attribute(&first_tag?, "data-translation")
}

/// Returns the tokens of an HTML text, each with its line number.
pub(crate) fn tokenize(html: &str) -> Vec<(usize, Token)> {
    let input = BufferQueue::default();
    input.push_back(html.into());
    let tokenizer = Tokenizer::new(Tokens::default(), TokenizerOpts::default());
    // One call reads all input, because `Tokens` never suspends the tokenizer.
    _ = tokenizer.feed(&input);
    tokenizer.end();
    let Tokens(tokens) = &tokenizer.sink;
    tokens.take()
}

/// The tokens of an HTML text, each with its line number.
#[derive(Default)]
struct Tokens(RefCell<Vec<(usize, Token)>>);

impl TokenSink for Tokens {
    type Handle = ();

    fn process_token(&self, token: Token, line: u64) -> TokenSinkResult<()> {
        self.0.borrow_mut().push((usize::try_from(line).unwrap_or(1), token));
        TokenSinkResult::Continue
    }
}

/// The part of the list that the parser is in.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum State {
    #[default]
    BeforeList,
    BetweenSteps,
    Caption,
    Question,
    BetweenAnswers,
    Answer,
    AfterList,
}

#[derive(Default)]
struct Parser {
    state: State,
    /// The steps so far. The last is the one being read.
    drafts: Vec<Draft>,
    /// The name of the element that holds the latest question.
    question_element: String,
}

impl Parser {
    fn consume(&mut self, token: &Token, line: usize) -> Result<(), String> {
        match token {
            Token::TagToken(tag) if tag.kind == TagKind::StartTag => self.open(tag, line),
            Token::TagToken(tag) => self.close(&tag.name),
            Token::CharacterTokens(text) => self.text(text),
            _ => Ok(()),
        }
    }

    fn close(&mut self, name: &str) -> Result<(), String> {
        if let Some(draft) = self.drafts.last_mut() {
            draft.caption.close(name);
        }
        self.state = match (self.state, name) {
            (State::BetweenSteps | State::Caption, "ol") => State::AfterList,
            (State::Caption | State::Question, "li") => State::BetweenSteps,
            (State::Question, _) if name == self.question_element => State::Caption,
            (State::BetweenAnswers | State::Answer, "ul" | "ol") => State::Caption,
            (State::Answer, "li") => State::BetweenAnswers,
            (state, _) => state,
        };
        self.separate_words(name)
    }

    fn separate_words(&mut self, name: &str) -> Result<(), String> {
        if BLOCK_ELEMENTS.contains(&name) { self.text(" ") } else { Ok(()) }
    }

    fn open(&mut self, tag: &Tag, line: usize) -> Result<(), String> {
        self.separate_words(&tag.name)?;
        match (self.state, &*tag.name, self.drafts.last_mut()) {
            (State::BeforeList, "ol", _) if attribute(tag, "slot").as_deref() == Some("steps") => {
                self.state = State::BetweenSteps;
            }
            (State::BeforeList, ..) => return Err("expected <ol slot=\"steps\">".to_owned()),
            (State::BetweenSteps | State::Caption, "li", _) => {
                self.drafts.push(Draft::new(tag, line)?);
                self.state = State::Caption;
            }
            (State::BetweenSteps | State::AfterList, name, _) | (_, name, None) => {
                return Err(format!("<{name}> is outside a step"));
            }
            (State::Caption, name, Some(draft)) if attribute(tag, "data-question").is_some() => {
                if draft.question.replace(String::new()).is_some() {
                    return Err("a step can have only one question".to_owned());
                }
                name.clone_into(&mut self.question_element);
                self.state = State::Question;
            }
            (State::Caption | State::Question, "ul" | "ol", _) => {
                self.state = State::BetweenAnswers;
            }
            (State::BetweenAnswers | State::Answer, "li", Some(draft)) => {
                draft.answers.push(Answer {
                    text: String::new(),
                    is_correct: attribute(tag, "data-correct").is_some(),
                    feedback: attribute(tag, "data-feedback").unwrap_or_default(),
                });
                self.state = State::Answer;
            }
            (_, "img", Some(draft)) => draft.alt = attribute(tag, "alt"),
            (State::Caption, name, Some(draft)) => draft.caption.open(name, attribute(tag, "href")),
            // Other markup in a question or an answer is dropped, and its text is kept.
            _ => {}
        }
        Ok(())
    }

    fn text(&mut self, text: &str) -> Result<(), String> {
        if let (State::Caption, Some(draft)) = (self.state, self.drafts.last_mut()) {
            draft.caption.push(text);
            return Ok(());
        }
        let target = self.drafts.last_mut().and_then(|draft| match self.state {
            State::Question => draft.question.as_mut(),
            State::Answer => draft.answers.last_mut().map(|answer| &mut answer.text),
            _ => None,
        });
        match target {
            Some(target) => target.push_str(text),
            None if text.trim().is_empty() => {}
            None if self.state == State::AfterList => {
                return Err("text follows the steps; put the options before <ol>".to_owned());
            }
            None => return Err(format!("the text {:?} is outside an <li>", text.trim())),
        }
        Ok(())
    }
}

/// A step whose text is still being read.
struct Draft {
    line: usize,
    step: Step,
    alt: Option<String>,
    caption: Caption,
    question: Option<String>,
    answers: Vec<Answer>,
}

struct Answer {
    text: String,
    is_correct: bool,
    feedback: String,
}

impl Draft {
    fn new(tag: &Tag, line: usize) -> Result<Self, String> {
        let known = ["data-t", "data-src", "data-view", "data-highlight", "data-alt"];
        let mut names = tag.attrs.iter().map(|attribute| &*attribute.name.local);
        if let Some(name) = names.find(|name| name.starts_with("data-") && !known.contains(name)) {
            return Err(format!("unknown attribute {name}; expected one of {}", known.join(", ")));
        }
        let time = attribute(tag, "data-t").unwrap_or_else(|| "0".to_owned());
        let at = params::parse_duration_us(&time)
            .map_err(|expected| format!("invalid data-t {time:?}; {expected}"))?;
        let highlight = attribute(tag, "data-highlight").unwrap_or_default();
        let step = Step {
            link: attribute(tag, "data-src").unwrap_or_default(),
            at: Time::us(at),
            view: attribute(tag, "data-view"),
            highlight: highlight.split_whitespace().map(str::to_owned).collect(),
            alt: attribute(tag, "data-alt").map(|alt| collapse(&alt)).filter(|alt| !alt.is_empty()),
            ..Step::default()
        };
        let caption = Caption::default();
        Ok(Self { line, step, alt: None, caption, question: None, answers: Vec::new() })
    }

    fn finish(self) -> Result<BlockStep, BlockError> {
        let Self { line, mut step, alt, caption, question, answers } = self;
        (step.caption, step.spans) = caption.finish();
        if step.caption.is_empty() {
            return Err(BlockError::new(line, "a step needs a caption"));
        }
        let correct: Vec<_> = answers.iter().filter(|answer| answer.is_correct).collect();
        let with_feedback = answers.iter().filter(|answer| !answer.feedback.trim().is_empty());
        step.question = match (question, correct.as_slice()) {
            (None, _) if answers.is_empty() => None,
            (Some(text), [correct]) if answers.len() > 1 => Some(Question {
                text: collapse(&text),
                answers: answers.iter().map(|answer| collapse(&answer.text)).collect(),
                correct: collapse(&correct.text),
                feedback: with_feedback
                    .map(|answer| (collapse(&answer.text), collapse(&answer.feedback)))
                    .collect(),
            }),
            _ => {
                let message = "a question needs a <p data-question> and a <ul> of two or more \
                               answers, exactly one of which has data-correct";
                return Err(BlockError::new(line, message));
            }
        };
        Ok(BlockStep { line, step, alt: alt.filter(|alt| !alt.is_empty()), marked: None })
    }
}

/// Returns the value of an attribute, if the tag has it.
pub(crate) fn attribute(tag: &Tag, name: &str) -> Option<String> {
    let found = tag.attrs.iter().find(|attribute| &*attribute.name.local == name);
    found.map(|attribute| attribute.value.to_string())
}

/// Collapses white space, as a browser does.
fn collapse(text: &str) -> String {
    text.split_ascii_whitespace().collect::<Vec<_>>().join(" ")
}
