//! Draws the main picture: the modes as a state machine, with each replica as a token in the box of
//! its mode. Each box states its promise, and each arrow its trigger.

use super::{FLOOR, ModePeriod, NAMES, Picture, TITLES, TOKENS, strip, tinted};
use crate::kit::parts::label::first_fit;
use crate::modes::diagram::{long, promise};
use crate::modes::params::Policy;
use crate::modes::target::ModesTarget;
use figure::RunTarget;
use machine::Time;
use scene::metrics::wrap;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

struct Machine<'a> {
    picture: &'a Picture<'a>,
    /// The current period of each replica.
    current: Vec<ModePeriod>,
    text: TextStyle,
    /// True if the boxes have room for large text and a note on wrong modes.
    roomy: bool,
}

/// Draws the state machine above the timeline of one replica.
pub fn draw(picture: &Picture<'_>, area: Rect, zoom: f32, scene: &mut Scene) {
    let (roomy, narrow) = (area.w >= 760.0 && area.h >= 400.0, area.w < 560.0);
    let (top, bottom) = area.split_top((area.h - if roomy { 128.0 } else { 98.0 }).max(40.0));
    let top = top.inset(if narrow { 4.0 } else { 16.0 }, if roomy { 10.0 } else { 5.0 });
    let between = if roomy { 50.0 } else { 28.0 };
    let (w, h) = (top.w * if narrow { 0.385 } else { 0.235 }, ((top.h - between) / 2.0).max(8.0));
    let normal = Rect::new(top.x, top.y, w, h);
    let recovery = Rect { y: top.y + h + between, ..normal };
    let (degraded, floor) = if narrow {
        (Rect { x: top.right() - w, ..normal }, Rect { x: top.right() - w, ..recovery })
    } else {
        let floor =
            Rect::new(top.right() - top.w * 0.21, top.center().y - h / 2.0, top.w * 0.21, h);
        (Rect::new(top.x + top.w * 0.43, top.y, top.w * 0.22, 2.0 * h + between), floor)
    };

    let latest = picture.spans.chunk_by(|a, b| a.server == b.server).filter_map(<[_]>::last);
    let mut current: Vec<ModePeriod> = latest.copied().collect();
    if current.is_empty() {
        current.extend((0..picture.stage.params.replicas as u8).map(ModePeriod::initial));
    }
    let text = TextStyle::new(if roomy { 15.0 } else { 13.0 });
    let machine = Machine { picture, current, text, roomy };
    for (mode, rect) in [normal, degraded, recovery, floor].into_iter().enumerate() {
        tinted(scene, rect, TOKENS[mode], 2.0);
        machine.draw_mode(scene, rect.inset(0.0, (rect.h - h) / 2.0), mode);
    }
    machine.draw_transitions(scene, normal, recovery, degraded);
    machine.draw_floor_transitions(scene, degraded, floor);
    let y = if narrow { recovery.bottom() - between } else { normal.bottom() };
    let middle = Rect::new(normal.right(), y, degraded.x - normal.right(), between);
    machine.draw_absent(scene, middle);
    strip::draw(picture, bottom, zoom, scene);
}

