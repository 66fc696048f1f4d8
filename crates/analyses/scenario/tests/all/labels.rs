//! On a phone, each label of a sequence stays with its arrow or its lane, and labels keep their order.

use crate::{compiled, replay};
use figure::sketch::{Look, Sketch};
use figure::{Figure, Frame};
use machine::Time;
use scene::metrics::text_width;
use scene::{Color, Item, Point, Rect, Scene};

/// Returns a view at the moment on which its figure rests, at the height that it needs.
pub fn resting_picture(figure: &mut Figure, view: usize, width: f32) -> Scene {
    let cycle = figure.cycle(view);
    figure.seek(cycle.time_after(cycle.duration_ms()));
    picture(figure, view, width)
}

/// Returns a view at the playhead.
pub fn picture(figure: &mut Figure, view: usize, width: f32) -> Scene {
    let (height, mut scene) = (figure.needed_height(view, width).unwrap(), Scene::default());
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    scene
}

/// Returns each text with its box. The lines of a wrapped text are joined.
pub fn labels(scene: &Scene) -> Vec<(String, Rect)> {
    let (mut labels, mut previous) = (Vec::<(String, Rect)>::new(), None::<(Point, bool)>);
    for item in &scene.items {
        let Item::Text { text, at, font, .. } = item else { continue };
        let rect = Rect::around(at.offset(0.0, -4.5), text_width(text, *font) / 2.0, 6.0);
        let continues = previous.replace((*at, font.bold)).is_some_and(|(above, is_bold)| {
            is_bold == font.bold && above.offset(0.0, 15.0).distance(*at) < 0.1
        });
        match labels.last_mut().filter(|_| continues) {
            Some(label) => *label = (format!("{} {text}", label.0), label.1.union(rect)),
            None => labels.push((text.to_string(), rect)),
        }
    }
    labels
}

struct Picture<'a> {
    sketch: &'a Sketch,
    scene: &'a Scene,
    labels: Vec<(String, Rect)>,
}

impl Picture<'_> {
    fn lane(&self, actor: usize) -> Option<f32> {
        let target = &self.sketch.actors[actor].target;
        self.scene.hits.iter().find(|hit| hit.target == *target).map(|hit| hit.rect.center().x)
    }

    /// Returns the label with this text that is nearest to an actor's event, if one is near.
    fn label_at(&self, text: &str, actor: usize, at: Time) -> Option<Rect> {
        let band = self.scene.time_bands.iter().find(|(time, _)| *time == at.as_us());
        let event = Point::new(self.lane(actor)?, band.map_or(40.0, |(_, it)| it.center().y));
        let rects = self.labels.iter().filter(|it| it.0 == text).map(|it| it.1);
        let nearest = rects.min_by_key(|it| it.distance(event) as u32);
        nearest.filter(|it| it.distance(event) < 70.0)
    }

    /// Returns the remarks and the states that are at another lane, or in the wrong order.
    fn lane_faults(&self) -> Vec<String> {
        let mut faults = Vec::new();
        for (index, actor) in self.sketch.actors.iter().enumerate() {
            let Some(own) = self.lane(index) else { continue };
            let others = (0..self.sketch.actors.len()).filter(|it| *it != index);
            let others = Vec::from_iter(others.filter_map(|it| self.lane(it)));
            let mut old = &Look::default();
            for (at, look) in &actor.looks {
                let remark = look.remark.as_ref().filter(|_| look.remark != old.remark);
                let state = Some(&look.state).filter(|it| **it != old.state);
                let texts = [remark.map(|it| &it.0), state];
                let rects = texts.map(|text| self.label_at(text?, index, *at));
                for rect in rects.into_iter().flatten() {
                    let from_center = |x: f32| (rect.center().x - x).abs();
                    let is_rival = |x: &f32| {
                        (rect.x - 13.0..rect.right() + 13.0).contains(x)
                            && from_center(*x) < 2.0 * from_center(own)
                    };
                    if others.iter().any(is_rival) {
                        faults.push(format!("{texts:?} leaves the lane of {}", actor.name));
                    }
                }
                if matches!(rects, [Some(remark), Some(state)] if state.y < remark.y) {
                    faults.push(format!("{texts:?} are in the wrong order"));
                }
                old = look;
            }
        }
        faults
    }

    /// Returns the messages' labels that are nearest to another arrow, or directly below another label.
    fn arrow_faults(&self) -> Vec<String> {
        let names = |text: &str, contents: &str| text.split(" (").next() == Some(contents);
        let messages = &self.sketch.messages;
        let arrows = Vec::from_iter(self.scene.hits.iter().filter_map(|hit| {
            Some((&*messages.iter().find(|it| it.target == hit.target)?.contents, hit.line?))
        }));
        let is_of_arrow = |it: &&(String, Rect)| {
            let lanes = (0..self.sketch.actors.len()).filter_map(|actor| self.lane(actor));
            // A value in a circle on a lane may have the same word as a message.
            arrows.iter().any(|(contents, _)| names(&it.0, contents))
                && lanes.into_iter().all(|x| (it.1.center().x - x).abs() > 0.1)
        };
        let labels = Vec::from_iter(self.labels.iter().filter(is_of_arrow));
        let mut faults = Vec::new();
        for (text, rect) in &labels {
            let distance = |(from, to): (Point, Point)| rect.center().distance_to_line(from, to);
            let own = arrows.iter().filter(|it| names(text, it.0)).map(|it| distance(it.1));
            let own = own.fold(f32::MAX, f32::min);
            if arrows.iter().any(|it| distance(it.1) < own - 1.0) {
                faults.push(format!("{text:?} is nearer to another arrow"));
            }
            let below = labels.iter().filter(|it| it.1.y > rect.y);
            for (other, place) in below.filter(|it| it.1.overlaps(rect.inset(0.0, -28.0))) {
                let separates = |(from, to): (Point, Point)| {
                    let side = |at: Point| {
                        (at.x - from.x) * (to.y - from.y) - (at.y - from.y) * (to.x - from.x)
                    };
                    side(rect.center()) * side(place.center()) < 0.0
                };
                if !arrows.iter().any(|it| separates(it.1) && distance(it.1) < 60.0) {
                    faults.push(format!("{text:?} is stacked on {other:?}"));
                }
            }
        }
        faults
    }
}

