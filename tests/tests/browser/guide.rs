//! The guide under the picture: its steps, its question and its end.

use crate::reader::Reader;
use content::lessons::{self, Step};
use sampling::cases;
use serde_json::json;
use suite::browser::{BrowserConfig, Capability, Screen, Theme};
use suite::site;

/// Lists the faults of a screen with an open question.
const QUESTION_FAULTS: &str = "const box = css => document.querySelector(css).getBoundingClientRect(); \
    const range = document.querySelector('.track input'); \
    const playhead = 9 + range.value / range.max * (box('.track').width - 18); \
    const marks = [...document.querySelectorAll('.marks :is(.ticks, .cuts)')].map(el => el.getBBox()); \
    const chart = [...document.querySelectorAll('.chart-slot, .chart-slot *')]; \
    const faults = { \
      'a mark is ahead': document.querySelector('.marks').checkVisibility() && marks.some(({ x, width }) => x + width > playhead + 1), \
      'the chart is shown': chart.some(el => el.checkVisibility({ visibilityProperty: true })), \
      'answers cover the playback bar': box('.answers').bottom > box('.playback').top + 1, \
      'playback is off the screen': box('.playback').bottom + scrollY > innerHeight, \
    }; \
    return Object.keys(faults).filter(name => faults[name])";

impl Reader {
    /// Waits until the page shows a step: its caption, its moment and its view.
    pub fn wait_for_step(&self, step: &Step) {
        self.wait_for_text(".caption .serif", &step.caption);
        self.wait_until("a pause at the step", || {
            let distance =
                self.ask_player(&format!("Math.abs(player.now() - {})", step.at.as_us()));
            distance.as_f64().is_some_and(|it| it < 1000.0)
                && self.run("return document.querySelector('.play').ariaLabel", &[]) != "Pause"
        });
        let (link, _) = params::Link::parse(&step.link);
        let entry = lab::open::entry(&link.diagram).expect("a diagram");
        let view = entry.view_index(step.view.as_deref()).expect("a view");
        self.wait_for_view(entry.views[view].label);
    }

    /// Waits until the row of steps marks the step with this number.
    pub fn wait_for_mark(&self, number: usize) {
        let mark = format!(".step-row [aria-current=step] [data-number='{number}']");
        self.wait_until("the step's mark", || self.count(&mark) > 0 && self.is_shown(&mark));
    }

    /// Follows the guide of a page from its opening to its last step, and predicts wrongly.
    fn follow_guide(&self, id: &str) {
        let example = lessons::of(id).first_example();
        self.open_page(&format!("{id}/"));
        self.wait_for_step(&example.opening());
        assert!(self.address().ends_with(&format!("{id}/")), "{}", self.address());
        let steps = example.steps();
        self.press_named(&format!("Explain it in {} steps", steps.len()));
        for (index, step) in steps.iter().enumerate() {
            self.wait_for_mark(index + 1);
            self.wait_for_step(step);
            if let Some(question) = &step.question {
                self.wait_for_text(".caption", &question.text);
                assert_eq!(self.run(QUESTION_FAULTS, &[]), json!([]), "{id}");
                let wrong = question.answers.iter().position(|it| *it != question.correct);
                self.click(&format!(
                    ".answers button:nth-child({})",
                    wrong.expect("a wrong answer") + 1
                ));
                self.wait_for_text(".outcome", &format!("The answer is: {}", question.correct));
            } else if index + 1 < steps.len() {
                self.press_named("Next");
            }
        }
        let last = steps.last().expect("a step");
        assert_eq!(self.run_hash(), suite::runs::native_hash(&last.link), "{id}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_guide_plays_to_each_step_asks_a_question_and_ends_with_a_task() {
    let reader = Reader::on_desktop("quorums/");
    reader.follow_guide("quorums");
    reader.assert_no_errors("at the last step");
    let steps = lessons::of("quorums").first_example().steps();
    reader.press_named(&format!("Step {} of", steps.len() - 1));
    reader.wait_for_step(&steps[steps.len() - 2]);
    // This step has one control, and its caption replaces the result.
    assert_eq!(reader.count(".playback .row[data-see='control:r']"), 1);
    assert_eq!(reader.count(".playback .row"), 1);
    assert!(!reader.is_shown(".headline"));
    reader.press_named("Next");
    reader.wait_for_step(&steps[steps.len() - 1]);

    reader.press_named("Try it yourself");
    let task = &lessons::of("quorums").tasks[0];
    reader.wait_for_text(".task", &task.goal);
    reader.press_named("Show a hint");
    reader.wait_for_text(".task", &task.hints[0]);
    reader.assert_no_errors("with a task");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_guide_can_be_followed_with_reduced_motion_and_completes_no_task() {
    let reader = Reader::without_motion("cap/");
    for entry in cases(suite::runs::selected(), 3) {
        reader.follow_guide(entry.id);
        reader.press_named("Try it yourself");
        reader.wait_for_text(".task", "Task 1 of");
        assert_eq!(reader.count(".tasks .done"), 0, "the guide of {} completes a task", entry.id);
        assert_eq!(reader.console_errors(), [""; 0], "{}", entry.id);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_touch_screen_is_asked_for_a_tap() {
    if !Capability::Touch.is_supported() {
        return;
    }
    let reader = Reader::blank(&BrowserConfig::new(Screen::PHONE, Theme::Light));
    reader.open_page("cap/");
    let hint = "const { Player } = await imported(arguments[0], 'cap.js'); \
                return new Player('cap').schema().hint";
    let hint = reader.run_async(hint, &[json!(site::url())]);
    assert!(hint.as_str().is_some_and(|hint| hint.starts_with("Tap a replica")), "{hint}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_example_opens_at_its_first_step_and_back_leaves_it() {
    let reader = Reader::on_desktop("quorums/?seed=99&t=1");
    let example = &lessons::of("quorums").examples[1];
    reader.press_named(&example.title);
    reader.wait_for_text(".presets [aria-current=true]", &example.title);
    reader.wait_for_text(".step-row", &example.title);
    reader.wait_for_step(&example.steps()[0]);
    reader.run("history.back()", &[]);
    reader.wait_for("the previous run", "return location.search.includes('seed=99')");
    assert_eq!(reader.count(".presets [aria-current=true]"), 0);

    // A link to the example's run without a time opens at the example's moment too.
    reader.open_page(&format!("quorums/?{}", example.query()));
    reader.wait_for_step(&example.opening());
}
