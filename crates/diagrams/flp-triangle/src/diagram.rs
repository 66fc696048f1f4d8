//! The `Diagram` implementation of the FLP triangle. It handles changes to the assumptions, and
//! crashes and restarts.

use super::claim::{Assumption, Witness};
use super::corners::KeptCorners;
use super::draw::Picture;
use super::edges::OtherEdges;
use super::manual_outcome::ManualOutcome;
use super::outcome::TriangleOutcome;
use super::params::{Competition, GivenUp, Params};
use super::protocol::Protocol;
use super::report::ReportInput;
use super::run::{self, Run};
use super::stabilization::Stabilization;
use super::target::TriangleTarget;
use super::{ENTRY, competition, crashes, manual, measure, target, text, text_alternative, voters};
use diagram_kit::agreement::Narrator;
use diagram_kit::agreement::notation::bit;
use diagram_kit::parts::{menu, text as common};
use diagram_kit::state_diagram::LifecycleTarget;
use figure::diagram::{Diagram, RunAt, RunPlan, Sampling, TimeJump};
use figure::fingerprint::Fingerprint;
use figure::knowledge::{Incomparable, Knowledge};
use figure::panes::SUMMARY;
use figure::run::Run as _;
use figure::sketch::{Detail, Sketch};
use figure::{
    Account, Action, ActionId, Cue, Entry, Frame, LogLine, Mark, MenuItem, Metric, Objects,
    RunTarget, TextAlternative, Verdict,
};
use i18n::tr;
use machine::{NodeId, Time};
use params::{Parameters, Warning};
use scene::{Playback, Scene, Target};
use sim::{Input, Intervention, NodeNames};

/// The diagram.
#[derive(Default)]
pub struct Triangle {
    other_edges: OtherEdges,
}

