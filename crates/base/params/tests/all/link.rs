use params::{LARGEST, Link, Version};
use proptest::prelude::*;

/// Returns a link as a person types it.
fn link(diagram: &str, pairs: &[(&str, &str)]) -> Link {
    let pairs = pairs.iter().map(|&(key, value)| (key.to_string(), value.to_string())).collect();
    Link { diagram: diagram.to_string(), version: Version::Typed, pairs, ..Link::default() }
}

#[track_caller]
fn assert_parses(text: &str, want: &Link) {
    assert_eq!(Link::parse(text), (want.clone(), vec![]), "{text}");
}

/// Returns the key and the message of each warning about a link.
fn warnings_of(text: &str) -> Vec<(String, String)> {
    Link::parse(text).1.into_iter().map(|warning| (warning.key, warning.message)).collect()
}

#[test]
fn a_whole_link_is_read_and_written() {
    let text = "cap?v=2&example=a&seed=7&n=7&loss=2%25&ev=2.5:cut(0,1/2,3,4);8:heal&t=12.48&play";
    let want = Link {
        version: Version::Second,
        example: Some("a".to_string()),
        ev: "2.5:cut(0,1/2,3,4);8:heal".to_string(),
        moment: Some(12_480_000),
        play: Some(true),
        ..link("cap", &[("seed", "7"), ("n", "7"), ("loss", "2%")])
    };
    assert_eq!(want.to_string(), text);
    assert_parses(text, &want);
    assert_parses(&text.replace("2%25&", "2%&").replace(';', "%3b"), &want);
}

#[test]
fn urls_paths_and_bare_queries_are_parsed() {
    let n5 = link("cap", &[("n", "5")]);
    assert_parses("https://example.org/atlas/cap/?n=5", &n5);
    assert_parses("https://example.org/atlas/cap/index.html?n=5", &n5);
    assert_parses("http://127.0.0.1:8080/cap?n=5#views", &n5);
    assert_parses("/x/y/cap/?n=5#frag?m=6", &n5);
    assert_parses("../cap/?n=5", &n5);
    assert_parses(" cap?n=5\n", &n5);
    assert_parses("?n=5", &link("", &[("n", "5")]));
    assert_parses("n=5&m=a/b?", &link("", &[("n", "5"), ("m", "a/b?")]));
    assert_parses("https://example.org?n=5", &link("", &[("n", "5")]));
    assert_parses("https://example.org/?n=5", &link("", &[("n", "5")]));
    assert_parses("./?n=5", &link("", &[("n", "5")]));
    assert_parses("cap", &link("cap", &[]));
    assert_parses("cap/", &link("cap", &[]));
    assert_parses("cap?", &link("cap", &[]));
    assert_parses("flp-triangle/?&&", &link("flp-triangle", &[]));
    for nothing in ["", " ", "?", "#", "/", "https://", "https://example.org", "index.html"] {
        assert_parses(nothing, &link("", &[]));
    }
}

#[test]
fn html_escapes_and_tracking_keys_are_ignored() {
    let run = link("cap", &[("n", "5"), ("seed", "7")]);
    assert_parses("cap/?n=5&amp;seed=7", &run);
    assert_parses("cap/?utm_source=mail&n=5&seed=7&fbclid=IwAR0&utm_campaign=x", &run);
}

#[test]
fn punctuation_and_tracking_keys_after_a_link_are_ignored() {
    let run = link("cap", &[("n", "5"), ("mode", "cp")]);
    let tails = ". ) ). _ ** %20 %22, ”. ] ?fbclid=x .?fbclid=x !&utm_source=a ?utm_a=b&utm_c=d.";
    for tail in tails.split(' ') {
        assert_parses(&format!("cap/?n=5&mode=cp{tail}"), &run);
    }
    assert_parses("cap?t=1.5.", &Link { moment: Some(1_500_000), ..link("cap", &[]) });
    assert_parses("cap?q=(a*b)).", &link("cap", &[("q", "(a*b)")]));
    assert_parses("cap?names=A:St.", &Link { names: "A:St.".to_owned(), ..link("cap", &[]) });
    for value in ["a.", "a)", "a\"", "..."] {
        let written = link("cap", &[("q", value)]);
        assert_parses(&written.to_string(), &written);
    }
}

