//! Links that mail and chat programs have changed, and the cases in `tests/links.json`, which the
//! scripts must pass too.

use crate::call::{call, root};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use params::Link;
use serde::de::DeserializeOwned;
use serde_json::Value;

fn cases<T: DeserializeOwned>(name: &str) -> T {
    let text = std::fs::read_to_string(root().join("tests/links.json")).expect("the cases");
    let mut all: Value = serde_json::from_str(&text).expect("JSON");
    serde_json::from_value(all[name].take()).expect(name)
}

fn texts(name: &str) -> Vec<String> {
    cases(name)
}

/// Asserts that an address is read without warnings, and is written back as `sent`.
fn assert_restored(received: &str, sent: &str) {
    let (link, warnings) = Link::parse(received);
    let query = sent.split('#').next().unwrap_or_default();
    assert_eq!((link.to_string().as_str(), warnings), (query, vec![]), "{received}");
}

/// Returns the link of the run that a link opens without warnings.
fn opened(link: &str) -> Link {
    let (figure, warnings) = lab::open::link(link).expect(link);
    assert_eq!(warnings, [], "{link}");
    figure.link(false)
}

#[test]
fn tracking_keys_are_ignored_and_are_no_parameters() {
    for key in texts("trackingKeys") {
        assert_restored(&format!("?{key}=a&v=1&n=5?{key}=b"), "?v=1&n=5");
    }
    for entry in catalogue::ENTRIES {
        for id in entry.specs.iter().map(|it| it.id).chain(entry.texts.iter().map(|it| it.id)) {
            assert_eq!(Link::parse(&format!("{id}=1")).0.pairs.len(), 1, "{id}");
        }
    }
}

#[test]
fn an_address_is_restored_without_its_diagram() {
    for ending in [texts("endings"), texts("sentenceEndings")].concat() {
        for sent in ["?v=1&t=1.5", "?v=1&play", "?v=1&view=lanes"] {
            assert_restored(&format!("{sent}{ending}"), sent);
        }
    }
    for [received, sent] in cases::<Vec<[String; 2]>>("addresses") {
        assert_restored(&received, &sent);
    }
    for address in texts("intact") {
        assert_restored(&address, &address);
    }
    let data = URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(b"n=7", 9));
    assert_restored(&format!("?v=1&z%23z={data}）"), "?v=1&n=7");
}

/// The entities that HTML decodes without a semicolon, even at the beginning of a word.
const LEGACY_ENTITIES: &str = "\
    aacute acirc acute aelig agrave amp aring atilde auml brvbar ccedil cedil cent copy curren \
    deg divide eacute ecirc egrave eth euml frac12 frac14 frac34 gt iacute icirc iexcl igrave \
    iquest iuml laquo lt macr micro middot nbsp not ntilde oacute ocirc ograve ordf ordm oslash \
    otilde ouml para plusmn pound quot raquo reg sect shy sup1 sup2 sup3 szlig thorn times \
    uacute ucirc ugrave uml uuml yacute yen yuml";

/// The other entities of HTML 4, which lenient parsers decode before an equals sign.
const OTHER_ENTITIES: &str = "\
    alefsym alpha and ang asymp bdquo beta bull cap chi circ clubs cong crarr cup dagger darr \
    delta diams empty emsp ensp epsilon equiv eta euro exist fnof forall frasl gamma ge harr \
    hearts hellip image infin int iota isin kappa lambda lang larr lceil ldquo le lfloor lowast \
    loz lrm lsaquo lsquo mdash minus mu nabla ndash ne ni notin nsub nu oelig oline omega \
    omicron oplus or otimes part permil perp phi pi piv prime prod prop psi radic rang rarr \
    rceil rdquo real rfloor rho rlm rsaquo rsquo sbquo scaron sdot sigma sigmaf sim spades sub \
    sube sum sup supe tau there4 theta thetasym thinsp tilde trade uarr upsih upsilon weierp xi \
    zeta zwj zwnj";

#[test]
fn every_key_that_begins_like_an_html_entity_is_restored() {
    let cases: Vec<[String; 2]> = cases("entities");
    for [received, sent] in &cases {
        assert_restored(received, sent);
    }
    let of_entry = |entry: &&figure::Entry| {
        entry.specs.iter().map(|it| it.id).chain(entry.texts.iter().map(|it| it.id))
    };
    for key in catalogue::ENTRIES.iter().flat_map(of_entry).chain(params::common_keys()) {
        let is_exposed = LEGACY_ENTITIES.split(' ').any(|name| key.starts_with(name))
            || OTHER_ENTITIES.split(' ').any(|name| key.split('-').next() == Some(name));
        let has_case = cases.iter().any(|[_, sent]| sent.contains(&format!("&{key}=")));
        assert!(!is_exposed || has_case, "add {key} to the keys that are restored");
    }
}

