//! Draws the upper part of the main picture: a read on the map, and the stopwatches of its race.
//!
//! In a *race*, a read at a weak consistency level and a read at a strong level start together.
//! Each *racer* has a stopwatch next to the map. Only the read at the selected level is on the map.
//! It leaves a trail along its *hops*, which are the messages that it waits for.

mod messages;

use super::curve::LEVELS;
use super::diagram::Store;
use super::params::{ConsistencyLevel, Params};
use super::race::{self, Race, RacingRead};
use super::target::LatencyTarget;
use diagram_kit::cast;
use diagram_kit::parts::label::try_fit;
use figure::run::Run as _;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::Value;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, Playback, Point, Rect, Scene, Style, TextStyle, number};
use sim::Intervention;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClusterMonitor, Run, SHOWN_KEY};
use store_kit::geography::{Map, Pins, Projection, ROUTE, UNSCALED};

/// Regions that are all within this distance of the first are too close together for a map.
const MAP_SPREAD_MIN: f32 = 50.0;
/// The largest number of regions for which the map keeps its sides free for the clients.
const SPACIOUS_REGIONS_MAX: usize = 3;

/// The look of the outcome below a stopwatch.
#[derive(Clone, Copy)]
enum Badge {
    Pending,
    Bad,
    Newest,
    Plain,
}

impl Badge {
    /// Returns the style of the badge, and the colour of its text.
    fn styles(self) -> (Style, Color) {
        let hollow = |color| Style::stroke(color, 1.5).filled(Color::Surface);
        match self {
            Self::Pending => (hollow(Color::Gray).dashed(), Color::Gray),
            Self::Bad => (hollow(Color::Red), Color::Red),
            Self::Newest => {
                (hollow(Color::Blue).filled(Color::Blue), scene::tokens::text_on(Color::Blue))
            }
            Self::Plain => (hollow(Color::Ink), Color::Ink),
        }
    }
}

/// The data for the map and the stopwatches.
pub struct Track<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run on screen.
    pub run: &'a Run<Store>,
    /// The monitor, which holds the state at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The coastlines.
    pub map: &'a Map,
    /// The latest race that has started.
    pub race: Option<&'a Race>,
    /// The newest value at the playhead.
    pub newest: Option<Value>,
    /// True if steady traffic has written newer values since the race ended.
    pub is_outdated: bool,
    /// True if the race is that of the median read, and not the latest one.
    pub is_median: bool,
}

