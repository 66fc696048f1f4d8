//! The examples of all releases, from `content/released-examples.tsv`.
//!
//! Pages embed the links of examples, and rely on their opening moments and static images. A
//! released example is *retired* if no current example has its run. It then keeps both.

use figure::Entry;
use machine::Time;
use params::Link;
use std::sync::LazyLock;

const FILE: &str = include_str!("../../../../../content/released-examples.tsv");

/// The text of a column that has no value.
const NO_VALUE: &str = "-";

static EXAMPLES: LazyLock<Vec<ReleasedExample>> = LazyLock::new(|| {
    let read = |line| {
        ReleasedExample::parse(line)
            .unwrap_or_else(|| panic!("content/released-examples.tsv: invalid line {line:?}"))
    };
    FILE.lines().filter(|line| !line.starts_with('#')).map(read).collect()
});

/// An example as a release offered it.
#[derive(Debug)]
pub struct ReleasedExample {
    /// The version of a release that had this example.
    pub release: &'static str,
    /// The example's id in that release.
    pub id: &'static str,
    /// The opening moment. The examples of version 0.1.0 had none, and open like any other link.
    pub at: Option<Time>,
    /// The id of the view in the static image. The default is the main picture.
    pub view: Option<&'static str>,
    /// The link to the run.
    pub link: &'static str,
}

impl ReleasedExample {
    fn parse(line: &'static str) -> Option<Self> {
        let [release, id, at, view, link] = line.split('\t').collect::<Vec<_>>()[..] else {
            return None;
        };
        let value = |text: &'static str| (text != NO_VALUE).then_some(text);
        let at = value(at).map(params::parse_duration_us).transpose().ok()?.map(Time::us);
        Some(Self { release, id, at, view: value(view), link })
    }
}

/// Returns the released examples of a diagram, from the oldest release to the newest.
///
/// # Panics
/// The file is malformed. The tests rule that out.
pub fn examples(diagram: &str) -> impl DoubleEndedIterator<Item = &'static ReleasedExample> {
    EXAMPLES.iter().filter(move |example| example.link.split('?').next() == Some(diagram))
}

/// Returns the retired examples of a diagram, each with its link as a figure writes it. If several
/// releases had the same run, the newest one counts.
#[must_use]
pub fn retired(entry: &Entry) -> Vec<(Link, &'static ReleasedExample)> {
    let current = &crate::lessons::of(entry.id).examples;
    let current_runs =
        Vec::from_iter(current.iter().map(|it| crate::lessons::run_of(entry, &it.link)));
    let mut retired: Vec<(Link, _)> = Vec::new();
    for example in examples(entry.id).rev() {
        let run = crate::lessons::run_of(entry, example.link);
        if !current_runs.contains(&run) && retired.iter().all(|(other, _)| *other != run) {
            retired.push((run, example));
        }
    }
    retired
}
