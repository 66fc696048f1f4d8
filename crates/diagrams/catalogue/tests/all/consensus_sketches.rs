//! The sketches of `flp-triangle` and `layers`, and the pairs of runs that prove the lower bounds.

use crate::helpers::{measured, run};
use figure::VerdictStatus;
use figure::knowledge::Incomparable;
use figure::sketch::{Ending, Fill, Message, Sketch, Status};
use machine::Time;
use scene::Color;

pub fn sketch(link: &str) -> Sketch {
    let figure = measured(&format!("{link}&view=sketch"));
    figure.sheet().expect(link).runs[0].1.clone()
}

/// Returns each node's value and remark at the outcome. A `!` marks a red remark.
fn outcome(link: &str) -> Vec<String> {
    let sketch = sketch(link);
    let looks = sketch.actors.iter().map(|it| it.look(sketch.outcome.unwrap_or(sketch.end)));
    let texts = looks.flatten().map(|look| match (look.status, &look.remark) {
        (Status::Running, Some((text, Color::Red))) => format!("{} {text}!", look.value.text),
        (Status::Running, Some((text, _))) => format!("{} {text}", look.value.text),
        (Status::Running, None) => look.value.text.clone(),
        (status, _) => format!("{status:?}"),
    });
    texts.collect()
}

/// Returns the index of the first input by which a node can tell two runs apart.
fn difference(link: &str, keys: &str, node: &str) -> Result<Option<usize>, Incomparable> {
    let observation = run(link).observe(&run(&figure::second_link(link, keys)), node, None)?;
    assert!(!observation.is_empty(), "{link}");
    Ok(observation.difference.map(|it| it.index))
}

fn status(link: &str, id: &str) -> VerdictStatus {
    run(link).report().verdicts.iter().find(|it| it.id == id).expect(id).status
}

#[test]
fn nodes_show_their_outcomes() {
    for (link, expected) in [
        ("flp-triangle?n=3", "1, 1, 0"),
        ("flp-triangle?give=safe&who=none", "1 decides 1!, 1 decides 1!, 0 decides 0!"),
        ("flp-triangle?give=crash&crashes=1", "1 blocked!, 1 blocked!, Crashed"),
        ("flp-triangle?give=async&time=always", "0 decides 0, 0 decides 0, Crashed"),
        ("flp-triangle?paxos=adopt", "0 decides 0, 0 decides 0, 0 decides 0"),
        ("layers?show=commit&down=1&when=2", "Crashed, yes blocked!, yes blocked!, yes blocked!"),
        ("layers?show=commit&veto=1", "abort coordinator, abort, abort, abort"),
        (
            "layers?show=vote&voters=4&zeros=0&byz=d",
            "1 decides 1, 1 decides 1, 1 decides 1, Byzantine",
        ),
        ("layers?show=vote&dead=c", "0 undecided, 1 undecided, Crashed"),
    ] {
        assert_eq!(outcome(link).join(", "), expected, "{link}");
    }
}

#[test]
fn every_protocol_has_a_sketch_and_a_record() {
    let protocols = "pbft pbft&requests=2 hotstuff bracha coin rabin&f=0 local flood chain close&f=0 \
                     gossip data data&by=ops bank commit vote";
    for link in protocols.split(' ').map(|show| format!("layers?show={show}")) {
        let messages = sketch(&link).messages;
        assert!(
            !messages.is_empty() && messages.iter().all(|it| !it.contents.is_empty()),
            "{link}"
        );
        assert_eq!(difference(&link, "&skew=0%", "B"), Ok(None), "{link}");
        assert!(matches!(difference(&link, "&ev=xB@0.5", "B"), Ok(Some(1..))), "{link}");
    }
    assert_eq!(difference("layers?show=map", "&det=off", "A"), Err(Incomparable::NoRecord));
}

#[test]
fn the_adversary_holds_one_vote_for_each_receiver() {
    let sketch = sketch("flp-triangle?n=3");
    let held = sketch.messages[..6].iter().filter(|it| it.held.is_some());
    assert_eq!(held.map(|it| (it.from, it.to)).collect::<Vec<_>>(), [(0, 1), (0, 2), (2, 0)]);
}

#[test]
fn only_its_own_proposal_or_fault_belongs_to_the_initial_state_of_a_node() {
    for (link, keys, owner) in [
        ("layers?show=commit", "&veto=1", "D"),
        ("layers?show=pbft&f=0", "&f=1&how=silent", "A"),
        ("layers?show=chain&f=0", "&f=2", "D"),
        ("layers?show=vote", "&zeros=0", "A"),
    ] {
        assert_eq!(difference(link, keys, owner), Ok(Some(0)), "{link}");
        assert!(matches!(difference(link, keys, "B"), Ok(Some(1..))), "{link}");
    }
    for (link, keys) in [("layers?show=pbft", "&quorum=small"), ("flp-triangle?n=3", "&give=det")] {
        assert_eq!(difference(link, keys, "B"), Err(Incomparable::DifferentPrograms));
    }
}

#[test]
fn too_few_nodes_cannot_tell_a_disagreement_from_runs_that_force_their_decisions() {
    let (two, three) = ("layers?show=vote&voters=2&slow=9", "layers?show=vote&byz=b&slow=9");
    for (link, keys, (node, index), value) in [
        (two, "&slow=0&dead=b&zeros=2", ("A", 0), 0),
        (two, "&slow=0&dead=a&zeros=0", ("B", 1), 1),
        (three, "&slow=0&byz=none&dead=c&zeros=2", ("A", 0), 0),
        (three, "&slow=0&byz=none&dead=a", ("C", 2), 1),
    ] {
        assert_eq!(difference(link, keys, node), Ok(None), "{keys}");
        assert!(matches!(difference(link, "&slow=0", node), Ok(Some(_))));
        let decision = format!("{value} decides {value}");
        assert_eq!(outcome(&figure::second_link(link, keys))[index], decision);
        assert_eq!(outcome(link)[index], decision + "!");
        let messages = sketch(link).messages;
        assert_eq!(messages.iter().filter(|it| it.label == "late").count(), 2);
        assert!(messages.iter().all(|it| it.ending == Ending::Delivered));
    }
}

