//! The manual's page for each diagram.

use super::shared_parameters::is_shared;
use super::{generated_file, verdicts};
use catalogue::ENTRIES;
use content::lessons;
use figure::panes::{Label, SUMMARY};
use figure::{Entry, Pane};
use params::{Kind, Opt, Spec};
use std::fmt::Write;

/// The documentation of one diagram.
pub struct DiagramPage {
    entry: &'static Entry,
    /// The sections below the picture, as Markdown.
    details: String,
}

impl DiagramPage {
    /// Returns the page of every diagram. Finding the verdict ids takes many short runs.
    pub fn all() -> Vec<Self> {
        ENTRIES.iter().map(|entry| Self { entry, details: details(entry) }).collect()
    }

    /// Returns the name of the page's file, such as `diagram-cap.md`.
    pub fn file_name(&self) -> String {
        file_name(self.entry.id)
    }

    /// Returns the text of the page's file.
    pub fn text(&self) -> String {
        let Entry { id, title, purpose, .. } = self.entry;
        generated_file(&format!(
            "# {title}\n\n{purpose}\n\n\
             ```html\n<bivalent-figure src=\"{id}\"></bivalent-figure>\n```\n\n\
             [Diagrams](diagrams.md#look-up-a-diagram) explains the lists below.\n{}",
            self.details
        ))
    }

    /// Returns the same content as a section of `reference.md`.
    pub fn section(&self) -> String {
        let Entry { id, title, purpose, .. } = self.entry;
        format!(
            "\n## `{id}`\n\n**{title}.** {purpose}\n{}",
            self.details.replace("\n## ", "\n### ")
        )
    }
}

fn file_name(id: &str) -> String {
    format!("diagram-{id}.md")
}

/// Returns the table of some parameters, and the meaning of each value of their choices.
pub fn parameters(specs: &[Spec]) -> String {
    [params::reference(specs), values(specs)].concat()
}

/// Returns the meaning of each value of the choices among some parameters.
fn values(specs: &[Spec]) -> String {
    let mut out = String::new();
    for spec in specs {
        let Kind::Choice(options) = spec.kind else { continue };
        let _ = writeln!(out, "\nValues of `{}`:\n", spec.id);
        for Opt { id, help, .. } in options {
            let _ = writeln!(out, "- `{id}`: {}", help.trim());
        }
    }
    out
}

/// Returns a section for each diagram, with its summary's blocks for HTML and mdBook, and its labels.
pub fn summaries() -> String {
    let mut out = String::new();
    for entry @ Entry { id, title, panes, labels, .. } in ENTRIES {
        let Some(summary) = panes.iter().find(|pane| pane.id == SUMMARY) else { continue };
        // The page opens on the failure, but a book shows the working mechanism.
        let setting = if *id == "guardian" { "&on=on" } else { "" };
        let link = format!("{id}?panes={SUMMARY}{setting}");
        let (about, page) = (summary.about, file_name(id));
        let controls = entry.control_names(summary.controls).join(",");
        let row = |it: &Label| format!("|`{}`|{}|\n", it.id, it.text.replace('|', "\\|"));
        let labels: String = labels.iter().map(row).collect();
        let _ = writeln!(
            out,
            "\n## {title}\n\n{about} [Settings]({page}).\n\n\
             ```html\n<bivalent-figure bare src=\"{link}\" params=\"{controls}\"></bivalent-figure>\n```\n\n\
             <details><summary>mdBook</summary>\n\n\
             ````markdown\n```bivalent\n{link}\nbare\nparams = \"{controls}\"\nlegend = \"{title}.\"\n```\n````\n\n\
             </details><details><summary>Labels</summary>\n\n|Id|Text|\n|---|---|\n{labels}\n</details>"
        );
    }
    out
}

/// The ways in which a summary departs from the usual drawing, each with its reason.
const DEPARTURES: &[(&str, &str)] = &[
    (
        "evidence",
        "Revocation branches from the active state, because evidence that has expired needs no revocation.",
    ),
    (
        "modes",
        "Floor is a state of the whole system, because no replica can tell that every side lacks a majority.",
    ),
    (
        "latency",
        "The levels are rows, and no curve joins them, because levels are categories and not quantities.",
    ),
    ("partitions", "The five rows are kinds of failure and not degrees, so no axis orders them."),
    (
        "evidence-cost",
        "A TLS certificate and a proof lie beyond a break in the axis, because their cost is not counted \
         in messages. The plotted certificate of a majority expires, whereas that of a decision never would.",
    ),
    (
        "frontier",
        "Every point is a simulated design, on axes for the latencies of reads and writes. No product is \
         plotted, because its place depends on its [settings](databases.md).",
    ),
];

