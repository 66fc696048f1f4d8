//! Draws the upper half of the main picture: the states of a lease, with each holder as a token on
//! the state of its latest lease.

use super::{Picture, State, say, tinted};
use crate::evidence::target::EvidenceTarget;
use crate::kit::parts::label::{first_fit, labelled_box};
use machine::NodeSet;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The positions of the boxes.
struct Layout {
    /// The box in the first column of the upper row.
    first: Rect,
    /// The distance between columns, and between the two rows.
    pitch: Point,
    /// The amount by which the boxes of the second row are lower than those of the first.
    shrink: f32,
    /// True if there are four columns instead of five.
    narrow: bool,
}

impl Layout {
    fn new(area: Rect) -> Self {
        let (narrow, tall) = (area.w < 560.0, area.h >= 180.0);
        let (columns, gap, margin) = if narrow { (4.0, 13.0, 4.0) } else { (5.0, 28.0, 16.0) };
        let across = (area.w - 2.0 * margin + gap) / columns;
        let (top, between) = if tall { (54.0, 28.0) } else { (42.0, 16.0) };
        let height = ((area.h - top - between) / 2.0).clamp(4.0, 70.0);
        let shrink = if narrow { 0.25 } else { f32::from(u8::from(tall)) * 0.17 } * height;
        let first = Rect::new(area.x + margin, area.y + top, (across - gap).max(4.0), height);
        Self { first, pitch: Point::new(across, height + between), shrink, narrow }
    }

    fn place(&self, state: State) -> Rect {
        let (wide, narrow) = match state {
            State::Made => ((0.0, 0.0), (0.0, 1.0)),
            State::Checked => ((1.0, 0.0), (0.0, 0.0)),
            State::Active => ((2.0, 0.0), (1.0, 0.0)),
            State::Expiring => ((3.0, 0.0), (2.0, 0.0)),
            State::Expired => ((4.0, 0.0), (3.0, 0.0)),
            State::Renewed => ((2.5, 1.0), (2.0, 1.0)),
            State::Revoked | State::Superseded => ((1.5, 1.0), (1.0, 1.0)),
        };
        let (column, row) = if self.narrow { narrow } else { wide };
        let (x, y) = (self.first.x + column * self.pitch.x, self.first.y + row * self.pitch.y);
        Rect { x, y, h: self.first.h - row * self.shrink, ..self.first }
    }

    /// Draws the shortest arrow between two boxes, moved `shift` pixels to the right.
    fn connect(&self, scene: &mut Scene, (from, to): (State, State), shift: f32) {
        let (a, b) = (self.place(from), self.place(to));
        let between = a.center().lerp(b.center(), 0.5).offset(shift, 0.0);
        let (tail, tip) = (a.nearest(between), b.nearest(between));
        scene.line(tail, tip, Style::stroke(Token::Muted, 1.5));
        scene.arrow_head(tail, tip, if self.narrow { 4.5 } else { 6.0 }, Style::fill(Token::Muted));
        let label = format!("From {} to {}", say::state_name(from), say::state_name(to));
        let target = EvidenceTarget::Stage(say::state(to));
        scene.add_hit(Hit::pointer_only(target, label, Rect::around(tip, 5.0, 5.0)));
    }
}

/// A replica and its latest lease.
struct Holder {
    /// The index of the lease in the ledger.
    lease: usize,
    state: State,
    /// True if the replica is still in a phase of the lease, for example because it relies on it.
    current: bool,
}

/// Returns the replicas that have held a lease, the most recent first.
fn holders(picture: &Picture<'_>) -> Vec<Holder> {
    let mut seen = NodeSet::default();
    let mut holders = Vec::new();
    for (lease, it) in picture.ledger.evidence.iter().enumerate().rev() {
        if seen.contains(it.about) {
            continue;
        }
        seen.insert(it.about);
        let last = picture.life(lease).pop();
        let state = it.ends.map(|end| end.1).or(last.map(|last| last.0)).unwrap_or(State::Made);
        holders.push(Holder { lease, state, current: last.is_some_and(|it| it.2 == picture.now) });
    }
    holders
}

