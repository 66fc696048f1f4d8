//! The lines of a pasted text that give no sample, and the notes that report them.

use i18n::tr;

/// The reason why a line gives no sample.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SkipReason {
    TooLong,
    TooShort,
    NoNumber,
    Negative,
    NoValue,
    NoTime,
    NoReplyTime,
    DuplicateReply,
    Heading,
    AboveTable,
    OtherMeasurement,
    Statistic,
    OtherColumns,
}

/// The lines that were skipped for one reason.
pub(super) struct Skipped {
    pub reason: SkipReason,
    pub count: usize,
    pub first_line: usize,
    pub quotation: String,
}

impl Skipped {
    pub fn sentence(&self) -> String {
        let Self { reason, count, first_line: line, quotation: text } = self;
        let example = if *count == 1 {
            tr!("line {line}: \"{text}\"")
        } else {
            tr!("first at line {line}: \"{text}\"")
        };
        match reason {
            SkipReason::TooLong => tr!("Skipped {count} line with a time above 60 s ({example})."
                | "Skipped {count} lines with a time above 60 s ({example})." % *count),
            SkipReason::TooShort => tr!("Skipped {count} line with a time below 1 µs ({example})."
                | "Skipped {count} lines with a time below 1 µs ({example})." % *count),
            SkipReason::NoNumber => {
                tr!("Skipped {count} line with text that is not a number ({example})."
                    | "Skipped {count} lines with text that is not a number ({example})." % *count)
            }
            SkipReason::Negative => tr!("Skipped {count} line with a negative number ({example})."
                | "Skipped {count} lines with a negative number ({example})." % *count),
            SkipReason::NoValue => tr!("Skipped {count} line without a value ({example})."
                | "Skipped {count} lines without a value ({example})." % *count),
            SkipReason::NoTime => tr!("Skipped {count} line without a time ({example})."
                | "Skipped {count} lines without a time ({example})." % *count),
            SkipReason::NoReplyTime => {
                tr!("Skipped {count} line without a reply time ({example})."
                    | "Skipped {count} lines without a reply time ({example})." % *count)
            }
            SkipReason::DuplicateReply => {
                tr!("Skipped {count} line with a duplicate reply ({example})."
                    | "Skipped {count} lines with a duplicate reply ({example})." % *count)
            }
            SkipReason::Heading => tr!("Skipped {count} line with a heading ({example})."
                | "Skipped {count} lines with a heading ({example})." % *count),
            SkipReason::AboveTable => tr!("Skipped {count} line above the table ({example})."
                | "Skipped {count} lines above the table ({example})." % *count),
            SkipReason::OtherMeasurement => {
                tr!("Skipped {count} line of another measurement ({example})."
                    | "Skipped {count} lines of another measurement ({example})." % *count)
            }
            SkipReason::Statistic => tr!("Skipped {count} line with a statistic ({example})."
                | "Skipped {count} lines with a statistic ({example})." % *count),
            SkipReason::OtherColumns => {
                tr!("Skipped {count} line with other columns than the table ({example})."
                    | "Skipped {count} lines with other columns than the table ({example})."
                        % *count)
            }
        }
    }
}
