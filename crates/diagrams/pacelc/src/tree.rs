//! Draws the main picture: the PACELC decision tree, with the measured price of each choice.
//!
//! The root asks whether the network is partitioned. Each answer leads to one *branch*, which has a
//! second decision and two *cards* as its leaves. The reader chooses one leaf on each branch. The
//! *followed* request, which the narration describes, travels from the root to its branch.

use super::auxiliary::Auxiliary;
use super::followed;
use super::leaf::{self, Card, Source};
use super::meter::GOOD_REQUEST;
use super::network::Network;
use super::params::Settings;
use super::requests::{Phase, Phases, Request, Tally};
use super::target::PacelcTarget;
use diagram_kit::cast::progress;
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use diagram_kit::target::ClusterTarget;
use figure::LegendSymbol;
use i18n::tr;
use machine::Time;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};
use store_kit::cluster::ClientOperation;

/// The legend symbols of the tree.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("question", tr!(const "decision"), |scene| {
        draw_decision(Rect::around(MIDDLE, 12.0, 6.0), 5.0, tr!("decision"), scene);
    }),
    symbol("leaf", tr!(const "choice and its measured price"), |scene| {
        scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 3.0, Style::stroke(Token::Ink, 2.0));
    }),
    symbol(
        "tree-request",
        tr!(const "requests, of which the red ones failed or were stale"),
        |scene| {
            scene.mark(MIDDLE.offset(-6.0, 0.0), Shape::Cross, 4.0, Style::stroke(Token::Red, 2.0));
            scene.circle(MIDDLE.offset(6.0, 0.0), 3.5, GOOD_REQUEST);
        },
    ),
];

/// The index of the branch that requests take during a partition. They take the other otherwise.
const PARTITIONED: usize = 0;

/// The positions of the parts of one branch.
struct Branch {
    /// The line from the root to the decision.
    edge: Vec<Point>,
    /// The room beside that line, which only a wide picture has.
    margin: Option<Rect>,
    decision: Rect,
    cards: [Rect; 2],
}

/// Returns the positions of the root and the branches. A narrow picture stacks the branches.
fn layout(area: Rect) -> (Rect, [Branch; 2]) {
    if area.is_narrow() {
        let (trunk, inner) = area.inset(4.0, 3.0).split_left(16.0);
        let [root, body] = inner.rows([Share(1.0), Share(3.85)], area.h * 0.02);
        let branch = |index| {
            let spans = [Fixed(22.0), Fixed(14.0), Share(1.0)];
            let [decision, _, cards] = body.row(index, 2, area.h * 0.02).rows(spans, 0.0);
            let decision = decision.inset(4.0, 0.0);
            let (top, y) = (root.center().y, decision.center().y);
            let corners = [(root.x, top), (trunk.x, top), (trunk.x, y), (decision.x, y)];
            let edge = corners.map(|(x, y)| Point::new(x, y)).to_vec();
            Branch {
                edge,
                margin: None,
                decision,
                cards: [0, 1].map(|it| cards.column(it, 2, 7.0)),
            }
        };
        return (root, [0, 1].map(branch));
    }
    let inner = area.inset(12.0, 8.0);
    let gap = inner.h * 0.035;
    let [top, _, decisions, _, cards] =
        inner.rows([Share(5.8), Fixed(gap), Share(2.0), Fixed(gap + 10.0), Share(9.6)], 0.0);
    let root = top.centered((inner.w * 0.46).min(360.0), top.h);
    let branch = |index| {
        let [decision, cards] = [decisions, cards].map(|row| row.column(index, 2, inner.w * 0.04));
        let (x, y) = (decision.center().x, root.center().y);
        let (start, margin) = match index {
            PARTITIONED => (root.x, Rect { w: x - top.x - 12.0, ..top }),
            _ => (root.right(), Rect { x: x + 12.0, w: top.right() - x - 12.0, ..top }),
        };
        Branch {
            edge: vec![Point::new(start, y), Point::new(x, y), Point::new(x, decision.y)],
            margin: Some(margin),
            decision: decision.centered(370.0, decision.h),
            cards: [0, 1].map(|it| cards.column(it, 2, 8.0)),
        }
    };
    (root, [0, 1].map(branch))
}

