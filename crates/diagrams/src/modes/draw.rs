//! Lays out the views, and draws the lanes and the table of modes.
//!
//! Each replica's lane shows its mode as a bar, with a line underneath while it can actually reach
//! a majority. The bar is hatched while the mode is *wrong*, which means that the two disagree. The
//! table shows each mode's *promise* (its guarantee) and the responses that clients got.
//!
//! A `mode: usize` is an index into [`MODE_IDS`]. Besides the three modes of a replica, that list
//! has the *floor*: degraded mode while no side of the partition has a majority.

mod board;
mod floor;
mod network;
mod state_machine;
mod strip;

use super::diagram::{OperatingModes, duration_text, is_tested, keeps_promise, promise};
use super::periods::{self, BreakerPeriod, FLOOR, MODE_IDS, ModePeriod, ResponseCounts, TITLES};
use super::target::ModesTarget;
use crate::kit::cluster::shared_view;
use crate::kit::cluster::{DrawContext, zoom_for_window};
use crate::kit::lanes::{self, SpaceTime};
use crate::kit::parts::label::first_fit;
use crate::kit::parts::symbols::{MIDDLE, check_or_cross, symbol};
use figure::{Frame, LEGEND_SAMPLE_SIZE, LegendSymbol, Server};
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// The legend symbols that this diagram adds to those of a cluster.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("target", "normal (target) mode: hears from a majority", |scene| {
        draw_mode_bar(scene, LEGEND_BAR, Mode::Target as usize, false);
    }),
    symbol("minority", "degraded mode: assumes that it is in a minority", |scene| {
        draw_mode_bar(scene, LEGEND_BAR, Mode::Minority as usize, false);
    }),
    symbol("recovery", "recovery mode: waits to see whether the majority is stable", |scene| {
        draw_mode_bar(scene, LEGEND_BAR, Mode::Recovery as usize, false);
    }),
    symbol("floor", "floor: degraded on all sides, because none has a majority", |scene| {
        draw_mode_bar(scene, LEGEND_BAR, FLOOR, false);
    }),
    symbol("wrong", "hatched bar or dashed circle: in the wrong mode", |scene| {
        draw_mode_bar(scene, LEGEND_BAR, Mode::Target as usize, true);
    }),
    symbol("truth", "could in fact reach a majority", |scene| {
        scene.line(
            Point::new(2.0, MIDDLE.y),
            Point::new(LEGEND_SAMPLE_SIZE.0 - 2.0, MIDDLE.y),
            MAJORITY_LINE,
        );
    }),
    symbol("call", "circuit breaker of a calling service: closed, open or half-open", |scene| {
        draw_mode_bar(scene, Rect { y: 7.0, h: 5.0, ..LEGEND_BAR }, Mode::Target as usize, false);
    }),
    symbol("news", "time left until a peer's last heartbeat times out", |scene| {
        board::draw_gauge(scene, LEGEND_BAR, 0.6);
    }),
    symbol("changed", "change of mode", |scene| draw_change_mark(scene, MIDDLE)),
    symbol("promise", "a mode's promise was kept", |scene| check_or_cross(scene, MIDDLE, true)),
];

const LEGEND_BAR: Rect =
    Rect { x: 2.0, y: 3.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 6.0 };
/// The width from which the table has room for the responses next to each promise.
const WIDE_TABLE_WIDTH: f32 = 640.0;
const MAJORITY_LINE: Style = Style::stroke(Token::Ink, 2.5);
const HATCH_SPACING: f32 = 6.0;

// The indices of this diagram's views. The shared cluster views start at `CLUSTER_VIEW`.
const MAIN_VIEW: usize = 0;
const TIMELINE_VIEW: usize = 1;
const CLUSTER_VIEW: usize = 2;
const HEARTBEATS_VIEW: usize = 4;

/// The width below which the main picture uses its layout for phones.
const NARROW_WIDTH: f32 = 560.0;
/// The width from which the main picture has room for large text.
const ROOMY_WIDTH: f32 = 760.0;

/// A change of mode: the time, the replica, its new mode, and the replicas that it hears from.
type ModeChange = (Time, NodeId, Mode, NodeSet);

/// The colours of the modes, in the order of [`MODE_IDS`].
const COLOURS: [Token; 4] = [Token::Blue, Token::Red, Token::Green, Token::Yellow];

fn corner_radius(rect: Rect) -> f32 {
    (rect.h / 6.0).min(rect.w / 2.0).min(10.0)
}

/// Draws a lightly tinted box with a solid outline, on which ink text is legible in both themes.
fn draw_tinted_box(scene: &mut Scene, rect: Rect, token: Token, outline_width: f32) {
    let radius = corner_radius(rect);
    scene.rect(
        rect,
        radius,
        Style::fill(token).alpha(if token == Token::Yellow { 45 } else { 28 }),
    );
    let outline = if token == Token::Yellow { Token::Muted } else { token };
    scene.rect(rect, radius, Style::stroke(outline, outline_width));
}

