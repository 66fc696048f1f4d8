//! MkDocs with the theme Material, and with the site among its static files.

use crate::project::{Project, snippet};
use crate::reader::Reader;

/// A story whose caption, question and answers have formulas in TeX.
const FORMULAS: &str = r#"
<div><bivalent-figure src="quorums" compact><ol slot="steps">
<li data-t="0.2s">A majority exceeds \(\frac{n}{2}\).
<p data-question>How many subsets do \(n\) replicas have?</p>
<ul><li>\(2n\)</li><li data-correct>\(2^n\)</li></ul></li>
</ol></bivalent-figure></div>
"#;

/// The package and the folder of each typesetter, its markup, and a selector for its output.
const TYPESETTERS: [(&str, &str, &str, &str); 2] = [
    (
        "katex",
        "dist",
        "<link rel=stylesheet href=/katex/katex.min.css><script src=/katex/katex.min.js></script>\
         <script src=/katex/contrib/auto-render.min.js></script>\
         <script>renderMathInElement(document.body)</script>",
        ".katex",
    ),
    ("mathjax", "es5", "<script async src=/mathjax/tex-chtml.js></script>", "mjx-container"),
];

fn recipe(name: &str) -> Project {
    let project = Project::new("mkdocs", name);
    project.copy(&suite::site::folder(), "docs/bivalent");
    // The release's copy of the site has this file, which MkDocs would take for a page.
    project.append("docs/bivalent/README.md", "# Bivalent\n");
    project.append("mkdocs.yml", &snippet("MkDocs Material", "yaml"));
    project.run(&snippet("MkDocs Material", "sh"));
    project.append("docs/raft/index.md", &snippet("MkDocs Material", "html"));
    project
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live_and_printed() {
    let project = recipe("mkdocs");
    project.run("mkdocs build --strict");
    let served = project.serve("site");
    let reader = Reader::open(&format!("{}raft/", served.url));
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.pathname");
    reader.switch_to_dark_theme(&["label[title=Dark]"]);
    reader.assert_story_prints();
    reader.assert_host_handles_key('.', "location.pathname");
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_survives_instant_navigation() {
    let project = recipe("mkdocs-instant");
    // Instant navigation follows only the addresses in the sitemap.
    let served = project.serve("site");
    project.append("mkdocs.yml", &format!("site_url: {}\n", served.url));
    project.replace("mkdocs.yml", "navigation.footer", "navigation.footer, navigation.instant");
    project.run("mkdocs build --strict");
    let reader = Reader::open(&format!("{}raft/", served.url));
    reader.eval("window.isSameDocument = true");
    for back in ["document.querySelector('.md-footer__link--prev').click()", "history.back()"] {
        reader.browser.click(".md-footer__link--next");
        reader.wait_for("the next page", "!figure");
        reader.eval(back);
        reader.wait_for_story();
        reader.step_through_story();
    }
    assert_eq!(reader.eval("window.isSameDocument"), true);
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn steps_show_the_formulas_of_katex_and_mathjax() {
    let project = recipe("mkdocs-formulas");
    for (name, folder, scripts, _) in TYPESETTERS {
        project
            .copy(&xtask::hosts::node_modules().join(name).join(folder), &format!("docs/{name}"));
        project.append(
            &format!("docs/with-{name}.md"),
            &format!("{FORMULAS}\n<div>{scripts}</div>\n"),
        );
    }
    project.run("mkdocs build");
    let served = project.serve("site");
    let reader = Reader::open(&format!("{}raft/", served.url));
    for (name, _, _, output) in TYPESETTERS {
        reader.browser.open(&format!("{}with-{name}/", served.url));
        let text = "inside('.words').textContent.trim() === \
                    'A majority exceeds n/2. How many subsets do n replicas have?'";
        reader.wait_for(name, text);
        let visible =
            format!("[...figure.querySelectorAll('{output}')].filter(el => el.offsetWidth)");
        reader.wait_for("four formulas", &format!("{visible}.length === 4"));
        reader.click_button("2^n");
        reader.wait_for("the outcome", "shown('.outcome.good').length === 1");
    }
}
