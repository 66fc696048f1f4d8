//! Tests of a block's options, addresses and steps.

use super::expand;
use super::tests::{HTML, PAPER, error};
use crate::numbering::FigureCount;
use crate::output::{HostPage, OutputTarget, Site};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use std::cell::RefCell;
use std::fs;

const RUN: &str = "cap?mode=cp&n=3&clients=2&pace=manual&part=none&len=2s&jitter=0%&ev=pB@0.8";

const STEPS: &str = r#"<ol slot="steps">
  <li data-t="0.7s" data-highlight="n:B result">Paris <em>leads</em> &amp; waits.<img alt="A ring"></li>

  <li data-t=900ms data-src="cap?mode=cp&amp;n=3&amp;len=2s">Nothing &lt;fails&gt;.
    <p data-question>Will it commit?</p>
    <ul><li>Yes</li><li data-correct>No</li></ul>
  </li>
  <li data-t="1.5">The end.</li>
</ol>"#;

fn block(body: &str) -> String {
    format!("```bivalent\n{body}\n```\n")
}

fn expanded(body: &str, book: OutputTarget<'_>) -> String {
    expand(&block(body), book).expect("a valid block")
}

/// Returns the SVG source of each image in a text.
fn images(text: &str) -> Vec<String> {
    let decode = |rest: &str| {
        let data = rest.split([')', '"']).next().unwrap_or_default();
        String::from_utf8(STANDARD.decode(data).expect("base64")).expect("UTF-8")
    };
    text.split(";base64,").skip(1).map(decode).collect()
}

#[test]
fn a_switch_takes_true_and_false() {
    let html = expanded("cap?len=1s\nautoplay = true\ncontrols = false", HTML);
    assert!(html.contains("src=\"cap?len=1s\" autoplay=\"\">"), "{html}");
    assert_eq!(error(&block("cap\nautoplay = soon")).0, 3);
}

#[test]
fn an_unknown_id_is_a_warning_and_the_figure_has_its_main_picture() {
    let warnings = RefCell::default();
    let book = OutputTarget { warnings: Some(&warnings), ..HTML };
    for steps in ["", STEPS] {
        let pictures = images(&expanded(&format!("{RUN}\n{steps}"), book));
        for key in ["view", "verdicts", "params", "transport"] {
            let html = expanded(&format!("{RUN}\n{key} = nowhere\n{steps}"), book);
            assert!(html.contains(&format!(" {key}=\"nowhere\"")) && images(&html) == pictures);
            assert_eq!(warnings.take().iter().map(|it| it.line).collect::<Vec<_>>(), [3], "{key}");
        }
    }
}

#[test]
fn in_a_strict_book_an_unknown_id_fails_at_its_line() {
    for key in ["view", "verdicts", "params", "transport"] {
        let (line, message) = error(&block(&format!("cap?len=1s\n\n{key} = nowhere")));
        assert!(line == 4 && message.contains(&format!("\"nowhere\" for {key}")), "{message}");
    }
    assert_eq!(error(&block("cap?len=1s&view=nowhere")).0, 2);
}

#[test]
fn a_claim_can_name_a_metric_the_result_the_log_or_a_variant() {
    let claim = |text: &str| block(&format!("cap?v=1&mode=ap&len=6s&t=1.5\nexpect = {text}"));
    for text in [
        "metric stale: > 0",
        "result: Not linearizable",
        "with mode=cp: linearizable: holds",
        "with mode=cp&n=3: metric stale: 0",
        "with mode=cp&names=A:Oslo: log: leads term 1",
        "tone: violated",
        "with mode=cp&n=3: event: leader term=1 at=0..1s",
        "with mode=cp&n=3: metric stale: = 0",
        "with t=0.1s: metric stale: < 1",
        "with len=1s&part=none: available: holds",
    ] {
        assert_eq!(expand(&claim(text), HTML).err(), None, "{text}");
    }
    for (text, message) in [
        ("metric stale: < 1", "metric stale: expected < 1, found "),
        ("metric colour: 1", "no metric colour"),
        ("result: All is well", "result: expected"),
        ("log: leads term 1", "log: expected"),
        ("tone: holds", "tone: expected holds, found violated"),
        ("tone: good", "invalid tone"),
        ("event: leader", "event: expected"),
        ("event: leader B", "expected an event such as"),
        ("log:", "needs a value"),
        ("with mode=cp: linearizable: violated", "with mode=cp: verdict linearizable: expected"),
        ("with n=many: linearizable: holds", "n: "),
        ("with t=9s: linearizable: violated", "after the end"),
        ("with linearizable: holds", "KEY=VALUE"),
    ] {
        let found = error(&claim(text));
        assert!(found.0 == 3 && found.1.contains(message), "{text}: {found:?}");
    }
}

