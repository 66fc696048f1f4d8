//! The reports of a replica about the updates that it receives, stores and erases.

use super::{DELETED, Entry, LazyReplication, Mechanism, State};
use crate::store::client::ServerEffects;
use crate::store::evidence::Evidence;
use crate::store::reason::Reason;

impl LazyReplication {
    /// Reports one step, in which the replica has received the entries `offered`.
    pub(super) fn report_updates(
        &self,
        [before, after]: [&State; 2],
        offered: &[Entry],
        out: &mut dyn ServerEffects<Self>,
    ) {
        let mut report = |evidence| out.explain(Reason::Evidence(evidence));
        for update in offered.iter().filter(|it| it.value != DELETED) {
            let (&Entry { key, value, stamp, .. }, held) = (update, before.entry(update.key));
            let is_newer = held.is_none_or(|held| held.stamp < stamp);
            if self.reported == Some(Mechanism::Dependencies) && is_newer {
                report(Evidence::Offered(key, value, stamp, update.after.len() as u8));
                for &(key, stamp) in &update.after {
                    let cause = after.entry(key).filter(|it| it.stamp >= stamp);
                    report(Evidence::Cause(key, stamp, cause.map(|it| it.value)));
                }
            }
            if self.reported == Some(Mechanism::Tombstones) && held != Some(update) {
                report(Evidence::Compared(key, value, held.map(|it| it.value), is_newer));
            }
        }
        for entry in after.entries.iter().filter(|it| before.entry(it.key) != Some(it)) {
            report(Evidence::Stored(entry.key, entry.value, entry.stamp));
        }
        for entry in before.entries.iter().filter(|it| after.entry(it.key).is_none()) {
            report(Evidence::Erased(entry.key, entry.value));
        }
    }
}
