//! Shard files, which store every value of their runs, and the merging of shards into one sweep.
//!
//! A *sweep* runs each *setting* (a combination of parameter values) under many seeds, and a
//! *shard* is a part of those runs. Each file is JSON with the plan of the whole sweep, the shard's
//! own runs and a checksum. Files merge only if they have the same plan and the same writer, and
//! together contain each run exactly once.

mod first_format;

use super::{Column, Error, Outcome, Outcomes, Plan, STATUSES, Setting, SweepRequest};
use crate::json;
use figure::VerdictStatus;
use figure::metric::Amount;
use params::Link;
use serde::Serialize;
use serde_json::Value;

/// One of several parts into which a sweep is divided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    /// The index of the shard, from 0.
    pub index: usize,
    /// The number of shards.
    pub count: usize,
}

impl Shard {
    /// The single shard that holds the whole sweep.
    pub const WHOLE: Self = Self { index: 0, count: 1 };
}

/// The version in a shard file. Another version may compute different runs from the same link.
const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The largest accepted magnitude. No run measures more, and larger values could overflow a sum.
const AMOUNT_MAX: f64 = 1e100;

/// The contents of a shard file, without the checksum.
#[derive(Serialize)]
struct ShardFile<'a> {
    /// The version that wrote the file.
    bivalent: &'static str,
    /// The shard's index, and the number of shards.
    shard: [usize; 2],
    sweep: SweepJson<'a>,
    runs: Vec<RunJson<'a>>,
}

/// A run's index, its exact values, its verdicts (0 holds, 1 violated, 2 unknown), and its own
/// [link](Outcome::link). A file has only permalinks, so that every later release can merge it.
#[derive(Serialize)]
struct RunJson<'a>(
    usize,
    &'a [Option<Amount>],
    Vec<u64>,
    #[serde(skip_serializing_if = "Option::is_none")] Option<&'a str>,
);

#[derive(Serialize)]
struct SweepJson<'a> {
    link: &'a str,
    /// The first seed, and the seed after the last.
    seeds: [u64; 2],
    vary: Vec<VariedJson<'a>>,
    settings: Vec<SettingJson<'a>>,
}

#[derive(Serialize)]
struct VariedJson<'a> {
    key: &'a str,
    values: &'a [String],
}

#[derive(Serialize)]
struct SettingJson<'a> {
    link: &'a str,
    /// The id, label and unit of each verdict. `readout` has the same for each metric.
    verdicts: Vec<[&'a str; 3]>,
    readout: Vec<[&'a str; 3]>,
}

/// The start of a shard file's last field, which is the checksum of all text before it.
const CHECKSUM_PREFIX: &str = ",\"sum\":\"";

fn checksum(text: &str) -> String {
    format!("{:016x}", machine::stable_hash(text))
}

fn has_valid_checksum(text: &str) -> bool {
    let parts =
        text.trim_end().strip_suffix("\"}").and_then(|text| text.rsplit_once(CHECKSUM_PREFIX));
    parts.is_some_and(|(before, found)| found == checksum(before))
}

/// Returns the text of a shard file, including its checksum.
#[must_use]
pub fn format_shard(plan: &Plan, shard: Shard, outcomes: &Outcomes) -> String {
    let runs = outcomes.iter().enumerate().filter_map(|(index, outcome)| {
        let Outcome { values, verdicts, link, .. } = outcome.as_ref()?;
        let verdicts = verdicts.iter().copied().map(status_code).collect();
        Some(RunJson(index, values, verdicts, link.as_deref()))
    });
    let mut text = json(&ShardFile {
        bivalent: VERSION,
        shard: [shard.index, shard.count],
        sweep: SweepJson::of(plan),
        runs: runs.collect(),
    });
    // Remove the closing brace, to append the checksum as the last field.
    text.pop();
    let checksum = checksum(&text);
    text + CHECKSUM_PREFIX + &checksum + "\"}"
}

impl<'a> SweepJson<'a> {
    fn of(plan: &'a Plan) -> Self {
        let columns = |all: &'a [Column]| {
            all.iter().map(|column| [&*column.id, &column.label, &column.unit]).collect()
        };
        let setting_json = |setting: &'a Setting| SettingJson {
            link: &setting.link,
            verdicts: columns(&setting.verdicts),
            readout: columns(&setting.metrics),
        };
        Self {
            link: &plan.link,
            seeds: [plan.seeds.start, plan.seeds.end],
            vary: plan.vary.iter().map(|(key, values)| VariedJson { key, values }).collect(),
            settings: plan.settings.iter().map(setting_json).collect(),
        }
    }
}

