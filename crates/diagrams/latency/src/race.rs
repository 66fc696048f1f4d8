//! Pairs reads of the run on screen with reads of a control run at the opposite level.
//!
//! The *control run* has the same settings and faults, but a weak consistency level if the
//! selected level is strong, and a strong level otherwise. A *race* pairs a read with the control
//! read that starts nearest in time, which is shifted so that both start together.

use super::curve::ROWS;
use super::diagram::{Latency, Store};
use super::journey::{EVENTS_MAX, Journey, Journeys};
use super::measure::Median;
use super::params::{ConsistencyLevel, Params, WritePath};
use figure::RunTarget;
use figure::run::Run as _;
use i18n::tr;
use machine::Time;
use scene::Target;
use sim::{Input, Intervention};
use std::cell::RefCell;
use std::rc::Rc;
use store_kit::cluster::param_groups::{Pace, Partition};
use store_kit::cluster::text::{assignment, value_or};
use store_kit::cluster::{
    ClusterDiagram, ControlRun, LoggedMessage, NEVER_WRITTEN, Purpose, Record, Run,
};

/// The largest number of races that steady traffic contributes.
const STEADY_RACES_MAX: usize = 6;
/// The pause between two races of steady traffic is the run's length divided by this number.
const PAUSE_DIVISOR: u64 = 25;

/// One of the two reads of a race.
pub struct RacingRead {
    /// The level of the read's run.
    pub level: ConsistencyLevel,
    /// The read.
    pub read: Journey,
    /// True if the read really began at the start of the race, and after the same confirmed
    /// write, so that its value is comparable.
    pub is_comparable: bool,
    /// True if the read belongs to the control run.
    pub is_control: bool,
}

impl RacingRead {
    /// Returns the read's messages with their targets, including the lost ones of earlier attempts.
    /// A control read has none, because the map shows only the run on screen.
    pub fn messages(&self) -> impl Iterator<Item = (Target, &LoggedMessage)> {
        let hops = self.read.lost.iter().chain(&self.read.hops).filter(|_| !self.is_control);
        hops.map(|hop| (RunTarget::Message(hop.id).into(), hop))
    }

    /// Returns a leader's check that was sent together with `hop` but failed, and the lost message,
    /// which is that check or its reply.
    pub fn failed_check<'a>(
        &self,
        hop: &LoggedMessage,
        record: &'a Record,
    ) -> Option<[&'a LoggedMessage; 2]> {
        if self.is_control
            || (self.level, hop.purpose) != (ConsistencyLevel::ReadIndex, Purpose::Heartbeat)
        {
            return None;
        }
        let reply = self.read.hops.iter().find(|it| it.id > hop.id)?;
        let sent = record.messages.sent_during(hop.sent, reply.due);
        let mut checks = sent.iter().filter(|it| {
            (it.from, it.sent, it.purpose) == (hop.from, hop.sent, Purpose::Heartbeat)
                && it.to != hop.to
        });
        checks.find_map(|check| {
            let mut lost =
                sent.iter().filter(|it| it.loss.is_some() && it.ended <= Some(reply.due));
            Some([check, lost.find(|it| it.id == check.id || it.cause == Some(check.id))?])
        })
    }

    /// Returns the name of the read as a sentence takes it.
    pub fn name(&self) -> &'static str {
        names(self.level)[0]
    }

    /// Returns the value that the read returned, such as `x = 2` or `no value`, if it is comparable.
    pub fn value(&self) -> Option<String> {
        let value = self.read.value.filter(|_| self.is_comparable)?;
        Some(match value {
            NEVER_WRITTEN => value_or(value, tr!("no value")),
            _ => assignment(self.read.key, value),
        })
    }
}

/// Returns the name of a read at this level, in a sentence and as a title.
pub fn names(level: ConsistencyLevel) -> [&'static str; 2] {
    match level {
        ConsistencyLevel::Eventual => [tr!("local read"), tr!("Local read")],
        ConsistencyLevel::Causal => [tr!("causal read"), tr!("Causal read")],
        ConsistencyLevel::Sequential => [tr!("sequential read"), tr!("Sequential read")],
        ConsistencyLevel::Snapshot => [tr!("snapshot read"), tr!("Snapshot read")],
        ConsistencyLevel::Bounded => [tr!("bounded read"), tr!("Bounded read")],
        ConsistencyLevel::Primary => [tr!("leader read"), tr!("Leader read")],
        ConsistencyLevel::Prefix => [tr!("prefix read"), tr!("Prefix read")],
        ConsistencyLevel::MonotonicReads | ConsistencyLevel::ReadYourWrites => {
            [tr!("session read"), tr!("Session read")]
        }
        ConsistencyLevel::Lease
        | ConsistencyLevel::ReadIndex
        | ConsistencyLevel::Log
        | ConsistencyLevel::Register
        | ConsistencyLevel::EPaxos => [tr!("linearizable read"), tr!("Linearizable read")],
    }
}