fn report_input(at: RunAt<'_, Triangle>) -> ReportInput<'_> {
    ReportInput { params: at.params, run: at.run, now: at.now }
}

fn narrator(at: RunAt<'_, Triangle>) -> Narrator<'_, Protocol> {
    text::narrator(at.params, at.run)
}

impl Diagram for Triangle {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Run = Run;
    const SAMPLING: Option<Sampling<Self>> = Some(Sampling {
        measure: measure::measure,
        make_steady: |params, inputs| make_steady(params, inputs),
        sample: measure::sample,
        prepare: |_, _, _| (),
    });

    fn notation(params: &Params) -> NodeNames {
        NodeNames { servers: params.processes as u8, nodes: params.processes as u8 }
    }

    fn build_run(plan: RunPlan<'_, Self>) -> Run {
        run::open(plan.params, plan.inputs, plan.events)
    }

    fn fingerprint(_params: &Params, run: &Run) -> Fingerprint {
        run.record().record.fingerprint(run.message_fingerprint())
    }

    fn new(_params: &Params) -> Self {
        Self::default()
    }

    /// Reconciles the five switches with `given_up`, the one choice that summarizes them. The
    /// switches win, unless a link leaves them all on. Competing proposers override both, and
    /// manual proposals override all three.
    fn normalize(params: &mut Params) -> Vec<Warning> {
        let mut warnings = Vec::from_iter(voters::normalize(params));
        if Witness::of(params).is_manual() {
            warnings.extend(manual::normalize(params));
            return warnings;
        }
        if Witness::of(params) == Witness::Impossible {
            params.given_up.apply(params);
        }
        if params.competition != Competition::Off {
            GivenUp::Liveness.apply(params);
            let needed = competition::PROCESSES as u64;
            if std::mem::replace(&mut params.processes, needed) != needed {
                let message = tr!("Competing proposers need three processes.").to_owned();
                warnings.push(Warning::adjustment("n", message));
            }
        }
        params.given_up = GivenUp::of(params);
        warnings.extend(crashes::normalize(params));
        warnings
    }

    /// Applies a change of `given_up` to the switches, or a change of the switches to `given_up`.
    /// Any such change, and any other number of processes, ends a competition of proposers.
    fn propagate_change(before: &Params, after: &mut Params) {
        voters::follow_change(before, after);
        if manual::follow_change(before, after) {
            return;
        }
        let same_switches = Assumption::ALL
            .into_iter()
            .all(|assumption| assumption.holds(before) == assumption.holds(after));
        if same_switches && after.given_up != before.given_up {
            after.given_up.apply(after);
        }
        let keeps_protocol = same_switches
            && (after.given_up, after.processes) == (before.given_up, before.processes);
        if after.competition == before.competition && !keeps_protocol {
            after.competition = Competition::Off;
        } else if after.competition != Competition::Off {
            GivenUp::Liveness.apply(after);
            after.processes = competition::PROCESSES as u64;
        }
        after.follow_adversary(before);
        after.given_up = GivenUp::of(after);
        crashes::follow_change(before, after);
    }

    fn follow_control(before: &Params, after: &mut Params) {
        crashes::keep_at_zero(before, after);
        voters::follow_latency(before, after);
    }

    /// Unless proposals are manual, the reader can only crash and restart processes.
    fn check_intervention(params: &Params, input: &Input) -> Result<(), String> {
        match input.intervention {
            _ if Witness::of(params).is_manual() => manual::check_intervention(&input.intervention),
            Intervention::Crash(_) if !params.crash => {
                Err(tr!("This protocol assumes that no process crashes.").to_owned())
            }
            Intervention::Crash(_) | Intervention::Restart { wiped: false, .. } => Ok(()),
            _ => Err(tr!("Processes can only be crashed and restarted here.").to_owned()),
        }
    }

    fn intervention_label(params: &Params, input: &Input) -> String {
        let names = Self::notation(params);
        let Intervention::Command { node, code } = input.intervention else {
            return common::intervention(names, &input.intervention);
        };
        tr!("let {name} propose {value}", name = common::name(names, node), value = bit(code as u8))
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        if into.pane(SUMMARY).is_some() {
            self.other_edges.follow(at.params, at.run.inputs());
        }
        let (params, run, other_edges) = (at.params, at.run, &self.other_edges);
        Picture { params, run, other_edges, zoom: frame.zoom, play }.draw(frame, into);
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn figure::Outcome + 'a> {
        if Witness::of(at.params).is_manual() {
            return Box::new(ManualOutcome::new(report_input(at)));
        }
        Box::new(TriangleOutcome::new(report_input(at)))
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        Box::new(Query { at })
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        Box::new(Query { at })
    }
}

/// The run up to one time, which answers a figure's questions.
struct Query<'a> {
    at: RunAt<'a, Triangle>,
}

impl Account for Query<'_> {
    fn verdicts(&self) -> Vec<Verdict> {
        report_input(self.at).verdicts()
    }

    fn metrics(&self) -> Vec<Metric> {
        let states = Stabilization::of(self.at.params, self.at.run, self.at.now);
        let mut metrics = report_input(self.at).metrics();
        metrics.extend(states.iter().flat_map(Stabilization::metrics));
        metrics
    }

    fn tasks(&self) -> Vec<(&'static str, bool)> {
        report_input(self.at).tasks()
    }

    fn text_alternative(&self) -> TextAlternative {
        let at = self.at;
        if let Some(states) = Stabilization::of(at.params, at.run, at.now) {
            return states.diagram().text_alternative();
        }
        text_alternative::text_alternative(at.params, at.run)
    }

    fn sketch(&self, detail: Detail) -> Option<Sketch> {
        Some(report_input(self.at).sketch(detail))
    }

    fn knowledge(&self, node: &str) -> Result<Knowledge, Incomparable> {
        narrator(self.at).knowledge(node, self.at.now)
    }

    fn narrate(&self) -> Vec<Cue> {
        report_input(self.at).narrate()
    }

    fn marks(&self) -> Vec<Mark> {
        report_input(self.at).marks()
    }

    fn log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        narrator(self.at).log_lines(between)
    }

    fn detail_log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        narrator(self.at).detail_log_lines(between)
    }

    fn stepper(&self) -> Option<Box<dyn figure::stepper::Stepper>> {
        figure::linking::SCENARIOS.require();
        let at = self.at;
        Witness::of(at.params).is_manual().then(|| manual::stepper(at.params, at.run))
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::SCENARIOS.require();
        narrator(self.at).trace(each);
    }
}

