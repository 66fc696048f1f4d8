//! Reduces a sketch to the clients' requests and their retries, without the replication behind them.

use diagram_kit::parts::text::attributes;
use figure::sketch::{Fill, Look, Sketch, Value};
use i18n::tr;

/// Hides the replication and labels the writes. `has_keys` is true if the store deduplicates.
pub fn focus(sketch: &mut Sketch, has_keys: bool) {
    let nodes = sketch.node_count();
    sketch.messages.retain(|message| message.from.max(message.to) >= nodes);
    for actor in &mut sketch.actors[..nodes] {
        let mut committed = Value::default();
        for (at, Look { value, status, clock_percent, .. }) in std::mem::take(&mut actor.looks) {
            if value.fill != Fill::Pale {
                committed = value;
            }
            let value = committed.clone();
            actor.show(at, Look { value, status, clock_percent, ..Look::default() });
        }
    }
    label_writes(sketch, has_keys);
    remove_unused_nodes(sketch);
}

/// Labels each attempt of a write. The request's position in the run represents its unique id.
fn label_writes(sketch: &mut Sketch, has_keys: bool) {
    for message in sketch.messages.iter_mut().filter(|it| !it.value.text.is_empty()) {
        let mut requests = sketch.requests.iter().enumerate();
        let request =
            requests.rfind(|(_, it)| it.client == message.from && it.begun <= message.sent);
        let Some((index, request)) = request else { continue };
        let attempt = if message.sent > request.begun { tr!("message" => "retry") } else { "" };
        let key = if has_keys { tr!("key #{number}", number = index + 1) } else { String::new() };
        message.label = attributes(&[attempt, &key, &message.label]);
    }
}

/// Removes the nodes that no client uses, and renumbers the other actors.
fn remove_unused_nodes(sketch: &mut Sketch) {
    let mut is_used = Vec::from_iter(sketch.actors.iter().map(|it| it.home.is_some()));
    let mut references = Vec::from_iter(sketch.actors.iter_mut().filter_map(|it| it.home.as_mut()));
    references.extend(sketch.messages.iter_mut().flat_map(|it| [&mut it.from, &mut it.to]));
    references.extend(sketch.requests.iter_mut().flat_map(|it| [&mut it.client, &mut it.server]));
    for actor in &references {
        is_used[**actor] = true;
    }
    for (_, links) in &mut sketch.cuts {
        links.retain(|(from, to)| is_used[*from] && is_used[*to]);
        references.extend(links.iter_mut().flat_map(|(from, to)| [from, to]));
    }
    for actor in references {
        *actor = is_used[..*actor].iter().filter(|it| **it).count();
    }
    let mut is_used = is_used.into_iter();
    sketch.actors.retain(|_| is_used.next() == Some(true));
}
