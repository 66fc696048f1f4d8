//! Records a scripted run as a sketch, and draws its sequence as the main picture.

use super::{Script, ScriptedRun};
use diagram_kit::parts::text;
use diagram_kit::sketch::{Labels, Replay, draw_sequence};
use figure::RunTarget;
use figure::sketch::{Detail, Ending, Look, Sheet, Sketch, Value};
use i18n::tr;
use layers_shared::params::{Params, Subject};
use machine::{NodeId, Time};
use scene::{Color, Scene, Target};
use sim::{InFlightMessage, ProcessState, Setup, SimEvent, World};

struct ScriptLabels<'a, S> {
    script: &'a S,
    routine: Vec<Target>,
}

impl<S: Script> Labels<S> for ScriptLabels<'_, S> {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, S>) {
        if let SimEvent::Sent(flight) = event
            && S::is_routine(&flight.msg)
        {
            self.routine.push(RunTarget::Message(flight.id.0).into());
        }
    }

    fn look(&self, world: &World<S>, node: NodeId) -> Look {
        match world.process_state(node) {
            ProcessState::Up(state) | ProcessState::Down(Some(state)) => {
                self.script.look(node, state)
            }
            ProcessState::Down(None) => Look::default(),
        }
    }

    fn value(&self, flight: &InFlightMessage<S::Msg>) -> Option<Value> {
        Some(self.script.message(&flight.msg).0)
    }

    fn label(&self, flight: &InFlightMessage<S::Msg>) -> String {
        S::label(&flight.msg).to_owned()
    }

    fn contents(&self, flight: &InFlightMessage<S::Msg>) -> String {
        self.script.message(&flight.msg).1
    }

    fn inbox_text(&self, _: NodeId, msg: &S::Msg) -> String {
        self.script.message(msg).1
    }
}

/// Records the nodes and the messages of a run.
pub(super) fn record<S: Script>(setup: &Setup<S>, until: Time) -> Sketch {
    let mut labels = ScriptLabels { script: &setup.machine, routine: Vec::new() };
    let mut sketch = Replay { setup, names: setup.machine.names(), until }.sketch(&mut labels);
    sketch.messages.retain(|it| {
        it.ending != Ending::Delivered || it.held.is_some() || !labels.routine.contains(&it.target)
    });
    sketch
}

/// Replaces the servers with one store, which lists their values.
fn merge_servers(sketch: &mut Sketch) {
    let servers: Vec<_> = sketch.actors.drain(..sketch.node_count()).collect();
    let mut store = servers[0].clone();
    (store.name, store.looks) = (tr!("Store").to_owned(), Vec::new());
    let changes = servers.iter().flat_map(|it| &it.looks).map(|(at, _)| *at);
    let next_change = |now: &Time| changes.clone().filter(|at| at > now).min();
    for at in std::iter::successors(Some(Time::ZERO), next_change) {
        let values = servers.iter().filter_map(|it| it.look(at)).map(|it| it.value.text.clone());
        let values = text::series(values.filter(|it| !it.is_empty()).collect());
        store.show(at, Look { remark: Some((values, Color::Ink)), ..Look::default() });
    }
    for client in &mut sketch.actors {
        client.home = Some(0);
    }
    sketch.actors.insert(0, store);
    let merged = |actor: usize| actor.saturating_sub(servers.len() - 1);
    sketch.messages.retain_mut(|message| {
        (message.from, message.to) = (merged(message.from), merged(message.to));
        message.from != message.to
    });
    for request in &mut sketch.requests {
        (request.client, request.server) = (merged(request.client), 0);
    }
    sketch.cuts.clear();
}

/// The main picture, which keeps its layout until the run changes.
#[derive(Default)]
pub struct Picture {
    sheet: Sheet,
    /// The hash and the end of the recorded run.
    recorded: Option<(u64, Time)>,
}

impl Picture {
    /// Returns the sketch of a run, with as much detail as the parameters ask for.
    pub fn sketch(run: &dyn ScriptedRun, params: &Params, until: Time) -> Option<Sketch> {
        let mut sketch = run.account(until).sketch(Detail::Full)?;
        if params.show == Subject::Txn && params.is_seen_from_outside {
            merge_servers(&mut sketch);
        }
        Some(sketch)
    }

    /// Draws a run up to the playhead.
    pub fn draw(&mut self, run: &dyn ScriptedRun, params: &Params, now: Time, scene: &mut Scene) {
        let end = run.known_end().unwrap_or(run.computed_until());
        let recorded = Some((run.hash(), end));
        if self.recorded != recorded {
            let runs = Vec::from_iter(Self::sketch(run, params, end).map(|it| (String::new(), it)));
            *self = Self { sheet: Sheet { runs, ..Sheet::default() }, recorded };
        }
        draw_sequence(&self.sheet, now, scene);
    }
}