impl Objects for Query<'_> {
    fn describe(&self, target: &Target) -> Option<String> {
        let at = self.at;
        target::describe(at.params, at.run, target)
    }

    fn related_targets(&self, target: &Target) -> Vec<Target> {
        narrator(self.at).related_targets(target)
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        narrator(self.at).time_jumps(target)
    }

    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        let at = self.at;
        // The target is decoded twice: as this diagram's type, and as the shared type.
        let item = match (target.decode(), target.decode()) {
            (Some(TriangleTarget::Assumption(assumption)), _) => {
                Some(toggle_item(at.params, assumption))
            }
            (Some(TriangleTarget::Position(position)), _) => Some(MenuItem::direct(
                set(at.params, |params| *params = KeptCorners(position).of(params)),
                KeptCorners(position).label(),
            )),
            (_, Some(RunTarget::Process(name))) => {
                let names = Triangle::notation(at.params);
                let node = menu::process_named(names, name);
                if let Some(node) = node.filter(|_| Witness::of(at.params).is_manual()) {
                    return manual::menu(at.run, names, node);
                }
                node.and_then(|node| process_item(at, node))
            }
            _ if target.is_malformed::<TriangleTarget>() => None,
            _ if matches!(
                target.decode(),
                Some(LifecycleTarget::State(_) | LifecycleTarget::Transition(..))
            ) =>
            {
                None
            }
            _ => restore_all_item(at.params),
        };
        item.into_iter().collect()
    }
}

/// Sets the length of a run that is sampled for the sliders' curves.
fn make_steady(params: &mut Params, inputs: &[Input]) {
    let last = inputs.last().map_or(Time::ZERO, |input| input.at);
    params.length = (last + measure::sampled_length(params)).min(Time::s(60));
}

/// Returns the action that applies `change` to the parameters.
fn set(params: &Params, change: impl FnOnce(&mut Params)) -> Action {
    let mut changed = params.clone();
    change(&mut changed);
    crashes::keep_at_zero(params, &mut changed);
    Action::Set(changed.diff_query(params))
}

fn toggle_item(params: &Params, assumption: Assumption) -> MenuItem {
    let holds = assumption.holds(params);
    let label = if holds { assumption.give_up_label() } else { assumption.restore_label() };
    let action = set(params, |params| assumption.set_kept(params, !holds));
    MenuItem::direct(action, label)
}

fn restore_all_item(params: &Params) -> Option<MenuItem> {
    let is_any_dropped = Assumption::ALL.into_iter().any(|assumption| !assumption.holds(params));
    let action = set(params, |params| {
        Assumption::ALL.into_iter().for_each(|assumption| assumption.set_kept(params, true));
    });
    is_any_dropped.then(|| {
        MenuItem::direct(action, tr!("Restore all properties")).with_id(ActionId::RestoreProperties)
    })
}

/// Offers to restart a crashed process, or to crash a process if none has crashed yet.
fn process_item(at: RunAt<'_, Triangle>, node: NodeId) -> Option<MenuItem> {
    let (record, now) = (&at.run.record().record, at.now);
    let intervention = if record.down_at(now).contains(node) {
        Intervention::Restart { node, wiped: false }
    } else if at.params.crash && record.crashes(now) == 0 {
        Intervention::Crash(node)
    } else {
        return None;
    };
    Some(menu::intervention_item(Triangle::notation(at.params), &intervention))
}
