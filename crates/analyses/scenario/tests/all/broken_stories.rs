//! The loss slider of a scenario's figure, and the sentences about a story that a control breaks.

use crate::sliders::{live, moved, opened};
use crate::{link, replay};
use figure::{FactKind, Figure, Frame};
use machine::Time;
use scene::Scene;

const OWN_WRITE: &str = "pacelc?store=timeline&n=2&stored=on&detail=brief&names=A:Leader,B:Follower; \
    hold messages from Leader to Follower; Maya writes 2 at Leader; Maya reads at Follower; \
    expect Maya reads 1; release";

const FENCING: &str = "evidence?check=storage&clock=monotonic&buffer=250ms&n=2&detail=brief&\
    names=A:Client 1,B:Client 2; Alice writes old at A; A pauses; until B acquires the lock; \
    until B receives an ack from D; Bob writes new at B; until Bob receives an ack from B; \
    A resumes; expect event: lock-fence token=1";

const MINORITY: &str = "cap?mode=cp&n=5&checkquorum=off&detail=brief; A times out; \
    start the picture; partition A B | C D E; Alice writes 1 at A; C times out; \
    expect event: leader node=C term=2; Bob writes 2 at C; expect event: written node=Bob";

const ADOPTION: &str = "flp-triangle?protocol=paxos&n=3; hold messages from A to C; A proposes red; \
    until B receives an accept from A; A crashes; wait 100ms; C proposes blue; \
    expect event: adopt node=C value=red; expect C decides red";

const BLOCKED: &str = "layers?show=commit&participants=2&names=A:Coordinator,B:Bank 1,C:Bank 2; \
    lose the next decision from A to C; A starts the transaction; until A decides; A crashes; \
    wait 100ms; C times out; expect B decides commit; expect C decides nothing";

const SLOPPY: &str = "cap?n=5&r=2&w=2&sloppy=on&stored=on&detail=brief; partition A B C | D E; \
    Alice writes 2 at D; until Alice is done; wait 20ms; Bob reads at A; expect Bob reads 1; \
    expect linearizable: violated";

/// Opens a scenario, and draws its sequence.
fn shown(text: &str) -> Figure {
    let mut figure = opened(text);
    let view = figure.entry().view_index(Some("sequence")).expect("a view");
    figure.draw(Frame { width: 700.0, height: 400.0, view, zoom: 1.0 }, &mut Scene::default());
    figure
}

fn first_loss(figure: &Figure) -> Option<Time> {
    let events = figure::claim::events(figure, Time::ZERO..=Time::MAX);
    events.iter().find(|(_, it)| it.kind == FactKind::Lost).map(|it| it.0)
}

#[test]
fn the_figures_of_a_book_survive_message_loss_or_name_the_missing_fact() {
    let unconfirmed = "Now Client 2's write of new is not confirmed. The story stops there.";
    let unanswered = "Now Alice's write of 2 is not confirmed. Now Bob's read gets no answer.";
    for (text, sentences) in [
        (OWN_WRITE, [""; 3]),
        (FENCING, [unconfirmed, "", unconfirmed]),
        (MINORITY, ["Now Bob's write of 2 is not confirmed.", "", "C does not become the leader."]),
        (ADOPTION, ["", "C does not adopt red.", "C does not adopt red."]),
        (SLOPPY, ["", unanswered, unanswered]),
    ] {
        let mut figure = shown(text);
        let at = |share| moved(&mut figure, "loss", share).unwrap_or_default();
        assert_eq!(["10%", "25%", "50%"].map(at), sentences, "{text}");
    }
}

#[test]
fn the_picture_shows_the_request_for_whose_answer_the_story_waits() {
    let mut figure = shown(FENCING);
    moved(&mut figure, "loss", "50%");
    let (_, sketch) = &figure.sheet().expect("a sketch").runs[0];
    assert!(sketch.messages.iter().any(|it| it.value.text == "new" && it.ending.is_lost()));
}

