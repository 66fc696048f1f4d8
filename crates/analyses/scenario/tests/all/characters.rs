//! Invisible characters, names that look the same, the first line, and other punctuation.

use crate::{compiled, error, link, met};
use params::Link;
use scenario::Compiled;

/// Returns the only warning of a scenario, after its line number.
#[track_caller]
fn warning(compiled: &Compiled) -> String {
    let [warning] = &compiled.warnings[..] else { panic!("{:?}", compiled.warnings) };
    format!("{}: {}", warning.line, warning.message)
}

/// Pairs of spellings that look the same, each with the code point that a warning must name.
const LOOKALIKES: [(&str, &str, &str); 14] = [
    ("cart", "cart\u{200b}", "U+200B ZERO WIDTH SPACE"),
    ("cart", "\u{200e}cart", "U+200E"),
    ("cart", "ca\u{ad}rt", "U+00AD"),
    ("cart", "ca\u{200d}rt", "U+200D"),
    ("cart", "\u{441}art", "U+0441"),
    ("\"in stock\"", "\"in\u{a0}stock\"", "U+00A0"),
    ("\"in stock\"", "\"in  stock\"", "U+0020"),
    ("Zo\u{eb}", "Zoe\u{308}", "U+0308"),
    ("O'Neil", "O’Neil", "U+2019"),
    ("购物车", "购物\u{200d}车", "U+200D"),
    ("한글", "\u{1112}\u{1161}\u{11ab}글", "U+1112"),
    ("علي", "علي\u{200f}", "U+200F"),
    ("❤", "❤\u{fe0f}", "U+FE0F"),
    ("v2", "v２", "U+FF12"),
];

#[test]
fn names_that_look_the_same_are_one_name() {
    for (plain, odd, character) in LOOKALIKES {
        for (text, line) in [
            ("cap?n=3; Al writes 1 to P; Bo reads Q; expect Bo reads 1", 3),
            ("cap?n=3; Al writes 1 to Q; Bo reads P; expect Bo reads 1", 2),
            ("cap?n=3; Al writes P; Bo reads; expect Bo reads Q", 4),
            ("cap?n=3; P writes 1; Q reads; expect P reads 1", 3),
        ] {
            let with = |second| met(&text.replace('P', plain).replace('Q', second));
            let (expected, actual) = (with(plain), with(odd));
            assert_eq!((&actual.link, expected.warnings.len()), (&expected.link, 0), "{odd:?}");
            let warning = warning(&actual);
            assert!(warning.starts_with(&format!("{line}: ")), "{warning}");
            assert!(warning.contains(character), "{warning}");
        }
    }
}

#[test]
fn servers_keywords_and_fields_are_read_as_they_look() {
    for (odd, plain) in [
        ("cap?n=3; B\u{200b} crashes", "cap?n=3; B crashes"),
        ("cap?n=3; \u{412} crashes", "cap?n=3; B crashes"),
        ("cap?n=3\u{200b}; B crashes", "cap?n=3; B crashes"),
        ("cap?n=3; \u{200b}; B crashes", "cap?n=3; B crashes"),
        ("cap?n=3; Al reads \u{200b} at\u{200b} B", "cap?n=3; Al reads at B"),
        ("cap?n=3; Al reads; expect Al reads nothing\u{200b}", "cap?n=3; Al reads"),
        ("cap?n=3; Al writes 1; Al reads \u{445}", "cap?n=3; Al writes 1; Al reads x"),
        ("cap?names=B:Köln; Ko\u{308}ln crashes", "cap?names=B:Köln; B crashes"),
        ("cap; Zoë reads; expect event: read node=Zoe\u{308}", "cap; Zoë reads"),
    ] {
        assert_eq!(met(odd).link, met(plain).link, "{odd:?}");
        assert!(warning(&met(odd)).contains("U+"), "{odd:?}");
    }
}

