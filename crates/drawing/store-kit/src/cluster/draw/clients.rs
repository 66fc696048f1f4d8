//! The clients in the picture of a cluster, with their notes.

use super::large_cluster::LargeCluster;
use super::{ViewInput, target};
use crate::cluster::client_box::{ClientBox, latest_operation};
use crate::cluster::text;
use crate::cluster::text_alternative::situation;
use diagram_kit::network::Actor;
use diagram_kit::parts::pill::pill;
use diagram_kit::parts::text::{attributes, name};
use diagram_kit::target::ClusterTarget;
use i18n::tr;
use machine::NodeId;
use protocols::store::client::Outcome;
use scene::{Color, Hit, Point, Rect, Scene, TextStyle, metrics};

impl LargeCluster<'_> {
    /// Returns a client with its latest operation. If that has failed, a region under the client's
    /// own lets a highlight name the failure.
    pub fn client(&self, scene: &mut Scene, id: NodeId) -> Actor {
        let ViewInput { snapshot, analysis, names, record, .. } = *self.input;
        let room = self.layout.clients[id.index() - snapshot.servers];
        let client = ClientBox::new(analysis.operations(), id, snapshot.at);
        let latest = latest_operation(analysis.operations(), id, snapshot.at);
        if let Some(failure @ (Outcome::Refused | Outcome::Unknown)) =
            latest.and_then(|it| it.ended_by(snapshot.at))
        {
            let symbol = if failure == Outcome::Refused { "refused" } else { "unknown" };
            let hit = Hit::pointer_only(target(names, id), &client.activity[0], room);
            scene.add_hit(hit.symbol(symbol));
        }
        let caption = text::client(names, id);
        let state = client.label(&caption, self.node(id).receiver);
        let label = attributes(&[&state, &situation(snapshot, analysis, record, id)]);
        let actor = client.actor((id, room), [&caption, &names.name(id)], label);
        Actor { name: name(names, id), ..actor }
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
