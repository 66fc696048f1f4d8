//! The steps of a site build, in order.
//!
//! Each diagram (an [`Entry`]) gets a folder with its page, its data files and static images. The
//! poster shows its first example, the cover shows only its title, and the card is for link
//! previews. Tours, incidents, the manual and the chapter get their own pages.

mod translation;

pub use translation::build_translation;

use crate::assets::{Assets, BUILD_FILE};
use crate::folder::Folder;
use crate::images::Selection;
use crate::pages::{self, Site, manual, products};
use crate::precomputed::{Precomputed, opening_curves};
use crate::{catalogue, images, metadata, offline, search, social_card};
use ::catalogue::ENTRIES;
use anyhow::Result;
use content::incidents::{self, Incident};
use content::languages::{LANGUAGES, Language};
use content::lessons::{self, Example, Step, Texts};
use content::reference;
use content::story::Story;
use content::tours;
use figure::{Entry, Figure, image};
use params::Link;
use scene::metrics::without_line_breaks;
use scene::tokens;
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Receives an activity. If its items are counted, also receives the numbers of finished and of all items.
type Progress<'a> = &'a (dyn Fn(&str, Option<(usize, usize)>) + Sync);

/// The settings of a site build.
#[derive(Clone, Copy)]
pub struct Options<'a> {
    /// The site's public URL, without a final slash. If it is `None`, all addresses are relative.
    pub base: Option<&'a str>,
    /// The diagrams that get all their images.
    pub images: Selection<'a>,
    /// Receives each warning about a run, for example that an event limit ended it early.
    pub warn: &'a (dyn Fn(&str) + Sync),
    /// Receives the progress of the build.
    pub progress: Progress<'a>,
    /// Calls [`build_translation`] with its arguments, in a new process.
    pub translate: fn(&Path, Options<'_>, &Language) -> Result<()>,
}

/// Writes the pages, images and data files into `dir`, which holds the compiled scripts and
/// modules. Files from an earlier build are replaced. A base URL is also written into this
/// version's copy in `v/`, if there is one.
///
/// # Errors
/// Fails if `dir` does not hold the site's scripts, if a claim of the chapter is false, or if a
/// file cannot be read or written.
pub fn build(dir: &Path, options: Options<'_>) -> Result<()> {
    let builder = Builder::on_disk(&dir, options, None)?;
    let assets = &builder.site.assets;
    builder.write_english()?;
    // The catalogue needs the links that the previous step has normalized on all cores.
    catalogue::write(&dir, assets)?;
    for language in LANGUAGES {
        (options.translate)(dir, options, language)?;
    }
    // This step comes after the others because it lists their files.
    offline::write_lists(dir, assets)?;
    // Repeat the build in this release's copy of the site. The recursion ends there, because the
    // copy contains no further copy.
    let release_copy = format!("{}/{}", catalogue::RELEASES_FOLDER, env!("CARGO_PKG_VERSION"));
    match options.base {
        Some(base) if dir.join(&release_copy).is_dir() => {
            let base = format!("{base}/{release_copy}");
            build(&dir.join(release_copy), Options { base: Some(&base), ..options })
        }
        _ => Ok(()),
    }
}

/// Updates only the catalogue and the service worker's file lists.
///
/// # Errors
/// Fails if a file cannot be read or written.
pub fn update_lists(dir: &Path) -> Result<()> {
    let assets = Assets::find(dir)?;
    catalogue::write(&dir, &assets)?;
    offline::write_lists(dir, &assets)
}

/// Writes the pages of one language for a draft, without computing a run. English (`None`) must
/// come first, and each language needs a process of its own.
///
/// The pages depend on no script or module. Their build's id is a placeholder, which `build.json` names.
///
/// # Errors
/// Fails if a page is invalid, or if a file cannot be read or written.
pub fn build_quick_pages(folder: &dyn Folder, language: Option<&'static Language>) -> Result<()> {
    let builder = Builder::quick(folder, language)?;
    if let Some(language) = language {
        return builder.write_translation(language);
    }
    let assets = &builder.site.assets;
    builder.write(BUILD_FILE, serde_json::json!({ "build": assets.build }).to_string())?;
    builder.write_english()?;
    catalogue::write(folder, assets)
}

/// Writes the poster of each diagram in one language, for the pages of [`build_quick_pages`]. Only
/// the main runs are computed. Each language needs a process of its own.
///
/// # Errors
/// Fails if a file cannot be written.
pub fn build_quick_posters(folder: &dyn Folder, language: Option<&'static Language>) -> Result<()> {
    if let Some(language) = language {
        i18n::set_process_catalogue(language.whole().catalogue());
    }
    let builder = Builder::quick(folder, language)?;
    ENTRIES.iter().try_for_each(|entry| {
        let mut figure = main_run(entry, lessons::of(entry.id).first_example());
        builder.write_posters(entry, Some(&mut figure))
    })
}

