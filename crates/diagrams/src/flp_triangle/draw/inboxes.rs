//! Draws the messages of three processes in motion. Each row has one process in the middle, and the
//! messages from the other two travel towards it. The adversary stops a message at a barrier.
//!
//! In Ben-Or's protocol, the picture calls a report a *vote*. A proposal states whether its sender
//! heard a majority of equal votes.

use super::example_run::{StatusTag, draw_tag, outcome, process_hit};
use super::{Picture, round};
use crate::flp_triangle::claim::Witness;
use crate::flp_triangle::protocol::{Msg, Protocol, State};
use crate::kit::agreement::ObservableConsensus as _;
use crate::kit::lanes::{HAIRLINE, LOST};
use crate::kit::parts::label::first_fit;
use crate::kit::parts::{pill::pill, symbols};
use figure::RunTarget;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::ben_or::{self, Payload, Phase};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};
use sim::InFlightMessage;

/// The number of processes that the rows show.
pub const PROCESSES: usize = 3;

const TEXT: TextStyle = TextStyle::new(13.0).middle();
/// The height from which a row has room for notes above its links and a status below them.
const TALL_ROW: f32 = 58.0;
/// The length from which a link has room for the full label of a report.
const LONG_LINK: f32 = 140.0;
/// The share of a link at which a message is held back or lost.
const HALFWAY: f32 = 0.5;
/// The index, in a Ben-Or state's `counts`, of the proposals without a value.
const EMPTY_PROPOSALS: usize = 2;

/// The link from one sender to the process in the middle of a row.
struct Link {
    from: Point,
    to: Point,
    has_notes: bool,
}

impl Link {
    /// Returns the middle of a label of this half width that has covered `share` of the link.
    fn point(&self, share: f32, half_width: f32) -> Point {
        let half_width = half_width.min(self.from.distance(self.to) / 2.0);
        self.from.toward(self.to, half_width).lerp(self.to.toward(self.from, half_width), share)
    }
}

/// Returns the round and phase of the first undecided Ben-Or process, or else a generic heading.
pub fn heading(picture: &Picture<'_>) -> String {
    let mut states =
        NodeSet::first(PROCESSES).iter().filter_map(|node| ben_or_state(picture, node));
    match states.find(|state| state.decided.is_none()) {
        Some(state) if state.phase == Phase::Report => format!("Round {}: the votes", state.round),
        Some(state) => format!("Round {}: who heard a majority?", state.round),
        None => "Messages to each process".to_owned(),
    }
}

/// Draws a row for each process into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let pitch = area.h / PROCESSES as f32;
    let is_tall = pitch >= TALL_ROW;
    for receiver in NodeSet::first(PROCESSES).iter() {
        let row = Rect { y: area.y + pitch * receiver.index() as f32, h: pitch, ..area };
        if is_tall {
            scene.rect(row.inset(0.0, 2.0), 8.0, Style::fill(Token::Gray).alpha(16));
        }
        let middle = row.center().offset(0.0, if is_tall { -3.0 } else { 0.0 });
        let half_width = if is_tall { 16.0 } else { 58.0_f32.min(row.w / 4.0) };
        let half_height = (pitch * 0.42).min(16.0).min(half_width);
        let rect = Rect::around(middle, half_width, half_height);
        draw_process(picture, receiver, (rect, row), scene);
        let senders = NodeSet::first(PROCESSES).iter().filter(|sender| *sender != receiver);
        let (name_inset, name_gap, arrow_head_length) = (11.0, 9.0, 7.0);
        for (sender, side) in senders.zip([-1.0, 1.0]) {
            let name_at = middle.offset(side * (row.w / 2.0 - name_inset), 0.0);
            scene.text_middle(name_at, sender.to_string(), TEXT.bold().muted());
            let (from, to) =
                (name_at.offset(-side * name_gap, 0.0), middle.offset(side * half_width, 0.0));
            scene.line(from, to, HAIRLINE);
            scene.arrow_head(from, to, 3.5, Style::fill(Token::Muted));
            let link =
                Link { from, to: to.offset(side * arrow_head_length, 0.0), has_notes: is_tall };
            draw_messages(picture, (sender, receiver), &link, scene);
        }
    }
}

