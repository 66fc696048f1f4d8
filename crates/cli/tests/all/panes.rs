//! The link key `panes`, and the labels of a summary in the key `names`.

use crate::call::{Output, bivalent, call};
use content::lessons;
use figure::image::{self, PrintOptions};
use figure::panes::SUMMARY;
use figure::{Action, Entry, Figure, Frame};
use params::Link;
use scene::Scene;

const PHONE: Frame = Frame { width: 358.0, height: 300.0, view: 0, zoom: 1.0 };

/// A label of the largest length, without a place at which it could wrap.
const WIDE_LABEL: &str = "WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW";

fn entries_with_panes() -> Vec<&'static Entry> {
    let entries: Vec<_> = catalogue::ENTRIES.iter().filter(|it| !it.panes.is_empty()).collect();
    assert!(!entries.is_empty());
    entries.into_iter().copied().collect()
}

/// Computes a diagram's start with further keys, up to its moment.
fn opening(entry: &Entry, keys: &str) -> Figure {
    let link = format!("{}?{keys}", entry.id);
    let mut figure = entry.open(&Link::parse(&link).0);
    image::run_to_end(&mut figure);
    figure
}

fn pane_ids(figure: &Figure) -> Vec<&'static str> {
    figure.panes().iter().map(|pane| pane.id).collect()
}

fn render(arguments: &str) -> Output {
    let output = bivalent(&format!("render --no-link {arguments}"));
    assert_eq!(output.status, 0, "{}", output.err);
    output
}

fn height(svg: &str) -> f32 {
    svg.split(" height=\"").nth(1).and_then(|it| it.split('"').next()?.parse().ok()).expect(svg)
}

#[test]
fn the_key_stays_in_the_link_and_changes_neither_the_run_nor_its_moment() {
    for entry in entries_with_panes() {
        let (whole, part) = (opening(entry, ""), opening(entry, "panes=summary"));
        assert_eq!(part.warnings(), [], "{}", entry.id);
        assert_eq!(part.fingerprint(), whole.fingerprint());
        assert_eq!(lessons::opening_time(&part), lessons::opening_time(&whole));
        let link = Link::parse(&part.permalink(true).to_string()).0;
        assert_eq!(pane_ids(&entry.open(&link)), [SUMMARY]);
        let panes = whole.link(true).panes;
        assert_eq!(Link { panes, ..part.link(true) }, whole.link(true));
    }
}

#[test]
fn a_change_of_panes_keeps_the_playhead_and_a_change_of_settings_keeps_the_panes() {
    let mut figure = opening(&catalogue::modes::ENTRY, "");
    let before = (figure.now(), figure.fingerprint());
    figure.apply_action(&Action::Set("panes=summary".to_owned())).expect("a pane");
    assert_eq!((figure.now(), figure.fingerprint()), before);
    figure.adjust("lat", "30ms");
    assert_eq!(pane_ids(&figure), [SUMMARY]);
}

#[test]
fn a_link_that_was_encoded_twice_keeps_its_panes() {
    let figure = opening(&catalogue::modes::ENTRY, "panes=stage%252Csummary");
    assert_eq!((pane_ids(&figure), figure.warnings()), (vec!["stage", SUMMARY], &[][..]));
}

#[test]
fn a_target_opens_its_tab_and_a_static_image_has_all_panes() {
    let mut figure = opening(&catalogue::modes::ENTRY, "panes=stage,summary");
    let targets = |figure: &mut Figure, id| {
        let mut scene = Scene::default();
        figure.open_pane(id);
        figure.draw(PHONE, &mut scene);
        scene.hits.into_iter().map(|hit| hit.target).collect::<Vec<_>>()
    };
    let (mut own, of_stage) = (targets(&mut figure, SUMMARY), targets(&mut figure, "stage"));
    own.retain(|target| !of_stage.contains(target));
    let is_open = |figure: &Figure| -> Vec<_> {
        figure.pane_tabs(PHONE).iter().map(|tab| tab.is_open).collect()
    };
    assert_eq!(is_open(&figure), [true, false]);
    figure.open_pane_with(&own[..1], PHONE);
    assert_eq!(is_open(&figure), [false, true]);
    figure.open_pane_with(&[scene::Target::parse("n:Z")], PHONE);
    assert_eq!(is_open(&figure), [false, true]);
    let options = PrintOptions { size: (PHONE.width, PHONE.height), ..PrintOptions::default() };
    assert_eq!(image::print_scene(&mut figure, &options).panes.len(), 2);
}

#[test]
fn a_tab_is_named_after_a_group_only_if_it_has_no_pane_of_another() {
    let figure = opening(&catalogue::pacelc::ENTRY, "panes=pa,pc,el,ec,summary");
    let first_label = |width| figure.pane_tabs(Frame { width, ..PHONE })[0].label;
    assert_eq!([PHONE.width, 700.0].map(first_label), ["Partition", "Overview"]);
}

#[test]
fn a_width_stacks_the_panes_and_a_whole_size_scales_them() {
    let figure = opening(&catalogue::modes::ENTRY, "panes=stage,summary");
    let stacked = figure.stacked_height(0, 360.0).expect("panes");
    let at = |size: &str| height(&render(&format!("modes?panes=stage,summary --size {size}")).out);
    assert!(stacked > 400.0 && at("360") >= stacked, "{stacked}");
    assert!((at("360x300") - 300.0).abs() < 0.5);
}