#[test]
fn the_loss_slider_spares_the_preparation_and_the_link_replays_that_run() {
    let paxos = ADOPTION.replace("A crashes", "start the picture; A crashes");
    let commit = BLOCKED.replace("A crashes", "start the picture; wait 1ms; A crashes");
    let stores = [OWN_WRITE, FENCING, MINORITY, SLOPPY].map(|it| (it, "loss"));
    for (text, key) in stores.into_iter().chain([(&*paxos, "loss"), (&*commit, "drop")]) {
        let mut figure = opened(text);
        let original = figure.link(false);
        let deviation = moved(&mut figure, key, "50%");
        let start = figure.param_value("loss-from").expect("a setting");
        let start = Time::us(params::parse_duration_us(&start).expect("a duration"));
        let before =
            |figure: &Figure| figure::claim::events(figure, Time::ZERO..=start - Time::us(1));
        let prepared = before(&figure);
        assert!(prepared.iter().any(|(_, it)| it.kind == FactKind::Arrived), "{text}");
        assert_eq!(prepared, before(&replay(&original.to_string())), "{text}");

        let mut shared = live(&figure.link(false).to_string());
        assert_eq!(shared.hash(), figure.hash(), "{text}");
        shared.check_scenario();
        assert_eq!(shared.report().scenario.expect("a status").deviation, deviation, "{text}");
        for figure in [&mut figure, &mut shared] {
            assert_eq!(moved(figure, key, "0%"), None, "{text}");
            assert_eq!(figure.link(false).pairs, original.pairs, "{text}");
        }
    }
}

#[test]
fn the_first_message_of_the_story_can_be_lost() {
    let mut figure = opened(OWN_WRITE);
    let deviation = moved(&mut figure, "loss", "100%").expect("a sentence");
    assert_eq!(deviation, "Maya is still waiting for an answer. The story stops there.");
    assert!(first_loss(&figure).is_some());
}

#[test]
fn a_text_or_a_link_with_its_own_loss_keeps_its_run() {
    let text = "cap?mode=cp&n=3&loss=10%; A times out; wait 1s; start the picture; Al reads at A";
    let mut figure = opened(text);
    let (original, hash) = (figure.link(false), figure.hash());
    assert!(first_loss(&figure) < original.since.map(Time::us) && first_loss(&figure).is_some());
    moved(&mut figure, "lat", "30ms");
    assert_eq!(figure.link(false).pairs.iter().find(|it| it.0 == "loss-from"), None);
    assert_eq!(figure.link(false).ev, link(&text.replace("n=3", "n=3&lat=30ms")).ev);
    moved(&mut figure, "lat", "20ms");
    moved(&mut figure, "loss", "20%");
    assert!(first_loss(&figure) > figure.link(false).since.map(Time::us));
    moved(&mut figure, "loss", "10%");
    assert_eq!(figure.hash(), hash);

    let mut shared = live(&format!("{}&loss=25%", opened(OWN_WRITE).link(false)));
    moved(&mut shared, "scale", "200");
    assert_eq!(shared.link(false).pairs.iter().find(|it| it.0 == "loss-from"), None);
}

#[test]
fn a_first_line_keeps_its_own_start_of_the_losses() {
    let mut figure = opened(&OWN_WRITE.replace("n=2", "n=2&loss-from=0"));
    let expected = "Maya's first write is not confirmed. The story stops there.";
    assert_eq!(moved(&mut figure, "loss", "100%").as_deref(), Some(expected));
}

#[test]
fn a_message_that_is_lost_at_random_satisfies_a_lose() {
    let mut figure = opened("cap?nodes=1; lose the next message from Al to A; Al reads at A");
    assert_eq!(moved(&mut figure, "loss", "100%"), None);
    assert_eq!(figure.history().len(), 1);
}

#[test]
fn both_runs_of_a_pair_spare_their_own_preparation() {
    let other = MINORITY.replace("start the picture", "wait 1s; start the picture");
    let mut figure = opened(MINORITY);
    figure.pair_with(opened(&other), "Bob", "Early|Late");
    moved(&mut figure, "loss", "50%");
    for run in [&figure, figure.partner().expect("a pair")] {
        assert!(first_loss(run) > run.link(false).since.map(Time::us));
    }
}

/// Checks the sentences after a change such as `n=5`. Each case has the lines after a common start.
#[track_caller]
fn check(start: &str, cases: &[[&str; 3]]) {
    for [lines, change, expected] in cases {
        let (id, value) = change.split_once('=').expect("a setting");
        let deviation = moved(&mut shown(&format!("{start}; {lines}")), id, value);
        assert_eq!(deviation.as_deref(), Some(*expected), "{lines}");
    }
}

