//! A block's link means what it means everywhere else, and its changes act as the page's controls do.

use crate::sketches::{HTML, PAPER, images};
use catalogue::ENTRIES;
use figure::image::{self, PrintOptions};
use figure::{Entry, Figure};
use machine::Time;
use mdbook_bivalent::{KEEP_TIMES, OutputTarget, expand};
use params::Link;
use po_files::east_asian::with_fonts;

fn block(body: &str) -> String {
    format!("```bivalent\n{body}\n```\n")
}

fn computed(link: &str) -> Figure {
    let (link, _) = Link::parse(link);
    let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    assert_eq!(image::run_to_end(&mut figure), None);
    figure
}

/// Returns the address of each picture of a block on paper.
fn printed_links(paper: &str) -> Vec<Link> {
    let addresses = paper.split("](<").skip(1).filter_map(|rest| rest.split_once(">)"));
    addresses.map(|(address, _)| Link::parse(address).0).collect()
}

fn native_picture(entry: &Entry, figure: &mut Figure) -> String {
    let start = &entry.examples[0];
    figure.seek(start.at);
    figure.set_controls(entry.controls);
    let mut options = PrintOptions::for_view(entry.view_index(start.view).expect("a view"), "");
    options.fit_height(figure);
    with_fonts(image::render_print(figure, &options), None)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_bare_id_has_the_run_the_moment_and_the_picture_of_its_start() {
    for entry in ENTRIES {
        let paper = expand(&block(entry.id), PAPER).expect(entry.id);
        let (link, mut native) = (printed_links(&paper).remove(0), computed(entry.id));
        assert!(link.fingerprint.is_some() && Link::is_versioned(&link.to_string()), "{link}");
        assert_eq!(link.fingerprint, native.permalink(false).fingerprint, "{link}");
        assert_eq!(link.moment.map(Time::us), Some(entry.examples[0].at), "{link}");
        assert_eq!(computed(&link.to_string()).opened(), native.opened(), "{link}");
        assert!(images(&paper) == [native_picture(entry, &mut native)], "{}", entry.id);
    }
}

#[test]
fn against_changes_the_resolved_run_and_keeps_its_times() {
    let paper = expand(&block("cap?mode=cp\nagainst = &lat=45ms"), PAPER).expect("a block");
    let links = printed_links(&paper);
    let [first, second] = [0, 1].map(|index| computed(&links[index].to_string()));
    assert_eq!(first.link(false), computed("cap?mode=cp").link(false));
    assert_eq!(second.opened().ev, first.opened().ev);
    assert_eq!(["mode", "lat"].map(|id| second.param_value(id).expect(id)), ["cp", "45ms"]);
}

#[test]
fn opening_puts_a_script_on_top_of_the_start() {
    let paper = |body: &str| expand(&block(body), PAPER).expect(body);
    let (script, start) = ("ev=ic1-1@1", computed("cap").example().expect("a start").id);
    let on_start = paper(&format!("cap?{script}\nopening"));
    assert!(on_start == paper(&format!("cap?example={start}&{script}")));
    assert!(on_start != paper(&format!("cap?{script}")));
    assert!(paper("cap\nopening") == paper("cap"));
}

#[test]
fn a_control_stretches_the_script_unless_perform_is_off() {
    let claim = "expect = with lat=500ms: event: read-start node=c2 at=2..60s";
    let chapter =
        |option| block(&format!("cap?mode=cp\nbare\nparams = latency\n{claim}\n{option}"));
    let html = expand(&chapter(""), HTML).expect("a true claim");
    assert!(!html.contains(" perform="));
    let keeps_times = OutputTarget { switches: &[KEEP_TIMES], ..HTML };
    for (option, book) in [("perform = false", HTML), ("", keeps_times)] {
        let errors = expand(&chapter(option), book).expect_err("a false claim");
        assert!(errors[0].message.contains("event: expected \"read-start"), "{errors:?}");
        let html = expand(&chapter(option).replace(claim, ""), book).expect("a block");
        assert!(html.contains(" perform=\"false\""));
    }
    expand(&chapter("perform"), keeps_times).expect("the block's own switch");
}
