//! The module that workers load, to work on whole runs of any diagram. In a draft site it is the only
//! module, and runs the live figures too.

fn main() {
    bivalent_web::run(diagrams::ENTRIES.to_vec());
}
