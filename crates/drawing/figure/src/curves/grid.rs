//! The values of a slider at which its curve is sampled, and their positions on the slider's track.

use params::{Kind, Scale, Spec};

/// The number of values along a slider, unless the slider has fewer.
const POINTS: u64 = 13;

/// Returns true if the parameter's control is a slider.
#[must_use]
pub fn is_slider(spec: &Spec) -> bool {
    !matches!(spec.kind, Kind::Switch | Kind::Choice(_) | Kind::Seed)
}

/// Returns evenly spaced, round values from one end of a slider to the other.
#[must_use]
pub fn values(spec: &Spec) -> Vec<u64> {
    let Spec { min, max, step, .. } = *spec;
    let value = |index: u64| {
        let share = index as f64 / (POINTS - 1) as f64;
        let exact = match spec.scale {
            Scale::Linear => min as f64 + (max - min) as f64 * share,
            Scale::Log => min as f64 * libm::pow(max as f64 / min as f64, share),
        };
        // Rounding to this unit keeps two significant digits: it is 100 for 4,730.
        let two_digit_unit = 10_u64.pow((exact as u64).max(10).ilog10() - 1);
        let unit = match spec.scale {
            Scale::Linear => two_digit_unit.max(step),
            // Durations and rates are finer than their steps, which only the keyboard uses.
            Scale::Log => two_digit_unit,
        };
        ((exact / unit as f64).round() as u64 * unit).clamp(min, max)
    };
    let mut values: Vec<u64> = (1..POINTS - 1).map(value).collect();
    values.insert(0, min);
    values.push(max);
    values.dedup();
    values
}

/// Returns the position of a value on the slider's track, from 0 to 1.
#[must_use]
pub fn position(spec: &Spec, value: u64) -> f32 {
    let [min, max, value] = [spec.min, spec.max, value].map(|it| it as f64);
    let share = match spec.scale {
        Scale::Linear => (value - min) / (max - min),
        Scale::Log => libm::log(value / min) / libm::log(max / min),
    };
    share.clamp(0.0, 1.0) as f32
}

#[cfg(test)]
mod tests {
    use super::*;
    use params::{ms, percent};

    fn texts(spec: Spec) -> String {
        values(&spec).into_iter().map(|it| spec.text(it)).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn values_are_round_and_include_both_ends() {
        let latency = Spec::new("lat", "", Kind::Duration, 0).range(ms(1)..=ms(500)).log();
        assert_eq!(
            texts(latency),
            "1ms 1.7ms 2.8ms 4.7ms 7.9ms 13ms 22ms 38ms 63ms 110ms 180ms 300ms 500ms"
        );
        let loss = Spec::new("loss", "", Kind::Share, 0).range(0..=percent(50));
        assert_eq!(texts(loss), "0% 4% 8% 13% 17% 21% 25% 29% 33% 38% 42% 46% 50%");
        let replicas = Spec::new("n", "", Kind::Count { unit: "replicas" }, 3).range(3..=9);
        assert_eq!(texts(replicas), "3 4 5 6 7 8 9");
    }
}
