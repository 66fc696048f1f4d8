//! Vector PDF files. Where Poppler is installed, it reads them as a viewer would.

use crate::call::{bivalent, call, folder};
use resvg::tiny_skia::Pixmap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Renders a picture into a file, with the arguments in `line`.
fn render(dir: &Path, name: &str, line: &str) -> PathBuf {
    let file = dir.join(name);
    let mut args = vec!["render", "--no-link", "-o", file.to_str().expect("a name")];
    args.extend(line.split(' '));
    let output = call(&args, b"");
    assert_eq!((output.status, &*output.out, &*output.err), (0, "", ""), "{line}");
    file
}

/// Returns the output of one of Poppler's programs, unless it is not installed.
fn poppler(program: &str, options: &[&str], file: &Path) -> Option<Vec<u8>> {
    let mut command = Command::new(program);
    command.args(options).arg(file).args((program == "pdftotext").then_some("-"));
    let output = command.output().inspect_err(|_| eprintln!("skipped: no {program}")).ok()?;
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    Some(output.stdout)
}

#[test]
fn a_pdf_has_the_size_of_the_picture_and_the_same_bytes_every_time() {
    let dir = folder("pdf-bytes");
    let [first, second] = ["a.pdf", "b.pdf"]
        .map(|name| fs::read(render(&dir, name, "quorums --size 600x400")).expect("a file"));
    assert!(first == second);
    let text = String::from_utf8_lossy(&first);
    assert!(text.starts_with("%PDF-1.5") && text.contains("[0 0 450 300]"));
    assert!(text.contains("/FontFile2") && text.contains("/ToUnicode"));
    assert!(!text.contains("/Subtype/Image") && !text.contains("/Subtype /Image"));
}

#[test]
fn a_pdf_goes_only_to_a_file_and_has_no_scale() {
    assert!(bivalent("render quorums -o -").out.starts_with("<svg"));
    let file = folder("pdf-scale").join("a.pdf");
    let output =
        call(&["render", "cap", "--scale", "2", "-o", file.to_str().expect("a name")], b"");
    assert!(output.err.contains("--scale applies only to PNG and GIF") && !file.exists());
}

#[test]
fn the_text_of_a_pdf_can_be_selected() {
    let file = render(&folder("pdf-text"), "a.pdf", "cap?names=A:Łódź,B:office,C:x≥1");
    let Some(text) = poppler("pdftotext", &[], &file) else { return };
    let text = String::from_utf8(text).expect("text");
    assert!(["Łódź", "office", "x≥1"].iter().all(|word| text.contains(word)), "{text}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_pdf_looks_like_the_png() {
    let dir = folder("pdf-looks");
    for line in ["cap --view lanes", "hol --theme dark", "pacelc --legend", "latency"] {
        let png = Pixmap::load_png(render(&dir, "a.png", line)).expect("a PNG");
        let file = render(&dir, "a.pdf", line);
        let Some(page) = poppler("pdftoppm", &["-r", "96", "-png"], &file) else { return };
        let page = Pixmap::decode_png(&page).expect("a PNG");
        assert_eq!((page.width(), page.height()), (png.width(), png.height()), "{line}");
        // The two renderers smooth the edges differently.
        let pairs = png.pixels().iter().zip(page.pixels());
        let different = pairs.filter(|(a, b)| a.green().abs_diff(b.green()) > 128).count();
        assert!(different < png.pixels().len() / 50, "{line}: {different} pixels differ");
    }
}