impl Machine<'_> {
    /// Draws centred, wrapped text whose lines end at `at.y` (`share` 1) or start there (0).
    fn paragraph(&self, scene: &mut Scene, (at, width): (Point, f32), share: f32, text: &str) {
        let (lines, step) = (wrap(text, self.text.font, width), self.text.font.size + 2.0);
        let top = at.y - share * step * lines.len() as f32;
        for (index, line) in lines.iter().enumerate() {
            let at = Point::new(at.x, top + step * (index as f32 + 0.5));
            first_fit(scene, scene.bounds(), at, &[line], self.text.middle());
        }
    }

    fn draw_mode(&self, scene: &mut Scene, rect: Rect, mode: usize) {
        let (policy, size) = (self.picture.stage.params.policy, self.text.font.size);
        let title = TextStyle::new(size + 2.0).bold().middle();
        let at = Point::new(rect.center().x, rect.y + if self.roomy { 21.0 } else { 14.0 });
        let long_title = format!("{} mode", TITLES[mode]);
        first_fit(scene, rect.inset(3.0, 0.0), at, &[&long_title, TITLES[mode]], title);
        let promise = match (mode, policy) {
            (FLOOR, Policy::Cp) => "no side serves requests",
            (FLOOR, Policy::Ap) => "each side answers alone",
            (2, _) if self.picture.stage.params.hold == Time::ZERO => "skipped: no hysteresis",
            (1 | 2, Policy::Ap) => "answers, but the data may be stale",
            _ => promise(policy, mode),
        };
        self.paragraph(scene, (at.offset(0.0, size - 2.0), rect.w - 8.0), 0.0, promise);
        let label = format!("{}: {promise}", TITLES[mode]);
        let hit = Hit::pointer_only(ModesTarget::State(NAMES[mode]), label, rect);
        scene.add_hit(hit.symbol(NAMES[mode]));

        let here = self.current.iter().filter(|it| it.majority.is_some() && it.shown() == mode);
        let here: Vec<&ModePeriod> = here.collect();
        let top: f32 = if self.roomy || rect.w < 150.0 { 60.0 } else { 46.0 };
        let (_, room) = rect.split_top(top.min(rect.h - 28.0).max(0.0));
        let wrong = here.iter().any(|it| it.is_wrong());
        let (tokens, note) = room.split_top(room.h - if self.roomy && wrong { 26.0 } else { 0.0 });
        self.draw_tokens(scene, tokens, &here);
        let wordings = match mode {
            1 => ["dashed: has a majority", "dashed: mistaken"],
            _ => ["dashed: cut off, unaware", "dashed: unaware"],
        };
        let style = TextStyle::new(14.0).bold().middle();
        first_fit(scene, note, note.center().offset(0.0, -2.0), &wordings, style);
    }

    /// Draws a row of replicas. Those that do not fit are counted in the last place.
    fn draw_tokens(&self, scene: &mut Scene, area: Rect, replicas: &[&ModePeriod]) {
        let fitting = (area.w - 8.0) / (2.3 * replicas.len().max(1) as f32);
        let radius = fitting.min(area.h / 2.0 - 3.0).clamp(10.0, 20.0);
        let count = replicas.len().min(((area.w - 7.0) / (2.3 * radius)) as usize);
        let bold = TextStyle::new((radius * 0.9).max(13.0)).bold().middle();
        for (index, replica) in replicas.iter().take(count).enumerate() {
            let shift = 2.3 * radius * (index as f32 - (count - 1) as f32 / 2.0);
            let (at, name) = (area.center().offset(shift, 0.0), replica.server.to_string());
            if index + 1 == count && count < replicas.len() {
                first_fit(scene, area, at, &[&format!("+{}", replicas.len() - index)], bold);
                break;
            }
            let (ink, mode) = (Style::stroke(Token::Ink, 1.75), TITLES[replica.shown()]);
            let (outline, state, symbol) = match replica.majority {
                None => (Style::stroke(Token::Gray, 1.5).dotted(), "down".to_owned(), "crashed"),
                _ if replica.is_wrong() => {
                    (ink.dashed(), format!("{mode} mode by mistake"), "wrong")
                }
                _ => (ink, format!("{mode} mode"), NAMES[replica.shown()]),
            };
            scene.circle(at, radius, outline.filled(Token::Surface));
            first_fit(scene, scene.bounds(), at, &[&name], bold);
            let label = format!("Replica {name}, {}", state.to_lowercase());
            let place = Rect::around(at, radius, radius);
            scene.add_hit(Hit::new(RunTarget::Process(&name), label, place).symbol(symbol));
        }
    }

    /// Draws the replicas that are down, and therefore in no mode.
    fn draw_absent(&self, scene: &mut Scene, area: Rect) {
        let down: Vec<_> = self.current.iter().filter(|it| it.majority.is_none()).collect();
        if !down.is_empty() {
            let (label, tokens) = area.split_left((area.w * 0.45).max(44.0));
            let at = Point::new(label.right(), label.center().y);
            first_fit(scene, area, at, &["Down:"], self.text.muted().end());
            self.draw_tokens(scene, tokens, &down);
        }
    }

    /// Draws a horizontal arrow with its trigger above it (`share` 1) or below it (0).
    fn across(
        &self,
        scene: &mut Scene,
        (from, to): (f32, f32),
        (y, share): (f32, f32),
        text: &str,
    ) {
        let (a, b) = (Point::new(from, y), Point::new(to, y));
        arrow(scene, (a, b), text);
        let at = a.lerp(b, 0.5).offset(0.0, 6.0 - 12.0 * share);
        self.paragraph(scene, (at, (to - from).abs() - 12.0), share, text);
    }

    /// Draws the arrows to and from the floor, which is beside or below the degraded mode.
    fn draw_floor_transitions(&self, scene: &mut Scene, degraded: Rect, floor: Rect) {
        let trigger = "no side has a majority";
        if floor.x > degraded.right() {
            let (left, y) = (degraded.right(), floor.center().y);
            self.across(scene, (left, floor.x), (y - 8.0, 1.0), trigger);
            self.across(scene, (floor.x, left), (y + 8.0, 0.0), "one side has a majority");
            let below = Point::new(floor.center().x, floor.bottom() + 7.0);
            let note = "to a replica, this looks the same as degraded mode";
            self.paragraph(scene, (below, floor.w + 10.0), 0.0, note);
        } else {
            let x = floor.right() - 10.0;
            let (from, to) = (Point::new(x, degraded.bottom()), Point::new(x, floor.y));
            arrow(scene, (from, to), trigger);
            let at = from.lerp(to, 0.5).offset(-9.0, 0.0);
            first_fit(scene, scene.bounds(), at, &["no majority at all"], self.text.end());
        }
    }

    fn draw_transitions(&self, scene: &mut Scene, normal: Rect, recovery: Rect, degraded: Rect) {
        let (params, left, right) = (self.picture.stage.params, normal.right(), degraded.x);
        let narrow = degraded.bottom() < recovery.y;
        let heard = if narrow { "majority is back" } else { "hears a majority again" };
        let (y, timeout) = (normal.y + normal.h * 0.55, "hears no majority and times out");
        self.across(scene, (left, right), (y, 1.0), if narrow { "times out" } else { timeout });
        if params.hold == Time::ZERO {
            return self.across(scene, (right, left), (y + 14.0, 0.0), heard);
        }
        if narrow {
            let (from, to) =
                (Point::new(right, normal.bottom() - 24.0), Point::new(left, recovery.y + 8.0));
            arrow(scene, (from, to), heard);
            arrow(scene, (to.offset(0.0, 14.0), from.offset(0.0, 14.0)), "loses it again");
            let at = Point::new(left.midpoint(right), recovery.y + 22.0);
            self.paragraph(scene, (at, right - left - 4.0), 0.0, "majority back, or lost");
        } else {
            let y = recovery.center().y;
            self.across(scene, (right, left), (y - 4.0, 1.0), heard);
            self.across(scene, (left, right), (y + 12.0, 0.0), "loses it again");
        }
        let x = normal.x + normal.w * 0.1;
        let (from, to) = (Point::new(x, recovery.y), Point::new(x, normal.bottom()));
        let hold = long(params.hold);
        let wordings = [&*format!("majority stays for {hold}"), &format!("after {hold}")];
        arrow(scene, (from, to), wordings[0]);
        let bounds = Rect { w: normal.w, ..scene.bounds() }.inset(-16.0, 0.0);
        first_fit(scene, bounds, from.lerp(to, 0.5).offset(12.0, 0.0), &wordings, self.text);
    }
}

fn arrow(scene: &mut Scene, (from, to): (Point, Point), trigger: &str) {
    scene.line(from, to.toward(from, 4.0), Style::stroke(Token::Ink, 1.75));
    scene.arrow_head(from, to, 6.5, Style::fill(Token::Ink));
    let label = format!("Change of mode: {trigger}");
    let hit = Hit::pointer_only(ModesTarget::Trigger, label, Rect::around(to, 6.0, 6.0));
    scene.add_hit(hit.along(from, to));
}
