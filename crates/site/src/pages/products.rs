//! The page `databases/`, which answers six questions about a product with the reader's settings.

use super::{Page, Site};
use crate::images::Selection;
use crate::modules;
use crate::templates::{list, strings};
use anyhow::{Context, Result, ensure};
use content::databases::{catalogue, problems};
use database_answers::{Answer, Product, Question, Report, Source};
use i18n::tr;
use minijinja::{Value, context};
use scene::metrics::without_line_breaks;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "databases.html",
    path: "databases/",
    title: tr!(const "What does your database do?"),
    description: tr!(const "Choose a product and its settings. Each answer comes with a run of a model."),
};

/// The asset from which the page computes its answers.
pub const DATA_FILE: &str = "databases.json";

/// The product that the page opens on.
pub const OPENING: &str = "mongodb";

/// Returns the contents of [`DATA_FILE`].
pub fn data() -> Result<String> {
    ensure!(problems().is_empty(), "content/databases: {}", problems().join("\n"));
    Ok(without_line_breaks(&serde_json::to_string(catalogue())?))
}

/// Returns the address within the site that opens a product with its defaults.
pub fn address(product: &Product) -> String {
    format!("{}?db={}", PAGE.path, product.id)
}

/// Lists the links to the products that a text names.
pub fn named_in(text: &str) -> Value {
    list(catalogue().products.iter().filter(|it| text.contains(&it.name)), link)
}

fn link(product: &Product) -> Value {
    context! { name => &product.name, address => address(product) }
}

/// Returns the page's questions, in order.
pub fn questions() -> impl Iterator<Item = Question> {
    Question::ANOMALIES.into_iter().chain([Question::CutOff, Question::Latency])
}

/// Renders the page. Readers without scripts get the answers for each product's defaults, unless
/// `images` excludes the runs of the products' diagram.
pub fn render(site: &Site<'_>, images: Selection<'_>) -> Result<String> {
    let diagram = catalogue::pacelc::ENTRY.id;
    let has_runs = images.includes(diagram);
    let products: Result<Value> =
        catalogue().products.iter().map(|it| product(it, has_runs)).collect();
    let question =
        |it: Question| context! { id => it.id(), text => database_answers::question_text(it) };
    let content = context! {
        products => products?,
        questions => list(questions(), question),
        opening => OPENING,
        data_file => site.in_language(DATA_FILE),
        diagram,
        messages => modules::with_compiler(diagram),
    };
    site.render(&PAGE, content)
}

fn product(product: &Product, has_runs: bool) -> Result<Value> {
    let Product { id, name, version, settings, sources, .. } = product;
    let report = has_runs.then(|| database_answers::answer(catalogue(), id, &[]));
    let report = report.transpose().with_context(|| format!("cannot answer for {name}"))?;
    let assumed = |it: &Report| [&it.assumptions[..], std::slice::from_ref(&it.reads)].concat();
    let assumptions = report.as_ref().map_or_default(assumed);
    Ok(context! {
        id,
        name,
        version,
        scope => product.scope.as_deref(),
        defaults => list(settings, |it| format!("{}={}", it.name, it.values[0].name)),
        answers => list(report.iter().flat_map(|it| &it.answers), answer),
        limits => strings(&[&assumptions[..], &product.differences, &product.timers].concat()),
        sources => list(sources.values(), |Source { title, url }| context! { title, url }),
    })
}

fn answer(answer: &Answer) -> Value {
    let Answer { id, question, label, runs, evidence, .. } = answer;
    // Each run of `cut-off` is about another region, and each of `latency` about another deployment.
    let shown = runs.iter().take(if Question::ANOMALIES.contains(id) { 1 } else { runs.len() });
    let sentences = shown.flat_map(|run| [&run.attempt, &run.sentence]);
    let cited = answer.statements().map(|it| &it.text);
    let sentences = list(sentences.chain(cited), String::as_str);
    context! { question, label, evidence => &evidence.label, sentences }
}
