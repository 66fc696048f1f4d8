//! Puts a finding into words. In a pair of nodes, `by` monitors `of`.

use super::cause::Diagnosis;
use super::finding::Finding;
use super::ground_truth::LinkState;
use super::record::{ProcessEvent, ProcessEventKind, SuspicionChange};
use super::report::ReportInput;
use super::target::DetectorTarget;
use super::{measure, text};
use diagram_kit::agreement::actor;
use diagram_kit::remarks;
use figure::{
    Cause, Explanation, Fact, FactKind, Headline, Outcome, OutcomeKind, Reason, RunTarget,
    ServerPair, Tone, sentences,
};
use i18n::tr;
use machine::{Ratio, Time};
use scene::number::duration;

/// A finding with its run.
pub struct DetectorOutcome<'a> {
    /// The run up to the time of the finding.
    pub input: ReportInput<'a>,
    /// The result.
    pub finding: Finding,
    /// The end of the run.
    pub end: Time,
}

fn outlasted_restart(change: &SuspicionChange) -> String {
    let (by, of) = text::ids(change.pair());
    tr!("Node {by} began to suspect {of} while {of} was down, and still suspects it after its \
         restart.")
}

impl DetectorOutcome<'_> {
    fn leader_headline(&self, won: &[ProcessEvent]) -> Headline {
        let title = match won {
            [] => tr!("Raft has no leader yet"),
            [_] => tr!("Raft keeps its leader"),
            _ if won.iter().any(|it| it.node != won[0].node) => tr!("Raft has changed its leader"),
            _ => tr!("Raft has re-elected its leader"),
        };
        let verdict = self.input.leader_verdict();
        Headline::of(&verdict, title, &verdict.explanation)
    }

    fn leader_loss_reason(&self, loss: &ProcessEvent) -> Reason {
        let nodes = self.input.params.nodes() as usize;
        let (needed, running) =
            (nodes / 2 + 1, nodes - self.input.truth.down(self.input.now).len());
        let minority = (running < needed).then(|| {
            let sentence =
                tr!("An election needs {needed} votes, but only {count} node is running."
                    | "An election needs {needed} votes, but only {count} nodes are running."
                        % running);
            Cause::new(Fact::new(FactKind::MinorityRunning).with("count", running), sentence)
        });
        Reason::new("leader-lost", text::leader_loss(loss), vec![actor(loss.node)])
            .rests_on(loss.at)
            .because(minority)
    }

    fn suspicion_headline(&self, change: &SuspicionChange, others: usize) -> Headline {
        let (by, of) = change.pair();
        let is_selected = [(by, of), (of, by)].contains(&self.input.params.pair());
        let (by, of) = text::ids((by, of));
        let mut sentence = tr!("Node {by} believes that {of} has crashed, but {of} is up.");
        if others > 0 {
            let more = tr!("It also suspects {count} other live node in the cluster."
                | "It also suspects {count} other live nodes in the cluster." % others);
            sentence = sentences(&sentence, &more);
        } else if self.input.params.nodes() == 2 {
            let time = duration(change.at.as_us());
            sentence = sentences(&sentence, &tr!("The suspicion began at {time}."));
        }
        // Under random loss, the pair changes too often during playback for a title to name it.
        let is_fleeting =
            self.input.params.background_loss > Ratio::ZERO && self.input.now < self.end;
        let title = match is_selected {
            true => tr!("A live node is suspected").to_owned(),
            false if is_fleeting => tr!("False suspicions elsewhere").to_owned(),
            false => tr!("Node {by} wrongly suspects {of}"),
        };
        let headline = Headline::of(&self.input.accuracy_verdict(), title, sentence);
        match !is_selected && is_fleeting {
            true => headline.plainly(tr!("A live node is suspected")),
            false => headline.termed(tr!("False suspicion")),
        }
    }

    fn past_headline(&self, change: &SuspicionChange, mistakes: u32) -> Headline {
        let plotted = self.input.params.pair();
        if change.pair() != plotted {
            let (by, of) = text::ids(plotted);
            let sentence = tr!(
                "The plot shows only {by}'s view of {of}. The rest of the cluster had {count} \
                 false suspicion."
                    | "The plot shows only {by}'s view of {of}. The rest of the cluster had \
                       {count} false suspicions."
                        % mistakes
            );
            return Headline::new(Tone::Measured, tr!("False suspicions elsewhere"), sentence);
        }
        let title = if self.mistakes_of_pair(change) < mistakes as usize {
            tr!("{count} false suspicion in all" | "{count} false suspicions in all" % mistakes)
        } else {
            tr!("{count} false suspicion" | "{count} false suspicions" % mistakes)
        };
        let sentence = tr!("A live node was suspected once, but none is suspected now."
            | "Live nodes were suspected {count} times in the whole cluster, but none is \
                   suspected now."
                % mistakes);
        Headline::new(Tone::Measured, title, sentence)
    }

    fn mistake_reason(&self, kind: &'static str, change: &SuspicionChange) -> Reason {
        let (by, of) = change.pair();
        let link = RunTarget::Link(ServerPair(by.min(of), by.max(of))).into();
        let targets = vec![link, DetectorTarget::Suspicion(ServerPair(by, of)).into()];
        let (by, of) = text::ids((by, of));
        let text = tr!(
            "Silence is the only sign of a crash. Node {by} began to suspect {of} at {time}, \
             although {of} was up.",
            time = duration(change.at.as_us())
        );
        let causes = Diagnosis::of(self.input.params, self.input.record, change).causes();
        let link = self.faulty_link(change).filter(|_| causes.is_empty());
        let text = sentences(&text, &link.unwrap_or_default());
        let reason = Reason::new(kind, text, targets).rests_on(change.at);
        causes.into_iter().map(Some).fold(reason, Reason::because)
    }

    /// Returns the present state of the link from the suspect to the node that suspects it.
    fn link_state(&self, change: &SuspicionChange) -> LinkState {
        self.input.truth.link_state((change.note.node, change.by), self.input.now)
    }

    /// Describes the link from the suspect, if it still has the fault under which a suspicion began.
    fn faulty_link(&self, change: &SuspicionChange) -> Option<String> {
        let (link, state) = ((change.note.node, change.by), self.link_state(change));
        let is_unchanged = self.input.truth.link_state(link, change.at) == state;
        (is_unchanged && matches!(state, LinkState::Poor | LinkState::Dead))
            .then(|| state.meaning(link))
    }

    /// Explains a timeline that shows a crash, while the finding concerns other nodes.
    fn plotted_crash(&self) -> Option<String> {
        let ((by, of), down) = (self.input.params.pair(), self.input.truth.down(self.input.now));
        let node = text::id([by, of].into_iter().find(|node| down.contains(*node))?);
        Some(tr!("Node {node} has really crashed."))
    }

    /// Returns true if crashes may have ended or prevented a false suspicion, so that a good result
    /// says nothing about the detector's accuracy.
    fn is_masked_by_crash(&self) -> bool {
        matches!(self.finding, Finding::Crashed(..) | Finding::NoMistake(true))
            && (self.input.params.has_fault() || self.input.mistakes().next().is_some())
    }

    fn mistakes_of_pair(&self, change: &SuspicionChange) -> usize {
        self.input.mistakes().filter(|it| it.pair() == change.pair()).count()
    }
}

