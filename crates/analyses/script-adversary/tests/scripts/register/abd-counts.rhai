// ABD that counts its answers. A message is an array: [kind, request, stamp, value].
fn start() { #{ stamp: 0, x: 0 } }

fn on_write(request, value) { this.query(request, value); }
fn on_read(request) { this.query(request, ()); }

fn query(request, value) {
    this.request = request;
    this.value = value;
    this.answers = 1;
    this.acks = 1;
    broadcast(["get", request]);
}

fn merge(m) {
    if m[2] > this.stamp {
        this.stamp = m[2];
        this.x = m[3];
    }
}

fn store() {
    if this.value == () {
        this.value = this.x;
    } else {
        this.stamp += nodes() - this.stamp % nodes() + me();
        this.x = this.value;
    }
    broadcast(["set", this.request, this.stamp, this.x]);
}

fn on_message(from, m) {
    let kind = m[0];
    if kind == "get" { send(from, ["got", m[1], this.stamp, this.x]); }
    if kind == "set" {
        this.merge(m);
        send(from, ["ack", m[1]]);
    }
    if kind == "got" && m[1] == this.request {
        this.merge(m);
        this.answers += 1;
        if this.answers == majority() { this.store(); }
    }
    if kind == "ack" && m[1] == this.request {
        this.acks += 1;
        if this.acks == majority() { reply(this.request, this.value); }
    }
}
