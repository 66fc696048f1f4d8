//! Finds the zoom at which a picture shows a chosen span of time.

use super::{PrintOptions, print_scene};
use crate::Figure;
use machine::Time;

/// The range of zooms to search. Its geometric middle is not 1, at which a view may choose its own
/// span.
const ZOOMS: (f32, f32) = (1e-4, 3e4);
/// The number of steps that narrows [`ZOOMS`] to about one part in 10,000.
const BISECTIONS: usize = 18;

/// The result of [`span_from`].
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    /// The value for [`PrintOptions::zoom`].
    pub zoom: f32,
    /// A sentence for the user, if the view cannot start at the requested time.
    pub note: Option<String>,
}

/// Finds the zoom at which the time axis reaches back from the playhead to `from`, or as close to
/// it as the view allows.
///
/// # Errors
/// Fails if the view has no time axis, or if `from` is not before the playhead.
pub fn span_from(figure: &mut Figure, options: &PrintOptions, from: Time) -> Result<Span, String> {
    let (now, views) = (figure.now(), figure.entry().views);
    let mut axis = |view, zoom| {
        let options = PrintOptions { view, zoom, legend: false, ..options.clone() };
        print_scene(figure, &options).time_axis
    };
    if axis(options.view, 1.0).is_none() {
        let others = views.iter().enumerate().filter(|(index, _)| axis(*index, 1.0).is_some());
        let others: Vec<&str> = others.map(|(_, view)| view.id).collect();
        return Err(if others.is_empty() {
            "this diagram has no view with a time axis".to_owned()
        } else {
            format!("this view has no time axis; the views with one are: {}", others.join(", "))
        });
    }
    if from >= now {
        return Err(format!("the span must start before the time of the picture, {now} s"));
    }
    // Each view has its own rule for its span, but the span never shrinks as the zoom grows.
    let mut start = |zoom| axis(options.view, zoom).map_or(0, |(start, _)| start);
    let (mut short, mut long) = ZOOMS;
    // The view cannot start earlier than it does at the largest zoom.
    let goal = from.as_us().max(start(long));
    for _ in 0..BISECTIONS {
        let middle = (short * long).sqrt();
        if start(middle) <= goal {
            long = middle;
        } else {
            short = middle;
        }
    }
    let ignores_zoom = start(ZOOMS.0) == start(ZOOMS.1);
    let zoom = if ignores_zoom { 1.0 } else { long };
    let reached = Time::us(start(zoom));
    let tolerance_us = (now - from).as_us() / 100;
    let is_close = reached.as_us().abs_diff(from.as_us()) <= tolerance_us;
    let note = (!is_close)
        .then(|| format!("This view cannot start at {from} s. The closest start is {reached} s."));
    Ok(Span { zoom, note })
}
