//! The space-time view of a cluster: a lane for each process, with messages as slanted lines.

use super::{ViewInput, cut_shade, message_style};
use crate::kit::cluster::record::EventKind;
use crate::kit::cluster::text;
use crate::kit::lanes::{self, HAIR, MessageLine, SpaceTime};
use crate::kit::parts::label::is_free;
use crate::kit::target::ClusterTarget;
use machine::{NodeId, Time};
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

/// Draws the lanes into `area`.
pub fn draw(picture: &ViewInput<'_>, area: Rect, scene: &mut Scene) {
    let rect = Rect::new(area.x + 44.0, area.y + 38.0, area.w - 60.0, area.h - 62.0);
    let plot = Plot::new(picture, rect);
    match plot.lines.every {
        1 => super::heading(scene, area, "MESSAGES"),
        every => scene.heading(area, &format!("1 MESSAGE IN {every}")),
    }
    cut_shade(picture, scene, rect, |at: Time| plot.lines.lanes.x(at.as_us()));
    plot.lines.draw_axis(scene, area);
    lanes::limit_axis(scene, picture.messages_since);
    plot.draw_names(scene);
    scene.clip(Rect { x: rect.x - 3.0, w: rect.w + 6.0, ..rect }, |scene| {
        plot.draw_messages(scene);
        plot.draw_moments(scene);
    });
    lanes::playhead(scene, &plot.lines.lanes, plot.lines.now);
}

/// With more processes, clients have no lanes of their own.
const LANES_MAX: usize = 16;

/// The input and layout for one drawing of the space-time view.
struct Plot<'a> {
    picture: &'a ViewInput<'a>,
    lines: SpaceTime,
    /// The process of each lane. Replicas are in order, and each client follows its home replica.
    order: Vec<NodeId>,
}

impl<'a> Plot<'a> {
    fn new(picture: &'a ViewInput<'a>, rect: Rect) -> Self {
        let snapshot = picture.snapshot;
        let all = snapshot.nodes.len();
        let shown = if all <= LANES_MAX { all } else { snapshot.servers };
        let mut order = Vec::new();
        for server in 0..snapshot.servers {
            let home = NodeId(server as u8);
            order.push(home);
            let guests = (snapshot.servers..shown).filter(|&at| snapshot.nodes[at].home == home);
            order.extend(guests.map(|at| NodeId(at as u8)));
        }
        let mut lane_of = vec![None; all];
        for (lane, node) in order.iter().enumerate() {
            lane_of[node.index()] = Some(lane);
        }
        let (from, to) = picture.span();
        let (from_us, to_us) = (from.as_us(), to.as_us());
        let lanes = Lanes { rect, count: order.len(), from_us, to_us };
        let ended = snapshot.crossings.iter().filter(|crossing| crossing.ended >= from).count();
        let messages = ended + snapshot.flights.len();
        Self { picture, lines: SpaceTime::new(lanes, lane_of, snapshot.at, messages), order }
    }

    fn is_server(&self, node: NodeId) -> bool {
        node.index() < self.picture.snapshot.servers
    }

