// The last writer wins, by a Lamport clock that ticks on every message.
fn start() {
    set_timer("gossip", 50);
    #{ clock: 0, time: 0, writer: 0, x: 0 }
}

fn on_write(request, value) {
    this.clock += 1;
    this.time = this.clock;
    this.writer = me();
    this.x = value;
    reply(request);
}

fn on_read(request) { reply(request, this.x); }

fn on_timer(name) {
    broadcast(#{ clock: this.clock, time: this.time, writer: this.writer, x: this.x });
    set_timer("gossip", 50);
}

fn on_message(from, m) {
    this.clock = max(this.clock, m.clock) + 1;
    if m.time > this.time || (m.time == this.time && m.writer > this.writer) {
        this.time = m.time;
        this.writer = m.writer;
        this.x = m.x;
    }
}
