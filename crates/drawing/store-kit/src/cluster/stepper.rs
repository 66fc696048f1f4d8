//! The [`Stepper`] of a cluster. It is not compiled into a diagram's page.

use super::config::{self, ClusterConfig, Run};
use super::sketch::stores::StoredValues;
use super::store::{self, Cluster, MessageKind, Msg, ObservableStore, Role, World};
use super::text;
use diagram_kit::stepper::{self, Adapter};
use figure::FactKind;
use figure::stepper::{Layout, MessageClass, Protocol, Reply, StepEvent, Stepper};
use machine::{Machine, NodeId};
use protocols::store::client::{ClientNote, Note, Op, Outcome};

/// Starts a run again, without its reader's interventions.
pub fn start<S: ObservableStore>(
    config: &ClusterConfig<'_, S>,
    run: &Run<S>,
    stored_values: StoredValues<S>,
) -> Box<dyn Stepper> {
    let mut setup = run.setup().clone();
    // The list of ordered writes is not known yet. Counting the writes gives the same values.
    setup.machine.workload.increasing_values |= config.orders_values();
    let (names, server) = (config::names(run), &config.server);
    let elects_by_itself = server.design().has_leaders && !setup.has_manual_elections;
    stepper::start(setup, StoreAdapter(stored_values), |cluster, world| {
        let (servers, clients) = ((0..names.servers).map(NodeId), names.servers..names.nodes);
        let mut states = servers.clone().filter_map(|node| store::server(world, node));
        let is_replica = |node: &NodeId| {
            store::server(world, *node).is_none_or(|it| S::server_view(it).special_role.is_empty())
        };
        Layout {
            protocol: Protocol::Store,
            names,
            replicas: servers.clone().filter(is_replica).collect(),
            serving: servers.filter(|node| server.serves_clients(*node)).collect(),
            homes: clients.map(|client| cluster.workload.home(NodeId(client))).collect(),
            latency: config::latency(run),
            begin: config.begin,
            has_initial_write: config.has_initial_write,
            has_election_timers: states.any(|state| server.election_timer_of(state).is_some()),
            elects_by_itself,
        }
    })
}

struct StoreAdapter<S: ObservableStore>(StoredValues<S>);

impl<S: ObservableStore> Adapter<Cluster<S>> for StoreAdapter<S> {
    fn class(&self, msg: &Msg<S>, layout: &Layout) -> Option<MessageClass> {
        class(store::kind::<S>(msg), layout.has_election_timers)
    }

    fn describe(msg: &Msg<S>) -> String {
        text::message::<S>(msg)
    }

    fn event(node: NodeId, note: &<Cluster<S> as Machine>::Note) -> Option<StepEvent> {
        Some(match note {
            &Note::Client(ClientNote::Invoked(_, op)) => {
                let value = if let Op::Write(_, value) = op { Some(value) } else { None };
                StepEvent::Invoked { client: node, key: op.key().into(), value }
            }
            &Note::Client(ClientNote::Returned(_, outcome)) => {
                StepEvent::Returned { client: node, reply: reply(outcome) }
            }
            Note::Server(note) => match S::fact(note).map(|it| it.kind) {
                Some(FactKind::LockAcquire) => StepEvent::AcquiredLock(node),
                Some(FactKind::Leader) => StepEvent::Elected(node),
                _ => {
                    let (read, values) = S::siblings(note)?;
                    let written = values.into_iter().filter(|it| *it != store::NEVER_WRITTEN);
                    StepEvent::Siblings(read.client, written.collect())
                }
            },
            Note::Reason(_) => return None,
        })
    }

    fn leader(cluster: &Cluster<S>, world: &World<S>) -> Option<NodeId> {
        let state = |node| store::server(world, node);
        let leader = cluster.server.leader(&state)?;
        (S::server_view(state(leader)?).role == Role::Leader).then_some(leader)
    }

    fn term(cluster: &Cluster<S>, world: &World<S>, server: NodeId) -> u32 {
        let state = store::server(world, server);
        state.and_then(|it| cluster.server.log_view(it)).map_or(0, |log| log.term)
    }

    fn votes(cluster: &Cluster<S>, world: &World<S>, server: NodeId) -> usize {
        let state = store::server(world, server);
        let candidate = state.filter(|it| S::server_view(it).role.is_campaigning());
        let quorum = candidate.and_then(|it| cluster.server.log_view(it)?.quorum);
        quorum.map_or(0, |(votes, _)| votes)
    }

    fn stored(
        &self,
        cluster: &Cluster<S>,
        world: &World<S>,
        server: NodeId,
        key: u8,
    ) -> Option<Vec<u32>> {
        self.0(&cluster.server, world, server, key)
    }

    fn values(world: &World<S>, server: NodeId) -> Option<Vec<u32>> {
        let state = store::server(world, server)?;
        let (view, siblings) = (S::server_view(state), S::sibling_values(state));
        let is_replica = view.has_value && view.special_role.is_empty();
        is_replica.then(|| if siblings.len() > 1 { siblings } else { vec![view.value] })
    }
}

/// Returns the class of a kind of message. Stored scenarios rely on this mapping.
/// A store without elections uses the kinds `Query` and `Vote` for other questions and answers.
fn class(kind: MessageKind, has_elections: bool) -> Option<MessageClass> {
    match kind {
        MessageKind::Write | MessageKind::Append => Some(MessageClass::Update),
        MessageKind::Query | MessageKind::Vote if has_elections => Some(MessageClass::Vote),
        MessageKind::Response | MessageKind::Ack | MessageKind::Vote => Some(MessageClass::Ack),
        MessageKind::Heartbeat => Some(MessageClass::Heartbeat),
        MessageKind::Read | MessageKind::Query | MessageKind::Gossip => None,
    }
}

fn reply(outcome: Outcome) -> Reply {
    match outcome {
        Outcome::Written => Reply::Written,
        Outcome::Read(value, 0 | 1) => Reply::Read(value),
        Outcome::Read(..) => Reply::Siblings,
        Outcome::Refused => Reply::Refused,
        Outcome::Unknown => Reply::Unknown,
    }
}
