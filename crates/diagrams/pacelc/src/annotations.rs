//! The texts and marks that explain a leaf's network: the regions, the clients' outcomes, the round
//! trips for which a read waits, and the bar of that wait.

use super::class::PA_EC;
use super::followed::{self, has_failed, is_read, latency, waited};
use super::layout::typography;
use super::leaf::{self, Source};
use super::meter::{self, Quantity};
use super::network::LeafNetwork;
use super::replay::Exchange;
use super::requests::PARTITIONED;
use super::target::PacelcTarget;
use diagram_kit::cast::{self, Fill};
use diagram_kit::network::Network;
use i18n::tr;
use machine::{NodeSet, Time};
use scene::label::try_fit;
use scene::metrics::text_width;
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
    /// Writes the near client's outcome above it, and the far client's in `footer`.
    pub fn draw_outcomes(&self, footer: Rect, scene: &mut Scene) {
        let (text, time, branch) = (typography(scene), self.moment.time, self.index / 2);
        let styles = [text.label.bold(), text.outcome].map(|it| it.anchor(Anchor::Start));
        if self.moment.is_missing {
            scene.fit_text(footer, &[tr!("Too long to replay")], text.note);
        }
        for (side, line) in [self.layout.lines[0], footer].into_iter().enumerate() {
            let Some(exchange @ Exchange { request, .. }) = self.latest(side) else { continue };
            let ClientBox { activity: [long, short], color } = self.moment.outcome(request);
            let (style, person) = (styles[side].color(color), self.layout.client(side));
            let above = Point::new(person.center().x, person.y + 7.0);
            if side == 0
                && 2.0 * (above.x - line.x) >= text_width(&long, style.font)
                && self.layout.is_large()
            {
                scene.text_middle(above, long, style.middle());
            } else {
                scene.fit_text(line, &[&long, &short], style);
            }
            if let Some(took) = duration(request, branch, time) {
                let at = Point::new(line.right(), line.center().y);
                try_fit(scene, line.inset(-1.0, -2.0), at, &[&took], text.label.end());
            }
            let is_last = self.moment.begun().last().is_some_and(|it| it.due == exchange.due);
            if is_last && self.tree.leaf_runs.is_chosen(self.index) {
                let target = PacelcTarget::Followed(branch);
                scene.add_hit(Hit::pointer_only(target, self.describe(exchange), line));
            }
        }
    }

    /// Names the regions, unless the leaf to the left names them.
    pub fn name_regions(&self, scene: &mut Scene) {
        let (at, note) = (self.tree.at, typography(scene).note);
        let has_neighbour =
            self.index % 2 == 1 && scene.pane(leaf::ALL[self.index - 1].id).is_some();
        for (side, line) in self.layout.lines.into_iter().enumerate() {
            let name = followed::group_name(at.params.texts.sites(), self.sides[side]);
            let name = name.filter(|_| !has_neighbour || self.layout.is_large());
            let end = Point::new(line.right(), line.center().y);
            try_fit(scene, line.inset(-1.0, -2.0), end, name.as_slice(), note.end());
        }
    }

    /// Dates a leaf that rests while the network of its run changes, if the names leave room.
    pub fn draw_date(&self, scene: &mut Scene) {
        let (at, note, time) = (self.tree.at, typography(scene).note, self.moment.time);
        let is_outdated = |from: &Time| time < *from && *from <= at.report.now;
        let has_changed =
            self.tree.outages.iter().any(|it| is_outdated(&it.from) || is_outdated(&it.to))
                || self.index / 2 == PARTITIONED && !self.is_current();
        if has_changed && time > Time::ZERO {
            let (line, at) = (self.layout.lines[1], number::seconds(time.as_us(), 1));
            let start = Point::new(line.x, line.center().y);
            let date = tr!("at {at} s");
            try_fit(scene, line.inset(-1.0, -2.0), start, &[&date], note.anchor(Anchor::Start));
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
        let (text, spacing) = (typography(scene).label, self.layout.radius * 0.42);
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
                places
                    .into_iter()
                    .find_map(|at| try_fit(scene, scene.bounds(), at, &[&took], text));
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

    /// Draws the wait for the latest read, on a bar that `full` fills. Below it is a note, or else
    /// a mark for each of that reader's reads, if there are several.
    pub fn draw_reads(&self, area: Rect, full: Time, scene: &mut Scene) {
        let (moment, (row, line)) = (self.moment, area.split_top(6.0));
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
        let reader = last.map(|it| it.id.client);
        let own = moment.begun().iter().map(|it| &it.request).filter(|it| {
            is_read(it) && Some(it.id.client) == reader && it.ended_by(moment.time).is_some()
        });
        let (count, at) = (own.clone().count(), Point::new(line.x, line.center().y));
        if let Some(note) = note {
            let style = typography(scene).note.anchor(Anchor::Start);
            try_fit(scene, line.inset(-1.0, -2.0), at, &[&note], style);
        } else if count > 1 {
            for (index, read) in own.skip(count.saturating_sub(meter::MARKS)).enumerate() {
                let fault = match has_failed(read) {
                    true => Some(Quantity::Failed),
                    false => read.stale.is_some().then_some(Quantity::Stale),
                };
                meter::draw_mark(line.centered(line.w, 10.0), index, fault, scene);
            }
            let label = tr!("Each mark is one read of this client.");
            scene.add_hit(
                Hit::pointer_only(PacelcTarget::Request, label, line).symbol("tree-request"),
            );
        }
    }
}

/// Draws one direction of a round trip, in the colour of the bar that it explains.
fn draw_arrow((tail, tip): cast::Line, scene: &mut Scene) {
    if tail.distance(tip) > 8.0 {
        scene.line(tail, tip.toward(tail, 5.0), Style::stroke(Color::Orange, 2.0));
        scene.arrow_head(tail, tip, 6.5, Style::fill(Color::Orange));
    }
}
