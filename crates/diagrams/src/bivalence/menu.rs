//! The menu entries for each target and for the run as a whole.

use super::draw::LEVELS;
use super::play::{self, ScheduleInput};
use super::snapshot::{Level, Snapshot};
use super::target::{BivalenceTarget, Deliverable};
use super::text;
use crate::kit::parts::text::capitalize;
use crate::kit::target::FigureTarget;
use explore::valency::Valency;
use figure::action::{Action, ActionId, MenuItem};
use scene::Target;

/// Returns the menu of a target. `levels` and `siblings` are the tree's view settings.
pub fn choices(
    snapshot: &Snapshot,
    (levels, siblings): (u32, bool),
    target: &Target,
) -> Vec<MenuItem> {
    match target.decode() {
        Some(BivalenceTarget::Pending(Deliverable(to, from))) => {
            let code = play::write(play::UserChoice::Deliver(to, from));
            vec![
                MenuItem::direct(
                    Action::Intervene(code.clone()),
                    capitalize(&describe_choice(&code)),
                ),
                view_item(&format!("why:{code}"), "Explain the effect of delaying it"),
            ]
        }
        Some(BivalenceTarget::Configuration(step)) if step == snapshot.step => {
            current_menu(snapshot, (levels, siblings))
        }
        Some(BivalenceTarget::Configuration(step)) => {
            direct_view_item(&format!("at:{step}"), format!("Go to delivery {step}"))
        }
        Some(BivalenceTarget::Alternative(other @ ScheduleInput { at: step, choice })) => vec![
            intervention_item(
                &play::write_all(&[other]),
                format!("Go back, and {} instead", text::choice(choice)),
            ),
            view_item(&format!("at:{step}"), &format!("Go back to delivery {step}")),
        ],
        Some(BivalenceTarget::Lens(lens)) => {
            direct_view_item(&format!("lens:{lens}"), "Show this step".to_owned())
        }
        Some(BivalenceTarget::Zoom(direction)) => {
            direct_view_item(&format!("zoom:{direction}"), "Zoom".to_owned())
        }
        Some(BivalenceTarget::Inputs(digits)) => {
            let set = Action::Set(format!("inputs={digits}"));
            vec![MenuItem::direct(set, format!("Start with inputs {digits}"))]
        }
        // The empty target is the run as a whole.
        None if target.is_empty() && snapshot.levels.last().is_some_and(has_deliveries) => {
            let (adversary, random) = ("a", "c");
            vec![
                choice_item(adversary).with_id(ActionId::LetAdversaryPlay),
                choice_item(random).with_id(ActionId::DeliverRandomly),
            ]
        }
        None if target.decode() == Some(FigureTarget::MoreActions) => {
            current_menu(snapshot, (levels, siblings))
        }
        _ => Vec::new(),
    }
}

fn has_deliveries(level: &Level) -> bool {
    !level.branches.is_empty()
}

/// Returns the menu of the current configuration.
fn current_menu(snapshot: &Snapshot, (levels, siblings): (u32, bool)) -> Vec<MenuItem> {
    let mut items = Vec::new();
    let now = snapshot.levels.last();
    if now.is_some_and(has_deliveries) {
        // Offer the shortest schedule to each value that can still be decided.
        for value in 0..2u8 {
            let is_reachable = now.is_some_and(|level| {
                let only = if value == 0 { Valency::Zero } else { Valency::One };
                level.status.decided == 0
                    && (level.status.valency == Valency::Bivalent || level.status.valency == only)
            });
            if is_reachable {
                items.push(choice_item(&format!("d{value}")).with_id(ActionId::TakeShortestPath));
            }
        }
    }
    let (siblings_id, siblings_label) = if siblings {
        (ActionId::HideAlternatives, "Hide the alternatives in All branches")
    } else {
        (ActionId::ShowAlternatives, "Show the alternatives in All branches")
    };
    items.push(view_item("siblings", siblings_label).with_id(siblings_id));
    if snapshot.step >= levels {
        items.push(view_item("levels:more", "Show more of the path").with_id(ActionId::ShowMore));
    }
    if levels > LEVELS {
        items.push(view_item("levels:less", "Show less of the path").with_id(ActionId::ShowLess));
    }
    items
}

/// Describes the choice that a link code represents.
fn describe_choice(code: &str) -> String {
    play::read(code).map_or_else(|| code.to_owned(), text::choice)
}

fn choice_item(code: &str) -> MenuItem {
    intervention_item(code, capitalize(&describe_choice(code)))
}

fn intervention_item(code: &str, label: String) -> MenuItem {
    MenuItem::in_menu(Action::Intervene(code.to_owned()), label)
}

fn view_item(code: &str, label: &str) -> MenuItem {
    MenuItem::in_menu(Action::ChangeView(code.to_owned()), label)
}

fn direct_view_item(code: &str, label: String) -> Vec<MenuItem> {
    vec![MenuItem::direct(Action::ChangeView(code.to_owned()), label)]
}
