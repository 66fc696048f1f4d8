//! The scenarios of every product contain every kind of fault that the answers assume.

use crate::support::configured;
use content::databases::catalogue;
use machine::{NodeId, NodeSet, Time};
use scenario::{Action, Event, Role, Roles, Statement};
use std::collections::{BTreeMap, BTreeSet};

const REPLICAS: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Partition,
    SingleCutLink,
    Pause,
    /// A server crashes as soon as a write has ended, and its messages in flight are lost.
    KillAfterWrite,
    ConnectedRestart,
    IsolatedRestart,
    ChangeOfServer,
}

const FAULTS: [Fault; 7] = [
    Fault::Partition,
    Fault::SingleCutLink,
    Fault::Pause,
    Fault::KillAfterWrite,
    Fault::ConnectedRestart,
    Fault::IsolatedRestart,
    Fault::ChangeOfServer,
];

/// The effects of the statements so far.
#[derive(Default)]
struct Survey {
    faults: BTreeSet<Fault>,
    /// The replicas that each replica cannot reach.
    unreachable: [NodeSet; REPLICAS],
    /// The server of each client's latest request, and true if that request is a write.
    latest: BTreeMap<String, (NodeId, bool)>,
    /// True from the end of a write until time passes.
    follows_write: bool,
}

impl Survey {
    fn is_isolated(&self, server: NodeId) -> bool {
        self.unreachable.get(server.index()).is_some_and(|it| it.len() == REPLICAS - 1)
    }

    fn cut(&mut self, from: NodeId, to: NodeId) {
        if from.index() < REPLICAS && to.index() < REPLICAS {
            self.unreachable[from.index()].insert(to);
            self.unreachable[to.index()].insert(from);
        }
    }

    fn act(&mut self, action: &Action, roles: Roles) -> Option<Fault> {
        let server = |name: &String| match (Role::named(name), name.as_bytes()) {
            (Some(role), _) => roles.server(role),
            (None, [letter]) => Some(NodeId(letter - b'A')),
            _ => None,
        };
        if matches!(action, Action::Heal | Action::Partition(_)) {
            self.unreachable = Default::default();
        }
        match action {
            Action::Request(request) => {
                let at = server(request.server.as_ref()?)?;
                let is_write = request.value.is_some();
                let (earlier, _) = self.latest.insert(request.client.clone(), (at, is_write))?;
                (earlier != at).then_some(Fault::ChangeOfServer)
            }
            Action::Partition(groups) => {
                for group in groups {
                    let side: NodeSet = group.iter().filter_map(server).collect();
                    for other in NodeSet::first(REPLICAS).minus(side).iter() {
                        side.iter().for_each(|it| self.cut(it, other));
                    }
                }
                Some(Fault::Partition)
            }
            Action::Cut { from, to, .. } => {
                let from = server(from)?;
                to.iter().filter_map(server).for_each(|it| self.cut(from, it));
                let ends: usize = self.unreachable.iter().map(|it| it.len()).sum();
                (ends == 2).then_some(Fault::SingleCutLink)
            }
            Action::Pause(_) => Some(Fault::Pause),
            Action::Crash(name) => (self.follows_write && self.is_isolated(server(name)?))
                .then_some(Fault::KillAfterWrite),
            Action::Restart { server: name, .. } if self.is_isolated(server(name)?) => {
                Some(Fault::IsolatedRestart)
            }
            Action::Restart { .. } => {
                self.unreachable.iter().all(|it| it.is_empty()).then_some(Fault::ConnectedRestart)
            }
            _ => None,
        }
    }
}

fn faults_of(text: &str) -> BTreeSet<Fault> {
    let lines = scenario::parse(text, catalogue::ENTRIES).unwrap().statements;
    let roles = scenario::perform(text, catalogue::ENTRIES).expect(text).roles;
    let mut survey = Survey::default();
    for (line, roles) in lines.iter().zip(roles) {
        if let Statement::Act(action) = &line.statement {
            let fault = survey.act(action, roles);
            survey.faults.extend(fault);
        }
        survey.follows_write = match &line.statement {
            Statement::Until(Event::Done(client)) => {
                survey.latest.get(client).is_some_and(|(_, is_write)| *is_write)
            }
            Statement::Act(Action::Cut { .. } | Action::Partition(_))
            | Statement::Wait(Time::ZERO) => survey.follows_write,
            _ => false,
        };
    }
    survey.faults
}

#[test]
fn a_fault_counts_only_in_its_strict_form() {
    let faults = |statements: &str| {
        Vec::from_iter(faults_of(&format!("pacelc?db=etcd\n{}", statements.replace("; ", "\n"))))
    };
    let write = "Alice writes 1 at A; until Alice is done";
    assert_eq!(faults(&format!("{write}; A crashes; A restarts")), [Fault::ConnectedRestart]);
    assert_eq!(faults(&format!("{write}; cut A and B C; wait 1s; A crashes")), []);
    assert_eq!(
        faults(&format!("{write}; cut A and B C; wait 0ms; the leader crashes; A restarts")),
        [Fault::KillAfterWrite, Fault::IsolatedRestart]
    );
}

#[test]
fn the_scenarios_of_every_product_contain_every_kind_of_fault() {
    for product in &catalogue().products {
        let configuration = configured(&product.id);
        let texts = configuration.scenarios().map(|it| configuration.text(it));
        let found: BTreeSet<_> = texts.flat_map(|text| faults_of(&text)).collect();
        assert_eq!(Vec::from_iter(found), FAULTS, "{}", product.id);
    }
}
