//! Explains the decisions of the Byzantine generals by the orders that they hold.

use super::{ORDER, general_rounds, traitors};
use crate::narration::unsafe_setting;
use crate::protocol::{Msg, Protocol, State};
use crate::{PROPOSAL, Workbench};
use diagram_kit::lanes::MessageStyle;
use diagram_kit::lanes_view::Band;
use figure::names::node::marked;
use figure::{Cause, Headline, RunTarget, Verdict};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::byzantine::MessageClaim;
use protocols::byzantine::oral_messages::COMMANDER;
use protocols::consensus::Consensus as _;
use scene::{Color, Hit, Rect, Style, TEXT, metrics};

/// The width of the picture outside the lanes, and the space between a decision and its band.
const MARGINS: f32 = 82.0;
const BAND_GAP: f32 = 15.0;

/// Returns the style of a message. A colour follows the order 0, on which the outcome depends.
pub(super) fn style(claim: MessageClaim) -> MessageStyle {
    let color = if claim == MessageClaim::Proposal(ORDER) { Color::Ink } else { Color::Blue };
    MessageStyle { line: Style::stroke(color, 2.0), ..PROPOSAL }
}

impl Workbench<'_> {
    /// Returns true if a message only relays the order 1 to a Byzantine general. Its label would
    /// displace that of the attack.
    pub(super) fn is_idle_relay(self, msg: &Msg, (from, to): (NodeId, NodeId)) -> bool {
        from != COMMANDER
            && traitors(self.params).contains(to)
            && msg.claim() == MessageClaim::Proposal(ORDER)
    }

    /// Returns the rule by which a lieutenant has decided, in a long and a short wording.
    pub(super) fn decision_rule(self, node: NodeId, state: &State) -> Option<[&'static str; 2]> {
        Protocol::decision(state).filter(|_| node != COMMANDER)?;
        Some(match (&self.run.setup().machine, state) {
            (Protocol::Oral(system), State::Oral(state)) => {
                match system.protocol.honest.final_tally(node, state.inner()) {
                    (_, 1) => return None,
                    (ones, total) if 2 * ones == total => [tr!("tie: default 0"), tr!("tie")],
                    _ => [tr!("by majority"), tr!("majority")],
                }
            }
            (_, State::Signed(state)) => {
                match [0, 1].map(|it| state.inner().accepted().contains(it)) {
                    [true, true] => [tr!("2 orders: default 0"), tr!("2 orders")],
                    [false, false] => [tr!("no order: default 0"), tr!("no order")],
                    _ => [tr!("1 valid order"), tr!("1 order")],
                }
            }
            _ => return None,
        })
    }

    /// Returns a band with its rule after each lieutenant's decision, where a picture of this width
    /// and time window has room for it.
    pub(super) fn rule_bands(self, width: f32, window: Time) -> Vec<Band> {
        let pixels = |count: f32| {
            Time::us((count / (width - MARGINS).max(1.0) * window.as_us() as f32) as u64)
        };
        let band = |(at, node, _): (Time, NodeId, _)| {
            let texts = self.decision_rule(node, self.run.playhead().state(node)?)?;
            let name = node.to_string();
            let hit = Hit::pointer_only(RunTarget::Process(&name), texts[0], Rect::default());
            let start = at + pixels(BAND_GAP);
            let fits = |text: &&str| {
                start + pixels(metrics::text_width(text, TEXT.font) + 6.0) <= self.now
            };
            texts.into_iter().find(fits).map(|text| Band {
                node,
                period: (start, self.now),
                texts: vec![text.to_owned()],
                outline: Style::stroke(Color::Gray, 1.0),
                hit: hit.symbol("decided"),
            })
        };
        self.record().decisions(self.now).filter_map(band).collect()
    }

    /// Returns the result of a run in which the generals have decided wrongly, or have all decided.
    pub(super) fn generals_headline(self, verdict: &Verdict) -> Headline {
        let (record, count) = (self.record(), general_rounds(self.params));
        let decider = |value| record.decisions(self.now).find(|(.., it)| *it == value);
        let (title, sentence) = match [0, ORDER].map(|it| Some(marked(decider(it)?.1))) {
            [Some(name), _] if !record.byzantine.contains(COMMANDER) => (
                tr!("Order not obeyed"),
                tr!(
                    "The honest commander {commander} ordered 1, but {name} decides 0 after {count} round."
                        | "The honest commander {commander} ordered 1, but {name} decides 0 after {count} rounds."
                            % count,
                    commander = marked(COMMANDER)
                ),
            ),
            [Some(name), Some(other)] => (
                tr!("No agreement"),
                tr!(
                    "After {count} round, the honest general {name} decides 0, but {other} decides 1."
                        | "After {count} rounds, the honest general {name} decides 0, but {other} decides 1."
                            % count
                ),
            ),
            [_, one] => (
                self.completion_title(),
                tr!(
                    "After {count} round, all running honest generals decide {value}."
                        | "After {count} rounds, all running honest generals decide {value}."
                            % count,
                    value = u8::from(one.is_some())
                ),
            ),
        };
        Headline::of(verdict, title, sentence)
    }

    /// Returns the bounds that the settings exceed, unless another fault could explain a violation.
    pub(super) fn exceeded_bounds(self, has_signatures: bool) -> Vec<Cause> {
        let (params, f, mut causes) = (self.params, self.params.byzantine, Vec::new());
        if self.has_other_faults() {
            return causes;
        }
        // A Byzantine commander exploits a missing round among any number of generals.
        let lacks_round = params.omits_round && !params.honest_commander && f > 0;
        // Reports begin in round 2. Under a Byzantine commander, late ones may be the only problem.
        let has_false_reports =
            general_rounds(params) > 1 && (params.honest_commander || params.gst == 0);
        if !has_signatures && params.generals <= 3 * f && has_false_reports && !lacks_round {
            let sentence = tr!(
                "Without signatures, a false report looks like a false order. Outvoting it takes \
                 3f + 1 = {needed} generals.",
                needed = 3 * f + 1
            );
            causes.push(unsafe_setting("f", &sentence));
        }
        if lacks_round {
            let sentence = tr!(
                "No round was left to compare the last orders. The protocol needs f + 1 = {needed} rounds.",
                needed = f + 1
            );
            causes.push(unsafe_setting("short", &sentence));
        }
        if params.gst > 0 {
            let sentence = tr!("The protocol assumes that every message arrives within its round.");
            causes.push(unsafe_setting("gst", sentence));
        }
        causes
    }
}