impl Track<'_> {
    /// Draws the stopwatches and the map into `area`.
    pub fn draw(&self, area: Rect, play: Playback<'_>, scene: &mut Scene) {
        let narrow = area.is_narrow();
        let [stopwatches, map_area] = match narrow {
            true => area.rows([Fixed(52.0), Share(1.0)], 0.0),
            false => area.columns([Fixed(206.0), Share(1.0)], 0.0),
        };
        let stopwatches = if narrow {
            stopwatches.inset(10.0, 3.0)
        } else {
            stopwatches.inset(0.0, 4.0).split_left(16.0).1
        };
        for (index, level) in race::levels(self.params.values.level).into_iter().enumerate() {
            let racer = self.race.map(|race| &race.reads[index]);
            self.draw_stopwatch(level, racer, stopwatches.row(index, 2, 2.0), scene);
        }
        // This target covers the whole map, so it goes beneath all others.
        let label = tr!("The messages that your read waits for");
        scene.add_hit(Hit::pointer_only(LatencyTarget::Route, label, map_area).symbol("waited"));
        let pins = self.draw_map(map_area, scene);
        self.racers().for_each(|racer| self.draw_trail(racer, &pins, scene));
        self.draw_network(&pins, play, scene, &mut |network, scene| {
            let boundaries = network.boundaries();
            pins.draw_names(self.monitor, &boundaries, &[], &|it| self.late_value(it), scene);
            let trips = self.race.map(|race| race.own().read.round_trips(self.now()));
            for (ends, count, time) in trips.into_iter().flatten() {
                // The stopwatch of a local read already has the time within the region.
                if self.leaves_region(ends) {
                    pins.label_round_trips(ends, count, time, scene);
                }
            }
        });
    }

    fn now(&self) -> Time {
        self.monitor.snapshot().at
    }

    fn racers(&self) -> impl Iterator<Item = &RacingRead> {
        self.race.into_iter().flat_map(|race| &race.reads)
    }

    fn leaves_region(&self, [from, to]: [NodeId; 2]) -> bool {
        let sites = self.params.texts.sites();
        sites.region_of(from) != sites.region_of(to)
    }

    /// Returns the outcome of a read so far, with the look of its badge.
    fn outcome(&self, racer: Option<&RacingRead>) -> (String, Badge) {
        let Some(racer @ RacingRead { read, .. }) = racer else {
            return (tr!("not started").to_owned(), Badge::Pending);
        };
        let (text, look) = match racer.value() {
            _ if self.now() < read.ended => (tr!("waiting"), Badge::Pending),
            _ if read.is_refused => (tr!("refused"), Badge::Bad),
            _ if read.is_timed_out => (tr!("timed out"), Badge::Bad),
            _ if read.value.is_none() => (tr!("failed"), Badge::Bad),
            Some(value) if read.is_stale => return (tr!("stale: {value}"), Badge::Bad),
            Some(value) if read.key == SHOWN_KEY && read.value == self.newest => {
                return (tr!("newest: {value}"), Badge::Newest);
            }
            // A read that is not stale can still miss a write that has not finished.
            Some(value) if !self.is_outdated => return (value, Badge::Plain),
            // The value is left out if the read really ran at another time than its rival, or if
            // the replicas' later values would make it look stale.
            _ => (tr!("answered"), Badge::Plain),
        };
        (text.to_owned(), look)
    }

    /// Draws the name of a read, the time that it has taken so far, and its outcome.
    fn draw_stopwatch(
        &self,
        level: ConsistencyLevel,
        racer: Option<&RacingRead>,
        area: Rect,
        scene: &mut Scene,
    ) {
        let elapsed = racer.map(|racer| self.now().min(racer.read.ended) - racer.read.invoked);
        let elapsed = elapsed.unwrap_or_default().as_us();
        let time = if elapsed > 0 { number::duration(elapsed) } else { "0 ms".to_owned() };
        let text = TextStyle::new(13.0).bold();
        let ([name_area, time_area, badge], name_style, time_style) = if scene.is_narrow() {
            let spans = [Fixed(126.0), Fixed(66.0), Share(1.0)];
            (area.columns(spans, 8.0), text, TextStyle::new(15.0).end())
        } else {
            let spans = [Fixed(18.0), Share(1.0), Fixed(23.0)];
            let rows = area.centered(area.w, area.h.clamp(74.0, 84.0)).rows(spans, 2.0);
            (rows, TextStyle::new(15.0), TextStyle::new((area.h * 0.3).clamp(13.0, 26.0)))
        };
        let ([name, title], is_own) = (race::names(level), level == self.params.values.level);
        let wordings: &[&str] = match is_own {
            true if self.is_median => &[tr!("Median read")],
            true if !scene.print => &[&tr!("Your {name}"), tr!("Your read")],
            _ => &[title],
        };
        let name_style = if is_own { name_style.bold() } else { name_style.muted() };
        scene.fit_text(name_area, wordings, name_style);
        // The bar's scale ignores the latency slider, and has room for a read at its maximum.
        let (params, row) = (self.params, name_area.union(time_area));
        let full = params.texts.sites().diameter() * (6 * UNSCALED) / params.values.network.scale;
        let width = row.w * (elapsed as f32 / full.as_us().max(1) as f32).min(1.0);
        let bar = Rect::new(row.x, row.bottom() - 3.0, width.max(2.0), 3.0);
        scene.rect(bar, 1.0, Style::fill(if is_own { ROUTE } else { Color::Gray }));
        let time_style = if is_own { time_style } else { time_style.muted() };
        let drawn = scene.fit_text(time_area, &[&time], time_style.bold());
        if let Some(sum) =
            racer.filter(|_| is_own).and_then(|racer| racer.read.sum_of_round_trips(self.now()))
        {
            let at = Point::new(drawn.right() + 6.0, drawn.center().y + 4.0);
            try_fit(scene, time_area, at, &[&sum], TextStyle::new(13.0).color(ROUTE));
        }
        let (outcome, look) = self.outcome(racer);
        let (style, ink) = look.styles();
        let badge = Rect { w: badge.w.min(text_width(&outcome, text.font) + 20.0), ..badge };
        scene.rect(badge.inset(0.0, 0.5), 5.0, style);
        let value = racer.and_then(RacingRead::value);
        let wordings = [outcome.as_str(), value.as_deref().unwrap_or(&outcome)];
        scene.fit_text(badge, &wordings, text.middle().color(ink));
        // Without its bar, the stopwatch stands for the level.
        if scene.pane(LEVELS).is_none() {
            let target = LatencyTarget::Strategy(level.id());
            scene.add_hit(Hit::pointer_only(target, title, name_area.union(badge)));
        }
    }

    /// Draws the land and returns the positions on it. Regions that have no coordinates, or that
    /// lie in one city, are arranged on an ellipse instead.
    fn draw_map(&self, area: Rect, scene: &mut Scene) -> Pins<'_> {
        let sites = self.params.texts.sites();
        let mut regions = sites.servers.clone();
        let own_region = sites.region_of(sites.own_client());
        if !regions.contains(&own_region) {
            regions.push(own_region);
        }
        let is_crowded = regions.len() > SPACIOUS_REGIONS_MAX;
        let radius = match (cast::fills_page(scene), is_crowded) {
            _ if area.h < 180.0 || scene.is_narrow() => 12.0,
            (true, false) => 22.0,
            (false, true) => 12.0,
            _ => 17.0,
        };
        // The margins at the sides are for the clients, and those above and below are for names.
        let (margin, top) = match is_crowded {
            true => (radius + 20.0, 20.0),
            false => (Pins::client_margin(radius).min(area.w / 4.0), 6.0),
        };
        let inner = Rect { y: area.y + top, h: area.h - 44.0, ..area }.inset(margin, radius);
        let location = |region: &usize| sites.matrix.regions()[*region].coordinates;
        let locations: Vec<_> = regions.iter().filter_map(location).collect();
        let projection = Projection::of(&locations, inner);
        let mut points: Vec<Point> = locations.iter().map(|it| projection.point(*it)).collect();
        if points.len() == regions.len()
            && points.iter().any(|at| at.distance(points[0]) > MAP_SPREAD_MIN)
        {
            scene.clip(area.inset(1.0, 1.0), |scene| projection.draw(self.map, scene));
        } else {
            let point = |index: usize| {
                let angle = std::f32::consts::TAU * (index as f32 + 0.5) / regions.len() as f32;
                let (sin, cos) = scene::sin_cos(angle);
                inner.center().offset(-sin * inner.w * 0.36, cos * inner.h * 0.38)
            };
            points = (0..regions.len()).map(point).collect();
        }
        let index = |region| regions.iter().position(|other| *other == region).unwrap_or_default();
        let mut pins = Pins::new(sites, area, radius, &|region| points[index(region)]);
        for input in self.run.inputs() {
            if let Intervention::Command { node, .. } = input.intervention
                && node.index() >= sites.servers.len()
            {
                pins.add_client(node, pins.of(node));
            }
        }
        pins
    }

    /// Explains why a replica has another value than the stale one that it returned in the race.
    fn late_value(&self, server: usize) -> Option<String> {
        let node = &self.monitor.snapshot().nodes[server];
        // The picture also shows a value that is not committed yet.
        let has_pending =
            node.log.iter().any(|log| log.entries.iter().any(|it| it.index > log.commit));
        let was_too_early = |RacingRead { read, .. }: &&RacingRead| {
            self.params.values.clients.pace == Pace::Manual
                && read.ended <= self.now()
                && (read.key, read.is_stale) == (SHOWN_KEY, true)
                && (has_pending || read.value != Some(node.server.value))
                && read.hops.last().is_some_and(|response| response.from.index() == server)
        };
        let value = self.racers().find(was_too_early)?.value()?;
        Some(tr!("had {value} when read"))
    }
}
