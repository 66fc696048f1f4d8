//! Finds the texts that an author has given to fixed labels, and that do not fit a picture.

use super::{PrintOptions, print_scene};
use crate::Figure;
use crate::names::Names;
use i18n::tr;
use scene::Unfitted;

/// A fixed label whose author's text is cut short or left out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CutLabel {
    /// The label's id.
    pub id: String,
    /// The width of the picture, in CSS pixels.
    width: u32,
}

impl CutLabel {
    /// Returns the warning for the author.
    #[must_use]
    pub fn warning(&self) -> String {
        let Self { id, width } = self;
        tr!(
            "names: the text of the label {id} does not fit a picture that is {width} pixels wide. \
             Shorten the text."
        )
    }
}

/// Returns the renamed labels that the printed picture does not show in full.
pub fn cut_labels(figure: &mut Figure, options: &PrintOptions) -> Vec<CutLabel> {
    let names = Names::parse(&figure.link(false).names, &mut Vec::new());
    if names.labels().is_empty() {
        return Vec::new();
    }
    // Wrapping may put a space inside a word.
    let letters = |text: &str| text.split_whitespace().collect::<String>();
    let unfitted = print_scene(figure, options).unfitted;
    let is_cut = |(_, own): &&(String, String)| {
        let own = letters(own);
        unfitted.iter().any(|(Unfitted::Truncated(it) | Unfitted::Dropped(it))| letters(it) == own)
    };
    let width = options.size.0 as u32;
    names.labels().iter().filter(is_cut).map(|(id, _)| CutLabel { id: id.clone(), width }).collect()
}