/// Draws the dashed outline of a mode that does not apply.
fn draw_inactive_box(scene: &mut Scene, rect: Rect) {
    scene.rect(rect, corner_radius(rect), Style::stroke(Token::Gray, 1.25).dashed());
}

/// Draws the bar of a mode, hatched if the mode is wrong.
fn draw_mode_bar(scene: &mut Scene, rect: Rect, mode: usize, wrong: bool) {
    scene.rect(rect, 2.0, Style::fill(COLOURS[mode]).alpha(if wrong { 90 } else { 255 }));
    if mode == FLOOR {
        scene.rect(rect, 2.0, Style::stroke(Token::Ink, 1.25));
    }
    if !wrong {
        return;
    }
    // The hatching consists of diagonal lines, clipped to the bar.
    scene.clip(rect, |scene| {
        let count = ((rect.w + rect.h) / HATCH_SPACING) as u32;
        let path = (0..=count).fold(scene.path(), |path, line| {
            let x = rect.x + line as f32 * HATCH_SPACING;
            path.move_to(Point::new(x, rect.y)).line_to(Point::new(x - rect.h, rect.bottom()))
        });
        path.draw(Style::stroke(Token::Ink, 1.25));
    });
    scene.rect(rect, 2.0, Style::stroke(Token::Ink, 1.25));
}

fn draw_change_mark(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Circle, 3.0, Style::fill(Token::Surface).outlined(Token::Ink, 1.25));
}

/// The data that the views draw.
pub struct Picture<'a> {
    context: DrawContext<'a, OperatingModes>,
    periods: Vec<ModePeriod>,
    /// The state of each replica at the playhead.
    current: Vec<ModePeriod>,
    changes: Vec<ModeChange>,
    /// The responses in each mode, in the order of [`MODE_IDS`].
    counts: [ResponseCounts; 4],
    breakers: Vec<BreakerPeriod>,
    now: Time,
}

impl<'a> Picture<'a> {
    /// Collects the data at the playhead.
    pub fn of(context: DrawContext<'a, OperatingModes>) -> Self {
        let now = context.run.playhead().now();
        let report = context.monitor.report(context.run, now);
        let periods = periods::of_replicas(&report);
        let counts = periods::count_responses(&report, &periods, context.params.client_delay());
        let changes = report.mode_changes().collect();
        let breakers = periods::of_breakers(&report, context.params.callers as u8);
        let current = periods::current(&report);
        Self { periods, current, changes, counts, breakers, now, context }
    }

