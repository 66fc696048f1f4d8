//! The warnings about an author's texts for fixed labels.
//!
//! Any release may redraw a picture, so these warnings are not among those of the link, and they fail
//! no command. They are in English, and their key is the label's id.

use super::Figure;
use crate::Frame;
use params::Warning;
use scene::{Item, Scene, Unfitted};

/// The size of a figure's picture on a phone that is 360 pixels wide.
const PHONE_SIZE: (f32, f32) = (350.0, 340.0);

/// Returns a text without its spaces, because wrapping may put a space inside a word.
fn letters(text: &str) -> String {
    text.split_whitespace().collect()
}

/// Returns true if a picture cuts an author's text short, or leaves it out.
fn is_cut(scene: &Scene, text: &str) -> bool {
    let text = letters(text);
    let drawn = scene.items.iter().filter_map(|item| match item {
        Item::Text { text, .. } => Some(letters(text)),
        _ => None,
    });
    let is_drawn = drawn.collect::<String>().contains(&text);
    // A diagram may have joined the text with a number, or with other items of its list.
    scene.unfitted.iter().any(|(Unfitted::Truncated(it) | Unfitted::Dropped(it))| {
        if is_drawn { letters(it) == text } else { letters(it).contains(&text) }
    })
}

impl Figure {
    /// Returns a warning for each renamed label that the diagram no longer has.
    pub fn retired_labels(&self) -> Vec<Warning> {
        let ids = self.names.labels().iter().map(|(id, _)| id);
        let warning = |id: &String| {
            let message =
                format!("names: the picture no longer has the label {id}. Remove its text.");
            Warning::remark(id, message)
        };
        ids.filter(|id| self.entry.has_retired_label(id)).map(warning).collect()
    }

    /// Returns a warning for each renamed label that a scene of this figure does not show in full.
    pub fn cut_labels(&self, scene: &Scene) -> Vec<Warning> {
        let warning = |(id, text): &(String, String)| {
            let width = scene.width as u32;
            let message = format!(
                "names: the text of the label {id} does not fit a picture that is {width} pixels \
                 wide. Shorten the text."
            );
            text.split('|').any(|item| is_cut(scene, item)).then(|| Warning::remark(id, message))
        };
        self.names.labels().iter().filter_map(warning).collect()
    }

    /// Returns the warnings about retired labels, and about those that are cut in a frame or on a phone.
    pub fn label_warnings(&mut self, frame: Frame) -> Vec<Warning> {
        let (mut warnings, mut scene) = (self.retired_labels(), Scene::default());
        if self.names.labels().is_empty() {
            return warnings;
        }
        for (width, height) in [PHONE_SIZE, (frame.width, frame.height)] {
            let height = height.max(self.stacked_height(frame.view, width).unwrap_or(0.0));
            self.draw_for_export(Frame { width, height, ..frame }, &mut scene);
            warnings.extend(self.cut_labels(&scene));
        }
        warnings
    }
}
