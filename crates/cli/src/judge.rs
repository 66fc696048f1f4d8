//! `bivalent judge`: checks an imported history.
//!
//! A worker thread parses the history and searches for a verdict in short *slices*, between which
//! it checks the deadline. After a violation, it may go on to minimise the *witness*, which is the
//! counterexample. The main thread prints the worker's messages, and abandons the worker if it
//! overruns the deadline.

mod output;

pub use output::SHOWN_MAX;

use crate::ExitStatus;
use crate::input_file::{name_of, read_input};
use crate::interrupt::Interrupt;
use crate::parsers::{self, duration};
use crate::progress::Step;
use crate::text::wrapped;
use anyhow::{Result, anyhow, bail};
use consistency::Budget;
use consistency::history::transactions::IsolationLevel as Isolation;
use consistency::import::{CheckOptions, EventOrder, Format, Interface, ModelName, NilReads};
use figure::VerdictStatus;
use history_report::{ImportError, ImportedHistory, JsonReport, KnownVerdict};
use machine::{Progress, Time};
use std::io::{self, BufWriter, Write};
use std::ops::ControlFlow;
use std::sync::mpsc::{self, RecvTimeoutError, SyncSender};
use std::thread;
use std::time::{Duration, Instant};

/// Check a history for linearizability or transaction isolation
#[derive(Clone, clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A history recorded by a test of your own system; - reads standard input
    file: String,
    /// The data model of the history, from the list below. With auto, the
    /// model is inferred from the operations
    #[arg(long, verbatim_doc_comment, default_value = "auto", hide_possible_values = true, value_parser = str::parse::<ModelName>)]
    model: ModelName,
    /// The initial state: one value for all keys or a map from keys to
    /// values, free or held for mutex, or the total or a map from accounts
    /// to balances for bank. The default is nil, the empty string, free or
    /// 0, depending on the model; a bank's total is inferred
    #[arg(long, value_name = "VALUE", verbatim_doc_comment, allow_negative_numbers = true)]
    init: Option<String>,
    /// The meaning of a read of nil from a register or a counter: check if
    /// it found no value, or skip if its result is unknown, as in Jepsen.
    /// With auto and --init, a pass that depends on this meaning is
    /// unknown
    #[arg(long, verbatim_doc_comment, value_name = "MODE", default_value = "auto", hide_possible_values = true, value_parser = parsers::one_of(&NilReads::ALL))]
    nil_reads: NilReads,
    /// The field or column that holds the key, if its name is not key. With
    /// none, no field does. With value, the value of a lock's operation
    /// names the lock
    #[arg(long, value_name = "FIELD", verbatim_doc_comment)]
    key: Option<String>,
    /// The source of the order of events: lines, times or index. With
    /// auto, the lines decide, unless the times or indices put the verdict
    /// in doubt
    #[arg(long, verbatim_doc_comment, default_value = "auto", hide_possible_values = true, value_parser = parsers::one_of(&EventOrder::ALL))]
    order: EventOrder,
    /// The result by which a cas, an acquire or a release that ends in ok
    /// reports a refusal, such as 0. Other numbers and maps then mean
    /// success
    #[arg(long, value_name = "VALUE", verbatim_doc_comment, allow_negative_numbers = true)]
    refusal: Option<String>,
    /// The isolation level that determines the verdict and the exit status
    /// for list-append and rw-register. The output reports all levels. The
    /// default is strict-serializable
    #[arg(long, verbatim_doc_comment, value_name = "LEVEL",
          hide_possible_values = true, value_parser = str::parse::<Isolation>)]
    isolation: Option<Isolation>,
    /// The file format: jepsen-edn (operation maps), jepsen-log (lines with
    /// :invoke, :ok, :fail or :info), json or csv. With auto, the format is
    /// detected from the contents
    #[arg(long, verbatim_doc_comment, default_value = "auto", hide_possible_values = true, value_parser = parsers::one_of(&FORMATS))]
    format: Format,
    /// Time limit of the check, which starts when the input has been read. A
    /// bare number means seconds. The check also stops when it uses
    /// 1 GiB of memory
    #[arg(long, verbatim_doc_comment, value_name = "TIME", default_value = "60s", value_parser = duration,
          allow_hyphen_values = true)]
    budget: Time,
    /// Time limit for minimising the counterexample once a history is known
    /// not to be linearizable. It counts towards --budget
    #[arg(long, verbatim_doc_comment, value_name = "TIME", default_value = "3s", value_parser = duration,
          allow_hyphen_values = true)]
    witness_budget: Time,
    /// Print the result as one JSON object
    #[arg(long)]
    json: bool,
}

