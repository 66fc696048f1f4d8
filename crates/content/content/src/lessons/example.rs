//! Examples and their guided steps, as they are written in a lesson file.
//!
//! A lesson holds a diagram's built-in examples. A story is an example that an author writes in a
//! file of their own, so some fields apply only to stories.

use crate::lessons::{Expectations, Invitation};
use machine::Time;
use params::Link;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::collections::BTreeMap;

/// A run that a diagram offers to the reader. It opens at the moment that makes its point, and its
/// steps then replay how that moment came about.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Example {
    /// Stable id. It names the example's static image. A story may leave it out.
    #[serde(default)]
    pub id: String,
    /// The text of the example's button.
    pub title: String,
    /// The link to the run, such as `cap?mode=cp`.
    pub link: String,
    /// The opening moment.
    #[serde(default, deserialize_with = "moment")]
    pub at: Time,
    /// The id of the opening view. The default is the main picture.
    view: Option<String>,
    /// The caption at the opening moment. A story without one opens at its first step.
    #[serde(default)]
    pub caption: String,
    /// The author's alt text of the picture at the opening moment.
    alt: Option<String>,
    /// The results that the caption relies on.
    #[serde(default)]
    expect: Expectations,
    /// A story's own names for nodes, clients, keys and values, by id.
    #[serde(default)]
    pub names: BTreeMap<String, String>,
    /// The ids of the verdicts that a story shows instead of the diagram's result.
    pub(crate) verdicts: Option<Vec<String>>,
    /// The ids of the parameters whose controls a story shows.
    pub(crate) controls: Option<Vec<String>>,
    /// True if a story's captions are inline Markdown.
    #[serde(default)]
    pub(crate) markdown: bool,
    /// The tag of the language of a story's pictures and buttons.
    pub(crate) language: Option<String>,
    /// The PO file with a story's own translations, relative to the story file.
    pub(crate) messages: Option<String>,
    /// The guided steps.
    #[serde(default)]
    steps: Vec<Step>,
}

impl Example {
    /// Returns the link's query, which is the part after the diagram's id.
    #[must_use]
    pub fn query(&self) -> &str {
        self.link.split_once('?').map_or("", |(_, query)| query)
    }

    /// Adds `v=1` to each link without `v`, because the example comes from a file of version 1.
    pub(crate) fn migrate_links(&mut self) {
        let steps = self.steps.iter_mut().map(|step| &mut step.link);
        for link in steps.chain([&mut self.link]).filter(|link| !link.is_empty()) {
            *link = Link::stored_text(link);
        }
    }

    /// Returns the opening moment as a step.
    #[must_use]
    pub fn opening(&self) -> Step {
        Step {
            link: self.link.clone(),
            at: self.at,
            view: self.view.clone(),
            caption: self.caption.clone(),
            alt: self.alt.clone(),
            expect: self.expect.clone(),
            ..Step::default()
        }
    }

    /// Returns the guided steps. A step without a link gets the link of the step before it.
    #[must_use]
    pub fn steps(&self) -> Vec<Step> {
        let mut link = &self.link;
        let mut steps = Vec::new();
        for step in &self.steps {
            if !step.link.is_empty() {
                link = &step.link;
            }
            let link =
                step.panes.as_deref().map_or_else(|| link.clone(), |it| with_panes(link, it));
            steps.push(Step { link, ..step.clone() });
        }
        steps
    }

    /// Returns the opening moment, followed by the guided steps.
    #[must_use]
    pub fn opening_and_steps(&self) -> Vec<Step> {
        [vec![self.opening()], self.steps()].concat()
    }
}

/// Returns a link as it is written, but with other panes.
fn with_panes(link: &str, panes: &str) -> String {
    let (diagram, query) = link.split_once('?').unwrap_or((link, ""));
    let kept = query.split('&').filter(|pair| !pair.is_empty() && !pair.starts_with("panes="));
    let own = format!("panes={panes}");
    format!("{diagram}?{}", kept.chain([own.as_str()]).collect::<Vec<_>>().join("&"))
}

/// One moment of one run, with its caption.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Step {
    /// The link to the run. In a file, a step without a link continues the previous run.
    #[serde(default)]
    pub link: String,
    /// The moment in the run.
    #[serde(default, deserialize_with = "moment")]
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub at: Time,
    /// The id of the view. The default is the main picture.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub view: Option<String>,
    /// The panes of this step alone, which [`Example::steps`] writes into its link.
    #[serde(skip_serializing)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub panes: Option<String>,
    /// The step's name in the row of a guide's steps, in one to three words.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub title: Option<String>,
    /// The time from which a guide plays the step. The default is the moment of the previous step
    /// if that is earlier in the same run, and otherwise the start of the episode.
    #[serde(
        default,
        deserialize_with = "optional_moment",
        skip_serializing_if = "Option::is_none"
    )]
    #[cfg_attr(feature = "types", ts(optional, type = "number"))]
    pub from: Option<Time>,
    /// The id of the one parameter whose control a guide shows during the step.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub control: Option<String>,
    /// A change that a guide offers below the caption once the step has played.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub invitation: Option<Invitation>,
    /// The items to highlight: targets in the picture (`n:A`, `o:3`, `sign:cut`), `result`, or a
    /// visible control (`control:ID`).
    #[serde(default)]
    pub highlight: Vec<String>,
    /// The caption.
    pub caption: String,
    /// The caption with its emphasis and links. A plain caption has no spans.
    #[serde(default, skip_deserializing, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "types", ts(skip))]
    pub spans: Vec<Span>,
    /// The author's alt text of the picture. The default describes the run at this moment.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub alt: Option<String>,
    /// A prediction for the reader to make. The next step reveals the answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub question: Option<Question>,
    /// The results that the caption relies on.
    #[serde(default, skip_serializing)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub expect: Expectations,
}

