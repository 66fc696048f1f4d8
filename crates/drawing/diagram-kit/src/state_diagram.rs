//! The parts of a state diagram: boxes for states, labelled arrows, and tokens that glide from one
//! box to the next.

mod lifecycle;

pub use lifecycle::{Lifecycle, LifecycleState, LifecycleTarget};
use machine::Time;
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// The distance between an arrow and its label, and between a box and its text.
const GAP: f32 = 5.0;
/// The number of bisections that find the time at which a token moves.
const BISECTIONS: usize = 8;

/// Writes a state's name and description at the top of its box, and returns the rest of the box.
pub fn label_state(
    scene: &mut Scene,
    rect: Rect,
    (name, descriptions): (&str, &[&str]),
    style: TextStyle,
) -> Rect {
    let (line_height, style) = (style.font.line_height(), style.middle());
    let (title, rest) = rect.inset(2.0, GAP).split_top(line_height);
    let (description, rest) = rest.split_top(line_height);
    scene.fit_text(title, &[name], style.bold());
    scene.fit_text(description.inset(5.0, 0.0), descriptions, style);
    rest
}

/// Draws an arrow through `points`.
pub fn draw_arrow(scene: &mut Scene, points: &[Point], color: Color) {
    let &[.., before, tip] = points else { return };
    let shaft = points[..points.len() - 1].iter().copied().chain([tip.toward(before, 4.0)]);
    scene.path().polyline(shaft).draw(Style::stroke(color, 1.75));
    scene.arrow_head(before, tip, 5.5, Style::fill(color));
}

/// Draws a labelled arrow between two boxes that are side by side or above each other, and returns
/// the area of both. A positive `shift` moves the arrow down or right, and puts its label on that
/// side. The arrow has the colour of the label.
pub fn draw_transition(
    scene: &mut Scene,
    (from, to): (Rect, Rect),
    shift: f32,
    wordings: &[&str],
    style: TextStyle,
) -> Rect {
    let is_level = (from.center().y - to.center().y).abs() < 1.0;
    let (dx, dy) = if is_level { (0.0, shift) } else { (shift, 0.0) };
    let [tail, tip] =
        [from.nearest(to.center()), to.nearest(from.center())].map(|at| at.offset(dx, dy));
    draw_arrow(scene, &[tail, tip], style.color);
    let shaft = Rect::around(tail, 4.0, 4.0).union(Rect::around(tip, 4.0, 4.0));
    let label = if is_level {
        let (x, w) = (tail.x.min(tip.x) + 0.07 * tail.distance(tip), 0.86 * tail.distance(tip));
        let needed = style.font.wrapped_height(wordings[0], w);
        let h = needed.min(from.h.max(to.h) / 2.0);
        let y = if shift > 0.0 { tail.y + GAP } else { tail.y - GAP - h };
        scene.fit_text(Rect::new(x, y, w, h), wordings, style.middle())
    } else {
        let w = (from.w.max(to.w) / 2.0).max(0.0);
        let (x, style) =
            if shift > 0.0 { (tail.x + GAP, style) } else { (tail.x - GAP - w, style.end()) };
        scene.fit_text(Rect::new(x, tail.y.min(tip.y), w, tail.distance(tip)), wordings, style)
    };
    shaft.union(label)
}

/// Returns the position of a token whose `place` changes in steps. The token sets off up to
/// `duration` before each change, so that it has arrived if playback pauses at the change.
pub fn glide(now: Time, duration: Time, place: &dyn Fn(Time) -> Point) -> Point {
    let here = place(now);
    // Returns the time nearest to `now`, on the way to `far`, at which the place is another.
    let change_toward = |mut far: Time| {
        let mut near = now;
        for _ in 0..BISECTIONS {
            let middle = Time::us(near.as_us().midpoint(far.as_us()));
            *(if place(middle) == here { &mut near } else { &mut far }) = middle;
        }
        far
    };
    if place(now + duration) == here {
        return here;
    }
    let arrival = change_toward(now + duration);
    let departure = change_toward(arrival.saturating_sub(duration).min(now));
    here.lerp(place(arrival), super::cast::progress(departure, arrival, now))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_at_its_new_place_at_each_change_and_moves_steadily_before() {
        let place = |at| {
            let changes = [100, 110].into_iter().filter(|ms| Time::ms(*ms) <= at).count();
            Point::new(100.0 * changes as f32, 0.0)
        };
        for (ms, expected) in [(50, 0.0), (80, 50.0), (100, 100.0), (105, 150.0), (110, 200.0)] {
            let found = glide(Time::ms(ms), Time::ms(40), &place).x;
            assert!((found - expected).abs() < 2.0, "{found} at {ms} ms");
        }
    }
}