/// Encodes a status as a number: 0 holds, 1 violated, 2 unknown.
#[must_use]
pub fn status_code(status: VerdictStatus) -> u64 {
    match status {
        VerdictStatus::Holds => 0,
        VerdictStatus::Violated => 1,
        VerdictStatus::Unknown => 2,
    }
}

/// Decodes a number from [`status_code`]. Returns `None` for an invalid number.
#[must_use]
pub fn status_from_code(code: i64) -> Option<VerdictStatus> {
    STATUSES.into_iter().zip(0..).find_map(|(status, number)| (number == code).then_some(status))
}

/// The reason why shards cannot be merged.
#[derive(Debug, thiserror::Error)]
pub enum MergeError {
    /// A file is not JSON.
    #[error("{0}: not a sweep shard: {1}")]
    NotJson(String, serde_json::Error),
    /// A file is JSON, but not a shard.
    #[error("{0}: not a shard file; expected the output of `bivalent sweep --shard`")]
    NotAShard(String),
    /// A later release wrote the file, possibly in a format that this release cannot read.
    #[error(
        "{name} was written by bivalent {version}, and this is {VERSION}: merge it with that release or a later one"
    )]
    Version {
        /// The file.
        name: String,
        /// The release that wrote it.
        version: String,
    },
    /// Different versions wrote the shards, so their metrics may not be comparable.
    #[error(
        "{name} was written by {writer}, but {first} by {first_writer}: shards of mixed versions \
         cannot be merged, so run all shards with one version"
    )]
    MixedVersions {
        /// The file.
        name: String,
        /// The version that wrote it.
        writer: String,
        /// The first of the files.
        first: String,
        /// The version that wrote the first file.
        first_writer: String,
    },
    /// A file belongs to a different sweep.
    #[error("{name} and {first} belong to different sweeps")]
    OtherSweep {
        /// The file.
        name: String,
        /// The first of the files.
        first: String,
    },
    /// The contents of a file are invalid.
    #[error("{0}: {1}")]
    Invalid(String, ShardError),
    /// Two files contain the same run.
    #[error("{name}: seed {seed} of {link} also appears in another shard")]
    DuplicateRun {
        /// The second file.
        name: String,
        /// The run's seed.
        seed: u64,
        /// The setting's link.
        link: String,
    },
    /// No files were given.
    #[error("no shard files were given")]
    NoShards,
    /// Some runs are in none of the shards.
    #[error(
        "{missing} of {total} runs are missing from the shards; the first is seed {seed} of {link}"
    )]
    Missing {
        /// The number of missing runs.
        missing: usize,
        /// The total number of runs.
        total: usize,
        /// The seed of the first missing run.
        seed: u64,
        /// The link of that run's setting.
        link: String,
    },
}

/// A defect in the contents of a shard file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ShardError {
    /// The file does not have the expected structure or values.
    #[error("this shard is corrupt")]
    Corrupt,
    /// The checksum is missing or does not match.
    #[error("this shard was modified after it was written: its checksum is missing or wrong")]
    BadChecksum,
    /// The file describes an invalid sweep.
    #[error(transparent)]
    Sweep(#[from] Error),
}

/// An accumulator that merges shard files into one sweep.
#[derive(Default)]
pub struct ShardMerger {
    merged: Option<MergedSweep>,
}

/// The program that wrote a shard file.
#[derive(Clone, PartialEq, Eq)]
struct Writer {
    /// Its name and version, for messages.
    name: String,
    /// True if it has the version and the file format of this program.
    is_current: bool,
}

/// The plan from the first file, and the runs of all files so far.
struct MergedSweep {
    /// The name of the first file.
    first: String,
    writer: Writer,
    /// The plan as JSON, which every later file must repeat.
    sweep: Value,
    plan: Plan,
    outcomes: Outcomes,
}

