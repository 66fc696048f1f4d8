//! The workbench: a protocol at work among liars. Time is counted in steps, of which no message takes more than one.

use super::params::{Params, Show};
use super::protocol::{Msg, Protocol, State};
use super::setup::{STEP, liars, values};
use crate::agreement::{DECIDED, DECIDES, Found, Lanes, Ran, Shown as _, Story, VALID};
use crate::figure::{Action, Choice, Claim, Reading, Standing, TextAlternative, Verdict};
use crate::lanes::Look;
use crate::parts::menu;
use check::clocks;
use check::convergence::diverged;
use machine::{NodeId, NodeSet, Time};
use protocols::approximate::CLOSE;
use protocols::byzantine::{Word, tolerated};
use protocols::local_coin::LocalCoin;
use protocols::longest_chain::LongestChain;
use scene::{Rect, Scene, Shape, Style, Token, number};
use sim::{Intervention, MsgId, Names};

/// For how many steps a message is held back by hand.
const HOLD: u64 = 5;

/// Of more messages the order is not looked at.
const PAIRED: usize = 200;

/// That replicas of data agree.
pub const CONVERGENCE: Claim = ("convergence", "same updates, same data");

/// That values come close.
pub const CLOSENESS: Claim = ("close", "all within 1 of each other");

/// How a proposal is drawn.
pub const PROPOSAL: Look = Look {
    sign: "proposal",
    line: Style::stroke(Token::Ink, 2.0),
    head: (Shape::Circle, 2.4, Style::fill(Token::Ink)),
};

/// How a vote is drawn.
pub const VOTE: Look = Look {
    sign: "vote",
    line: Style { alpha: 170, ..Style::stroke(Token::Muted, 1.0) },
    head: (Shape::Circle, 1.6, Style::fill(Token::Muted)),
};

/// How it is drawn when votes are shown to others.
pub const PROOF: Look = Look {
    sign: "proof",
    line: Style::stroke(Token::Blue, 1.75),
    head: (Shape::Square, 2.2, Style::fill(Token::Blue)),
};

/// How all other messages are drawn.
pub const OTHER: Look = Look { sign: "ask", line: Style::stroke(Token::Ink, 1.0).dotted(), ..VOTE };

/// The run at a moment, with what was set.
#[derive(Clone, Copy)]
pub struct Bench<'a> {
    /// What was set.
    pub params: &'a Params,
    /// The run.
    pub run: &'a Ran<Protocol>,
    /// The playhead, or a later moment that is asked about.
    pub now: Time,
}

/// A length of time in steps.
fn steps(time: Time) -> String {
    let count = number::decimal(time.as_us() as f64 / STEP.as_us() as f64, 1);
    let unit = if count == "1" { "step" } else { "steps" };
    format!("{count} {unit}")
}

/// What there is room for under a name.
fn short(mut text: String) -> String {
    if text.len() > 9 {
        text.truncate(8);
        text.push('…');
    }
    text
}

