//! Second sentences for the cue of a response, which report the effect of random faults. Without
//! them, a fault that does not change the response would seem to do nothing.

use figure::{Cue, sentences};

/// The largest number of characters in a cue with a remark.
const CHARACTERS_MAX: usize = 140;

/// Adds a remark to a cue, if the caption has room for both.
pub fn append(cue: Cue, remark: Option<String>) -> Cue {
    let text = remark.map(|remark| sentences(&cue.text, &remark));
    match text.filter(|text| text.chars().count() <= CHARACTERS_MAX) {
        Some(text) => Cue { text, has_fault_remark: true, ..cue },
        None => cue,
    }
}
