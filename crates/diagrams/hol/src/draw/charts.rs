//! The two charts of the current run: the stall time of each stream, and the data delivered over
//! time. With a second flow, they show each flow's received data and queueing delay instead.

use super::Picture;
use crate::comparison::names;
use crate::flows::{Flows, mean_wait};
use crate::run::QUIC;
use crate::target::{HolTarget, LaneId, lane_target};
use crate::text;
use figure::RunTarget;
use i18n::tr;
use machine::Time;
use scene::chart::{Axis, LineChart, Rule, Sample, Series, SeriesStyle, format_short};
use scene::number::duration;
use scene::{Color, Hit, Point, Rect, Scene, Shape};

/// The marker shape and colour of TCP and QUIC.
const MARKERS: [(Shape, Color); 2] = [(Shape::Circle, Color::Ink), (Shape::Square, Color::Orange)];
/// The marker shape and colour of TCP and of a second flow.
const FLOW_MARKERS: [(Shape, Color); 2] = [MARKERS[0], (Shape::Diamond, Color::Green)];
/// The height below which a chart has fewer ticks.
const LOW_CHART: f32 = 220.0;
/// The number of intervals at which the delivered data is sampled.
const SAMPLES: usize = 160;

impl Picture<'_> {
    /// Draws both charts: side by side in a wide area, and otherwise one above the other.
    pub(super) fn draw_charts(&self, area: Rect, scene: &mut Scene) {
        let area = area.inset(14.0, 8.0);
        let gap = 16.0;
        let is_wide = area.w > 1.2 * area.h;
        let (first, second) = if is_wide {
            let (left, right) = area.split_left((area.w - gap) / 2.0);
            (left, right.split_left(gap).1)
        } else {
            let (top, bottom) = area.split_top((area.h - gap) / 2.0);
            (top, bottom.split_top(gap).1)
        };
        if let Some(flows) = self.flows {
            self.draw_flows(flows, [first, second], scene);
        } else {
            self.draw_stalls(first, scene);
            self.draw_delivered(second, scene);
        }
    }

    /// Draws the received data and the queueing delay of both flows, up to the playhead.
    fn draw_flows(&self, flows: &Flows, areas: [Rect; 2], scene: &mut Scene) {
        let (mut received, mut queueing) = (Vec::new(), Vec::new());
        for (index, (flow, name)) in flows.records.iter().zip(names(flows)).enumerate() {
            let end = flows.done[index].unwrap_or(self.end);
            let times = (0..=SAMPLES as u64).map(|step| end * step / SAMPLES as u64);
            let data = times.map(|at| Sample::at(at.as_s_f64(), flow.kilobytes(at)));
            let waits = flow.waits.chunks(flow.waits.len().div_ceil(SAMPLES).max(1));
            let waits = waits
                .map(|it| Sample::at(it[it.len() - 1].0.as_s_f64(), mean_wait(it).as_ms_f64()));
            let curve =
                |samples| named_series(&name, SeriesStyle::Curve, FLOW_MARKERS[index], samples);
            received.push(curve(data.collect()));
            queueing.push(curve(waits.collect()));
        }
        let end = flows.done.map(|at| at.unwrap_or(self.end));
        let x = Axis::linear(tr!("Time (s)"), (0.0, end[0].max(end[1]).as_s_f64()), 6);
        let data_title = match flows.is_shared {
            true => tr!("Data received, shared link (kB)"),
            false => tr!("Data received, separate links (kB)"),
        };
        let charts = [
            (data_title, received, [0, 1].map(HolTarget::Received)),
            (tr!("Queueing delay (ms)"), queueing, [0, 1].map(HolTarget::Queueing)),
        ];
        for ((title, mut series, targets), area) in charts.into_iter().zip(areas) {
            // The axis covers the whole run, so that it keeps its scale during playback.
            let y = axis(title, &series, if area.h < LOW_CHART { 3 } else { 6 });
            for (curve, target) in series.iter_mut().zip(targets) {
                curve.samples.retain(|sample| sample.x <= self.now.as_s_f64());
                if let Some(last) = curve.samples.last_mut() {
                    (last.label, last.target) = (curve.name.clone(), target.into());
                }
            }
            LineChart { x: &x, y: &y, note: "", series: &series, rules: &[], selected: None }
                .draw(scene, area);
        }
    }

    /// Draws the stall time of each stream up to the playhead.
    fn draw_stalls(&self, area: Rect, scene: &mut Scene) {
        let mut series = Vec::new();
        for (transport, ((measured, name), marker)) in
            self.measured.iter().zip(text::transports()).zip(MARKERS).enumerate()
        {
            let sample = |(stream, stall): (usize, &Time)| Sample {
                label: tr!(
                    "Stream {stream} over {name}: stalled for {stall}",
                    stream = stream + 1,
                    stall = duration(stall.as_us())
                ),
                target: lane_target(HolTarget::Stream, transport, stream as u32),
                ..Sample::at(stream as f64, stall.as_ms_f64())
            };
            let samples = measured.stalls.iter().enumerate().map(sample).collect();
            series.push(named_series(name, SeriesStyle::Points, marker, samples));
        }
        let x = Axis::named(
            tr!("Stream"),
            (1..=self.workload.streams).map(|stream| stream.to_string()),
        );
        let y = axis(tr!("Time stalled (ms)"), &series, 5);
        LineChart { x: &x, y: &y, note: "", series: &series, rules: &[], selected: None }
            .draw_beside_a_table(scene, area);
    }

    /// Draws the data delivered up to the playhead, with the curve of a lossless run for
    /// comparison.
    fn draw_delivered(&self, area: Rect, scene: &mut Scene) {
        let size = |frame: u32| self.workload.frame(frame).len() as u32;
        let sample = |(at, bytes): (Time, u32)| Sample::at(at.as_s_f64(), f64::from(bytes) / 1e3);
        let mut series = Vec::new();
        for (transport, (lane, marker)) in self.lanes.iter().zip(MARKERS).enumerate() {
            let name = text::transports()[transport];
            let counts =
                self.cumulative(lane.deliveries.iter().map(|(at, frame)| (*at, size(*frame))));
            let seen = counts.into_iter().take_while(|(at, _)| *at <= self.now);
            let mut samples: Vec<Sample> = seen.map(sample).collect();
            if let Some(last) = samples.last_mut() {
                let kilobytes = format_short(last.y.unwrap_or_default());
                last.label = tr!("{name}: {kilobytes} kB delivered by {now} s", now = self.now);
                last.target = HolTarget::Curve(LaneId(transport)).into();
            }
            series.push(named_series(name, SeriesStyle::Curve, marker, samples));
        }
        // A frame is due when it would have arrived without loss.
        let due =
            (0..).zip(&self.lanes[QUIC].due).filter_map(|(frame, at)| Some(((*at)?, size(frame))));
        let due = self.cumulative(due).into_iter().map(sample);
        let marker = (Shape::Circle, Color::Muted);
        series.push(named_series(
            tr!("without loss"),
            SeriesStyle::Expected,
            marker,
            due.collect(),
        ));
        let x = Axis::linear(tr!("Time (s)"), (0.0, self.end.as_s_f64()), 4);
        let y = axis(tr!("Data delivered (kB)"), &series, 5);
        let now = self.now.as_s_f64();
        let rules = [Rule::Moment(now)];
        let lines =
            LineChart { x: &x, y: &y, note: "", series: &series, rules: &rules, selected: None };
        let ends = (lines.point(area, now, 0.0), lines.point(area, now, y.range().end));
        self.add_playhead_hit(ends, scene);
        lines.draw_beside_a_table(scene, area);
    }

    /// Adds the hit region of the playhead.
    fn add_playhead_hit(&self, (from, to): (Point, Point), scene: &mut Scene) {
        let label = tr!("The playhead, at {now} s", now = self.now);
        let rect = Rect::around(from.lerp(to, 0.5), 4.0, 10.0);
        let hit = Hit::pointer_only(RunTarget::Playhead, label, rect);
        scene.add_hit(hit.along(from, to).symbol("playhead"));
    }

    /// Returns the running total of `events` at evenly spaced times across the run.
    fn cumulative(&self, events: impl Iterator<Item = (Time, u32)>) -> Vec<(Time, u32)> {
        let interval_us = self.end.as_us().div_ceil(SAMPLES as u64).max(1);
        let mut counts = vec![0; SAMPLES + 1];
        for (at, count) in events {
            counts[(at.as_us().div_ceil(interval_us) as usize).min(SAMPLES)] += count;
        }
        let mut sum = 0;
        let totals = counts.into_iter().enumerate().map(|(index, count)| {
            sum += count;
            (Time::us(index as u64 * interval_us), sum)
        });
        totals.collect()
    }
}

fn named_series(
    name: &str,
    trace: SeriesStyle,
    (shape, color): (Shape, Color),
    samples: Vec<Sample>,
) -> Series {
    Series { name: name.to_owned(), trace, shape, color, samples }
}

/// Returns an axis from zero to the largest value.
fn axis(title: &str, series: &[Series], ticks_max: usize) -> Axis {
    let values = series.iter().flat_map(|series| &series.samples).filter_map(|sample| sample.y);
    Axis::linear(title, (0.0, values.fold(0.0, f64::max)), ticks_max)
}
