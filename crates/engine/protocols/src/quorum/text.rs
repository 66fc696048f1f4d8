//! Formats quorum systems as expressions.

use super::{Gate, QuorumSystem, total_votes};
use std::fmt::{Display, Formatter, Result};

/// Formats the system in the syntax of [`QuorumSystem::parse`], with nodes named A, B and so on.
impl Display for QuorumSystem {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0.write(f, false)
    }
}

impl Gate {
    /// Writes the gate, with parentheses around a sum inside a product.
    fn write(&self, f: &mut Formatter<'_>, within_product: bool) -> Result {
        let (threshold, inputs) = match self {
            Self::Node(node) => return write!(f, "{node}"),
            Self::Votes(threshold, inputs) => (*threshold, inputs),
        };
        let unweighted = inputs.iter().all(|(votes, _)| *votes == 1);
        if unweighted && threshold == total_votes(inputs) {
            return write_inputs(f, inputs, " * ", true);
        }
        if unweighted && threshold == 1 {
            f.write_str(if within_product { "(" } else { "" })?;
            write_inputs(f, inputs, " + ", false)?;
            return f.write_str(if within_product { ")" } else { "" });
        }
        write!(f, "{threshold} of (")?;
        write_inputs(f, inputs, ", ", false)?;
        f.write_str(")")
    }
}

fn write_inputs(
    f: &mut Formatter<'_>,
    inputs: &[(u32, Gate)],
    separator: &str,
    is_product: bool,
) -> Result {
    for (index, (votes, gate)) in inputs.iter().enumerate() {
        f.write_str(if index == 0 { "" } else { separator })?;
        if *votes > 1 {
            write!(f, "{votes} ")?;
        }
        gate.write(f, is_product || *votes > 1)?;
    }
    Ok(())
}
