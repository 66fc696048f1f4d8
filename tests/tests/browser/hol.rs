//! The `hol` diagram: dropping a packet, typing values and running a sweep.

use crate::reader::Reader;
use suite::browser::{Screen, Theme};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_dropped_packet_blocks_only_tcp_streams_and_is_stored_in_the_link() {
    let reader = Reader::on_desktop("hol/?loss=0%&t=0.55");
    reader.wait_for_verdict("TCP: no stream blocks another");
    let packet = reader.hover_over("Packet 21 (stream 1)").expect("a packet");
    reader.drag(&[packet]);
    reader.wait_for("the link", "return location.search.includes('ev=d20@0.55')");
    assert_eq!(reader.interventions(), ["drop packet 21"]);
    reader.seek(0.7);
    reader.wait_for_verdict("TCP: streams block each other");
    reader.wait_for_verdict("QUIC: no stream blocks another");
    // Blocked frames already count as late.
    reader.wait_for_metric("TCP, late frames", "Number(value) > 10");
    reader.assert_no_errors("with a packet dropped");

    reader.reload();
    reader.wait_for_figure();
    assert_eq!(reader.interventions(), ["drop packet 21"]);

    reader.open_run("hol/?loss=0%&ev=d20@0.45&t=0.7&view=charts");
    reader.hover_over("Stream 2 over TCP:").expect("a point of the chart");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn values_out_of_range_are_clamped_in_fields_and_links() {
    let reader = Reader::on_desktop("hol/?t=0.5");
    assert_eq!(reader.type_param("message loss", "90%"), "30 %");
    reader.wait_for_text(".error", "it was set to 30 %");
    reader.open_run("hol/?n=1e12&k=99");
    reader.wait_for_text("main", "it was set to 4000");
    reader.wait_for_text("main", "it was set to 12");
    reader.assert_no_errors("with a link whose values are out of range");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_sweep_charts_measurements_beside_the_closed_form_and_can_be_cancelled() {
    let reader = Reader::without_motion("hol/?n=30");
    reader.press_named("Sweep over many runs");
    reader.wait_for_text(".sweep .count", "5 settings, 40 seeds each");
    reader.press_named("Start the sweep");
    reader.wait_for_text(".sweep .count", "200 runs completed.");
    // Each transport has five points. The prediction is a dashed line without points.
    reader.wait_for("a plot", "return document.querySelectorAll('.sweep svg a').length === 10");
    reader.wait_for_text(".sweep caption", "completion time, s");
    reader.wait_for_text(".sweep thead", "completion time, predicted: mean");
    // Focusing a legend entry dims the other series.
    let opacities = "const plot = document.querySelector('.sweep svg.bv'); \
               plot.querySelector('[data-target=\"key:0:0\"]').focus(); \
               return [0, 1].map(at => getComputedStyle(plot.querySelector(`.k0-${at}`)).opacity)";
    assert_eq!(reader.run(opacities, &[]), serde_json::json!(["1", "0.2"]));
    reader.assert_no_errors("with a chart of the diagram");
    reader.set_field("Show", "stalled");
    reader.wait_for_text(".sweep caption", "late frames, %");

    reader.set_field("Seeds per setting", "20000");
    reader.press_named("Start the sweep");
    // Check `max` too, because the bar is still full from the previous sweep.
    let has_progress = "const bar = document.querySelector('.sweep progress'); \
               return bar.checkVisibility() && bar.max === 100000 && bar.value >= 4";
    reader.wait_for("progress", has_progress);
    reader.press_named("Cancel");
    reader.wait_for_text(".sweep .count", "of 100000 runs.");
    reader.wait_for("its rows", "return document.querySelectorAll('.sweep tbody tr').length === 5");
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn hovering_over_or_focusing_a_legend_entry_highlights_its_series() {
    let reader = Reader::on_desktop("hol/?loss=0%&ev=d20@0&t=0.7&view=charts");
    let unhighlighted = reader.picture_hash();
    reader.hover_over("TCP: ").expect("a legend entry");
    reader.wait_for_picture_change(&unhighlighted);
    let leave_picture =
        "document.querySelector('.area').dispatchEvent(new PointerEvent('pointerleave'))";
    reader.run(leave_picture, &[]);
    reader.wait_for_picture(&unhighlighted);
    // The picture's first target is TCP's entry in the first legend.
    reader.press('1');
    reader.wait_for_text(".tip", "TCP: ");
    reader.wait_for_picture_change(&unhighlighted);
    let tcp = reader.picture_hash();
    reader.press('2');
    reader.wait_for_text(".tip", "QUIC: ");
    reader.wait_for_picture_change(&tcp);
    reader.assert_no_errors("with a highlighted series");
    reader.run("document.activeElement.blur()", &[]);
    reader.wait_for_picture(&unhighlighted);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn on_a_phone_the_charts_are_a_view_of_their_own() {
    let reader = Reader::new(Screen::PHONE, Theme::Dark, "hol/?loss=0%&ev=d20@0&t=0.7");
    let lanes = reader.picture_hash();
    reader.press_named("Charts");
    reader.wait_for_picture_change(&lanes);
    // A tap on a legend entry highlights its series and shows its tooltip.
    let charts = reader.picture_hash();
    reader.tap(".hits button");
    reader.wait_for_text(".tip", "TCP: ");
    reader.wait_for_picture_change(&charts);
    let overflow = "return document.documentElement.scrollWidth - innerWidth";
    assert!(reader.number(overflow) <= 0.0, "the page scrolls sideways");
    reader.assert_no_errors("with the charts");
}
