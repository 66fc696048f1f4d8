//! Paxos with manual proposals: its settings, its interventions and its menus.
//!
//! No process has an input or a timer. The command `iA-2` makes A start one ballot for the value 2.

use super::claim::Witness;
use super::competition::{paxos_state, steps_until};
use super::params::{Competition, GivenUp, Params, Selection};
use super::protocol::Protocol;
use super::run::Run;
use diagram_kit::agreement::RecordWriter;
use diagram_kit::agreement::notation::bit;
use diagram_kit::parts::menu;
use figure::names::node::marked;
use figure::{Action, MenuItem};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use params::Warning;
use protocols::consensus::Bit;
use sim::{Intervention, NodeNames};

/// The largest value that a process can propose. The smallest is 1.
const VALUE_MAX: Bit = 5;

/// Resets the settings that do not apply, and corrects the number of processes.
pub fn normalize(params: &mut Params) -> Vec<Warning> {
    GivenUp::Nothing.apply(params);
    (params.given_up, params.competition) = (GivenUp::Nothing, Competition::Off);
    (params.crashes, params.extra_crashes) = (0, 0);
    (params.keeps_adversary, params.silent_crashes) = (false, false);
    let size = if params.processes == 3 { 3 } else { 5 };
    if std::mem::replace(&mut params.processes, size) == size {
        return Vec::new();
    }
    let message = tr!("Paxos with manual proposals needs three or five processes.").to_owned();
    vec![Warning::adjustment("n", message)]
}

/// Ends a manual run when the reader selects another protocol, and lets the number of processes
/// step from five to three. Returns true if the run is manual after the change.
pub fn follow_change(before: &Params, after: &mut Params) -> bool {
    let automatic = |params: &Params| {
        let witness = Witness::of(&Params { selection: Selection::Auto, ..params.clone() });
        (witness, params.given_up, params.competition)
    };
    if before.selection == Selection::Paxos && automatic(before) != automatic(after) {
        after.selection = Selection::Auto;
    }
    let is_manual = after.selection == Selection::Paxos;
    if is_manual && (before.processes, after.processes) == (5, 4) {
        after.processes = 3;
    }
    is_manual
}

/// Checks that an intervention means something in a manual run.
///
/// # Errors
/// Returns the reason why it does not.
pub fn check_intervention(intervention: &Intervention) -> Result<(), String> {
    match intervention {
        Intervention::Command { code, .. } if !(1..=VALUE_MAX.into()).contains(code) => {
            Err(tr!("A process can propose the values from 1 to {limit}.", limit = VALUE_MAX))
        }
        Intervention::Timeout(_) | Intervention::ClockRate { .. } => {
            Err(tr!("Paxos with manual proposals has no timers.").to_owned())
        }
        _ => Ok(()),
    }
}

/// Returns the time after which nothing happens without another intervention. Held messages may
/// still be in flight.
pub fn end_time(writer: &RecordWriter<Protocol>) -> Option<Time> {
    writer.record.silent_since().or(writer.steps.last().map(|step| step.at))
}

/// Returns the process and the value of each step up to `now` that follows a proposal.
pub fn proposals(run: &Run, now: Time) -> impl Iterator<Item = (NodeId, Bit)> {
    let steps = steps_until(run, now).iter();
    steps.filter_map(|step| Some((step.node, paxos_state(&step.state)?.commanded()?)))
}

/// Returns the value that a process has last proposed up to `now`.
pub fn proposal(run: &Run, node: NodeId, now: Time) -> Option<Bit> {
    proposals(run, now).filter(|(proposer, _)| *proposer == node).last().map(|(_, value)| value)
}

/// Returns the menu of a process. It proposes its earlier value again, or else an unused value.
pub fn menu(run: &Run, names: NodeNames, node: NodeId) -> Vec<MenuItem> {
    let (world, mut items) = (run.playhead(), Vec::new());
    if world.state(node).is_some() {
        let highest = proposals(run, world.now()).map(|(_, value)| value).max().unwrap_or(0);
        let value = proposal(run, node, world.now()).unwrap_or(VALUE_MAX.min(highest + 1));
        let code = names.write(&Intervention::Command { node, code: value.into() });
        let label = tr!("Let {name} propose {value}", name = marked(node), value = bit(value));
        items.push(MenuItem::in_menu(Action::Intervene(code), label));
    }
    let network = match world.blocked_links().any() {
        true => Intervention::Heal,
        false => Intervention::Partition(vec![NodeSet::from_iter([node])]),
    };
    let [first, second] = menu::of_process(world, node);
    items.extend([first, network, second].iter().map(|it| menu::intervention_item(names, it)));
    items.extend(menu::timing_items(world, run.setup(), names, node));
    items
}

/// Starts a manual run again, for the compiler of scenarios.
pub fn stepper(params: &Params, run: &Run) -> Box<dyn figure::stepper::Stepper> {
    use super::protocol::Msg;
    use figure::stepper::{self, MessageClass};
    use protocols::consensus::paxos::Message;

    let class = |msg: &Msg| {
        let Msg::Paxos(msg) = msg else { return None };
        Some(match msg {
            Message::Prepare(_) => MessageClass::Prepare,
            Message::Promise(..) => MessageClass::Promise,
            Message::Accept(..) => MessageClass::Accept,
            Message::Accepted(..) => MessageClass::Accepted,
            Message::Nack(_) => MessageClass::Reject,
            Message::Chosen(_) => MessageClass::Decision,
            Message::Query | Message::Alive => return None,
        })
    };
    let (setup, protocol) = (run.setup(), stepper::Protocol::Paxos);
    diagram_kit::stepper::consensus(setup, protocol, params.latency, class, |state| {
        paxos_state(state)?.vote().map(|(_, value)| value.into())
    })
}
