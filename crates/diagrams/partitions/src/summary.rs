//! Summarizes the false suspicion rate and detection time of many runs in a few sentences.

use consistency::analysis::statistics::Summary;
use figure::sentences;
use i18n::tr;
use scene::number;

/// Summarizes two metrics, if both were measured: `rate`, the false suspicions per minute and pair,
/// and `detect`, the detection time of one process in milliseconds.
pub fn summarize(summary_of: &dyn Fn(&str) -> Option<Summary>) -> Option<String> {
    let (rate, detect) = (summary_of("rate")?, summary_of("detect")?);
    Some(sentences(&mistake_sentence(rate), &detection_sentence(detect)))
}

fn mistake_sentence(rate: Summary) -> String {
    match rate.statistics {
        None => tr!("With these settings no node was monitored.").to_owned(),
        Some(values) if values.mean == 0.0 => {
            tr!("With these settings no node was falsely suspected in {count} run."
                | "With these settings no node was falsely suspected in {count} runs." % rate.n)
        }
        Some(values) => tr!(
            "With these settings one node falsely suspects a given other node every {interval} on \
             average.",
            interval = format_duration(60e6 / values.mean)
        ),
    }
}

fn detection_sentence(detect: Summary) -> String {
    let Some(values) = detect.statistics else {
        let key = "crash";
        return tr!("No crash was detected. The parameter {key} schedules one.");
    };
    let [median, p99] = [values.p50, values.p99].map(|ms| format_duration(ms * 1e3));
    // With fewer than 100 runs, the 99th percentile is the maximum.
    let detected = match detect.n {
        runs @ ..100 => tr!(
            "One node detects a crash within {median} in half of the runs, within {p99} in all \
             {runs}."
        ),
        _ => tr!(
            "One node detects a crash within {median} in half of the runs, within {p99} in 99 of \
             100."
        ),
    };
    if detect.skipped == 0 {
        return detected;
    }
    let missed = tr!("One more run ends without a detection."
        | "{count} more runs end without a detection." % detect.skipped);
    sentences(&detected, &missed)
}

/// Formats a duration in microseconds with a suitable unit.
fn format_duration(us: f64) -> String {
    let in_units = |unit_us: f64| {
        let value = us / unit_us;
        // A value that rounds to less than 10 gets one decimal.
        number::decimal(value, u32::from(value < 9.95))
    };
    // The units that are words start at 2, and never need a singular.
    match us {
        ..1e6 => format!("{} ms", in_units(1e3)),
        ..120e6 => format!("{} s", in_units(1e6)),
        ..7_200e6 => tr!("{number} minutes", number = in_units(60e6)),
        ..172_800e6 => tr!("{number} hours", number = in_units(3_600e6)),
        _ => tr!("{number} days", number = in_units(86_400e6)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summed(values: &[f64]) -> Summary {
        Summary::of(&values.iter().copied().map(Some).collect::<Vec<_>>())
    }

    #[test]
    fn numbers_become_sentences() {
        // One pair makes two mistakes in three minutes. Crashes are detected after 300 and 400 ms.
        let rate = summed(&[1.0, 1.0 / 3.0]);
        assert_eq!(
            mistake_sentence(rate),
            "With these settings one node falsely suspects a given other node every 90 s on \
             average."
        );
        let detect = summed(&[300.0, 400.0]);
        assert_eq!(
            detection_sentence(detect),
            "One node detects a crash within 300 ms in half of the runs, within 400 ms in all 2."
        );
        let many: Vec<_> = (1..=200).map(|ms| Some(f64::from(ms))).chain([None]).collect();
        assert_eq!(
            detection_sentence(Summary::of(&many)),
            "One node detects a crash within 100 ms in half of the runs, within 198 ms in 99 of \
             100. One more run ends without a detection."
        );
        assert!(detection_sentence(Summary::of(&[None])).starts_with("No crash was detected"));
        assert_eq!(
            [1.5e6, 600e6, 7.2e10].map(format_duration),
            ["1.5 s", "10 minutes", "20 hours"]
        );
    }

    #[test]
    fn a_rare_mistake_is_not_reported_as_none() {
        assert_eq!(
            mistake_sentence(summed(&[0.0, 0.0])),
            "With these settings no node was falsely suspected in 2 runs."
        );
        // One mistake in two runs of ten minutes with 72 pairs.
        let rare = summed(&[0.0, 1.0 / 720.0]);
        assert_eq!(
            mistake_sentence(rare),
            "With these settings one node falsely suspects a given other node every 24 hours on \
             average."
        );
    }
}