#[test]
fn a_property_that_the_run_never_tested_is_waiting_and_does_not_hold() {
    let warnings = RefCell::default();
    let lenient = OutputTarget { warnings: Some(&warnings), ..HTML };
    let claim = |text| block(&format!("cap?pace=manual&part=none&len=1s\nexpect = {text}"));
    assert_eq!(expand(&claim("linearizable: waiting"), HTML).err(), None);
    let (_, message) = error(&claim("linearizable: holds"));
    assert!(message.contains("expected holds, found waiting"), "{message}");
    assert_eq!(expand(&claim("linearizable: unknown"), HTML).err(), None);
    for text in [
        "linearizable: holds",
        "linearizable: violated",
        "linearizable: hodls",
        "beautiful: holds",
        "with pace=rate: linearizable: waiting",
    ] {
        assert!(expand(&claim(text), lenient).is_err(), "{text}");
    }
}

#[test]
fn only_the_live_figure_has_the_instruction() {
    let body = "cap?len=1s\ncaption = Five\ninstruction = \"Press <Play>.\"";
    let html = expanded(body, HTML);
    assert!(html.contains("Five</div><div slot=\"instruction\" hidden>Press &lt;Play&gt;.</div>"));
    assert_eq!(html.matches("Press").count(), 1);
    assert_eq!(expanded(body, PAPER), expanded("cap?len=1s\ncaption = Five", PAPER));
}

#[test]
fn many_runs_shows_the_curve_that_the_live_figure_shows() {
    let body = |keys, params| format!("cap?len=1s&n=3{keys}\nview = runs\nparams = {params}");
    let paper = expanded(&body("&curve=jitter", "jitter"), PAPER);
    let image = images(&paper).remove(0);
    assert!(image.contains("Dots are runs") && image.contains(">jitter<"), "{image}");
    assert!(paper.contains("&view=runs&curve=jitter"), "the link opens another picture");
    let first = images(&expanded(&body("", "mode,jitter"), PAPER)).remove(0);
    assert!(first.contains(">jitter<"), "{first}");
    for curve in ["&curve=loss", "&curve=nowhere"] {
        let (line, message) = error(&block(&body(curve, "jitter")));
        assert!(line == 2 && message.starts_with("curve: "), "{message}");
    }
}

#[test]
fn a_picture_and_its_link_have_the_zoom_of_the_block() {
    let [near, far] =
        ["", "&zoom=all"].map(|it| expanded(&format!("cap?len=20s&view=history{it}"), PAPER));
    assert_ne!(images(&near), images(&far));
    assert!(far.ends_with("&zoom=all>)\n"));
}

#[test]
fn figure_numbers_continue_across_chapters() {
    let count = FigureCount::default();
    let numbered = |book| OutputTarget { figure_count: Some(&count), ..book };
    let body = "cap?len=1s\ncaption = Five";
    assert!(
        expanded(body, numbered(HTML)).contains("<b>Figure 1.</b> <span data-outcome=\"\">Five")
    );
    assert!(expanded(body, numbered(PAPER)).contains("[*Figure 2. Five*]"));
}