#[test]
fn percent_encoding_is_undone_as_browsers_do() {
    let pairs = [("a", "2%"), ("b", "%"), ("c", "%zz%4"), ("d", "a b c"), ("e", "&=é"), ("f", "�")];
    assert_parses("?a=2%&b=%25&c=%zz%4&d=a+b%20c&e=%26=%C3%a9&f=%FF", &link("", &pairs));
    assert_parses("?=5&n", &link("", &[("", "5"), ("n", "")]));
}

#[test]
fn only_unsafe_characters_are_encoded() {
    let pairs = [
        ("readable", "azAZ09._~-,:;@!*()'/?$="),
        ("percent", "2%"),
        ("ambiguous", "%41 %4 %%25 50%é"),
        ("other", "&#+ \"<>|\n"),
        ("a=b", ""),
    ];
    let written = link("a/b", &pairs);
    let want = "a%2Fb?readable=azAZ09._~-,:;@!*()'/?$=&percent=2%25\
        &ambiguous=%2541+%254+%25%2525+50%25%C3%A9&other=%26%23%2B+%22%3C%3E%7C%0A&a%3Db=";
    assert_eq!(written.to_string(), want);
    assert_parses(want, &written);
}

#[test]
fn default_settings_are_omitted() {
    assert_eq!(link("", &[]).to_string(), "");
    assert_eq!(link("cap", &[]).literal().to_string(), "cap?v=2");
    assert_eq!(link("cap", &[]).to_string(), "cap");
    assert_eq!(Link { play: Some(true), ..link("", &[]) }.to_string(), "?play");
    assert_eq!(Link { play: Some(false), ..link("", &[]) }.to_string(), "?play=off");
    let plays = |link: &str| Link::parse(link).0.autoplays();
    assert!(plays("cap") && plays("cap?t=1&PLAY") && !plays("cap?T=1"));
    assert!(!plays("cap?play=off") && !plays("cap?play=0"));
    assert_eq!(Link { moment: Some(1), ..link("cap", &[]) }.to_string(), "cap?t=0.000001");
}

#[test]
fn moments_are_seconds() {
    for (text, us) in [("12.48", 12_480_000), ("0", 0), ("1,5", 1_500_000), ("250ms", 250_000)] {
        assert_eq!(Link::parse(&format!("?t={text}")), {
            (Link { moment: Some(us), ..link("", &[]) }, vec![])
        });
    }
    assert_eq!(Link::parse("?t=99999999999999999999").0.moment, Some(LARGEST));
    assert_eq!(Link::parse("?t=-1").0.moment, Some(0));
    assert_eq!(Link::parse("?t=soon").0.moment, None);
    assert_eq!(Link::parse("?t=1&t=soon").0.moment, None, "the last one counts");
    let short = warnings_of("?t=1.0000005");
    assert_eq!(
        short[0].1,
        "t: \"1.0000005\" is not a valid time in a run; it was set to 1.000001 s."
    );
    for bad in ["99999999999999999999", "-1", "soon", ""] {
        assert_eq!(warnings_of(&format!("?t={bad}")).len(), 1, "{bad}");
    }
}

#[test]
fn play_is_a_switch() {
    for (text, play) in [("play", true), ("play=1", true), ("PLAY=on", true), ("play=off", false)] {
        assert_parses(&format!("?{text}"), &Link { play: Some(play), ..link("", &[]) });
    }
    let want = ("play".to_string(), "play: \"loud\" is not on or off; it stays off.".to_string());
    assert_eq!(warnings_of("?play=loud"), [want]);
}