/// Returns the levels that race, the weaker one first. One of them is `selected`.
pub fn levels(selected: ConsistencyLevel) -> [ConsistencyLevel; 2] {
    if selected.is_linearizable() || selected == ConsistencyLevel::Primary {
        [ConsistencyLevel::Eventual, selected]
    } else {
        [selected, ConsistencyLevel::ReadIndex]
    }
}

/// Two reads that start together.
pub struct Race {
    /// The weaker read and the stronger read.
    pub reads: [RacingRead; 2],
}

impl Race {
    /// Returns the time at which both reads start.
    pub fn start(&self) -> Time {
        self.reads[0].read.invoked
    }

    /// Returns the read of the run on screen.
    pub fn own(&self) -> &RacingRead {
        &self.reads[usize::from(self.reads[0].is_control)]
    }

    /// Returns the two reads in the order in which they end.
    pub fn by_arrival(&self) -> [&RacingRead; 2] {
        let [weak, strong] = &self.reads;
        if weak.read.ended <= strong.read.ended { [weak, strong] } else { [strong, weak] }
    }
}

/// The races of a run, which are computed on first use.
#[derive(Default)]
pub struct Races(RefCell<Option<Rc<Traced>>>);

/// The traced reads of a run.
pub struct Traced {
    inputs: Vec<Input>,
    /// The reads of the reader's client.
    pub main: Journeys,
    /// The races, in time order.
    pub races: Vec<Race>,
    /// The control runs, of which the rival's is the first.
    controls: Vec<(ConsistencyLevel, Journeys)>,
    has_rows: bool,
    /// True if the run has faults.
    pub has_faults: bool,
}

impl Traced {
    /// Returns the control run of each other row of the picture, if the run has faults or a script.
    /// A row then measures the same reads whether or not its level is selected.
    pub fn rows(&self) -> &[(ConsistencyLevel, Journeys)] {
        if self.has_rows { &self.controls } else { &[] }
    }

    /// Returns the race of the read that the result is about. It replaces the latest race of steady
    /// traffic, once that is over, if the two reads took different times under the same faults.
    pub fn median_race(&self, params: &Params, median: Median, now: Time) -> Option<Race> {
        let latest = self.races.iter().rfind(|race| race.start() <= now)?;
        let (main, shown, latency) = (&self.main, &latest.own().read, median.latency()?);
        let is_over = latest.by_arrival()[1].read.ended + pause(params) <= now;
        if !is_over || is_requested(params, &self.inputs, shown) || shown.latency() == latency {
            return None;
        }
        let is_present = |read: &Journey| {
            read.value.is_some() && main.faults_by(read.invoked) == main.faults_by(now)
        };
        let read = main.reads.iter().find(|it| it.latency() == latency && is_present(it))?;
        race(params, read, &self.controls[0].1)
            .filter(|race| is_present(shown) && race.by_arrival()[1].read.ended <= now)
    }
}

impl Races {
    /// Returns the reads and the races. They are computed again if the interventions have changed.
    pub fn get(&self, params: &Params, run: &Run<Store>) -> Rc<Traced> {
        let mut cached = self.0.borrow_mut();
        cached.take_if(|old| old.inputs != run.inputs());
        Rc::clone(cached.get_or_insert_with(|| {
            let (settings, inputs) = (&params.values, run.inputs().to_vec());
            let main = Journeys::of(run, params.texts.sites().own_client());
            let is_fault = |it: &Input| !matches!(it.intervention, Intervention::Command { .. });
            let has_faults = settings.has_random_faults()
                || settings.faults.partition != Partition::None
                || inputs.iter().any(is_fault);
            let rival = rival(settings.level);
            let mut rows = vec![(rival, control(params, run, rival))];
            let races = races(params, run, &main, &rows[0].1);
            let has_rows = has_faults || settings.clients.pace == Pace::Manual;
            for row in ROWS {
                if has_rows && !row.contains(&settings.level) && row[0] != rival {
                    rows.push((row[0], control(params, run, row[0])));
                }
            }
            Rc::new(Traced { inputs, main, races, controls: rows, has_rows, has_faults })
        }))
    }
}

