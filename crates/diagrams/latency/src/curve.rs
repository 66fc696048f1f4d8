//! Declares the panes, and draws the pane `levels`: a bar for the read latency at each of a few
//! consistency levels, from the weakest to the strongest.
//!
//! One line crosses the bars: the latency target, or without one the time that light needs. Two of
//! the levels take part in a *race*, in which two reads start together on the map above.

use super::bars::{Bar, FOOTER_HEIGHT, Scale, Source};
use super::costs::{Costs, Strategy};
use super::diagram::is_scripted;
use super::journey::{Journey, Journeys};
use super::measure::Median;
use super::names;
use super::params::{ConsistencyLevel, Params};
use super::race::Race;
use super::target::LatencyTarget;
use i18n::tr;

use ConsistencyLevel as L;
use figure::Pane;
use figure::panes::{Place, SUMMARY};
use machine::{Ratio, Time};
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, Playback, Point, Rect, Scene, Style, TextStyle, number};

/// The id of the pane with the bars.
pub const LEVELS: &str = "levels";

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    Pane::new("stage", tr!(const "Map"), (290.0, 186.0))
        .about(tr!(const "A local read and a read at the chosen level race across a map.")),
    Pane {
        place: Place::Below,
        is_default: false,
        has_tab: false,
        ..Pane::new(LEVELS, tr!(const "Levels"), (290.0, 144.0))
            .about(tr!(const "Each consistency level has a bar for the time that its read takes."))
    },
    Pane {
        is_default: false,
        controls: &["scale", "level", "loss"],
        moves: false,
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0)).about(tr!(const "The consistency levels are on a logarithmic axis of time, each with its round trips."))
    },
];

/// The levels that share each row. A row shows the selected level, or else its first.
pub const ROWS: [&[ConsistencyLevel]; 5] = [
    &[L::Eventual],
    &[L::Causal, L::MonotonicReads, L::ReadYourWrites, L::Prefix, L::Snapshot, L::Sequential],
    &[L::Bounded],
    &[L::Lease, L::Primary],
    &[L::ReadIndex, L::Log, L::Register, L::EPaxos],
];
/// The rows of a narrow picture.
const NARROW_ROWS: [&[ConsistencyLevel]; 3] = [
    &[
        L::Eventual,
        L::Causal,
        L::MonotonicReads,
        L::ReadYourWrites,
        L::Prefix,
        L::Snapshot,
        L::Sequential,
    ],
    &[L::Bounded],
    &[L::ReadIndex, L::Lease, L::Primary, L::Log, L::Register, L::EPaxos],
];
const NOTE: TextStyle = TextStyle::new(13.0).muted();

/// The data for the chart.
pub struct Curve<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The results of the auxiliary runs.
    pub costs: &'a Costs,
    /// The median latency of the reader's reads in the main run.
    pub median: Option<Median>,
    /// The reader's reads in the whole main run.
    pub reads: &'a [Journey],
    /// The latest race that has started.
    pub race: Option<&'a Race>,
    /// The time of the playhead.
    pub now: Time,
    /// The control run of each other row, if the main run has faults.
    pub rows: &'a [(ConsistencyLevel, Journeys)],
    /// True if the run has faults.
    pub has_faults: bool,
}

