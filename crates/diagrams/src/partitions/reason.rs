//! Answers "Why?" about the main result.

use super::cause::Diagnosis;
use super::record::ProcessEventKind;
use super::report::ReportInput;
use super::target::DetectorTarget;
use super::text;
use figure::{Fact, FactKind, Reason, RunTarget, ServerPair};
use i18n::tr;
use machine::NodeId;
use scene::Target;
use scene::number::duration;

fn process(node: NodeId) -> Target {
    RunTarget::Process(&node.to_string()).into()
}

impl ReportInput<'_> {
    /// Returns the cause of the main result. Raft's result has its verdict's explanation instead.
    pub fn reason(&self) -> Option<Reason> {
        if self.params.raft {
            return None;
        }
        if let Some(pair) = self.false_suspicion() {
            return self.false_suspicion_reason(pair);
        }
        if let Some(pair @ (by, of)) = self.unnoticed_restart() {
            let targets = vec![process(of), DetectorTarget::Suspicion(ServerPair(by, of)).into()];
            let (by, of) = text::ids(pair);
            let text = tr!(
                "The suspicion was correct while {of} was down. Node {by} can learn of the restart \
                 only from messages, and it keeps suspecting {of} until they convince it."
            );
            return Some(Reason::new("restart-unnoticed", text, targets));
        }
        let detector = DetectorTarget::Detector(self.params.method() as usize).into();
        let Some(crashed) = self.truth.down(self.now).iter().next() else {
            let text = tr!(
                "The detector suspects a node only when expected messages fail to arrive in time. \
                 At this moment, no node suspects another."
            );
            return Some(Reason::new("no-suspicion", text, vec![detector]));
        };
        let text = tr!(
            "Node {node} has crashed, so it sends nothing. No other node can see the crash itself. \
             A detector sees only the silence, and needs time to notice it.",
            node = text::id(crashed)
        );
        let crash = self.record.last_event(crashed, &ProcessEventKind::Crashed, self.now)?;
        let reason = Reason::new("crash", text, vec![process(crashed), detector]);
        Some(reason.stating(Fact::new(FactKind::NodeDown).with("node", crashed)).rests_on(crash))
    }

    fn false_suspicion_reason(&self, pair @ (by, of): (NodeId, NodeId)) -> Option<Reason> {
        let link = RunTarget::Link(ServerPair(by.min(of), by.max(of))).into();
        let targets = vec![link, DetectorTarget::Suspicion(ServerPair(by, of)).into()];
        let diagnosis = Diagnosis::current(self.params, self.record, pair, self.now)?;
        let ((by, of), began) = (text::ids(pair), diagnosis.began());
        let text = tr!(
            "Silence is the only sign of a crash. Node {by} began to suspect {of} at {time}, \
             although {of} was up.",
            time = duration(began.as_us())
        );
        let reason = Reason::new("false-suspicion", text, targets).rests_on(began);
        Some(
            diagnosis
                .causes()
                .into_iter()
                .fold(reason, |reason, cause| reason.because(Some(cause))),
        )
    }
}
