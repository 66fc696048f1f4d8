//! The picture of a cluster: its zones, the jagged line of a partition, the links and the clients.
//! The modules `replicas` and `messages` draw the rest.
//!
//! A *zone* is a tinted rectangle around neighbouring replicas on one side of a partition. Without
//! a partition there is one zone. A *hit* is a region that the reader can point at.

use super::zones::{TITLE_HEIGHT, ZoneLayout};
use super::{Layout, ViewInput, target};
use crate::kit::cluster::text;
use crate::kit::cluster::text_alternative::label_suffix;
use crate::kit::lanes::HAIRLINE;
use crate::kit::parts::label::{first_fit, is_free, labelled_box};
use crate::kit::parts::symbols;
use crate::kit::target::ClusterTarget;
use figure::{RunTarget, ServerPair};
use machine::{NodeId, NodeSet};
use protocols::store::client::Outcome;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The height of the row under the zones, which holds the label of the partition.
const FOOTER_HEIGHT: f32 = 20.0;

/// The largest number of replicas for which every working link is drawn.
const LINKED_MAX: usize = 9;

/// The largest number of failed links that are drawn in a larger cluster.
const FAILED_MAX: usize = 60;

/// The height of one segment of a partition's jagged line.
const TOOTH_HEIGHT: f32 = 18.0;

/// The amplitude of the jagged line, as a share of the gap between two zones.
const TOOTH_SWING: f32 = 0.18;

/// The position of a link's hit area, as a share of the link's length.
const LINK_HIT_SHARE: f32 = 0.42;

/// The input and the layout of one drawing of the cluster.
pub(super) struct LargeCluster<'a> {
    pub input: &'a ViewInput<'a>,
    pub layout: ZoneLayout,
    pub area: Rect,
}

/// Draws the cluster into `area`, with its zones in the colour `tint`, and returns its layout.
pub fn draw(input: &ViewInput<'_>, area: Rect, tint: Token, scene: &mut Scene) -> Layout {
    let (body, footer) = area.split_top((area.h - FOOTER_HEIGHT).max(0.0));
    let layout = ZoneLayout::new(input, body);
    let view = LargeCluster { input, layout, area };
    let snapshot = input.snapshot;
    view.draw_zones(scene, tint);
    view.draw_links(scene);
    for client in snapshot.servers..snapshot.nodes.len() {
        view.draw_client(scene, NodeId(client as u8));
    }
    let (flights, losses) = (view.flights(), view.losses());
    view.draw_paths(scene, &flights, &losses);
    view.draw_replicas(scene);
    view.draw_losses(scene, &losses);
    view.draw_flights(scene, &flights);
    Layout { positions: view.layout.positions, radius: view.layout.radius, footer }
}