/// Draws the state machine into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    use State::{Active, Checked, Expired, Expiring, Made, Renewed, Revoked, Superseded};
    let layout = Layout::new(area);
    let ended = if picture.votes() { Superseded } else { Revoked };
    let chain = [Made, Checked, Active, Expiring, Expired];
    for pair in chain.windows(2).chain([&[Active, ended][..], &[Expiring, Renewed]]) {
        layout.connect(scene, (pair[0], pair[1]), 0.0);
    }
    layout.connect(scene, (Renewed, Active), if layout.narrow { 0.0 } else { 9.0 });
    if !layout.narrow {
        layout.connect(scene, (Active, Renewed), -9.0);
    }
    let holders = holders(picture);
    for state in chain.into_iter().chain([Renewed, ended]) {
        let here: Vec<&Holder> = holders.iter().filter(|it| it.state == state).collect();
        draw_state(picture, scene, layout.place(state), state, !here.is_empty());
        draw_holders(picture, scene, layout.place(state), &here);
    }
}

fn colour(state: State) -> Token {
    match state {
        State::Made | State::Checked => Token::Gray,
        State::Active | State::Renewed => Token::Green,
        State::Expiring => Token::Yellow,
        State::Expired | State::Revoked | State::Superseded => Token::Red,
    }
}

fn draw_state(picture: &Picture<'_>, scene: &mut Scene, rect: Rect, state: State, occupied: bool) {
    let meaning = match state {
        State::Made if picture.votes() => "leader elected",
        State::Made => "lease granted",
        State::Checked => "grant received",
        State::Active => "holder may act",
        State::Expiring => "little time left",
        State::Renewed => "new end time",
        State::Expired => "must not act",
        State::Revoked => "returned early",
        State::Superseded => "a later term began",
    };
    let name = crate::kit::parts::text::capitalize(say::state_name(state));
    let (large, small) =
        if rect.h >= 48.0 && rect.w >= 120.0 { (16.0, 14.0) } else { (13.0, 13.0) };
    tinted(scene, rect, colour(state), if occupied { 2.5 } else { 1.25 });
    let short = if state == State::Superseded { "Replaced" } else { "" };
    let lines: [(&[&str], _); 2] =
        [(&[&name, short], TextStyle::new(large).bold()), (&[meaning], TextStyle::new(small))];
    let count = if rect.w < 100.0 { 1 } else { 2 };
    labelled_box(scene, rect, Style::fill(Token::Surface).alpha(0), &lines[..count]);
    let target = EvidenceTarget::Stage(say::state(state));
    scene.add_hit(Hit::pointer_only(target, format!("{name}: {meaning}"), rect).symbol("stage"));
}

/// Draws the tokens of one state on its box, and a caption for the most recent one.
fn draw_holders(picture: &Picture<'_>, scene: &mut Scene, rect: Rect, holders: &[&Holder]) {
    let radius = if rect.h >= 48.0 { 14.0 } else { 11.0 };
    let count = holders.len().min((rect.w / (2.0 * radius + 2.0)) as usize);
    for (index, holder) in holders.iter().take(count).enumerate() {
        let it = &picture.ledger.evidence[holder.lease];
        let lower_row = matches!(holder.state, State::Revoked | State::Superseded);
        let step = 2.0 * radius + 2.0;
        let x = match lower_row {
            true => rect.x + radius + step * index as f32,
            false => rect.center().x + step * (index as f32 - (count - 1) as f32 / 2.0),
        };
        let at = Point::new(x, rect.y - 8.0);
        let outline = Style::stroke(colour(holder.state), 2.5).filled(Token::Surface);
        scene.circle(at, radius, outline);
        let (name, bold) = (it.about.to_string(), TextStyle::new(radius.max(13.0)).bold().middle());
        first_fit(scene, scene.bounds(), at, &[&name], bold);
        let label = format!("{}, {}", say::name(it), say::state_name(holder.state));
        let (target, place) =
            (EvidenceTarget::Lease(holder.lease), Rect::around(at, radius, radius));
        scene.add_hit(Hit::pointer_only(target, label, place).symbol(say::state(holder.state)));
        if index > 0 || lower_row || (holder.state == State::Made && rect.w < 100.0) {
            continue;
        }
        let used_late = picture.ledger.late_actions().any(|acted| acted.on == holder.lease);
        let (verb, token) = match holder.state {
            State::Expired if holder.current => ("still trusts", Token::Red),
            State::Expired if used_late => ("used expired", Token::Red),
            State::Expired => ("has lost", Token::Ink),
            _ => ("holds", Token::Ink),
        };
        let lease = say::short_name(it);
        let short = if token == Token::Red { "too late" } else { &lease };
        let wordings = [&*format!("{name} {verb} {lease}"), short];
        let at = Point::new(rect.center().x, at.y - radius - 12.0);
        first_fit(scene, rect.inset(-12.0, -60.0), at, &wordings, bold.token(token));
    }
}