#[test]
fn link_errors_produce_warnings() {
    let refusal = "The link has an empty or unknown version. A permalink has v=1 or v=2.";
    for link in ["?v=two&n=5", "?v&n=5", "?v=&n=5", "?v=0", "?v=1.5", "?v=-1", "?v=99999999999"] {
        assert_eq!(warnings_of(link), [("v".to_string(), refusal.to_string())], "{link}");
        assert_eq!(Link::parse(link).0.check_version(), Err(refusal.to_owned()), "{link}");
    }

    let twice = "The link sets ev more than once; the last value is used.";
    assert_eq!(warnings_of("?ev=a&ev=b"), [("ev".to_string(), twice.to_string())]);
    assert_eq!(Link::parse("?ev=a&ev=b").0.ev, "b");
}

#[test]
fn an_empty_script_and_empty_panes_stay_in_a_link() {
    let (link, _) = Link::parse("cap?ev=&panes=");
    assert!(link.has_own_script() && link.has_own_panes());
    assert_eq!(link.to_string(), "cap?ev=&panes=");
}

#[test]
fn a_stored_link_without_a_version_is_the_first_version() {
    for (stored, want) in [
        ("cap", "cap?v=1"),
        ("https://example.org/cap/?n=5#lanes", "https://example.org/cap/?v=1&n=5#lanes"),
        ("cap?n=5&v=2", "cap?n=5&v=2"),
        ("", ""),
    ] {
        assert_eq!(Link::stored_text(stored), want);
    }
}

#[test]
fn no_more_than_the_limits_is_read() {
    let many: String = (0..300).map(|key| format!("&k{key}=1")).collect();
    let (link, warnings) = Link::parse(&format!("cap?{many}"));
    assert_eq!((link.pairs.len(), warnings.len()), (256, 1));
    assert_eq!(Link::parse(&link.to_string()), (link, vec![]), "a full link is read back whole");
    assert!(Link::parse(&"?v=2".replace('?', &"v=2&".repeat(9_999))).1.len() < 600);

    let long = format!("cap?n=5&ev={}", "é".repeat(40_000));
    let (link, warnings) = Link::parse(&long);
    assert_eq!((link.pairs.len(), link.ev.as_str(), warnings.len()), (1, "", 1), "no half pair");
    assert_eq!(
        warnings[0].message,
        "The link is longer than 64 KiB, which is the most that can be read."
    );
    assert_eq!(Link::parse(&"x".repeat(70_000)).0, self::link("", &[]));
    assert_eq!(Link::parse(&format!("{}?n=5", "x".repeat(70_000))).0, self::link("", &[]));
    assert_eq!(Link::parse(&format!("cap?n=5#{}", "x".repeat(70_000))).1, []);
}

proptest! {
    #[test]
    fn every_link_is_read_back(
        diagram in "[a-z0-9 %/é=?]{0,8}x",
        pairs in prop::collection::vec(("[kK%&=+#é ]{0,4}x", "[0-9a-fA-F%&=+#é \n]{0,8}"), 0..4),
        ev in "[0-9a-fA-F%&=+#é;:,@ ]{0,12}",
        moment in prop::option::of(0..=LARGEST),
        play in prop::option::of(any::<bool>()),
    ) {
        let link = Link { diagram, pairs, ev, moment, play, ..Link::default() };
        prop_assert_eq!(Link::parse(&link.to_string()), (link.clone(), vec![]));
    }

    #[test]
    fn any_text_is_a_link(text in any::<String>()) {
        let (link, _) = Link::parse(&text);
        prop_assert_eq!(Link::parse(&link.to_string()), (link, vec![]));
    }
}

#[test]
fn the_keys_of_a_picture_are_read_and_printed() {
    for detail in params::Detail::ALL {
        let want = Link { detail: Some(detail), since: Some(1_250_000), ..link("cap", &[]) };
        assert_eq!(want.to_string(), format!("cap?detail={}&since=1.25", detail.id()));
        assert_parses(&format!("cap?since=1250ms&detail={}", detail.id().to_uppercase()), &want);
    }
    let (parsed, warnings) = Link::parse("cap?detail=short&since=soon");
    assert_eq!(parsed, link("cap", &[]));
    assert_eq!(Vec::from_iter(warnings.iter().map(|it| &*it.key)), ["detail", "since"]);
    assert!(warnings[0].message.contains("full, brief, logs or all"), "{warnings:?}");
}
