//! Draws the replicas' actual connectivity above their modes, which shows how late a mode follows.
//!
//! The main picture has the rows of one *followed* replica, and the view "Timeline" has those of
//! all replicas. The connectivity is the run's schedule, so its future faults are shown too, dashed.

mod delay;

use super::{COLOURS, Picture, draw_mode_bar};
use crate::diagram::{duration_text, promise};
use crate::fault::Fault;
use crate::finding::Finding;
use crate::leaders;
use crate::periods::{self, BreakerPeriod, MODE_IDS, ModePeriod};
use crate::target::ModesTarget;
use diagram_kit::bars::{self, AXIS_HEIGHT};
use diagram_kit::parts::label::{is_free, try_fit};
use diagram_kit::parts::text::{list, replica};
use figure::Server;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, PlacedPane, Point, Rect, Scene, Style, TextStyle};

/// The largest height of a row, and the gap between two rows.
const ROW_HEIGHT_MAX: f32 = 41.0;
const ROW_GAP: f32 = 3.0;
/// The smallest width of the future part of an ongoing fault that is drawn.
const FUTURE_WIDTH_MIN: f32 = 24.0;
/// The width of the rows' names, in font sizes.
const NAME_WIDTH: f32 = 5.2;
/// The space that the labels of the time axis leave beside that of the playhead.
const NOW_MARGIN: f32 = 8.0;
/// The smallest width of a band that has room for large text.
const WIDE_BAND_MIN: f32 = 560.0;
/// The share of a band's height that belongs to the label of the delay.
const DELAY_SHARE: f32 = 0.38;

/// The contents of a row.
#[derive(Clone, Copy)]
enum Row {
    /// The space between two groups of replicas.
    Gap,
    /// The leaders and their terms, in a run with a forced change of leader.
    Leaders,
    /// The connectivity that these replicas share, as the only row of its kind.
    Network(NodeSet),
    /// The connectivity of one of several groups of replicas.
    Group(NodeSet),
    /// The note on a replica's late or mistaken change of mode.
    Delay(NodeId),
    /// The modes of a replica.
    Modes(NodeId),
    /// The circuit breaker with this index in front of a replica.
    Breaker(NodeId, u8),
}

struct Timeline<'a> {
    picture: &'a Picture<'a>,
    lanes: Lanes,
    /// The connectivity of each replica.
    connectivity: Vec<ModePeriod>,
    breakers: Vec<BreakerPeriod>,
    text: TextStyle,
    name_width: f32,
    /// True if the timeline shares the picture, and so has short labels.
    is_brief: bool,
}

/// Draws the rows of the followed replica between two times. A band has no time axis, and
/// measures the delay in its place.
pub fn draw_followed(
    picture: &Picture<'_>,
    pane: PlacedPane,
    server: NodeId,
    window: (Time, Time),
    scene: &mut Scene,
) {
    let all = NodeSet::first(picture.report.servers());
    let shows_leaders = !leaders::transfers(&picture.whole_run).is_empty()
        && Finding::of(picture.params, &picture.report).period().is_none();
    let timeline = Timeline::new(picture, (pane.area, pane.is_band), window, scene);
    let peers = all.iter().filter(|it| timeline.shares_connectivity(*it, server)).collect();
    let (network, modes) = (Row::Network(peers), Row::Modes(server));
    match (shows_leaders, pane.is_band) {
        (true, true) => timeline.draw(&[Row::Leaders, modes], scene),
        (true, false) => timeline.draw(&[network, Row::Leaders, modes], scene),
        (false, true) => timeline.draw(&[network, modes], scene),
        (false, false) => timeline.draw(&[network, Row::Delay(server), modes], scene),
    }
}