#[test]
fn a_broken_story_of_paxos_names_the_missing_fact() {
    check(
        "flp-triangle?protocol=paxos&n=3; A proposes X",
        &[
            [
                "wait 70ms; expect event: accepted node=B",
                "lat=50ms",
                "B accepts X. That happens only later.",
            ],
            ["expect event: decide at=70ms..1s", "lat=5ms", "A decides X. That happens earlier."],
            [
                "A proposes X; expect event: round number=4",
                "n=5",
                "A starts a ballot. That happens in another ballot.",
            ],
            [
                "wait 90ms; expect agreement: holds",
                "lat=50ms",
                "All decisions agree. That happens only later.",
            ],
        ],
    );
    check(
        "flp-triangle?protocol=paxos&n=3; partition A B",
        &[
            [
                "A proposes X; until B receives an accept from A; expect B stores X",
                "n=5",
                "B receives no \"accept\" message from A. The story stops there.",
            ],
            ["A proposes X; expect B stores X", "n=5", "B does not store X."],
            ["A proposes X; expect agreement: holds", "n=5", "No node decides."],
            [
                "lose the next accept from A to B; A proposes X; expect A stores X",
                "n=5",
                "A does not store X. A sends no \"accept\" message to B.",
            ],
        ],
    );
}

#[test]
fn a_broken_story_of_two_phase_commit_names_the_missing_fact() {
    check(
        "layers?show=commit&participants=2&names=B:Bank 1; A starts the transaction",
        &[
            ["expect event: adopt node=B value=1", "veto=2", "Bank 1 does not vote yes."],
            [
                "until A decides; expect B is waiting",
                "drop=25%",
                "A does not decide. The story stops there.",
            ],
            ["wait 30ms; expect B is waiting", "lat=5ms", "Now Bank 1 decides to commit."],
            [
                "wait 30ms; B times out; expect B decides commit",
                "lat=5ms",
                "Bank 1 has already decided. The story stops there.",
            ],
        ],
    );
}

#[test]
fn a_broken_story_of_a_store_names_the_missing_fact() {
    check(
        "cap?mode=cp&n=5&checkquorum=off; A times out",
        &[
            ["expect event: leader term=1", "loss=100%", "A does not become the leader."],
            [
                "partition A B; Al writes 1 at A; expect Al is waiting",
                "n=3",
                "Now Al's write of 1 succeeds.",
            ],
            [
                "Al writes 1 at A; wait 30ms; expect Al is waiting",
                "lat=5ms",
                "Now Al gets the answer earlier.",
            ],
        ],
    );
    check(
        "cap?nodes=2&r=1&w=1&stored=on; Al writes paid at A",
        &[
            [
                "wait 30ms; expect B stores paid",
                "lat=50ms",
                "B stores paid. That happens only later.",
            ],
            ["wait 10ms; expect B stores 1", "lat=5ms", "Now B stores paid instead of 1."],
            [
                "wait 10ms; Bo reads at B; expect linearizable: violated",
                "lat=5ms",
                "Now Bo reads paid. The requests are linearizable.",
            ],
            [
                "until A receives an update from Al; expect A stores paid",
                "loss=100%",
                "Al's request does not arrive. The story stops there.",
            ],
        ],
    );
}

#[test]
fn the_sentences_use_the_names_of_the_shown_picture() {
    check(
        "evidence?check=storage&clock=monotonic&buffer=250ms&n=2&detail=brief; Al writes 1 at A",
        &[
            [
                "until A receives an ack from D; expect D stores 1",
                "loss=100%",
                "A receives no further \"ack\" message from Storage. The story stops there.",
            ],
            [
                "until Al receives an ack from A; expect D stores 1",
                "loss=100%",
                "Now A's write of 1 is not confirmed. The story stops there.",
            ],
        ],
    );
    for (text, expected) in [
        (
            FENCING.to_owned(),
            "Now Client 1's write of old succeeds. Storage does not reject token 1.",
        ),
        (
            FENCING.replace("brief&names=", "full&names=D:Disk,"),
            "Now Alice's write of old succeeds. Disk does not reject token 1.",
        ),
    ] {
        assert_eq!(moved(&mut shown(&text), "check", "holder").as_deref(), Some(expected));
    }
}
