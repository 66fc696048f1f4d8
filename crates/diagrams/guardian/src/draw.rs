//! Lays out the views other than the main picture, and draws the two runs' histories.

use super::ViewId;
use super::attempt::draw_slot;
use super::diagram::Guardian;
use super::evidence::Worth;
use super::finding::{Finding, invariant_verdict};
use super::pair::{Pair, retarget};
use super::params::Guard;
use super::target::GuardianTarget;
use diagram_kit::parts::label::first_fit;
use diagram_kit::parts::symbols::{MIDDLE, check_or_cross, symbol};
use figure::{Frame, LegendSymbol, Verdict};
use i18n::tr;
use machine::Time;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle, number};
use store_kit::cluster::DrawContext;
use store_kit::cluster::shared_view::{CLUSTER, HISTORY, LOGS, MESSAGES};

/// The legend symbols that only this diagram uses.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("stopped", tr!(const "step that the mechanism would have prevented"), |scene| {
        draw_prevented_mark(scene, MIDDLE);
    }),
    symbol("evidence", tr!(const "piece of evidence"), |scene| {
        draw_slot(scene, SLOT, Some(Worth::Valid));
    }),
    symbol("unsound", tr!(const "evidence that proves nothing"), |scene| {
        draw_slot(scene, SLOT, Some(Worth::Invalid));
    }),
    symbol("missing", tr!(const "missing evidence"), |scene| draw_slot(scene, SLOT, None)),
];

const SLOT: Rect = Rect::new(MIDDLE.x - 7.0, MIDDLE.y - 7.0, 14.0, 14.0);
const TEXT: TextStyle = TextStyle::new(13.0);
const HAIRLINE: Style = Style::stroke(Color::Line, 1.25);
/// The width that the heading of a view takes, with margins.
const HEADING_WIDTH: f32 = 140.0;

fn draw_prevented_mark(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Triangle, 5.0, Style::fill(Color::Red));
}

/// The data that the views draw.
pub struct Picture<'a> {
    /// The main run and the views that all cluster diagrams share.
    pub context: DrawContext<'a, Guardian>,
    /// The control run.
    pub pair: &'a mut Pair,
    /// The time at the playhead.
    pub now: Time,
}

impl Picture<'_> {
    /// Draws the view that `frame` asks for, other than the main picture.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) {
        let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(bounds, 0.0, Style::fill(Color::Surface));
        let view = match ViewId::of(frame) {
            ViewId::Cluster => CLUSTER,
            ViewId::Messages => MESSAGES,
            ViewId::Logs => LOGS,
            _ => return self.draw_both_runs(bounds, frame.zoom, scene),
        };
        self.context.draw_view(view, bounds, frame.zoom, scene);
    }

    /// Draws the run without the mechanism above the run with it.
    fn draw_both_runs(&mut self, area: Rect, zoom: f32, scene: &mut Scene) {
        self.pair.control.seek(self.now);
        let footer_height = if area.is_narrow() { 52.0 } else { 36.0 };
        let (runs, footer) = area.split_top(area.h - footer_height);
        let DrawContext { run, monitor, params, play } = &mut self.context;
        // Without clients there is no history, so the two runs show their messages.
        let view = if params.guard == Guard::Pbft { MESSAGES } else { HISTORY };
        let (top, bottom) = runs.split_top((runs.h / 2.0).round());
        for (on, area) in [(false, top), (true, bottom)] {
            let (control, first_hit) = (&mut self.pair.control, scene.hits.len());
            let [own, other] = if on == params.on {
                monitor.draw_view(run, (view, area, zoom), *play, scene);
                [monitor.report(run, self.now), control.report(self.now)]
            } else {
                control.monitor.draw_view(&control.run, (view, area, zoom), *play, scene);
                retarget(&mut scene.hits[first_hit..]);
                [control.report(self.now), monitor.report(run, self.now)]
            };
            let (finding, verdict) =
                Finding::of(params.guard, &own, &|| Some(invariant_verdict(params.guard, &other)));
            draw_verdict(scene, area, on, finding, &verdict);
        }
        scene.line(Point::new(area.x, bottom.y), Point::new(area.right(), bottom.y), HAIRLINE);
        self.draw_prevented_step(footer, scene);
    }

    /// Describes the step that the mechanism would have prevented, once it has happened.
    fn draw_prevented_step(&self, area: Rect, scene: &mut Scene) {
        scene.is_provisional |= self.pair.bisection.next_trial().is_some();
        let step = self.pair.bisection.step();
        let Some((time, description)) = step.filter(|(time, _)| *time <= self.now) else { return };
        let time = number::seconds(time.as_us(), 3);
        let text = tr!("The mechanism would have prevented the step at {time} s: {description}.");
        draw_prevented_mark(scene, Point::new(area.x + 19.0, area.y + 10.0));
        let room = Rect::new(area.x + 31.0, area.y + 2.0, area.w - 42.0, area.h - 2.0);
        scene.fit_text_top(room, &[&text], TEXT);
        scene.add_hit(
            Hit::new(GuardianTarget::PreventedStep, text, area.inset(12.0, 0.0)).symbol("stopped"),
        );
    }
}

/// Names a run and its verdict, beside the heading of its view.
fn draw_verdict(scene: &mut Scene, area: Rect, on: bool, finding: Finding<'_>, verdict: &Verdict) {
    let name = if on { tr!("With the mechanism") } else { tr!("Without the mechanism") };
    let (result, holds) = match finding {
        Finding::Untested | Finding::Unanswered(_) => (tr!("not tested yet"), None),
        Finding::Holds(_) => (tr!("the invariant holds"), on.then_some(true)),
        Finding::Violated(_) => (tr!("the invariant is violated"), Some(false)),
    };
    let at = Point::new(area.x + HEADING_WIDTH + 16.0, area.y + 17.0);
    let texts = [&*tr!("{label}: {value}", label = name, value = result), name];
    let Some(rect) = first_fit(scene, area, at, &texts, TEXT.bold()) else { return };
    let mark_center = at.offset(-11.0, 0.0);
    if let Some(holds) = holds {
        check_or_cross(scene, mark_center, holds);
    }
    let rect = rect.union(Rect::around(mark_center, 6.0, 6.0));
    scene.add_hit(Hit::pointer_only(
        GuardianTarget::verdict(on),
        verdict.explanation.clone(),
        rect,
    ));
}
