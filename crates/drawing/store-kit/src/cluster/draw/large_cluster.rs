//! The picture of a cluster: its zones, the zigzag of a partition, and the links.
//! The modules `clients`, `replicas`, `messages` and `losses` draw the rest.
//!
//! A *zone* is a tinted rectangle around neighbouring replicas on one side of a partition. Without
//! a partition there is one zone. A *hit* is a region that the reader can point at.

use super::zones::ZoneLayout;
use super::{Layout, ViewInput};
use crate::cluster::LoggedMessage;
use crate::cluster::analysis::connectivity_at;
use diagram_kit::cast;
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::parts::label::{first_fit, is_free, try_fit};
use diagram_kit::parts::{symbols, text};
use diagram_kit::target::ClusterTarget;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The heights of the row of titles above the zones, and of the row for a key below them.
const TITLE_HEIGHT: f32 = 21.0;
const KEY_HEIGHT: f32 = 24.0;

/// The largest number of replicas for which every working link is drawn.
const LINKED_MAX: usize = 9;

/// The largest number of replicas among which a failed link has a label.
const LABELLED_LINKS_MAX: usize = 3;

/// The largest number of failed links that are drawn in a larger cluster.
const FAILED_MAX: usize = 60;

/// The opacity of a link that a boundary cuts.
const CUT_LINK_ALPHA: u8 = 36;

/// The position of a link's hit area, as a share of the link's length.
const LINK_HIT_SHARE: f32 = 0.42;

/// The input and the layout of one drawing of the cluster.
pub(super) struct LargeCluster<'a> {
    pub input: &'a ViewInput<'a>,
    pub layout: ZoneLayout,
    pub area: Rect,
    /// The candidates whose election is shown.
    pub candidates: NodeSet,
    /// The lost messages of the latest scripted requests.
    pub episode_losses: Vec<&'a LoggedMessage>,
}

/// Draws the cluster into `area`, and returns its layout.
pub fn draw(input: &ViewInput<'_>, area: Rect, scene: &mut Scene) -> Layout {
    // Only a store with a special server, such as a controller, needs a key.
    let has_key = input
        .snapshot
        .nodes
        .iter()
        .any(|it| !it.server.has_value && !it.server.special_role.is_empty());
    let footer = Fixed(if has_key { KEY_HEIGHT } else { 8.0 });
    let [_, body, footer] = area.rows([Fixed(TITLE_HEIGHT), Share(1.0), footer], 0.0);
    let layout = ZoneLayout::new(input, body, cast::node_radius(scene, area.h));
    let candidates = super::elections::candidates(input);
    let snapshot = input.snapshot;
    let episode_losses = input.record.episode_losses(input.analysis.operations(), snapshot.at);
    let view = LargeCluster { input, layout, area, candidates, episode_losses };
    let clients = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
    view.draw_zones(scene);
    view.draw_links(scene);
    view.layout.zones.windows(2).for_each(|pair| view.draw_partition(scene, pair[0], pair[1]));
    clients.iter().for_each(|client| view.draw_client(scene, client));
    clients.iter().for_each(|client| view.draw_lost_writes(scene, client));
    view.draw_replicas(scene);
    for client in clients.iter() {
        view.draw_read_note(scene, client);
    }
    let losses = view.losses();
    let flights = view.flights(scene, &losses);
    view.draw_losses(scene, &losses);
    view.draw_flights(scene, &flights);
    Layout { positions: view.layout.positions, radius: view.layout.radius, footer }
}

