//! Refuses a challenge that the adversary cannot run, or that makes no sense.

use crate::challenge::Challenge;
use crate::model::{Goal, NODES_MAX, Partitions, Workload};
use i18n::tr;
use std::fmt::{self, Display, Formatter};

/// The length of the longest script, in bytes.
pub const SCRIPT_BYTES: usize = 20_000;
/// The total length of the texts and the scripts that a link carries, in bytes.
pub const CHALLENGE_BYTES: usize = 60_000;
/// The duration of the longest timer.
pub const TIMER_MS: u32 = 1_000_000;

const NODES_MIN: usize = 3;
/// The longest id, anchor or title, in characters.
const NAME_CHARS: usize = 60;
/// The longest task, rule or hint, in characters.
const TEXT_CHARS: usize = 2_000;
/// The largest number of entries in a list.
const ENTRIES: usize = 30;

/// A mistake in a challenge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The keys and indices that lead to the wrong value, such as `starts.0.id`.
    pub path: String,
    /// The explanation, which names the key.
    pub message: String,
}

impl Display for Mistake {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        out.write_str(&self.message)
    }
}

impl std::error::Error for Mistake {}

/// The mistakes that have been found so far.
#[derive(Default)]
struct Checker(Vec<Mistake>);

impl Challenge {
    /// Checks a challenge from a link or a file.
    ///
    /// # Errors
    /// Returns the first of its [mistakes](Self::mistakes).
    pub fn check(&self) -> Result<(), Mistake> {
        self.mistakes().into_iter().next().map_or(Ok(()), Err)
    }

    /// Returns every reason why the challenge cannot be used.
    #[must_use]
    pub fn mistakes(&self) -> Vec<Mistake> {
        let mut checker = Checker::default();
        checker.texts(self);
        checker.starts(self);
        checker.goals(self);
        checker.faults(self);
        checker.size(self);
        checker.0
    }
}

/// Returns the key of a path: its last part that is not an index.
fn key(path: &str) -> &str {
    path.rsplit('.').find(|part| part.parse::<usize>().is_err()).unwrap_or(path)
}

impl Checker {
    fn add(&mut self, path: &str, message: impl Into<String>) {
        self.0.push(Mistake { path: path.to_owned(), message: message.into() });
    }

    /// Checks an id or an anchor. A link may end in an id, so its last character is no hyphen.
    fn slug(&mut self, path: &str, slug: &str) {
        let is_plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
        let is_word = |word: &str| !word.is_empty() && word.bytes().all(is_plain);
        if slug.len() > NAME_CHARS || !slug.split('-').all(is_word) {
            let message = tr!(
                "`{key}` must have 1 to {limit} characters: lower-case letters from a to z, \
                 digits, and single hyphens between them, as in \"week-3\".",
                key = key(path),
                limit = NAME_CHARS
            );
            self.add(path, message);
        }
    }

    fn text(&mut self, path: &str, text: &str, limit: usize) {
        let key = key(path);
        if text.trim().is_empty() {
            self.add(path, tr!("A text in `{key}` is empty."));
        } else if text.chars().count() > limit {
            self.add(path, tr!("A text in `{key}` is longer than {limit} characters."));
        }
    }

    fn script(&mut self, path: &str, script: &str) {
        if script.len() > SCRIPT_BYTES {
            self.add(path, tr!("This script is longer than {limit} bytes.", limit = SCRIPT_BYTES));
        }
    }

    fn list(&mut self, key: &str, length: usize) {
        if length > ENTRIES {
            self.add(key, tr!("`{key}` has more than {limit} entries.", limit = ENTRIES));
        }
    }

    fn texts(&mut self, challenge: &Challenge) {
        self.slug("id", &challenge.id);
        self.text("title", &challenge.title, NAME_CHARS);
        self.text("goal", &challenge.goal, TEXT_CHARS);
        for (key, texts) in [("rules", &challenge.rules), ("hints", &challenge.hints)] {
            self.list(key, texts.len());
            for (index, text) in texts.iter().enumerate() {
                self.text(&format!("{key}.{index}"), text, TEXT_CHARS);
            }
        }
        self.list("diagrams", challenge.diagrams.len());
        for (index, diagram) in challenge.diagrams.iter().enumerate() {
            self.slug(&format!("diagrams.{index}"), diagram);
        }
        if let Some(proof) = &challenge.proof {
            self.slug("proof", proof);
            if challenge.model().theorem().is_none() {
                let message = tr!(
                    "`proof` links to the proof of the CAP theorem or of the FLP theorem, but \
                     neither applies to these rules. Remove `proof`."
                );
                self.add("proof", message);
            }
        }
        if let Some(solution) = &challenge.solution {
            self.script("solution", solution);
        }
    }