impl Outcome for DetectorOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        let kind = OutcomeKind::of(&self.finding);
        match &self.finding {
            // Raft has had no leader, one leader or several.
            Finding::Leaders(won) => kind.with(won.len().min(2)),
            Finding::Crashed(_, is_detected) => kind.with(is_detected),
            // The result is the same, however the suspicion began.
            &Finding::StillSuspected(change, others) => {
                OutcomeKind::of(&Finding::Suspected(change, others))
            }
            _ => kind,
        }
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let mistake = self.input.mistakes().next();
        mistake.map(|it| OutcomeKind::of(&Finding::PastMistakes(*it, 1))).into_iter().collect()
    }

    fn headline(&self) -> Headline {
        let (input, nodes) = (&self.input, self.input.params.nodes() as usize);
        let headline = match self.finding {
            Finding::Leaders(ref won) => self.leader_headline(won),
            Finding::LeaderLost(ref loss) => Headline::of(
                &input.leader_verdict(),
                tr!("Raft has lost its leader"),
                text::leader_loss(loss),
            ),
            Finding::Suspected(change, others) | Finding::StillSuspected(change, others) => {
                self.suspicion_headline(&change, others)
            }
            Finding::HiddenFault(node) => {
                let node = text::id(node);
                let sentence = tr!(
                    "Node {node} is down, so its faulty links cannot cause a false suspicion now."
                );
                Headline::new(Tone::Measured, tr!("A crash hides the link fault"), sentence)
                    .plainly(tr!("Node {node} has now crashed"))
                    .explained_by("accurate")
            }
            Finding::RestartUnnoticed(change) => {
                let sentence = outlasted_restart(&change);
                Headline::new(Tone::Waiting, tr!("A restart is not yet noticed"), sentence)
                    .plainly(tr!("A live node is suspected"))
                    .explained_by("accurate")
            }
            Finding::Crashed(_, true) => {
                let (live, all) = (nodes - input.truth.down(input.now).len(), nodes);
                let sentence =
                    tr!("Every live node ({live} of {all}) suspects every crashed node.");
                Headline::of(&input.completeness_verdict(), tr!("The crash is detected"), sentence)
            }
            Finding::Crashed(_, false) => {
                let verdict = input.completeness_verdict();
                Headline::of(&verdict, tr!("A crash is not yet detected"), &verdict.explanation)
                    .plainly(tr!("A crashed node is trusted"))
            }
            Finding::PastMistakes(change, mistakes) => {
                let headline = self.past_headline(&change, mistakes).explained_by("accurate");
                headline.plainly(tr!("The detector was wrong"))
            }
            Finding::NoMistake(has_outlasted_restart) => {
                let sentence = if has_outlasted_restart {
                    tr!("Every suspicion began while its node was down, and ended after the \
                         restart.")
                } else {
                    tr!("No live node has been suspected so far.")
                };
                Headline::of(&input.accuracy_verdict(), tr!("No false suspicions"), sentence)
                    .plainly(tr!("The detector is right"))
            }
        };
        // A question that is still open at the end of the run is a measurement.
        let is_final = headline.tone == Tone::Waiting && input.now >= self.end;
        let is_masked = headline.tone == Tone::Holds && self.is_masked_by_crash();
        Headline {
            tone: if is_final || is_masked { Tone::Measured } else { headline.tone },
            ..headline
        }
    }

    /// The main picture is a timeline, which is complete at the end of the run.
    fn moment(&self) -> Option<Time> {
        Some(self.end)
    }

    fn reason(&self) -> Option<Reason> {
        let ReportInput { params, record, now, .. } = self.input;
        let detector = DetectorTarget::Detector(params.method() as usize).into();
        Some(match self.finding {
            Finding::Leaders(ref won) => {
                let last = won.get(1..)?.last()?;
                let cue = self.input.leader(last)?;
                let reason = Reason::new("leader-elected", cue.text, vec![actor(last.node)]);
                Reason { basis: cue.basis, ..reason }
            }
            Finding::LeaderLost(ref loss) => self.leader_loss_reason(loss),
            Finding::Suspected(change, _) => self.mistake_reason("false-suspicion", &change),
            Finding::PastMistakes(change, _) => self.mistake_reason("no-suspicion", &change),
            Finding::RestartUnnoticed(change) | Finding::StillSuspected(change, _) => {
                let (by, of) = change.pair();
                let targets = vec![actor(of), DetectorTarget::Suspicion(ServerPair(by, of)).into()];
                let (by, of) = text::ids((by, of));
                let text = tr!(
                    "The suspicion was correct while {of} was down. Node {by} can learn of the \
                     restart only from messages, and it keeps suspecting {of} until they convince \
                     it."
                );
                Reason::new("restart-unnoticed", text, targets)
            }
            Finding::Crashed(node, _) | Finding::HiddenFault(node) => {
                let text = tr!(
                    "Node {node} has crashed, so it sends nothing. No other node can see the crash \
                     itself. A detector sees only the silence, and needs time to notice it.",
                    node = text::id(node)
                );
                Reason::new("crash", text, vec![actor(node), detector])
                    .stating(Fact::new(FactKind::NodeDown).with("node", node))
                    .rests_on(record.last_event(node, &ProcessEventKind::Crashed, now)?)
            }
            Finding::NoMistake(_) => {
                let text = tr!(
                    "The detector suspects a node only when expected messages fail to arrive in \
                     time. At this moment, no node suspects another."
                );
                Reason::new("no-suspicion", text, vec![detector])
            }
        })
    }

    fn explanation(&self) -> Option<Explanation> {
        let ReportInput { params, record, truth, now } = self.input;
        match &self.finding {
            // Over a link that has failed since, the suspicion would have come anyway.
            Finding::Suspected(change, _) if self.link_state(change) == LinkState::Dead => None,
            Finding::Suspected(change, _) | Finding::PastMistakes(change, _) => {
                measure::explain_mistake(params, truth, change)
            }
            Finding::NoMistake(_) => measure::explain_unnoticed(params, record, now),
            _ => None,
        }
    }

    fn caption(&self) -> String {
        match (self.explanation(), &self.finding) {
            (Some(explanation), _) => explanation.cause,
            (_, Finding::Suspected(change, _)) => {
                let (cue, state) = (self.input.suspicion(change, 1), self.link_state(change));
                let has_only_link = cue.basis.causes.is_empty() && state != LinkState::Good;
                let link = has_only_link.then(|| state.meaning((change.note.node, change.by)));
                let ((by, of), count) =
                    (text::ids(change.pair()), self.mistakes_of_pair(change) - 1);
                let earlier = tr!("Earlier, {by} was wrong once."
                    | "Earlier, {by} was wrong {count} times." % count);
                let is_mutual = self.input.suspects()[change.note.node.index()].contains(change.by);
                let mutual = is_mutual.then(|| tr!("Node {of} suspects {by} too."));
                [self.plotted_crash(), link, (count > 0).then_some(earlier), mutual]
                    .into_iter()
                    .fold(cue, remarks::append)
                    .text
            }
            (_, Finding::StillSuspected(change, _)) => {
                let state = self.link_state(change);
                let link = (state != LinkState::Good)
                    .then(|| state.meaning((change.note.node, change.by)));
                sentences(&outlasted_restart(change), &link.unwrap_or_default())
            }
            (_, Finding::PastMistakes(change, total)) => {
                let ((by, of), count) = (text::ids(change.pair()), self.mistakes_of_pair(change));
                let others = (*total as usize).saturating_sub(count);
                let text = if others > 0 {
                    tr!("Node {by} wrongly suspected {of} once; other pairs add {others}."
                        | "Node {by} wrongly suspected {of} {count} times; other pairs add {others}."
                            % count)
                } else {
                    tr!("Node {by} wrongly suspected {of} once, and trusts it again."
                        | "Node {by} wrongly suspected {of} {count} times, and trusts it again."
                            % count)
                };
                let causes = Diagnosis::of(self.input.params, self.input.record, change).causes();
                match causes.first().map(|it| &it.sentence) {
                    Some(cause) if count > 1 => sentences(&text, &tr!("The first time: {cause}")),
                    Some(cause) => sentences(&text, cause),
                    None => sentences(&text, &self.faulty_link(change).unwrap_or_default()),
                }
            }
            (_, Finding::LeaderLost(loss)) => self.leader_loss_reason(loss).text,
            (_, Finding::NoMistake(false)) => {
                tr!("No live node stayed silent for long enough to be suspected.").to_owned()
            }
            _ => self.headline().sentence,
        }
    }
}
