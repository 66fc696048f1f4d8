//! Latency samples are read from ping, lists and tables, or refused with the reason.

use input::number::Unit;
use input::samples::{Choices, Samples, read};

fn samples(text: &str) -> Samples {
    read(text, Choices::default()).samples.unwrap_or_else(|reason| panic!("{text}\n{reason}"))
}

/// Checks that each text gives the samples `expected`, in microseconds.
fn assert_all(expected: &[u64], texts: &[&str]) {
    let found = |text: &&str| {
        read(text, Choices::default()).samples.map(|samples| samples.micros().to_vec())
    };
    let wrong = texts.iter().map(|text| (text, found(text)));
    let wrong: Vec<_> = wrong.filter(|(_, found)| found.as_deref() != Ok(expected)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn ping_gives_its_times_and_nothing_else() {
    assert_all(
        &[1_210, 2_050],
        &[
            "PING b (192.0.2.7) 56(84) bytes of data.\n\
             64 bytes from 192.0.2.7: icmp_seq=1 ttl=61 time=1.21 ms\n\
             64 bytes from 192.0.2.7: icmp_seq=1 ttl=61 time=9.00 ms (DUP!)\n\
             [1700000000.1] 64 bytes from 192.0.2.7: icmp_seq=2 ttl=61 time=2.05 ms\n\n\
             2 packets transmitted, 2 received, 0% packet loss, time 1001ms\n\
             rtt min/avg/max/mdev = 1.210/1.630/2.050/0.420 ms",
            "64 bytes from ::1: icmp_seq=0 hlim=64 time=1.210 ms\nRequest timeout for icmp_seq 1\n\
             64 bytes from ::1: icmp_seq=2 hlim=64 time=2.050 ms",
            "64 Bytes von b: icmp_seq=1 ttl=61 Zeit=1,210 ms\n64 Bytes von b: icmp_seq=2 ttl=61 Zeit=2,050 ms",
            "b : [0], 64 bytes, 1.21 ms (1.21 avg, 0% loss)\nb : [1], timed out (1.21 avg, 50% loss)\n\
             b : [2], 64 bytes, 2.05 ms (1.63 avg, 33% loss)\n\nb : 1.21 - 2.05",
            "b : 1.21 - 2.05",
            "a is alive (1.21 ms)\nb is alive (2.05 ms)\nc is unreachable",
            "Reply from 192.0.2.7: 1.21ms\nReply from 192.0.2.7: 2.05ms",
            "path=/a status=200 took=1210us\npath=/b status=200 took=2.05ms",
        ],
    );
    let windows = "Reply from 192.0.2.7: bytes=32 time<1ms TTL=128\r\nRequest timed out.\r\n\
                   Reply from 192.0.2.7: bytes=32 time=12ms TTL=128\r\n\
                   Minimum = 0ms, Maximum = 12ms, Average = 6ms\r\n";
    assert_all(
        &[1_000, 12_000],
        &[
            windows,
            "Antwort von ::1: Zeit<1ms\nAntwort von ::1: Zeit=12ms\nPing-Statistik:\nPakete: 2\nx",
            "Réponse de b : octets=32 temps<1ms TTL=128\nRéponse de b : octets=32 temps=12 ms TTL=128",
            "Ответ от b: число байт=32 время<1мс TTL=128\nОтвет от b: число байт=32 время=12мс TTL=128",
            "来自 b 的回复: 字节=32 时间<1ms TTL=128\n来自 b 的回复: 字节=32 时间=12ms TTL=128",
        ],
    );
    let found = samples(windows);
    assert_eq!(found.skipped, 2);
    assert_eq!(
        found.notes[0],
        "Skipped 2 lines without a reply time (first at line 2: \"Request timed out.\")."
    );
    assert!(found.notes[1].contains("count as that bound (1 of 2"), "{:?}", found.notes);
}

#[test]
fn a_message_takes_half_of_a_round_trip() {
    for (text, delay_us) in [
        ("64 bytes from db2: icmp_seq=1 ttl=57 time=40.0 ms", 20_000),
        ("Reply from 192.0.2.7: bytes=32 time=40ms TTL=128", 20_000),
        ("b : 40.0 - 40.0", 20_000),
        ("b is alive (40.0 ms)", 20_000),
        ("Time: 40.000 ms", 20_000),
        ("path=/a took=40ms", 20_000),
        ("path=/a status=200 request_time=0.040", 20_000),
        ("seq,rtt_ms\n1,40\n2,40", 20_000),
        ("Round-trip time (ms)\n40\n40", 20_000),
        ("metric_name,metric_value\nhttp_reqs,1\nhttp_req_duration,40", 20_000),
        ("seq,one-way duration (ms)\n1,40\n2,40", 40_000),
        ("seq,delay_ms\n1,40\n2,40", 40_000),
        ("40\n40", 40_000),
    ] {
        let found = samples(text);
        assert_eq!((found.percentile(50), found.message_delay(50)), (40_000, delay_us), "{text}");
    }
}

#[test]
fn lists_and_tables_give_the_same_samples() {
    assert_all(
        &[9_500, 11_900, 12_400],
        &[
            "12.4\n9.5\n11.9",
            "\u{feff}12,4\r\n9,5\r\n\r\n11,9\r\n",
            "12,4 ms\n9500 µs\n0,0119 s",
            "12.4, 9.5; 11.9",
            "12.4,9.5,11.9",
            "12.4 ms,9.5 ms,11.9 ms",
            "12,4 9,5 11,9",
            "12,4;9,5;11,9",
            "[\n  12.4,\n  9.5,\n  11.9\n]",
            "\"latency\"\n\"12,4\"\n\"9,5\"\n\"11,9\"",
            "Latency, ms\n12,4\n9,5\n11,9",
            "Latency of node b\n12.4\n9.5\n11.9",
            "Latency (s)\n1.24e-2\n0.0095\n0.0119",
            "1 12.4\n2 9.5\n3 11.9",
            "1 12,4\n2 9,5\n3 11,9",
            "12.4,1\n9.5,2\n11.9,3",
            "1;12,4\n2;9,5\n3;11,9",
            "1\t12,4\n2\t9,5\n3\t11,9",
            "1700000000,12.4\n1700000005,9.5\n1700000007,11.9",
            "2024-05-01 10:00:00 12.4\n2024-05-01 10:00:01 9.5\n2024-05-01 10:00:02 11.9",
            "a 64 12.4 ms\nb 64 9.5 ms\nc 64 11.9 ms",
            "Run 7\n\nSeq;Bytes;RTT [us]\n1;64;12400\n2;64;9500\n4;64;11900\nAverage;;11267",
            "time,value\n0.5,12.4\n1.0,9.5\n1.5,11.9",
            ",latencyUs,status\n0,12400,200\n1,9500,200\n2,,504\n3,11900,200",
            "| host | time |\n|---|---|\n| a | 12.4 ms |\n| b | 9.5 ms |\n| c | 11.9 ms |",
            "host    ttl  response time\na        61           12.4\nb                      9.5\nc        61           11.9",
            "Probe,Result\nhost,latency (us)\na,12400\nb,9500\nc,11900",
            "host;rtt\n;s\na;0,0124\nb;0,0095\nc;0,0119",
            "12,4\n9,5\n11,9\nAverage 11,3",
            "value,unit\n12400,us\n9.5,ms\n11.9,ms",
            "response-time,DNS+dialup,status-code\n0.0124,0.001,200\n0.0095,0,200\n0.0119,0,200",
        ],
    );
    assert_all(&[100_000, 200_000, 300_000], &["100,200,300", "100 200 300", "100\n200, 300"]);
    assert_all(&[40_500, 1_250_000], &["1,250\n40.5", "1.250\n40,5", "1\u{a0}250\n40,5"]);
}

#[test]
fn percentiles_use_the_nearest_rank() {
    let text: Vec<_> = (1..=200).map(|ms| ms.to_string()).collect();
    let found = samples(&text.join("\n"));
    assert_eq!(
        [0, 50, 99, 100].map(|percent| found.percentile(percent)),
        [1_000, 100_000, 198_000, 200_000]
    );
}

#[test]
fn a_skipped_line_gives_no_sample() {
    let found = samples("12\nabc\n\n-3\n14\n9, x1, 10\n7, 0\n61s\n13\n15");
    assert_eq!((found.micros(), found.skipped), (&[12_000, 13_000, 14_000, 15_000][..], 5));
    assert_eq!(
        found.notes[..2],
        [
            "Skipped 2 lines with text that is not a number (first at line 2: \"abc\").",
            "Skipped 1 line with a negative number (line 4: \"-3\").",
        ]
    );
}

#[test]
fn summaries_and_ambiguous_texts_are_rejected() {
    let cases = [
        ("HOST: a  Loss%   Snt   Last   Avg\n  1.|-- gw  0.0%    10    0.4   0.5", "mtr"),
        ("Value     Percentile TotalCount 1/(1-Percentile)\n1.2 0.5 100 2.00", "HdrHistogram"),
        (" 1  gw (192.0.2.1)  0.4 ms  0.5 ms  0.4 ms\n 2  b (192.0.2.7)  9 ms  8 ms  9 ms", "hops"),
        ("rtt min/avg/max/mdev = 1.2/1.6/2.0/0.4 ms", "summary of ping"),
        ("50% 12ms\n90% 20ms\n99% 80ms", "statistics"),
        ("p50=12ms\np99=80ms", "statistics"),
        ("latency_ms,count\n1,500\n2,40\n5,3", "histogram"),
        ("host,avg,p99\na,12,80\nb,13,90", "statistic"),
        ("1,250\n2,500\n900", "Line 1: \"1,250\""),
        ("12.5\n3,4\n7.5", "Line 2: \"3,4\""),
        ("12\n1 250\n14", "Line 2: \"1 250\""),
        ("1,12\n2,15\n3,11", "one number or two columns"),
        ("1,12\n2,15\n4,11\n5,12", "one number or two columns"),
        ("a 12,4\nb 13,1", "Line 1"),
        ("host;rtt (us)\na;12.400\nb;9.500", "Line 2: \"12.400\""),
        ("  1.|-- gw 0.0% 10 0.4\n  2.|-- b 0.0% 10 9.4", "mtr"),
        ("12 64\n15 80\n11 72", "Choose its column"),
        ("seq,rtt\n1,12\n2,12,4\n3,11", "Line 3 has more cells"),
        ("ms\n12\n13\nseconds\n1", "another unit"),
        ("connect=1ms\ntotal_time=12ms", "one measurement"),
        ("12400000\n9500000\n50000", "Check their unit"),
        ("nothing\nof use", "no latency samples"),
        ("", "no latency samples"),
    ];
    let wrong = cases.map(|(text, reason)| (text, reason, read(text, Choices::default()).samples));
    let wrong = wrong
        .iter()
        .filter(|(_, reason, result)| !result.as_ref().is_err_and(|error| error.contains(reason)));
    assert_eq!(wrong.collect::<Vec<_>>(), Vec::<&_>::new());
}

#[test]
fn the_user_chooses_the_column_and_the_unit() {
    let table = "timeStamp,elapsed,label,Latency\n1700000000000,120,a,80\n1700000000200,140,b,90";
    let ambiguous = read(table, Choices::default());
    assert!(ambiguous.samples.is_err() && ambiguous.chosen.is_none());
    assert_eq!(ambiguous.options[1], "Column \"elapsed\": 120; 140 …");
    let chosen = read(table, Choices { column: Some(1), unit: Some(Unit::Microsecond) });
    assert!(chosen.lacks_unit);
    assert_eq!(chosen.samples.expect("samples").micros(), [120, 140]);
    let whole = read("1,12\n2,15\n3,11", Choices { column: Some(2), unit: None });
    assert_eq!(whole.samples.expect("samples").micros(), [1_120, 2_150, 3_110]);
}

#[test]
fn only_the_rows_of_one_measurement_are_samples() {
    let rows = |other: &str, latency: &str, [first, second]: [&str; 2]| {
        format!(
            "{other},1700000000,1\n{latency},1700000000,{first}\nbytes,1700000000,5900\n\
             {other},1700000001,1\n{latency},1700000001,{second}\n"
        )
    };
    let k6 = "metric_name,timestamp,metric_value\n";
    let texts = [
        k6.to_owned() + &rows("http_reqs", "http_req_duration", ["21.5", "30.5"]),
        k6.to_owned() + &rows("iteration_duration", "http_req_duration", ["21.5", "30.5"]),
        "what,ts,value\n".to_owned() + &rows("vus", "rtt_us", ["21500", "30500"]),
        k6.to_owned() + &rows("latency_count", "latency_seconds", ["0.0215", "0.0305"]),
        "name,value\nweb1,21.5\nweb2,30.5".to_owned(),
        "path,latency\n/ping,21.5\n/home,30.5".to_owned(),
    ];
    assert_all(&[21_500, 30_500], &texts.each_ref().map(String::as_str));
    assert_eq!(samples(&texts[0]).source, "the rows of \"http_req_duration\"");

    let unclear = k6.to_owned() + &rows("a", "b", ["21.5", "30.5"]);
    let reading = read(&unclear, Choices::default());
    assert!(reading.samples.unwrap_err().starts_with("The rows hold different measurements"));
    assert_eq!(reading.options[1], "Rows of \"b\": 21.5 …");
    let chosen = read(&unclear, Choices { column: Some(1), unit: None });
    assert_eq!(chosen.samples.unwrap().micros(), [21_500, 30_500]);
}

#[test]
fn a_failure_in_the_first_row_is_not_part_of_the_header() {
    for failure in ["timeout", "error", "no response", "timed out", "n/a"] {
        let found = samples(&format!("host,latency_s\na,{failure}\nb,0.012\nc,0.015"));
        assert_eq!(found.micros(), [12_000, 15_000], "{failure}");
        assert_eq!((found.source.as_str(), found.skipped), ("column \"latency_s\"", 1));
    }
}

#[test]
fn psql_keeps_its_slow_queries() {
    assert_all(
        &[1_210, 2_050, 1_234_567],
        &[
            "Time: 1.210 ms\nTime: 1234.567 ms (00:01.235)\nTime: 2.050 ms",
            " count\n-------\n    7\n(1 row)\n\nTime: 1.210 ms\nUPDATE 3\n\
             Time: 1234.567 ms (00:01.235)\nTime: 2.050 ms",
            "Zeit: 1,210 ms\nZeit: 1234,567 ms (00:01,235)\nZeit: 2,050 ms",
        ],
    );
}

#[test]
fn a_log_gives_the_field_that_names_the_latency() {
    let nginx = "192.0.2.7 - - [10/Oct/2024:13:55:36 +0000] \"GET /a?delay=5 HTTP/1.1\" STATUS 612 \"-\" \"curl/8.5\"";
    let lines = [
        "GET /a STATUS request_time=SECONDS",
        "GET /a STATUS latency_ms=MILLIS",
        "GET /a STATUS took=MILLIS",
        "GET /a STATUS took:MILLIS",
        "GET /a STATUS took: MILLIS ms",
        "GET /a 512 duration_s=SECONDS",
        "GET /a STATUS request_time=SECONDS timeout=30s",
        "GET /a status=STATUS request_time=SECONDS upstream_response_time=0.009",
        "method=GET response=STATUS bytes=512 db=3ms elapsed=MILLIS",
        "time=1700000000 status=STATUS latency=\"MILLISms\"",
        "{\"time\": \"2024-10-10T13:55:36Z\", \"status\": STATUS, \"latency_ms\": MILLIS}",
        "{\"status\":STATUS,\"size\":512,\"request_time\":\"SECONDS\"}",
        "GET /a STATUS MILLISms",
        &format!("{nginx} request_time=SECONDS"),
        &format!("{nginx} rt=SECONDS uct=\"0.001\" urt=\"0.009\""),
    ];
    let texts = lines.map(access_log);
    assert_all(&[12_000, 14_000, 250_000], &texts.each_ref().map(String::as_str));
    assert_eq!(samples(&texts[0]).source, "the field \"request_time\"");
    assert_eq!(samples(&format!("{}GET /d 499 request_time=-", texts[0])).skipped, 1);
}

/// Returns three lines of a log, with the placeholders of `line` filled in.
fn access_log(line: &str) -> String {
    let fill = |[status, millis, seconds]: [&str; 3]| {
        line.replace("STATUS", status).replace("MILLIS", millis).replace("SECONDS", seconds) + "\n"
    };
    [["200", "12", "0.012"], ["304", "14", "0.014"], ["404", "250", "0.250"]].map(fill).concat()
}

#[test]
fn an_unclear_log_is_refused_until_the_user_chooses() {
    let unclear = [
        access_log("GET /a STATUS"),
        access_log("GET /a STATUS 612"),
        access_log("GET /a STATUS (MILLISms)"),
        access_log("GET /a STATUS t=MILLIS"),
        access_log("GET /a STATUS avg_latency=MILLIS"),
        access_log("time=SECONDS value=7"),
        "path,response\n".to_owned() + &access_log("/a,STATUS"),
    ];
    for text in unclear {
        assert!(read(&text, Choices::default()).samples.is_err(), "{text}");
    }
    let text = access_log("status=STATUS db_latency=3 latency=MILLIS");
    let reading = read(&text, Choices::default());
    assert!(reading.samples.is_err());
    assert_eq!(reading.options[2], "Field \"latency\": 12; 14 …");
    let chosen = read(&text, Choices { column: Some(2), unit: None });
    assert_eq!(chosen.samples.unwrap().micros(), [12_000, 14_000, 250_000]);
    assert_all(&[200_000, 204_000], &["200\n204", "host,rtt\na,200\nb,204", "a 200ms\nb 204ms"]);
}
