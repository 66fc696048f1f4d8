//! The *cast*: the painters of the objects in every picture of a network.
//!
//! | Object | Painter | Look |
//! |---|---|---|
//! | Node | [`Node`] | A circle with its value inside and its name outside |
//! | Client | [`Client`] | A person, with its last outcome above |
//! | Message | [`Message`] | A value in a small circle or a word in a pill, with a short trail |
//! | Routine message | [`faint_dot`] | A faint dot |
//! | Lost message | [`Message::draw_lost`] | It stops at a red cross. |
//! | Partition | [`zigzag`] | A red zigzag |
//! | Timer | [`timer`] | A ring around its node, which drains |
//! | Log entry | [`entry_box`] | A box that is dashed until the entry is committed |
//! | Awaited replies | [`slots`] | Slots that fill as the replies arrive |
//!
//! The painters take their emphasis from a [`Beat`]. They know no protocol,
//! choose no layout, and leave the hit regions to their callers.

mod client;
mod entry;
mod marks;
mod message;
mod node;

pub use client::{Client, person};
pub use entry::entry_box;
pub use figure::sketch::{Fill, Status, Value};
pub use marks::{Line, aside, slots, slots_width, timer, zigzag};
pub use message::{MESSAGE_RADIUS, Message, cross, faint_dot, half_width, progress, token, trail};
pub use node::{Node, Side, disc, fills_page, node_body, node_radius};

use scene::{Beat, Scene, Target, TextStyle};

/// Returns the style of a node's or a client's name, which is dark while the caption is about it.
fn name_style(scene: &Scene, beat: &Beat, target: &Target) -> TextStyle {
    let style = TextStyle::new(if fills_page(scene) { 15.0 } else { 13.0 }).middle();
    if beat.actors.contains(target) { style } else { style.muted() }
}
