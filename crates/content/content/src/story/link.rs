//! Writes a story as a link. `web/js/story/story-link.js` reads this form, and has the same limits.

use super::Story;
use crate::lessons::Step;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use po_files::Translation;
use serde::Serialize;

/// In version 1, a link without `v` is read as `v=1`.
const VERSION: u32 = 2;
const COMPRESSION_LEVEL: u8 = 9;

/// The largest size of a linked story's JSON.
const BYTES_MAX: usize = 32 * 1024;
const STEPS_MAX: usize = 50;

#[derive(Serialize)]
struct LinkedStory<'a> {
    v: u32,
    title: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    verdicts: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    controls: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    language: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    translation: Option<&'a Translation>,
    steps: Vec<Step>,
}

impl Story {
    /// Returns the author's own translations, which travel with the story.
    #[must_use]
    pub fn own_translation(&self) -> Option<&Translation> {
        self.locale.as_ref()?.own.as_ref()
    }

    /// Returns the end of the error about a link's size, if translations contribute to that size.
    fn size_advice(&self) -> String {
        let Some(own) = self.own_translation() else { return String::new() };
        let size = serde_json::json!(own).to_string().len().div_ceil(1024);
        format!(
            ", of which its translations take {size} KiB; remove translations from the end of the \
             PO file, or use story embed or story html, which have no limit"
        )
    }

    /// Returns the story as the JSON that a link holds. Each step's link has the story's names.
    #[must_use]
    pub fn link_json(&self) -> String {
        let named = |step: &Step| Step { link: self.named_link(step).to_string(), ..step.clone() };
        let story = LinkedStory {
            v: VERSION,
            title: &self.title,
            verdicts: self.verdicts.as_deref(),
            controls: self.controls.as_deref(),
            language: self.locale.as_ref().map(|locale| locale.tag.as_str()),
            translation: self.own_translation(),
            steps: self.steps.iter().map(named).collect(),
        };
        serde_json::to_string(&story).expect("a story has only texts, numbers and lists")
    }

    /// Returns the address that opens the story in the site at `base`, at a step counted from 1.
    ///
    /// # Errors
    /// Fails if the story has no such step, or is too large for a link.
    pub fn address(&self, base: &str, step: usize) -> Result<String, String> {
        let mut json = self.link_json();
        let count = self.steps.len();
        if !(1..=count).contains(&step) {
            return Err(format!("the story has no step {step}; its steps are 1 to {count}"));
        }
        // Markdown and chat programs leave a final `-` or `_` out of a link. Retry until the data
        // ends otherwise: a space after the JSON changes zlib's checksum, which comes last.
        let data = loop {
            if count > STEPS_MAX || json.len() > BYTES_MAX {
                return Err(format!(
                    "a story in a link may have at most {STEPS_MAX} steps and {} KiB, but this \
                     story has {count} and {} KiB{}",
                    BYTES_MAX / 1024,
                    json.len().div_ceil(1024),
                    self.size_advice()
                ));
            }
            let data =
                URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(json.as_bytes(), COMPRESSION_LEVEL));
            if !data.ends_with(['-', '_']) {
                break data;
            }
            json.push(' ');
        };
        let base = base.trim_end_matches('/');
        let diagram = self.named_link(&self.steps[0]).diagram;
        let step = if step == 1 { String::new() } else { format!("&step={step}") };
        Ok(format!("{base}/{diagram}/#story={data}{step}"))
    }
}
