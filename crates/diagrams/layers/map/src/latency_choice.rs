//! The patterns "stay consistent" and "stay available" in a network without partitions. No replica
//! then has to refuse a request, so they are PACELC's choice between consistency and latency.

use super::focus::Settings;
use super::map::{Layer, MapNode};
use super::path::{Path, reaches};
use i18n::tr;

/// A pattern's wording without partitions. Its texts are message keys.
pub struct Wording {
    node: MapNode,
    pub title: &'static str,
    pub short_title: &'static str,
    pub summary: &'static str,
    pub gist: &'static str,
}

const PATTERN: MapNode = MapNode {
    id: "",
    name: "",
    layer: Layer::Pattern,
    kind: tr!(const "design pattern"),
    statement: "",
    source: tr!(const "Abadi 2012"),
    needs: &[&[]],
    run: "pacelc",
};

static WORDINGS: [Wording; 2] = [
    Wording {
        node: MapNode {
            id: "refuse",
            name: tr!(const "stay consistent (EC)"),
            statement: tr!(const "A replica waits for other replicas rather than return stale data."),
            ..PATTERN
        },
        title: tr!(const "Stay consistent (EC)"),
        short_title: tr!(const "Stay consistent"),
        summary: tr!(const "Wait for a quorum"),
        gist: tr!(const "Wait for replicas"),
    },
    Wording {
        node: MapNode {
            id: "answer",
            name: tr!(const "answer fast (EL)"),
            statement: tr!(const "A replica answers at once from its own data, which may be stale."),
            ..PATTERN
        },
        title: tr!(const "Answer fast (EL)"),
        short_title: tr!(const "Answer fast"),
        summary: tr!(const "Answer, even with stale data"),
        gist: tr!(const "Risk stale data"),
    },
];

/// Returns a node of the map as the reader's assumptions describe it. Below the CAP theorem, the two
/// patterns keep their usual wording, because that theorem is only about partitions.
pub fn worded<'a>(params: &Settings, node: &'a MapNode) -> &'a MapNode {
    let applies = |_: &&Wording| {
        let limit = Path::new(params).limit;
        !params.values.losses && limit.id != "cap" && reaches(limit, node)
    };
    WORDINGS.iter().find(|it| it.node.id == node.id).filter(applies).map_or(node, |it| &it.node)
}

/// Returns the wording of a node that [`worded`] has replaced.
pub fn wording(node: &MapNode) -> Option<&'static Wording> {
    WORDINGS.iter().find(|it| it.node.name == node.name)
}