impl ShardMerger {
    /// Adds a shard, given the name and the text of its file.
    ///
    /// # Errors
    /// Fails if the text is not a valid shard, comes from another sweep or version, or repeats a
    /// run.
    pub fn add(&mut self, name: &str, text: &str) -> Result<(), MergeError> {
        let name = || name.to_owned();
        let invalid = |error| MergeError::Invalid(name(), error);
        let (shard, writer) = read(&name(), text)?;
        let merged = match &mut self.merged {
            Some(merged) => merged,
            None => {
                let plan = parse_plan(&shard["sweep"]).map_err(invalid)?;
                let outcomes = vec![None; plan.run_count()];
                self.merged.insert(MergedSweep {
                    first: name(),
                    writer: writer.clone(),
                    sweep: shard["sweep"].clone(),
                    plan,
                    outcomes,
                })
            }
        };
        if writer != merged.writer {
            let (first, first_writer) = (merged.first.clone(), merged.writer.name.clone());
            let writer = writer.name;
            return Err(MergeError::MixedVersions { name: name(), writer, first, first_writer });
        }
        if shard["sweep"] != merged.sweep {
            return Err(MergeError::OtherSweep { name: name(), first: merged.first.clone() });
        }
        for run in array(&shard["runs"]).map_err(invalid)? {
            let (index, outcome) = parse_run(&merged.plan, run).map_err(invalid)?;
            if merged.outcomes[index].is_some() {
                let (setting, seed) = merged.plan.setting_and_seed(index);
                return Err(MergeError::DuplicateRun {
                    name: name(),
                    seed,
                    link: shorten_link(&setting.link),
                });
            }
            merged.outcomes[index] = Some(outcome);
        }
        Ok(())
    }

    /// Returns the version that wrote the shards, if it is earlier than this one.
    #[must_use]
    pub fn earlier_writer(&self) -> Option<&str> {
        let writer = &self.merged.as_ref()?.writer;
        (!writer.is_current).then_some(&writer.name)
    }

    /// Returns the plan and the outcomes of the merged sweep.
    ///
    /// # Errors
    /// Fails if no shard was added or a run is missing.
    pub fn finish(self) -> Result<(Plan, Outcomes), MergeError> {
        let MergedSweep { plan, outcomes, .. } = self.merged.ok_or(MergeError::NoShards)?;
        let missing = outcomes.iter().filter(|outcome| outcome.is_none()).count();
        if let Some(index) = outcomes.iter().position(Option::is_none) {
            let (setting, seed) = plan.setting_and_seed(index);
            let (total, link) = (plan.run_count(), shorten_link(&setting.link));
            return Err(MergeError::Missing { missing, total, seed, link });
        }
        Ok((plan, outcomes))
    }
}

/// Shortens a link for a message. It keeps the end, which may be the only difference between two
/// settings.
fn shorten_link(link: &str) -> String {
    const TAIL_CHARS: usize = 120;
    match link.char_indices().rev().nth(TAIL_CHARS) {
        Some((tail_start, _)) if tail_start > TAIL_CHARS => {
            input::quote(&link[..tail_start]) + &link[tail_start..]
        }
        _ => link.to_owned(),
    }
}

/// Parses a shard file. Returns its JSON in the current format, and the version that wrote it.
fn read(name: &str, text: &str) -> Result<(Value, Writer), MergeError> {
    let name = name.to_owned();
    let mut shard: Value =
        serde_json::from_str(text).map_err(|error| MergeError::NotJson(name.clone(), error))?;
    let Some(version) = shard["bivalent"].as_str().map(str::to_owned) else {
        return Err(MergeError::NotAShard(name));
    };
    let components = |version: &str| {
        version.split('.').map(|number| number.parse().ok()).collect::<Option<Vec<u32>>>()
    };
    if components(&version).is_none() || components(&version) > components(VERSION) {
        return Err(MergeError::Version { name, version: input::quote(&version) });
    }
    let version = input::quote(&version);
    // The first file format has no checksum.
    if first_format::is_first_format(&shard) {
        first_format::migrate(&mut shard);
        let writer = Writer { name: format!("bivalent {version} (first form)"), is_current: false };
        return Ok((shard, writer));
    }
    if !has_valid_checksum(text) {
        return Err(MergeError::Invalid(name, ShardError::BadChecksum));
    }
    Ok((shard, Writer { name: format!("bivalent {version}"), is_current: version == VERSION }))
}

