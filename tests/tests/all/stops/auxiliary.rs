//! Computes a figure's auxiliary runs, and shares the results that many rows have in common.

use figure::Figure;
use figure::image::SLICE;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

/// The diagrams that stamp each result with its conditions, and so reject one from other settings.
const STAMPED: [&str; 3] = ["frontier", "latency", "pacelc"];

/// The results of work items, by their diagram and the network's settings.
static RESULTS: Mutex<BTreeMap<String, Vec<f32>>> = Mutex::new(BTreeMap::new());

/// Completes the auxiliary runs. Like a page, it computes work items as a worker does.
pub fn complete(figure: &mut Figure) {
    let id = figure.entry().id;
    let network = ["net", "scale", "loss", "crash"].map(|id| figure.param_value(id));
    let key = format!("{id} {network:?}");
    if let Some(items) = figure.work_items().filter(|_| STAMPED.contains(&id)) {
        let known = RESULTS.lock().expect("results").get(&key).cloned();
        items.add_results(&known.unwrap_or_default());
        let mut done = BTreeSet::new();
        while let Some(item) = items.next_pending(1).pop().filter(|item| done.insert(*item)) {
            let results = items.run(&[item]);
            items.add_results(&results);
            RESULTS.lock().expect("results").entry(key.clone()).or_default().extend(results);
        }
    }
    while figure.work_auxiliary(SLICE) {}
}
