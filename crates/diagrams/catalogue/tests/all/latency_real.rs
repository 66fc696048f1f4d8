//! The latencies of real servers in the tab "All levels".

use crate::helpers::open;
use figure::Frame;
use scene::Scene;

/// Returns the labels of the points.
fn points(query: &str) -> Vec<String> {
    let (mut figure, mut scene) = (open(&format!("latency?len=2s&{query}")), Scene::default());
    let view = figure.entry().view_index(Some("costs")).expect("a view");
    figure.draw(Frame { width: 900.0, height: 420.0, view, zoom: 1.0 }, &mut scene);
    scene.hits.into_iter().filter(|hit| hit.symbol == "real").map(|hit| hit.label).collect()
}

#[test]
fn the_points_are_the_recorded_latencies_of_the_readers_region() {
    let record = &content::databases::catalogue().real;
    let read = record.latencies.iter().find(|it| it.product == "etcd").expect("a measurement");
    for (query, region) in [("from=iad", 0), ("from=dub", 1), ("in=dub.iad.sin&lead=iad", 2)] {
        let (points, value) =
            (points(query), format!("emulated delays: {} ms", read.minima_ms[region]));
        assert_eq!(points.len(), 8, "{points:?}");
        assert!(points.iter().any(|it| it.contains("etcd") && it.ends_with(&value)), "{points:?}");
    }
}

#[test]
fn another_placement_or_network_has_no_points() {
    let placements =
        ["lead=dub", "from=lon", "in=iad.dub.tyo", "in=iad.dub.sin.tyo&from=sin", "move=on"];
    for query in
        placements.into_iter().chain(["net=continents", "scale=200", "jitter=5%", "loss=5%"])
    {
        assert_eq!(points(query), [""; 0], "{query}");
    }
}
