//! The text alternative of the chart: a table of the user's design, the designs modelled on real
//! products, and the designs on the frontier.

use super::designs::{Designs, Scope};
use super::measurement::Measurement;
use super::params::{Axis, Params};
use figure::TextAlternative;

/// Returns a table of the user's design, the products and the designs on the frontier.
pub fn text_alternative(params: &Params, designs: &Designs) -> TextAlternative {
    let matrix = &params.texts.sites().matrix;
    let row = |design: &Measurement, label: &str| {
        let mut row = vec![label.to_owned(), design.plan.description(matrix)];
        row.extend(Axis::ALL.iter().map(|axis| design.text(*axis)));
        row
    };
    let user_design = designs.user_design().map(|user_design| row(user_design, "yours"));
    let products = designs
        .products()
        .map(|(it, design)| row(design, &format!("like {} ({})", it.name, it.source)));
    let frontier = designs.frontier([params.values.x, params.values.y], Scope::All);
    let kind = |design: &Measurement| {
        if design.linearizable { "on the frontier, linearizable" } else { "on the frontier" }
    };
    let others = frontier.into_iter().map(|design| row(design, kind(design)));
    let mut header = vec!["design".to_owned(), "store and regions (leader first)".to_owned()];
    header.extend(Axis::ALL.iter().map(|axis| axis.title()));
    TextAlternative {
        caption: format!("{} of {} designs measured", designs.measured().count(), designs.count()),
        header,
        rows: user_design.into_iter().chain(products).chain(others).collect(),
    }
}
