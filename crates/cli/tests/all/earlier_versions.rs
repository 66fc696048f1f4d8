//! Scripts and files from earlier versions still work.

use crate::call::{bivalent, call, folder, root};
use crate::manual::read;
use std::fs;

fn shard_path(version: &str, index: u8) -> String {
    format!("tests/compatibility/sweeps/part-{version}-{index}.json")
}

#[test]
fn bare_numbers_are_seconds() {
    for (line, bare, unit) in [
        ("run cap --json --until", "2", "2s"),
        ("run cap --json --until", "1.5", "1500ms"),
        ("sweep cap --seeds 0..2 --json --until", "2", "2s"),
        ("render cap --at", "2", "2s"),
        ("judge static/histories/register-raft.edn --budget", "5", "5s"),
    ] {
        let [bare, unit] = [bare, unit].map(|time| bivalent(&format!("{line} {time}")));
        assert!(bare.status < 2, "{line}: {}", bare.err);
        assert!(bare.out == unit.out, "{line}");
    }
    assert_eq!(bivalent("run bivalence?v=1 --json --until 12").json()["events"], 12);
}

#[test]
fn a_history_without_operations_is_unknown() {
    let histories = [
        "",
        "[]",
        "time_us,process,type,f,key,value\n",
        "{:process :nemesis :type :info :f :start}",
    ];
    for history in histories {
        for model in ["auto", "register", "list-append"] {
            let output = call(&["judge", "-", "--model", model], history.as_bytes());
            assert_eq!(output.status, 2, "{history:?}, {model}");
            assert!(output.out.contains("there was nothing to check"), "{}", output.out);
            assert!(!output.out.contains('✓'), "{}", output.out);
        }
        let json = call(&["judge", "-", "--json"], history.as_bytes()).json();
        assert_eq!([&json["verdict"], &json["limit"]], ["unknown", "empty"]);
    }
}

#[test]
fn shards_in_the_first_format_merge() {
    let merged = bivalent(&format!(
        "merge {} {} --json",
        shard_path("5b3ff4b", 0),
        shard_path("5b3ff4b", 1)
    ));
    assert_eq!(merged.status, 0, "{}", merged.err);
    assert!(merged.err.contains("bivalent 0.1.0 (first form)"), "{}", merged.err);
    let row = &merged.json()["rows"][0];
    let find = |list: &str, id: &str| {
        row[list].as_array().expect(list).iter().find(|item| item["id"] == id).expect(id).clone()
    };
    // The shards hold 71, 68, 63 and 67 reads, and oldest answers of 0.28, 0.98, 0.73 and 0.8 s.
    assert_eq!(find("readout", "reads")["mean"], 67.25);
    assert_eq!(find("readout", "oldest")["p99"], 0.98);
    assert_eq!(find("verdicts", "linearizable")["violated"], 4);
    assert_eq!(find("verdicts", "available")["holds"], 4);
}

#[test]
fn shards_in_the_second_format_merge_to_the_recorded_csv() {
    for version in [
        "1d4fb72",
        "bca6c739",
        "a10dfd56",
        "da8c8a73",
        "3b993ddf",
        "0d608d18",
        "e1566a0f",
        "ef8d9988",
        "ca086305",
        "bd6bf4947",
    ] {
        let merged =
            bivalent(&format!("merge {} {} --csv", shard_path(version, 0), shard_path(version, 1)));
        let before = read(&format!("tests/compatibility/sweeps/merged-{version}.csv"));
        let [now, before] = [merged.out, before].map(|csv| with_full_links(&csv));
        assert_eq!((merged.status, now), (0, before), "{version}");
    }
}

/// Returns the cells of a CSV text. Each link is written in full, so equal runs have equal cells.
fn with_full_links(csv: &str) -> Vec<String> {
    let full = |cell: &str| {
        let link = cell.contains("?v=").then(|| lab::open::link(cell).expect(cell).0.link(false));
        link.map_or_else(|| cell.to_owned(), |link| link.to_string())
    };
    // Every second part is a quoted cell, which may contain commas.
    let parts = csv.split('"').enumerate();
    let cells = parts.flat_map(|(index, part)| match index % 2 {
        0 => part.split([',', '\n']).collect(),
        _ => vec![part],
    });
    cells.map(full).collect()
}

#[test]
fn a_bare_id_in_a_shard_keeps_the_defaults_of_its_release() {
    let recorded = read(&shard_path("5b3ff4b", 0));
    let mut shard: serde_json::Value = serde_json::from_str(&recorded).expect("JSON");
    // The first format has no checksum, so its plan can be replaced.
    shard["sweep"]["link"] = "cap".into();
    shard["sweep"]["settings"][0]["link"] = "cap".into();
    shard["sweep"]["seeds"] = serde_json::json!([0, 1]);
    shard["runs"].as_array_mut().expect("runs").truncate(1);
    let file = folder("bare-shard").join("part.json");
    fs::write(&file, shard.to_string()).expect("a file");
    let merged = call(&["merge", &file.display().to_string(), "--json"], b"").json();
    assert_eq!([&merged["link"], &merged["rows"][0]["link"]], ["cap?v=1"; 2]);
    let worst = merged["rows"][0]["worst"]["link"].as_str().expect("a link");
    let [worst, released, current] =
        [worst, "cap?v=1&seed=0", "cap?v=2&seed=0"].map(with_full_links);
    assert!(worst == released && worst != current, "{worst:?}");
}

#[test]
fn shards_of_mixed_or_later_versions_are_rejected() {
    let folder = folder("versions");
    let write_file = |name: &str, text: String| {
        fs::write(folder.join(name), text).expect("a file");
        folder.join(name).display().to_string()
    };
    let second = fs::read_to_string(root().join(shard_path("1d4fb72", 1))).expect("a shard");
    let unsigned = format!("{}}}", second.split(",\"sum\"").next().expect("a start"));
    let current = bivalent("sweep cap --seeds 0..4 --shard 1/2").out;
    for (other, reason) in [
        (shard_path("1d4fb72", 1), "mixed versions"),
        (write_file("current.json", current), "mixed versions"),
        (
            write_file("later.json", second.replace("0.1.0", "99.0.0")),
            "that release or a later one",
        ),
        (write_file("unsigned.json", unsigned), "modified after it was written"),
    ] {
        let refused = call(&["merge", &shard_path("5b3ff4b", 0), &other], b"");
        assert!(refused.status == 3 && refused.err.contains(reason), "{other}: {}", refused.err);
    }
}

#[test]
fn only_the_text_of_an_estimate_is_rounded() {
    let run = bivalent("run evidence-cost?v=1 --json").json();
    for id in ["cost", "best", "dead"] {
        let metrics = run["readout"].as_array().expect("metrics");
        let metric = metrics.iter().find(|metric| metric["id"] == id).expect(id);
        let text: f64 =
            metric["text"].as_str().and_then(|text| text.parse().ok()).expect("a number");
        let error = (metric["value"].as_f64().expect("a number") / text - 1.0).abs();
        assert!(error > 0.0 && error < 0.05, "{metric}");
    }
}
