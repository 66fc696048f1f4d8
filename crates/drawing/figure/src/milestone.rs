//! The events of a run for which the steps of a script wait.

use machine::Time;

/// An event that the later steps of a script depend on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Milestone {
    /// The event, which has the same id in every run of the script.
    pub id: MilestoneId,
    /// The time of the event in this run.
    pub at: Time,
    /// The result of a response, or `Done` for another event.
    pub result: MilestoneResult,
}

/// The result of a request, as its client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MilestoneResult {
    /// A write has succeeded.
    Done,
    /// A read has returned this value.
    Read(u64),
    /// The store has refused the request.
    Refused,
    /// The client has given up.
    TimedOut,
}

/// The identity of a [`Milestone`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MilestoneId {
    /// A request ends, with an answer or a timeout. The fields are the index of its client among the
    /// clients, and its sequence number.
    Response(u8, u32),
    /// A leader is elected, after this number of earlier elections.
    Election(usize),
    /// The holder of the lease with this index has loaded the data, and can serve requests.
    Load(usize),
    /// A paused process resumes, after this number of earlier pauses.
    Resume(usize),
}

impl MilestoneId {
    /// Returns the longest time for which a step waits for this event. A request or a pause always
    /// ends, but on a slow network no election may ever succeed.
    #[must_use]
    pub const fn wait_max(self) -> Time {
        match self {
            Self::Response(..) | Self::Resume(_) => Time::s(60),
            Self::Election(_) | Self::Load(_) => Time::s(2),
        }
    }

    /// Returns the longest distance that a step keeps from this event. A step needs only that a
    /// holder is ready, and a longer distance could move it past a fault with a fixed time.
    #[must_use]
    pub const fn distance_max(self) -> Time {
        if let Self::Load(_) = self { Time::ms(20) } else { Time::MAX }
    }
}

/// Returns the milestone with this id, if the run has reached it.
pub(crate) fn find(milestones: &[Milestone], id: MilestoneId) -> Option<&Milestone> {
    milestones.iter().find(|milestone| milestone.id == id)
}
