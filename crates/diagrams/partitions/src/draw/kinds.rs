//! The summary: the five kinds of fault, each with its run's heartbeats in both directions.
//!
//! A kind's *sign* is the evidence that its two ends had in that run, so any kind can have any sign.

use super::Picture;
use super::cards::draw_link;
use crate::ground_truth::FaultKind;
use crate::heartbeats::Logged;
use crate::params::Params;
use crate::record::{ProcessEventKind, Record};
use crate::target::DetectorTarget;
use crate::{spectrum, text};
use diagram_kit::parts::label::try_fit;
use diagram_kit::summary::{
    self, draw_box, draw_faults, draw_label, draw_wordings, outline_choice,
};
use figure::panes::Label;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::estimate::Method;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TEXT};

/// The labels that an author can rename. Each kind has its name and then its usual sign, in the
/// order of [`FaultKind::ALL`].
pub const LABELS: &[Label] = &[
    Label { id: "healthy", text: tr!(const "Healthy") },
    Label { id: "healthy-sign", text: tr!(const "steady heartbeats") },
    Label { id: "degraded", text: tr!(const "Degraded") },
    Label { id: "degraded-sign", text: tr!(const "late or missing heartbeats") },
    Label { id: "flapping", text: tr!(const "Flapping") },
    Label { id: "flapping-sign", text: tr!(const "timeouts that come and go") },
    Label { id: "one-way", text: tr!(const "One-way (Asymmetric)") },
    Label { id: "one-way-sign", text: tr!(const "timeouts on one side only") },
    Label { id: "full", text: tr!(const "Full partition") },
    Label { id: "full-sign", text: tr!(const "timeouts on both sides") },
    KEY,
    CRASHED,
    TRUSTED,
    WRONG,
    MUTUAL,
    DETECTED,
];

const KEY: Label =
    Label { id: "key", text: tr!(const "heartbeat | late | lost | timeout expired") };
const CRASHED: Label = Label { id: "crashed", text: tr!(const "crashed") };
const TRUSTED: Label = Label { id: "trusted", text: tr!(const "Neither node is suspected") };
const WRONG: Label = Label { id: "suspected", text: tr!(const "A live node is suspected") };
const MUTUAL: Label =
    Label { id: "both-suspected", text: tr!(const "Both live nodes are suspected") };
const DETECTED: Label = Label { id: "detected", text: tr!(const "The crash is detected") };

/// The smallest width at which the kinds are side by side.
const COLUMNS_WIDTH_MIN: f32 = 620.0;
const COLORS: [Color; 5] = [Color::Green, Color::Yellow, Color::Orange, Color::Purple, Color::Red];
/// The radius of a node, and the largest radius of a heartbeat.
const RADIUS: f32 = 9.0;
const BEAT_RADIUS: f32 = 3.5;
const SUSPICION: Style = Style::stroke(Color::Ink, 2.5);

/// The fate of a heartbeat. A late one takes a tenth of an interval more than the 99th percentile.
#[derive(Clone, Copy, PartialEq)]
enum Beat {
    Punctual,
    Late,
    Lost,
}

/// One direction of a link during the window, as its receiver `by` sees it.
struct Direction {
    by: NodeId,
    of: NodeId,
    /// The heartbeats, each at the time at which it is expected.
    beats: Vec<(Time, Beat)>,
    /// The start and any end of each suspicion.
    suspicions: Vec<(Time, Option<Time>)>,
    /// The periods in which the sender is down.
    outages: Vec<(Time, Time)>,
}

