//! The format of `static/real-clusters.tsv`, the record of runs on real servers.
//!
//! The first field of a row is its kind. A row belongs to the `product` and the `settings` above it.
//! The file is not TOML, because the diagram `latency` embeds some of its rows.
//!
//! | Kind | Other fields |
//! |---|---|
//! | `date`, `method` | A text |
//! | `product` | The id, the name, the version and the client. A product's first version is its main one. |
//! | `script` | A scenario and the hash of the statements that the servers performed. Only a test reads it. |
//! | `settings` | Each setting, as `name=value` |
//! | `outcome` | The scenario or [`DOUBLE_FAILOVER`], the question and the outcome |
//! | `trials` | The number of random fault trials, and `question=count` for each anomaly that some of them showed |
//! | `latency` | `read` or `write`, the id of the same request in `latency` or else `-`, and the milliseconds from A, B and C |

use crate::product::Settings;
use crate::question::Question;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The id of the scenario that makes [`UntriedFault::DoubleFailover`](crate::UntriedFault::DoubleFailover).
/// Only real servers perform it.
pub const DOUBLE_FAILOVER: &str = "double-failover";

/// The observations of real servers.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct Record {
    /// The day of the runs, as `YYYY-MM-DD`.
    pub date: String,
    /// The description of the test setup.
    pub method: String,
    /// Each product's main tested version, by its id. It can differ from the modelled version.
    pub versions: BTreeMap<String, String>,
    /// The outcomes that were seen.
    pub outcomes: Vec<RealOutcome>,
    /// The random fault trials.
    pub trials: Vec<Trials>,
    /// The results of the benchmark.
    pub latencies: Vec<RealLatency>,
}

impl Record {
    /// Parses the record.
    ///
    /// # Errors
    /// Returns a message with the first invalid row.
    pub fn parse(text: &str) -> Result<Self, String> {
        let (mut record, mut subject) = (Self::default(), Default::default());
        for row in text.lines().filter(|row| !row.is_empty() && !row.starts_with('#')) {
            record.add(row, &mut subject).ok_or_else(|| format!("invalid row: {row}"))?;
        }
        Ok(record)
    }

    fn add(&mut self, row: &str, subject: &mut (String, String, Settings)) -> Option<()> {
        let (product, version, settings) = subject.clone();
        match row.split('\t').collect::<Vec<_>>()[..] {
            ["date", date] => self.date = date.to_owned(),
            ["method", method] => self.method = method.to_owned(),
            ["product", id, _, version, _] => {
                self.versions.entry(id.to_owned()).or_insert_with(|| version.to_owned());
                *subject = (id.to_owned(), version.to_owned(), Settings::new());
            }
            ["script", _, _] => {}
            ["settings", ref pairs @ ..] => {
                subject.2.clear();
                for pair in pairs {
                    let (name, value) = pair.split_once('=')?;
                    subject.2.insert(name.to_owned(), value.to_owned());
                }
            }
            ["outcome", scenario, id, outcome] => {
                let question = question(id)?;
                let (scenario, outcome) = (scenario.to_owned(), outcome.to_owned());
                self.outcomes.push(RealOutcome {
                    product,
                    version,
                    settings,
                    scenario,
                    question,
                    outcome,
                });
            }
            ["trials", count, ref pairs @ ..] => {
                let (count, mut seen) = (count.parse().ok()?, BTreeMap::new());
                for pair in pairs {
                    let (id, times) = pair.split_once('=')?;
                    seen.insert(question(id)?, times.parse().ok()?);
                }
                self.trials.push(Trials { product, version, settings, count, seen });
            }
            ["latency", kind @ ("read" | "write"), _, a, b, c] => {
                let minima_ms = [a.parse().ok()?, b.parse().ok()?, c.parse().ok()?];
                let is_write = kind == "write";
                self.latencies.push(RealLatency {
                    product,
                    version,
                    settings,
                    is_write,
                    minima_ms,
                });
            }
            _ => return None,
        }
        Some(())
    }
}

fn question(id: &str) -> Option<Question> {
    let others = [Question::CutOff, Question::Latency];
    Question::ANOMALIES.into_iter().chain(others).find(|it| it.id() == id)
}

/// The random fault trials of one product with one choice of settings.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Trials {
    /// The product's id.
    pub product: String,
    /// The version of the servers.
    pub version: String,
    /// The values of all settings.
    pub settings: Settings,
    /// The number of trials.
    pub count: u32,
    /// The number of trials that showed each anomaly. An anomaly that none showed is absent.
    pub seen: BTreeMap<Question, u32>,
}

/// The latency of one kind of request to real servers.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct RealLatency {
    /// The product's id.
    pub product: String,
    /// The version of the servers.
    pub version: String,
    /// The values of all settings.
    pub settings: Settings,
    /// True for a write, and false for a read.
    pub is_write: bool,
    /// The shortest latencies from the regions of A, B and C, in milliseconds.
    pub minima_ms: [u32; 3],
}

/// One outcome of one scenario on real servers.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RealOutcome {
    /// The product's id.
    pub product: String,
    /// The version of the servers.
    pub version: String,
    /// The values of all settings.
    pub settings: Settings,
    /// The scenario's id.
    pub scenario: String,
    /// The question.
    pub question: Question,
    /// `anomaly` or `no-anomaly`. For `cut-off`, it has the form `reads=briefly writes=no`.
    pub outcome: String,
}