#[test]
fn a_figure_in_a_fold_takes_no_number_from_the_main_path() {
    let figure = block("cap?len=1s\ncaption = Five");
    let fold =
        |inside: &str| format!("\n<details>\n<summary>More</summary>\n\n{inside}\n</details>\n\n");
    let nested = fold(&(fold(&figure) + &figure));
    let chapter = format!("{figure}{nested}`<details>`\n\n{figure}{}", fold(&figure));
    for book in [HTML, PAPER] {
        let count = FigureCount::default();
        let text = expand(&chapter, OutputTarget { figure_count: Some(&count), ..book }).unwrap();
        let labels = text.split(if book.html { "<b>Figure " } else { "[*Figure " }).skip(1);
        let numbers: Vec<_> = labels.map(|rest| rest.split_once('.').unwrap().0).collect();
        assert_eq!(numbers, ["1", "1a", "1b", "2", "2a"]);
    }
}

#[test]
fn a_legend_precedes_the_caption_and_is_not_part_of_the_outcome() {
    let legend = "cap?len=1s\nbare\nlegend = \"A <ring> leads.\"";
    let both = format!("{legend}\ncaption = \"B waits.\"");
    for (body, rest) in [
        (legend, "<span data-outcome=\"\"></span>"),
        (both.as_str(), " <span data-outcome=\"\">B waits.</span>"),
    ] {
        let caption = format!("<div slot=\"caption\">A &lt;ring&gt; leads.{rest}</div>");
        assert!(expanded(body, HTML).contains(&caption), "{caption}");
    }
    assert!(expanded(&both, PAPER).contains(" leads. B waits.*]"));
}

#[test]
fn a_host_page_receives_the_images_and_needs_no_script() {
    struct Page(RefCell<Vec<String>>);
    impl HostPage for Page {
        fn wants_images(&self, diagram: &str) -> bool {
            diagram == "cap"
        }

        fn add_image(&self, svg: String) -> String {
            self.0.borrow_mut().push(svg);
            "image.svg".to_owned()
        }
    }
    let page = Page(RefCell::default());
    let book = OutputTarget { page: Some(&page), ..HTML };
    let html = expanded("cap?len=1s", book) + &expanded("hol", book);
    assert!(!html.contains("<script") && !html.contains("data:"), "{html}");
    assert_eq!(html.matches("<img loading=\"lazy\"").count(), 1, "{html}");
    assert_eq!(page.0.borrow().len(), 1);
}

#[test]
fn an_address_may_have_a_fragment() {
    for (address, link) in [
        ("https://example.org/atlas/hol/#lanes", "hol"),
        ("https://example.org/atlas/cap/index.html?len=1s#sweep?seeds=4", "cap?len=1s"),
        (
            "https://example.org/atlas/cap/?z#z=eJzLSc2zNSwGAAfLAiE",
            "cap?z&amp;z=eJzLSc2zNSwGAAfLAiE",
        ),
    ] {
        let html = expanded(address, HTML);
        assert!(html.contains(&format!("<bivalent-figure src=\"{link}\">")), "{address}");
    }
    assert!(error(&block("cap#story=abc")).1.contains("story = "));
}

#[test]
fn a_relative_base_starts_at_the_root_of_the_book() {
    for (from_root, url) in [("atlas/", "../../atlas/"), ("/atlas/", "/atlas/")] {
        let book = OutputTarget { site: Some(Site { from_root, depth: 2 }), ..PAPER };
        for body in ["cap?len=1s", "insight 3"] {
            assert!(expanded(body, book).contains(&format!("](<{url}")), "{body} at {from_root}");
        }
    }
}

