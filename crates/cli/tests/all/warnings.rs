//! Every command that runs a link prints the warnings of the link's page.

use crate::call::bivalent;

#[test]
fn a_warning_about_the_run_is_printed_once_and_keeps_the_exit_status() {
    let link = "cap?part=none&len=2s&ev=d9999@1";
    let other = "cap?part=none&len=2s";
    for command in [
        "run LINK",
        "run LINK --until 3s",
        "render LINK -o -",
        "render OTHER --against LINK --observer B -o -",
        "compare LINK cap?len=1s",
        "compare cap?len=1s LINK",
        "compare LINK &ev=xA@1 --observer B",
        "shrink LINK",
        "sweep LINK --seeds 0..2",
        "sweep LINK --curve loss",
    ] {
        let [warned, clean] =
            [link, other].map(|it| bivalent(&command.replace("LINK", it).replace("OTHER", other)));
        let count = warned.err.matches("note: d9999@1 did nothing then.").count();
        assert_eq!((count, warned.status), (1, clean.status), "{command}: {}", warned.err);
    }
}

#[test]
fn an_impossible_order_is_an_issue_in_json() {
    let output = bivalent("run bivalence?order=AB,CB,AC --json");
    assert_eq!(output.json()["issues"][0]["key"], "order");
    assert!(output.err.contains("CB"), "{}", output.err);
}
