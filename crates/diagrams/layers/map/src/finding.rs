//! Decides whether the chosen limit of the map applies, and puts that into words.

use super::branch::{branches, companion};
use super::focus::Settings;
use super::latency_choice::worded;
use super::map::{Assumption, Layer, MapNode};
use super::overview::{SWITCHES, switched_limit};
use super::path::{Path, is_unneeded};
use super::route::{
    Requirement, Route, applies, assumptions, listed, missing, only_stalls, stall_sentence,
};
use super::summary::{summary, title};
use diagram_kit::parts::text::series;
use figure::run::Run as _;
use figure::{Cause, Fact, FactKind, Headline, Outcome, OutcomeKind, Reason, Tone, sentences};
use i18n::{tr, translate};
use layers_shared::target::LayersTarget;
use machine::Time;
use scene::Target;

/// The longest title that fits the result's box, and the longest caption, in characters.
const TITLE_MAX: usize = 28;
const CAPTION_MAX: usize = 145;

/// The state of a limit under the reader's assumptions.
pub enum Finding {
    /// The limit follows from these assumptions. Without any, it always applies.
    Applies(Vec<Requirement>),
    /// The limit needs these assumptions, which the reader does not make.
    Lifted(Vec<Requirement>),
}

impl Finding {
    /// Decides whether a limit applies.
    pub fn of(params: &Settings, limit: &MapNode) -> Self {
        let unmet = missing(params, limit);
        if unmet.is_empty() {
            Self::Applies(assumptions(params, limit))
        } else {
            Self::Lifted(unmet)
        }
    }

    /// States whether the limit applies, and which assumptions decide that.
    pub fn premise(&self, limit: &MapNode) -> String {
        let limit = title(limit);
        match self {
            Self::Applies(needs) if needs.is_empty() => {
                tr!("The limit “{limit}” applies under any assumptions.")
            }
            Self::Applies(needs) => {
                tr!("With {needs}, the limit “{limit}” applies.", needs = listed(needs))
            }
            Self::Lifted(needs) => {
                tr!("Without {needs}, “{limit}” does not apply.", needs = listed(needs))
            }
        }
    }

    /// States whether the limit applies, and its meaning.
    pub fn statement(&self, limit: &MapNode) -> String {
        let (premise, statement) = (self.premise(limit), summary(limit));
        match self {
            Self::Applies(_) => sentences(&premise, statement),
            Self::Lifted(_) => sentences(&premise, &tr!("It would mean: {statement}")),
        }
    }

    /// Returns the cause that the statement gives.
    pub fn fact(&self, limit: &MapNode) -> Fact {
        match self {
            Self::Applies(_) => Fact::new(FactKind::AssumptionsMet).with("item", limit.id),
            Self::Lifted(needs) => lack(limit, &needs[0]),
        }
    }
}

/// Returns the fact that a node lacks an assumption, with the setting that it needs.
fn lack(node: &MapNode, need: &Requirement) -> Fact {
    let fact = Fact::new(FactKind::AssumptionMissing).with("item", node.id);
    let (key, is_on) = match need.condition {
        None => return fact.with("key", "at").with("needs", "consensus"),
        Some((Assumption::FaultyBelow(parts), _)) => {
            return fact.with("key", "faulty").with("needs", parts);
        }
        Some((Assumption::Signatures, is_on)) => ("sign", is_on),
        Some((assumption, is_on)) => {
            let switch = SWITCHES.iter().find(|switch| switch.assumption == assumption);
            (switch.map_or("clock", |switch| switch.key), is_on)
        }
    };
    fact.with("key", key).with("needs", if is_on { "on" } else { "off" })
}

/// Returns true if a switch takes away an assumption that a protocol needs. A protocol for Byzantine
/// nodes is only unnecessary without them.
fn is_switched_off(need: &Requirement) -> bool {
    need.condition != Some((Assumption::Byzantine, true))
        && SWITCHES
            .iter()
            .any(|switch| need.condition.is_some_and(|(it, _)| it == switch.assumption))
}

/// The words for the finding about the chosen limit.
pub struct MapOutcome<'a> {
    finding: Finding,
    path: Path,
    params: &'a Settings,
    route: &'a Route,
}

impl<'a> MapOutcome<'a> {
    /// Decides the finding of the map.
    pub fn new(params: &'a Settings, route: &'a Route) -> Self {
        let path = Path::new(params);
        Self { finding: Finding::of(params, path.limit), path, params, route }
    }

    /// Returns the protocols of the chosen limit that the main picture shows.
    fn drawn_protocols(&self) -> Vec<&'static MapNode> {
        let mut protocols = Vec::new();
        for branch in branches(self.params).iter().filter(|it| it[0].id == self.path.limit.id) {
            protocols.push(branch[2]);
            protocols.extend(companion(branch));
        }
        protocols
    }

    /// Returns those of the drawn protocols that a switch rules out.
    fn ruled_out(&self) -> Vec<&'static MapNode> {
        let mut nodes = self.drawn_protocols();
        nodes.retain(|node| missing(self.params, node).iter().any(is_switched_off));
        nodes
    }

    /// Names the assumptions that a pattern or a protocol lacks, if any.
    fn obstacle(&self, node: &MapNode) -> Option<Cause> {
        let unmet = missing(self.params, node);
        let (protocol, needs) = (title(node), listed(&unmet));
        let sentence = stall_sentence(protocol, &unmet)
            .unwrap_or_else(|| tr!("{protocol} cannot be used, because it needs {needs}."));
        let mut cause = Cause::new(lack(node, unmet.first()?), sentence);
        cause.basis.causes.extend(unmet[1..].iter().map(|need| lack(node, need)));
        Some(cause)
    }
}

