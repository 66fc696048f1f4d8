//! Draws each lock holder and the client on its machine as one actor, as textbooks do.

use diagram_kit::parts::text::attributes;
use figure::sketch::{Look, Sketch};
use machine::Time;
use scene::Token;

/// Turns the requests into remarks of the servers, and removes the clients with their messages. The
/// sketch stays as it is if a client asks another machine, or shares its own with another client.
pub fn merge_clients(sketch: &mut Sketch) {
    let (nodes, Sketch { actors, messages, requests, cuts, .. }) = (sketch.node_count(), sketch);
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
    for node in 0..nodes {
        let mut remarks: Vec<(Time, (String, Token))> = Vec::new();
        for request in requests.iter().filter(|it| it.server == node) {
            remarks.push((request.begun, (request.text.clone(), Token::Ink)));
            let Some(result) = &request.result else { continue };
            // The result belongs to the step in which the server replies.
            let mut replies =
                messages.iter().filter(|it| (it.from, it.to) == (node, request.client));
            let reply = replies.rfind(|it| it.ended == result.at);
            remarks
                .push((reply.map_or(result.at, |it| it.sent), (result.text.clone(), result.token)));
        }
        let actor = &mut actors[node];
        let plain = actor.clone();
        let mut times = Vec::from_iter(actor.looks.drain(..).map(|(at, _)| at));
        times.extend(remarks.iter().map(|(at, _)| *at));
        machine::sort(&mut times);
        let (mut own, mut shown) = (None, None);
        times.dedup();
        for (at, look) in times.iter().flat_map(|&at| plain.looks_at(at).map(move |it| (at, it))) {
            let mut news = "";
            if look.remark != own {
                own.clone_from(&look.remark);
                shown.clone_from(&own);
                news = own.as_ref().map_or("", |it| &it.0);
            }
            if let Some((_, (request, token))) = remarks.iter().rfind(|it| it.0 == at) {
                shown = Some((attributes(&[news, request]), *token));
            }
            actor.show(at, Look { remark: shown.clone(), ..look.clone() });
        }
    }
    actors.truncate(nodes);
    messages.retain(|it| it.from.max(it.to) < nodes);
    requests.clear();
    for (_, links) in cuts {
        links.retain(|(from, to)| *from.max(to) < nodes);
    }
}
