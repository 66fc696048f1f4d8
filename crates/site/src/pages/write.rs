//! The page on which an author writes a scenario and sees its picture.

use super::{Page, Site};
use crate::messages::INTERFACE;
use crate::templates::list;
use anyhow::Result;
use i18n::{tr, translate_content};
use minijinja::context;
use serde_json::json;

/// The page's address, title and description.
pub const PAGE: Page<'_> = Page {
    template: "write.html",
    path: "write/",
    title: tr!(const "Write a scenario"),
    description: tr!(const "Say what happens. The protocol sends the messages, and you get a sequence diagram."),
};

/// Renders the page.
pub fn render(site: &Site<'_>) -> Result<String> {
    let examples: Vec<_> = content::scenarios::all()
        .map(|it| json!({ "id": it.id, "title": translate_content(it.title), "script": it.text }))
        .collect();
    let keywords = scenario::FORMS.map(|form| form.keyword).to_vec();
    let diagrams = scenario::DIAGRAMS;
    let content =
        json!({ "examples": examples, "keywords": keywords, "diagrams": diagrams }).to_string();
    let forms = list(scenario::FORMS, |it| context! { example => it.example, help => it.help() });
    let roles = scenario::Role::ALL.map(scenario::Role::phrase).join(", ");
    site.render(&PAGE, context! { content, forms, roles, messages => INTERFACE })
}
