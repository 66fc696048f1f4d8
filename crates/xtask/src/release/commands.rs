//! Builds the commands `bivalent` and `mdbook-bivalent`, and packs one archive for each platform.

use super::{add_documents, release_name};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use xtask::licences;
use xtask::tools::{command, run};

/// The commands. Each has a package of the same name.
const PROGRAMS: [&str; 2] = ["bivalent", "mdbook-bivalent"];

/// The sources and licences of the data and the fonts that the commands embed.
const NOTICES: [&str; 4] = [
    "static/README.md",
    "static/fonts/README.md",
    "static/fonts/LICENSE-BivalentSans",
    "static/fonts/LICENSE-BivalentSymbols",
];

/// The Cargo profile of the commands.
#[derive(Clone, Copy)]
pub(super) enum Profile {
    /// The build that the tests have already compiled.
    Development,
    /// The optimised build, for publication.
    Release,
}

/// The built commands of one platform.
#[derive(Debug)]
pub(super) struct Commands {
    /// The Rust target, such as `x86_64-pc-windows-msvc`.
    pub(super) target: String,
    /// The folder that holds the programs.
    pub(super) folder: PathBuf,
}

impl Commands {
    /// Builds the commands for this machine.
    pub(super) fn build(profile: Profile) -> Result<Self> {
        let mut cargo = command("cargo");
        cargo.args(["build", "--locked", "--message-format", "json-render-diagnostics"]);
        // Without --package, Cargo chooses the same features as for the tests, and reuses their
        // build.
        let (flags, selector_flag): (&[&str], _) = match profile {
            Profile::Development => (&[], "--bin"),
            Profile::Release => (&["--release"], "--package"),
        };
        cargo.args(flags).args(PROGRAMS.iter().flat_map(|program| [selector_flag, program]));
        let output = cargo.stderr(Stdio::inherit()).output().context("cannot start cargo")?;
        ensure!(output.status.success(), "the commands do not compile: {}", output.status);
        let messages = String::from_utf8(output.stdout)?;
        let folder = messages
            .lines()
            .filter_map(|line| serde_json::from_str::<Value>(line).ok())
            .find_map(|message| Some(Path::new(message["executable"].as_str()?).parent()?.into()))
            .context("cargo reported no program")?;
        let host = command("rustc").args(["--print", "host-tuple"]).output();
        let host = host.context("cannot start rustc")?;
        ensure!(host.status.success(), "{}", String::from_utf8_lossy(&host.stderr));
        Ok(Self { target: String::from_utf8(host.stdout)?.trim().to_owned(), folder })
    }

    /// Returns the commands in each folder of `dir`. A folder's name is its Rust target.
    pub(super) fn find_all(dir: &Path) -> Result<Vec<Self>> {
        let mut platforms = Vec::new();
        for entry in fs::read_dir(dir).with_context(|| dir.display().to_string())? {
            let entry = entry?;
            let target = entry.file_name().to_string_lossy().into_owned();
            let commands = Self { target, folder: entry.path() };
            for file in commands.files().map(|file| commands.folder.join(file)) {
                ensure!(file.is_file(), "{} is missing", file.display());
            }
            platforms.push(commands);
        }
        ensure!(!platforms.is_empty(), "{} has no folder of commands", dir.display());
        platforms.sort_by(|a, b| a.target.cmp(&b.target));
        Ok(platforms)
    }

    /// Returns the file names of the programs.
    fn files(&self) -> [String; 2] {
        let extension = if self.target.contains("-windows-") { ".exe" } else { "" };
        PROGRAMS.map(|program| format!("{program}{extension}"))
    }

    /// Packs the programs and their licences into `out`, and returns the archive's file name.
    pub(super) fn pack(&self, out: &Path) -> Result<String> {
        let name = format!("{}-{}", release_name(), self.target);
        let (folder, archive) = (out.join(&name), format!("{name}.tar.gz"));
        fs::create_dir(&folder).with_context(|| folder.display().to_string())?;
        for file in self.files() {
            let (from, to) = (self.folder.join(&file), folder.join(&file));
            fs::copy(&from, &to).with_context(|| from.display().to_string())?;
            // Programs from other platforms arrive as CI artifacts, which lose their permissions.
            fs::set_permissions(&to, Permissions::from_mode(0o755))?;
        }
        add_documents(&folder)?;
        let mut texts = vec![licences::of_programs(&PROGRAMS, &self.target)?];
        for notice in NOTICES {
            texts.push(fs::read_to_string(xtask::root().join(notice)).context(notice)?);
        }
        fs::write(folder.join(licences::FILE), texts.join(&licences::separator()))?;
        run(command("tar").current_dir(out).args(["-czf", &archive, &name]))?;
        fs::remove_dir_all(&folder)?;
        Ok(archive)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_platform_needs_both_programs() {
        let dir = std::env::temp_dir().join(format!("bivalent-commands-{}", std::process::id()));
        let error = || Commands::find_all(&dir).expect_err("a refusal").to_string();
        fs::create_dir_all(&dir).expect("a folder");
        assert!(error().contains("has no folder of commands"));

        let windows = dir.join("x86_64-pc-windows-msvc");
        fs::create_dir(&windows).expect("a folder");
        fs::write(windows.join("bivalent.exe"), "").expect("a file");
        assert!(error().ends_with("mdbook-bivalent.exe is missing"));

        fs::write(windows.join("mdbook-bivalent.exe"), "").expect("a file");
        let found = Commands::find_all(&dir).expect("one platform");
        assert_eq!(found[0].target, "x86_64-pc-windows-msvc");
        fs::remove_dir_all(&dir).expect("the folder");
    }
}
