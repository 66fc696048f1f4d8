//! Measures how the computing time of each diagram grows when its run is four times as long.

use std::time::Instant;

/// Busy runs of each diagram, and their shorter length, which takes the place of `#`.
const RUNS: &[(&str, u32)] = &[
    ("flp-triangle?v=1&lat=2ms&len=#s", 15),
    ("bivalence?v=1&player=adversary&len=#", 500),
    ("cap?v=1&mode=cp&rate=50&crash=30&loss=5%&len=#s", 150),
    ("cap?v=1&mode=ap&merge=lww&rate=50&crash=30&loss=5%&len=#s", 300),
    ("pacelc?v=1&rate=100&len=#s", 100),
    ("evidence?v=1&check=storage&rate=100&len=#s", 150),
    ("guarantees?v=1&part=none&rate=100&clients=8&len=#s", 60),
    ("guarantees?v=1&chain=router:2:3,serializable,serializable&keys=2&rate=60&len=#s", 30),
    ("modes?v=1&part=none&timeout=30ms&tries=5&budget=10%&rate=60&len=#s", 100),
    ("latency?v=1&level=bounded&rate=100&len=#s", 150),
    ("guardian?v=1&rate=100&len=#s", 150),
    ("quorums?v=1&rate=100&len=#s", 150),
    ("hol?v=1&loss=5%&n=#", 1_000),
    ("partitions?v=1&len=#s", 150),
    ("evidence-cost?v=1&rate=1000&life=#s", 10),
    ("layers?v=1&show=chain&n=100&len=#", 100),
    ("frontier?v=1&rate=100&len=#s", 150),
];

fn main() {
    let mut worst = 0.0_f64;
    for (link, length) in RUNS {
        let [short, long] = [1, 4].map(|times| link.replace('#', &(times * length).to_string()));
        // The fastest of several alternating runs is the one that other processes disturbed least.
        let (short, long) = (0..5).fold((f64::MAX, f64::MAX), |fastest, _| {
            (fastest.0.min(seconds(&short)), fastest.1.min(seconds(&long)))
        });
        println!("{:>5.1} times the time ({:.0} ms at first)  {link}", long / short, short * 1e3);
        worst = worst.max(long / short);
    }
    let name = "four times the run, worst diagram";
    println!("{}", serde_json::json!({ "name": name, "value": worst, "unit": "times" }));
}

/// The time to compute, check and report a run, and to list its history. Auxiliary runs are left
/// out, because their fixed cost would hide the growth.
fn seconds(link: &str) -> f64 {
    let start = Instant::now();
    let (mut figure, warnings) = lab::open::link(link).expect("a diagram");
    assert_eq!(warnings, [], "{link}");
    while figure.work(figure::image::SLICE) {}
    figure.seek(figure.end());
    std::hint::black_box((figure.report(), figure.history()));
    start.elapsed().as_secs_f64()
}
