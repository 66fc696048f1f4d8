//! Checks the isolation of imported transactions on lists and registers.
//!
//! [`load`] converts Elle's transactions, such as `[[:r x 1] [:w y 2]]`, into numeric steps for the
//! [`IsolationChecker`]. [`IsolationCheck`] runs that checker, and describes its anomalies with the
//! names and line numbers of the file.

use super::interner::{Interner, NameTable};
use super::loader::{ConvertedOp, Loader};
use super::ops::unknown;
use super::pairing::error_at;
use super::{
    AnomalyDescription, CheckResult, EventType, HistoryChecker, LoadError, ModelName,
    OpDescription, Operation, Operations, Value,
};
use crate::history::checker::Status;
use crate::history::transactions::{
    Anomaly, Dependency, DependencyKind, IsolationChecker, IsolationLevel, PairMap, Step,
    VersionedValue,
};
use i18n::tr;
use machine::Progress;
use std::rc::Rc;

/// Converts the transactions of a file into steps.
struct Converter {
    is_list: bool,
    names: Interner,
    /// The versions of register values that the history reports.
    versions: Vec<VersionedValue>,
}

impl Converter {
    fn transaction(&mut self, op: Operation<'_>) -> ConvertedOp<Vec<Step>> {
        if !matches!(op.f(), "txn" | "read" | "write") {
            return Err(unknown(op, "txn"));
        }
        let result = op.ok();
        let value = result.unwrap_or_else(|| op.invoke()).value;
        let Value::Seq(items) = value else {
            return Err(tr!("expected a list of transaction steps, found {value}").into());
        };
        let mut steps = Vec::with_capacity(items.len());
        for item in items {
            steps.push(self.step(item, result.is_some())?);
        }
        // The steps have their own keys, so the key of the operation is unused.
        Ok((0, steps))
    }

    /// Converts one step. The result of a read is ignored unless its transaction has returned.
    fn step(&mut self, step: Value<'_>, has_returned: bool) -> Result<Step, String> {
        let (write, read) = if self.is_list {
            ("[:append key element]", "[:r key list]")
        } else {
            ("[:w key value]", "[:r key value]")
        };
        let expected = || tr!("expected {write} or {read}, found {step}");
        let Value::Seq(mut parts) = step else { return Err(expected()) };
        let (Some(f), Some(key), Some(value)) = (parts.next(), parts.next(), parts.next()) else {
            return Err(expected());
        };
        let key = self.names.keys.intern_key(key);
        let step = match (f.as_str(), self.is_list) {
            (Some("append"), true) => Step::Append(key, self.written(value)?),
            (Some("w" | "write"), false) => Step::Write(key, self.written(value)?),
            (Some("r" | "read"), true) => match value {
                Value::Seq(items) if has_returned => {
                    let mut list = Vec::with_capacity(items.len());
                    for item in items {
                        list.push(self.written(item)?);
                    }
                    Step::List(key, list)
                }
                Value::Nil => Step::List(key, Vec::new()),
                _ if !has_returned => Step::List(key, Vec::new()),
                Value::Set(_) => {
                    let message =
                        tr!("this read returns a set, but list-append needs the order of a list");
                    return Err(message.to_owned());
                }
                _ => return Err(expected()),
            },
            (Some("r" | "read"), false) => {
                Step::Read(key, if has_returned { self.names.intern_value(value)? } else { 0 })
            }
            _ => return Err(expected()),
        };
        // A step on a register may have a fourth and last part: the store's version of the value.
        match (parts.next(), parts.len(), &step) {
            (None, ..) => {}
            (
                Some(number @ (Value::Integer(_) | Value::Symbol(_))),
                0,
                &(Step::Write(key, value) | Step::Read(key, value)),
            ) => {
                let version = match number {
                    Value::Symbol(digits) => digits.parse().ok(),
                    other => other.integer().and_then(|number| number.try_into().ok()),
                };
                let version =
                    version.ok_or_else(|| tr!("version {number} is not a whole number"))?;
                self.versions.push(VersionedValue { key, value, version });
            }
            _ => return Err(expected()),
        }
        Ok(step)
    }

    /// Returns the id of a value that a transaction wrote. Nil has the id 0.
    #[inline]
    fn written(&mut self, value: Value<'_>) -> Result<u32, String> {
        match self.names.intern_value(value)? {
            0 => Err(tr!("a transaction cannot write nil").to_owned()),
            value => Ok(value),
        }
    }
}

/// The maximum number of steps of a transaction that are printed.
const STEPS_SHOWN_MAX: usize = 100;

/// The maximum number of list elements that are printed.
const ELEMENTS_SHOWN_MAX: usize = 5;

