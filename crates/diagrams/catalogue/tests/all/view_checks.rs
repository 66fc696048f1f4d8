//! The automatic checks of a view: cut or covered text, tangles, emptiness, a window that misses the
//! finding, flat charts, and names or colours that differ from those of the main picture.

mod tests;

use crate::first_screen::{SIZES, draw, draw_tabs};
use figure::curves::Curves;
use figure::{Cue, Figure, RunTarget, ValueRole};
use scene::metrics::text_width;
use scene::{Anchor, Color, Item, Point, Rect, Scene, Style};
use scene_checks::{Legibility, Validate};
use std::collections::BTreeSet;

/// The picture's size on a desktop and on a phone.
const DESKTOP_AND_PHONE: [(f32, f32); 2] = [SIZES[0], SIZES[2]];

/// The smallest legible font size, in pixels.
const TEXT_MIN: f32 = 11.0;

/// The area to which the two limits of a tangle refer: a square of 100 pixels.
const UNIT_AREA: f32 = 100.0 * 100.0;
const LABELS_MAX: f32 = 5.0;
const CROSSINGS_MAX: f32 = 1.0;

/// The smallest number of items in a picture that is more than a notice.
const ITEMS_MIN: usize = 8;

/// The number of narrated events up to the playhead that a time axis must contain.
const LAST_EVENTS: usize = 4;

/// The share of its largest value by which a quantity must change along a slider.
const VARIATION_MIN: f64 = 0.1;

/// The largest factor between the highest point of a curve and the next highest.
const OUTLIER_MAX: f64 = 5.0;

/// The kinds of problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    IllegibleText,
    Tangle,
    TextOnLine,
    Empty,
    MissesFinding,
    FlatChart,
    Outlier,
    OtherName,
    OtherColour,
}

/// Returns the problems of a view at the playhead, each with its description.
pub fn flaws(figure: &mut Figure, id: &str) -> Vec<(Flaw, String)> {
    let entry = figure.entry();
    let view = entry.view_index(Some(id)).expect(id);
    let mut found = Vec::new();
    if entry.is_many_runs(view) {
        let curves = figure.curves().expect("a diagram with curves");
        curves.complete(entry);
        found.extend(chart_flaws(&plots(curves)));
    }
    let mut cues = figure.narration_of(view).cues;
    cues.retain(|cue| cue.at <= figure.now());
    let newest = figure.report().values.into_iter().find(|it| it.role == ValueRole::Newest);
    let newest = newest.map_or_default(|it| it.text);
    for (width, height) in DESKTOP_AND_PHONE {
        // A page makes room for the whole sequence.
        let needed = figure.needed_height(view, width).unwrap_or(height);
        let scenes = draw_tabs(figure, view, (width, height.max(needed)));
        let stacked = figure.stacked_height(0, width).unwrap_or(height);
        let main = draw(figure, 0, (width, height.max(stacked)));
        let flaws = scenes.iter().flat_map(|scene| scene_flaws(scene, &main, &cues, &newest));
        found.extend(flaws.map(|(flaw, text)| (flaw, format!("at {width} px: {text}"))));
    }
    found
}

/// Returns the problems of a scene, given the main picture, the cues up to the playhead, and the
/// text of the newest value.
fn scene_flaws(scene: &Scene, main: &Scene, cues: &[Cue], newest: &str) -> Vec<(Flaw, String)> {
    let checks = [
        (Flaw::IllegibleText, illegible_texts(scene)),
        (Flaw::Tangle, tangles(scene)),
        (Flaw::TextOnLine, struck_texts(scene)),
        (Flaw::Empty, emptiness(scene)),
        (Flaw::MissesFinding, missed_events(cues, scene)),
        (Flaw::OtherName, other_names(scene, main)),
        (Flaw::OtherColour, other_colours(newest, scene)),
    ];
    checks.into_iter().flat_map(|(flaw, all)| all.into_iter().map(move |it| (flaw, it))).collect()
}

fn illegible_texts(scene: &Scene) -> Vec<String> {
    let unfitted = scene.unfitted.iter().map(|it| format!("{it:?}"));
    let others = [scene.illegible_texts(TEXT_MIN), scene.covered_texts()].concat();
    unfitted.chain(others).chain(scene.validate().err()).collect()
}

