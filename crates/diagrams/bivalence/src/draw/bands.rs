//! The background of the path of states: one horizontal *band* for each valency. A band has its
//! label at the left, and its *field* holds the configurations.

use super::{Picture, glyph};
use crate::text;
use i18n::{tr, translate};
use model_checker::valency::Valency;
use scene::layout::Span::Share;
use scene::{Rect, Scene, Style, TextStyle};

/// The valency and the name of each band, from the top down.
pub const BANDS: [(Valency, &str); 4] = [
    (Valency::Zero, tr!(const "Forces 0")),
    (Valency::Bivalent, tr!(const "Bivalent")),
    (Valency::One, tr!(const "Forces 1")),
    (Valency::Undecidable, tr!(const "Blocked")),
];

/// The opacity of a band's colour.
pub const TINT: u8 = 28;

/// The width of a band's label, and the space before it.
const LABEL_WIDTH: f32 = 78.0;
const PADDING: f32 = 6.0;

/// Returns the index of a valency's band. An unknown valency goes into the last band.
pub fn band_of(valency: Valency) -> usize {
    BANDS.iter().position(|band| band.0 == valency).unwrap_or(BANDS.len() - 1)
}

/// The positions of the bands. They depend on the initial configuration, but never on the playhead.
pub struct Bands {
    /// The field of each band. A band without any reachable configuration may have no height.
    fields: [Rect; 4],
    /// The fields of all bands together.
    pub field: Rect,
}

impl Bands {
    /// Draws the bands into `area`.
    pub fn draw(picture: &Picture<'_>, scene: &mut Scene, area: Rect) -> Self {
        let share = |valency| match valency {
            _ if valency == picture.status(0).valency => Share(2.3),
            Valency::Undecidable if !picture.reachable.has_blocked_state => Share(0.0),
            _ => Share(1.0),
        };
        let rows = area.rows(BANDS.map(|band| share(band.0)), 0.0);
        for (band, (valency, name)) in rows.into_iter().zip(BANDS) {
            if band.h <= 0.0 {
                continue;
            }
            let name = translate(name);
            scene.rect(band.inset(0.0, 1.5), 8.0, Style::fill(glyph::of(valency).1).alpha(TINT));
            let wordings = [text::possible_decisions(valency), text::short(valency)];
            let room = Rect { x: band.x + PADDING, w: LABEL_WIDTH - PADDING * 1.6, ..band };
            let (title, style) = (TextStyle::new(13.0).bold(), TextStyle::new(13.0));
            let title_height = title.font.line_height();
            if room.h < 2.0 * title_height {
                scene.fit_text(room, &[name], title);
                continue;
            }
            let heights = wordings.map(|it| title_height + style.font.wrapped_height(it, room.w));
            let height = if heights[0] <= room.h - 2.0 { heights[0] } else { heights[1] };
            let (above, below) = room.centered(room.w, height).split_top(title_height);
            scene.fit_text(above, &[name], title);
            scene.fit_text(below, &wordings, style);
        }
        let field_of = |band: Rect| band.split_left(LABEL_WIDTH).1;
        Self { fields: rows.map(field_of), field: field_of(area) }
    }

    /// Returns the field of a valency's band.
    pub fn of(&self, valency: Valency) -> Rect {
        self.fields[band_of(valency)]
    }
}
