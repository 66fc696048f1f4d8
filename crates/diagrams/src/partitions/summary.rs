//! Summarizes the false suspicion rate and detection time of many runs in one sentence.

use check::analysis::statistics::Summary;
use scene::number;

/// Summarizes two metrics, if both were measured: `rate`, the false suspicions per minute and pair,
/// and `detect`, the detection time of one process in milliseconds.
pub fn summarize(summary_of: &dyn Fn(&str) -> Option<Summary>) -> Option<String> {
    let (rate, detect) = (summary_of("rate")?, summary_of("detect")?);
    Some(format!("With these settings {}; {}.", mistake_clause(rate), detection_clause(detect)))
}

fn mistake_clause(rate: Summary) -> String {
    let Some(values) = rate.statistics else { return "no node was monitored".to_owned() };
    if values.mean == 0.0 {
        return format!("no node was falsely suspected in {} runs", rate.n);
    }
    let us = 60e6 / values.mean;
    format!("one node falsely suspects a given other node every {} on average", format_duration(us))
}

fn detection_clause(detect: Summary) -> String {
    let Some(values) = detect.statistics else {
        return "no crash was detected (the parameter crash schedules one)".to_owned();
    };
    let [median, p99] = [values.p50, values.p99].map(|ms| format_duration(ms * 1e3));
    // With fewer than 100 runs, the 99th percentile is the maximum.
    let share = if detect.n < 100 { format!("all {}", detect.n) } else { "99 of 100".to_owned() };
    let missed = match detect.skipped {
        0 => String::new(),
        missed => format!(", and in {missed} more not before the end"),
    };
    format!(
        "one node detects a crash within {median} in half of the runs, within {p99} in \
         {share}{missed}"
    )
}

/// Formats a duration in microseconds with a suitable unit.
fn format_duration(us: f64) -> String {
    let (unit_us, unit) = match us {
        ..1e6 => (1e3, "ms"),
        ..120e6 => (1e6, "s"),
        ..7_200e6 => (60e6, "minutes"),
        ..172_800e6 => (3_600e6, "hours"),
        _ => (86_400e6, "days"),
    };
    let value = us / unit_us;
    // A value that rounds to less than 10 gets one decimal.
    let decimals = u32::from(value < 9.95);
    format!("{} {unit}", number::decimal(value, decimals))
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
            mistake_clause(rate),
            "one node falsely suspects a given other node every 90 s on average"
        );
        let detect = summed(&[300.0, 400.0]);
        assert_eq!(
            detection_clause(detect),
            "one node detects a crash within 300 ms in half of the runs, within 400 ms in all 2"
        );
        let many: Vec<_> = (1..=200).map(|ms| Some(f64::from(ms))).chain([None]).collect();
        assert_eq!(
            detection_clause(Summary::of(&many)),
            "one node detects a crash within 100 ms in half of the runs, within 198 ms in 99 of \
             100, and in 1 more not before the end"
        );
        assert!(detection_clause(Summary::of(&[None])).starts_with("no crash was detected"));
        assert_eq!(
            [1.5e6, 600e6, 7.2e10].map(format_duration),
            ["1.5 s", "10 minutes", "20 hours"]
        );
    }

    #[test]
    fn a_rare_mistake_is_not_reported_as_none() {
        assert_eq!(mistake_clause(summed(&[0.0, 0.0])), "no node was falsely suspected in 2 runs");
        // One mistake in two runs of ten minutes with 72 pairs.
        let rare = summed(&[0.0, 1.0 / 720.0]);
        assert_eq!(
            mistake_clause(rare),
            "one node falsely suspects a given other node every 24 hours on average"
        );
    }
}