/// Returns each text with its position in the painting order, and the box of its capital letters.
pub fn texts(scene: &Scene) -> impl Iterator<Item = (usize, &str, Rect)> {
    scene.items.iter().enumerate().filter_map(|(order, item)| {
        let Item::Text { at, text, font, anchor, .. } = item else { return None };
        let (width, height) = (text_width(text, *font), 2.0 * font.baseline_offset());
        let left = match anchor {
            Anchor::Start => at.x,
            Anchor::Middle => at.x - width / 2.0,
            Anchor::End => at.x - width,
        };
        Some((order, text.as_str(), Rect::new(left, at.y - height, width, height)))
    })
}

fn is_opaque(style: Style) -> bool {
    style.alpha > u8::MAX / 2
}

/// A line that stands out, such as an arrow. Grids, lanes and idle links are pale.
struct StrongLine {
    /// The position in the painting order.
    order: usize,
    ends: [Point; 2],
    /// The area to which the line is clipped.
    clip: Rect,
}

fn strong_lines(scene: &Scene) -> Vec<StrongLine> {
    let (mut lines, mut clips) = (Vec::new(), vec![scene.bounds()]);
    for (order, item) in scene.items.iter().enumerate() {
        match *item {
            Item::Clip(rect) => clips.push(rect),
            Item::EndClip => _ = clips.pop(),
            Item::Line { from, to, style }
                if is_opaque(style) && style.stroke != Some(Color::Line) =>
            {
                lines.push(StrongLine { order, ends: [from, to], clip: clips[clips.len() - 1] });
            }
            _ => {}
        }
    }
    lines
}

/// Returns true if two lines cross at a distance from their ends.
fn cross([from, to]: [Point; 2], other: [Point; 2]) -> bool {
    let separates = |[start, end]: [Point; 2], points: [Point; 2]| {
        let [first, second] = points.map(|point| {
            let area =
                (end.x - start.x) * (point.y - start.y) - (end.y - start.y) * (point.x - start.x);
            area / start.distance(end)
        });
        first * second < 0.0 && first.abs().min(second.abs()) > 2.0
    };
    separates([from, to], other) && separates(other, [from, to])
}

fn tangles(scene: &Scene) -> Vec<String> {
    let is_slanted =
        |[from, to]: &[Point; 2]| (from.x - to.x).abs().min((from.y - to.y).abs()) > 1.0;
    let arrows: Vec<_> =
        strong_lines(scene).into_iter().map(|it| it.ends).filter(is_slanted).collect();
    let crossed = |(index, arrow): (usize, &[Point; 2])| {
        arrows[..index].iter().filter(|other| cross(*arrow, **other)).count()
    };
    let crossings = arrows.iter().enumerate().map(crossed).sum();
    let units = scene.width * scene.height / UNIT_AREA;
    [("labels", texts(scene).count(), LABELS_MAX), ("crossings", crossings, CROSSINGS_MAX)]
        .into_iter()
        .filter(|(_, count, limit)| *count as f32 > limit * units)
        .map(|(name, count, limit)| format!("{count} {name}, and room for {:.0}", limit * units))
        .collect()
}

/// Returns the texts through which a strong line runs, unless a filled shape hides the line there.
fn struck_texts(scene: &Scene) -> Vec<String> {
    let lines = strong_lines(scene);
    let hides = |item: &Item, point: Point| match *item {
        Item::Rect { rect, style, .. } => {
            style.fill.is_some() && is_opaque(style) && rect.contains(point)
        }
        Item::Circle { center, radius, style }
        | Item::Mark { at: center, size: radius, style, .. } => {
            style.fill.is_some() && is_opaque(style) && center.distance(point) <= radius
        }
        _ => false,
    };
    let is_struck = |rect: Rect| {
        lines.iter().any(|&StrongLine { order, ends: [from, to], clip }| {
            let steps = from.distance(to) as u16;
            (1..steps)
                .map(|step| from.lerp(to, f32::from(step) / f32::from(steps)))
                .filter(|point| clip.contains(*point) && rect.inset(1.0, 1.0).contains(*point))
                .any(|point| !scene.items[order..].iter().any(|item| hides(item, point)))
        })
    };
    texts(scene).filter(|it| is_struck(it.2)).map(|(_, text, _)| format!("{text:?}")).collect()
}

fn emptiness(scene: &Scene) -> Vec<String> {
    let is_empty = scene.items.len() < ITEMS_MIN || scene.is_provisional;
    is_empty.then(|| format!("{} items", scene.items.len())).into_iter().collect()
}

