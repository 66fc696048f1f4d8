//! Arranges a graph of services as a row of stages, from the stores to the clients, and describes
//! each guarantee at each stage.

use super::compose::{Composition, Graph};
use super::lattice::{
    Axis, CAUSAL, FRESH, GLOBAL, LINEARIZABLE, RANGE, READ_ATOMIC, SNAPSHOT, Vector,
};
use i18n::tr;
use machine::Ratio;
use protocols::store::services::SERVICES_MAX;

/// The services at one distance from the stores.
pub struct Stage {
    /// The services, which are on parallel branches.
    pub services: Vec<u8>,
    /// Services of the same kind that precede this stage in series, and share its place.
    pub merged: Vec<u8>,
    /// The guarantees of the weakest branch after this stage.
    pub vector: Vector,
    /// For each axis, the id of the example that shows why it is below the upper bound.
    examples: [Option<&'static str>; 7],
    /// True if the clients' credentials expire at any gateway of the graph.
    has_expiry: bool,
}

/// Groups the services by their longest path to a store. If that gives more than `stages_max`
/// stages, consecutive services of one kind share a stage.
pub fn stages(graph: &Graph, composed: &[Composition], stages_max: usize) -> Vec<Stage> {
    let services = &graph.services.graph;
    // The stage of each service: the length of its longest path to a store.
    let mut height = [0; SERVICES_MAX];
    // The highest stage that calls each service. The clients call service 0, from beyond all
    // stages.
    let mut needed_until = [0; SERVICES_MAX];
    needed_until[0] = SERVICES_MAX;
    // Callees have higher indices than their callers, so their heights are computed first.
    for (index, service) in services.iter().enumerate().rev() {
        let callees = || service.calls.iter().map(|callee| usize::from(*callee));
        height[index] = callees().map(|callee| height[callee] + 1).max().unwrap_or(0);
        callees().for_each(|callee| needed_until[callee] = needed_until[callee].max(height[index]));
    }
    let has_too_many_stages = height[0] >= stages_max;
    let has_expiry = services.iter().any(|service| service.expiry.is_some());
    let mut stages: Vec<Stage> = Vec::new();
    for level in 0..=height[0] {
        let (vector, examples) = (Vector::TOP, [None; 7]);
        let mut stage =
            Stage { services: Vec::new(), merged: Vec::new(), vector, examples, has_expiry };
        for (index, branch) in composed.iter().enumerate() {
            if height[index] == level {
                stage.services.push(index as u8);
            }
            // A branch also passes through the stages that its caller skips.
            if (height[index]..needed_until[index]).contains(&level) {
                stage.vector = stage.vector.meet(branch.vector);
                for (example, branch_example) in stage.examples.iter_mut().zip(branch.examples) {
                    *example = example.or(branch_example);
                }
            }
        }
        let kind = |index: u8| graph.standalone[usize::from(index)].0;
        let repeats = |last: &mut Stage| match (&last.services[..], &stage.services[..]) {
            (&[before], &[after]) => has_too_many_stages && kind(before) == kind(after),
            _ => false,
        };
        if let Some(last) = stages.pop_if(repeats) {
            stage.merged = [last.merged, last.services].concat();
        }
        stages.push(stage);
    }
    stages
}

impl Stage {
    /// Returns true if the combination of services has weakened a guarantee, and not one service.
    pub fn has_example(&self, axis: Axis) -> bool {
        self.examples[axis as usize].is_some()
    }

    /// Describes a guarantee after this stage: in a phrase, and in a word or a number.
    pub fn describe(&self, axis: Axis) -> (String, String) {
        let (value, example) = (self.vector[axis], self.examples[axis as usize]);
        let short = axis.text(value);
        // The value 0 promises nothing. An example means that the combination of services has
        // weakened the guarantee, and its id identifies the cause.
        let phrase = match (axis, value, example) {
            (Axis::Availability, _, Some(_)) => &tr!("Multiplies to {amount}", amount = short),
            (Axis::Availability, ..) if self.has_expiry => {
                &tr!("{amount} with valid credentials", amount = short)
            }
            (Axis::Availability, ..) if value == Ratio::ONE.as_ppm() => {
                tr!("100% at best")
            }
            (Axis::Availability, ..) => &tr!("{amount} promised", amount = short),
            (_, 0, Some("retry")) => tr!("A retry can run twice"),
            (_, 0, Some("dual")) => tr!("The stores can disagree"),
            (Axis::Recency, 0, _) => tr!("No bound on staleness"),
            (Axis::Recency, FRESH, _) => tr!("Never stale"),
            (Axis::Recency, _, Some(_)) => &tr!("{amount} in total", amount = short),
            (Axis::Recency, ..) => &tr!("Up to {amount} stale", amount = short),
            (Axis::Auth, 0, _) => tr!("The identity is dropped"),
            (Axis::Auth, ..) => tr!("The store knows the client"),
            (Axis::Idempotence, ..) => tr!("A retry takes effect once"),
            (_, 0, Some(_)) => tr!("Does not span stores"),
            (Axis::Scope, 0, _) => tr!("No order across keys"),
            (Axis::Scope, GLOBAL, _) => tr!("Across all keys"),
            (Axis::Scope, RANGE, _) => tr!("Covers the keys of one store"),
            (Axis::Scope, ..) => tr!("Covers a transaction's keys"),
            (Axis::Order, LINEARIZABLE, _) => tr!("Like a single copy"),
            (Axis::Order, CAUSAL, _) => tr!("Causal: no effect is seen before its cause"),
            (Axis::Order, 0, _) => tr!("No order is guaranteed"),
            (Axis::Visibility, 0, _) => tr!("Reads can mix snapshots"),
            (Axis::Visibility, READ_ATOMIC, _) => tr!("Read atomic: no partial transactions"),
            (Axis::Visibility, SNAPSHOT, _) => tr!("A transaction reads one snapshot"),
            (Axis::Visibility, ..) => tr!("Serializable transactions"),
            _ => &short,
        };
        (phrase.to_owned(), short)
    }
}
