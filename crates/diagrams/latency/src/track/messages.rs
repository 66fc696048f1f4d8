//! Chooses the messages and the losses on the map, and draws the trails of the racing reads.

use super::Track;
use crate::diagram::is_scripted;
use crate::narration::episode;
use crate::params::ConsistencyLevel;
use crate::race::{Race, RacingRead};
use diagram_kit::cast::{Fill, Value, aside, progress};
use diagram_kit::network::{Network, Role, Transit};
use i18n::tr;
use machine::NodeSet;
use scene::{Beat, Playback, Scene, Style};
use sim::LossReason;
use store_kit::cluster::{LoggedMessage, MessageKind, NEVER_WRITTEN, Purpose, SHOWN_KEY, text};
use store_kit::geography::{Pins, ROUTE, Traffic};

/// The distance between a link and the lane for each of its directions.
const LANE_OFFSET: f32 = 3.5;

/// A message with its token.
struct Shown {
    transit: Transit,
    token: Value,
}

impl Track<'_> {
    /// Draws the path of a read between regions so far. Each direction has a lane of its own.
    pub(super) fn draw_trail(&self, racer: &RacingRead, pins: &Pins<'_>, scene: &mut Scene) {
        for (_, hop) in racer.messages() {
            if hop.sent < self.now() && hop.loss.is_none() && self.leaves_region([hop.from, hop.to])
            {
                let path = pins.path((hop.from, hop.to));
                let [from, to] = [path.0, path.1].map(|it| aside(it, path, LANE_OFFSET));
                let reached = from.lerp(to, progress(hop.sent, hop.due, self.now()));
                scene.line(from, reached, Style::stroke(ROUTE, 2.0));
                if hop.due <= self.now() {
                    scene.arrow_head(from, from.lerp(to, 0.85), 6.0, Style::fill(ROUTE));
                }
            }
        }
    }

    /// Draws the replicas and the clients with the messages of the episode.
    pub(super) fn draw_network(
        &self,
        pins: &Pins<'_>,
        play: Playback<'_>,
        scene: &mut Scene,
        annotate: &mut dyn FnMut(&Network<'_>, &mut Scene),
    ) {
        let mut shown = self.hops();
        for other in self.losses().into_iter().chain(self.other_messages(play.beat)) {
            if shown.iter().all(|it| it.transit.id != other.transit.id) {
                shown.push(other);
            }
        }
        // After a restart, the link works again, and the replica's own mark explains the loss.
        let is_over = |it: &Shown| {
            it.transit.loss == Some(LossReason::Down)
                && it.transit.ended <= self.now()
                && self.run.playhead().state(it.transit.ends.1).is_some()
        };
        let restarted: NodeSet =
            shown.iter().filter(|it| is_over(it)).map(|it| it.transit.ends.1).collect();
        shown.retain(|it| !is_over(it));
        let token = |id| shown.iter().find(|it| it.transit.id == id).map(|it| it.token.clone());
        let traffic = Traffic {
            messages: shown.iter().map(|it| it.transit).collect(),
            token: &|id| token(id).unwrap_or_default(),
            restarted,
            own_outcome: None,
        };
        pins.draw((self.run, self.monitor, play), traffic, scene, annotate);
    }

    fn token(&self, racer: &RacingRead, hop: &LoggedMessage) -> Value {
        let checks_leader = racer.level == ConsistencyLevel::ReadIndex;
        let is_answer = matches!(hop.purpose, Purpose::Found(_) | Purpose::Response(_));
        let value = hop.purpose.value().filter(|it| is_answer && *it != NEVER_WRITTEN);
        let word = match (value, hop.purpose) {
            (Some(value), _) if racer.read.key == SHOWN_KEY => {
                let fill = if Some(value) == self.newest { Fill::Solid } else { Fill::Hollow };
                return Value::new(text::value(value), fill);
            }
            (Some(value), _) => &text::register(racer.read.key, value),
            // The leader's check is a round of heartbeats.
            (None, Purpose::Heartbeat) if checks_leader => tr!("still leader?"),
            (None, Purpose::Query) => tr!("request" => "read"),
            (None, _) => return self.monitor.message_token(self.run, hop.id),
        };
        Value::new(word, Fill::Hollow)
    }

    /// Returns the messages of the race that have been sent.
    fn hops(&self) -> Vec<Shown> {
        let hops =
            self.racers().flat_map(|racer| racer.messages().map(move |(_, hop)| (racer, hop)));
        let shown = |(racer, hop): (&RacingRead, &LoggedMessage)| Shown {
            transit: hop.followed("waited"),
            token: self.token(racer, hop),
        };
        hops.filter(|(_, hop)| hop.sent <= self.now()).map(shown).collect()
    }

    /// Returns the other key messages, and the writes of a script on their way between replicas.
    fn other_messages(&self, beat: &Beat) -> Vec<Shown> {
        let (snapshot, checks) = (self.monitor.snapshot(), self.failed_checks());
        let is_followed = |message: &Transit, kind| {
            // A repeated copy of a value that its receiver has explains nothing.
            let [sender, receiver] =
                [message.ends.0, message.ends.1].map(|it| snapshot.nodes[it.index()].server.value);
            let is_write = is_scripted(self.params)
                && (self.params.values.lazy_level().is_none() || sender != receiver)
                && matches!(kind, MessageKind::Append | MessageKind::Write);
            is_write || beat.is_key(figure::RunTarget::Message(message.id))
        };
        let mut transits = snapshot.notable_transits(beat, &is_followed);
        transits.retain(|it| it.role == Role::Followed && it.ended > self.now());
        let shown = |transit: Transit| {
            let token = match checks.iter().any(|[check, _]| check.id == transit.id) {
                true => Value::new(tr!("still leader?"), Fill::Hollow),
                false => self.monitor.message_token(self.run, transit.id),
            };
            Shown { transit, token }
        };
        transits.into_iter().map(shown).collect()
    }

    /// Returns the [failed checks](RacingRead::failed_check) of the race.
    fn failed_checks(&self) -> Vec<[&LoggedMessage; 2]> {
        let Some(own) = self.race.map(Race::own) else { return Vec::new() };
        let record = self.monitor.report(self.run, self.now()).record;
        own.read.hops.iter().filter_map(|hop| own.failed_check(hop, record)).collect()
    }

    /// Returns the failed checks of the race, and the lost messages of the script's requests.
    fn losses(&self) -> Vec<Shown> {
        let report = self.monitor.report(self.run, self.now());
        let episode = episode(self.params, self.run, &report);
        let logged = episode.losses(&report).into_iter();
        let checks = self.failed_checks().into_iter().map(|[_, lost]| lost);
        let lost = checks
            .filter(|it| it.sent >= episode.start && it.ended <= Some(report.now))
            .chain(logged.filter(|it| it.purpose != Purpose::Heartbeat));
        let shown =
            |it: &LoggedMessage| Shown { transit: it.followed("lost"), token: report.token(it) };
        lost.map(shown).collect()
    }
}