impl LargeCluster<'_> {
    /// Returns the centre of a process.
    pub fn position(&self, node: NodeId) -> Point {
        self.layout.positions[node.index()]
    }

    /// Returns true if `rect` lies in the picture and covers no text, no client, and no
    /// replica other than `owner`.
    pub fn has_room(&self, scene: &Scene, rect: Rect, owner: Option<NodeId>) -> bool {
        let is_clear =
            |id| Some(id) == owner || rect.distance(self.position(id)) > self.layout.radius;
        self.area.covers(rect)
            && self.input.snapshot.all_servers().iter().all(is_clear)
            && !self.layout.clients.iter().any(|client| client.overlaps(rect))
            && is_free(scene, rect.inset(0.0, 2.0))
    }

    /// Returns the horizontal position of each boundary between two zones.
    pub fn boundaries(&self) -> impl Iterator<Item = f32> {
        let rects = self.layout.zones.iter().map(|(rect, _)| rect);
        rects.clone().zip(rects.skip(1)).map(|(left, right)| f32::midpoint(left.right(), right.x))
    }

    /// Returns the horizontal position of the first boundary on the way from `start` to `end`.
    pub fn boundary_between(&self, start: Point, end: Point) -> Option<f32> {
        let between = self.boundaries().filter(|x| (x - start.x) * (end.x - x) > 0.0);
        between.min_by_key(|x| (x - start.x).abs() as u32)
    }

    fn draw_zones(&self, scene: &mut Scene) {
        let (zones, servers) = (&self.layout.zones, self.input.snapshot.servers);
        let voters = self.input.snapshot.voters();
        let sides = self.input.sides;
        for (rect, members) in zones {
            // A side may be drawn as several zones. Each title counts the voters of the whole side.
            let index = sides.iter().position(|it| !it.side.intersection(*members).is_empty());
            let side = index.map_or(*members, |index| sides[index].side);
            scene.rect(*rect, 8.0, Style::fill(Color::Gray).alpha(18));
            let side_voters = side.intersection(voters).len();
            let name = match (2 * side_voters).cmp(&voters.len()) {
                _ if !self.input.snapshot.blocked_links.any() => tr!("No partition"),
                _ if zones.len() == 1 => tr!("Partial partition"),
                std::cmp::Ordering::Greater => tr!("Majority"),
                std::cmp::Ordering::Equal => tr!("Half"),
                std::cmp::Ordering::Less => tr!("Minority"),
            };
            let total = voters.len();
            let size = match (zones.len(), total == servers) {
                (1, true) => tr!("{count} replica" | "{count} replicas" % servers),
                (1, false) => tr!("{count} server" | "{count} servers" % servers),
                (_, true) => tr!("{side_voters} of {total} replicas"),
                (_, false) => tr!("{side_voters} of {total} voters"),
            };
            let (title, brief) = (
                tr!("{label}: {value}", label = name, value = size),
                tr!("{name}: {side_voters} of {total}"),
            );
            let brief = if zones.len() == 1 { name } else { &brief };
            if let Some(bounds) = self.draw_title(scene, *rect, [&title, brief, name])
                && let Some(index) = index
            {
                let label =
                    tr!("{title}. Requests: {requests}.", requests = sides[index].details[0]);
                let hit = Hit::pointer_only(ClusterTarget::Side(index), label, bounds);
                scene.add_hit(hit.symbol("side"));
            }
        }
    }

    /// Writes a zone's title above its outer corner, and leaves room for the label of a partition.
    /// A small zone can do without a title.
    fn draw_title(&self, scene: &mut Scene, zone: Rect, texts: [&str; 3]) -> Option<Rect> {
        let (style, y) = (TextStyle::new(13.0).muted(), zone.y - TITLE_HEIGHT / 2.0);
        let margin = if self.layout.zones.len() > 1 { 28.0 } else { 0.0 };
        let room = Rect { y: self.area.y, w: zone.w - margin, ..zone };
        let (room, at, style) = match self.boundaries().filter(|x| *x < zone.x).count() {
            0 => (room, Point::new(zone.x + 2.0, y), style),
            _ if zone.right() + 1.0 < self.area.right() => (
                Rect { x: zone.x + margin, w: room.w - margin, ..room },
                Point::new(zone.center().x, y),
                style.middle(),
            ),
            _ => (
                Rect { x: zone.x + margin, ..room },
                Point::new(zone.right() - 2.0, y),
                style.end(),
            ),
        };
        let draw =
            if self.layout.is_compact || self.layout.zones.len() > 2 { try_fit } else { first_fit };
        draw(scene, room, at, &texts, style)
    }

    /// Draws the boundary between two zones.
    fn draw_partition(&self, scene: &mut Scene, left: (Rect, NodeSet), right: (Rect, NodeSet)) {
        let ((left, left_members), (right, right_members)) = (left, right);
        let gap = Rect { x: left.right(), w: right.x - left.right(), ..left };
        let x = gap.center().x;
        // The shortest link across the boundary decides whether it is labelled as one-way.
        let pairs = left_members.iter().flat_map(|a| right_members.iter().map(move |b| (a, b)));
        let nearest =
            pairs.min_by_key(|(a, b)| self.position(*a).distance(self.position(*b)) as u32);
        let Some((a, b)) = nearest else { return };
        let since = connectivity_at(self.input.record, self.input.snapshot.at).at;
        let line = (Point::new(x, gap.y), Point::new(x, gap.bottom()));
        cast::zigzag(scene, line, scene.beat.grown_share(since.as_us()), &[]);
        let links = &self.input.snapshot.blocked_links;
        let is_two_way = links.is_blocked(a, b) && links.is_blocked(b, a);
        let (name, short_name, label) = if is_two_way {
            (tr!("partition"), "", tr!("Messages between the sides of the partition are lost."))
        } else {
            (
                tr!("one-way partition"),
                tr!("one-way"),
                tr!("Messages cross the partition in one direction only."),
            )
        };
        let at = Point::new(x, gap.y - TITLE_HEIGHT / 2.0);
        let style = TextStyle::new(14.0).bold().middle().color(Color::Red);
        // The label of one boundary also explains its neighbour.
        let text = try_fit(scene, self.area, at, &[name, short_name], style);
        for bounds in text.into_iter().chain([gap]) {
            scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, bounds).symbol("cut"));
        }
    }

    /// Draws every link of a small cluster. In a large one, it draws only the failed links that no
    /// boundary explains.
    fn draw_links(&self, scene: &mut Scene) {
        let (snapshot, zones) = (self.input.snapshot, &self.layout.zones);
        let pairs = |set: NodeSet| {
            set.iter().flat_map(move |a| set.iter().filter(move |b| a < *b).map(move |b| (a, b)))
        };
        if snapshot.servers <= LINKED_MAX {
            for (a, b) in pairs(snapshot.all_servers()) {
                let is_within_zone =
                    zones.iter().any(|(_, side)| side.contains(a) && side.contains(b));
                self.draw_link(scene, a, b, is_within_zone);
            }
        } else if snapshot.blocked_links.any() {
            let all = zones.iter().flat_map(|(_, side)| pairs(*side));
            let links = &snapshot.blocked_links;
            let failed = all.filter(|&(a, b)| links.is_blocked(a, b) || links.is_blocked(b, a));
            failed.take(FAILED_MAX).for_each(|(a, b)| self.draw_link(scene, a, b, true));
        }
    }

    /// Draws a link. A failed link is dashed and crossed. Between zones, it is faint,
    /// unless one of its ends is selected. A link that works in one direction is an arrow.
    fn draw_link(&self, scene: &mut Scene, a: NodeId, b: NodeId, is_within_zone: bool) {
        let (links, names) = (&self.input.snapshot.blocked_links, self.input.names);
        let from = self.position(a).toward(self.position(b), self.layout.radius);
        let to = self.position(b).toward(self.position(a), self.layout.radius);
        let (target, label) = (
            RunTarget::Link(ServerPair(a, b)),
            tr!("Link {from} to {to}", from = text::name(names, a), to = text::name(names, b)),
        );
        // The keyboard reaches only the links between a selected and an unselected replica.
        let focusable = self.input.selected.contains(a) != self.input.selected.contains(b);
        let symbol = match (links.is_blocked(a, b), links.is_blocked(b, a)) {
            (false, false) => {
                scene.line(from, to, HAIRLINE);
                "link"
            }
            (true, true) if is_within_zone || focusable => {
                scene.line(from, to, Style::stroke(Color::Red, 1.25).dashed());
                let cross = from.lerp(to, 0.5);
                symbols::lost_at(cross, scene);
                if self.input.snapshot.servers <= LABELLED_LINKS_MAX {
                    self.label_loss(
                        scene,
                        (from, cross),
                        &[tr!("failed link"), tr!("link" => "failed")],
                    );
                }
                "cut"
            }
            (true, true) => {
                scene.line(from, to, HAIRLINE.alpha(CUT_LINK_ALPHA));
                if let Some(x) = self.boundary_between(from, to) {
                    let at = from.lerp(to, (x - from.x) / (to.x - from.x));
                    scene.add_hit(Hit::pointer_only(target, label, Rect::around(at, 4.0, 4.0)));
                }
                return;
            }
            (forward_fails, _) => {
                let (start, tip) = if forward_fails { (to, from) } else { (from, to) };
                scene.line(start, tip, Style::stroke(Color::Purple, 1.5).dashed());
                scene.arrow_head(start, tip, 6.0, Style::fill(Color::Purple));
                "one-way"
            }
        };
        let rect = Rect::around(from.lerp(to, LINK_HIT_SHARE), 6.0, 6.0);
        let hit = Hit::new(target, label, rect).along(from, to);
        scene.add_hit(Hit { focusable, ..hit.symbol(symbol) });
    }
}
