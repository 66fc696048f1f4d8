//! Chooses the font of each text and of each fallback character for the renderer.

use resvg::usvg::fontdb::{Database, FaceInfo, Family, ID, Query, Source, Weight};
use resvg::usvg::{Font, FontData, FontKey, FontResolver};
use skrifa::{FontRef, MetadataProvider, Tag};

/// A resolver that sets all text in the database's sans-serif family. A face's key is its position
/// in the database.
pub(super) struct Resolver<'a>(pub(super) &'a Database);

impl Resolver<'_> {
    fn faces(&self) -> impl Iterator<Item = (FontKey, &FaceInfo)> {
        (0..).map(FontKey).zip(self.0.faces())
    }

    fn face(&self, key: FontKey) -> Option<&FaceInfo> {
        self.faces().find_map(|(other, face)| (other == key).then_some(face))
    }
}

impl FontResolver for Resolver<'_> {
    fn select_font(&self, font: &Font) -> Option<FontKey> {
        let weight = Weight(font.weight());
        let id =
            self.0.query(&Query { families: &[Family::SansSerif], weight, ..Query::default() })?;
        self.faces().find_map(|(key, face)| (face.id == id).then_some(key))
    }

    /// Returns the untried font that has the glyph and is nearest in weight to the first font.
    fn select_fallback(&self, character: char, _: &Font, tried: &[FontKey]) -> Option<FontKey> {
        let weight = self.face(*tried.first()?)?.weight;
        let untried = self.faces().filter(|(key, _)| !tried.contains(key));
        let faces = untried.filter(|(_, face)| has_glyph(self.0, face.id, character));
        Some(faces.min_by_key(|(_, face)| face.weight.0.abs_diff(weight.0))?.0)
    }

    fn load(&self, key: FontKey) -> Option<FontData> {
        match self.0.face_source(self.face(key)?.id)? {
            (Source::Binary(data) | Source::SharedFile(_, data), index) => {
                Some(FontData { data, index })
            }
            (Source::File(path), index) => Some(FontData::new(std::fs::read(path).ok()?, index)),
        }
    }
}

/// Returns true if a font has an outline for a character. The renderer cannot draw bitmap fonts.
pub(super) fn has_glyph(fonts: &Database, id: ID, character: char) -> bool {
    let outline = |data: &[u8], index| {
        let font = FontRef::from_index(data, index).ok()?;
        font.outline_glyphs().get(font.charmap().map(character)?)?;
        // The table `sbix` holds bitmap glyphs.
        font.table_data(Tag::new(b"sbix")).is_none().then_some(())
    };
    fonts.with_face_data(id, outline).flatten().is_some()
}
