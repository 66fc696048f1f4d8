// Node 0 imposes its estimate in the first round, and node 1 in the second.
// At least one of them does not crash.
fn on_propose(value) {
    this.estimate = value;
    this.round = 0;
    this.begin_round();
}

fn begin_round() {
    if this.round == me() { broadcast(#{ estimate: this.estimate }); }
    set_timer("end of round", 100);
}

fn on_message(from, message) { this.estimate = message.estimate; }

fn on_timer(name) {
    this.round += 1;
    if this.round >= majority() {
        decide(this.estimate);
    } else {
        this.begin_round();
    }
}
