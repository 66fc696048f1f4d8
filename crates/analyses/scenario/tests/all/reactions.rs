//! The playhead and the playback after a reader's change, in each kind of timing. The tests are in
//! this crate because one of the kinds needs the compiler of scenarios.

use crate::sliders::live;
use figure::{Action, Change, Director, Figure, PlaybackCommand, PlaybackState, Reaction};
use machine::Time;

/// A run with random requests.
const PLAIN: &str = "cap?v=1&len=6s&t=0.7";

/// A run whose read must wait for its write on a slow network.
const SCRIPT: &str = "cap?nodes=2&r=1&w=2&pace=manual&part=none&jitter=0&values=ordered&sync=0\
                      &timeout=5s&homes=A.B&len=3s&ev=ic1-1@0.1,ic2-0@0.4&t=0.7";
const SCRIPT_EV: &str = "ic1-1@0.1,ic2-0@0.4";

/// The playhead of these runs and of the scenario.
const START: Time = Time::ms(700);

/// A run that counts steps, at its end.
const STEPS: &str = "bivalence?v=2&len=36&t=36";

const CONTROL: Change<'_> = Change::Control("lat", "300ms");
const SETTING: Change<'_> = Change::Setting("lat", "300ms");
const PHRASE: Change<'_> = Change::Phrase("lat=300ms");

/// Changes the state of a paused page.
type Page = fn(&mut PlaybackState);

const PAUSED: Page = |_| {};
const PLAYING: Page = |state| state.is_playing = true;
const CYCLE: Page = |state| state.director = Director::Cycle;
const TIMELESS: Page = |state| state.is_timeless = true;
const REDUCED_MOTION: Page = |state| state.reduces_motion = true;

fn scenario_link() -> String {
    let record = include_str!("../../../../../tests/compatibility/link-with-text.txt");
    format!("{}&t=0.7", record.lines().next().expect("a link"))
}

fn pair(link: &str, against: &str) -> Figure {
    let mut figure = live(link);
    figure.pair_with(live(&figure::second_link(link, against)), "B", "");
    while figure.work(4_096) {}
    figure
}

fn react(figure: &mut Figure, change: Change<'_>, page: Page) -> Reaction {
    let moment = figure.now();
    let mut state = PlaybackState { moment, intended_moment: moment, ..PlaybackState::default() };
    state.director = Director::Author;
    page(&mut state);
    figure.react(change, state)
}

/// Returns the moment and the command after a change without a warning.
#[track_caller]
fn after(figure: &mut Figure, change: Change<'_>, page: Page) -> (Time, PlaybackCommand) {
    let Reaction { warning, moment, command, .. } = react(figure, change, page);
    assert_eq!(warning, None);
    (moment, command)
}

fn at(moment: Time) -> (Time, PlaybackCommand) {
    (moment, PlaybackCommand::Keep)
}

fn set(query: &str) -> Action {
    Action::Set(query.to_owned())
}

#[test]
fn a_control_moves_a_plain_run_to_its_finding() {
    let mut figure = live(PLAIN);
    let reaction = react(&mut figure, CONTROL, PAUSED);
    assert_eq!(reaction, Reaction { moment: figure.now(), ..Reaction::default() });
    assert!(reaction.moment > START && figure.report().caption.is_some());
    assert_eq!(after(&mut live(PLAIN), PHRASE, PAUSED), at(reaction.moment));
    assert_eq!(after(&mut live(PLAIN), SETTING, PAUSED), at(START));
}

#[test]
fn a_control_or_a_phrase_stretches_a_script_unless_the_figure_keeps_its_times() {
    let mut figure = live(SCRIPT);
    assert_eq!(after(&mut figure, CONTROL, PAUSED), at(Time::ms(1_848)));
    assert_eq!(figure.link(false).ev, "ic1-1@0.1,ic2-0@0.888");
    assert_eq!(after(&mut figure, Change::Control("lat", "20ms"), PAUSED), at(START));
    assert_eq!(figure.link(false).ev, SCRIPT_EV);
    assert_eq!(after(&mut live(SCRIPT), PHRASE, PAUSED), at(Time::ms(1_848)));
    for (change, keeps_times) in [(SETTING, false), (PHRASE, true)] {
        let mut figure = live(SCRIPT);
        if keeps_times {
            figure.keep_times();
        }
        assert_eq!(after(&mut figure, change, PAUSED), at(START), "{change:?}");
        assert_eq!(figure.link(false).ev, SCRIPT_EV, "{change:?}");
        assert_eq!(figure.param_value("lat").as_deref(), Some("300ms"), "{change:?}");
    }
}