/// Checks that a view with a time axis shows the last narrated events, which lead to the finding.
fn missed_events(cues: &[Cue], scene: &Scene) -> Vec<String> {
    if scene.is_excerpt {
        return vec!["the sequence is incomplete".to_owned()];
    }
    let Some((start, end)) = scene.time_axis else { return Vec::new() };
    let is_outside = |cue: &&Cue| cue.until.as_us() < start || end < cue.at.as_us();
    cues.iter()
        .rev()
        .take(LAST_EVENTS)
        .filter(is_outside)
        .map(|cue| format!("{} s: {}", cue.at, cue.text))
        .collect()
}

/// Returns the ids of the processes in a picture.
fn processes(scene: &Scene) -> BTreeSet<&str> {
    let process = |hit| match scene::Target::decode(hit) {
        Some(RunTarget::Process(id)) => Some(id),
        _ => None,
    };
    scene.hits.iter().map(|hit| &hit.target).filter_map(process).collect()
}

/// Checks that a view writes the id of a server only if the main picture calls that server by its id.
fn other_names(scene: &Scene, main: &Scene) -> Vec<String> {
    let writes = |scene: &Scene, id: &str| {
        texts(scene)
            .any(|(_, text, _)| text.split(|c: char| !c.is_alphanumeric()).any(|word| word == id))
    };
    let (shown, in_main) = (processes(scene), processes(main));
    let differs = |id: &&&str| writes(scene, id) && !writes(main, id);
    shown.intersection(&in_main).filter(differs).map(|id| format!("the name {id}")).collect()
}

/// Checks that no solid blue node holds a value other than the newest.
fn other_colours(newest: &str, scene: &Scene) -> Vec<String> {
    let is_on_blue = |order: usize, rect: Rect| {
        let disc = scene.items[..order].iter().rev().find_map(|item| match *item {
            Item::Circle { center, radius, style } if center.distance(rect.center()) < radius => {
                style.fill.map(|fill| fill == Color::Blue && style.alpha == u8::MAX)
            }
            _ => None,
        });
        disc == Some(true)
    };
    let is_older = |text: &str| {
        let newest = newest.rsplit(' ').next().and_then(|it| it.parse::<u64>().ok());
        text.parse::<u64>().ok().zip(newest).is_some_and(|(value, newest)| value < newest)
    };
    texts(scene)
        .filter(|&(order, text, rect)| is_older(text) && is_on_blue(order, rect))
        .map(|(_, text, _)| format!("{text} has the colour of {newest}"))
        .collect()
}

/// A plot of a chart of many runs.
struct Plot<'a> {
    quantity: &'a str,
    is_stacked: bool,
    /// The means of each series, at the slider's stops.
    series: Vec<Vec<f64>>,
}

fn plots(curves: &Curves) -> Vec<Plot<'_>> {
    let (measure, curve) = (&curves.plan().measure, curves.plan().curve.as_ref().expect("a curve"));
    let means = |series: usize| {
        let estimates = curve.points.iter().filter_map(|it| curves.estimate(&it.link, series));
        estimates.map(|it| it.mean).collect()
    };
    let plots = measure.plots.iter().map(|plot| Plot {
        quantity: plot.quantity,
        is_stacked: plot.is_stacked,
        series: measure.indices(plot).into_iter().map(means).collect(),
    });
    plots.collect()
}

fn sorted(mut means: Vec<f64>) -> Vec<f64> {
    means.sort_by(f64::total_cmp);
    means
}

/// Checks that at least half of the plots vary along the slider, and that no point dwarfs all others.
fn chart_flaws(plots: &[Plot<'_>]) -> Vec<(Flaw, String)> {
    let varies = |means: &Vec<f64>| match sorted(means.clone())[..] {
        [least, .., most] => most - least > VARIATION_MIN * most,
        _ => false,
    };
    let flat = plots.iter().filter(|plot| !plot.series.iter().any(varies));
    let flat: Vec<_> = flat.map(|plot| plot.quantity).collect();
    let mut found = Vec::new();
    if 2 * flat.len() > plots.len() {
        found.push((Flaw::FlatChart, format!("{flat:?}")));
    }
    // Bands always fill the axis.
    for plot in plots.iter().filter(|plot| !plot.is_stacked) {
        let means = sorted(plot.series.concat());
        if matches!(means[..], [.., next, most] if most > OUTLIER_MAX * next) {
            found.push((Flaw::Outlier, plot.quantity.to_owned()));
        }
    }
    found
}
