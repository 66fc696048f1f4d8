// Each node keeps the last write of every client, and pulls this table from its neighbour.
// A read prefers the client with the highest number.
fn start() {
    set_timer("pull", 100);
    #{ counts: [0, 0, 0], values: [0, 0, 0] }
}

fn on_write(request, value) {
    this.counts[me()] += 1;
    this.values[me()] = value;
    reply(request);
}

fn on_read(request) {
    let result = 0;
    for node in 0..nodes() {
        if this.counts[node] > 0 { result = this.values[node]; }
    }
    reply(request, result);
}

fn on_timer(name) {
    send((me() + 1) % nodes(), "pull");
    set_timer("pull", 100);
}

fn on_message(from, table) {
    if table == "pull" {
        send(from, #{ counts: this.counts, values: this.values });
        return;
    }
    for node in 0..nodes() {
        if table.counts[node] > this.counts[node] {
            this.counts[node] = table.counts[node];
            this.values[node] = table.values[node];
        }
    }
}
