//! The text alternative of the chart: a table of the user's design, the designs modelled on real
//! products, and the designs on the frontier.

use super::designs::{Designs, Scope};
use super::measurement::Measurement;
use super::params::{Axis, Params};
use figure::TextAlternative;
use i18n::tr;

/// Returns a table of the user's design, the products and the designs on the frontier.
pub fn text_alternative(params: &Params, designs: &Designs) -> TextAlternative {
    let matrix = &params.texts.sites().matrix;
    let row = |design: &Measurement, label: &str| {
        let mut row = vec![label.to_owned(), design.plan.description(matrix)];
        row.extend(Axis::ALL.iter().map(|axis| design.text(*axis)));
        row
    };
    let user_design =
        designs.user_design().map(|user_design| row(user_design, tr!("design" => "yours")));
    let products = designs
        .products()
        .map(|(it, design)| row(design, &tr!("like {system}", system = it.citation())));
    let frontier = designs.frontier([params.values.x, params.values.y], Scope::All);
    let kind = |design: &Measurement| {
        if design.linearizable {
            tr!("on the frontier, linearizable")
        } else {
            tr!("on the frontier")
        }
    };
    let others = frontier.into_iter().map(|design| row(design, kind(design)));
    let mut header =
        vec![tr!("design").to_owned(), tr!("store and regions (leader first)").to_owned()];
    header.extend(Axis::ALL.iter().map(|axis| axis.title()));
    let caption = tr!(
        "{done} of {count} design measured"
            | "{done} of {count} designs measured" % designs.count(),
        done = designs.measured().count()
    );
    TextAlternative {
        caption,
        header,
        rows: user_design.into_iter().chain(products).chain(others).collect(),
    }
}
