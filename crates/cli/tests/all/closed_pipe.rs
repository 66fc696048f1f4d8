//! A reader that closes standard output early, such as `head`, does not change the exit status.

use crate::call::{bivalent, root};
use std::io;
use std::process::Command;

#[test]
fn a_closed_pipe_keeps_the_exit_status_and_prints_no_error() {
    for (line, status) in [
        ("run cap?mode=ap&len=20s --trace", 1),
        ("run cap?mode=ap", 1),
        ("run cap?part=none --trace", 0),
        ("run cap?part=none --verdict converged", 2),
        ("judge tests/histories/register-stale.edn", 1),
        ("explore ben-or --json", 1),
        ("completions bash", 0),
        ("--help", 0),
    ] {
        assert_eq!(bivalent(line).status, status, "{line}");
        let (reader, writer) = io::pipe().expect("a pipe");
        drop(reader);
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.args(line.split_whitespace()).current_dir(root()).stdout(writer);
        let output = command.output().expect("the command runs");
        assert_eq!((output.status.code(), output.stderr), (Some(status), Vec::new()), "{line}");
    }
}