impl Curve<'_> {
    /// Draws the chart into `area`, and returns its scale.
    pub fn draw(&self, area: Rect, play: Playback<'_>, scene: &mut Scene) -> Scale {
        let (settings, narrow) = (&self.params.values, area.is_narrow());
        let inner =
            area.centered(area.w, area.h.min(300.0)).inset(if narrow { 5.0 } else { 11.0 }, 0.0);
        let [header, body, footer] =
            inner.rows([Fixed(22.0), Share(1.0), Fixed(FOOTER_HEIGHT)], 0.0);
        let [names_width, notes_width] = match narrow {
            true => [146.0, 0.0],
            false => [if scene.print { 186.0 } else { 208.0 }, 120.0],
        };
        let [names, notes, tracks] =
            body.columns([Fixed(names_width), Fixed(notes_width), Share(1.0)], 8.0);
        let rows: &[_] = if narrow { &NARROW_ROWS } else { &ROWS };
        let shown =
            |row: &&[L]| if row.contains(&settings.level) { settings.level } else { row[0] };
        let levels: Vec<L> = rows.iter().map(shown).collect();
        let bars: Vec<Bar> = levels.iter().map(|level| self.bar(*level)).collect();
        scene.is_provisional |= bars.iter().any(|bar| bar.awaits(self.costs));
        self.draw_header(&bars, header, tracks, scene);
        let scale = Scale::new("trade-off", tracks, &bars, self.params, play);
        let light = self.params.texts.sites().light_round_trip();
        let light = light.filter(|it| *it > Time::ZERO && settings.latency_target().is_none());
        for (index, (level, bar)) in levels.into_iter().zip(&bars).enumerate() {
            let [cell, name, note] = [body, names, notes].map(|it| it.row(index, bars.len(), 0.0));
            self.draw_texts(level, name, note, scene);
            let asks_leader = matches!(level, L::Primary | L::Lease | L::ReadIndex | L::Log);
            // Faults can move the leader to another region.
            let may_have_moved = settings.has_random_faults();
            scale.draw(bar, cell, light.filter(|_| asks_leader && !may_have_moved), scene);
            scale.draw_ghost(bar, cell, play, scene);
            scene.add_hit(bar.hit(self.params, cell));
        }
        scale.label_target(body, scene);
        if let Some(light) = light {
            self.label_light(light, scale.x(light), footer, scene);
        }
        scale
    }

    /// Draws a level's name and its explanation, which goes below the name if `note` has no width.
    fn draw_texts(
        &self,
        level: ConsistencyLevel,
        mut name: Rect,
        mut note: Rect,
        scene: &mut Scene,
    ) {
        let (is_selected, has_own_column) = (level == self.params.values.level, note.w > 0.0);
        if !scene.print {
            let button = Point::new(name.x + 6.0, name.center().y);
            scene.circle(button, 5.5, Style::stroke(Color::Muted, 1.25));
            if is_selected {
                scene.circle(button, 3.0, Style::fill(Color::Ink));
            }
            name = name.split_left(19.0).1;
        }
        if !has_own_column {
            [name, note] = name.centered(name.w, 30.0).rows([Share(1.0), Share(1.0)], 0.0);
        }
        let short = if level.is_linearizable() { tr!("Linearizable") } else { "" };
        let style = if is_selected { TextStyle::new(13.0).bold() } else { TextStyle::new(13.0) };
        let line = |room: Rect| room.centered(room.w, 15.0);
        scene.fit_text(line(name), &[names::title(level), short], style);
        let explanations = names::explanations(Strategy::Read(level));
        scene.fit_text(line(note), &explanations[1..], NOTE);
    }

    /// Draws the heading of the bars, which start at the left edge of `tracks`.
    fn draw_header(&self, bars: &[Bar], area: Rect, tracks: Rect, scene: &mut Scene) {
        let [left, right] = [area.x, area.right()].map(|x| Point::new(x, area.bottom() - 1.0));
        scene.line(left, right, Style::stroke(Color::Line, 1.0));
        // The wait of one read can differ from the median in the tab "All levels".
        let [plain, with_faults] = match self.reads {
            [_] => [tr!("Wait of one read"), tr!("Wait of one read, with faults")],
            _ => [tr!("Median wait"), tr!("Median wait, with faults")],
        };
        let heading = if bars.iter().any(|bar| bar.source == Source::Formula) {
            tr!("~ marks a prediction")
        } else if !self.has_faults {
            plain
        } else if self.params.values.network.loss > Ratio::ZERO {
            tr!("Each row has its own losses")
        } else {
            with_faults
        };
        scene.fit_text(Rect { y: area.y, h: area.h, ..tracks }, &[heading, plain], NOTE);
    }

    /// Returns a level's bar. The run on screen measures the selected level.
    pub fn bar(&self, level: ConsistencyLevel) -> Bar {
        let (strategy, settings) = (Strategy::Read(level), &self.params.values);
        let measured = |median, source| Bar { strategy, median, source, elapsed: None };
        let (reads, median, source) = match self.rows.iter().find(|(own, _)| *own == level) {
            Some((_, run)) => (&run.reads[..], Median::of_reads(run, self.now), Source::Control),
            None if level == settings.level => (self.reads, self.median, Source::Shown),
            None => (&[][..], None, Source::Shown),
        };
        let first = reads.first().filter(|read| is_scripted(self.params) && read.value.is_some());
        if let Some(read) = first.filter(|read| self.now < read.ended) {
            let elapsed = Some(self.now.saturating_sub(read.invoked));
            let median = Some(Median::Answered(read.latency(), read.retries));
            return Bar { elapsed, ..measured(median, Source::Underway) };
        }
        // Auxiliary runs and predictions have no faults.
        let bar = match median.is_some() || self.has_faults {
            true => measured(median, source),
            false => Bar::of(strategy, self.params, self.costs),
        };
        let mut racers = self.race.into_iter().flat_map(|race| &race.reads);
        let racing = racers.find(|racer| racer.level == level && self.now < racer.read.ended);
        Bar { elapsed: racing.map(|racer| self.now - racer.read.invoked).or(bar.elapsed), ..bar }
    }

    /// Names the line at `x` that marks the speed of light.
    fn label_light(&self, time: Time, x: f32, footer: Rect, scene: &mut Scene) {
        let sites = self.params.texts.sites();
        let (leader, time) = (sites.region_name(sites.leader), number::duration(time.as_us()));
        let text = tr!("Light in fibre needs {time} to {leader} and back");
        let width = text_width(&text, NOTE.font).min(footer.w);
        // The text is centred under the line, as far as the width of the chart allows.
        let left = (x - width / 2.0).min(footer.right() - width).max(footer.x);
        let room = Rect { x: left, w: width, ..footer };
        let rect = scene.fit_text(room, &[&text, &tr!("Light needs {time}")], NOTE.middle());
        scene.add_hit(Hit::pointer_only(LatencyTarget::Floor, text, rect).symbol("impossible"));
    }
}
