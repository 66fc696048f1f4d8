//! The frames of captioned animations, which the command and the browser share.

use figure::image;
use lab::slides::{Excerpt, Format, Slides, Story};
use machine::Time;
use scene::{Item, Scene};
use serde_json::{Value, json};

const LINK: &str =
    "cap?mode=ap&pace=manual&clients=2&part=none&len=2s&ev=pCD@0.5,ic1-1@0.6,ic2-0@1";

fn step(link: &str, ms: u64) -> Value {
    json!({ "link": link, "at": ms * 1_000, "highlight": [], "caption": "A caption." })
}

fn slides_of(story: &Value) -> Slides {
    let story = Story::from_json(&story.to_string()).expect("a story");
    Slides::of_story(&story, &Format::default()).expect("a known diagram")
}

fn frames(slides: &mut Slides) -> Vec<Scene> {
    (0..).map_while(|index| slides.draw(index)).collect()
}

/// Returns true if the scene has this text, with `bold` as its weight.
fn has_text(scene: &Scene, expected: &str, bold: bool) -> bool {
    let matches = |item: &Item| matches!(item, Item::Text { text, font, .. } if text == expected && font.bold == bold);
    scene.items.iter().any(matches)
}

/// Returns the text of the result's row for a run at a time.
fn result_at(link: &str, ms: u64) -> String {
    let (mut figure, _) = lab::open::link(link).expect("a known diagram");
    image::run_to_end(&mut figure);
    figure.seek(Time::ms(ms));
    format!("✗ {}", figure.report().headline.lines().0)
}

#[test]
fn a_story_opens_on_its_first_step_with_its_title_result_and_bold_words() {
    let mut first = step(LINK, 1_200);
    first["spans"] = json!([{ "text": "Bob reads " }, { "text": "nothing", "strong": true }]);
    let mut slides = slides_of(&json!({ "title": "A stale\nread", "steps": [first] }));
    let [scene] = &frames(&mut slides)[..] else { panic!("a single step has one frame") };
    let size = [scene.width, scene.height].map(|length| (length * slides.scale()).round() as u32);
    assert_eq!(size, [1280, 720]);
    for (text, bold) in [
        ("A stale read", true),
        ("1.20 s", false),
        (&result_at(LINK, 1_200), true),
        ("Bob reads", false),
        ("nothing", true),
        ("1 of 1", false),
    ] {
        assert!(has_text(scene, text, bold), "{text}");
    }
}

#[test]
fn a_story_shows_the_verdicts_that_it_has_chosen() {
    let has_violation = |verdicts: &str| {
        let story = json!({ "title": "", "verdicts": verdicts, "steps": [step(LINK, 1_200)] });
        let is_result =
            |item: &Item| matches!(item, Item::Text { text, .. } if text.starts_with("✗ "));
        frames(&mut slides_of(&story))[0].items.iter().any(is_result)
    };
    assert_eq!(
        ["linearizable", "available", "none", ""].map(has_violation),
        [true, false, false, false]
    );
}

#[test]
fn a_step_plays_from_the_previous_step_or_else_from_the_start_of_its_run() {
    let plays_from = |second: Value, time: &str| {
        let mut slides = slides_of(&json!({ "title": "", "steps": [step(LINK, 900), second] }));
        let durations = slides.durations_ms();
        assert_eq!(
            [durations[0], durations[1], durations[durations.len() - 1]],
            [1_600, 80, 3_600]
        );
        let scene = slides.draw(1).expect("a second frame");
        has_text(&scene, time, false) && has_text(&scene, "2 of 2", false)
    };
    assert!(plays_from(step(LINK, 1_200), "0.90 s"));
    assert!(plays_from(step(LINK, 600), "0.00 s"));
    assert!(plays_from(step("cap?v=1&len=2s", 1_200), "0.00 s"));
    let repeated = json!({ "title": "", "steps": [step(LINK, 900), step(LINK, 900)] });
    assert_eq!(slides_of(&repeated).durations_ms(), [1_600, 3_600]);
}

#[test]
fn a_run_opens_on_its_poster_and_then_plays_unless_its_view_is_timeless() {
    let animate = |link: &str, view: &str| {
        let (mut figure, _) = lab::open::link(link).expect("a known diagram");
        while figure.work(image::SLICE) {}
        let view = figure.entry().view_index(Some(view)).expect("a known view");
        let (from, to, poster) = (Time::ZERO, figure.end(), Time::ms(1_200));
        Slides::of_run(figure, Excerpt { view, zoom: 1.0, from, to, poster }, &Format::default())
    };
    let mut slides = animate(LINK, "cluster");
    let last = slides.durations_ms().len() - 1;
    let [poster, start, end] = [0, 1, last].map(|index| slides.draw(index).expect("a frame"));
    assert!(has_text(&poster, "1.20 s", false) && has_text(&poster, slides.entry().title, true));
    assert!(has_text(&poster, &result_at(LINK, 1_200), true));
    assert!(has_text(&start, "0.00 s", false) && has_text(&end, "2.00 s", false));
    assert_eq!(animate(LINK, "runs").durations_ms().len(), 1);
}

#[test]
fn a_story_without_steps_or_with_an_unknown_diagram_is_refused() {
    let error = |steps: Value| {
        let story = Story::from_json(&json!({ "title": "", "steps": steps }).to_string());
        story
            .and_then(|story| Slides::of_story(&story, &Format::default()))
            .err()
            .map(|it| it.to_string())
    };
    assert_eq!(error(json!([])).as_deref(), Some("the story has no step"));
    let unknown = error(json!([step("nowhere", 0)]));
    assert!(unknown.is_some_and(|it| it.starts_with("unknown diagram \"nowhere\"; expected")));
    assert!(error(json!([7])).is_some_and(|it| it.starts_with("the story cannot be read")));
}