fn parse_plan(sweep: &Value) -> Result<Plan, ShardError> {
    let mut plan = Plan {
        link: link(&sweep["link"])?,
        seeds: number(&sweep["seeds"][0])?..number(&sweep["seeds"][1])?,
        vary: Vec::new(),
        settings: Vec::new(),
        warnings: Vec::new(),
    };
    for vary in array(&sweep["vary"])? {
        plan.vary.push((text(&vary["key"])?, texts(&vary["values"])?));
    }
    // The size is checked before `grid` allocates every combination.
    plan.check(SweepRequest::RUNS_MAX)?;
    for (values, setting) in plan.grid().into_iter().zip(array(&sweep["settings"])?) {
        let link = link(&setting["link"])?;
        plan.settings.push(Setting {
            values,
            written: Link::parse(&link).0,
            link,
            metrics: columns(&setting["readout"])?,
            verdicts: columns(&setting["verdicts"])?,
        });
    }
    let expected_settings: usize = plan.vary.iter().map(|(_, values)| values.len()).product();
    if plan.settings.len() != expected_settings {
        return Err(ShardError::Corrupt);
    }
    Ok(plan)
}

fn columns(value: &Value) -> Result<Vec<Column>, ShardError> {
    let column = |column: &Value| {
        let [id, label, unit] = [0, 1, 2].map(|index| text(&column[index]));
        Ok(Column { id: id?, label: label?, unit: unit? })
    };
    array(value)?.iter().map(column).collect()
}

/// Parses a [`RunJson`] into the run's index and outcome.
fn parse_run(plan: &Plan, run: &Value) -> Result<(usize, Outcome), ShardError> {
    let (index, values, verdicts) = (&run[0], &run[1], &run[2]);
    let index = usize::try_from(number(index)?).map_err(|_| ShardError::Corrupt)?;
    if index >= plan.run_count() {
        return Err(ShardError::Corrupt);
    }
    let values = array(values)?.iter().map(|value| match value {
        Value::Null => Ok(None),
        value => {
            let amount = value.as_f64().filter(|value| value.abs() <= AMOUNT_MAX);
            amount.and_then(Amount::new).map(Some).ok_or(ShardError::Corrupt)
        }
    });
    let verdicts = array(verdicts)?
        .iter()
        .map(|code| code.as_i64().and_then(status_from_code).ok_or(ShardError::Corrupt));
    let outcome = Outcome {
        values: values.collect::<Result<_, ShardError>>()?,
        verdicts: verdicts.collect::<Result<_, ShardError>>()?,
        // Incomplete runs were already reported when the shard was computed.
        complete: true,
        link: run.get(3).map(text).transpose()?,
    };
    let (setting, _) = plan.setting_and_seed(index);
    if outcome.values.len() != setting.metrics.len()
        || outcome.verdicts.len() != setting.verdicts.len()
    {
        return Err(ShardError::Corrupt);
    }
    Ok((index, outcome))
}

fn array(value: &Value) -> Result<&Vec<Value>, ShardError> {
    value.as_array().ok_or(ShardError::Corrupt)
}

/// Reads a string. It rejects control characters, which no sweep writes and which could forge
/// lines in the merged output.
fn text(value: &Value) -> Result<String, ShardError> {
    let text = value.as_str().filter(|text| !text.contains(char::is_control));
    text.map(str::to_owned).ok_or(ShardError::Corrupt)
}

/// Reads a link. Releases up to 0.9.0 wrote a bare id if a run had only their defaults.
fn link(value: &Value) -> Result<String, ShardError> {
    text(value).map(|link| Link::stored_text(&link))
}

fn texts(value: &Value) -> Result<Vec<String>, ShardError> {
    array(value)?.iter().map(text).collect()
}

fn number(value: &Value) -> Result<u64, ShardError> {
    value.as_u64().ok_or(ShardError::Corrupt)
}