/// Draws the rows of all replicas between two times. Neighbours with the same connectivity share
/// its row. Circuit breakers have rows only if one of them opens, or if their replica is followed.
pub fn draw_all(picture: &Picture<'_>, area: Rect, window: (Time, Time), scene: &mut Scene) {
    let (all, followed) = (NodeSet::first(picture.report.servers()), followed(picture, window.0));
    let mut timeline = Timeline::new(picture, (area, false), window, scene);
    let services = picture.params.callers as u8;
    timeline.breakers = periods::of_breakers(&picture.report, services);
    let mut rows = Vec::new();
    rows.extend(leaders::transfers(&picture.whole_run).first().map(|_| Row::Leaders));
    for group in
        all.iter().collect::<Vec<_>>().chunk_by(|a, b| timeline.shares_connectivity(*a, *b))
    {
        rows.extend((!rows.is_empty()).then_some(Row::Gap));
        let members = group.iter().copied().collect();
        rows.push(if members == all { Row::Network(all) } else { Row::Group(members) });
        for &server in group {
            rows.extend((server == followed).then_some(Row::Delay(server)));
            rows.push(Row::Modes(server));
            let mut changes = picture.whole_run.service_mode_changes();
            if services > 0 && (server == followed || changes.any(|(_, it, ..)| it == server)) {
                rows.extend((0..services).map(|service| Row::Breaker(server, service)));
            }
        }
    }
    timeline.draw(&rows, scene);
}

/// Returns the replica of the finding, or else the first that has been cut off or degraded since
/// `from`. Without any, it is the first that degrades in the whole run, or A.
pub fn followed(picture: &Picture<'_>, from: Time) -> NodeId {
    let visible = || picture.periods.iter().copied().filter(|period| period.end > from);
    let chosen = Finding::of(picture.params, &picture.report)
        .period()
        .filter(|period| period.end > from)
        .or_else(|| visible().find(|period| periods::is_in_minority(&picture.report, period)))
        .or_else(|| visible().find(ModePeriod::is_cut_off))
        .or_else(|| visible().find(|period| period.mode != Mode::Target));
    let degraded = || {
        let until = picture.changes.first()?.0 + picture.params.detection / 2;
        picture.changes.iter().take_while(|it| it.0 <= until).map(|it| it.1).min()
    };
    chosen.map(|period| period.server).or_else(degraded).unwrap_or(NodeId(0))
}

/// Draws a fault of the network. It has no outline, which sets it apart from the modes, except in
/// the future beyond `now_x`.
pub fn draw_fault_bar(scene: &mut Scene, bar: Rect, color: Color, now_x: f32) {
    let (past, future) = bar.split_left((now_x - bar.x).max(0.0).min(bar.w));
    if past.w > 0.0 {
        scene.rect(past, 0.0, Style::fill(color).alpha(40));
    }
    if future.w > 0.0 {
        scene.rect(future.inset(0.0, 0.5), 0.0, Style::stroke(color, 1.0).dashed());
    }
}

impl<'a> Timeline<'a> {
    fn new(
        picture: &'a Picture<'a>,
        (area, is_brief): (Rect, bool),
        (from, to): (Time, Time),
        scene: &Scene,
    ) -> Self {
        let mut text = scene.typography().label.anchor(scene::Anchor::Start);
        if is_brief && area.w >= WIDE_BAND_MIN {
            text.font.size = 15.0;
        }
        let name_width = NAME_WIDTH * text.font.size;
        let [_, plot, _] = area.columns([Fixed(name_width), Share(1.0), Fixed(2.0)], 0.0);
        let footer = if is_brief { DELAY_SHARE * area.h } else { AXIS_HEIGHT };
        let [rect, _] = plot.rows([Share(1.0), Fixed(footer)], 0.0);
        let lanes = Lanes { rect, count: 1, from_us: from.as_us(), to_us: to.as_us() };
        let of_server = |server| periods::connectivity(&picture.whole_run, server, to);
        let connectivity =
            NodeSet::first(picture.report.servers()).iter().flat_map(of_server).collect();
        Self { picture, lanes, connectivity, breakers: Vec::new(), text, name_width, is_brief }
    }

    fn now_x(&self) -> f32 {
        self.lanes.x(self.picture.report.now.as_us())
    }

