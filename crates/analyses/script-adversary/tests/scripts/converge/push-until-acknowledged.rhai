// A writer sends its copy to each peer until the peer has caught up with the write.
// Each peer has a timer, whose name is the peer's number.
fn start() { #{ x: 0, version: 0, written: 0 } }

fn on_write(request, value) {
    this.version = (this.version / nodes() + 1) * nodes() + me();
    this.written = this.version;
    this.x = value;
    for peer in 0..nodes() {
        if peer != me() { this.offer(peer); }
    }
    reply(request);
}

fn on_read(request) { reply(request, this.x); }

fn offer(peer) {
    send(peer, #{ type: "store", version: this.version, value: this.x });
    set_timer(peer, 100);
}

fn on_timer(peer) { this.offer(peer); }

fn on_message(from, message) {
    switch message.type {
        "store" => {
            if message.version > this.version { this.x = message.value; }
            this.version = max(this.version, message.version);
            send(from, #{ type: "stored", version: this.version });
        }
        "stored" => {
            if message.version >= this.written { cancel_timer(from); }
        }
    }
}