struct Builder<'a> {
    folder: &'a dyn Folder,
    images: Selection<'a>,
    warn: &'a (dyn Fn(&str) + Sync),
    progress: Progress<'a>,
    site: Site<'a>,
}

impl<'a> Builder<'a> {
    fn on_disk(
        dir: &'a &Path,
        Options { base, images, warn, progress, .. }: Options<'a>,
        language: Option<&'static Language>,
    ) -> Result<Self> {
        let site = Site::new(base, Assets::find(dir)?, language)?;
        Ok(Self { folder: dir, images, warn, progress, site })
    }

    fn quick(folder: &'a dyn Folder, language: Option<&'static Language>) -> Result<Self> {
        let site = Site::new(None, Assets::placeholder(), language)?;
        Ok(Self { folder, images: Selection::Nothing, warn: &|_| {}, progress: &|_, _| {}, site })
    }

    /// Calls `work` for each item on all cores. Returns the error of the first item that failed.
    fn in_parallel<T: Sync>(
        &self,
        activity: &str,
        items: &[T],
        work: impl Fn(&T) -> Result<()> + Sync,
    ) -> Result<()> {
        let (progress, done) = (self.progress, AtomicUsize::new(0));
        let mut results: Vec<Result<()>> = items.iter().map(|_| Ok(())).collect();
        rayon_core::scope(|scope| {
            for (item, result) in items.iter().zip(&mut results) {
                scope.spawn(|_| {
                    *result = work(item);
                    let done = done.fetch_add(1, Ordering::Relaxed) + 1;
                    progress(activity, Some((done, items.len())));
                });
            }
        });
        progress("Writing the pages", None);
        results.into_iter().collect()
    }

    /// Writes the English pages, with their images and data files.
    fn write_english(&self) -> Result<()> {
        self.write_public_asset("tokens.css", &tokens::css())?;
        self.write_public_asset("search.json", &serde_json::to_string(&search::index())?)?;
        self.in_parallel("Drawing the diagrams", ENTRIES, |entry| self.write_diagram(entry))?;
        self.write_tour_images()?;
        self.write_translatable_pages()?;
        self.write_english_only_pages()?;
        let tags: Vec<_> = LANGUAGES.iter().map(|language| language.tag).collect();
        self.write_asset("languages.json", serde_json::to_string(&tags)?)
    }

    /// Writes the files that each language has, other than those of the diagrams' own pages.
    fn write_translatable_pages(&self) -> Result<()> {
        let site = &self.site;
        let glossary = without_line_breaks(&serde_json::to_string(reference::terms())?);
        self.write_public_asset("glossary.json", &glossary)?;
        let chapter = without_line_breaks(&serde_json::to_string(&search::chapter_text())?);
        self.write_asset(search::CHAPTER_FILE, chapter)?;
        self.write_example_images()?;
        self.in_parallel("Drawing the incidents", incidents::all(), |incident| {
            self.write_incident(incident)
        })?;
        self.write_page(&pages::incidents::PAGE.file(), pages::incidents::render_list(site)?)?;
        self.write_page("index.html", pages::gallery::render(site)?)?;
        self.write_page(pages::fallback::FILE, pages::fallback::render(site)?)?;
        self.write_page(&pages::attempt::PAGE.file(), pages::attempt::render(site)?)?;
        self.write_page(&pages::write::PAGE.file(), pages::write::render(site)?)?;
        self.write_asset(products::DATA_FILE, products::data()?)?;
        self.write_page(&products::PAGE.file(), products::render(site, self.images)?)?;
        let chapter = pages::read::files(site, self.images)?;
        chapter.into_iter().try_for_each(|(path, text)| self.write_page(&path, text))
    }

    /// Writes the file at `path` within the site.
    fn write(&self, path: &str, bytes: impl AsRef<[u8]>) -> Result<()> {
        self.folder.write(path, bytes.as_ref())
    }

    /// Writes a page or an image that each language has, at `path` within the language's folder.
    fn write_page(&self, path: &str, mut text: String) -> Result<()> {
        if let Some(language) = self.site.language.filter(|_| text.starts_with("<svg")) {
            text = images::in_language(&text, language.tag);
        }
        self.write(&self.site.in_language(path), text)
    }

