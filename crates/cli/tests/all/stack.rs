//! The command does not depend on the stack size that the system gives its main thread.

use std::process::Command;

#[test]
fn a_small_main_stack_does_not_overflow() {
    let script = "ulimit -s 128 && exec \"$0\" render 'cap?t=1'";
    let command = Command::new("sh").args(["-c", script, env!("CARGO_BIN_EXE_bivalent")]).output();
    let output = command.expect("the shell runs");
    assert!(output.status.success() && output.stdout.starts_with(b"<svg"), "{output:?}");
}
