//! The spellings that make no difference, and names.

use crate::{link, met};
use scenario::FORMS;

#[test]
fn case_full_stops_bullets_and_line_endings_make_no_difference() {
    let plain = "cap?n=3; hold updates from A to B C; Al writes 1 at A; wait 5ms; release; \
                 Al reads; expect linearizable: holds; expect event: read node=Al";
    let pasted = "\u{feff}# Title\r\n\r\n https://example.org/book/cap/?n=3.\r\n\
                  - HOLD Updates FROM A TO B, C.\r\n*\tAl Writes 1 At A.\r\n3. WAIT 5MS.\r\n\r\n\
                  • Release。\r\n+ Al\u{a0}READS\r\n10) EXPECT LINEARIZABLE: HOLDS.\r\n\
                  Expect Event: READ NODE=Al.";
    assert_eq!(met(pasted).link, met(plain).link);
}

#[test]
fn names_and_values_stay_text() {
    let names =
        "小明 Zoë علي 🙂 R&D a=b 50% %41 a+b a#b a:b a|b <b>x</b> O'Neil {name} Show c2 who?";
    for name in names.split(' ').chain(["\"Dr. No\"", "\"at\""]) {
        let text = format!(
            "cap?n=3; {name} writes {name} to {name}; {name} reads {name}; expect {name} reads {name}"
        );
        let name = name.trim_matches('"');
        assert_eq!(link(&text).names, format!("c1:{name},x:{name},1:{name}"));
    }
}

#[test]
fn the_names_of_the_first_line_are_kept_and_can_be_used() {
    let text = "cap?n=3&stored=on&names=B:Oslo,1:old,2:new; Al reads at Oslo; expect Al reads old; \
                expect Al reads 1; Al writes 2; Al reads; expect Al reads new; expect Al reads 2";
    assert_eq!(link(text).names, "B:Oslo,1:old,2:new,c1:Al");
}

#[test]
fn the_example_of_each_form_is_a_statement() {
    for form in FORMS {
        assert!(
            scenario::parse(&format!("cap\n{}", form.example), catalogue::ENTRIES).is_ok(),
            "{}",
            form.example
        );
    }
}

#[test]
fn an_unfinished_text_has_a_vocabulary() {
    let words = scenario::vocabulary(
        "evidence?n=2\n\"Dr No\" writes 5 to x\nBob rea\nAl reads",
        catalogue::ENTRIES,
    );
    let lists = [words.servers, words.clients, words.keys, words.values];
    assert_eq!(lists.map(|it| it.join(" ")), ["A B C D", "\"Dr No\" Al", "x", "5"]);
}
