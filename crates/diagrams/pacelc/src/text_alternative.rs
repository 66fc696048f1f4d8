//! The text alternatives: a table of the requests in a short run, or else of each store's behaviour.

use super::auxiliary::Auxiliary;
use super::cost::Cost;
use super::diagram::Pacelc;
use super::experiment::Shares;
use super::leaf_runs::LeafRuns;
use super::measurements::Measurement;
use super::params::Params;
use super::replay::Exchange;
use super::{class, followed};
use diagram_kit::parts::text::attributes;
use figure::{TextAlternative, VerdictStatus};
use i18n::tr;
use machine::Time;
use scene::number;
use store_kit::cluster::ClusterAt;
use store_kit::cluster::client_box::ClientBox;

/// Formats a share as a percentage.
pub fn percent(share: f64) -> String {
    format!("{} %", number::decimal(share * 100.0, 0))
}

/// Returns a table with a row for each request that a leaf has begun by the playhead.
pub fn leaves(mut at: ClusterAt<'_, Pacelc>) -> TextAlternative {
    let now = std::mem::replace(&mut at.report.now, Time::MAX);
    let (leaf_runs, mut rows) = (LeafRuns::of(at), Vec::new());
    let names = [
        tr!("Partition: available"),
        tr!("Partition: consistent"),
        tr!("No partition: low latency"),
        tr!("No partition: consistent"),
    ];
    // The leaves without a partition play first.
    for index in [3, 2, 1, 0] {
        for Exchange { request, due, .. } in &leaf_runs.of_leaf(index).exchanges {
            if leaf_runs.takes(index / 2, *due) && request.invoked <= now {
                let client = request.id.client;
                let [outcome, _] =
                    ClientBox::new(std::slice::from_ref(request), client, now).activity;
                rows.push(vec![
                    names[index].to_owned(),
                    followed::name(request, at.params.texts.sites().region_name_of(client)),
                    outcome,
                    number::duration(followed::waited(request, now).as_us()),
                ]);
            }
        }
    }
    TextAlternative {
        caption: tr!("The same requests under each choice").to_owned(),
        header: [tr!("choice"), tr!("request"), tr!("outcome"), tr!("duration")]
            .map(str::to_owned)
            .into(),
        rows,
    }
}

/// Returns a table with a row for each measured store.
pub fn stores(params: &Params, auxiliary: &Auxiliary) -> TextAlternative {
    let row = |measurement: &Measurement| {
        let latency = measurement.latency.map(|times| times.map(Time::as_us).map(number::duration));
        let dash = || "\u{2013}".to_owned();
        let both_sides = |share: fn(Shares) -> f64| {
            let [majority, minority] =
                measurement.sides.map(|side| side.map(share).map_or_else(dash, percent));
            attributes(&[&minority, &majority])
        };
        let linearizable = match measurement.linearizable {
            VerdictStatus::Holds => tr!("holds"),
            VerdictStatus::Violated => tr!("violated"),
            VerdictStatus::Unknown => tr!("unknown"),
        };
        vec![
            params.values.label_of(measurement.store).to_owned(),
            measurement.class().map_or(tr!("not tested"), class::name).to_owned(),
            latency.map_or_else(dash, |[median, p90]| tr!("{median} to {p90}")),
            both_sides(|side| side.failed),
            both_sides(|side| side.stale),
            linearizable.to_owned(),
            measurement.cost(&params.values).map_or_else(dash, Cost::text),
            both_sides(|side| side.lost),
        ]
    };
    TextAlternative {
        caption: tr!("Results of each store under the same test partition").to_owned(),
        header: [
            tr!("store"),
            tr!("measured class"),
            tr!("latency, p50 to p90"),
            tr!("refused, minority and majority"),
            tr!("stale, minority and majority"),
            tr!("linearizable"),
            tr!("yearly cost in million $"),
            tr!("lost writes, minority and majority"),
        ]
        .map(str::to_owned)
        .into(),
        rows: auxiliary.shown().map(row).collect(),
    }
}
