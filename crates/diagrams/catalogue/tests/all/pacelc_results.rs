//! The result of `pacelc` and its "Why?" agree with the store's class, and its pictures with its runs.

use crate::agreeing_texts::{after_change, caption, picture};
use crate::helpers::{finish, former_start, measured, run};
use figure::{Figure, HistoryEventKind};
use machine::Time;

fn reason(figure: &Figure) -> String {
    figure.reason().map_or_default(|reason| reason.text)
}

/// Moves a control of the example with steady traffic.
pub fn steady_after(id: &str, value: &str) -> Figure {
    let mut figure = former_start("pacelc");
    let moment = figure.adjust(id, value).moment;
    while figure.work(10_000) {}
    figure.seek(moment.unwrap_or(Time::ms(7_900)));
    figure
}

#[test]
fn lost_writes_come_before_failed_requests() {
    let figure = run("pacelc?store=leader&lead=iad");
    assert_eq!(figure.report().headline.verdict, Some("no-lost-write"));
    assert!(reason(&figure).contains("adopt the log of their new leader"), "{}", reason(&figure));
}

#[test]
fn a_failed_request_gets_its_recorded_cause_whatever_the_class() {
    for link in ["pacelc?store=kafka", "pacelc?store=kafka&min-isr=1&unclean=on"] {
        let reason = run(link).reason().expect("a reason");
        let causes: Vec<_> = reason.basis.causes.iter().map(|cause| cause.kind.id()).collect();
        assert_eq!((reason.kind, causes), ("request-timed-out", vec!["request-blocked"]), "{link}");
        assert!(!reason.text.contains("to stay consistent"), "{link}");
    }
}

#[test]
fn only_a_pa_store_is_called_pa_when_its_requests_fail() {
    let pc = run("pacelc?store=kafka");
    assert!(!reason(&pc).contains("PA"));
    assert!(!pc.report().headline.sentence.contains("PA"));

    let unmeasured = run("pacelc?store=kafka&min-isr=1&unclean=on");
    assert!(unmeasured.report().headline.sentence.contains("is PA"));
    let pa = measured("pacelc?store=kafka&min-isr=1&unclean=on");
    let report = pa.report();
    assert_eq!(report.verdicts[0].label, "behaved as PA/EC");
    assert!(report.headline.sentence.contains("is PA"), "{:?}", report.headline);
    assert!(reason(&pa).contains("PA does not promise"));
}

/// Returns the failed and the begun requests of the minority side, and then those of the majority side.
fn failures_by_side(figure: &Figure) -> [usize; 4] {
    let sentence = figure.report().headline.sentence;
    let counts = sentence.strip_prefix("Failures in the partition: ").expect(&sentence);
    let mut numbers = counts.split(' ').filter_map(|word| word.parse().ok());
    std::array::from_fn(|_| numbers.next().expect(&sentence))
}

#[test]
fn only_the_cut_off_clients_fail_at_every_latency() {
    for seed in 1..=4 {
        for scale in [25, 100, 200, 400] {
            let link = format!("pacelc?rate=8&keys=1&scale={scale}&seed={seed}");
            let mut figure = run(&link);
            figure.seek(Time::ms(7_900));
            // Each of the two cut-off clients may still be waiting for one answer.
            let counts @ [failed, begun, majority_failed, _] = failures_by_side(&figure);
            assert!(
                failed > 0 && failed + 2 >= begun && majority_failed == 0,
                "{link}: {counts:?}"
            );
        }
    }
}

#[test]
fn loss_and_crashes_cure_no_failure_on_the_minority_side_and_add_some_on_the_other() {
    for (id, values) in [("loss", ["5%", "25%", "50%"]), ("crash", ["10", "30", "60"])] {
        let shares = values.map(|value| {
            let [failed, begun, majority_failed, majority_begun] =
                failures_by_side(&steady_after(id, value));
            assert!(failed > 0 && failed + 2 >= begun, "{id}={value}: {failed} of {begun}");
            100 * majority_failed / majority_begun
        });
        assert!(shares[1..].iter().all(|share| *share > shares[0]), "{id}: {shares:?}");
    }
}

#[test]
fn heavy_loss_does_not_look_like_a_cure_for_stale_reads() {
    let figure = run("pacelc?p=available&rate=8&keys=1&loss=50%");
    assert_eq!(figure.report().headline.title, "Requests get no answer");
}

#[test]
fn a_fixed_schedule_gives_all_stores_the_same_crashes_and_a_higher_rate_adds_to_them() {
    let crashes = |query: &str| -> Vec<_> {
        let marks = run(&format!("pacelc?fixed-crashes=on&down=10ms&{query}")).report().marks;
        marks
            .into_iter()
            .filter(|it| it.kind == figure::MarkKind::Crash)
            .map(|it| (it.at, it.label))
            .collect()
    };
    let (few, many) = (crashes("crash=30"), crashes("crash=60"));
    assert!(!few.is_empty() && few.len() < many.len() && few.iter().all(|it| many.contains(it)));
    assert_eq!(crashes("crash=30&p=available&loss=5%"), few);
}

#[test]
fn commit_wait_explains_only_a_read_that_it_has_held_back() {
    for (at, is_held) in [("1.05", true), ("1.5", false)] {
        let text = reason(&run(&format!(
            "pacelc?store=spanner&eps=100ms&pace=manual&len=3s&ev=ic2-1@1,ic1-2@{at}"
        )));
        assert_eq!(text.contains("commit wait"), is_held, "{text}");
    }
}

