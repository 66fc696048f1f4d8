//! Orders a module's functions so that it compresses better.
//!
//! gzip finds only repetitions within 32 KB, and wasm-bindgen orders functions by size. The new
//! order makes neighbours of similar functions, such as the instances of a generic. It saves 7 KB
//! (2 %) of the smallest diagram page, and 23 KB (3.5 %) of the largest.

use anyhow::{Result, anyhow};
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

/// Returns an equivalent module whose functions are sorted by similarity.
pub fn sorted(module: &[u8]) -> Result<Vec<u8>> {
    let (mut imported, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let order = crate::similarity::order(&bodies);
    // Imported functions come first, and keep their indices.
    let mut new_indices: Vec<u32> = (0..).take(imported + order.len()).collect();
    for (new, old) in order.iter().enumerate() {
        new_indices[imported + old] = u32::try_from(imported + new)?;
    }
    let mut out = Module::new();
    Permutation { order, new_indices }
        .parse_core_module(&mut out, Parser::new(0), module)
        .map_err(|error| anyhow!("cannot reorder the functions: {error}"))?;
    Ok(out.finish())
}

/// Rewrites a module with its functions in another order.
struct Permutation {
    /// The old position of each function body, in the new order.
    order: Vec<usize>,
    /// The new index for each old function index.
    new_indices: Vec<u32>,
}

impl Reencode for Permutation {
    type Error = !;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.new_indices[old as usize])
    }

    fn parse_function_section(
        &mut self,
        out: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        for old in &self.order {
            out.function(types[*old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        out: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        for old in self.order.clone() {
            self.parse_function_body(out, bodies[old].clone())?;
        }
        Ok(())
    }
}
