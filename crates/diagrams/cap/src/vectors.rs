//! Adds the leaderless store's version vectors to a sketch. A replay reads them from the replicas'
//! states and from the messages.

use diagram_kit::parts::text::attributes;
use figure::RunTarget;
use figure::sketch::{Actor, Sketch};
use machine::{NodeId, Time};
use protocols::store::client::WireMessage;
use protocols::store::dynamo::{PeerMessage, Versions};
use scene::Target;
use sim::{Observer, Setup, SimEvent, World};
use store_kit::cluster::{Cluster, SHOWN_KEY, server};
use store_kit::raft_or_dynamo::{Store, StoreMsg, StoreState};

/// Labels the replicas and the updates with their vectors for the first key.
pub fn annotate(sketch: &mut Sketch, setup: &Setup<Cluster<Store>>) {
    let (end, vectors) = (sketch.end, vec![Vec::new(); sketch.node_count()]);
    let mut annotator = Annotator { sketch, next_message: 0, vectors };
    World::new(setup, &mut annotator).run(setup, end, &mut annotator);
    for (actor, vectors) in annotator.sketch.actors.iter_mut().zip(&annotator.vectors) {
        add_states(actor, vectors);
    }
}

/// Adds a replica's vectors to its looks. Either can change without the other.
fn add_states(actor: &mut Actor, vectors: &[(Time, String)]) {
    let plain = actor.clone();
    let mut times: Vec<_> = actor.looks.drain(..).map(|(at, _)| at).collect();
    times.extend(vectors.iter().map(|(at, _)| *at));
    machine::sort_by_key(&mut times, |at| *at);
    times.dedup();
    for (at, look) in times.iter().flat_map(|&at| plain.looks_at(at).map(move |it| (at, it))) {
        let mut look = look.clone();
        if let Some((_, vector)) = vectors.iter().rfind(|(since, _)| *since <= at) {
            look.state = attributes(&[vector, &look.state]);
        }
        actor.show(at, look);
    }
}

struct Annotator<'a> {
    sketch: &'a mut Sketch,
    /// The index of the first visible message that the replay has not sent yet.
    next_message: usize,
    /// The vectors of each replica, each with the time at which it begins.
    vectors: Vec<Vec<(Time, String)>>,
}

/// Writes a vector with one counter for each replica: `[1, 0, 0]`.
fn text(versions: Option<&Versions>, replicas: usize) -> String {
    let counter = |node| versions.map_or(0, |it| it.context().get(NodeId(node))).to_string();
    format!("[{}]", Vec::from_iter((0..replicas as u8).map(counter)).join(",\u{a0}"))
}

/// Returns the versions of the first key that a message asks its receiver to store.
fn update(message: &PeerMessage) -> Option<&Versions> {
    match message {
        PeerMessage::Put { key: SHOWN_KEY, versions, .. }
        | PeerMessage::Repair { key: SHOWN_KEY, versions }
        | PeerMessage::Handoff { key: SHOWN_KEY, versions } => Some(versions),
        PeerMessage::Exchange { entries, .. } => {
            entries.first().filter(|(key, _)| *key == SHOWN_KEY).map(|(_, versions)| versions)
        }
        _ => None,
    }
}

impl Observer<Cluster<Store>> for Annotator<'_> {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, Cluster<Store>>) {
        let SimEvent::Sent(flight) = event else { return };
        let target = Target::from(RunTarget::Message(flight.id.0));
        let next = self.sketch.messages.get_mut(self.next_message);
        let Some(message) = next.filter(|it| it.target == target) else { return };
        self.next_message += 1;
        if let WireMessage::Peer(StoreMsg::Dynamo(peer)) = &flight.msg
            && let Some(versions) = update(peer)
        {
            let vector = text(Some(versions), self.vectors.len());
            message.contents = attributes(&[&message.contents, &vector]);
        }
    }

    fn on_step(&mut self, world: &World<Cluster<Store>>, node: NodeId) {
        let vector = match server(world, node) {
            Some(StoreState::Dynamo(state)) => text(state.versions(SHOWN_KEY), self.vectors.len()),
            _ => String::new(),
        };
        if let Some(vectors) = self.vectors.get_mut(node.index())
            && vectors.last().is_none_or(|(_, last)| *last != vector)
        {
            vectors.push((world.now(), vector));
        }
    }
}
