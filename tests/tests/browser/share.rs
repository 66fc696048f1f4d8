//! The Share dialog (links, embed code and exported files).

use crate::header::shown;
use crate::reader::{Reader, strings};
use serde_json::{Value, json};
use suite::browser::key;
use suite::site;

/// A script that intercepts downloads, and stores each file by name in `window.files`.
pub(crate) const CAPTURE_DOWNLOADS: &str = "
    window.files = {};
    const blobs = new Map();
    const make = URL.createObjectURL;
    URL.createObjectURL = blob => { const url = make(blob); blobs.set(url, blob); return url; };
    HTMLAnchorElement.prototype.click = function () { files[this.download] = blobs.get(this.getAttribute('href')); };
";

impl Reader {
    fn open_share_dialog(&self) {
        self.press_named("Share");
        self.wait_for_text("dialog", "HTML element");
    }

    /// Waits for a download that [`CAPTURE_DOWNLOADS`] intercepts, and returns its text.
    pub(crate) fn wait_for_download(&self, name: &str) -> String {
        self.wait_for(name, &format!("return Boolean(window.files[{name:?}])"));
        let text = self.run_async("return files[arguments[0]].text()", &[json!(name)]);
        text.as_str().expect("a text").to_owned()
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_dialog_offers_links_and_embed_code() {
    let reader = Reader::on_desktop("cap/?v=2&mode=cp&seed=11&t=1.5");
    reader.open_share_dialog();
    reader.assert_no_errors("with the dialog open");
    assert_eq!(shown(&reader, "dialog .copy > span"), ["Link", "HTML element"]);
    assert_eq!(shown(&reader, "dialog button"), ["Copy", "Copy", "Make a story", "Close"]);
    assert!(reader.is_shown("dialog a[href$='/docs/embedding/']"));
    assert_eq!(reader.count("dialog details a[href$='/docs/books/#mdbook']"), 1);
    let fields = "return [...document.querySelectorAll('.copy')].map(row => row.querySelector('input,textarea').value)";
    let (base, fp) = (site::url(), suite::runs::fp("cap?v=2&mode=cp&seed=11"));
    assert_eq!(
        strings(&reader.run(fields, &[])),
        [
            format!("{base}cap/?v=2&mode=cp&seed=11&t=1.5&fp={fp}"),
            format!(
                "<div>\n<script type=\"module\" src=\"{base}bivalent.js\"></script>\n\
                 <bivalent-figure live-caption src=\"cap?v=2&amp;mode=cp&amp;seed=11&amp;t=1.5&amp;fp={fp}\"></bivalent-figure>\n</div>"
            ),
            format!("{base}cap/?v=2&mode=cp&seed=11&fp={fp}"),
            format!(
                "<iframe src=\"{base}cap/?embed&amp;v=2&amp;mode=cp&amp;seed=11&amp;t=1.5&amp;fp={fp}\" \
                 sandbox=\"allow-scripts allow-popups allow-popups-to-escape-sandbox\" allow=\"clipboard-write\" \
                 width=\"100%\" height=\"560\" style=\"max-width:700px;border:0\" title=\"CAP: what a partition forces\"></iframe>"
            ),
            format!("```bivalent\ncap?v=2&mode=cp&seed=11&t=1.5&fp={fp}\nlive-caption\n```"),
            format!(
                "<div>\n<script type=\"module\" src=\"{base}bivalent.js\"></script>\n\
                 <bivalent-figure bare repeat live-caption src=\"cap?v=2&amp;mode=cp&amp;seed=11\"></bivalent-figure>\n</div>"
            ),
        ]
    );
    drop(reader.clipboard());
    reader.press_named("Copy: HTML element");
    reader.wait_for_text("dialog", "Copied");
    assert!(reader.clipboard().starts_with("<div>\n<script type=\"module\""));

    // A second click does not open a second dialog.
    reader.run("document.getElementById('share').click()", &[]);
    // The dialog's script is already loaded, so a duplicate would appear within one frame.
    reader.run_async("await new Promise(requestAnimationFrame)", &[]);
    assert_eq!(reader.count("dialog"), 1);

    // Escape closes the dialog and restores the focus.
    reader.press(key::ESCAPE);
    reader.wait_for("no dialog", "return !document.querySelector('dialog')");
    assert_eq!(reader.run("return document.activeElement.id", &[]), "share");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_run_without_clients_exports_pictures_and_a_trace_but_no_history() {
    let reader = Reader::on_desktop("hol/?t=0.7");
    reader.open_share_dialog();
    let text = reader.run("return document.querySelector('dialog').textContent", &[]);
    assert!(!text.to_string().contains("Embed as a sketch"), "{text}");
    let (_, files) =
        text.as_str().and_then(|text| text.split_once("Save as a file")).expect("files");
    let compact: String = files.chars().filter(|character| !character.is_whitespace()).collect();
    assert!(compact.starts_with("Pictureforprint,atthecurrenttimeSVGPNGAddalegend"), "{files}");
    assert!(
        compact.contains("TraceeveryeventJSONlines") && !compact.contains("History"),
        "{files}"
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_picture_has_the_chosen_span_legend_and_link() {
    let reader = Reader::on_desktop("cap/?t=1.5&view=lanes");
    reader.run(CAPTURE_DOWNLOADS, &[]);
    reader.open_share_dialog();
    let choose = "const [legend, link, , from] = document.querySelectorAll('.print input'); \
                  legend.checked = true; link.checked = false; from.value = arguments[0]";
    reader.run(choose, &[json!("2")]);
    reader.press_named("SVG");
    reader.wait_for_text("dialog", "the span must start before the time of the picture");
    reader.run(choose, &[json!("1")]);
    reader.press_named("SVG");
    let svg = reader.wait_for_download("cap.svg");
    assert!(svg.contains(">1.1 s<") && svg.contains(">lost message<"), "{svg}");
    assert!(!svg.contains("?v=2"), "{svg}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_run_exports_pictures_a_history_and_a_trace() {
    let reader = Reader::on_desktop("cap/?v=1&mode=ap&seed=7&len=4s&t=1.5");
    reader.run(CAPTURE_DOWNLOADS, &[]);
    reader.open_share_dialog();
    reader.press_named("ShiViz log");
    let log = reader.wait_for_download("cap-shiviz.log");
    // Parse the log as ShiViz does. Each event must increment its host's own clock by one.
    let hosts = reader.run(
        r"const found = [...arguments[0].matchAll(/(?<host>\S*) (?<clock>{.*})\n(?<event>.*)/gm)];
          const own = {};
          for (const { groups: { host, clock } } of found) {
            const now = JSON.parse(clock)[host];
            if (now !== (own[host] ?? 0) + 1) return [`${host} goes from ${own[host]} to ${now}`];
            own[host] = now;
          }
          return Object.keys(own).sort()",
        &[json!(log)],
    );
    assert_eq!(strings(&hosts), ["A", "B", "C", "D", "E", "c1", "c2", "c3"]);
    reader.press_named("JSON lines");
    let trace = reader.wait_for_download("cap-trace.jsonl");
    let parsed = trace.lines().map(serde_json::from_str::<Value>);
    assert!(parsed.clone().count() > 1000 && parsed.clone().all(|line| line.is_ok()));
    reader.press_named("SVG");
    let svg = reader.wait_for_download("cap.svg");
    // The file shows the main picture: the replicas above the history of their clients.
    assert!(svg.starts_with("<svg xmlns") && svg.contains("Majority: 3 of 5"), "{svg}");
    assert!(svg.contains("stale read: x = 26"), "{svg}");
    let fp = suite::runs::fp("cap?v=1");
    let address = format!("{}cap/?v=2&copies=3&t=1.5&fp={fp}", site::url());
    let escaped = address.replace('&', "&amp;");
    assert!(svg.contains(&format!("<a href=\"{escaped}\">")), "{svg}");
    assert!(svg.contains(&format!(">{escaped}</text>")), "{svg}");
    reader.press_named("PNG");
    assert!(
        reader.wait_for_download("cap.png").contains(&address),
        "the PNG does not contain its link"
    );
    let png = reader.run_async(
        "const { width } = await createImageBitmap(files['cap.png']); return width",
        &[],
    );
    assert_eq!(png.as_u64(), Some(3 * 640));

    // The checker's page gives each exported history the verdict of its run.
    let formats = [
        ("JSON", "cap-history.json"),
        ("Jepsen EDN", "cap-history.edn"),
        ("CSV", "cap-history.csv"),
    ];
    let histories = formats.map(|(label, name)| {
        reader.press_named(label);
        reader.wait_for_download(name)
    });
    reader.press_named("check and draw a history");
    reader.wait_for_text("#source", "the example");
    for history in histories {
        reader.check_history(&history);
        reader.wait_for_text("#source", "the text below");
        reader.wait_for_text("#headline", "Not linearizable");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn presentation_mode_shows_only_the_figure_and_share_shows_a_qr_code() {
    let reader = Reader::on_desktop("cap/#present");
    reader.wait_for("the figure alone", "return document.body.matches('.presented')");
    assert!(!reader.is_shown("h1") && reader.is_shown("#figure canvas"));
    let resolution = "const area = document.querySelector('.area'); \
                 return area.querySelector('canvas').width / (area.clientWidth * devicePixelRatio)";
    reader.wait_for("a sharp picture", &format!("{resolution} > 1.3"));
    // WebKit's driver ignores the zoom when it clicks an element, so the test clicks a position.
    let exit = "document.querySelector('.leave').getBoundingClientRect()";
    let x = reader.number(&format!("const {{ left, right }} = {exit}; return (left + right) / 2"));
    let y = reader.number(&format!("const {{ top, bottom }} = {exit}; return (top + bottom) / 2"));
    let factor = rectangle_scale(&reader);
    reader.drag(&[(x * factor, y * factor)]);
    reader.wait_for("its page", "return !location.hash && !document.body.matches('.presented')");
    reader.open_share_dialog();
    reader.press_named("Show the link as a QR code");
    reader.wait_for(
        "the code",
        "return document.querySelector('.code svg path')?.getTotalLength() > 0",
    );
    reader.assert_no_errors("with the code");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn in_a_presentation_a_click_opens_the_menu_beside_its_target() {
    let reader = Reader::without_motion("cap/?t=1#present");
    reader.wait_for("the figure alone", "return document.body.matches('.presented')");
    reader.wait_for_frames();
    let (factor, (x, y)) = (rectangle_scale(&reader), reader.centre_of("Replica B"));
    reader.drag(&[(x * factor, y * factor)]);
    reader.reveal_in_menu("Crash B");
    let distance = format!(
        "const menu = document.querySelector('.menu:popover-open').getBoundingClientRect(); \
         return Math.hypot(Math.max(menu.left - {x}, {x} - menu.right, 0), \
                           Math.max(menu.top - {y}, {y} - menu.bottom, 0))"
    );
    let distance = reader.number(&distance) * factor;
    assert!(distance < 60.0, "the menu is {distance} px from the replica");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn escape_closes_an_open_part_before_it_ends_the_presentation() {
    let reader = Reader::without_motion("cap/#present");
    reader.wait_for("the figure alone", "return document.body.matches('.presented')");
    reader.wait_for_targets();
    for (opener, open) in [
        (".hits [aria-label^='Replica B']", ".menu:popover-open"),
        (".bar .dropdown > button", ".dropdown > [aria-expanded=true]"),
        (".headline .link", ".causes"),
    ] {
        reader.run(&format!("document.querySelector({opener:?}).click()"), &[]);
        reader.wait_for(open, &format!("return !!document.querySelector({open:?})"));
        reader.press(key::ESCAPE);
        reader.wait_for(open, &format!("return !document.querySelector({open:?})"));
        assert_eq!(reader.count(".presented"), 1, "after closing {open}");
    }
    reader.press(key::ESCAPE);
    reader.wait_for("its page", "return !document.body.matches('.presented')");
}

/// Returns the factor from a presented figure's rectangles to the window's coordinates. The figure
/// fills the page, and WebKit divides all its rectangles by the presentation's zoom.
fn rectangle_scale(reader: &Reader) -> f64 {
    reader.number(
        "return document.body.clientWidth \
         / document.querySelector('#figure').getBoundingClientRect().width",
    )
}
