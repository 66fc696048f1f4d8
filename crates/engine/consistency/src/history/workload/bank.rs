//! Jepsen's bank: transfers move money between accounts, so every read must show the same total.
//!
//! A read must also have a balance for each account that it lists, and must list no unknown
//! account. A negative balance is a violation unless the bank allows overdrafts.
//!
//! The first pass surveys the history to infer the accounts and the total. The second checks each
//! read against them.

use super::Workload;
use crate::history::checker::Status;
use crate::history::{History, OpStatus};
use machine::Limit;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

const SURVEY_PASS: usize = 0;

/// An operation on a bank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BankOp {
    /// A transfer between these two accounts.
    Transfer(u32, u32),
    /// A read that returned these accounts, each with its balance or with nil.
    Read(Vec<(u32, Option<i64>)>),
}

/// The problem with a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BankFault {
    /// The read lists this account, which does not exist.
    UnknownAccount(u32),
    /// The read has no balance for this account.
    NilBalance(u32),
    /// The balances have this sum, which is not the total.
    WrongTotal(i128),
}

/// The origin of the total that reads must show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TotalSource {
    /// The caller gave the total.
    Given,
    /// This read returned before the first transfer began.
    InitialRead(u32),
    /// This read is the first with the most frequent total, which this many reads have.
    MostReads(u32, usize),
}

/// The state and the findings of a check of one bank.
#[derive(Default)]
pub struct Bank {
    /// True if a balance may be negative.
    pub allows_overdrafts: bool,
    /// The accounts, if the caller gave them.
    given_accounts: Option<BTreeSet<u32>>,
    /// The accounts that transfers name.
    transferred: BTreeSet<u32>,
    /// The number of reads that list each account.
    listed: BTreeMap<u32, usize>,
    /// For each sum, the first read that has it and the number of such reads.
    sums: BTreeMap<i128, (u32, usize)>,
    /// The total that reads must show, with its origin.
    pub total: Option<(i128, TotalSource)>,
    /// The number of successful reads.
    pub reads: usize,
    /// The first read that is wrong apart from negative balances, and its problem.
    pub violation: Option<(u32, BankFault)>,
    /// The number of reads that are wrong.
    pub wrong_reads: usize,
    /// The first negative balance: its read, its account and its amount.
    pub negative: Option<(u32, u32, i64)>,
    /// The number of reads with a negative balance.
    pub negative_reads: usize,
}

impl Bank {
    /// Creates a check. A total that is not given is inferred from the reads. If the accounts are
    /// not given, they are those that a transfer names or that at least half of the reads list.
    #[must_use]
    pub fn new(total: Option<i128>, accounts: Option<BTreeSet<u32>>) -> Self {
        let total = total.map(|total| (total, TotalSource::Given));
        Self { total, given_accounts: accounts, ..Self::default() }
    }

    fn survey(&mut self, read: u32, balances: &[(u32, Option<i64>)]) {
        self.reads += 1;
        for (account, _) in balances {
            *self.listed.entry(*account).or_default() += 1;
        }
        // An empty read may come from a bank that has not been set up.
        let Some(sum) = sum(balances).filter(|_| !balances.is_empty()) else { return };
        let (_, count) = self.sums.entry(sum).or_insert((read, 0));
        *count += 1;
        if self.transferred.is_empty() {
            self.total.get_or_insert((sum, TotalSource::InitialRead(read)));
        }
    }

    fn exists(&self, account: u32) -> bool {
        match &self.given_accounts {
            Some(accounts) => accounts.contains(&account),
            None => self.transferred.contains(&account) || 2 * self.listed[&account] >= self.reads,
        }
    }

    fn fault(&self, balances: &[(u32, Option<i64>)]) -> Option<BankFault> {
        if let Some(&(account, _)) = balances.iter().find(|(account, _)| !self.exists(*account)) {
            return Some(BankFault::UnknownAccount(account));
        }
        if let Some(&(account, _)) = balances.iter().find(|(_, balance)| balance.is_none()) {
            return Some(BankFault::NilBalance(account));
        }
        let (total, _) = self.total?;
        sum(balances).filter(|&sum| sum != total).map(BankFault::WrongTotal)
    }

    fn check(&mut self, read: u32, balances: &[(u32, Option<i64>)]) {
        if self.total.is_none() {
            let most = self.sums.iter().max_by_key(|&(_, &(read, count))| (count, Reverse(read)));
            self.total = most.map(|(&sum, &(read, n))| (sum, TotalSource::MostReads(read, n)));
        }
        if let Some(fault) = self.fault(balances) {
            self.violation.get_or_insert((read, fault));
            self.wrong_reads += 1;
        }
        let overdrawn = |&(account, balance): &(u32, Option<i64>)| {
            balance.filter(|&balance| balance < 0).map(|balance| (read, account, balance))
        };
        if let Some(negative) = balances.iter().find_map(overdrawn) {
            self.negative.get_or_insert(negative);
            self.negative_reads += 1;
        }
    }
}

/// Returns the sum of the balances, or `None` if one is nil.
fn sum(balances: &[(u32, Option<i64>)]) -> Option<i128> {
    balances.iter().map(|(_, balance)| balance.map(i128::from)).sum()
}

impl Workload for Bank {
    type Op = BankOp;
    const PASSES: usize = 2;

    fn visit(&mut self, history: &History<BankOp>, pass: usize, event: usize) -> u64 {
        let event = history.log()[event];
        let op = history.op(event.op);
        match &op.data {
            BankOp::Transfer(from, to) if pass == SURVEY_PASS => {
                self.transferred.extend([from, to]);
            }
            BankOp::Read(balances) if event.end && op.end == OpStatus::Ok => {
                if pass == SURVEY_PASS {
                    self.survey(event.op, balances);
                } else {
                    self.check(event.op, balances);
                }
                return 1 + balances.len() as u64;
            }
            _ => {}
        }
        1
    }

    fn conclude(&mut self, _history: &History<BankOp>) -> Option<u64> {
        None
    }

    fn status(&self) -> Status {
        match self.total {
            _ if self.violation.is_some() => Status::Violated,
            _ if self.negative.is_some() && !self.allows_overdrafts => Status::Violated,
            Some((_, TotalSource::Given)) if self.reads > 0 => Status::Holds,
            // One read always agrees with a total that was inferred from it.
            Some((_, TotalSource::InitialRead(_))) if self.reads > 1 => Status::Holds,
            // Reads that follow a transfer may all have the same wrong total. `Slice` says that no
            // budget was exhausted.
            _ => Status::Unknown(Limit::Slice),
        }
    }
}
