//! Draws the states of a lease as a state machine, with the run's leases as its tokens.
//!
//! A box shows only the latest of the leases that are in its state. Raft's votes have the same
//! states, except that they never expire, and that a later term supersedes them. Only the states
//! that matter most have a large box. In a small one, a lease takes the place of the description.

use super::Picture;
use super::labels::{self, ARROWS, LABELS, NOTES};
use crate::params::Validator;
use crate::target::EvidenceTarget;
use crate::{lifetime, text};
use consistency::analysis::evidence::{EvidenceKind, State};
use diagram_kit::bars;
use diagram_kit::parts::label::{is_free, labelled_box};
use diagram_kit::state_diagram::{draw_transition, glide};
use diagram_kit::summary::draw_wordings;
use figure::names::node::marked;
use i18n::{tr, translate};
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Rect, Scene, Style, number};
use store_kit::cluster::draw_fault_note;

/// The number of recent leases that are tokens.
const TOKENS_MAX: usize = 6;
/// The width below which the card of a lease is narrow.
const NARROW_CARD: f32 = 140.0;

/// Returns the colour of a state, and the keys of the wordings of its meaning. A state that the run
/// cannot reach has no colour.
fn meaning(state: State, checks: Validator) -> (Option<Color>, &'static [&'static str]) {
    let is_raft = matches!(checks, Validator::Majority | Validator::Leader);
    let (color, wordings): (_, &[_]) = match state {
        State::Expiring | State::Expired if checks == Validator::Majority => {
            return (None, &[tr!(const "votes never expire"), tr!(const "not for votes")]);
        }
        State::Issued if is_raft => {
            (Color::Gray, &[tr!(const "a majority has agreed"), tr!(const "has a majority")])
        }
        State::Issued => {
            (Color::Gray, &[tr!(const "on its way to the holder"), tr!(const "on its way")])
        }
        State::Checked => (Color::Gray, &[tr!(const "not used yet")]),
        State::Active => {
            (Color::Green, &[tr!(const "the holder may act"), tr!(const "may be used")])
        }
        State::Expiring => {
            (Color::Yellow, &[tr!(const "renewal is overdue"), tr!(const "nearly over")])
        }
        State::Expired => (
            Color::Red,
            &[
                tr!(const "the holder must not act"),
                tr!(const "must not be used"),
                tr!(const "invalid"),
            ],
        ),
        State::Revoked => (Color::Red, &[tr!(const "taken back early"), tr!(const "ended early")]),
        State::Superseded => {
            (Color::Red, &[tr!(const "another term has begun"), tr!(const "its term is over")])
        }
    };
    (Some(color), wordings)
}

/// Returns the name of a state as the title of its box.
fn title(state: State) -> &'static str {
    match state {
        State::Issued => tr!("lease" => "Granted"),
        State::Checked => tr!("lease" => "Received"),
        State::Active => tr!("lease" => "Active"),
        State::Expiring => tr!("lease" => "Expiring"),
        State::Expired => tr!("lease" => "Expired"),
        State::Revoked => tr!("lease" => "Revoked"),
        State::Superseded => tr!("lease" => "Superseded"),
    }
}

/// The box of a state.
struct StateBox {
    state: State,
    rect: Rect,
    /// The place of a lease.
    slot: Rect,
}

/// Returns the boxes in three phases of two states each. A phone has the phases below each other.
fn layout(picture: &Picture<'_>, area: Rect, line_height: f32) -> [StateBox; 6] {
    let ended = if picture.is_raft() { State::Superseded } else { State::Revoked };
    let states =
        [State::Issued, State::Checked, State::Expiring, State::Active, State::Expired, ended];
    std::array::from_fn(|index| {
        let (state, phase, side) = (states[index], index / 2, index % 2);
        let cell = if area.is_narrow() {
            let spans = [Share(0.55), Share(1.0), Share(1.0)];
            area.inset(8.0, 5.0).rows(spans, area.h * 0.09)[phase].column(side, 2, 70.0)
        } else {
            let grid = area.inset(20.0, 14.0);
            grid.column(phase, 3, area.w * 0.125).row(side, 2, grid.h * 0.2)
        };
        let (color, _) = meaning(state, picture.context.params.checks);
        let is_large = matches!(color, Some(Color::Green | Color::Red));
        let rect = cell.centered(cell.w, line_height * if is_large { 7.5 } else { 3.3 });
        let margin = if is_large { (rect.h - 4.8 * line_height) / 4.0 } else { 0.0 };
        let head = if is_large { 2.0 * (line_height + margin) } else { rect.h / 2.0 - 1.0 };
        let (_, rest) = rect.split_top(head);
        let (slot, _) = rest.split_top(rest.h - margin.max(6.0));
        let slot = slot.inset(margin.max(6.0), 0.0);
        StateBox { state, rect, slot }
    })
}

