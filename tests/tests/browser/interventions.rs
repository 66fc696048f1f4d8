//! Interventions made with the pointer.

use crate::reader::Reader;
use serde_json::json;
use suite::browser::key;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_loop_drawn_around_replicas_partitions_them() {
    let reader = Reader::on_desktop("cap/?part=none&t=0.5");
    reader.wait_for_targets();
    let ((dx, dy), (ex, ey)) = (reader.centre_of("Replica D"), reader.centre_of("Replica E"));
    // The loop is a rectangle around the line from D to E.
    let scale = 36.0 / ((ex - dx) * (ex - dx) + (ey - dy) * (ey - dy)).sqrt();
    let (x, y) = ((ex - dx) * scale, (ey - dy) * scale);
    let lasso = [
        (dx - x - y, dy - y + x),
        (dx - x + y, dy - y - x),
        (ex + x + y, ey + y - x),
        (ex + x - y, ey + y + x),
        (dx - y, dy + x),
    ];
    reader.drag(&lasso);
    assert_eq!(reader.interventions(), ["partition D and E from the others"]);

    // An empty loop shows a hint and adds no intervention.
    let corner = "const { x, y } = document.querySelector('.area canvas').getBoundingClientRect(); \
                  return [x + 10, y + 10]";
    let corner = reader.run(corner, &[]);
    let [x, y] = [0, 1].map(|axis| corner[axis].as_f64().expect("a coordinate"));
    let empty_lasso = [(x, y), (x + 40.0, y), (x + 40.0, y + 40.0), (x, y + 40.0)];
    reader.drag(&empty_lasso);
    reader.wait_for_text(".say", "must enclose some of the nodes");
    assert_eq!(reader.interventions().len(), 1);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_replica_is_crashed_and_restarted_from_its_menu() {
    let reader = Reader::on_desktop("cap/?mode=cp&part=none&t=1");
    reader.wait_for_targets();
    reader.choose_from_menu("Replica A", "Crash A");
    reader.wait_for_text(".say", "crash A");
    reader.wait_for("a crashed replica", "return document.querySelector('[aria-label*=crashed]')");
    reader.seek(1.5);
    reader.choose_from_menu("Replica A", "Restart A without its disk");
    assert_eq!(reader.interventions(), ["crash A", "restart A without its disk"]);
    // Dismissing a menu changes nothing, and restores the focus.
    reader.press_named("Replica B");
    reader.wait_for_text(".menu", "Crash B");
    // The last item of the first level reveals the other items, and gives them the focus.
    assert_eq!(reader.count(".menu button"), 4);
    (0..3).for_each(|_| reader.press(key::DOWN));
    reader.press(key::ENTER);
    reader.wait_for_text(".menu", "Show the causes");
    reader.wait_for("the focus", "return document.activeElement.matches('.menu hr + button')");
    reader.press(key::ESCAPE);
    reader.wait_for("no menu", "return !document.querySelector('.menu')");
    let focus = reader.run("return document.activeElement.ariaLabel", &[]);
    assert!(focus.as_str().is_some_and(|label| label.starts_with("Replica B")), "{focus}");
    assert_eq!(reader.interventions().len(), 2);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_click_cuts_a_link_or_drops_a_message() {
    let reader = Reader::on_desktop("cap/?part=none&t=0.5");
    // The legend loads last, and shrinks the picture.
    reader.wait_for("the legend", "return document.querySelector('.legend')");
    let link = reader.hover_over("Link B to E").expect("a link");
    reader.drag(&[link]);
    reader.wait_for_text(".menu", "Link B to E");
    reader.press_named("Cut the link between B and E");
    assert_eq!(reader.interventions(), ["cut the link between B and E"]);

    // Step forward until a message is in flight, then drop that message.
    let step = || {
        reader.press_named("Step forward one event");
        // The picture of that moment is painted in the next frame.
        let painted = "return new Promise((done) => \
                       requestAnimationFrame(() => requestAnimationFrame(() => done(true))))";
        reader.run_async(painted, &[]);
        // A message that has just been sent may lie under the button of its sender.
        let uncovered = "const [x, y] = arguments; \
                         return [-1, 1].every(by => \
                           document.elementFromPoint(x + by, y + by)?.matches('canvas'))";
        let position = reader.hover_over_containing(", due");
        position.filter(|(x, y)| reader.run(uncovered, &[json!(x), json!(y)]) == json!(true))
    };
    let message = (0..40).find_map(|_| step()).expect("a message");
    reader.drag(&[message]);
    reader.wait_for_text(".menu", "Drop message");
    reader.press_named("Drop message");
    assert_eq!(reader.interventions().len(), 2);
    assert!(reader.interventions()[1].starts_with("drop message"), "{:?}", reader.interventions());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_change_in_the_picture_is_undone() {
    let reader = Reader::on_desktop("guarantees/?chain=gateway,cache,store&t=1");
    let wait_for_chain = |chain| {
        reader.wait_for(chain, &format!("return location.search.includes('chain={chain}&t=')"))
    };
    reader.choose_from_menu("Cache 1, caches for 500 ms", "Remove cache 1");
    wait_for_chain("gateway,store");
    reader.press_named("Undo");
    wait_for_chain("gateway,cache,store");
}