#[test]
fn the_alt_text_describes_the_chosen_panes() {
    for entry in entries_with_panes() {
        let text = figure::alt_text(&opening(entry, "panes=summary"), 0, true);
        for pane in entry.panes {
            assert_eq!(text.contains(pane.about), pane.id == SUMMARY, "{text}");
        }
    }
}

#[test]
fn render_draws_a_label_and_warns_of_unknown_ids_and_of_a_text_that_is_cut_short() {
    let renamed = render("modes?panes=summary&names=normal:Zenith");
    assert!(renamed.out.contains(">Zenith<") && renamed.err.is_empty(), "{}", renamed.err);
    for (keys, warning) in [
        ("panes=tree".to_owned(), "The panes are: stage"),
        ("names=usual:Target".to_owned(), "no label \"usual\""),
        (format!("panes=summary&names=normal:{WIDE_LABEL}"), "label normal does not fit"),
    ] {
        let Output { err, .. } = render(&format!("modes?v=1&{keys} --size 360"));
        assert!(err.contains(warning), "{err}");
    }
}

#[test]
fn a_story_is_checked_for_its_labels() {
    let check = |panes: &str, text: &str| {
        let file = format!(
            "version = 1\n[[examples]]\ntitle = \"Modes\"\nlink = \"modes?panes={panes}\"\n\
             names.normal = \"{text}\"\nat = \"0.5s\"\ncaption = \"All is well.\""
        );
        call(&["story", "check", "-"], file.as_bytes()).err
    };
    assert_eq!(check(SUMMARY, "Target"), "");
    let cut = check(SUMMARY, WIDE_LABEL);
    assert!(cut.contains(":5: ") && cut.contains("label normal does not fit"), "{cut}");
    assert!(check("timeline", "Target").contains("no step shows the label normal"));
}

#[test]
fn a_scenario_keeps_its_panes_and_labels_and_shows_the_main_picture() {
    let entry = &catalogue::cap::ENTRY;
    let names = format!("{}:The words of my own book", entry.labels[0].id);
    let text = format!("cap?panes=summary&names={names}\nAlice writes 1 at A");
    let output = call(&["scenario", "-"], text.as_bytes());
    let link = Link::parse(output.out.lines().next().expect(&output.err)).0;
    assert_eq!((&*link.panes, link.view.as_deref()), (SUMMARY, Some(entry.views[0].id)));
    assert!(link.names.contains(&names), "{}", link.names);
}

/// Checks a story of one step strictly. `lines` has further keys.
fn check_story(link: &str, lines: &str) -> Output {
    let file = format!(
        "version = 2\n[[examples]]\ntitle = \"A title\"\nlink = \"{link}\"\n{lines}\n\
         caption = \"All is well.\""
    );
    call(&["story", "check", "-"], file.as_bytes())
}

#[test]
fn a_retired_label_is_reported_and_fails_no_command() {
    let outputs = [
        bivalent("run quorums?names=this-run:ours"),
        render("modes?panes=summary&names=this-run:ours"),
        render("modes?v=1&panes=summary&names=this-run:ours"),
        check_story("modes?panes=summary&names=this-run:ours", ""),
        check_story("modes?panes=summary", "names.this-run = \"ours\""),
    ];
    for Output { status, err, .. } in outputs {
        assert!(status == 0 && err.lines().count() == 1, "{err}");
        assert!(err.contains("no longer has the label this-run"), "{err}");
    }
}

#[test]
fn a_shared_link_keeps_its_labels_and_its_fingerprint() {
    let entry = &catalogue::modes::ENTRY;
    for names in ["this-run:ours", "normal:", "normal:Fast, but note: stale|Slow: no, never!"] {
        let shared = opening(entry, &format!("names={names}&panes=summary")).permalink(false);
        let (link, warnings) = Link::parse(&shared.to_string());
        assert_eq!((&*link.names, warnings), (names, Vec::new()));
        assert!(link.fingerprint.is_some() && link.fingerprint == shared.fingerprint, "{shared}");
        let mut figure = entry.open(&link);
        image::run_to_end(&mut figure);
        assert_eq!(figure.warnings(), []);
    }
}

#[test]
fn a_story_can_hide_labels_and_only_an_ambiguous_comma_is_refused() {
    let [first, second] = [0, 1].map(|index| catalogue::modes::ENTRY.labels[index].id);
    let check = |lines: &str| check_story("modes?panes=summary", lines);
    let hidden = check(&format!("names.{first} = \"\"\nnames.{second} = \"\""));
    assert_eq!((hidden.status, &*hidden.err), (0, ""));
    let punctuated = check("names.normal = \"Up, and so: ok\"");
    assert_eq!((punctuated.status, &*punctuated.err), (0, ""));
    let ambiguous = check("names.normal = \"Up, so: ok\"");
    assert!(ambiguous.status == 3 && ambiguous.err.contains("before a word and a colon"));
}

#[test]
fn a_story_with_a_cut_label_or_an_idle_control_passes_with_a_warning() {
    let long = format!("names.normal = \"{}\"", WIDE_LABEL.repeat(5));
    for (link, lines, warning) in [
        ("modes?panes=summary", &*long, "does not fit a picture that is 350 pixels wide"),
        ("quorums?panes=summary", "controls = [\"seed\"]", "controls: seed does not change"),
    ] {
        let Output { status, err, .. } = check_story(link, lines);
        assert!(status == 0 && err.contains(warning), "{err}");
    }
}
