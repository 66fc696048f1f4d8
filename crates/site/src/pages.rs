//! The site's pages. Each submodule collects the variables for one template.

pub mod attempt;
pub mod check;
pub mod compare;
pub mod diagram;
pub mod fallback;
pub mod gallery;
pub mod incidents;
pub mod manual;
pub mod not_found;
pub mod products;
pub mod read;
pub mod reference;
pub mod tours;
mod variables;
pub mod write;

use crate::assets::Assets;
use crate::modules;
use crate::templates::{Templates, list};
use crate::versions::{self, Version};
use anyhow::Result;
use content::languages::Language;
use i18n::translate_content;
use minijinja::{Value, context};
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The settings that all pages of one build share.
pub struct Site<'a> {
    /// The compiled templates.
    pub templates: Templates,
    /// The site's public URL without a final slash, if it is known.
    pub base: Option<&'a str>,
    /// The folder of this build's scripts, styles and modules.
    pub assets: Assets,
    /// The language of the pages, unless it is English.
    pub language: Option<&'static Language>,
    /// True if all diagrams run in the draft's single module.
    is_draft: bool,
    /// The alt texts of the images of tour steps, by path. Several threads draw those images.
    alt_texts: Mutex<BTreeMap<String, String>>,
}

/// The data that the base layout needs about a page.
pub struct Page<'a> {
    /// The name of the page's template.
    pub template: &'a str,
    /// The page's folder within the site, with a final slash. It is empty for the gallery.
    pub path: &'a str,
    /// The page's English title, without the site's name.
    pub title: &'a str,
    /// An English summary for search engines and link previews.
    pub description: &'a str,
}

impl Page<'_> {
    /// Returns the path of the page's file within the site.
    pub fn file(&self) -> String {
        format!("{}index.html", self.path)
    }
}

impl<'a> Site<'a> {
    /// Compiles the templates for one build.
    pub fn new(
        base: Option<&'a str>,
        assets: Assets,
        language: Option<&'static Language>,
    ) -> Result<Self> {
        let is_draft = modules::is_draft(&assets);
        let templates = Templates::new(assets.imports()?)?;
        Ok(Self { templates, base, assets, language, is_draft, alt_texts: Mutex::default() })
    }

    /// Returns a path within the folder of the pages' language.
    pub fn in_language(&self, path: &str) -> String {
        versions::folder(self.language) + path
    }

    /// Records the alt text of the image at `path`, for the pages that are rendered later.
    pub fn describe_image(&self, path: &str, alt: String) {
        self.alt_texts().insert(path.to_owned(), alt);
    }

    fn alt_texts(&self) -> MutexGuard<'_, BTreeMap<String, String>> {
        self.alt_texts.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Renders a page that refers to the site's other files by relative addresses.
    fn render(&self, page: &Page<'_>, content: Value) -> Result<String> {
        let root = path_to_top(&self.in_language(page.path));
        self.render_with_root(page, &root, content)
    }

    /// Renders a page whose addresses start with `root`.
    fn render_with_root(&self, page: &Page<'_>, root: &str, content: Value) -> Result<String> {
        let translated = self.language.is_some();
        let public_root = self.base.map_or_else(|| root.to_owned(), |base| format!("{base}/"));
        let version = |Version { tag, name, path }| context! { tag, name, path };
        let english = if translated { versions::ENGLISH_LINK } else { "" };
        let variables = context! {
            root,
            home => if translated { path_to_top(page.path) } else { root.to_owned() },
            public_home => self.base.map_or_else(|| path_to_top(page.path), |base| format!("{base}/{}", self.in_language(""))),
            public_root,
            language => self.language.map_or(versions::ENGLISH, |language| language.tag),
            translated,
            english => Value::from_safe_string(english.to_owned()),
            versions => list(versions::of(page.path), version),
            draft => self.is_draft,
            absolute => self.base.is_some(),
            assets => format!("{root}{}", self.assets.path("")),
            build => &self.assets.build,
            build_query => self.assets.query(),
            path => page.path,
            title => translate_content(page.title),
            description => translate_content(page.description),
            alt_texts => Value::from(self.alt_texts().clone()),
            reference_title => translate_content(reference::PAGE.title),
            ..content
        };
        let html = self.templates.render(page.template, variables)?;
        Ok(if translated { versions::tidied(&html) } else { html })
    }
}

/// Returns the relative address that leads from a folder back to the start of its path.
fn path_to_top(folder: &str) -> String {
    let depth = folder.matches('/').count();
    if depth == 0 { "./".to_owned() } else { "../".repeat(depth) }
}
