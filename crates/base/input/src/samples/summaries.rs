//! Recognizes reports that summarize latencies. Their numbers are not samples.

use super::cells::lines;
use i18n::{tr, translate};

/// Appends advice to the reason for which a summary is rejected.
pub(super) fn with_advice(reason: &str) -> String {
    let advice = tr!(
        "Paste individual measurements, such as the replies of ping, or set the median and the \
         99th percentile directly."
    );
    format!("{reason} {advice}")
}

/// Words that all appear in one line of a report, with a description of that report.
const REPORTS: [(&[&str], &str); 15] = [
    (&["loss%", "avg"], MTR),
    (&["mtr_version"], MTR),
    (&[".|--"], MTR),
    (&["percentile", "totalcount"], HISTOGRAM),
    (&["#[mean"], HISTOGRAM),
    (&[",histf"], HISTOGRAM),
    (&["_bucket{"], PROMETHEUS),
    (&["traceroute", "hops max"], ROUTE),
    (&["tracing route to"], ROUTE),
    (&["min/avg/max"], PING),
    (&["minimum =", "maximum ="], PING),
    (&["thread stats", "stdev"], LOAD_TEST),
    (&["percentage", " served"], LOAD_TEST),
    (&["latency distribution:"], LOAD_TEST),
    (&["quantile=\""], STATISTICS),
];

const MTR: &str = tr!(const "a report of mtr, which has statistics for each hop of a route");
const HISTOGRAM: &str = tr!(const "an HdrHistogram report, which has percentiles and counts");
const PROMETHEUS: &str =
    tr!(const "a Prometheus histogram, which counts the samples in each range");
const ROUTE: &str = tr!(const "a traceroute, whose times belong to different hops");
const PING: &str = tr!(const "the summary of ping without its replies");
const LOAD_TEST: &str = tr!(const "the report of a load test, which has statistics");
const STATISTICS: &str = tr!(const "a list of statistics");

/// Returns the reason to refuse `text` if it is a summary. That is so if one line matches one of
/// the [`REPORTS`], or if most lines with digits are statistics, or hops of a traceroute.
pub(super) fn rejection_reason(text: &str) -> Option<String> {
    let mut numeric_lines = 0;
    let (mut statistic_lines, mut hop_lines) = (Vec::new(), Vec::new());
    for (line_number, line) in lines(text) {
        numeric_lines += usize::from(line.contains(|c: char| c.is_ascii_digit()));
        if !line.contains(|c: char| c.is_alphabetic() || c == '%') {
            continue;
        }
        let line = line.to_ascii_lowercase();
        let report = REPORTS.iter().find(|(words, _)| words.iter().all(|word| line.contains(word)));
        if let Some((_, report)) = report {
            return Some(rejection_message(report, line_number));
        }
        let mut words = line.split(|c: char| c.is_whitespace() || ",;:=|\"".contains(c));
        let first = words.find(|word| !word.is_empty()).unwrap_or_default();
        if is_statistic(first) && line.contains(|c: char| c.is_ascii_digit()) {
            statistic_lines.push(line_number);
        }
        // A hop has at least eight words: its number, an address, and three times with their `ms`.
        let words = || line.split_whitespace();
        if first.parse::<u8>().is_ok()
            && words().filter(|word| *word == "ms").count() == 3
            && words().count() > 7
        {
            hop_lines.push(line_number);
        }
    }
    [(STATISTICS, statistic_lines), (ROUTE, hop_lines)]
        .into_iter()
        .find(|(_, lines)| lines.len() * 2 > numeric_lines)
        .map(|(report, lines)| rejection_message(report, lines[0]))
}

fn rejection_message(report: &'static str, line: usize) -> String {
    let report = translate(report);
    with_advice(&tr!("This is {report} (line {line}). Its numbers are not samples."))
}

/// Returns true for the name of a statistic, such as `avg`, `p99`, `99th` or `50%`.
pub(super) fn is_statistic(word: &str) -> bool {
    const NAMES: &str = "avg average mean median min minimum max maximum stddev stdev std mdev sum \
                         total mittelwert durchschnitt summe moyenne promedio";
    let word = word.to_ascii_lowercase();
    // `p50`, `p75` and `p99` count as percentiles, but names such as `p1` and `p5` do not.
    let after_p =
        word.strip_prefix('p').filter(|rank| rank.starts_with(['5', '7', '9']) && rank.len() > 1);
    let rank = after_p.or(word.strip_suffix('%')).or(word.strip_suffix("th"));
    let is_rank = |rank: &str| rank.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    rank.is_some_and(|rank| !rank.is_empty() && is_rank(rank))
        || NAMES.split(' ').any(|name| name == word)
}
