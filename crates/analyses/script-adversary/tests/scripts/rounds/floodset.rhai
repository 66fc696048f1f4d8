// FloodSet with a set of values and a counter of rounds. It decides the largest value.
fn start() { #{ seen: [], round: 0 } }

fn on_propose(value) {
    this.seen.push(value);
    this.next_round();
}

fn next_round() {
    this.round += 1;
    broadcast(this.seen);
    set_timer("round", 100);
}

fn on_message(from, values) {
    for value in values {
        if !this.seen.contains(value) { this.seen.push(value); }
    }
}

fn on_timer(name) {
    if this.round < 2 {
        this.next_round();
        return;
    }
    let largest = 0;
    for value in this.seen { largest = max(largest, value); }
    decide(largest);
}
