//! Words a [`Finding`] as the main result.

use super::diagram::{PROMISES_KEPT, duration_text};
use super::effect::Effect;
use super::fault::{self, Fault};
use super::finding::{Alarms, Finding};
use super::leaders::Transfer;
use super::params::{Params, Policy};
use super::periods::{self, ModePeriod};
use figure::{Headline, Tone, sentences};
use i18n::tr;
use store_kit::cluster::{ClusterReport, with_remark};

/// Returns the main result at the time of the report.
pub fn headline(finding: Finding, params: &Params, report: &ClusterReport<'_>) -> Headline {
    let timeout = duration_text(params.detection);
    let (tone, title, sentence) = match finding {
        Finding::BrokenPromise(_) => {
            (Tone::Violated, tr!("A mode broke its promise"), broken_promise(params, report))
        }
        Finding::Floor => {
            let sentence = match params.policy {
                Policy::Cp => {
                    tr!("The system is at its floor. Every running replica refuses all requests.")
                }
                Policy::Ap => {
                    tr!(
                        "Every running replica is degraded, but an AP store still accepts requests."
                    )
                }
            };
            (Tone::Measured, tr!("No side has a majority"), sentence.to_owned())
        }
        Finding::LateDetection { period, alarms } => {
            late_detection(report, &period, alarms.map_or(0, |it| it.count))
        }
        Finding::FalseAlarms(Alarms { count: alarms, .. }) => {
            let sentence = tr!(
                "The replicas raised {count} false alarm, by degrading although a majority was \
             reachable."
                    | "The replicas raised {count} false alarms, by degrading although a majority was \
                   reachable."
                        % alarms
            );
            let title = if alarms == 1 { tr!("False alarm") } else { tr!("False alarms") };
            (Tone::Measured, title, sentence)
        }
        Finding::Unnoticed(period) => unnoticed(report, &period, &timeout),
        Finding::Degraded(changes) => {
            let sentence = tr!("A replica has entered degraded mode once."
                | "Replicas have entered degraded mode {count} times." % changes);
            (Tone::Measured, tr!("Replicas changed mode"), sentence)
        }
        Finding::Transferred(transfer) => transferred(report, transfer),
        Finding::Normal => {
            let sentence = if report.has_crash_or_pause() {
                tr!("No replica has entered degraded mode.").to_owned()
            } else {
                tr!("No replica has gone {timeout} without hearing from a majority.")
            };
            (Tone::Waiting, tr!("No partition detected"), sentence)
        }
    };
    // At the end of the run, there is nothing left to wait for.
    let is_final = tone == Tone::Waiting && report.now >= params.length;
    let (verdict_id, _) = PROMISES_KEPT;
    let headline = Headline::new(if is_final { Tone::Measured } else { tone }, title, sentence);
    with_second_line(headline, finding, report).explained_by(verdict_id)
}

/// Adds plain words to a technical title, or the technical term to a plain one.
fn with_second_line(headline: Headline, finding: Finding, report: &ClusterReport<'_>) -> Headline {
    match finding {
        Finding::BrokenPromise(_) => headline.termed(tr!("Guarantee violated")),
        Finding::Floor => headline.termed(tr!("Floor mode")),
        Finding::LateDetection { alarms: None, period } => {
            headline.plainly(match Effect::of(report, &period) {
                Some(Effect::EarlyRefusal | Effect::Refusal | Effect::UnheardRefusal) => {
                    tr!("A request was refused")
                }
                Some(Effect::StaleRead) => tr!("A read was stale"),
                Some(Effect::Answer) | None => tr!("A replica noticed late"),
            })
        }
        Finding::LateDetection { .. } => headline.plainly(tr!("The replicas guessed wrong")),
        Finding::FalseAlarms(_) => headline.plainly(tr!("A replica gave up too soon")),
        Finding::Unnoticed(period) if period.end == report.now => {
            headline.plainly(tr!("A replica is still unaware"))
        }
        Finding::Unnoticed(_) => headline.plainly(tr!("A replica never noticed")),
        Finding::Degraded(_) => headline.termed(tr!("Degraded mode")),
        Finding::Transferred(_) => headline.termed(tr!("Leadership transfer")),
        Finding::Normal => headline.plainly(tr!("No replica degraded")),
    }
}