impl LargeCluster<'_> {
    /// Returns the centre of a process.
    pub fn position(&self, node: NodeId) -> Point {
        self.layout.positions[node.index()]
    }

    /// Returns true if `rect` lies in the picture and covers no text, no client and no replica
    /// other than `owner`.
    pub fn has_room(&self, scene: &Scene, rect: Rect, owner: Option<NodeId>) -> bool {
        let is_clear =
            |id| Some(id) == owner || rect.distance(self.position(id)) > self.layout.radius;
        self.area.covers(rect)
            && self.input.snapshot.all_servers().iter().all(is_clear)
            && !self.layout.clients.iter().any(|client| client.overlaps(rect))
            && is_free(scene, rect.inset(0.0, 2.0))
    }

    fn draw_zones(&self, scene: &mut Scene, tint: Token) {
        let (zones, servers) = (&self.layout.zones, self.input.snapshot.servers);
        let voters = self.input.snapshot.voters();
        let noun = if voters.len() == servers { "replicas" } else { "voters" };
        let sides = self.input.sides;
        for (rect, members) in zones {
            // A side may be drawn as several zones. Each title counts the voters of the whole side.
            let index = sides.iter().position(|it| !it.side.intersection(*members).is_empty());
            let side = index.map_or(*members, |index| sides[index].side);
            let alpha = if tint == Token::Gray { 20 } else { 32 };
            scene.rect(*rect, 8.0, Style::fill(tint).alpha(alpha));
            let side_voters = side.intersection(voters).len();
            let name = match (2 * side_voters).cmp(&voters.len()) {
                _ if !self.input.snapshot.blocked_links.any() => "No partition",
                _ if zones.len() == 1 => "Partial partition",
                std::cmp::Ordering::Greater => "Majority",
                std::cmp::Ordering::Equal => "Half",
                std::cmp::Ordering::Less => "Minority",
            };
            let title = if zones.len() == 1 {
                let noun = if voters.len() == servers { "replica" } else { "server" };
                format!("{name}: {servers} {noun}{}", if servers == 1 { "" } else { "s" })
            } else {
                format!("{name}: {side_voters} of {} {noun}", voters.len())
            };
            let title_indent = 11.0;
            let at = Point::new(rect.x + title_indent, rect.y + TITLE_HEIGHT / 2.0 + 2.0);
            let style = TextStyle::new(14.0).muted();
            if let Some(bounds) = first_fit(scene, rect.inset(5.0, 0.0), at, &[&title, name], style)
                && let Some(index) = index
            {
                let label = format!("{title}. Requests: {}.", sides[index].details[0]);
                let hit = Hit::pointer_only(ClusterTarget::Side(index), label, bounds);
                scene.add_hit(hit.symbol("side"));
            }
        }
        zones.windows(2).for_each(|pair| self.draw_partition(scene, pair[0], pair[1]));
    }

    /// Draws the boundary between two zones.
    fn draw_partition(&self, scene: &mut Scene, left: (Rect, NodeSet), right: (Rect, NodeSet)) {
        let ((left, left_members), (right, right_members)) = (left, right);
        let gap = Rect { x: left.right(), w: right.x - left.right(), ..left };
        let x = gap.center().x;
        let teeth = (gap.h / TOOTH_HEIGHT).max(2.0) as u16;
        let tooth = |index: u16| {
            let swing = gap.w * if index.is_multiple_of(2) { -TOOTH_SWING } else { TOOTH_SWING };
            Point::new(x + swing, gap.y + gap.h * f32::from(index) / f32::from(teeth))
        };
        // The shortest link across the boundary decides whether it is labelled as one-way.
        let pairs = left_members.iter().flat_map(|a| right_members.iter().map(move |b| (a, b)));
        let nearest =
            pairs.min_by_key(|(a, b)| self.position(*a).distance(self.position(*b)) as u32);
        let Some((a, b)) = nearest else { return };
        scene.path().polyline((0..=teeth).map(tooth)).draw(Style::stroke(Token::Red, 2.5));
        let links = &self.input.snapshot.blocked_links;
        let is_two_way = links.is_blocked(a, b) && links.is_blocked(b, a);
        let (name, label) = if is_two_way {
            ("partition", "Messages between the sides of the partition are lost.")
        } else {
            ("one-way partition", "Messages cross the partition in one direction only.")
        };
        let at = Point::new(x, gap.bottom() + FOOTER_HEIGHT / 2.0 + 1.0);
        let style = TextStyle::new(14.0).bold().middle().token(Token::Red);
        let text = first_fit(scene, self.area, at, &[name], style);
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

    /// Draws a link. A failed link is dashed and crossed within a zone, and faint between zones. A
    /// link that works in one direction is an arrow in that direction.
    fn draw_link(&self, scene: &mut Scene, a: NodeId, b: NodeId, is_within_zone: bool) {
        let (links, names) = (&self.input.snapshot.blocked_links, self.input.names);
        let from = self.position(a).toward(self.position(b), self.layout.radius);
        let to = self.position(b).toward(self.position(a), self.layout.radius);
        let symbol = match (links.is_blocked(a, b), links.is_blocked(b, a)) {
            (false, false) => {
                scene.line(from, to, HAIRLINE);
                "link"
            }
            (true, true) => {
                scene.line(
                    from,
                    to,
                    if is_within_zone { HAIRLINE.dashed() } else { HAIRLINE.dotted().alpha(70) },
                );
                if is_within_zone {
                    symbols::lost_at(from.lerp(to, 0.5), scene);
                }
                // Between two zones, the boundary is the symbol of the partition.
                if is_within_zone { "cut" } else { "" }
            }
            (forward_fails, _) => {
                let (start, tip) = if forward_fails { (to, from) } else { (from, to) };
                scene.line(start, tip, Style::stroke(Token::Purple, 1.5).dashed());
                scene.arrow_head(start, tip, 6.0, Style::fill(Token::Purple));
                "one-way"
            }
        };
        let label = format!("Link {} to {}", names.name(a), names.name(b));
        let rect = Rect::around(from.lerp(to, LINK_HIT_SHARE), 6.0, 6.0);
        let hit = Hit::new(RunTarget::Link(ServerPair(a, b)), label, rect).along(from, to);
        // The keyboard reaches only the links between a selected and an unselected replica.
        let focusable = self.input.selected.contains(a) != self.input.selected.contains(b);
        scene.add_hit(Hit { focusable, ..hit.symbol(symbol) });
    }

    /// Draws a client with its latest operation, which is red if it was stale or has failed.
    fn draw_client(&self, scene: &mut Scene, id: NodeId) {
        let ViewInput { snapshot, analysis, names, .. } = self.input;
        let rect = self.layout.clients[id.index() - snapshot.servers];
        let all = analysis.operations();
        let begun = &all[..all.partition_point(|op| op.invoked <= snapshot.at)];
        let latest = begun.iter().rfind(|op| op.id.client == id);
        let failed = latest.is_some_and(|op| match op.ended_by(snapshot.at) {
            Some(Outcome::Refused | Outcome::Unknown) => true,
            Some(_) => op.stale.is_some(),
            None => false,
        });
        let token = if failed { Token::Red } else { Token::Ink };
        let home = snapshot.nodes[id.index()].home;
        let line = if failed { Style::stroke(token, 2.5) } else { HAIRLINE };
        scene.line(rect.nearest(self.position(home)), self.position(home), line);
        let (name, short) = (text::client(*names, id), names.name(id));
        let result = latest.map(|op| text::operation_labels(op, snapshot.at)).unwrap_or_default();
        let is_large_box = rect.h >= 42.0 && rect.w >= 110.0;
        let size = if is_large_box { 14.0 } else { 13.0 };
        let lines: [(&[&str], TextStyle); 2] = [
            (&[&name, &short], TextStyle::new(size).bold()),
            (&result.each_ref().map(String::as_str), TextStyle::new(size).token(token)),
        ];
        let style = Style::stroke(token, 1.5).filled(Token::Surface);
        let line_count = if latest.is_some() { 2 } else { 1 };
        labelled_box(scene, rect, style, &lines[..line_count]);
        let activity = if latest.is_some() { &result[0] } else { "idle" };
        let suffix = label_suffix(snapshot, analysis, self.input.record, id);
        let label =
            format!("Client {short}, connected to {}, {activity}{suffix}", names.name(home));
        scene.add_hit(Hit::new(target(*names, id), label, rect).symbol("client"));
    }
}
