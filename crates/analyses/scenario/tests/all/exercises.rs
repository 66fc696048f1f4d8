//! For every choice in the chapter's exercises, the drawn run shows the reason for the verdict.

use crate::sliders::{live, opened};
use figure::{Figure, Frame, VerdictStatus};
use scene::{Color, Item, Scene};

const CHAPTER: &str = include_str!("../../../../../content/chapter/11-exercises.md");

/// Returns the lines of the block that has a label.
fn block(label: &str) -> Vec<&'static str> {
    let mut blocks = CHAPTER.split("```bivalent\n").filter_map(|it| it.split("```").next());
    blocks.find(|it| it.contains(&format!("label = \"{label}\""))).expect(label).lines().collect()
}

fn option(block: &[&'static str], key: &str) -> &'static str {
    let value = block.iter().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = "));
    value.expect(key).trim_matches('"')
}

/// Moves two controls as a reader does.
fn choose(figure: &mut Figure, settings: [(&str, &str); 2]) {
    for (key, value) in settings {
        assert_eq!(figure.adjust(key, value).warning, None, "{settings:?}");
        while figure.work(4_096) {}
    }
}

/// Returns true if the run has tested and kept each verdict of a goal.
fn meets(figure: &Figure, goal: &str) -> bool {
    let verdicts = figure.verdicts_at(figure.end());
    let holds = |id| {
        verdicts
            .iter()
            .any(|it| (it.id, it.status, it.waiting) == (id, VerdictStatus::Holds, false))
    };
    goal.split(',').filter(|it| !it.contains("<=")).all(holds)
}

/// Returns the texts of a view at the playhead.
fn drawn(figure: &mut Figure, view: &str) -> String {
    let view = figure.entry().view_index(Some(view)).expect(view);
    let mut scene = Scene::default();
    figure.draw(Frame { width: 700.0, height: 360.0, view, zoom: 1.0 }, &mut scene);
    let text = |item| if let Item::Text { text, .. } = item { Some(text) } else { None };
    Vec::from_iter(scene.items.into_iter().filter_map(text)).join(" ").replace('\u{a0}', " ")
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_design_of_the_billing_server_meets_the_late_bill() {
    let block = block("fig-scheduler");
    assert_eq!(option(&block, "ranges"), "lease:1s..2s/250ms,renew:50ms..200ms/50ms");
    let mut figure = live(block[0]);
    for renewal in ["50ms", "100ms", "150ms", "200ms"] {
        for lease in ["1s", "2s"] {
            choose(&mut figure, [("renew", renewal), ("lease", lease)]);
            assert!(!meets(&figure, option(&block, "goal")), "{renewal}, {lease}");
        }
    }
    for check in ["storage", "majority", "leader", "holder"] {
        for lease in ["1s", "1.25s", "1.5s", "1.75s", "2s"] {
            choose(&mut figure, [("check", check), ("lease", lease)]);
            let (is_solved, picture) =
                (meets(&figure, option(&block, "goal")), drawn(&mut figure, "lifecycle"));
            assert_eq!(is_solved, check != "holder", "{check}, {lease}");
            let shown = ["rejected", "overwrites"].map(|word| picture.contains(word));
            assert_eq!(shown, [is_solved, !is_solved], "{check}, {lease}: {picture}");
            let successor = ["C holds the lock", "C is the leader"];
            assert!(successor.iter().any(|it| picture.contains(it)), "{check}, {lease}: {picture}");
        }
    }
}

#[test]
fn an_unreadable_value_keeps_the_last_one() {
    let with_text = opened("cap?n=3; Alice writes 1 at A; Bob reads at B");
    for (mut figure, id) in
        [(live(block("fig-shop")[0]), "cache"), (live("cap"), "lat"), (with_text, "lat")]
    {
        assert_eq!(figure.adjust(id, "300ms").warning, None);
        let link = figure.link(false);
        let warning = figure.adjust(id, "3 sekk").warning.expect("a warning");
        assert!(warning.message.contains("300"), "{}", warning.message);
        assert_eq!(figure.link(false), link);
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_shop_draws_a_read_that_is_too_stale_unless_the_total_is_small_enough() {
    let block = block("fig-shop");
    assert_eq!(option(&block, "goal"), "cache+behind<=4s,cache+behind>=4s");
    assert_eq!(option(&block, "ranges"), "cache:500ms..5s/500ms,behind:500ms..5s/500ms");
    let mut figure = live(block[0]);
    for (cache, behind) in (1..=10).flat_map(|a| (1..=10).map(move |b| (a * 500, b * 500))) {
        let values = [cache, behind].map(|ms| format!("{ms}ms"));
        choose(&mut figure, [("cache", &values[0]), ("behind", &values[1])]);
        let picture = drawn(&mut figure, "ages");
        let seconds_after = |words: &str| -> f64 {
            let (_, rest) = picture.split_once(words).expect(&picture);
            rest.split(' ').next().and_then(|it| it.parse().ok()).expect(&picture)
        };
        let (total, age) = (seconds_after("Total lifetime: "), seconds_after("stale by "));
        assert_eq!((total * 1e3) as u32, cache + behind + 2_000, "{picture}");
        assert_eq!(picture.matches("read ").count(), 1, "{picture}");
        assert!(total - 0.25 < age && age < total, "{picture}");
        assert_eq!(age <= 6.0, cache + behind <= 4_000, "{picture}");
        let view = figure.entry().view_index(Some("ages")).expect("the view");
        let mut phone = Scene::default();
        figure.draw(Frame { width: 370.0, height: 460.0, view, zoom: 1.0 }, &mut phone);
        assert_eq!(phone.unfitted, [], "{values:?}");
        if (cache, behind) == (1_000, 3_000) {
            let caption = figure.conclusion(figure.now());
            assert!(caption.contains("2 s + 3 s + 1 s = 6 s"), "{caption}");
        }
    }
}

#[test]
fn every_wrong_quorum_of_the_team_fails_in_the_picture() {
    let block = block("fig-team");
    let statements = Vec::from_iter(block.iter().copied().take_while(|line| !line.is_empty()));
    let mut figure = opened(&statements.join("\n"));
    for (w, r) in (1..=3).flat_map(|w| (1..=3).map(move |r| (w, r))) {
        choose(&mut figure, [("w", &w.to_string()), ("r", &r.to_string())]);
        let is_solved = meets(&figure, option(&block, "goal"));
        assert_eq!(is_solved, (w, r) == (2, 2), "W = {w}, R = {r}");
        let verdicts = figure.verdicts_at(figure.end());
        let has_sum = verdicts.iter().any(|it| it.explanation.contains(&format!("{w} + {r} > 3")));
        assert_eq!(has_sum, w + r > 3, "W = {w}, R = {r}");
        let sketch = &figure.sheet().expect("a sketch").runs[0].1;
        let results = sketch.requests.iter().filter_map(|it| it.result.as_ref());
        let mut failures = results.filter(|it| it.color == Color::Red);
        let reason = if w + r <= 3 { "stale" } else { "timed out" };
        assert_eq!(failures.any(|it| it.text.ends_with(reason)), !is_solved, "W = {w}, R = {r}");
    }
}
