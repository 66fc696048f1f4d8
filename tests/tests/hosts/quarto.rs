//! A Quarto book, served at a sub-path, with the site among its resources.

use crate::project::{
    AWKWARD_STORY, AWKWARD_TEXTS, Project, assert_in_order, snippet, snippets, text_of,
};
use crate::reader::Reader;

const EMBED_AWKWARD_STORY: &str = "\
    bivalent story render awkward.toml --no-animation --png
    bivalent story embed awkward.toml --for quarto --images . > _awkward.qmd";

/// Renders a book whose chapter is in a folder.
fn build(format: &str) -> Project {
    let project = Project::new("quarto", &format!("quarto-{format}"));
    project.copy(&suite::site::folder(), "bivalent");
    project.append("_quarto.yml", &snippet("Quarto", "yaml"));
    project.append("part/awkward.toml", AWKWARD_STORY);
    let commands = snippets("Quarto", "sh").concat();
    project.run(&format!("mv raft.toml part && cd part\n{commands}{EMBED_AWKWARD_STORY}"));
    project.append("part/raft.qmd", &snippets("Quarto", "markdown").join("\n"));
    project.append("part/raft.qmd", "\n{{< include _awkward.qmd >}}\n");
    let output = project.run_in_conda(&format!("quarto render --to {format}"));
    assert!(!output.contains("WARN"), "{output}");
    project
}

/// The texts of the manual's story on paper, after its caption.
const STEPS: [&str; 6] = [
    "Paris leads.",
    "Paris is partitioned",
    "Will the write commit?",
    "Yes",
    "Rome leads",
    "Answer to step 2.",
];

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live_and_printed_with_one_caption() {
    let served = build("html").serve(".");
    let reader = Reader::open(&format!("{}_book/part/raft.html", served.url));
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.pathname");
    reader.assert_plain_figure();
    reader.assert_awkward_texts();
    let captions =
        "document.getElementById('fig-raft').innerText.split('A leader loses').length - 1";
    assert_eq!(reader.eval(captions), 1);
    reader.assert_story_prints();
    assert_eq!(reader.eval(captions), 1);
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn an_epub_has_every_step() {
    let project = build("epub");
    project.run("python3 -m zipfile -e _book/Replication.epub epub");
    let page = project.read("epub/EPUB/text/ch002.xhtml");
    assert_eq!(project.run("ls epub/EPUB/media/*.png").lines().count(), 6);
    let alt = |seconds: &str| format!("alt=\"The cluster at {seconds} s.");
    assert_in_order(&page, &["id=\"fig-raft\"", &alt("0.7"), &alt("0.9"), &alt("1.7")]);
    assert!(page.contains("href=\"https://example.org/?a=1&amp;b=@2\""), "{page}");
    assert!(!page.contains("bivalent-figure"), "{page}");
    let text = text_of(&page);
    assert_eq!(text.matches("A leader loses a write").count(), 1, "{text}");
    assert_in_order(&text, &[&STEPS[..], &AWKWARD_TEXTS, &["[none] (It is lost.)"]].concat());
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_pdf_has_every_step() {
    let project = build("typst");
    let source = project.read("index.typ");
    assert_in_order(&source, &["raft-1.png", "<fig-raft>", "raft-2.png", "raft-3.png"]);
    assert_in_order(&source, &STEPS);
    assert!(project.dir.join("_book/Replication.pdf").is_file());
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_page_with_embedded_resources_is_live_or_lists_its_steps() {
    let project = Project::new("quarto", "quarto-embedded");
    project.copy(&suite::site::folder(), "bivalent");
    project.run(&format!("rm _quarto.yml\n{}", snippets("Quarto", "sh").concat()));
    project.run("bivalent story embed raft.toml --images . --base bivalent > _plain.html");
    project.run("bivalent story render raft.toml --no-animation");
    let header = "---\ntitle: Notes\nembed-resources: true\nhtml-math-method: plain\n---\n\n";
    project.append("notes.qmd", &[header, &snippets("Quarto", "markdown").join("\n")].concat());
    project.append(
        "plain.qmd",
        &format!("{header}```{{=html}}\n{}```\n", project.read("_plain.html")),
    );
    let output = project.run_in_conda("quarto render notes.qmd");
    assert!(!output.contains("WARN"), "{output}");
    project.run_in_conda("quarto render plain.qmd");
    let served = project.serve(".");
    let reader = Reader::open(&format!("{}notes.html", served.url));
    reader.step_through_story();
    reader.assert_plain_figure();

    // Quarto copies an ordinary module script into the page, where it cannot find the site.
    let pictures_fit = "[...figure.querySelectorAll('li img')].filter(image => image.checkVisibility() && \
        image.naturalWidth && image.getBoundingClientRect().right <= figure.parentNode.getBoundingClientRect().right).length === 3";
    reader.browser.open(&format!("{}plain.html", served.url));
    reader
        .wait_for("the reason", "shown('.problem')[0].innerText.includes('a copy of bivalent.js')");
    reader.wait_for("the pictures of an inlined script", pictures_fit);

    // The file is passed on without the site.
    project.run("mkdir alone && cp notes.html alone");
    let alone = project.serve("alone");
    reader.browser.open(&format!("{}notes.html", alone.url));
    reader.wait_for("the pictures without a script", pictures_fit);
}
