//! A *card* of the triangle: the processes of one run in a row, above their outcome.

use super::labels::{DECIDED, ENDLESS, INVALID, REST_DECIDED, STALLED, TWO_VALUES, UNDECIDED};
use super::{Picture, flights, heading};
use crate::edges::EdgeRun;
use crate::finding::{Progress, Safety};
use crate::text;
use diagram_kit::agreement::actor;
use diagram_kit::agreement::notation::bit;
use diagram_kit::cast::{self, Status};
use diagram_kit::summary::{CORNER_RADIUS, draw_wordings, outline_choice};
use figure::panes::Label;
use i18n::{tr, translate};
use machine::{NodeId, Time};
use scene::number::duration;
use scene::{Color, DrawnNetwork, DrawnNode, Hit, Point, Rect, Scene, Style, TextStyle};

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
    scene.rect(rect, CORNER_RADIUS, Style::stroke(Color::Line, 1.25).filled(Color::Surface));
    if is_chosen {
        outline_choice(scene, rect, CORNER_RADIUS);
    }
}

/// Draws the end of a run that does not play.
pub fn draw_ended(scene: &mut Scene, run: &EdgeRun, seats: Seats, outcome: Rect) {
    draw_processes(scene, run, seats);
    let (label, details) = describe(run, None);
    draw_outcome(scene, outcome, (label, &details), scene.typography().note);
}

/// Draws the figure's own run at the playhead, with its messages.
pub fn draw_playing(
    scene: &mut Scene,
    picture: &Picture<'_>,
    run: &EdgeRun,
    (seats, outcome): (Seats, Rect),
) {
    let (now, rounds) = (picture.now(), picture.report().rounds());
    let (label, details) = describe(run, rounds.as_ref().map(|it| it.shown_at(now).number));
    let color =
        if [DECIDED, REST_DECIDED, UNDECIDED].contains(&label) { Color::Ink } else { Color::Red };
    draw_outcome(scene, outcome, (label, &details), scene.typography().label.bold().color(color));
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

fn draw_outcome(scene: &mut Scene, room: Rect, (label, details): (Label, &str), style: TextStyle) {
    let wordings = [details, translate(label.text)];
    draw_wordings(scene, room, (&label, &wordings[usize::from(details.is_empty())..]), style);
}

/// Returns the label of a run's outcome, and a more exact wording if there is one. `round` is the round
/// that the four voters are playing.
fn describe(run: &EdgeRun, round: Option<u32>) -> (Label, String) {
    let (value, count) = (run.finding.value.map_or_default(bit), run.losses);
    let has_crash = run.processes.iter().any(|it| it.status == Status::Crashed);
    match (&run.finding.safety, run.finding.progress, round) {
        (Safety::Disagreement(_), ..) => (TWO_VALUES, tr!("they disagree").to_owned()),
        (Safety::DoubleChoice(_), ..) => (TWO_VALUES, tr!("both chosen").to_owned()),
        (Safety::Invalid(_), ..) => (INVALID, String::new()),
        (_, Progress::Decided(at), _) => match (has_crash, duration(at.as_us())) {
            (true, time) => (REST_DECIDED, tr!("the rest decide {value} in {time}")),
            (false, time) => (DECIDED, tr!("all decide {value} in {time}")),
        },
        (_, Progress::Endless(_), Some(round)) => (ENDLESS, tr!("round {round}, still tied")),
        (_, Progress::Endless(_), None) => (ENDLESS, String::new()),
        (_, Progress::Stalled, _) if run.finding.value.is_some() => {
            (STALLED, tr!("some are stalled").to_owned())
        }
        (_, Progress::Stalled, _) if count > 0 && run.has_voters => {
            (STALLED, tr!("stalled, one vote lost" | "stalled, {count} votes lost" % count))
        }
        (_, Progress::Stalled | Progress::NoMajority, _) => (STALLED, String::new()),
        (_, Progress::AllCrashed, _) => (STALLED, tr!("All have crashed").to_owned()),
        (_, Progress::Running, Some(round)) => (UNDECIDED, tr!("round {round}")),
        _ => (UNDECIDED, String::new()),
    }
}
