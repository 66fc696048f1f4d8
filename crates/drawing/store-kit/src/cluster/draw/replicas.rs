//! The annotations of the replicas in the picture of a cluster. Terms, votes and election timers
//! appear only during an election, and logs only in a run in which they diverge.
//!
//! A replica is a circle with its value. A *tag* is a boxed word on its rim, such as
//! "leader", and a *note* is two lines of text beside it. Each annotation tries several positions,
//! and is left out if none is free.

use super::entries::{describe_log, entry_labels, term_label};
use super::large_cluster::LargeCluster;
use super::zones::LOG_HEIGHT;
use super::{elections, server, state_symbol, target};
use crate::cluster::snapshot::{ProcessStatus, ProcessView};
use crate::cluster::store::{EntryContent, Role};
use crate::cluster::text_alternative::{describe_role, role_name};
use diagram_kit::cast::{self, Fill, Value};
use diagram_kit::parts::label::{labelled_box, try_fit};
use diagram_kit::parts::text::attributes;
use diagram_kit::target::ClusterTarget;
use i18n::tr;
use machine::NodeId;
use protocols::store::reason::Reason;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, metrics};

const SMALL: TextStyle = TextStyle::new(13.0);

/// The widths of an entry and of the caption "log" before the entries.
const ENTRY_WIDTH: f32 = 50.0;
const CAPTION_WIDTH: f32 = 24.0;

/// The share of the longest election timeout below which a timer is about to expire.
const EXPIRING: f32 = 0.25;

/// The vertical directions from a replica, as factors of an offset.
const ABOVE: f32 = -1.0;
const BELOW: f32 = 1.0;

/// The smallest radius of a replica that has tags and notes, and the same in a compact layout.
pub const ANNOTATED_MIN: f32 = 13.0;
const COMPACT_ANNOTATED_MIN: f32 = 19.0;

/// The smallest radius at which a replica's tag shows its term.
const TERM_RADIUS_MIN: f32 = 22.0;
/// The smallest radius at which the tag of uncommitted entries stays clear of a replica's value.
const UNCOMMITTED_RADIUS_MIN: f32 = 28.0;

/// The distances from a replica's rim to its timer and its note.
const TIMER_GAP: f32 = 5.0;
const NOTE_GAP: f32 = 10.0;

const ENTRY_HEIGHT: f32 = 21.0;
const NOTE_LINE_HEIGHT: f32 = 16.0;
const TAG_HEIGHT: f32 = 17.0;
const TAG_PADDING: f32 = 6.0;

/// The smallest vertical distance between the centres of a replica and its tag.
const TAG_OFFSET_MIN: f32 = 25.0;

/// The number of steps at which a link is sampled to see if it crosses a note.
const LINK_SAMPLES: u8 = 12;