/// Returns the level that races the `selected` one.
fn rival(selected: ConsistencyLevel) -> ConsistencyLevel {
    let [weak, strong] = levels(selected);
    if selected == strong { weak } else { strong }
}

/// Finds the reads of the control run at `level`.
fn control(params: &Params, main: &Run<Store>, level: ConsistencyLevel) -> Journeys {
    let mut control = params.clone();
    control.values.level = level;
    if params.values.lazy_level().is_none() {
        // A local control read must not return a write that the store on screen has refused.
        control.values.writes = WritePath::Raft;
    }
    let control = ControlRun::new(main.setup(), Latency::config(&control), EVENTS_MAX);
    Journeys::of(&control.run, params.texts.sites().own_client())
}

/// Returns the time for which the picture keeps a race of steady traffic after its end.
fn pause(params: &Params) -> Time {
    params.values.length / PAUSE_DIVISOR
}

/// Returns true if the reader has requested a read.
fn is_requested(params: &Params, inputs: &[Input], read: &Journey) -> bool {
    let starts_read = |input: &Input| {
        input.at == read.invoked
            && matches!(input.intervention, Intervention::Command { node, .. } if node == read.id.client)
    };
    params.values.clients.pace == Pace::Manual || inputs.iter().any(starts_read)
}

/// Returns a race for each read that the reader requested. Steady traffic adds the first read
/// after each fault, the first stale read and the first failed read, unless the previous race is
/// still running or has only just ended.
fn races(params: &Params, run: &Run<Store>, main: &Journeys, control: &Journeys) -> Vec<Race> {
    let (mut races, mut seen_kinds, mut next_start) = (Vec::new(), Vec::new(), Time::ZERO);
    // The reads of a moving client differ by replica, so its ordinary example is near the median.
    let usual = Median::of_reads(main, main.end).and_then(Median::latency);
    let usual = usual.filter(|_| params.values.clients_move);
    for read in &main.reads {
        let kind = (main.faults_by(read.ended), read.is_stale, read.value.is_some());
        let is_new = seen_kinds.len() < STEADY_RACES_MAX && !seen_kinds.contains(&kind);
        let is_untypical = kind == (0, false, true)
            && usual.is_some_and(|it| read.latency().max(it) - read.latency().min(it) > it / 10);
        let is_example = is_new && !is_untypical && read.invoked >= next_start;
        if (is_example || is_requested(params, run.inputs(), read))
            && let Some(race) = race(params, read, control)
        {
            seen_kinds.push(kind);
            next_start = race.by_arrival()[1].read.ended + pause(params);
            races.push(race);
        }
    }
    races
}

/// Pairs a read with the nearest comparable read of the control run.
fn race(params: &Params, read: &Journey, control: &Journeys) -> Option<Race> {
    let level = params.values.level;
    // A control read from before a partition would appear to cross it.
    let comparable = control.reads.iter().filter(|it| control.can_move(it, read.invoked));
    let nearest = comparable.min_by_key(|it| it.invoked.as_us().abs_diff(read.invoked.as_us()))?;
    let other = RacingRead {
        level: rival(level),
        is_control: true,
        is_comparable: nearest.invoked == read.invoked && !precedes_write(nearest, read),
        read: nearest.starting_at(read.invoked),
    };
    let own = RacingRead { level, read: read.clone(), is_comparable: true, is_control: false };
    Some(Race { reads: if level == levels(level)[1] { [other, own] } else { [own, other] } })
}

/// Returns true if a `control` read lacks a write that was confirmed before the `shown` read, only
/// because the control run had not confirmed that write.
fn precedes_write(control: &Journey, shown: &Journey) -> bool {
    let confirmed = |read: &Journey| read.last_write.filter(|it| it.is_finished).map(|it| it.value);
    let newest = confirmed(shown);
    newest.is_some() && confirmed(control) != newest && control.value != newest && !control.is_stale
}
