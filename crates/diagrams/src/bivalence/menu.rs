//! The menu entries for each target and for the run as a whole.

use super::play::{self, ScheduleInput};
use super::snapshot::Snapshot;
use super::target::{BivalenceTarget, Deliverable};
use super::text;
use crate::kit::parts::text::capitalize;
use explore::valency::Valency;
use figure::action::{Action, MenuItem};
use scene::Target;

/// The choices of a target; `levels` and `siblings` are how the path is shown.
pub fn choices(
    snapshot: &Snapshot,
    (levels, siblings): (u32, bool),
    target: &Target,
) -> Vec<MenuItem> {
    match target.decode() {
        Some(BivalenceTarget::Pending(Deliverable(to, from))) => {
            let code = play::write(play::UserChoice::Deliver(to, from));
            vec![
                MenuItem::direct(Action::Intervene(code.clone()), capitalize(&told(&code))),
                look(&format!("why:{code}"), "Why it may have to wait"),
            ]
        }
        Some(BivalenceTarget::Configuration(step)) => {
            go(&format!("at:{step}"), format!("Go to delivery {step}"))
        }
        Some(BivalenceTarget::Alternative(other @ ScheduleInput { at: step, what })) => vec![
            act(&play::write_all(&[other]), format!("Go back, and {} instead", text::choice(what))),
            look(&format!("at:{step}"), &format!("Go back to delivery {step}")),
        ],
        Some(BivalenceTarget::Lens(lens)) => go(&format!("lens:{lens}"), "Show it".to_owned()),
        Some(BivalenceTarget::Zoom(way)) => go(&format!("zoom:{way}"), "Change it".to_owned()),
        Some(BivalenceTarget::Inputs(digits)) => {
            let set = Action::Set(format!("inputs={digits}"));
            vec![MenuItem::direct(set, format!("Begin with inputs {digits}"))]
        }
        None if target.is_empty() => whole(snapshot, (levels, siblings)),
        _ => Vec::new(),
    }
}

/// What can be done with the run as a whole.
fn whole(snapshot: &Snapshot, (levels, siblings): (u32, bool)) -> Vec<MenuItem> {
    let mut all = Vec::new();
    let now = snapshot.levels.last();
    let open = now.is_some_and(|level| !level.branches.is_empty());
    if open {
        all.push(chosen("a"));
        all.push(chosen("c"));
        for value in 0..2u8 {
            let way = now.is_some_and(|level| {
                let only = if value == 0 { Valency::Zero } else { Valency::One };
                level.stand.decided == 0
                    && (level.stand.valency == Valency::Bivalent || level.stand.valency == only)
            });
            if way {
                all.push(chosen(&format!("d{value}")));
            }
        }
    }
    let beside = if siblings { "Hide what did not happen" } else { "Show what did not happen" };
    all.push(look("siblings", beside));
    if snapshot.step >= levels {
        all.push(look("levels:more", "More of the path"));
    }
    if levels > 5 {
        all.push(look("levels:less", "Less of the path"));
    }
    all
}

/// What a code's choice does, in words.
fn told(code: &str) -> String {
    play::read(code).map_or_else(|| code.to_owned(), text::choice)
}

fn chosen(code: &str) -> MenuItem {
    act(code, capitalize(&told(code)))
}

fn act(code: &str, label: String) -> MenuItem {
    MenuItem::in_menu(Action::Intervene(code.to_owned()), label)
}

fn look(code: &str, label: &str) -> MenuItem {
    MenuItem::in_menu(Action::Look(code.to_owned()), label)
}

fn go(code: &str, label: String) -> Vec<MenuItem> {
    vec![MenuItem::direct(Action::Look(code.to_owned()), label)]
}