#[test]
fn the_words_follow_each_switch_and_name_only_what_the_tree_shows() {
    for (id, value, words) in [("p", "available", "keep answering"), ("e", "fast", "can be stale")]
    {
        let figure = after_change("pacelc", id, value);
        let text = figure.report().caption.expect("a caption") + &reason(&figure);
        assert!(text.contains(words) && !text.contains("Seattle") && !text.contains('='), "{text}");
    }
}

#[test]
fn the_map_labels_the_outcome_of_its_request() {
    let mut figure = steady_after("scale", "400%");
    for (ms, is_cut) in [(3_900, false), (7_000, true)] {
        figure.seek(Time::ms(ms));
        let map = picture(&mut figure, "map");
        let label = map.lines().find(|line| line.contains("from Seattle:")).expect("a label");
        assert_eq!(label.ends_with(" ms"), !is_cut, "{label}");
    }
}

#[test]
fn the_pictures_keep_their_numbers_until_new_ones_are_measured() {
    let mut figure = measured("pacelc");
    let stores = picture(&mut figure, "costs");
    figure.set_param("scale", "200%").expect("a latency");
    while figure.work(10_000) {}
    figure.seek(figure.end());
    assert_eq!(picture(&mut figure, "tree").matches("stale").count(), 4);
    assert_eq!(picture(&mut figure, "costs"), stores);
    assert!(figure.text_alternative().rows.is_empty(), "an outdated number is not a result");
    finish(&mut figure);
    assert_ne!(picture(&mut figure, "costs"), stores);
}

#[test]
fn every_caption_names_its_subject() {
    for choice in ["p=consistent", "p=available", "e=fast", "store=leader&lead=iad"] {
        let mut figure = run(&format!("pacelc?{choice}&loss=5%&crash=10"));
        for tenths in 0..120 {
            figure.seek(Time::ms(100 * tenths));
            let text = caption(&figure);
            assert!(!text.starts_with("It ") && !text.starts_with("They "), "{choice}: {text}");
        }
    }
}

#[test]
fn the_result_counts_the_requests_of_the_history() {
    for setting in ["scale=220", "e=fast"] {
        let mut figure = run(&format!(
            "pacelc?jitter=0%&rate=8&reads=85%&keys=1&pace=rate&values=increasing&{setting}"
        ));
        let (start, now) = (Time::s(4), Time::ms(7_900));
        let (mut clients, mut begun, mut failed) = (Vec::new(), 0, 0);
        for event in figure.history().into_iter().filter(|it| (start..=now).contains(&it.at)) {
            if event.kind == HistoryEventKind::Invoke {
                clients.push(event.process);
                begun += 1;
            } else if clients.contains(&event.process) && event.kind != HistoryEventKind::Ok {
                failed += 1;
            }
        }
        figure.seek(now);
        let sentence = figure.report().headline.sentence;
        let [minority_failed, minority, majority_failed, majority] = failures_by_side(&figure);
        assert_eq!((minority_failed + majority_failed, minority + majority), (failed, begun));
        assert!(sentence.contains("a typical"), "{sentence}");
    }
}

#[test]
fn a_failover_explains_the_writes_that_it_loses() {
    let figure = run(
        "pacelc?db=redis&jitter=0%&loss=3%&rate=8&reads=85%&keys=1&pace=rate&values=increasing",
    );
    let cause = reason(&figure);
    assert!(cause.starts_with("A failover at 36.2 s made B the primary."), "{cause}");
    assert_eq!(figure.conclusion(figure.end()), cause);
}

/// Opens the released start with a product and more keys, and rests on the result.
fn product_with(keys: &str, at: Time) -> Figure {
    let mut figure = crate::pacelc_leaves::in_sequence(&format!("&{keys}"));
    figure.seek(at.min(figure.end()));
    figure
}

#[test]
fn failed_reads_do_not_make_a_consistent_store_look_fast() {
    for (keys, typical) in [
        ("db=spanner", "took 70 ms."),
        ("db=spanner&loss=8%", "took 1.47 s."),
        ("db=spanner&crash=8&scale=170", "took 119 ms."),
    ] {
        let sentence = product_with(keys, Time::us(30_325_000)).report().headline.sentence;
        assert!(sentence.replace('\u{a0}', " ").ends_with(typical), "{keys}: {sentence}");
    }
}

#[test]
fn a_forwarded_request_fails_for_the_fate_of_its_own_message() {
    for db in ["mongodb", "dynamodb", "mysql"] {
        let figure = product_with(&format!("db={db}"), Time::us(30_325_000));
        let why = figure.reason().expect("a reason").text;
        assert!(why.contains("The partition blocked the request from"), "{db}: {why}");
    }
}

#[test]
fn a_typical_read_that_fails_has_no_duration_in_the_result() {
    let mut figure = steady_after("loss", "42%");
    let sentence = figure.report().headline.sentence;
    assert!(
        sentence.starts_with("Failures in the partition") && !sentence.contains("took"),
        "{sentence}"
    );
    let tree = picture(&mut figure, "tree");
    assert!(tree.contains("failed\n(typical read)"), "{tree}");
}

#[test]
fn a_heal_is_narrated_before_a_later_election() {
    let cues = run("pacelc?v=2&example=same-write&e=fast&crash=11").narration().cues;
    let position = |text| cues.iter().position(|cue| cue.text.contains(text)).expect(text);
    assert!(position("The partition heals") < position("wins a majority"), "{cues:?}");
}

#[test]
fn requests_that_outlast_the_run_do_not_seem_to_have_succeeded() {
    let sentence = run("pacelc?v=2&db=etcd&loss=19%25&crash=10").report().headline.sentence;
    assert!(sentence.contains("3 of 14 requests failed (2 still waiting)"), "{sentence}");
    assert!(sentence.contains("Loss and crashes"), "{sentence}");
}