impl Direction {
    fn of(picture: &Picture<'_>, record: &Record, (by, of): (NodeId, NodeId)) -> Self {
        let (params, (from, to)) = (picture.params, spectrum::window(picture.params));
        let delay_max = params.p99.max(params.p50) + params.heartbeat / 10;
        let fate = |it: &Logged| match it.loss {
            Some(_) => Beat::Lost,
            None if it.due - it.sent > delay_max => Beat::Late,
            None => Beat::Punctual,
        };
        let beats = record.transits((by, of), Method::Fixed, (Time::ZERO, Time::MAX));
        let beats = beats.map(|it| (it.sent + params.p50, fate(it)));
        let beats = beats.filter(|it| (from..to).contains(&it.0)).collect();
        let outputs = record.outputs((by, of), params.method(), to);
        let starts = outputs.iter().enumerate().filter(|(_, (_, suspects))| *suspects);
        let periods = starts.map(|(index, (at, _))| (*at, outputs.get(index + 1).map(|it| it.0)));
        let suspicions = periods.filter(|(_, end)| end.is_none_or(|end| end > from)).collect();
        let up = record.up_periods(of);
        let restarts = up.iter().skip(1).map(|it| it.0).chain([to]);
        let outages = up
            .iter()
            .filter_map(|it| it.1)
            .zip(restarts)
            .map(|(crash, end)| (crash + params.p50, end + params.p50));
        Self { by, of, beats, suspicions, outages: outages.collect() }
    }

    /// Draws the heartbeats in a row, above a line for each suspicion.
    fn draw(&self, picture: &Picture<'_>, row: Rect, scene: &mut Scene) {
        let ((from, to), rect) =
            (spectrum::window(picture.params), row.inset(BEAT_RADIUS + 1.0, 0.0));
        let scale = Lanes { rect, count: 1, from_us: from.as_us(), to_us: to.as_us() };
        let interval = picture.params.heartbeat.as_us();
        // The nodes send at different moments. Each row is shifted, so that their heartbeats align.
        let phase = self.beats.first().map_or(0, |it| (it.0 - from).as_us() % interval);
        let at = |time: Time| {
            let shifted = (time.as_us() + interval / 2).saturating_sub(phase);
            Point::new(scale.x(shifted.clamp(scale.from_us, scale.to_us)), row.center().y - 2.0)
        };
        let radius = (0.38 * (scale.x(scale.from_us + interval) - rect.x)).min(BEAT_RADIUS);
        for &(start, end) in self.outages.iter().filter(|it| it.0 < to && it.1 > from) {
            let band = Rect::around(at(start), 0.0, 7.0).union(Rect::around(at(end), 0.0, 7.0));
            scene.rect(band, 3.0, Style::fill(Color::Gray).alpha(60));
            let word = CRASHED.shown(scene);
            try_fit(scene, band.inset(4.0, -2.0), band.center(), &[&word], TEXT.middle());
        }
        for &(time, beat) in &self.beats {
            draw_beat(scene, at(time), beat, radius);
        }
        for &(start, end) in &self.suspicions {
            let [start, end] = [start, end.unwrap_or(to + picture.params.heartbeat)]
                .map(|it| at(it).offset(0.0, 8.0));
            scene.line(start, Point::new(end.x.max(start.x + 3.0), end.y), SUSPICION);
        }
    }
}

fn draw_beat(scene: &mut Scene, at: Point, beat: Beat, radius: f32) {
    let red = Style::stroke(Color::Red, radius.min(2.0));
    match beat {
        Beat::Punctual => scene.circle(at, radius, Style::fill(Color::Ink)),
        Beat::Late => scene.circle(
            at,
            0.85 * radius,
            Style::stroke(Color::Ink, radius / 3.0).filled(Color::Surface),
        ),
        Beat::Lost if radius < 2.5 => scene.line(at.offset(0.0, -4.0), at.offset(0.0, 4.0), red),
        Beat::Lost => scene.mark(at, Shape::Cross, 0.85 * radius, red),
    }
}

