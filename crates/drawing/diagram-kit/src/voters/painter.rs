//! Draws one round from top to bottom: the voters, the votes on their way, each voter's inbox, and
//! the value that it adopts.

use super::glyph::{self, Row};
use super::rounds::{Delivery, Ending, Round, Rounds};
use crate::agreement::actor;
use crate::agreement::notation::{bit, circle};
use crate::cast::{self, Fill, Status, Value};
use crate::network::loss_label;
use crate::state_diagram::draw_arrow;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::voters::VOTERS;
use scene::label::try_fit;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, DrawnNetwork, DrawnNode, Hit, Playback, Point, Rect, Scene, Style};

/// The largest size of the drawing.
const SIZE_MAX: (f32, f32) = (780.0, 440.0);
/// The smallest width that has room for the rows' names, and the width of those names.
const NAMED_WIDTH_MIN: f32 = 390.0;
const NAME_WIDTH: f32 = 80.0;
/// The share of its way after which a late vote waits.
const WAITING_SHARE: f32 = 0.72;
/// The share of its way after which a vote is lost.
const LOSS_SHARE: f32 = 0.8;

/// A round at one time.
pub struct RoundPicture<'a> {
    /// The run.
    pub rounds: &'a Rounds,
    /// The time.
    pub now: Time,
    /// The only voter whose inbox is drawn, if the picture follows one.
    pub followed: Option<NodeId>,
    /// The colour of a late vote, which is red if an adversary has chosen it.
    pub late_color: Color,
    /// The state of the playback.
    pub play: Playback<'a>,
}

struct Painter<'a> {
    picture: &'a RoundPicture<'a>,
    round: &'a Round,
    /// The rows of the names, the voters, the inboxes, the results and the decisions.
    rows: [Rect; 5],
    vote_radius: f32,
}

impl RoundPicture<'_> {
    /// Draws the round that is in progress into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let (round, text) = (self.rounds.shown_at(self.now), scene.typography());
        let area = area.centered(SIZE_MAX.0, SIZE_MAX.1);
        let is_named = area.w >= NAMED_WIDTH_MIN;
        let line = text.label.font.line_height();
        let (heading, area) = area.split_top(if is_named { 0.0 } else { line + 2.0 });
        let (gutter, area) = area.split_left(if is_named { NAME_WIDTH } else { 0.0 });
        let slots = usize::from(self.rounds.rule.votes_max());
        let column = area.w / VOTERS as f32 * if self.followed.is_some() { 1.4 } else { 1.0 };
        let vote_radius = Row::radius_max(column * 0.88, slots).min(area.h / 24.0).clamp(8.5, 15.0);
        let node = Fixed(2.0 * (area.h / 15.0).clamp(15.0, 27.0));
        let (line, inbox) = (Fixed(line + 2.0), Fixed(2.0 * vote_radius + 6.0));
        let [names, voters, _, inboxes, _, results, decisions] =
            area.rows([line, node, Share(3.4), inbox, Share(1.0), node, line], 0.0);
        let rows = [names, voters, inboxes, results, decisions];
        let painter = Painter { picture: self, round, rows, vote_radius };
        let title = |number: u32| tr!("Round {round}", round = number);
        if is_named {
            let name = |row: Rect| Rect { y: row.y, h: row.h, ..gutter };
            scene.fit_text(name(voters), &[&title(round.number)], text.label.bold());
            scene.fit_text(name(inboxes), &[tr!("inbox of a voter" => "hears")], text.note);
            scene.fit_text(name(results), &[tr!("next vote of a voter" => "adopts")], text.note);
        } else {
            scene.fit_text(heading, &[&title(round.number)], text.label.bold());
        }
        painter.draw(scene);
    }
}

