// Each node relays a vote as soon as it learns it. After two delays, all know the same votes,
// and decide that of the first node.
fn start() { #{ votes: [(), (), ()] } }

fn on_propose(value) {
    this.votes[me()] = value;
    broadcast([me(), value]);
    set_timer("decide", 200);
}

fn on_message(from, vote) {
    let voter = vote[0];
    if this.votes[voter] != () { return; }
    this.votes[voter] = vote[1];
    for peer in 0..nodes() {
        if peer != me() && peer != voter { send(peer, vote); }
    }
}

fn on_timer(name) {
    let known = this.votes.filter(|vote| vote != ());
    decide(known[0]);
}