/// Draws the state machine into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (params, style) = (picture.context.params, bars::label_style(scene));
    let report = picture.context.monitor.report(picture.context.run, Time::MAX);
    let boxes = layout(picture, draw_fault_note(&report, area, scene), style.font.line_height());
    draw_transitions(picture, &boxes.each_ref().map(|it| it.rect), scene);
    let slot_of = |state| boxes[boxes.iter().position(|it| it.state == state).unwrap_or(5)].slot;
    let mut tokens: Vec<(usize, State, Rect)> = Vec::new();
    for lease in (0..picture.ledger.evidence.len()).rev().take(TOKENS_MAX) {
        let state_at = |at| lifetime::state_at(params, picture.whole_run, lease, at);
        let at = glide(picture.now, params.lease / 25, &|at| slot_of(state_at(at)).center());
        let state = state_at(picture.now);
        let rect = Rect::around(at, slot_of(state).w / 2.0, slot_of(state).h / 2.0);
        if !tokens.iter().any(|(.., other)| other.overlaps(rect)) {
            tokens.push((lease, state, rect));
        }
    }
    for (index, &StateBox { state, rect, slot }) in boxes.iter().enumerate() {
        let (color, keys) = meaning(state, params.checks);
        let wordings: Vec<_> = keys.iter().map(|key| translate(key)).collect();
        match color {
            Some(color) => bars::draw_box(scene, rect, color),
            None => scene.rect(rect, 10.0, Style::stroke(Color::Gray, 1.25).dashed()),
        }
        let name = title(state);
        // The numbers follow a lease that runs out.
        let title = [1, 2, 4, 3, 5]
            .get(index)
            .map_or(name.to_owned(), |number| tr!("numbered title" => "{number}. {name}"));
        let style = if color.is_some() { style.middle() } else { style.middle().muted() };
        let long = if index < 2 { translate(LABELS[index].text) } else { &title };
        let is_occupied = tokens.iter().any(|(.., token)| token.overlaps(slot));
        let room =
            if is_occupied { Rect { h: slot.y - rect.y, ..rect } } else { rect }.inset(3.0, 1.0);
        let (label, note, line) =
            (&LABELS[index], &LABELS[NOTES + index], style.font.line_height());
        let [above, below] =
            [(label, style.bold()), (note, style)].map(|(it, style)| match it.renamed(scene) {
                Some("") => 0.0,
                Some(text) => style.font.wrapped_height(text, room.w),
                None => line,
            });
        let below = if room.h < 1.8 * line && above > 0.0 { 0.0 } else { below };
        let lines = room.centered(room.w, room.h.min(above + below));
        let (top, bottom) = lines.split_top(above.min(lines.h - below.min(line)));
        draw_wordings(scene, top, (label, &[long, &title]), style.bold());
        if below > 0.0 {
            draw_wordings(scene, bottom, (note, &wordings), style);
        }
        let target = EvidenceTarget::Stage(text::state_symbol(state));
        scene.add_hit(Hit::new(target, tr!("{name}: {meaning}", meaning = wordings[0]), rect));
    }
    for (lease, state, rect) in tokens {
        draw_token(picture, lease, state, rect, scene);
    }
}

/// Draws the arrows between the boxes, which are in the order of the states in [`layout`].
fn draw_transitions(picture: &Picture<'_>, boxes: &[Rect; 6], scene: &mut Scene) {
    let [granted, received, expiring, active, expired, ended] = *boxes;
    let style = bars::label_style(scene);
    let expiry =
        if picture.context.params.checks == Validator::Majority { style.muted() } else { style };
    let early_end: &[&str] = if picture.is_raft() {
        &[tr!("new leader"), tr!("change of a lease" => "vote")]
    } else {
        &[tr!("lease" => "recalled")]
    };
    let transitions: [(_, f32, &[&str], _); 6] = [
        ((granted, received), -1.0, &[tr!("lease" => "arrives")], style),
        ((received, active), -1.0, &[tr!("first use"), tr!("change of a lease" => "use")], style),
        (
            (active, expiring),
            -10.0,
            &[tr!("not renewed"), tr!("change of a lease" => "late")],
            expiry,
        ),
        ((expiring, active), 10.0, &[tr!("lease" => "renewed")], expiry),
        (
            (expiring, expired),
            -1.0,
            &[tr!("time is up"), tr!("change of a lease" => "time")],
            expiry,
        ),
        ((active, ended), -1.0, early_end, style),
    ];
    // The pair of opposite arrows comes first, because its labels have no other room.
    for index in [2, 3, 0, 1, 4, 5] {
        let (ends, shift, wordings, style) = transitions[index];
        let rect = match LABELS[ARROWS + index].renamed(scene).map(str::to_owned) {
            Some(text) => {
                let (ends, shift) = with_more_room(ends, shift, scene);
                draw_transition(scene, ends, shift, &[&text], style)
            }
            None => draw_transition(scene, ends, shift, wordings, style),
        };
        let label = tr!("Change of state: {change}", change = wordings[0]);
        scene.add_hit(Hit::pointer_only(EvidenceTarget::Transition, label, rect));
    }
}

