//! The picture of a cluster. It gives the painter of networks the actors and the links, and adds the
//! titles of the zones. The modules `clients`, `replicas` and `messages` supply the rest.
//!
//! A *zone* is the area of neighbouring replicas on one side of a partition. Without a partition
//! there is one zone. A *hit* is a region that the reader can point at.

use super::zones::ZoneLayout;
use super::{Layout, ViewInput};
use crate::cluster::LoggedMessage;
use diagram_kit::cast;
use diagram_kit::network::Network;
use diagram_kit::parts::label::{is_free, try_fit};
use diagram_kit::target::ClusterTarget;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::layout::Span::{Fixed, Share};
use scene::{Anchor, Hit, Playback, Point, Rect, Scene, Target};
use std::cell::Cell;
use std::cmp::Ordering;

/// The heights of the row of titles above the zones, and of the row for a key below them.
const TITLE_HEIGHT: f32 = 21.0;
const KEY_HEIGHT: f32 = 24.0;

/// The distance from a title to a partition, which leaves room for its label.
const TITLE_GAP: f32 = 48.0;

/// The largest number of replicas for which every working link is drawn.
const LINKED_MAX: usize = 9;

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
pub fn draw(input: &ViewInput<'_>, area: Rect, play: Playback<'_>, scene: &mut Scene) -> Layout {
    let snapshot = input.snapshot;
    // Only a store with a special server, such as a controller, needs a key.
    let has_key =
        snapshot.nodes.iter().any(|it| !it.server.has_value && !it.server.special_role.is_empty());
    let footer = Fixed(if has_key { KEY_HEIGHT } else { 2.0 });
    let [title, body, footer] = area.rows([Fixed(TITLE_HEIGHT), Share(1.0), footer], 0.0);
    let layout = ZoneLayout::new(input, body, cast::node_radius(scene, area.h));
    let candidates = super::elections::candidates(input);
    let episode_losses = input.record.episode_losses(input.analysis.operations(), snapshot.at);
    let view = LargeCluster { input, layout, area, candidates, episode_losses };
    let clients = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
    let mut actors = view.replicas(scene);
    actors.extend(clients.iter().map(|client| view.client(scene, client)));
    let mut links = view.replica_links();
    links.extend(clients.iter().map(|client| (client, view.node(client).receiver)));
    let token_count = Cell::new(0);
    let network = Network {
        now: snapshot.at,
        area: title.union(body),
        actors,
        links,
        is_blocked: &|from, to| snapshot.blocked_links.is_blocked(from, to),
        changed_at: input.record.connectivity_at(snapshot.at).at,
        messages: view.transits(play.beat),
        token: &|id| view.token(id, token_count.replace(token_count.get() + 1)),
        names_partition: true,
        is_main_run: true,
        play,
    };
    network.draw(scene, &mut |scene| {
        view.draw_titles(scene);
        clients.iter().for_each(|client| view.draw_lost_writes(scene, client));
        (input.marks)(scene, (&view.layout.positions, view.layout.radius));
        view.annotate_replicas(scene);
    });
    view.focus_around_selection(scene);
    Layout { positions: view.layout.positions, radius: view.layout.radius, footer }
}

