//! The colours of a GIF.
//!
//! A general quantizer would shift the theme's flat colours, and dithering would make the file
//! much larger. This palette keeps the flat colours exact, and rounds only the edges of shapes.

use resvg::tiny_skia::{Pixmap, PremultipliedColorU8};
use scene::Color;
use scene::tokens::{self, Rgb, Theme};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The index of a pixel that keeps the colour of the previous frame.
pub const TRANSPARENT: u8 = 0;

/// The number of steps from the background to each colour of the theme.
const SHADES: u32 = 10;

/// The size limit of a GIF's colour table.
const COLORS_MAX: usize = 256;

type Channels = [u8; 3];

pub struct Palette {
    /// At most 256 colours. The first is a placeholder for [`TRANSPARENT`].
    colors: Vec<Channels>,
    /// The index for each 24-bit colour, or [`TRANSPARENT`] if it has not been needed yet.
    cache: Vec<u8>,
}

impl Palette {
    /// Chooses the shades of the theme's colours, and then the commonest colours of `samples`.
    pub fn new(theme: Theme, samples: &[Pixmap]) -> Self {
        let channels_of = |color| {
            let Rgb(red, green, blue) = tokens::rgb(color, theme);
            [red, green, blue]
        };
        let surface = channels_of(Color::Surface);
        let shades = tokens::ALL.into_iter().flat_map(|color| {
            (1..=SHADES).map(move |share| blend(surface, channels_of(color), share))
        });
        let mut counts = BTreeMap::new();
        for run in samples.iter().flat_map(|sample| sample.pixels().chunk_by(|a, b| a == b)) {
            *counts.entry(channels(run[0])).or_insert(0) += run.len();
        }
        let mut common: Vec<Channels> = counts.keys().copied().collect();
        common.sort_by_key(|color| Reverse(counts[color]));
        // Entry 0 only reserves the index `TRANSPARENT`, so every search starts at entry 1.
        let mut colors = vec![surface];
        for color in shades.chain(common) {
            if colors.len() < COLORS_MAX && !colors[1..].contains(&color) {
                colors.push(color);
            }
        }
        Self { colors, cache: vec![TRANSPARENT; 1 << 24] }
    }

    /// Returns the colour table of the file.
    pub fn bytes(&self) -> Vec<u8> {
        self.colors.concat()
    }

    /// Returns the index of the colour that is nearest to an opaque pixel.
    pub fn index(&mut self, pixel: PremultipliedColorU8) -> u8 {
        let color @ [red, green, blue] = channels(pixel);
        let cached = &mut self.cache[u32::from_be_bytes([0, red, green, blue]) as usize];
        if *cached == TRANSPARENT {
            let distance = |index: &usize| -> u32 {
                let pairs = color.iter().zip(self.colors[*index]);
                pairs.map(|(a, b)| u32::from(a.abs_diff(b)).pow(2)).sum()
            };
            *cached = (1..self.colors.len()).min_by_key(distance).unwrap_or_default() as u8;
        }
        *cached
    }
}

fn channels(pixel: PremultipliedColorU8) -> Channels {
    [pixel.red(), pixel.green(), pixel.blue()]
}

/// Returns the colour that lies `share` of [`SHADES`] steps from `from` towards `to`.
fn blend(from: Channels, to: Channels, share: u32) -> Channels {
    let mix = |channel: usize| {
        u32::from(from[channel]) * (SHADES - share) + u32::from(to[channel]) * share
    };
    [0, 1, 2].map(|channel| (mix(channel) / SHADES) as u8)
}
