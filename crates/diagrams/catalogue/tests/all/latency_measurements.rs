//! The pictures and the result of `latency` show each read with its qualifiers.

use crate::agreeing_texts::picture;
use crate::first_screen::draw;
use crate::helpers::run;
use figure::Figure;
use machine::Time;
use scene::Item;

const START: &str = "latency?v=1&writes=local&pace=manual&values=ordered&timeout=600ms&tries=5&\
                     len=4.5s&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.1";

fn count(texts: &str, text: &str) -> usize {
    texts.lines().filter(|line| *line == text).count()
}

fn circles(figure: &mut Figure) -> usize {
    let items = draw(figure, 0, (902.0, 460.0)).items;
    items.iter().filter(|item| matches!(item, Item::Circle { .. })).count()
}

#[test]
fn a_failed_read_has_no_point_in_the_summary() {
    let all = circles(&mut run(&format!("{START}&panes=summary")));
    for (settings, failures) in [("loss=46%", 4), ("scale=340", 1)] {
        let mut figure = run(&format!("{START}&panes=summary&{settings}"));
        let texts = picture(&mut figure, "curve");
        assert_eq!(count(&texts, "failed"), failures, "{texts}");
        assert_eq!(circles(&mut figure), all - failures, "{settings}");
    }
}

#[test]
fn the_summary_names_the_loss_and_the_retries() {
    let texts = picture(&mut run(&format!("{START}&panes=summary&level=causal&loss=28%")), "curve");
    assert_eq!(count(&texts, "Measured with 28 % message loss"), 1, "{texts}");
    assert!(texts.contains("1.2 s, 2 retries"), "{texts}");
}

#[test]
fn a_value_that_the_answering_leader_wrote_did_not_have_to_arrive() {
    let cues = run(&format!("{START}&level=primary&crash=60")).narration().cues;
    let own = cues.iter().find(|cue| cue.text.contains("The leader read is fresh")).expect("a cue");
    assert!(own.text.contains("wrote") && !own.text.contains("to arrive"), "{}", own.text);
}

#[test]
fn the_picture_and_the_result_of_a_moving_client_describe_the_same_read() {
    for (level, seconds) in [("eventual", 6), ("eventual", 12), ("ryw", 6), ("ryw", 12)] {
        let mut figure =
            run(&format!("latency?v=1&level={level}&writes=local&move=on&panes=stage"));
        figure.seek(Time::s(seconds));
        assert_eq!(figure.report().headline.title.replace('\u{a0}', " "), "Your reads take 166 ms");
        let texts = picture(&mut figure, "curve");
        assert_eq!(count(&texts, "166 ms"), 1, "{level} at {seconds} s: {texts}");
    }
}
