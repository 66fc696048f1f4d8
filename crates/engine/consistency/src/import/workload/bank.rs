//! Loads the history of a bank, and describes the findings.

use super::{Context, Findings, Started, WorkloadCheck, abbreviated, integer};
use crate::Status;
use crate::history::workload::Workload;
use crate::history::workload::bank::{Bank, BankFault, BankOp, TotalSource};
use crate::import::interner::Interner;
use crate::import::loader::{Loader, OpError, invalid_init};
use crate::import::{Operation, Setting, Value, ops};
use i18n::tr;

pub(in crate::import) fn load(loader: &mut Loader<'_, '_>, allows_overdrafts: bool) -> Started {
    // The interner's keys are the accounts.
    let mut names = Interner::default();
    let mut bank = initial(loader.init, &mut names).map_err(|message| invalid_init(&message))?;
    bank.allows_overdrafts = allows_overdrafts;
    // There is only one bank, so every operation has the key 0.
    let history = loader.history(|op| Ok((0, convert(op, &mut names)?)))?;
    let context = Context::new(loader, names);
    Ok(WorkloadCheck::start((bank, history), context, "balanced", explain))
}

/// Creates the check from the total, or from the initial balance of each account.
fn initial(init: Value<'_>, names: &mut Interner) -> Result<Bank, String> {
    match init {
        Value::Nil => Ok(Bank::new(None, None)),
        Value::Map(_) | Value::Seq(_) => {
            let balances = balances(init, names)?;
            let total: Option<i128> = balances.iter().map(|(_, sum)| sum.map(i128::from)).sum();
            let total = total.ok_or(tr!("every account needs a balance"))?;
            Ok(Bank::new(Some(total), Some(balances.iter().map(|(account, _)| *account).collect())))
        }
        total => Ok(Bank::new(Some(integer(total, tr!(const "the total"))?.into()), None)),
    }
}

fn convert(op: Operation<'_>, names: &mut Interner) -> Result<BankOp, OpError> {
    let invoke = op.invoke();
    if invoke.key.is_some() {
        return Err(tr!("a bank's operations take no key; check each bank in its own file").into());
    }
    match (invoke.f, op.ok()) {
        ("transfer", _) => match ["from", "to"].map(|name| invoke.value.get(name)) {
            [from @ Some(_), to @ Some(_)] => {
                Ok(BankOp::Transfer(names.intern_key(from), names.intern_key(to)))
            }
            _ => Err(tr!(
                "expected a map with from and to, found {found}",
                found = abbreviated(invoke.value)
            )
            .into()),
        },
        ("read", Some(ok)) => Ok(BankOp::Read(balances(ok.value, names)?)),
        ("read", None) => Ok(BankOp::Read(Vec::new())),
        _ => Err(ops::unknown(op, "transfer, read")),
    }
}

/// Reads a map from accounts to balances, or a list of the balances of the accounts 0, 1, 2 and so on.
fn balances(value: Value<'_>, names: &mut Interner) -> Result<Vec<(u32, Option<i64>)>, String> {
    let entry = |(account, balance): (Value<'_>, Value<'_>)| {
        let balance = (balance != Value::Nil)
            .then(|| integer(balance, tr!(const "a balance")))
            .transpose()?;
        Ok((names.intern_key(Some(account)), balance))
    };
    let balances: Vec<_> = match value {
        Value::Map(items) => items.pairs().map(entry).collect::<Result<_, String>>()?,
        Value::Seq(items) => {
            (0..).map(Value::Integer).zip(items).map(entry).collect::<Result<_, String>>()?
        }
        other => {
            return Err(tr!(
                "expected a map from accounts to balances, found {found}",
                found = abbreviated(other)
            ));
        }
    };
    let mut accounts: Vec<u32> = balances.iter().map(|(account, _)| *account).collect();
    machine::sort(&mut accounts);
    match accounts.windows(2).find(|pair| pair[0] == pair[1]) {
        Some(pair) => Err(tr!(
            "account {account} is listed twice",
            account = abbreviated(names.keys.name(pair[0]))
        )),
        None => Ok(balances),
    }
}

