//! Reads latency samples from the output of `ping`, from a list, from one column of a table, or
//! from one field of a log.
//!
//! ```
//! use input::samples::{Choices, read};
//!
//! let samples = read("seq;rtt (ms)\n1;12,4\n2;11,9\n3;13,1\n", Choices::default()).samples.unwrap();
//! assert_eq!((samples.micros().len(), samples.percentile(50)), (3, 12_400));
//! ```

mod cells;
mod column;
mod columns;
mod fields;
mod list;
mod measurements;
mod replies;
mod skipped;
mod summaries;
mod vocabulary;

use crate::number::Unit;
pub use cells::{LONGEST_US, SAMPLES_MAX, Samples};

/// The user's choices for an ambiguous text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Choices {
    /// An index into [`Reading::options`].
    pub column: Option<usize>,
    /// The unit of the numbers, if the text does not state it. The default is milliseconds.
    pub unit: Option<Unit>,
}

/// The samples of a text, and the choices that could change them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// The samples, or the reason why the text is refused.
    pub samples: Result<Samples, String>,
    /// The columns, the fields or the measurements of one column that could hold the latencies, if
    /// there are several.
    pub options: Vec<String>,
    /// The index of the option that was read.
    pub chosen: Option<usize>,
    /// True if the text has numbers whose unit it does not state.
    pub lacks_unit: bool,
}

/// Reads the samples in `text`. A line that is skipped contributes no sample.
pub fn read(text: &str, choices: Choices) -> Reading {
    let text = crate::normalize(text);
    let (mut options, mut chosen) = (Vec::new(), None);
    let log = fields::Log::find(&text);
    let durations: Vec<_> = log.iter().flat_map(fields::Log::durations).collect();
    // A field that names a duration outranks a column of numbers that names nothing.
    let outranks_log =
        |table: &columns::Columns<'_>| durations.is_empty() || table.declares_times();
    let cells = if let Some(replies) = replies::find(&text, &durations) {
        replies
    } else if let Some(reason) = summaries::rejection_reason(&text) {
        Err(reason)
    } else if let Some(table) = columns::Columns::find(&text).filter(outranks_log) {
        // If the rows mix several measurements, the user chooses among those, not among columns.
        let measurements = table.measurements();
        options = measurements
            .as_ref()
            .map_or_else(|| table.options(), |(_, measurements)| measurements.options());
        chosen = choices.column.filter(|index| *index < options.len());
        if let Some((value_column, measurements)) = measurements {
            chosen = chosen.or_else(|| measurements.likely_option());
            chosen.ok_or_else(|| measurements.ambiguity_message()).and_then(|index| {
                let cells =
                    table.cells(Some(value_column), |row| measurements.has_row(index, row))?;
                Ok(measurements.label(index, cells))
            })
        } else {
            chosen = chosen.or_else(|| table.likely_option());
            table.cells(chosen, |_| true)
        }
    } else if let Some(log) = &log {
        options = log.options();
        chosen =
            choices.column.filter(|index| *index < options.len()).or_else(|| log.likely_option());
        log.cells(chosen)
    } else {
        list::cells(&text)
    };
    // A single option that is already chosen leaves nothing to offer.
    if options.len() < 2 && chosen.is_some() {
        (options, chosen) = (Vec::new(), None);
    }
    let lacks_unit = cells.as_ref().is_ok_and(cells::Cells::lacks_unit);
    let samples = cells.and_then(|cells| cells.into_samples(choices.unit));
    Reading { samples, options, chosen, lacks_unit }
}
