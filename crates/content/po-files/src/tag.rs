//! Language tags, in the spellings of BCP 47 (`sr-Latn-RS`) and of gettext (`sr_RS.UTF-8@latin`).

use unic_langid::LanguageIdentifier;

/// The maximum length of a tag. Pages have the same limit.
const LENGTH_MAX: usize = 64;

/// The maximum length of one part of a tag.
const SUBTAG_MAX: usize = 8;

/// Reads a tag in either spelling, and returns it in that of BCP 47. The language need not be a
/// known one. The later subtags keep their case, because files are named after tags.
///
/// # Errors
/// Returns a message with examples of valid tags.
pub fn parse(text: &str) -> Result<String, String> {
    let (locale, modifier) = text.split_once('@').unwrap_or((text, ""));
    let (locale, charset) = locale.split_once('.').unwrap_or((locale, "UTF-8"));
    let mut subtags: Vec<_> = locale.split(['-', '_']).collect();
    let (language, modifier) = (subtags[0].to_ascii_lowercase(), modifier.to_ascii_lowercase());
    subtags[0] = &language;
    add_modifier(&mut subtags, &modifier);
    // No language has a longer code, so a word such as "German" is a mistake.
    let is_language = match language.as_str() {
        "x" | "i" => subtags.len() > 1,
        code => (2..=3).contains(&code.len()) && code.bytes().all(|c| c.is_ascii_lowercase()),
    };
    let is_subtag = |part: &&str| {
        (1..=SUBTAG_MAX).contains(&part.len()) && part.bytes().all(|c| c.is_ascii_alphanumeric())
    };
    // Any other ending is more likely that of a file, as in `de.mo`.
    let is_utf8 = charset.replace('-', "").eq_ignore_ascii_case("utf8");
    let tag = subtags.join("-");
    if is_language && is_utf8 && tag.len() <= LENGTH_MAX && subtags.iter().all(is_subtag) {
        return Ok(tag);
    }
    Err(format!("{text:?} is not a language tag such as de, pt-BR or zh-Hans"))
}

/// Adds the script, the variant or the private subtag that stands for gettext's `@modifier`.
fn add_modifier<'a>(subtags: &mut Vec<&'a str>, modifier: &'a str) {
    match modifier {
        "" | "euro" => {}
        "latin" | "latn" | "iqtelif" => subtags.insert(1, "Latn"),
        "cyrillic" | "cyrl" => subtags.insert(1, "Cyrl"),
        "devanagari" => subtags.insert(1, "Deva"),
        "valencia" | "tarask" => subtags.push(modifier),
        _ => subtags.extend(["x", modifier.get(..SUBTAG_MAX).unwrap_or(modifier)]),
    }
}

/// Returns the language, script, region and variants at the start of a tag from [`parse`].
pub(crate) fn identifier(tag: &str) -> LanguageIdentifier {
    let shortened = || tag.rsplit_once('-').map(|(start, _)| identifier(start));
    tag.parse().ok().or_else(shortened).unwrap_or_default()
}

/// Returns a tag from [`parse`] in the conventional case, as in `zh-Hans-CN`.
pub(crate) fn canonical(tag: String) -> String {
    tag.parse::<LanguageIdentifier>().map_or(tag, |id| id.to_string())
}

/// Returns true if two tags name one language in one script, as `zh-CN` and `zh-Hans` do. A tag
/// without a script has its most likely one, according to Unicode's CLDR.
#[must_use]
pub fn is_same_written_language(first: &str, second: &str) -> bool {
    let [first, second] = [first, second].map(|text| {
        let mut id = Some(identifier(&parse(text).ok()?)).filter(|id| !id.language.is_empty())?;
        id.maximize();
        Some((id.language, id.script))
    });
    first.is_some() && first == second
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_spellings_are_read() {
        for tag in ["tg", "pt-br", "es-419", "zh-min-nan", "de-CH-1996-u-co-phonebk", "x-pirate"] {
            assert_eq!(parse(tag).as_deref(), Ok(tag));
        }
        for (text, tag) in [
            ("DE", "de"),
            ("de_DE@euro", "de-DE"),
            ("sr_RS.UTF-8@latin", "sr-Latn-RS"),
            ("ca@valencia", "ca-valencia"),
            ("en@quot", "en-x-quot"),
        ] {
            assert_eq!(parse(text).as_deref(), Ok(tag));
        }
        for text in ["", "x", "German", "de-", "de.mo", "../de", "de@a/b", "de@\"", "@latin"] {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
