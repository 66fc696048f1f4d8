// Each node keeps sending its whole set to the next node of a ring.
fn start() {
    set_timer("gossip", 100);
    #{ values: [] }
}

fn add(value) {
    if !(value in this.values) { this.values.push(value); }
}

fn on_write(request, value) {
    this.add(value);
    reply(request);
}

fn on_read(request) { reply(request, this.values); }

fn on_timer(name) {
    if this.values.len() > 0 { send((me() + 1) % nodes(), this.values); }
    set_timer("gossip", 100);
}

fn on_message(from, values) {
    for value in values { this.add(value); }
}
