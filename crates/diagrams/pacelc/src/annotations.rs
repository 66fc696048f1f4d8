//! The texts and marks that explain a leaf's network: the regions, the clients' outcomes, the round
//! trips for which a read waits, and the bar of that wait.

use super::class::PA_EC;
use super::followed::{self, has_failed, is_read, latency, waited};
use super::leaf::{self, Source};
use super::meter;
use super::network::LeafNetwork;
use super::replay::Exchange;
use super::requests::PARTITIONED;
use super::target::PacelcTarget;
use diagram_kit::cast::{self, Fill};
use diagram_kit::network::Network;
use i18n::tr;
use machine::{NodeSet, Time};
use scene::label::try_fit;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, number};
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{ClientOperation, LoggedMessage};

/// Returns the time that a read has taken, unless it has failed or has hardly begun. That time is
/// the price only without a partition.
pub fn duration(request: &ClientOperation, branch: usize, time: Time) -> Option<String> {
    let took = waited(request, time);
    let is_waiting = request.ended_by(time).is_none() && took >= Time::ms(1);
    (branch != PARTITIONED && is_read(request) && (is_waiting || request.answered_by(time)))
        .then(|| number::duration(took.as_us()))
}

impl LeafNetwork<'_> {
    /// Writes each client's outcome beside it, and the time that its read has taken.
    pub fn draw_outcomes(&self, scene: &mut Scene) {
        let (text, time, branch) = (self.layout.text, self.moment.time, self.index / 2);
        if self.moment.is_missing {
            scene.fit_text(self.layout.gap, &[tr!("Too long to replay")], text.note);
        }
        for (side, line) in self.layout.lines.into_iter().enumerate() {
            let Some(exchange @ Exchange { request, .. }) = self.latest(side) else { continue };
            let ClientBox { activity: [long, short], color } = self.moment.outcome(request);
            let style = text.outcome.anchor(Anchor::Start).color(color);
            let outcome = scene.fit_text(line, &[&long, &short], style);
            if let Some(took) = duration(request, branch, time) {
                let at = Point::new(outcome.right() + 0.5 * style.font.size, line.center().y);
                // The name of the near side's first replica is in the same line.
                let end = self.layout.replica(0, (0, 1)).0.x - 8.0;
                let room = if side == 0 { line.split_left(end - line.x).0 } else { line };
                let wordings = [&tr!("after {took}"), &*took];
                let is_brief = request.ended_by(time).is_none() || line.w < 240.0;
                let wordings = &wordings[usize::from(is_brief)..];
                try_fit(scene, room.inset(-1.0, -2.0), at, wordings, style.color(Color::Ink));
            }
            let is_last = self.moment.begun().last().is_some_and(|it| it.due == exchange.due);
            if is_last && self.tree.leaf_runs.is_chosen(self.index) {
                let target = PacelcTarget::Followed(branch);
                scene.add_hit(Hit::pointer_only(target, self.describe(exchange), line));
            }
        }
    }

    /// Names the regions, if the outcomes leave room.
    pub fn name_regions(&self, scene: &mut Scene) {
        let (at, note) = (self.tree.at, self.layout.text.note);
        for (side, line) in self.layout.lines.into_iter().enumerate() {
            let name = followed::group_name(at.params.texts.sites(), self.sides[side]);
            let end = Point::new(line.right(), line.center().y);
            try_fit(scene, line.inset(-1.0, -2.0), end, name.as_slice(), note.end());
        }
    }

    /// Dates a leaf that rests while the network of its run changes, if there is room.
    pub fn draw_date(&self, scene: &mut Scene) {
        let (at, note, time) = (self.tree.at, self.layout.text.note, self.moment.time);
        let is_outdated = |from: &Time| time < *from && *from <= at.report.now;
        let has_changed =
            self.tree.outages.iter().any(|it| is_outdated(&it.from) || is_outdated(&it.to))
                || self.index / 2 == PARTITIONED && !self.is_current();
        if has_changed && time > Time::ZERO && self.layout.gap.h >= 44.0 {
            let (gap, at) = (self.layout.gap, number::seconds(time.as_us(), 1));
            let end = Point::new(gap.right() - 2.0, gap.bottom() - 0.6 * note.font.size);
            try_fit(scene, gap, end, &[&tr!("at {at} s")], note.end());
        }
    }

    /// Draws an arrow beside each message between replicas for which the read has waited. A round
    /// trip also has its duration, and the one between the sides has its purpose.
    pub fn draw_round_trips(&self, network: &Network<'_>, source: Source, scene: &mut Scene) {
        let is_priced = |it: &&Exchange| self.index / 2 != PARTITIONED && !has_failed(&it.request);
        let Some(read) = self.moment.read().filter(is_priced) else { return };
        let (time, servers) = (self.moment.time, self.sides[0].len() + self.sides[1].len());
        let mut hops = read.key_messages();
        hops.retain(|it| {
            it.from.max(it.to).index() < servers && it.loss.is_none() && it.sent <= time
        });
        let flight = |it: &LoggedMessage| it.ended.unwrap_or(it.sent) - it.sent;
        let (text, spacing) = (self.layout.text.label, self.layout.radius * 0.42);
        let mut is_explained = false;
        for hop in &hops {
            let Some(line) = network.line(hop.from, hop.to) else { continue };
            let share = cast::progress(hop.sent, hop.sent + flight(hop), time);
            let [tail, tip] = [line.0, line.1].map(|it| cast::aside(it, line, -spacing));
            let (tail, tip) = (tail.toward(tip, 2.0), tip.toward(tail, 3.0));
            draw_arrow((tail, tail.lerp(tip, share)), scene);
            let is_question =
                |it: &&&LoggedMessage| (it.to, it.from) == (hop.from, hop.to) && it.id < hop.id;
            let took = hops.iter().find(is_question).filter(|_| share >= 1.0);
            let took = took.map(|it| number::duration((flight(it) + flight(hop)).as_us()));
            let (took, middle) = (took.unwrap_or_default(), line.0.lerp(line.1, 0.5));
            if self.sides[0].contains(hop.from) == self.sides[0].contains(hop.to) {
                let reach = if self.layout.is_large() { spacing } else { self.layout.radius + 2.0 };
                let places =
                    [-1.0, 1.0].map(|it| middle.offset(0.0, it * (reach + text.font.size * 0.8)));
                let zone = self.layout.zones[usize::from(self.sides[1].contains(hop.from))];
                let room = if self.layout.is_high() { scene.bounds() } else { zone };
                places.into_iter().find_map(|at| try_fit(scene, room, at, &[&took], text));
                continue;
            }
            let (gap, reach) = (self.layout.gap, spacing + 7.0 + (line.0.x - line.1.x).abs() / 6.0);
            let right = middle.offset(reach, 0.0);
            try_fit(scene, gap, right, &[&took], text.anchor(Anchor::Start));
            let room = gap.split_left(middle.x - reach - gap.x).0;
            if !std::mem::replace(&mut is_explained, true) && self.layout.is_plain() {
                scene.fit_text(room, &self.purpose(hop, source), text.end());
            }
        }
    }

    /// Returns the wordings of the reason for a read's round trip. The choice for partitions replaces
    /// the generic store's leader with a quorum, which also changes its reads without a partition.
    fn purpose(&self, hop: &LoggedMessage, source: Source) -> Vec<&'static str> {
        let (settings, replay) = (&self.tree.at.params.values, self.moment.replay);
        let class = leaf::ALL[self.index].applied_to(settings.switches());
        if [hop.from, hop.to].iter().any(|it| replay.is_leader(*it, hop.sent)) {
            return vec![tr!("asks leader")];
        }
        let is_generic = source != Source::MainRun || settings.is_generic();
        match is_generic && class == PA_EC {
            true => vec![tr!("This store has no leader"), tr!("asks a quorum")],
            false => Vec::new(),
        }
    }

    /// Draws the wait for the latest read, on a bar that `full` fills. Returns the note that belongs
    /// below it, if there is one.
    pub fn draw_wait(&self, row: Rect, full: Time, scene: &mut Scene) -> Option<String> {
        let moment = self.moment;
        let (last, mut note) = (moment.read().map(|it| &it.request), None);
        if let Some(read) = last.filter(|it| self.index / 2 != PARTITIONED && !has_failed(it)) {
            let earlier =
                self.tree.play.ghost(leaf::ALL[self.index].id, Some(latency(read).as_us()));
            let earlier = earlier.map(Time::us).filter(|it| *it != latency(read));
            let before = meter::draw_bar(row, waited(read, moment.time), earlier, full, scene);
            note = before.map(|time| tr!("before: {time}"));
        }
        let mut replicas = NodeSet::first(self.tree.at.report.servers()).iter();
        if replicas.any(|it| matches!(moment.value(it), Some((_, Fill::Pale)))) {
            note = Some(tr!("Pale: not applied yet").to_owned());
        }
        note
    }
}

/// Draws one direction of a round trip, in the colour of the bar that it explains.
fn draw_arrow((tail, tip): cast::Line, scene: &mut Scene) {
    if tail.distance(tip) > 8.0 {
        scene.line(tail, tip.toward(tail, 5.0), Style::stroke(Color::Orange, 2.0));
        scene.arrow_head(tail, tip, 6.5, Style::fill(Color::Orange));
    }
}
