//! Draws one design on a small map: its replicas, its users, and the route of its [followed
//! request](FollowedRequest).
//!
//! Only the map of the user's design is *live*: it shows the main run's faults, and its objects can
//! be selected.

mod live;
mod network;
mod places;

pub use live::Live;
pub use places::Places;

use super::followed_request::FollowedRequest;
use super::measurement::Measurement;
use super::params::Axis;
use super::target::FrontierTarget;
use diagram_kit::cast;
use diagram_kit::parts::label::try_fit;
use diagram_kit::plot::Plot;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use scene::{Color, Hit, Playback, Point, Rect, Scene, Style, TextStyle};
use store_kit::geography::{Map, Sites};

/// The colour of a followed request's route, of its stopwatch and of its bar in the chart.
pub const WAITING: Color = Color::Orange;
/// The height of the heading, and of the line below the map.
const LINE_HEIGHT: f32 = 24.0;

/// The data of one map.
pub struct DesignMap<'a> {
    /// The placement.
    pub sites: &'a Sites,
    /// The coastlines.
    pub coasts: &'a Map,
    /// The heading and its colour.
    pub title: (&'a str, Color),
    /// A line at the bottom, which may be empty.
    pub note: &'a str,
    /// The replicas that act as leader.
    pub leaders: NodeSet,
    /// The followed request, with the time to show in its run.
    pub followed_request: Option<(&'a FollowedRequest, Time)>,
    /// The design's values and the chart's axes, once the playhead rests.
    pub charted: Option<(&'a Measurement, [Axis; 2])>,
    /// The state of the main run, for the user's design.
    pub live: Option<&'a Live<'a>>,
    /// The state of the playback.
    pub play: Playback<'a>,
}

/// Returns the position of the mark that identifies a map's design in the chart.
pub fn key_position(area: Rect) -> Point {
    Point::new(area.x + 9.0, area.y + LINE_HEIGHT / 2.0)
}

/// Draws the land below the heading of a map in `area`, and returns its layout.
pub fn draw_land(
    sites: &Sites,
    followed: Option<NodeId>,
    coasts: &Map,
    area: Rect,
    scene: &mut Scene,
) -> Places {
    let land = area.split_top(LINE_HEIGHT).1;
    let places = Places::new(sites, followed, land);
    if let Some(projection) = places.projection {
        scene.clip(land, |scene| projection.draw(coasts, scene));
    }
    scene.rect(land, 0.0, scene::HAIRLINE);
    places
}

impl DesignMap<'_> {
    /// Draws the map, and returns its layout.
    pub fn draw(&self, area: Rect, scene: &mut Scene) -> Places {
        let places = draw_land(self.sites, self.followed_user(), self.coasts, area, scene);
        let (heading, land) = area.split_top(LINE_HEIGHT);
        self.draw_heading(heading, scene);
        let mut room = Plot::over(land);
        self.draw_route(&places, scene);
        if let Some(live) = self.live {
            live.draw_free_regions(self.sites, &places, scene);
        }
        self.draw_network(&places, land, scene, &mut |scene| {
            let reach = places.radius + 2.0;
            room.occupied.extend(places.nodes.iter().map(|at| Rect::around(*at, reach, reach)));
            room.avoid_texts(scene);
            self.draw_note(&mut room, scene);
            self.draw_names(&places, &mut room, scene);
            if let Some(live) = self.live {
                live.draw_selection(&places, scene);
                let request = self.followed_request.map(|(request, _)| request);
                live.draw_other_request(request, &places, &mut room, self.play.beat, scene);
            }
        });
        places
    }

    fn followed_user(&self) -> Option<NodeId> {
        self.followed_request.map(|(followed_request, _)| followed_request.request.id.client)
    }

    /// Draws the title and the stopwatch.
    fn draw_heading(&self, area: Rect, scene: &mut Scene) {
        let (title, color) = self.title;
        let style = TextStyle::new(if cast::fills_page(scene) { 15.0 } else { 13.0 }).bold();
        scene.fit_text(area.split_left(22.0).1, &[title], style.color(color));
        if let Some((followed_request, now)) =
            self.followed_request.filter(|(it, now)| *now >= it.request.invoked)
        {
            let color = if followed_request.has_failed(now) { Color::Red } else { WAITING };
            let at = Point::new(area.right() - 1.0, area.center().y);
            let charted =
                self.charted.and_then(|(design, axes)| followed_request.charted_time(design, axes));
            let [long, short] = charted.unwrap_or_else(|| followed_request.stopwatch(now));
            try_fit(scene, area, at, &[&long, &short], style.end().color(color));
        }
    }

    /// Draws the note in a corner that has room for it.
    fn draw_note(&self, room: &mut Plot, scene: &mut Scene) {
        let corners =
            [(0.0, 0.0), (1.0, 0.0), (0.0, 1.0), (1.0, 1.0)].map(|(x, y)| room.point(x, y));
        if !self.note.is_empty() {
            room.draw_label(scene, (self.note, Color::Muted), &corners, Point::new(1.0, 0.0));
        }
    }

    /// Ties each user to its region, and draws the route as far as the followed request has come.
    fn draw_route(&self, places: &Places, scene: &mut Scene) {
        for (region, at) in self.sites.clients.iter().zip(&places.nodes[self.sites.servers.len()..])
        {
            let home = places.regions[*region];
            scene.line(home, at.toward(home, places.radius), Style::stroke(Color::Gray, 1.0));
            scene.circle(home, 3.0, Style::fill(Color::Gray));
        }
        let Some((followed_request, now)) = self.followed_request else { return };
        for message in
            followed_request.messages.iter().filter(|it| it.sent <= now && it.loss.is_none())
        {
            let (from, to) = places.path((message.from, message.to));
            let share = cast::progress(message.sent, message.ended.unwrap_or(now), now);
            scene.line(from, from.lerp(to.toward(from, 4.0), share), Style::stroke(WAITING, 2.25));
            if share >= 1.0 {
                scene.arrow_head(from, to, 5.5, Style::fill(WAITING));
                if self.live.is_some() {
                    let ([label, _], head) =
                        (followed_request.stopwatch(now), to.toward(from, 5.0));
                    let (target, rect) =
                        (FrontierTarget::Hop(message.id), Rect::around(head, 2.0, 2.0));
                    scene.add_hit(Hit::pointer_only(target, label, rect).symbol("waiting-time"));
                }
            }
        }
    }

    /// Names the regions in use. A crowded map names only those of the leader and of the followed
    /// request's user.
    fn draw_names(&self, places: &Places, room: &mut Plot, scene: &mut Scene) {
        let start = room.occupied.len();
        for message in self
            .followed_request
            .iter()
            .flat_map(|(followed_request, _)| &followed_request.messages)
        {
            let (from, to) = places.path((message.from, message.to));
            room.keep_clear(from, to);
        }
        let route = start..room.occupied.len();
        room.occupied.extend(places.regions.iter().map(|at| Rect::around(*at, 3.0, 3.0)));
        let user = self.followed_user();
        let all = NodeSet::first(places.nodes.len());
        let mut named = Vec::new();
        for id in self.leaders.iter().chain(user).chain(all.iter()) {
            let index = self.sites.region_of(id);
            if named.contains(&index) {
                continue;
            }
            named.push(index);
            let region = self.sites.region_name_of(id);
            let server = self.sites.servers.iter().position(|it| *it == index);
            let full = server.map_or_else(|| region.to_owned(), |it| self.name(NodeId(it as u8)));
            // A region without a replica has its name beside its user.
            let (at, gap) = (places.nodes[server.unwrap_or(id.index())], places.radius + 4.0);
            let mut draw = |room: &mut Plot, text: &str, gap: f32| {
                let rect = room.draw_label(scene, (text, Color::Ink), &[at], Point::new(0.0, -gap));
                rect.map(|it| it.nearest(at))
            };
            let tries = [(&*full, gap), (region, gap), (region, gap + 8.0), (region, gap + 24.0)];
            let mut end = tries.into_iter().find_map(|(text, gap)| draw(room, text, gap));
            if end.is_none() && (self.leaders.contains(id) || Some(id) == user) {
                room.occupied[route.clone()].fill(Rect::new(0.0, 0.0, 0.0, 0.0));
                end = (1..8_u8).find_map(|step| draw(room, region, 12.0 * f32::from(step)));
                if end.is_none() {
                    scene.report_dropped(&[region]);
                }
            }
            if let Some(end) = end.filter(|it| it.distance(at) > gap + 8.0) {
                scene.line(at.toward(end, gap - 3.0), end, Style::stroke(Color::Muted, 1.0));
            }
        }
    }

    /// Returns the name of a replica's region, with its role below.
    fn name(&self, server: NodeId) -> String {
        let region = self.sites.region_name_of(server);
        if self.leaders.contains(server) { tr!("{region}\nleader") } else { region.to_owned() }
    }
}
