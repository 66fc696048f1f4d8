//! The text alternative of the chart: a table of the user's design, the designs modelled on real
//! products, and the designs on the frontier.

use super::designs::Designs;
use super::measurement::Measurement;
use super::params::{Axis, Params};
use figure::TextAlternative;

/// Returns a table of the user's design, the products and the designs on the frontier.
pub fn text_alternative(params: &Params, designs: &Designs) -> TextAlternative {
    let matrix = &params.told.sites().matrix;
    let row = |one: &Measurement, what: &str| {
        let mut row = vec![what.to_owned(), one.plan.in_words(matrix)];
        row.extend(Axis::ALL.iter().map(|axis| one.text(*axis)));
        row
    };
    let own = designs.own().map(|own| row(own, "yours"));
    let named = designs.named().map(|(name, one)| row(one, name));
    let frontier = designs.frontier([params.set.x, params.set.y], false);
    let kind = |one: &Measurement| {
        if one.linearizable { "on the frontier, linearizable" } else { "on the frontier" }
    };
    let others = frontier.into_iter().map(|one| row(one, kind(one)));
    let mut head = vec!["design".to_owned(), "store and regions (leader first)".to_owned()];
    head.extend(Axis::ALL.iter().map(|axis| axis.title()));
    TextAlternative {
        caption: format!("{} of {} designs measured", designs.measured().count(), designs.count()),
        head,
        rows: own.into_iter().chain(named).chain(others).collect(),
    }
}
