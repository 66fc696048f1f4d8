//! Draws the crashes of all servers in one lane, for a picture that would otherwise hide them.

use crate::cluster::{ClusterReport, Outage};
use diagram_kit::bars;
use diagram_kit::lanes::HAIRLINE;
use i18n::tr;
use machine::Time;
use scene::layout::Lanes;
use scene::{Color, Hit, Point, Rect, Scene, TextStyle, metrics};

/// The height of the lane.
pub const HEIGHT: f32 = 18.0;

/// The largest number of crashes that are drawn.
const CRASHES_MAX: usize = 60;
const TEXT: TextStyle = TextStyle::new(13.0);

/// Returns the crashes of servers between two times, including those after the playhead.
fn crashes(report: &ClusterReport<'_>, from: Time, to: Time) -> Vec<Outage> {
    let mut outages = report.record.outages(to);
    outages.retain(|it| it.is_crash && it.node.index() < report.servers() && it.to > from);
    outages.truncate(CRASHES_MAX);
    outages
}

/// Draws a bar for each downtime into the area of `lane`, and the lane's name into `head`. A crash
/// after the playhead is dashed.
pub fn draw(report: &ClusterReport<'_>, lane: &Lanes, head: Rect, scene: &mut Scene) {
    let (row, now_x) = (lane.rect, lane.x(report.now.as_us()));
    scene.fit_text(head, &[tr!("Crashes")], TEXT.bold());
    let crashes = crashes(report, Time::us(lane.from_us), Time::us(lane.to_us));
    let spans = crashes.iter().filter_map(|it| Some((it, bars::span(lane, row, it.from, it.to)?)));
    let spans: Vec<_> = spans.collect();
    // The line leaves gaps for the bars and their labels.
    let (y, mut free_from) = (row.center().y, row.x);
    let line = |scene: &mut Scene, from: f32, to: f32| {
        if from < to {
            scene.line(Point::new(from, y), Point::new(to, y), HAIRLINE.dotted());
        }
    };
    for (index, &(crash, bar)) in spans.iter().enumerate() {
        line(scene, free_from, bar.x);
        bars::draw_scheduled_box(scene, bar.inset(0.0, 3.0), Color::Red, now_x);
        let next = spans.get(index + 1).map_or(row.right(), |(_, next)| next.x);
        free_from = free_from.max(bar.right());
        let name = report.name(crash.node);
        if crash.from <= report.now {
            // The server's own region, if the picture has one, stays on top.
            let hit = Hit::pointer_only(report.actor(crash.node), tr!("{name} crashes"), bar);
            scene.hits.insert(0, hit);
        }
        let width = metrics::text_width(&name, TEXT.font);
        if free_from + width + 6.0 <= next {
            scene.text_middle(Point::new(free_from + 3.0, y), name, TEXT);
            free_from += width + 6.0;
        }
    }
    line(scene, free_from, row.right());
}
