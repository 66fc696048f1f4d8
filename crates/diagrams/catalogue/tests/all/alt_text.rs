//! The alt text of a picture, and the accessible names of its objects.

use crate::helpers::{finish, open};
use figure::{Frame, alt_text};
use machine::Time;
use scene::Scene;

const STALE_READ: &str = "cap?mode=ap&copies=5&pace=manual&values=ordered&clients=2&part=none\
    &sync=0&lat=40ms&len=3s&ev=ic1-1@0.6,pCD@0.85,ic1-1@0.95,ic2-0@1.25,h@2.2&names=D:Oslo";

#[test]
fn the_texts_name_stale_values_and_the_sides_of_a_partition_while_they_last() {
    let mut figure = open(STALE_READ);
    finish(&mut figure);
    let mut texts_at = |ms| {
        figure.seek(Time::ms(ms));
        let mut scene = Scene::default();
        figure.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
        let replica = scene.hits.iter().find(|hit| hit.focusable && hit.target.as_str() == "n:C");
        let [whole, asking] = [true, false].map(|result| alt_text(&figure, 0, result));
        (replica.expect("C").label.clone(), whole, asking)
    };
    let (label, whole, asking) = texts_at(1_420);
    assert!(label.ends_with(", stale, side of the partition: C, Oslo"), "{label}");
    let state = "The cluster at 1.42 s. Sides of the partition: A, B, E; C, Oslo. \
                 Stale values at: C, Oslo. ";
    assert!(asking.starts_with(state) && asking.len() > state.len(), "{asking}");
    assert_eq!(whole, format!("{asking} Result: A read was stale."));

    let (label, whole, _) = texts_at(800);
    for text in [label, whole] {
        assert!(!text.contains("partition:") && !text.to_lowercase().contains("stale"), "{text}");
    }
}
