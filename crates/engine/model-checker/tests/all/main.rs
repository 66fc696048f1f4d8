//! The tests of the model checker, compiled as one program.

mod system;
