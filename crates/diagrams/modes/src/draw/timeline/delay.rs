//! Labels the periods in which a replica's mode was wrong: late reactions and false alarms.

use super::{Picture, ROW_GAP, Timeline};
use crate::diagram::duration_text;
use crate::fault;
use crate::periods::{self, ModePeriod};
use diagram_kit::bars;
use diagram_kit::parts::label::{first_fit, try_fit};
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

impl Timeline<'_> {
    /// Labels the latest period in which a replica was unaware, and its latest false alarm, in the
    /// row of its modes. A label that its bar cannot hold precedes that bar.
    pub(super) fn label_wrong_modes(&self, scene: &mut Scene, row: Rect, server: NodeId) {
        let Picture { params, report, periods: all, .. } = self.picture;
        let mut label = |period: ModePeriod, wordings: &[&str]| {
            let end = period.end.max(period.start + Time::us(1));
            let Some(bar) = bars::span(&self.lanes, row, period.start, end) else { return };
            let style = self.text.bold();
            if !bars::label(scene, bar, wordings, style.color(scene::tokens::text_on(Color::Red))) {
                let at = Point::new(bar.x - 4.0, bar.center().y);
                // A bare number would seem to describe the previous bar.
                try_fit(
                    scene,
                    row,
                    at,
                    &wordings[..wordings.len().min(2)],
                    style.color(Color::Red).end(),
                );
            }
        };
        let own = || all.iter().filter(|period| period.server == server);
        let ongoing = own().next_back().copied().filter(ModePeriod::is_cut_off_in_normal_mode);
        let unnoticed = || own().copied().rfind(ModePeriod::is_cut_off_in_normal_mode);
        if let Some(period) =
            ongoing.or_else(|| periods::last_detection_period(own())).or_else(unnoticed)
        {
            let delay = duration_text(period.length());
            label(period, &[&tr!("unaware for {delay}"), tr!("unaware"), &delay]);
        }
        let alarms = fault::false_alarms(report, all, params.detection).into_iter();
        if let Some(alarm) = alarms.filter(|it| it.server == server).max_by_key(|it| it.start) {
            label(alarm, &[tr!("false alarm")]);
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
            vec![tr!("{name} took {delay} to notice"), tr!("{delay} to notice")]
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
