//! `bivalent render`.

use crate::call::{bivalent, call, folder};
use std::fs;
use std::path::Path;

fn pixels(file: &Path) -> resvg::tiny_skia::Pixmap {
    resvg::tiny_skia::Pixmap::load_png(file).expect("a PNG")
}

#[test]
fn an_svg_shows_the_requested_time_and_theme() {
    let cluster =
        |args: &str| bivalent(&format!("render {args} --size 640x360 --view cluster")).out;
    let light = cluster("cap --at 2.2s --theme light");
    assert!(light.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"640\""));
    assert!(!light.contains("var(--"), "the colours must be literal");
    let dark = cluster("cap --at 2.2s --theme dark");
    assert_ne!(light, dark);
    assert_eq!(dark, cluster("cap?t=2.2 --theme dark"));
    assert_ne!(dark, cluster("cap --at 0.5s --theme dark"));
    // The link's time is drawn even if many events precede it.
    let long_run = "partitions?n=9&hb=10ms&len=9s";
    assert_eq!(cluster(&format!("{long_run}&t=8")), cluster(&format!("{long_run} --at 8s")));

    let file = folder("render").join("x.svg");
    let name = file.to_str().expect("text");
    assert_eq!(call(&["render", "cap", "-o", name], b"").status, 0);
    let auto = fs::read_to_string(file).expect("a picture");
    assert!(auto.contains("@media (prefers-color-scheme:dark)") && auto.contains("width=\"640\""));
}

#[test]
fn a_picture_contains_the_link_that_replays_it() {
    let draw = |link: &str| bivalent(&format!("render {link} --view cluster")).out;
    let permalink = bivalent("run cap --json").json()["permalink"].clone();
    let fp = permalink.as_str().and_then(|link| link.strip_prefix("cap?v=1&fp=")).expect("fp");
    let relative = draw("cap?n=5&t=1");
    assert!(
        relative.contains(&format!(">cap?v=1&amp;t=1&amp;fp={fp}</text>"))
            && !relative.contains("<a "),
        "{relative}"
    );
    let site = draw("https://example.org/atlas/cap/index.html?t=1#part");
    let address = format!("https://example.org/atlas/cap/?v=1&amp;t=1&amp;fp={fp}");
    for markup in [format!("<a href=\"{address}\">"), format!(">{address}</text>")] {
        assert!(site.contains(&markup), "{markup} is not in {site}");
    }
    // Only three lines of a long link are printed, but the file contains the whole link.
    let crashes = (0..200).map(|ms| format!("xA@0.{ms:03},rA@0.{ms:03}5"));
    let long = draw(&format!("cap?t=1&ev={}", crashes.collect::<Vec<_>>().join(",")));
    assert!(long.contains("…</text>") && long.contains("rA@0.1995&amp;t=1&amp;fp="), "{long}");

    let file = folder("signed").join("x.png");
    assert_eq!(bivalent(&format!("render cap?t=1 -o {}", file.display())).status, 0);
    let text = "Description\0\0\0\0\0cap?v=1&t=1";
    let png = fs::read(file).expect("a picture");
    assert!(png.windows(text.len()).any(|part| part == text.as_bytes()), "the PNG lacks the link");
}

#[test]
fn a_png_has_the_requested_size_scale_and_theme() {
    let file = folder("pixels").join("x.png");
    let name = file.to_str().expect("text");
    let draw = |args: &str| {
        let line = format!("render cap --view cluster --size 320x240 {args} -o {name}");
        assert_eq!(bivalent(&line).status, 0, "{line}");
        pixels(&file)
    };
    let plain = draw("");
    assert_eq!((plain.width(), plain.height()), (320, 240));
    assert!(plain.data() == draw("--theme light").data(), "a PNG is light by default");
    assert!(plain.data() != draw("--theme dark").data());
    let double = draw("--scale 2.5");
    assert_eq!((double.width(), double.height()), (800, 600));
}
