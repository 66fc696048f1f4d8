//! The *barriers* of a panel: the zigzag lines along its [walls](super::cuts).

use super::cuts::homes;
use super::labels::{Label, Line, Placer, Subject};
use super::panel::Builder;
use figure::sketch::Message;
use i18n::tr;
use machine::Time;
use scene::{Color, Point, TEXT};

/// One zigzag line.
pub struct Barrier {
    pub line: Line,
    /// The times of its first and its last event in the row.
    times: [Time; 2],
}

impl Builder<'_> {
    pub fn barriers(&self) -> Vec<Barrier> {
        let mut barriers: Vec<Barrier> = Vec::new();
        for (index, (from, cuts)) in self.sketch.cuts.iter().enumerate() {
            let to = self.sketch.cuts.get(index + 1).map_or(Time::MAX, |(at, _)| *at);
            if *from == to || !self.axis.shows(*from, to) {
                continue;
            }
            let (left, right) =
                (self.axis.x(*from).unwrap_or(0.0), self.axis.x(to).unwrap_or(self.length));
            let times = self.times(*from, to);
            let order = &self.run_lanes.order;
            for position in (0..order.nodes.len()).filter(|it| order.has_wall(cuts, *it)) {
                let y = self.y(order.nodes[position]) - self.grid.pitch / 2.0;
                let line = (Point::new(left, y), Point::new(right, y));
                match barriers.iter_mut().find(|it| it.line.1 == line.0) {
                    Some(earlier) => (earlier.line.1, earlier.times[1]) = (line.1, times[1]),
                    None => barriers.push(Barrier { line, times }),
                }
            }
        }
        barriers
    }

    /// Returns the position of the first barrier on a lost message's way, if a cut link loses it.
    pub fn stopping_barrier(&self, message: &Message, barriers: &[Barrier]) -> Option<f32> {
        let link = homes(self.sketch, (message.from, message.to));
        let times = self.times(message.sent, message.ended);
        let at = times
            .into_iter()
            .find(|at| self.run_lanes.order.separates(self.sketch.cuts_at(*at), link))?;
        let (from, to) = (self.y(message.from), self.y(message.to));
        let present = barriers.iter().filter(|it| (it.times[0]..=it.times[1]).contains(&at));
        let between = present.map(|it| it.line.0.y).filter(|y| (y - from) * (to - y) > 0.0);
        between.min_by_key(|y| (y - from).abs() as u32)
    }

    /// Labels the barriers. Those that are present together share one label.
    pub fn label_barriers(barriers: &[Barrier], placer: &mut Placer<'_>) {
        for group in barriers.chunk_by(|a, b| b.times[0] < a.times[1] || a.times == b.times) {
            let lines: Vec<Line> = group.iter().map(|it| it.line).collect();
            let label = Label::new(tr!("partition"), TEXT.bold().color(Color::Red), group[0].times);
            placer.place(label, &Subject::Lines(&lines));
        }
    }
}