#[test]
fn every_change_of_settings_moves_a_scenario_to_its_outcome() {
    let link = scenario_link();
    for change in [CONTROL, SETTING, PHRASE] {
        for mut figure in [live(&link), pair(&link, "&r=2")] {
            assert_eq!(after(&mut figure, change, PAUSED), at(Time::ms(2_220)), "{change:?}");
            assert!(figure.link(false).scenario.is_some(), "{change:?}");
        }
        for page in [PLAYING, CYCLE] {
            assert_eq!(after(&mut live(&link), change, page), at(START), "{change:?}");
        }
    }
}

#[test]
fn an_intervention_ends_the_scenarios_of_a_pair_but_not_the_pair() {
    let mut figure = pair(&scenario_link(), "&r=2");
    react(&mut figure, Change::Action(&Action::Intervene("xA".to_owned())), PAUSED);
    assert_eq!(after(&mut figure, CONTROL, PAUSED), at(START));
    for run in [&figure, figure.partner().expect("a pair")] {
        assert_eq!(run.link(false).scenario, None);
        assert!(run.link(false).ev.contains("xA@0.7"));
    }
}

#[test]
fn a_pair_keeps_its_playhead_and_only_a_phrase_replaces_its_difference() {
    for (change, latency) in [(CONTROL, "5ms"), (SETTING, "5ms"), (PHRASE, "300ms")] {
        let mut figure = pair(SCRIPT, "&lat=5ms");
        assert_eq!(after(&mut figure, change, PAUSED), at(START), "{change:?}");
        assert_eq!(figure.link(false).ev, SCRIPT_EV, "{change:?}");
        let second = figure.partner().expect("a pair").param_value("lat");
        assert_eq!(second.as_deref(), Some(latency), "{change:?}");
    }
}

#[test]
fn a_reader_who_is_watching_goes_on_watching() {
    let after_short_run: Page = |it| (it.is_playing, it.intended_moment) = (true, Time::s(2));
    for link in [PLAIN, SCRIPT] {
        for page in [PLAYING, CYCLE] {
            assert_eq!(after(&mut live(link), CONTROL, page), at(START), "{link}");
        }
        assert_eq!(after(&mut live(link), CONTROL, after_short_run), at(Time::s(2)), "{link}");
        assert_eq!(after(&mut live(link), SETTING, after_short_run), at(START), "{link}");
    }
}

#[test]
fn the_interventions_of_a_phrase_restart_only_a_playing_figure() {
    let repeating: Page = |state| (state.is_playing, state.director) = (true, Director::Cycle);
    for link in [SCRIPT, &scenario_link()] {
        let crash = |page| after(&mut live(link), Change::Phrase("ev=xA@1"), page);
        assert_eq!([crash(PAUSED), crash(CYCLE)], [at(START); 2]);
        assert_eq!(crash(PLAYING), at(Time::ZERO));
        assert_eq!(crash(repeating), (Time::ZERO, PlaybackCommand::RestartCycle));
    }
}

