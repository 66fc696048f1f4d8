//! mdBook, with its own theme.

use crate::project::{Project, assert_in_order, snippet, snippets};
use crate::reader::Reader;
use mdbook_driver::MDBook;
use mdbook_driver::config::Config;
use suite::browser::{Browser, Screen, Theme, key};
use suite::site::commands;

/// The most bytes that "A first book" may publish from the production site.
const FIRST_BOOK_MAX: u64 = 6_000_000;

/// Returns a book with the manual's three blocks as three chapters, two of them in a folder.
fn project(name: &str) -> Project {
    let project = Project::new("mdbook", name);
    project.append("book.toml", &snippet("mdBook", "toml"));
    let chapters = ["src/plain.md", "src/part/file.md", "src/part/steps.md"];
    project.run("mkdir -p src/part && mv raft.toml src/part");
    for (file, block) in chapters.into_iter().zip(snippets("mdBook", "markdown")) {
        project.append(file, &format!("# Chapter\n\n{block}"));
    }
    project
}

/// Builds a book with the command that its book.toml names, or else with mdBook's default.
fn build(project: &Project, base: Option<&str>) {
    let mut config = Config::from_disk(project.dir.join("book.toml")).expect("book.toml");
    let named = config.get::<String>("preprocessor.bivalent.command").expect("a text");
    let command =
        format!("'{}'/{}", commands().display(), named.as_deref().unwrap_or("mdbook-bivalent"));
    config.set("preprocessor.bivalent.command", command).expect("a setting");
    if let Some(base) = base {
        config.set("preprocessor.bivalent.base", base).expect("a setting");
    }
    MDBook::load_with_config(&project.dir, config).and_then(|it| it.build()).expect("a book");
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn the_first_book_is_small_and_lacks_no_file() {
    let project = Project { dir: suite::book::folder("mdbook-first") };
    let site = suite::site::folder();
    project.run(&format!(
        "SITE='{}'\n{}",
        site.display(),
        snippets("A first book", "sh no-run")[1]
    ));
    build(&project, None);
    let size: u64 =
        project.run("find book -type f -exec cat {} + | wc -c").trim().parse().expect("bytes");
    let is_production = xtask::site::has_module(&site.join(suite::site::assets_path(&site)), "all");
    assert!(!is_production || size <= FIRST_BOOK_MAX, "the book has {size} bytes");

    let served = project.serve("book");
    let reader = Reader { browser: Browser::start(Screen::DESKTOP, Theme::Light) };
    let open = |page: &str| {
        reader.browser.open(&format!("{}{page}", served.url));
        reader.wait_for("a live figure", "shown('canvas')[0].width > 300");
    };
    let move_sliders = || {
        for slider in 0..2 {
            let link = reader.eval("figure.link()");
            reader.eval(&format!("shown('.params input[type=range]')[{slider}].focus()"));
            reader.browser.press(key::END);
            reader.wait_for("another run", &format!("figure.link() !== {link}"));
        }
    };
    open("replication.html");
    reader.wait_for("the summary", "figure.link().includes('panes=summary')");
    move_sliders();

    let scenario = snippets("mdBook", "markdown").into_iter().find(|it| it.contains("Bob reads"));
    project.append("src/SUMMARY.md", "- [Scenario](scenario.md)\n");
    project.append("src/scenario.md", &scenario.expect("a scenario"));
    build(&project, None);
    open("scenario.html");
    reader.wait_for("the scenario", "figure.link().includes('c2:Bob')");
    move_sliders();
    reader.wait_for("the figure's own sentence", "shown('figcaption > .sentence').length");
    assert_eq!(reader.eval("figure.shadowRoot.querySelectorAll('a[href]').length"), 0);

    // A whole figure has the menus and the chart that a bare figure hides.
    project.append("src/SUMMARY.md", "- [Whole](whole.md)\n");
    project.append("src/whole.md", "```bivalent\ncap\ncontrols\n```\n");
    build(&project, None);
    open("whole.html");
    reader.click_button("Why?");
    reader.click_button("Close");
    reader.wait_for("a node", "(shown('.hits [aria-haspopup=menu]')[0].click(), true)");
    reader.wait_for("its menu", "shown('.menu [role=menuitem]').length");
    let tools = "[...figure.shadowRoot.querySelectorAll('a[href], button')].filter(el => \
                 el.href || ['Share', 'Show the causes'].includes(el.textContent)).length";
    assert_eq!(reader.eval(tools), 0);
    assert!(served.requests_with_status(200).iter().any(|line| line.contains("/menu-")));
    assert_eq!(served.requests_with_status(404), Vec::<String>::new());
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live_and_printed() {
    let project = project("mdbook");
    build(&project, None);
    let served = project.serve("book/html");
    let reader = Reader::open(&format!("{}part/steps.html", served.url));
    reader.step_through_story();
    reader.assert_figure_captures_keys("location.pathname");
    reader.switch_to_dark_theme(&["#mdbook-theme-toggle", "#mdbook-theme-navy"]);
    reader.assert_story_prints();
    reader.assert_host_handles_key(key::RIGHT, "location.pathname");

    for chapter in ["file", "steps"] {
        let markdown = project.read(&format!("book/markdown/part/{chapter}.md"));
        let (label, image) = ("id=\"fig-raft\"", "](data:image/svg+xml");
        let steps =
            [image, "Step 1. Paris leads.", image, "Step 2.", "Will the write", image, "Step 3."];
        assert_in_order(&markdown, &[&[label, "A leader loses"][..], &steps, &["1. No"]].concat());
    }
    let plain = ["id=\"fig-stale\"", "![Replicas on the two sides", "Both sides answer"];
    assert_in_order(&project.read("book/markdown/plain.md"), &plain);
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_relative_base_works_at_every_depth() {
    let project = project("mdbook-relative");
    project.replace("book.toml", "command = \"bivalent mdbook\"\n", "");
    project.copy(&suite::site::folder(), "src/bivalent");
    build(&project, Some("bivalent"));
    // The print page would open a dialog.
    project.replace("book/html/print.html", "window.print", "Object");
    let served = project.serve("book");
    for page in ["part/file.html", "index.html"] {
        Reader::open(&format!("{}html/{page}", served.url));
    }
    Reader::open(&format!("{}html/print.html", served.url)).assert_story_prints();
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_relative_base_may_name_a_site_beside_the_built_book() {
    let project = project("mdbook-bases");
    project.append("src/part/file.md", "\n```bivalent\ninsight 3\n```\n");
    build(&project, Some("../bivalent"));
    project.copy(&suite::site::folder(), "book/bivalent");
    let served = project.serve("book");
    let reader = Reader::open(&format!("{}html/part/file.html", served.url));
    let link = "return (await fetch(document.querySelector('blockquote a').href)).status";
    assert_eq!(reader.browser.run_async(link, &[]), 200);
}