#[test]
fn a_text_that_passes_only_with_two_names_keeps_them() {
    for (plain, odd, character) in LOOKALIKES {
        for text in [
            format!("cap?n=3; Al writes 1 to {plain}; Bo reads {odd}; expect Bo reads nothing"),
            format!("cap?n=3; Al writes {plain}; Al writes {odd}"),
        ] {
            let warning = warning(&met(&text));
            assert!(warning.starts_with("3: ") && warning.contains(character), "{warning}");
            assert!(warning.contains("read literally"), "{warning}");
        }
    }
}

#[test]
fn characters_with_a_purpose_stay_without_a_warning() {
    let scotland = "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}";
    for [first, second] in [
        ["👩\u{200d}💻", "👩💻"],
        ["🏳\u{fe0f}\u{200d}🌈", "👩🏽\u{200d}🚀"],
        [scotland, "🏴"],
        ["1\u{fe0f}\u{20e3}", "2\u{fe0f}\u{20e3}"],
        ["می\u{200c}روم", "میروم"],
        ["\"1\u{a0}000\"", "1000"],
        ["x²", "x2"],
        ["Élan", "élan"],
    ] {
        let compiled = met(&format!("cap?n=3; Al writes {first}; Al writes {second}"));
        let names = format!("c1:Al,1:{},2:{second}", first.trim_matches('"'));
        assert_eq!((Link::parse(&compiled.link).0.names, compiled.warnings), (names, vec![]));
    }
    // The third letter of the Russian alphabet looks like B.
    let russian = met("cap?n=3&names=A:А,B:Б,C:В; В crashes; B crashes");
    assert_eq!((&russian.lines[0].targets[0][..], russian.warnings), ("n:C", vec![]));
}

#[test]
fn an_error_shows_the_hidden_characters() {
    let unknown = error("cap; 北京\u{200b} crashes");
    assert!(unknown.message.contains("北京<U+200B>"), "{unknown}");
    let later = error("cap; Al writes 1\u{ad}; heal");
    assert!(later.line == 3 && later.warnings[0].message.contains("U+00AD"), "{later:?}");
}

#[test]
fn the_first_line_is_read_as_typed() {
    for (typed, escaped, character) in [
        ("names=A:node#1,B:node#2&mode=cp&n=3", "names=A:node%231,B:node%232&mode=cp&n=3", "#"),
        ("names=A:node #1&n=3", "names=A:node+%231&n=3", "#"),
        ("names=A:node # 1&n=3", "names=A:node+%23+1&n=3", "#"),
        ("n=3&names=A:C#", "n=3&names=A:C%23", "#"),
        ("names=A:db#one#lanes", "names=A:db%23one", "#"),
        ("names=A:C++&n=3", "names=A:C%2B%2B&n=3", "+"),
        ("names=A:C++17,B:New+York", "names=A:C%2B%2B17,B:New York", "+"),
        ("names=A:A+,1:+5", "names=A:A%2B,1:%2B5", "+"),
        ("names=A:北京，B:上海", "names=A:北京,B:上海", "U+FF0C"),
        ("names=A:Oslo;B:Rome", "names=A:Oslo,B:Rome", "U+003B"),
        ("names=A:北京＆n=3", "names=A:北京&n=3", "U+FF06"),
        ("names=A：北京", "names=A:北京", "U+FF1A"),
        ("n=3#x&mode=cp", "n=3", "\"#x&mode=cp\" is not read"),
    ] {
        let [typed, escaped] = [typed, escaped].map(|it| met(&format!("cap?{it}\nAl writes 1")));
        assert_eq!((&typed.link, escaped.warnings), (&escaped.link, vec![]));
        let warning = warning(&typed);
        assert!(warning.starts_with("1: ") && warning.contains(character), "{warning}");
    }
}

