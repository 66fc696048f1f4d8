//! The large cluster of a main picture: replicas with their values, clients with their latest
//! results, and a jagged line between the sides of a partition.

use super::zones::{TITLE_HEIGHT, ZoneLayout};
use super::{Layout, ViewInput, glyph, server, sign, state_sign, target};
use crate::kit::cluster::snapshot::ProcessStatus;
use crate::kit::cluster::store::Role;
use crate::kit::cluster::text;
use crate::kit::lanes::HAIR;
use crate::kit::parts::label::{first_fit, is_free, labelled_box};
use crate::kit::parts::symbols;
use crate::kit::target::ClusterTarget;
use figure::{RunTarget, ServerPair};
use machine::{NodeId, NodeSet};
use protocols::store::client::Outcome;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};

/// The height of the row under the zones, which holds the label of the partition.
const FOOT_HEIGHT: f32 = 20.0;

/// The largest number of replicas for which every working link is drawn.
const LINKED_MAX: usize = 9;

/// The largest number of messages that are drawn.
const MESSAGES_MAX: usize = 200;

const SMALL: TextStyle = TextStyle::new(13.0);

struct LargeCluster<'a> {
    picture: &'a ViewInput<'a>,
    layout: ZoneLayout,
    area: Rect,
}

/// Draws the cluster into `area`, with its zones in the colour `tint`, and returns its layout.
pub fn draw(picture: &ViewInput<'_>, area: Rect, tint: Token, scene: &mut Scene) -> Layout {
    let layout = ZoneLayout::new(picture, area.split_top((area.h - FOOT_HEIGHT).max(0.0)).0);
    let view = LargeCluster { picture, layout, area };
    let snapshot = picture.snapshot;
    view.draw_zones(scene, tint);
    view.draw_links(scene);
    for client in snapshot.servers..snapshot.nodes.len() {
        view.draw_client(scene, NodeId(client as u8));
    }
    view.draw_messages(scene);
    snapshot.all_servers().iter().for_each(|id| view.draw_replica(scene, id));
    snapshot.all_servers().iter().for_each(|id| view.draw_uncommitted(scene, id));
    snapshot.all_servers().iter().for_each(|id| view.draw_role(scene, id));
    Layout { places: view.layout.places, radius: view.layout.radius }
}

