// Paxos with separate roles, in which a node also sends to itself. Node 0 proposes, and retries
// as soon as it is refused. Node 1 is its backup, and makes an attempt every 200 ms.
fn start() { #{ promised: 0, vote: #{ ballot: 0 }, ballot: me(), decided: false } }

fn to_all(m) { for node in 0..nodes() { send(node, m); } }

fn on_propose(value) {
    this.input = value;
    if me() == 0 { this.attempt(0); }
    if me() == 1 { set_timer("backup", 200); }
}

fn on_timer(name) {
    this.attempt(this.promised);
    set_timer("backup", 200);
}

fn attempt(rival) {
    this.ballot = (max(this.ballot, rival) / 2 + 1) * 2 + me();
    this.promises = [];
    this.acceptors = [];
    to_all(#{ type: "prepare", ballot: this.ballot });
}

fn acceptor(from, m) {
    if m.ballot < this.promised {
        send(from, #{ type: "refuse", ballot: m.ballot, promised: this.promised });
        return;
    }
    this.promised = m.ballot;
    if m.type == "prepare" {
        send(from, #{ type: "promise", ballot: m.ballot, vote: this.vote });
    } else {
        this.vote = #{ ballot: m.ballot, value: m.value };
        send(from, #{ type: "accepted", ballot: m.ballot, value: m.value });
    }
}

fn proposer(from, m) {
    switch m.type {
        "refuse" => {
            if me() == 0 { this.attempt(m.promised); }
        }
        "promise" => {
            this.promises.push(m.vote);
            if this.promises.len() != majority() { return; }
            let best = #{ ballot: 0, value: this.input };
            for vote in this.promises {
                if vote.ballot > best.ballot { best = vote; }
            }
            to_all(#{ type: "accept", ballot: this.ballot, value: best.value });
        }
        "accepted" => {
            this.acceptors.push(from);
            if this.acceptors.len() == majority() { this.learner(m.value); }
        }
    }
}

fn learner(value) {
    this.decided = true;
    cancel_timer("backup");
    decide(value);
    broadcast(#{ type: "chosen", value: value });
}

fn on_message(from, m) {
    if this.decided { return; }
    if m.type == "chosen" {
        this.learner(m.value);
    } else if m.type == "prepare" || m.type == "accept" {
        this.acceptor(from, m);
    } else if m.ballot == this.ballot {
        this.proposer(from, m);
    }
}
