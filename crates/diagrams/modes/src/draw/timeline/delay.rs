//! Labels the periods in which a replica's mode was wrong: late reactions and false alarms.

use super::{Picture, ROW_GAP, Timeline};
use crate::diagram::duration_text;
use crate::draw::draw_mode_bar;
use crate::fault;
use crate::periods::{self, ModePeriod};
use diagram_kit::bars;
use diagram_kit::parts::label::{first_fit, try_fit};
use i18n::tr;
use machine::{NodeId, Time};
use scene::metrics::text_width;
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// The smallest width of the bar of a false alarm.
const MARK_WIDTH: f32 = 3.0;
/// The height of the bracket below a bar.
const BRACKET_HEIGHT: f32 = 6.0;
/// The space beside a bracket's label that other labels leave free.
const LABEL_MARGIN: f32 = 12.0;
/// The sizes of a bracket's label as multiples of the timeline's text, largest first.
const LABEL_SCALES: [f32; 3] = [1.6, 1.3, 1.0];

impl Timeline<'_> {
    /// Measures the latest period in which a replica was unaware, and marks its latest false alarm,
    /// below the row of its modes.
    pub(super) fn measure_wrong_modes(&self, scene: &mut Scene, row: Rect, server: NodeId) {
        let Picture { params, report, periods: all, .. } = self.picture;
        // A false alarm can end at the instant at which it began.
        let bar_of = |it: ModePeriod| {
            bars::span(&self.lanes, row, it.start, it.end.max(it.start + Time::us(1)))
        };
        let own = || all.iter().filter(|period| period.server == server);
        let ongoing = own().next_back().copied().filter(ModePeriod::is_cut_off_in_normal_mode);
        let unnoticed = || own().copied().rfind(ModePeriod::is_cut_off_in_normal_mode);
        if let Some(period) =
            ongoing.or_else(|| periods::last_detection_period(own())).or_else(unnoticed)
            && let Some(bar) = bar_of(period)
        {
            let delay = duration_text(period.length());
            self.draw_bracket(scene, bar, &[&tr!("unaware for {delay}"), tr!("unaware")]);
        }
        let alarms = fault::false_alarms(report, all, params.detection).into_iter();
        let alarm = alarms.filter(|it| it.server == server).max_by_key(|it| it.start);
        if let Some(bar) = alarm.and_then(bar_of) {
            let mark = Rect::around(bar.center(), bar.w.max(MARK_WIDTH) / 2.0, bar.h / 2.0);
            draw_mode_bar(scene, mark, periods::DEGRADED, true);
            self.draw_bracket(scene, mark, &[tr!("false alarm")]);
        }
    }

    /// Draws a bracket below a bar, with the largest label that fits.
    fn draw_bracket(&self, scene: &mut Scene, bar: Rect, wordings: &[&str]) {
        let (bounds, top) = (scene.bounds(), bar.bottom() + ROW_GAP);
        let y = top + BRACKET_HEIGHT;
        let mut fits = |text: &str, scale: f32| {
            let style = TextStyle::new(scale * self.text.font.size).bold().middle();
            let half = text_width(text, style.font) / 2.0 + 2.0;
            let x = bar.center().x.min(bounds.right() - half).max(bounds.x + half);
            let at = Point::new(x, y + 3.0 + 0.6 * style.font.size);
            let label = try_fit(scene, bounds, at, &[text], style.color(Color::Red));
            scene.reserved.extend(label.map(|it| it.inset(-LABEL_MARGIN, 0.0)));
            label.is_some()
        };
        if wordings.iter().any(|text| LABEL_SCALES.iter().any(|scale| fits(text, *scale))) {
            let bar = Rect::around(bar.center(), bar.w.max(BRACKET_HEIGHT) / 2.0, 0.0);
            let corners = [(bar.x, top), (bar.x, y), (bar.right(), y), (bar.right(), top)];
            let corners = corners.map(|(x, y)| Point::new(x, y));
            scene.path().polyline(corners).draw(Style::stroke(Color::Red, 2.0));
        }
    }

    /// Marks the latest period in which a replica was cut off but in normal mode, or else its
    /// latest false alarm. Returns `None` if neither is in view.
    pub(super) fn draw_delay(&self, scene: &mut Scene, row: Rect, server: NodeId) -> Option<()> {
        let Picture { params, report, periods: all, .. } = self.picture;
        let own = || all.iter().filter(|period| period.server == server);
        let ongoing = own().next_back().copied().filter(ModePeriod::is_cut_off_in_normal_mode);
        let false_alarm = || {
            let alarms = fault::false_alarms(report, all, params.detection);
            alarms.into_iter().filter(|it| it.server == server).max_by_key(|it| it.start)
        };
        let detected = periods::last_detection_period(own());
        let unnoticed = || own().copied().rfind(ModePeriod::is_cut_off_in_normal_mode);
        let period = ongoing.or(detected).or_else(false_alarm).or_else(unnoticed)?;
        let bar = bars::span(&self.lanes, row, period.start, period.end)?;
        let (name, delay) = (report.name(server), duration_text(period.length()));
        let wordings = if ongoing.is_some() {
            vec![tr!("{name} has not noticed for {delay}"), tr!("unaware for {delay}")]
        } else if detected.is_some() {
            vec![tr!("{name} took {delay} to notice"), tr!("{delay} to notice"), delay]
        } else if period.is_cut_off() {
            vec![tr!("unaware for {delay}")]
        } else {
            vec![
                tr!("false alarm: a majority was reachable").to_owned(),
                tr!("false alarm").to_owned(),
            ]
        };
        let [left, right] = [bar.x, bar.right()].map(|x| Point::new(x, bar.center().y));
        let (line, reach) = (Style::stroke(Color::Red, 1.25), bar.h / 2.0 + ROW_GAP);
        for end in [left, right] {
            scene.line(end.offset(0.0, -reach), end.offset(0.0, reach), line.dotted());
        }
        scene.line(left, right, Style::stroke(Color::Red, 2.0));
        let wordings: Vec<&str> = wordings.iter().map(String::as_str).collect();
        self.annotate(scene, bar, &wordings, self.text.bold().color(Color::Red));
        if ongoing.is_none() && detected.is_some() {
            self.draw_timer_start(scene, &period, left);
        }
        Some(())
    }

    /// Explains a delay that is shorter than the timeout, whose timer was running before the `fault`.
    fn draw_timer_start(&self, scene: &mut Scene, delay: &ModePeriod, fault: Point) {
        let Picture { params, report, .. } = self.picture;
        let start = delay.end.saturating_sub(params.detection);
        if start.as_us() <= self.lanes.from_us
            || start + Time::us(500) > delay.start
            || fault::is_paused(report, delay)
        {
            return;
        }
        let at = Point::new(self.lanes.x(start.as_us()), fault.y);
        let [timeout, time] = [params.detection, delay.start - start].map(duration_text);
        let text = tr!("the {timeout} timeout began {time} earlier");
        let (wordings, style) =
            ([&*text, tr!("timeout began")], TextStyle::new(13.0).muted().end());
        if try_fit(scene, scene.bounds(), at.offset(-8.0, 0.0), &wordings, style).is_some() {
            scene.line(at, fault, Style::stroke(Color::Gray, 2.0));
            scene.circle(at, 3.0, Style::fill(Color::Gray));
        }
    }

    /// Writes a note to the right of `object`, or else to its left.
    fn annotate(&self, scene: &mut Scene, object: Rect, wordings: &[&str], style: TextStyle) {
        let (bounds, y) = (scene.bounds(), object.center().y);
        let (right, left) = (Point::new(object.right() + 5.0, y), Point::new(object.x - 7.0, y));
        try_fit(scene, bounds, right, wordings, style)
            .or_else(|| first_fit(scene, bounds, left, wordings, style.end()));
    }
}
