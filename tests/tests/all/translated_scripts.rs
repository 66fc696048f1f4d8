//! The scripts of the challenges in other languages, in which only the comments differ.

use challenge_format::Challenge;
use content::challenges::{CHALLENGES, parse};
use content::languages::LANGUAGES;
use machine::Progress;
use script_adversary::Attack;
use serde_json::Value;
use std::fs;

/// Returns the starting scripts and the solution of a challenge, in this thread's language.
fn scripts(Challenge { id, .. }: &Challenge) -> Vec<String> {
    let file = xtask::root().join(format!("content/challenges/{id}.toml"));
    let text = po_files::content::translate_source(&fs::read_to_string(file).expect(id));
    // Only the English file may have the id of a built-in challenge.
    let Challenge { starts, solution, .. } =
        parse(&text.replacen("id = \"", "id = \"my-", 1)).expect(id);
    starts.into_iter().map(|start| start.script).chain(solution).collect()
}

/// Returns the report on a script that loses, without the link that holds the script's text.
fn report(challenge: &Challenge, script: &str) -> Value {
    let mut attack = Attack::new(challenge, script).expect("a valid script");
    while attack.work() == Progress::Working {}
    let (mut report, _) = attack.finish();
    assert!(!report.runs.is_empty());
    report.runs.iter_mut().for_each(|run| run.link.clear());
    serde_json::to_value(report).expect("JSON")
}

fn code(script: &str) -> Vec<&str> {
    script.split('\n').map(|line| line.split("// ").next().unwrap_or_default()).collect()
}

#[test]
fn a_translated_script_has_the_same_code_on_the_same_lines_and_the_same_report() {
    let mut changed = 0;
    for language in LANGUAGES {
        let catalogue = language.whole().catalogue();
        for challenge in &*CHALLENGES {
            let english = scripts(challenge);
            i18n::set_catalogue(Some(catalogue));
            let translated = scripts(challenge);
            i18n::set_catalogue(None);
            for (english, translated) in english.iter().zip(&translated) {
                assert_eq!(code(translated), code(english));
                changed += usize::from(translated != english);
            }
            if challenge.id == "flp" {
                assert_eq!(report(challenge, &translated[0]), report(challenge, &english[0]));
            }
        }
    }
    assert!(changed > 0, "no comment is translated");
}
