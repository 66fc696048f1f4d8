//! Draws the strip above the timeline: the states of a lease, with each replica's latest lease in
//! its current state.

use super::{Picture, State, say, tinted};
use crate::evidence::target::EvidenceTarget;
use crate::kit::parts::label::{first_fit, labelled_box};
use crate::kit::parts::text::capitalize;
use machine::NodeSet;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// Returns the index and the state of each replica's latest lease, the most recent first.
fn latest_leases(picture: &Picture<'_>) -> Vec<(usize, State)> {
    let mut seen = NodeSet::default();
    let mut leases = Vec::new();
    for (lease, it) in picture.ledger.evidence.iter().enumerate().rev() {
        if !seen.contains(it.about) {
            seen.insert(it.about);
            let last = picture.life(lease).pop().map(|last| last.0);
            leases.push((lease, it.ends.map(|end| end.1).or(last).unwrap_or(State::Made)));
        }
    }
    leases
}

/// Draws the strip into `area`. An early end gets a box only while a lease is in that state.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    use State::{Active, Checked, Expired, Expiring, Made, Revoked, Superseded};
    let (leases, narrow) = (latest_leases(picture), area.w < 560.0);
    let early = leases.iter().map(|it| it.1).find(|it| matches!(it, Revoked | Superseded));
    let mut states = vec![Made, Checked, Active, Expiring, Expired];
    states.extend(early);
    if narrow && early.is_some() {
        states.remove(1);
    }
    let (left, right, gap) = if narrow { (2.0, 2.0, 10.0) } else { (96.0, 18.0, area.w / 40.0) };
    let pitch = (area.w - left - right + gap) / states.len() as f32;
    let (y, text) = (area.center().y, TextStyle::new(13.0).muted());
    if !narrow {
        let title = if picture.votes() { "Term state" } else { "Lease state" };
        first_fit(scene, area, Point::new(area.x + left - 8.0, y), &[title], text.end());
    }
    for (index, &state) in states.iter().enumerate() {
        let x = area.x + left + pitch * index as f32;
        let (tail, tip) = (Point::new(x - gap, y), Point::new(x, y));
        if Some(state) == early {
            let between = Rect::around(tail.lerp(tip, 0.5), gap / 2.0, 12.0);
            first_fit(scene, between, between.center(), &["or"], text.middle());
        } else if index > 0 {
            scene.line(tail, tip, Style::stroke(Token::Muted, 1.25));
            scene.arrow_head(tail, tip, 4.0, Style::fill(Token::Muted));
        }
        let lease = leases.iter().find(|it| it.1 == state).map(|it| it.0);
        let half = if narrow { 17.0 } else { 14.0 };
        let rect = Rect::new(x, y - half, (pitch - gap).max(4.0), 2.0 * half);
        draw_state(picture, scene, rect, state, lease);
    }
}

/// Draws the box of a state, with the most recent lease that is in it.
fn draw_state(
    picture: &Picture<'_>,
    scene: &mut Scene,
    rect: Rect,
    state: State,
    lease: Option<usize>,
) {
    let (name, text) = (capitalize(say::state_name(state)), TextStyle::new(13.0));
    let stage = EvidenceTarget::Stage(say::state(state));
    scene.add_hit(Hit::pointer_only(stage, name.as_str(), rect).symbol("stage"));
    let Some(lease) = lease else {
        let outline = Style::stroke(Token::Line, 1.25);
        return labelled_box(scene, rect, outline, &[(&[&name], text.muted())]);
    };
    let token = match state {
        State::Made | State::Checked => Token::Gray,
        State::Active | State::Renewed => Token::Green,
        State::Expiring => Token::Yellow,
        State::Expired | State::Revoked | State::Superseded => Token::Red,
    };
    tinted(scene, rect, token, 1.25);
    let it = &picture.ledger.evidence[lease];
    let (which, clear) = (say::short_name(it), Style::fill(Token::Surface).alpha(0));
    if rect.h > 32.0 {
        let name = if state == State::Superseded { "Replaced" } else { &name };
        labelled_box(scene, rect, clear, &[(&[name], text), (&[&which], text)]);
    } else {
        let (long, short) = (format!("{name}: {which}"), format!("{name}: {}", it.about));
        labelled_box(scene, rect, clear, &[(&[&long, &short, &name], text)]);
    }
    let label = format!("{}, {}", say::name(it), say::state_name(state));
    let hit = Hit::pointer_only(EvidenceTarget::Lease(lease), label, rect);
    scene.add_hit(hit.symbol(say::state(state)));
}
