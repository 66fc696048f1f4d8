//! `bivalent story html`, on a mock site in which each asset contains its own path. The browser
//! tests open a real exported file.

use crate::call::{folder, root};
use std::fs;
use std::path::Path;
use std::process::Command;

const STORY: &str = r#"
version = 1
[[examples]]
title = "</title> & {{figure}}"
link = "cap?len=1s"
steps = [{ at = "0.2s", caption = "First." }, { at = "0.4s", caption = "Second." }]
"#;

/// Writes a site with the real template, whose diagram `cap` is in `module`.
pub fn write_site(dir: &Path, module: &str) {
    let assets = dir.join("assets/b1");
    let template = fs::read_to_string(root().join("web/standalone.html")).expect("the template");
    let fields = template.split("{{").filter_map(|part| part.split_once("}}")?.0.split_once(' '));
    for (_, path) in fields {
        let path = path.replace("DIAGRAM", "cap").replace("MODULE", module);
        let file = assets.join(&path);
        fs::create_dir_all(file.with_file_name("")).expect("a folder");
        fs::write(file, format!("[{path} </script><!--]")).expect("a file");
    }
    fs::write(assets.join("standalone/template.txt"), template).expect("a file");
    fs::write(dir.join("build.json"), r#"{ "build": "b1" }"#).expect("a file");
}

/// Returns the exit status and everything that the command printed.
fn export(dir: &Path, story: &str, args: &[&str]) -> (i32, String) {
    fs::write(dir.join("a.toml"), story).expect("a file");
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.current_dir(dir).args(["story", "html", "a.toml"]).args(args).output();
    let output = output.expect("the command starts");
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
    (output.status.code().expect("a status"), printed)
}

#[test]
fn the_site_is_found_in_its_usual_places_and_fills_the_template() {
    let release = concat!("bivalent-", env!("CARGO_PKG_VERSION"));
    for (location, module) in
        [(release, "cap"), ("node_modules/bivalent-figure", "cap"), ("dist", "lab")]
    {
        let dir = folder("story-html");
        write_site(&dir.join(location), module);
        assert_eq!(export(&dir, STORY, &[]), (0, "a-offline.html\n".to_owned()));
        let html = fs::read_to_string(dir.join("a-offline.html")).expect("the file");
        for part in [
            "<title>&lt;/title> &amp; {{figure}}</title>",
            "[standalone/licences.txt &lt;/script>&lt;!--]",
            &format!("[modules/{module}.js \\x3C/script>\\x3C!--]"),
        ] {
            assert!(html.contains(part), "{part} is not in the file from {location}");
        }
        assert_eq!(html.matches("<img src=\"data:image/svg+xml;base64,").count(), 2);
    }
}

#[test]
fn a_missing_site_or_an_invalid_story_writes_nothing() {
    let dir = folder("story-html-refused");
    write_site(&dir.join("mine"), "cap");
    write_site(&dir.join("old"), "cap");
    fs::remove_dir_all(dir.join("old/assets/b1/standalone")).expect("a folder");
    let late = STORY.replace("0.4s", "9s");
    for (story, args, reason) in [
        (STORY, &[][..], "name the site's folder with --site DIR"),
        (STORY, &["--site", "."], "is not a built site"),
        (STORY, &["--site", "old"], "use a newer release"),
        (&late, &["--site", "mine"], "after the end of the run"),
    ] {
        let (status, printed) = export(&dir, story, args);
        assert!(status == 3 && printed.contains(reason), "{status}: {printed}");
        assert!(!dir.join("a-offline.html").exists());
    }
    assert_eq!(export(&dir, STORY, &["--site", "mine", "-o", "b.html"]).0, 0);
    assert!(dir.join("b.html").is_file());
}
