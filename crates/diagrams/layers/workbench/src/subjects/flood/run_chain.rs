//! The chain of runs that proves that one round of consensus cannot tolerate a crash.
//!
//! The chain leads from four proposals of 1 to four proposals of 0. Each process in turn crashes
//! and reaches one other process, reaches nobody, changes its proposal, reaches one process again,
//! and no longer crashes. The picture simulates one process's turn, and compares the inboxes of
//! neighbouring runs.

use crate::protocol::{Msg, Protocol};
use crate::setup::{ROUND, simulation};
use diagram_kit::agreement::notation::{bit, circle};
use diagram_kit::parts::label::try_fit;
use diagram_kit::parts::text::series;
use diagram_kit::record::{EventKind, RunRecord};
use figure::names::node::marked;
use figure::sentences;
use figure::sketch::Fill;
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{CHAIN_RUNS, Params};
use machine::{NodeId, NodeSet};
use protocols::consensus::{Bit, Consensus, Note};
use scene::{Color, Rect, Scene, Shape, Style, TextStyle};
use sim::{Intervention, PlannedIntervention, Setup, World};

/// The number of processes in the chain.
pub const PROCESSES: u64 = 4;
/// The number of runs that it takes to change one proposal.
const RUNS_PER_PROCESS: u64 = 5;
const _: () = assert!(CHAIN_RUNS == PROCESSES * RUNS_PER_PROCESS + 1);

/// The table's rows before the decisions: a heading, the run, the proposal and the receivers.
const HEADER_ROWS: usize = 4;
const ROWS: usize = HEADER_ROWS + PROCESSES as usize;
const NOTE_HEIGHT: f32 = 56.0;
const NAME_WIDTH: f32 = 80.0;
const LABEL: TextStyle = TextStyle::new(13.0);

/// A run of the chain, counted from 0.
#[derive(Clone, Copy)]
pub struct ChainRun(u64);

impl ChainRun {
    /// Returns the run that the parameters choose, if they ask for the chain.
    pub fn of(params: &Params) -> Option<Self> {
        params.chain_run.checked_sub(1).map(Self)
    }

    /// Returns a process's proposal.
    pub fn proposal(self, node: usize) -> Bit {
        let zeros = (self.0 + 2) / RUNS_PER_PROCESS;
        Bit::from(node as u64 + zeros < PROCESSES)
    }

    /// Returns the process that crashes, and true if its message reaches its [`predecessor`].
    fn crash(self) -> Option<(NodeId, bool)> {
        let (turn, phase) = (self.0 / RUNS_PER_PROCESS, self.0 % RUNS_PER_PROCESS);
        (phase > 0).then(|| (NodeId((PROCESSES - 1 - turn) as u8), matches!(phase, 1 | 4)))
    }

    /// Plans the run's crash.
    pub fn planned_crash(self) -> Option<PlannedIntervention<Protocol>> {
        // A planned intervention is a plain function, which cannot capture its arguments.
        let (victim, reaches_one) = self.crash()?;
        let choices = if reaches_one {
            [crash::<0, true>, crash::<1, true>, crash::<2, true>, crash::<3, true>]
        } else {
            [crash::<0, false>, crash::<1, false>, crash::<2, false>, crash::<3, false>]
        };
        Some(PlannedIntervention { at: STEP / 4, choose: choices[victim.index()] })
    }

    /// Names the processes that get the message of the process whose turn it is.
    fn receivers(self) -> String {
        match self.crash() {
            None => tr!("receivers" => "all").to_owned(),
            Some((victim, true)) => marked(predecessor(victim)),
            Some((_, false)) => tr!("receivers" => "none").to_owned(),
        }
    }

    fn description(self) -> String {
        let number = self.0 + 1;
        let Some((victim, reaches_one)) = self.crash() else {
            return tr!("Run {number} has no crash.");
        };
        let (name, other) = (marked(victim), marked(predecessor(victim)));
        if reaches_one {
            tr!("In run {number}, {name} crashes and reaches only {other}.")
        } else {
            tr!("In run {number}, {name} crashes and reaches nobody.")
        }
    }
}

fn predecessor(node: NodeId) -> NodeId {
    NodeId(node.0.checked_sub(1).unwrap_or(PROCESSES as u8 - 1))
}

fn crash<const VICTIM: u8, const REACHES_ONE: bool>(
    world: &World<Protocol>,
    _: &Setup<Protocol>,
) -> Vec<Intervention> {
    let victim = NodeId(VICTIM);
    super::crash_while_sending(world, victim, REACHES_ONE.then(|| predecessor(victim)))
}

/// The inputs and the decision of one process in one run.
#[derive(Default)]
struct Process {
    proposal: Bit,
    inbox: Vec<(NodeId, Msg)>,
    has_crashed: bool,
    decision: Option<Bit>,
}

/// The processes of one run.
#[derive(Default)]
struct Column([Process; PROCESSES as usize]);

impl Column {
    fn simulate(setup: &Setup<Protocol>, rounds: u64) -> Self {
        let (mut column, mut record) = (Self::default(), RunRecord::<Msg, Note>::default());
        let mut world = World::new(setup, &mut record);
        world.run(setup, ROUND * rounds + STEP, &mut record);
        for (node, process) in (0..).map(NodeId).zip(&mut column.0) {
            let received =
                record.messages.all().iter().filter(|it| it.to == node && it.arrival().is_some());
            process.inbox = received.map(|it| (it.from, it.purpose.clone())).collect();
            process.has_crashed =
                record.events.iter().any(|it| it.node == node && it.kind == EventKind::Crashed);
            process.proposal = setup.machine.inputs()[node.index()];
            process.decision = world.state(node).and_then(Protocol::decision);
            // The order of arrivals within a round has no meaning.
            machine::sort(&mut process.inbox);
        }
        column
    }

