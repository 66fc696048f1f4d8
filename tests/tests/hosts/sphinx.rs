//! Sphinx with myst-parser and the theme Furo.

use crate::project::{Project, assert_in_order, snippet};
use crate::reader::Reader;

fn build(format: &str) -> Project {
    build_with(format, format, |_| ())
}

fn build_with(name: &str, format: &str, extend: impl FnOnce(&Project)) -> Project {
    let project = Project::new("sphinx", &format!("sphinx-{name}"));
    project.run(&snippet("Sphinx", "sh"));
    project.append("index.md", &snippet("Sphinx", "markdown"));
    extend(&project);
    project.run(&format!("sphinx-build --fail-on-warning -d _trees --builder {format} . _build"));
    project
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live() {
    let served = build("html").serve("_build");
    let reader = Reader::open(&served.url);
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.pathname");
    reader.switch_to_dark_theme(&[".theme-toggle-content button"]);
    let link = "document.querySelector('a[href=\"#fig-raft\"]')";
    reader.wait_for("a link to the label", &format!("!!document.querySelector({link}.hash)"));
    assert_eq!(reader.eval("document.querySelectorAll('article img').length"), 0);
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn latex_has_a_figure_for_each_step() {
    let project = build("latex");
    let latex = project.read("_build/replication.tex");
    let label = "\\label{\\detokenize{index:fig-raft}}";
    let first = ["\\begin{figure}", "{raft-1}.png", "\\caption{Paris leads.}", label];
    let others = ["{raft-2}.png", "Will the write commit?", "{raft-3}.png", "\\caption{Rome leads"];
    assert_in_order(&latex, &[first, others].concat());
    assert!(!latex.contains("bivalent-figure") && project.dir.join("_build/raft-3.png").is_file());
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn an_epub_has_pictures_with_alt_text() {
    let page = build("epub").read("_build/index.xhtml");
    assert_in_order(&page, &["id=\"fig-raft\"", "alt=\"Three connected servers", "Paris leads."]);
    assert!(!page.contains("bivalent-figure"), "{page}");
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn the_table_of_contents_arrives_at_a_heading_after_unloaded_figures() {
    let project = build_with("anchors", "html", |project| {
        let prose = "Prose.\n\n".repeat(50);
        for attributes in ["controls", "against=\"cap?mode=cp\"", "params=\"mode,lat\"", "controls"]
        {
            let figure = format!("<bivalent-figure src=\"cap\" {attributes}></bivalent-figure>");
            project.append("index.md", &format!("\n{prose}<div>{figure}</div>\n"));
        }
        project.append("index.md", &format!("\n## End\n\n{prose}"));
    });
    let served = project.serve("_build");
    let reader = Reader::open(&served.url);
    let has_arrived = "[...document.querySelectorAll('bivalent-figure')].at(-1).figure?.notes && \
                       Math.abs(document.getElementById('end').getBoundingClientRect().top) < 100";
    reader.eval("document.querySelector('.toc-tree a[href=\"#end\"]').click()");
    reader.wait_for("the heading after a click", has_arrived);
    reader.browser.open(&format!("{}index.html#end", served.url));
    reader.wait_for("the heading after a load", has_arrived);
}
