//! A *card* of the triangle: the processes of one run in a row, above their outcome.

use super::{Picture, flights, heading};
use crate::edges::EdgeRun;
use crate::finding::{Progress, Safety};
use crate::text;
use diagram_kit::agreement::actor;
use diagram_kit::agreement::notation::bit;
use diagram_kit::cast::{self, Status};
use diagram_kit::summary::CORNER_RADIUS;
use i18n::tr;
use machine::{NodeId, Time};
use scene::number::duration;
use scene::{Color, DrawnNetwork, DrawnNode, Hit, Point, Rect, Scene, Style};

/// The places of the processes.
#[derive(Clone, Copy)]
pub struct Seats {
    /// The row of the processes.
    pub row: Rect,
    /// The room above the row, in which messages travel.
    pub air: Rect,
    /// The number of processes.
    pub count: usize,
}

impl Seats {
    /// Returns the distance between two neighbours.
    pub fn pitch(self) -> f32 {
        (self.row.w / self.count as f32).min(self.row.h * 2.0)
    }

    /// Returns the body of a process.
    pub fn body(self, node: NodeId) -> Rect {
        let shift = (f32::from(node.0) - (self.count - 1) as f32 / 2.0) * self.pitch();
        let radius = self.row.h.min(self.pitch() - 3.0) / 2.0;
        Rect::around(Point::new(self.row.center().x + shift, self.row.center().y), radius, radius)
    }
}

/// Draws the outline of a card, which is dark if the reader has chosen it.
pub fn draw_outline(scene: &mut Scene, rect: Rect, is_chosen: bool) {
    let (color, width) = if is_chosen { (Color::Ink, 2.5) } else { (Color::Line, 1.25) };
    scene.rect(rect, CORNER_RADIUS, Style::stroke(color, width).filled(Color::Surface));
}

/// Draws the end of a run that is not the figure's own.
pub fn draw_ended(scene: &mut Scene, run: &EdgeRun, seats: Seats, outcome: Rect) {
    draw_processes(scene, run, seats);
    let (wordings, _) = describe(run, None);
    scene.fit_text(outcome, &wordings.each_ref().map(String::as_str), scene.typography().note);
}

/// Draws the figure's own run at the playhead, with its messages.
pub fn draw_playing(
    scene: &mut Scene,
    picture: &Picture<'_>,
    run: &EdgeRun,
    (seats, outcome): (Seats, Rect),
) {
    let (now, rounds) = (picture.now(), picture.report().rounds());
    let (wordings, color) = describe(run, rounds.as_ref().map(|it| it.shown_at(now).number));
    let style = scene.typography().label.bold().color(color);
    scene.fit_text(outcome, &wordings.each_ref().map(String::as_str), style);
    // The bar of the elapsed time is half full after 250 ms, and has room for any run.
    let bar = Rect { y: outcome.bottom(), h: 2.5, ..outcome.inset(outcome.w / 8.0, 0.0) };
    heading::draw_progress(bar, &[now + Time::us(1)], [now, now + Time::ms(250)], scene);
    draw_processes(scene, run, seats);
    match &rounds {
        Some(rounds) => flights::draw_votes(scene, rounds, now, seats),
        None => flights::draw_messages(scene, picture, seats),
    }
    let narrator = text::narrator(picture.params, picture.run);
    let processes = || (0..).map(NodeId).zip(&run.processes);
    for (node, process) in processes() {
        let hit = Hit::new(actor(node), narrator.describe_process(node), seats.body(node));
        scene.add_hit(hit.symbol(process.symbol));
    }
    picture.play.record(|all| {
        let nodes = processes().map(|(node, process)| DrawnNode {
            index: node.index(),
            target: actor(node),
            value: process.value.text.clone(),
            is_crashed: process.status == Status::Crashed,
        });
        all.push(DrawnNetwork::new(now.as_us(), nodes.collect()));
    });
}

fn draw_processes(scene: &mut Scene, run: &EdgeRun, seats: Seats) {
    for (node, process) in (0..).map(NodeId).zip(&run.processes) {
        cast::node_body(scene, seats.body(node), &process.value, process.status);
    }
}

/// Returns a long and a short wording of a run's outcome, and its colour. `round` is the round that
/// the four voters are playing.
fn describe(run: &EdgeRun, round: Option<u32>) -> ([String; 2], Color) {
    let only = |text: &str| [text.to_owned(), String::new()];
    let (value, count) = (run.finding.value.map_or_default(bit), run.losses);
    let has_crash = run.processes.iter().any(|it| it.status == Status::Crashed);
    let wordings = match (&run.finding.safety, run.finding.progress, round) {
        (Safety::Disagreement(_), ..) => only(tr!("they disagree")),
        (Safety::DoubleChoice(_), ..) => only(tr!("both chosen")),
        (Safety::Invalid(_), ..) => only(tr!("not valid")),
        (_, Progress::Decided(at), _) => {
            let time = duration(at.as_us());
            let wordings = match has_crash {
                true => [tr!("the rest decide {value} in {time}"), tr!("the rest decide {value}")],
                false => [tr!("all decide {value} in {time}"), tr!("all decide {value}")],
            };
            return (wordings, Color::Ink);
        }
        (_, Progress::Endless(_), Some(round)) => {
            [tr!("round {round}, still tied"), tr!("still tied").to_owned()]
        }
        (_, Progress::Endless(_), None) if run.has_voters => only(tr!("tied forever")),
        (_, Progress::Endless(_), None) => only(tr!("never decides")),
        (_, Progress::Stalled, _) if run.finding.value.is_some() => only(tr!("some are stalled")),
        (_, Progress::Stalled, _) if count > 0 && run.has_voters => [
            tr!("stalled, one vote lost" | "stalled, {count} votes lost" % count),
            tr!("stalled").to_owned(),
        ],
        (_, Progress::Stalled | Progress::NoMajority, _) => only(tr!("stalled")),
        (_, Progress::AllCrashed, _) => only(tr!("All have crashed")),
        (_, Progress::Running, Some(round)) => return (only(&tr!("round {round}")), Color::Ink),
        _ => return (only(tr!("undecided")), Color::Ink),
    };
    (wordings, Color::Red)
}
