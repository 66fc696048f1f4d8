//! A shared link opens the sender's run, at the sender's moment and in the sender's view.

use crate::host_page::{eval_on_figure, open_host_page, wait_for_live_figures};
use crate::reader::Reader;
use crate::share::CAPTURE_DOWNLOADS;
use content::lessons;
use sampling::cases;
use serde_json::json;
use suite::browser::{Screen, Theme};
use suite::runs::{fp, open};
use suite::site;
use xtask::server::Server;

const WARNING: &str = "This link replays differently.";

impl Reader {
    /// Returns the text of a field in the open Share dialog, once it includes the fingerprint.
    fn share_field(&self, label: &str) -> String {
        let field = format!("document.querySelector('.copy [aria-label=\"{label}\"]')");
        let script = format!("const text = {field}?.value; return text?.includes('fp=') && text");
        self.wait_for(label, &script).as_str().expect("text").to_owned()
    }

    /// Returns the default link of the Share dialog, without the site's address.
    fn share_link(&self) -> String {
        self.press_named("Share");
        let link = self.share_field("Link");
        self.press_named("Close");
        link.strip_prefix(site::url()).expect("a link to this site").to_owned()
    }

    fn paste_regions(&self, table: &str) {
        self.fill_paste_box(table);
        self.apply_paste_box();
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_link_from_each_page_opens_the_same_run_in_a_new_context() {
    for entry in cases(suite::runs::selected(), 1) {
        let run = if entry.id == "layers" { "show=pbft&" } else { "" };
        let sender = Reader::on_desktop(&format!("{}/?{run}seed=12&t=1", entry.id));
        let link = sender.share_link();
        let clock = "return document.querySelector('.time').textContent";
        let (hash, moment) = (sender.run_hash(), sender.run(clock, &[]));
        drop(sender);
        // The browser and the native build agree on the fingerprint.
        assert!(link.ends_with(&format!("&fp={}", fp(&link))), "{link}");
        let receiver = Reader::on_desktop(&link);
        receiver.wait_until("the sender's moment", || receiver.run(clock, &[]) == moment);
        assert_eq!((receiver.share_link(), receiver.run_hash()), (link.clone(), hash));
        assert!(!receiver.is_shown(".notice"), "{link}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_different_replay_is_reported_and_an_edit_is_not() {
    let other = format!("cap/?v=2&n=7&t=1&fp={}0000", &fp("cap?v=2&n=7")[..4]);
    let reader = Reader::on_desktop(&other);
    reader.wait_for_text(".notice", WARNING);
    reader.assert_no_errors("with the warning");
    reader.open_run(&other.replace("n=7", "n=5"));
    // Share waits until the run is computed.
    reader.share_link();
    assert!(!reader.is_shown(".notice"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_link_opens_in_the_senders_view() {
    let sender = Reader::new(Screen::PHONE, Theme::Light, "cap/?t=2&zoom=2");
    sender.press_named("Messages");
    let link = sender.share_link();
    assert!(link.ends_with("&view=lanes&zoom=2&caption=view"), "{link}");
    for screen in [Screen::PHONE, Screen::DESKTOP] {
        let receiver = Reader::new(screen, Theme::Light, &link);
        receiver.wait_for_view("Messages");
        assert_eq!(receiver.share_link(), link);
        receiver.assert_no_errors("with one view");
    }
}

/// Returns a CSV table of round-trip times that is too long for a link's query.
fn fifteen_regions() -> String {
    let row = |from: u32| {
        let cells = (0..15).map(|to| format!(",{}", if from == to { 1 } else { 400 + from + to }));
        format!("Site{from}{}\n", cells.collect::<String>())
    };
    let header: String = (0..15).map(|index| format!(",Site{index}")).collect();
    format!("{header}\n{}", (0..15).map(row).collect::<String>())
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn pasted_regions_survive_undo_reload_back_exports_and_sharing() {
    let reader = Reader::on_desktop("latency/?len=3s&seed=2&t=1");
    reader.paste_regions(&fifteen_regions());
    reader.wait_for("the table in the fragment", "return location.hash.startsWith('#z=')");
    let hash = reader.run_hash();
    let link = reader.share_link();
    assert!(link.contains("&z#z=") && !link.contains("Site"), "{link}");
    let mut native = open(&link);
    assert_eq!(format!("{:016x}", native.hash()), hash, "the command reads the fragment");

    reader.press_named("Partition D and E from the others");
    reader.press_named("Undo");
    assert_eq!(reader.run_hash(), hash, "after Undo");
    reader.wait_for("the address after Undo", "return !location.search.includes('ev=')");
    reader.reload();
    reader.wait_for_figure();
    assert_eq!(reader.run_hash(), hash, "after a reload");
    reader.press_named(lessons::of(catalogue::latency::ENTRY.id).examples[0].title.as_str());
    reader.wait_for("the example", "return !location.hash");
    reader.run("history.back()", &[]);
    reader.wait_for("the table again", "return location.hash.startsWith('#z=')");
    assert_eq!(reader.run_hash(), hash, "after Back");

    reader.run(CAPTURE_DOWNLOADS, &[]);
    reader.press_named("Share");
    reader.press_named("CSV");
    figure::image::run_to_end(&mut native);
    let csv = lab::collect_lines(|line| {
        lab::history::write(&native.history(), lab::history::HistoryFormat::Csv, line);
    });
    assert!(reader.wait_for_download("latency-history.csv") == csv, "the export is of another run");
    reader.press_named("Close");
    reader.press_named("Sweep over many runs");
    reader.wait_for("the panel and the table", "return /^#sweep&z=/.test(location.hash)");

    assert_eq!(Reader::on_desktop(&link).run_hash(), hash, "from the link");
    let embedded =
        open_host_page(&format!("<bivalent-figure src='{}{link}'></bivalent-figure>", site::url()));
    wait_for_live_figures(&embedded, 1);
    assert_eq!(
        eval_on_figure(&embedded, "figure.link()"),
        json!(native.short_link(false).to_string())
    );
    reader.open_page(link.split('#').next().expect("a query"));
    reader.wait_for_text(".notice", "Check that the whole link was copied.");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn share_warns_when_the_settings_do_not_fit() {
    let reader = Reader::without_motion("layers/");
    let script = "const field = document.querySelector('[role=searchbox]'); if (!field) return null; \
                  field.value = 'x'.repeat(70000); field.dispatchEvent(new Event('input')); return true";
    reader.wait_for("the search field", script);
    reader.press_named("Share");
    reader.wait_for_text("dialog [role=alert]", "do not fit in a link");
}

#[test]
#[ignore = "needs the packed release and a browser: cargo xtask test --full"]
fn share_can_name_a_version_that_never_changes() {
    let version = env!("CARGO_PKG_VERSION");
    let release = xtask::tested_release().join(format!("bivalent-{version}"));
    let server = Server::start(&release, 0).expect("a free port");
    let pinned = format!("{}v/{version}/", server.url());
    let reader = Reader::without_motion("cap/");
    reader.open(&format!("{}cap/?t=1", server.url()));
    reader.wait_for_figure();
    reader.press_named("Share");
    assert!(!reader.share_field("HTML element").contains(&pinned));
    reader.press_named(&format!("Use version {version}"));
    reader.wait_for(
        "new links",
        "return document.querySelector('.copy input').value.includes('/v/')",
    );
    assert!(reader.share_field("HTML element").contains(&format!("src=\"{pinned}bivalent.js\"")));
    assert!(reader.share_field("iframe").contains(&format!("src=\"{pinned}cap/?embed&")));
    reader.assert_no_errors("with a version chosen");

    let link = reader.share_field("Link");
    reader.open(&link);
    reader.wait_for_figure();
    reader.press_named("Share");
    reader.wait_for_text("dialog", &format!("These links use version {version}"));
    assert_eq!(reader.share_field("Link"), link);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_compressed_link_never_ends_in_punctuation() {
    // Without padding, about one link in a hundred would end in punctuation.
    let script = "const plain = Array.from({ length: 1000 }, (_, count) => \
                    `cap?v=1&table=${Array.from({ length: 150 + count }, (_, at) => at % 97).join('.')}`); \
                  return [plain, await Promise.all(plain.map(packed))]";
    let reader = Reader::without_motion("cap/");
    let import = "const { packed } = await imported(arguments[0], 'shell.js')";
    let links = reader.run_async(&format!("{import}; {script}"), &[json!(site::url())]);
    let [plain, packed] = [0, 1].map(|index| crate::reader::strings(&links[index]));
    for (plain, packed) in plain.iter().zip(&packed) {
        assert!(packed.contains("#z=") && packed.ends_with(char::is_alphanumeric), "{packed}");
        assert_eq!(params::Link::parse(packed), params::Link::parse(plain));
    }
}
