//! Draws each lock holder and the client on its machine as one actor, as textbooks do.

use diagram_kit::parts::text::attributes;
use figure::sketch::{Actor, Ending, Look, Message, Request, Sketch, Status};
use i18n::tr;
use machine::Time;
use scene::Color;

/// Turns the requests into remarks of the servers, and removes the clients with their messages. The
/// sketch stays as it is if a client asks another machine, or shares its own with another client.
pub fn merge_clients(sketch: &mut Sketch, has_leases: bool) {
    let (nodes, Sketch { actors, messages, requests, cuts, merged_clients, .. }) =
        (sketch.node_count(), sketch);
    let is_local = |client: usize, server| actors[client].home == Some(server);
    let mut between = messages.iter().map(|it| (it.from.max(it.to), it.from.min(it.to)));
    let is_alone =
        |client, server| requests.iter().all(|it| it.server != server || it.client == client);
    if !between.all(|(client, server)| client < nodes || is_local(client, server))
        || !requests
            .iter()
            .all(|it| is_local(it.client, it.server) && is_alone(it.client, it.server))
    {
        return;
    }
    for (node, actor) in actors.iter_mut().enumerate().take(nodes) {
        let mut remarks = Vec::new();
        for request in requests.iter().filter(|it| it.server == node) {
            add_remarks(&mut remarks, request, actor, messages, has_leases);
        }
        let plain = actor.clone();
        let mut times = Vec::from_iter(actor.looks.drain(..).map(|(at, _)| at));
        times.extend(remarks.iter().map(|it| it.0));
        machine::sort(&mut times);
        let (mut own, mut shown) = (None, None);
        times.dedup();
        // A server handles a request before a pause of the same instant.
        let looks = |at| look_before(&plain, at).into_iter().chain(plain.looks_at(at));
        for (at, look) in times.iter().flat_map(|&at| looks(at).map(move |it| (at, it))) {
            let mut news = "";
            if look.remark != own {
                own.clone_from(&look.remark);
                shown.clone_from(&own);
                news = own.as_ref().map_or("", |it| &it.0);
            }
            if let Some((_, request, color)) = remarks.iter().rfind(|it| it.0 == at) {
                shown = Some((attributes(&[news, request]), *color)).filter(|it| !it.0.is_empty());
            }
            actor.show(at, Look { remark: shown.clone(), ..look.clone() });
        }
    }
    *merged_clients = actors.drain(nodes..).filter_map(|it| Some((it.target, it.home?))).collect();
    messages.retain(|it| it.from.max(it.to) < nodes);
    requests.clear();
    for (_, links) in cuts {
        links.retain(|(from, to)| *from.max(to) < nodes);
    }
}

fn look_before(actor: &Actor, at: Time) -> Option<&Look> {
    actor.looks.iter().rfind(|(since, _)| *since < at).map(|(_, look)| look)
}

/// Adds a server's remarks about one request. A remark is empty if an arrow or a circle shows its step.
fn add_remarks(
    remarks: &mut Vec<(Time, String, Color)>,
    request: &Request,
    server: &Actor,
    messages: &[Message],
    has_leases: bool,
) {
    let Request { client, server: node, begun, .. } = *request;
    let asked = messages.iter().find(|it| (it.from, it.sent) == (client, begun));
    let written = asked.map_or("", |it| &it.value.text);
    if let Some(asked) = asked.filter(|it| it.ending == Ending::Delivered) {
        let mut handled = Some(asked.ended);
        if look_before(server, asked.ended).is_some_and(|it| it.status == Status::Paused) {
            remarks.push((asked.ended, tr!("request waits").to_owned(), Color::Muted));
            let mut looks = server.looks.iter();
            let end = looks.find(|(at, it)| *at >= asked.ended && it.status != Status::Paused);
            handled = end.filter(|(_, it)| it.status == Status::Running).map(|(at, _)| *at);
        }
        let passes_on =
            |it: &Message| it.from == node && Some(it.sent) == handled && it.value.text == written;
        let text = match () {
            () if written.is_empty() => &request.text,
            () if messages.iter().any(passes_on) => "",
            // The write stays in the holder's buffer, and later leaves without another check.
            () if has_leases => tr!("checks its lease"),
            () => &request.text,
        };
        remarks.extend(handled.map(|at| (at, text.to_owned(), Color::Ink)));
    }
    if let Some(result) = &request.result {
        // The result belongs to the step in which the server replies.
        let reply =
            messages.iter().rfind(|it| (it.from, it.to, it.ended) == (node, client, result.at));
        let has_failed = matches!(result.color, Color::Red | Color::Muted);
        let text = if written.is_empty() || has_failed { &*result.text } else { "" };
        remarks.push((reply.map_or(result.at, |it| it.sent), text.to_owned(), result.color));
    }
}