    /// Writes a file into the language's folder among the assets.
    fn write_asset(&self, path: &str, bytes: impl AsRef<[u8]>) -> Result<()> {
        self.write(&self.site.assets.path(&self.site.in_language(path)), bytes)
    }

    /// Writes an asset for the site's scripts. In English, it also has a public address.
    fn write_public_asset(&self, path: &str, text: &str) -> Result<()> {
        self.write_asset(path, text)?;
        if self.site.language.is_none() { self.write(path, text) } else { Ok(()) }
    }

    /// Writes a diagram's texts, and the part of them that an embedded figure loads.
    fn write_texts(&self, entry: &Entry, texts: Texts) -> Result<()> {
        let file = |name: &str| format!("{}/{name}", entry.id);
        self.write_public_asset(&file("texts.json"), &serde_json::to_string(&texts)?)?;
        let guide = serde_json::to_string(&texts.for_embedding())?;
        self.write_public_asset(&file("guide.json"), &guide)
    }

    fn wants_all_images(&self, entry: &Entry) -> bool {
        self.images.includes(entry.id)
    }

    /// Computes the whole run of a link and seeks to a representative time.
    fn complete_run(&self, entry: &Entry, link: &str) -> Figure {
        let mut figure = entry.open(&Link::parse(link).0);
        let ended_early = image::run_to_end(&mut figure);
        for warning in ended_early.iter().chain(figure.replay_warning()) {
            (self.warn)(&warning.message);
        }
        figure.seek(figure.representative_time());
        figure
    }

    /// Computes an example's whole run and seeks to its opening moment.
    fn example_run(&self, entry: &Entry, example: &Example) -> Figure {
        let mut figure = self.complete_run(entry, &example.link);
        figure.seek(example.at);
        figure
    }

    /// Writes a diagram's page and the images next to it, and returns the run of its poster.
    fn write_diagram_page(&self, entry: &Entry) -> Result<Figure> {
        let file = |name: &str| format!("{}/{name}", entry.id);
        let wants_all_images = self.wants_all_images(entry);
        let example = lessons::of(entry.id).first_example();
        let has_run = self.images != Selection::Nothing;
        let mut figure = if wants_all_images {
            self.example_run(entry, example)
        } else if has_run {
            main_run(entry, example)
        } else {
            entry.open(&Link::parse(&example.link).0)
        };
        let page = pages::diagram::render(&self.site, entry, &figure.text_alternative())?;
        self.write_page(&file("index.html"), page)?;
        self.write_posters(entry, has_run.then_some(&mut figure))?;
        self.write_page(&file("cover.svg"), images::cover(entry))?;
        if wants_all_images {
            let image = images::poster(&mut figure, entry.examples[0].view);
            self.write_page(&images::default_path(entry), image)?;
        }
        Ok(figure)
    }

    /// Writes a diagram's posters for wide and for narrow screens, and its thumbnail. Without a run,
    /// they show its title.
    fn write_posters(&self, entry: &Entry, run: Option<&mut Figure>) -> Result<()> {
        let pictures = match run {
            Some(run) => {
                [images::poster(run, None), images::narrow_poster(run), images::thumbnail(run)]
            }
            None => std::array::repeat(images::cover(entry)),
        };
        let names = ["poster.svg", images::NARROW_POSTER, images::THUMBNAIL];
        let mut files = names.into_iter().zip(pictures);
        files.try_for_each(|(name, image)| self.write_page(&format!("{}/{name}", entry.id), image))
    }

    /// Writes a diagram's page and the files next to it. If [`Options::images`] excludes the diagram,
    /// this skips the slow parts: the social card and the extra runs that its charts need.
    fn write_diagram(&self, entry: &Entry) -> Result<()> {
        let file = |name: &str| format!("{}/{name}", entry.id);
        let wants_all_images = self.wants_all_images(entry);
        let mut figure = self.write_diagram_page(entry)?;
        let mut precomputed = Precomputed::default();
        if wants_all_images {
            self.write(&file("card.png"), social_card::for_diagram(&mut figure)?)?;
            precomputed = Precomputed::of(entry);
        }
        // A diagram with a sampler plots a curve for each slider, from many sampled runs.
        if entry.sampler.is_some() {
            let runs = if wants_all_images { opening_curves(entry) } else { Vec::new() };
            self.write_asset(&file("curves.json"), serde_json::to_string(&runs)?)?;
        }
        for (name, bytes) in &precomputed.files {
            self.write_asset(&file(name), bytes)?;
        }
        self.write_texts(entry, Texts::of(entry, precomputed.index))?;
        self.write(
            &file("oembed-link.json"),
            metadata::oembed_link(&self.site, entry).to_string(),
        )?;
        self.write(&file("oembed.json"), metadata::oembed(&self.site, entry)?)
    }

