//! The client history view: a bar for each operation, and an explanation if the history is not
//! linearizable.

use super::{ViewInput, cut_shade};
use crate::kit::cluster::analysis::ClientOperation;
use crate::kit::cluster::text;
use crate::kit::history::{self, Bar, OperationStatus};
use crate::kit::target::HistoryTarget;
use figure::RunTarget;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

/// Draws the history into `area`.
pub fn draw(picture: &ViewInput<'_>, area: Rect, scene: &mut Scene) {
    super::heading(scene, area, "CLIENT HISTORY");
    let (from, to) = picture.span();
    let witness = picture.judgement.violation_at(picture.snapshot.at);
    let why = witness.map_or_else(Vec::new, |witness| reason(&witness.why, area.w - 52.0));
    let foot = 28.0 + 15.0 * why.len() as f32;
    let rect = Rect::new(area.x + 44.0, area.y + 38.0, area.w - 60.0, area.h - 38.0 - foot);
    let count = picture.snapshot.nodes.len() - picture.snapshot.servers;
    let lanes = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
    cut_shade(picture, scene, rect, |at| lanes.x(at.as_us()));
    crate::kit::lanes::draw_axis(scene, &lanes, area, None);
    history::draw_lanes(scene, &lanes, &|lane| {
        picture.names.name(NodeId((picture.snapshot.servers + lane) as u8))
    });
    let ops = witness.map_or(&[][..], |witness| &witness.ops);
    scene.clip(Rect { x: rect.x - 2.0, w: rect.w + 4.0, ..rect }, |scene| {
        let all = picture.judgement.operations();
        let of_witness = ops.iter().filter_map(|&op| all.get(op as usize));
        let rects = of_witness.map(|op| place(picture, &lanes, op)).collect::<Vec<_>>();
        history::connect_witness(scene, &rects);
        draw_bars(picture, scene, &lanes, ops);
    });
    crate::kit::lanes::playhead(scene, &lanes, picture.snapshot.at);
    if let Some(witness) = witness {
        draw_reason(scene, area, (&witness.why, &why));
    }
}

/// Where an operation's bar is, at the moment of the picture.
fn place(picture: &ViewInput<'_>, lanes: &Lanes, asked: &ClientOperation) -> Rect {
    let now = picture.snapshot.at;
    let end = asked.ended.map_or(now, |ended| ended.min(now));
    let lane = asked.id.client.index() - picture.snapshot.servers;
    history::bar_rect(lanes, lane, (asked.invoked.as_us(), end.as_us()))
}

fn draw_bars(picture: &ViewInput<'_>, scene: &mut Scene, lanes: &Lanes, witness: &[u32]) {
    let (now, (from, _)) = (picture.snapshot.at, picture.span());
    let points = picture.judgement.points();
    let all = picture.judgement.operations();
    let first = all.partition_point(|asked| asked.invoked + LONGEST < from);
    let mut free_from = vec![lanes.rect.x; picture.snapshot.nodes.len()];
    let shown = all.iter().enumerate().skip(first);
    for (index, asked) in shown.take_while(|(_, asked)| asked.invoked <= now) {
        let rect = place(picture, lanes, asked);
        if rect.right() < lanes.rect.x {
            continue;
        }
        let outcome = asked.ended_by(now);
        let text = label(asked, outcome);
        let is_witness = witness.contains(&(index as u32));
        add_hit(scene, lanes, (index, &text), rect, bar_sign(asked.op, outcome, is_witness));
        let next = all[index + 1..].iter().find(|next| next.id.client == asked.id.client);
        let end = next.map_or(lanes.rect.right(), |next| lanes.x(next.invoked.as_us()));
        let end = end.min(lanes.x(now.as_us()));
        let start = std::mem::replace(&mut free_from[asked.id.client.index()], rect.right());
        history::draw_bar(
            scene,
            lanes.rect,
            Bar {
                rect,
                brief: brief(&text),
                text,
                beside: [(rect.right(), end), (start, rect.x)],
                write: matches!(asked.op, Op::Write(..)),
                fate: fate(outcome),
                witness: is_witness,
            },
        );
        if let Some(at) = points.get(index).copied().flatten().filter(|at| *at <= now) {
            let at = lanes.x(at.as_us());
            history::draw_linearization_point(scene, at, rect);
            let place = Rect::new(at - 3.0, rect.bottom(), 6.0, 7.0);
            let label = "The operation may have taken effect at this time.";
            if lanes.rect.x <= place.x && place.bottom() <= scene.height {
                scene.add_hit(
                    Hit::pointer_only(HistoryTarget::LinearizationPoint, label, place)
                        .symbol("point"),
                );
            }
        }
    }
}

