//! Data-driven tests: a script lists the events of a run, each block followed by its expected
//! trace.
//!
//! The format follows the data-driven tests of etcd-io/raft. A file is a list of blocks separated
//! by empty lines. A block has comments (`#`), commands, the line `----`, and the trace. A block
//! fails if its trace differs or is missing. `UPDATE=1` rewrites the traces.
//!
//! | Command | Effect |
//! |---|---|
//! | `new ...` | Starts all processes. The arguments configure the machine. |
//! | `deliver A B` | Delivers the oldest message from A to B. Add `all` or `last` for others. |
//! | `drop A B`, `copy A B` | Drops the oldest message (or `all`), or duplicates it. |
//! | `settle` | Delivers messages in the order of sending until none is left. |
//! | `timeout A NAME` | Fires a running timer. |
//! | `request c1 ...` | Sends a command to a process. |
//! | `choose c1 N` | Supplies the result of a random choice. |
//! | `crash A`, `restart A` | Crashes a process, or restarts it from its disk. |
//! | `wipe A` | Restarts a process from an empty disk. |
//! | `cut A B ..`, `heal` | Partitions these processes from the others, or heals the network. |
//! | `clock 100 4`, `clock A 100 4` | Sets all clocks, or one, to 100 ms ± 4 ms. |
//! | `show`, `show A` | Prints the state of all processes, or of one. |
//! | `flying` | Prints the messages in flight. |

use machine::{ClockReading, Effect, Effects, Event, Machine, NodeId, NodeSet, Time};
use std::fmt::Write;
use std::path::Path;

/// The adapter that configures one kind of machine from a script and formats its trace.
pub trait ScriptAdapter: Sized {
    /// The machine.
    type M: Machine;
    /// Parses the arguments of `new`. Returns the adapter, the machine, the number of servers and
    /// the number of processes.
    ///
    /// # Errors
    /// Returns a message if the arguments are invalid.
    fn new(words: &[&str]) -> Result<(Self, Self::M, u8, u8), String>;
    /// Returns the timer called `name`.
    fn timer(&self, node: NodeId, name: &str) -> Option<<Self::M as Machine>::Timer>;
    /// Parses a command into its code.
    fn command(&self, words: &[&str]) -> Option<u32>;
    /// Formats a message.
    fn message(&self, msg: &<Self::M as Machine>::Msg) -> String;
    /// Formats a note.
    fn note(&self, note: &<Self::M as Machine>::Note) -> String;
    /// Formats a state.
    fn state(&self, state: &<Self::M as Machine>::State) -> String;
    /// Checks the invariants after a step of `at`, and describes the violation if there is one.
    fn judge(
        &mut self,
        at: NodeId,
        states: &[Option<&<Self::M as Machine>::State>],
    ) -> Option<String>;
}

/// Defines a test for each script, named after the script.
#[macro_export]
macro_rules! scripts {
    ($($voice:ty: $($name:ident),+;)+) => {$($(
        #[test]
        fn $name() {
            $crate::script::check::<$voice>(stringify!($name));
        }
    )+)+};
}

/// Runs the script `scripts/NAME.txt` and compares its traces, or rewrites them if `UPDATE` is set.
///
/// # Panics
/// Panics if the traces differ. The message names the file and the line.
pub fn check<V: ScriptAdapter>(name: &str) {
    let path = &Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("scripts/{name}.txt"));
    let old = std::fs::read_to_string(path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
    let new = rerun::<V>(&old);
    if old == new {
        return;
    }
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(path, new).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
        return;
    }
    let differs = old.lines().zip(new.lines()).position(|(old, new)| old != new);
    let line = differs.unwrap_or_else(|| old.lines().count().min(new.lines().count()));
    let of = |text: &str| text.lines().nth(line).unwrap_or("(end)").to_string();
    let (was, is) = (of(&old), of(&new));
    panic!(
        "{}:{}: the trace differs (UPDATE=1 rewrites it)\n  was: {was}\n   is: {is}",
        path.display(),
        line + 1
    );
}

/// Runs a script and returns its text with the current traces.
#[must_use]
pub fn rerun<V: ScriptAdapter>(script: &str) -> String {
    let mut run: Option<Run<V>> = None;
    let mut out = String::new();
    for block in script.split("\n\n").map(str::trim).filter(|block| !block.is_empty()) {
        let commands = block.split("\n----").next().unwrap_or_default();
        let mut trace = String::new();
        for line in commands.lines().filter(|line| !line.starts_with('#')) {
            let words: Vec<&str> = line.split_whitespace().collect();
            if let Err(wrong) = obey(&mut run, &words, &mut trace) {
                let _ = writeln!(trace, "error: {line}: {wrong}");
            }
        }
        if !out.is_empty() {
            out.push('\n');
        }
        let _ = writeln!(out, "{commands}");
        if commands.lines().any(|line| !line.starts_with('#')) {
            let _ = write!(out, "----\n{}", if trace.is_empty() { "ok\n" } else { &trace });
        }
    }
    out
}

