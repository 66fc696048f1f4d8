// Each writer has a log. A node keeps asking each peer for the entries that follow its own copy.
fn start() {
    set_timer("pull", 100);
    #{ logs: [[], [], []] }
}

fn on_write(request, value) {
    this.logs[me()].push(value);
    reply(request);
}

fn on_read(request) {
    let all = [];
    for log in this.logs { all += log; }
    reply(request, all);
}

fn on_timer(name) {
    for peer in 0..nodes() {
        if peer != me() { send(peer, ["pull", this.logs[peer].len()]); }
    }
    set_timer("pull", 100);
}

fn on_message(from, m) {
    let offset = m[1];
    switch m[0] {
        "pull" => {
            let own = this.logs[me()];
            if offset < own.len() { send(from, ["entries", offset, own.extract(offset)]); }
        }
        "entries" => {
            if offset == this.logs[from].len() { this.logs[from] += m[2]; }
        }
    }
}
