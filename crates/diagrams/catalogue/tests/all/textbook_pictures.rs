//! The detailed views show the point of a textbook's scenario.

use crate::agreeing_texts::picture;
use crate::helpers::{amount, run};
use figure::{CueKind, Frame};
use machine::Time;
use scene::Scene;

const READ_REPAIR: &str = "cap?n=3&stored=on&pace=manual&part=none&jitter=0&sloppy=off&sync=0&\
                           ev=xC@0.9,ic1-1@1,rC@1.2,ic2-0@1.3";

#[test]
fn a_new_old_inversion_is_marked_but_is_not_counted_as_stale() {
    let mut figure =
        run("quorums?n=3&r=2&w=3&wb=never&stored=on&pace=manual&jitter=0&len=2s&timeout=2s&\
         ev=ic1-1@1,l18-400@1.05,l19-400@1.05,ic2-0@1.1,ic3-0@1.2,l31-100@1.23");
    assert!(amount(&figure, "stale") < 1.0);
    figure.seek(Time::ms(1_300));
    for view in [figure.entry().views[0].id, "lanes"] {
        let texts = picture(&mut figure, view);
        assert_eq!(texts.matches("older").count(), 1, "{view}: {texts}");
    }
}

#[test]
fn every_inverted_read_is_marked_and_no_other_read() {
    let figure = run(
        "cap?n=3&r=1&w=3&stored=on&pace=manual&part=none&sloppy=off&sync=0&repair=off&timeout=9s&\
         ev=qAC@0.9,ic1-1@1,ic3-0@1.1,ic2-0@1.2,ic3-0@1.3,ic2-0@1.4,ic3-0@1.5",
    );
    let narration = figure.narration();
    let old = narration.cues.iter().filter(|cue| cue.kind == CueKind::StaleRead);
    assert_eq!(old.map(|cue| cue.at).collect::<Vec<_>>(), [1_304, 1_504].map(Time::ms));
}

#[test]
fn reads_of_another_key_do_not_make_a_correct_read_look_inverted() {
    let narration = run("pacelc?store=follower&values=increasing&seed=656").narration();
    let first = narration.cues.iter().find(|cue| cue.kind == CueKind::ReadResult).expect("a read");
    assert!(first.text.contains("returns a fresh value"), "{}", first.text);
}

#[test]
fn read_repair_has_a_caption_and_a_label() {
    let mut figure = run(READ_REPAIR);
    let caption = "Read repair: B sends the newer value of x to C.";
    assert!(figure.narration().cues.iter().any(|cue| cue.text == caption));
    figure.seek(Time::ms(1_400));
    assert!(picture(&mut figure, "lanes").contains("repair x = 2"));
}

#[test]
fn an_idle_client_has_a_lane_only_where_it_can_be_clicked() {
    let mut figure = run(READ_REPAIR);
    for (print, clients) in [(false, 3), (true, 2)] {
        let mut scene = Scene { print, ..Scene::default() };
        figure.draw(Frame { width: 700.0, height: 400.0, view: 1, zoom: 1.0 }, &mut scene);
        assert_eq!(scene.hits.iter().filter(|hit| hit.symbol == "client").count(), clients);
    }
}

#[test]
fn figure_8_shows_the_entry_on_the_crashed_leaders_disk() {
    let mut figure =
        run("guardian?guard=own-term&pace=manual&jitter=0%&len=2s&seed=19&ev=pAB@0.59,ic1-1@0.6,\
         xA@0.63,h@0.802,pE@0.802,xE@0.812,rA@0.812,h@1.122,pAB@1.122,rE@1.122");
    figure.seek(Time::ms(1_120));
    let logs = picture(&mut figure, "logs");
    assert!(logs.contains("no-op\nterm 2\nkept on disk"), "{logs}");
    assert!(logs.contains("not known committed") && !logs.contains("uncommitted"), "{logs}");
    let main = figure.entry().views[0].id;
    let texts = picture(&mut figure, main);
    assert!(
        texts.contains("entry 2") && !texts.contains("has it") && !texts.contains("empty"),
        "{texts}"
    );
}
