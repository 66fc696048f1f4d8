//! The legend of the cluster, space-time and history views.

use super::draw::{self, look};
use super::store::Kind;
use crate::kit::history::{self, Bar, Fate};
use crate::kit::lanes::{HAIR, PLAYHEAD};
use crate::kit::parts::signs::{self, MIDDLE};
use figure::{SAMPLE, Sign, words};
use scene::{Lettering, Point, Rect, Scene, Shape, Style, Token};

/// All symbols of these views, in legend order.
pub const LEGEND: &[Sign] = &[
    Sign { id: "replica", name: words("replica"), draw: signs::process },
    Sign { id: "leader", name: words("leader, or holder of the lock"), draw: signs::leader },
    Sign { id: "candidate", name: words("candidate"), draw: signs::candidate },
    Sign {
        id: "timer",
        name: words("time left until it stands for election"),
        draw: |scene| draw::countdown(scene, MIDDLE, 7.0, 0.7),
    },
    Sign {
        id: "log",
        name: words("end of the log; filled: committed"),
        draw: |scene| draw::log(scene, Rect::around(MIDDLE, 14.0, 4.0), (6, 4)),
    },
    Sign { id: "crashed", name: words("crashed"), draw: signs::crashed },
    Sign { id: "paused", name: words("paused"), draw: signs::paused },
    Sign { id: "client", name: words("client"), draw: client },
    Sign {
        id: "version",
        name: words("what it is from: a write, a term or a token"),
        draw: version,
    },
    Sign { id: "behind", name: words("value is out of date"), draw: behind },
    Sign { id: "link", name: words("link"), draw: |scene| line(scene, HAIR) },
    Sign { id: "cut", name: words("network cut"), draw: |scene| draw::cut(scene, MIDDLE) },
    Sign { id: "one-way", name: words("cut one way"), draw: one_way },
    Sign {
        id: "side",
        name: words("side of the cut: blue CP, green AP, grey too early to say"),
        draw: side,
    },
    Sign { id: "read", name: words("read request"), draw: |scene| look(Kind::Read).sample(scene) },
    Sign {
        id: "write",
        name: words("write request"),
        draw: |scene| look(Kind::Write).sample(scene),
    },
    Sign {
        id: "answer",
        name: words("answer to a client"),
        draw: |scene| look(Kind::Answer).sample(scene),
    },
    Sign {
        id: "ask",
        name: words("vote or read request"),
        draw: |scene| look(Kind::Ask).sample(scene),
    },
    Sign { id: "vote", name: words("vote or reply"), draw: |scene| look(Kind::Vote).sample(scene) },
    Sign {
        id: "append",
        name: words("write to a replica"),
        draw: |scene| look(Kind::Append).sample(scene),
    },
    Sign { id: "ack", name: words("acknowledgement"), draw: |scene| look(Kind::Ack).sample(scene) },
    Sign {
        id: "heartbeat",
        name: words("heartbeat"),
        draw: |scene| look(Kind::Heartbeat).sample(scene),
    },
    Sign {
        id: "gossip",
        name: words("synchronization"),
        draw: |scene| look(Kind::Gossip).sample(scene),
    },
    Sign { id: "lost", name: words("lost message"), draw: signs::lost },
    Sign {
        id: "wrote",
        name: words("write, from call to return"),
        draw: |s| bar(s, true, Fate::Done, false),
    },
    Sign {
        id: "got",
        name: words("read, from call to return"),
        draw: |s| bar(s, false, Fate::Done, false),
    },
    Sign {
        id: "point",
        name: words("when it can have taken effect"),
        draw: |scene| history::draw_point(scene, MIDDLE.x, Rect::around(MIDDLE, 5.0, 3.0)),
    },
    Sign {
        id: "open",
        name: words("waiting for an answer"),
        draw: |s| bar(s, false, Fate::Open, false),
    },
    Sign { id: "refused", name: words("refused"), draw: |s| bar(s, false, Fate::Refused, false) },
    Sign {
        id: "unknown",
        name: words("given up, outcome unknown"),
        draw: |s| bar(s, false, Fate::Unknown, false),
    },
    Sign {
        id: "witness",
        name: words("cannot be put in order"),
        draw: |s| bar(s, false, Fate::Done, true),
    },
    Sign {
        id: "playhead",
        name: words("the moment shown"),
        draw: |scene| {
            let (top, bottom) = (Point::new(MIDDLE.x, 1.0), Point::new(MIDDLE.x, SAMPLE.1 - 1.0));
            scene.line(top, bottom, PLAYHEAD);
        },
    },
    Sign { id: "thread", name: words("one after the other"), draw: thread },
];

fn line(scene: &mut Scene, style: Style) {
    let y = SAMPLE.1 / 2.0;
    scene.line(Point::new(2.0, y), Point::new(SAMPLE.0 - 2.0, y), style);
}

fn client(scene: &mut Scene) {
    let style = Style::stroke(Token::Cyan, 1.5).filled(Token::Surface);
    scene.rect(Rect::around(MIDDLE, 9.0, 7.0), 3.0, style);
}

fn version(scene: &mut Scene) {
    scene.text_middle(MIDDLE, "A1", Lettering::new(11.0).muted().middle());
}

fn behind(scene: &mut Scene) {
    scene.mark(MIDDLE, Shape::TriangleDown, 4.0, Style::fill(Token::Red));
}

fn one_way(scene: &mut Scene) {
    let style = Style::stroke(Token::Purple, 1.25).dashed();
    line(scene, style);
    let tip = Point::new(SAMPLE.0 - 2.0, MIDDLE.y);
    scene.arrow_head(Point::new(2.0, MIDDLE.y), tip, 4.0, Style::fill(Token::Purple));
}

fn side(scene: &mut Scene) {
    for (x, token) in [(-7.0, Token::Blue), (7.0, Token::Green)] {
        scene.rect(Rect::around(MIDDLE.offset(x, 0.0), 5.0, 5.0), 2.0, Style::fill(token));
    }
}

fn thread(scene: &mut Scene) {
    history::draw_thread(scene, &[2.0, 26.0].map(|x| Rect::new(x, 7.0, 2.0, 4.0)));
}

fn bar(scene: &mut Scene, write: bool, fate: Fate, witness: bool) {
    let rect = Rect::around(MIDDLE, 12.0, 7.0);
    let text = if write { "w" } else { "r" }.to_owned();
    history::draw_bar(
        scene,
        rect,
        Bar { rect, brief: text.clone(), text, beside: [(0.0, 0.0); 2], write, fate, witness },
    );
}