fn ben_or_state<'a>(picture: &Picture<'a>, node: NodeId) -> Option<&'a ben_or::State> {
    match picture.run.playhead().state(node)? {
        State::BenOr(state) => Some(state),
        _ => None,
    }
}

/// Draws a process in `rect`, with its status inside it or, in a tall row, below it.
fn draw_process(picture: &Picture<'_>, node: NodeId, (rect, row): (Rect, Rect), scene: &mut Scene) {
    let history = round::history(picture, node);
    let value = history.values.last().copied().unwrap_or_default();
    let (mut symbol, mut ink) = ("value", Token::Ink);
    let (long, short) = match (outcome(&history), ben_or_state(picture, node)) {
        (Some(StatusTag { long: text, symbol: outcome_symbol, ink: token, .. }), _) => {
            (symbol, ink) = (outcome_symbol, token);
            (text.clone(), text)
        }
        (_, Some(state)) if state.phase == Phase::Report => {
            (format!("votes {value}, and waits for one more vote"), format!("votes {value}"))
        }
        // While a process waits for one more proposal, it has counted only its own.
        (_, Some(state)) if state.counts[EMPTY_PROPOSALS] == 0 => {
            (format!("heard {value} and {value}: a majority"), format!("heard {value} and {value}"))
        }
        (_, Some(_)) => ("heard 1 and 0: no majority".to_owned(), "heard 1 and 0".to_owned()),
        _ => (format!("starts with {value}, and is undecided"), format!("has {value}")),
    };
    draw_tag(scene, rect, symbol);
    let [long, short] = [long, short].map(|status| format!("{node} {status}"));
    if row.h >= TALL_ROW {
        let name = TextStyle::new(16.0).bold().middle().token(ink);
        scene.text_middle(rect.center(), node.to_string(), name);
        let status_gap = (row.h * 0.15).min(13.0);
        let below = Point::new(rect.center().x, rect.bottom() + status_gap);
        let style = if symbol == "value" { TEXT } else { TEXT.bold() };
        first_fit(scene, row, below, &[&long, &short], style);
    } else {
        first_fit(scene, rect, rect.center(), &[&short, &node.to_string()], TEXT.token(ink));
    }
    scene.add_hit(process_hit(picture, node, rect).symbol(symbol));
}

/// Draws the messages on one link, newest first, so that the newest has room for its label.
fn draw_messages(picture: &Picture<'_>, ends: (NodeId, NodeId), link: &Link, scene: &mut Scene) {
    let world = picture.run.playhead();
    let mut flights: Vec<&InFlightMessage<Msg>> = (world.in_flight_messages())
        .filter(|message| {
            (message.from, message.to) == ends && !Protocol::is_heartbeat(&message.msg)
        })
        .collect();
    machine::sort_by_key(&mut flights, |flight| std::cmp::Reverse(flight.id.0));
    for flight in flights {
        draw_message(picture, flight, link, scene);
    }
    // A loss stays marked for half a latency. A crashed receiver loses the message on arrival.
    let since = world.now().saturating_sub(picture.params.latency / 2);
    let mut ended = picture.run.trail().messages();
    let lost = ended.find(|message| {
        message.ended > since && (message.from, message.to) == ends && message.lost.is_some()
    });
    if let Some(lost) = lost {
        let progress = if lost.lost == Some(sim::LossReason::Down) { 1.0 } else { HALFWAY };
        let at = link.point(progress, 4.0);
        symbols::lost_at(at, scene);
        let rect = Rect::around(at, 6.0, 6.0);
        scene.add_hit(Hit::pointer_only(RunTarget::Message(lost.id.0), LOST, rect).symbol(LOST));
    }
}