/// A part of a caption that has one style.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Span {
    /// The text.
    pub text: String,
    /// True if the text is emphasised.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub em: bool,
    /// True if the text is strongly emphasised.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub strong: bool,
    /// True if the text is code.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub code: bool,
    /// The address that the text links to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub href: Option<String>,
}

impl Span {
    /// Returns true if the text has no emphasis, and is neither code nor a link.
    #[must_use]
    pub fn is_plain(&self) -> bool {
        self.style() == Self::default().style()
    }

    /// Returns everything but the text, for comparing the styles of two spans.
    #[must_use]
    pub fn style(&self) -> (bool, bool, bool, Option<&str>) {
        (self.em, self.strong, self.code, self.href.as_deref())
    }
}

/// A multiple-choice question about the outcome of a run.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Question {
    /// The question.
    pub text: String,
    /// The answers that the reader can choose from.
    pub answers: Vec<String>,
    /// The correct answer, which must be one of `answers`.
    pub correct: String,
    /// The text that a reader sees after choosing an answer, by answer.
    #[serde(default)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub feedback: BTreeMap<String, String>,
}

/// Writes the feedback as a list that is parallel to the answers, and leaves out an empty list.
impl Serialize for Question {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let has_feedback = !self.feedback.is_empty();
        let mut fields = serializer.serialize_struct("Question", 3 + usize::from(has_feedback))?;
        fields.serialize_field("text", &self.text)?;
        fields.serialize_field("answers", &self.answers)?;
        fields.serialize_field("correct", &self.correct)?;
        if has_feedback {
            let feedback = |answer: &String| self.feedback.get(answer).map_or("", String::as_str);
            let feedback: Vec<_> = self.answers.iter().map(feedback).collect();
            fields.serialize_field("feedback", &feedback)?;
        }
        fields.end()
    }
}

/// Reads a moment: a duration with its unit, such as `"1.5s"`, or the number of a discrete step.
/// Discrete step N is stored as N seconds.
pub(crate) fn moment<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Time, D::Error> {
    match toml::Value::deserialize(deserializer)? {
        toml::Value::Integer(step) if (0..1_000_000).contains(&step) => Ok(Time::s(step as u64)),
        toml::Value::String(text) if text.ends_with(char::is_alphabetic) => {
            params::parse_duration_us(&text).map(Time::us).map_err(de::Error::custom)
        }
        _ => Err(de::Error::custom(
            "expected a time with its unit, such as \"1.5s\", or a step number, such as 12",
        )),
    }
}

fn optional_moment<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Time>, D::Error> {
    moment(deserializer).map(Some)
}

#[cfg(test)]
mod tests {
    use super::*;

    const EXAMPLE: &str = r#"
        id = "stale"
        title = "A stale read"
        link = "cap?mode=ap"
        at = "1.8s"
        caption = "The read is stale."
        steps = [
          { at = "500ms", caption = "One." },
          { link = "cap?mode=cp", at = 2, caption = "Two." },
          { at = "3s", caption = "Three." },
        ]
    "#;

    #[test]
    fn a_step_continues_the_run_of_the_step_before_it() {
        let example: Example = toml::from_str(EXAMPLE).expect("a valid example");
        let steps = example.opening_and_steps();
        let found: Vec<_> = steps.iter().map(|step| (&*step.link, step.at.as_us())).collect();
        let (ap, cp) = ("cap?mode=ap", "cap?mode=cp");
        assert_eq!(found, [(ap, 1_800_000), (ap, 500_000), (cp, 2_000_000), (cp, 3_000_000)]);
    }

    #[test]
    fn a_moment_without_a_unit_and_an_unknown_key_are_rejected() {
        for (old, new, message) in [
            ("\"1.8s\"", "1.8", "a time with its unit"),
            ("\"1.8s\"", "\"1.8\"", "a time with its unit"),
            ("title", "label", "unknown field `label`"),
        ] {
            let error = toml::from_str::<Example>(&EXAMPLE.replace(old, new)).expect_err(new);
            assert!(error.to_string().contains(message), "{error}");
        }
    }
}
