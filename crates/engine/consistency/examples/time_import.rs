//! Times each phase of checking the history files that are named on the command line.

use consistency::import::{CheckOptions, Format, ModelName, load, parse};
use machine::Progress;
use std::ops::ControlFlow;
use std::time::Instant;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let budget = consistency::Budget { steps: u64::MAX, bytes: 1 << 30 };
    let options = CheckOptions { budget, ..CheckOptions::new(ModelName::Auto) };
    let parses_only = std::env::args().any(|argument| argument == "--parse");
    for file in std::env::args().skip(1).filter(|argument| argument != "--parse") {
        let start = Instant::now();
        let text = input::decode(std::fs::read(&file)?)?.text;
        let text = input::normalize(&text);
        let read = start.elapsed();
        if parses_only {
            let events = parse(&text, Format::Auto)?.len();
            println!(
                "{file}: {events} events, read by {read:.2?}, parsed by {:.2?}",
                start.elapsed()
            );
            continue;
        }
        let mut history = load(&text, Format::Auto, &options, &mut |_| ControlFlow::Continue(()))?;
        let loaded = start.elapsed();
        while history.checker.advance(400_000) == Progress::Working {}
        let (status, checked) = (history.checker.report().status, start.elapsed());
        println!(
            "{file}: {status:?}, read by {read:.2?}, loaded by {loaded:.2?}, checked by {checked:.2?}"
        );
    }
    Ok(())
}