#[test]
fn every_format_has_the_label_the_alt_text_and_the_names() {
    let body = format!("{RUN}\nlabel = fig-raft\nalt = \"Three servers\"\nnames = \"B:Paris\"");
    let html = expanded(&body, HTML);
    for part in ["<div id=\"fig-raft\">", " alt=\"Three servers\"", " names=\"B:Paris\""] {
        assert!(html.contains(part), "{part}");
    }
    let paper = expanded(&body, PAPER);
    assert!(paper.starts_with("<span id=\"fig-raft\"></span>![Three servers]("));
    assert!(paper.contains("names=B:Paris"));
    let image = images(&paper).remove(0);
    assert!(image.contains("Paris") && !image.contains("var("), "{image}");
    assert_eq!(error(&block("cap\nlabel = \"two words\"")).0, 3);
    assert_eq!(error(&block("cap?len=1s\nlabel = a").repeat(2)).0, 7);
}

#[test]
fn steps_become_children_of_the_element() {
    let html = expanded(&format!("{RUN}\n{STEPS}"), HTML);
    assert_eq!((html.lines().count(), images(&html).len()), (1, 4));
    for part in [
        "<ol slot=\"steps\"><li data-t=\"0.7s\" data-highlight=\"n:B result\">Paris <em>leads</em> &amp; w",
        " alt=\"A ring\"></li><li data-t=\"0.9s\" data-src=\"cap?mode=cp&amp;n=3&amp;len=2s\">",
        "Nothing &lt;fails&gt;.",
        "<p data-question>Will it commit?</p><ul><li>Yes</li><li data-correct>No</li></ul>",
    ] {
        assert!(html.contains(part), "{part}");
    }
}

#[test]
fn print_has_a_numbered_picture_for_each_step_and_the_question() {
    let body = format!("{RUN}\nnames = \"B:Paris\"\n{STEPS}");
    let paper = expanded(&body, PAPER);
    let drawn = images(&paper);
    assert!(drawn.len() == 3 && drawn.iter().all(|image| image.contains("Paris")));
    assert_ne!(drawn[1], drawn[2]);
    let plain = images(&expanded(&body.replace("n:B result", ""), PAPER));
    assert_ne!(drawn[0], plain[0], "the highlight is not drawn");
    assert_eq!(drawn[1], plain[1], "the highlight outlasts its step");
    let lanes = expanded(&format!("{RUN}\nview = lanes\n{STEPS}"), PAPER);
    assert_eq!(lanes.matches("&view=lanes").count(), 3, "the steps lack the figure's view");
    for part in [
        "![A ring](",
        "[*Step 1.*](",
        ">) Paris *leads* \\& waits.",
        "[*Step 3. The end.*](<https://example.org/atlas/cap/?v=2&example=three-replicas&mode=cp&len=2s&",
        "**Question.** Will it commit\\?\n\n- Yes\n- No\n\n*See answer 1.*",
        "## Answers\n\n1. No",
    ] {
        assert!(paper.contains(part), "{part}");
    }
}

#[test]
fn a_wrong_step_fails_at_its_line() {
    for (old, new, line, message) in [
        ("0.7s", "soon", 4, "invalid data-t \"soon\""),
        ("\"1.5\"", "9s", 10, "step 3: at: 9 s is after the end"),
        ("n:B", "n:Z", 4, "n:Z"),
        ("data-highlight", "data-see", 4, "unknown attribute data-see"),
        ("data-t=900ms", "data-view=nowhere", 6, "only the views"),
        ("cap?mode=cp&amp;n=3&amp;len=2s", "hol", 6, "this step opens \"hol\""),
        ("&amp;n=3", "&amp;n=many", 6, "step 2: link: "),
        (" data-correct", "", 6, "exactly one"),
        ("The end.", "", 10, "needs a caption"),
        ("</ol>", "", 3, "no closing </ol>"),
        ("</ol>", "</ol>\nautoplay", 12, "put the options before"),
        (" slot=\"steps\"", "", 3, "expected <ol slot"),
    ] {
        let found = error(&block(&format!("{RUN}\n{}", STEPS.replace(old, new))));
        assert!(found.0 == line && found.1.contains(message), "{new}: {found:?}");
    }
}