    fn draw_names(&self, scene: &mut Scene) {
        let lanes = &self.lines.lanes;
        let every = (14.0 / lanes.height()).ceil().max(1.0) as usize;
        let rect = lanes.rect;
        for (lane, &node) in self.order.iter().enumerate() {
            let (y, server) = (lanes.y(lane), self.is_server(node));
            let style = if server { HAIR } else { HAIR.dotted() };
            scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), style);
            let name = self.picture.names.name(node);
            let what = if server { "Replica" } else { "Client" };
            let place = Rect::around(Point::new(rect.x - 16.0, y), 14.0, lanes.height() / 2.0);
            let target = super::target(self.picture.names, node);
            let hit = Hit::pointer_only(target, format!("{what} {name}"), place);
            scene.add_hit(hit.symbol(if server { "replica" } else { "client" }));
            if lane.is_multiple_of(every) {
                let lettering = TextStyle::new(if server { 13.0 } else { 11.0 }).middle();
                let lettering = if server { lettering.bold() } else { lettering.muted() };
                let at = Point::new(rect.x - 16.0, y);
                scene.text_middle(at, name, lettering);
            }
        }
    }

    fn draw_messages(&self, scene: &mut Scene) {
        let snapshot = self.picture.snapshot;
        let from = self.picture.span().0;
        let shown = snapshot.crossings.iter().filter(|crossing| crossing.ended >= from);
        let ended = shown.map(|crossing| MessageLine {
            id: crossing.id,
            ends: crossing.ends,
            sent: crossing.sent,
            until: crossing.ended,
            lost: crossing.lost,
            look: message_style(crossing.kind),
        });
        let flying = snapshot.flights.iter().map(|flight| MessageLine {
            id: flight.id,
            ends: flight.ends,
            sent: flight.sent,
            until: flight.due,
            lost: flight.doomed,
            look: message_style(flight.kind),
        });
        let (ended, flying): (Vec<MessageLine>, Vec<MessageLine>) =
            (ended.collect(), flying.collect());
        self.lines.draw_messages(scene, &ended, &flying);
    }

    /// Crashes, restarts and elections, on their lanes.
    fn draw_moments(&self, scene: &mut Scene) {
        let (from, _) = self.picture.span();
        let (moments, now) = (&self.picture.record.moments, self.picture.snapshot.at);
        let until = moments.partition_point(|moment| moment.at <= now);
        let mut down: Vec<(NodeId, Time)> = Vec::new();
        for moment in &moments[..until] {
            let node = moment.node;
            match moment.what {
                EventKind::Crashed | EventKind::Paused => {
                    down.retain(|(other, _)| *other != node);
                    down.push((node, moment.at));
                }
                EventKind::Restarted(_) | EventKind::Resumed => {
                    if let Some(index) = down.iter().position(|(other, _)| *other == node) {
                        let (_, start) = down.swap_remove(index);
                        self.lines.draw_absence(scene, node, (start.max(from), moment.at));
                    }
                }
                _ => {}
            }
            if moment.at >= from {
                self.draw_moment(scene, node, moment.at, &moment.what);
            }
        }
        for (node, start) in down {
            self.lines.draw_absence(scene, node, (start.max(from), now));
        }
    }

    fn draw_moment(&self, scene: &mut Scene, node: NodeId, at: Time, what: &EventKind) {
        let Some(at) =
            self.lines.position(node, at).filter(|at| at.x <= self.lines.lanes.rect.right())
        else {
            return;
        };
        let add = |sign, scene: &mut Scene| {
            let label = text::describe_event(self.picture.names, node, what);
            let hit = Hit::pointer_only(ClusterTarget::Event, label, Rect::around(at, 7.0, 7.0));
            scene.add_hit(hit.symbol(sign));
        };
        match what {
            EventKind::Led(term) => {
                let ring = Style::stroke(Token::Ink, 1.5).filled(Token::Surface);
                scene.mark(at, Shape::Circle, 5.5, ring);
                scene.mark(at, Shape::Circle, 2.5, Style::fill(Token::Ink));
                let label = format!("leads term {term}");
                let dy = if at.y < self.lines.lanes.rect.y + 18.0 { 14.0 } else { -6.0 };
                let (from, lettering) = (at.offset(8.0, dy), TextStyle::new(11.0));
                let width = metrics::text_width(&label, lettering.font);
                let paper = Rect::new(from.x - 2.0, from.y - 10.0, width + 4.0, 13.0);
                if self.lines.lanes.rect.covers(paper) && is_free(scene, paper) {
                    scene.rect(paper, 2.0, Style::fill(Token::Surface).alpha(220));
                    scene.text(from, label, lettering);
                }
                add("leader", scene);
            }
            EventKind::Crashed => {
                scene.mark(at, Shape::Cross, 5.0, Style::stroke(Token::Gray, 2.0));
                add("crashed", scene);
            }
            _ => {}
        }
    }
}
