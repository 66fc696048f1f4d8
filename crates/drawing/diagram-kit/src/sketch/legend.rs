//! The symbols of sketches and sequences, for the legend of an export.
//!
//! They have no ids. A picture has a symbol if it has the styles of the symbol's sample.

use super::actors::draw_disc;
use super::links::draw_barrier;
use super::notes::draw_box;
use super::sequence::styles;
use crate::cast;
use figure::LegendSymbol;
use figure::sketch::{Fill, Status, Value};
use i18n::tr;
use scene::space_time::{Event, draw_arrow_end};
use scene::{Color, HAIRLINE, Point, Rect, Scene, Style};

const LEFT: Point = Point { x: 2.0, y: 9.0 };
const CENTER: Point = Point { x: 15.0, y: 9.0 };
const RIGHT: Point = Point { x: 26.0, y: 9.0 };

const HELD: &str = tr!(const "Delayed message");
const REQUEST: &str = tr!(const "Request, from its start to its answer");
const PARTITION: &str = tr!(const "Partition or cut link");
const LOST: &str = tr!(const "Lost message");
const CRASH: &str = tr!(const "Crash");

/// The symbols. Of two with the same name, a legend has the first that its picture shows.
pub const SYMBOLS: [LegendSymbol; 24] = [
    symbol(tr!(const "New or decided value"), |it| disc(it, Fill::Solid)),
    symbol(tr!(const "Value that is not yet known to be confirmed or decided"), |it| {
        disc(it, Fill::Pale);
    }),
    symbol(tr!(const "Older or undecided value, or none"), |it| disc(it, Fill::Hollow)),
    symbol(tr!(const "Committed log entry, with its value and its term"), |it| entry(it, true)),
    symbol(tr!(const "Log entry that is not known to be committed"), |it| entry(it, false)),
    symbol(tr!(const "Client"), |it| cast::person(it, CENTER, 7.0, Status::Running)),
    symbol(tr!(const "Message"), |it| arrow(it, styles::arrow(Color::Muted))),
    symbol(tr!(const "Message with a new value"), |it| arrow(it, styles::arrow(Color::Blue))),
    symbol(tr!(const "Answer with an anomaly or a failure"), |it| {
        arrow(it, styles::arrow(Color::Red));
    }),
    symbol(HELD, |it| arrow(it, styles::arrow(Color::Muted).dashed())),
    symbol(HELD, |it| arrow(it, styles::arrow(Color::Blue).dashed())),
    symbol(LOST, |it| draw_arrow_end(it, (LEFT, CENTER), HAIRLINE, true)),
    symbol(LOST, |it| _ = cast::cross(it, CENTER)),
    symbol(REQUEST, |it| bar(it, Style::fill(Color::Blue))),
    symbol(REQUEST, |it| bar(it, Style::fill(Color::Ink))),
    symbol(tr!(const "Request with an anomaly or a failure"), |it| {
        bar(it, Style::fill(Color::Red));
    }),
    symbol(tr!(const "Request without an answer"), |it| bar(it, styles::PENDING)),
    symbol(CRASH, |it| _ = Event::Crash.draw(it, CENTER)),
    symbol(tr!(const "Node that is down"), |it| it.line(LEFT, RIGHT, HAIRLINE.dashed())),
    symbol(tr!(const "Paused node"), |it| it.line(LEFT, RIGHT, styles::PAUSED)),
    symbol(PARTITION, |it| styles::draw_cut(it, Rect::around(CENTER, 12.0, 4.0))),
    symbol(PARTITION, |it| draw_barrier(it, (LEFT, RIGHT), &[])),
    symbol(tr!(const "Observer"), |it| it.line(LEFT, RIGHT, styles::OBSERVER)),
    symbol(tr!(const "Author's note"), |it| draw_box(it, Rect::around(CENTER, 12.0, 6.0))),
];

const fn symbol(name: &'static str, draw: fn(&mut Scene)) -> LegendSymbol {
    LegendSymbol { id: "", name, draw }
}

fn disc(scene: &mut Scene, fill: Fill) {
    draw_disc(scene, Rect::around(CENTER, 7.0, 7.0), &Value::new("", fill));
}

fn entry(scene: &mut Scene, is_committed: bool) {
    cast::entry_box(scene, Rect::around(CENTER, 9.0, 7.0), Color::Blue, is_committed);
}

fn arrow(scene: &mut Scene, style: Style) {
    scene.line(LEFT, RIGHT, style);
    draw_arrow_end(scene, (LEFT, RIGHT), style, false);
}

fn bar(scene: &mut Scene, style: Style) {
    scene.rect(Rect::around(CENTER, 12.0, 4.5), 4.5, style);
}
