//! The keys of shared links: the fingerprint `fp`, and the compressed settings `z`.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use params::{Link, ShortHash};

fn shared() -> String {
    let (link, _) = Link::parse("cap?v=1&n=7&loss=2%&ev=xA@1&t=2");
    Link { fingerprint: Some(ShortHash::of(0x12345)), ..link }.to_string()
}

fn packed(query: &str) -> String {
    URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec_zlib(query.as_bytes(), 6))
}

#[test]
fn the_form_of_a_fingerprint_is_fixed() {
    assert_eq!(shared(), "cap?v=1&n=7&loss=2%25&ev=xA@1&t=2&fp=f1da28t5");
    let (link, _) = Link::parse("cap?v=2&example=a&n=7&ev=");
    let link = Link { fingerprint: Some(ShortHash::of(0x12345)), ..link };
    assert_eq!(link.to_string(), "cap?v=2&example=a&n=7&ev=&fp=h5ef28t5");
}

#[test]
fn a_fingerprint_survives_changes_that_keep_the_run() {
    let changes = [
        ("t=2", "t=3&view=lanes&zoom=2&play&utm_source=mail"),
        ("n=7&loss=2%25", "loss=2%&amp;n=7"),
        ("xA@1", "xA%401"),
        ("cap?", "https://example.org/v/0.2.0/cap/index.html?"),
    ];
    for (from, to) in changes {
        let (link, warnings) = Link::parse(&shared().replace(from, to));
        assert_eq!((link.fingerprint, warnings), (Some(ShortHash::of(0x12345)), vec![]), "{to}");
    }
}

#[test]
fn an_edited_link_has_no_fingerprint_and_no_warning() {
    let edits = [
        ("n=7", "n=5"),
        ("n=7&", ""),
        ("n=7", "n=7&seed=2"),
        ("xA@1", "xA@1.5"),
        ("cap?", "modes?"),
        ("&fp=", "&fp=é"),
    ];
    let truncated = shared()[..shared().len() - 1].to_owned();
    for text in edits.map(|(from, to)| shared().replace(from, to)).into_iter().chain([truncated]) {
        let (link, warnings) = Link::parse(&text);
        assert_eq!((link.fingerprint, warnings), (None, vec![]), "{text}");
    }
}

#[test]
fn compressed_settings_are_part_of_the_link() {
    let (plain, data) = (shared().replace("loss=2%25&ev=xA@1", "z"), packed("loss=2%25&ev=xA@1"));
    for tail in ["#z=", "#lanes&z=", "#sweep?seeds=9&z=", "&z="] {
        assert_eq!(Link::parse(&format!("{plain}{tail}{data}")), Link::parse(&shared()), "{tail}");
    }
}

#[test]
fn a_shared_link_survives_what_a_chat_program_appends() {
    let (plain, data) = (shared().replace("loss=2%25&ev=xA@1", "z"), packed("loss=2%25&ev=xA@1"));
    for link in [shared(), format!("{plain}#z={data}"), format!("{plain}#z%3D{data}")] {
        for tail in [".", ")", "_", "__.", "%20", "?fbclid=x", "&utm_source=chat"] {
            assert_eq!(Link::parse(&format!("{link}{tail}")), Link::parse(&shared()), "{tail}");
        }
    }
}

#[test]
fn missing_or_damaged_compressed_settings_are_reported() {
    let data = packed("loss=2%25&ev=xA@1");
    let bomb = packed(&"x".repeat(1 << 20));
    for (tail, fault) in [
        (String::new(), "missing"),
        (format!("#z={}", &data[..data.len() - 4]), "damaged"),
        ("#z=!".to_owned(), "damaged"),
        (format!("#z={bomb}"), "too large"),
    ] {
        let (link, warnings) = Link::parse(&format!("cap?n=7&z{tail}"));
        assert_eq!(link, Link::parse("cap?n=7").0);
        assert!(
            matches!(&warnings[..], [warning] if warning.message.contains(fault)),
            "{warnings:?}"
        );
    }
}
