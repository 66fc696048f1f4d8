//! The examples: a single loss, then the conditions that make losses more or less costly for each
//! transport.

use figure::{Preset, Step, step};
use machine::Time;

/// The examples, in menu order.
pub static PRESETS: &[Preset] = &[
    Preset::new("one", "One lost packet, four streams", "loss=0%&ev=d20@0", ONE).with_question(
        1,
        "TCP orders all streams as one, QUIC each by itself. Which will wait over QUIC?",
        &[
            ("stream 1 alone", "QUIC: stream 1 waited"),
            ("all four", "QUIC: streams 1, 2, 3, 4 waited"),
            ("none", "QUIC receives packet 21"),
        ],
    ),
    Preset::new("random", "2 % lost: how many frames are late", "n=400", RANDOM).with_question(
        0,
        "Packet 69, of stream 1, will be lost next. Who will wait for it over QUIC?",
        &[
            ("stream 1", "QUIC: stream 1 waited for packet 69"),
            ("all four streams", "QUIC: streams 1, 2, 3, 4 waited for packet 69"),
        ],
    ),
    Preset::new(
        "burst",
        "Five lost in a row: QUIC gains little",
        "loss=0%&ev=d20@0,d21@0,d22@0,d23@0,d24@0",
        BURST,
    )
    .with_question(
        0,
        "Over QUIC one stream does not wait for another. How many will wait now?",
        &[
            ("none", "QUIC has delivered everything"),
            ("each of the four, for its own packet", "QUIC: stream 2 waited"),
        ],
    ),
    Preset::new(
        "shared",
        "Two streams in one packet: both wait",
        "fs=600&loss=0%&ev=d20@0",
        SHARED,
    )
    .with_question(
        1,
        "Which streams will wait over QUIC?",
        &[
            ("stream 1", "QUIC: stream 1 waited"),
            ("streams 1 and 2", "QUIC: streams 1, 2 waited"),
            ("all four", "QUIC: streams 1, 2, 3, 4 waited"),
        ],
    ),
    Preset::new("across", "Frames larger than a packet", "fs=1600&loss=0%&ev=d22@0", ACROSS).with_question(
        1,
        "Stream 2 lost the end of a frame, stream 1 the beginning of one. Who will wait over QUIC?",
        &[("both", "QUIC: streams 1, 2 wait"), ("stream 1 alone", "QUIC: stream 1 wait")],
    ),
    Preset::new("single", "One stream: QUIC waits like TCP", "k=1&loss=0%&ev=d20@0", SINGLE).with_question(
        0,
        "Will QUIC hand over what comes after packet 21?",
        &[
            ("yes, at once", "QUIC has delivered"),
            ("no, it waits like TCP", "QUIC: stream 1 waits"),
        ],
    ),
    Preset::new(
        "late",
        "The last packet lost: TCP waits a second",
        "mode=window&loss=0%&rtt=100ms&rwnd=8&n=60&ev=d59@0",
        LATE,
    )
    .with_question(
        0,
        "Which of the two will send it again first?",
        &[("TCP", "TCP has delivered everything"), ("QUIC", "QUIC has delivered everything")],
    ),
    Preset::new("qpack", "Compressed headers: QUIC blocks too", "qpack=on&loss=0%&ev=d1@0", QPACK)
        .with_question(
            1,
            "Which streams will wait over QUIC?",
            &[
                ("stream 2 alone", "QUIC: stream 2 waited"),
                ("streams 2, 3 and 4", "QUIC: streams 2, 3, 4 waited"),
                ("all four", "QUIC: streams 1, 2, 3, 4 waited"),
            ],
        ),
    Preset::new(
        "mathis",
        "1 % loss caps the throughput of both",
        "mode=window&loss=1%&rtt=100ms&queue=500&n=2000&pt=1ms",
        MATHIS,
    )
    .with_question(
        0,
        "Which transport will have streams wait for each other?",
        &[("TCP", "TCP: streams wait for others"), ("QUIC", "QUIC: streams wait for others")],
    ),
    Preset::new(
        "real",
        "With congestion control: one loss, a long wait",
        "mode=window&loss=0%&n=200&fs=4096&queue=200&pt=10ms&ev=d60@0",
        REAL,
    )
    .with_question(
        1,
        "The packet arrives at last. Which streams go on over TCP?",
        &[
            ("stream 2, which had lost it", "TCP: stream 2 waited"),
            ("all four", "TCP: streams 1, 2, 3, 4 waited"),
        ],
    ),
];

/// One loss, told step by step.
static ONE: &[Step] = &[
    step(
        Time::ms(200),
        "An application sends frames in four streams, which take turns: a frame in each packet. The same packets travel over TCP and over QUIC.",
        &["sign:packet"],
    ),
    step(
        Time::ms(470),
        "Packet 21, of stream 1, is lost on both. It will be sent again.",
        &["sign:lost"],
    ),
    step(
        Time::ms(770),
        "Stream 1 waited until packet 21 came again. Over TCP the other three had arrived as well, and were kept waiting for it.",
        &["sign:waits", "verdict:tcp-held"],
    ),
    step(
        Time::ms(1_300),
        "One lost packet of 60 made 20 % of the frames late over TCP, and 5 % over QUIC.",
        &["readout:tcp-stalled", "readout:quic-stalled"],
    ),
];

