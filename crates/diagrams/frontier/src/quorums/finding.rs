//! Decides the result of the story, and puts it into words.

use super::grid::{Design, Grid, Rank};
use super::story::{self, READER, Sizes, Story, WRITER};
use crate::diagram::ON_FRONTIER;
use crate::params::Params;
use crate::target::FrontierTarget;
use figure::{
    Cure, Explanation, Fact, FactKind, Headline, Outcome, OutcomeKind, Reason, Tone, sentences,
};
use i18n::tr;
use machine::{NodeSet, Time};
use scene::number;
use sim::LossReason;
use store_kit::cluster::{ClientOperation, ClusterReport, LoggedMessage, ids};

/// The latency below which a read completes the task `fast-read`.
const FAST_READ: Time = Time::ms(30);

/// The result of the story.
#[derive(Clone, Copy)]
enum Finding {
    /// A request is still to come, or is waiting.
    Pending,
    /// The client has given up the write or the read.
    Unanswered,
    /// The read has missed the write.
    Stale,
    /// The read has seen the write, although it misses the write without faults.
    Lucky,
    /// Faults have made a request slower than the chart shows.
    Delayed,
    /// This design is faster.
    Behind(Design),
    OnFrontier,
}

/// The finding, with the facts that its texts state.
pub struct QuorumOutcome {
    finding: Finding,
    /// The user's design without faults.
    design: Design,
    /// The design of the frontier that has the user's W.
    overlapping: Sizes,
    /// The times for which the two clients have waited.
    write: Time,
    read: Time,
    /// True if the story's latest request is the write.
    is_writing: bool,
    /// The replicas that the write and the read have counted.
    writers: NodeSet,
    readers: NodeSet,
    /// The time of one message between the clients' regions, if the whole story has taken less.
    beaten_bound: Option<Time>,
    /// The first lost message of the request that the sentence is about, if that request was retried.
    loss: Option<LoggedMessage>,
    has_random_faults: bool,
    moment: Option<Time>,
    clients: Vec<scene::Target>,
}

fn duration(time: Time) -> String {
    number::duration(time.as_us())
}

impl QuorumOutcome {
    /// Decides the finding at the time of `report`.
    pub fn of(params: &Params, report: &ClusterReport<'_>, grid: &Grid) -> Self {
        let (story, now) = (Story::of(report), report.now);
        let design = grid.design(Sizes::of(&params.values));
        let requests = [story.write, story.read];
        let [write, read] = requests.map(|it| it.map_or_default(|it| story::waited(it, now)));
        let last = story.read.or(story.write.filter(|it| !it.answered_by(now)));
        let last = last.filter(|it| it.ended_by(now).is_some());
        let finding = match (last, design.rank) {
            (None, _) => Finding::Pending,
            (Some(last), _) if !last.answered_by(now) => Finding::Unanswered,
            (Some(last), _) if last.stale.is_some() => Finding::Stale,
            (_, Rank::Below) => Finding::Lucky,
            _ if write > design.write || read > design.read => Finding::Delayed,
            (_, Rank::Behind(better)) => Finding::Behind(grid.design(better)),
            (_, Rank::Frontier) => Finding::OnFrontier,
        };
        let members = |request: &ClientOperation| -> NodeSet {
            story::replies(report, request).iter().map(|it| it.from).collect()
        };
        let [writers, readers] = requests.map(|it| it.map_or_default(members));
        let ended = last.and_then(|it| it.ended);
        let is_faster = |bound: &Time| {
            ended.zip(story.write).is_some_and(|(end, write)| end - write.invoked < *bound)
        };
        let is_write_late = write > design.write && !matches!(finding, Finding::Unanswered);
        let late = if is_write_late { story.write } else { last };
        let retried = late.filter(|it| report.request(it).attempts().count() > 1);
        let loss = retried.and_then(|request| {
            let ended = report.record.messages.ended_during(request.invoked, now);
            ended
                .filter(|it| it.operation == Some(request.id))
                .find(|it| it.loss.is_some())
                .copied()
        });
        let overlapping = grid.frontier().find(|it| it.sizes.write == design.sizes.write);
        Self {
            finding,
            design,
            overlapping: overlapping.map_or(design.sizes, |it| it.sizes),
            write,
            read,
            is_writing: story.read.is_none(),
            writers,
            readers,
            beaten_bound: Some(grid.bound).filter(is_faster),
            loss,
            has_random_faults: params.values.has_random_faults(),
            moment: ended,
            clients: vec![report.actor(WRITER), report.actor(READER)],
        }
    }

