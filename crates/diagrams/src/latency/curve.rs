//! Draws the lower part of the main picture: a bar for the read latency at each of five consistency
//! levels, from the weakest to the strongest.
//!
//! One line crosses the bars: the latency target, or without one the time that light needs. Two of
//! the levels take part in a *race*, in which two reads start together on the map above.

use super::bars::{Bar, FOOTER_HEIGHT, Row, Scale, Source};
use super::costs::{Costs, Strategy};
use super::measure::Median;
use super::params::{ConsistencyLevel, Params};
use super::race::Race;
use super::target::LatencyTarget;
use ConsistencyLevel as L;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Hit, Rect, Scene, TextStyle, number};

/// The levels that share each row. A row shows the selected level, or else its first.
const ROWS: [&[ConsistencyLevel]; 5] = [
    &[L::Eventual],
    &[L::Causal, L::MonotonicReads, L::ReadYourWrites, L::Prefix, L::Snapshot, L::Sequential],
    &[L::Bounded],
    &[L::Lease, L::Primary],
    &[L::ReadIndex, L::Log, L::Register, L::EPaxos],
];
/// The width above which the levels have their full names.
const LARGE_WIDTH: f32 = 800.0;
const NOTE: TextStyle = TextStyle::new(13.0).muted();

/// The data for the chart.
pub struct Curve<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The results of the auxiliary runs.
    pub costs: &'a Costs,
    /// The median latency of the reader's reads in the main run.
    pub median: Option<Median>,
    /// The latest race that has started.
    pub race: Option<&'a Race>,
    /// The time of the playhead.
    pub now: Time,
    /// True if the main run has faults, which the runs of the other levels lack.
    pub has_faults: bool,
}

impl Curve<'_> {
    /// Returns the height of the chart in a picture that fills `area`.
    pub fn height(area: Rect) -> f32 {
        (area.h * 0.42).clamp(140.0, 220.0)
    }

    /// Draws the chart into `area`, and returns its scale.
    pub fn draw(&self, area: Rect, scene: &mut Scene) -> Scale {
        let (settings, narrow) = (&self.params.values, area.is_narrow());
        let is_large = area.w > LARGE_WIDTH;
        let inner = area.inset(if narrow { 8.0 } else { 16.0 }, 0.0);
        let spans = [Fixed(if narrow { 20.0 } else { 24.0 }), Share(1.0), Fixed(FOOTER_HEIGHT)];
        let [title, body, footer] = inner.rows(spans, 0.0);
        let spans = match narrow {
            true => [Fixed(138.0), Fixed(0.0), Share(1.0), Fixed(46.0)],
            false => {
                [Fixed(if is_large { 204.0 } else { 140.0 }), Fixed(242.0), Share(1.0), Fixed(50.0)]
            }
        };
        let [names, notes, tracks, _] = body.columns(spans, 9.0);
        let bars = ROWS.map(|levels| {
            self.bar(if levels.contains(&settings.level) { settings.level } else { levels[0] })
        });
        self.draw_title(&bars, title, scene);
        let scale = Scale::new(tracks, &bars, self.params);
        let light = self.params.texts.sites().light_round_trip();
        let light = light.filter(|it| *it > Time::ZERO && settings.latency_target().is_none());
        for (index, bar) in bars.iter().enumerate() {
            let part = |column: Rect| column.row(index, ROWS.len(), 0.0);
            let line = |column| part(column).centered(column.w, 16.0);
            let note = (!narrow).then(|| line(notes));
            let text = TextStyle::new(if is_large { 14.0 } else { 13.0 });
            let row = Row {
                cell: part(body),
                name: line(names),
                note,
                value: None,
                is_brief: [!is_large, false],
                text,
            };
            let asks_leader = matches!(
                bar.strategy,
                Strategy::Read(L::Primary | L::Lease | L::ReadIndex | L::Log)
            );
            // Faults affect only the chosen level's bar, and can move its leader to another region.
            let may_have_moved = bar.strategy.is_used_by(settings) && settings.has_random_faults();
            let light = light.filter(|_| asks_leader && !may_have_moved);
            scale.draw(bar, &row, light, self.params, scene);
        }
        scale.label_target(body, scene);
        if let Some(light) = light {
            self.label_light(light, scale.x(light), footer, scene);
        }
        scale
    }

    fn draw_title(&self, bars: &[Bar], area: Rect, scene: &mut Scene) {
        let region = self.params.texts.sites().own_region_name();
        let (title, short_title) = if self.has_faults {
            (
                format!("Median read from {region} (faults in shaded row only)"),
                "Median (faults in shaded row only)",
            )
        } else if bars.iter().any(|bar| bar.source == Source::Formula) {
            (
                format!("Median read from {region} (~ marks a prediction)"),
                "Median (~ marks a prediction)",
            )
        } else {
            (format!("Median read from {region}, by consistency level"), "Median read by level")
        };
        scene.fit_text(area, &[&title, short_title], NOTE);
    }

    /// Returns a level's bar. The run on screen measures the selected level.
    fn bar(&self, level: ConsistencyLevel) -> Bar {
        let (strategy, settings) = (Strategy::Read(level), &self.params.values);
        let is_selected = level == settings.level;
        let measured = |latency, source| Bar { strategy, latency, source, elapsed: None };
        let bar = match self.median.filter(|_| is_selected) {
            Some(Median::Answered(median)) => measured(median, Source::Shown),
            Some(Median::Failed) => measured(Time::ZERO, Source::Failed),
            // The title promises faults in the selected row, and auxiliary runs have none.
            None if is_selected && settings.has_random_faults() => {
                Bar::predicted(strategy, self.params)
            }
            None => Bar::of(strategy, self.params, self.costs),
        };
        let mut racers = self.race.into_iter().flat_map(|race| &race.reads);
        let racing = racers.find(|racer| racer.level == level && self.now < racer.read.ended);
        Bar { elapsed: racing.map(|racer| self.now - racer.read.invoked).or(bar.elapsed), ..bar }
    }

    /// Names the line at `x` that marks the speed of light.
    fn label_light(&self, time: Time, x: f32, footer: Rect, scene: &mut Scene) {
        let sites = self.params.texts.sites();
        let (leader, time) = (sites.region_name(sites.leader), number::duration(time.as_us()));
        let text = format!("Light in fibre needs {time} to {leader} and back");
        let width = text_width(&text, NOTE.font).min(footer.w);
        // The text is centred under the line, as far as the width of the chart allows.
        let left = (x - width / 2.0).min(footer.right() - width).max(footer.x);
        let room = Rect { x: left, w: width, ..footer };
        let rect = scene.fit_text(room, &[&text, &format!("Light needs {time}")], NOTE.middle());
        scene.add_hit(Hit::pointer_only(LatencyTarget::Floor, text, rect).symbol("impossible"));
    }
}
