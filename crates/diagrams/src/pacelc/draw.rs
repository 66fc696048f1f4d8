//! Draws the PACELC decision tree, with each store in the leaf that matches its behaviour.

use super::class::{
    self, DuringPartition, LEAVES, Otherwise, PA_EC, PA_EL, PC_EC, PC_EL, PacelcClass,
};
use super::cost::Cost;
use super::experiment::Shares;
use super::measurements::{Measurement, Measurements};
use super::params::Settings;
use super::target::PacelcTarget;
use super::text_alternative::percent;
use crate::kit::parts::symbols::MIDDLE;
use figure::{LegendSymbol, SAMPLE, VerdictStatus, words};
use scene::metrics::{ellipsize, text_width};
use scene::{Anchor, Font, Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// What the diagram draws besides the signs of every cluster and of the map.
pub const SIGNS: &[LegendSymbol] = &[
    LegendSymbol {
        id: "question",
        name: words("question to the store"),
        draw: |scene| scene.mark(MIDDLE, Shape::Diamond, 7.0, QUESTION),
    },
    LegendSymbol {
        id: "leaf",
        name: words("how a store behaved"),
        draw: |scene| {
            let rect = Rect::new(2.0, 3.0, SAMPLE.0 - 4.0, SAMPLE.1 - 6.0);
            scene.rect(rect, 3.0, Style::stroke(Token::Ink, 1.25).filled(Token::Surface));
        },
    },
    LegendSymbol {
        id: "agrees",
        name: words("linearizable"),
        draw: |s| mark(s, MIDDLE, VerdictStatus::Holds),
    },
    LegendSymbol {
        id: "contradicts",
        name: words("not linearizable"),
        draw: |s| mark(s, MIDDLE, VerdictStatus::Violated),
    },
    LegendSymbol {
        id: "unjudged",
        name: words("not tested"),
        draw: |s| mark(s, MIDDLE, VerdictStatus::Unknown),
    },
];

const QUESTION: Style = Style::stroke(Token::Ink, 1.5).filled(Token::Surface);

fn mark(scene: &mut Scene, at: Point, standing: VerdictStatus) {
    let (shape, size, style) = match standing {
        VerdictStatus::Holds => (Shape::Check, 4.0, Style::stroke(Token::Green, 2.0)),
        VerdictStatus::Violated => (Shape::Cross, 3.5, Style::stroke(Token::Red, 2.0)),
        VerdictStatus::Unknown => (Shape::Circle, 2.0, Style::fill(Token::Gray)),
    };
    scene.mark(at, shape, size, style);
}

/// The data for the decision tree.
pub struct Tree<'a> {
    /// The settings.
    pub set: &'a Settings,
    /// The measured behaviour of each store.
    pub leaves: &'a Measurements,
}

/// A tree is drawn where each leaf has so much room; else leaves stand below each other.
const LEAF_MIN: f32 = 150.0;
/// How high a store is in its leaf, at most.
const STORE: f32 = 50.0;
/// How high a store with a second line is at least, and one with a third.
const LINES: [f32; 2] = [32.0, 48.0];

