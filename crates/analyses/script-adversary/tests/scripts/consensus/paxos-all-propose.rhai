// Paxos in which every node proposes. A node that promises a ballot postpones its own attempt.
fn start() { #{ promised: 0, accepted: 0, ballot: 0, phase: "idle", done: false } }

fn on_propose(value) {
    this.value = value;
    this.prepare();
}

fn on_timer(name) { this.prepare(); }

fn prepare() {
    this.ballot = (this.promised / nodes() + 1) * nodes() + me();
    this.promise(this.ballot);
    this.phase = "promise";
    broadcast(#{ type: "prepare", ballot: this.ballot });
}

fn promise(ballot) {
    this.promised = ballot;
    set_timer("retry", 100);
}

fn finish(value) {
    this.done = true;
    cancel_timer("retry");
    broadcast(#{ type: "decided", value: value });
    decide(value);
}

fn on_message(from, m) {
    if this.done { return; }
    if m.type == "decided" {
        this.finish(m.value);
    } else if m.type == "prepare" && m.ballot > this.promised {
        this.promise(m.ballot);
        send(from, #{ type: "promise", ballot: m.ballot, accepted: this.accepted, value: this.value });
    } else if m.type == "accept" && m.ballot >= this.promised {
        this.promise(m.ballot);
        this.accepted = m.ballot;
        this.value = m.value;
        send(from, #{ type: "accepted", ballot: m.ballot });
    } else if m.type == this.phase && m.ballot == this.promised {
        // This node and the sender are a majority.
        if m.type == "accepted" { return this.finish(this.value); }
        if m.accepted > this.accepted { this.value = m.value; }
        this.accepted = this.ballot;
        this.phase = "accepted";
        broadcast(#{ type: "accept", ballot: this.ballot, value: this.value });
    }
}