#[test]
fn a_story_file_supplies_the_link_the_names_and_the_steps() {
    let folder = std::env::temp_dir().join(format!("mdbook-bivalent-{}", std::process::id()));
    fs::create_dir_all(&folder).expect("a folder");
    let story = format!(
        "[[examples]]\nid = \"raft\"\ntitle = \"A lost leader\"\nlink = \"{RUN}\"\n\
         names = {{ B = \"Paris\" }}\nat = \"0.7s\"\ncaption = \"Paris leads.\"\n\
         [[examples.steps]]\nat = \"1.5s\"\ncaption = \"Paris is alone.\"\n\
         expect.log = \"steps down\"\n"
    );
    let expand_story = |text: &str, book| {
        fs::write(folder.join("raft.toml"), text).expect("a file");
        expand(&block("story = \"raft.toml\""), OutputTarget { folder: Some(&folder), ..book })
    };
    let html = expand_story(&story, HTML).expect("a valid story");
    for part in ["B:Paris", ">A lost leader</div>", "<li data-t=\"1.5s\">Paris is alone."] {
        assert!(html.contains(part), "{part}");
    }
    let paper = expand_story(&story, PAPER).expect("a valid story");
    assert!(images(&paper)[0].contains("Paris") && paper.contains(". Paris is alone."));
    for (old, new, message) in
        [("steps down", "abdicates", "raft.toml"), ("at = \"1.5s\"", "at = 1.5", "raft.toml:9: ")]
    {
        let found = expand_story(&story.replace(old, new), HTML).expect_err(new).remove(0);
        assert!(found.line == 2 && found.message.contains(message), "{found:?}");
    }
    let typed = "[[examples]]\ntitle = 'T'\nlink = 'cap'\nat = '1.3s'\ncaption = 'C'";
    let message = expand_story(typed, HTML).expect_err("a missing version").remove(0).message;
    assert!(message.contains("version = 1") && message.contains("version = 2"), "{message}");
    assert_eq!(expand_story(&format!("version = 1\n{typed}"), HTML).err(), None);
    fs::remove_dir_all(&folder).expect("the folder");
    assert!(error(&block("story = \"missing.toml\"")).1.contains("cannot read missing.toml"));
    assert!(error(&block("cap\nstory = \"raft.toml\"")).1.contains("its own link"));
}

#[test]
fn a_chapter_of_release_0_2_0_builds_after_a_rewording_unless_a_fact_is_false() {
    let book = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compatibility/files-0.2.0/book");
    let read = |name| fs::read_to_string(format!("{book}/{name}")).expect(name);
    let chapter = read("reworded.md");
    let folder = std::env::temp_dir().join(format!("mdbook-reworded-{}", std::process::id()));
    fs::create_dir_all(&folder).expect("a folder");
    let story = format!("version = 1\n{}", read("reworded.toml"));
    fs::write(folder.join("reworded.toml"), story).expect("a file");
    let warnings = RefCell::default();
    let strict = OutputTarget { folder: Some(folder.as_ref()), ..HTML };
    let lenient = OutputTarget { warnings: Some(&warnings), ..strict };
    assert_eq!(expand(&chapter, lenient).err(), None);
    let lines: Vec<_> = warnings.take().iter().map(|warning| warning.line).collect();
    assert_eq!(lines, [6, 7, 8, 12, 12, 12, 12]);
    assert_eq!(expand(&chapter, strict).expect_err("a strict book").len(), 2);
    for (old, new) in [("violated", "holds"), ("100 percent", "90 percent")] {
        assert_eq!(expand(&chapter.replace(old, new), lenient).expect_err(new).len(), 1);
    }
    fs::remove_dir_all(&folder).expect("the folder");
}

#[test]
fn the_switch_opening_is_an_attribute_and_excludes_a_story() {
    let html = expand(&block("cap\nopening"), HTML).expect("a valid block");
    assert!(html.contains("<bivalent-figure src=\"cap\" opening=\"\">"), "{html}");
    let (line, message) = error(&block("cap\nopening\n<ol slot=\"steps\"><li>One.</li></ol>"));
    assert!(line == 3 && message.contains("a story, which has its own run"), "{message}");
}
