//! The tasks of the diagrams' pages: starting, solving and replaying them, and their stored
//! progress.

use crate::reader::{Reader, SLIDE_TO};
use content::lessons::{self, Move, Task};
use figure::{Clock, Entry};
use params::Link;
use sampling::cases;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme};
use suite::site;

/// A script that sets a control in the side panel. It returns false if the control is hidden.
const SET_CONTROL: &str = "const [id, value] = arguments; \
    const row = document.querySelector(`.side > .controls [data-see='control:${id}']`); \
    if (!row?.checkVisibility()) return false; \
    const input = row.querySelector(`[type=radio][value='${value}'], [type=text], select, [type=checkbox]`); \
    if (input.type === 'checkbox') input.checked = value === 'on'; \
    else if (input.type !== 'radio') input.value = value; \
    input.dispatchEvent(new Event('change')); \
    return true";

/// Keeps the page's current player in `window.player`.
const EXPOSE_PLAYER: &str = "const { Player } = await imported(arguments[0], `${document.body.dataset.live}.js`); \
    const { report } = Player.prototype; \
    Player.prototype.report = function () { window.player = this; return report.call(this); }";

/// Returns a point in the window at which a click hits the target.
const LOCATE_TARGET: &str = "const { left, top, width, height } = document.querySelector('canvas').getBoundingClientRect(); \
    const points = []; \
    for (let y = 1; y < height; y += 3) for (let x = 1; x < width; x += 3) \
      if (player.hit(x, y, false)?.target === TARGET) points.push([left + x, top + y]); \
    return points[points.length >> 1]";

impl Reader {
    fn with_reduced_motion() -> Self {
        let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
        Self::blank(&BrowserConfig { reduced_motion: true, ..config })
    }

    fn open_tasks(&self, id: &str) {
        self.open_page(&format!("{id}/"));
        self.wait_for_text(".try", "tasks");
        self.run_async(EXPOSE_PLAYER, &[json!(site::url())]);
        self.click(".try");
    }

    fn start_task(&self, task: &Task) {
        self.click(&format!("[data-task={}]", task.id));
        self.wait_for_text(".task", &task.goal);
    }

    /// Moves the playhead once the run is computed.
    fn seek_when_computed(&self, microseconds: u64) {
        let script = format!(
            "{SLIDE_TO} const goal = Math.min({microseconds}, player.end()); \
             if (player.computed() < player.end()) return false; \
             if (Math.abs(player.now() - goal) < 1000) return true; \
             slideTo(goal)"
        );
        self.wait_for("the playhead", &script);
    }

    fn click_target(&self, target: &str, choice: &str) {
        let point =
            self.wait_for(target, &LOCATE_TARGET.replace("TARGET", &json!(target).to_string()));
        let script = "return player.menu(arguments[0]).some(item => item.direct)";
        let is_direct = self.run(script, &[json!(target)]) == json!(true);
        self.drag(&[(point[0].as_f64().expect("x"), point[1].as_f64().expect("y"))]);
        if !is_direct {
            self.reveal_in_menu(choice);
            self.press_button_in(".menu", choice);
        }
        self.run_async("await new Promise(done => setTimeout(done, 30))", &[]);
    }

    fn press_button_in(&self, css: &str, label: &str) {
        let script = format!(
            "const el = [...document.querySelectorAll('{css} button')] \
               .find(el => el.checkVisibility() && el.textContent === {}); \
             el?.click(); \
             return Boolean(el)",
            json!(label)
        );
        self.wait_for(label, &script);
    }

