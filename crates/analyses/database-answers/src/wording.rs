//! The texts of the questions, the assumptions, the labels and the measurements.

use crate::report::Availability::{self, Briefly, Delayed, No, Works};
use crate::report::{Citation, CutOff, Latency, Measurement, Placement, Verdict};
use database_format::{Clocks, Question, Region, Statement};
use i18n::tr;

/// Returns a question in words.
#[must_use]
pub fn question_text(question: Question) -> &'static str {
    match question {
        Question::LostWrite => tr!("Can a confirmed write be lost?"),
        Question::StaleRead => tr!("Can a read be stale?"),
        Question::UndoneRead => tr!("Can I read a write that is later undone?"),
        Question::OwnWrite => tr!("Can I miss my own write?"),
        Question::CutOff => tr!("Does a region work when it is cut off?"),
        Question::Latency => tr!("How long do a read and a write take?"),
    }
}

/// Returns the faults that the answers assume. `bound` is in milliseconds.
pub fn assumptions(clocks: Clocks, bound: u32) -> Vec<String> {
    let faults = tr!(
        "The network may partition and lose messages. Servers may pause or crash, but they keep \
         their stored data. A client may change servers."
    );
    let clocks = match clocks {
        Clocks::Unused => tr!("No answer depends on synchronized clocks.").to_owned(),
        Clocks::Bounded => {
            tr!("Clocks stay within the vendor's bound, which is {bound} ms in the model.")
        }
        Clocks::Managed => {
            tr!("The vendor runs the clocks, so the model assumes that they are accurate.")
                .to_owned()
        }
        Clocks::Unbounded => {
            tr!("You run the clocks, and the vendor gives no bound, so clock skew is a fault too.")
                .to_owned()
        }
    };
    vec![faults.to_owned(), clocks]
}

pub fn verdict_label(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Yes => tr!("database answer" => "Yes"),
        Verdict::No => tr!("database answer" => "No"),
        Verdict::Possible => tr!("database answer" => "Possible"),
        Verdict::NotSeen => tr!("Not seen in these runs"),
        Verdict::Partly => tr!("database answer" => "Partly"),
        Verdict::Measured => tr!("database answer" => "Measured"),
    }
}

/// Adds the labels of an answer's caveats to its own label.
pub fn qualified_label(answer: String, caveats: &[&Statement]) -> String {
    let labels: Vec<_> = caveats.iter().filter_map(|it| it.label.as_deref()).collect();
    if labels.is_empty() { answer } else { tr!("{answer} ({limits})", limits = list(&labels)) }
}

/// Joins labels, which may contain commas.
pub fn list(labels: &[&str]) -> String {
    labels.join(tr!("between the limits of an answer" => "; "))
}

fn availability_label(availability: Availability) -> &'static str {
    match availability {
        Works => verdict_label(Verdict::Yes),
        Briefly => tr!("Briefly"),
        Delayed => tr!("After a delay"),
        No => verdict_label(Verdict::No),
    }
}

/// Adds the labels to the availability of a region.
pub fn cut_off(region: Region, [reads, writes]: [Availability; 2]) -> CutOff {
    let label = match region {
        Region::Leader => tr!("The leader's region"),
        Region::Follower => tr!("A follower's region"),
        Region::Any => tr!("Any region"),
        Region::Other => tr!("A region without a replica"),
    };
    let [reads_label, writes_label] = [reads, writes].map(|it| availability_label(it).to_owned());
    CutOff { region, label: label.to_owned(), reads, reads_label, writes, writes_label }
}

/// Summarizes regions in which only some requests succeed.
pub fn partial_label(regions: &[CutOff]) -> &'static str {
    let all = |reads: &[Availability], writes: &[Availability]| {
        regions.iter().all(|it| reads.contains(&it.reads) && writes.contains(&it.writes))
    };
    let works_only_at_home = |it: &CutOff| {
        [it.reads, it.writes] == [if it.region == Region::Other { No } else { Works }; 2]
    };
    if regions.iter().all(works_only_at_home) {
        tr!("Yes for the data's region, no for others")
    } else if all(&[Works], &[No]) {
        tr!("Reads only")
    } else if all(&[No], &[Works]) {
        tr!("Writes only")
    } else if all(&[Briefly, No], &[No]) {
        tr!("Reads only, briefly")
    } else if all(&[Briefly, No], &[Briefly, No]) {
        availability_label(Briefly)
    } else if all(&[Works, Delayed], &[Works, Delayed]) {
        availability_label(Delayed)
    } else if regions.iter().all(|it| it.reads == Works) {
        tr!("Reads, and some writes")
    } else if regions.iter().all(|it| it.writes == No) {
        tr!("Some reads, no writes")
    } else {
        verdict_label(Verdict::Partly)
    }
}

pub fn cut_off_sentence([reads, writes]: [Availability; 2]) -> String {
    let reads = match reads {
        Works => tr!("Reads keep working there."),
        Briefly => tr!("Reads work there at first, and then stop."),
        Delayed => tr!("Reads work there only after a delay."),
        No => tr!("No read succeeds there."),
    };
    let writes = match writes {
        Works => tr!("Writes are still confirmed."),
        Briefly => tr!("Writes are confirmed at first, and then stop."),
        Delayed => tr!("Writes are confirmed only after a delay."),
        No => tr!("No write is confirmed."),
    };
    tr!("two sentences" => "{reads} {writes}")
}

/// Adds the labels to the latencies that the run `run` has measured.
pub fn deployment(placement: Placement, run: &str, latencies: Vec<Latency>) -> Measurement {
    let range = range(latencies.iter().flat_map(|it| [it.read_ms, it.write_ms]));
    let (label, summary) = match placement {
        Placement::Regions => (tr!("Three regions"), tr!("{range} in three regions")),
        Placement::Zones => (tr!("One region"), tr!("{range} in one region")),
    };
    Measurement { placement, label: label.to_owned(), summary, run: run.to_owned(), latencies }
}

pub fn latency_sentence(placement: Placement, latencies: &[Latency]) -> String {
    let reads = range(latencies.iter().map(|it| it.read_ms));
    let writes = range(latencies.iter().map(|it| it.write_ms));
    match placement {
        Placement::Regions => {
            tr!("In three regions, a read takes {reads}, and a write takes {writes}.")
        }
        Placement::Zones => {
            tr!("In three zones of one region, a read takes {reads}, and a write takes {writes}.")
        }
    }
}

/// Returns the assumption behind the latencies in one region.
pub fn zones_note() -> Citation {
    let text = tr!(
        "In one region, the model assumes a round trip of 1 ms between zones, and of 0.3 ms within \
         a zone. It omits disk writes, which can take longer than that."
    );
    Citation { text: text.to_owned(), source: None }
}

pub fn range(durations: impl Iterator<Item = u32>) -> String {
    let (min, max) = durations.fold((u32::MAX, 0), |(min, max), it| (min.min(it), max.max(it)));
    if min == max { tr!("{min} ms") } else { tr!("{min} to {max} ms") }
}