impl<'a> Bench<'a> {
    /// The run in words.
    pub fn story(self) -> Story<'a, Protocol> {
        let step = match self.params.show {
            Show::Coin | Show::Local | Show::Flood | Show::Close => "round",
            Show::Data => "update",
            _ => "view",
        };
        let decides = match self.params.show {
            Show::Pbft if self.params.has_log() => ["ends its log with", "ended its log with"],
            Show::Broadcast => ["delivers", "delivered"],
            Show::Gossip => ["hears of it", "heard of it"],
            Show::Close => ["has its last value", "had its last value"],
            Show::Data => ["has all updates", "had all updates"],
            _ => DECIDES,
        };
        let valued = !matches!(self.params.show, Show::Gossip | Show::Close | Show::Data);
        Story { run: self.run, step, decides, valued, says: steps }
    }

    /// Draws it in space and time.
    pub fn draw(self, area: Rect, scene: &mut Scene) {
        let look = |msg: &Msg, _: Time| match msg.word() {
            // All tell all: many lines.
            _ if matches!(msg, Msg::Close(_) | Msg::Flood(_)) => VOTE,
            Word::Proposal(_) => PROPOSAL,
            Word::Vote(_) => VOTE,
            Word::Proof(_) => PROOF,
            Word::None => OTHER,
        };
        let gst = (self.params.gst > 0).then(|| STEP * self.params.gst);
        let whole = crate::run::Run::known_end(self.run).unwrap_or(STEP * 14);
        // Lanes have a tenth of their time ahead of the playhead.
        let window = (whole * 10 / 9).min(STEP * 24);
        let title = self.params.show.title();
        let holds = |node| match self.run.playhead().state(node)? {
            State::Data(state) => Some(short(state.has.to_string())),
            State::Close(state) => Some(state.now.to_string()),
            _ => None,
        };
        let story = self.story();
        Lanes { story, window, steps: true, title, look: &look, gst, holds: &holds }
            .draw(area, scene);
    }

    /// What a process has of the data that is replicated.
    fn held(&self, node: NodeId) -> Option<&protocols::crdt::Message> {
        match self.run.playhead().state(node) {
            Some(State::Data(state)) => Some(&state.has),
            _ => None,
        }
    }

    /// Whether who has had the same updates has the same data.
    fn convergence(self) -> Verdict {
        let all = NodeSet::first(self.params.processes as usize);
        let held: Vec<_> = all.iter().filter_map(|node| Some((node, self.held(node)?))).collect();
        let states: Vec<_> = held.iter().map(|(_, has)| (&has.seen, &has.data)).collect();
        let Some((one, other)) = diverged(&states) else {
            let why = "Whoever has had the same updates has the same data, in whatever order and however often they came. (Shapiro et al. 2011)";
            return Verdict::new(CONVERGENCE.0, CONVERGENCE.1, Standing::Holds, why);
        };
        let say = |at: usize| format!("{} has {}", held[at].0, held[at].1.data);
        let why = format!("{}, and {}, from the same updates.", say(one), say(other));
        Verdict::new(CONVERGENCE.0, "no convergence", Standing::Violated, why)
    }

    /// Whether the honest ended close to each other, between what they began with.
    fn closeness(self) -> Verdict {
        let honest = NodeSet::first(self.params.processes as usize).minus(liars(self.params));
        let began = values(self.params);
        let began: Vec<u32> = honest.iter().map(|node| began[node.index()]).collect();
        let ended = honest.iter().filter_map(|node| match self.run.playhead().state(node)? {
            State::Close(state) if state.is_done() => Some(state.now.value),
            _ => None,
        });
        let ended: Vec<u32> = ended.collect();
        let range = |values: &[u32]| (values.iter().min().copied(), values.iter().max().copied());
        let ((least, most), (low, high)) = (range(&began), range(&ended));
        let apart = high.zip(low).map_or(0, |(high, low)| high - low);
        let outside = !ended.is_empty() && (low < least || high > most);
        let why = format!(
            "Those that have ended are {} apart, and {} what the honest began with. That they come close is promised if fewer than a fifth lie. (Dolev et al. 1986)",
            number::decimal(f64::from(apart) / 100.0, 2),
            if outside { "outside" } else { "within" }
        );
        let verdict = |label, standing| Verdict::new(CLOSENESS.0, label, standing, why);
        if apart > CLOSE || outside {
            verdict("not close", Standing::Violated)
        } else {
            verdict(CLOSENESS.1, Standing::Holds)
        }
    }

    /// What can be done: a message under way can be held back, a process crash, and the map is one step away.
    pub fn menu(self, names: Names, target: &str) -> Vec<Choice> {
        let back = Choice::offered(Action::Set("show=map".to_owned()), "Back to the map");
        match target.split_once(':') {
            Some(("m", id)) => {
                let found = self.story().message(id).filter(|found| found.until > self.now);
                let hold = |found: Found<'_, Protocol>| {
                    let what = Intervention::Delay { id: MsgId(found.id), by: STEP * HOLD };
                    let words = format!("Hold it back for {HOLD} steps");
                    Choice::offered(Action::Intervene(names.write(&what)), words)
                };
                found.map(hold).into_iter().collect()
            }
            Some(("n", name)) => {
                let Some(node) = menu::process_named(names, name) else { return Vec::new() };
                let what = match self.run.playhead().state(node) {
                    Some(_) => Intervention::Crash(node),
                    None => Intervention::Restart { node, wiped: false },
                };
                vec![menu::offer(names, &what)]
            }
            _ if target.is_empty() => vec![back],
            _ => Vec::new(),
        }
    }

    /// What was checked.
    pub fn verdicts(self) -> Vec<Verdict> {
        let record = self.story().record();
        if matches!(self.params.show, Show::Gossip | Show::Data) {
            let (label, standing, since) = match record.ended(self.now) {
                None => ("not all know all", Standing::Unknown, None),
                since => ("all know all", Standing::Holds, since),
            };
            let why = "Who was told knows it. Nobody learns that all do.";
            let known = Verdict::new(DECIDED.0, label, standing, why).since(since);
            let convergence = (self.params.show == Show::Data).then(|| self.convergence());
            return convergence.into_iter().chain([known]).collect();
        }
        if self.params.show == Show::Close {
            return vec![self.closeness(), self.termination()];
        }
        vec![self.agreement(), self.validity(), self.termination()]
    }

    /// Whether no more different values were decided than may be.
    fn agreement(self) -> Verdict {
        if self.params.has_log() {
            return self.same_logs();
        }
        let record = self.story().record();
        let mut values: Vec<_> = record.decisions(self.now).map(|one| one.2).collect();
        machine::sort_by_key(&mut values, |value| *value);
        values.dedup();
        let most = if self.params.show == Show::Flood { self.params.values as usize } else { 1 };
        if most == 1 {
            return record.agreement(self.now);
        }
        let why = format!("{} different values are decided; {most} may be.", values.len());
        if values.len() > most {
            return Verdict::new("agreement", "no agreement", Standing::Violated, why);
        }
        Verdict::new("agreement", "agreement", Standing::Holds, why)
    }

    /// Whether what was decided was proposed. Who leads may lie about what it proposes; a coin is tossed between
    /// values of honest processes, and a broadcast is of its sender alone.
    fn validity(self) -> Verdict {
        let record = self.story().record();
        let all = NodeSet::first(record.proposals.len());
        let honest = all.minus(record.liars);
        let proposed: Vec<_> = honest.iter().map(|node| record.proposals[node.index()]).collect();
        let free = match self.params.show {
            Show::Broadcast => record.liars.contains(NodeId(0)),
            Show::Coin | Show::Local => false,
            _ => !record.liars.is_empty(),
        };
        if free {
            let why =
                "Who lies may propose anything, and that may be decided: no more is promised.";
            return Verdict::new(VALID.0, VALID.1, Standing::Holds, why);
        }
        record.validity(self.now, &proposed)
    }

    fn termination(self) -> Verdict {
        let record = self.story().record();
        if let Some(at) = record.ended(self.now) {
            let why = "Every honest process that is up has decided.";
            return Verdict::new(DECIDED.0, DECIDED.1, Standing::Holds, why).since(Some(at));
        }
        let waiting = record.undecided(self.now);
        let why = format!("{waiting} may still decide: a run that is cut here refutes nothing.");
        Verdict::new(DECIDED.0, "not all have decided", Standing::Unknown, why)
    }

    /// What was measured.
    pub fn readout(self) -> Vec<Reading> {
        let record = self.story().record();
        let ended = record.ended(self.now);
        let (messages, signatures) = self.cost(ended.unwrap_or(self.now));
        let honest = if record.liars.is_empty() { "" } else { "by the honest" };
        let (n, f) = (self.params.processes, tolerated(self.params.processes as usize) as u64);
        let took = ended.map(|ended| ended.as_us() as f64 / STEP.as_us() as f64);
        let steps = Reading::new("steps", "all decided after", took).unit("steps").decimals(1);
        let sent = Reading::count("messages", "messages until then", messages).note(honest);
        if self.params.show == Show::Gossip {
            let (heard, n) = (record.decisions(self.now).count() as u64, n as f64);
            let expected = Reading::new(
                "expected",
                "expected, if they tell",
                Some(libm::log2(n) + libm::log(n)),
            );
            let heard = Reading::count("heard", "know it", heard);
            return vec![heard, steps, expected.unit("steps").decimals(1), sent];
        }
        if self.params.show == Show::Data {
            let heard =
                Reading::count("heard", "know all", record.decisions(self.now).count() as u64);
            return [heard, steps, sent].into_iter().chain(self.clocks()).collect();
        }
        if self.params.show == Show::Chain {
            let share = self.params.liars as f64 / n as f64;
            let chance =
                if share < 0.5 { LongestChain::risk(share, self.params.depth as u32) } else { 1.0 };
            let risk = Reading::new("risk", "chance that it is undone", Some(chance * 100.0));
            return vec![steps, risk.unit("%").decimals(2), sent];
        }
        let mut readout =
            vec![steps, sent, Reading::count("signatures", "signatures on them", signatures)];
        // The bound is of deterministic protocols that are sure to end.
        if matches!(self.params.show, Show::Pbft | Show::HotStuff) {
            let least = (n - 1).max(f * f / 4 + 1);
            readout.push(Reading::count("least", "fewest messages at worst", least));
        }
        if let Some(usual) = self.usual() {
            readout.insert(2, Reading::count("usual", "if nobody lies", usual));
        }
        if self.params.show == Show::Local && self.params.ordered {
            let coins = LocalCoin::expected(n as usize);
            readout.push(Reading::new("coins", "rounds on average", Some(coins)).decimals(1));
        }
        if self.params.has_log() {
            readout.extend(self.checkpoints());
        }
        let round = record.rounds(self.now).map(f64::from);
        readout.push(Reading::new("rounds", "latest view or round", round));
        readout
    }

    /// What clocks tell of the order of what has happened.
    fn clocks(self) -> [Reading; 3] {
        let by = |at: Time| Some(at).filter(|at| *at <= self.now);
        let sent = self.story().messages().filter(|found| found.sent <= self.now);
        let sent: Vec<clocks::Sent> = sent
            .take(PAIRED)
            .map(|found| (found.ends.0, found.ends.1, found.sent, by(found.until)))
            .collect();
        let read = |node, now| self.run.setup().read_clock(node, now).time;
        let ordered = clocks::compare(self.params.processes as usize, &sent, &read);
        let share = |id, label, told: clocks::Told| {
            let share = Reading::share(id, label, (told.rightly, ordered.pairs));
            share.note(format!("{} pairs wrongly", told.wrongly))
        };
        [
            share("caused", "ordered rightly by vector clocks", ordered.vector),
            share("lamport", "by Lamport's clocks", ordered.lamport),
            share("hybrid", "by hybrid clocks", ordered.hybrid),
        ]
    }

    /// How many messages the honest have sent by then, and how many signatures these carry.
    fn cost(self, by: Time) -> (u64, u64) {
        let story = self.story();
        let honest = |from: NodeId| !story.record().liars.contains(from);
        let sent = story.messages().filter(|found| found.sent < by && honest(found.ends.0));
        let protocol = &self.run.setup().machine;
        sent.fold((0, 0), |(count, signed), found| {
            (count + 1, signed + u64::from(protocol.signatures(found.msg)))
        })
    }

    /// How many messages it takes in the normal case, counted from the protocol's text.
    fn usual(self) -> Option<u64> {
        let n = self.params.processes;
        match self.params.show {
            Show::Pbft if self.params.has_log() => Some(self.params.log_messages()),
            // Pre-prepare, prepare by all but the leader, commit by all.
            Show::Pbft => Some((n - 1) + (n - 1) * (n - 1) + n * (n - 1)),
            // Four words of the leader, three votes of each other.
            Show::HotStuff => Some(7 * (n - 1)),
            // One word of the sender, echo and ready by all.
            Show::Broadcast => Some((n - 1) + 2 * n * (n - 1)),
            // As many as the coin likes.
            _ => None,
        }
    }

    /// The picture in words: a row for each process.
    pub fn text_alternative(self) -> TextAlternative {
        let story = self.story();
        let row = |node: NodeId| {
            let proposal = story.record().proposals[node.index()];
            let proposal = proposal.map_or("nothing".to_owned(), |value| value.to_string());
            let state =
                self.run.playhead().state(node).map_or("crashed".to_owned(), Protocol::state);
            vec![node.to_string(), proposal, story.process(node), state]
        };
        TextAlternative {
            caption: format!("{}, after {}", self.params.show.title(), steps(self.now)),
            head: ["process", "proposes", "stands", "knows"].map(str::to_owned).into(),
            rows: NodeSet::first(story.record().proposals.len()).iter().map(row).collect(),
        }
    }
}
