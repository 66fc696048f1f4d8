//! Moves every visible control through its stops, and compares the texts with `tests/stops.txt`.
//!
//! A *start* is a figure that a reader has before a move: a page after one main choice, or a figure
//! of the chapter. A *stop* is one value of one control. A *row* is the state in which the figure
//! rests after one move from a start to a stop.
//!
//! The table groups each diagram's texts by message. A line below a message has four columns:
//!
//! | Column | Example | Meaning |
//! |---|---|---|
//! | Starts | `page mode=cp fig-hang` | The page as it opens, the page after that choice, or a figure of the chapter |
//! | Moves | `- lat=1ms,500ms loss=*` | The start itself, two stops of one control, and all stops of another |
//! | Places | `caption,why` | The places that show the message. For the result's title, this is its tone. |
//! | Arguments | `40 ms` | The values of the message's placeholders, in order |
//!
//! The place `picture` is a label on a wide page, `harmless` is the line about random faults that
//! did not matter, and `fault-test` is a sentence of the fault test in "Why?". That test takes
//! dozens of runs, so it is made only at a start, and at a slider's first stop with each title.
//! Auxiliary runs are computed only where the picture or the result waits for them, unless all
//! seeds run. At a start, a page shows its example's own caption in place of the table's.
//!
//! `UPDATE=1` rewrites the table, and `DIAGRAM=cap,hol` limits the test to some diagrams.

mod auxiliary;
mod chapter;
mod messages;
mod reader;
mod rules;
mod table;

use figure::Entry;
use reader::{Series, Start};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Mutex;
use std::time::Instant;
use std::{env, fs, thread};

/// Applies `work` to each item on all cores, and returns the results in order.
fn in_parallel<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let mut results: Vec<_> = items.iter().map(|_| None).collect();
    let queue = Mutex::new(items.iter().zip(&mut results));
    let next = || queue.lock().expect("a queue").next();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                while let Some((item, result)) = next() {
                    *result = Some(work(item));
                }
            });
        }
    });
    results.into_iter().flatten().collect()
}

/// Returns the rows of a diagram's page and of its figures in the chapter.
fn series_of(entry: &'static Entry, chapter: &[Start]) -> Vec<Series> {
    let mut starts = reader::page_starts(entry);
    starts.extend(chapter.iter().filter(|it| it.link.diagram == entry.id).cloned());
    let controls = in_parallel(&starts, Start::visible_controls);
    let mut moves = Vec::new();
    for (start, controls) in starts.iter().zip(controls) {
        moves.push((start, None));
        moves.extend(controls.into_iter().map(|control| (start, Some(control))));
    }
    in_parallel(&moves, |(start, control)| start.series(control.as_ref()))
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_stop_has_its_recorded_texts_and_obeys_the_rules() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("stops.txt");
    let output = Path::new(env!("CARGO_TARGET_TMPDIR")).join("stops");
    fs::create_dir_all(&output).expect("a folder");
    let recorded = fs::read_to_string(&file).unwrap_or_default();
    let mut sections = table::sections(&recorded);
    let chapter = chapter::starts();
    let (mut rows, mut messages, mut problems) = (0, BTreeSet::new(), Vec::new());
    for entry in suite::runs::selected() {
        let began = Instant::now();
        let series = series_of(entry, &chapter);
        let all_rows = || series.iter().flat_map(|it| &it.rows);
        let texts = all_rows().flat_map(|row| &row.texts);
        messages.extend(texts.flat_map(|text| &text.messages).map(|it| it.template.clone()));
        rows += all_rows().count();
        let violations = rules::violations(&series);
        let (id, count) = (entry.id, all_rows().count());
        println!("{id}: {count} rows in {:.0?}", began.elapsed());
        problems.extend(violations.iter().map(|it| format!("{id}: {it}")));
        let listing = table::listing(&series, &violations);
        fs::write(output.join(format!("{id}.txt")), listing).expect("a listing");
        sections.insert(id.to_owned(), table::section(&series));
    }
    println!("{rows} rows, {} distinct messages; links in {}", messages.len(), output.display());
    let table = table::join(&sections);
    if env::var_os("UPDATE").is_some() {
        fs::write(&file, table).expect("a table");
    } else if table != recorded {
        let line = 1 + table.lines().zip(recorded.lines()).take_while(|(a, b)| a == b).count();
        problems.push(format!("stops.txt differs from line {line}: read the diff after UPDATE=1"));
    }
    assert!(problems.is_empty(), "{} problems:\n{}", problems.len(), problems.join("\n"));
}
