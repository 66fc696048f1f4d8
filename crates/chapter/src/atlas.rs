//! The cards of the atlas's fifteen diagrams, grouped as in the chapter.

/// A group of related diagrams.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Group {
    /// The heading of the group.
    pub title: &'static str,
    /// The cards of the group, in the chapter's order.
    pub plates: &'static [AtlasCard],
}

/// The card that presents one diagram in the atlas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AtlasCard {
    /// The diagram's id.
    pub id: &'static str,
    /// The diagram's number in the chapter.
    pub number: u8,
    /// The question that the diagram answers.
    pub question: &'static str,
    /// The ids of related diagrams.
    pub related: &'static [&'static str],
}

const fn plate(
    number: u8,
    id: &'static str,
    question: &'static str,
    related: &'static [&'static str],
) -> AtlasCard {
    AtlasCard { id, number, question, related }
}

/// All groups.
pub const GROUPS: &[Group] = &[
    Group {
        title: "Impossible, and the ways around",
        plates: &[
            plate(
                1,
                "flp-triangle",
                "Which assumption must go before consensus can be guaranteed?",
                &["bivalence", "partitions"],
            ),
            plate(
                2,
                "bivalence",
                "How can the order of messages alone prevent a decision?",
                &["flp-triangle"],
            ),
            plate(
                3,
                "cap",
                "What can a store promise while its network is cut?",
                &["partitions", "flp-triangle"],
            ),
            plate(
                4,
                "pacelc",
                "What does your database give up, with a cut and without?",
                &["cap", "latency"],
            ),
        ],
    },
    Group {
        title: "Evidence and guarantees",
        plates: &[
            plate(
                5,
                "evidence",
                "What lets a server act, and what if that has expired?",
                &["partitions", "modes"],
            ),
            plate(
                6,
                "guarantees",
                "What is left of a guarantee after a chain of services?",
                &["modes"],
            ),
            plate(
                7,
                "modes",
                "How does a replica know that it should degrade?",
                &["cap", "evidence"],
            ),
        ],
    },
    Group {
        title: "What consistency costs",
        plates: &[
            plate(
                8,
                "latency",
                "How many milliseconds does each promise cost?",
                &["pacelc", "quorums"],
            ),
            plate(9, "guardian", "What breaks if one mechanism is left out?", &["cap"]),
            plate(10, "quorums", "How many replicas are enough?", &["cap", "latency"]),
        ],
    },
    Group {
        title: "Networks",
        plates: &[
            plate(11, "hol", "Who waits when one packet is lost?", &["partitions"]),
            plate(
                12,
                "partitions",
                "Can anybody tell a slow machine from a dead one?",
                &["cap", "flp-triangle"],
            ),
        ],
    },
    Group {
        title: "The whole picture",
        plates: &[
            plate(
                13,
                "evidence-cost",
                "How long should a lease or a heartbeat last?",
                &["evidence"],
            ),
            plate(14, "layers", "Which limits are theorems, and which are only assumptions?", &[]),
            plate(15, "frontier", "Is there a design that beats yours?", &["quorums", "latency"]),
        ],
    },
];

/// Returns the card of the diagram with this id.
#[must_use]
pub fn card_of(id: &str) -> Option<&'static AtlasCard> {
    GROUPS.iter().flat_map(|group| group.plates).find(|plate| plate.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_plates_are_numbered_through_and_name_each_other() {
        let plates: Vec<_> = GROUPS.iter().flat_map(|group| group.plates).collect();
        assert!(plates.iter().map(|plate| plate.number).eq(1..=15));
        for plate in plates {
            for id in plate.related {
                assert!(card_of(id).is_some() && *id != plate.id, "{}: {id}", plate.id);
            }
        }
    }
}
