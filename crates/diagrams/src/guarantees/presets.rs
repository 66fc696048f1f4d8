//! The examples and their tours: graphs that lose a guarantee, and changes that restore it.

use figure::{Preset, Step, step};
use machine::Time;

pub static PRESETS: &[Preset] = &[
    Preset::new(
        "cache",
        "A cache forgets what you wrote",
        "pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic1-0@0.9,ic1-1@1.1,ic1-0@1.3",
        CACHE,
    )
    .with_question(
        2,
        "c1 has just written x=7. What will she read?",
        &[("x=7, her own value", "c1 reads 7"), ("x=1, the one before", "c1 reads 1")],
    ),
    Preset::new(
        "through",
        "The same, with writes that the cache hears of",
        "writes=through&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic1-0@0.9,ic1-1@1.1,ic1-0@1.3",
        THROUGH,
    )
    .with_question(
        0,
        "c1 has written x=7, and reads x. What will she get?",
        &[("7", "c1 reads 7"), ("1", "c1 reads 1")],
    ),
    Preset::new(
        "sum",
        "Two caches of a second, and a value older than that",
        "cache=800ms&behind=1s&pace=manual&jitter=0%&len=4s&\
         ev=ic1-1@0.4,ic1-0@0.6,ic2-1@0.7,ic1-0@1.5,ic1-0@2.25",
        SUM,
    )
    .with_question(
        1,
        "What will c1 read three quarters of a second later?",
        &[("x=2, which is newer", "c1 reads 2"), ("x=1 once more", "c1 reads 1")],
    ),
    Preset::new("token", "Upgrade: a token brings your writes back", "chain=cache:token,store&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic1-0@0.9,ic1-1@1.1,ic1-0@1.3", TOKEN).with_question(0, "What will c1 read?", &[("7", "c1 reads 7"), ("1", "c1 reads 1")]),
    Preset::new("fallback", "Downgrade: a stale answer with a label", "chain=cache:fallback,store&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.5,ic2-0@0.6,pB@1.2,ic1-1@1.21,ic2-0@1.3", FALLBACK).with_question(0, "c2 reads at B. What will she get?", &[("x=1, the expired value", "c2 reads 1"), ("x=4", "c2 reads 4")]),
    Preset::new("ages", "A cache before a replica: staleness adds", "chain=cache:800ms,bounded:1s&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.5,pB@0.8,ic1-1@0.8,ic2-0@1.68,ic2-0@2.47", AGES).with_question(0, "What will c2 read 0.8 s later?", &[("Still x=1", "c2 reads 1"), ("x=4", "c2 reads 4")]),
    Preset::new("serializable", "Two serializable stores, and a cycle", "chain=router:2:3,serializable,serializable&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-0@0.5,ic2-2@0.5,ic1-1@0.6,ic2-3@0.6,ic1-0@0.645,ic2-2@0.645,ic1-2@0.652,ic2-0@0.652", SERIALIZABLE).with_question(0, "Which y will c1 see?", &[("The new one", "c1 reads 5"), ("None yet", "c1 reads nothing")]),
    Preset::new("sequential", "Sequential consistency does not compose", "chain=router:2:3,sequential,sequential&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-3@0.6,ic1-2@0.645,ic2-0@0.645", SEQUENTIAL).with_question(0, "Which y will c1 see?", &[("y=2", "c1 reads 2"), ("None yet", "c1 reads nothing")]),
    Preset::new("local", "Linearizability does compose", "chain=router:2:3,linearizable,linearizable&keys=2&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-3@0.6,ic1-2@0.645,ic2-0@0.645", LOCAL),
    Preset::new("causal", "Two causal stores: an effect before its cause", "chain=router:2:3,causal,causal&keys=2&pace=manual&jitter=0%&len=3s&ev=kAB@0.6,ic3-1@0.61,ic3-3@0.7,ic2-2@0.8,ic2-0@0.85,h@0.88", CAUSAL).with_question(0, "Which x will c2 see?", &[("x=3", "c2 reads 3"), ("None yet", "c2 reads nothing")]),
    Preset::new("retry", "A retry with a fresh key takes effect twice", "chain=gateway:rekey,store&pace=manual&jitter=0%&len=3s&ev=ic2-1@0.6,oAB@0.63,h@0.7,ic1-0@0.7,ic1-1@0.8,ic3-0@1.2", RETRY).with_question(0, "What will c3 read after the retry?", &[("4", "c3 reads 4"), ("2", "c3 reads 2")]),
    Preset::new("identity", "A gateway drops the identity", "chain=gateway:anonymous,store&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6", IDENTITY),
    Preset::new("series", "Ten services of 99.9% in sequence", "chain=gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,gateway:99.9%,eventual:99.9%&rate=100&reads=98%&len=6s", SERIES),
    Preset::new("parallel", "Three services of 99% in parallel", "chain=gateway:2:3:4,gateway:99%:5,gateway:99%:5,gateway:99%,eventual&rate=50&reads=98%", PARALLEL),
    Preset::new("dual", "Two linearizable copies are not linearizable", "chain=gateway:2:3,store,store&pace=manual&jitter=0%&len=3s&ev=ic1-1@0.6,ic2-1@0.6,ic1-0@0.8,ic2-0@0.9", DUAL),
];

