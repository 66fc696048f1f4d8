//! Draws the life cycle of evidence as a state diagram.
//!
//! Each state shows how often it was entered and the total time spent in it. Current states are
//! highlighted.

use super::{Picture, State, bar, say};
use crate::evidence::target::EvidenceTarget;
use crate::kit::parts::symbols::arrow;
use machine::Time;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The height that it needs.
pub const HEIGHT: f32 = 160.0;

/// The states in their order, each with its column and row.
const PLACES: [(State, u8, u8); 8] = [
    (State::Made, 0, 0),
    (State::Checked, 0, 1),
    (State::Active, 1, 1),
    (State::Expiring, 1, 0),
    (State::Renewed, 1, 2),
    (State::Expired, 2, 0),
    (State::Revoked, 2, 1),
    (State::Superseded, 2, 2),
];

/// The transitions.
const ARROWS: [(State, State); 9] = [
    (State::Made, State::Checked),
    (State::Checked, State::Active),
    (State::Active, State::Expiring),
    (State::Expiring, State::Active),
    (State::Active, State::Renewed),
    (State::Renewed, State::Active),
    (State::Expiring, State::Expired),
    (State::Active, State::Revoked),
    (State::Active, State::Superseded),
];

/// The statistics of one state: the number of visits, their total time, and the highlight flag.
#[derive(Clone, Copy, Default)]
struct Tally {
    count: usize,
    time: Time,
    lit: bool,
}

fn tallies(picture: &Picture<'_>) -> [Tally; 8] {
    let (ledger, now) = (picture.ledger, picture.now);
    // What takes no time stays lit for long enough to be seen.
    let is_recent = |at: Time| now - at < picture.stage.params.renewal / 4;
    let mut all = [Tally::default(); 8];
    for (on, it) in ledger.evidence.iter().enumerate() {
        for (state, from, to) in picture.life(on) {
            let tally = &mut all[state as usize];
            tally.count += usize::from(it.ends.is_none_or(|(_, end)| end != state));
            tally.time += to - from;
            tally.lit |= to == now;
        }
        if let Some((at, end)) = it.ends {
            all[end as usize].count += 1;
            all[end as usize].lit |= is_recent(at);
        }
    }
    all[State::Made as usize].count = ledger.evidence.len();
    let renewed = &mut all[State::Renewed as usize];
    renewed.count = ledger.renewals.len();
    renewed.lit = ledger.renewals.last().is_some_and(|(at, _)| is_recent(*at));
    all
}

/// Draws the state machine into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    scene.heading(area, "Visits and total time per state");
    let (across, down) = ((area.w - 10.0) / 3.0, ((area.h - 32.0) / 3.0).min(80.0));
    let place = |state: State| {
        let (_, column, row) = PLACES[state as usize];
        let (x, y) = (across * f32::from(column), down * f32::from(row));
        Rect::new(area.x + 12.0 + x, area.y + 36.0 + y, across - 14.0, 32.0)
    };
    for (from, to) in ARROWS {
        join(scene, place(from), place(to));
    }
    for (tally, (state, ..)) in tallies(picture).iter().zip(PLACES) {
        draw_state(scene, place(state), state, tally);
    }
}

/// An arrow to the right, down or up.
fn join(scene: &mut Scene, from: Rect, to: Rect) {
    let x = from.center().x;
    let (from, to) = if to.x > from.x {
        (Point::new(from.right(), from.center().y), Point::new(to.x, to.center().y))
    } else if to.y > from.y {
        (Point::new(x - 6.0, from.bottom()), Point::new(x - 6.0, to.y))
    } else {
        (Point::new(x + 6.0, from.y), Point::new(x + 6.0, to.bottom()))
    };
    arrow(scene, from, to);
}

fn draw_state(scene: &mut Scene, rect: Rect, state: State, &Tally { count, time, lit }: &Tally) {
    let (name, plain) = (say::state_name(state), TextStyle::new(11.0));
    let (outline, lettering) = match lit {
        true => (Style::stroke(Token::Ink, 2.0), plain.bold()),
        false => (Style::stroke(Token::Line, 1.25), plain),
    };
    scene.rect(rect, 4.0, outline);
    bar(scene, Rect::new(rect.x + 5.0, rect.y + 5.0, 8.0, 22.0), state);
    let mut counted = format!("{count}\u{d7}");
    if time > Time::ZERO {
        counted = format!("{counted}, {}", number::duration(time.as_us()));
    }
    scene.add_hit(
        Hit::pointer_only(
            EvidenceTarget::Stage(say::state(state)),
            format!("{name}: {counted}"),
            rect,
        )
        .symbol("stage"),
    );
    scene.text(Point::new(rect.x + 18.0, rect.y + 13.0), name, lettering);
    scene.text(Point::new(rect.x + 18.0, rect.y + 27.0), counted, plain.muted());
}
