//! Draws the states of a lease as a state machine, with the run's leases as its tokens.
//!
//! A box shows only the latest of the leases that are in its state. Raft's votes have the same
//! states, except that they never expire, and that a later term supersedes them.

use super::{Picture, State, lifetime, text};
use crate::evidence::params::Validator;
use crate::evidence::target::EvidenceTarget;
use crate::kit::bars;
use crate::kit::parts::label::labelled_box;
use crate::kit::parts::text::capitalize;
use crate::kit::state_diagram::{draw_transition, glide, label_state};
use check::analysis::evidence::EvidenceKind;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Rect, Scene, Style, TextStyle, Token, number};

/// The number of recent leases that are tokens.
const TOKENS_MAX: usize = 6;

/// Returns the colour of a state, and the wordings of its meaning. A state that the run cannot
/// reach has no colour.
fn meaning(state: State, checks: Validator) -> (Option<Token>, &'static [&'static str]) {
    let is_raft = matches!(checks, Validator::Majority | Validator::Leader);
    let (token, wordings): (_, &[_]) = match state {
        State::Expiring | State::Expired if checks == Validator::Majority => {
            return (None, &["Votes never expire.", "Not for votes"]);
        }
        State::Issued if is_raft => {
            (Token::Gray, &["A majority has agreed.", "It has a majority."])
        }
        State::Issued => (Token::Gray, &["The lock service has sent it.", "It is on its way."]),
        State::Checked => (Token::Gray, &["The holder has checked it.", "It is not used yet."]),
        State::Active | State::Renewed => {
            (Token::Green, &["The holder may act.", "It may be used."])
        }
        State::Expiring => (Token::Yellow, &["Its renewal is overdue.", "Renewal is late."]),
        State::Expired => {
            (Token::Red, &["The holder must not act.", "It must not be used.", "It is invalid."])
        }
        State::Revoked => (Token::Gray, &["The holder gave it up early.", "It ended early."]),
        State::Superseded => (Token::Red, &["Another term has begun.", "Its term is over."]),
    };
    (Some(token), wordings)
}

/// Draws the state machine into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (checks, style) = (picture.context.params.checks, bars::label_style(scene));
    let ended = if picture.is_raft() { State::Superseded } else { State::Revoked };
    // The grid has three phases of two states each. A phone has the phases below each other.
    let states =
        [State::Issued, State::Checked, State::Expiring, State::Active, State::Expired, ended];
    let (title, grid) = area.inset(16.0, 10.0).split_top(style.font.line_height() + 12.0);
    if !area.is_narrow() {
        let rule = match checks {
            Validator::Majority => {
                "Votes never expire. They count until a majority elects a new leader."
            }
            _ => "A lease stays active only while its holder keeps renewing it.",
        };
        scene.fit_text_top(title, &[rule], style.bold().middle());
    }
    let boxes: [Rect; 6] = std::array::from_fn(|index| {
        let (phase, side) = (index / 2, index % 2);
        if area.is_narrow() {
            area.inset(4.0, 4.0).row(phase, 3, 28.0).column(side, 2, 64.0)
        } else {
            grid.column(phase, 3, area.w * 0.105).row(side, 2, grid.h * 0.2)
        }
    });
    draw_transitions(picture, &boxes, scene);
    let mut slots = boxes;
    for ((state, rect), slot) in states.into_iter().zip(boxes).zip(&mut slots) {
        let (token, wordings) = meaning(state, checks);
        match token {
            Some(token) => bars::draw_box(scene, rect, token),
            None => scene.rect(rect, 10.0, Style::stroke(Token::Gray, 1.25).dashed()),
        }
        let name = capitalize(text::state_name(state));
        let style = if token.is_some() { style } else { style.muted() };
        let padding = if area.is_narrow() { 0.0 } else { 6.0 };
        let rest = label_state(scene, rect.inset(0.0, padding), (&name, wordings), style);
        *slot = rest.inset(2.0 + padding, 1.0).centered(rest.w, 3.6 * style.font.line_height());
        let target = EvidenceTarget::Stage(text::state_symbol(state));
        scene.add_hit(Hit::new(target, format!("{name}: {}", wordings[0]), rect));
    }
    let slot_of = |state| slots[states.iter().position(|it| *it == state).unwrap_or(5)];
    let mut taken: Vec<Rect> = Vec::new();
    for lease in (0..picture.ledger.evidence.len()).rev().take(TOKENS_MAX) {
        let state_at =
            |at| lifetime::state_at(picture.context.params, picture.whole_run, lease, at);
        let duration = picture.context.params.lease / 25;
        let at = glide(picture.now, duration, &|at| slot_of(state_at(at)).center());
        let rect = Rect::around(at, slots[0].w / 2.0, slots[0].h / 2.0);
        if !taken.iter().any(|other| other.overlaps(rect)) {
            draw_token(picture, lease, state_at(picture.now), rect, scene);
            taken.push(rect);
        }
    }
    for (state, slot) in states.into_iter().zip(slots) {
        if !taken.iter().any(|token| token.overlaps(slot)) {
            draw_visits(picture, state, slot, scene);
        }
    }
}