impl Tree<'_> {
    /// The leaf of the store that is shown.
    fn shown(&self) -> Option<PacelcClass> {
        self.leaves.of(self.set.store).map(Measurement::leaf)
    }

    /// Returns the measured stores in a leaf.
    fn stores(&self, leaf: PacelcClass) -> Vec<&Measurement> {
        self.leaves.shown(self.set.store).filter(|found| found.leaf() == leaf).collect()
    }

    /// Draws it.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        scene.heading(area, "TWO QUESTIONS TO A STORE, ANSWERED BY WHAT IT DID");
        let inner = Rect::new(area.x + 12.0, area.y + 36.0, area.w - 24.0, area.h - 44.0);
        if inner.w / 4.0 < LEAF_MIN {
            return self.draw_list(inner, scene);
        }
        let width = inner.w / 4.0;
        let foot = (inner.h - 34.0 - 3.0 * STORE).clamp(96.0, 118.0);
        let root = Point::new(inner.center().x, inner.y + 12.0);
        for (cut, &partitioned) in DuringPartition::ALL.iter().enumerate() {
            let at = Point::new(inner.x + width * (2.0 * cut as f32 + 1.0), inner.y + foot * 0.52);
            let lit = self.shown().is_some_and(|leaf| leaf.0 == partitioned);
            branch(scene, (root, at), lit, partitioned.label());
            for (which, &otherwise) in Otherwise::ALL.iter().enumerate() {
                let index = cut * 2 + which;
                let card = Rect::new(
                    inner.x + width * index as f32 + 4.0,
                    inner.y + foot,
                    width - 8.0,
                    inner.h - foot,
                );
                let top = Point::new(card.center().x, card.y);
                let lit = self.shown() == Some((partitioned, otherwise));
                branch(scene, (at, top), lit, otherwise.label());
                self.draw_leaf(card, (partitioned, otherwise), scene);
            }
            question(scene, at, "Otherwise: consistent or fast?");
        }
        question(scene, root, "During a partition: consistent or available?");
    }

    /// The leaves below each other.
    fn draw_list(&self, area: Rect, scene: &mut Scene) {
        let count = |leaf: PacelcClass| self.stores(leaf).len();
        let all: usize = LEAVES.iter().map(|leaf| count(*leaf).max(1)).sum();
        let store = ((area.h - 4.0 * 30.0) / all as f32).min(STORE);
        let mut y = area.y;
        for leaf in LEAVES {
            let height = 24.0 + store * count(leaf).max(1) as f32;
            self.draw_leaf(Rect::new(area.x, y, area.w, height), leaf, scene);
            y += height + 6.0;
        }
    }

    fn draw_leaf(&self, card: Rect, leaf: PacelcClass, scene: &mut Scene) {
        let lit = self.shown() == Some(leaf);
        let width = if lit { 2.0 } else { 1.25 };
        let token = if lit { Token::Ink } else { Token::Line };
        scene.rect(card, 6.0, Style::stroke(token, width).filled(Token::Surface));
        let name = class::name(leaf);
        let head = Point::new(card.x + 10.0, card.y + 13.0);
        scene.text_middle(head, name, TextStyle::new(13.0).bold());
        let place = Rect::new(card.x, card.y, 56.0, 24.0);
        let words = match leaf {
            PC_EC => "consistent during a partition, consistent otherwise",
            PC_EL => "consistent during a partition, fast otherwise",
            PA_EC => "available during a partition, consistent otherwise",
            PA_EL => "available during a partition, fast otherwise",
        };
        scene.add_hit(
            Hit::pointer_only(PacelcTarget::from(leaf), format!("{name}: {words}"), place)
                .symbol("leaf"),
        );
        let mut at = card.y + 24.0;
        let here = self.stores(leaf);
        let height = ((card.h - 26.0) / here.len().max(1) as f32).min(STORE);
        for found in &here {
            self.draw_store(Rect::new(card.x, at, card.w, height), found, scene);
            at += height;
        }
        if here.is_empty() && self.leaves.is_complete(self.set.store) {
            let at = Point::new(card.x + 10.0, card.y + 36.0);
            scene.text_middle(at, "none of these", TextStyle::new(12.0).muted());
        }
    }

    fn draw_store(&self, place: Rect, found: &Measurement, scene: &mut Scene) {
        let set = self.set;
        let chosen = set.store == found.store;
        if chosen {
            scene.rect(place.inset(3.0, 1.0), 4.0, Style::fill(Token::Yellow).alpha(70));
        }
        let lines = LINES.iter().filter(|least| place.h >= **least).count();
        let first =
            Point::new(place.x + 22.0, place.y + if lines > 0 { 10.0 } else { place.h / 2.0 });
        let status = found.class().map_or(VerdictStatus::Unknown, |_| found.linearizable);
        mark(scene, Point::new(place.x + 12.0, first.y), status);
        let sign = ["agrees", "contradicts", "unjudged"][status as usize];
        let font = Font { size: 12.0, bold: chosen };
        let name = ellipsize(found.store.label(), font, place.w - 28.0);
        let lettering = if chosen { TextStyle::new(12.0).bold() } else { TextStyle::new(12.0) };
        let room = place.w - 40.0 - text_width(&name, font);
        scene.text_middle(first, name, lettering);
        let [median, slow] =
            found.latency.unwrap_or_default().map(|time| number::duration(time.as_us()));
        let cost = found.cost(set).map(Cost::text);
        let words = match &cost {
            Some(cost) => [format!("{median}, {cost} M$ a year"), outcomes(found.sides[1])],
            None => ["not tested".to_owned(), "class not tested".to_owned()],
        };
        let small = TextStyle::new(11.0).muted();
        if lines < 2 && text_width(&words[0], small.font) <= room {
            let end = Point::new(place.x + place.w - 10.0, first.y);
            scene.text_middle(end, &*words[0], small.end());
        }
        // With one line, what the cut did counts more.
        let below = if lines == 1 { &words[1..] } else { &words[..lines] };
        for (line, text) in (1_u8..).zip(below) {
            let text = ellipsize(text, small.font, place.w - 28.0);
            scene.text_middle(first.offset(0.0, 15.0 * f32::from(line)), text, small);
        }
        let label = format!(
            "{}: median latency {median}, p90 {slow}; minority side {}; majority side {}; {}",
            found.store.label(),
            outcomes(found.sides[1]),
            outcomes(found.sides[0]),
            cost.map_or_else(|| "class not tested".to_owned(), |it| it + " million $ a year"),
        );
        let hit = Hit::new(PacelcTarget::Store(found.store.id()), label, place.inset(2.0, 1.0));
        scene.add_hit(hit.symbol(sign));
    }
}

/// Describes the outcomes on one side of the partition.
fn outcomes(side: Shares) -> String {
    let lost =
        if side.lost > 0.0 { format!(", {} lost", percent(side.lost)) } else { String::new() };
    format!("{} refused, {} stale{lost}", percent(side.failed), percent(side.stale))
}

/// A branch of the tree, with the answer that it stands for.
fn branch(scene: &mut Scene, (from, to): (Point, Point), lit: bool, answer: &str) {
    let style = if lit { Style::stroke(Token::Ink, 2.5) } else { Style::stroke(Token::Line, 1.5) };
    scene.line(from, to, style);
    let lettering = TextStyle::new(11.5);
    let lettering = if lit { lettering.bold() } else { lettering.muted() };
    // Off the questions that are written to the right of where a branch begins and ends.
    let (middle, left) = (from.lerp(to, 0.62), to.x < from.x);
    let lettering = if left { lettering.end() } else { lettering.anchor(Anchor::Start) };
    scene.text(middle.offset(if left { -10.0 } else { 10.0 }, -3.0), answer, lettering);
}

fn question(scene: &mut Scene, at: Point, words: &str) {
    scene.mark(at, Shape::Diamond, 7.0, QUESTION);
    let hit = Hit::pointer_only(PacelcTarget::Question, words, Rect::around(at, 8.0, 8.0));
    scene.add_hit(hit.symbol("question"));
    scene.text_middle(at.offset(14.0, 0.0), words, TextStyle::new(12.0));
}
