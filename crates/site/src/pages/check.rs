//! The page that checks a user's own history.

use super::{Page, Site};
use anyhow::Result;
use consistency::history::transactions::IsolationLevel;
use consistency::import::ModelName;
use minijinja::context;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "check.html",
    path: "check/",
    title: "Check a history",
    description: "Drop a history from a test of your own system to check its consistency. The \
                  file does not leave your browser.",
};

/// The file, model and label of each example in `static/histories/`. The page opens on the first.
const EXAMPLES: [(&str, &str, &str); 12] = [
    ("register-partition.edn", "register", "Jepsen partitions"),
    ("register-stale-read.edn", "register", "Stale read in a partition"),
    ("register-raft.edn", "register", "Raft without faults"),
    ("kv-lost-append.json", "kv", "Lost append"),
    ("mutex-expired-lease.csv", "mutex", "Lock with two holders"),
    ("list-append-write-skew.edn", "list-append", "Write skew"),
    ("rw-register-long-fork.edn", "rw-register", "Long fork"),
    ("g-set-lost-element.edn", "g-set", "Set that loses an element"),
    ("pn-counter-converges.edn", "pn-counter", "Counter that converges"),
    ("broadcast-lost-message.edn", "broadcast", "Broadcast that misses a node"),
    ("unique-ids-duplicate.edn", "unique-ids", "Duplicate ID after a restart"),
    ("bank-read-skew.edn", "bank", "Bank with a wrong total"),
];

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    let examples = EXAMPLES.map(|(file, model, label)| context! { file, model, label });
    let models = ModelName::ALL.map(|(name, _)| name);
    let levels = IsolationLevel::ALL.map(IsolationLevel::name);
    let (examples, models, levels) = (examples.to_vec(), models.to_vec(), levels.to_vec());
    site.render(&PAGE, context! { examples, models, levels })
}
