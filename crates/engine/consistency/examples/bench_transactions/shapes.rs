//! Generates histories of transactions, in shapes that are costly for an isolation checker. The
//! benchmark and the tests of the checker's cost share them.

use std::fmt::Write;

/// A family of histories.
pub struct Shape {
    pub name: &'static str,
    /// The strongest of strict serializability, serializability, snapshot isolation, parallel
    /// snapshot isolation and read committed that the generator guarantees.
    pub holds: &'static str,
    /// Returns a history in EDN with about this many transactions, or steps if they are wide.
    pub generate: fn(u32) -> String,
}

const STRICT: &str = "strict-serializable";

pub const SHAPES: [Shape; 17] = [
    Shape {
        name: "lost updates",
        holds: "read-committed",
        generate: |n| sequence(n, |i| format!("[:r :x nil] [:w :x {i}]")),
    },
    Shape {
        name: "lost appends",
        holds: "read-committed",
        generate: |n| sequence(n, |i| format!("[:r :x []] [:append :x {i}]")),
    },
    Shape { name: "lists", holds: STRICT, generate: |n| Store { is_list: true, ..STORE }.run(n) },
    Shape { name: "registers", holds: STRICT, generate: |n| STORE.run(n) },
    Shape {
        name: "registers, 5% info",
        holds: STRICT,
        generate: |n| Store { info: 50, ..STORE }.run(n),
    },
    Shape {
        name: "registers, 50 clients",
        holds: STRICT,
        generate: |n| Store { clients: 50, keys: 50, info: 50, ..STORE }.run(n),
    },
    Shape {
        name: "one hot key",
        holds: STRICT,
        generate: |n| Store { keys: 1, writes_per_key: u32::MAX, info: 50, ..STORE }.run(n),
    },
    Shape {
        name: "stale snapshots",
        holds: "serializable",
        generate: |n| Store { stale: 50, info: 50, ..STORE }.run(n),
    },
    Shape {
        name: "stale lists",
        holds: "serializable",
        generate: |n| Store { stale: 50, is_list: true, ..STORE }.run(n),
    },
    Shape {
        name: "one long fork",
        holds: "parallel-snapshot-isolation",
        generate: |n| {
            let fork = ["[:w :a 1]", "[:w :b 1]", "[:r :a 1] [:r :b nil]", "[:r :a nil] [:r :b 1]"];
            Store { info: 50, ..STORE }.run(n) + &concurrent(4, |i| fork[i as usize].to_owned())
        },
    },
    Shape {
        name: "one wide transaction",
        holds: STRICT,
        generate: |n| {
            sequence(2, |i| {
                let step = |key| {
                    if i == 0 { format!("[:append {key} 1] ") } else { format!("[:r {key} [1]] ") }
                };
                (0..n).map(step).collect()
            })
        },
    },
    Shape {
        name: "wide write skew",
        holds: "snapshot-isolation",
        generate: |n| {
            concurrent(2, |i| {
                (0..n / 2)
                    .map(|key| format!("[:r {} nil] [:w {} 1] ", 2 * key + i, 2 * key + 1 - i))
                    .collect()
            })
        },
    },
    Shape {
        name: "blind writes",
        holds: STRICT,
        generate: |n| {
            concurrent(n, |i| format!("[:w :x {i}]")) + &sequence(1, |_| "[:r :x 0]".to_owned())
        },
    },
    Shape {
        name: "readers of one version",
        holds: "serializable",
        generate: |n| {
            sequence(
                n,
                |i| {
                    if i % 2 == 0 { format!("[:w :x {i}]") } else { "[:r :x 0]".to_owned() }
                },
            )
        },
    },
    Shape {
        name: "long lists",
        holds: STRICT,
        generate: |n| {
            sequence(n, |i| {
                if (i + 1) % (n / 20) > 0 {
                    return format!("[:append :x {i}]");
                }
                format!(
                    "[:append :x {i}] [:r :x [{}]]",
                    (0..=i).map(|at| format!("{at} ")).collect::<String>()
                )
            })
        },
    },
    Shape {
        name: "many processes",
        holds: STRICT,
        generate: |n| {
            concurrent(n / 2, |i| format!("[:w {i} 1]"))
                + &concurrent(n / 2, |i| format!("[:r {i} 1]"))
        },
    },
    Shape {
        name: "one long cycle",
        holds: "snapshot-isolation",
        generate: |n| concurrent(n, |i| format!("[:r {i} nil] [:w {} 1]", (i + 1) % n)),
    },
];

fn event(text: &mut String, process: u32, kind: &str, steps: &str) {
    _ = writeln!(text, "{{:process {process}, :type :{kind}, :f :txn, :value [{steps}]}}");
}

