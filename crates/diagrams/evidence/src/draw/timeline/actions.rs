//! Draws the stored value and the holders' actions. Each write is an arrow to the storage's lane.
//!
//! An action is *late* if it took effect after its lease had ended, and `shared` if it took place
//! at the storage. A lease's epoch is its fencing token.

use super::Timeline;
use super::notes::Note;
use crate::diagram::StoreMsg;
use crate::late_append::LateAppend;
use crate::params::Validator;
use crate::target::EvidenceTarget;
use crate::text;
use crate::values::{find_operation, operation_of, value};
use consistency::analysis::evidence::{ActionKind, ActionRecord};
use diagram_kit::bars;
use diagram_kit::cast::{Fill, Value};
use diagram_kit::parts::text::value as value_text;
use diagram_kit::state_diagram::draw_arrow;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, OpId, Outcome, WireMessage};
use protocols::store::lock::PeerMessage;
use protocols::store::reason::Reason;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, number};
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClientOperation, ClusterReport, Outage, SHOWN_KEY, newest_value};

/// The largest number of actions that are drawn.
const ACTIONS_MAX: usize = 400;
/// The largest number of writes that get an arrow. With more in view, only the last one does.
const ARROWS_MAX: usize = 4;
/// The distance by which each end of an arrow is moved into its bar.
const SLANT: f32 = 8.0;

/// Returns those of the writes in view that get an arrow.
fn with_arrows<T>(writes: &[T]) -> &[T] {
    if writes.len() > ARROWS_MAX { &writes[..1] } else { writes }
}

