//! The interventions that apply to the busy server, with their labels and menus.

use super::params::{Load, RATE_MAX};
use super::sample::Conditions;
use figure::{Action, ActionId, MenuItem, RunTarget};
use i18n::tr;
use machine::NodeId;
use scene::Target;
use sim::{Intervention, NodeNames};

/// The server, `A`.
pub const SERVER: NodeId = NodeId(0);
/// All clients together, `c1`.
pub const CLIENTS: NodeId = NodeId(1);
/// The names of the server and the clients in links.
pub const NAMES: NodeNames = NodeNames { servers: 1, nodes: 2 };

/// A change to the conditions of a run. Each variant names the codes that stand for it in a link.
#[derive(Clone, Copy)]
pub enum Change {
    /// `kAc1` starts a network outage, and `h` ends it.
    Outage(bool),
    /// `xA` crashes the server, which loses its queue, and `rA` restarts it.
    Down(bool),
    /// `ic1-140` sets the load, in requests per second.
    Load(u64),
    /// `iA-600` sets the capacity, in requests per second.
    Capacity(u64),
}

impl Change {
    /// Converts an intervention.
    ///
    /// # Errors
    /// Returns the valid codes if the intervention does not apply to the busy server.
    pub fn of(intervention: &Intervention) -> Result<Self, String> {
        match *intervention {
            Intervention::CutLink(..) => Ok(Self::Outage(true)),
            Intervention::Heal => Ok(Self::Outage(false)),
            Intervention::Crash(SERVER) => Ok(Self::Down(true)),
            Intervention::Restart { node: SERVER, .. } => Ok(Self::Down(false)),
            Intervention::Command { node: CLIENTS, code } if u64::from(code) <= RATE_MAX => {
                Ok(Self::Load(code.into()))
            }
            Intervention::Command { node: SERVER, code }
                if (1..=RATE_MAX).contains(&u64::from(code)) =>
            {
                Ok(Self::Capacity(code.into()))
            }
            _ => Err(tr!(
                "The busy server accepts only kAc1, h, xA, rA, ic1-LOAD (0 to {limit}) and \
                 iA-CAPACITY (1 to {limit}).",
                limit = RATE_MAX,
            )),
        }
    }

    /// Returns the conditions after the change.
    pub fn applied_to(self, before: Conditions) -> Conditions {
        match self {
            Self::Outage(outage) => Conditions { outage, ..before },
            Self::Down(down) => Conditions { down, ..before },
            Self::Load(load) => Conditions { load: params::rate(load), ..before },
            Self::Capacity(capacity) => Conditions { capacity: params::rate(capacity), ..before },
        }
    }

    /// Returns the stable name of a change that the whole figure offers.
    fn action_id(self) -> Option<ActionId> {
        match self {
            Self::Outage(true) => Some(ActionId::StartOutage),
            Self::Outage(false) => Some(ActionId::EndOutage),
            Self::Load(_) => Some(ActionId::SetLoad),
            Self::Down(_) | Self::Capacity(_) => None,
        }
    }

    /// Describes the change as a command, such as `end the outage`.
    pub fn label(self) -> String {
        match self {
            Self::Outage(true) => tr!("start an outage").to_owned(),
            Self::Outage(false) => tr!("end the outage").to_owned(),
            Self::Down(true) => tr!("crash the server").to_owned(),
            Self::Down(false) => tr!("restart the server").to_owned(),
            Self::Load(load) => tr!("set the load to {load} requests/s"),
            Self::Capacity(capacity) => tr!("set the capacity to {capacity} requests/s"),
        }
    }

    /// Returns the label of the change in a menu, such as `End the outage`.
    fn menu_label(self) -> String {
        match self {
            Self::Outage(true) => tr!("Start an outage").to_owned(),
            Self::Outage(false) => tr!("End the outage").to_owned(),
            Self::Down(true) => tr!("Crash the server").to_owned(),
            Self::Down(false) => tr!("Restart the server").to_owned(),
            Self::Load(load) => tr!("Set the load to {load} requests/s"),
            Self::Capacity(capacity) => tr!("Set the capacity to {capacity} requests/s"),
        }
    }
}

/// Returns the actions for the server, the clients or the whole figure (the empty target). Actions
/// that would change nothing are left out.
pub fn menu(params: &Load, current: Conditions, target: &Target) -> Vec<MenuItem> {
    let set_rate =
        |node, thousandths: u64| Intervention::Command { node, code: (thousandths / 1_000) as u32 };
    let (load, half_load) = (set_rate(CLIENTS, params.load), set_rate(CLIENTS, params.load / 2));
    let offered = match target.decode() {
        Some(RunTarget::Process("A")) => vec![
            Intervention::Crash(SERVER),
            Intervention::Restart { node: SERVER, wiped: false },
            set_rate(SERVER, current.capacity * 2),
            set_rate(SERVER, current.capacity / 2),
        ],
        Some(RunTarget::Process("c1")) => vec![set_rate(CLIENTS, 0), half_load, load],
        None if target.is_empty() => {
            let other_load = if current.load < params.load { load } else { half_load };
            vec![Intervention::CutLink(SERVER, CLIENTS), Intervention::Heal, other_load]
        }
        _ => Vec::new(),
    };
    let mut items = Vec::new();
    for intervention in &offered {
        if let Some(change) =
            Change::of(intervention).ok().filter(|change| change.applied_to(current) != current)
        {
            let action = Action::Intervene(NAMES.write(intervention));
            let item = MenuItem::in_menu(action, change.menu_label());
            items.push(MenuItem { id: change.action_id(), ..item });
        }
    }
    items
}
