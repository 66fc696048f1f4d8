//! Turns each picture of a GIF into a *patch*: a frame that holds only the changed pixels.

use super::palette::{Palette, TRANSPARENT};
use resvg::tiny_skia::{BYTES_PER_PIXEL, Pixmap};

/// The number of pixels that are compared at once. Most such stretches have not changed.
const STRETCH: usize = 16;

/// The picture that a viewer shows after the patches so far.
pub struct Screen {
    width: usize,
    /// The palette's index of each pixel.
    indices: Vec<u8>,
    /// The picture from which the indices come.
    source: Option<Pixmap>,
}

impl Screen {
    /// Starts a transparent screen of a picture's size, so that the first patch covers all of it.
    pub fn like(picture: &Pixmap) -> Self {
        let indices = vec![TRANSPARENT; picture.pixels().len()];
        Self { width: picture.width() as usize, indices, source: None }
    }

    /// Returns true if a picture has the size of the screen.
    pub fn fits(&self, picture: &Pixmap) -> bool {
        (picture.width() as usize, picture.pixels().len()) == (self.width, self.indices.len())
    }

    /// Shows a picture. Returns the smallest rectangle that holds every change, as a compressed frame
    /// in which the unchanged pixels are transparent, or `None` if nothing has changed.
    pub fn show(&mut self, picture: Pixmap, palette: &mut Palette) -> Option<gif::Frame<'static>> {
        let width = self.width;
        let is_unchanged = |from: usize, to: usize| {
            let bytes = from * BYTES_PER_PIXEL..to * BYTES_PER_PIXEL;
            self.source.as_ref().is_some_and(|it| it.data()[bytes.clone()] == picture.data()[bytes])
        };
        let mut changes = vec![TRANSPARENT; self.indices.len()];
        let (mut left, mut right, mut top, mut bottom) = (width, 0, None, 0);
        for row in (0..changes.len()).step_by(width).filter(|row| !is_unchanged(*row, row + width))
        {
            for from in (row..row + width).step_by(STRETCH) {
                let to = (from + STRETCH).min(row + width);
                if is_unchanged(from, to) {
                    continue;
                }
                for (at, pixel) in (from..to).zip(&picture.pixels()[from..to]) {
                    let index = palette.index(*pixel);
                    if index != self.indices[at] {
                        (self.indices[at], changes[at]) = (index, index);
                        (left, right) = (left.min(at - row), right.max(at - row));
                        bottom = row / width;
                        top.get_or_insert(bottom);
                    }
                }
            }
        }
        self.source = Some(picture);
        let top = top?;
        let rows = changes.chunks(width).take(bottom + 1).skip(top);
        let mut frame = gif::Frame {
            left: left as u16,
            top: top as u16,
            width: (right - left + 1) as u16,
            height: (bottom - top + 1) as u16,
            transparent: Some(TRANSPARENT),
            buffer: rows.map(|row| &row[left..=right]).collect::<Vec<_>>().concat().into(),
            ..gif::Frame::default()
        };
        frame.make_lzw_pre_encoded();
        Some(frame)
    }
}