impl Outcome for MapOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn headline(&self) -> Headline {
        let (limit, is_on) = (title(self.path.limit), matches!(self.finding, Finding::Applies(_)));
        let mut heading =
            if is_on { tr!("{limit} applies") } else { tr!("{limit} does not apply") };
        // The titles of these two limits cannot be the subject of a sentence.
        let is_phrase = matches!(self.path.limit.id, "silence" | "generals");
        if is_phrase || heading.chars().count() > TITLE_MAX {
            let brief =
                if is_on { tr!("This limit applies") } else { tr!("This limit does not apply") };
            brief.clone_into(&mut heading);
        }
        let working =
            self.path.implementations.iter().filter(|node| applies(self.params, node)).count();
        let total = self.path.implementations.len();
        let is_needless = |node: &&MapNode| {
            !applies(self.params, node) || is_unneeded(self.params, self.path.limit, node)
        };
        let needs_none = !is_on && self.path.implementations.iter().all(is_needless);
        let mut sentence = match working {
            _ if needs_none => {
                tr!("Your assumptions lack one of its conditions, so you need none of its design \
                 patterns.")
                .to_owned()
            }
            0 => tr!(
                "None of the {total} example protocols works for this limit under your assumptions."
            ),
            3.. if working == total => {
                tr!("All {total} example protocols work for this limit under your assumptions.")
            }
            _ => tr!("{count} of the {total} example protocols works for this limit under your \
                 assumptions."
                | "{count} of the {total} example protocols work for this limit under your \
                       assumptions."
                    % working),
        };
        let drawn = self.drawn_protocols();
        let is_drawn = |node: &&MapNode| drawn.iter().any(|it| it.id == node.id);
        if !needs_none && !self.path.implementations.iter().all(is_drawn) {
            sentence = sentences(&sentence, tr!("The overview omits some."));
        }
        let verdict = ["flp", "cap"].into_iter().find(|id| *id == self.path.limit.id);
        let plain =
            if is_on { tr!("This limit forces a choice") } else { tr!("You avoid this limit") };
        Headline { verdict, ..Headline::new(Tone::Measured, heading, sentence).plainly(plain) }
    }

    fn moment(&self) -> Option<Time> {
        self.route.known_end()
    }

    fn reason(&self) -> Option<Reason> {
        let (limit, protocol) = (self.path.limit, self.ruled_out().first().copied());
        let (kind, needs) = match &self.finding {
            Finding::Applies(needs) => ("limit-applies", needs),
            Finding::Lifted(needs) => ("limit-lifted", needs),
        };
        let nodes = [limit].into_iter().chain(protocol).map(|node| LayersTarget::Node(node.id));
        let targets = nodes.chain(needs.iter().map(|need| LayersTarget::Assumption(need.key)));
        let reason =
            Reason::new(kind, self.finding.statement(limit), targets.map(Target::from).collect());
        Some(
            reason
                .stating(self.finding.fact(limit))
                .because(protocol.and_then(|it| self.obstacle(it))),
        )
    }

    /// The caption has as many of its sentences as fit, and starts with the most important.
    fn caption(&self) -> String {
        let (limit, ruled_out) = (self.path.limit, self.ruled_out());
        let names = series(ruled_out.iter().map(|node| title(node).to_owned()).collect());
        let lost = match ruled_out.iter().all(|node| only_stalls(&missing(self.params, node))) {
            _ if ruled_out.is_empty() => String::new(),
            true => tr!("{names} may stall."),
            false => tr!("You cannot rely on {names}."),
        };
        let selected = self.params.texts.node().map(|node| worded(self.params, node));
        let parts = match (selected, switched_limit(self.params, limit)) {
            (Some(node), _) if node.layer != Layer::Limit => vec![
                tr!("{title}. {summary}.", title = title(node), summary = summary(node)),
                self.obstacle(node).map_or_default(|cause| cause.sentence),
            ],
            (None, Some((other, assumption))) => {
                let remark = match Finding::of(self.params, other) {
                    Finding::Applies(_) => tr!(
                        "With {needs}, “{limit}” applies.",
                        needs = translate(assumption),
                        limit = title(other)
                    ),
                    lifted @ Finding::Lifted(_) => lifted.premise(other),
                };
                vec![self.finding.premise(limit), remark, lost]
            }
            _ if applies(self.params, limit) => vec![
                self.finding.statement(limit),
                tr!("Protocols implement its {count} design pattern."
                    | "Protocols implement its {count} design patterns." % limit.edges().count()),
            ],
            _ => vec![self.finding.statement(limit)],
        };
        let extend = |text: String, next: String| {
            let longer = sentences(&text, &next);
            if longer.chars().count() <= CAPTION_MAX { longer } else { text }
        };
        parts.into_iter().reduce(extend).unwrap_or_default()
    }
}
