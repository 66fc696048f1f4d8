//! Sketches in a book: their images, the claims about two runs, and linked words.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use mdbook_bivalent::{FigureCount, HostPage, OutputTarget, Site, expand, expand_in};
use std::cell::RefCell;

pub const HTML: OutputTarget<'static> = OutputTarget {
    html: true,
    site: Some(Site { from_root: "https://example.org/", depth: 0 }),
    folder: None,
    site_has_pages: true,
    site_links: false,
    switches: &[],
    figure_count: None,
    page: None,
    warnings: None,
    highlight_warnings: None,
    hints: None,
    chapter_number: 1,
    definition_lists: true,
};
pub const PAPER: OutputTarget<'static> = OutputTarget { html: false, ..HTML };

/// B is partitioned, and answers a read.
const RUN: &str = "cap?nodes=2&stored=on&clients=2&pace=manual&part=none&jitter=0&r=1&sync=0&w=1\
                   &ev=pB@0.9,ic2-0@1.1";
/// In the second run, a write finishes at A before that read.
pub const PAIR: &str = "against = &ev=pB@0.9,ic1-1@1,ic2-0@1.1\nobserver = B";

pub fn block(options: &str) -> String {
    format!("```bivalent\n{RUN}\nbare\n{options}\n```\n")
}

/// Returns the first error as `LINE: MESSAGE`, or an empty string.
fn error(chapter: &str) -> String {
    expand(chapter, HTML).err().map_or_default(|it| format!("{}: {}", it[0].line, it[0].message))
}

pub fn images(text: &str) -> Vec<String> {
    let decode = |rest: &str| {
        let data = rest.split([')', '"']).next().unwrap_or_default();
        String::from_utf8(STANDARD.decode(data).expect("base64")).expect("UTF-8")
    };
    text.split(";base64,").skip(1).map(decode).collect()
}

#[test]
fn a_pair_is_one_picture_of_its_outcome_with_a_narrow_version_in_html() {
    let chapter = block(&format!("{PAIR}\nrepeat\ntitles = Idle|Busy"));
    for (book, widths) in [(HTML, &[350, 640][..]), (PAPER, &[640])] {
        let images = images(&expand(&chapter, book).expect("a pair"));
        assert_eq!(images.len(), widths.len());
        for (svg, width) in images.iter().zip(widths) {
            for part in [">Idle<", ">Busy<", "stale<", &format!("viewBox=\"0 0 {width} ")] {
                assert!(svg.contains(part), "{part}: {svg}");
            }
        }
    }
    let early = expand(&chapter.replace("cap?", "cap?t=1.05&"), PAPER).expect("a pair");
    assert!(!images(&early)[0].contains("stale"));
}

#[test]
fn the_image_can_show_an_earlier_moment_than_the_outcome() {
    for (option, has_answer) in [("", true), ("image-at = 1.05s", false)] {
        let page = expand(&block(&format!("repeat\n{option}")), HTML).expect(option);
        assert_eq!(images(&page)[0].contains(">got 1<"), has_answer);
        assert!(!page.contains("image-at"));
    }
    for time in ["soon", "99s"] {
        assert!(error(&block(&format!("image-at = {time}"))).contains("is not a time in the run"));
    }
}

#[test]
fn a_translated_host_page_gets_both_images_as_files() {
    struct Page(RefCell<Vec<String>>);
    impl HostPage for Page {
        fn wants_images(&self, _: &str) -> bool {
            true
        }
        fn add_image(&self, svg: String) -> String {
            self.0.borrow_mut().push(svg);
            format!("{}.svg", self.0.borrow().len())
        }
    }
    let page = Page(RefCell::default());
    let chapter = format!("见[B](fig:n:B)\n{}", block(&format!("{PAIR}\ntitles = 甲|乙")));
    let html = expand_in(Some("zh-Hans"), &chapter, OutputTarget { page: Some(&page), ..HTML })
        .expect("a pair");
    assert!(
        html.starts_with("见<span ") && html.contains("srcset=\"2.svg\"><img loading="),
        "{html}"
    );
    // The site's content security policy forbids style attributes.
    assert!(!html.contains("style=") && page.0.take().iter().all(|svg| svg.contains(">乙<")));
}

#[test]
fn a_bare_figure_has_a_number_only_with_a_caption() {
    for book in [HTML, PAPER] {
        let count = FigureCount::default();
        let book = OutputTarget { figure_count: Some(&count), ..book };
        let plain = expand(&block("label = fig-a"), book).expect("a sketch");
        assert!(plain.contains(" id=\"fig-a\"") && !plain.contains("CAP: "), "{plain}");
        assert!(book.html || plain.contains("view=sketch"), "{plain}");
        assert!(expand(&block("caption = Two"), book).expect("a sketch").contains("Figure 1."));
    }
}

