//! Tasks and their solutions, as they are written in a lesson file.

use crate::lessons::example::moment;
use machine::Time;
use serde::{Deserialize, Serialize};

/// An exercise for the reader. The diagram's Rust code decides when a run completes it.
#[derive(Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Task {
    /// The id under which the diagram reports the task.
    pub id: String,
    /// The goal.
    pub goal: String,
    /// Two hints: a small nudge, then the solution in words.
    pub hints: [String; 2],
    /// The link to the scene in which the task starts. It may name a moment and a view.
    #[serde(default)]
    pub start: String,
    /// The ids of the parameters whose controls are shown during the task.
    #[serde(default)]
    pub controls: Vec<String>,
    /// The sentences that tell the reader what they have achieved, and why it works.
    #[serde(default)]
    pub success: String,
    /// The moves that complete the task from its start. Only tests use them.
    #[serde(default, skip_serializing)]
    #[cfg_attr(feature = "types", ts(skip))]
    pub solution: Vec<Move>,
}

/// One thing that a reader does on a diagram's page.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Move {
    /// Sets a control: the parameter's id, and the value in link syntax.
    Set(String, String),
    /// Moves the playhead to a moment, or to the end if the run is shorter.
    Play(#[serde(deserialize_with = "moment")] Time),
    /// Clicks a target in the picture, and chooses the menu item with this label.
    Choose(String, String),
    /// Presses the button with this label beside the picture.
    Press(String),
    /// Opens the tab of the view with this id.
    View(String),
}