impl Timeline<'_> {
    /// Draws the storage's lane, and the actions in order of importance.
    pub(super) fn draw_actions(&mut self, scene: &mut Scene, head_width: f32) {
        let context = &self.picture.context;
        let report = context.monitor.report(context.run, self.picture.now);
        let writes = self.writes(&report);
        self.draw_storage(scene, &report, &writes, head_width);
        let late = self.draw_late_action(scene, &report, &writes);
        let rejected = self.draw_rejection(scene, &writes);
        self.draw_check(scene, late.into_iter().chain(rejected).max_by_key(|(_, at)| *at));
        self.draw_late_append(scene, &report);
        self.draw_writes(scene, &writes);
        if context.params.clients.pace == Pace::Manual {
            self.draw_read(scene, &report);
        }
    }

    /// Returns the stored writes that are in view, the most recent first, each with the index of
    /// its action.
    fn writes<'r>(&self, report: &'r ClusterReport<'_>) -> Vec<(usize, &'r ClientOperation)> {
        let actions = &self.picture.ledger.actions;
        let is_write = |action: &ActionRecord| action.act.kind == ActionKind::Write;
        let mut writes = Vec::new();
        if self.picture.is_raft() {
            // The leader executes a write as it commits it, whether or not its client still waits.
            let reasons = report.record.reasons_during(Time::ZERO, report.now).iter().rev();
            let executed = reasons.filter_map(|&(at, _, reason)| {
                let Reason::Executed(id, _) = reason else { return None };
                let before = actions.partition_point(|it| it.at <= at);
                let commit = actions[..before].iter().rposition(is_write)?;
                Some((commit, find_operation(report, (id.client, id.number), at)?))
            });
            writes.extend(executed.take(ACTIONS_MAX));
        } else {
            let stored =
                actions.iter().enumerate().rev().take(ACTIONS_MAX).filter(|(_, it)| is_write(it));
            writes
                .extend(stored.filter_map(|(index, it)| Some((index, operation_of(report, it)?))));
        }
        // The last write before the window is still stored at its start.
        let hidden = writes.iter().position(|(it, _)| actions[*it].at.as_us() < self.lanes.from_us);
        writes.truncate(hidden.map_or(writes.len(), |index| index + 1));
        writes
    }

    /// Draws the stored values, each until the next write.
    fn draw_storage(
        &mut self,
        scene: &mut Scene,
        report: &ClusterReport<'_>,
        writes: &[(usize, &ClientOperation)],
        head_width: f32,
    ) {
        let (picture, row) = (self.picture, self.storage_row());
        self.draw_lane(scene, row);
        let (newest, mut until) = (newest_value(report.operations(), picture.now), picture.now);
        let mut stored = None;
        for &(index, operation) in writes {
            let (action, Op::Write(_, written)) = (&picture.ledger.actions[index], operation.op)
            else {
                continue;
            };
            let is_late = action.late.is_some();
            let (fill, ink, outline) = if is_late {
                (Fill::Pale, Color::Red, Color::Red)
            } else if Some(written) == newest {
                (Fill::Solid, scene::tokens::text_on(Color::Blue), Color::Blue)
            } else {
                // Many dark outlines would dominate the picture.
                (
                    Fill::Hollow,
                    Color::Ink,
                    if writes.len() > ARROWS_MAX { Color::Line } else { Color::Ink },
                )
            };
            if operation.op.key() == SHOWN_KEY && stored.is_none() {
                stored = Some(Value {
                    text: value_text(written),
                    fill,
                    tint: is_late.then_some(Color::Red),
                });
            }
            if let Some(bar) = bars::span(&self.lanes, row, action.at, until) {
                let style = Style::stroke(outline, 1.5).filled(if fill == Fill::Solid {
                    outline
                } else {
                    Color::Surface
                });
                scene.rect(bar, bars::corner_radius(bar), style);
                if is_late {
                    scene.rect(bar, bars::corner_radius(bar), bars::tint(Color::Red));
                    scene.rect(bar, bars::corner_radius(bar), Style::stroke(Color::Red, 3.5));
                }
                let wordings = [&*value(operation), &value_text(written)];
                bars::label(scene, bar, &wordings, self.text.bold().color(ink));
                let label = text::describe_action(picture.ledger, action);
                let hit = Hit::pointer_only(EvidenceTarget::Act(index), label, bar);
                scene.add_hit(hit.symbol(if is_late { "late" } else { "acted" }));
            }
            until = until.min(action.at);
        }
        self.draw_storage_head(scene, stored.unwrap_or_default(), head_width);
    }

    /// Returns the position of an action on the lane of its holder, if it is in view.
    fn action_point(&self, action: &ActionRecord) -> Option<Point> {
        self.point(self.picture.ledger.evidence[action.evidence].holder, action.at)
    }

    /// Returns the ends of a line from the bar at `from` to the storage's bar.
    pub(super) fn way_to_storage(&self, from: Point) -> [Point; 2] {
        let edge = self.outward(from.y, self.first_row.h / 2.0);
        [from.offset(0.0, -edge), Point::new(from.x, self.storage_row().center().y + edge)]
    }

    /// Returns the part of the way from `from` to the storage that lies in the gap next to it.
    fn gap_at(&self, from: Point) -> Rect {
        let half = (self.pitch - self.first_row.h).max(0.0) / 2.0;
        let [_, tip] = self.way_to_storage(from);
        Rect::around(tip.offset(0.0, self.outward(from.y, half)), 4.0, half)
    }

    /// Draws an arrow from a replica's lane to the storage, and returns the area for its note.
    fn draw_arrow(&mut self, scene: &mut Scene, from: Point, color: Color) -> Rect {
        let [tail, tip] = self.way_to_storage(from);
        let (tail, tip) = (tail.offset(-SLANT, 0.0), tip.offset(SLANT, 0.0));
        draw_arrow(scene, &[tail, tip], color);
        self.taken.push(Rect::around(tail, 2.0, 0.0).union(Rect::around(tip, 2.0, 0.0)));
        self.gap_at(from).inset(2.0 - SLANT, 0.0)
    }

    /// Draws a pin on the inner side of a lane, for an action that stays at the replica. Returns
    /// the area of the pin and that of its head.
    fn draw_inner_pin(&mut self, scene: &mut Scene, foot: Point, color: Color) -> (Rect, Rect) {
        let length = -self.outward(foot.y, self.gap_at(foot).h / 2.0);
        self.draw_pin(scene, foot, length, color)
    }

    /// Draws an arrow for the writes that were made under a valid lease.
    fn draw_writes(&mut self, scene: &mut Scene, writes: &[(usize, &ClientOperation)]) {
        let ledger = self.picture.ledger;
        for &(index, operation) in with_arrows(writes) {
            let action = &ledger.actions[index];
            let Some(from) = self.action_point(action).filter(|_| action.late.is_none()) else {
                continue;
            };
            let (gap, evidence) =
                (self.draw_arrow(scene, from, Color::Ink), &ledger.evidence[action.evidence]);
            let value = value(operation);
            let wordings = if self.picture.context.params.checks == Validator::Storage {
                [
                    tr!("writes {value}\nwith token {token}", token = evidence.epoch),
                    text::epoch(evidence),
                ]
            } else {
                [tr!("writes {value}"), tr!("lease holder" => "writes").to_owned()]
            };
            let label = text::describe_action(ledger, action);
            let hit = Hit::pointer_only(EvidenceTarget::Act(index), label, gap).symbol("acted");
            let note = Note::new(gap, wordings, self.text, Some(hit));
            self.notes.push(Note { is_optional: true, ..note });
        }
    }

    /// Marks the last action on an expired lease. Returns its holder and its time if it is in view
    /// and reached the storage.
    fn draw_late_action(
        &mut self,
        scene: &mut Scene,
        report: &ClusterReport<'_>,
        writes: &[(usize, &ClientOperation)],
    ) -> Option<(NodeId, Time)> {
        let (ledger, red) = (self.picture.ledger, self.text.bold().color(Color::Red));
        let index = ledger.actions.iter().rposition(|action| action.late.is_some())?;
        let action = &ledger.actions[index];
        let (from, holder) = (self.action_point(action)?, ledger.evidence[action.evidence].holder);
        let (shape, anchor) = if action.act.shared {
            let gap = self.draw_arrow(scene, from, Color::Red);
            (gap, gap)
        } else {
            self.draw_inner_pin(scene, from, Color::Red)
        };
        let operation = operation_of(report, action);
        let written = operation.map_or_default(value);
        let (name, delay) = (marked(holder), number::duration(action.late?.as_us()));
        let (long, short) = match action.act.kind {
            ActionKind::Write => {
                (tr!("{name} writes {written},\n{delay} too late"), tr!("late write"))
            }
            ActionKind::Read if operation.is_some_and(|it| it.stale.is_some()) => {
                (tr!("{name} returns the stale {written},\n{delay} too late"), tr!("stale read"))
            }
            ActionKind::Read => (tr!("{name} answers a read\n{delay} too late"), tr!("late read")),
            ActionKind::Load => (tr!("{name} loads the data\n{delay} too late"), tr!("late load")),
        };
        let wordings = [long, short.to_owned()];
        let label = text::describe_action(ledger, action);
        let hit = Hit::pointer_only(EvidenceTarget::Act(index), label, shape).symbol("late");
        self.notes.push(Note::new(anchor, wordings, red, Some(hit)));
        if let Some([_, (previous, lost)]) = writes.windows(2).find(|pair| pair[0].0 == index)
            && ledger.actions[*previous].evidence > action.evidence
            && operation.is_some_and(|it| it.op.key() == lost.op.key())
        {
            let reach = self.first_row.h / 2.0 + self.text.font.line_height() + 3.0;
            let y = self.storage_row().center().y - self.outward(from.y, reach);
            let (lost, owner) =
                (value(lost), marked(ledger.evidence[ledger.actions[*previous].evidence].holder));
            let wordings = [tr!("overwrites\n{owner}'s {lost}"), tr!("{lost}\nis lost")];
            let style = self.text.color(Color::Red);
            self.notes.push(Note::starting_at(Point::new(from.x + 4.0, y), wordings, style));
        }
        action.act.shared.then_some((holder, action.at))
    }

    /// Draws a request that ends in a cross just short of the storage's bar, and returns its area.
    fn draw_stopped_arrow(&mut self, scene: &mut Scene, from: Point) -> Rect {
        let ([tail, tip], gap) = (self.way_to_storage(from), self.gap_at(from));
        let cross = tip.toward(tail, 10.0);
        scene.line(tail, cross, Style::stroke(Color::Red, 1.75).dashed());
        scene.mark(cross, Shape::Cross, 6.0, Style::stroke(Color::Ink, 2.5));
        self.taken.push(gap);
        gap
    }

    /// Marks the last write that a replaced Raft leader has sent in vain.
    fn draw_late_append(&mut self, scene: &mut Scene, report: &ClusterReport<'_>) -> Option<()> {
        let ledger = self.picture.is_raft().then_some(self.picture.ledger)?;
        let LateAppend { term, value, at, .. } = LateAppend::of(report, ledger)?;
        let gap = self.draw_stopped_arrow(scene, self.point(term.holder, at)?);
        let (value, term) = (value_text(value), term.epoch);
        let wordings = [
            tr!("{value} is rejected:\nterm {term} is over"),
            tr!("request" => "rejected").to_owned(),
        ];
        self.notes.push(Note::new(gap.inset(-3.0, 0.0), wordings, self.text.bold(), None));
        Some(())
    }

    /// Marks the last request that the storage rejected. Returns its sender and its time if it is
    /// in view.
    fn draw_rejection(
        &mut self,
        scene: &mut Scene,
        writes: &[(usize, &ClientOperation)],
    ) -> Option<(NodeId, Time)> {
        let ledger = self.picture.ledger;
        let &(time, epoch) = ledger.refused.last()?;
        let holder = ledger.evidence.iter().rfind(|evidence| evidence.epoch == epoch)?.holder;
        let from = self.point(holder, time)?;
        let gap = self.draw_stopped_arrow(scene, from);
        let stored = ledger.actions.iter().filter(|action| action.act.shared && action.at <= time);
        let newest = stored.map(|action| ledger.evidence[action.evidence].epoch).max()?;
        let wordings = [
            tr!("token {epoch} is rejected:\nolder than token {newest}"),
            tr!("request" => "rejected").to_owned(),
        ];
        let label = tr!("Rejected: token {epoch} is too old");
        let hit = Hit::pointer_only(EvidenceTarget::Refused, label, gap.inset(-3.0, 0.0));
        let note = Note::new(hit.rect, wordings, self.text.bold(), Some(hit.symbol("fenced")));
        self.notes.push(note);
        let brings_token = |it: &ActionRecord| {
            it.act.shared && it.at <= time && ledger.evidence[it.evidence].epoch == newest
        };
        if !with_arrows(writes).iter().any(|(index, _)| brings_token(&ledger.actions[*index])) {
            self.draw_token_arrival(scene, ledger.actions.iter().position(brings_token)?);
        }
        Some((holder, time))
    }

    /// Draws the action with this index, which is the first to show its token to the storage. A new
    /// holder starts by loading the data.
    fn draw_token_arrival(&mut self, scene: &mut Scene, index: usize) {
        let (ledger, action) = (self.picture.ledger, &self.picture.ledger.actions[index]);
        let Some(from) = self.action_point(action) else { return };
        // This arrow is upright, because a slant could carry its tip past the rejection.
        let (ends, gap, lease) =
            (self.way_to_storage(from), self.gap_at(from), &ledger.evidence[action.evidence]);
        draw_arrow(scene, &ends, Color::Ink);
        self.taken.push(gap.union(Rect::around(ends[0], 2.0, 0.0)));
        let wordings =
            [tr!("loads the data\nwith token {token}", token = lease.epoch), text::epoch(lease)];
        let label = text::describe_action(ledger, action);
        let hit = Hit::pointer_only(EvidenceTarget::Act(index), label, gap).symbol("acted");
        self.notes.push(Note::new(gap, wordings, self.text, Some(hit)));
    }

    /// Returns the writes that reached `holder` and are still on record: the time of each arrival,
    /// and the write's id.
    fn requests(&self, holder: NodeId) -> impl Iterator<Item = (Time, OpId)> {
        let messages = self.picture.context.run.trail().messages();
        let arrived = messages.filter(move |it| it.to == holder && it.lost.is_none());
        arrived.filter_map(|message| match message.msg {
            WireMessage::Request(id, Op::Write(..), _)
            | WireMessage::Peer(StoreMsg::Lock(PeerMessage::Forward(id, Op::Write(..)))) => {
                Some((message.ended, id))
            }
            _ => None,
        })
    }

    /// Returns the time of the lease check for the first write that a pause catches in the buffer.
    fn interrupted_write(&self, pause: &Outage) -> Option<Time> {
        let (ledger, buffer) = (self.picture.ledger, self.picture.context.params.buffer);
        if pause.is_crash || buffer == Time::ZERO || self.picture.is_raft() {
            return None;
        }
        let is_caught = |at: Time| at < pause.from && pause.from < at + buffer;
        let (at, _) = self.requests(pause.node).find(|(at, _)| is_caught(*at))?;
        let mut relied = ledger.reliances.iter().filter(|it| (it.from..it.until).contains(&at));
        relied.any(|it| ledger.evidence[it.evidence].holder == pause.node).then_some(at)
    }

    /// Returns the time at which `holder` checked its lease for the write that reached the storage
    /// at `time`. A request that waited in a pause has no such time.
    fn check_before(&self, holder: NodeId, time: Time) -> Option<Time> {
        let messages = self.picture.context.run.trail().messages();
        let mut stored = messages.filter(|it| it.from == holder && it.ended == time);
        let write = stored.find_map(|message| match message.msg {
            WireMessage::Peer(StoreMsg::Lock(PeerMessage::Act(_, id, Some(_)))) => Some(id),
            _ => None,
        })?;
        let (at, ..) = self.requests(holder).find(|(_, id)| *id == write)?;
        let is_paused = |it: &Outage| it.node == holder && (it.from..=it.to).contains(&at);
        (!self.outages.iter().any(is_paused)).then_some(at)
    }

    /// Marks the lease check for a late or rejected write, or else for one that a pause interrupts.
    fn draw_check(&mut self, scene: &mut Scene, write: Option<(NodeId, Time)>) {
        let traced = write.and_then(|(holder, at)| Some((holder, self.check_before(holder, at)?)));
        let mut pauses = self.outages.iter().rev();
        let check =
            traced.or_else(|| pauses.find_map(|it| Some((it.node, self.interrupted_write(it)?))));
        let Some(foot) = check.and_then(|(holder, at)| self.point(holder, at)) else { return };
        let length = self.outward(foot.y, self.outer_height / 2.0);
        let (pin, head) = self.draw_pin(scene, foot, length, Color::Ink);
        let wordings =
            [tr!("checks its lease"), tr!("lease holder" => "checks")].map(str::to_owned);
        let hit = Hit::pointer_only(EvidenceTarget::Check, tr!("The holder checks its lease"), pin);
        self.notes.push(Note::new(head, wordings, self.text, Some(hit)));
    }

    /// Marks the latest read at its client's replica, unless it was late or the storage rejected it.
    fn draw_read(&mut self, scene: &mut Scene, report: &ClusterReport<'_>) -> Option<()> {
        let (ledger, now) = (self.picture.ledger, self.picture.now);
        let is_read = |it: &ClientOperation| matches!(it.op, Op::Read(_)) && it.invoked <= now;
        let index = report.operations().iter().rposition(is_read)?;
        let read = &report.operations()[index];
        let period = read.invoked..=read.ended.unwrap_or(now).min(now);
        let late = ledger.late_actions().map(|action| action.at);
        if late.chain(ledger.refused.iter().map(|(at, _)| *at)).any(|at| period.contains(&at)) {
            return None;
        }
        let (at, long, short) = match read.ended_by(now) {
            None => (read.invoked, tr!("a read is waiting").to_owned(), tr!("request" => "read")),
            Some(Outcome::Refused) => {
                (*period.end(), tr!("a read is refused").to_owned(), tr!("refused"))
            }
            Some(Outcome::Unknown) => {
                (*period.end(), tr!("a read times out").to_owned(), tr!("request" => "timeout"))
            }
            Some(_) => (
                *period.end(),
                tr!("a read returns {value}", value = value(read)),
                tr!("request" => "read"),
            ),
        };
        let foot = self.point(report.receiver(read), at)?;
        let (pin, head) = self.draw_inner_pin(scene, foot, Color::Ink);
        let hit = Hit::pointer_only(RunTarget::Operation(index), &*long, pin);
        self.notes.push(Note::new(head, [long, short.to_owned()], self.text, Some(hit)));
        Some(())
    }
}