impl LargeCluster<'_> {
    fn place(&self, node: NodeId) -> Point {
        self.layout.places[node.index()]
    }

    fn draw_zones(&self, scene: &mut Scene, tint: Token) {
        let (zones, servers) = (&self.layout.zones, self.picture.snapshot.servers);
        let voters = self.picture.snapshot.voters();
        let noun = if voters.len() == servers { "replicas" } else { "voters" };
        for (index, (rect, side)) in zones.iter().enumerate() {
            let alpha = if tint == Token::Gray { 20 } else { 32 };
            scene.rect(*rect, 8.0, Style::fill(tint).alpha(alpha));
            let count = side.intersection(voters).len();
            let name = match (2 * count).cmp(&voters.len()) {
                _ if !self.picture.snapshot.cuts.any() => "No partition",
                _ if zones.len() == 1 => "Partial partition",
                std::cmp::Ordering::Greater => "Majority",
                std::cmp::Ordering::Equal => "Half",
                std::cmp::Ordering::Less => "Minority",
            };
            let title = if zones.len() == 1 {
                format!("{name}: {servers} replicas")
            } else {
                format!("{name}: {count} of {} {noun}", voters.len())
            };
            let at = Point::new(rect.x + 11.0, rect.y + TITLE_HEIGHT / 2.0 + 2.0);
            let style = TextStyle::new(14.0).muted();
            if let Some(place) = first_fit(scene, rect.inset(5.0, 0.0), at, &[&title, name], style)
                && let Some(zone) = self.picture.zones.get(index)
            {
                let label = format!("{title}. Requests: {}.", zone.details[0]);
                let hit = Hit::pointer_only(ClusterTarget::Side(index), label, place);
                scene.add_hit(hit.symbol("side"));
            }
        }
        zones.windows(2).for_each(|pair| self.draw_partition(scene, pair[0], pair[1]));
    }

    /// Draws the boundary between two zones, and the shortest link that it interrupts.
    fn draw_partition(&self, scene: &mut Scene, left: (Rect, NodeSet), right: (Rect, NodeSet)) {
        let gap = Rect { x: left.0.right(), w: right.0.x - left.0.right(), ..left.0 };
        let (x, teeth) = (gap.center().x, (gap.h / 18.0).max(2.0) as u16);
        let tooth = |index: u16| {
            let swing = gap.w * if index.is_multiple_of(2) { -0.18 } else { 0.18 };
            Point::new(x + swing, gap.y + gap.h * f32::from(index) / f32::from(teeth))
        };
        let pairs = left.1.iter().flat_map(|a| right.1.iter().map(move |b| (a, b)));
        let nearest = pairs.min_by_key(|(a, b)| self.place(*a).distance(self.place(*b)) as u32);
        let Some((a, b)) = nearest else { return };
        self.draw_link(scene, a.min(b), a.max(b), false);
        scene.path().polyline((0..=teeth).map(tooth)).draw(Style::stroke(Token::Red, 2.5));
        let cuts = &self.picture.snapshot.cuts;
        let both = cuts.is_blocked(a, b) && cuts.is_blocked(b, a);
        let (name, label) = if both {
            ("partition", "Messages between the sides of the partition are lost.")
        } else {
            ("one-way partition", "Messages cross the partition in one direction only.")
        };
        let at = Point::new(x, gap.bottom() + FOOT_HEIGHT / 2.0 + 1.0);
        let style = TextStyle::new(14.0).bold().middle().token(Token::Red);
        let text = first_fit(scene, self.area, at, &[name], style);
        for place in text.into_iter().chain([gap]) {
            scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, place).symbol("cut"));
        }
    }

    fn draw_links(&self, scene: &mut Scene) {
        if self.picture.snapshot.servers > LINKED_MAX {
            return;
        }
        for (_, side) in &self.layout.zones {
            for a in side.iter() {
                side.iter().filter(|b| a < *b).for_each(|b| self.draw_link(scene, a, b, true));
            }
        }
    }

    /// Draws a link. A failed link is dashed, and has a cross if it lies `within` one zone.
    fn draw_link(&self, scene: &mut Scene, a: NodeId, b: NodeId, within: bool) {
        let (cuts, names) = (&self.picture.snapshot.cuts, self.picture.names);
        let from = self.place(a).toward(self.place(b), self.layout.radius);
        let to = self.place(b).toward(self.place(a), self.layout.radius);
        let symbol = match (cuts.is_blocked(a, b), cuts.is_blocked(b, a)) {
            (false, false) => {
                scene.line(from, to, HAIR);
                "link"
            }
            (true, true) => {
                scene.line(from, to, HAIR.dashed());
                if within {
                    symbols::lost_at(from.lerp(to, 0.5), scene);
                }
                "cut"
            }
            (forward_fails, _) => {
                let (start, tip) = if forward_fails { (to, from) } else { (from, to) };
                scene.line(start, tip, Style::stroke(Token::Purple, 1.5).dashed());
                scene.arrow_head(start, tip, 6.0, Style::fill(Token::Purple));
                "one-way"
            }
        };
        let label = format!("Link {} to {}", names.name(a), names.name(b));
        let rect = Rect::around(from.lerp(to, 0.42), 6.0, 6.0);
        let hit = Hit::new(RunTarget::Link(ServerPair(a, b)), label, rect).along(from, to);
        let focusable = self.picture.picked.contains(a) != self.picture.picked.contains(b);
        scene.add_hit(Hit { focusable, ..hit.symbol(symbol) });
    }

    fn draw_messages(&self, scene: &mut Scene) {
        let ViewInput { snapshot, names, picked, .. } = self.picture;
        let edge = |node: NodeId, other: NodeId| match node.index().checked_sub(snapshot.servers) {
            Some(client) => self.layout.clients[client].nearest(self.place(other)),
            None => self.place(node).toward(self.place(other), self.layout.radius),
        };
        for flight in snapshot.flights.iter().take(MESSAGES_MAX) {
            let (from, to) = flight.ends;
            let at = edge(from, to).lerp(edge(to, from), flight.progress(snapshot.at));
            let (shape, size, style) = glyph(flight.kind);
            scene.mark(at, shape, size, style);
            let label = format!("Message from {} to {}", names.name(from), names.name(to));
            let hit = Hit::new(RunTarget::Message(flight.id), label, Rect::around(at, 7.0, 7.0));
            let focusable = picked.contains(from) != picked.contains(to);
            scene.add_hit(Hit { focusable, ..hit.symbol(sign(flight.kind)) });
        }
    }

    fn draw_replica(&self, scene: &mut Scene, id: NodeId) {
        let ViewInput { snapshot, judgement, names, picked, .. } = self.picture;
        let (at, radius) = (self.place(id), self.layout.radius);
        let node = &snapshot.nodes[id.index()];
        let crashed = node.up == ProcessStatus::Crashed;
        let outline = match node.face.role {
            _ if crashed => Style::stroke(Token::Gray, 1.5).dashed(),
            Role::Leader => Style::stroke(Token::Ink, 3.5),
            _ => Style::stroke(Token::Ink, 1.75),
        };
        scene.circle(at, radius, outline.filled(Token::Surface));
        if picked.contains(id) {
            scene.circle(at, radius + 5.0, Style::stroke(Token::Cyan, 2.0).dashed());
        }
        let rect = Rect::around(at, radius, radius);
        let size = (radius * 0.48).clamp(13.0, 16.0);
        let style = TextStyle::new(size).middle();
        let has_value = node.face.holds && radius >= 19.0;
        let step = if has_value { size * 0.56 } else { 0.0 };
        let bold = style.bold().token(if crashed { Token::Gray } else { Token::Ink });
        first_fit(scene, rect, at.offset(0.0, -step), &[&names.name(id)], bold);
        if has_value {
            let stale = judgement.behind(node.face.value, snapshot.at);
            let style = if stale { style.token(Token::Red) } else { style };
            let value = node.face.value;
            let texts =
                [&text::assignment(0, value), &text::register(0, value), &value.to_string()];
            let texts = if value == 0 { ["empty", "", ""] } else { texts.map(String::as_str) };
            first_fit(scene, rect.inset(radius * 0.1, 0.0), at.offset(0.0, step), &texts, style);
        }
        let hit = Hit::new(target(*names, id), server::label(self.picture, id), rect);
        scene.add_hit(hit.symbol(state_sign(node)));
    }

    /// Draws a tag on a replica that is down, leads, or stores a stale value.
    fn draw_role(&self, scene: &mut Scene, id: NodeId) {
        let ViewInput { snapshot, judgement, .. } = self.picture;
        let node = &snapshot.nodes[id.index()];
        let (word, token) = match (node.up, node.face.role) {
            (ProcessStatus::Crashed, _) => ("crashed", Token::Muted),
            (ProcessStatus::Paused, _) => ("paused", Token::Muted),
            _ if !node.face.apart.is_empty() => (node.face.apart, Token::Ink),
            (_, Role::Leader) => ("leader", Token::Ink),
            _ if node.face.holds && judgement.behind(node.face.value, snapshot.at) => {
                ("stale", Token::Red)
            }
            _ => return,
        };
        self.draw_tag(scene, self.place(id).offset(0.0, -self.layout.radius - 2.0), word, token);
    }

    /// Tags a replica with the log entries that it cannot commit, because its side of a partition
    /// has no majority.
    fn draw_uncommitted(&self, scene: &mut Scene, id: NodeId) {
        let snapshot = self.picture.snapshot;
        let node = &snapshot.nodes[id.index()];
        let voters = snapshot.voters();
        let mut sides = self.layout.zones.iter().map(|(_, side)| side);
        if let Some((entries, committed)) = node.log
            && entries > committed
            && node.up != ProcessStatus::Crashed
            && sides.any(|side| {
                side.contains(id) && 2 * side.intersection(voters).len() <= voters.len()
            })
        {
            let at = self.place(id).offset(0.0, self.layout.radius + 4.0);
            let text = format!("{} uncommitted", entries - committed);
            // The tag belongs to the replica, so that a highlight includes it.
            if let Some(rect) = self.draw_tag(scene, at, &text, Token::Red) {
                let hit = Hit::pointer_only(target(self.picture.names, id), text, rect);
                scene.add_hit(hit.symbol(state_sign(node)));
            }
        }
    }

    /// Draws a tag if there is room for it, and returns its rectangle.
    fn draw_tag(&self, scene: &mut Scene, at: Point, word: &str, token: Token) -> Option<Rect> {
        let rect = Rect::around(at, metrics::text_width(word, SMALL.font) / 2.0 + 6.0, 8.5);
        let fits = self.area.covers(rect) && is_free(scene, rect.inset(0.0, 2.0));
        (self.layout.radius >= 17.0 && fits).then(|| {
            let style = Style::stroke(token, 1.0).filled(Token::Surface);
            labelled_box(scene, rect, style, &[(&[word], SMALL.token(token))]);
            rect
        })
    }

    /// Draws a client with its latest operation, which is red if it was stale or has failed.
    fn draw_client(&self, scene: &mut Scene, id: NodeId) {
        let ViewInput { snapshot, judgement, names, .. } = self.picture;
        let rect = self.layout.clients[id.index() - snapshot.servers];
        let all = judgement.operations();
        let begun = &all[..all.partition_point(|op| op.invoked <= snapshot.at)];
        let latest = begun.iter().rfind(|op| op.id.client == id);
        let failed = latest.is_some_and(|op| match op.ended_by(snapshot.at) {
            Some(Outcome::Refused | Outcome::Unknown) => true,
            Some(_) => op.stale.is_some(),
            None => false,
        });
        let token = if failed { Token::Red } else { Token::Ink };
        let home = snapshot.nodes[id.index()].home;
        let line = if failed { Style::stroke(token, 2.5) } else { HAIR };
        scene.line(rect.nearest(self.place(home)), self.place(home), line);
        let (name, short) = (text::client(*names, id), names.name(id));
        let result = latest.map(|op| text::operation_labels(op, snapshot.at)).unwrap_or_default();
        let size = if rect.h >= 42.0 && rect.w >= 110.0 { 14.0 } else { 13.0 };
        let lines: [(&[&str], TextStyle); 2] = [
            (&[&name, &short], TextStyle::new(size).bold()),
            (&result.each_ref().map(String::as_str), TextStyle::new(size).token(token)),
        ];
        let style = Style::stroke(token, 1.5).filled(Token::Surface);
        labelled_box(scene, rect, style, &lines[..=usize::from(latest.is_some())]);
        let doing = if latest.is_some() { &result[0] } else { "idle" };
        let label = format!("Client {short}, connected to {}, {doing}", names.name(home));
        scene.add_hit(Hit::new(target(*names, id), label, rect).symbol("client"));
    }
}
