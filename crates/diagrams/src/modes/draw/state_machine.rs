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
    /// True if the boxes have room for large text and response counts.
    roomy: bool,
}

/// Draws the state machine above the timeline of one replica.
pub fn draw(picture: &Picture<'_>, area: Rect, zoom: f32, scene: &mut Scene) {
    let (roomy, narrow) = (area.w >= 760.0 && area.h >= 400.0, area.w < 560.0);
    let (top, bottom) = area.split_top((area.h - if roomy { 128.0 } else { 98.0 }).max(40.0));
    let top = top.inset(if narrow { 4.0 } else { 16.0 }, if roomy { 10.0 } else { 5.0 });
    let between = if roomy { 50.0 } else { 28.0 };
    let (w, h) = (top.w * if narrow { 0.385 } else { 0.35 }, ((top.h - between) / 2.0).max(8.0));
    let normal = Rect::new(top.x, top.y, w, h);
    let recovery = Rect { y: top.y + h + between, ..normal };
    let degraded = Rect::new(top.right() - w, top.y, w, 2.0 * h + between);
    let floor = Rect { x: degraded.x, ..recovery }.inset(if narrow { 4.0 } else { 10.0 }, 0.0);
    let floor = Rect { y: floor.y + h * 0.1, h: h * 0.83, ..floor };

    let latest = picture.spans.chunk_by(|a, b| a.server == b.server).filter_map(<[_]>::last);
    let mut current: Vec<ModePeriod> = latest.copied().collect();
    if current.is_empty() {
        current.extend((0..picture.stage.params.replicas as u8).map(ModePeriod::initial));
    }
    let text = TextStyle::new(if roomy { 15.0 } else { 13.0 });
    let machine = Machine { picture, current, text, roomy };
    tinted(scene, degraded, TOKENS[1], 2.0);
    scene.rect(floor, 6.0, Style::fill(Token::Surface));
    for (mode, rect) in [normal, Rect { h, ..degraded }, recovery, floor].into_iter().enumerate() {
        if mode != 1 {
            tinted(scene, rect, TOKENS[mode], 2.0);
        }
        machine.draw_mode(scene, rect, mode);
    }
    machine.draw_transitions(scene, normal, recovery, degraded.x);
    let middle = Rect::new(normal.right(), normal.bottom(), degraded.x - normal.right(), between);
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
            (FLOOR, _) if rect.w < 200.0 => "no majority at all",
            (FLOOR, _) => "if no side has a majority",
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
        let top: f32 = if self.roomy || rect.w < 200.0 { 56.0 } else { 42.0 };
        let (_, room) = rect.split_top(top.min(rect.h - 28.0).max(0.0));
        let wrong = here.iter().any(|it| it.is_wrong());
        let (tokens, note) =
            room.split_top(room.h - if self.roomy && mode != FLOOR { 28.0 } else { 0.0 });
        self.draw_tokens(scene, tokens, &here);
        if here.is_empty() {
            first_fit(
                scene,
                tokens,
                tokens.center(),
                &["no replica now"],
                self.text.muted().middle(),
            );
        }
        let counts = self.picture.told[mode];
        let (wording, style) = match (wrong, mode) {
            (true, 1) => ("dashed: can in fact reach a majority".to_owned(), self.text.bold()),
            (true, _) => ("dashed: cut off, but not yet aware".to_owned(), self.text.bold()),
            _ if counts.answered + counts.refused == 0 => return,
            _ => {
                let (answered, refused) = (counts.answered, counts.refused);
                (format!("requests: {answered} answered, {refused} refused"), TextStyle::new(14.0))
            }
        };
        first_fit(scene, note, note.center().offset(0.0, -2.0), &[&wording], style.middle());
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

    fn draw_transitions(&self, scene: &mut Scene, normal: Rect, recovery: Rect, right: f32) {
        let (params, left) = (self.picture.stage.params, normal.right());
        let narrow = right - left < 150.0;
        let across = |scene: &mut Scene, y: f32, forward: bool, share: f32, trigger: &str| {
            let (a, b) = (Point::new(left, y), Point::new(right, y));
            arrow(scene, if forward { (a, b) } else { (b, a) }, trigger);
            let at = a.lerp(b, 0.5).offset(0.0, 5.0 - 10.0 * share);
            self.paragraph(scene, (at, right - left - 8.0), share, trigger);
        };
        let heard = if narrow { "majority is back" } else { "hears a majority again" };
        let timeout = format!("hears no majority for {}", long(params.detection));
        across(scene, normal.y + normal.h * 0.55, true, 1.0, &timeout);
        if params.hold == Time::ZERO {
            return across(scene, normal.y + normal.h * 0.55 + 14.0, false, 0.0, heard);
        }
        let y = recovery.center().y;
        across(scene, y - 8.0, false, 1.0, heard);
        across(scene, y + 8.0, true, 0.0, if narrow { "lost again" } else { "loses it again" });
        let x = normal.x + normal.w * if narrow { 0.1 } else { 0.25 };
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