const NOTES: &str = "\
Models:
  register         read, write
  cas-register     read, write, cas
  multi-register   transactions of reads and writes, checked for strict serializability
  kv               get, put, append
  mutex            acquire, release
  fifo-queue       enqueue, dequeue, drain
  unordered-queue  like fifo-queue, but elements may leave in any order
  set              add, read; a linearizable set
  g-set            add, read; an eventually consistent set, whose final read has every element
  counter          add, read; every read must include the adds that succeeded before it
  g-counter        add, read; an eventually consistent counter, whose final reads show the sum
  pn-counter       like g-counter, but an add may be negative
  broadcast        broadcast, read; like g-set, for Maelstrom's broadcast workload
  unique-ids       generate; no two requests may return the same ID
  bank             transfer, read; every read must show the same total, and no negative balance
  bank-overdraft   like bank, but a balance may be negative
  list-append      transactions that append to lists and read them
  rw-register      transactions that write unique values and read them

A final read has :final? true, as in Maelstrom. For adds and reads, a final read makes auto choose
g-set, g-counter or pn-counter. Without one, a history that passes only such a model is unknown
until you choose the model.

A transaction is an operation named txn. The models list-append and rw-register are checked against
these isolation levels, roughly from weak to strong: read-uncommitted, read-committed, read-atomic,
causal-without-sessions, causal, prefix, parallel-snapshot-isolation, snapshot-isolation,
repeatable-read, serializable, strict-serializable. Four of them have a variant that also preserves
the order of each process, such as strong-session-serializable, and one that preserves real-time
order, such as strong-snapshot-isolation: read-uncommitted, read-committed, snapshot-isolation and
serializable. The level causal includes the order of each process, so serializable does not imply
it. Elle's other names for these levels, such as PL-2, also work.

An operation that ended in :fail did not take effect. An operation that ended in :info, or never
completed, may have taken effect at any time after its invocation, or not at all. If the history is
not linearizable, the output includes a counterexample: the smallest set of contradictory operations
that the search could find.

Examples:
  bivalent judge store/latest/history.edn --model cas-register --init 0 --nil-reads skip
  bivalent judge jepsen.log --model register --budget 5min
  my-test | bivalent judge - --model kv --json
  bivalent judge history.edn --model list-append --isolation snapshot-isolation";

const FORMATS: [(&str, Format); 5] = [
    ("auto", Format::Auto),
    ("jepsen-edn", Format::JepsenEdn),
    ("jepsen-log", Format::JepsenLog),
    ("json", Format::Json),
    ("csv", Format::Csv),
];

/// Memory limit of the check, in bytes. Only the time limit bounds the number of steps.
pub const BYTES_MAX: usize = 1 << 30;

/// Target duration of the work between two checks of the time limit.
const SLICE: Duration = Duration::from_millis(20);

/// The number of steps in a slice while their cost is not yet measured.
const INITIAL_SLICE_STEPS: u64 = 1_000;

/// The time that the check may overrun its limit or a stop signal before it is abandoned.
const GRACE_PERIOD: Duration = Duration::from_millis(600);

impl Args {
    fn options(&self) -> CheckOptions<'_> {
        CheckOptions {
            model: self.model,
            init: self.init.as_deref(),
            isolation: self.isolation,
            order: self.order,
            key: self.key.as_deref(),
            refusal: self.refusal.as_deref(),
            nil_reads: self.nil_reads,
            interface: Interface::Command,
            budget: Budget { steps: u64::MAX, bytes: BYTES_MAX },
        }
    }
}