fn assert_clear_on_a_phone(texts: impl Iterator<Item = String>) {
    let (mut faults, mut count) = (Vec::new(), 0);
    for text in texts {
        let mut figure = replay(&compiled(&text).link);
        let view = figure.entry().sequence_view().expect("a sequence");
        let scene = resting_picture(&mut figure, view, 360.0);
        let Ok(sheet) = figure.sheet() else { continue };
        let picture = Picture { sketch: &sheet.runs[0].1, scene: &scene, labels: labels(&scene) };
        let mut found = [picture.lane_faults(), picture.arrow_faults()].concat();
        found.extend(scene.unfitted.iter().map(|it| format!("{it:?}")));
        faults.extend((!found.is_empty()).then(|| format!("{text}{}\n", found.join("\n"))));
        count += 1;
    }
    assert!(count > 5 && faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn no_label_of_a_textbook_figure_is_astray() {
    let files = std::fs::read_dir("tests/figures").expect("the folder");
    assert_clear_on_a_phone(files.map(|it| std::fs::read_to_string(it.unwrap().path()).unwrap()));
}

#[test]
fn a_remark_touches_its_circle_or_is_tied_to_it() {
    let mut figure = replay(&compiled(include_str!("../figures/paxos-five.txt")).link);
    for width in [360.0, 700.0] {
        let view = figure.entry().sequence_view().expect("a sequence");
        let scene = resting_picture(&mut figure, view, width);
        let labels = labels(&scene);
        for (remark, value) in [("accepts X", "X"), ("accepts Y", "Y"), ("Y is chosen", "Y")] {
            let rect = labels.iter().find(|it| it.0 == remark).expect(remark).1;
            let circles = || labels.iter().filter(|it| it.0 == value).map(|it| it.1.center());
            let is_tie = |item: &Item| {
                matches!(item, Item::Line { from, to, style } if style.stroke == Some(Color::Ink)
                    && rect.distance(*from) < 5.0
                    && circles().any(|it| it.distance(*to) < 14.0))
            };
            let touches = circles().any(|it| rect.distance(it) < 24.0);
            assert!(touches || scene.items.iter().any(is_tie), "{remark} at {width}");
        }
    }
}

#[test]
fn the_initial_logs_begin_at_the_same_place() {
    let text = "cap?mode=cp&n=3&detail=logs; A times out; Alice writes 1 at A; wait 100ms; \
        cut A to C; Alice writes 2 at A; wait 100ms; start the picture; C times out";
    let mut figure = replay(&compiled(text).link);
    let view = figure.entry().sequence_view().expect("a sequence");
    let scene = resting_picture(&mut figure, view, 700.0);
    let starts = Vec::from_iter(scene.items.iter().filter_map(|item| match item {
        Item::Text { text, at, .. } if text == "1" => Some(at.x.round() as i32),
        _ => None,
    }));
    assert_eq!(starts, [starts[0]; 3]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn no_label_of_the_manual_is_astray() {
    assert_clear_on_a_phone(crate::sliders::all_texts().into_iter());
}