    fn size(&mut self, challenge: &Challenge) {
        let scripts = challenge.starts.iter().map(|start| &start.script);
        // A link does not carry generated rules, whose length also depends on the language.
        let has_own_rules = challenge.rules != challenge.model().standard_rules();
        let rules = challenge.rules.iter().filter(|_| has_own_rules);
        let texts = rules.chain(&challenge.hints).chain([&challenge.goal]);
        if scripts.chain(texts).map(String::len).sum::<usize>() > CHALLENGE_BYTES {
            let message = tr!(
                "The texts and the starting points together are longer than {limit} bytes.",
                limit = CHALLENGE_BYTES
            );
            self.add("starts", message);
        }
    }

    fn starts(&mut self, challenge: &Challenge) {
        let starts = &challenge.starts;
        if starts.is_empty() {
            self.add("starts", tr!("`starts` needs at least one starting point."));
        }
        self.list("starts", starts.len());
        for (index, start) in starts.iter().enumerate().take(ENTRIES) {
            let path = |key: &str| format!("starts.{index}.{key}");
            self.slug(&path("id"), &start.id);
            self.text(&path("title"), &start.title, NAME_CHARS);
            self.script(&path("script"), &start.script);
            if starts[..index].iter().any(|earlier| earlier.id == start.id) {
                self.add(&path("id"), tr!("An earlier starting point has the same `id`."));
            } else if start.id == "solution" {
                self.add(&path("id"), tr!("The id \"solution\" is reserved for the solution."));
            }
        }
    }

    fn goals(&mut self, challenge: &Challenge) {
        let Challenge { workload, goals, .. } = challenge;
        let (allowed, message): (&[Goal], _) = match workload {
            Workload::Register => (
                &[Goal::Linearizable, Goal::Converges, Goal::Answers],
                tr!("The `goals` of a register must include \"linearizable\" or \"converges\". \
                     The only other goal is \"answers\"."),
            ),
            Workload::Set => (
                &[Goal::Converges, Goal::Answers],
                tr!("The `goals` of a set must include \"converges\". The only other goal is \
                     \"answers\"."),
            ),
            Workload::Consensus => (
                &[Goal::Agreement, Goal::Validity, Goal::Termination],
                tr!("The `goals` of consensus must be one or more of \"agreement\", \"validity\" \
                     and \"termination\"."),
            ),
        };
        if let Some(index) = goals.iter().position(|goal| !allowed.contains(goal)) {
            self.add(&format!("goals.{index}"), message);
        } else if goals.iter().all(|goal| *goal == Goal::Answers) {
            self.add("goals", message);
        } else if (0..goals.len()).any(|index| goals[..index].contains(&goals[index])) {
            self.add("goals", tr!("`goals` lists a goal twice."));
        }
    }

    fn faults(&mut self, challenge: &Challenge) {
        let Challenge { nodes, faults, timing, .. } = *challenge;
        if !(NODES_MIN..=NODES_MAX).contains(&nodes.into()) {
            let (min, max) = (NODES_MIN, NODES_MAX);
            self.add("nodes", tr!("`nodes` must be from {min} to {max}."));
        } else if faults.crashes >= nodes {
            let message = tr!("`crashes` must be less than the number of nodes, which is {nodes}.");
            self.add("faults.crashes", message);
        }
        if faults.partitions == Partitions::Permanent && timing.calm {
            let message =
                tr!("A permanent partition never heals, so the network cannot become calm. Set \
                 `partitions` to \"temporary\", or remove `calm`.");
            self.add("faults.partitions", message);
        } else if faults.partitions == Partitions::Permanent
            && challenge.goals.contains(&Goal::Converges)
        {
            let message =
                tr!("A permanent partition never heals, so the replicas cannot converge. Set \
                 `partitions` to \"temporary\".");
            self.add("faults.partitions", message);
        }
        if timing.max_delay_ms.is_some_and(|ms| !(1..=TIMER_MS).contains(&ms)) {
            let message = tr!("`max-delay-ms` must be from 1 to {limit}.", limit = TIMER_MS);
            self.add("timing.max-delay-ms", message);
        }
    }
}
