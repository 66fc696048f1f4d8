//! Draws the lower half of the main picture: the leases and pauses of the latest holders over time,
//! and the writes that reach the storage.

use super::{ACTS_MAX, Picture, State, say, tinted};
use crate::evidence::target::EvidenceTarget;
use crate::kit::cluster::text::assignment;
use crate::kit::parts::label::first_fit;
use check::analysis::evidence::{ActionKind, ActionRecord};
use figure::RunTarget;
use machine::{NodeId, Time};
use protocols::store::client::Op;
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// The largest number of writes that get an arrow. With more in view, only the last one does.
const ARROWS_MAX: usize = 4;

struct Timeline<'a> {
    picture: &'a Picture<'a>,
    lanes: Lanes,
    /// The replicas that have a lane, from the top.
    replicas: Vec<NodeId>,
    /// The height of a bar.
    bar: f32,
    text: TextStyle,
}

/// Draws the timeline into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, zoom: f32, scene: &mut Scene) {
    let params = picture.stage.params;
    let window = (params.lease * 4).max(Time::s(4)).as_us() as f32 * zoom;
    let window = Time::us(window as u64).min(params.length).max(Time::ms(1));
    let from = picture.now.saturating_sub(window);
    let roomy = area.h >= 210.0 && area.w >= 560.0;
    let replicas = latest_holders(picture, from, if roomy || picture.votes() { 3 } else { 2 });
    let left = if area.w < 560.0 { 76.0 } else { 96.0 };
    let (w, h) = ((area.w - left - 18.0).max(1.0), (area.h - 28.0).max(1.0));
    let lanes = Lanes {
        rect: Rect::new(area.x + left, area.y, w, h),
        count: replicas.len().max(2) + usize::from(!picture.votes()),
        from_us: from.as_us(),
        to_us: (from + window).as_us(),
    };
    let (bar, text) = (lanes.height() * 0.42, TextStyle::new(if roomy { 14.0 } else { 13.0 }));
    let timeline = Timeline { picture, lanes, replicas, bar: bar.min(30.0), text };
    timeline.draw_axis(scene);
    for &replica in &timeline.replicas {
        timeline.draw_replica(scene, replica);
    }
    if !picture.votes() {
        timeline.draw_storage(scene);
    }
    timeline.draw_failure(scene);
    timeline.draw_writes(scene);
}

/// Returns up to `count` replicas that have held or used a lease since `from`, in order of their
/// names. The last replica that acted too late comes before all others.
fn latest_holders(picture: &Picture<'_>, from: Time, count: usize) -> Vec<NodeId> {
    let ledger = picture.ledger;
    let late = ledger.late_actions().last().filter(|it| it.at >= from).map(|it| it.on);
    let relied = ledger.relied.iter().rev().filter(|it| it.until >= from).map(|it| it.on);
    let leases = late.into_iter().chain(ledger.evidence.len().checked_sub(1)).chain(relied);
    let mut replicas = Vec::new();
    for replica in leases.map(|on| ledger.evidence[on].about) {
        if replicas.len() < count && !replicas.contains(&replica) {
            replicas.insert(replicas.partition_point(|other| *other < replica), replica);
        }
    }
    if replicas.is_empty() { vec![NodeId(0)] } else { replicas }
}

