//! Draws the strip above the chart: the regions that the reader's last read passed through.

use super::diagram::Store;
use super::target::LatencyTarget;
use crate::kit::cluster::{ClientOperation, ClusterMonitor, Run};
use crate::kit::geography::Sites;
use machine::{NodeId, Time};
use scene::metrics::ellipsize;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The largest number of hops that the strip has room for.
const HOPS_MAX: usize = 4;

/// The messages between regions that a read waited for.
pub struct Route {
    latency: Time,
    /// The sender, the receiver and the delay of each message, in time order.
    hops: Vec<(NodeId, NodeId, Time)>,
}

impl Route {
    /// Returns the route of a finished read, unless its messages are too old to have been kept.
    pub fn of(
        read: &ClientOperation,
        sites: &Sites,
        run: &Run<Store>,
        watch: &ClusterMonitor,
    ) -> Option<Self> {
        let mut path = watch.critical_path(run, read);
        if path.first()?.sent > path.last()?.sent {
            path.reverse();
        }
        let hops = path.iter().map(|it| (it.ends.0, it.ends.1, it.ended - it.sent));
        let hops = hops.filter(|hop| sites.region_of(hop.0) != sites.region_of(hop.1)).collect();
        Some(Self { latency: read.ended? - read.invoked, hops })
    }
}

/// Returns the letter by which menus and the other views name a replica.
pub fn letter(server: usize) -> char {
    char::from(b'A' + server as u8)
}

/// Draws a route as a chain of processes, each with its role and region, and the delay of each
/// message on its arrow. Replicas have roles only if `leader` is known.
pub fn draw(
    route: Option<&Route>,
    sites: &Sites,
    leader: Option<NodeId>,
    area: Rect,
    scene: &mut Scene,
) {
    let narrow = area.w < 620.0;
    let text =
        TextStyle::new(if area.w >= 800.0 && area.h >= 70.0 && !narrow { 15.0 } else { 13.0 });
    let inner = area.inset(if narrow { 6.0 } else { 16.0 }, 0.0);
    let (head, chain) =
        if narrow { inner.split_top(20.0) } else { inner.split_left(text.font.size * 13.0) };
    let title = route.map_or_else(
        || "No recent read".to_owned(),
        |route| format!("Your last read: {}", number::duration(route.latency.as_us())),
    );
    scene.text_middle(Point::new(head.x, head.center().y), title, text.bold());
    let Some(Route { hops, .. }) = route else { return };
    if !(1..=HOPS_MAX).contains(&hops.len()) {
        let note = match hops.len() {
            0 => "It waited for no other region.".to_owned(),
            count => format!("It waited for {count} messages between regions."),
        };
        return scene.text_middle(Point::new(chain.x, chain.center().y), note, text);
    }
    let (step, size) = ((chain.w / (hops.len() + 1) as f32).min(170.0), text.font.size);
    let y = chain.center().y - size * 0.6;
    let stop = |index: usize| Point::new(chain.x + step * (index as f32 + 0.5), y);
    for (index, node) in [hops[0].0].into_iter().chain(hops.iter().map(|hop| hop.1)).enumerate() {
        let is_home = index % hops.len() == 0 && sites.region_of(node) == sites.clients[sites.from];
        let role = match leader {
            _ if node.index() >= sites.servers.len() => "client".to_owned(),
            Some(leader) if leader == node => format!("leader {}", letter(node.index())),
            _ if is_home && narrow => "client".to_owned(),
            _ if is_home => format!("client, via {}", letter(node.index())),
            Some(_) => format!("follower {}", letter(node.index())),
            None => format!("replica {}", letter(node.index())),
        };
        let region = &sites.matrix.regions()[sites.region_of(node)].name;
        let region = ellipsize(region, text.font, step - 4.0);
        scene.circle(stop(index), 4.0, Style::fill(Token::Ink));
        scene.text_middle(stop(index).offset(0.0, size), role, text.bold().middle());
        scene.text_middle(stop(index).offset(0.0, size * 2.1), region, text.muted().middle());
    }
    for (index, (_, _, delay)) in hops.iter().enumerate() {
        let (from, to) = (stop(index).offset(8.0, 0.0), stop(index + 1).offset(-8.0, 0.0));
        let head = [to.offset(-7.0, -4.0), to, to.offset(-7.0, 4.0)];
        scene.path().polyline([from, to]).polyline(head).draw(Style::stroke(Token::Ink, 1.5));
        let at = from.lerp(to, 0.5).offset(0.0, -0.8 * size);
        scene.text_middle(at, number::duration(delay.as_us()), text.middle());
    }
    let label = "The messages between regions that your last read waited for";
    scene.add_hit(Hit::pointer_only(LatencyTarget::Route, label, chain).symbol("waited"));
}