    /// Returns the survivors that have the same proposal and inbox in both runs.
    fn observers(&self, other: &Self) -> NodeSet {
        let is_same = |node: &NodeId| {
            let (a, b) = (&self.0[node.index()], &other.0[node.index()]);
            !a.has_crashed && !b.has_crashed && a.proposal == b.proposal && a.inbox == b.inbox
        };
        NodeSet::first(self.0.len()).iter().filter(is_same).collect()
    }

    fn disagrees(&self) -> bool {
        [0, 1].into_iter().all(|value| self.0.iter().any(|it| it.decision == Some(value)))
    }
}

/// Describes the chosen run, and its relation to the run before it.
fn note(chosen: ChainRun, columns: &[Column], index: usize) -> String {
    let (mut note, number) = (chosen.description(), chosen.0);
    let observers = columns[..index].last().map(|before| before.observers(&columns[index]));
    if let Some(observers) = observers.filter(|it| !it.is_empty()) {
        let names = series(observers.iter().map(marked).collect());
        let relation = tr!("{names} has the same inbox as in run {number}."
            | "{names} have the same inboxes as in run {number}." % observers.len());
        note = sentences(&note, &relation);
    }
    sentences(&note, if columns[index].disagrees() { tr!("The survivors disagree.") } else { "" })
}

/// Draws the runs that change one proposal, each as a column. `setup` belongs to the chosen run.
pub fn draw(params: &Params, setup: &Setup<Protocol>, area: Rect, scene: &mut Scene) {
    let Some(chosen) = ChainRun::of(params) else { return };
    let simulate = |chain_run| {
        let other = (chain_run != params.chain_run)
            .then(|| simulation(&Params { chain_run, ..params.clone() }));
        Column::simulate(other.as_ref().unwrap_or(setup), params.rounds)
    };
    let turn = chosen.0.saturating_sub(1) / RUNS_PER_PROCESS;
    let (first, victim) = (turn * RUNS_PER_PROCESS, NodeId((PROCESSES - 1 - turn) as u8));
    let columns: Vec<Column> =
        (0..=RUNS_PER_PROCESS).map(|index| simulate(first + index + 1)).collect();
    let current = (chosen.0 - first) as usize;
    let area = area.inset(4.0, 4.0);
    let area = area.centered(area.w.min(640.0), area.h.min(380.0));
    let (table, footer) = area.split_top((area.h - NOTE_HEIGHT).max(0.0));
    scene.fit_text(
        footer,
        &[&note(chosen, &columns, current), &chosen.description()],
        LABEL.middle(),
    );
    let [before, after] = [0, RUNS_PER_PROCESS as usize]
        .map(|index| columns[index].0.each_ref().map(|it| bit(it.proposal)).join(", "));
    let heading = tr!("From the proposals {before} to {after}");
    scene.fit_text(table.row(0, ROWS, 0.0), &[&heading], LABEL.bold().middle());
    let (names, grid) = table.split_left(NAME_WIDTH.max(table.w / 6.0));
    let name = marked(victim);
    let nodes = NodeSet::first(PROCESSES as usize);
    let decisions = nodes.iter().map(|node| tr!("{name} decides", name = marked(node)));
    let titles = [tr!("{name} proposes"), tr!("{name} reaches")].into_iter().chain(decisions);
    for (row, title) in (2..).zip(titles) {
        scene.fit_text(names.row(row, ROWS, 0.0), &[&title], LABEL);
    }
    let w = grid.w / columns.len() as f32;
    let cell = |run: usize, row| Rect { x: grid.x + w * run as f32, w, ..grid.row(row, ROWS, 0.0) };
    let color = if columns[current].disagrees() { Color::Red } else { Color::Ink };
    scene.rect(cell(current, 1).union(cell(current, ROWS - 1)), 4.0, Style::stroke(color, 1.5));
    for (index, column) in columns.iter().enumerate() {
        let (run, style) = (ChainRun(first + index as u64), LABEL.middle());
        let (number, proposal) = (run.0 + 1, column.0[victim.index()].proposal);
        scene.fit_text(cell(index, 1), &[&tr!("run {number}"), &number.to_string()], style.muted());
        scene.rect(cell(index, 2).inset(3.0, 3.0), 3.0, Style::fill(tint(proposal)).alpha(50));
        scene.fit_text(cell(index, 2), &[&bit(proposal)], style);
        scene.fit_text(cell(index, 3), &[&run.receivers()], style);
        let observers = columns.get(index + 1).map_or_default(|next| column.observers(next));
        for row in observers.iter().map(|node| HEADER_ROWS + node.index()) {
            let [from, to] = [index, index + 1].map(|index| cell(index, row).center());
            scene.line(from, to, Style::stroke(Color::Ink, 3.0));
        }
        for (node, process) in column.0.iter().enumerate() {
            draw_decision(scene, process, cell(index, HEADER_ROWS + node));
        }
    }
}

fn tint(value: Bit) -> Color {
    circle(value, Fill::Solid).color()
}

fn draw_decision(scene: &mut Scene, process: &Process, decision: Rect) {
    let (style, radius) = (LABEL.middle(), (decision.w * 0.34).min(decision.h * 0.4));
    if let Some(value) = process.decision {
        let body = Rect::around(decision.center(), radius, radius.max(8.0));
        scene.rect(body, radius, Style::fill(tint(value)));
        let style = style.color(scene::tokens::text_on(tint(value)));
        try_fit(scene, decision, decision.center(), &[&bit(value)], style);
    } else if process.has_crashed {
        scene.mark(decision.center(), Shape::Cross, radius * 0.6, Style::stroke(Color::Red, 2.0));
    }
}
