//! The heading above the processes: the state of the run, and a bar of its round trips.

use super::Picture;
use crate::claim::Witness;
use i18n::tr;
use machine::Time;
use scene::label::try_fit;
use scene::number::duration;
use scene::{Color, Point, Rect, Scene, Style, TEXT, TextStyle};

/// The width of the bar that divides the run into round trips.
const BAR_WIDTH: f32 = 110.0;
/// The height of the title, and that of the bar of round trips with its label.
const TITLE_HEIGHT: f32 = 30.0;
const ROUND_TRIPS_HEIGHT: f32 = 16.0;
/// The height of a bar.
pub const BAR_HEIGHT: f32 = 6.0;
/// The narrowest round trip that the bar separates from the next one.
const ROUND_TRIP_WIDTH_MIN: f32 = 2.5;

/// Names the adversary's current round, or else the protocol. Returns the rest of `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) -> Rect {
    let (room, rest) = area.split_top(TITLE_HEIGHT);
    let (witness, record, now) = (Witness::of(picture.params), picture.record(), picture.now());
    let round = record.rounds(now).unwrap_or(1);
    let wordings: &[&str] = if !witness.is_tied() {
        &[witness.protocol_name()]
    } else if round > 1 && record.decisions(now).next().is_none() {
        &[&tr!("Round {round}: still no decision"), &tr!("Round {round}")]
    } else {
        &[&tr!("Round {round}")]
    };
    scene.fit_text(room, wordings, TextStyle::new(16.0).bold());
    let bar = Rect::new(room.x, room.bottom(), BAR_WIDTH, BAR_HEIGHT);
    draw_round_trips(picture, bar, scene);
    rest.split_top(ROUND_TRIPS_HEIGHT).1
}

/// Draws a run that lasts until `end` as a bar, which is divided at `starts`, and is filled up to the
/// current part.
pub fn draw_progress(bar: Rect, starts: &[Time], [now, end]: [Time; 2], scene: &mut Scene) {
    let width = |time: Time| bar.w * time.min(end).as_us() as f32 / end.as_us().max(1) as f32;
    let next = starts.iter().copied().find(|start| *start > now).unwrap_or(end);
    scene.rect(bar, 0.0, Style::fill(Color::Gray).alpha(70));
    scene.rect(Rect { w: width(next).max(0.5), ..bar }, 0.0, Style::fill(Color::Muted));
    for &start in starts.iter().take_while(|_| width(starts[0]) >= ROUND_TRIP_WIDTH_MIN) {
        let gap = Rect { x: bar.x + width(start) - 0.5, w: 1.0, ..bar };
        scene.rect(gap, 0.0, Style::fill(Color::Surface));
    }
}

/// Draws the whole run as a bar of round trips. A higher latency gives fewer and longer parts.
fn draw_round_trips(picture: &Picture<'_>, bar: Rect, scene: &mut Scene) {
    let (trip, length) = (picture.params.latency * 2, picture.params.length);
    let starts: Vec<Time> = (1..).map(|index| trip * index).take_while(|it| *it < length).collect();
    draw_progress(bar, &starts, [picture.now(), length], scene);
    let (time, room) = (duration(trip.as_us()), Rect { h: 26.0, ..bar }.inset(-1.0, 0.0));
    let at = Point::new(bar.x, bar.bottom() + 10.0);
    try_fit(scene, room, at, &[&tr!("Round trip: {time}"), &time], TEXT.muted());
}
