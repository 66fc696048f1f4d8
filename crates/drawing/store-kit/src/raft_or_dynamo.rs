//! The store of the diagrams that contrast a consistent store with an available one.

use machine::{NodeId, NodeSet};
use protocols::one_of;
use protocols::store::dynamo::Dynamo;
use protocols::store::modes::CatchUp;
use protocols::store::raft::Raft;

one_of! {
    /// Raft or Dynamo.
    pub enum Store: Server {
        Raft(Raft),
        Dynamo(Dynamo),
    }
    with crate::forward_observable_store, crate::forward_sketched_store
}

/// A summary of a server's data.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Progress {
    /// The progress of a Raft server.
    Raft(<Raft as CatchUp>::Progress),
    /// The progress of a Dynamo server.
    Dynamo(<Dynamo as CatchUp>::Progress),
}

impl CatchUp for Store {
    type Progress = Progress;

    fn progress(state: &StoreState) -> Progress {
        match state {
            StoreState::Raft(state) => Progress::Raft(<Raft as CatchUp>::progress(state)),
            StoreState::Dynamo(state) => Progress::Dynamo(<Dynamo as CatchUp>::progress(state)),
        }
    }

    fn has_reached(&self, me: NodeId, state: &StoreState, progress: &Progress) -> bool {
        match (self, state, progress) {
            (Self::Raft(store), StoreState::Raft(state), Progress::Raft(progress)) => {
                CatchUp::has_reached(store, me, state, progress)
            }
            (Self::Dynamo(store), StoreState::Dynamo(state), Progress::Dynamo(progress)) => {
                CatchUp::has_reached(store, me, state, progress)
            }
            // All servers run the same store, so no mix of variants occurs.
            _ => false,
        }
    }

    fn can_rejoin(state: &StoreState, reachable: NodeSet) -> bool {
        match state {
            StoreState::Raft(state) => <Raft as CatchUp>::can_rejoin(state, reachable),
            StoreState::Dynamo(state) => <Dynamo as CatchUp>::can_rejoin(state, reachable),
        }
    }

    fn keep_alive(&self) -> Option<StoreMsg> {
        match self {
            Self::Raft(store) => CatchUp::keep_alive(store).map(StoreMsg::Raft),
            Self::Dynamo(store) => CatchUp::keep_alive(store).map(StoreMsg::Dynamo),
        }
    }
}
