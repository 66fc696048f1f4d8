//! Runs a command so that it can be stopped together with every process that it starts.

use anyhow::{Context, Result};
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, ExitStatus, Stdio};

/// A shell script that kills its own process group when its input closes. That also happens if this
/// process is interrupted or killed, when no destructor runs.
const REAPER: &str = "read _; kill -9 0";

/// A running command with its descendants. They are all stopped when this value is dropped.
pub struct ProcessGroup {
    command: Child,
    reaper: Child,
}

impl ProcessGroup {
    /// Starts a command in a new process group.
    ///
    /// # Errors
    /// Fails if the command or a shell cannot be started.
    pub fn spawn(command: &mut Command) -> Result<Self> {
        // The reaper leads the group, so the group's id stays in use until the reaper has killed it.
        let mut reaper = Command::new("sh");
        reaper.args(["-c", REAPER]).stdin(Stdio::piped()).process_group(0);
        let reaper = reaper.spawn().context("cannot start sh")?;
        let command = command.process_group(reaper.id().try_into()?);
        let name = command.get_program().display().to_string();
        let command = command.spawn().with_context(|| format!("cannot start {name}"))?;
        Ok(Self { command, reaper })
    }

    /// Returns the command's exit status, or `None` while it runs.
    ///
    /// # Errors
    /// Fails if the operating system reports an error.
    pub fn status(&mut self) -> Result<Option<ExitStatus>> {
        Ok(self.command.try_wait()?)
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        // `wait` first closes the reaper's input. The command may have ended already.
        _ = self.reaper.wait();
        _ = self.command.wait();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{self, Read};

    #[test]
    fn dropping_the_group_stops_the_children_of_the_command() {
        let (mut output, writer) = io::pipe().expect("a pipe");
        let mut command = Command::new("sh");
        command.args(["-c", "(printf a; sleep 60; printf b) & wait"]).stdout(writer);
        let mut group = ProcessGroup::spawn(&mut command).expect("a shell");
        drop(command);
        output.read_exact(&mut [0]).expect("the child has started");
        assert_eq!(group.status().expect("a status"), None);

        drop(group);
        // The pipe ends only when every process that can write to it has ended.
        assert_eq!(io::read_to_string(output).expect("the rest of the output"), "");
    }
}
