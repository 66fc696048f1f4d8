//! The tests of the model checker, in one program.

mod system;