fn explain(bank: &Bank, context: &Context) -> Findings {
    let account = |account: u32| abbreviated(context.names.keys.name(account));
    let mut findings = Findings::default();
    let init = context.interface.name(Setting::Init);
    // Without a total, no read has a wrong total, so the 0 is never printed.
    let (total, source) = bank.total.unwrap_or((0, TotalSource::Given));
    let (reference_read, inference) = match source {
        TotalSource::Given => (None, None),
        TotalSource::InitialRead(read) => {
            let note = tr!(
                "the total of {total} was inferred from {reader}, which precedes all transfers; \
                 {init} sets it",
                reader = context.mention(read)
            );
            (Some(read), Some(note))
        }
        TotalSource::MostReads(read, agreeing) => {
            let note = tr!(
                "the total of {total} was inferred from {agreeing} of the {count} read; {init} \
                 sets it"
                    | "the total of {total} was inferred from {agreeing} of the {count} reads; \
                       {init} sets it"
                        % bank.reads
            );
            (Some(read), Some(note))
        }
    };
    if let Some((read, fault)) = bank.violation {
        findings.witness.push(read);
        let reader = context.mention(read);
        findings.explanation = match (fault, reference_read) {
            (BankFault::UnknownAccount(id), _) => {
                tr!("{reader} lists the unknown account {account}", account = account(id))
            }
            (BankFault::NilBalance(id), _) => {
                tr!(
                    "{reader} returned nil as the balance of account {account}",
                    account = account(id)
                )
            }
            (BankFault::WrongTotal(sum), None) => {
                tr!("the balances in {reader} sum to {sum}, but the total is {total}")
            }
            (BankFault::WrongTotal(sum), Some(other)) => {
                findings.witness.push(other);
                let other = context.mention(other);
                tr!("the balances in {reader} sum to {sum}, but those in {other} sum to {total}")
            }
        };
        if bank.wrong_reads > 1 {
            findings.notes.push(tr!(
                "{wrong} of the {total} reads are wrong",
                wrong = bank.wrong_reads,
                total = bank.reads
            ));
        }
    } else if let Status::Unknown(_) = bank.status() {
        findings.explanation = match bank.reads {
            0 => tr!("no read succeeded, so there was nothing to check").to_owned(),
            2.. if matches!(source, TotalSource::MostReads(..)) => {
                tr!("every read has the total {total}, but no read precedes the transfers, so the \
                 initial total is unknown; give it with {init}")
            }
            _ => tr!("there are too few reads to infer the total; give it with {init}"),
        };
        return findings;
    }
    findings.notes.extend(inference);
    explain_negative_balance(bank, context, &mut findings);
    findings
}

/// Adds the first negative balance: as the violation if it is the only fault, or else as a note.
fn explain_negative_balance(bank: &Bank, context: &Context, findings: &mut Findings) {
    let Some((read, id, balance)) = bank.negative else { return };
    let (reader, account) = (context.mention(read), abbreviated(context.names.keys.name(id)));
    let reads = tr!("{count} read" | "{count} reads" % bank.negative_reads);
    if bank.allows_overdrafts || bank.violation.is_some() {
        findings.notes.push(tr!(
            "a balance is negative in {reads}; first, {reader} returned the negative balance \
             {balance} for account {account}"
        ));
    } else {
        findings.witness = vec![read];
        findings.explanation =
            tr!("{reader} returned the negative balance {balance} for account {account}");
        findings.notes.push(tr!(
            "a balance is negative in {reads}, and no read has another fault; if your bank allows \
             overdrafts, use {choice}",
            choice = context.interface.model("bank-overdraft")
        ));
    }
}
