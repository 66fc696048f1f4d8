//! The targets of the views that several diagrams share.

use scene::targets;

targets! {
    /// A target that is not drawn.
    #[derive(Copy)]
    pub enum FigureTarget {
        /// The actions on the whole figure that have no button, unless an embedding page names them
        /// in the attribute `actions`.
        MoreActions = "more-actions",
    }

    /// The parts of the views of a cluster.
    #[derive(Copy)]
    pub enum ClusterTarget {
        /// The election timer of a replica.
        Timer = "timer",
        /// A replica that is out of date.
        Behind = "behind",
        /// The value that a replica stores.
        Value = "value",
        /// The version of a stored value.
        Version = "version",
        /// The log of a replica.
        Log = "log",
        /// The mark on a client whose acknowledged writes were lost.
        LostWrites = "lost-writes",
        /// The border of a network partition.
        Partition = "cut",
        /// One side of a partition, by index.
        Side(usize) = "z",
        /// An event on the lane of a process.
        Event = "moment",
    }

    /// The parts of a sketch.
    #[derive(Copy)]
    pub enum SketchTarget<'a> {
        /// Every node and message that shows this value.
        Value(&'a str) = "value",
        /// The inbox of an observer.
        Inbox = "inbox",
        /// The sign between the inboxes, while no observer can tell the runs apart.
        Equal = "equal",
        /// That sign, from the first difference on.
        Unequal = "unequal",
    }

    /// The parts of the view of a client history.
    #[derive(Copy)]
    pub enum HistoryTarget {
        /// The time at which an operation takes effect.
        LinearizationPoint = "point",
        /// The explanation of a consistency violation.
        Explanation = "why",
    }

    /// The parts of the world map.
    #[derive(Copy)]
    pub enum MapTarget {
        /// A region without a replica, by its index in the latency matrix.
        Region(usize) = "r",
        /// The route of a message that the last response waited for.
        AwaitedRoute = "way-waited",
        /// The route of a message that the last response did not wait for.
        OtherRoute = "way-spared",
    }

    /// The parts of the lanes of a consensus run.
    #[derive(Copy)]
    pub enum AgreementTarget {
        /// An event at a process, by its index in the record.
        Event(usize) = "x",
        /// The band behind a round.
        Round(u32) = "band",
        /// The period before the global stabilization time.
        BeforeGst = "gst",
    }
}
