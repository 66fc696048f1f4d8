//! The `Diagram` implementation, which delegates to the map or the workbench. It also computes the
//! map's verdicts and metrics.

use super::ENTRY;
use super::attacks::Attacks;
use super::bench::{Bench, CLOSENESS, CONVERGENCE, COVERED, TOTALITY};
use super::draw::Map;
use super::focus::Settings;
use super::params::Show;
use super::run::Run;
use super::settle::settle;
use super::setup::STEP;
use super::target::LayersTarget;
use super::visit::{Visit, results};
use super::way::{applies, missing};
use crate::kit::agreement::DECIDED;
use crate::kit::parts::words as common;
use chapter::layers::{Layer, PLACES, Place, place};
use figure::diagram::{At, Diagram, Keeps, Moment, Plan};
use figure::fingerprint::Fingerprint;
use figure::units::Units;
use figure::{Choice, Claim, Entry, FeedLine, Frame, Reading, Standing, TextAlternative, Verdict};
use machine::Time;
use params::Issue;
use scene::{Rect, Scene, Style, Target, Token};
use sim::{Input, Intervention, Names};

/// The id of each verdict, with the statement that is true when the verdict holds.
pub const CLAIMS: &[Claim] = &[
    ("possible", "agreement can be had"),
    ("flp", "FLP does not apply"),
    ("cap", "CAP does not apply"),
    DECIDED,
    CONVERGENCE,
    CLOSENESS,
    TOTALITY,
    COVERED,
    ("agreement", "agreement"),
];

/// The diagram's state apart from the run: the user's navigation and the attack trials.
pub struct Layers {
    visit: Visit,
    attacks: Option<Attacks>,
}