/// A result's tone, title and sentence.
type Wording = (Tone, &'static str, String);

fn transferred(report: &ClusterReport<'_>, Transfer { asked, old, new }: Transfer) -> Wording {
    let sentence = tr!(
        "{successor} took over from {name} in {time}, and the term rose from {old} to {new}.",
        successor = report.name(new.leader),
        name = report.name(old.leader),
        time = duration_text(new.start - asked),
        old = old.term,
        new = new.term
    );
    (Tone::Measured, tr!("Leader changed on request"), sentence)
}

/// Counts the responses that have broken a promise.
fn broken_promise(params: &Params, report: &ClusterReport<'_>) -> String {
    let counts = periods::count_responses(report, &periods::of_replicas(report), params);
    match params.policy {
        Policy::Ap => {
            // The write that prepares a script is in view only if it has failed.
            let (all, shown) = (report.total(), report.shown_total());
            let failed = all.failed();
            let begun = if shown.failed() == failed { shown.begun() } else { all.begun() };
            let sentence =
                tr!("Every mode promises an answer, but {failed} of {count} request got none."
                    | "Every mode promises an answer, but {failed} of {count} requests got none."
                        % begun);
            // The others were lost on the client's link, or went to a crashed replica.
            let blamed: u32 = counts.iter().map(|mode| mode.refused + mode.unanswered).sum();
            let share = tr!("The store caused {blamed} of these failures.");
            report.noting_open_requests(with_remark(
                sentence,
                if blamed < failed { &share } else { "" },
            ))
        }
        Policy::Cp => {
            let [normal, refusing @ ..] = counts;
            let wrong = normal.stale + refusing.iter().map(|mode| mode.answered).sum::<u32>();
            tr!("Of the answers so far, {count} should have been fresher or refused."
                | "Of the answers so far, {count} should have been fresher or refused." % wrong)
        }
    }
}

/// Returns the result for a replica that degraded at the end of the period `late`.
fn late_detection(report: &ClusterReport<'_>, late: &ModePeriod, alarms: usize) -> Wording {
    let (name, time) = (report.name(late.server), duration_text(late.length()));
    let (title, noticed) = if Fault::of(report, late) == Fault::Partition {
        (tr!("Partition detected late"), tr!("{name} noticed the partition after {time}."))
    } else {
        (tr!("Fault detected late"), tr!("{name} degraded {time} after it had lost its majority."))
    };
    if alarms > 0 {
        let also = tr!("The replicas also raised {count} false alarm."
            | "The replicas also raised {count} false alarms." % alarms);
        return (Tone::Measured, tr!("Late, and with false alarms"), sentences(&noticed, &also));
    }
    let consequence = match Effect::of(report, late) {
        Some(Effect::EarlyRefusal) => tr!("It had already refused a request before then."),
        Some(Effect::Refusal) => tr!("In degraded mode, it then refused a request."),
        Some(Effect::UnheardRefusal) => tr!("It then refused a request, but the refusal was lost."),
        Some(Effect::StaleRead) => tr!("It kept answering, and returned a stale value."),
        Some(Effect::Answer) => tr!("It kept accepting requests in degraded mode."),
        None => tr!("Only then did it enter degraded mode."),
    };
    (Tone::Measured, title, sentences(&noticed, consequence))
}

/// Returns the result for a period in which a replica has no majority, and has not degraded.
fn unnoticed(report: &ClusterReport<'_>, period: &ModePeriod, timeout: &str) -> Wording {
    let (name, time) = (report.name(period.server), duration_text(period.length()));
    let fault =
        if fault::is_paused(report, period) { Fault::Other } else { Fault::of(report, period) };
    let is_ongoing = period.end == report.now;
    let (title, sentence) = match (fault, is_ongoing) {
        (Fault::Partition, true) => (
            tr!("Partition not yet detected"),
            tr!("{name} has been cut off for {time}, but its timeout has not expired yet."),
        ),
        (Fault::Partition, false) => (
            tr!("Partition went unnoticed"),
            tr!("{name} was cut off for {time}, and did not degrade in that time. Its timeout is \
                 {timeout}."),
        ),
        (Fault::OneWay, true) => (
            tr!("One-way partition not detected"),
            tr!("For {time}, messages from {name} have reached no majority, but it still hears \
                 from one."),
        ),
        (Fault::OneWay, false) => (
            tr!("One-way partition went unnoticed"),
            tr!("For {time}, messages from {name} reached no majority, but it still heard from \
                 one."),
        ),
        (Fault::Other, true) => (
            tr!("Fault not yet detected"),
            tr!("{name} has had no majority for {time}, but has not degraded yet."),
        ),
        (Fault::Other, false) => (
            tr!("Fault went unnoticed"),
            tr!("{name} had no majority for {time}, and did not degrade in that time."),
        ),
    };
    (if is_ongoing { Tone::Waiting } else { Tone::Measured }, title, sentence)
}
