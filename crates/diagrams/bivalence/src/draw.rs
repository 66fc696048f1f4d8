//! Draws the views: the main picture or its pane with all branches, and the proof steps.

mod bands;
pub mod cell;
mod chain;
mod explanation;
mod futures;
pub mod glyph;
mod network;
mod oldest;
mod path;
mod probability;
mod round;
mod scrolling;
mod tree;
pub mod wall;

use super::ViewId;
use super::motion::Motion;
use super::params::Params;
use super::play::{Chooser, Run};
use super::probability::UndecidedCurves;
use super::reachable::Reachable;
use super::snapshot::{Branch, ConfigStatus, Endpoints, Snapshot};
use super::state_graph::StateGraph;
use super::wall::WallKind;
use i18n::tr;
pub use network::ring;
pub use path::EXIT;
pub use scrolling::TreeRegion;
pub use tree::{PENDING, taken_style};

use figure::{Frame, RunTarget};
use model_checker::valency::Valency;
use scene::{Color, Playback, Point, Rect, Scene, Style, TEXT, TextStyle, metrics};

/// The number of recent configurations that the tree shows at first.
pub const LEVELS: u32 = 5;

/// The left margin of a view's heading and captions.
const MARGIN: f32 = 16.0;

/// The data that the views draw.
pub struct Picture<'a> {
    /// The state of the run at the playhead.
    pub snapshot: &'a Snapshot,
    /// The moment that the main picture shows, which can trail the playhead by one step.
    pub motion: Motion,
    /// The probability that a run is still undecided, once it has been computed.
    pub curves: Option<&'a UndecidedCurves>,
    /// The parameters.
    pub params: &'a Params,
    /// The whole run.
    pub run: &'a Run,
    /// The protocol's state graph.
    pub state_graph: &'a StateGraph,
    /// The states that are reachable from the run's initial state.
    pub reachable: &'a Reachable,
    /// The explanation tab to show.
    pub tab: ExplanationTab,
    /// True if the link asks for that tab alone.
    pub is_tab_fixed: bool,
    /// True if the tree also shows the deliveries that were not chosen.
    pub siblings: bool,
    /// True if the user chooses the next delivery.
    pub is_users_turn: bool,
    /// The state of the playback.
    pub play: Playback<'a>,
}

/// A tab of the explanation view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExplanationTab {
    /// Lemma 3: the delivery that must be delayed, and the deliveries that go before it.
    Delay,
    /// Two events at different processes commute.
    Diamond,
    /// Lemma 2: some initial configuration is bivalent.
    Inputs,
    /// The probability that a run is still undecided.
    Probability,
    /// The first round of votes and reports. Only the key `proof` selects this and the later ones.
    Round,
    /// A small tree of the current state's futures.
    Futures,
    /// The states of the run, as one long chain.
    Chain,
    /// The moments at which the author's message m could arrive.
    Moments,
    /// Two adjacent moments at which m forces opposite decisions, which the proof refutes.
    Flip,
    /// The puzzle in which the reader claims the decision that each of four starts forces.
    Starts,
    /// The puzzle in which the reader claims the decision that m forces at each moment of a run.
    Column,
    /// Two runs in which one node gets m and k in opposite orders, and then stays silent.
    Orders,
    /// A wall of runs, which the reader paints.
    Wall(WallKind),
}

impl ExplanationTab {
    /// The tabs with a button, in display order, each with its id and its label.
    pub const ALL: [(Self, &'static str, &'static str); 4] = [
        (Self::Delay, "waits", tr!(const "delay")),
        (Self::Diamond, "diamond", tr!(const "reorder")),
        (Self::Inputs, "inputs", tr!(const "inputs")),
        (Self::Probability, "odds", tr!(const "probability")),
    ];

    /// Returns the tab with this id, or the first tab if the id is unknown.
    #[must_use]
    pub fn from_id(name: &str) -> Self {
        Self::ALL.iter().find(|(_, id, _)| *id == name).map_or(Self::Delay, |(tab, ..)| *tab)
    }
}

