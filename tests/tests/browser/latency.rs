//! The `latency` diagram: placing replicas in regions, and inspecting the latency of a read.

use crate::reader::Reader;
use suite::browser::{Screen, Theme};
use suite::site;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_lease_read_waits_only_for_the_leader() {
    let reader = Reader::on_desktop("latency/?level=lease&view=map");
    reader.wait_for_targets();
    reader.seek(6.0);
    // A read takes one round trip from Singapore to the leader in Virginia.
    reader.wait_for_metric("your reads, p50", "value === '226.0'");
    reader.wait_for_metric("predicted read latency", "value === '226.0'");
    reader.hover_over("Your last request waited for this message").expect("a path on the map");

    // A crash of the follower in Dublin does not change the latency.
    reader.choose_from_menu("Replica B", "Crash B");
    reader.seek(12.0);
    reader.wait_for_metric("your reads, p50", "value === '226.0'");
    reader.press_named("Undo: crash B");

    // A read in the leader's own region is almost immediate.
    reader.choose_from_menu("Replica C", "Move the leader to Singapore");
    reader.seek(6.0);
    reader.wait_for_metric("your reads, p50", "value === '1.0'");
    reader.assert_no_errors("with another leader");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn regions_are_picked_on_the_map_and_the_copied_link_has_them() {
    let sender = Reader::on_desktop("latency/?level=index&view=map");
    sender.wait_for_targets();
    sender.pause();
    sender.choose_from_menu("Tokyo: no replica", "Add a replica in Tokyo");
    sender.wait_for("four regions", "return location.search.includes('in=iad.dub.sin.tyo')");
    sender.choose_from_menu("Replica A", "Remove the replica from Virginia");
    sender.wait_for("three regions", "return location.search.includes('in=dub.sin.tyo')");
    sender.press_named("All levels");
    // The colon selects the row of the chart. A metric has the same name without it.
    sender.press_named("linearizable by quorums:");
    sender.seek(3.0);
    sender.wait_for_verdict("linearizable");

    drop(sender.clipboard());
    sender.press_named("Share");
    sender.wait_for_text("dialog", "HTML element");
    sender.press_named("Copy: Link");
    sender.wait_for_text("dialog", "Copied");
    let link = sender.clipboard();
    let path = link.strip_prefix(site::url()).expect("a link to this site");
    assert!(path.starts_with("latency/?v=2&level=abd&in=dub.sin.tyo&t=3&fp="), "{path}");
    let receiver = Reader::new(Screen::PHONE, Theme::Dark, path);
    assert_eq!(receiver.run_hash(), sender.run_hash());
    receiver.assert_no_errors("on a phone");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn round_trips_are_pasted_and_a_bad_cell_is_named() {
    let reader = Reader::on_desktop("latency/?len=8s");
    reader.pause();
    reader.fill_paste_box("\tOslo\tRome\tDelhi\nOslo\t1\nRome\tfar\t1\nDelhi\t140\t120\t1");
    reader.wait_for_text(".samples", "\"far\"");
    reader.fill_paste_box("\tOslo\tRome\tDelhi\nOslo\t1\nRome\t41\t1\nDelhi\t140\t120\t1");
    reader.wait_for_text(".samples", "3 regions");
    reader.wait_for_text(".preview table", "140");
    reader.wait_for("an unchanged link", "return !location.search.includes('rtt=')");
    reader.apply_paste_box();
    reader.seek(6.0);
    // A read needs two round trips: from Delhi to the leader in Oslo, and from Oslo to Rome.
    reader.wait_for_metric("your reads, p50", "value === '182.0'");
    reader.wait_for(
        "the round trips in the link",
        "return location.search.includes('rtt=Oslo,Rome,41')",
    );
    reader.reload();
    reader.wait_for_figure();
    reader.wait_for_metric("predicted read latency", "value === '182.0'");
    reader.assert_no_errors("with custom round trips");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn regions_of_a_large_table_are_ticked_before_they_are_used() {
    let reader = Reader::new(Screen::PHONE, Theme::Dark, "latency/");
    reader.pause();
    let pairs = (0..20).flat_map(|to| (0..to).map(move |from| (from, to)));
    let lines: Vec<_> = pairs.map(|(from, to)| format!("r{from},r{to},{}", from + to)).collect();
    reader.fill_paste_box(&lines.join("\n"));
    reader.wait_for_text(".samples", "Tick 2 to 15 regions");
    let tick = "for (const label of document.querySelectorAll('.preview fieldset label')) \
                if (['r1', 'r17', 'r19'].includes(label.textContent)) label.click()";
    reader.run(tick, &[]);
    reader.wait_for_text(".preview table", "36");
    reader.assert_no_errors("with a preview");
    reader.apply_paste_box();
    reader.wait_for("the link", "return location.search.includes('rtt=r1,r17,18,r19,20,36')");
}
