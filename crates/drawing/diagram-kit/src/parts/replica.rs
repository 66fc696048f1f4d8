//! The size and the look of a replica or process, which are the same in every picture.
//!
//! A replica is a circle with its name, and its value or state below the name. It is solid if it
//! has the newest value, and hollow otherwise.

use super::label::try_fit;
use scene::{Point, Rect, Scene, Style, TextStyle, Token};

/// The radius of a replica in a picture that fills a page, in a column of text, and on a phone.
const PAGE_RADIUS: f32 = 36.0;
const RADIUS: f32 = 31.0;
const NARROW_RADIUS: f32 = 24.0;
/// The smallest width and height of a picture that fills a page.
const PAGE_SIZE_MIN: (f32, f32) = (800.0, 420.0);
/// The smallest radii that have room for the name, and for a second line.
const NAME_RADIUS_MIN: f32 = 7.0;
const DETAIL_RADIUS_MIN: f32 = 17.0;

/// The look of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// Hollow: the replica has an older value, or none.
    Hollow,
    /// Solid: blue for the newest value, or the colour of a decision.
    Solid(Token),
    /// Hollow and red: the replica is faulty itself, as a Byzantine node is.
    Faulty,
    /// Dashed and grey.
    Crashed,
}

impl Look {
    /// Returns the look of a replica of a store.
    pub fn of(is_crashed: bool, has_newest_value: bool) -> Self {
        match (is_crashed, has_newest_value) {
            (true, _) => Self::Crashed,
            (false, true) => Self::Solid(Token::Blue),
            (false, false) => Self::Hollow,
        }
    }

    /// Returns the style of a shape with this look, and the colour of the text in it.
    pub fn styles(self) -> (Style, Token) {
        let hollow = |token| Style::stroke(token, 1.5).filled(Token::Surface);
        match self {
            Self::Hollow => (hollow(Token::Ink), Token::Ink),
            Self::Solid(token) => (hollow(token).filled(token), scene::tokens::text_on(token)),
            Self::Faulty => (hollow(Token::Red), Token::Red),
            Self::Crashed => (hollow(Token::Gray).dashed(), Token::Gray),
        }
    }
}

/// Returns true if a picture is as large as on a diagram's own page.
pub fn fills_page(scene: &Scene) -> bool {
    scene.width >= PAGE_SIZE_MIN.0 && scene.height >= PAGE_SIZE_MIN.1
}

/// Returns the radius of a replica. It is smaller than usual only if `radius_max` leaves no room.
pub fn radius(scene: &Scene, radius_max: f32) -> f32 {
    let wide_radius = if fills_page(scene) { PAGE_RADIUS } else { RADIUS };
    radius_max.min(if scene.is_narrow() { NARROW_RADIUS } else { wide_radius })
}

/// A replica to draw.
pub struct Replica<'a> {
    /// Its name, such as `A`.
    pub name: &'a str,
    /// The wordings of its value or state, best first. A crowded picture omits them.
    pub details: &'a [&'a str],
    /// Its fill and outline.
    pub look: Look,
}

impl Replica<'_> {
    /// Draws the replica around `at`, and returns the rectangle for its hit region.
    pub fn draw(&self, scene: &mut Scene, at: Point, radius: f32) -> Rect {
        let (body, ink) = self.look.styles();
        scene.circle(at, radius, body);
        let style = TextStyle::new(if radius >= RADIUS { 15.0 } else { 13.0 }).middle().token(ink);
        let line_height = style.font.line_height();
        // The circle is narrower than its diameter at the height of a line.
        let line = |dy: f32| Rect::around(at.offset(0.0, dy), radius * 0.92, line_height / 2.0);
        let has_details = self.details.iter().any(|text| !text.is_empty());
        if has_details && radius >= DETAIL_RADIUS_MIN {
            scene.fit_text(line(-line_height / 2.0), &[self.name], style.bold());
            scene.fit_text(line(line_height / 2.0), self.details, style);
        } else if radius >= DETAIL_RADIUS_MIN {
            scene.fit_text(line(0.0), &[self.name], style.bold());
        } else if radius >= NAME_RADIUS_MIN {
            // A small replica, such as one of a hundred, can do without its name.
            try_fit(scene, line(0.0), at, &[self.name], style.bold());
        }
        Rect::around(at, radius, radius)
    }
}