/// The time limit and the stop signal of a check.
#[derive(Clone)]
struct Deadline {
    start: Instant,
    budget: Time,
    interrupt: Interrupt,
}

impl Deadline {
    fn has_passed(&self) -> bool {
        self.start.elapsed() >= Duration::from_micros(self.budget.as_us())
            || self.interrupt.is_requested()
    }

    /// Returns the reason for the stop, as the rest of a sentence.
    fn reason(&self) -> String {
        match self.interrupt.is_requested() {
            true => "was interrupted".to_owned(),
            false => format!("reached its time limit of {} s", self.budget),
        }
    }
}

/// A message from the thread that runs the check.
enum Message {
    /// The verdict is known and can be printed, although the search continues.
    Verdict(KnownVerdict),
    /// The search is over, and its result follows.
    SearchEnded,
    Output(Vec<u8>),
    Finished(Result<ExitStatus>),
}

/// Sends the output of the check to the main thread, which owns standard output.
struct Pipe(SyncSender<Message>);

impl Write for Pipe {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let sent = self.0.send(Message::Output(bytes.to_vec()));
        sent.map(|()| bytes.len()).map_err(|_| io::ErrorKind::BrokenPipe.into())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Reads a history, checks it and prints the result.
///
/// The check stops itself at the deadline. It runs in its own thread, so that the command also ends
/// in time if a single step takes very long.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    history_report::check_initial_value(&args.options())
        .map_err(|error| anyhow!("--init: {error}"))?;
    let text = read_input(&args.file, name_of(&args.file))?;
    let interrupt = Interrupt::install()?;
    let deadline = Deadline { start: Instant::now(), budget: args.budget, interrupt };
    let (sender, messages) = mpsc::sync_channel(4);
    let (thread_args, thread_deadline) = (args.clone(), deadline.clone());
    thread::Builder::new().spawn(move || {
        let status = check(&thread_args, text, &thread_deadline, &sender);
        _ = sender.send(Message::Finished(status));
    })?;
    let limited =
        |activity, limit: Time| Step::limited(activity, Duration::from_micros(limit.as_us()));
    let mut step = Some(limited("Checking the history", args.budget));
    let mut deadline_noticed_at = None;
    let mut printed_status = None;
    loop {
        match messages.recv_timeout(SLICE) {
            Ok(Message::Verdict(KnownVerdict { status, label, .. })) => {
                drop(step.take());
                writeln!(out, "{} {label}", lab::glyph(status))?;
                out.flush()?;
                step =
                    Some(limited("Collecting the details", args.witness_budget.min(args.budget)));
                printed_status = Some(status);
            }
            Ok(Message::SearchEnded) => step = None,
            Ok(Message::Output(bytes)) => out.write_all(&bytes)?,
            Ok(Message::Finished(status)) => return status,
            Err(RecvTimeoutError::Disconnected) => bail!("the check ended without a result"),
            // Once the search has ended, the worker may take as long as it needs to print.
            Err(RecvTimeoutError::Timeout) if step.is_some() && deadline.has_passed() => {
                if deadline_noticed_at.get_or_insert_with(Instant::now).elapsed() >= GRACE_PERIOD {
                    let reason = format!("the check {}", deadline.reason());
                    let Some(status) = printed_status else {
                        return print_unfinished(args, "time", reason, out);
                    };
                    writeln!(out, "  The check {} before it had the details.", deadline.reason())?;
                    return Ok(status.into());
                }
            }
            Err(RecvTimeoutError::Timeout) => {}
        }
    }
}