    /// Draws the view that `frame` selects. Without a selection, it draws the cluster on the left,
    /// and the timeline above the history on the right.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) {
        let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(bounds, 0.0, Style::fill(Token::Surface));
        let Some(view) = frame.view else {
            let (cluster_width, timeline_height) = (bounds.w * 0.4, bounds.h * 0.7);
            let (left, right) = bounds.split_left(cluster_width.round());
            let (top, bottom) = right.split_top(timeline_height.round());
            self.draw_view(TIMELINE_VIEW, top, frame.zoom, scene);
            self.draw_view(CLUSTER_VIEW, left, frame.zoom, scene);
            // The history shares the time axis of the modes.
            let zoom = zoom_for_window(self.context.run, self.window(frame.zoom));
            self.context.monitor.draw_view(
                self.context.run,
                (shared_view::HISTORY, bottom, zoom),
                scene,
            );
            let hairline = Style::stroke(Token::Line, 1.25);
            scene.line(Point::new(right.x, 0.0), Point::new(right.x, bounds.h), hairline);
            scene.line(Point::new(right.x, bottom.y), Point::new(bounds.w, bottom.y), hairline);
            return;
        };
        self.draw_view(view, bounds, frame.zoom, scene);
    }

    /// Returns the length of time that the timeline shows.
    fn window(&self, zoom: f32) -> Time {
        let length = self.context.params.length;
        let window = Time::us((length.as_us() as f32 * zoom) as u64);
        window.min(lanes::longest_span(length, self.now)).max(Time::ms(1))
    }

    fn draw_view(&mut self, view: usize, area: Rect, zoom: f32, scene: &mut Scene) {
        match view {
            MAIN_VIEW => state_machine::draw(self, area, zoom, scene),
            TIMELINE_VIEW => {
                let table_height = if area.w < WIDE_TABLE_WIDTH { 88.0 } else { 104.0 };
                let (top, bottom) = area.split_top((area.h - table_height).max(0.0));
                self.draw_lanes(top, self.window(zoom), scene);
                self.draw_promises(bottom, scene);
            }
            HEARTBEATS_VIEW => board::draw(&self.context, area, scene),
            view => self.context.monitor.draw_view(
                self.context.run,
                (view - CLUSTER_VIEW, area, zoom),
                scene,
            ),
        }
    }

    /// Draws a lane for each replica, with its modes, its breakers and its changes of mode.
    fn draw_lanes(&self, area: Rect, window: Time, scene: &mut Scene) {
        let titles = [
            "Mode of each replica, underlined while it can reach a majority",
            "Mode, underlined while a majority is reachable",
        ];
        first_fit(
            scene,
            area,
            Point::new(area.x + 16.0, area.y + 16.0),
            &titles,
            TextStyle::new(13.0).muted(),
        );
        let (names_width, title_height, margin) = (44.0, 32.0, 24.0);
        let (w, h) = (area.w - (names_width + margin), area.h - (title_height + margin));
        let rect = Rect::new(area.x + names_width, area.y + title_height, w, h.max(1.0));
        let (from, to) = lanes::span(self.now, window);
        let count = self.context.params.replicas as usize;
        let lanes = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
        SpaceTime::new(lanes, Vec::new(), self.now, 0).draw_axis(scene, area);
        // The bars of the calling services' circuit breakers share their replica's lane.
        let has_breakers = !self.breakers.is_empty();
        let bar_share = if has_breakers { 0.34 } else { 0.56 };
        let bar_height = (lanes.height() * bar_share).min(32.0);
        // The top of a mode's bar is this far above the middle of its lane.
        let rise = if has_breakers { lanes.height() * 0.46 } else { bar_height * 0.7 };
        // Three breakers fit into the rest of the lane.
        let breaker_height = ((lanes.height() - bar_height - 8.0) / 3.0).min(6.0);
        for lane in 0..count {
            let at = Point::new(rect.x - 12.0, lanes.y(lane));
            let name = NodeId(lane as u8).to_string();
            scene.text_middle(at, name, TextStyle::new(13.0).bold().end());
        }
        let x = |at: Time| lanes.x(at.as_us()).max(rect.x);
        scene.clip(Rect { x: rect.x - 4.0, w: rect.w + 8.0, ..rect }, |scene| {
            for period in self.periods.iter().filter(|period| period.end > from) {
                let y = lanes.y(period.server.index());
                let (left, right) = (x(period.start), x(period.end));
                let bar = Rect::new(left, y - rise, (right - left).max(1.0), bar_height);
                self.draw_period(scene, period, bar);
            }
            for breaker in self.breakers.iter().filter(|breaker| breaker.end > from) {
                let BreakerPeriod { server, service, start, end, mode } = *breaker;
                let breakers_top = lanes.y(server.index()) - rise + bar_height + 6.0;
                let y = breakers_top + (breaker_height + 1.0) * f32::from(service);
                let rect = Rect::new(x(start), y, (x(end) - x(start)).max(1.0), breaker_height);
                draw_mode_bar(scene, rect, mode as usize, false);
                let target = ModesTarget::Call(Server(server), service, start.as_us());
                let label = self.capsule(server, service + 1, start);
                scene.add_hit(Hit::pointer_only(target, label, rect).symbol("call"));
            }
            for (time, server, mode, heard) in
                self.changes.iter().filter(|(time, ..)| *time >= from)
            {
                let at = Point::new(x(*time), lanes.y(server.index()) - rise + bar_height / 2.0);
                draw_change_mark(scene, at);
                let label = format!(
                    "{server} enters {} mode: it hears from {heard}",
                    TITLES[*mode as usize].to_lowercase()
                );
                let target = ModesTarget::Change(Server(*server), at.x as u32);
                scene.add_hit(
                    Hit::pointer_only(target, label, Rect::around(at, 5.0, 5.0)).symbol("changed"),
                );
            }
        });
        lanes::playhead(scene, &lanes, self.now);
    }

    fn draw_period(&self, scene: &mut Scene, period: &ModePeriod, rect: Rect) {
        let Some(majority) = period.majority else {
            // The replica was down.
            let y = rect.center().y;
            return scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), lanes::ABSENCE);
        };
        let wrong = period.is_wrong();
        if wrong {
            draw_mode_bar(scene, rect, period.displayed_mode(), true);
        } else {
            draw_tinted_box(scene, rect, COLOURS[period.displayed_mode()], 1.25);
            let titles = [TITLES[period.displayed_mode()], TITLES[period.mode as usize]];
            first_fit(
                scene,
                rect.inset(6.0, 0.0),
                rect.center(),
                &titles,
                TextStyle::new(13.0).middle(),
            );
        }
        let symbol = if wrong { "wrong" } else { MODE_IDS[period.displayed_mode()] };
        let verb = if majority { "could" } else { "could not" };
        let label = format!(
            "{} was in {} mode for {}, and {verb} reach a majority",
            period.server,
            TITLES[period.displayed_mode()].to_lowercase(),
            duration_text(period.length()),
        );
        let target = ModesTarget::Period(Server(period.server), period.start.as_us());
        scene.add_hit(Hit::pointer_only(target, label, rect).symbol(symbol));
        if majority {
            let y = rect.bottom() + 4.0;
            scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), MAJORITY_LINE);
            let line = Rect::new(rect.x, y - 2.0, rect.w, 4.0);
            let target = ModesTarget::Connectivity(Server(period.server), period.start.as_us());
            let label = format!("{} could reach a majority", period.server);
            scene.add_hit(Hit::pointer_only(target, label, line).symbol("truth"));
        }
    }

    /// Returns the context capsule that a service reports to its caller: its state as JSON, with
    /// the capsule of its callee nested inside (see static/context-capsule.schema.json). The
    /// service is `hops` calls away from the server, and 0 means the server itself.
    fn capsule(&self, server: NodeId, hops: u8, now: Time) -> String {
        let seconds = |at: Time| number::seconds(at.as_us(), 3);
        if hops > 0 {
            let latest = self.breakers.iter().rfind(|period| {
                (period.server, period.service + 1) == (server, hops) && period.start <= now
            });
            let (since, mode) =
                latest.map_or((Time::ZERO, Mode::Target), |period| (period.start, period.mode));
            let mode = match mode {
                Mode::Target => "closed",
                Mode::Minority => "open",
                Mode::Recovery => "half-open",
            };
            let callee = self.capsule(server, hops - 1, now);
            return format!(
                r#"{{"service":"{server}.{hops}","mode":"{mode}","since":{},"calls":{callee}}}"#,
                seconds(since)
            );
        }
        let members = self.context.params.replicas;
        let initial = (Time::ZERO, server, Mode::Target, NodeSet::first(members as usize));
        let latest = self.changes.iter().rfind(|&&(at, node, ..)| node == server && at <= now);
        let (since, _, mode, heard) = latest.copied().unwrap_or(initial);
        let heard: Vec<String> = heard.iter().map(|peer| format!("\"{peer}\"")).collect();
        format!(
            r#"{{"replica":"{server}","mode":"{}","since":{},"heard":[{}],"members":{members}}}"#,
            mode.name(),
            seconds(since),
            heard.join(",")
        )
    }

    /// Draws a row for each mode, with its promise, its responses and whether they agree. The
    /// floor, which comes last, has a row only if it has occurred.
    fn draw_promises(&self, area: Rect, scene: &mut Scene) {
        /// The space for the colour swatch or the check mark before a text.
        const INDENT: f32 = 22.0;

        let policy = self.context.params.policy;
        let text = TextStyle::new(13.0);
        let is_wide = area.w >= WIDE_TABLE_WIDTH;
        let row_height = (area.h - 12.0) / MODE_IDS.len() as f32;
        let has_floor = self.periods.iter().any(|period| period.floor);
        let rows = if has_floor { MODE_IDS.len() } else { MODE_IDS.len() - 1 };
        for (mode, counts) in self.counts.iter().enumerate().take(rows) {
            let row = Rect::new(
                area.x + 16.0,
                area.y + 8.0 + mode as f32 * row_height,
                area.w - 32.0,
                row_height,
            );
            let at = |x: f32| Point::new(row.x + x, row.center().y);
            draw_tinted_box(scene, Rect::around(at(7.0), 7.0, 6.0), COLOURS[mode], 1.25);
            let title = format!("{}: {}", TITLES[mode], promise(policy, mode));
            let title_share = if is_wide { 0.48 } else { 0.9 };
            let (left, right) = row.split_left(row.w * title_share);
            first_fit(scene, left, at(INDENT), &[&title, TITLES[mode]], text.bold());
            let ResponseCounts { answered, stale, refused, unanswered } = *counts;
            let summary = if *counts == ResponseCounts::default() {
                "no requests yet".to_owned()
            } else {
                format!(
                    "{answered} answered ({stale} stale), {refused} refused, {unanswered} timed out"
                )
            };
            if is_tested(policy, mode, counts) {
                check_or_cross(scene, at(left.w + 8.0), keeps_promise(policy, mode, counts));
            }
            first_fit(scene, right, at(left.w + INDENT), &[&summary], text);
            let target = ModesTarget::Promise(MODE_IDS[mode]);
            let label = format!("{title}: {summary}");
            scene.add_hit(Hit::pointer_only(target, label, row).symbol("promise"));
        }
    }
}