fn obey<V: ScriptAdapter>(
    run: &mut Option<Run<V>>,
    words: &[&str],
    trace: &mut String,
) -> Result<(), String> {
    if let ["new", rest @ ..] = words {
        *run = Some(Run::start(rest, trace)?);
        return Ok(());
    }
    let run = run.as_mut().ok_or("a script begins with new")?;
    run.trace = std::mem::take(trace);
    let done = run.obey(words);
    *trace = std::mem::take(&mut run.trace);
    done
}

/// The state of a machine's processes while a script runs.
struct Run<V: ScriptAdapter> {
    voice: V,
    machine: V::M,
    servers: u8,
    nodes: Vec<Node<V::M>>,
    flying: Vec<PendingMessage<V::M>>,
    cut: NodeSet,
    out: Effects<V::M>,
    trace: String,
}

struct Node<M: Machine> {
    life: Result<M::State, M::Disk>,
    timers: Vec<M::Timer>,
    clock: ClockReading,
}

#[derive(Clone)]
struct PendingMessage<M: Machine> {
    from: NodeId,
    to: NodeId,
    msg: M::Msg,
}

impl<V: ScriptAdapter> Run<V> {
    fn start(words: &[&str], trace: &mut String) -> Result<Self, String> {
        let (voice, machine, servers, count) = V::new(words)?;
        let new = || Node {
            life: Err(<V::M as Machine>::Disk::default()),
            timers: Vec::new(),
            clock: ClockReading::default(),
        };
        let nodes = (0..count).map(|_| new()).collect();
        let (out, cut) = (Effects::default(), NodeSet::default());
        let mut run =
            Self { voice, machine, servers, nodes, flying: vec![], cut, out, trace: String::new() };
        for at in 0..count {
            run.boot(NodeId(at), <V::M as Machine>::Disk::default());
        }
        trace.push_str(&run.trace);
        Ok(run)
    }

    fn obey(&mut self, words: &[&str]) -> Result<(), String> {
        match words {
            ["deliver", from, to, rest @ ..] => {
                for flying in self.take(from, to, rest)? {
                    self.arrive(flying);
                }
            }
            ["drop", from, to, rest @ ..] => {
                for flying in self.take(from, to, rest)? {
                    self.tell(&flying, "-/");
                }
            }
            ["copy", from, to] => {
                let flying = self.flying[self.find(from, to, false)?].clone();
                self.flying.push(flying);
            }
            ["settle"] => self.settle()?,
            ["timeout", at, name] => self.timeout(at, name)?,
            ["request", at, rest @ ..] => {
                let at = self.node(at)?;
                let code = self.voice.command(rest).ok_or("no such command")?;
                self.step(at, Event::Command(code));
            }
            ["choose", at, pick] => {
                let at = self.node(at)?;
                self.step(at, Event::Chosen(pick.parse().map_err(|_| "not a number")?));
            }
            ["crash", at] => self.crash(at)?,
            ["restart", at] => self.restart(at, false)?,
            ["wipe", at] => self.restart(at, true)?,
            ["cut", rest @ ..] => {
                self.cut = rest.iter().map(|at| self.node(at)).collect::<Result<_, _>>()?;
            }
            ["heal"] => self.cut = NodeSet::default(),
            ["clock", which @ .., shows, wrong] => self.set_clocks(which, (shows, wrong))?,
            ["show", rest @ ..] => self.show(rest)?,
            ["flying"] => {
                for flying in self.flying.clone() {
                    self.tell(&flying, "->");
                }
            }
            _ => return Err("no such command".into()),
        }
        Ok(())
    }

    fn settle(&mut self) -> Result<(), String> {
        for _ in 0..10_000 {
            if self.flying.is_empty() {
                return Ok(());
            }
            let flying = self.flying.remove(0);
            self.arrive(flying);
        }
        Err("does not settle".into())
    }

    fn take(
        &mut self,
        from: &str,
        to: &str,
        which: &[&str],
    ) -> Result<Vec<PendingMessage<V::M>>, String> {
        let all = which == ["all"];
        let mut taken = vec![self.flying.remove(self.find(from, to, which == ["last"])?)];
        while let (true, Ok(at)) = (all, self.find(from, to, false)) {
            taken.push(self.flying.remove(at));
        }
        Ok(taken)
    }

    fn find(&self, from: &str, to: &str, last: bool) -> Result<usize, String> {
        let (from, to) = (self.node(from)?, self.node(to)?);
        let is = |flying: &PendingMessage<V::M>| flying.from == from && flying.to == to;
        let at =
            if last { self.flying.iter().rposition(is) } else { self.flying.iter().position(is) };
        at.ok_or_else(|| "no such message".into())
    }

    fn set_clocks(&mut self, which: &[&str], (shows, wrong): (&str, &str)) -> Result<(), String> {
        let ms = |text: &str| text.parse().map(Time::ms).map_err(|_| format!("no time: {text}"));
        let (time, uncertainty) = (ms(shows)?, ms(wrong)?);
        let of: NodeSet = which.iter().map(|at| self.node(at)).collect::<Result<_, _>>()?;
        for (at, node) in self.nodes.iter_mut().enumerate() {
            if of.is_empty() || of.contains(NodeId(at as u8)) {
                node.clock = ClockReading { time, uncertainty };
            }
        }
        Ok(())
    }

