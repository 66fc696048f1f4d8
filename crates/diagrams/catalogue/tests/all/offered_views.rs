//! The menu "Inspect" offers only views that suit the run, and that pass every automatic check.

use crate::controls::{Move, apply, moves_of};
use crate::helpers::{assert_none, open, opening, selected, visible_controls};
use crate::view_checks::flaws;
use figure::curves::grid;
use figure::{Entry, Figure};

/// The longest summary that fits one line of the menu on a phone, in characters.
const SUMMARY_MAX: usize = 46;

/// Returns the main choices of a page: the other values of the menus that an embedded figure shows,
/// of the first menu and of the subject menu.
fn main_choices(entry: &Entry) -> Vec<Move> {
    let start = opening(entry.id);
    let menus = visible_controls(&start).into_iter().filter(|spec| !grid::is_slider(spec));
    let is_main = |(index, spec): &(usize, &params::Spec)| {
        *index == 0
            || entry.subjects.contains(&spec.id)
            || entry.controls[..entry.choices].contains(&spec.id)
    };
    let moves = menus.enumerate().filter(is_main).flat_map(|(_, spec)| moves_of(spec));
    moves.filter(|(id, value)| start.param_value(id).as_ref() != Some(value)).collect()
}

/// Opens a page, makes a choice, and waits for the auxiliary runs.
fn page(id: &str, choice: Option<&Move>) -> Figure {
    let mut figure = opening(id);
    choice.into_iter().for_each(|change| drop(apply(&mut figure, change)));
    while figure.work_auxiliary(100_000) {}
    figure
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_offered_view_passes_all_checks_at_each_start_and_main_choice() {
    let (mut problems, mut count) = (Vec::new(), 0);
    for entry in selected().into_iter().filter(|entry| !entry.offers.is_empty()) {
        for choice in [None].into_iter().chain(main_choices(entry).iter().map(Some)) {
            let mut figure = page(entry.id, choice);
            entry.charted.into_iter().for_each(|slider| figure.enlarge_curve(slider));
            for view in figure.offered_views() {
                let describe =
                    |(flaw, text)| format!("{} {choice:?} {view}: {flaw:?} {text}", entry.id);
                problems.extend(flaws(&mut figure, view).into_iter().map(describe));
                count += 1;
            }
        }
    }
    println!("{count} combinations of a run and a view");
    assert_none(&problems);
}

#[test]
fn an_offer_names_a_view_without_a_tab_and_describes_it_in_one_line() {
    for entry in selected() {
        for offer in entry.offers {
            let view = entry.tabs().skip(1).find(|view| view.id == offer.view);
            assert!(view.is_some_and(|it| !it.tab), "{}: {}", entry.id, offer.view);
            assert!(
                (1..=SUMMARY_MAX).contains(&offer.summary.chars().count()),
                "{}",
                offer.summary
            );
        }
    }
}

#[test]
fn the_offers_follow_the_run() {
    let offered = |link| open(link).offered_views();
    assert_eq!(offered("cap?pace=manual"), ["sequence", "instants", "logs", "runs"]);
    assert_eq!(offered("cap"), ["lanes", "instants", "logs", "runs"]);
    assert_eq!(offered("quorums?pace=manual&n=7"), ["sequence"]);
    assert_eq!(offered("bivalence"), ["why"]);
    for link in ["bivalence?proof=exchange", "modes?system=server", "quorums?pace=manual&n=8"] {
        assert_eq!(offered(link), [""; 0], "{link}");
    }
}
