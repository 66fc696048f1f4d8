//! Presents the main picture as a table: the services with their values, and then the clients with
//! their latest outcomes.

use super::canvas::Canvas;
use super::diagram::Guarantees;
use super::lanes::Lanes;
use super::layout::shown_clients;
use super::trips;
use diagram_kit::parts::text::series;
use figure::TextAlternative;
use i18n::tr;
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{ClusterAt, Narrator, text};

/// Returns the table at the playhead.
pub fn text_alternative(at: ClusterAt<'_, Guarantees>) -> TextAlternative {
    // The table needs none of the checkers' findings.
    let (diagram, report) = (&Guarantees::default(), &at.report);
    let (graph, composed) = diagram.computed(at.params);
    let trips = &trips::followed(at.params, graph, &Narrator::new(at.run, report), report);
    let trip = trips::shown(at.params, trips, report.now);
    let canvas = Canvas { graph, composed, run: at.run };
    let picture = Lanes { diagram, canvas, report, trips, trip };
    let mut rows = Vec::new();
    for (index, composition) in (0..).zip(composed) {
        rows.push(vec![
            graph.name(index),
            series(graph.service(index).calls.iter().map(|to| graph.name(*to)).collect()),
            composed[0].describe(composition.upper_bound),
            composed[0].describe(composition.vector),
            picture.state_text(index),
        ]);
    }
    for client in shown_clients(&picture) {
        let [outcome, _] = ClientBox::new(report.operations(), client, report.now).activity;
        let name = text::client(report.names, client);
        rows.push(vec![name, graph.name(0), String::new(), String::new(), outcome]);
    }
    let header = [
        tr!("service or client"),
        tr!("column of callees" => "calls"),
        tr!("upper bound"),
        tr!("composed guarantees"),
        tr!("state"),
    ];
    let caption = tr!("The services and their guarantees. Clients call the first service.");
    TextAlternative { caption: caption.to_owned(), header: header.map(str::to_owned).into(), rows }
}
