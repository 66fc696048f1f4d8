//! The fonts for Chinese, Japanese and Korean. These languages share characters but draw them
//! differently, so each has its own list. A list has the usual fonts of Linux, macOS and Windows.

const SIMPLIFIED_CHINESE: &[&str] = &["Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei"];
const TRADITIONAL_CHINESE: &[&str] = &["Noto Sans CJK TC", "PingFang TC", "Microsoft JhengHei"];
const JAPANESE: &[&str] = &["Noto Sans CJK JP", "Hiragino Sans", "Yu Gothic"];
const KOREAN: &[&str] = &["Noto Sans CJK KR", "Apple SD Gothic Neo", "Malgun Gothic"];

/// Returns the font families for a language, best first. Other languages get Simplified Chinese.
#[must_use]
pub fn families(tag: &str) -> &'static [&'static str] {
    let mut subtags = tag.split('-');
    match (subtags.next(), subtags.next()) {
        (Some("ja"), _) => JAPANESE,
        (Some("ko"), _) => KOREAN,
        (Some("zh"), Some("Hant" | "TW" | "HK" | "MO")) => TRADITIONAL_CHINESE,
        _ => SIMPLIFIED_CHINESE,
    }
}

/// Returns true for the letters and punctuation of these languages.
#[must_use]
pub fn contains(character: char) -> bool {
    matches!(character, '\u{2e80}'..='\u{d7ff}' | '\u{f900}'..='\u{faff}' | '\u{ff00}'..='\u{ffef}' | '\u{20000}'..='\u{3ffff}')
}

/// Names the language and its fonts in an SVG image with East Asian text. An image does not inherit
/// the language of its page, so a viewer might otherwise draw Chinese with Japanese letter forms.
#[must_use]
pub fn with_fonts(image: String, tag: Option<&str>) -> String {
    const ROOT: &str = "<svg xml:lang=";
    const GENERIC: &str = ",system-ui,sans-serif}";
    let is_tag = |tag: &&str| tag.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let needs_fonts = image.contains(contains) && !image.starts_with(ROOT);
    let Some(tag) = tag.filter(|tag| needs_fonts && is_tag(tag)) else { return image };
    let families = families(tag).join("\",\"");
    let image = image.replacen("<svg", &format!("{ROOT}\"{tag}\""), 1);
    image.replacen(GENERIC, &format!(",\"{families}\"{GENERIC}"), 1)
}
