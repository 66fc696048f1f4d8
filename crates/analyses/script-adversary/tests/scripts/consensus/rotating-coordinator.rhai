// Views with a rotating coordinator. A node that enters a view reports its last vote to all,
// which also draws the others into the view. A message is an array: [kind, view, value, voted].
fn start() { #{ voted: -1, done: false } }

fn on_propose(value) {
    this.estimate = value;
    this.enter(0);
}

fn on_timer(name) {
    if !this.done { this.enter(this.view + 1); }
}

fn enter(view) {
    this.view = view;
    this.reports = 1;
    this.votes = 1;
    broadcast(["report", view, this.estimate, this.voted]);
    set_timer("view", 60);
}

fn learn(value) {
    this.done = true;
    decide(value);
    broadcast(["decide", this.view, value]);
}

fn on_message(from, m) {
    if this.done { return; }
    if m[0] == "decide" { return this.learn(m[2]); }
    if m[1] < this.view { return; }
    if m[1] > this.view { this.enter(m[1]); }
    switch m[0] {
        "report" => {
            this.reports += 1;
            if this.view % nodes() == me() && this.reports == majority() {
                if m[3] > this.voted { this.estimate = m[2]; }
                this.voted = this.view;
                broadcast(["propose", this.view, this.estimate]);
            }
        }
        "propose" => {
            this.estimate = m[2];
            this.voted = this.view;
            send(from, ["vote", this.view]);
        }
        "vote" => {
            this.votes += 1;
            if this.votes >= majority() { this.learn(this.estimate); }
        }
    }
}
