//! Creating links, opening them, and repairing invalid ones.

use crate::reader::{Reader, strings};
use suite::browser::{Screen, Theme};
use suite::runs::fp;
use suite::site;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_copied_link_opens_an_identical_run() {
    let sender = Reader::on_desktop("cap/?part=none&seed=11");
    sender.wait_for_targets();
    sender.seek(0.8);
    sender.choose_from_menu("Replica D", "Crash D");
    sender.seek(1.2);
    sender.press_named("Partition D and E from the others");
    // The action has started playback.
    sender.seek(1.2);

    // Reading the clipboard once grants the page the permission to use it.
    drop(sender.clipboard());
    sender.press_named("Share");
    sender.wait_for_text("dialog", "HTML element");
    sender.press_named("Copy: Link");
    sender.wait_for_text("dialog", "Copied");
    let link = sender.clipboard();
    sender.press_named("Close");
    assert!(link.contains("&ev=xD@0.8%2CpDE@1.2&t=1.2&fp="), "{link}");
    assert!(link.contains("cap/?v=2&") && link.contains("&seed=11&"), "{link}");

    // The receiver has a different screen and theme.
    let path = link.strip_prefix(site::url()).expect("a link to this site");
    let receiver = Reader::new(Screen::PHONE, Theme::Dark, path);
    assert_eq!(receiver.run_hash(), sender.run_hash());
    receiver.wait_for_time("1.200 s");
    assert_eq!(receiver.interventions(), ["crash D", "partition D and E from the others"]);
    assert_eq!(receiver.shown_time(), sender.shown_time());

    // The address bar follows the run, and includes the time only while playback is paused.
    sender.wait_for("the run in the address", "return location.search.includes('pDE@1.2')");
    sender.press_named("Play");
    sender.wait_for("no moment", "return !location.search.includes('&t=')");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_link_is_selected_for_manual_copying_if_clipboard_access_is_denied() {
    let reader = Reader::on_desktop("cap/?v=2&t=1");
    reader.run("navigator.clipboard.writeText = () => Promise.reject(new Error())", &[]);
    reader.press_named("Share");
    reader.wait_for_text("dialog", "Link");
    reader.press_named("Copy: Link");
    reader.wait_for_text("dialog", "Selected");
    let field = reader.run("return getSelection().toString()", &[]);
    assert_eq!(field, format!("{}cap/?v=2&t=1&fp={}", site::url(), fp("cap?v=2")));
    reader.assert_no_errors("with the link to copy");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_bad_link_opens_the_nearest_valid_run_and_lists_the_adjustments() {
    let reader = Reader::without_motion("cap/");
    let cases = [
        ("v=x", vec!["v"]),
        ("colour=red&n=banana", vec!["colour", "n"]),
        ("n=1&loss=900%25", vec!["n", "loss"]),
        ("n=99999999999999999999&len=1e99", vec!["n", "len"]),
        ("copies=3&r=9&w=9", vec!["r", "w"]),
        ("ev=xZ@1,hello,pAB,%00@@,xA@1e9", vec!["ev", "ev", "ev"]),
        ("t=never&play=perhaps", vec!["t", "play"]),
        ("seed=%F0%9F%8E%B2&seed=7&%ff=%ff&&&=&==", vec!["seed", "seed"]),
    ];
    for (query, keys) in sampling::cases(cases, 1) {
        reader.open_run(&format!("cap/?{query}"));
        reader.wait_for_text(".notice", "adjusted");
        let script =
            "return [...document.querySelectorAll('.notice li b')].map(el => el.textContent)";
        let reported = strings(&reader.run(script, &[]));
        for key in keys {
            assert!(
                reported.iter().any(|it| it == key),
                "{query}: {key} is not among {reported:?}"
            );
        }
        reader.wait_for_figure();
        assert_eq!(reader.console_errors(), [""; 0], "console of {query}");
    }
    reader.assert_no_errors("with a list of changes");
    reader.press_named("Dismiss");
    assert!(!reader.is_shown(".notice"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_run_that_exceeds_its_limits_shows_a_notice() {
    let reader =
        Reader::on_desktop("modes/?system=server&load=5000&retries=100&duration=3600s&t=0");
    reader.wait_for_text(".notice", "This run is too large");
    reader.press_named("Dismiss");
    assert!(!reader.is_shown(".notice"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_moment_far_into_a_long_run_is_shown_as_soon_as_it_is_computed() {
    let reader = Reader::on_desktop("cap/?mode=cp&n=31&hb=5ms&len=60s&t=50");
    reader.wait_for_time("50.000 s");
    reader.wait_for_metric("leaders elected", "value > 0");
    // Playback is paused, so the address keeps the time.
    assert!(reader.address().ends_with("&t=50"), "{}", reader.address());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_address_tracks_the_open_view_and_verdict() {
    let reader = Reader::new(Screen::PHONE, Theme::Light, "cap/#lanes");
    reader.wait_for_view("Messages");
    reader.press_named("Logs");
    reader.wait_for("its name in the address", "return location.search.includes('view=logs')");
    reader.open_run("cap/?t=3#linearizable");
    reader.wait_for(
        "the reason",
        "return document.querySelector('.chip[open]')?.verdict.id === 'linearizable'",
    );
    reader.run("document.querySelector('.chip[open]').open = false", &[]);
    reader.wait_for("the plain address", "return !location.hash");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn foreign_keys_keep_the_opening_and_a_damaged_address_keeps_its_run() {
    let reader = Reader::without_motion("cap/");
    for (sent, received, warns) in [
        ("", "?ref=blog.example.org", false),
        ("", "?newsletter=7", true),
        ("?mode=cp&loss=2%25", "?loss=2%2525&mode=cp%EF%BC%8C%E7%84%B6%E5%90%8E", false),
    ] {
        let [first, second] = [sent, received].map(|query| {
            reader.open_page(&format!("cap/{query}"));
            reader.run_hash()
        });
        assert_eq!((second, reader.is_shown(".notice")), (first, warns), "{received}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_fragment_opens_its_panel_in_a_page_that_is_already_open() {
    let reader = Reader::without_motion("cap/?v=1&mode=cp&t=1");
    let seeds = |count: u8| {
        format!(
            "document.querySelector('.sweep:not([hidden]) [inputmode=numeric]')?.value === '{count}'"
        )
    };
    let is_presented = "document.body.matches('.presented')";
    let cases = [
        ("lanes.", "location.search.includes('view=lanes')"),
        ("sweep?seeds=4", &seeds(4)),
        ("sweep?seeds=6", &seeds(6)),
        ("present", is_presented),
        ("linearizable", &format!("!{is_presented} && !!document.querySelector('.chip[open]')")),
        ("judge", "location.pathname.endsWith('/check/')"),
    ];
    for (fragment, condition) in cases {
        reader.run(&format!("location.hash = '{fragment}'"), &[]);
        reader.wait_for(fragment, &format!("return {condition}"));
    }
}
