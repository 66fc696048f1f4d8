//! The background that the main picture and the state graph share: one horizontal *band* for each
//! valency. A band has its label at the left or on top, and its *field* holds the configurations.

use super::{Picture, glyph};
use crate::text;
use i18n::{tr, translate};
use model_checker::valency::Valency;
use scene::layout::Span::Share;
use scene::{Rect, Scene, Style, TextStyle};

/// The valency, name and plain meaning of each band, from the top down.
pub const BANDS: [(Valency, &str, &str); 4] = [
    (Valency::Zero, tr!(const "Forces 0"), tr!(const "only 0 can be decided")),
    (Valency::Bivalent, tr!(const "Bivalent"), tr!(const "0 and 1 are both still possible")),
    (Valency::One, tr!(const "Forces 1"), tr!(const "only 1 can be decided")),
    (Valency::Undecidable, tr!(const "Blocked"), tr!(const "no decision is possible")),
];

/// The opacity of a band's colour.
pub const TINT: u8 = 28;

/// The height of a label on top of its band.
const TITLE_HEIGHT: f32 = 20.0;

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
    /// The size of ordinary text.
    pub text_size: f32,
}

impl Bands {
    /// Draws the bands into `area`, which is part of a view that is `width` pixels wide. With
    /// `is_label_on_top`, the fields have the whole width.
    pub fn draw(
        picture: &Picture<'_>,
        scene: &mut Scene,
        area: Rect,
        width: f32,
        is_label_on_top: bool,
    ) -> Self {
        let (label_width, padding, text_size) = match width {
            _ if is_label_on_top => (0.0, 8.0, 13.0),
            _ if (Rect { w: width, ..area }).is_narrow() => (78.0, 6.0, 13.0),
            ..800.0 => (112.0, 10.0, 13.0),
            _ => (140.0, 14.0, 15.0),
        };
        let share = |valency| match valency {
            _ if valency == picture.status(0).valency => Share(2.3),
            Valency::Undecidable if picture.layers.count(valency) == 0 => Share(0.0),
            _ => Share(1.0),
        };
        let rows = area.rows(BANDS.map(|band| share(band.0)), 0.0);
        for (band, (valency, name, meaning)) in rows.into_iter().zip(BANDS) {
            if band.h <= 0.0 {
                continue;
            }
            let (name, meaning) = (translate(name), translate(meaning));
            scene.rect(band.inset(0.0, 1.5), 8.0, Style::fill(glyph::of(valency).1).alpha(TINT));
            if is_label_on_top {
                let room = Rect { h: TITLE_HEIGHT, ..band.inset(padding, 3.0) };
                scene.fit_text(room, &[&tr!("{name}: {meaning}"), name], TextStyle::new(text_size));
                continue;
            }
            let wordings = [text::possible_decisions(valency), text::short(valency)];
            let room = Rect { x: band.x + padding, w: label_width - padding * 1.6, ..band };
            let (title, style) = (TextStyle::new(text_size).bold(), TextStyle::new(text_size));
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
        let top = if is_label_on_top { TITLE_HEIGHT } else { 0.0 };
        let fields = rows.map(|band| band.split_left(label_width).1.split_top(top.min(band.h)).1);
        Self { fields, field: area.split_left(label_width).1, text_size }
    }

    /// Returns the field of a valency's band.
    pub fn of(&self, valency: Valency) -> Rect {
        self.fields[band_of(valency)]
    }
}
