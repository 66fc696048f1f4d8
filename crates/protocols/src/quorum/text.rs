//! Formats quorum systems as expressions.

use super::{Gate, QuorumSystem, total};
use std::fmt::{Display, Formatter, Result};

/// Formats the system in the syntax of [`QuorumSystem::parse`], with nodes named A, B and so on.
impl Display for QuorumSystem {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0.write(f, false)
    }
}

impl Gate {
    /// Writes it, in parentheses if a sum stands within a product.
    fn write(&self, f: &mut Formatter<'_>, within_product: bool) -> Result {
        let (least, of) = match self {
            Self::Node(node) => return write!(f, "{node}"),
            Self::Votes(least, of) => (*least, of),
        };
        let alike = of.iter().all(|(votes, _)| *votes == 1);
        if alike && least == total(of) {
            return list(f, of, " * ", true);
        }
        if alike && least == 1 {
            f.write_str(if within_product { "(" } else { "" })?;
            list(f, of, " + ", false)?;
            return f.write_str(if within_product { ")" } else { "" });
        }
        write!(f, "{least} of (")?;
        list(f, of, ", ", false)?;
        f.write_str(")")
    }
}

fn list(f: &mut Formatter<'_>, of: &[(u32, Gate)], between: &str, is_product: bool) -> Result {
    for (at, (votes, gate)) in of.iter().enumerate() {
        f.write_str(if at == 0 { "" } else { between })?;
        if *votes > 1 {
            write!(f, "{votes} ")?;
        }
        gate.write(f, is_product || *votes > 1)?;
    }
    Ok(())
}