/// The data for the decision tree.
pub struct Tree<'a> {
    /// The settings.
    pub settings: &'a Settings,
    /// The results of the runs with the other choices.
    pub auxiliary: &'a Auxiliary,
    /// The requests that the picture follows, in time order.
    pub followed: &'a [&'a ClientOperation],
    /// The replicas, which the first decision shows.
    pub network: Network<'a>,
    /// The phases of the main run.
    pub phases: &'a Phases,
    /// The number of acknowledged writes that the main run has lost, if that is its result.
    pub lost_writes: Option<usize>,
    /// The time of the playhead.
    pub now: Time,
}

impl Tree<'_> {
    /// Draws the tree into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        scene.rect(area, 0.0, Style::fill(Token::Surface));
        let (root, branches) = layout(area);
        let text = TextStyle::new(if branches[0].decision.h >= 40.0 { 15.0 } else { 13.0 });
        self.network.draw(root, text, scene);
        let main_requests =
            self.phases.requests(&self.network.run.record().record, self.network.operations);
        for (index, branch) in branches.iter().enumerate() {
            let cards = [0, 1].map(|it| self.card(&leaf::ALL[2 * index + it], &main_requests));
            scene.is_provisional |= cards.iter().any(|it| matches!(it.source, Source::Outdated));
            self.draw_edge(index, branch, text, scene);
            draw_question(index, branch.decision, text, scene);
            let slowest = cards.iter().filter_map(|card| card.tally.median_read).max();
            let slowest = slowest.unwrap_or_default().as_us();
            let full = Time::us(scene.ghosts.scale(cards[0].leaf.id, slowest));
            for (card, rect) in cards.iter().zip(branch.cards) {
                let is_chosen = card.source == Source::MainRun;
                let line =
                    [branch.decision.bottom(), rect.y].map(|y| Point::new(rect.center().x, y));
                draw_arrow(&line, is_chosen, scene);
                let meter = card.draw(rect, full, self.settings, scene);
                if is_chosen {
                    self.draw_followed(index, branch, meter, scene);
                }
            }
        }
        if let Some(lost) = self.lost_writes {
            let Branch { margin, decision, cards: [left, right], .. } = branches[PARTITIONED];
            // A narrow picture has room only between the two arrows.
            let between = Rect::new(left.center().x, decision.bottom(), right.x - left.x, 18.0)
                .inset(8.0, 0.0);
            let wordings = [
                tr!("{count} acknowledged write lost" | "{count} acknowledged writes lost" % lost),
                tr!("{count} write lost" | "{count} writes lost" % lost),
            ];
            let [lost, short] = wordings.each_ref().map(String::as_str);
            let style = TextStyle::new(13.0).bold().token(Token::Red).middle();
            let rect = scene.fit_text(
                margin.map_or(between, |it| Rect { h: 32.0, ..it }),
                &[lost, short],
                style,
            );
            scene.add_hit(Hit::pointer_only(ClusterTarget::LostWrites, lost, rect));
        }
        if let Some(margin) = branches[1].margin {
            let style = TextStyle::new(13.0).muted().end();
            scene.fit_text(Rect { h: 16.0, ..margin }, &[tr!("Simulated stores")], style);
        }
    }

    /// Returns the card of a leaf. Unless the leaf is chosen, it shows a repetition of the run.
    fn card(&self, leaf: &'static leaf::Leaf, main_requests: &[Request]) -> Card {
        let class = leaf.applied_to(self.settings.switches());
        let (requests, source) = match self.auxiliary.repeated(class) {
            _ if class == self.settings.switches() => (main_requests, Source::MainRun),
            _ if self.settings.is_scripted() => (&[][..], Source::NotRun),
            (requests, true) => (requests, Source::Repetition),
            (requests, false) => (requests, Source::Outdated),
        };
        Card {
            leaf,
            class,
            source,
            tally: Tally::of(requests, leaf.partitioned, self.now, &self.settings.clients),
        }
    }

    /// Returns the index of the branch that a request takes if it starts at `time`.
    fn branch_at(&self, time: Time) -> usize {
        usize::from(self.phases.at(time) != Phase::Partitioned)
    }

    /// Draws the line from the root to a branch, with its answer to the first question.
    fn draw_edge(&self, index: usize, branch: &Branch, text: TextStyle, scene: &mut Scene) {
        let is_current = self.branch_at(self.now) == index;
        draw_arrow(&branch.edge, is_current, scene);
        let Some(margin) = branch.margin else { return };
        let (answer, style) = match index {
            PARTITIONED => ([tr!("Yes, partition (P)"), tr!("Yes (P)")], text.end()),
            _ => ([tr!("No, else (E)"), tr!("answer" => "No")], text),
        };
        let room = Rect { y: branch.edge[1].y - 14.0, h: 18.0, ..margin };
        scene.fit_text(room, &answer, if is_current { style.bold() } else { style });
    }

    /// Draws the latest followed request, of those that took this branch. It travels along the
    /// edge while its client waits. Soon afterwards, only the chosen card's `meter` counts it.
    fn draw_followed(&self, index: usize, branch: &Branch, meter: Rect, scene: &mut Scene) {
        let mut started = self.followed.iter().filter(|request| request.invoked <= self.now);
        let Some(request) = started.rfind(|request| self.branch_at(request.invoked) == index)
        else {
            return;
        };
        let Network { sites, run, monitor, .. } = self.network;
        let receiver = monitor.report(run, self.now).receiver(request);
        let region = sites.region_name_of(sites.request_origin(request.id.client, receiver));
        let (outcome, token) = followed::outcome(request, self.now);
        let name = followed::name(request, region);
        let mut rect = meter;
        if request.ended.is_none_or(|ended| self.now <= ended + followed::PAUSE)
            && let (Some(margin), &[start, bend, tip]) = (branch.margin, &branch.edge[..])
        {
            let stop = tip.toward(bend, 24.0);
            let share = progress(request.invoked, request.ended.unwrap_or(Time::MAX), self.now);
            let distance = share * (start.distance(bend) + bend.distance(stop));
            let rest = distance - start.distance(bend);
            let at = if rest < 0.0 { start.toward(bend, distance) } else { bend.toward(tip, rest) };
            scene.circle(at, 5.0, Style::fill(token).outlined(Token::Surface, 1.0));
            let style = TextStyle::new(13.0).token(token);
            let style = if index == PARTITIONED { style.end() } else { style };
            let room = Rect { y: stop.y - 16.0, h: 32.0, ..margin };
            let upper = scene.fit_text(room.row(0, 2, 0.0), &[&name], style);
            rect = upper.union(scene.fit_text(room.row(1, 2, 0.0), &[&outcome], style.bold()));
        }
        scene.add_hit(Hit::pointer_only(
            PacelcTarget::Followed(index),
            tr!("{name}: {outcome}"),
            rect,
        ));
    }
}

