//! The fonts of a PNG or GIF: the embedded fonts, with installed fonts as fallbacks.

use super::resolver::{Resolver, has_glyph};
use anyhow::Result;
use po_files::east_asian;
use resvg::usvg::fontdb::{Database, FaceInfo, Stretch, Style, Weight};
use resvg::usvg::{Group, Node, Options, Resolvers, Tree};
use scene::metrics::LINE_BREAK;
use std::cell::LazyCell;
use std::collections::BTreeSet;

/// The family used for all sans-serif text. It derives from Liberation Sans, whose metrics the
/// scenes use for layout.
const FAMILY: &str = "Bivalent Sans";

/// The family in two weights, and a font for the symbols that it lacks. See static/fonts/README.md.
const EMBEDDED: [&[u8]; 3] = [
    include_bytes!("../../../../static/fonts/BivalentSans-Regular.ttf"),
    include_bytes!("../../../../static/fonts/BivalentSans-Bold.ttf"),
    include_bytes!("../../../../static/fonts/BivalentSymbols-Regular.ttf"),
];

/// The replacement of a character that no font has. The renderer gives up on the rest of a line at
/// such a character, even if it has fonts for the rest.
const BOX: &str = "□";

pub struct Fonts {
    /// The embedded fonts, and the installed ones needed so far.
    in_use: Database,
    /// All installed fonts. They are read only if the embedded fonts lack a character.
    installed: LazyCell<Database>,
    /// The families that East Asian characters come from, best first, if one is installed.
    pub east_asian_families: &'static [&'static str],
    /// The characters that no font has.
    in_no_font: BTreeSet<char>,
    /// The characters that the renderer has failed to draw with the font that has them.
    failed_to_draw: BTreeSet<char>,
}

impl Fonts {
    /// Uses only the embedded fonts.
    pub fn embedded() -> Self {
        Self::new(&[], Database::new)
    }

    /// Also uses the fonts of this machine.
    pub fn with_installed(east_asian_families: &'static [&'static str]) -> Self {
        Self::new(east_asian_families, || {
            let mut installed = Database::new();
            installed.load_system_fonts();
            installed
        })
    }

    fn new(east_asian_families: &'static [&'static str], installed: fn() -> Database) -> Self {
        let mut in_use = Database::new();
        EMBEDDED.iter().for_each(|font| in_use.load_font_data(font.to_vec()));
        in_use.set_sans_serif_family(FAMILY);
        let (in_no_font, failed_to_draw) = Default::default();
        Self {
            in_use,
            installed: LazyCell::new(installed),
            east_asian_families,
            in_no_font,
            failed_to_draw,
        }
    }

    pub fn missing_characters(&self) -> impl Iterator<Item = char> {
        self.in_no_font.union(&self.failed_to_draw).copied()
    }

    /// Parses a picture and converts its text to outlines. If glyphs are lacking, it adds installed
    /// fonts for them and parses once more.
    pub fn lay_out(&mut self, svg: &str) -> Result<Tree> {
        let (tree, lacking) = self.parse(svg)?;
        // A retry is useless if nothing is lacking, or only characters that have failed before.
        if lacking.is_subset(&self.failed_to_draw) {
            return Ok(tree);
        }
        lacking.into_iter().for_each(|character| self.add_font_for(character));
        let (tree, mut lacking) = self.parse(svg)?;
        self.failed_to_draw.append(&mut lacking);
        Ok(tree)
    }

    /// Returns the picture, and the characters in it that have no glyph.
    fn parse(&self, svg: &str) -> Result<(Tree, BTreeSet<char>)> {
        // The lines are already wrapped, and most fonts have no glyph for the marks.
        let svg = svg
            .replace(LINE_BREAK, "")
            .replace(|character| self.in_no_font.contains(&character), BOX);
        let resolvers = Resolvers { font: &Resolver(&self.in_use), ..Resolvers::default() };
        let tree = Tree::from_str(&svg, &Options::default(), &resolvers)?;
        let mut lacking = BTreeSet::new();
        collect_lacking(tree.root(), &mut lacking);
        Ok((tree, lacking))
    }

    /// Adds the regular and the bold installed font that suit a character best.
    fn add_font_for(&mut self, character: char) {
        let has_character =
            |fonts: &Database| fonts.faces().any(|face| has_glyph(fonts, face.id, character));
        if has_character(&self.in_use) {
            return;
        }
        let installed: &Database = &self.installed;
        let faces: Vec<&FaceInfo> = installed
            .faces()
            // This font of macOS has a placeholder for every character.
            .filter(|face| !face.post_script_name.contains("LastResort"))
            .filter(|face| has_glyph(installed, face.id, character))
            .collect();
        if faces.is_empty() {
            self.in_no_font.insert(character);
        }
        let named = if east_asian::contains(character) { self.east_asian_families } else { &[] };
        let position = |face: &FaceInfo| {
            let is_family = |name: &&str| face.families.iter().any(|(family, _)| family == name);
            named.iter().position(is_family).unwrap_or(named.len())
        };
        for weight in [Weight::NORMAL, Weight::BOLD] {
            let best =
                faces.iter().copied().min_by_key(|face| (position(face), rank(face, weight)));
            if let Some(face) = best {
                self.in_use.push_face_info(face.clone());
            }
        }
    }
}

/// Returns a sort key that is smallest for the font most like the embedded family. It compares
/// mismatches of style, the most important first, then the difference in weight, then the name.
fn rank(face: &FaceInfo, weight: Weight) -> ([bool; 4], u16, &str) {
    let name = face.post_script_name.as_str();
    let is_sans = ["Sans", "Arial", "Gothic"].iter().any(|word| name.contains(word));
    let mismatches =
        [face.style != Style::Normal, face.monospaced, !is_sans, face.stretch != Stretch::Normal];
    (mismatches, face.weight.0.abs_diff(weight.0), name)
}

fn collect_lacking(group: &Group, lacking: &mut BTreeSet<char>) {
    for node in group.children() {
        match node {
            Node::Group(inner) => collect_lacking(inner, lacking),
            Node::Text(text) => {
                let glyphs = text.layouted().iter().flat_map(|span| &span.positioned_glyphs);
                // Glyph 0 is `.notdef`, a font's placeholder for a missing character.
                let characters =
                    glyphs.filter(|glyph| glyph.id.0 == 0).flat_map(|it| it.text.chars());
                lacking.extend(characters.filter(|character| !character.is_ascii()));
            }
            Node::Path(_) | Node::Image(_) => {}
        }
    }
}
