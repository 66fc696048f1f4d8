//! Draws the strip under the state machine: one replica's actual connectivity above its mode, which
//! shows how late the mode follows. While the replica is *unaware* (cut off from a majority, but
//! still in normal mode), its bar is hatched, and a grey band joins the two rows.

use super::{
    COLOURS, MODE_IDS, ModePeriod, NARROW_WIDTH, Picture, ROOMY_WIDTH, TITLES, draw_tinted_box,
};
use crate::kit::parts::label::first_fit;
use crate::modes::diagram::duration_text;
use crate::modes::periods::{is_in_minority, last_detection_period};
use crate::modes::target::ModesTarget;
use figure::Server;
use machine::{NodeId, Time};
use protocols::store::modes::Mode;
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

const RIGHT_MARGIN: f32 = 22.0;
/// The height of the time axis and the top margin together.
const AXIS_SPACE: f32 = 28.0;
const TICK_SPACING: f32 = 64.0;

/// Returns the start and the length of the time that the strip shows.
fn window(picture: &Picture<'_>, zoom: f32) -> (Time, Time) {
    let params = picture.context.params;
    let unzoomed = (params.detection * 4).max(Time::s(4));
    let zoomed = Time::us((unzoomed.as_us() as f32 * zoom) as u64);
    let length = zoomed.min(params.length).max(Time::ms(1));
    (picture.now.saturating_sub(length), length)
}

/// Returns the replica that the main picture follows. That is the first one that has recently been
/// in a partition's minority, or else cut off by crashes, or else degraded. Without any, it is the
/// first one that degrades in the whole run, or else A.
pub fn followed(picture: &Picture<'_>, zoom: f32) -> NodeId {
    let (from, _) = window(picture, zoom);
    let visible = || picture.periods.iter().filter(|period| period.end > from);
    let whole_run = picture.context.monitor.report(picture.context.run, Time::MAX);
    let in_minority = visible().find(|period| is_in_minority(&whole_run, period));
    let cut_off = in_minority.or_else(|| visible().find(|period| period.is_cut_off()));
    let chosen = cut_off.or_else(|| visible().find(|period| period.mode != Mode::Target));
    let degraded = || whole_run.mode_changes().map(|(_, server, ..)| server).min();
    chosen.map(|period| period.server).or_else(degraded).unwrap_or(NodeId(0))
}

