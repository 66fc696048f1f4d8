//! Encodings, line ends and quotations.

use input::{DecodeError, decode, normalize, quote};
use std::collections::BTreeSet;

fn text(bytes: &[u8]) -> String {
    decode(bytes.to_vec()).expect("text").text
}

#[test]
fn unicode_is_read_with_and_without_a_byte_order_mark() {
    let plain = "from,to\nZürich,東京 😀\n";
    for mark in ["", "\u{feff}"] {
        for end in ["\n", "\r\n", "\r", "\r\r\n"] {
            let saved = mark.to_owned() + &plain.replace('\n', end);
            let little: Vec<_> = saved.encode_utf16().flat_map(u16::to_le_bytes).collect();
            let big: Vec<_> = saved.encode_utf16().flat_map(u16::to_be_bytes).collect();
            assert_eq!([text(saved.as_bytes()), text(&little), text(&big)], [plain; 3]);
            assert_eq!(normalize(&saved), plain);
        }
    }
    let wide: Vec<_> = "\u{feff}é\n".chars().flat_map(|c| u32::from(c).to_le_bytes()).collect();
    assert_eq!(text(&wide), "é\n");
    assert_eq!(normalize("\u{feff}a\n\u{feff}b\u{1a}"), "a\nb");
    assert_eq!(text(b""), "");
}

#[test]
fn plain_utf8_is_not_copied() {
    let bytes = "é\n".as_bytes().to_vec();
    let address = bytes.as_ptr();
    let decoded = decode(bytes).expect("text");
    assert_eq!((decoded.text.as_ptr(), decoded.note), (address, None));
}

#[test]
fn a_code_page_is_reported_and_keeps_bytes_distinct() {
    let decoded = decode(b"a\r\nZ\xfcrich \x80\x96\x9f".to_vec()).expect("text");
    assert_eq!(decoded.text, "a\nZürich €–Ÿ");
    let note = "Line 2 is not valid UTF-8, so the file was read as Windows-1252.";
    assert_eq!(decoded.note.as_deref(), Some(note));
    let chars: BTreeSet<_> = (0x80..=0xff).map(|byte| text(&[b'a', byte])).collect();
    assert_eq!(chars.len(), 128);
    assert_eq!(text(b"\xc3\xa9\n\xe9"), "é\n\u{f7e9}");
}

#[test]
fn binary_files_are_refused_by_name() {
    let error = |bytes: &[u8]| decode(bytes.to_vec()).expect_err("binary").to_string();
    assert!(error(b"PK\x03\x04\x14\0").contains("xlsx"));
    assert!(error(b"\x1f\x8b\x08\0").contains("gzip"));
    assert!(error(b"\xc0\xed\xca\xf7\xcd\xdetype\x01\x02").contains("Fressian"));
    assert_eq!(decode(vec![0; 100]), Err(DecodeError::Binary));
    assert_eq!(decode(b"\xff\xfea\0\n\0b".to_vec()), Err(DecodeError::Damaged { line: 2 }));
    assert_eq!(text(b"a log with one \0 in it"), "a log with one \0 in it");
}

#[test]
fn a_quotation_is_one_short_line() {
    assert_eq!(quote("k\n✓ \"é\"\u{1b}\u{2028}"), "k\\n✓ \"é\"\\u{1b}\\u{2028}");
    assert_eq!(quote(&"é".repeat(1000)), "é".repeat(60) + "…");
}