static RANDOM: &[Step] = &[
    step(
        Time::ms(430),
        "Two of a hundred packets are lost at random, the same ones over both transports. Packet 4 was the first.",
        &["sign:lost"],
    ),
    step(
        Time::ms(1_720),
        "Packet 69 held up four streams over TCP, and one over QUIC.",
        &["sign:waits"],
    ),
    step(
        Time::ms(8_100),
        "In the end 22.5 % of the frames were late over TCP and 6 % over QUIC. Probability alone predicts 21.2 % and 5.8 %.",
        &[
            "readout:tcp-stalled",
            "readout:quic-stalled",
            "readout:tcp-stalled-closed",
            "readout:quic-stalled-closed",
        ],
    ),
];

static BURST: &[Step] = &[
    step(
        Time::ms(540),
        "A full queue drops packets in a row: here five, so that each stream loses one at least.",
        &["sign:lost"],
    ),
    step(
        Time::ms(800),
        "Now QUIC's streams wait as well, each for its own packet.",
        &["sign:missing", "sign:waits"],
    ),
    step(
        Time::ms(1_300),
        "Late frames: 26.7 % over TCP, 21.7 % over QUIC. Separate streams help against single losses, little against bursts.",
        &["readout:tcp-stalled", "readout:quic-stalled"],
    ),
];

static SHARED: &[Step] = &[
    step(
        Time::ms(200),
        "Here a frame fills half a packet, so each packet carries two streams.",
        &["sign:packet", "control:fs"],
    ),
    step(Time::ms(470), "Packet 21, with bytes of streams 1 and 2, is lost.", &["sign:lost"]),
    step(
        Time::ms(770),
        "Streams 1 and 2 waited. QUIC frees streams from each other only as far as the sender keeps them in packets of their own.",
        &["sign:waits"],
    ),
];

static ACROSS: &[Step] = &[
    step(
        Time::ms(300),
        "A frame of 1600 bytes begins in one packet and ends in the next, which another stream's frame shares.",
        &["sign:packet", "control:fs"],
    ),
    step(Time::ms(510), "Packet 23 is lost, with bytes of streams 1 and 2.", &["sign:lost"]),
    step(
        Time::ms(740),
        "Both streams wait over QUIC, although each lost less than a packet. Over TCP all four do.",
        &["sign:missing", "sign:waits"],
    ),
    step(
        Time::ms(800),
        "The packet came again. Frames that end where packets end would have kept stream 2 going.",
        &["control:fs"],
    ),
];

static SINGLE: &[Step] = &[
    step(Time::ms(470), "With a single stream, packet 21 is lost.", &["sign:lost", "control:k"]),
    step(
        Time::ms(700),
        "Both transports keep everything after it waiting: within a stream, order is what was asked for.",
        &["sign:waits"],
    ),
    step(
        Time::ms(770),
        "Neither blocked one stream for another, and both were late alike. QUIC needs several streams to be of use here.",
        &["verdict:tcp-held", "readout:tcp-stalled", "readout:quic-stalled"],
    ),
];

static LATE: &[Step] = &[
    step(
        Time::ms(1_230),
        "The very last packet is lost. No later one arrives that would tell the sender.",
        &["sign:lost"],
    ),
    step(
        Time::ms(1_380),
        "QUIC sends a probe after about a round trip and a half, and is done.",
        &["readout:quic-done"],
    ),
    step(
        Time::ms(2_360),
        "TCP waits for its timer, which is at least 1 s by RFC 6298. Systems with a tail loss probe (RFC 8985) are as quick as QUIC.",
        &["readout:tcp-done"],
    ),
];

static QPACK: &[Step] = &[
    step(
        Time::ms(20),
        "Each stream begins with headers. They are compressed with a table, whose new entries travel with the headers of earlier streams.",
        &["control:qpack"],
    ),
    step(
        Time::ms(80),
        "Packet 2 is lost, with the headers of stream 2 and their new entries.",
        &["sign:lost"],
    ),
    step(
        Time::ms(380),
        "Streams 3 and 4 could not read their headers without those entries. Compression brought head-of-line blocking back.",
        &["verdict:quic-held"],
    ),
];

static MATHIS: &[Step] = &[
    step(
        Time::ms(420),
        "Both transports double their rate each round trip, until packet 144 is lost.",
        &["sign:lost"],
    ),
    step(
        Time::ms(2_000),
        "Each loss halves the rate, which then grows by a packet per round trip.",
        &["readout:tcp-goodput", "readout:quic-goodput"],
    ),
    step(
        Time::ms(7_500),
        "Later losses came too often for the rate to recover. Separate streams do not help: all share one congestion window.",
        &["readout:goodput-closed"],
    ),
];

static REAL: &[Step] = &[
    step(
        Time::ms(790),
        "Packet 61, of stream 2, is lost. A queue has built up before the link, so everything takes longer.",
        &["sign:lost"],
    ),
    step(
        Time::ms(1_500),
        "The packet sent again stands at the end of that queue. Meanwhile TCP holds back four streams, QUIC one.",
        &["sign:waits", "verdict:tcp-held"],
    ),
    step(
        Time::ms(1_580),
        "It has arrived, 0.7 s late. The longer the queue, the more one loss costs over TCP.",
        &["readout:tcp-stalled", "readout:quic-stalled"],
    ),
];
