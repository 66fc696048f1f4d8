//! Every command that runs a link refuses it, or prints the warnings of the link's page.

use crate::call::bivalent;

#[test]
fn a_warning_about_the_run_is_printed_once_and_keeps_the_exit_status() {
    let link = "cap?part=none&len=2s&ev=d9999@1";
    let other = "cap?example=none&part=none&len=2s";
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
    let output = bivalent("run bivalence?v=1&order=AB,CB,AC --json");
    assert_eq!(output.json()["issues"][0]["key"], "order");
    assert!(output.err.contains("CB"), "{}", output.err);
}

const SHORT: &str = "cap?example=none&part=none&len=1s";

#[test]
fn every_command_refuses_a_mistyped_link_unless_it_has_a_version() {
    for command in [
        "run LINK",
        "render LINK -o -",
        "render SHORT --against LINK --observer B -o -",
        "compare LINK SHORT",
        "compare SHORT LINK",
        "compare LINK &ev=xA@0.5 --observer B",
        "shrink LINK&ev=pDE@0.1&r=1&w=1",
        "sweep LINK --seeds 0..2",
        "sweep LINK&pace=manual --curve loss",
    ] {
        let [typed, first, second] = ["example=none", "v=1", "v=2"].map(|version| {
            let short = SHORT.replace("example=none", version);
            bivalent(&command.replace("LINK", "SHORT&los=20%").replace("SHORT", &short))
        });
        assert_eq!((typed.status, &*typed.out), (3, ""), "{command}");
        assert!(typed.err.contains("did you mean loss?"), "{command}: {}", typed.err);
        assert!(!typed.err.contains("ignored") && !typed.err.contains("v=1"), "{}", typed.err);
        for stored in [first, second] {
            assert!(
                stored.status < 3 && stored.err.contains("note: "),
                "{command}: {}",
                stored.err
            );
        }
    }
}

#[test]
fn a_link_that_would_be_ignored_in_part_clamped_or_cut_is_refused() {
    let keys = |keys: &str| format!("{SHORT}&{keys}");
    for (link, cause) in [
        (keys("n=400"), "above the maximum"),
        (keys("mode=both"), "not one of"),
        (keys("r=6"), "read quorum"),
        (keys("seed=1&seed=2"), "more than once"),
        (keys("ev=xZ9@1"), "not there"),
        (keys("t=9"), "after the end"),
        (keys("metric=speed"), "metric"),
        (keys("curve=lag"), "curve: "),
        (keys("v=3"), "version"),
        (keys("homes=A.B&clients=3"), "replace clients=3 with clients=2"),
        (keys(&"seed=1&".repeat(300)), "256 parameters"),
        (keys(&format!("ev={}", "h@0.5,".repeat(1_001))), "after the first 1000"),
        (keys(&format!("names={}", "A".repeat(70_000))), "64 KiB"),
        ("latency?in=iad&in=dub".into(), "more than once"),
        ("bivalence?order=AB,CB,AC".into(), "CB"),
        ("layers?show=pbft&panes=summary".into(), "summary"),
        ("modes?system=server&panes=summary".into(), "summary"),
        ("partitions?topic=classes&panes=summary".into(), "summary"),
        ("flp-triangle?example=none&voters=on&crashes=3".into(), "at most 2"),
    ] {
        let output = bivalent(&format!("run {link}"));
        assert!(output.status == 3 && output.err.contains(cause), "{cause}: {}", output.err);
    }
}

#[test]
fn typed_changes_and_options_are_refused_even_beside_a_version() {
    for line in [
        "render SHORT&v=1 --against &los=2% --observer B -o -",
        "compare SHORT&v=1 &n=400 --observer B",
        "sweep SHORT&v=1 --seeds 0..2 --until 200ms",
        "sweep SHORT&r=3 --seeds 0..2 --vary copies=2,3",
        "render cap?los=2% --opening -o -",
    ] {
        assert_eq!(bivalent(&line.replace("SHORT", SHORT)).status, 3, "{line}");
    }
}

#[test]
fn damage_from_mail_and_settings_without_effect_are_not_refused() {
    for link in [
        "SHORT&loss=2%2525&utm_source=mail",
        "SHORT&amp;mode=cp).",
        "SHORT&mode=cp%23lanes",
        "SHORT&mode=cp&r=5",
        "SHORT&for=2s&ev=rA@0.5,xB@7",
        "SHORT&los=2%&amp;v=1).",
        "layers?show=pbft&n=4&f=2",
    ] {
        let output = bivalent(&format!("run {}", link.replace("SHORT", SHORT)));
        assert!(output.status < 3, "{link}: {}", output.err);
    }
}

#[test]
fn an_untested_property_is_unknown_in_every_output() {
    let link = "cap?example=none&mode=cp&pace=manual&part=none";
    assert_eq!(bivalent(&format!("run {link}")).status, 2);
    let run = bivalent(&format!("run {link} --verdict linearizable --json"));
    let verdict = run.json()["verdicts"][0].take();
    assert_eq!((run.status, &verdict["verdict"]), (2, &"unknown".into()));
    assert_eq!(verdict["waiting"], true);
    let sweep = bivalent(&format!("sweep {link} --seeds 0..3 --json")).json();
    let counts = &sweep["rows"][0]["verdicts"][0];
    assert_eq!((&counts["holds"], &counts["unknown"]), (&0.into(), &3.into()), "{counts}");
}

#[test]
fn a_run_that_drops_a_request_is_incomplete() {
    let link = format!("cap?mode=cp&pace=manual&part=none&ev={}ic1-0@1", "ic1-0@1,".repeat(9));
    let run = bivalent(&format!("run {link} --json"));
    assert_eq!((run.status, &run.json()["complete"]), (2, &false.into()));
    assert!(run.err.contains("incomplete"), "{}", run.err);
    assert_eq!(bivalent(&format!("compare {link} {link}")).status, 2);
    let sweep = bivalent(&format!("sweep {link} --seeds 0..2"));
    assert!(sweep.err.contains("2 of 2 runs are incomplete"), "{}", sweep.err);
}
