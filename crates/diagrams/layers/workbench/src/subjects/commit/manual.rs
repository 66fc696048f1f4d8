//! Two-phase commit with a manual start: its interventions, their menus, and their narration.
//!
//! Nothing happens in such a run unless an intervention causes it. The transaction starts on a
//! command, and no timer expires by itself, so a hold or a slow network cannot change the episode.

use super::TWO_PHASE_COMMIT;
use super::atomic_commit::{self, COORDINATOR, START, VOTE_NO};
use crate::descriptor::Descriptor;
use crate::finding::Finding;
use crate::protocol::State;
use crate::{Workbench, WorkbenchRun, list};
use diagram_kit::agreement::EventKind;
use diagram_kit::parts::{menu::process_named, text};
use figure::names::node::marked;
use figure::run::Run as _;
use figure::{Action, Cue, CueKind, MenuItem, RunTarget};
use i18n::tr;
use layers_shared::params::Params;
use layers_shared::{DELAY_STEPS, run_menu};
use machine::{NodeSet, Time};
use protocols::consensus::Note;
use scene::Target;
use sim::{Intervention, MsgId, NodeNames};

/// The time up to which a run is simulated. Its visible part ends with its last event.
pub(crate) const LENGTH_MAX: Time = Time::s(600);

/// Two-phase commit with a manual start.
pub(crate) static MANUAL_COMMIT: Descriptor = Descriptor {
    node_count: |params| params.participants + 1,
    fault_candidates: |params| params.processes,
    plan: |_| Vec::new(),
    narrate: |bench| bench.in_sequence([bench.manual_cues(), bench.commit_cues()].concat()),
    finding: |bench, general| {
        let record = bench.record();
        let is_idle = bench.start_time().is_none()
            && record.running(bench.now).contains(COORDINATOR)
            && record.decisions(bench.now).next().is_none();
        let is_over = bench.run.known_end().is_some_and(|end| end <= bench.now);
        match (TWO_PHASE_COMMIT.finding)(bench, general) {
            _ if is_idle => Finding::NotStarted,
            Finding::Unfinished(nodes) if is_over && !bench.undelivered_causes().is_empty() => {
                Finding::Undelivered(nodes)
            }
            finding => finding,
        }
    },
    ..TWO_PHASE_COMMIT
};

/// Makes a run end shortly after its last event.
pub(crate) fn ending(run: WorkbenchRun, params: &Params) -> WorkbenchRun {
    run.ending_after(params.step() * 3 / 2, |writer| {
        let record = &writer.record;
        let last_change = record.state_changes(Time::MAX).next_back().map(|event| event.at);
        // A held message may stay in flight forever.
        last_change.max(Some(record.last_message_end))
    })
}

/// Returns the sentence for the time before the start.
pub(crate) fn not_started() -> String {
    tr!("The coordinator {name} has not started the transaction.", name = marked(COORDINATOR))
}

/// Checks that an intervention is possible in a run with a manual start.
///
/// # Errors
/// Returns the reason why it is not.
pub fn check(intervention: &Intervention) -> Result<(), String> {
    let reason = match *intervention {
        Intervention::Command { node, code }
            if code != if node == COORDINATOR { START } else { VOTE_NO } =>
        {
            tr!("The only commands are iA-1, which starts the transaction, and one like iB-0, \
                 which makes a participant vote no.")
        }
        Intervention::Restart { wiped: true, .. } => {
            tr!("Two-phase commit assumes that no process loses its disk.")
        }
        _ => return Ok(()),
    };
    Err(reason.to_owned())
}

/// Describes an intervention in a list or on the timeline.
pub fn label(names: NodeNames, intervention: &Intervention) -> String {
    match *intervention {
        Intervention::Command { code: START, .. } => tr!("start the transaction").to_owned(),
        Intervention::Command { node, .. } => tr!("make {node} vote no", node = marked(node)),
        Intervention::Timeout(node) => tr!("make {node} time out", node = marked(node)),
        _ => text::intervention(names, intervention),
    }
}

/// Returns the actions for a message in flight, a process or the whole run.
pub fn menu(run: &WorkbenchRun, params: &Params, target: &Target) -> Vec<MenuItem> {
    let world = run.playhead();
    let names = NodeNames { servers: world.size() as u8, nodes: world.size() as u8 };
    let action = |intervention| Action::Intervene(names.write(&intervention));
    let mut items = run_menu(world, run.setup(), names, target);
    match target.decode() {
        Some(RunTarget::Message(id)) => {
            let delay = |by| action(Intervention::Delay { id: MsgId(id), by });
            let in_steps = delay(layers_shared::STEP * DELAY_STEPS);
            if let Some(item) = items.iter_mut().find(|item| item.action == in_steps) {
                let by = params.step() * DELAY_STEPS;
                let label = tr!("Delay the message by {time}", time = params.time_format()(by));
                *item = MenuItem::in_menu(delay(by), label);
            }
        }
        Some(RunTarget::Process(name)) => {
            let Some(node) = process_named(names, name) else { return items };
            let (name, timeout) = (marked(node), action(Intervention::Timeout(node)));
            if let Some(index) = items.iter().position(|item| item.action == timeout) {
                items.remove(index);
                items.insert(0, MenuItem::in_menu(timeout, tr!("Make {name} time out")));
            }
            let (code, label) = match world.state(node) {
                Some(State::Commit(atomic_commit::State::Idle)) => {
                    (START, tr!("Start the transaction").to_owned())
                }
                Some(State::Commit(atomic_commit::State::Unvoted { refuses: false })) => {
                    (VOTE_NO, tr!("Make {name} vote no"))
                }
                _ => return items,
            };
            items.insert(0, MenuItem::in_menu(action(Intervention::Command { node, code }), label));
        }
        _ => {}
    }
    items
}

