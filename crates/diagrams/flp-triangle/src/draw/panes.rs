//! The panes of the main picture. Without the four voters, a picture has them only on request.

use super::{Picture, heading, processes, summary};
use crate::claim::Witness;
use crate::voters;
use diagram_kit::voters::RoundPicture;
use figure::panes::{Pane, SUMMARY};
use figure::run::Run as _;
use i18n::tr;
use protocols::consensus::voters::Rule;
use scene::number::duration;
use scene::{Color, Rect, Scene};

const STAGE: &str = "stage";
const WITH_VOTERS: Option<(&str, &str)> = Some(("voters", "on"));

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    Pane { when: WITH_VOTERS, ..Pane::new(STAGE, tr!(const "One round"), (305.0, 260.0)) }.about(
        tr!(const "Four processes exchange their votes, under the rule that the chosen properties allow."),
    ),
    Pane { default_when: WITH_VOTERS, ..Pane::new(SUMMARY, tr!(const "Triangle"), (305.0, 250.0)) }
        .about(tr!(
            const "A triangle has the corners safety, liveness and asynchrony. Each edge keeps two \
                   corners, and gives up the third."
        )),
];

/// Draws the chosen panes.
pub fn draw(picture: &Picture<'_>, scene: &mut Scene) {
    scene.draw_panes(&mut |pane, scene| match pane.id {
        STAGE => draw_stage(picture, pane.area, scene),
        _ => summary::draw(picture, scene),
    });
}

/// Draws the rule above a bar of the run's rounds and the present round, or else another protocol.
fn draw_stage(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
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
    RoundPicture { rounds: &rounds, now, followed, late_color: Color::Red }.draw(field, scene);
}
