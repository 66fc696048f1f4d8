//! The answers about one configuration, as the page and the command receive them.

use database_format::{Question, Region, Settings, Source};
use serde::Serialize;

/// The questions, in the order of a report.
pub const QUESTIONS: [Question; 6] = [
    Question::LostWrite,
    Question::StaleRead,
    Question::UndoneRead,
    Question::OwnWrite,
    Question::CutOff,
    Question::Latency,
];

/// The answers about a product with one choice of settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseReport"))]
pub struct Report {
    /// The product's id.
    pub product: String,
    /// The product's name.
    pub name: String,
    /// The version that the model follows.
    pub version: String,
    /// The values of all settings, in the vendor's words.
    #[cfg_attr(feature = "types", ts(type = "Record<string, string>"))]
    pub settings: Settings,
    /// A sentence that limits the answers to one architecture of the product, if it has several.
    pub scope: Option<String>,
    /// The explanations of the values that are answered with the runs of other values.
    pub remarks: Vec<String>,
    /// The account of the command's connection string or configuration file, if it had one.
    pub input: Option<Reading>,
    /// The permalink of the model, without a scenario.
    pub link: String,
    /// The locations of the replicas A, B and C.
    pub regions: Vec<String>,
    /// A sentence about the member that serves a read.
    pub reads: String,
    /// The faults and the clocks that the answers assume, as sentences.
    pub assumptions: Vec<String>,
    /// The timers that the model assumes, as sentences.
    pub timers: Vec<String>,
    /// The ways in which the model differs from the product, as sentences.
    pub differences: Vec<String>,
    /// One answer for each question.
    pub answers: Vec<Answer>,
}

/// The answer to one question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseAnswer"))]
pub struct Answer {
    /// The question's id.
    pub id: Question,
    /// The question in words.
    pub question: String,
    /// The answer.
    pub answer: Verdict,
    /// The answer in a few words, such as "Yes", "No (within one session)" or "2 ms in one region".
    pub label: String,
    /// The start of `label`, without the limits and the doubts. For `latency`, it is "Measured".
    pub short_label: String,
    /// The link of the first of the `runs`.
    pub link: String,
    /// The observations of real servers with the same settings.
    pub evidence: Evidence,
    /// The run with the anomaly, or else all runs for the question. There is at least one.
    pub runs: Vec<Run>,
    /// The vendor's promise for "No", the condition for "Possible", or else any related statement.
    pub basis: Option<Citation>,
    /// The explanations of the limits that the label names.
    pub caveats: Vec<Citation>,
    /// Further remarks. They never limit a "No".
    pub notes: Vec<Citation>,
    /// The way to prevent an anomaly, unless the answer is "No".
    pub remedy: Option<Remedy>,
    /// For `cut-off`, the result of each of the `runs`.
    pub cut_off: Vec<CutOff>,
    /// For `latency`, the measurement at each of the report's `regions`.
    pub latencies: Vec<Latency>,
    /// For `latency`, the result of each of the `runs`. The first repeats `latencies`.
    pub deployments: Vec<Measurement>,
}

impl Answer {
    /// Returns the basis, the caveats and the notes, in the order in which they are shown.
    pub fn statements(&self) -> impl Iterator<Item = &Citation> {
        self.basis.iter().chain(&self.caveats).chain(&self.notes)
    }
}

/// The kind of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseVerdict"))]
pub enum Verdict {
    /// A run shows the anomaly. For `cut-off`, all requests succeed.
    Yes,
    /// The vendor rules the anomaly out, and no run shows it. For `cut-off`, no request succeeds.
    No,
    /// No run shows the anomaly, but the vendor documents it, or real servers have shown it,
    /// under a condition that the model omits.
    Possible,
    /// No run shows the anomaly, and the vendor promises nothing.
    NotSeen,
    /// For `cut-off`, only some requests succeed at once.
    Partly,
    /// The answer to `latency`.
    Measured,
}

/// One run of one scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseRun"))]
pub struct Run {
    /// The scenario's id.
    pub id: String,
    /// The link, which opens the run as a sequence.
    pub link: String,
    /// The scenario's whole text.
    pub scenario: String,
    /// A sentence about the faults.
    pub attempt: String,
    /// A sentence about the result, which comes from the run's history.
    pub sentence: String,
    /// `anomaly`, `no-anomaly` or `measured`. For `cut-off`, it has the form `reads=briefly writes=no`.
    pub outcome: String,
    /// The version of the real servers that had this outcome in this scenario with these settings.
    pub real_version: Option<String>,
}

