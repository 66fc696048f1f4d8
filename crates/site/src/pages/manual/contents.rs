//! The list of the manual's pages. The site, `bivalent docs` and the index `docs/README.md` all
//! follow it.

/// A page of the manual.
pub struct Topic {
    /// The file name without `.md`, which is also the page's folder.
    pub name: &'static str,
    /// One line for the index and for search engines.
    pub summary: &'static str,
    /// The text of the file.
    pub markdown: &'static str,
}

impl Topic {
    /// Returns the text of the page's top-level heading.
    #[must_use]
    pub fn title(&self) -> &'static str {
        self.markdown.lines().find_map(|line| line.strip_prefix("# ")).unwrap_or(self.name)
    }
}

/// A group of pages with one purpose.
pub struct Part {
    /// The heading in the index and in the navigation.
    pub title: &'static str,
    /// The pages, in their order.
    pub topics: &'static [Topic],
}

macro_rules! topic {
    ($name:expr, $summary:expr) => {
        Topic {
            name: $name,
            summary: $summary,
            markdown: include_str!(concat!("../../../../../docs/", $name, ".md")),
        }
    };
}

macro_rules! topics {
    ($($name:literal: $summary:literal,)* $(diagram $id:literal,)*) => {
        &[
            $(topic!($name, $summary),)*
            $(topic!(
                concat!("diagram-", $id),
                concat!("The parameters, views and verdicts of the diagram ", $id, ".")
            ),)*
        ]
    };
}

/// The pages that a new user reads in order.
pub(super) const GUIDE: &[Topic] = topics![
    "getting-started": "Run the site, try one diagram, and install the command.",
    "making-figures": "Publish a page or an mdBook with a live figure, and draw your own run.",
    "sharing": "Send a run, or a story with your own steps, as a link.",
];

const REFERENCE: &[Topic] = topics![
    "using-a-diagram": "The controls, keys and tools of a diagram's page.",
    "diagrams": "Find the diagram for a subject.",
    "links": "How a link describes a run.",
    "scenarios": "The statements that drive a store, Paxos, two-phase commit or Raft.",
    "stories": "Your own steps, captions and questions, and the files of the site's lessons.",
    "embedding": "Put a live figure in a web page or an application.",
    "books": "Put figures in books, documentation sites and notebooks.",
    "fifteen-figures": "The one page for a book's author: setup, blocks to copy, and labels.",
    "databases": "The anomalies, availability and latency of twelve database products.",
    "challenges": "Write a protocol for an adversary to break, or set such an exercise.",
    "command-line": "The commands and their exit statuses, pictures, comparisons and sweeps.",
    "histories": "Check a history from your own system, and use your own latencies.",
    "model-checking": "Explore every schedule of a small model.",
    "output-formats": "The fields of the output that is meant for programs.",
    "limits": "The limits on size, nesting and count.",
    "deploying": "Build the site and publish it on a static host.",
    "accessibility": "Keyboard use, alt text, the checks that were made and the known gaps.",
    "compatibility": "The links and interfaces that stay stable between releases.",
    "upgrading": "The steps from release 0.9.0 to 0.10.0.",
    "translating": "Correct a translation of the site, or add a language.",
    "glossary": "Definitions of the technical terms.",
];

pub(super) const DIAGRAMS: &[Topic] = topics![
    "shared-parameters": "The parameters that several diagrams have in common.",
    diagram "flp-triangle",
    diagram "bivalence",
    diagram "cap",
    diagram "pacelc",
    diagram "evidence",
    diagram "guarantees",
    diagram "modes",
    diagram "latency",
    diagram "guardian",
    diagram "quorums",
    diagram "hol",
    diagram "partitions",
    diagram "evidence-cost",
    diagram "layers",
    diagram "frontier",
];

const MAINTAINERS: &[Topic] = topics![
    "contributing": "The development commands, tests and conventions.",
    "recipes": "Where to change the code, how to add a diagram, and how to make a release.",
    "design": "The reasons for choices in the code.",
    "performance": "Measured speeds and sizes, with the commands that measure them.",
];

/// The parts of the manual. The first is the guide.
pub static PARTS: [Part; 4] = [
    Part { title: "Guide", topics: GUIDE },
    Part { title: "Reference", topics: REFERENCE },
    Part { title: "Pages of the diagrams", topics: DIAGRAMS },
    Part { title: "For maintainers", topics: MAINTAINERS },
];

/// Returns the pages of all parts.
pub(super) fn all_topics() -> impl Iterator<Item = &'static Topic> {
    PARTS.iter().flat_map(|part| part.topics)
}

pub(super) fn topic(name: &str) -> Option<&'static Topic> {
    all_topics().find(|topic| topic.name == name)
}
