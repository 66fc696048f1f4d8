//! The legend symbols of this diagram.

use super::draw::{self, Disc};
use super::truth::Line;
use crate::kit::parts::signs::MIDDLE;
use figure::{SAMPLE, Sign, words};
use protocols::store::raft::Role;
use scene::{Point, Rect, Scene, Style, Token};

/// All of them, in the order of the legend.
pub const LEGEND: &[Sign] = &[
    Sign { id: "process", name: words("process"), draw: |scene| disc(scene, Disc::UP) },
    Sign {
        id: "leader",
        name: words("Raft's leader"),
        draw: |scene| disc(scene, Disc { role: Some(Role::Leader), ..Disc::UP }),
    },
    Sign {
        id: "candidate",
        name: words("stands for election"),
        draw: |scene| disc(scene, Disc { role: Some(Role::Candidate), ..Disc::UP }),
    },
    Sign {
        id: "crashed",
        name: words("crashed"),
        draw: |scene| disc(scene, Disc { crashed: true, ..Disc::UP }),
    },
    Sign {
        id: "paused",
        name: words("paused"),
        draw: |scene| disc(scene, Disc { paused: true, ..Disc::UP }),
    },
    Sign {
        id: "suspected",
        name: words("so many suspect it"),
        draw: |scene| draw::badge(scene, MIDDLE, 2),
    },
    Sign { id: "good", name: words("link works"), draw: |scene| link(scene, Line::Good) },
    Sign { id: "poor", name: words("link loses or delays"), draw: |scene| link(scene, Line::Poor) },
    Sign {
        id: "resting",
        name: words("link fails at times, works now"),
        draw: |scene| link(scene, Line::Resting),
    },
    Sign {
        id: "dead",
        name: words("nothing passes this way"),
        draw: |scene| link(scene, Line::Dead),
    },
    Sign {
        id: "heartbeat",
        name: words("heartbeat"),
        draw: |scene| message(scene, draw::HEARTBEAT),
    },
    Sign {
        id: "probe",
        name: words("SWIM's probe or answer"),
        draw: |scene| message(scene, draw::PROBE),
    },
    Sign { id: "raft", name: words("Raft's message"), draw: |scene| message(scene, draw::RAFT) },
    Sign { id: "state", name: words("state of the link over time"), draw: state },
    Sign { id: "unheard", name: words("nothing arrives"), draw: |scene| cell(scene, Line::Dead) },
    Sign {
        id: "hardly-heard",
        name: words("messages are lost or late"),
        draw: |scene| cell(scene, Line::Poor),
    },
    Sign {
        id: "wrongly",
        name: words("suspected, though up"),
        draw: |scene| bar(scene, Token::Red),
    },
    Sign {
        id: "rightly",
        name: words("suspected, and crashed"),
        draw: |scene| bar(scene, Token::Gray),
    },
];

fn disc(scene: &mut Scene, disc: Disc) {
    disc.draw(scene, MIDDLE, 8.0);
}

fn link(scene: &mut Scene, line: Line) {
    draw::link(scene, (Point::new(2.0, MIDDLE.y), Point::new(SAMPLE.0 - 2.0, MIDDLE.y)), line);
}

fn message(scene: &mut Scene, (_, shape, size, style): draw::Kind) {
    scene.mark(MIDDLE, shape, size + 1.0, style);
}

fn state(scene: &mut Scene) {
    let rect = Rect::around(MIDDLE, 6.0, 6.0);
    scene.rect(Rect { x: rect.x - 6.0, ..rect }, 0.0, draw::over_time(Line::Good));
    scene.rect(Rect { x: rect.x + 6.0, ..rect }, 0.0, draw::over_time(Line::Dead));
}

fn cell(scene: &mut Scene, line: Line) {
    let rect = Rect::around(MIDDLE, 8.0, 8.0);
    scene.rect(rect, 0.0, Style::stroke(Token::Line, 1.25));
    draw::tint(scene, rect, line);
}

fn bar(scene: &mut Scene, token: Token) {
    draw::suspicion(scene, Rect::around(MIDDLE, 11.0, 6.0), token);
}