impl Painter<'_> {
    fn draw(&self, scene: &mut Scene) {
        let RoundPicture { now, followed, .. } = *self.picture;
        let is_shown = |voter: NodeId| followed.is_none_or(|it| it == voter);
        let is_received = |it: &Delivery| !self.is_gone(it.to);
        let deliveries = self
            .round
            .deliveries
            .iter()
            .filter(|it| is_shown(it.to) && is_received(it) && it.sent <= now);
        deliveries.clone().for_each(|it| self.draw_way(scene, it));
        for voter in super::all() {
            if is_shown(voter) {
                self.draw_inbox(scene, voter);
                self.draw_result(scene, voter);
            }
            self.draw_voter(scene, voter);
        }
        let voters = super::all().map(|voter| self.record(voter));
        self.picture.play.record(|all| all.push(DrawnNetwork::new(now.as_us(), voters.collect())));
        deliveries.clone().for_each(|it| self.draw_delivery(scene, it));
        // One label explains all late votes.
        let mut late =
            deliveries.filter(|it| self.is_set_aside(it) && self.share(it) >= WAITING_SHARE);
        late.any(|it| self.label_late(scene, it));
    }

    fn place(&self, row: usize, voter: NodeId) -> Rect {
        self.rows[row].column(voter.index(), VOTERS, 0.0)
    }

    fn node(&self, row: usize, voter: NodeId) -> Rect {
        let radius = self.rows[row].h / 2.0;
        Rect::around(self.place(row, voter).center(), radius, radius)
    }

    fn inbox(&self, voter: NodeId) -> Row {
        let slots = self.picture.rounds.rule.votes_max().into();
        Row::new(self.place(2, voter).center(), slots, self.vote_radius)
    }

    /// Returns true if a vote has been made late, or has come too late anyway.
    fn is_set_aside(&self, delivery: &Delivery) -> bool {
        let is_pending = self.picture.now < delivery.due;
        match delivery.purpose.ending {
            Some(Ending::Ignored) if !is_pending => true,
            Some(Ending::Counted | Ending::Lost(_) | Ending::Unreceived) if !is_pending => false,
            _ => self.picture.rounds.is_late(delivery),
        }
    }

    /// Returns the start of a vote's way, and its end: a slot of the inbox, or the place above it.
    fn way(&self, delivery: &Delivery) -> cast::Line {
        let (sender, inbox) = (self.node(1, delivery.from), self.inbox(delivery.to));
        let slot = self.round.counted_by(delivery.to).position(|it| it.id == delivery.id);
        let end = match slot {
            Some(index) => inbox.slot(index + 1),
            None if self.picture.followed.is_some()
                && inbox.rect.right() < self.rows[1].right() - 3.0 * inbox.radius =>
            {
                Point::new(inbox.rect.right() + inbox.radius + 3.0, inbox.rect.center().y)
            }
            None => Point::new(inbox.rect.right() - inbox.radius, inbox.rect.y - inbox.radius),
        };
        (Point::new(sender.center().x, sender.bottom()), end)
    }

    /// Returns the share of its way that a vote has covered. A late vote waits until the others have
    /// arrived.
    fn share(&self, delivery: &Delivery) -> f32 {
        let RoundPicture { rounds, now, .. } = *self.picture;
        let due = (delivery.sent + rounds.latency).min(delivery.due);
        let share = cast::progress(self.round.shown_from.max(delivery.sent).min(due), due, now);
        match delivery.purpose.ending {
            Some(Ending::Lost(_)) => share.min(LOSS_SHARE),
            _ if now >= delivery.due => 1.0,
            _ if !rounds.is_late(delivery) => share,
            _ if now <= due => share.min(WAITING_SHARE),
            _ => WAITING_SHARE + (1.0 - WAITING_SHARE) * cast::progress(due, delivery.due, now),
        }
    }

    /// Returns the position of a vote. A late one waits above its receiver, where it is alone.
    fn position(&self, delivery: &Delivery) -> Point {
        let ((start, end), share) = (self.way(delivery), self.share(delivery));
        if !self.picture.rounds.is_late(delivery) {
            return start.lerp(end, share);
        }
        let waiting = self.waiting_place(delivery);
        match share <= WAITING_SHARE {
            true => start.lerp(waiting, share / WAITING_SHARE),
            false => waiting.lerp(end, (share - WAITING_SHARE) / (1.0 - WAITING_SHARE)),
        }
    }

    fn waiting_place(&self, delivery: &Delivery) -> Point {
        let (inbox, top) = (self.inbox(delivery.to), self.rows[1].bottom());
        if self.picture.followed.is_some() {
            let (start, end) = self.way(delivery);
            return start.lerp(end, WAITING_SHARE);
        }
        Point::new(inbox.rect.right() - inbox.radius, top + (inbox.rect.y - top) * 0.56)
    }

    fn late_color(&self, delivery: &Delivery) -> Color {
        if self.picture.rounds.is_late(delivery) { self.picture.late_color } else { Color::Muted }
    }

    fn draw_way(&self, scene: &mut Scene, delivery: &Delivery) {
        let ((start, end), at) = (self.way(delivery), self.position(delivery));
        if self.picture.rounds.is_late(delivery) {
            let has_waited = self.share(delivery) > WAITING_SHARE;
            let corners =
                [start].into_iter().chain(has_waited.then(|| self.waiting_place(delivery)));
            let style = Style::stroke(self.late_color(delivery), 1.25).dashed();
            scene.path().polyline(corners.chain([at])).draw(style);
        } else if delivery.purpose.loss().is_some() {
            scene.line(start, at, Style::stroke(Color::Line, 1.0));
        } else {
            let color = if self.picture.followed.is_some() { Color::Gray } else { Color::Line };
            scene.line(start, end, Style::stroke(color, 1.0));
        }
    }

    fn draw_delivery(&self, scene: &mut Scene, delivery: &Delivery) {
        let (at, radius, value) =
            (self.position(delivery), self.vote_radius, delivery.purpose.value);
        let ending = delivery.purpose.ending.filter(|_| delivery.due <= self.picture.now);
        let is_alone = self.picture.followed.is_some() && self.share(delivery) < 0.7;
        let (from, to, shown) = (marked(delivery.from), marked(delivery.to), bit(value));
        let (label, symbol) = match ending {
            Some(Ending::Unreceived) => return,
            Some(Ending::Lost(reason)) => {
                cast::cross(scene, at);
                (loss_label(reason).to_owned(), "lost-vote")
            }
            _ if self.is_set_aside(delivery) && self.share(delivery) >= WAITING_SHARE => {
                glyph::late_vote(scene, at, radius, (value, self.late_color(delivery)));
                (tr!("{from}'s vote {value} is late for {to}", value = shown), "late-vote")
            }
            Some(_) => {
                glyph::vote(scene, at, radius, (value, Fill::Pale));
                (tr!("{to} counts {from}'s vote {value}", value = shown), "vote")
            }
            None => {
                match is_alone && self.share(delivery) > 0.15 {
                    true => glyph::vote(scene, at, radius, (value, Fill::Pale)),
                    false => glyph::dot(scene, at, value),
                }
                (tr!("{from}'s vote {value}, on its way to {to}", value = shown), "vote")
            }
        };
        let (target, rect) = (RunTarget::Message(delivery.id), Rect::around(at, radius, radius));
        let hit = match ending {
            Some(Ending::Counted) => Hit::new(target, label, rect),
            _ => Hit::pointer_only(target, label, rect),
        };
        scene.add_hit(hit.symbol(symbol));
    }

    /// Writes "late" beside a vote. Returns false if there is no room.
    fn label_late(&self, scene: &mut Scene, delivery: &Delivery) -> bool {
        let style = scene.typography().label.bold().color(self.late_color(delivery));
        let (at, reach) = (self.position(delivery), self.vote_radius + 4.0);
        let is_ignored =
            delivery.purpose.ending == Some(Ending::Ignored) && delivery.due <= self.picture.now;
        let wordings = [tr!("late: ignored"), tr!("late")];
        let wordings = &wordings[usize::from(!is_ignored || self.picture.followed.is_none())..];
        let (at, style) = match self.picture.followed {
            Some(_) => (at.offset(reach, reach / 2.0), style.anchor(scene::Anchor::Start)),
            None => (at.offset(-reach, 0.0), style.end()),
        };
        try_fit(scene, scene.bounds(), at, wordings, style).is_some()
    }

    fn draw_inbox(&self, scene: &mut Scene, voter: NodeId) {
        let (inbox, node) = (self.inbox(voter), self.node(1, voter));
        let own = self.round.votes[voter.index()].filter(|(at, _)| *at <= self.picture.now);
        if self.is_gone(voter) {
            return;
        }
        let start = Point::new(node.center().x, node.bottom());
        let color = if self.picture.followed.is_some() { Color::Gray } else { Color::Line };
        own.inspect(|_| scene.line(start, inbox.slot(0), Style::stroke(color, 1.0)));
        inbox.draw_slots(scene);
        own.inspect(|(_, value)| {
            glyph::vote(scene, inbox.slot(0), inbox.radius, (*value, Fill::Pale));
        });
        let label = tr!("{name} counts these votes, starting with its own.", name = marked(voter));
        let own_slot = Rect::around(inbox.slot(0), inbox.radius, inbox.radius);
        scene.add_hit(
            Hit::pointer_only(VotersTarget::Inbox(voter.0), label, own_slot).symbol("inbox"),
        );
    }

    /// Returns true if a voter has crashed before it could finish this round.
    fn is_gone(&self, voter: NodeId) -> bool {
        let RoundPicture { rounds, now, .. } = *self.picture;
        rounds.is_crashed(voter, now)
            && self.round.results[voter.index()].is_none_or(|(at, _)| at > now)
    }

    /// Returns the state of a voter's latest circle: its result, or else its vote.
    fn record(&self, voter: NodeId) -> DrawnNode {
        let RoundPicture { rounds, now, .. } = *self.picture;
        let circles = [self.round.results, self.round.votes].map(|all| all[voter.index()]);
        let latest = circles.into_iter().flatten().find(|(at, _)| *at <= now);
        let value = latest.map(|(at, value)| rounds.decision(voter, at).unwrap_or(value));
        DrawnNode {
            index: voter.index(),
            target: actor(voter),
            value: value.map_or_default(bit).to_string(),
            is_crashed: rounds.is_crashed(voter, now),
        }
    }

    fn draw_voter(&self, scene: &mut Scene, voter: NodeId) {
        let RoundPicture { rounds, now, .. } = *self.picture;
        let (name, style) = (marked(voter), scene.typography().label);
        scene.fit_text(self.place(0, voter), &[&name], style);
        let vote = self.round.votes[voter.index()].filter(|(at, _)| *at <= now);
        let is_decided = vote.is_some_and(|(at, _)| rounds.decision(voter, at).is_some());
        let is_crashed = self.is_gone(voter);
        let (label, symbol) = match vote.map(|(_, value)| bit(value)) {
            _ if is_crashed => (tr!("{name} has crashed"), "voter-crashed"),
            Some(value) if is_decided => {
                (tr!("{name} has decided, and votes {value}"), "voter-decided")
            }
            Some(value) => (tr!("{name} votes {value}"), "vote"),
            None => (tr!("{name} still waits in an earlier round"), "vote"),
        };
        let fill = if is_decided { Fill::Solid } else { Fill::Pale };
        let value = vote.map_or_else(|| Value::new("…", Fill::Hollow), |(_, it)| circle(it, fill));
        let status = if is_crashed { Status::Crashed } else { Status::Running };
        cast::node_body(scene, self.node(1, voter), &value, status);
        scene.add_hit(Hit::new(actor(voter), label, self.node(1, voter)).symbol(symbol));
    }

    fn draw_result(&self, scene: &mut Scene, voter: NodeId) {
        let RoundPicture { rounds, now, .. } = *self.picture;
        let result = self.round.results[voter.index()].filter(|(at, _)| *at <= now);
        let Some((at, value)) = result else { return };
        let (inbox, node, name) = (self.inbox(voter).rect, self.node(3, voter), marked(voter));
        let x = node.center().x;
        draw_arrow(scene, &[Point::new(x, inbox.bottom()), Point::new(x, node.y)], Color::Muted);
        let decision = rounds.decision(voter, at);
        let is_crashed = rounds.is_crashed(voter, now);
        let (shown, fill) = (bit(value), if decision.is_some() { Fill::Solid } else { Fill::Pale });
        let (label, symbol) = match decision.map(bit) {
            _ if is_crashed => (tr!("{name} has crashed"), "voter-crashed"),
            Some(value) => (tr!("{name} has decided {value}"), "voter-decided"),
            None => (tr!("{name} adopts {value}", value = shown), "vote"),
        };
        let status = if is_crashed { Status::Crashed } else { Status::Running };
        cast::node_body(scene, node, &circle(decision.unwrap_or(value), fill), status);
        scene.add_hit(Hit::pointer_only(VotersTarget::Result(voter.0), label, node).symbol(symbol));
        if let Some(decided) = decision {
            let differs =
                super::all().any(|it| rounds.decision(it, now).is_some_and(|it| it != decided));
            let style = scene.typography().label.bold();
            let style = if differs { style.color(Color::Red) } else { style };
            let text = tr!("decides {value}", value = bit(decided));
            scene.fit_text(self.place(4, voter), &[&text, tr!("decides")], style);
        }
    }
}

scene::targets! {
    /// The parts of a round that are no process and no message.
    #[derive(Copy)]
    enum VotersTarget {
        /// The inbox of the voter with this index.
        Inbox(u8) = "inbox",
        /// The value that the voter with this index adopts.
        Result(u8) = "adopted",
    }
}
