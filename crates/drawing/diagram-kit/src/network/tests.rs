//! The looks of faults, on a triangle with A and B on the left and C on the right.

use super::*;
use crate::cast::{Fill, Side};
use figure::RunTarget;
use scene::{Item, Playback, Point, Shape};
use scene_checks::Validate;
use sim::LossReason::{self, Cut, Down, Random};

const PLACES: [(f32, f32); 3] = [(100.0, 60.0), (100.0, 240.0), (400.0, 150.0)];
const AROUND_C: &[(u8, u8)] = &[(0, 2), (2, 0), (1, 2), (2, 1)];

fn actor(index: u8) -> Actor {
    let (id, (x, y)) = (NodeId(index), PLACES[usize::from(index)]);
    let body = Body::Node(NodeBody {
        at: Point::new(x, y),
        radius: 20.0,
        captions: vec![id.to_string()],
        side: Side::Below,
        value: Value::new("1", Fill::Hollow),
        status: if index == 1 { Status::Crashed } else { Status::Running },
        was_down: false,
        is_leader: false,
    });
    let (name, target) = (id.to_string(), RunTarget::Process(&id.to_string()).into());
    Actor { id, target, label: name.clone(), name, symbol: "replica", body }
}

/// Returns a message from A to C that is in flight for 10 ms.
fn message(id: u32, sent_ms: u64, loss: Option<LossReason>, role: Role) -> Transit {
    let (sent, ended) = (Time::ms(sent_ms), Time::ms(sent_ms + 10));
    Transit { id, ends: (NodeId(0), NodeId(2)), sent, ended, loss, role, symbol: "write" }
}

/// Draws the network at 500 ms. Its links last changed at 100 ms.
fn draw(blocked: &[(u8, u8)], messages: &[Transit]) -> Scene {
    draw_with(blocked, messages, Playback::PAUSED)
}

fn draw_with(blocked: &[(u8, u8)], messages: &[Transit], play: Playback<'_>) -> Scene {
    let mut scene = Scene::default();
    scene.clear(500.0, 300.0);
    let network = Network {
        now: Time::ms(500),
        area: scene.bounds(),
        actors: (0..3).map(actor).collect(),
        links: vec![(NodeId(0), NodeId(2)), (NodeId(1), NodeId(2))],
        is_blocked: &|from, to| blocked.contains(&(from.0, to.0)),
        changed_at: Time::ms(100),
        messages: messages.to_vec(),
        token: &|_| Value::new("2", Fill::Solid),
        names_partition: true,
        is_main_run: true,
        play,
    };
    network.draw(&mut scene, &mut |_| {});
    assert_eq!(scene.validate(), Ok(()));
    scene
}

fn symbol_of<'a>(scene: &'a Scene, target: &str) -> Option<&'a str> {
    scene.hits.iter().find(|hit| hit.target.as_str() == target).map(|hit| hit.symbol)
}

#[test]
fn a_partition_is_a_boundary_and_other_faults_are_on_their_links() {
    let symbols = |blocked| {
        let scene = draw(blocked, &[]);
        ["cut", "l:AB", "l:AC"].map(|target| symbol_of(&scene, target).unwrap_or("none").to_owned())
    };
    assert_eq!(symbols(&[]), ["none", "none", "link"]);
    assert_eq!(symbols(AROUND_C), ["cut", "none", ""]);
    assert_eq!(symbols(&[(0, 1)]), ["none", "one-way", "link"]);
    assert_eq!(symbols(&[(0, 2), (2, 0)]), ["none", "none", "cut"]);
    assert_eq!(symbols(&[(0, 2), (1, 2)]), ["cut", "none", "one-way"]);
}

#[test]
fn a_one_way_link_points_in_the_direction_that_works() {
    let tip = |item: &Item| match item {
        Item::Mark { at, shape: Shape::Arrow, .. } => Some(at.y < 150.0),
        _ => None,
    };
    let points_at_a = |blocked| draw(blocked, &[]).items.iter().find_map(tip);
    assert_eq!([points_at_a(&[(0, 1)]), points_at_a(&[(1, 0)])], [Some(true), Some(false)]);
}

#[test]
fn a_loss_stays_only_while_it_describes_the_present() {
    let is_drawn =
        |blocked, messages: &[Transit]| symbol_of(&draw(blocked, messages), "m:1").is_some();
    let lost = |sent, role| message(1, sent, Some(Random), role);
    assert!(is_drawn(&[], &[lost(480, Role::Routine)]));
    assert!(!is_drawn(&[], &[lost(200, Role::Routine)]), "an old routine loss");
    assert!(is_drawn(&[], &[lost(200, Role::Followed)]));
    assert!(!is_drawn(&[], &[lost(95, Role::Followed)]), "a loss from before the heal");
    assert!(!is_drawn(&[], &[lost(200, Role::Followed), message(2, 300, None, Role::Followed)]));
    assert!(is_drawn(AROUND_C, &[lost(200, Role::Watched)]));
    assert!(!is_drawn(AROUND_C, &[lost(480, Role::Routine)]), "the zigzag explains it");
    assert!(!is_drawn(&[], &[lost(600, Role::Followed)]), "a message from the future");
}

#[test]
fn a_blocked_message_stops_before_the_boundary() {
    let scene = draw(AROUND_C, &[message(1, 200, Some(Cut), Role::Watched)]);
    let cross = scene.hits.iter().find(|hit| hit.target.as_str() == "m:1").expect("a loss").rect;
    assert!((225.0..250.0).contains(&cross.center().x), "{cross:?}");
}

#[test]
fn the_place_and_the_name_of_a_cross_follow_from_its_reason() {
    let cross = |to, reason| {
        let lost = message(1, 480, Some(reason), Role::Watched);
        let scene = draw(&[], &[Transit { ends: (NodeId(2), NodeId(to)), ..lost }]);
        let hit = scene.hits.iter().find(|hit| hit.target.as_str() == "m:1").expect("a loss");
        (hit.rect.center().x < 170.0, hit.label.to_string())
    };
    // A has restarted since, and B is down now. Neither fact changes the reason.
    assert_eq!(cross(0, Down), (true, "message not received: its receiver was down".into()));
    assert_eq!(cross(1, Random), (false, "message lost".into()));
}

#[test]
fn the_painter_records_the_time_the_values_and_the_crashes() {
    let networks = std::cell::RefCell::default();
    draw_with(&[], &[], Playback { networks: Some(&networks), ..Playback::PAUSED });
    let [network] = &networks.into_inner()[..] else { panic!("not one network") };
    let nodes: Vec<_> = network.nodes.iter().map(|it| (&*it.value, it.is_crashed)).collect();
    assert_eq!((network.at, nodes), (500_000, vec![("1", false), ("1", true), ("1", false)]));
}