impl Picture<'_> {
    /// Draws the view that `frame` asks for. Returns the position of the tree, if it is drawn.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) -> Option<TreeRegion> {
        let canvas = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(canvas, 0.0, Style::fill(Color::Surface));
        let mut region = None;
        match ViewId::of(frame) {
            ViewId::Path if scene.panes.is_empty() => self.draw_main(canvas, scene),
            ViewId::Path => scene.draw_panes(&mut |pane, scene| {
                region = Some(tree::draw(self, pane.area, scene));
            }),
            ViewId::Proof => explanation::draw(self, canvas, scene),
        }
        region
    }

    /// Draws the processes, with the path of configurations beside or below them. The bottom row
    /// follows the oldest message.
    fn draw_main(&self, canvas: Rect, scene: &mut Scene) {
        let (area, line_height) = (canvas.inset(4.0, 3.0), 18.0);
        let row_height = if oldest::is_shown(self) { line_height } else { 0.0 };
        let (above, mut row) = area.split_top(area.h - row_height);
        let (processes, states) = if canvas.is_narrow() {
            above.split_top((above.h * 0.655).round())
        } else {
            let (left, right) = area.split_left((area.w * 0.5).round());
            row.w = left.w;
            let (states, foot) = right.split_left(6.0).1.split_top(area.h - line_height);
            let deliveries = super::text::deliveries(self.motion.step);
            let title = tr!("Path of the system's states, after {deliveries}");
            scene.fit_text(foot, &[&title, &deliveries], TEXT.muted().middle());
            (Rect { h: above.h, ..left }, states)
        };
        if oldest::is_shown(self) {
            oldest::draw(self, row, scene);
        }
        // The waiting messages come first among the buttons, so that the number keys reach them.
        network::draw(self, processes, scene);
        path::draw(self, states, scene);
    }

    /// Returns the possible moves at the playhead's step, or at a step next to it.
    fn branches(&self, step: u32) -> &[Branch] {
        let level = self.snapshot.levels.iter().find(|level| level.step == step);
        level.map_or(&self.snapshot.next_branches, |level| &level.branches)
    }

    /// Returns the valency after a move, if that move would end the shown state's bivalence.
    fn forced_by(&self, pair: Endpoints) -> Option<Valency> {
        let step = self.motion.shown;
        let after = self.branches(step).iter().find(|it| it.pair() == pair)?.status.valency;
        (self.status(step).valency == Valency::Bivalent && after != Valency::Bivalent)
            .then_some(after)
    }

    /// Returns the valency that a waiting message would force, while the caption is about it.
    fn supposed_valency(&self) -> Option<Valency> {
        let is_actor = |id| self.play.beat.actors.contains(&RunTarget::Message(id).into());
        let message = self.snapshot.messages.iter().find(|it| is_actor(it.id))?;
        let is_choosing = self.motion.choice > 0.0 && self.motion.choice < 1.0;
        self.forced_by((message.to, message.from)).filter(|_| is_choosing)
    }

    /// Returns the status of the run's configuration after `step` deliveries.
    fn status(&self, step: u32) -> ConfigStatus {
        self.state_graph.status(self.run.state(step))
    }

    /// Returns true if the adversary has led the run back to an earlier bivalent state by the
    /// playhead, and nothing can stop it from doing so again.
    fn is_endless(&self) -> bool {
        let (now, run) = (self.snapshot.step, self.run);
        !self.params.has_coin_or_oracle()
            && self.status(now).valency == Valency::Bivalent
            && (0..now).any(|step| run.state(step) == run.state(now))
            && run.turns[now as usize - 1].by == Chooser::Adversary
    }
}

/// Draws a placeholder while the graph is searched.
pub fn placeholder(frame: Frame, states: u32, scene: &mut Scene) {
    let canvas = Rect::new(0.0, 0.0, frame.width, frame.height);
    scene.rect(canvas, 0.0, Style::fill(Color::Surface));
    let text = tr!("Searching all schedules: {count} configuration"
        | "Searching all schedules: {count} configurations" % states);
    scene.text_middle(canvas.center(), text, TextStyle::new(13.0).muted().middle());
}

/// Draws a view's heading.
fn heading(scene: &mut Scene, area: Rect, text: &str) {
    let style = TextStyle::new(13.0).bold();
    let (max_width, baseline) = (area.w - 24.0, area.y + 25.0);
    let text = metrics::ellipsize(text, style.font, max_width);
    scene.text(Point::new(area.x + MARGIN, baseline), text, style);
}
