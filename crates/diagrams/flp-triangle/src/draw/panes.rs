//! The panes of the main picture: the *stage*, which shows the run, and the triangle.

use super::{Picture, ballots, heading, processes, summary};
use crate::claim::Witness;
use crate::stabilization::Stabilization;
use crate::voters;
use diagram_kit::voters::RoundPicture;
use figure::panes::{Pane, SUMMARY};
use figure::run::Run as _;
use i18n::tr;
use protocols::consensus::voters::Rule;
use scene::number::duration;
use scene::{Color, Rect, Scene};

const STAGE: &str = "stage";

/// The settings whose stage needs the whole picture: the ballots of Paxos without a leader, and the
/// states of stabilization.
const WHOLE_STAGE: &[&[(&str, &str)]] = &[
    &[("protocol", "paxos")],
    &[("paxos", "adopt")],
    &[("paxos", "duel")],
    &[("paxos", "turns")],
    &[("states", "on"), ("async", "off"), ("voters", "off")],
];

/// The panes, in the order of their places. The four voters open on the triangle alone.
pub const PANES: &[Pane] = &[
    Pane { default_when: Some(("voters", "off")), ..Pane::new(STAGE, tr!(const "Votes"), (305.0, 260.0)) }.about(
        tr!(const "The processes exchange their messages, under the protocol that the chosen properties allow."),
    ),
    Pane {
        default_unless: WHOLE_STAGE,
        controls: &["give", "crashes", "lat"],
        ..Pane::new(SUMMARY, tr!(const "Triangle"), (330.0, 290.0))
    }
        .about(tr!(
            const "A triangle has the corners safety, liveness and asynchrony. Each edge gives up \
                   one corner, and shows the outcome of a run."
        )),
];

/// Draws the chosen panes.
pub fn draw(picture: &Picture<'_>, scene: &mut Scene) {
    scene.draw_panes(&mut |pane, scene| match pane.id {
        STAGE => draw_stage(picture, pane.area, scene),
        _ => summary::draw(picture, scene),
    });
}

fn draw_stage(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    if picture.params.voters {
        draw_voters(picture, area, scene);
    } else if Witness::of(picture.params).is_leaderless() {
        ballots::draw(picture, area, scene);
    } else if let Some(states) = Stabilization::of(picture.params, picture.run, picture.now()) {
        states.diagram().draw(area, scene);
    } else {
        let field = heading::draw(picture, area.inset(4.0, 2.0), scene);
        processes::draw(picture, field.inset(0.0, 8.0), scene);
    }
}

/// Draws the rule above a bar of the run's rounds and the present round, or else another protocol.
fn draw_voters(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (params, style) = (picture.params, scene.typography().label.bold().middle());
    let (title, area) = area.split_top(style.font.line_height() + 2.0);
    let rule = match voters::rule(params) {
        Some(Rule::FirstThree) => tr!("Rule: decide on three equal votes").to_owned(),
        Some(Rule::AtOnce) => tr!("New rule: decide at once").to_owned(),
        Some(Rule::Timeout(time)) => {
            tr!("New rule: wait up to {time} for all four", time = duration(time.as_us()))
        }
        None => tr!("Another protocol: {name}", name = Witness::of(params).protocol_name()),
    };
    scene.fit_text(title, &[&rule], style);
    let Some(rounds) = picture.report().rounds() else {
        return processes::draw(picture, area.inset(8.0, 4.0), scene);
    };
    let (now, followed) = (picture.now(), None);
    let (bar, field) = area.split_top(heading::BAR_HEIGHT + 5.0);
    let bar = Rect { h: heading::BAR_HEIGHT, ..bar.centered((bar.w / 3.0).min(240.0), bar.h) };
    let end = picture.run.known_end().unwrap_or(params.length);
    let starts = rounds.all[1..].iter().map(|round| round.shown_from).filter(|it| *it < end);
    heading::draw_progress(bar, &starts.collect::<Vec<_>>(), [now, end], scene);
    RoundPicture { rounds: &rounds, now, followed, late_color: Color::Red, play: picture.play }
        .draw(field, scene);
}