impl LargeCluster<'_> {
    /// Annotates the replicas in order of importance, while there is room.
    pub fn annotate_replicas(&self, scene: &mut Scene) {
        let all = self.input.snapshot.all_servers();
        let circle = |id| (self.position(id), self.layout.radius);
        all.iter().for_each(|id| server::draw_selection(self.input, scene, circle(id), id));
        let radius_min = if self.layout.is_compact { COMPACT_ANNOTATED_MIN } else { ANNOTATED_MIN };
        if self.layout.radius < radius_min {
            return all.iter().for_each(|id| self.mark_candidate(scene, id));
        }
        let running = || all.iter().filter(|id| self.node(*id).status == ProcessStatus::Running);
        // Only the timer that expires first starts an election.
        let timers = running().filter_map(|id| Some((id, self.relevant_timer(id)?)));
        let timer = timers.min_by_key(|(_, remaining)| (remaining * 1e3) as u32);
        if let Some((id, remaining)) = timer {
            self.draw_timer(scene, id, remaining);
        }
        all.iter().for_each(|id| self.draw_role(scene, id));
        for id in all.iter() {
            let shows_log = self.layout.has_logs && self.draw_log(scene, id);
            if !shows_log && self.layout.radius >= UNCOMMITTED_RADIUS_MIN {
                self.draw_uncommitted(scene, id);
            }
        }
        // Of rival candidates, only the one with the best chance shows its votes.
        let progress = |id: &NodeId| self.node(*id).log.as_ref().map(|log| (log.term, log.quorum));
        let favourite = self.candidates.iter().max_by_key(progress);
        let has_note = |id: &NodeId| !self.candidates.contains(*id) || Some(*id) == favourite;
        running().filter(has_note).for_each(|id| self.draw_quorum(scene, id));
        if let Some((id, _)) = timer {
            self.label_timer(scene, id);
        }
    }

    /// Marks a candidate that has no room for a tag.
    fn mark_candidate(&self, scene: &mut Scene, id: NodeId) {
        if self.candidates.contains(id) {
            server::draw_candidate_mark(
                scene,
                (self.position(id), self.layout.radius),
                self.node(id),
            );
        }
    }

    /// Returns true if a replica is a leader without a rival, so that its caption names its role.
    /// Any other role is a tag, and so is every role in a picture with an author's names.
    pub fn is_captioned_leader(&self, scene: &Scene, id: NodeId) -> bool {
        let node = self.node(id);
        (node.status, node.server.role) == (ProcessStatus::Running, Role::Leader)
            && node.log.is_some()
            && node.server.special_role.is_empty()
            && !self.is_contested(id)
            && !self.has_names_inside()
            && scene.names.is_empty()
    }

    fn is_contested(&self, id: NodeId) -> bool {
        let is_rival = |other: NodeId| other != id && self.node(other).server.role == Role::Leader;
        !self.candidates.is_empty() || self.input.snapshot.all_servers().iter().any(is_rival)
    }

    /// Returns the state of a process.
    pub fn node(&self, id: NodeId) -> &ProcessView {
        &self.input.snapshot.nodes[id.index()]
    }

    /// Returns the column of the group that a replica belongs to.
    pub fn group_area(&self, id: NodeId) -> Rect {
        let group = self.layout.groups.iter().find(|(_, members)| members.contains(id));
        group.map_or(self.area, |(rect, _)| *rect)
    }

    /// Returns the direction from a replica to its log, which faces away from the picture's middle.
    pub fn log_direction(&self, id: NodeId) -> f32 {
        let tolerance = 12.0;
        if self.layout.has_logs && self.position(id).y < self.area.center().y - tolerance {
            ABOVE
        } else {
            BELOW
        }
    }

    /// Returns the rest of the election timer of a follower that could win an election, if the
    /// timer is about to expire or no leader can reset it.
    fn relevant_timer(&self, id: NodeId) -> Option<f32> {
        let snapshot = self.input.snapshot;
        let can_reset = |other: NodeId| {
            let node = self.node(other);
            (node.status, node.server.role) == (ProcessStatus::Running, Role::Leader)
                && !snapshot.blocked_links.is_blocked(other, id)
        };
        let is_relevant = |remaining: &f32| {
            self.node(id).server.role == Role::Follower
                && (*remaining < EXPIRING || !snapshot.all_servers().iter().any(can_reset))
                && elections::can_win(snapshot, id)
        };
        self.node(id).election_timer.filter(is_relevant)
    }

    fn draw_timer(&self, scene: &mut Scene, id: NodeId, remaining: f32) {
        let (at, reach) = (self.position(id), self.layout.radius + TIMER_GAP);
        cast::timer(scene, (at, self.layout.radius), remaining, Color::Orange);
        let label =
            tr!("Election timer: the replica starts an election unless a leader resets it.");
        let top = Rect::around(at.offset(0.0, -reach), 4.0, 3.0);
        scene.add_hit(Hit::pointer_only(ClusterTarget::Timer, label, top).symbol("timer"));
    }

    /// Tags a replica that is down or has a special role.
    fn draw_role(&self, scene: &mut Scene, id: NodeId) {
        let node = self.node(id);
        let opposite_log = -self.log_direction(id);
        let server = &node.server;
        let (word, color) = match (node.status, server.role) {
            (ProcessStatus::Crashed, _) => (tr!("crashed"), Color::Muted),
            (ProcessStatus::Paused, _) => (tr!("paused"), Color::Muted),
            _ if !server.special_role.is_empty() => (server.special_role, Color::Ink),
            // In a store without logs, the leader is the holder of the lock.
            (_, Role::Leader) if node.log.is_none() => (tr!("holder"), Color::Ink),
            _ if self.is_captioned_leader(scene, id) => return,
            (_, Role::Leader) => (tr!("leader"), Color::Ink),
            _ if self.candidates.contains(id) => (role_name(true, node), Color::Ink),
            _ if !server.has_value && !server.version.is_empty() => (&*server.version, Color::Ink),
            _ => return,
        };
        let long = match (&node.log, server.role) {
            _ if node.status != ProcessStatus::Running || self.layout.radius < TERM_RADIUS_MIN => {
                None
            }
            (_, Role::PreCandidate(_)) if self.candidates.contains(id) => {
                Some(describe_role(true, node))
            }
            (Some(log), Role::Leader | Role::Candidate) if self.is_contested(id) => {
                Some(attributes(&[word, &term_label(log, log.term)]))
            }
            (None, Role::Leader) => Some(attributes(&[word, &server.version])),
            _ => None,
        };
        let mut texts = long.as_deref().into_iter().chain([word]);
        let Some(rect) =
            texts.find_map(|text| self.draw_tag(scene, (id, opposite_log), text, color))
        else {
            return self.mark_candidate(scene, id);
        };
        // The tag belongs to the replica, so that a highlight includes it.
        let hit =
            Hit::pointer_only(target(self.input.names, id), server::label(self.input, id), rect);
        scene.add_hit(hit.symbol(state_symbol(node)));
    }

    /// Draws the latest entries of a replica's log, except the empty ones. Returns false if there
    /// is no room.
    fn draw_log(&self, scene: &mut Scene, id: NodeId) -> bool {
        let Some(log) = &self.node(id).log else { return false };
        let reach = self.layout.radius + LOG_HEIGHT - 11.0;
        let at = self.position(id).offset(0.0, self.log_direction(id) * reach);
        let bounds = self.group_area(id).inset(3.0, 0.0);
        // Reserve the widest row that is free, with slots for three, two or one entries.
        let row = |slots: usize| {
            let half_width = f32::midpoint(CAPTION_WIDTH, ENTRY_WIDTH * slots as f32);
            let x = at.x.min(bounds.right() - half_width).max(bounds.x + half_width);
            (slots, Rect::around(Point::new(x, at.y), half_width, ENTRY_HEIGHT / 2.0))
        };
        let mut rows = [3, 2, 1].into_iter().map(row).filter(|(_, row)| row.w <= bounds.w);
        let Some((slots, row)) = rows.find(|(_, row)| self.has_room(scene, *row, Some(id))) else {
            return false;
        };
        let writes = log.entries.iter().filter(|it| it.content != EntryContent::Empty);
        let skipped = writes.clone().count().saturating_sub(slots);
        let count = writes.clone().count() - skipped;
        if count == 0 {
            return true;
        }
        // One entry is centred on the replica, and further entries extend the log to the right.
        let width = CAPTION_WIDTH + ENTRY_WIDTH * count as f32;
        let x = (at.x - ENTRY_WIDTH / 2.0 - CAPTION_WIDTH).min(row.right() - width).max(row.x);
        scene.text_middle(Point::new(x, at.y), tr!("log"), SMALL.muted());
        for (slot, entry) in writes.skip(skipped).enumerate() {
            let x = x + CAPTION_WIDTH + ENTRY_WIDTH * slot as f32;
            let rect = Rect { x, w: ENTRY_WIDTH - 2.0, ..row };
            cast::entry_box(scene, rect, Color::Blue, entry.index <= log.commit);
            let [long, short] = entry_labels(self.input.names, entry.content);
            try_fit(scene, rect, rect.center(), &[&long, &short], SMALL.middle());
        }
        let hit_area = Rect { x, w: width, ..row };
        scene.add_hit(
            Hit::pointer_only(ClusterTarget::Log, describe_log(log), hit_area).symbol("log"),
        );
        true
    }

    /// Tags a replica with the log entries that it cannot commit, because its side of a partition
    /// has no majority.
    fn draw_uncommitted(&self, scene: &mut Scene, id: NodeId) {
        let (node, voters) = (self.node(id), self.input.snapshot.voters());
        let mut sides = self.input.sides.iter().map(|it| it.side);
        if let Some(log) = &node.log
            && log.last > log.commit
            && sides.any(|side| {
                side.contains(id) && 2 * side.intersection(voters).len() <= voters.len()
            })
        {
            let text =
                tr!("{count} uncommitted entry"
                    | "{count} uncommitted entries" % log.last - log.commit);
            let tag = |it| self.draw_tag(scene, (id, self.log_direction(id)), it, Color::Ink);
            if let Some(rect) = [&text, tr!("uncommitted")].into_iter().find_map(tag) {
                let hit = Hit::pointer_only(target(self.input.names, id), &text, rect);
                scene.add_hit(hit.symbol(state_symbol(node)));
            }
        }
    }

    /// Draws slots for the votes that a candidate has received, or the copies of a scripted write.
    fn draw_quorum(&self, scene: &mut Scene, id: NodeId) {
        let node = self.node(id);
        let Some(log) = &node.log else { return };
        let Some((received, needed)) = log.quorum.or_else(|| self.completed_quorum(id)) else {
            return;
        };
        let is_writing = self.input.is_scripted
            && node.server.role == Role::Leader
            && log.entries.last().is_some_and(|it| matches!(it.content, EntryContent::Write(..)));
        let (title, color) = if self.candidates.contains(id) {
            let votes = if node.server.role == Role::Candidate {
                tr!("{received} of {count} vote" | "{received} of {count} votes" % needed)
            } else {
                tr!("{received} of {count} pre-vote" | "{received} of {count} pre-votes" % needed)
            };
            (votes, Color::Gray)
        } else if is_writing {
            (
                tr!("{received} of {count} copy" | "{received} of {count} copies" % needed),
                Color::Blue,
            )
        } else {
            return;
        };
        let width = metrics::text_width(&title, SMALL.font).max(cast::slots_width(needed));
        let Some(at) = self.note_position(scene, id, width / 2.0) else { return };
        scene.text_middle(at.offset(0.0, -10.0), title, SMALL.middle());
        let reply = Value { tint: Some(color), ..Value::new("", Fill::Solid) };
        cast::slots(scene, at.offset(0.0, 8.0), needed, &vec![reply; received]);
    }

    /// Returns the full quorum of a scripted write that a leader has committed, until the client
    /// has the answer.
    fn completed_quorum(&self, leader: NodeId) -> Option<(usize, usize)> {
        let now = self.input.snapshot.at;
        let requests = self
            .input
            .analysis
            .operations()
            .iter()
            .take_while(|it| self.input.is_scripted && it.invoked <= now);
        let write = requests.filter(|it| it.ended_by(now).is_none()).last()?;
        self.input.record.reasons_during(write.invoked, now).iter().find_map(|it| match *it {
            (_, node, Reason::Committed(id, holders)) if (node, id) == (leader, write.id) => {
                Some((holders.len(), holders.len()))
            }
            _ => None,
        })
    }

    fn label_timer(&self, scene: &mut Scene, id: NodeId) {
        let (note, style) = (tr!("election\ntimer"), SMALL.color(Color::Orange).middle());
        let width =
            note.lines().map(|line| metrics::text_width(line, style.font)).fold(0.0, f32::max);
        let Some(at) = self.note_position(scene, id, width / 2.0) else { return };
        for (line, direction) in note.lines().zip([ABOVE, BELOW]) {
            scene.text_middle(at.offset(0.0, direction * NOTE_LINE_HEIGHT / 2.0), line, style);
        }
    }

    /// Returns the centre of a note of two lines beside a replica, within its zone and as far from
    /// its links as possible.
    fn note_position(&self, scene: &Scene, id: NodeId, half_width: f32) -> Option<Point> {
        let at = self.position(id);
        // The note goes left or right of the replica, at several heights, or else beyond its log.
        let across = self.layout.radius + NOTE_GAP + half_width;
        let down = self.layout.radius + LOG_HEIGHT + (NOTE_LINE_HEIGHT + 2.0);
        let outward = if at.y < self.area.center().y { ABOVE } else { BELOW };
        let offsets = [1.0, 0.0, -1.0, 2.4, -2.4].into_iter().flat_map(|rise| {
            [across, -across].map(|x| (x, rise * outward * self.layout.radius * 0.7))
        });
        let offsets = offsets.chain([(0.0, down), (0.0, -down)]);
        let candidates =
            offsets.map(|(x, y)| Rect::around(at.offset(x, y), half_width, NOTE_LINE_HEIGHT));
        let mut zones = self.layout.zones.iter();
        let (zone, _) = zones.find(|(_, members)| members.contains(id))?;
        let snapshot = self.input.snapshot;
        let clients = (snapshot.servers..snapshot.nodes.len()).map(|client| NodeId(client as u8));
        let linked = snapshot
            .all_servers()
            .iter()
            .chain(clients.filter(|client| self.node(*client).receiver == id));
        let link_ends: Vec<Point> =
            linked.filter(|other| *other != id).map(|other| self.position(other)).collect();
        let crossings = |rect: &Rect| {
            let crosses = |end: &&Point| {
                let sample = |step| at.lerp(**end, f32::from(step) / f32::from(LINK_SAMPLES));
                (1..LINK_SAMPLES).any(|step| rect.contains(sample(step)))
            };
            link_ends.iter().filter(crosses).count()
        };
        let free =
            candidates.filter(|rect| zone.covers(*rect) && self.has_room(scene, *rect, None));
        // On the few links of a narrow triangle, a note would hide the messages that it counts.
        let may_cross = !(self.layout.is_triangle && self.area.is_narrow());
        free.min_by_key(crossings).filter(|it| may_cross || crossings(it) == 0).map(Rect::center)
    }

    /// Draws a tag on a replica's rim, preferably in `direction`, which is [`ABOVE`] or [`BELOW`].
    /// Returns the tag's rectangle if there was room.
    fn draw_tag(
        &self,
        scene: &mut Scene,
        (id, direction): (NodeId, f32),
        word: &str,
        color: Color,
    ) -> Option<Rect> {
        let half_width = metrics::text_width(word, SMALL.font) / 2.0 + TAG_PADDING;
        let (at, radius) = (self.position(id), self.layout.radius);
        let down = direction * (radius + 4.0).max(TAG_OFFSET_MIN);
        let across = radius + half_width - 2.0;
        let offsets = [(0.0, down), (across, 0.0), (-across, 0.0), (0.0, -down)];
        let candidates =
            offsets.map(|(x, y)| Rect::around(at.offset(x, y), half_width, TAG_HEIGHT / 2.0));
        let bounds = self.group_area(id).inset(-4.0, -4.0);
        let fits = |rect: &Rect| bounds.covers(*rect) && self.has_room(scene, *rect, Some(id));
        let rect = candidates.into_iter().find(fits)?;
        let style = Style::stroke(color, 1.0).filled(Color::Surface);
        labelled_box(scene, rect, style, &[(&[word], SMALL.color(color))]);
        Some(rect)
    }
}