/// A statement with its source.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "VendorCitation"))]
pub struct Citation {
    /// The statement.
    pub text: String,
    /// The vendor's document.
    pub source: Option<Source>,
}

/// The smallest change of settings that prevents an anomaly.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseRemedy"))]
pub struct Remedy {
    /// The settings to change. There are none if no setting prevents the anomaly.
    #[cfg_attr(feature = "types", ts(type = "Record<string, string>"))]
    pub changes: Settings,
    /// A sentence about the change and its limits, or the statement that no setting helps.
    pub text: String,
}

/// The service in a region that is cut off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseCutOff"))]
pub struct CutOff {
    /// The region.
    pub region: Region,
    /// The region in words.
    pub label: String,
    /// The availability of reads.
    pub reads: Availability,
    /// The availability of reads in words.
    pub reads_label: String,
    /// The availability of writes.
    pub writes: Availability,
    /// The availability of writes in words.
    pub writes_label: String,
}

/// The availability of one kind of request during a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseAvailability"))]
pub enum Availability {
    /// The requests succeed.
    Works,
    /// The requests succeed only at the start of the partition.
    Briefly,
    /// The requests succeed only after the partition has lasted a while.
    Delayed,
    /// No request succeeds.
    No,
}

/// The duration of requests from one region, on a healthy network.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseLatency"))]
pub struct Latency {
    /// The client's location.
    pub region: String,
    /// The duration of a read, in milliseconds.
    pub read_ms: u32,
    /// The duration of a write, in milliseconds.
    pub write_ms: u32,
}

/// The latencies of one deployment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseMeasurement"))]
pub struct Measurement {
    /// The placement of the replicas.
    pub placement: Placement,
    /// The placement in words.
    pub label: String,
    /// The range of the latencies with the placement, such as "1 to 2 ms in one region".
    pub summary: String,
    /// The id of the run.
    pub run: String,
    /// The measurement beside each replica.
    pub latencies: Vec<Latency>,
}

/// The distribution of the three replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabasePlacement"))]
pub enum Placement {
    /// Each replica is in another region.
    Regions,
    /// Each replica is in another zone of one region.
    Zones,
}

/// The observations of real servers that concern one answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseEvidence"))]
pub struct Evidence {
    /// The strongest observation.
    pub kind: EvidenceKind,
    /// The evidence in a few words, such as "Seen on real MySQL 8.4".
    pub label: String,
    /// The versions that showed the anomaly or the outcome, or else those that were tried.
    pub versions: Vec<String>,
    /// The number of random fault trials that the label counts against the anomaly.
    pub trials: u32,
}

/// The kind of [`Evidence`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseEvidenceKind"))]
pub enum EvidenceKind {
    /// Real servers showed the anomaly, served the same requests when cut off, or were timed.
    Seen,
    /// Real servers underwent random fault trials, and never showed the anomaly.
    Tested,
    /// Neither applies.
    Model,
}

/// The settings in a user's text. It has no host, user name or password.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseReading"))]
pub struct Reading {
    /// The product's id.
    pub product: String,
    /// The settings that were found, in the vendor's words.
    #[cfg_attr(feature = "types", ts(type = "Record<string, string>"))]
    pub settings: Settings,
    /// Sentences about the settings that were used, and about the assumptions for the rest.
    pub summary: Vec<String>,
    /// The names of the other settings.
    pub ignored: Vec<String>,
    /// The values and the lines that were not used, although they may be in effect.
    pub doubts: Vec<Doubt>,
}

/// A part of a user's text that may give a setting another value than the one that was used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "DatabaseDoubt"))]
pub struct Doubt {
    /// The setting's name, or `version` for a version of the product that has a known anomaly.
    pub setting: String,
    /// The line's number. A default and a text of one line have none.
    pub line: Option<usize>,
    /// A sentence that names the line and the setting.
    pub text: String,
    /// The questions whose answers could be worse with the other value.
    pub questions: Vec<Question>,
    /// The form in a page's address, unless the doubt cannot change an answer under any settings.
    pub key: Option<String>,
}