/// Draws the decision of a branch. In a narrow picture, it also answers the first question.
fn draw_question(index: usize, area: Rect, text: TextStyle, scene: &mut Scene) {
    let question = match (index, scene.is_narrow()) {
        (PARTITIONED, false) => tr!("Consistent or available?"),
        (PARTITIONED, true) => tr!("Yes: consistent or available?"),
        (_, false) => tr!("Consistent or fast?"),
        (_, true) => tr!("No: consistent or fast?"),
    };
    draw_decision(area, area.h * 0.4, question, scene);
    scene.fit_text(area.inset(area.h * 0.3, 0.0), &[question], text.bold().middle());
}

/// Draws an arrow along `line`, which is bold if requests take it.
fn draw_arrow(line: &[Point], is_taken: bool, scene: &mut Scene) {
    let [ref first @ .., from, tip] = *line else { return };
    let (token, width) = if is_taken { (Token::Ink, 2.5) } else { (Token::Gray, 1.25) };
    let shaft = first.iter().copied().chain([from, tip.toward(from, 6.0)]);
    scene.path().polyline(shaft).draw(Style::stroke(token, width));
    scene.arrow_head(from, tip.toward(from, 1.0), 4.0 + width, Style::fill(token));
}

/// Draws the shape of a decision: a diamond that is stretched to hold text, with tips of this length.
pub fn draw_decision(area: Rect, tip: f32, label: &str, scene: &mut Scene) {
    let (center, dx, dy) = (area.center(), area.w / 2.0, area.h / 2.0);
    let right = [(dx - tip, -dy), (dx, 0.0), (dx - tip, dy)];
    for style in [Style::fill(Token::Yellow).alpha(60), Style::stroke(Token::Ink, 1.25)] {
        let corners = [1.0, -1.0]
            .into_iter()
            .flat_map(|sign| right.map(|(x, y)| center.offset(sign * x, sign * y)));
        scene.path().polyline(corners).close().draw(style);
    }
    scene.add_hit(Hit::pointer_only(PacelcTarget::Question, label, area).symbol("question"));
}