    fn shares_connectivity(&self, a: NodeId, b: NodeId) -> bool {
        let history = |server: NodeId| {
            let own = self.connectivity.iter().filter(move |period| period.server == server);
            own.map(|period| (period.start, period.majority))
        };
        history(a).eq(history(b))
    }

    fn draw(&self, rows: &[Row], scene: &mut Scene) {
        let rect = self.lanes.rect;
        let area = rect.centered(rect.w, rows.len() as f32 * ROW_HEIGHT_MAX).inset(0.0, 3.0);
        let now = Point::new(self.now_x(), rect.bottom());
        if let [.., Row::Modes(server)] = *rows
            && self.is_brief
        {
            self.measure_wrong_modes(scene, area.row(rows.len() - 1, rows.len(), ROW_GAP), server);
        }
        // This label takes the place of a tick's.
        let style = TextStyle::new(13.0).bold().middle();
        let x_max = scene.bounds().right() - text_width(tr!("now"), style.font) / 2.0 - 1.0;
        let at = Point::new(now.x.min(x_max), now.y + 14.0);
        let label = try_fit(scene, scene.bounds(), at, &[tr!("now")], style);
        scene.reserved.extend(label.map(|it| it.inset(-NOW_MARGIN, 0.0)));
        if !self.is_brief {
            bars::draw_axis(scene, &self.lanes);
        }
        for (index, row) in rows.iter().enumerate() {
            let rect = area.row(index, rows.len(), ROW_GAP);
            match *row {
                Row::Gap => {}
                Row::Leaders => self.draw_leaders(scene, rect),
                Row::Network(servers) => {
                    let names = [tr!("Network"), tr!("short for network" => "Net")];
                    self.draw_name(scene, rect, &names, self.text.muted());
                    self.draw_network(scene, rect, servers);
                }
                Row::Group(servers) => {
                    self.draw_group_name(scene, rect, servers);
                    self.draw_network(scene, rect, servers);
                }
                Row::Delay(server) => _ = self.draw_delay(scene, rect, server),
                Row::Modes(server) => self.draw_modes(scene, rect, server),
                Row::Breaker(server, service) => self.draw_breaker(scene, rect, server, service),
            }
        }
        // The line of the playhead has a gap in each row in which it would cross a text.
        for index in 0..rows.len() {
            let row = area.row(index, rows.len(), 0.0);
            let end = if index + 1 == rows.len() { now.y + 4.0 } else { row.bottom() };
            if is_free(scene, Rect::new(now.x - 1.0, row.y + 3.0, 2.0, row.h - 6.0)) {
                scene.line(
                    Point::new(now.x, row.y),
                    Point::new(now.x, end),
                    Style::stroke(Color::Ink, 1.5),
                );
            }
        }
    }

    fn name_area(&self, row: Rect) -> Rect {
        let w = self.name_width;
        Rect { x: row.x - w, w: w - 6.0, ..row }.centered(w, self.text.font.line_height())
    }

    /// Writes the name of a row to its left, unless the rows are too crowded.
    fn draw_name(&self, scene: &mut Scene, row: Rect, wordings: &[&str], style: TextStyle) {
        if row.h >= style.font.size {
            scene.fit_text(self.name_area(row), wordings, style.end());
        }
    }

    /// Names the row of a group of neighbours by its members, or else by their range.
    fn draw_group_name(&self, scene: &mut Scene, row: Rect, servers: NodeSet) {
        let report = &self.picture.report;
        let [first, last] = [servers.iter().next(), servers.iter().last()]
            .map(|server| server.map_or_default(|it| report.name(it)));
        let names = [&*list(report.names, servers), &*format!("{first}–{last}")];
        self.draw_name(scene, row, &names, self.text.muted());
    }

