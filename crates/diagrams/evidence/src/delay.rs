//! Finds out from the recorded messages how a write came to reach the storage after its lease.

use super::cause;
use super::diagram::{Evidence, StoreMsg};
use consistency::analysis::evidence::{ActionRecord, Ledger};
use figure::Cause;
use figure::names::node::marked;
use i18n::tr;
use machine::Time;
use protocols::store::client::WireMessage;
use protocols::store::lock::PeerMessage;
use scene::number::duration;
use store_kit::cluster::ClusterAt;

/// The way of a late write to the storage.
pub struct Delay {
    /// The send time of the copy that the storage executed.
    sent: Time,
    /// The stage that outlasted the lease.
    pub stage: Stage,
}

/// A stage on the way of a write.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// The write had left in time.
    InTransit,
    /// An earlier copy was lost, and the holder sent another after it had given up the lock.
    Resent,
    /// The write waited in the buffer until after its holder had given up the lock.
    Buffered,
    /// The holder still relied on the lease when the write left.
    Unaware,
}

impl Delay {
    /// Traces a late write, unless the run no longer keeps its messages.
    pub fn of(
        at: &ClusterAt<'_, Evidence>,
        ledger: &Ledger,
        action: &ActionRecord,
    ) -> Option<Self> {
        let lease = &ledger.evidence[action.evidence];
        let copies = || {
            at.run.trail().messages().filter(|it| {
matches!(it.msg, WireMessage::Peer(StoreMsg::Lock(PeerMessage::Act(token, id, Some(_))))
    if token == lease.epoch && Some((id.client, id.number)) == action.act.operation)
})
        };
        let sent = copies().find(|it| it.lost.is_none() && it.ended <= action.at)?.sent;
        let mut reliances = ledger.reliances.iter().filter(|it| it.evidence == action.evidence);
        let stage = if sent + action.late? < action.at {
            Stage::InTransit
        } else if reliances.any(|it| (it.from..it.until).contains(&sent)) {
            Stage::Unaware
        } else if copies().any(|it| it.lost.is_some() && it.ended <= sent) {
            Stage::Resent
        } else {
            Stage::Buffered
        };
        Some(Self { sent, stage })
    }

    /// Puts the delay of `action` into words.
    pub fn cause(&self, ledger: &Ledger, action: &ActionRecord) -> Cause {
        let lease = &ledger.evidence[action.evidence];
        let (holder, time) = (marked(lease.holder), duration((action.at - self.sent).as_us()));
        let (stage, sentence) = match self.stage {
            Stage::InTransit => {
                ("in-transit", tr!("{holder} had sent the write in time, {time} earlier."))
            }
            Stage::Resent => (
                "resent",
                tr!("The write was lost, and {holder} resent it after giving up the lock."),
            ),
            Stage::Buffered => (
                "buffered",
                tr!("The write had waited in {holder}'s buffer since the lease check."),
            ),
            Stage::Unaware => {
                ("unaware", tr!("{holder} sent the write before it noticed the end of the lease."))
            }
        };
        Cause::new(cause::sent(lease, self.sent).with("stage", stage), sentence).rests_on(self.sent)
    }
}
