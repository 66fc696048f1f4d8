//! `bivalent completions`: prints a shell completion script.

use crate::ExitStatus;
use anyhow::Result;
use clap_complete::aot::{Generator, Shell};
use std::io::Write;

/// Print a shell completion script
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// The target shell
    shell: Shell,
}

const NOTES: &str = "\
The script completes commands and options. Install it as shown below, and then start a new shell.
Install it again after you upgrade bivalent.

Examples:
  # Bash, with the bash-completion package
  mkdir -p ~/.local/share/bash-completion/completions
  bivalent completions bash > ~/.local/share/bash-completion/completions/bivalent

  # Zsh; also add fpath=(~/.zfunc $fpath) to ~/.zshrc, before compinit
  mkdir -p ~/.zfunc
  bivalent completions zsh > ~/.zfunc/_bivalent

  # Fish
  mkdir -p ~/.config/fish/completions
  bivalent completions fish > ~/.config/fish/completions/bivalent.fish

  # Elvish; add this line to the startup file
  eval (bivalent completions elvish | slurp)

  # PowerShell
  Add-Content $PROFILE 'bivalent completions powershell | Out-String | Invoke-Expression'";

/// Prints the completion script for a shell.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let mut command = crate::command().bin_name("bivalent");
    command.build();
    // Some generators panic on a write error, so the script is built in memory.
    let mut script = Vec::new();
    args.shell.try_generate(&command, &mut script)?;
    out.write_all(&script)?;
    Ok(ExitStatus::Holds)
}