impl LargeCluster<'_> {
    /// Returns the centre of a process.
    pub fn position(&self, node: NodeId) -> Point {
        self.layout.positions[node.index()]
    }

    /// Returns true if `rect` lies in the picture and covers no text, no partition, no client, and
    /// no replica other than `owner`.
    pub fn has_room(&self, scene: &Scene, rect: Rect, owner: Option<NodeId>) -> bool {
        let is_clear =
            |id| Some(id) == owner || rect.distance(self.position(id)) > self.layout.radius;
        let partition = Target::from(ClusterTarget::Partition);
        self.area.covers(rect)
            && self.input.snapshot.all_servers().iter().all(is_clear)
            && !self.layout.clients.iter().any(|client| client.overlaps(rect))
            && !scene.hits.iter().any(|hit| hit.target == partition && hit.rect.overlaps(rect))
            && is_free(scene, rect.inset(0.0, 2.0))
    }

    /// Returns true if the picture is so low and narrow that the replicas nearly touch.
    pub fn is_cramped(&self) -> bool {
        self.layout.is_compact && self.area.is_narrow() && !self.layout.is_triangle
    }

    /// Returns every link of a small cluster. A large one shows only its failed links.
    fn replica_links(&self) -> Vec<(NodeId, NodeId)> {
        let all = self.input.snapshot.all_servers();
        let pairs =
            all.iter().flat_map(|a| all.iter().filter(move |b| a < *b).map(move |b| (a, b)));
        if all.len() <= LINKED_MAX { pairs.collect() } else { Vec::new() }
    }

    /// Lets the keyboard reach the links and the messages that enter or leave the selection.
    fn focus_around_selection(&self, scene: &mut Scene) {
        let ViewInput { snapshot, selected, .. } = *self.input;
        if selected.is_empty() {
            return;
        }
        for hit in &mut scene.hits {
            let ends = match hit.target.decode() {
                Some(RunTarget::Link(ServerPair(a, b))) => Some((a, b)),
                Some(RunTarget::Message(id)) => {
                    snapshot.in_flight.iter().find(|it| it.id == id).map(|it| it.ends)
                }
                _ => None,
            };
            hit.focusable |=
                ends.is_some_and(|(a, b)| selected.contains(a) != selected.contains(b));
        }
    }

    /// Writes the size of each zone above it. A script's healthy network needs no title.
    fn draw_titles(&self, scene: &mut Scene) {
        let ViewInput { snapshot, sides, is_scripted, .. } = *self.input;
        let (zones, servers, voters) = (&self.layout.zones, snapshot.servers, snapshot.voters());
        let is_healthy = !snapshot.blocked_links.any();
        for (rect, members) in zones.iter().filter(|_| !(is_healthy && is_scripted)) {
            // A side may be drawn as several zones. Each title counts the voters of the whole side.
            let index = sides.iter().position(|it| !it.side.intersection(*members).is_empty());
            let side = index.map_or(*members, |index| sides[index].side);
            let (side_voters, total) = (side.intersection(voters).len(), voters.len());
            let name = match (2 * side_voters).cmp(&total) {
                _ if is_healthy => tr!("No partition"),
                _ if zones.len() == 1 => tr!("Partial partition"),
                Ordering::Greater => tr!("Majority"),
                Ordering::Equal => tr!("Half"),
                Ordering::Less => tr!("Minority"),
            };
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
            // The count alone is enough, unless some servers do not vote.
            let long = if zones.len() > 1 && total == servers { &brief } else { &title };
            let brief = if zones.len() == 1 { name } else { &brief };
            if let Some(bounds) = self.draw_title(scene, *rect, &[long, brief, name])
                && let Some(index) = index
            {
                let label =
                    tr!("{title}. Requests: {requests}.", requests = sides[index].details[0]);
                let hit = Hit::pointer_only(ClusterTarget::Side(index), label, bounds);
                scene.add_hit(hit.symbol("side"));
            }
        }
    }

    /// Writes a zone's title near the label of its partition. In a narrow picture, an outer zone has
    /// its title in the corner instead. A small zone can do without a title.
    fn draw_title(&self, scene: &mut Scene, zone: Rect, texts: &[&str]) -> Option<Rect> {
        let (style, y) = (scene.typography().note, self.area.y + TITLE_HEIGHT / 2.0 - 1.0);
        let mut others = self.layout.zones.iter().map(|(other, _)| other.x);
        let neighbours = (others.clone().any(|x| x < zone.x), others.any(|x| x > zone.x));
        // A partition passes between the processes, which is not always between the zones.
        let partition = Target::from(ClusterTarget::Partition);
        let boundary_near = |x: f32| {
            let lines =
                scene.hits.iter().filter(|it| it.target == partition && self.area.covers(it.rect));
            lines.map(|it| it.rect.center().x).min_by_key(|it| (it - x).abs() as u32).unwrap_or(x)
        };
        let (x, style) = match (neighbours, self.area.is_narrow()) {
            ((false, true), true) => (zone.x, style.anchor(Anchor::Start)),
            ((true, false), true) => (zone.right(), style.end()),
            ((false, true), false) => (boundary_near(zone.right()) - TITLE_GAP, style.end()),
            ((true, false), false) => {
                (boundary_near(zone.x) + TITLE_GAP, style.anchor(Anchor::Start))
            }
            _ => (zone.center().x, style),
        };
        let room = Rect { y: self.area.y, ..zone }.union(Rect::new(x, y, 0.0, 0.0));
        let places = [(x, style), (zone.center().x, style.middle())];
        texts.iter().find_map(|text| {
            places
                .iter()
                .find_map(|&(x, style)| try_fit(scene, room, Point::new(x, y), &[text], style))
        })
    }
}