#[test]
fn spaces_fragments_and_comments_of_the_first_line_keep_their_meaning() {
    let endings =
        "|#lanes|#linearizable|#explore|#sweep?seeds=4&loss=1%25|#story=eJw&step=2| # a note";
    for ending in endings.split('|') {
        let compiled = met(&format!("cap?n=3&names=A:New+York,+B:甲，乙{ending}"));
        let names = Link::parse(&compiled.link).0.names;
        assert_eq!((&names[..], compiled.warnings), ("A:New York,B:甲，乙", vec![]), "{ending}");
    }
    assert_eq!(met("cap # a note"), met("cap"));
    assert_eq!(met("cap?names=A:Oslo&z#z=eJzLszUGAAH6AN8"), met("cap?names=A:Oslo&n=3"));
}

#[test]
fn a_first_line_that_passes_only_as_an_address_stays_one() {
    for (text, names, character) in [
        ("cap?names=A:node#1&n=3; E crashes", "A:node", "#"),
        ("cap?names=A:Go++; Go crashes", "A:Go", "+"),
        ("cap?names=A:北京，B:上海; 北京，B:上海 crashes", "A:北京，B:上海", "U+FF0C"),
    ] {
        let warning = warning(&met(text));
        assert!(warning.contains(character) && warning.contains("read literally"));
        assert_eq!(link(text).names, names);
    }
    // A false expectation still gives a link.
    assert_eq!(
        compiled("cap?names=A:a#1&n=3; Al reads at E; expect Al reads 1").unmet().count(),
        1
    );
}

#[test]
fn an_invalid_line_may_have_other_punctuation_and_a_comment() {
    let quotes = "„“ ‚‘ '' ‘’ ”” «» »« ‹› 「」 『』 ＂＂ ``".split(' ').map(|marks| {
        let (opening, closing) = marks.split_at(marks.len() / 2);
        (format!("Al writes {opening}auf Lager{closing} at A"), "Al writes \"auf Lager\" at A")
    });
    let others = [
        ("Al writes 'it's # 1' at A # why", "Al writes \"it's # 1\" at A"),
        ("Al writes « en stock »", "Al writes \"en stock\""),
        ("Al writes 'fifteen_letters'", "Al writes fifteen_letters"),
        ("Al writes 好！ at A # why", "Al writes 好！ at A"),
        ("Al writes #1 to #tag #why", "Al writes #1 to #tag"),
        ("Al reads #tag at B # why", "Al reads #tag at B"),
        ("B crashes. # it's down # really", "B crashes"),
        ("B crashes＃注释", "B crashes"),
        ("＃ 注释; B crashes", "B crashes"),
        ("partition A | B C # split", "partition A | B C"),
        ("partition A｜B，C", "partition A | B C"),
        ("cut A and B、C #why", "cut A and B C"),
        (
            "'Mr X' reads; hold acks from A to 'Mr X'",
            "\"Mr X\" reads; hold acks from A to \"Mr X\"",
        ),
        ("Al writes 'a b' to 'cart'; Al reads 'cart'", "Al writes \"a b\" to cart; Al reads cart"),
        ("the clock of A runs at ８０％", "the clock of A runs at 80%"),
        ("Al reads; expect linearizable： holds", "Al reads"),
        ("Al reads; expect event：read node＝Al # why", "Al reads"),
    ];
    for (typed, plain) in quotes.chain(others.map(|(typed, plain)| (typed.to_owned(), plain))) {
        let compiled = met(&format!("cap?n=3; {typed}"));
        assert_eq!(compiled.link, met(&format!("cap?n=3; {plain}")).link, "{typed}");
        assert_eq!(compiled.warnings, [], "{typed}");
    }
}

#[test]
fn a_valid_line_keeps_its_punctuation_in_its_names() {
    let text = "cap?n=3; Al writes 'tea' to «k»; Al reads #tag; Al writes 好，吧 to «k»";
    assert_eq!(link(text).names, "c1:Al,x:«k»,y:#tag,1:'tea',2:好，吧");
}