    fn timeout(&mut self, at: &str, name: &str) -> Result<(), String> {
        let at = self.node(at)?;
        let timer = self.voice.timer(at, name).ok_or("no such timer")?;
        let timers = &mut self.nodes[at.index()].timers;
        let running = timers.iter().position(|&running| running == timer);
        timers.remove(running.ok_or("that timer does not run")?);
        self.step(at, Event::Timeout(timer));
        Ok(())
    }

    fn crash(&mut self, at: &str) -> Result<(), String> {
        let at = self.node(at)?;
        let node = &mut self.nodes[at.index()];
        let Ok(state) = node.life.clone() else { return Err("it is down".into()) };
        node.life = Err(self.machine.crash(state));
        node.timers.clear();
        self.judge(at);
        Ok(())
    }

    fn restart(&mut self, at: &str, wipe: bool) -> Result<(), String> {
        if self.nodes[self.node(at)?.index()].life.is_ok() {
            self.crash(at)?;
        }
        let at = self.node(at)?;
        let Err(disk) = self.nodes[at.index()].life.clone() else { return Ok(()) };
        self.boot(at, if wipe { Default::default() } else { disk });
        Ok(())
    }

    fn boot(&mut self, at: NodeId, disk: <V::M as Machine>::Disk) {
        self.out.set_clock(self.nodes[at.index()].clock);
        let state = self.machine.boot(at, disk, &mut self.out);
        self.nodes[at.index()].life = Ok(state);
        self.perform(at);
    }

    fn arrive(&mut self, flying: PendingMessage<V::M>) {
        let PendingMessage { from, to, .. } = flying;
        let cut = self.cut.contains(from) != self.cut.contains(to);
        if cut || self.nodes[to.index()].life.is_err() {
            return self.tell(&flying, "-/");
        }
        self.tell(&flying, "=>");
        self.step(to, Event::Message { from, msg: flying.msg });
    }

    fn step(&mut self, at: NodeId, event: Event<V::M>) {
        self.out.set_clock(self.nodes[at.index()].clock);
        if let Ok(state) = &mut self.nodes[at.index()].life {
            self.machine.step(at, state, event, &mut self.out);
            self.perform(at);
        }
    }

    fn perform(&mut self, at: NodeId) {
        for effect in self.out.drain().collect::<Vec<_>>() {
            match effect {
                Effect::Send { to, msg } => self.flying.push(PendingMessage { from: at, to, msg }),
                Effect::SetTimer(timer, _) => {
                    let timers = &mut self.nodes[at.index()].timers;
                    timers.retain(|&running| running != timer);
                    timers.push(timer);
                }
                Effect::CancelTimer(timer) => {
                    self.nodes[at.index()].timers.retain(|&running| running != timer);
                }
                Effect::Choose { of } => {
                    self.line(&format!("  {} chooses 1 of {of}", self.name(at)));
                }
                Effect::Note(note) => {
                    self.line(&format!("  {} {}", self.name(at), self.voice.note(&note)));
                }
            }
        }
        self.judge(at);
    }

    fn judge(&mut self, at: NodeId) {
        let states: Vec<_> = self.nodes.iter().map(|node| node.life.as_ref().ok()).collect();
        if let Some(wrong) = self.voice.judge(at, &states) {
            self.line(&format!("  ! {wrong}"));
        }
    }

    fn show(&mut self, which: &[&str]) -> Result<(), String> {
        let asked: NodeSet = which.iter().map(|at| self.node(at)).collect::<Result<_, _>>()?;
        for at in (0..self.nodes.len()).map(|at| NodeId(at as u8)) {
            if asked.is_empty() || asked.contains(at) {
                let life = &self.nodes[at.index()].life;
                let words = life.as_ref().map_or("down".into(), |state| self.voice.state(state));
                self.line(&format!("{}: {words}", self.name(at)));
            }
        }
        Ok(())
    }

    fn tell(&mut self, flying: &PendingMessage<V::M>, how: &str) {
        let (from, to) = (self.name(flying.from), self.name(flying.to));
        self.line(&format!("{from} {how} {to}: {}", self.voice.message(&flying.msg)));
    }

    /// Clients are `c1`, `c2`, ... here, wherever a machine calls them by their letter.
    fn line(&mut self, text: &str) {
        let mut text = text.to_string();
        for client in self.servers..self.nodes.len() as u8 {
            text = text.replace(
                &format!("{}#", NodeId(client)),
                &format!("{}#", self.name(NodeId(client))),
            );
        }
        self.trace.push_str(&text);
        self.trace.push('\n');
    }

    fn name(&self, at: NodeId) -> String {
        match at.0.checked_sub(self.servers) {
            Some(client) => format!("c{}", client + 1),
            None => at.to_string(),
        }
    }

    fn node(&self, name: &str) -> Result<NodeId, String> {
        let all = (0..self.nodes.len()).map(|at| NodeId(at as u8));
        all.into_iter().find(|&at| self.name(at) == name).ok_or(format!("no process {name}"))
    }
}