    /// Returns true for each of the tasks `fast-read` and `corner` that the run has completed.
    pub fn tasks(&self) -> [bool; 2] {
        [
            matches!(self.finding, Finding::OnFrontier) && self.read < FAST_READ,
            matches!(self.finding, Finding::Stale) && self.beaten_bound.is_some(),
        ]
    }

    /// Returns the sentence that has the finding's numbers.
    fn sentence(&self) -> String {
        let (design, [write, read]) = (self.design, [self.write, self.read].map(duration));
        match self.finding {
            Finding::Pending if self.is_writing => {
                tr!("The write needs {count} replica."
                    | "The write needs {count} replicas." % usize::from(design.sizes.write))
            }
            Finding::Pending => {
                tr!("The read needs {count} replica."
                    | "The read needs {count} replicas." % usize::from(design.sizes.read))
            }
            Finding::Unanswered if self.is_writing => {
                tr!("The writer gave up after {write}. The write has an unknown outcome.")
            }
            Finding::Unanswered => tr!("The reader gave up after {read}."),
            Finding::Stale => tr!("The read took {read}, and missed a confirmed write."),
            Finding::Delayed if self.write > design.write => tr!(
                "The write took {write}. Without faults, it takes {usual}.",
                usual = duration(design.write)
            ),
            Finding::Delayed => tr!(
                "The read took {read}. Without faults, it takes {usual}.",
                usual = duration(design.read)
            ),
            Finding::Behind(better) if better.write < design.write && better.read < design.read => {
                tr!("With {sizes}, both requests would be faster.", sizes = better.sizes.name())
            }
            Finding::Behind(better) if better.write < design.write => tr!(
                "With W = {size}, the write would take {time} instead of {write}.",
                size = better.sizes.write,
                time = duration(better.write)
            ),
            Finding::Behind(better) => tr!(
                "With R = {size}, the read would take {time} instead of {read}.",
                size = better.sizes.read,
                time = duration(better.read)
            ),
            Finding::Lucky | Finding::OnFrontier => {
                tr!("The write took {write}, and the read saw it after {read}.")
            }
        }
    }

    /// Returns the recorded cause that the caption states.
    fn fact(&self) -> Option<Fact> {
        Some(match self.finding {
            Finding::Stale if self.writers.intersection(self.readers).is_empty() => {
                Fact::new(FactKind::QuorumsDisjoint)
                    .with("peers", ids(self.readers))
                    .with("write-quorum", ids(self.writers))
            }
            Finding::Delayed | Finding::Unanswered => {
                let lost = self.loss?;
                Fact::new(FactKind::MessageLost).with("at", lost.due)
            }
            Finding::Behind(better) => {
                Fact::new(FactKind::BetterDesign).with("design", better.sizes.query())
            }
            _ => return None,
        })
    }

    /// Returns the caption, which gives the finding's cause.
    fn cause(&self) -> String {
        let (sentence, shared) = (self.sentence(), self.writers.intersection(self.readers).len());
        match (self.finding, self.beaten_bound) {
            (Finding::Stale, Some(bound)) => tr!(
                "The read had to be stale. Both requests together took {total}, but one message \
                 from Seattle to Frankfurt needs {bound}.",
                total = duration(self.write + self.read),
                bound = duration(bound)
            ),
            (Finding::Stale, None) if shared == 0 => {
                sentences(tr!("The write and the read share no replica."), &sentence)
            }
            (Finding::Delayed | Finding::Unanswered, _) => {
                let fault = match self.loss.and_then(|it| it.loss) {
                    Some(LossReason::Down) => tr!("A replica was down, so the user had to retry."),
                    Some(_) => tr!("A message was lost, so the user had to retry."),
                    None => "",
                };
                sentences(fault, &sentence)
            }
            (Finding::Lucky, _) => sentences(
                tr!("This read saw the write by chance."),
                tr!("Without faults, the quorums of this design do not overlap."),
            ),
            (Finding::Behind(_), _) if shared == 2 => sentences(
                tr!("Only the yellow dots are on the frontier, and not the corners between them."),
                &sentence,
            ),
            (Finding::Behind(_), _) if shared > 2 => {
                let overlap = tr!(
                    "The write and the read share {shared} replicas, but one is enough to see the \
                     write."
                );
                sentences(&overlap, &sentence)
            }
            (Finding::OnFrontier, _) if shared == 1 => {
                tr!("The write and the read share exactly one replica. A faster write now needs a \
                 slower read, and a faster read a slower write.")
                .to_owned()
            }
            _ => sentence,
        }
    }
}

