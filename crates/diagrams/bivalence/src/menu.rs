//! The menu entries for each target and for the run as a whole.

use super::draw::LEVELS;
use super::game::{event, name, suspected};
use super::params::Player;
use super::play::{self, ScheduleInput, UserChoice};
use super::snapshot::{Level, Snapshot};
use super::target::{BivalenceTarget, Deliverable};
use i18n::tr;

use diagram_kit::target::FigureTarget;
use figure::action::{Action, ActionId, MenuItem};
use model_checker::valency::Valency;
use scene::Target;

/// Returns the menu of a target. `levels` and `siblings` are the tree's view settings.
pub fn choices(
    snapshot: &Snapshot,
    (levels, siblings): (u32, bool),
    target: &Target,
) -> Vec<MenuItem> {
    match target.decode() {
        Some(BivalenceTarget::Pending(Deliverable(to, from))) => {
            let choice = UserChoice::Deliver(to, from);
            let code = play::write(choice);
            vec![
                MenuItem::direct(Action::Intervene(code.clone()), choice_label(choice)),
                view_item(&format!("why:{code}"), tr!("Explain the effect of delaying it")),
            ]
        }
        Some(BivalenceTarget::Configuration(step)) if step == snapshot.step => {
            current_menu(snapshot, (levels, siblings))
        }
        Some(BivalenceTarget::Configuration(step)) => {
            direct_view_item(&format!("at:{step}"), tr!("Go to delivery {step}"))
        }
        Some(BivalenceTarget::Alternative(other @ ScheduleInput { at: step, choice })) => vec![
            intervention_item(&play::write_all(&[other]), alternative_label(choice)),
            view_item(&format!("at:{step}"), &tr!("Go back to delivery {step}")),
        ],
        Some(BivalenceTarget::Lens(lens)) => {
            direct_view_item(&format!("lens:{lens}"), tr!("Show this step").to_owned())
        }
        Some(BivalenceTarget::Inputs(digits)) => {
            let set = Action::Set(format!("inputs={digits}"));
            vec![MenuItem::direct(set, tr!("Start with inputs {digits}"))]
        }
        Some(BivalenceTarget::Moment(wait)) => {
            let set = Action::Set(format!("wait={wait}&t={}", snapshot.step));
            vec![MenuItem::direct(set, tr!("Deliver m here"))]
        }
        // The empty target is the run as a whole.
        None if target.is_empty() && snapshot.levels.last().is_some_and(has_deliveries) => {
            vec![
                choice_item(UserChoice::Play(Player::Adversary))
                    .with_id(ActionId::LetAdversaryPlay),
                choice_item(UserChoice::Play(Player::Random)).with_id(ActionId::DeliverRandomly),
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
    let now = snapshot.levels.last().filter(|it| has_deliveries(it) && it.status.decided == 0);
    // Offer the shortest schedule to each value that can still be decided.
    for (value, only) in [(0, Valency::Zero), (1, Valency::One)] {
        if now.is_some_and(|level| [Valency::Bivalent, only].contains(&level.status.valency)) {
            items.push(choice_item(UserChoice::Decide(value)).with_id(ActionId::TakeShortestPath));
        }
    }
    let (siblings_id, siblings_label) = if siblings {
        (ActionId::HideAlternatives, tr!("Hide the alternatives in All branches"))
    } else {
        (ActionId::ShowAlternatives, tr!("Show the alternatives in All branches"))
    };
    items.push(view_item("siblings", siblings_label).with_id(siblings_id));
    if snapshot.step >= levels {
        items.push(
            view_item("levels:more", tr!("Show more of the path")).with_id(ActionId::ShowMore),
        );
    }
    if levels > LEVELS {
        items.push(
            view_item("levels:less", tr!("Show less of the path")).with_id(ActionId::ShowLess),
        );
    }
    items
}

/// Returns the label of the menu item that makes a choice.
fn choice_label(choice: UserChoice) -> String {
    match choice {
        UserChoice::Deliver(to, from) => match suspected(from).map(name) {
            Some(suspect) => tr!("Let {process} suspect {suspect}", process = name(to)),
            None => tr!("Deliver {message}", message = event(to, from)),
        },
        UserChoice::Play(Player::Adversary) => tr!("Let the adversary play").to_owned(),
        UserChoice::Play(Player::Random) => tr!("Deliver the rest in random order").to_owned(),
        UserChoice::Play(Player::User) => tr!("Choose each delivery yourself").to_owned(),
        UserChoice::Decide(value) => tr!("Take the shortest path to deciding {value}"),
    }
}

/// Returns the label of the menu item that makes a choice at an earlier step.
fn alternative_label(choice: UserChoice) -> String {
    let UserChoice::Deliver(to, from) = choice else { return choice_label(choice) };
    match suspected(from).map(name) {
        Some(suspect) => {
            tr!("Go back, and let {process} suspect {suspect} instead", process = name(to))
        }
        None => tr!("Go back, and deliver {message} instead", message = event(to, from)),
    }
}

fn choice_item(choice: UserChoice) -> MenuItem {
    intervention_item(&play::write(choice), choice_label(choice))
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