/// Returns transactions that ten processes run one after another.
fn sequence(count: u32, steps: impl Fn(u32) -> String) -> String {
    let mut text = String::new();
    for txn in 0..count {
        let steps = steps(txn);
        event(&mut text, txn % 10, "invoke", &steps);
        event(&mut text, txn % 10, "ok", &steps);
    }
    text
}

/// Returns transactions that all run at once, in processes that no other generator uses.
fn concurrent(count: u32, steps: impl Fn(u32) -> String) -> String {
    let mut text = String::new();
    for kind in ["invoke", "ok"] {
        (0..count).for_each(|txn| event(&mut text, 500_000 + txn, kind, &steps(txn)));
    }
    text
}

/// A store that runs each transaction at a random moment between its invocation and its return.
#[derive(Clone, Copy)]
struct Store {
    is_list: bool,
    clients: u32,
    /// The number of keys in use at one time.
    keys: u32,
    writes_per_key: u32,
    /// The transactions per thousand that end in `info`. Half of them take effect.
    info: u32,
    /// The read-only transactions per thousand that read from an old snapshot.
    stale: u32,
}

const STORE: Store =
    Store { is_list: false, clients: 10, keys: 8, writes_per_key: 32, info: 0, stale: 0 };

/// A step as its key and, for a write, its value.
type Plan = Vec<(u32, Option<u32>)>;

/// The writes to one key, each as its time and its value.
type Values = Vec<(u32, u32)>;

enum Client {
    Idle,
    Invoked(Plan),
    /// The type and the steps of the completion.
    Answered(&'static str, String),
}

impl Store {
    fn run(self, count: u32) -> String {
        let mut seed = 1_u64;
        let mut below = |bound: u32| {
            seed = seed
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            (seed >> 33) as u32 % bound
        };
        let mut clients: Vec<_> =
            (0..self.clients).map(|process| (process, Client::Idle)).collect();
        // Each live key has its number of writes. Each key has its values, with their times.
        let mut live: Vec<(u32, u32)> = (0..self.keys).map(|key| (key, 0)).collect();
        let mut values: Vec<Values> = vec![Vec::new(); live.len()];
        let (mut text, mut begun, mut ended, mut now) = (String::new(), 0, 0, 0_u32);
        while ended < count {
            now += 1;
            let (process, client) = &mut clients[below(self.clients) as usize];
            match std::mem::replace(client, Client::Idle) {
                Client::Idle if begun == count => {}
                Client::Idle => {
                    let mut plan = Plan::new();
                    for _ in 0..=below(4) {
                        let slot = &mut live[below(self.keys) as usize];
                        if slot.1 == self.writes_per_key {
                            *slot = (values.len() as u32, 0);
                            values.push(Vec::new());
                        }
                        let is_write = below(2) == 0;
                        slot.1 += u32::from(is_write);
                        plan.push((slot.0, is_write.then_some(slot.1)));
                    }
                    event(&mut text, *process, "invoke", &self.steps(&plan, None));
                    (*client, begun) = (Client::Invoked(plan), begun + 1);
                }
                Client::Invoked(plan) => {
                    let is_info = below(1_000) < self.info;
                    let is_stale =
                        plan.iter().all(|step| step.1.is_none()) && below(1_000) < self.stale;
                    let moment = if is_stale { now.saturating_sub(below(100)) } else { now };
                    let result = (!is_info || below(2) == 0)
                        .then(|| self.steps(&plan, Some((&mut values, moment))));
                    *client = match result.filter(|_| !is_info) {
                        Some(steps) => Client::Answered("ok", steps),
                        None => Client::Answered("info", self.steps(&plan, None)),
                    };
                }
                Client::Answered(kind, steps) => {
                    event(&mut text, *process, kind, &steps);
                    *process += if kind == "info" { self.clients } else { 0 };
                    ended += 1;
                }
            }
        }
        text
    }

    /// Returns the steps of a plan as text. Given the values and a time, it runs the plan first.
    fn steps(self, plan: &Plan, mut state: Option<(&mut [Values], u32)>) -> String {
        let mut text = String::new();
        for &(key, value) in plan {
            if let Some(value) = value {
                state.iter_mut().for_each(|(values, now)| values[key as usize].push((*now, value)));
                _ = write!(
                    text,
                    "[{} {key} {value}] ",
                    if self.is_list { ":append" } else { ":w" }
                );
                continue;
            }
            let seen = state.as_ref().map_or(&[][..], |(values, now)| {
                let all = &values[key as usize];
                &all[..all.partition_point(|(time, _)| time <= now)]
            });
            let result = match seen.last() {
                None => "nil".to_owned(),
                Some(_) if self.is_list => format!(
                    "[{}]",
                    seen.iter().map(|(_, value)| format!("{value} ")).collect::<String>()
                ),
                Some((_, value)) => value.to_string(),
            };
            _ = write!(text, "[:r {key} {result}] ");
        }
        text
    }
}