static CACHE: &[Step] = &[
    step(
        Time::ms(800),
        "The store is linearizable. But its clients ask a cache first, which keeps what it has for half a second.",
        &["sign:part", "n:c1"],
    ),
    step(Time::ms(980), "c1 reads x=1, and the cache has it from now on.", &["n:c1"]),
    step(
        Time::ms(1_250),
        "She writes x=7. Writes go past the cache: the store has it, and the cache still has x=1.",
        &["control:writes", "n:c1"],
    ),
    step(
        Time::ms(1_400),
        "And she read x=1. Cache and store each did what they promise. Together they do not promise that clients read their own writes.",
        &["verdict:linearizable", "verdict:own-writes"],
    ),
];

static THROUGH: &[Step] = &[
    step(
        Time::ms(1_250),
        "The same run. But now a write goes through the cache of its replica.",
        &["control:writes"],
    ),
    step(
        Time::ms(1_400),
        "c1 reads what she wrote. Clients of other replicas may still read an old value.",
        &["n:c1", "sign:part"],
    ),
];

static SUM: &[Step] = &[
    step(
        Time::ms(690),
        "Two caches, one behind the other. None keeps a value for more than a second, and c1 has read x=1 through both.",
        &["sign:part"],
    ),
    step(
        Time::ms(1_530),
        "c2 has written x=2 meanwhile. The first cache has forgotten x=1, and took it from the second again.",
        &["n:c2"],
    ),
    step(
        Time::ms(2_280),
        "So c1 reads a value that was replaced more than a second and a half ago. A second is the most that either cache allows: ages add up.",
        &["verdict:ceiling", "sign:below"],
    ),
];

static TOKEN: &[Step] = &[
    step(
        Time::ms(1_250),
        "The cache holds x=1, and c1 has written x=7. Her session token names the position of that write in the log.",
        &["part:0", "capsule:0"],
    ),
    step(
        Time::ms(1_400),
        "The entry was older than the token, so the cache asked the store. The token is the evidence, and the miss is its cost.",
        &["verdict:own-writes", "readout:p50"],
    ),
];

static FALLBACK: &[Step] = &[
    step(
        Time::ms(1_290),
        "B is cut off, and its cached x=1 has expired. Meanwhile c1 has written x=4.",
        &["part:0", "n:B"],
    ),
    step(
        Time::ms(1_600),
        "After 200 ms without an answer, the cache serves the expired entry and reports it as degraded. Staleness has no bound now.",
        &["row:3"],
    ),
];

static AGES: &[Step] = &[
    step(
        Time::ms(1_700),
        "B is cut off and has missed x=4. It may serve x=1 for a second, and just before that ends, its cache takes x=1 in.",
        &["part:1", "n:B"],
    ),
    step(
        Time::ms(2_500),
        "The weaker bound is 1 s, but the read is stale by almost the sum of both, 1.8 s.",
        &["row:3", "verdict:ceiling"],
    ),
];

static SERIALIZABLE: &[Step] = &[
    step(
        Time::ms(650),
        "x and y live in two serializable stores, and both were just written. c1 and c2 each read both in one transaction. c1 has seen the new x, and c2 the new y.",
        &["part:1", "part:2"],
    ),
    step(
        Time::ms(700),
        "The store of x orders c2 before c1. The store of y orders c1 before c2. Each order is serial, and together they are a cycle.",
        &["row:2", "verdict:ceiling"],
    ),
];

static SEQUENTIAL: &[Step] = &[
    step(
        Time::ms(644),
        "c1 has written x, and c2 has written y, in two sequentially consistent stores. Now each reads the other key.",
        &["part:1", "part:2"],
    ),
    step(
        Time::ms(700),
        "Each missed the other's write. Either store alone can order the read first, but no single order explains both. Herlihy and Wing show this with two queues.",
        &["row:1", "verdict:ceiling"],
    ),
];

static LOCAL: &[Step] = &[step(
    Time::ms(800),
    "The same requests go to two linearizable stores. Linearizability is local: if each object has it, the whole has it.",
    &["row:1", "verdict:linearizable"],
)];

static CAUSAL: &[Step] = &[
    step(
        Time::ms(840),
        "c3 wrote x, and then y in another store. c2 has read that y at B, which cannot hear A, the leader for x.",
        &["part:1", "part:2"],
    ),
    step(
        Time::ms(1_000),
        "c2 saw the effect without its cause: the store of y knows nothing of x. Upgrade both stores with session tokens, and her read waits for x.",
        &["row:1", "verdict:ceiling"],
    ),
];

static RETRY: &[Step] = &[
    step(
        Time::ms(900),
        "c2 wrote x=2, but the acknowledgement was lost. c1 has read it and written x=4. c2 will retry, and the gateway gives each attempt a new key.",
        &["part:0", "sign:stripped"],
    ),
    step(
        Time::ms(1_350),
        "The store deduplicates by key, and saw two keys. It executed the write twice, which undid x=4.",
        &["row:4", "verdict:ceiling"],
    ),
];

static IDENTITY: &[Step] = &[step(
    Time::ms(700),
    "The gateway knows the client, but does not pass her identity on. The store cannot tell whose write it executes.",
    &["row:5", "sign:stripped"],
)];

static SERIES: &[Step] = &[step(
    Time::ms(6_000),
    "The weakest service is 99.9% available, but a request needs all ten. The product is 99.0045%: about one request in a hundred fails.",
    &["row:6", "readout:served"],
)];

static PARALLEL: &[Step] = &[step(
    Time::ms(4_000),
    "A request fails only if all three fail, so 99.9999% succeed. This holds only because their failures are independent.",
    &["row:6", "readout:served"],
)];

static DUAL: &[Step] = &[step(
    Time::ms(1_000),
    "The gateway writes to both stores and takes the first answer. They ordered two writes differently, and nothing reconciles them.",
    &["row:1", "verdict:ceiling"],
)];