    /// Returns true if a partition has split the network at any time in a period, up to now.
    fn is_split(&self, period: &ModePeriod) -> bool {
        let report = &self.picture.report;
        let mut changes = report.reachability_changes().chain([period.start]);
        changes.any(|at| {
            (period.start..period.end).contains(&at)
                && at <= report.now
                && report.side_of(period.server, at).len() < report.servers()
        })
    }

    /// Returns the colour and three wordings of a period of the connectivity that `servers` share.
    fn describe_network(&self, period: &ModePeriod, servers: NodeSet) -> (Color, [String; 3]) {
        let report = &self.picture.whole_run;
        let (names, count) = (list(report.names, servers), servers.len());
        let all_have = |fault| {
            servers
                .iter()
                .all(|server| Fault::of(report, &ModePeriod { server, ..*period }) == fault)
        };
        let (color, long, medium, short) = match period.majority {
            Some(true) => (
                Color::Muted,
                tr!("{names} can reach a majority" | "{names} can reach a majority" % count),
                String::new(),
                if self.is_split(period) { tr!("majority") } else { tr!("connected") },
            ),
            None => (
                Color::Gray,
                tr!("{names} crashed" | "{names} crashed" % count),
                String::new(),
                tr!("down"),
            ),
            Some(false) if all_have(Fault::Partition) => (
                Color::Red,
                tr!("a partition cuts off {names}"),
                tr!("{names} cut off"),
                tr!("partition"),
            ),
            Some(false) if all_have(Fault::OneWay) => (
                Color::Red,
                tr!("a one-way partition blocks messages from {names}"),
                tr!("one-way partition").to_owned(),
                tr!("one-way"),
            ),
            Some(false) => (
                Color::Red,
                tr!("{names} cannot reach a majority" | "{names} cannot reach a majority" % count),
                String::new(),
                tr!("no majority"),
            ),
        };
        (color, [long, medium, short.to_owned()])
    }

    fn draw_network(&self, scene: &mut Scene, row: Rect, servers: NodeSet) {
        let first = servers.iter().next();
        let now_x = self.now_x();
        for period in self.connectivity.iter().filter(|period| Some(period.server) == first) {
            let Some(bar) = bars::span(&self.lanes, row, period.start, period.end) else {
                continue;
            };
            let (color, wordings) = self.describe_network(period, servers);
            let (past, future) = bar.split_left((now_x - bar.x).max(0.0).min(bar.w));
            let style = if color == Color::Red { self.text.bold() } else { self.text };
            let bar = if period.majority == Some(true) {
                // A working network is only a line, which sets it apart from the modes.
                let y = past.bottom() - 1.0;
                scene.line(
                    Point::new(past.x, y),
                    Point::new(past.right(), y),
                    Style::stroke(Color::Line, 2.0),
                );
                past
            } else {
                let bar = if past.w > 0.0 && future.w < FUTURE_WIDTH_MIN { past } else { bar };
                draw_fault_bar(scene, bar, color, if bar == past { f32::MAX } else { now_x });
                bar
            };
            if bar.w <= 0.0 {
                continue;
            }
            let [sentence, medium, short] = &wordings;
            let is_whole = period.majority == Some(true) && !self.is_split(period);
            let skipped = if self.is_brief { 2 + usize::from(is_whole) } else { is_whole.into() };
            let labels = &[&**sentence, medium, short][skipped..];
            bars::label(scene, bar.inset(3.0, 0.0), labels, style.color(color));
            for server in servers.iter() {
                let target = ModesTarget::Connectivity(Server(server), period.start.as_us());
                scene.add_hit(Hit::pointer_only(target, &**sentence, bar).symbol("truth"));
            }
        }
    }

    fn draw_leaders(&self, scene: &mut Scene, row: Rect) {
        let report = &self.picture.report;
        self.draw_name(scene, row, &[tr!("Leader")], self.text.bold());
        for tenure in leaders::tenures(report) {
            let end = tenure.end.unwrap_or(report.now);
            let Some(bar) = bars::span(&self.lanes, row, tenure.start, end) else { continue };
            let (name, term) = (report.name(tenure.leader), tenure.term);
            let wordings =
                [&*tr!("{name} leads term {term}"), &*tr!("{name}, term {term}"), &*name];
            bars::draw_box(scene, bar, Color::Blue);
            bars::label(scene, bar.inset(3.0, 0.0), &wordings, self.text);
        }
    }

