//! Runs a short scenario on a product that already stores the value 1.

use scenario::{Operation, Reply};

/// Performs statements, which semicolons separate, and returns their requests.
fn requests(settings: &str, statements: &str) -> Vec<Operation> {
    let lines: Vec<_> = statements.split(';').map(str::trim).collect();
    let text = format!("pacelc?{settings}&stored=on\n{}", lines.join("\n"));
    let run = scenario::perform(&text, catalogue::ENTRIES)
        .unwrap_or_else(|error| panic!("{text}\n{error:?}"));
    run.history.into_iter().filter(|request| request.line.is_some()).collect()
}

/// Returns one word for each request: `ok`, the value read, `refused`, or `none` without a result.
pub fn results(settings: &str, statements: &str) -> String {
    let word = |request: &Operation| match request.reply {
        Some(Reply::Written) => "ok".to_owned(),
        Some(Reply::Read(value)) => value.to_string(),
        Some(Reply::Siblings) => "siblings".to_owned(),
        Some(Reply::Refused) => "refused".to_owned(),
        Some(Reply::Unknown) | None => "none".to_owned(),
    };
    requests(settings, statements).iter().map(word).collect::<Vec<_>>().join(" ")
}

/// Returns the duration of each request in milliseconds. All of them must succeed.
pub fn durations(settings: &str, statements: &str) -> Vec<u64> {
    let duration = |request: &Operation| {
        assert!(matches!(request.reply, Some(Reply::Written | Reply::Read(_))), "{request:?}");
        (request.ended.unwrap() - request.invoked).as_us() / 1_000
    };
    requests(settings, statements).iter().map(duration).collect()
}