/// Draws the strip for the [followed] replica.
pub fn draw(picture: &Picture<'_>, area: Rect, zoom: f32, scene: &mut Scene) {
    let (from, window) = window(picture, zoom);
    let server = followed(picture, zoom);
    let visible = || picture.periods.iter().filter(|period| period.end > from);
    let periods: Vec<ModePeriod> =
        visible().filter(|period| period.server == server).copied().collect();

    let labels_width = if area.w < NARROW_WIDTH { 76.0 } else { 116.0 };
    let width = (area.w - labels_width - RIGHT_MARGIN).max(1.0);
    let rect = Rect::new(area.x + labels_width, area.y + 3.0, width, area.h - AXIS_SPACE);
    let lanes = Lanes { rect, count: 1, from_us: from.as_us(), to_us: (from + window).as_us() };
    let height = (area.h * 0.2).clamp(18.0, 56.0);
    let text = TextStyle::new(if area.w >= ROOMY_WIDTH { 15.0 } else { 13.0 });
    let (network_y, mode_y) = (rect.y + 2.0, rect.bottom() - height - 4.0);
    let x = |at: Time| lanes.x(at.as_us()).max(rect.x);
    for (y, name) in [(network_y, "Network".to_owned()), (mode_y, format!("{server}'s mode"))] {
        let at = Point::new(rect.x - 8.0, y + height / 2.0);
        first_fit(scene, scene.bounds(), at, &[&name], text.bold().end());
    }
    // Draws consecutive periods as one bar, and returns its rectangle.
    let draw_group =
        |scene: &mut Scene, group: &[ModePeriod], y: f32, token: Token, wordings: &[&str]| {
            let (start, end) = (x(group[0].start), x(group[group.len() - 1].end));
            let bar = Rect::new(start, y, (end - start).max(1.0), height);
            draw_tinted_box(scene, bar, token, 1.25);
            first_fit(scene, bar.inset(2.0, 0.0), bar.center(), wordings, text.middle());
            bar
        };
    let report = picture.context.monitor.report(picture.context.run, picture.now);
    for group in periods.chunk_by(|a, b| a.majority == b.majority) {
        let (token, sentence, short_label) = match group[0].majority {
            Some(true) => (Token::Gray, format!("{server} can reach a majority"), "connected"),
            Some(false) if !is_in_minority(&report, &group[0]) => {
                (Token::Red, format!("{server} cannot reach a majority"), "no majority")
            }
            Some(false) => {
                (Token::Red, format!("partition: {server} is cut off from a majority"), "partition")
            }
            None => (Token::Line, format!("{server} is down"), "down"),
        };
        let bar = draw_group(scene, group, network_y, token, &[&sentence, short_label]);
        let target = ModesTarget::Connectivity(Server(server), group[0].start.as_us());
        scene.add_hit(Hit::pointer_only(target, sentence, bar));
    }
    let is_unaware = ModePeriod::is_cut_off_in_normal_mode;
    let state =
        |period: &ModePeriod| period.is_up().then(|| (period.mode as usize, is_unaware(period)));
    for group in periods.chunk_by(|a, b| state(a) == state(b)) {
        let Some((mode, unaware)) = state(&group[0]) else { continue };
        let title = if unaware { "" } else { TITLES[mode] };
        let bar = draw_group(scene, group, mode_y, COLOURS[mode], &[title]);
        if unaware {
            let band =
                Rect { y: network_y + height, h: (mode_y - network_y - height).max(0.0), ..bar };
            scene.rect(band, 0.0, Style::fill(Token::Gray).alpha(70));
            super::draw_mode_bar(scene, bar, mode, true);
        }
        let target = ModesTarget::Period(Server(server), group[0].start.as_us());
        let label = format!("Mode of {server}: {}", TITLES[mode]);
        scene.add_hit(Hit::pointer_only(target, label, bar).symbol(MODE_IDS[mode]));
    }
    let ongoing = periods.last().copied().filter(is_unaware);
    let detected =
        || last_detection_period(picture.periods.iter().filter(|period| period.server == server));
    if let Some(late) = ongoing.or_else(detected).filter(|period| period.end > from) {
        let ends = (x(late.start), x(late.end));
        label_delay(scene, &late, ends, (network_y + height).midpoint(mode_y), text.bold());
    }
    draw_axis(scene, &lanes);
}

/// Labels the period between `start` and `end` in which a replica was cut off but in normal mode.
fn label_delay(
    scene: &mut Scene,
    late: &ModePeriod,
    (start, end): (f32, f32),
    y: f32,
    style: TextStyle,
) {
    let (server, delay) = (late.server, duration_text(late.length()));
    let sentence = format!("for {delay}, {server} wrongly believes that it has a majority");
    let wordings = [&*sentence, &format!("unaware for {delay}")];
    if first_fit(scene, scene.bounds(), Point::new(end + 8.0, y), &wordings, style).is_none() {
        first_fit(scene, scene.bounds(), Point::new(start - 8.0, y), &wordings, style.end());
    }
}

fn draw_axis(scene: &mut Scene, lanes: &Lanes) {
    let (rect, style) = (lanes.rect, Style::stroke(Token::Line, 1.25));
    let (y, text) = (rect.bottom() + 1.0, TextStyle::new(13.0).muted());
    scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), style);
    first_fit(scene, scene.bounds(), Point::new(rect.x - 28.0, y + 14.0), &["Time"], text.end());
    scene.time_axis = Some((lanes.from_us, lanes.to_us));
    for tick in lanes.ticks(TICK_SPACING) {
        let at = Point::new(tick.x, y);
        scene.line(at, at.offset(0.0, 4.0), style);
        first_fit(scene, scene.bounds(), at.offset(0.0, 14.0), &[&tick.label], text.middle());
    }
}