/// Loads and checks a history, and sends the result as text or JSON.
fn check(
    args: &Args,
    text: String,
    deadline: &Deadline,
    sender: &SyncSender<Message>,
) -> Result<ExitStatus> {
    let mut out = BufWriter::with_capacity(1 << 16, Pipe(sender.clone()));
    let mut check_deadline =
        |_| if deadline.has_passed() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) };
    let mut history =
        ImportedHistory::read(&text, args.format, &args.options(), &mut check_deadline);
    drop(text);
    // Text output shows the verdict as soon as it is known. JSON is one object, printed at the end.
    let mut is_announced = false;
    let mut announce = |verdict| {
        is_announced = !args.json && sender.send(Message::Verdict(verdict)).is_ok();
    };
    let witness_timed_out = match &mut history {
        Ok(history) => search(history, deadline, args.witness_budget, &mut announce),
        Err(_) => false,
    };
    _ = sender.send(Message::SearchEnded);
    let name = name_of(&args.file);
    let history = match history {
        // The process is about to end, which frees the memory much faster.
        Ok(history) => std::mem::ManuallyDrop::new(history),
        Err(ImportError::Stopped) => {
            let reason = format!("the check {} before the history was loaded", deadline.reason());
            return print_unfinished(args, "time", reason, &mut out);
        }
        Err(error @ ImportError::Memory) => {
            return print_unfinished(args, "memory", error.to_string(), &mut out);
        }
        Err(ImportError::At(error)) => {
            bail!("{name}:{}:{}: {}", error.line, error.column, error.message)
        }
        Err(error @ ImportError::Init(_)) => bail!("--init: {error}"),
        Err(error @ ImportError::Isolation(_)) if args.isolation.is_some() => {
            bail!("{name}: {error}; remove or change --isolation")
        }
        Err(error) => bail!("{name}: {error}"),
    };
    let result = history.result();
    if args.json {
        serde_json::to_writer(&mut out, &result.json_report())?;
        writeln!(out)?;
    } else {
        if !is_announced {
            writeln!(out, "{} {}", lab::glyph(result.status()), result.label())?;
        }
        let stop_message = format!("The search {}.", deadline.reason());
        output::print_details(&result, &stop_message, &mut out)?;
        if witness_timed_out {
            let limit = args.witness_budget;
            writeln!(
                out,
                "\nMinimising the counterexample stopped after {limit} s. Raise --witness-budget to continue."
            )?;
        }
    }
    Ok(result.status().into())
}

/// Prints the result of a check that reached `limit` ("time" or "memory") before it had anything
/// to report.
fn print_unfinished(
    args: &Args,
    limit: &'static str,
    reason: String,
    out: &mut dyn Write,
) -> Result<ExitStatus> {
    if args.json {
        let notes = [reason];
        let report = JsonReport::unfinished(&args.options(), limit, &notes);
        writeln!(out, "{}", serde_json::to_string(&report)?)?;
    } else {
        let glyph = lab::glyph(VerdictStatus::Unknown);
        write!(out, "{glyph} unknown\n{}", wrapped(&history_report::sentence(&reason), 2))?;
    }
    Ok(ExitStatus::Unknown)
}

/// Runs the search until it ends or a time limit has passed, and returns true if that limit was
/// `witness_budget`. Calls `announce` once if the verdict is known before the end.
///
/// The cost of a step depends on the history, so the number of steps per slice adapts to the
/// measured time.
fn search(
    history: &mut ImportedHistory,
    deadline: &Deadline,
    witness_budget: Time,
    announce: &mut dyn FnMut(KnownVerdict),
) -> bool {
    let mut steps = INITIAL_SLICE_STEPS;
    let mut has_verdict = false;
    let mut minimising_since = None;
    while !deadline.has_passed() {
        let slice_start = Instant::now();
        if history.advance(steps) == Progress::Done {
            break;
        }
        steps = if slice_start.elapsed() < SLICE {
            steps.saturating_mul(2)
        } else {
            (steps / 2).max(1)
        };
        if !has_verdict && let Some(verdict) = history.known_verdict() {
            has_verdict = true;
            minimising_since = verdict.is_minimising.then(Instant::now);
            // A step of the minimisation may cost far more than a step of the search.
            steps = steps.min(INITIAL_SLICE_STEPS);
            announce(verdict);
        }
        let limit = Duration::from_micros(witness_budget.as_us());
        if minimising_since.is_some_and(|since| since.elapsed() >= limit) {
            return true;
        }
    }
    false
}