fn draw_message(
    picture: &Picture<'_>,
    flight: &InFlightMessage<Msg>,
    link: &Link,
    scene: &mut Scene,
) {
    let (latency, delay) = (picture.params.latency, flight.due - flight.sent);
    let elapsed = picture.run.playhead().now().saturating_sub(flight.sent);
    let share = |part: Time, whole: Time| part.as_us() as f32 / whole.as_us().max(1) as f32;
    let is_held = Witness::of(picture.params).has_adversary() && delay > latency;
    let is_released = is_held && elapsed >= latency;
    // A held message waits halfway until its receiver has gone on without it.
    let progress = match (is_held, is_released) {
        (_, true) => HALFWAY + share(elapsed - latency, delay - latency) / 2.0,
        (true, _) => share(elapsed, latency).min(HALFWAY),
        _ => share(elapsed, delay) * if flight.loss.is_some() { HALFWAY } else { 1.0 },
    };
    let label = match &flight.msg {
        Msg::BenOr(msg) if link.from.distance(link.to) < LONG_LINK => match msg.payload {
            Payload::Proposal(Some(_)) => "yes".to_owned(),
            Payload::Proposal(None) => "no".to_owned(),
            _ => Protocol::message_label(&flight.msg),
        },
        msg => Protocol::message_label(msg),
    };
    let padding = 8.0;
    let half_width = metrics::text_width(&label, TEXT.bold().font) / 2.0 + padding;
    let is_waiting = is_held && !is_released;
    let is_deciding = is_waiting && is_deciding_vote(picture, flight);
    if is_waiting {
        draw_barrier(link, half_width, is_deciding, scene);
    }
    let token = if is_held { Token::Red } else { Token::Blue };
    // A released message is only a dot, and so is a message whose label has no room.
    let labelled = (!is_released).then(|| {
        pill(scene, link.point(progress, half_width), &label, token, is_deciding || !is_held)
    });
    let rect = labelled.flatten().unwrap_or_else(|| {
        let at = link.point(progress, 0.0);
        scene.circle(at, 4.0, Style::fill(token).alpha(150));
        Rect::around(at, 6.0, 6.0)
    });
    let hit = Hit::pointer_only(RunTarget::Message(flight.id.0), label, rect);
    scene.add_hit(hit.symbol(if is_held { "late" } else { "message" }));
}

/// Returns true if a vote equals its receiver's own vote, so that the two would be a majority.
fn is_deciding_vote(picture: &Picture<'_>, flight: &InFlightMessage<Msg>) -> bool {
    let (Msg::BenOr(msg), Some(state)) = (&flight.msg, ben_or_state(picture, flight.to)) else {
        return false;
    };
    ben_or::round_and_phase(msg) == (state.round, state.phase)
        && msg.payload == Payload::Report(state.value)
}

/// Draws the adversary's barrier just in front of a label of this half width that waits halfway.
fn draw_barrier(link: &Link, half_width: f32, is_deciding: bool, scene: &mut Scene) {
    let middle = link.point(HALFWAY, half_width);
    let (gap, half_height) = (3.0, 12.0);
    let at = middle.toward(link.to, half_width + gap);
    scene.line(
        at.offset(0.0, -half_height),
        at.offset(0.0, half_height),
        Style::stroke(Token::Red, 4.0),
    );
    if link.has_notes {
        let style = TEXT.token(Token::Red);
        let (texts, style): (&[&str], _) = if is_deciding {
            (&["deciding vote held back", "deciding vote held"], style.bold())
        } else {
            (&["held back"], style)
        };
        let (overhang, note_rise) = (18.0, 20.0);
        let room = Rect::around(middle, link.from.distance(link.to) / 2.0 + overhang, 40.0);
        first_fit(scene, room, middle.offset(0.0, -note_rise), texts, style);
    }
}
