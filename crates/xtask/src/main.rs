//! `cargo xtask`: installs missing tools, then builds, serves, tests or benchmarks the project.
//!
//! The tasks need a Unix-like system. Any other system compiles only the refusal below, so that its
//! user sees no compiler errors.

use std::process::ExitCode;

#[cfg(unix)]
mod bench;
#[cfg(unix)]
mod browser;
#[cfg(unix)]
mod changed;
#[cfg(unix)]
mod checks;
#[cfg(unix)]
mod outdated;
#[cfg(unix)]
mod regenerate;
#[cfg(unix)]
mod release;
#[cfg(unix)]
mod scripts;
#[cfg(unix)]
mod serve;
#[cfg(unix)]
mod size;
#[cfg(unix)]
mod task;
#[cfg(unix)]
mod test_programs;
#[cfg(unix)]
mod test_run;

#[cfg(unix)]
fn main() -> ExitCode {
    task::run()
}

#[cfg(not(unix))]
fn main() -> ExitCode {
    eprintln!(
        "error: `cargo xtask` needs a Unix-like system, so on Windows run it in WSL \
         (https://learn.microsoft.com/windows/wsl/install)."
    );
    ExitCode::FAILURE
}