fn describe(op: Operation<'_>) -> OpDescription {
    let Value::Seq(steps) = op.ok().unwrap_or(op.invoke()).value else {
        return op.describe(String::new());
    };
    let shown = steps.take(STEPS_SHOWN_MAX).map(|step| describe_step(step, op.ok().is_some()));
    let rest = steps.len().checked_sub(STEPS_SHOWN_MAX).filter(|&rest| rest > 0);
    let texts: Vec<String> = shown.chain(rest.map(|rest| tr!("and {rest} more"))).collect();
    op.describe(texts.join(", "))
}

/// Returns a step as text, such as `r x [1 2]`.
fn describe_step(step: Value<'_>, has_returned: bool) -> String {
    let Value::Seq(parts) = step else { return step.to_string() };
    let words = parts.take(3).map(|part| match part {
        Value::Nil if !has_returned => "?".into(),
        Value::Seq(items) if items.len() > ELEMENTS_SHOWN_MAX => {
            let last = items.skip(items.len() - ELEMENTS_SHOWN_MAX).map(|item| item.to_string());
            format!("[\u{2026} {}]", last.collect::<Vec<_>>().join(" ")).into()
        }
        part => part.key_name(),
    });
    words.collect::<Vec<_>>().join(" ")
}

/// An isolation check in progress on an imported history.
pub(super) struct IsolationCheck {
    checker: IsolationChecker,
    level: IsolationLevel,
    operations: Rc<Operations>,
    names: Interner,
}

pub(super) fn load(
    loader: &mut Loader<'_, '_>,
    model: ModelName,
) -> Result<IsolationCheck, LoadError> {
    let is_list = model == ModelName::ListAppend;
    let mut converter = Converter { is_list, names: Interner::default(), versions: Vec::new() };
    let history = loader.history(|op| converter.transaction(op))?;
    let Converter { names, versions, .. } = converter;
    let (operations, level) = (Rc::clone(loader.operations), loader.options.level());
    let checker = IsolationChecker::with_versions(history, &versions).map_err(|duplicate| {
        let [first, second] = duplicate.ops.map(|op| operations.get(op as usize).invoke_event());
        let (value, key) = (names.value_name(duplicate.value), names.keys.name(duplicate.key));
        let line = first.line;
        let message = tr!(
            "{value} was already written to {key} on line {line}; each write to a key must use a \
             unique value"
        );
        error_at(second, message)
    })?;
    let checker = checker.with_budget(loader.options.budget).requesting(level);
    Ok(IsolationCheck { checker, level, operations, names })
}

/// Detects the model of a history of transactions.
///
/// The model is list-append if a list is appended to or read. Otherwise it is rw-register, unless a
/// value is written to the same key twice. In that case isolation cannot be checked, and the model
/// is multi-register.
pub(super) fn model_of(loader: &mut Loader<'_, '_>) -> Result<ModelName, LoadError> {
    let events = loader.operations.events();
    let (mut keys, mut values) = (NameTable::default(), NameTable::default());
    let mut written = PairMap::with_capacity(loader.operations.len());
    for event in events.iter().filter(|event| event.kind != EventType::Fail) {
        let Value::Seq(steps) = events.op(event).value else { continue };
        for step in steps {
            loader.progress.tick(2)?;
            let Value::Seq(mut parts) = step else { continue };
            match (parts.next().and_then(Value::as_str), parts.next(), parts.next()) {
                (Some("append"), ..)
                | (Some("r" | "read"), _, Some(Value::Seq(_) | Value::Set(_))) => {
                    return Ok(ModelName::ListAppend);
                }
                (Some("w" | "write"), Some(key), Some(value))
                    if event.kind == EventType::Invoke
                        && written
                            .insert((keys.intern_key(key), values.intern_value(value)), 0)
                            .is_some() =>
                {
                    return Ok(ModelName::MultiRegister);
                }
                _ => {}
            }
        }
    }
    Ok(ModelName::RwRegister)
}

impl HistoryChecker for IsolationCheck {
    fn advance(&mut self, steps: u64) -> Progress {
        self.checker.advance(steps)
    }

    fn steps(&self) -> u64 {
        self.checker.steps()
    }

    fn status(&self) -> Status {
        self.checker.status(self.level)
    }

    fn report(&self) -> CheckResult {
        let status = self.status();
        let anomalies: Vec<_> =
            self.anomalies().into_iter().map(|anomaly| self.describe(anomaly)).collect();
        let deciding = anomalies.first().filter(|_| status == Status::Violated);
        let (witness, explanation) = deciding.map_or_else(Default::default, |deciding| {
            let mut ops = deciding.ops.clone();
            machine::sort_by_key(&mut ops, |op| op.event);
            ops.dedup_by_key(|op| op.event);
            (ops, format!("{}: {}", deciding.name, deciding.reasons.join("; ")))
        });
        let levels = IsolationLevel::ALL.into_iter().filter(|&level| self.is_meaningful(level));
        CheckResult {
            status,
            operations: self.operations.len(),
            steps: self.checker.steps(),
            minimal: !witness.is_empty(),
            witness,
            violation_line: None,
            explanation,
            notes: Vec::new(),
            keys: Vec::new(),
            models: levels.map(|level| (level, self.checker.status(level))).collect(),
            anomalies,
        }
    }

