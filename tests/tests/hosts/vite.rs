//! A React application that Vite builds, with the npm package from the packed release.

use crate::project::{Project, snippet};
use crate::reader::Reader;

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live_and_a_figure_follows_its_props() {
    let (project, section) = (Project::new("vite", "vite"), "Vite with React");
    let package = format!("bivalent-figure-{}.tgz", env!("CARGO_PKG_VERSION"));
    project.link_packages();
    let package = xtask::tested_release().join(package);
    project.run(&format!(
        "tar -xzf '{}' && mv package node_modules/bivalent-figure",
        package.display()
    ));
    project.append("vite.config.js", &snippet(section, "js"));
    project.append("figures.jsx", &snippet(section, "jsx"));
    project.run(&snippet(section, "sh"));
    project.run("vite build");
    let served = project.serve("dist");
    let reader = Reader::open(&served.url);
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.href");
    reader.switch_to_dark_theme(&["#theme"]);

    let run = "document.getElementById('fig-run')";
    let wait_for_link_part = |part: &str| {
        reader.wait_for(part, &format!("({run}.scrollIntoView(), {run}.figure?.player && {run}.link(true).includes('{part}'))"));
    };
    let picture = format!("{run}.shadowRoot.querySelector('canvas').toDataURL()");
    wait_for_link_part("mode=cp");
    reader.browser.click("#view");
    reader.wait_for("the second view", &format!("{run}.figure.stage.view === 1"));
    reader.eval(&format!("void (window.before = {picture})"));
    reader.browser.click("#run");
    wait_for_link_part("n=4");
    reader.wait_for("another picture", &format!("{picture} !== before"));
    reader.assert_story_prints();
}
