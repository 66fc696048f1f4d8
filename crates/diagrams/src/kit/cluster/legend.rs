//! The legend of the cluster, space-time and history views.

use super::draw::{self, message_style};
use super::store::MessageKind;
use crate::kit::history::{self, Bar, OperationStatus};
use crate::kit::lanes::{HAIR, PLAYHEAD};
use crate::kit::parts::symbols::{self, MIDDLE};
use figure::{LegendSymbol, SAMPLE, words};
use scene::{Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// All symbols of these views, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    LegendSymbol { id: "replica", name: words("replica"), draw: symbols::process },
    LegendSymbol {
        id: "leader",
        name: words("leader, or holder of the lock"),
        draw: symbols::leader,
    },
    LegendSymbol { id: "candidate", name: words("candidate"), draw: symbols::candidate },
    LegendSymbol {
        id: "timer",
        name: words("time left on the election timer"),
        draw: |scene| draw::countdown(scene, MIDDLE, 7.0, 0.7),
    },
    LegendSymbol {
        id: "log",
        name: words("latest log entries (filled if committed)"),
        draw: |scene| draw::log(scene, Rect::around(MIDDLE, 14.0, 4.0), (6, 4)),
    },
    LegendSymbol { id: "crashed", name: words("crashed"), draw: symbols::crashed },
    LegendSymbol { id: "paused", name: words("paused"), draw: symbols::paused },
    LegendSymbol { id: "client", name: words("client"), draw: client },
    LegendSymbol {
        id: "version",
        name: words("version: a write, a term or a fencing token"),
        draw: version,
    },
    LegendSymbol { id: "behind", name: words("stale value"), draw: behind },
    LegendSymbol { id: "link", name: words("link"), draw: |scene| line(scene, HAIR) },
    LegendSymbol {
        id: "cut",
        name: words("partition"),
        draw: |scene| draw::draw_partition_mark(scene, MIDDLE),
    },
    LegendSymbol { id: "one-way", name: words("link that works in one direction"), draw: one_way },
    LegendSymbol {
        id: "side",
        name: words("side of a partition: blue if CP, green if AP"),
        draw: side,
    },
    LegendSymbol {
        id: "read",
        name: words("read request"),
        draw: |scene| message_style(MessageKind::Read).sample(scene),
    },
    LegendSymbol {
        id: "write",
        name: words("write request"),
        draw: |scene| message_style(MessageKind::Write).sample(scene),
    },
    LegendSymbol {
        id: "answer",
        name: words("response"),
        draw: |scene| message_style(MessageKind::Answer).sample(scene),
    },
    LegendSymbol {
        id: "ask",
        name: words("vote or read request"),
        draw: |scene| message_style(MessageKind::Ask).sample(scene),
    },
    LegendSymbol {
        id: "vote",
        name: words("vote or reply"),
        draw: |scene| message_style(MessageKind::Vote).sample(scene),
    },
    LegendSymbol {
        id: "append",
        name: words("write to a replica"),
        draw: |scene| message_style(MessageKind::Append).sample(scene),
    },
    LegendSymbol {
        id: "ack",
        name: words("acknowledgement"),
        draw: |scene| message_style(MessageKind::Ack).sample(scene),
    },
    LegendSymbol {
        id: "heartbeat",
        name: words("heartbeat"),
        draw: |scene| message_style(MessageKind::Heartbeat).sample(scene),
    },
    LegendSymbol {
        id: "gossip",
        name: words("anti-entropy"),
        draw: |scene| message_style(MessageKind::Gossip).sample(scene),
    },
    LegendSymbol { id: "lost", name: words("lost message"), draw: symbols::lost },
    LegendSymbol {
        id: "wrote",
        name: words("write, from request to response"),
        draw: |s| bar(s, true, OperationStatus::Done, false),
    },
    LegendSymbol {
        id: "got",
        name: words("read, from request to response"),
        draw: |s| bar(s, false, OperationStatus::Done, false),
    },
    LegendSymbol {
        id: "point",
        name: words("possible linearization point"),
        draw: |scene| {
            history::draw_linearization_point(scene, MIDDLE.x, Rect::around(MIDDLE, 5.0, 3.0));
        },
    },
    LegendSymbol {
        id: "open",
        name: words("waiting for an answer"),
        draw: |s| bar(s, false, OperationStatus::Open, false),
    },
    LegendSymbol {
        id: "refused",
        name: words("refused"),
        draw: |s| bar(s, false, OperationStatus::Refused, false),
    },
    LegendSymbol {
        id: "unknown",
        name: words("timed out, outcome unknown"),
        draw: |s| bar(s, false, OperationStatus::Unknown, false),
    },
    LegendSymbol {
        id: "witness",
        name: words("operation that violates linearizability"),
        draw: |s| bar(s, false, OperationStatus::Done, true),
    },
    LegendSymbol {
        id: "playhead",
        name: words("current time"),
        draw: |scene| {
            let (top, bottom) = (Point::new(MIDDLE.x, 1.0), Point::new(MIDDLE.x, SAMPLE.1 - 1.0));
            scene.line(top, bottom, PLAYHEAD);
        },
    },
    LegendSymbol { id: "thread", name: words("real-time order"), draw: thread },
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
    scene.text_middle(MIDDLE, "A1", TextStyle::new(11.0).muted().middle());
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
    history::connect_witness(scene, &[2.0, 26.0].map(|x| Rect::new(x, 7.0, 2.0, 4.0)));
}

fn bar(scene: &mut Scene, write: bool, fate: OperationStatus, witness: bool) {
    let rect = Rect::around(MIDDLE, 12.0, 7.0);
    let text = if write { "w" } else { "r" }.to_owned();
    history::draw_bar(
        scene,
        rect,
        Bar { rect, brief: text.clone(), text, beside: [(0.0, 0.0); 2], write, fate, witness },
    );
}
