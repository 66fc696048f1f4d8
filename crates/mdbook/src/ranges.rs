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
    let spec = slider(key.trim(), figure.entry().specs)?;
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

fn slider<'a>(key: &str, specs: &'a [Spec]) -> Result<&'a Spec, String> {
    let sliders = || specs.iter().filter(|spec| is_slider(spec));
    sliders().find(|spec| spec.id == key).ok_or_else(|| {
        let ids = sliders().map(|spec| spec.id).collect::<Vec<_>>().join(", ");
        format!("there is no slider {key:?}; the sliders are {ids}")
    })
}

/// Reads a number in the parameter's unit. It may lie outside the parameter's range, as a step does.
fn amount(spec: &Spec, text: &str) -> Result<u64, String> {
    let text = text.trim();
    let unit = text.trim_start_matches(|it: char| it.is_ascii_digit() || it == '.').trim_start();
    let is_plain = text.starts_with(|it: char| it.is_ascii_digit()) && UNITS.contains(&unit);
    let value = Spec { min: 0, link_max: LARGEST, ..*spec }.parse_strict(text).ok();
    let error = || format!("{text:?} is not a value such as {}", spec.text(spec.max));
    value.filter(|_| is_plain).ok_or_else(error)
}