#[test]
fn an_action_plays_to_its_effect() {
    use PlaybackCommand::{ContinueCycle, Keep, PlayToConsequence, PlayToRepresentativeTime};
    let (crash, later) = (Action::Intervene("xA".to_owned()), Time::ms(900));
    for (action, page, expected) in [
        (crash.clone(), PAUSED, (START, PlayToConsequence)),
        (crash.clone(), CYCLE, (START, ContinueCycle)),
        (crash.clone(), TIMELESS, (START, Keep)),
        (set("ev=xA@1"), PAUSED, (Time::ZERO, PlayToRepresentativeTime)),
        (set("ev=xA@1"), CYCLE, (START, Keep)),
        (set("ev=xA@1&t=0.9"), PAUSED, (later, PlayToConsequence)),
        (set("ev=xA@1&t=0.9"), CYCLE, (later, ContinueCycle)),
        (set("lat=300ms"), PAUSED, (Time::ms(1_848), Keep)),
        (Action::Seek("900000".to_owned()), PAUSED, (later, Keep)),
    ] {
        assert_eq!(after(&mut live(SCRIPT), Change::Action(&action), page), expected, "{action:?}");
    }
    let mut figure = live(SCRIPT);
    figure.seek(figure.end());
    // A crash at the end extends the run.
    assert_eq!(after(&mut figure, Change::Action(&crash), PAUSED), (Time::s(3), PlayToConsequence));
}

#[test]
fn an_action_is_refused_only_if_it_has_a_warning_and_no_effect() {
    let impossible = Action::Intervene("xZ".to_owned());
    for (action, is_refused) in [(impossible, true), (set("nodes=9"), true), (set("n=999"), false)]
    {
        let reaction = react(&mut live(SCRIPT), Change::Action(&action), PAUSED);
        assert!(reaction.warning.is_some(), "{action:?}");
        assert_eq!(reaction.is_refused, is_refused, "{action:?}");
    }
}

#[test]
fn a_setting_replays_the_steps_for_a_reader_who_saw_their_end() {
    let (end, longer) = (Time::s(36), Change::Setting("len", "60"));
    let command = PlaybackCommand::Replay(Time::ZERO);
    let replay = Reaction { moment: end, glides: true, command, ..Reaction::default() };
    assert_eq!(react(&mut live(STEPS), longer, PAUSED), replay);
    assert_eq!(after(&mut live(STEPS), longer, |state| state.is_preview = true), at(end));
    assert_eq!(after(&mut live(STEPS), longer, CYCLE), at(end));
    assert_eq!(after(&mut live(STEPS), Change::Setting("len", "36"), PAUSED), at(end));
    assert_eq!(after(&mut live("bivalence?v=2&len=36&t=34"), longer, PAUSED), at(Time::s(34)));
}

#[test]
fn steps_do_not_play_while_the_caption_explains_the_change() {
    let (longer, moment) = (Change::Control("len", "60"), Time::s(58));
    let finding = Reaction { moment, glides: true, shows_at_once: true, ..Reaction::default() };
    for page in [PAUSED, PLAYING] {
        assert_eq!(react(&mut live(STEPS), longer, page), finding);
    }
    let in_cycle = Reaction { moment: Time::s(36), glides: true, ..Reaction::default() };
    assert_eq!(react(&mut live(STEPS), longer, CYCLE), in_cycle);
    for (link, query, command) in [
        (STEPS, "protocol=wait-all&t=1", PlaybackCommand::Show(Time::s(6))),
        ("bivalence?v=2&len=36", "protocol=wait-all&t=1", PlaybackCommand::Keep),
        (STEPS, "player=random&t=1", PlaybackCommand::Play),
    ] {
        let reaction = after(&mut live(link), Change::Action(&set(query)), PAUSED);
        assert_eq!(reaction, (Time::s(1), command), "{link} {query}");
    }
}

#[test]
fn added_steps_play_or_are_skipped() {
    let in_task: Page = |state| (state.reduces_motion, state.director) = (true, Director::Task);
    let let_adversary_play = Action::Intervene("a".to_owned());
    for (page, command) in [
        (PAUSED, PlaybackCommand::Play),
        (REDUCED_MOTION, PlaybackCommand::Seek(Time::s(24))),
        (in_task, PlaybackCommand::Play),
        (TIMELESS, PlaybackCommand::Keep),
    ] {
        let mut figure = live("bivalence?v=2&player=hand");
        let reaction = after(&mut figure, Change::Action(&let_adversary_play), page);
        assert_eq!(reaction, (Time::ZERO, command));
    }
}