/// Returns the kind whose usual sign the two ends of a link have seen.
fn sign(link: &[Direction; 2], record: &Record, params: &Params) -> FaultKind {
    let ((from, to), interval) = (spectrum::window(params), params.heartbeat);
    let intervals = (to - from).as_us() / interval.as_us();
    // The last heartbeat may still be on its way at the end of the run.
    let is_steady = |it: &Direction| {
        it.beats.len() as u64 + 1 >= intervals && it.beats.iter().all(|it| it.1 == Beat::Punctual)
    };
    // A suspicion also ends with its node's crash, and in the last interval with the fault.
    let trusts_again = |it: &Direction| {
        let mut ends = it.suspicions.iter().filter_map(|(_, end)| *end);
        ends.any(|end| end + interval < to && !record.down_at(end).contains(it.by))
    };
    match link.iter().filter(|it| !it.suspicions.is_empty()).count() {
        0 if link.iter().all(is_steady) => FaultKind::Healthy,
        0 => FaultKind::Degraded,
        _ if link.iter().any(trusts_again) => FaultKind::Flapping,
        1 => FaultKind::Asymmetric,
        _ => FaultKind::Full,
    }
}

/// Returns the label and the sentence for the conclusion of the detectors.
fn conclusion(link: &[Direction; 2], record: &Record, length: Time) -> (Label, String) {
    let is_wrong =
        |it: &&Direction| it.suspicions.iter().any(|(at, _)| !record.down_at(*at).contains(it.of));
    let suspecting =
        link.iter().find(is_wrong).or(link.iter().find(|it| !it.suspicions.is_empty()));
    let Some(first) = suspecting else {
        let time = duration(length.as_us());
        return (TRUSTED, tr!("In {time}, neither node suspected the other."));
    };
    let (by, of) = text::ids((first.by, first.of));
    match link.iter().filter(is_wrong).count() {
        0 => (DETECTED, tr!("Node {by} suspected {of}, which had really crashed.")),
        1 => (WRONG, tr!("Node {by} suspected that {of} had crashed, but {of} was up.")),
        _ => (MUTUAL, tr!("Each node wrongly suspected that the other had crashed.").into()),
    }
}

/// Draws the summary into the present pane.
pub fn draw(picture: &Picture<'_>, scene: &mut Scene) {
    let (params, own, text) = (picture.params, picture.truth.record, scene.typography());
    let (current, (from, to)) = (FaultKind::of(params), spectrum::window(params));
    // Each kind of fault is on the links of A.
    let (a, b) = (NodeId(0), params.pair().0.max(params.pair().1));
    let link = |record| [(b, a), (a, b)].map(|pair| Direction::of(picture, record, pair));
    let has_crashes = own.events_until(to).iter().any(|it| it.kind == ProcessEventKind::Crashed);
    let area = summary::area(scene).inset(1.0, 1.0);
    let is_wide = area.w >= COLUMNS_WIDTH_MIN;
    let area = area.centered(area.w, if is_wide { area.h.min(340.0) } else { area.h });
    let area = draw_faults(params.background_loss, has_crashes, area, scene);
    let (outcome, value) = conclusion(&link(own), own, to - from);
    let label = LABELS[2 * current as usize].shown(scene);
    let sentence = if label.is_empty() { String::new() } else { tr!("{label}: {value}") };
    let height = |label: Label, lines: f32| {
        let built_in = lines * text.label.font.line_height();
        Fixed(
            label.renamed(scene).map_or(built_in, |it| text.label.font.wrapped_height(it, area.w)),
        )
    };
    let rows = [Share(1.0), height(KEY, 1.0), height(outcome, if is_wide { 1.5 } else { 2.0 })];
    let [cards, key, below] = area.rows(rows, if is_wide { 6.0 } else { 2.0 });
    draw_key(key, scene);
    draw_wordings(scene, below, (&outcome, &[&sentence, &value]), text.label);
    for (index, kind) in FaultKind::ALL.into_iter().enumerate() {
        let card = if is_wide { cards.column(index, 5, 8.0) } else { cards.row(index, 5, 4.0) };
        let record =
            if kind == current { Some(own) } else { picture.spectrum.records[index].as_ref() };
        let seen = record.map(link);
        let sign = seen.as_ref().zip(record).map_or(kind, |(link, it)| sign(link, it, params));
        let sign = &LABELS[2 * sign as usize + 1];
        let [name, sketch, beats, note] = parts(card, is_wide, sign.is_hidden(scene));
        draw_box(scene, card, COLORS[index]);
        let shorter: &[&str] = if kind == FaultKind::Asymmetric { &[tr!("One-way")] } else { &[] };
        let (label, style) = (&LABELS[2 * index], text.label.bold());
        // An author's long name takes the room of the sketch too.
        if label
            .renamed(scene)
            .is_some_and(|it| style.font.wrapped_height(it, name.w) > name.h + 4.0)
        {
            draw_label(scene, name.union(sketch), (label, &[]), style);
        } else {
            draw_label(scene, name, (label, shorter), style);
            draw_pair(kind, [a, b], sketch.centered(sketch.w.min(104.0), 2.0 * RADIUS), scene);
        }
        if kind == current {
            outline_choice(scene, card, summary::CORNER_RADIUS);
        }
        scene.add_hit(Hit::pointer_only(DetectorTarget::Fault(kind.id()), kind.meaning(), card));
        scene.is_provisional |= seen.is_none();
        let Some(link) = seen else { continue };
        draw_label(scene, note, (sign, &[]), text.label);
        for (index, direction) in link.iter().enumerate() {
            let (row, (from, to)) =
                (beats.row(index, 2, 0.0), text::ids((direction.of, direction.by)));
            let (name, row) =
                if is_wide { row.split_top(row.h / 2.0) } else { row.split_left(40.0) };
            scene.fit_text(name, &[&tr!("{from} to {to}")], TEXT.muted().middle());
            direction.draw(picture, row, scene);
        }
    }
}