impl Timeline<'_> {
    fn y(&self, lane: usize) -> f32 {
        self.lanes.y(lane) + self.lanes.height() * 0.2
    }

    /// Returns the middle of a replica's lane. The storage has the second lane, between the
    /// replicas.
    fn replica_y(&self, replica: NodeId) -> Option<f32> {
        let index = self.replicas.iter().position(|it| *it == replica)?;
        Some(self.y(index + usize::from(index > 0 && !self.picture.votes())))
    }

    /// Returns the position of a moment on the lane of a lease's holder, if it is in view.
    fn point(&self, lease: usize, at: Time) -> Option<Point> {
        let y = self.replica_y(self.picture.ledger.evidence[lease].about)?;
        (at.as_us() >= self.lanes.from_us).then(|| Point::new(self.lanes.x(at.as_us()), y))
    }

    /// Returns the visible part of a bar.
    fn place(&self, y: f32, from: Time, to: Time) -> Option<Rect> {
        let left = self.lanes.x(from.as_us()).max(self.lanes.rect.x);
        let width = self.lanes.x(to.as_us()) - left;
        (width > 0.0).then(|| Rect::new(left, y - self.bar / 2.0, width, self.bar))
    }

    fn label(&self, scene: &mut Scene, rect: Rect, wordings: &[&str]) {
        first_fit(scene, rect.inset(3.0, 0.0), rect.center(), wordings, self.text.middle());
    }

    fn draw_axis(&self, scene: &mut Scene) {
        let (rect, style) = (self.lanes.rect, Style::stroke(Token::Line, 1.25));
        let (y, text) = (rect.bottom() + 2.0, TextStyle::new(13.0).muted());
        scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), style);
        first_fit(
            scene,
            scene.bounds(),
            Point::new(rect.x - 28.0, y + 14.0),
            &["Time"],
            text.end(),
        );
        for tick in self.lanes.ticks(64.0) {
            let at = Point::new(tick.x, y);
            scene.line(at, at.offset(0.0, 4.0), style);
            first_fit(scene, scene.bounds(), at.offset(0.0, 14.0), &[&tick.label], text.middle());
        }
    }

    /// Draws the name of a lane, which opens the menu of its process.
    fn draw_name(&self, scene: &mut Scene, y: f32, name: &str, node: NodeId) {
        let x = self.lanes.rect.x;
        first_fit(scene, scene.bounds(), Point::new(x - 8.0, y), &[name], self.text.bold().end());
        let place = Rect::new(2.0, y - 12.0, x - 6.0, 24.0);
        scene.add_hit(Hit::new(RunTarget::Process(&node.to_string()), name, place));
    }

    fn draw_replica(&self, scene: &mut Scene, replica: NodeId) {
        let (picture, Some(y)) = (self.picture, self.replica_y(replica)) else { return };
        self.draw_name(scene, y, &format!("Replica {replica}"), replica);
        let leases = picture.ledger.evidence.iter().enumerate();
        for (index, it) in leases.filter(|(_, it)| it.about == replica) {
            let target = EvidenceTarget::Lease(index);
            if let Some(rect) = self.place(y, it.made, it.end_time().unwrap_or(picture.now)) {
                tinted(scene, rect, Token::Green, 1.5);
                let name = say::short_name(it);
                let long = match picture.ledger.renewals.iter().filter(|it| it.1 == index).count() {
                    0 | 1 => String::new(),
                    count => format!("{name}, renewed {count} times"),
                };
                self.label(scene, rect, &[&long, &name]);
                scene.add_hit(Hit::pointer_only(target, say::name(it), rect).symbol("active"));
            }
            let Some((ended, state)) = it.ends.filter(|it| it.1 != State::Revoked) else {
                continue;
            };
            let overrun = picture.life(index).pop().filter(|last| last.0 == state);
            if let Some(rect) = overrun.and_then(|last| self.place(y, ended, last.2)) {
                let name = say::state_name(state);
                tinted(scene, rect, Token::Red, 1.5);
                let unnoticed = format!("{name}, and {replica} has not noticed");
                self.label(scene, rect.inset(4.0, 0.0), &[&unnoticed, name]);
                let label = format!("{}, {name}", say::name(it));
                scene.add_hit(Hit::pointer_only(target, label, rect).symbol(say::state(state)));
            }
        }
        let absences = picture.stage.run.record().record.absences(picture.now);
        for (_, (from, to), crashed) in absences.into_iter().filter(|it| it.0 == replica) {
            let Some(bar) = self.place(y, from, to) else { continue };
            let rect = Rect { y: bar.y - 21.0, h: 18.0, ..bar };
            let word = if crashed { "crashed" } else { "paused" };
            let label = format!("{word} for {}", number::duration((to - from).as_us()));
            tinted(scene, rect, Token::Gray, 1.25);
            self.label(scene, rect, &[&label, word]);
            let name = replica.to_string();
            scene.add_hit(Hit::pointer_only(RunTarget::Process(&name), label, rect).symbol(word));
        }
    }

    /// Returns the latest writes with their indices in the ledger, the most recent first.
    fn writes(&self) -> impl Iterator<Item = (usize, &ActionRecord)> {
        let acts = self.picture.ledger.acts.iter().enumerate().rev().take(ACTS_MAX);
        acts.filter(|(_, it)| it.act.kind == ActionKind::Write && it.act.shared)
    }

    /// Returns the assignment that a write stored, such as `x = 3`.
    fn value(&self, acted: &ActionRecord) -> String {
        let stage = &self.picture.stage;
        let known = stage.watch.report(stage.run, self.picture.now);
        let mut operations = known.operations().iter().rev();
        let found = operations.find(|it| Some((it.id.client, it.id.number)) == acted.act.of);
        match found.map(|it| it.op) {
            Some(Op::Write(key, value)) => assignment(key, value),
            _ => String::new(),
        }
    }

    /// Draws the stored values, each until the next write.
    fn draw_storage(&self, scene: &mut Scene) {
        let (y, rect) = (self.y(1), self.lanes.rect);
        self.draw_name(scene, y, "Storage", NodeId(self.picture.stage.params.replicas as u8 + 1));
        let mut until = self.picture.now;
        for (index, acted) in self.writes() {
            if let Some(place) = self.place(y, acted.at, until) {
                let late = acted.late.is_some();
                tinted(scene, place, if late { Token::Red } else { Token::Blue }, 1.25);
                if place.w > 30.0 {
                    self.label(scene, place, &[&self.value(acted)]);
                }
                let label = say::act(self.picture.ledger, acted);
                let hit = Hit::pointer_only(EvidenceTarget::Act(index), label, place);
                scene.add_hit(hit.symbol(if late { "late" } else { "acted" }));
            }
            until = acted.at;
        }
        let empty_until = Point::new(self.lanes.x(until.as_us()).max(rect.x), y);
        scene.line(Point::new(rect.x, y), empty_until, Style::stroke(Token::Line, 1.25));
    }

    /// Draws an arrow from a replica's lane to the storage. Returns the position for its label.
    fn draw_arrow(&self, scene: &mut Scene, from: Point, token: Token) -> Point {
        let edge = (self.bar / 2.0).copysign(from.y - self.y(1));
        let (tail, tip) = (from.offset(0.0, -edge), Point::new(from.x, self.y(1) + edge));
        scene.line(tail, tip.toward(tail, 4.0), Style::stroke(token, 2.0));
        let back = 8.0_f32.copysign(edge);
        let head = [tip, tip.offset(-5.0, back), tip.offset(5.0, back)];
        scene.path().polyline(head).close().draw(Style::fill(token));
        tip.offset(0.0, ((self.lanes.height() - self.bar) / 2.0).copysign(edge))
    }

    /// Writes the longest wording that fits to the right or to the left of `at`.
    fn annotate(&self, scene: &mut Scene, at: Point, wordings: &[&str], style: TextStyle) {
        let bounds = Rect { x: self.lanes.rect.x, w: self.lanes.rect.w + 14.0, ..scene.bounds() };
        for wording in wordings {
            for (dx, style) in [(10.0, style), (-10.0, style.end())] {
                if first_fit(scene, bounds, at.offset(dx, 0.0), &[wording], style).is_some() {
                    return;
                }
            }
        }
    }

    fn draw_writes(&self, scene: &mut Scene) {
        let visible = self.writes().filter_map(|(_, it)| Some((it, self.point(it.on, it.at)?)));
        let writes: Vec<_> = visible.filter(|(it, _)| it.late.is_none()).collect();
        let count = if writes.len() > ARROWS_MAX { 1 } else { ARROWS_MAX };
        for (acted, from) in writes.into_iter().take(count) {
            let at = self.draw_arrow(scene, from, Token::Blue);
            let wording = format!("writes {}", self.value(acted));
            self.annotate(scene, at, &[&wording], self.text);
        }
    }

    /// Marks the last action on an expired lease, and the last request that the storage rejected.
    fn draw_failure(&self, scene: &mut Scene) {
        let (ledger, bold) = (self.picture.ledger, self.text.bold());
        let late = ledger.acts.iter().enumerate().rfind(|(_, it)| it.late.is_some());
        if let Some((index, acted)) = late
            && let Some(from) = self.point(acted.on, acted.at)
        {
            let at = match acted.act.shared {
                true => self.draw_arrow(scene, from, Token::Red),
                false => from.offset(0.0, self.bar / 2.0 + 12.0),
            };
            scene.circle(from, 6.0, Style::fill(Token::Red).outlined(Token::Surface, 1.5));
            let verb = match acted.act.kind {
                ActionKind::Write => format!("writes {}", self.value(acted)),
                ActionKind::Read => "answers a read".to_owned(),
                ActionKind::Load => "loads the data".to_owned(),
            };
            let delay = number::duration(acted.late.unwrap_or(Time::ZERO).as_us());
            let wordings = [&*format!("{verb}, {delay} too late"), &format!("{delay} too late")];
            self.annotate(scene, at, &wordings, bold.token(Token::Red));
            let place = Rect::around(from, 8.0, 8.0).union(Rect::around(at, 8.0, 8.0));
            let hit = Hit::pointer_only(EvidenceTarget::Act(index), say::act(ledger, acted), place);
            scene.add_hit(hit.symbol("late"));
        }
        if let Some(&(time, epoch)) = ledger.refused.last()
            && let Some(lease) = ledger.evidence.iter().rposition(|it| it.epoch == epoch)
            && let Some(from) = self.point(lease, time)
        {
            let edge = (self.bar / 2.0).copysign(from.y - self.y(1));
            let at = Point::new(from.x, self.y(1) + edge + 12.0_f32.copysign(edge));
            scene.line(from, at, Style::stroke(Token::Ink, 2.0).dashed());
            scene.mark(at, Shape::Cross, 6.0, Style::stroke(Token::Ink, 2.5));
            let label = format!("rejected: token {epoch} is too old");
            self.annotate(scene, at, &[&label, "rejected"], bold);
            let hit = Hit::pointer_only(EvidenceTarget::Refused, label, Rect::around(at, 8.0, 8.0));
            scene.add_hit(hit.symbol("fenced"));
        }
    }
}