#[test]
fn a_redirect_opens_the_link_inside_it() {
    for [received, sent] in cases::<Vec<[String; 2]>>("redirects") {
        assert_eq!(Link::unwrapped(&received), sent);
        let (figure, _) = lab::open::link(&received).expect(&received);
        assert_eq!(figure.link(false), lab::open::link(&sent).expect(&sent).0.link(false));
        let printed = figure::image::replay_url(&figure, &received);
        assert!(printed.starts_with("https://example.org/"), "{printed}");
    }
}

#[test]
fn a_written_link_survives_markdown_and_its_earlier_spelling_opens() {
    for (name, written) in [
        ("1)+Oslo", "1%29+Oslo"),
        ("(Oslo", "%28Oslo"),
        (")(", "%29%28"),
        ("((((a))))", "%28%28%28%28a%29%29%29%29"),
        ("Oslo+(main)", "Oslo+(main)"),
    ] {
        let link = opened(&format!("cap?v=2&names=A:{name}&t=1"));
        assert_eq!(link.to_string(), format!("cap?v=2&names=A:{written}"));
        assert_eq!(opened(&link.to_string()), link);
    }
}

#[test]
fn a_damaged_link_opens_the_run_of_its_sender() {
    let endings = [texts("endings"), texts("sentenceEndings"), vec!["%23lanes".into()]].concat();
    for sent in [
        "cap?names=A:甲（主）&mode=cp",
        "cap?names=A:%E7%94%B2&loss=2%25",
        "cap?ev=pAB@1%2Ch@2",
        "latency?in=iad.dub.syd",
        "quorums?system=own&reads-of=A*(B%3BC)",
    ] {
        let run = opened(sent);
        for received in [sent.to_owned(), sent.replace('%', "%25")] {
            assert_eq!(opened(&received), run);
            for ending in &endings {
                assert_eq!(opened(&format!("{received}{ending}")), run, "{ending}");
            }
        }
    }
}

#[test]
fn a_second_encoding_keeps_the_fingerprint() {
    let fingerprint = Some(params::ShortHash::of(7));
    let shared = Link { fingerprint, ..opened("cap?loss=2%&ev=xA@1,rA@2") }.to_string();
    let received = shared.replace(',', "%2C").replace('%', "%25");
    assert_eq!(Link::parse(&received).0.fingerprint, fingerprint);
}

#[test]
fn a_valid_value_stays_and_a_mistyped_value_is_reported() {
    for names in ["A:甲（主）", "A:a#b", "A:%41", "A:甲，乙"] {
        let link = Link { names: names.into(), ..opened("cap?loss=2%") };
        assert_eq!(opened(&link.to_string()), link);
    }
    for query in ["ev=xA@1，xB@2", "loss=2．5", "t=1。5", "lat=2秒", "stored=“off”", "mode=pc）"]
    {
        assert_ne!(lab::open::link(&format!("cap?{query}")).expect(query).1, [], "{query}");
    }
}

#[test]
fn keys_override_a_link() {
    for [link, overrides, query] in cases::<Vec<[String; 3]>>("overrides") {
        assert_eq!(Link::parse(&link).0.query_with(&overrides), query);
    }
}

/// Returns the JSON in a story's address.
fn story_in(address: &str) -> Option<Vec<u8>> {
    let data = URL_SAFE_NO_PAD.decode(address.trim().split_once("#story=")?.1).ok()?;
    decompress_to_vec_zlib(&data).ok()
}

fn linked_story(file: &str) -> Option<Vec<u8>> {
    story_in(&call(&["story", "link", "-"], file.as_bytes()).out)
}

#[test]
fn a_story_file_gives_the_link_that_the_scripts_read() {
    for case in cases::<Vec<Value>>("stories") {
        let text = |key| case[key].as_str().expect(key);
        for json in [linked_story(text("file")), story_in(text("fragment"))] {
            let story: Value = serde_json::from_slice(&json.expect("a story")).expect("JSON");
            assert_eq!(story, case["story"]);
        }
    }
}

#[test]
fn a_linked_story_has_the_limits_of_the_scripts() {
    let limits: std::collections::BTreeMap<String, usize> = cases("storyLimits");
    let story = |title: usize, steps: usize| {
        let step = "[[examples.steps]]\nat = '0.1s'\ncaption = 'A step.'\n";
        let (title, steps) = ("a".repeat(title), step.repeat(steps));
        linked_story(&format!("[[examples]]\ntitle = '{title}'\nlink = 'cap?len=1s'\n{steps}"))
    };
    assert!(story(1, limits["steps"]).is_some() && story(1, limits["steps"] + 1).is_none());
    assert!(story(limits["bytes"] - 300, 1).is_some() && story(limits["bytes"], 1).is_none());
}
