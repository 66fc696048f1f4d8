//! A doubt's key keeps the doubt without the pasted text.

use content::databases::catalogue;
use database_answers::{Doubt, Question, Settings, answer, read_text, restore_doubts};

fn restored(product: &str, settings: &Settings, keys: &[&str]) -> Vec<Doubt> {
    let report = answer(catalogue(), product, &Vec::from_iter(settings.clone())).unwrap();
    let keys: Vec<_> = keys.iter().map(|&it| it.to_owned()).collect();
    restore_doubts(catalogue(), &report, &keys).unwrap()
}

#[test]
fn a_key_has_no_secret_and_restores_the_same_questions() {
    for (text, expected) in [
        ("create(\"mongodb://ann:hunter2@h/\");\nhunter2\n.writeConcern(WriteConcern.W1)", "w:3"),
        ("mongodb://h/\nhunter2: { w: 1 }", "w::majority"),
        ("min.insync.replicas=2\nprops.put(ACKS_CONFIG, hunter2);", "acks:2"),
        (
            "scope: a\npostgresql:\n  parameters:\n    synchronous_mode: true",
            "synchronous_mode:4:on:misplaced",
        ),
    ] {
        let reading = read_text(catalogue(), text, "etcd").unwrap();
        let keys: Vec<_> = reading.doubts.iter().filter_map(|it| it.key.as_deref()).collect();
        assert_eq!(keys, [expected], "{text}");
        let mut doubts = restored(&reading.product, &reading.settings, &keys);
        doubts[0].text.clone_from(&reading.doubts[0].text);
        assert_eq!(doubts, reading.doubts, "{text}");
    }
}

#[test]
fn a_doubt_reaches_the_answers_that_a_later_change_has_improved() {
    let is_doubted = |unclean: &str| {
        let settings = [("unclean.leader.election.enable".to_owned(), unclean.to_owned())].into();
        restored("kafka", &settings, &["acks:2"])[0].questions.contains(&Question::LostWrite)
    };
    assert!(!is_doubted("true"), "an unclean election loses writes anyway");
    assert!(is_doubted("false"));
}

#[test]
fn a_damaged_key_still_casts_its_doubt() {
    for key in ["w", "w:x:y:z", "unknown:3", ":::::"] {
        let doubts = restored("mongodb", &Settings::new(), &[key]);
        assert!(doubts[0].questions.contains(&Question::LostWrite), "{key}");
    }
}
