//! Draws heartbeats as evidence: the periods in which each follower trusts a leader, including the
//! time after that leader has failed or been replaced.

use super::{LeaseLanes, Picture, State, draw_bar, text};
use crate::diagram::Store;
use crate::target::EvidenceTarget;
use consistency::analysis::evidence::Evidence;
use figure::Server;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::WireMessage;
use scene::{Hit, Rect, Scene};
use store_kit::cluster::{MessageKind, ObservableStore};

/// A period in which a follower trusts a leader because it receives the leader's heartbeats.
struct TrustPeriod {
    follower: NodeId,
    leader: NodeId,
    first_heartbeat: Time,
    last_heartbeat: Time,
    heartbeats: u32,
}

impl Picture<'_> {
    /// Reconstructs the recent periods of trust from the messages that the run still keeps.
    fn trust_periods(&self) -> Vec<TrustPeriod> {
        let mut periods: Vec<TrustPeriod> = Vec::new();
        // A message counts if a current leader sent it and a follower received it.
        let heartbeats = self.context.run.trail().messages().filter(|message| {
            let is_heartbeat = |peer| {
                matches!(Store::message_kind(peer), MessageKind::Heartbeat | MessageKind::Append)
            };
            let is_valid =
                |evidence: &Evidence| evidence.end_time().is_none_or(|ended| message.ended < ended);
            message.lost.is_none()
                && matches!(&message.msg, WireMessage::Peer(peer) if is_heartbeat(peer))
                && self.leader_evidence(message.from, message.ended).is_some_and(is_valid)
                && self.leader_evidence(message.to, message.ended).is_none()
        });
        for heartbeat in heartbeats {
            let suspected_since = |since| {
                self.next_suspicion(heartbeat.to, since).is_some_and(|at| at < heartbeat.ended)
            };
            match periods.iter_mut().rfind(|period| period.follower == heartbeat.to) {
                Some(period)
                    if period.leader == heartbeat.from
                        && !suspected_since(period.last_heartbeat) =>
                {
                    period.last_heartbeat = heartbeat.ended;
                    period.heartbeats += 1;
                }
                _ => periods.push(TrustPeriod {
                    follower: heartbeat.to,
                    leader: heartbeat.from,
                    first_heartbeat: heartbeat.ended,
                    last_heartbeat: heartbeat.ended,
                    heartbeats: 1,
                }),
            }
        }
        periods
    }

    /// Returns the evidence on which `node` acts as leader at time `at`, even if it is deposed.
    fn leader_evidence(&self, node: NodeId, at: Time) -> Option<&Evidence> {
        let current =
            self.ledger.reliances.iter().filter(|span| span.from <= at && at < span.until);
        current
            .map(|span| &self.ledger.evidence[span.evidence])
            .rfind(|evidence| evidence.holder == node)
    }

    /// Returns the first time after `since` at which `follower` suspected its leader.
    fn next_suspicion(&self, follower: NodeId, since: Time) -> Option<Time> {
        let mut suspicions = self.ledger.suspicions.iter();
        suspicions.find(|(at, node)| *node == follower && *at > since).map(|(at, _)| *at)
    }

    /// Returns the time at which the trusted leader crashed, was paused or was replaced.
    fn leader_lost_at(&self, period: &TrustPeriod) -> Option<Time> {
        let outages = self.context.run.record().record.outages(self.now);
        let leader_outages = outages
            .iter()
            .filter(|outage| outage.node == period.leader && outage.to > period.last_heartbeat);
        let terms = self.ledger.evidence.iter().filter(|evidence| evidence.holder == period.leader);
        let replaced =
            terms.filter_map(Evidence::end_time).filter(|ended| *ended >= period.first_heartbeat);
        leader_outages.map(|outage| outage.from).chain(replaced).min()
    }
}

impl LeaseLanes<'_> {
    /// Draws a bar for each period of trust, in the follower's lane.
    pub fn draw_trust(&self, scene: &mut Scene) {
        let periods = self.picture.trust_periods();
        for (index, period) in periods.iter().enumerate() {
            // Trust ends when the follower suspects the leader or starts its next period.
            let next = periods[index + 1..].iter().find(|next| next.follower == period.follower);
            let next_start = next.map(|next| next.first_heartbeat);
            let suspected_at = self.picture.next_suspicion(period.follower, period.last_heartbeat);
            let until =
                suspected_at.into_iter().chain(next_start).fold(self.picture.now, Time::min);
            let lost_at = self
                .picture
                .leader_lost_at(period)
                .unwrap_or(until)
                .clamp(period.first_heartbeat, until);
            // Three quarters of the shortest default election timeout, which is half a lease.
            let expiring_after = self.picture.context.params.lease * 3 / 8;
            let expiring_at = (period.last_heartbeat + expiring_after).min(lost_at);
            let spans = [
                (State::Active, (period.first_heartbeat, expiring_at)),
                (State::Expiring, (expiring_at, lost_at)),
                (State::Expired, (lost_at, until)),
            ];
            for (state, span) in spans {
                let Some(rect) = self.bar_rect(period.follower.index(), span) else { continue };
                let rect = Rect { y: rect.y + rect.h * 0.2, h: rect.h * 0.6, ..rect };
                draw_bar(scene, rect, state);
                let leader = marked(period.leader);
                if state == State::Active {
                    self.label_bar(scene, rect, &[&tr!("hears {leader}")]);
                }
                let label = tr!(
                    "{follower} trusts that {leader} leads: one heartbeat or entry, at {time} s"
                        | "{follower} trusts that {leader} leads: {count} heartbeats and entries, \
                           the last at {time} s"
                            % period.heartbeats,
                    follower = marked(period.follower),
                    time = period.last_heartbeat,
                );
                scene.add_hit(
                    Hit::pointer_only(EvidenceTarget::Heard(Server(period.follower)), label, rect)
                        .symbol(text::state_symbol(state)),
                );
            }
        }
    }
}
