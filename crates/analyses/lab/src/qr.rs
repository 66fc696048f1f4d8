//! QR codes for links, so that an audience can open a run from a projected page.

use i18n::tr;
use qrcodegen::{QrCode, QrCodeEcc};

/// The width of the light border that scanners need, in modules (ISO/IEC 18004).
const QUIET_ZONE: i32 = 4;

/// Renders `text` as a QR code in SVG, dark on light in both themes. Returns `None` if the text is
/// too long.
#[must_use]
pub fn svg(text: &str) -> Option<String> {
    let code = QrCode::encode_text(text, QrCodeEcc::Medium).ok()?;
    // Each dark module (one cell of the code) is a unit square in an SVG path.
    let dark = |x: i32, y: i32| code.get_module(x, y).then(|| format!("M{x} {y}h1v1h-1z"));
    let modules = (0..code.size()).flat_map(|y| (0..code.size()).filter_map(move |x| dark(x, y)));
    let modules: String = modules.collect();
    let side = code.size() + 2 * QUIET_ZONE;
    let view = format!("-{QUIET_ZONE} -{QUIET_ZONE} {side} {side}");
    let background = format!("M-{QUIET_ZONE}-{QUIET_ZONE}h{side}v{side}h-{side}z");
    let label = svg::escape(tr!("QR code of the link"));
    Some(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{view}\" role=\"img\" \
         aria-label=\"{label}\" shape-rendering=\"crispEdges\"><path fill=\"#fff\" \
         d=\"{background}\"/><path d=\"{modules}\"/></svg>"
    ))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_code_grows_with_the_text_until_the_text_is_too_long() {
        let size = |text: &str| {
            let svg = super::svg(text)?;
            svg.split('"').nth(3)?.rsplit(' ').next()?.parse::<i32>().ok()
        };
        assert_eq!(size("https://example.org/cap/"), Some(25 + 8));
        assert!(size(&"x".repeat(500)) > size("x"));
        assert_eq!(size(&"x".repeat(3_000)), None);
    }
}
