//! A reader that closes standard output early, such as `head`, does not change the exit status.

use crate::call::{call, folder, root};
use std::process::Command;
use std::{fs, io};

#[test]
fn a_closed_pipe_keeps_the_exit_status_and_prints_no_error() {
    let capsule = folder("closed-pipe").join("capsule.json");
    let minority = r#"{"replica":"D","mode":"target","since":2,"heard":["D","E"],"members":5}"#;
    fs::write(&capsule, minority).expect("a file");
    let capsule = capsule.to_str().expect("a UTF-8 path");
    for (line, status) in [
        ("run cap?example=none&mode=ap&len=20s --trace", 1),
        ("run cap?example=none&mode=ap", 1),
        ("run cap?example=none&part=none --trace", 0),
        ("run cap?example=none&part=none --verdict converged", 2),
        ("judge tests/histories/register-stale.edn", 1),
        ("explore ben-or --json", 1),
        ("compare cap?len=1s&mode=cp cap?len=1s&mode=ap", 1),
        ("quorum a+b --writes a+b", 1),
        ("capsule FILE", 1),
        ("completions bash", 0),
        ("--help", 0),
    ] {
        let args = line.split_whitespace().map(|word| if word == "FILE" { capsule } else { word });
        let args: Vec<_> = args.collect();
        assert_eq!(call(&args, b"").status, status, "{line}");
        let (reader, writer) = io::pipe().expect("a pipe");
        drop(reader);
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.args(args).current_dir(root()).stdout(writer);
        let output = command.output().expect("the command runs");
        assert_eq!((output.status.code(), output.stderr), (Some(status), Vec::new()), "{line}");
    }
}