/// The view that the parameters select, with its data.
enum Seen<'a> {
    /// The map, with the current position on the route.
    Map(Map<'a>),
    /// The workbench, with a protocol run.
    Bench(Bench<'a>),
}

fn seen(At { params, run, now }: At<'_, Layers>) -> Seen<'_> {
    match run {
        Run::Way(way) => Seen::Map(Map { params, way, now }),
        Run::Live(run) => Seen::Bench(Bench { params: &params.set, run, now }),
    }
}

impl Diagram for Layers {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Settings;
    type Run = Run;

    fn notation(params: &Settings) -> Names {
        let nodes = if params.set.show == Show::Map { 0 } else { params.set.processes as u8 };
        Names { servers: nodes, nodes }
    }

    fn run(plan: Plan<'_, Self>) -> Run {
        Run::new(plan.params, plan.inputs, plan.events)
    }

    fn fingerprint(_: &Settings, run: &Run) -> Fingerprint {
        match run {
            // No protocol runs on the map.
            Run::Way(_) => Fingerprint::default(),
            Run::Live(run) => run.record().record.fingerprint(run.messages()),
        }
    }

    fn new(params: &Settings) -> Self {
        let mut new = Self { visit: Visit::default(), attacks: None };
        new.reset(params);
        new
    }

    fn reset(&mut self, params: &Settings) {
        self.visit.see(params);
        self.attacks = Attacks::of(&params.set);
    }

    fn settle(params: &mut Settings) -> Vec<Issue> {
        params.told.settle(params.set.from);
        settle(&mut params.set)
    }

    fn allows(_: &Settings, input: &Input) -> Result<(), String> {
        match input.what {
            Intervention::Command { .. } | Intervention::Restart { wiped: true, .. } => {
                Err("Processes take no commands here, and keep their disks.".to_owned())
            }
            _ => Ok(()),
        }
    }

    fn keeps(before: &Settings, after: &Settings) -> Keeps {
        let selected = |params: &Settings| params.told.place().map(|place| place.id);
        if before.set.show != after.set.show || selected(before) != selected(after) {
            Keeps::Nothing
        } else if before.set == after.set {
            Keeps::Run
        } else {
            Keeps::Inputs
        }
    }

    fn refine(&mut self, _: &Settings, _: &mut Run, _: u32) -> bool {
        self.attacks.as_mut().is_some_and(Attacks::work)
    }

    fn units(&mut self, _: &Settings) -> Option<&mut dyn Units> {
        Some(self.attacks.as_mut()?)
    }

    /// The list shows a layer by its number, and otherwise the selected place.
    fn turn(&mut self, _: &mut Run, code: &str) -> Result<(), String> {
        self.visit.tab = code.parse().ok().filter(|layer| *layer < 3);
        Ok(())
    }

    fn label(params: &Settings, input: &Input) -> String {
        match &input.what {
            Intervention::Delay { id, by } => {
                format!("hold message {} back for {} steps", id.0, by.as_us() / STEP.as_us())
            }
            what => common::intervention(Self::notation(params), what),
        }
    }

    fn tell(&self, at: At<'_, Self>, between: (Time, Time)) -> Vec<FeedLine> {
        match seen(at) {
            Seen::Map(map) => map.way.tell(between),
            Seen::Bench(bench) => bench.story().tell(between),
        }
    }

    fn tell_all(&self, at: At<'_, Self>, between: (Time, Time)) -> Vec<FeedLine> {
        match seen(at) {
            Seen::Map(_) => Vec::new(),
            Seen::Bench(bench) => bench.story().tell_all(between),
        }
    }

    fn describe(&self, at: At<'_, Self>, target: &Target) -> Option<String> {
        match seen(at) {
            Seen::Map(_) => named(target).map(|place| in_full(at.params, place)),
            Seen::Bench(bench) => bench.story().describe(target),
        }
    }

    fn related(&self, at: At<'_, Self>, target: &Target) -> Vec<Target> {
        match seen(at) {
            Seen::Map(_) => named(target).map_or_else(Vec::new, |place| {
                place.edges().map(|edge| LayersTarget::Place(edge.to().id).into()).collect()
            }),
            Seen::Bench(bench) => bench.story().related(target),
        }
    }

    fn moments(&self, at: At<'_, Self>, target: &Target) -> Vec<Moment> {
        match seen(at) {
            Seen::Map(_) => Vec::new(),
            Seen::Bench(bench) => bench.story().moments(target),
        }
    }

    fn menu(&self, at: At<'_, Self>, target: &Target) -> Vec<Choice> {
        let mut all = if target.is_empty() { results(at.params) } else { Vec::new() };
        all.extend(match seen(at) {
            Seen::Map(_) => self.visit.menu(at.params, target).unwrap_or_default(),
            Seen::Bench(bench) => bench.menu(Self::notation(at.params), target),
        });
        all
    }

    fn draw(&mut self, at: At<'_, Self>, frame: Frame, into: &mut Scene) {
        let all = Rect::new(0.0, 0.0, frame.width, frame.height);
        into.rect(all, 0.0, Style::fill(Token::Surface));
        match seen(at) {
            Seen::Map(map) => map.draw(all, self.visit.tab, into),
            Seen::Bench(bench) => bench.draw(all, into),
        }
    }

    fn verdicts(&self, at: At<'_, Self>) -> Vec<Verdict> {
        match seen(at) {
            Seen::Map(_) => of_map(at.params),
            Seen::Bench(bench) => bench.verdicts(),
        }
    }

    fn readout(&self, at: At<'_, Self>) -> Vec<Reading> {
        let count = |id, label, layer: Layer| {
            let all = PLACES.iter().filter(move |place| place.layer == layer);
            let left = all.clone().filter(|place| applies(at.params, place)).count();
            Reading::count(id, label, left as u64).note(format!("of {}", all.count()))
        };
        match seen(at) {
            Seen::Map(_) => vec![
                count("truths", "truths that apply", Layer::Truth),
                count("designs", "designs possible", Layer::Design),
                count("running", "protocols that work", Layer::Running),
                Reading::count("escapes", "ways out of FLP found", self.visit.escapes())
                    .note("of 4"),
            ],
            Seen::Bench(bench) => {
                let mut all = bench.readout();
                all.extend(self.attacks.as_ref().map(Attacks::reading));
                all
            }
        }
    }

    fn tasks(&self, at: At<'_, Self>) -> Vec<(&'static str, bool)> {
        let verdicts = self.verdicts(at);
        let found = |id: &str, standing| {
            verdicts.iter().any(|verdict| verdict.id == id && verdict.standing == standing)
        };
        let agree = found("agreement", Standing::Holds) && found(DECIDED.0, Standing::Holds);
        let mut all = self.visit.tasks(at.params);
        all.push(("among", agree && at.params.set.show.has_liars() && at.params.set.liars > 0));
        all.push(("split", found("agreement", Standing::Violated)));
        all
    }

    fn text_alternative(&self, at: At<'_, Self>) -> TextAlternative {
        let row = |place: &Place| {
            let stands = if applies(at.params, place) { "yes" } else { "no" };
            [place.name, place.kind, stands, place.words, place.source].map(str::to_owned).into()
        };
        if let Seen::Bench(bench) = seen(at) {
            return bench.text_alternative();
        }
        TextAlternative {
            caption: "Truths, designs and protocols, and which apply under what is assumed"
                .to_owned(),
            head: ["place", "what it is", "applies", "what it says", "source"]
                .map(str::to_owned)
                .into(),
            rows: PLACES.iter().map(row).collect(),
        }
    }

    #[cfg(feature = "files")]
    fn trace(&self, at: At<'_, Self>, each: &mut dyn FnMut(&figure::TraceEvent)) {
        if let Seen::Bench(bench) = seen(at) {
            let (story, names) = (bench.story(), Self::notation(at.params));
            bench.run.replay(&mut crate::kit::agreement::Tracer { story, names, each });
        }
    }
}

/// The place that a target is.
fn named(target: &Target) -> Option<&'static Place> {
    let LayersTarget::Place(id) = target.decode()? else { return None };
    place(id)
}

/// Whether agreement can be had, and which of the two theorems applies.
fn of_map(params: &Settings) -> Vec<Verdict> {
    let consensus = ["raft", "paxos", "ben-or", "flood-set", "pbft", "hotstuff", "common-coin"];
    let sure = consensus.into_iter().filter_map(place).find(|one| applies(params, one));
    let agreement = match sure {
        Some(one) => {
            let why = format!("{} reaches it under these assumptions. ({})", one.name, one.source);
            Verdict::new("possible", CLAIMS[0].1, Standing::Holds, why)
        }
        None => Verdict::new(
            "possible",
            "no protocol here is sure to agree",
            Standing::Violated,
            "Nothing on this map reaches agreement for certain under these assumptions.",
        ),
    };
    // That a theorem applies is no fault.
    let of = |id: &'static str, applies: &str, (_, spared): Claim| {
        let place = place(id).expect("it is on the map");
        let lacks = missing(params, place);
        if lacks.is_empty() {
            let why = format!("{} ({})", place.words, place.source);
            let verdict = Verdict::new(id, applies, Standing::Violated, why);
            return Verdict { asked: false, ..verdict };
        }
        Verdict::new(id, spared, Standing::Holds, format!("It needs {}.", lacks.join(" and ")))
    };
    vec![agreement, of("flp", "FLP applies", CLAIMS[1]), of("cap", "CAP applies", CLAIMS[2])]
}

/// What a place says, and why it does not apply if it does not.
fn in_full(params: &Settings, place: &Place) -> String {
    let lacks = missing(params, place);
    let Place { name, kind, words, source, .. } = place;
    let why = match lacks.as_slice() {
        [] => String::new(),
        lacks => format!(" Not under these assumptions: it needs {}.", lacks.join(" and ")),
    };
    format!("{name}, {kind}. {words} ({source}){why}")
}