    fn draw_modes(&self, scene: &mut Scene, row: Rect, server: NodeId) {
        let name = self.picture.report.name(server);
        self.draw_name(scene, row, &[&tr!("{name}'s mode"), &name], self.text.bold());
        let name_area = self.name_area(row);
        let target = self.picture.report.actor(server);
        // The main picture has drawn the replica itself.
        if scene.hits.iter().all(|hit| hit.target != target) {
            scene.add_hit(Hit::pointer_only(target, replica(server), name_area));
        }
        let own = self.picture.periods.iter().filter(|it| it.server == server && it.is_up());
        let spans: Vec<_> = own
            .filter_map(|it| Some((it, bars::span(&self.lanes, row, it.start, it.end)?)))
            .collect();
        // A band has no room to explain why degraded mode outlasts its fault, so it draws one bar.
        for bars in spans.chunk_by(|(a, _), (b, _)| self.is_brief && b.outlasts(a)) {
            let ((period, first), (_, last)) = (bars[0], bars[bars.len() - 1]);
            draw_mode_bar(scene, first.union(last), period.displayed_mode(), period.is_wrong());
        }
        for (period, bar) in spans {
            let mode = period.displayed_mode();
            let (title, policy) =
                (periods::title(period.mode as usize), self.picture.params.policy);
            if period.is_wrong() {
                let still = if period.mode == Mode::Target { tr!("still Normal") } else { "" };
                let style = self.text.bold().color(scene::tokens::text_on(Color::Red));
                bars::label(scene, bar, &[still, title], style);
            } else {
                bars::label(scene, bar, &[title], self.text);
                let label = tr!(
                    "{mode}: {promise}",
                    mode = periods::title(mode),
                    promise = promise(policy, mode)
                );
                scene.add_hit(Hit::pointer_only(ModesTarget::Promise(MODE_IDS[mode]), label, bar));
            }
            let (mode_name, time) = (periods::mode_name(mode), duration_text(period.length()));
            let label = if period.is_cut_off() {
                tr!("{name} was in {mode_name} for {time}, and could not reach a majority")
            } else {
                tr!("{name} was in {mode_name} for {time}, and could reach a majority")
            };
            let target = ModesTarget::Period(Server(server), period.start.as_us());
            let symbol = if period.is_wrong() { "wrong" } else { MODE_IDS[mode] };
            scene.add_hit(Hit::pointer_only(target, label, bar).symbol(symbol));
        }
    }

    fn draw_breaker(&self, scene: &mut Scene, row: Rect, server: NodeId, service: u8) {
        let name = tr!("Breaker {number}", number = service + 1);
        self.draw_name(scene, row, &[&name, &(service + 1).to_string()], self.text);
        for period in self.breakers.iter().filter(|it| (it.server, it.service) == (server, service))
        {
            let Some(bar) = bars::span(&self.lanes, row, period.start, period.end) else {
                continue;
            };
            let wordings: &[&str] = match period.mode {
                Mode::Target => &[tr!("closed: passes calls"), tr!("breaker" => "closed")],
                Mode::Minority => &[tr!("open: refuses calls"), tr!("breaker" => "open")],
                Mode::Recovery => &[tr!("trial call"), tr!("breaker" => "trial")],
            };
            bars::draw_box(scene, bar, COLOURS[period.mode as usize]);
            bars::label(scene, bar, wordings, self.text);
            let target = ModesTarget::Call(Server(server), service, period.start.as_us());
            let capsule = self.picture.capsule(&self.breakers, server, service + 1, period.start);
            let label = tr!("verbatim data" => "{capsule}");
            scene.add_hit(Hit::pointer_only(target, label, bar).symbol("call"));
        }
    }
}
