//! The network of one run: its links, its partitions, and the messages that travel or are lost.

use super::comparison::Panel;
use super::params::Guard;
use super::ring::{Ring, stop_on};
use diagram_kit::cast::{self, Fill, Line, Message};
use diagram_kit::target::ClusterTarget;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use scene::{Color, Hit, Point, Rect, Scene, Style};
use sim::LossReason;
use store_kit::cluster::{ClusterMonitor, ClusterReport, LoggedMessage, Purpose};

/// The largest numbers of messages that are drawn, and of those in steady traffic that get a token.
const MESSAGES_MAX: usize = 60;
const TOKENS_MAX: usize = 3;
/// The largest number of lost messages that keep their tokens.
const LOST_TOKENS_MAX: usize = 2;
/// The smallest distance between two crosses.
const CROSS_GAP: f32 = 11.0;

/// The network of a run at the playhead.
pub struct Traffic<'a> {
    /// The run.
    pub panel: &'a Panel<'a>,
    /// The report on the run.
    pub report: &'a ClusterReport<'a>,
    /// The layout.
    pub ring: &'a Ring,
    /// The time of the network's latest change.
    pub changed: Time,
}

impl Traffic<'_> {
    fn is_blocked(&self, (from, to): (NodeId, NodeId)) -> bool {
        self.panel.monitor.snapshot().blocked_links.is_blocked(from, to)
    }

    /// Draws the links and the partitions. A failed link that no zigzag cuts has a cross.
    pub fn draw_links(&self, scene: &mut Scene) {
        let snapshot = self.panel.monitor.snapshot();
        for b in NodeSet::first(snapshot.nodes.len()).iter() {
            let is_linked = |a: &NodeId| {
                *a < b && (b.index() < snapshot.servers || snapshot.nodes[b.index()].receiver == *a)
            };
            for a in snapshot.all_servers().iter().filter(is_linked) {
                let link @ (start, end) = self.ring.link((a, b));
                let style = Style::stroke(Color::Line, 1.25);
                if !self.is_blocked((a, b)) && !self.is_blocked((b, a)) {
                    scene.line(start, end, style);
                } else if stop_on(link, &self.ring.boundaries).is_some() {
                    scene.line(start, end, style.alpha(90));
                } else {
                    scene.line(start, end, Style::stroke(Color::Red, 1.25).dashed());
                    let rect = cast::cross(scene, start.lerp(end, 0.5));
                    let [from, to] = [a, b].map(|id| self.report.name(id));
                    let label = tr!("Failed link {from}–{to}");
                    scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, rect));
                }
            }
        }
        for &line @ (from, to) in &self.ring.boundaries {
            cast::zigzag(scene, line, scene.beat.grown_share(self.changed.as_us()), &[]);
            let rect = Rect::around(from, 6.0, 6.0).union(Rect::around(to, 6.0, 6.0));
            let hit = Hit::pointer_only(ClusterTarget::Partition, tr!("Network partition"), rect);
            scene.add_hit(Hit { line: Some(line), ..hit.symbol("cut") });
        }
    }

    /// Returns the path of a message up to the point of its loss.
    fn lost_path(&self, ends: (NodeId, NodeId)) -> Line {
        let link @ (start, end) = self.ring.link(ends);
        if self.is_blocked(ends) {
            return (start, stop_on(link, &self.ring.boundaries).unwrap_or(start.lerp(end, 0.5)));
        }
        (start, start.lerp(end, 0.7))
    }

    /// Returns a message with its token.
    fn message(&self, id: u32) -> Message {
        let log = &self.report.record.messages;
        let value = match log.get(id) {
            Some(it) => {
                let is_check = it.purpose == Purpose::Heartbeat
                    && log.cause_of(it).is_some_and(|cause| cause.purpose == Purpose::Query);
                let purpose = match it.purpose {
                    // A client's link is too short for words.
                    Purpose::Write(value) => Purpose::Copy(value),
                    _ if is_check => Purpose::Confirmation,
                    other => other,
                };
                let mut token = self.report.token(&LoggedMessage { purpose, ..*it });
                if purpose.value().is_some_and(|value| self.panel.is_old(value)) {
                    token.fill = Fill::Hollow;
                }
                token
            }
            None => self.panel.monitor.message_token(self.panel.run, id),
        };
        Message { target: self.panel.own(RunTarget::Message(id).into()), value }
    }

    fn is_key(&self, id: u32, scene: &Scene) -> bool {
        scene.beat.key_messages.contains(&self.panel.own(RunTarget::Message(id).into()))
    }

    /// Draws the losses of the episode's requests, and those that have only just happened.
    pub fn draw_losses(&self, episode_losses: &[&LoggedMessage], scene: &mut Scene) {
        let (snapshot, mut losses) = (self.panel.monitor.snapshot(), Vec::new());
        for it in episode_losses {
            let (ends, is_cut) = ((it.from, it.to), it.loss == Some(LossReason::Cut));
            if !is_cut || self.is_blocked(ends) && it.purpose != Purpose::Heartbeat {
                let has_room =
                    !self.ring.is_flat() && it.from.max(it.to).index() < snapshot.servers;
                losses.push((it.id, ends, !is_cut && has_room));
            }
        }
        for it in snapshot.ended_messages.iter().rev().take(MESSAGES_MAX).filter(|it| it.lost) {
            // A loss stays visible for twice as long as the message travelled.
            let is_recent = snapshot.at < it.ended + (it.ended - it.sent) * 2
                && !self.panel.is_still
                && !self.is_blocked(it.ends)
                && !snapshot.is_routine(it.kind, it.ends, it.sent);
            if is_recent || self.is_key(it.id, scene) {
                losses.push((it.id, it.ends, false));
            }
        }
        let (mut crosses, mut tokens) = (Vec::<Point>::new(), 0..LOST_TOKENS_MAX);
        for (id, ends, has_token) in losses {
            let path @ (_, end) = self.lost_path(ends);
            if crosses.iter().any(|other| other.distance(end) < CROSS_GAP) {
                continue;
            }
            crosses.push(end);
            let rect = if has_token && tokens.next().is_some() {
                self.message(id).draw_lost(scene, path)
            } else {
                cast::cross(scene, end)
            };
            let hit = Hit::pointer_only(RunTarget::Message(id), tr!("message lost"), rect);
            scene.add_hit(hit.symbol("lost"));
        }
    }

    /// Draws the messages in flight. In a script, only the caption's messages have tokens.
    pub fn draw_messages(&self, scene: &mut Scene) {
        let Panel { monitor, run, params, is_still, .. } = *self.panel;
        let snapshot = monitor.snapshot();
        let is_steady = !params.is_manual() && params.guard != Guard::Pbft;
        let mut shown = Vec::new();
        for it in snapshot.in_flight.iter().filter(|it| it.ends.0 != it.ends.1) {
            let is_key = self.is_key(it.id, scene);
            if is_key || !is_still && !snapshot.is_routine(it.kind, it.ends, it.sent) {
                shown.push((it, is_key));
            }
        }
        machine::sort_by_key(&mut shown, |(it, is_key)| (!is_key, it.id));
        for (index, (it, is_key)) in shown.into_iter().take(MESSAGES_MAX).enumerate() {
            // The progress of a message that will be lost ends at 0.5.
            let (path, scale) = if it.will_be_lost {
                (self.lost_path(it.ends), 2.0)
            } else {
                (self.ring.link(it.ends), 1.0)
            };
            let share = (it.progress(snapshot.at) * scale).min(1.0);
            let rect = if is_key || (is_steady || it.is_held) && index < TOKENS_MAX {
                let mut message = self.message(it.id);
                if it.will_be_lost && self.ring.is_flat() {
                    message.value.text.clear();
                }
                message.draw(scene, path, share)
            } else {
                cast::faint_dot(scene, path.0.lerp(path.1, share))
            };
            let label = ClusterMonitor::message_label(run, it.id);
            scene.add_hit(Hit::pointer_only(RunTarget::Message(it.id), label, rect));
        }
    }
}
