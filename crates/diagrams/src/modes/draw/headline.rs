//! Words the headlines, which state the replicas' condition at the playhead. At the *floor*, no
//! side has a majority.

use super::Picture;
use crate::kit::bars;
use crate::modes::fault::Fault;
use crate::modes::params::Policy;
use crate::modes::periods::{self, Floor, ModePeriod};
use i18n::tr;
use protocols::store::modes::Mode;
use scene::{Rect, Scene};

/// Returns a long and a short wording of the headline of the main picture.
fn wordings(picture: &Picture<'_>, floor: Floor) -> [&'static str; 2] {
    let current = periods::current(&picture.report);
    let any = |test: fn(&ModePeriod) -> bool| current.iter().any(test);
    let is_one_way =
        |it: &ModePeriod| it.is_unaware() && Fault::of(&picture.report, it) == Fault::OneWay;
    let is_recovering = any(|it| it.is_up() && it.mode == Mode::Recovery);
    match (floor, picture.params.policy) {
        (Floor::Reached, Policy::Cp) => [
            tr!("At the floor, no side has a majority, so all replicas refuse requests"),
            tr!("At the floor: no side has a majority"),
        ],
        (Floor::Reached, Policy::Ap) => [
            tr!("At the floor, no side has a majority, but all replicas accept requests"),
            tr!("At the floor: no side has a majority"),
        ],
        _ if current.iter().any(is_one_way) => [
            tr!("A replica that hears a majority cannot tell that its messages are blocked"),
            tr!("A one-way partition goes unnoticed"),
        ],
        _ if any(ModePeriod::is_unaware) => [
            tr!("A replica that is cut off does not notice it at once"),
            tr!("A fault is not noticed at once"),
        ],
        (_, Policy::Cp) if any(ModePeriod::is_cut_off) => [
            tr!("Replicas cut off from the majority notice it late, then refuse requests"),
            tr!("Cut-off replicas refuse requests"),
        ],
        (_, Policy::Ap) if any(ModePeriod::is_cut_off) => [
            tr!("Replicas that lose the majority keep answering, with data that may be stale"),
            tr!("Cut-off replicas keep answering"),
        ],
        _ if any(ModePeriod::is_wrong) => [
            tr!("A replica stays degraded until it hears a majority, even if one is in reach"),
            tr!("A replica is degraded without need"),
        ],
        _ if is_recovering && picture.params.catches_up => [
            tr!("A replica returns to normal only after it has caught up"),
            tr!("A replica must first catch up"),
        ],
        _ if is_recovering => [
            tr!("A replica returns to normal only after the network has been stable"),
            tr!("Recovery waits for a stable network"),
        ],
        _ => [
            tr!("A replica stays in normal mode while it hears from a majority"),
            tr!("Normal mode needs a majority"),
        ],
    }
}

/// Writes the headline at the top of `area`, and returns the rest of the area.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) -> Rect {
    bars::draw_headline(scene, area, &wordings(picture, Floor::of(&picture.periods)))
}

/// Returns a long and a short wording of the headline of the view "Timeline".
pub fn of_timeline(picture: &Picture<'_>) -> [&'static str; 2] {
    let current = periods::current(&picture.report);
    let has =
        |mode, majority| current.iter().any(|it| (it.mode, it.majority) == (mode, Some(majority)));
    if picture.params.callers > 0 {
        [
            tr!("Each replica and each circuit breaker reacts only after a delay"),
            tr!("Replicas and breakers react late"),
        ]
    } else if has(Mode::Target, true) && has(Mode::Minority, false) {
        [
            tr!("The majority carries on, and the minority degrades after a delay"),
            tr!("The minority degrades after a delay"),
        ]
    } else {
        [
            tr!("Each replica picks its own mode from the heartbeats that it hears"),
            tr!("Each replica picks its own mode"),
        ]
    }
}
