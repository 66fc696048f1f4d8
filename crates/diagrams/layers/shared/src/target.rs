//! The targets that the user can point at on the map.

use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum LayersTarget<'a> {
        /// The tab of a layer, by index.
        Layer(usize) = "layer",
        /// A node of the map, by id.
        Node(&'a str) = "place",
        /// All implementations of a limit, by its id.
        More(&'a str) = "more",
        /// The nodes of a layer that apply, by the layer's index.
        Applicable(usize) = "applicable",
        /// An edge of the map, by index.
        Edge(usize) = "edge",
        /// A button on the card of a node, by node id and index.
        Choice(&'a str, usize) = "choice",
        /// An assumption that a node needs, by its untranslated name.
        Assumption(&'a str) = "needs",
        /// The run of a protocol in the main picture.
        Preview = "preview",
        /// An arrow in the lifecycle of a coin, by index.
        Transition(usize) = "transition",
    }
}
