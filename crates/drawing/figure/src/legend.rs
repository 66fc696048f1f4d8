//! The symbols of a diagram's legend.

use scene::Scene;

/// A legend symbol: a mark, line or shape, and its meaning.
#[derive(Clone, Copy)]
pub struct LegendSymbol {
    /// The id that hit regions refer to in their field `symbol`. A sketch's symbols have none.
    pub id: &'static str,
    /// The message key of the meaning, in a few words.
    pub name: &'static str,
    /// The function that draws a sample of the symbol into a scene of size [`LEGEND_SAMPLE_SIZE`].
    pub draw: fn(&mut Scene),
}

impl LegendSymbol {
    /// Returns the meaning in the reader's language.
    #[must_use]
    pub fn label(&self) -> &'static str {
        i18n::translate(self.name)
    }

    /// Returns a scene with a sample of the symbol.
    #[must_use]
    pub fn sample(&self) -> Scene {
        let mut sample = Scene::default();
        sample.clear(LEGEND_SAMPLE_SIZE.0, LEGEND_SAMPLE_SIZE.1);
        (self.draw)(&mut sample);
        sample
    }
}

/// Concatenates two legends. `N` must be the sum of their lengths.
#[must_use]
pub const fn concat_legends<const N: usize>(
    first: &[LegendSymbol],
    second: &[LegendSymbol],
) -> [LegendSymbol; N] {
    assert!(first.len() + second.len() == N, "N must be the sum of the legends' lengths");
    let mut all = [first[0]; N];
    let mut index = 0;
    while index < N {
        all[index] = if index < first.len() { first[index] } else { second[index - first.len()] };
        index += 1;
    }
    all
}

/// The size of a sample in a legend, in CSS pixels.
pub const LEGEND_SAMPLE_SIZE: (f32, f32) = (30.0, 18.0);
