//! `ObservableStore` for PBFT with Byzantine replicas.

use super::{Broken, Face, Kept, Kind, Rule, Servers, Watched, What, Write};
use machine::NodeId;
use protocols::byzantine::pbft::{Message, Pbft, State};
use protocols::byzantine::{Among, Byzantine, Word};
use protocols::consensus::{Bit, Consensus, Note};
use protocols::store::decider::Decider;

static RULES: [Rule; 1] = [Rule {
    id: "agreement",
    name: "Agreement",
    sentence: "No two honest replicas decide differently.",
}];

impl Watched for Decider<Among<Pbft>> {
    /// The first decision of an honest replica.
    type Ghost = Option<(NodeId, Bit)>;
    type Goal = ();

    fn rules(&self) -> &'static [Rule] {
        &RULES
    }

    fn ghost(&self) -> Self::Ghost {
        None
    }

    fn observe(
        &self,
        first: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<Broken> {
        let honest = servers(node).filter(|_| !self.0.liars.contains(node));
        let Some(value) = honest.and_then(Pbft::decision) else { return Vec::new() };
        let (other, decided) = *first.get_or_insert((node, value));
        if decided == value {
            return Vec::new();
        }
        vec![Broken {
            id: RULES[0].id,
            why: format!("{other} decided {decided}, {node} decided {value}"),
        }]
    }

    fn goal(&self, _: &Servers<'_, Self>) {}

    fn reached(&self, (): &(), _: &Servers<'_, Self>) -> bool {
        true
    }

    /// Always returns true, because this system acknowledges no writes.
    fn holds(_: &Self::Ghost, _: Kept<'_, Self>, _: Write) -> bool {
        true
    }

    fn face(state: &State) -> Face {
        let version = ["undecided", "decided 0", "decided 1"];
        let version = version[Pbft::decision(state).map_or(0, |value| usize::from(value) + 1)];
        Face { version: version.to_owned(), about: "its decision", ..Face::default() }
    }

    fn tell(note: &Note) -> Option<What> {
        Some(What::Said(match note {
            Note::Began(view) => format!("changes to view {view}"),
            Note::Decided(value) => format!("decides {value}"),
            _ => return None,
        }))
    }

    fn kind(peer: &Message) -> Kind {
        match Pbft::word(peer) {
            Word::Proposal(_) => Kind::Append,
            Word::Vote(_) => Kind::Vote,
            _ => Kind::Ask,
        }
    }

    fn describe(peer: &Message) -> String {
        peer.to_string()
    }
}