/// Returns the ends and the shift of an arrow that give an author's text any free room nearby.
fn with_more_room(
    ends @ (from, to): (Rect, Rect),
    shift: f32,
    scene: &Scene,
) -> ((Rect, Rect), f32) {
    let (bounds, middle) = (scene.bounds(), from.center().y);
    let (room, (dx, dy), side) = if (middle - to.center().y).abs() >= 1.0 {
        (
            Rect::new(from.x - 45.0, from.bottom() - 2.0, 45.0, to.y - from.bottom() + 4.0),
            (40.0, 0.0),
            shift,
        )
    } else if middle < bounds.y + 50.0 {
        // The topmost arrow of a phone has room for two lines only below it.
        (
            Rect::new(from.right(), middle, to.x - from.right(), 40.0),
            (0.0, 34.0 - from.h / 2.0),
            1.0,
        )
    } else {
        return (ends, shift);
    };
    let is_usable = shift.abs() <= 1.0 && bounds.covers(room) && is_free(scene, room);
    if is_usable { ((from.inset(-dx, -dy), to.inset(-dx, -dy)), side) } else { (ends, shift) }
}

/// Draws a lease with its holder, and with its remaining time or its use after its end.
fn draw_token(picture: &Picture<'_>, lease: usize, state: State, rect: Rect, scene: &mut Scene) {
    let (ledger, style) = (picture.ledger, bars::label_style(scene));
    let evidence = &ledger.evidence[lease];
    let (holder, duration) = (marked(evidence.holder), |time: Time| number::duration(time.as_us()));
    let late =
        ledger.late_actions().filter(|it| it.evidence == lease).last().and_then(|it| it.late);
    let is_relied_on =
        ledger.reliances.iter().any(|it| it.evidence == lease && it.until == Time::MAX);
    let is_rejected = ledger.refused.iter().any(|(_, epoch)| *epoch == evidence.epoch);
    let lifetime = lifetime::real_duration(picture.context.params);
    let left = (evidence.renewed + lifetime).saturating_sub(picture.now);
    let (label, long, short) = match (evidence.end_time(), late) {
        (Some(_), Some(late)) => {
            let late = duration(late);
            (Some(labels::USED_LATE), tr!("used {late} too late"), tr!("used {late} late"))
        }
        (Some(_), _) if is_rejected => (
            Some(labels::REJECTED),
            tr!("the storage rejected it").into(),
            tr!("lease" => "rejected").into(),
        ),
        (Some(_), _) if is_relied_on => (
            Some(labels::RELIED_ON),
            tr!("{holder} still relies on it"),
            tr!("still in use").into(),
        ),
        (Some(ended), _) => {
            let time = duration(ended);
            (Some(labels::ENDED), tr!("ended at {time}"), tr!("lease" => "ended").into())
        }
        (None, _) if evidence.kind == EvidenceKind::Votes => {
            (Some(labels::UNLIMITED), tr!("has no time limit").into(), tr!("no limit").into())
        }
        (None, _) => (
            None,
            String::new(),
            tr!("{seconds} s left", seconds = number::seconds(left.as_us(), 1)),
        ),
    };
    let is_misused = [Some(labels::USED_LATE), Some(labels::RELIED_ON)].contains(&label);
    let ink = if is_misused { Color::Red } else { Color::Ink };
    let renamed = label.and_then(|it| it.renamed(scene)).map(str::to_owned);
    let (long, short) = renamed.map_or((long, short), |it| (String::new(), it));
    let is_large = rect.h >= 2.0 * style.font.line_height();
    let outline = Style::stroke(ink, 1.25);
    let name = match evidence.kind {
        EvidenceKind::Lock => tr!("{holder}'s lease"),
        _ => tr!("{holder}'s term {term}", term = evidence.epoch),
    };
    // A narrow card has the short wording, which leaves a margin.
    let status = &[&*long, &short][usize::from(rect.w < NARROW_CARD)..];
    let lines: [(&[&str], _); 2] = [(&[&name], style.bold()), (status, style.color(ink))];
    labelled_box(scene, rect, outline.filled(Color::Surface), &lines[..=usize::from(is_large)]);
    if is_large && evidence.ends.is_none() && evidence.kind != EvidenceKind::Votes {
        let [_, gauge] = rect.inset(8.0, 3.0).rows([Share(1.0), Fixed(rect.h * 0.07)], 0.0);
        let share = (left.as_us() as f32 / lifetime.as_us().max(1) as f32).min(1.0);
        scene.rect(gauge, 2.0, Style::fill(Color::Line));
        scene.rect(Rect { w: gauge.w * share, ..gauge }, 2.0, Style::fill(Color::Green));
    }
    let label = text::name_in_state(evidence, state);
    let hit = Hit::new(EvidenceTarget::Lease(lease), label, rect);
    scene.add_hit(hit.symbol(text::state_symbol(state)));
}
