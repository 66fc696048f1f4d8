//! Tests that every layout of a table gives the same times, or an error that names the line or
//! cell.

use geo::{Matrix, RttTable};
use proptest::prelude::*;

/// The times from oslo to rome, from oslo to lima and from rome to lima, in milliseconds.
fn times(text: &str) -> Result<[f64; 3], String> {
    let table = RttTable::read(text)?;
    let [oslo, rome, lima] = [table.find("oslo")?, table.find("rome")?, table.find("lima")?];
    assert_eq!(table.names().len(), 3, "{text}");
    let ms = |(from, to)| table.round_trip(from, to).map_or(0.0, |rtt| rtt.as_us() as f64 / 1e3);
    Ok([(oslo, rome), (oslo, lima), (rome, lima)].map(ms))
}

#[test]
fn every_layout_gives_the_same_times() {
    let wrong = [
        // Aligned columns.
        "      oslo  rome  lima\noslo          40  1250\nrome    40         190\nlima  1250   190",
        "from to   oslo    rome     lima\noslo         -   40 ms  1 250 ms\nrome     40 ms       -   190 ms",
        "RTT ms oslo rome lima\noslo 0 40 1250\nrome 40 0 190\nlima 1250 190 0\nMeasured on 3 May 2024",
        "     oslo rome lima\noslo        40 1250\nrome   40       190\nlima 1250  190",
        "      oslo  rome  lima\noslo  40    1250\nrome  190\nlima",
        "oslo rome lima\noslo 40 1250\nrome 40 190\nlima 1250 190",
        "\t\toslo\trome\tlima\noslo\t\t-\t40\t1250\nrome\t\t40\t-\t190",
        "from\t\toslo\trome\tlima\noslo\t0\t40\t1250\nrome\t40\t0\t190",
        "Times for oslo rome lima\n      oslo  rome  lima\nrome  40\nlima  1250  190",
        // Markdown, and a copy from a browser.
        "# RTT\n\n| | **Oslo** | **Rome** | **Lima** |\n|-|-|-|-|\n| **oslo** | | 40 | 1250 |\n| **rome** | | | 190 |",
        "To \\ From\toslo\trome\tlima\noslo\t\n2ms\n40.00ms\n1250ms\nrome\t\n40ms\n2ms\n190ms",
        "\toslo\trome\tlima\noslo\n\n40\n1250\nrome\n40\n\n190\nlima\n1250\n190\n",
        // Spreadsheets.
        "sep=;\nTitle;;;\n;;;\n;oslo;rome;lima\noslo;;40,0;1.250\nrome;;;190\nAverage;1;2;3\nSource: us;;;",
        ",oslo,rome,lima\noslo,0,40.0,\"1,250\"\nrome,40,0,190",
        ",,oslo,rome,lima,mean\nEurope,oslo,0,40,1'250,9\n,rome,40,0,190,9",
        "Times in seconds\n,oslo,rome,lima\noslo,,0.04,1.25\nrome,,,0.19",
        "rtt_us,oslo,rome,lima\noslo,,40000,1250000\nrome,,,190 ms",
        ",oslo (ms),rome (s),lima (ms)\noslo,,0.04,1250\nrome,,,190",
        "Test duration (s): 60\n,oslo,rome,lima\noslo,,40,1250\nrome,,,190",
        "| | [oslo](o) | [rome](r) | [lima](l) |\n|-|-|-|-|\n| [oslo](o) | | 40 | 1250 |\n| rome | | | 190 |",
        // Pairs.
        "from,to,time_total\noslo,rome,0.04\n,lima,1.25\nrome,lima,0.19",
        "Client,oslo\nfrom,to,rtt\noslo,rome,40\noslo,líma,1250\nrome,líma,190\nTotal,,1480",
        "source,destination,avg\noslo,rome,40\noslo,lima,1250\nrome,oslo,40\nrome,lima,190",
        "oslo,rome,40\noslo,lima,1250\nrome,lima,190\nlima,rome,timeout",
        "oslo rome 40 ms\noslo lima 1.25 s\nrome lima 190 ms\n\nMeasured by our own probes in May",
        "oslo -> rome: 40\noslo -> lima: 1250\nrome -> lima: 190",
        "Probes\nLoss;To;From;Min;Avg (s);Max\n0;rome;oslo;0;0,04;9\n0;lima;oslo;0;1,25;9\n0;lima;rome;0;0,19;9",
        "a,b,value,unit\noslo,rome,40000,us\noslo,lima,1.25,s\nrome,lima,190,ms",
    ]
    .map(|text| (text, times(text)));
    let wrong: Vec<_> =
        wrong.iter().filter(|(_, read)| *read != Ok([40.0, 1250.0, 190.0])).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn an_ambiguous_table_is_rejected_with_the_line_or_cell() {
    for (text, expected) in [
        (",a,b,c\na,,\"1,250\",40", "Row a, column b: \"1,250\" could have a decimal sign"),
        ("µs;a;b\na;;40.000", "Row a, column b: \"40.000\" could have"),
        (",a,b,c\na,,40 us,50", "Row a, column c: \"50\" has no unit"),
        (",a,b\na,0,40,5\nb,40,5,0", "Line 2: \"5\" is in a column that has no name"),
        ("a b c d\na 1 2 3\nb 1 3\nc 1 2 3", "Line 2: row a has 3 of 4 cells"),
        (",a,b\na,,1\nb,1,\nc,2,3\n,c\na,2", "Line 5 starts a second table"),
        ("a,b,40\na,c,50\na,b,41", "Line 3, a to b: \"41\" differs from the 40 ms in line 1"),
        ("a,b,39,40,45\na,c,49,50,55", "Line 1: it is unclear which column"),
        ("from,to,loss\na,b,1", "Line 1: it is unclear which column"),
        ("from,to,rtt\na,b,40\na,c,40,5", "Line 3: expected two regions and a time"),
        ("0,40,210\n40,0,190\n210,190,0", "This is not a table"),
        (",40,210\n40,,190\n210,190,", "This is not a table"),
    ] {
        let error = RttTable::read(text).expect_err(text);
        assert!(error.starts_with(expected), "{text}: {error}");
    }
}

#[test]
fn the_summary_reports_the_format_and_the_skipped_lines() {
    let table = RttTable::read("Probes\n;a;b\na;;0,5\n\nBy Ann").expect("a table");
    assert_eq!(
        table.summary(),
        "Read 2 regions and 1 time from a matrix. Format: semicolon-separated. No unit is given, \
         so the times are in ms. The numbers have a decimal comma. Lines skipped as titles or \
         notes: 1, 5."
    );
}

#[test]
fn names_are_found_as_spelled_and_never_merged() {
    let names = [
        "us_east_1",
        "northamerica-northeast1-a",
        "northamerica-northeast1-b",
        "a-very-long-name-1-with-the-same-end",
        "a-very-long-name-2-with-the-same-end",
        "Europe (Ireland) eu-west-1",
    ];
    let rows = names.map(|name| format!("\n{name}{}", ",90".repeat(6))).concat();
    let table = RttTable::read(&format!(",{}{rows}", names.join(","))).expect("a table");
    assert_eq!(table.names(), names);
    assert_eq!(names.map(|name| table.find(name)), [0, 1, 2, 3, 4, 5].map(Ok));
    assert_eq!(["us-east-1", "iad", "eu-west-1"].map(|name| table.find(name)), [0, 0, 5].map(Ok));
    assert!(table.find("northamerica-northeast1").is_err_and(|error| error.contains("could be")));
    let matrix = table.select(&[0, 1, 2, 3, 4, 5]).0.expect("a matrix");
    for (index, region) in matrix.regions().iter().enumerate() {
        assert_eq!(matrix.find(&region.id), Some(index));
    }
    assert_eq!(Matrix::from_link(&matrix.to_link()), (Some(matrix), Vec::new()));
}

#[test]
fn any_region_of_a_large_table_can_be_used() {
    let row = |from: u64| (0..200).map(|to| format!(",{}", from.abs_diff(to))).collect::<String>();
    let header: String = (0..200).map(|index| format!(",r{index}")).collect();
    let rows: String = (0..200).map(|index| format!("\nr{index}{}", row(index))).collect();
    let table = RttTable::read(&(header + &rows)).expect("a table");
    let keep = ["r199", "r3"].map(|name| table.find(name).expect(name));
    assert_eq!(table.select(&keep).0.expect("a matrix").to_link(), "r199,r3,196");
}

proptest! {
    #[test]
    fn no_arrangement_of_cells_panics(
        text in "((a|b|é|to|from|40|1,250|-|\"|ms|\\[)?(,|;|\t| |   |\\||\n|\n)){0,30}",
    ) {
        if let Ok(table) = RttTable::read(&text) {
            let _ = table.select(&(0..table.names().len()).collect::<Vec<_>>());
        }
    }
}

#[test]
fn rows_and_columns_need_not_spell_or_name_the_same_regions() {
    for text in ["client,eu-1,lima\nus-1,40,210\npune,120,300", ",us.1,eu.1\nus-1,1,40\neu-1,40,1"]
    {
        let table = RttTable::read(text).expect(text);
        let [from, to] = ["us-1", "eu-1"].map(|name| table.find(name).expect(name));
        assert_eq!(table.round_trip(from, to).map(geo::Rtt::as_us), Some(40_000), "{text}");
    }
}

#[test]
fn a_mean_of_two_directions_and_a_doubtful_unit_are_reported() {
    let table = RttTable::read(",a,b\na,,0.04\nb,0.05,").expect("a table");
    assert!(table.summary().ends_with("a round trip takes their mean."), "{table:?}");
    assert!(table.notes()[0].starts_with("Every time is below 1 ms."), "{table:?}");
}

#[test]
fn one_way_delays_are_doubled_with_a_note() {
    let pairs = "\noslo,rome,20\noslo,lima,625\nrome,lima,95";
    let rows = ",oslo,rome,lima\noslo,,20,625\nrome,,,95";
    for text in [
        format!("from,to,one_way_ms{pairs}"),
        format!("from,to,OneWayDelay{pairs}"),
        format!("from,to,OWD (ms){pairs}"),
        format!("One-way{rows}"),
        format!("One-way delays in ms\n{rows}"),
        format!("{rows}\n\nAll times are one way."),
        "One way oslo rome lima\noslo 0 15 625\nrome 25 0 95\nlima 625 95 0".to_owned(),
    ] {
        assert_eq!(times(&text), Ok([40.0, 1250.0, 190.0]), "{text}");
        let table = RttTable::read(&text).expect("a table");
        assert!(table.notes().iter().any(|note| note.contains("each time is doubled")), "{text}");
    }
    for text in [
        format!("Round-trip times; halve them for one-way delays\n{rows}"),
        format!("Not one-way\n{rows}"),
        format!("Derived from one-way delays\nfrom,to,rtt{pairs}"),
        "from,to,one_way_ms,rtt_ms\noslo,rome,1,20\noslo,lima,1,625\nrome,lima,1,95".to_owned(),
    ] {
        assert_eq!(times(&text), Ok([20.0, 625.0, 95.0]), "{text}");
    }
}

#[test]
fn column_names_are_read_in_any_case() {
    for (header, scale) in [
        ("from,to,MinLatency(ms),AvgLatency(ms),MaxLatency(ms)", 1.0),
        ("SourceRegion,DestRegion,minRtt,avgRtt,maxRtt", 1.0),
        ("from,to,RTTMin,RTTAvg,P99Latency", 1.0),
        ("from,to,MinLatencyUs,AvgLatencyUs,MaxLatencyUs", 1e3),
        ("from,to,MinLatency(s),AvgLatency(s),MaxLatency(s)", 1e-3),
    ] {
        let [a, b, c] = [40.0, 1250.0, 190.0].map(|ms| ms * scale);
        let text = format!("{header}\noslo,rome,1,{a},9\noslo,lima,1,{b},9\nrome,lima,1,{c},9");
        assert_eq!(times(&text), Ok([40.0, 1250.0, 190.0]), "{text}");
    }
}

#[test]
fn the_corner_never_decides_whether_a_delimited_table_is_read() {
    let corners =
        ["", "Delay", "Mean delay", "Our own mean delay", "2024", "Q3 2024", "a / b", "-"];
    for corner in corners {
        for (border, separator) in
            [("|", " | "), ("", " | "), ("", ","), ("", ", "), ("", " ; "), ("", "\t")]
        {
            let rows = [
                [corner, "oslo", "rome", "lima"],
                ["oslo", "0", "40", "1250"],
                ["rome", "40", "0", "190"],
                ["lima", "1250", "190", "0"],
            ];
            let pad = if border.is_empty() { "" } else { " " };
            let text = rows
                .map(|row| [border, pad, &row.join(separator), pad, border].concat())
                .join("\n");
            assert_eq!(times(&text), Ok([40.0, 1250.0, 190.0]), "{text}");
        }
    }
}
