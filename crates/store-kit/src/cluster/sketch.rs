//! The sketch of a store's run, and the record of all that one of its processes can know.
//!
//! Only the diagrams that call this module contain it.

mod labels;
mod stores;

use super::analysis::ClientOperation;
use super::diagram::{ClusterAt, ClusterDiagram};
use super::store::Cluster;
use super::text;
use diagram_kit::sketch::Replay;
use figure::knowledge::{Incomparable, Input, InputKind, Knowledge, Typed};
use figure::sketch::{Sketch, Status};
use i18n::tr;
use labels::StoreLabels;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Timer, Workload};
use scene::number;
use stores::SketchedStore;

/// The time by which a sketch starts before the first event of its scene.
const LEAD_TIME: Time = Time::ms(1);

impl<'a, C: ClusterDiagram<Store: SketchedStore>> ClusterAt<'a, C> {
    fn replay(&self) -> Replay<'a, Cluster<C::Store>> {
        Replay { setup: self.run.setup(), names: self.report.names, until: self.report.now }
    }

    /// Returns the write that stores the value with which the scene starts, if there is one.
    fn initial_write(&self) -> Option<&'a ClientOperation> {
        let config = C::config(self.params);
        let first = self.report.analysis.operations().first();
        first.filter(|it| config.has_initial_write && it.invoked == config.begin)
    }

    fn labels(&self) -> StoreLabels<'a, C::Store> {
        let initial = self.initial_write().map(|write| write.op);
        StoreLabels::new(&self.run.setup().machine.server, self.report, initial)
    }

    /// Records the run as a sketch.
    pub fn sketch(&self) -> Sketch {
        let mut sketch = self.replay().sketch(&mut self.labels());
        let operations = self.report.operations();
        if let Some(write) = self.initial_write() {
            let start = scene_start(&sketch, operations).saturating_sub(LEAD_TIME);
            // A write that has not succeeded in time is a part of the scene.
            sketch.start = if write.answered_by(start) { start } else { Time::ZERO };
        }
        sketch.outcome = final_update(&sketch, operations);
        sketch
    }

    /// Records the inputs of the server or client with the id `name`.
    ///
    /// # Errors
    /// Fails if the run has no such node.
    pub fn knowledge(&self, name: &str) -> Result<Knowledge, Incomparable> {
        let (system, names) = (&self.run.setup().machine, self.report.names);
        let node =
            (0..names.nodes).map(NodeId).find(|it| names.name(*it).eq_ignore_ascii_case(name));
        let node = node.ok_or_else(|| Incomparable::UnknownNode(name.to_owned()))?;
        let client = Some(node).filter(|node| node.0 >= names.servers);
        let workload =
            client.map(|_| Workload { ordered_writes: Vec::new(), ..system.workload.clone() });
        let program = Typed::new((system.server.program(node), workload));
        let mut knowledge = self.replay().knowledge(name, program, &mut self.labels())?;
        let inputs = &mut knowledge.inputs;
        // A server knows the length of a timeout that `program` leaves out, once it has expired.
        for input in inputs.iter_mut().filter(|input| input.kind == InputKind::Timeout) {
            let Some(&Timer::Server(timer)) = input.value.get() else { continue };
            let Some(length) = system.server.tuned_timeout(timer) else { continue };
            input.value = Typed::new((timer, length));
            input.text = tr!("a timeout of {length}", length = number::duration(length.as_us()));
        }
        // A written value depends on the other clients' writes, so it is an input of its client.
        for &ClientOperation { id, op, invoked: at, .. } in self.report.operations() {
            if Some(id.client) == client && matches!(op, Op::Write(..)) && at <= self.report.now {
                let (kind, value, text) = (InputKind::Choice, Typed::new(op), text::request(op));
                let input = Input { at, kind, value, clock: None, text, is_listed: false };
                inputs.insert(inputs.partition_point(|it| it.at <= at), input);
            }
        }
        Ok(knowledge)
    }
}

/// Returns the time of the first fault or of the second request, or zero if there is neither.
fn scene_start(sketch: &Sketch, operations: &[ClientOperation]) -> Time {
    let looks = sketch.actors.iter().flat_map(|actor| &actor.looks);
    let outages = looks.filter(|(_, look)| matches!(look.status, Status::Crashed | Status::Paused));
    let faults = outages.map(|(at, _)| *at).chain(sketch.cuts.first().map(|(at, _)| *at));
    faults.chain(operations.get(1).map(|it| it.invoked)).min().unwrap_or(Time::ZERO)
}

/// Returns the time of the last change in the picture, if it updates a replica. After a stale read,
/// the picture rests on the outdated replica instead, unless the network has changed since.
fn final_update(sketch: &Sketch, operations: &[ClientOperation]) -> Option<Time> {
    let changes = sketch.actors.iter().flat_map(|actor| actor.looks.array_windows());
    let [(_, old), (at, new)] = changes.max_by_key(|[_, (at, _)]| *at)?;
    let since = sketch.cuts.last().map_or(Time::ZERO, |(at, _)| *at);
    let has_stale_read = operations.iter().any(|it| it.stale.is_some() && it.ended > Some(since));
    let is_update = old.remark == new.remark && old.status == new.status;
    (is_update && *at > since && !has_stale_read).then_some(*at)
}
