//! Draws one round of the adversary's run: the votes that reach each process in time.

use super::example_run::{draw_tag, process_hit};
use super::{Picture, round};
use crate::flp_triangle::run::delayed_vote;
use crate::kit::parts::label::first_fit;
use figure::run::Run as _;
use machine::{NodeId, NodeSet, Ratio};
use protocols::consensus::Bit;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The largest number of processes for which the table has room.
const PROCESSES_MAX: usize = 3;

/// The votes of one round, in the order of the processes.
pub struct Votes {
    round: u32,
    values: Vec<Bit>,
}

impl Votes {
    /// Returns the votes of the latest round, if the adversary alone decides which of them arrive.
    pub fn of(picture: &Picture<'_>) -> Option<Self> {
        let (params, run) = (picture.params, picture.run);
        let count = params.processes as usize;
        let has_faults = params.loss != Ratio::ZERO
            || !run.inputs().is_empty()
            || run.record().record.crashes(run.now()) > 0;
        let round = round::shown(picture).filter(|_| !has_faults && count <= PROCESSES_MAX)?;
        let vote = |node| round::history(picture, node).values.get(round as usize - 1).copied();
        let values = NodeSet::first(count).iter().map(vote).collect::<Option<_>>()?;
        Some(Self { round, values })
    }

    /// Draws a row for each receiver in `area`, and the headings of the columns above it.
    pub fn draw(&self, picture: &Picture<'_>, area: Rect, size: f32, scene: &mut Scene) {
        let (count, plain) = (self.values.len(), TextStyle::new(size));
        let (name, status) = (size * 3.9, size * 5.5);
        let step = ((area.w - name - status) / count as f32).clamp(4.0, 44.0);
        let column = |sender: NodeId| area.x + name + step * (sender.index() as f32 + 0.5);
        let heading = Point::new(area.x + name + step * count as f32 / 2.0, area.y - size * 1.9);
        let text = format!("Votes in round {}", self.round);
        first_fit(scene, scene.bounds(), heading, &[&text], plain.muted().middle());
        let pitch = area.h / count as f32;
        let half = (pitch / 2.0 - 2.0).min(step / 2.0 - 2.0).max(1.0);
        let votes = |node: NodeId, bit| self.values[node.index()] == bit;
        for receiver in NodeSet::first(count).iter() {
            let top = Point::new(column(receiver), area.y - size * 0.5);
            scene.text_middle(top, receiver.to_string(), plain.middle());
            let y = area.y + pitch * (receiver.index() as f32 + 0.5);
            let head = Rect::new(area.x, y - half, name, 2.0 * half);
            scene.text_middle(Point::new(head.x, y), format!("{receiver} hears"), plain);
            scene.add_hit(process_hit(picture, receiver, head).symbol("process"));
            let (delayed, mut heard) = (delayed_vote(count, receiver, &votes), [0, 0]);
            for (sender, &value) in NodeSet::first(count).iter().zip(&self.values) {
                let rect = Rect::around(Point::new(column(sender), y), step / 2.0 - 2.0, half);
                let symbol = if delayed == Some(sender) {
                    scene.rect(rect, 6.0, Style::stroke(Token::Orange, 1.5).dashed());
                    scene.text_middle(rect.center(), "late", TextStyle::new(13.0).middle());
                    "late"
                } else {
                    heard[usize::from(value)] += 1;
                    draw_tag(scene, rect, "value");
                    scene.text_middle(rect.center(), value.to_string(), plain.bold().middle());
                    "value"
                };
                let hit = Hit { focusable: false, ..process_hit(picture, sender, rect) };
                scene.add_hit(hit.symbol(symbol));
            }
            let has_majority = heard.iter().any(|&same| 2 * same > count);
            let at = Point::new(area.x + name + step * count as f32 + 5.0, y);
            scene.text_middle(at, if has_majority { "majority" } else { "no majority" }, plain);
        }
    }
}
