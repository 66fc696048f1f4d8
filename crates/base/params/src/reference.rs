//! The reference table of the generated documentation.

use crate::{Kind, Spec};

/// Returns a Markdown table of the parameters, in declaration order.
#[must_use]
pub fn reference(specs: &[Spec]) -> String {
    let mut out = String::from("| id | label | unit | range | default | help |\n");
    out.push_str("|---|---|---|---|---|---|\n");
    for spec in specs {
        let id = format!("`{}`", spec.id);
        let default = format!("`{}`", spec.text(spec.default));
        let cells = [&id, spec.label, &spec.unit(), &range(spec), &default, &help(spec)];
        for cell in cells {
            out.push_str("| ");
            out.push_str(&cell.replace('|', "\\|"));
            out.push(' ');
        }
        out.push_str("|\n");
    }
    out
}

fn range(spec: &Spec) -> String {
    match spec.kind {
        Kind::Switch => "`on`, `off`".to_string(),
        Kind::Choice(options) => {
            let ids: Vec<_> = options.iter().map(|option| format!("`{}`", option.id)).collect();
            ids.join(", ") + if spec.takes_servers { ", or a list such as `A.B.A`" } else { "" }
        }
        _ => {
            let [min, max, link_min, link_max, interval_min] =
                [spec.min, spec.max, spec.link_min, spec.link_max, spec.interval_min]
                    .map(|value| spec.text(value));
            let mut range = match spec.interval_min {
                0 => format!("{min} to {max}"),
                _ => format!("{min}, or {interval_min} to {max}"),
            };
            match (spec.link_min < spec.min, spec.link_max > spec.max) {
                (true, _) => range.push_str(&format!(", by link {link_min} to {link_max}")),
                (false, true) => range.push_str(&format!(", by link to {link_max}")),
                (false, false) => {}
            }
            range + if spec.takes_auto { ", or `auto`" } else { "" }
        }
    }
}

fn help(spec: &Spec) -> String {
    let mut help = spec.help.to_string();
    let condition = |(id, value): &(&str, &str)| format!("`{id}={}`", value.replace('|', "` or `"));
    let conditions: Vec<_> = spec.when.iter().chain(spec.or_when).map(condition).collect();
    if !conditions.is_empty() {
        help.push_str(&format!(" Only with {}.", conditions.join(", or ")));
    }
    if let Some(exception) = &spec.unless {
        help.push_str(&format!(" Not with {}.", condition(exception)));
    }
    if !spec.idle.is_empty() {
        let conditions: Vec<_> = spec.idle.iter().map(condition).collect();
        help.push_str(&format!(" No effect on the run with {}.", conditions.join(", and ")));
    }
    if spec.unlisted {
        help.push_str(" The page has no control for it, unless a link changes it.");
    }
    help
}