/// Lists the times at which the two latest leases passed through a state.
fn draw_visits(picture: &Picture<'_>, state: State, slot: Rect, scene: &mut Scene) {
    let (ledger, style) = (picture.ledger, TextStyle::new(13.0).muted().middle());
    let lines = slot.centered(slot.w, 2.0 * style.font.line_height());
    let latest = ledger.evidence.iter().enumerate().skip(ledger.evidence.len().saturating_sub(2));
    let visits = latest.filter_map(|(lease, evidence)| {
        let warning = lifetime::warning(picture.context.params, evidence);
        let mut intervals = ledger.lifecycle(lease, warning, picture.now).into_iter();
        Some((text::short_name(evidence), intervals.find(|(it, ..)| *it == state)?.1))
    });
    for (index, (name, at)) in visits.enumerate() {
        let at = number::seconds(at.as_us(), 2);
        let wordings = [&*format!("{name} was here at {at} s"), &format!("{name} at {at} s")];
        scene.fit_text(lines.row(index, 2, 0.0), &wordings, style);
    }
}

/// Draws the arrows between the boxes, which are in the order of the states in [`draw`].
fn draw_transitions(picture: &Picture<'_>, boxes: &[Rect; 6], scene: &mut Scene) {
    let [granted, received, expiring, active, expired, ended] = *boxes;
    let style = bars::label_style(scene);
    let expiry =
        if picture.context.params.checks == Validator::Majority { style.muted() } else { style };
    let warning = format!(
        "no renewal for {}",
        number::duration(lifetime::lease_warning(picture.context.params).as_us())
    );
    let early_end: &[&str] =
        if picture.is_raft() { &["new leader", "vote"] } else { &["recalled"] };
    let transitions: [(_, f32, &[&str], _); 6] = [
        ((granted, received), -1.0, &["arrives"], style),
        ((received, active), -1.0, &["first use", "use"], style),
        ((active, expiring), -10.0, &[&warning, "no renewal"], expiry),
        ((expiring, active), 10.0, &["renewed"], expiry),
        ((expiring, expired), -1.0, &["time is up", "time"], expiry),
        ((active, ended), -1.0, early_end, style),
    ];
    for (ends, shift, wordings, style) in transitions {
        let rect = draw_transition(scene, ends, shift, wordings, style);
        let label = format!("Change of state: {}", wordings[0]);
        scene.add_hit(Hit::pointer_only(EvidenceTarget::Transition, label, rect));
    }
}

/// Draws a lease with its holder, and with its remaining time or its use after its end.
fn draw_token(picture: &Picture<'_>, lease: usize, state: State, rect: Rect, scene: &mut Scene) {
    let (ledger, style) = (picture.ledger, bars::label_style(scene));
    let evidence = &ledger.evidence[lease];
    let (holder, duration) = (evidence.holder, |time: Time| number::duration(time.as_us()));
    let late =
        ledger.late_actions().filter(|it| it.evidence == lease).last().and_then(|it| it.late);
    let is_relied_on =
        ledger.reliances.iter().any(|it| it.evidence == lease && it.until == Time::MAX);
    let is_rejected = ledger.refused.iter().any(|(_, epoch)| *epoch == evidence.epoch);
    let lifetime = lifetime::real_duration(picture.context.params);
    let left = (evidence.renewed + lifetime).saturating_sub(picture.now);
    let renewals = ledger.renewals.iter().filter(|(_, it)| *it == lease).count();
    let (long, short, ink) = match (evidence.end_time(), late) {
        (Some(_), Some(late)) => {
            let late = duration(late);
            (format!("used anyway, {late} too late"), format!("used {late} late"), Token::Red)
        }
        (Some(_), _) if is_rejected => {
            ("the storage rejected it".into(), "rejected".into(), Token::Ink)
        }
        (Some(_), _) if is_relied_on => {
            (format!("{holder} still relies on it"), "still in use".into(), Token::Red)
        }
        (Some(ended), _) => (format!("ended at {}", duration(ended)), "ended".into(), Token::Muted),
        (None, _) if evidence.kind == EvidenceKind::Votes => {
            ("has no time limit".into(), "no limit".into(), Token::Ink)
        }
        (None, _) => {
            let short = format!("{} s left", number::seconds(left.as_us(), 1));
            let long = if renewals > 1 {
                format!("renewed {renewals} times, {short}")
            } else {
                String::new()
            };
            (long, short, Token::Ink)
        }
    };
    let has_gauge = evidence.ends.is_none() && evidence.kind != EvidenceKind::Votes;
    let outline = Style::stroke(if ink == Token::Red { ink } else { Token::Ink }, 1.75);
    let name = format!("{holder}'s {}", text::short_name(evidence));
    let lines: [(&[&str], _); 2] = [(&[&name], style.bold()), (&[&long, &short], style.token(ink))];
    labelled_box(scene, rect, outline.filled(Token::Surface), &lines);
    if has_gauge {
        let [_, gauge] = rect.inset(8.0, 2.0).rows([Share(1.0), Fixed(rect.h * 0.08)], 0.0);
        let share = (left.as_us() as f32 / lifetime.as_us().max(1) as f32).min(1.0);
        scene.rect(gauge, 2.0, Style::fill(Token::Line));
        scene.rect(Rect { w: gauge.w * share, ..gauge }, 2.0, Style::fill(Token::Green));
    }
    let label = format!("{}, {}", text::name(evidence), text::state_name(state));
    let hit = Hit::new(EvidenceTarget::Lease(lease), label, rect);
    scene.add_hit(hit.symbol(text::state_symbol(state)));
}
