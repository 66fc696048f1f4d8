//! The list of real incidents, and the page of each incident.

use super::{Page, Site, variables};
use crate::templates::{list, strings};
use crate::{images, messages};
use anyhow::{Context, Result};
use content::incidents::{self, Incident};
use content::story::html::{Syntax, image_attributes};
use content::story::{Source, Story};
use i18n::tr;
use minijinja::{Value, context};
use params::Link;

/// The list's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "incidents.html",
    path: "incidents/",
    title: tr!(const "Incidents"),
    description: tr!(
        const "Real outages, bugs and test results, replayed on running protocols. Watch each \
               failure step by step, then apply the fix and replay the same faults."
    ),
};

/// Returns the folder of an incident's page within the site, with a final slash.
pub fn path(incident: &Incident) -> String {
    format!("{}{}/", PAGE.path, incident.id)
}

/// Returns the folders of the list and of all incidents.
pub fn paths() -> impl Iterator<Item = String> {
    [PAGE.path.to_owned()].into_iter().chain(incidents::all().iter().map(path))
}

/// Returns the path of a step's static image within its incident's folder. Steps count from 1.
pub fn image_path(story: &Story, number: usize) -> String {
    format!("{}/{}-{number}.svg", images::FOLDER, story.id)
}

/// Renders the list.
pub fn render_list(site: &Site<'_>) -> Result<String> {
    let incidents = list(incidents::all(), summary);
    site.render(&PAGE, context! { incidents, messages => messages::INTERFACE })
}

/// Renders an incident's page. `alt_texts` describes the static images of the failure, and then
/// those of the fix.
pub fn render(
    site: &Site<'_>,
    incident: &Incident,
    alt_texts: &[Vec<String>; 2],
) -> Result<String> {
    let account = &incident.account;
    let result = lab::open::entry(&account.result)
        .with_context(|| format!("content/incidents/{}.toml: result", incident.id))?;
    let next = incidents::all().iter().skip_while(|other| other.id != incident.id).nth(1);
    let source = |Source { title, author, url }: &Source| context! { title, author, url };
    let [failure_images, fix_images] = alt_texts;
    let content = context! {
        messages => Link::parse(&incident.failure.steps[0].link).0.diagram,
        incident => summary(incident),
        failure => run(site, &incident.failure, failure_images),
        fix => run(site, &incident.fix, fix_images),
        fix_label => &account.fix,
        verdicts => account.verdicts.join(","),
        result => variables::diagram(result),
        explanation => &account.explanation,
        reported => strings(&account.reported),
        modelled => strings(&account.modelled),
        omitted => strings(&account.omitted),
        sources => list(&account.sources, source),
        next => next.map(summary),
    };
    let page = Page {
        template: "incident.html",
        path: &path(incident),
        title: &account.title,
        description: &account.summary,
    };
    site.render(&page, content)
}

/// Describes an incident for a link to its page.
fn summary(Incident { id, account, .. }: &Incident) -> Value {
    context! {
        id => *id,
        title => &account.title,
        date => account.date.to_string(),
        kind => account.kind.label(),
        summary => &account.summary,
    }
}

/// Describes the figure of a story whose first steps have static images, one for each alt text.
fn run(site: &Site<'_>, story: &Story, alt_texts: &[String]) -> Value {
    let image = |number: usize| {
        let address = image_path(story, number) + &site.assets.query();
        Some(image_attributes(&address, alt_texts.get(number - 1)?))
    };
    context! {
        id => &story.id,
        title => &story.title,
        link => &story.steps[0].link,
        names => &story.names,
        steps => story.step_list(Syntax::Html, image),
    }
}
