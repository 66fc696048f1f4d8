//! Results of auxiliary and sampled runs that the site build computes, so that a page opens with
//! full charts and curves.
//!
//! A chart needs auxiliary runs besides the run on screen, and a diagram divides them into work
//! items. A curve plots a measure against one slider, from sampled runs.

use content::lessons;
use figure::Entry;
use figure::curves::SampledRun;
use params::Link;
use std::collections::BTreeMap;

/// The number of work items to compute at a time.
const BATCH_SIZE: usize = 64;

/// Computes the sampled runs for the curve that the diagram's first example shows at first.
#[must_use]
pub fn opening_curves(entry: &Entry) -> Vec<SampledRun> {
    let mut figure = entry.open(&Link::parse(&lessons::of(entry.id).first_example().link).0);
    if let Some(slider) = entry.charted {
        figure.enlarge_curve(slider);
    }
    let mut runs = figure.curves().map_or_default(|curves| curves.take_pending(usize::MAX));
    runs.iter_mut().for_each(|run| entry.sample(run));
    runs
}

/// The precomputed results of one diagram.
#[derive(Default)]
pub struct Precomputed {
    /// The name of the file with the results of each link, which has no key `panes`.
    pub index: BTreeMap<String, String>,
    /// The name and the contents of each file. A file holds little-endian 32-bit floats.
    pub files: Vec<(String, Vec<u8>)>,
}

impl Precomputed {
    /// Computes the work items of the diagram's start, and of the steps of its guide.
    /// The result is empty if the diagram has no work items.
    #[must_use]
    pub fn of(entry: &Entry) -> Self {
        let steps = lessons::of(entry.id).first_example().opening_and_steps();
        let links = steps.iter().map(|step| Link::parse(&step.link).0);
        let mut precomputed = Self::default();
        for link in links {
            let mut figure = entry.open(&link);
            let link = Link { panes: String::new(), ..figure.link(false) }.to_string();
            if precomputed.index.contains_key(&link) {
                continue;
            }
            let Some(items) = figure.work_items() else { continue };
            let mut bytes = Vec::new();
            loop {
                let pending = items.next_pending(BATCH_SIZE);
                if pending.is_empty() {
                    break;
                }
                let results = items.run(&pending);
                items.add_results(&results);
                bytes.extend(results.iter().flat_map(|value| value.to_le_bytes()));
            }
            let name = precomputed.add_file(bytes);
            precomputed.index.insert(link, name);
        }
        precomputed
    }

    /// Returns the name of the file with these contents, and adds that file if it is new.
    fn add_file(&mut self, bytes: Vec<u8>) -> String {
        if let Some((name, _)) = self.files.iter().find(|(_, known)| *known == bytes) {
            return name.clone();
        }
        let name = format!("results-{}.bin", self.files.len() + 1);
        self.files.push((name.clone(), bytes));
        name
    }
}