/// Starts the run again for a caller that steps through it, if the run has a manual start.
pub fn stepper(bench: Workbench<'_>) -> Option<Box<dyn figure::stepper::Stepper>> {
    use atomic_commit::Message;
    use figure::stepper::{MessageClass, Protocol};
    let class = |msg: &crate::protocol::Msg| {
        let crate::protocol::Msg::Commit(msg) = msg else { return None };
        Some(match msg {
            Message::Prepare => MessageClass::Prepare,
            Message::VoteYes | Message::VoteNo => MessageClass::Vote,
            Message::Commit => MessageClass::Commit,
            Message::Abort => MessageClass::Abort,
        })
    };
    let (setup, latency) = (bench.run.setup(), bench.params.step());
    let start = || {
        diagram_kit::stepper::consensus(setup, Protocol::TwoPhaseCommit, latency, class, |_| None)
    };
    bench.params.is_manual().then(start)
}

impl Workbench<'_> {
    /// Moves simultaneous cues a microsecond apart, so that none displaces another. A scenario often
    /// puts a fault at the very time of a vote or a decision.
    fn in_sequence(self, mut cues: Vec<Cue>) -> Vec<Cue> {
        let events = &self.record().events;
        let restarts = |at| {
            events.iter().any(|it| {
                (it.at, it.node) == (at, COORDINATOR) && matches!(it.kind, EventKind::Restarted(_))
            })
        };
        machine::sort_by_key(&mut cues, |cue| {
            let rank = match cue.kind {
                CueKind::Decision if restarts(cue.at) => 3,
                CueKind::Start | CueKind::Prepare | CueKind::YesVotes | CueKind::NoVotes => 0,
                CueKind::Decision => 1,
                CueKind::Blocked | CueKind::AllDecided => 4,
                _ => 2,
            };
            cue.at * 5 + Time::us(rank)
        });
        let mut free = Time::ZERO;
        for cue in &mut cues {
            cue.at = cue.at.max(free);
            (cue.until, free) = (cue.until.max(cue.at), cue.at + Time::us(1));
        }
        cues
    }

    /// Narrates the wait for the start, the participants' timeouts and decisions, a repeated
    /// decision, and the wait in which the run ends.
    fn manual_cues(self) -> Vec<Cue> {
        let (record, mut cues) = (self.record(), Vec::new());
        if self.start_time() != Some(Time::ZERO) {
            cues.push(Cue::new(CueKind::Start, Time::ZERO, not_started()));
        }
        let (mut prepared, mut decided) = (NodeSet::default(), NodeSet::default());
        for event in record.events_until(self.now) {
            let (at, node, name) = (event.at, event.node, marked(event.node));
            let (kind, text) = match (&event.kind, node == COORDINATOR) {
                (EventKind::Noted(Note::Adopted(_)), _) => {
                    prepared.insert(node);
                    continue;
                }
                (EventKind::Noted(Note::Decided(value)), is_coordinator) => {
                    decided.insert(node);
                    // Other cues narrate a no vote, a timeout and the last decisions.
                    let follows = !is_coordinator && decided.contains(COORDINATOR);
                    if !follows || record.undecided(at).is_empty() {
                        continue;
                    }
                    let is_commit = *value == atomic_commit::COMMIT;
                    let text =
                        if is_commit { tr!("{name} commits.") } else { tr!("{name} aborts.") };
                    (CueKind::Decision, text)
                }
                (EventKind::Noted(Note::Suspects(_)), false) if prepared.contains(node) => (
                    CueKind::TimedOut,
                    tr!("{name} times out, and repeats its vote to ask for the decision."),
                ),
                (EventKind::Noted(Note::Suspects(_)), false) => {
                    (CueKind::TimedOut, tr!("{name} times out before it has voted, and aborts."))
                }
                (EventKind::Restarted(_), true) if decided.contains(node) => (
                    CueKind::Decision,
                    tr!("The coordinator {name} sends its stored decision again."),
                ),
                _ => continue,
            };
            cues.push(Cue::new(kind, at, text));
        }
        cues.extend(self.waiting_cue());
        cues
    }

    /// Narrates the end of a run in which processes still wait, although none is blocked.
    fn waiting_cue(self) -> Option<Cue> {
        let record = self.record();
        let links = record.blocked_links.last().map_or(Time::ZERO, |(at, _)| *at);
        let at = self.start_time().and(self.quiet_since())?.max(links) + self.params.step();
        let waiting = record.undecided(at);
        let text = tr!(
            "{names} is still waiting. In this run, a process times out only on request."
                | "{names} are still waiting. In this run, a process times out only on request."
                    % waiting.len(),
            names = list(waiting)
        );
        let is_due = at <= self.now && !waiting.is_empty() && self.blocked().is_empty();
        is_due.then(|| Cue::new(CueKind::Blocked, at, text).outcome())
    }
}