impl Outcome for QuorumOutcome {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn magnitude(&self) -> Option<f64> {
        matches!(self.finding, Finding::Delayed).then(|| (self.write + self.read).as_ms_f64())
    }

    fn headline(&self) -> Headline {
        let result = |tone, title| Headline::new(tone, title, self.sentence());
        match self.finding {
            Finding::Pending if self.is_writing => {
                result(Tone::Waiting, tr!("Waiting for the write"))
            }
            Finding::Pending => result(Tone::Waiting, tr!("Waiting for the read")),
            Finding::Unanswered => result(Tone::Measured, tr!("A request got no answer")),
            Finding::Stale => result(Tone::Violated, tr!("Not linearizable"))
                .plainly(tr!("A read was stale"))
                .explained_by("linearizable"),
            Finding::Lucky => result(Tone::Measured, tr!("Below the frontier"))
                .plainly(tr!("The read was lucky"))
                .explained_by(ON_FRONTIER.0),
            Finding::Delayed => result(Tone::Measured, tr!("Faults slowed a request")),
            Finding::Behind(_) => result(Tone::Measured, tr!("Behind the frontier"))
                .plainly(tr!("A faster design exists"))
                .explained_by(ON_FRONTIER.0),
            Finding::OnFrontier => result(Tone::Holds, tr!("On the frontier"))
                .plainly(tr!("No design beats yours"))
                .explained_by(ON_FRONTIER.0),
        }
    }

    fn moment(&self) -> Option<Time> {
        self.moment
    }

    fn reason(&self) -> Option<Reason> {
        let (text, own) = (self.cause(), FrontierTarget::UserDesign.into());
        let clients = self.clients.clone();
        let reason = match self.finding {
            Finding::Pending => return None,
            Finding::Unanswered => Reason::new("request-timed-out", text, clients),
            Finding::Stale => Reason::new("stale-read", text, clients),
            Finding::Lucky => Reason::new("lucky-read", text, clients),
            Finding::Delayed => Reason::new("request-delayed", text, clients),
            Finding::Behind(better) => {
                let targets = vec![own, FrontierTarget::Design(better.sizes.number()).into()];
                Reason::new("behind-frontier", text, targets)
            }
            Finding::OnFrontier => Reason::new("on-frontier", text, vec![own]),
        };
        Some(self.fact().into_iter().fold(reason, Reason::stating))
    }

    fn explanation(&self) -> Option<Explanation> {
        let to_frontier = |Sizes { write, read }| Cure {
            label: tr!("Move to the frontier"),
            settings: vec![("w", write.to_string()), ("r", read.to_string())],
        };
        let cure = match self.finding {
            Finding::Behind(better) => to_frontier(better.sizes),
            Finding::Stale | Finding::Lucky if self.design.rank == Rank::Below => {
                to_frontier(self.overlapping)
            }
            Finding::Unanswered | Finding::Delayed if self.has_random_faults => Cure {
                label: tr!("Remove the random faults"),
                settings: vec![("loss", "0%".to_owned()), ("crash", "0".to_owned())],
            },
            _ => return None,
        };
        Some(Explanation { cause: self.cause(), cure: Some(cure) })
    }

    fn caption(&self) -> String {
        self.cause()
    }
}
