// A writer sends each value to each peer, and retries until the peer has acknowledged it.
fn start() { #{ values: [], outbox: [] } }

fn on_write(request, value) {
    this.values.push(value);
    for peer in 0..nodes() {
        if peer != me() { this.outbox.push(#{ peer: peer, value: value }); }
    }
    this.flush();
    reply(request);
}

fn on_read(request) { reply(request, this.values); }

fn flush() {
    for entry in this.outbox { send(entry.peer, #{ type: "add", value: entry.value }); }
    set_timer("retry", 200);
}

fn on_timer(name) { this.flush(); }

fn on_message(from, message) {
    if message.type == "add" {
        if !this.values.contains(message.value) { this.values.push(message.value); }
        send(from, #{ type: "ack", value: message.value });
    } else {
        let rest = [];
        for entry in this.outbox {
            if entry.peer != from || entry.value != message.value { rest.push(entry); }
        }
        this.outbox = rest;
        if rest.len() == 0 { cancel_timer("retry"); }
    }
}