/// Returns the rooms of a card's name, sketch, heartbeats and sign.
fn parts(card: Rect, is_wide: bool, is_bare: bool) -> [Rect; 4] {
    let sign = Share(if is_bare { 0.0 } else { 1.0 });
    if is_wide {
        return card.inset(4.0, 6.0).rows([Share(0.9), Share(0.55), Share(1.65), sign], 4.0);
    }
    let [head, beats, sign] = card.inset(4.0, 2.0).columns([Fixed(84.0), Share(1.5), sign], 4.0);
    [head.row(0, 2, 0.0), head.row(1, 2, 0.0), beats, sign]
}

/// Draws the symbols of the heartbeats and of a suspicion, each with its item of [`KEY`].
fn draw_key(line: Rect, scene: &mut Scene) {
    let (items, style) = (KEY.items(scene), TEXT.muted());
    let widths = items.iter().take(4).map(|it| text_width(it, style.font) + 28.0);
    let total: f32 = widths.clone().sum();
    let mut rest = line.centered(total.min(line.w), line.h);
    let beats = [Some(Beat::Punctual), Some(Beat::Late), Some(Beat::Lost), None];
    for ((item, width), beat) in items.iter().zip(widths).zip(beats) {
        let room;
        (room, rest) = rest.split_left(width * (line.w / total).min(1.0));
        let at = Point::new(room.x + 10.0, room.center().y);
        match beat {
            Some(beat) => draw_beat(scene, at, beat, BEAT_RADIUS),
            None => scene.line(at.offset(-6.0, 0.0), at.offset(5.0, 0.0), SUSPICION),
        }
        scene.fit_text(room.split_left(19.0).1, &[item], style);
    }
}

/// Draws two nodes, and the two directions of their link.
fn draw_pair(kind: FaultKind, nodes: [NodeId; 2], area: Rect, scene: &mut Scene) {
    let [left, link, right] = area.columns([Fixed(area.h), Share(1.0), Fixed(area.h)], 3.0);
    for (rect, node) in [left, right].into_iter().zip(nodes) {
        scene.circle(rect.center(), RADIUS, Style::stroke(Color::Ink, 1.25).filled(Color::Surface));
        // An author's name would not fit into the circle.
        if scene.names.is_empty() {
            scene.text_middle(rect.center(), text::id(node), TEXT.middle());
        }
    }
    draw_link(kind, true, link.centered(link.w, 8.0), scene);
}