#[test]
fn claims_about_two_runs_are_checked() {
    for (claim, expected) in [
        ("indistinguishable: B", ""),
        ("distinguishable: A", ""),
        ("against: linearizable: violated", ""),
        ("with t=1.05: both: metric stale: = 0", ""),
        ("both: with w=2&sloppy=off: metric stale: = 0", ""),
        ("indistinguishable: B,A", "A can tell the runs apart at 1.002 s"),
        ("distinguishable: A,B", "B cannot tell the runs apart"),
        ("indistinguishable: Z", "\"Z\" is not a node"),
        ("with t=0.95: indistinguishable: B", "identical up to 0.95 s"),
        ("with ev=pB@0.9: indistinguishable: B", "identical"),
        ("with stored=off&t=1.05: indistinguishable: B", "B has received nothing"),
        ("with t=99: indistinguishable: B", "after the end"),
        ("both: linearizable: violated", "in the first run"),
        ("both: linearizable: holds", "in the second run"),
        ("against: metric stale: > 0\nexpect = with t=1.05: indistinguishable: B", "up to 1.05 s"),
    ] {
        let found = error(&block(&format!("{PAIR}\nexpect = {claim}")));
        let is_right = found.starts_with("6: expect: ") && found.contains(expected);
        assert!(if expected.is_empty() { found.is_empty() } else { is_right }, "{claim}: {found}");
    }
}

#[test]
fn the_keys_of_a_claim_about_the_first_run_need_not_fit_the_second() {
    let options = "against = cap?n=5&len=2s&ev=xE@1\nexpect = with n=3: metric stale: = 0";
    assert_eq!(error(&block(options)), "");
}

#[test]
fn a_second_run_without_an_observer_may_list_only_its_keys() {
    assert_eq!(error(&block("against = &w=2")), "");
}

#[test]
fn a_longer_order_with_the_same_inputs_is_indistinguishable() {
    let pair = "bivalence?player=hand&order=AB\nagainst = &order=CA,AB\nobserver = B";
    assert_eq!(error(&format!("```bivalent\n{pair}\nexpect = indistinguishable: B\n```\n")), "");
}

#[test]
fn the_options_of_a_pair_must_fit_together() {
    for (options, expected) in [
        ("observer = B", "4: observer needs the option against"),
        ("titles = a|b", "4: titles needs the option observer"),
        ("expect = indistinguishable: B", "4: expect: this claim needs a second run"),
        ("against = &ev=\nobserver = Z", "5: observer: The observer \"Z\""),
        ("against = &ev=\nobserver = B\nview = lanes", "6: observer needs the view sketch"),
    ] {
        let found = error(&block(options));
        assert!(found.starts_with(expected), "{found}");
    }
}

#[test]
fn a_word_becomes_a_span_except_in_code() {
    let prose = "[*B*](fig:n:B,cut\n\"observer\") `[x](fig:x)` [\\*](fig:?lat=9ms&r=2#a) [2][]";
    // The value 2 appears only after the last phrase.
    let rest = "\n[Write](fig:value:%3F?ev=ic1-1@1#a)\n\n[2]: fig:value:2 \"new\"\n";
    let chapter = format!("{prose}\n\n{}{rest}", block("label = a"));
    let live = "<span data-figure=\"bivalent-1-1\" data-highlight=\"n:B cut\" \
                data-look=\"observer\">*B*</span> `[x](fig:x)` \
                <span data-figure=\"bivalent-1-1\" data-set=\"lat=9ms&amp;r=2\">\\*</span> \
                <span data-figure=\"bivalent-1-1\" data-highlight=\"value:2\" \
                data-look=\"new\">2</span>";
    let printed = "<span class=\"bivalent-observer\">*B*</span> `[x](fig:x)` \
                   <span class=\"bivalent-word\">\\*</span> <span class=\"bivalent-new\">2</span>";
    for (book, expected) in [(HTML, live), (PAPER, printed)] {
        assert_eq!(expand(&chapter, book).expect("valid words").lines().next(), Some(expected));
    }
}

#[test]
fn a_wrong_word_fails_at_its_line() {
    for (link, expected) in [
        ("n:B#b", "has the label b"),
        ("n:B \"bold\"", "\"bold\" for the look"),
        ("?speed=1", "\"speed\" for a setting"),
        ("?lat=soon", "lat: "),
        ("n:B,value:2", "never shows \"value:2\""),
        ("", "expected a target"),
    ] {
        let found = error(&format!("One\n[word](fig:{link})\n{}", block("")));
        assert!(found.starts_with("2: fig: ") && found.contains(expected), "{link}: {found}");
    }
    assert!(error(&(block("") + "[B](fig:n:B)")).starts_with("6: fig: no figure follows"));
}

#[test]
fn the_example_of_the_manual_builds() {
    let manual = include_str!("../../../../docs/books.md");
    let example = manual.split("````").find(|part| part.contains("](fig:")).expect("an example");
    assert_eq!(error(example), "");
}

#[test]
fn the_link_or_an_option_selects_the_sequence_of_a_run_or_a_pair() {
    for options in ["", PAIR] {
        let in_link = block(options).replace("cap?", "cap?view=sequence&");
        for chapter in [in_link, block(&format!("{options}\nview = sequence"))] {
            let images = images(&expand(&chapter, HTML).expect("a sequence"));
            assert_eq!(images.len(), 2);
            assert!(images.iter().all(|svg| svg.contains("Client 2 at B: reads 1")), "{chapter}");
        }
    }
}

#[test]
fn some_bare_figures_keep_their_main_picture() {
    for id in ["pacelc", "guardian", "evidence"] {
        let draw = |option: &str| {
            images(&expand(&format!("```bivalent\n{id}\n{option}\n```\n"), HTML).expect(id))
        };
        // The picture of a bare figure stacks its panes, so it can differ from that of a whole figure.
        let entry = catalogue::ENTRIES.iter().find(|entry| entry.id == id).expect(id);
        let main_picture = format!("bare\nview = {}", entry.views[0].id);
        assert!(draw("bare") == draw(&main_picture), "{id}");
    }
}
