//! The sketch of a store's run, and the record of all that one of its processes can know.
//!
//! Each store only classifies its messages and states, through the trait in `stores`. A first
//! replay, `survey`, finds their causes and effects, and `traffic` chooses the visible messages
//! from those.
//!
//! Only the diagrams that call this module contain it.

mod detail;
mod labels;
mod logs;
pub(super) mod nodes;
pub(super) mod payload;
mod requests;
pub(super) mod siblings;
pub(super) mod stores;
mod survey;
mod traffic;
mod values;
mod violations;

pub use detail::{LeaderTitle, ProductSketch};

use super::analysis::ClientOperation;
use super::diagram::{ClusterAt, ClusterDiagram};
use super::param_groups::Pace;
use super::store::Cluster;
use super::text;
use detail::Detail;
use diagram_kit::sketch::Replay;
use figure::knowledge::{Incomparable, Input, InputKind, Knowledge, Typed};
use figure::sketch::{Look, Sketch, Status};
use i18n::tr;
use labels::StoreLabels;
use machine::{NodeId, Time};
use params::Detail as Level;
use protocols::store::client::{Op, Outcome, Timer, Workload};
use requests::Wording;
use scene::number;
use stores::SketchedStore;
use survey::Survey;
use values::Values;

/// The time by which a sketch starts before the first event of its scene.
const LEAD_TIME: Time = Time::ms(1);

/// The latency from which the durations of requests are a part of any diagram's lesson.
const SLOW_LATENCY: Time = Time::ms(100);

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

    fn labels(&self, level: Level) -> StoreLabels<'a, C::Store> {
        let (report, initial) = (self.report, self.initial_write());
        let operations = report.analysis.operations();
        let mut detail = Detail::of(level, C::product_sketch(self.params));
        let is_scripted = C::config(self.params).clients.pace == Pace::Manual;
        let mut values =
            Values::new(operations, initial.is_some(), is_scripted, detail.is_brief_protocol());
        let mut survey = Survey::of(&self.replay(), operations, &values, detail);
        let is_unconfirmed = |it: &ClientOperation| {
            matches!(it.op, Op::Write(..))
                && !matches!(it.outcome, Some(Outcome::Written | Outcome::Refused))
        };
        let has_doubtful_write = survey.has_rollback || operations.iter().any(is_unconfirmed);
        let needs_commits = !detail.shows_commits
            && (survey.has_withheld_value || (detail.is_brief_protocol() && has_doubtful_write));
        if detail.is_brief_protocol() {
            detail.contested_terms = survey.contested_terms;
        }
        values.stranded = survey.stranded_values(report.servers());
        detail.first_no_op = survey.first_no_op;
        detail.has_conflicting_no_op = survey.has_conflicting_no_op;
        values.follow(&survey.succession, is_scripted);
        let has_siblings = !survey.succession.concurrent_keys.is_empty();
        let needs_marks = detail.contested_terms != 0 || detail.first_no_op.is_some();
        if needs_commits || needs_marks || has_siblings || !values.stranded.is_empty() {
            detail.shows_commits |= needs_commits;
            survey = Survey::of(&self.replay(), operations, &values, detail);
        }
        // Durations teach nothing if every server answers at once.
        let has_wait =
            survey.delayed.iter().any(|it| Some(*it) != initial && it.answered_by(report.now));
        let is_slow = C::config(self.params).network.latency() >= SLOW_LATENCY;
        let has_fault = report.was_partitioned() || report.has_crash_or_pause();
        let shows_durations = if detail.is_product() {
            !has_fault && report.linearizability_violation().is_none()
        } else {
            has_wait && (is_slow || C::teaches_latency(self.params))
        };
        // In a run with a fault, the subject is that fault, and not the steps of a read.
        let is_about_latency = shows_durations && C::teaches_latency(self.params);
        if detail.is_brief_protocol() && has_fault && !is_about_latency {
            survey.traffic.hide_successful_confirmations();
        }
        let wording = Wording { report, values, shows_durations, detail };
        StoreLabels::new(&self.run.setup().machine.server, survey, wording, initial)
    }

    /// Records the run as a sketch.
    pub fn sketch(&self, level: Level) -> Sketch {
        let mut labels = self.labels(level);
        let mut sketch = self.replay().sketch(&mut labels);
        for (actor, node) in sketch.actors.iter_mut().zip((0..).map(NodeId)) {
            if let Some(name) = self.run.setup().machine.server.service_name(node) {
                name.clone_into(&mut actor.name);
            }
        }
        logs::abbreviate_terms(&mut sketch);
        sketch.requests = labels.wording.requests(sketch.end);
        violations::mark(&mut sketch, &self.report, &labels.wording.values);
        sketch.start = self.scene_start(&sketch, level).unwrap_or(Time::ZERO);
        let operations = &self.report.operations()[..sketch.requests.len()];
        let inversion = operations.iter().find(|it| it.inversion.is_some()).and_then(|it| it.ended);
        sketch.outcome = inversion.or_else(|| final_update(&sketch, operations));
        sketch
    }

    /// Returns the time just before the first fault, request or intervention that follows the
    /// warm-up. A warm-up that a request disturbs is a part of the scene. So is one that a fault
    /// disturbs, unless the sketch is brief.
    fn scene_start(&self, sketch: &Sketch, level: Level) -> Option<Time> {
        let (setup, initial) = (self.run.setup(), self.initial_write());
        let ready = match initial {
            Some(write) => write.ended.filter(|at| write.answered_by(*at))?,
            None if setup.machine.server.has_warm_up() => C::config(self.params).begin,
            None => return None,
        };
        let looks = sketch.actors.iter().flat_map(|actor| &actor.looks);
        let outages = looks.filter(|(_, it)| matches!(it.status, Status::Crashed | Status::Paused));
        let faults = outages.map(|(at, _)| *at).chain(sketch.cuts.first().map(|(at, _)| *at));
        let request = sketch.requests.get(usize::from(initial.is_some())).map(|it| it.begun);
        let input = setup.inputs.iter().map(|it| it.at).find(|at| *at > ready);
        let faults = faults.filter(|at| *at >= ready || !level.is_brief());
        let first = faults.chain(request).chain(input).min().or(initial.map(|_| ready))?;
        (first >= ready).then(|| first.saturating_sub(LEAD_TIME).max(ready))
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
        let mut knowledge =
            self.replay().knowledge(name, program, &mut self.labels(Level::Full))?;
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

/// Returns the time of the last change in the picture, if it updates a replica. After a stale read,
/// the picture rests on the outdated replica instead, unless the network has changed since.
fn final_update(sketch: &Sketch, operations: &[ClientOperation]) -> Option<Time> {
    let changes = sketch.actors.iter().flat_map(|actor| actor.looks.array_windows());
    let keeps_role = |old: &Look, new: &Look| old.remark == new.remark && old.status == new.status;
    // A change of the state alone does not count, because an isolated candidate's term never rests.
    let changes =
        changes.filter(|[(_, old), (_, new)]| old.value != new.value || !keeps_role(old, new));
    let [(_, old), (at, new)] = changes.max_by_key(|[_, (at, _)]| *at)?;
    let since = sketch.cuts.last().map_or(Time::ZERO, |(at, _)| *at);
    let has_stale_read = operations.iter().any(|it| it.stale.is_some() && it.ended > Some(since));
    (keeps_role(old, new) && *at > since && !has_stale_read).then_some(*at)
}
