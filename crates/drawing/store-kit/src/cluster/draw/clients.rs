//! The clients in the picture of a cluster, with their links and their notes.

use super::large_cluster::LargeCluster;
use super::{ViewInput, target};
use crate::cluster::client_box::{ClientBox, latest_operation};
use crate::cluster::text_alternative::situation;
use crate::cluster::{ClientOperation, text};
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::parts::label::{extent, try_fit};
use diagram_kit::parts::pill::pill;
use diagram_kit::parts::text::attributes;
use diagram_kit::target::ClusterTarget;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::{Op, Outcome};
use scene::{Color, Hit, Point, Rect, Scene, TextStyle, metrics};

impl LargeCluster<'_> {
    /// Draws a client with its latest operation, and its link to the server asked.
    pub fn draw_client(&self, scene: &mut Scene, id: NodeId) {
        let ViewInput { snapshot, analysis, names, record, .. } = self.input;
        let rect = self.layout.clients[id.index() - snapshot.servers];
        let client = ClientBox::new(analysis.operations(), id, snapshot.at);
        let server = self.node(id).receiver;
        let (at_client, at_replica) = self.path((id, server), false);
        scene.line(at_client, at_replica, HAIRLINE);
        let name = text::client(*names, id);
        client.draw(scene, rect, [&name, &names.name(id)]);
        // This region lies under the client's own, so that a highlight can name the failure.
        let latest = latest_operation(analysis.operations(), id, snapshot.at);
        if let Some(failure @ (Outcome::Refused | Outcome::Unknown)) =
            latest.and_then(|it| it.ended_by(snapshot.at))
        {
            let symbol = if failure == Outcome::Refused { "refused" } else { "unknown" };
            scene.add_hit(
                Hit::pointer_only(target(*names, id), &client.activity[0], rect).symbol(symbol),
            );
        }
        let label =
            attributes(&[&client.label(&name, server), &situation(snapshot, analysis, record, id)]);
        scene.add_hit(Hit::new(target(*names, id), label, rect).symbol("client"));
    }

    /// Explains the answer to a client's read in a note above the client, if that has room.
    pub fn draw_read_note(&self, scene: &mut Scene, id: NodeId) -> Option<Rect> {
        let (operations, now) = (self.input.analysis.operations(), self.input.snapshot.at);
        let read = latest_operation(operations, id, now).filter(|it| it.answered_by(now))?;
        let (text, color) = match self.input.cache_hit_time(id, now) {
            Some(_) => (tr!("from the cache").to_owned(), Color::Ink),
            None => (self.expected_value(read)?, Color::Blue),
        };
        let client = self.layout.clients[id.index() - self.input.snapshot.servers];
        let style = TextStyle::new(13.0).middle().color(color);
        let half_width = metrics::text_width(&text, style.font) / 2.0;
        let x = client.center().x.min(self.area.right() - half_width - 1.0);
        let at = Point::new(x.max(self.area.x + half_width + 1.0), client.y - 8.0);
        // The link of a client that is below its replica would cross the note.
        let is_beside = self.position(self.node(id).home).y >= client.y;
        let has_room = is_beside && self.has_room(scene, extent(at, &text, style), None);
        has_room.then(|| try_fit(scene, self.area, at, &[&text], style))?
    }

    /// Names the value that a script's stale read should have returned, if there is only one.
    fn expected_value(&self, read: &ClientOperation) -> Option<String> {
        read.stale.as_ref().filter(|it| self.input.is_scripted && it.versions == 1)?;
        let (write, value) =
            self.input.analysis.operations().iter().rev().find_map(|it| match it.op {
                Op::Write(key, value)
                    if read.op == Op::Read(key) && !read.answered_by(it.invoked) =>
                {
                    Some((it, value))
                }
                _ => None,
            })?;
        let assignment = text::value(value);
        write.answered_by(read.invoked).then(|| tr!("expected {assignment}"))
    }

    /// Marks a client with the number of its acknowledged writes that no replica stores any more.
    pub fn draw_lost_writes(&self, scene: &mut Scene, id: NodeId) {
        let ViewInput { snapshot, record, .. } = self.input;
        let lost = record.lost_writes.iter().take_while(|(at, ..)| *at <= snapshot.at);
        let count = lost.filter(|(_, write, _)| write.client == id).count();
        if count == 0 {
            return;
        }
        let texts = [
            tr!("{count} acknowledged write lost" | "{count} acknowledged writes lost" % count),
            tr!("{count} write lost" | "{count} writes lost" % count),
        ];
        let client = self.layout.clients[id.index() - snapshot.servers];
        let mut candidates = texts
            .iter()
            .flat_map(|text| [client.bottom() + 14.0, client.y - 14.0].map(|y| (text, y)));
        let drawn = candidates.find_map(|(text, y)| {
            let half_width =
                metrics::text_width(text, TextStyle::new(13.0).bold().font) / 2.0 + 9.0;
            let x = client.center().x.min(self.area.right() - half_width);
            let at = Point::new(x.max(self.area.x + half_width), y);
            let has_room = self.has_room(scene, Rect::around(at, half_width, 11.0), None);
            has_room.then(|| pill(scene, at, text, Color::Red, true)).flatten()
        });
        match drawn {
            Some(rect) => {
                let hit = Hit::pointer_only(ClusterTarget::LostWrites, &texts[0], rect);
                scene.add_hit(hit.symbol("lost-writes"));
            }
            None => scene.report_dropped(&[&texts[0]]),
        }
    }
}
