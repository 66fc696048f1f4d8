//! The check of the option `ranges`, which narrows sliders, as in `for:0s..8s/500ms,r:1..5`.
//!
//! `web/js/element/ranges.js` follows the same rules, and `tests/ranges.json` has the cases that both
//! must pass.

use figure::Figure;
use figure::curves::grid::is_slider;
use params::{LARGEST, Spec};
use std::collections::BTreeSet;

/// The units that the element can read.
const UNITS: [&str; 8] = ["", "us", "ms", "s", "min", "%", "x", "×"];

/// Checks that each range fits its slider, and contains the figure's value.
pub fn check(ranges: &str, figure: &Figure) -> Result<(), String> {
    let mut keys = BTreeSet::new();
    for item in ranges.split(',').map(str::trim).filter(|item| !item.is_empty()) {
        let in_item = |message| format!("ranges: {item}: {message}");
        let key = check_range(item, figure).map_err(in_item)?;
        if !keys.insert(key) {
            return Err(in_item(format!("{key} has two ranges")));
        }
    }
    Ok(())
}

/// Checks one range, and returns its key.
fn check_range(item: &str, figure: &Figure) -> Result<&'static str, String> {
    let syntax = "expected KEY:MIN..MAX or KEY:MIN..MAX/STEP";
    let (key, rest) = item.split_once(':').ok_or(syntax)?;
    let (min, rest) = rest.split_once("..").ok_or(syntax)?;
    let (max, step) = rest.split_once('/').map_or((rest, None), |(max, step)| (max, Some(step)));
    let spec = slider(key.trim(), figure)?;
    let (min, max) = (amount(spec, min)?, amount(spec, max)?);
    let step = step.map(|step| amount(spec, step)).transpose()?;
    if min >= max {
        return Err("the minimum must be below the maximum".to_owned());
    }
    if min < spec.min || max > spec.range_max() {
        let (min, max) = (spec.text(spec.min), spec.text(spec.range_max()));
        return Err(format!("the range must lie within {min}..{max}"));
    }
    if step.is_some_and(|step| !(max - min).is_multiple_of(step)) {
        return Err("the step must divide the range into equal parts".to_owned());
    }
    let value = figure.param_value(spec.id).unwrap_or_default();
    if !(min..=max).contains(&amount(spec, &value)?) {
        return Err(format!("the run's value {value} is outside the range"));
    }
    Ok(spec.id)
}

/// Returns the slider with this key or slider name. Among several, it is the one that the run has.
fn slider(word: &str, figure: &Figure) -> Result<&'static Spec, String> {
    let entry = figure.entry();
    let named = entry.controls_named(word).into_iter().filter(|spec| is_slider(spec));
    named.min_by_key(|spec| !spec.applies(|id| figure.param_value(id))).ok_or_else(|| {
        let sliders = entry.specs.iter().filter(|spec| is_slider(spec));
        let ids: Vec<_> = sliders.map(|spec| spec.id).collect();
        let words = ids.iter().copied().chain(entry.slider_names().into_iter().map(|it| it.0));
        let nearest = params::nearest(word, words).filter(|nearest| *nearest != word);
        let hint = nearest.map_or_default(|nearest| format!("; did you mean {nearest:?}?"));
        format!("there is no slider {word:?}; the sliders are {}{hint}", ids.join(", "))
    })
}

/// Reads a number in the parameter's unit. It may lie outside the parameter's range, as a step does.
fn amount(spec: &Spec, text: &str) -> Result<u64, String> {
    let text = text.trim();
    let unit = text.trim_start_matches(|it: char| it.is_ascii_digit() || it == '.').trim_start();
    let is_plain = text.starts_with(|it: char| it.is_ascii_digit()) && UNITS.contains(&unit);
    let value =
        Spec { link_min: 0, interval_min: 0, link_max: LARGEST, ..*spec }.parse_strict(text).ok();
    let error = || format!("{text:?} is not a value such as {}", spec.text(spec.max));
    value.filter(|_| is_plain).ok_or_else(error)
}