    fn criterion(&self) -> &'static str {
        self.level.name()
    }

    fn operation(&self, index: usize) -> OpDescription {
        describe(self.operations.get(index))
    }
}

impl IsolationCheck {
    /// Returns false for a level that needs real time if the history has no invocations. The reader
    /// has then put each invocation just before its completion, which is no real order.
    fn is_meaningful(&self, level: IsolationLevel) -> bool {
        self.operations.events().has_invocations || !level.needs_real_time()
    }

    /// Returns one anomaly of each name. Those that violate the requested level come first, and
    /// otherwise the more severe ones do.
    fn anomalies(&self) -> Vec<&Anomaly> {
        let mut sorted: Vec<&Anomaly> = self.checker.anomalies().iter().collect();
        sorted.retain(|anomaly| self.is_meaningful(anomaly.level));
        machine::sort_by_key(&mut sorted, |&Anomaly { name, cycle, level, .. }| {
            (!self.level.implies(*level), severity_rank(name), cycle.len())
        });
        let mut distinct: Vec<&Anomaly> = Vec::new();
        for anomaly in sorted {
            if distinct.iter().all(|other| other.name != anomaly.name) {
                distinct.push(anomaly);
            }
        }
        distinct
    }

    fn describe(&self, anomaly: &Anomaly) -> AnomalyDescription {
        let ops: Vec<_> =
            anomaly.cycle.iter().map(|link| self.operation(link.op as usize)).collect();
        let pairs = anomaly.cycle.iter().zip(ops.iter().zip(ops.iter().cycle().skip(1)));
        let reasons = pairs.filter_map(|(link, (from, to))| {
            Some(self.describe_dependency(link.dependency?, from, to))
        });
        let mut reasons: Vec<String> = reasons.collect();
        if reasons.is_empty() {
            reasons.push(describe_flaw(anomaly.name, &ops));
        }
        AnomalyDescription { name: anomaly.name, ops, reasons }
    }

    fn describe_dependency(
        &self,
        dependency: Dependency,
        source: &OpDescription,
        target: &OpDescription,
    ) -> String {
        let (from, to) = (source.line, target.line);
        let process = source.process;
        let key = self.names.keys.name(dependency.key);
        let value = self.names.value_name(dependency.value);
        // A bare number would read as a value.
        let is_number = key.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'-' | b'.'));
        let key = if is_number { tr!("key {key}") } else { key.to_string() };
        match dependency.kind {
            DependencyKind::Ww => {
                tr!("line {from} wrote {key} before line {to} wrote {value} to it")
            }
            DependencyKind::Wr => {
                tr!("line {to} read {value} of {key}, which line {from} wrote")
            }
            DependencyKind::Rw => {
                tr!("line {from} read {key} before line {to} wrote {value} to it")
            }
            DependencyKind::Process => {
                tr!("process {process} ran line {from} before line {to}")
            }
            DependencyKind::Realtime => tr!("line {from} had returned before line {to} began"),
        }
    }
}

/// Returns the severity rank of an anomaly. Rank 0 is the most severe.
fn severity_rank(name: &str) -> u8 {
    match name {
        "internal" => 1,
        "lost-update" | "G-single" => 2,
        "G-nonadjacent" => 3,
        "G2-item" => 5,
        "G2-item-process" => 6,
        _ if name.ends_with("-process") => 4,
        _ if name.ends_with("-realtime") => 7,
        // G0, G1 and the remaining anomalies that are not cycles.
        _ => 0,
    }
}

/// Describes an anomaly that is not a cycle.
fn describe_flaw(name: &str, ops: &[OpDescription]) -> String {
    let [first, last] = [ops.first(), ops.last()].map(|op| op.map_or(0, |op| op.line));
    match name {
        "G1a" => tr!("line {last} read a value written by line {first}, which aborted"),
        "G1b" => {
            tr!(
                "line {last} read an intermediate value that line {first} wrote and later overwrote"
            )
        }
        "internal" => {
            tr!("line {first} read a value that contradicts its own earlier read or write")
        }
        "incompatible-order" => {
            tr!("line {first} and line {last} read two lists, and neither is a prefix of the other")
        }
        "duplicate-elements" => {
            tr!("line {last} read a duplicate of an element that line {first} appended only once")
        }
        "reordered-appends" => {
            tr!("line {last} read an element of line {first} that does not follow its earlier \
                 append")
        }
        "future-read" => tr!("line {first} read a value before writing that value itself"),
        _ => tr!("line {first} read a value that no transaction wrote"),
    }
}
