//! `bivalent story embed`. The host tests also build its output in Docusaurus and Quarto.

use std::process::Command;

/// Returns the exit status and the output for a story whose texts look like syntax.
fn embed(args: &[&str]) -> (Option<i32>, String) {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/awkward-story.toml");
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.args(["story", "embed", file]).args(args).output().expect("the command");
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

fn assert_has(args: &[&str], parts: &[&str]) -> String {
    let (status, out) = embed(args);
    assert_eq!(status, Some(0));
    for part in parts {
        assert!(out.contains(part), "{part}: {out}");
    }
    out
}

#[test]
fn html_has_every_field_and_no_mdx_syntax() {
    let parts = [
        " verdicts=\"linearizable\" params=\"none\" compact=\"\">",
        "= &#123;Two&#125; &#42;stars&#42; &amp; &#36;1 or &#36;2</span>",
        "<em>very </em><strong><em>bold</em></strong> <code>&#96;x&#96;</code>",
        "<a href=\"https://example.org/?a=1&amp;b=@2\">",
        "<li data-correct data-feedback=\"It is lost.\">&#91;none&#93;</li>",
        "-2.svg\" alt=\"The cluster at 0.9 s. Sides of the partition: A, C; B. ",
    ];
    assert!(!assert_has(&["--images", ".", "--no-script"], &parts).contains("<script"));
}

#[test]
fn an_authors_alt_text_replaces_the_description_and_a_question_hides_the_result() {
    let out = assert_has(&["--images", "."], &[]);
    assert_eq!(out.matches("Result: ").count(), 1, "only the second step has no question: {out}");

    let story = "version = 1\n[[examples]]\ntitle = 'T'\nlink = 'cap?len=1s'\ncaption = 'C'\nalt = 'Fünf & <5>'";
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("alt-story.toml");
    std::fs::write(&file, story).expect("written");
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.args(["story", "embed", "--images", "."]).arg(file).output();
    let out = String::from_utf8(output.expect("the command").stdout).expect("UTF-8");
    for attribute in [" data-alt", " alt"] {
        assert!(out.contains(&format!("{attribute}=\"Fünf &amp; &lt;5&gt;\"")), "{out}");
    }
}

#[test]
fn docusaurus_gets_addresses_below_its_base_url_and_a_known_anchor() {
    let parts = [
        "src={useBaseUrl(\"/bivalent/bivalent.js\")}",
        "<img src={useBaseUrl(\"/img/awkward-story-1.svg\")}",
        "collectAnchor(\"fig-awkward-story\")",
        "<li>{\"+ 2\"}</li>",
    ];
    assert_has(&["--for", "docusaurus", "--images", "/img/"], &parts);
}

#[test]
fn quarto_gets_one_caption_and_the_steps_for_paper() {
    let parts = [
        "{#fig-awkward-story ",
        "<link rel=\"modulepreload\" href=\"/bivalent/bivalent.js\" data-external=\"1\" />",
        "<bivalent-figure data-external=\"1\" src=",
        "<span slot=\"caption\" hidden>",
        "**Step 2.** The end.\n\n![](<./awkward-story-2.png>)",
        "- `#none;`{=typst}\\= 3\n- `#none;`{=typst}\\+ 2\n- \\[none\\]\n- 1\\. One\n",
        "**Answer to step 1.** \\[none\\] \\(It is lost.\\)",
    ];
    assert_has(&["--for", "quarto", "--images", "."], &parts);
    assert_eq!(embed(&["--for", "quarto"]), (Some(3), String::new()));
}