/// Returns the table of the main picture's panes.
fn panes(entry: &Entry) -> String {
    let Entry { id, title, panes, .. } = entry;
    let mut out = String::new();
    if panes.is_empty() {
        return out;
    }
    out.push_str("\n| Pane | Contents | Shown by default |\n|---|---|---|\n");
    let for_book = format!("The [book's figure](fifteen-figures.md#{}).", site::github_slug(title));
    for Pane { id, about, is_default, when, unless, default_when, default_unless, .. } in *panes {
        let about = if *id == SUMMARY { for_book.as_str() } else { *about };
        let condition = when.map_or_default(|(key, value)| format!(" It needs `{key}={value}`."));
        let exception = unless.map(|(key, value)| format!(" It is absent with `{key}={value}`."));
        let condition = exception.unwrap_or(condition);
        let default = match default_when {
            Some((key, value)) => format!("with `{key}={value}`"),
            None if !default_unless.is_empty() => {
                let setting = |(key, value): &(&str, &str)| format!("{key}={value}");
                let query = |it: &&[_]| it.iter().map(setting).collect::<Vec<_>>().join("&");
                let queries: Vec<_> = default_unless.iter().map(query).collect();
                format!("yes, except with `{}`", queries.join("` or `"))
            }
            None => if *is_default { "yes" } else { "no" }.to_owned(),
        };
        let _ = writeln!(out, "| `{id}` | {about}{condition} | {default} |");
    }
    if let Some((_, departure)) = DEPARTURES.iter().find(|(diagram, _)| diagram == id) {
        let _ = writeln!(out, "\n**Difference from the usual drawing:** {departure}");
    }
    out
}

fn details(entry: &Entry) -> String {
    [controls(entry), examples(entry), views_and_verdicts(entry), other_parameters(entry)].concat()
}

/// Returns the section about the parameters whose controls are always visible.
fn controls(entry: &Entry) -> String {
    let spec = |id: &&str| entry.specs.iter().find(|spec| spec.id == *id).copied();
    let specs: Vec<_> = entry.controls.iter().filter_map(spec).collect();
    let (shared, own): (Vec<Spec>, Vec<Spec>) = specs.iter().copied().partition(is_shared);
    let mut out = format!("\n## Controls\n\n{}{}", params::reference(&specs), values(&own));
    for Spec { id, .. } in shared.iter().filter(|spec| matches!(spec.kind, Kind::Choice(_))) {
        let _ =
            writeln!(out, "\n[Shared parameters](shared-parameters.md) has the values of `{id}`.");
    }
    out
}

fn examples(entry: &Entry) -> String {
    let mut out = String::from("\n## Examples\n\n");
    for (example, run) in lessons::of(entry.id).examples.iter().zip(entry.examples) {
        let _ = writeln!(out, "- `{}`: {}", entry.link_to(run), example.title);
    }
    out
}

fn views_and_verdicts(entry: &Entry) -> String {
    let views: Vec<_> =
        entry.tabs().map(|view| format!("`{}` ({})", view.id, view.label)).collect();
    let mut out = format!("\n## Views and verdicts\n\n**Views:** {}.\n", views.join(", "));
    for retired in entry.retired {
        let successor = match retired.pane {
            Some(pane) => format!("the pane `{pane}`"),
            None => format!("`{}`", retired.view.unwrap_or(entry.views[0].id)),
        };
        let _ = writeln!(out, "The former view `{}` opens {successor}.", retired.id);
    }
    out.push_str(&panes(entry));
    let verdicts: Vec<_> = verdicts::ids(entry).iter().map(|id| format!("`{id}`")).collect();
    let _ = writeln!(out, "\n**Verdicts:** {}.", verdicts.join(", "));
    out
}

/// Returns the folded section about the remaining parameters. Its heading stays outside the fold,
/// so that a link to it has a visible target.
fn other_parameters(entry: &Entry) -> String {
    let others = entry.specs.iter().copied().filter(|spec| !entry.controls.contains(&spec.id));
    let (shared, own): (Vec<Spec>, Vec<Spec>) = others.partition(is_shared);
    // Markdown resumes only after a blank line, so each part below starts with one.
    let mut out = String::from(
        "\n## Other parameters\n\n<details>\n<summary>Show the parameters</summary>\n",
    );
    if !shared.is_empty() {
        let default = |spec: &Spec| format!("`{}={}`", spec.id, spec.text(spec.default));
        let defaults = shared.iter().map(default).collect::<Vec<_>>().join(", ");
        let heading = "**[Shared parameters](shared-parameters.md), with their defaults here:**";
        let _ = writeln!(out, "\n{heading} {defaults}.");
    }
    if !own.is_empty() {
        let _ = write!(out, "\n{}", parameters(&own));
    }
    if !entry.texts.is_empty() {
        out.push_str("\n**Text parameters:**\n\n");
    }
    for text in entry.texts {
        let _ = writeln!(out, "- `{}`: {}", text.id, text.help);
    }
    out + "\n</details>\n"
}