#[test]
fn one_more_voter_keeps_agreement() {
    for faults in ["3&dead=none", "3&dead=b", "4&byz=a", "4&byz=b", "4&byz=c", "4&byz=d"] {
        for (zeros, slow) in (0..4).flat_map(|zeros| [(zeros, 0), (zeros, 9)]) {
            let link = format!("layers?show=vote&voters={faults}&zeros={zeros}&slow={slow}");
            // Two survivors with different votes never decide, which leaves both properties untested.
            let is_tied = faults == "3&dead=b" && matches!(zeros, 1 | 2);
            let expected = if is_tied { VerdictStatus::Unknown } else { VerdictStatus::Holds };
            for id in ["agreement", "validity"] {
                assert_eq!(status(&link, id), expected, "{link}");
            }
        }
    }
}

#[test]
fn timeouts_or_coins_alone_defeat_the_same_adversary() {
    let endless = sketch("flp-triangle?same=on");
    assert_eq!(endless, sketch("flp-triangle?same=off"));
    for give in ["async", "det"] {
        let link = format!("flp-triangle?same=on&give={give}");
        for (vote, old) in sketch(&link).messages.iter().zip(&endless.messages[..6]) {
            // Timers also take numbers from the sequence of message ids.
            assert_eq!(*old, Message { target: old.target.clone(), ..vote.clone() });
        }
        assert_eq!(outcome(&link), ["1 decides 1"; 3]);
        for n in 3..=7 {
            for fault in ["down=0", "down=1&silent=on", "ev=xA@0.01", "ev=xB@0.05"] {
                let link = format!("{link}&n={n}&{fault}");
                for id in ["agreement", "validity", "termination"] {
                    assert_eq!(status(&link, id), VerdictStatus::Holds, "{link}");
                }
            }
        }
    }
}

#[test]
fn only_a_value_that_is_up_for_a_decision_is_pale() {
    for link in ["flp-triangle?same=on", "bivalence?player=hand&order=BA,CB,AC"] {
        let messages = sketch(link).messages;
        let circles = ["vote 0, round 1", "report 1", "no majority"].map(|contents| {
            let value = &messages.iter().find(|it| it.contents == contents).expect(contents).value;
            (&*value.text, value.fill)
        });
        assert_eq!(circles, [("0", Fill::Hollow), ("1", Fill::Pale), ("?", Fill::Hollow)]);
    }
}

#[test]
fn different_decisions_have_different_colours() {
    for link in [
        "flp-triangle?give=safe&same=on",
        "bivalence?protocol=wait-one&order=AB,BA,AC",
        "layers?show=vote&voters=2&slow=9",
    ] {
        let sketch = sketch(link);
        let values = sketch.actors.iter().map(|it| &it.look(sketch.end).unwrap().value);
        let mut colours: Vec<_> = values.map(|it| (&*it.text, it.fill, it.color())).collect();
        colours.sort_by_key(|it| it.0);
        colours.dedup();
        assert_eq!(colours, [("0", Fill::Solid, Color::Green), ("1", Fill::Solid, Color::Orange)]);
    }
}

#[test]
fn a_node_shows_the_votes_that_it_has_heard_in_time() {
    for (link, expected) in [
        ("flp-triangle?same=on", ["round 1", "round 1: heard 1", "round 2"]),
        (
            "bivalence?player=hand&order=BA,CB,AC,CA:late,BA",
            ["round 1", "round 1: heard 1", "round 2"],
        ),
        ("flp-triangle?same=on&give=async", ["round 1", "round 1: heard 1", "round 1: heard 1, 0"]),
        ("bivalence?protocol=wait-all&order=rest", ["", "heard 1", "heard 1, 0"]),
    ] {
        let sketch = sketch(link);
        let states: Vec<_> = sketch.actors[0].looks.iter().map(|(_, it)| &it.state).collect();
        assert_eq!(states[..3], expected, "{link}");
    }
}

#[test]
fn paxos_names_its_ballots_and_draws_only_values_in_circles() {
    let sketch = sketch("flp-triangle?paxos=duel");
    for message in &sketch.messages {
        let is_request = message.to == 1;
        assert!(!is_request || message.contents.contains("ballot"), "{message:?}");
        assert!(["", "0", "1"].contains(&&*message.value.text), "{message:?}");
    }
    let accept = sketch.messages.iter().find(|it| it.contents == "accept 0, ballot 3").unwrap();
    assert_eq!(sketch.actors[accept.from].look(accept.sent).unwrap().state, "");
}

#[test]
fn without_timers_a_node_changes_and_sends_only_when_a_message_arrives() {
    for link in ["flp-triangle?same=on", "bivalence?len=12", "bivalence?order=CA,CB,rest"] {
        let sketch = sketch(link);
        for (node, actor) in sketch.actors.iter().enumerate() {
            let sends = sketch.messages.iter().filter(|it| it.from == node).map(|it| it.sent);
            for at in sends.chain(actor.looks.iter().map(|(at, _)| *at)) {
                let arrives = sketch.messages.iter().any(|it| (it.to, it.ended) == (node, at));
                assert!(at == Time::ZERO || arrives, "{link}: {} at {at}", actor.name);
            }
        }
    }
}
