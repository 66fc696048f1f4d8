// Paxos with counted votes. It is correct for any number of nodes, and survives restarts.
fn start() {
    #{ disk: #{ promised: 0, ab: 0, av: -1, input: -1, decided: -1 },
       ballot: 0, phase: 0, votes: [], best: 0, value: -1 }
}
fn on_propose(value) { this.disk.input = value; this.wait(); }
fn on_restart() { this.wait(); }
fn wait() { if this.disk.decided < 0 && this.disk.input >= 0 { set_timer("retry", 100 + 100 * me()); } }
fn on_timer(name) {
    this.ballot = (this.disk.promised / nodes() + 1) * nodes() + me();
    this.disk.promised = this.ballot;
    this.phase = 1;
    this.votes = [me()];
    this.best = this.disk.ab;
    this.value = if this.disk.ab > 0 { this.disk.av } else { this.disk.input };
    broadcast(#{ t: "prepare", b: this.ballot });
    this.wait();
}
fn learn(v) { this.disk.decided = v; decide(v); cancel_timer("retry"); }
fn accept(b, v) {
    if b < this.disk.promised { return false; }
    this.disk.promised = b;
    this.disk.ab = b;
    this.disk.av = v;
    true
}
fn on_message(from, m) {
    if this.disk.decided >= 0 {
        if m.t == "prepare" { send(from, #{ t: "decided", v: this.disk.decided }); }
        return;
    }
    if m.t == "decided" { this.learn(m.v); }
    if m.t == "prepare" && m.b > this.disk.promised {
        this.disk.promised = m.b;
        send(from, #{ t: "promise", b: m.b, ab: this.disk.ab, av: this.disk.av });
        this.wait();
    }
    if m.t == "promise" && this.phase == 1 && m.b == this.ballot {
        if !(from in this.votes) { this.votes.push(from); }
        if m.ab > this.best { this.best = m.ab; this.value = m.av; }
        if this.votes.len() >= majority() {
            this.phase = 2;
            this.votes = [];
            if this.accept(this.ballot, this.value) { this.votes.push(me()); }
            broadcast(#{ t: "accept", b: this.ballot, v: this.value });
        }
    }
    if m.t == "accept" && this.accept(m.b, m.v) { send(from, #{ t: "accepted", b: m.b }); }
    if m.t == "accepted" && this.phase == 2 && m.b == this.ballot {
        if !(from in this.votes) { this.votes.push(from); }
        if this.votes.len() >= majority() {
            this.learn(this.value);
            broadcast(#{ t: "decided", v: this.value });
        }
    }
}
