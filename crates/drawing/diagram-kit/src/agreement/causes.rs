//! The recorded faults of a consensus run, as causes that a narration can state.

use super::{EventKind, Record};
use crate::parts::text::{ids, series};
use figure::names::node::marked;
use figure::{Cause, Fact, FactKind};
use i18n::tr;
use machine::{NodeSet, Time};

impl<Msg> Record<Msg> {
    /// Returns the crashes up to `now` as the cause `crashed`, if there are any. It also names the
    /// processes that have restarted.
    pub fn crash_cause(&self, now: Time) -> Option<Cause> {
        let crashes = self.events_until(now).iter().filter(|it| it.kind == EventKind::Crashed);
        let nodes: NodeSet = crashes.clone().map(|crash| crash.node).collect();
        let names = series(nodes.iter().map(marked).collect());
        let sentence = tr!("{names} has crashed." | "{names} have crashed." % nodes.len());
        let cause = Cause::new(Fact::new(FactKind::Crashed).with("nodes", ids(nodes)), sentence);
        (!nodes.is_empty()).then(|| crashes.fold(cause, |cause, crash| cause.rests_on(crash.at)))
    }
}
