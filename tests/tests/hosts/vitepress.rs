//! VitePress with its default theme, served at a sub-path.

use crate::project::{AWKWARD_STORY, Project, snippet};
use crate::reader::Reader;

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live_and_printed() {
    let project = Project::new("vitepress", "vitepress");
    project.link_packages();
    project.run("mkdir .vitepress");
    project.append(".vitepress/config.js", &snippet("VitePress", "js"));
    project.append("awkward.toml", AWKWARD_STORY);
    for name in ["raft", "awkward"] {
        project.run(&snippet("VitePress", "sh").replace("raft", name));
        project
            .append("index.md", &(snippet("VitePress", "markdown").replace("raft", name) + "\n"));
    }
    project.run("vitepress build --base /book/ --outDir served/book");
    let served = project.serve("served");
    let reader = Reader::open(&format!("{}book/", served.url));
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.pathname");
    reader.assert_awkward_texts();
    reader.switch_to_dark_theme(&[".VPNavBarAppearance button"]);
    reader.assert_story_prints();
}