/// An operation as something to point at, as far as it is in sight.
fn add_hit(
    scene: &mut Scene,
    lanes: &Lanes,
    (index, text): (usize, &str),
    rect: Rect,
    sign: &'static str,
) {
    let (left, right) = (rect.x.max(lanes.rect.x), rect.right().min(lanes.rect.right()));
    let place = Rect { x: left, w: (right - left).max(1.0), ..rect };
    scene.add_hit(Hit::pointer_only(RunTarget::Operation(index), text, place).symbol(sign));
}

/// Returns the legend symbol of an operation's bar.
pub fn bar_sign(op: Op, outcome: Option<Outcome>, witness: bool) -> &'static str {
    match (op, outcome) {
        _ if witness => "witness",
        (_, None) => "open",
        (_, Some(Outcome::Unknown)) => "unknown",
        (_, Some(Outcome::Refused)) => "refused",
        (Op::Write(..), _) => "wrote",
        (Op::Read(_), _) => "got",
    }
}

/// An upper bound on the duration of an operation. Older operations are not drawn.
const LONGEST: Time = Time::s(120);

fn fate(outcome: Option<Outcome>) -> OperationStatus {
    match outcome {
        None => OperationStatus::Open,
        Some(Outcome::Unknown) => OperationStatus::Unknown,
        Some(Outcome::Refused) => OperationStatus::Refused,
        Some(_) => OperationStatus::Done,
    }
}

/// Returns a bar's label: `write x=7`, `read x=4` or `read x: refused`.
fn label(asked: &ClientOperation, outcome: Option<Outcome>) -> String {
    match (asked.op, outcome) {
        (Op::Read(key), Some(Outcome::Read(value, siblings))) => {
            let more = match siblings {
                0 | 1 => String::new(),
                many => format!(" +{}", many - 1),
            };
            format!("read {}{more}", text::register(key, value))
        }
        (op, Some(Outcome::Refused)) => format!("{}: refused", text::request(op)),
        (op, Some(Outcome::Unknown)) => format!("{}: timed out", text::request(op)),
        (op, _) => text::request(op),
    }
}

/// Shortens a label: `w7` for `write x=7`, and `r` for a read without a value.
fn brief(label: &str) -> String {
    let value = label.split_once('=').map_or("", |(_, value)| value);
    let value = value.split(':').next().unwrap_or_default();
    label.chars().next().map_or_else(String::new, String::from) + value
}

const REASON: TextStyle = TextStyle::new(11.5).bold();

/// The lines of a reason: each clause begins one.
fn reason(why: &str, width: f32) -> Vec<String> {
    let mut lines = Vec::new();
    for clause in why.split(';') {
        lines.append(&mut metrics::wrap(clause.trim_start(), REASON.font, width));
    }
    lines.truncate(4);
    lines
}

fn draw_reason(scene: &mut Scene, area: Rect, (why, lines): (&str, &[String])) {
    let height = 15.0 * lines.len() as f32;
    let at = Point::new(area.x + 22.0, area.bottom() + 1.0 - height);
    scene.mark(at, Shape::Cross, 4.0, Style::stroke(Token::Red, 2.0));
    let place = Rect::new(at.x - 7.0, at.y - 9.0, area.w - 30.0, height + 2.0);
    scene.add_hit(Hit::pointer_only(HistoryTarget::Explanation, why, place).symbol("witness"));
    for (line, text) in lines.iter().enumerate() {
        scene.text_middle(at.offset(12.0, 15.0 * line as f32), text.as_str(), REASON);
    }
}
