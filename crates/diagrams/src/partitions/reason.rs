//! Answers "Why?" about the main result.

use super::ground_truth::LinkState;
use super::report::ReportInput;
use super::target::DetectorTarget;
use figure::{Reason, RunTarget, ServerPair};
use machine::NodeId;
use scene::Target;

fn process(node: NodeId) -> Target {
    RunTarget::Process(&node.to_string()).into()
}

impl ReportInput<'_> {
    /// Returns the cause of the main result. Raft's result has its verdict's explanation instead.
    pub fn reason(&self) -> Option<Reason> {
        if self.params.raft {
            return None;
        }
        if let Some((by, of)) = self.false_suspicion() {
            return Some(self.false_suspicion_reason(by, of));
        }
        if let Some((by, of)) = self.unnoticed_restart() {
            let text = format!(
                "The suspicion was correct while {of} was down. Node {by} can learn of the restart \
                 only from messages, so it keeps suspecting {of} until they convince it."
            );
            let suspicion = DetectorTarget::Suspicion(ServerPair(by, of)).into();
            return Some(Reason::new(text, vec![process(of), suspicion]));
        }
        let detector = DetectorTarget::Detector(self.params.method() as usize).into();
        let Some(crashed) = self.truth.down(self.now).iter().next() else {
            let text = "The detector suspects a node only after a long silence. No node has been \
                        silent for that long at this moment.";
            return Some(Reason::new(text, vec![detector]));
        };
        let text = format!(
            "Node {crashed} has crashed, so it sends nothing. Each other node can suspect it only \
             after waiting for long enough."
        );
        Some(Reason::new(text, vec![process(crashed), detector]))
    }

    fn false_suspicion_reason(&self, by: NodeId, of: NodeId) -> Reason {
        let cause = if self.truth.link_state((of, by), self.now) == LinkState::Dead {
            format!("The link from {of} to {by} loses every message, so {by} hears nothing.")
        } else {
            format!("Node {by} waited too long for a message from {of}, although {of} is up.")
        };
        let text = format!(
            "{cause} Silence is the only sign of a crash, so {by} cannot tell the difference."
        );
        let link = RunTarget::Link(ServerPair(by.min(of), by.max(of))).into();
        Reason::new(text, vec![link, DetectorTarget::Suspicion(ServerPair(by, of)).into()])
    }
}
