//! Draws each lock holder and the client on its machine as one actor, as textbooks do.

use figure::RunTarget;
use figure::names::node::marked;
use figure::sketch::{Look, Sketch};
use i18n::tr;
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
            let Some(RunTarget::Process(id)) = actors[request.client].target.decode() else {
                continue;
            };
            let remark = |request: &str| tr!("{client} {request}", client = marked(id));
            remarks.push((request.begun, (remark(&request.text), Token::Ink)));
            let Some(result) = &request.result else { continue };
            // The result belongs to the step in which the server replies.
            let mut replies =
                messages.iter().filter(|it| (it.from, it.to) == (node, request.client));
            let reply = replies.rfind(|it| it.ended == result.at);
            remarks.push((
                reply.map_or(result.at, |it| it.sent),
                (remark(&result.text), result.token),
            ));
        }
        let actor = &mut actors[node];
        let plain = actor.clone();
        let mut times = Vec::from_iter(actor.looks.drain(..).map(|(at, _)| at));
        times.extend(remarks.iter().map(|(at, _)| *at));
        machine::sort(&mut times);
        let (mut own, mut shown) = (None, None);
        for at in times {
            let Some(look) = plain.look(at) else { continue };
            if look.remark != own {
                own.clone_from(&look.remark);
                shown.clone_from(&own);
            }
            shown = remarks.iter().rfind(|it| it.0 == at).map(|it| it.1.clone()).or(shown);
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
