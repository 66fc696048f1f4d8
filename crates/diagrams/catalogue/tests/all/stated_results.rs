//! The result and the answer to "Why?" state the numbers and causes of the run that they describe.

use crate::helpers::{finish, run};
use figure::{Figure, Tone};
use machine::Time;

fn at_end(link: &str) -> Figure {
    let mut figure = run(link);
    finish(&mut figure);
    figure
}

#[track_caller]
fn assert_says(text: &str, expected: &str) {
    assert!(text.replace('\u{a0}', " ").contains(expected), "{text}");
}

#[test]
fn a_false_alarm_counts_even_if_a_heartbeat_ends_it_at_once() {
    let mut figure = run(
        "modes?hold=100ms&catch-up=on&loss=50%25&jitter=0%25&part=none&pace=manual&values=ordered\
         &len=5.88s&ev=pDE@1,ic1-1@1.3,ic3-0@2.158,h@3.456",
    );
    figure.seek(Time::ms(2_685));
    assert_says(&figure.report().headline.sentence, "raised 5 false alarms");
    let cues = figure.narration().cues;
    assert!(cues.iter().all(|cue| !cue.text.contains("no false alarm")));
}

#[test]
fn a_result_names_the_quantity_that_decides_it() {
    for (link, expected) in [
        ("modes?system=server&load=310", "The load is 310/s, and the capacity 300/s."),
        ("modes?system=server&queue=4", "The queue limit is 4."),
        ("layers?async=off", "The overview omits some."),
        ("layers?show=flood&rounds=1&early=off&chain=5", "The processes decided 2"),
        ("evidence-cost?kind=all&life=10s&harm=200&crashes=5&least=16s", "lifetime is 10 s."),
    ] {
        assert_says(&at_end(link).report().headline.sentence, expected);
    }
}

#[test]
fn the_answer_to_why_names_the_fault() {
    for (link, expected) in [
        ("flp-triangle?len=800ms&loss=8%25", "the messages that the network has lost"),
        ("flp-triangle?len=800ms&down=2&crashes=2", "a crashed process sends no more"),
        ("flp-triangle?async=off&seed=3&give=async&crashes=1", "unbounded for the first 300 ms"),
        ("flp-triangle?async=off&seed=3&give=async&crashes=1&loss=50%25", "The network has lost"),
        ("bivalence?len=28", "would have left only 0 possible"),
    ] {
        assert_says(&at_end(link).reason().expect(link).text, expected);
    }
}

#[test]
fn a_lucky_decision_is_no_success() {
    for link in [
        "flp-triangle?det=off&who=none&seed=20&give=det&loss=33%25",
        "bivalence?protocol=always-zero",
    ] {
        assert_eq!(at_end(link).report().headline.tone, Tone::Measured, "{link}");
    }
}

#[test]
fn a_count_includes_the_lost_and_the_open_requests() {
    let late = "pace=manual&part=none&jitter=0&len=3s&ev=ic1-1@1,ic1-0@2,ic2-1@2.9999";
    for (link, expected) in [
        (
            "modes?mode=ap&hold=100ms&catch-up=on&lat=3ms&loss=43%&jitter=0%&part=none&pace=manual&values=ordered&len=4.887s&ev=pDE@1,ic1-1@1.3,ic3-0@2.178,h@3.387",
            "2 of 2 requests got none. The store caused 1 of these failures.",
        ),
        (
            "cap?mode=cp&n=3&timeout=500ms&pace=manual&part=none&jitter=0&tries=1&elections=manual&homes=A.B&len=1s&ev=tA@0.47,oAC@0.57,ic1-1@0.59,xA@0.612,tB@0.632,ic2-0@0.772",
            "answered 1 of 2 requests, with no stale read. 1 request is still waiting.",
        ),
        (
            "cap?nodes=2&r=2&w=2&sloppy=off&pace=manual&part=none&len=3s&ev=pB@0.1,ic1-1@1,ic2-1@2.9999",
            "1 of 2 requests was refused or timed out. 1 request is still waiting.",
        ),
        (&format!("guarantees?chain=store&{}", late.replace("part=none&", "")), "2 of 3 requests"),
        (
            "pacelc?pace=manual&part=none&len=6s&ev=pA@2,ic1-0@4,ic1-0@5.9999",
            "1 of 2 requests failed. 1 request is still waiting.",
        ),
    ] {
        assert_says(&run(link).report().headline.sentence, expected);
    }
}

#[test]
fn a_text_names_the_event_that_its_run_has() {
    let committed = "evidence?check=majority&clock=monotonic&buffer=250ms&resend=on&pause=2s&renew=100ms\
                     &lat=180ms&jitter=0%25&down=100ms&pace=manual&timeout=100ms&tries=5&values=ordered\
                     &len=6.448s&seed=5&ev=ic1-1@0.96,ic3-1@4.448";
    assert_eq!(run(committed).report().headline.title, "A request got no answer");

    let crashed = "latency?level=eventual&writes=local&crash=50&pace=manual&timeout=600ms&tries=5\
                   &values=ordered&len=5.051s&sla=200ms&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.651";
    let reason = run(crashed).reason().expect("an answer").text;
    assert!(reason.contains("its receiver in Singapore had crashed"), "{reason}");
}

fn captions(link: &str) -> String {
    run(link).narration().cues.iter().map(|cue| cue.text.as_str()).collect::<Vec<_>>().join(" ")
}

fn shows_at(link: &str, at: Time, label: &str) -> bool {
    let mut figure = run(link);
    figure.seek(at);
    crate::first_screen::main_texts(&mut figure).iter().any(|text| text.contains(label))
}

#[test]
fn late_votes_are_called_ignored_only_if_all_of_them_are() {
    for (loss, is_ignored) in [(0, true), (31, false), (38, false), (41, false)] {
        let text = captions(&format!("flp-triangle?v=2&n=4&len=206ms&voters=on&loss={loss}%25"));
        assert_eq!(text.contains("The late vote arrives, and is ignored"), is_ignored, "{text}");
    }
}

#[test]
fn a_link_that_only_loses_messages_is_not_called_late() {
    let link = "partitions?v=2&loss=28%25";
    assert!(captions(link).contains("is degraded: it loses some messages."));
    assert!(shows_at(link, Time::s(5), "some messages are lost"));
}

#[test]
fn the_label_of_a_link_names_its_silent_node() {
    assert!(shows_at("partitions?v=2&nodes=2&crash=17ms", Time::s(3), "sends nothing"));
}

#[test]
fn a_crash_erases_no_write_that_was_refused() {
    let link = "evidence?v=2&clock=monotonic&buffer=250ms&resend=on&pause=2s&renew=100ms&\
                loss=44%25&jitter=0%25&crash=58&down=100ms&pace=manual&timeout=100ms&tries=5&\
                values=ordered&len=4s&seed=5&ev=ic1-1@0.56,ic3-1@2";
    let sentence = run(link).report().headline.sentence;
    assert!(sentence.contains("does not test a write after the pause"), "{sentence}");
}

#[test]
fn the_first_caption_of_a_trial_says_that_it_is_a_separate_run() {
    let text = captions("evidence-cost?v=2&life=10s&harm=200&loss=34%25");
    assert!(text.contains("separate trial"), "{text}");
}

#[test]
fn a_caption_does_not_move_a_change_of_mode_past_the_heal() {
    // A and C start their recovery before the heal, and B after it.
    let text = captions("modes?v=2&example=silence&crash=21");
    assert!(
        text.contains("start recovery") && !text.contains("A, B and C hear a majority"),
        "{text}"
    );
}
