//! MyST: its LaTeX export, and the widget in its syntax tree.

use crate::project::{
    AWKWARD_STORY, AWKWARD_TEXTS, Project, assert_in_order, snippet, snippets, text_of,
};
use crate::reader::Reader;
use suite::site;

/// Without `--strict`, MyST reports an error and still exits with status 0.
const EXPORT: &str = "myst build --tex --strict";

fn project(name: &str, page: &str) -> Project {
    let project = Project::new("myst", name);
    std::fs::copy(site::folder().join("myst.mjs"), project.dir.join("myst.mjs")).expect("myst.mjs");
    project.append("myst.yml", &snippet("MyST", "yaml"));
    project.append("index.md", page);
    project
}

/// Returns the manual's directive, and the same figure from a story file.
fn stories() -> [String; 2] {
    let options = ":story: raft.toml\n:label: fig-raft";
    [snippet("MyST", "markdown"), format!(":::{{bivalent}} {}cap/\n{options}\n:::\n", site::url())]
}

/// Exports the page, and checks that it has `pictures` different pictures.
fn latex(project: &Project, pictures: usize) -> String {
    let output = project.run(EXPORT);
    assert!(!output.contains("Unhandled"), "{output}");
    let latex = project.read("out/book.tex");
    assert_eq!(latex.matches("\\includegraphics").count(), pictures, "{latex}");
    assert_eq!(project.run("ls out/files/*.png").lines().count(), pictures);
    latex
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_is_live_and_exported() {
    for page in stories() {
        let project = project("myst", &page);
        let figure = ["\\begin{figure}", ".png}", "A leader loses a write", "\\label{fig-raft}"];
        let steps = [
            "Step 1. Paris leads.",
            "Will the write commit?",
            "Step 3. Rome",
            "Answer to step 2: No",
        ];
        assert_in_order(&latex(&project, 3), &[figure, steps].concat());
        project.run("myst build --site --strict");
        let served = project.serve(".");
        Reader::open(&format!("{}widget.html", served.url)).step_through_story();
    }
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn exports_keep_links_and_answers_as_they_are() {
    let story = format!(":::{{bivalent}} {}cap/\n:story: awkward.toml\n:::\n\n", site::url());
    let own_steps = snippet("MyST", "markdown").replace("Paris leads.", "Caf&eacute; leads.");
    let page = [story, own_steps, snippets("MyST", "markdown").remove(1)].join("\n");
    let project = project("myst-awkward", &page);
    project.append("awkward.toml", AWKWARD_STORY);
    let parts = ["\\textit{very}", "\\item = 3", "\\item {}[none]", "(It is lost.)", "Café leads."];
    assert_in_order(&latex(&project, 6), &parts);

    project.run("myst build --typst --strict");
    // MyST's templates define this variable, and the export has no template.
    project.run("sed -i '1i #let breakableDefault = true' out/book.typ");
    project.run_in_conda("typst compile out/book.typ");
    let links = project.run_in_conda("typst query out/book.typ link --field dest");
    let first_run = "cap/?v=1&mode=cp&n=3&part=none&len=1s&ev=pB@0.8\"";
    assert_in_order(&links, &[first_run, "\"https://example.org/?a=1&b=@2\""]);
    assert!(!links.contains('\\'), "{links}");
    project.run_in_conda("typst compile --features html out/book.typ out/book.html");
    assert_in_order(&text_of(&project.read("out/book.html")), &AWKWARD_TEXTS[..6]);
    // MyST writes a tilde as a formula, which Typst's HTML leaves out.
    assert_in_order(&project.read("out/book.typ"), &[r"a\_b\_ $tilde$c$tilde$"]);

    project.run("myst build --site --strict");
    let tree = project.read("_build/site/content/index.json");
    assert_in_order(
        &tree,
        &["\"verdicts\":\"linearizable\",\"params\":\"none\"", "cap/?v=2&example="],
    );
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_figure_without_steps_has_a_picture_and_alt_text() {
    let options = ":view: cluster\n:steps: .step\n:alt: Five servers\n:autoplay:";
    let page =
        format!(":::{{bivalent}} {}cap/?len=2s\n{options}\nA *short* run.\n:::\n", site::url());
    let project = project("myst-plain", &page);
    assert_in_order(&latex(&project, 1), &["{A \\textit{short} run.", "Open this run"]);
    project.run("myst build --site --strict");
    let tree = project.read("_build/site/content/index.json");
    assert_in_order(&tree, &["\"steps\":\".step\"", "\"alt\":\"Five servers\""]);
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_figure_has_a_number_unless_its_directive_turns_that_off() {
    let figure = |options: &str| {
        format!(":::{{bivalent}} {}cap/?len=1s\n{options}\nA caption.\n:::\n\n", site::url())
    };
    // Each case has a directive's options and the figure number that it must get.
    let options = [
        ("", Some("1")),
        (":view: none", Some("2")),
        (":view: nowhere", Some("3")),
        (":label: fig-one\n:enumerated: false", None),
        (":label: fig-two", Some("4")),
        (":enumerated: true", Some("5")),
    ];
    let project = project("myst-numbers", &options.map(|it| figure(it.0)).concat());
    let output = project.run("myst build --site --strict");
    assert_eq!(output.matches("exports have no picture").count(), 1, "{output}");
    let page = project.read("_build/site/content/index.json");
    let page: serde_json::Value = serde_json::from_str(&page).expect("JSON");
    let figures = page["mdast"]["children"][0]["children"].as_array().expect("the page's nodes");
    let numbers: Vec<_> = figures.iter().map(|figure| figure["enumerator"].as_str()).collect();
    assert_eq!(numbers, options.map(|it| it.1));
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_wrong_step_is_an_error_that_names_the_page_and_the_step() {
    for (old, new, message) in [
        ("1.7s", "9s", "step 3: at: 9 s is after the end"),
        (" data-correct", "", "step 2: a question needs"),
    ] {
        let project = project("myst-wrong", &snippet("MyST", "markdown").replace(old, new));
        let (succeeded, output) = project.try_run("myst build --site --strict");
        assert_in_order(&output, &["index.md:10", message]);
        assert!(!succeeded, "{output}");
    }
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_bare_pair_is_one_picture_without_a_number_and_its_words_are_text() {
    let options = ":against: &ev=xA@1\n:observer: B\n:bare:\n:repeat:\n:label: fig-two";
    let figure =
        format!(":::{{bivalent}} {}partitions/?nodes=2&len=4s\n{options}\n:::\n", site::url());
    let project =
        project("myst-sketch", &format!("Node [B](fig:n:B \"observer\") waits.\n\n{figure}"));
    let latex = latex(&project, 1);
    assert!(latex.contains("Node B waits.") && !latex.contains("\\caption"), "{latex}");
}

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn an_id_prints_a_permalink_and_an_unknown_option_gets_the_nearest_match() {
    let options = ":against: &lat=200ms\n:perform: false\n:parms: latency";
    let page = format!(":::{{bivalent}} {}cap/\n{options}\nTwo runs.\n:::\n", site::url());
    let project = project("myst-start", &page);
    assert_in_order(&latex(&project, 2), &["Two runs.", "cap/?v=2"]);
    let output = project.run("rm -r _build && myst build --site --strict");
    assert_in_order(&output, &["unknown option \"parms\": did you mean \"params\"?"]);
    assert_in_order(&project.read("_build/site/content/index.json"), &["\"perform\":false"]);
}
