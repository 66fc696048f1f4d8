//! The state that a diagram keeps alongside a cluster's run. The submodules use it to write the
//! event log, describe targets and draw the views.

mod event_log;
mod targets;
mod views;

use super::analysis::HistoryAnalysis;
use super::config::{Run, names};
use super::draw::Layout;
use super::report::ClusterReport;
use super::snapshot::Snapshot;
use super::store::ObservableStore;
use figure::run::Run as _;
use figure::{Action, TextAlternative};
use i18n::tr;
use machine::{NodeSet, Time};
use scene::Point;

pub use views::VIEWS;

/// The state that accompanies a cluster's run: the analysis of its history, the snapshot at the
/// playhead, the last layout and the reader's selection.
pub struct ClusterMonitor {
    pub(super) analysis: HistoryAnalysis,
    snapshot: Snapshot,
    /// The positions in the most recently drawn cluster view, to which gestures refer.
    pub(super) layout: Layout,
    selected: NodeSet,
}

impl ClusterMonitor {
    /// Creates the monitor for a new run with `servers` servers.
    pub fn new(servers: u64) -> Self {
        Self {
            analysis: HistoryAnalysis::new(servers as u32),
            snapshot: Snapshot::default(),
            layout: Layout::default(),
            selected: NodeSet::default(),
        }
    }

    /// Takes a snapshot of the state at the playhead.
    pub fn sync_to_playhead<S: ObservableStore>(&mut self, run: &Run<S>) {
        self.snapshot.update(run);
    }

    /// Checks a slice of the newly recorded history. Returns true if work remains.
    pub fn check_run<S: ObservableStore>(&mut self, run: &Run<S>, complete: bool) -> bool {
        self.analysis.work(&run.record().record, complete)
    }

    /// Changes the selection. The code `pick:A` selects or deselects process A, and `clear`
    /// deselects all processes.
    ///
    /// # Errors
    /// Returns a message if the code names no process.
    pub fn change_selection<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        code: &str,
    ) -> Result<(), String> {
        if code == "clear" {
            self.clear_selection();
            return Ok(());
        }
        let name = code.strip_prefix("pick:").unwrap_or_default();
        match diagram_kit::parts::menu::process_named(names(run), name) {
            Some(node) if self.selected.contains(node) => self.selected.remove(node),
            Some(node) => _ = self.selected.insert(node),
            None => return Err(tr!("There is no {code}.")),
        }
        Ok(())
    }

    /// Returns the selected processes.
    pub fn selected(&self) -> NodeSet {
        self.selected
    }

    /// Deselects all processes.
    pub fn clear_selection(&mut self) {
        self.selected = NodeSet::default();
    }

    /// Returns the replicas inside the loop that the pointer has drawn along `trail`.
    pub fn servers_inside(&self, trail: &[Point]) -> NodeSet {
        self.layout.inside(self.snapshot.servers, trail)
    }

    /// Returns the partition along a loop or a line, if there are replicas on both sides.
    pub fn gesture_action<S: ObservableStore>(
        &self,
        run: &Run<S>,
        trail: &[Point],
    ) -> Option<Action> {
        let (servers, _) = self.layout.ring(self.snapshot.servers);
        let side = crate::cutting::cut_off(servers, trail)?;
        Some(Action::Intervene(names(run).write(&sim::Intervention::Partition(vec![side]))))
    }

    /// Returns the latest snapshot.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    /// Returns the report on a run as of `now`.
    pub fn report<'a, S: ObservableStore>(
        &'a self,
        run: &'a Run<S>,
        now: Time,
    ) -> ClusterReport<'a> {
        let store = &run.setup().machine.server;
        let design = store.design();
        ClusterReport {
            names: names(run),
            numbers_clients: true,
            homes: &run.setup().colocated_with,
            invariants: store.invariants(),
            has_leaders: design.has_leaders,
            // The servers' states, and so their roles, are known only at the playhead.
            leaders: if now == run.playhead().now() {
                super::snapshot::leaders(run)
            } else {
                NodeSet::default()
            },
            discards_concurrent_writes: design.discards_concurrent_writes,
            has_forger: design.has_forger,
            has_key_owners: design.has_key_owners,
            timeout: run.setup().machine.workload.timeout,
            election_timeout: store
                .election_timer()
                .filter(|_| !run.setup().has_manual_elections)
                .map(|(_, longest)| longest),
            network: &run.setup().network,
            end: run.known_end().unwrap_or(Time::MAX),
            record: &run.record().record,
            analysis: &self.analysis,
            now,
        }
    }

    /// Returns the text alternative of the cluster view.
    pub fn text_alternative<S: ObservableStore>(&self, run: &Run<S>) -> TextAlternative {
        super::text_alternative::text_alternative(
            &self.snapshot,
            &self.analysis,
            &run.record().record,
            names(run),
        )
    }
}
