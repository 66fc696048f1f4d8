//! `bivalent completions` prints a script for each supported shell.

use crate::call::bivalent;

#[test]
fn every_script_covers_commands_and_options() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = bivalent(&format!("completions {shell}"));
        assert_eq!((script.status, script.err.as_str()), (0, ""), "{shell}");
        for word in ["bivalent", "judge", "sweep", "isolation", "shard"] {
            assert!(script.out.contains(word), "the {shell} script lacks {word}");
        }
    }
}

#[cfg(unix)]
#[test]
fn bash_completes_a_command_and_an_option() {
    let script = bivalent("completions bash").out;
    let complete = |words: &[&str]| {
        let last = words.len() - 1;
        let (line, current, previous) = (words.join(" "), words[last], words[last - 1]);
        let program = format!(
            "{script}\nCOMP_WORDS=({line}); COMP_CWORD={last}\n\
             _bivalent bivalent {current} {previous}; echo \"${{COMPREPLY[*]}}\""
        );
        let output = std::process::Command::new("bash").args(["-c", &program]).output();
        String::from_utf8(output.expect("bash runs").stdout).expect("text")
    };
    assert_eq!(complete(&["bivalent", "ju"]), "judge\n");
    assert_eq!(complete(&["bivalent", "judge", "--iso"]), "--isolation\n");
}

#[test]
fn an_unknown_shell_is_rejected_with_the_supported_shells() {
    let rejected = bivalent("completions tcsh");
    assert_eq!((rejected.status, rejected.out.as_str()), (3, ""));
    assert!(rejected.err.contains("bash, elvish, fish, powershell, zsh"), "{}", rejected.err);
}

#[test]
fn the_help_shows_how_to_install_the_script() {
    let help = bivalent("completions --help").out;
    for shell in ["bash", "zsh", "fish"] {
        assert!(help.contains(&format!("bivalent completions {shell} > ")), "{help}");
    }
}
