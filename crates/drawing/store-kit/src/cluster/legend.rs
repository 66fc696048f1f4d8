//! The legend of the cluster, space-time and history views.

use super::draw::{self, message_style};
use super::store::MessageKind;
use diagram_kit::cast;
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::network::one_way_link;
use diagram_kit::parts::symbols::{self, MIDDLE, symbol};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// The outlines of an operation that succeeded, and of one that failed.
const SUCCEEDED: Style = Style::stroke(Color::Ink, 1.0);
const FAILED: Style = Style::stroke(Color::Red, 2.0);

/// All symbols of these views, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("replica", tr!(const "replica"), symbols::process),
    symbol("newest", tr!(const "replica with the newest value"), symbols::newest),
    symbol("leader", tr!(const "leader, or holder of the lock"), symbols::leader),
    symbol("candidate", tr!(const "candidate"), symbols::candidate),
    symbol("timer", tr!(const "time left on the election timer"), |scene| {
        cast::timer(scene, (MIDDLE, 2.5), 0.7, Color::Orange);
    }),
    symbol("log", tr!(const "latest log entries (filled if committed)"), draw::draw_log_sample),
    symbol("crashed", tr!(const "crashed"), symbols::crashed),
    symbol("paused", tr!(const "paused"), symbols::paused),
    symbol("client", tr!(const "client"), client),
    symbol("version", tr!(const "version: a write, a term or a fencing token"), version),
    symbol("behind", tr!(const "replica with a stale value"), symbols::process),
    symbol("link", tr!(const "link"), |scene| line(scene, HAIRLINE)),
    symbol("cut", tr!(const "partition"), |scene| draw::draw_partition_mark(scene, MIDDLE)),
    symbol("one-way", tr!(const "link that works in one direction"), one_way),
    symbol("side", tr!(const "side of a partition"), partition_sides),
    symbol("read", tr!(const "read request"), |scene| {
        message_style(MessageKind::Read).sample(scene);
    }),
    symbol("write", tr!(const "write request"), |scene| {
        message_style(MessageKind::Write).sample(scene);
    }),
    symbol("answer", tr!(const "response"), |scene| {
        message_style(MessageKind::Response).sample(scene);
    }),
    symbol("ask", tr!(const "vote or read request"), |scene| {
        message_style(MessageKind::Query).sample(scene);
    }),
    symbol("vote", tr!(const "vote or reply"), |scene| {
        message_style(MessageKind::Vote).sample(scene);
    }),
    symbol("append", tr!(const "write to a replica"), |scene| {
        message_style(MessageKind::Append).sample(scene);
    }),
    symbol("ack", tr!(const "acknowledgement"), |scene| {
        message_style(MessageKind::Ack).sample(scene);
    }),
    symbol("heartbeat", tr!(const "heartbeat"), |scene| {
        message_style(MessageKind::Heartbeat).sample(scene);
    }),
    symbol("gossip", tr!(const "anti-entropy"), |scene| {
        message_style(MessageKind::Gossip).sample(scene);
    }),
    symbols::LOST_MESSAGE,
    symbol(
        "lost-writes",
        tr!(const "acknowledged writes that no replica stores any more"),
        |scene| {
            scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 6.0, Style::fill(Color::Red));
        },
    ),
    symbol("wrote", tr!(const "write, from request to response"), |scene| {
        bar(scene, tr!("abbreviated write" => "w"), SUCCEEDED);
    }),
    symbol("got", tr!(const "read, from request to response"), |scene| {
        bar(scene, tr!("abbreviated read" => "r"), SUCCEEDED);
    }),
    symbol("point", tr!(const "possible linearization point"), |scene| {
        scene::history::draw_linearization_point(scene, MIDDLE.x, Rect::around(MIDDLE, 5.0, 3.0));
    }),
    symbol("open", tr!(const "waiting for an answer"), |scene| bar(scene, "", SUCCEEDED.dashed())),
    symbol("refused", tr!(const "refused"), |scene| {
        bar(scene, tr!("refused request" => "no"), FAILED);
    }),
    symbol("unknown", tr!(const "timed out, outcome unknown"), |scene| bar(scene, "?", FAILED)),
    symbol("witness", tr!(const "operation that violates linearizability"), |scene| {
        bar(scene, tr!("abbreviated read" => "r"), FAILED);
    }),
    symbols::CURRENT_TIME,
];

fn line(scene: &mut Scene, style: Style) {
    let y = LEGEND_SAMPLE_SIZE.1 / 2.0;
    scene.line(Point::new(2.0, y), Point::new(LEGEND_SAMPLE_SIZE.0 - 2.0, y), style);
}

fn client(scene: &mut Scene) {
    cast::person(scene, MIDDLE, 7.0, cast::Status::Running);
}

fn version(scene: &mut Scene) {
    scene.text_middle(MIDDLE, "A1", TextStyle::new(11.0).muted().middle());
}

fn one_way(scene: &mut Scene) {
    one_way_link(scene, (MIDDLE.offset(-13.0, 0.0), MIDDLE.offset(13.0, 0.0)));
}

fn partition_sides(scene: &mut Scene) {
    draw::draw_partition_mark(scene, MIDDLE);
    for (x, y) in [(-11.0, -4.0), (-11.0, 4.0), (11.0, 0.0)] {
        scene.circle(MIDDLE.offset(x, y), 2.5, Style::stroke(Color::Ink, 1.25));
    }
}

fn bar(scene: &mut Scene, text: &str, outline: Style) {
    scene.rect(Rect::around(MIDDLE, 12.0, 7.0), 3.0, outline.filled(Color::Surface));
    if !text.is_empty() {
        scene.text_middle(MIDDLE, text, TextStyle::new(11.0).middle());
    }
}
