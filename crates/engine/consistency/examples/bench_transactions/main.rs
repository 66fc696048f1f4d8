//! Prints the cost of reading and checking transactions, for 10,000 and 100,000 of each shape:
//! `cargo run --release -p consistency --example bench_transactions`.
//!
//! An argument selects the shapes whose names contain it, and a second one sets the larger size.
//! The measurements that `cargo xtask bench` compares with its goals are printed as JSON objects.

mod shapes;

use consistency::Status;
use consistency::history::transactions::IsolationLevel;
use consistency::history::verdict::Budget;
use consistency::import::{self, CheckOptions, Format, ModelName};
use machine::Progress;
use shapes::{SHAPES, Shape};
use std::ops::ControlFlow;
use std::time::Instant;

/// The cost of one check. The times are in seconds.
struct Cost {
    total: f64,
    reading: f64,
    longest_slice: f64,
    steps: u64,
    unknown_levels: usize,
}

fn check(shape: &Shape, text: &str) -> Cost {
    let budget = Budget { steps: u64::MAX, bytes: 1 << 30 };
    let options = CheckOptions { budget, ..CheckOptions::new(ModelName::Auto) };
    let start = Instant::now();
    let loaded = import::load(text, Format::Auto, &options, &mut |_| ControlFlow::Continue(()));
    let mut checker = loaded.expect("the history is valid").checker;
    let (reading, mut longest_slice, mut progress) =
        (start.elapsed().as_secs_f64(), 0.0_f64, Progress::Working);
    while progress == Progress::Working {
        let slice = Instant::now();
        progress = checker.advance(10_000);
        longest_slice = longest_slice.max(slice.elapsed().as_secs_f64());
    }
    let result = checker.report();
    let is_refuted = |&(level, status): &(_, _)| {
        Ok(level) == shape.holds.parse::<IsolationLevel>() && status == Status::Violated
    };
    assert!(!result.models.iter().any(is_refuted), "{}", shape.name);
    let unknown = result.models.iter().filter(|(_, status)| matches!(status, Status::Unknown(_)));
    let total = start.elapsed().as_secs_f64();
    Cost { total, reading, longest_slice, steps: result.steps, unknown_levels: unknown.count() }
}

/// Returns the fastest of five checks.
fn measure(shape: &Shape, size: u32) -> Cost {
    let text = (shape.generate)(size);
    (0..5)
        .map(|_| check(shape, &text))
        .min_by(|a, b| a.total.total_cmp(&b.total))
        .expect("five checks")
}

fn main() {
    let filter = std::env::args().nth(1).unwrap_or_default();
    let size = std::env::args().nth(2).map_or(100_000, |size| size.parse().expect("a number"));
    let (mut slowest, mut steepest) = (0.0_f64, 0.0_f64);
    println!(
        "{:24} {:>8} {size:>8}  ratio  reading  longest slice     steps  ratio  unknown levels",
        "shape",
        size / 10
    );
    for shape in SHAPES.iter().filter(|shape| shape.name.contains(&filter)) {
        let (small, large) = (measure(shape, size / 10), measure(shape, size));
        let ratio = large.total / small.total;
        println!(
            "{:24} {:6.3} s {:6.3} s {ratio:6.1} {:6.3} s {:12.3} s {:9} {:6.1} {:15}",
            shape.name,
            small.total,
            large.total,
            large.reading,
            large.longest_slice,
            large.steps,
            large.steps as f64 / small.steps as f64,
            large.unknown_levels
        );
        (slowest, steepest) = (slowest.max(large.total), steepest.max(ratio));
    }
    println!(r#"{{"name": "transactions, slowest shape", "value": {slowest:.3}, "unit": "s"}}"#);
    println!(
        r#"{{"name": "ten times the transactions, worst shape", "value": {steepest:.1}, "unit": "times"}}"#
    );
}