    fn solve_task(&self, entry: &Entry, task: &Task) {
        let mut moment = entry.open(&Link::parse(&task.start).0).opened().moment.unwrap_or(0);
        for step in &task.solution {
            // An action plays on to its consequence, so return to the solution's own time.
            if entry.clock == Clock::Time {
                self.seek_when_computed(moment);
            }
            match step {
                Move::Set(id, value) => {
                    let is_shown = self.run(SET_CONTROL, &[json!(id), json!(value)]);
                    assert_eq!(is_shown, json!(true), "{}, {}: {id}", entry.id, task.id);
                }
                Move::Play(to) => {
                    moment = to.as_us();
                    self.seek_when_computed(moment);
                }
                Move::Choose(target, choice) => self.click_target(target, choice),
                Move::Press(label) => self.press_button_in(".acts", label),
                Move::View(id) => {
                    let view = entry.views.iter().find(|view| view.id == id).expect(id);
                    self.press_named(view.label);
                    self.wait_for_view(view.label);
                }
            }
        }
        self.wait_for_text(".task.completed", &task.success);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_task_can_be_solved_with_the_controls_that_it_shows() {
    let reader = Reader::with_reduced_motion();
    for entry in cases(suite::runs::selected(), 2) {
        reader.open_tasks(entry.id);
        for (solved, task) in lessons::of(entry.id).tasks.iter().enumerate() {
            eprintln!("{}, {}", entry.id, task.id);
            reader.start_task(task);
            assert_eq!(reader.count(".tasks .done"), solved);
            reader.solve_task(entry, task);
        }
        let all = lessons::of(entry.id).tasks.len();
        reader.wait_for_text(".try", &format!("{all} of {all} tasks done"));
        assert_eq!(reader.console_errors(), [""; 0], "{}", entry.id);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_solved_task_lists_the_changes_and_its_progress_and_link_persist() {
    let (entry, tasks) = (lab::open::entry("cap").expect("cap"), &lessons::of("cap").tasks);
    let reader = Reader::with_reduced_motion();
    reader.open_tasks("cap");
    reader.start_task(&tasks[0]);
    reader.assert_no_errors("with a task");
    reader.solve_task(entry, &tasks[0]);
    reader.wait_for_text(".task .detail", "Your changes: ");
    reader.assert_no_errors("with a completed task");
    let (solved, changes) = (reader.run_hash(), reader.text(".task .detail"));
    reader.reload();
    reader.wait_for_text(".task.completed .detail", &changes);
    reader.press_named("Start the next task");
    reader.wait_for_text(".task", &tasks[1].goal);
    reader.run("history.back()", &[]);
    reader.wait_for_text(".task.completed .detail", &changes);
    // Its link alone shows the task as solved too.
    reader.open_anew(&reader.shared_link());
    reader.wait_for_text(".task.completed", &tasks[0].success);

    reader.open_tasks("cap");
    assert_eq!(reader.count(".tasks .done"), 1);
    assert_ne!(reader.run_hash(), solved);
    reader.start_task(&tasks[0]);
    reader.click("a.replay");
    reader.wait_for_text(".task.completed", &tasks[0].success);
    assert_eq!(reader.run_hash(), solved);
    reader.wait_for_text(".try", "1 of");
    reader.start_task(&tasks[0]);
    reader.press_named("Reset the tasks");
    assert_eq!(reader.count(".tasks .done, a.replay:not([hidden])"), 0);
    reader.press_named("Leave the tasks");
    assert!(!reader.is_shown(".task"));
    reader.wait_for_text(".try:focus", "task");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_correct_setting_plays_to_its_consequence_and_pauses() {
    let entry = lab::open::entry("quorums").expect("quorums");
    let reader = Reader::on_desktop("quorums/");
    reader.open_tasks(entry.id);
    reader.solve_task(entry, &lessons::of(entry.id).tasks[0]);
    let is_paused = "return document.querySelector('.play').ariaLabel === 'Play' \
                     && player.now() < player.end()";
    reader.wait_for("a pause before the end", is_paused);
    let bottom = "return document.querySelector('.playback').getBoundingClientRect().bottom";
    assert!(reader.number(&format!("{bottom} + scrollY - innerHeight")) <= 0.0);

    reader.click("a.replay");
    reader.wait_for("the replay", "return document.querySelector('.play').ariaLabel === 'Pause'");
    reader.wait_for("a pause at the solution", is_paused);
    assert!(reader.is_shown(".task.completed"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_example_ends_the_task_and_brings_back_the_usual_controls() {
    let lesson = lessons::of("cap");
    let reader = Reader::with_reduced_motion();
    reader.open_tasks("cap");
    reader.press_named("Leave the tasks");
    let controls = "return [...document.querySelectorAll('.side > .controls > .row')] \
                    .map(row => row.dataset.see)";
    let usual = reader.run(controls, &[]);
    reader.click(".try");
    reader.start_task(lesson.tasks.iter().find(|task| !task.controls.is_empty()).expect("a task"));
    assert_ne!(reader.run(controls, &[]), usual);
    reader.press_named(&lesson.first_example().title);
    reader.wait_for_text(".caption", &lesson.first_example().steps()[0].caption);
    assert!(!reader.is_shown(".task"));
    reader.press_named("Whole diagram");
    assert_eq!(reader.run(controls, &[]), usual);
    assert_eq!(reader.count(".tasks .done"), 0);
}
