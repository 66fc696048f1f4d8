//! MkDocs with the theme Material, and with the site among its static files.

use crate::project::{Project, snippet};
use crate::reader::Reader;

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live_and_printed() {
    let project = Project::new("mkdocs", "mkdocs");
    project.copy(&xtask::site::dist(), "docs/bivalent");
    // The release's copy of the site has this file, which MkDocs would take for a page.
    project.append("docs/bivalent/README.md", "# Bivalent\n");
    project.append("mkdocs.yml", &snippet("MkDocs Material", "yaml"));
    project.run(&snippet("MkDocs Material", "sh"));
    project.append("docs/raft/index.md", &snippet("MkDocs Material", "html"));
    project.run("mkdocs build --strict");
    let served = project.serve("site");
    let reader = Reader::open(&format!("{}raft/", served.url));
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.pathname");
    reader.switch_to_dark_theme(&["label[title=Dark]"]);
    reader.assert_story_prints();
    reader.assert_host_handles_key('.', "location.pathname");
}