    /// Writes a static image of every example.
    fn write_example_images(&self) -> Result<()> {
        let wanted = catalogue::examples().filter(|(entry, _)| self.wants_all_images(entry));
        self.in_parallel(
            "Drawing the examples",
            &wanted.collect::<Vec<_>>(),
            |&(entry, example)| {
                let mut figure = self.example_run(entry, example);
                let image = images::poster(&mut figure, example.opening().view.as_deref());
                self.write_page(&images::example_path(entry, example), image)
            },
        )
    }

    /// Writes a static image of every tour step.
    fn write_tour_images(&self) -> Result<()> {
        self.in_parallel(
            "Drawing the tours",
            &tours::all_steps().collect::<Vec<_>>(),
            |tour_step| {
                let Step { link, view, .. } = &tour_step.step;
                let entry = diagram_of(link)?;
                if !self.wants_all_images(entry) {
                    return Ok(());
                }
                let mut figure = self.complete_run(entry, link);
                let image = images::poster(&mut figure, view.as_deref());
                let path = images::step_path(tour_step);
                let view = entry.view_index(view.as_deref()).unwrap_or_default();
                self.site.describe_image(&path, figure::alt_text(&figure, view, false));
                self.write(&path, image)
            },
        )
    }

    /// Writes an incident's page and the static images of its steps.
    fn write_incident(&self, incident: &Incident) -> Result<()> {
        let folder = pages::incidents::path(incident);
        // An incident has two stories: the failure and the fix.
        let mut alt_texts = [Vec::new(), Vec::new()];
        for (story, texts) in incident.stories().into_iter().zip(&mut alt_texts) {
            for (image, alt) in self.step_images(incident, story)? {
                texts.push(alt);
                let path = pages::incidents::image_path(story, texts.len());
                self.write_page(&format!("{folder}{path}"), image)?;
            }
        }
        let page = pages::incidents::render(&self.site, incident, &alt_texts)?;
        self.write_page(&format!("{folder}index.html"), page)
    }

    /// Draws the steps of an incident's story, if its diagram is selected. In English, warns
    /// of each step that disagrees with its run. Returns each image with its alt text.
    fn step_images(&self, incident: &Incident, story: &Story) -> Result<Vec<(String, String)>> {
        let mut drawn = Vec::new();
        if self.wants_all_images(diagram_of(&story.steps[0].link)?) {
            let played = story.play_once(ENTRIES, |reached| {
                let image = images::poster(reached.figure, reached.step.view.as_deref());
                drawn.push((image, reached.alt_text()));
            });
            let problems = match played {
                // Expectations have the English wording and the English names of nodes.
                Ok(_) if self.site.language.is_some() => Vec::new(),
                Ok(problems) => problems,
                Err(problem) => vec![problem],
            };
            for problem in problems {
                (self.warn)(&format!("content/incidents/{}.toml:{problem}", incident.id));
            }
        }
        Ok(drawn)
    }

    /// Writes the pages that have no translation, and the site's card.
    fn write_english_only_pages(&self) -> Result<()> {
        let site = &self.site;
        if self.images != Selection::Nothing {
            let featured = pages::gallery::featured();
            let mut figure = self.example_run(featured, lessons::of(featured.id).first_example());
            self.write("card.png", social_card::for_site(&mut figure)?)?;
        }
        self.write(&pages::reference::PAGE.file(), pages::reference::render(site)?)?;
        self.write(&pages::tours::PAGE.file(), pages::tours::render(site)?)?;
        self.write(&pages::check::PAGE.file(), pages::check::render(site)?)?;
        self.write(&pages::compare::PAGE.file(), pages::compare::render(site)?)?;
        for (path, bytes) in manual::files(site)? {
            self.write(&path, bytes)?;
        }
        if let Some(base) = site.base {
            self.write("sitemap.xml", metadata::sitemap(site, base)?)?;
            self.write("404.html", pages::not_found::render(site, base)?)?;
        }
        Ok(())
    }
}

fn diagram_of(link: &str) -> Result<&'static Entry> {
    let (link, _warnings) = Link::parse(link);
    Ok(lab::open::entry(&link.diagram)?)
}

/// Computes an example without the extra runs for its charts, and seeks to its opening moment.
fn main_run(entry: &Entry, example: &Example) -> Figure {
    let mut figure = entry.open(&Link::parse(&example.link).0);
    while figure.work(image::SLICE) {}
    figure.seek(example.at);
    figure
}
