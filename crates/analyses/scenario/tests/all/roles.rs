//! The roles of servers, and the wait for a failover.

use crate::{error, link, met, performed};
use scenario::{Reply, Role, Roles};
use std::collections::BTreeSet;

/// Returns the servers of all roles, in the order of [`Role::ALL`].
fn letters(roles: &Roles) -> String {
    Role::ALL.into_iter().filter_map(|it| roles.server(it)).map(|it| it.to_string()).collect()
}

#[test]
fn a_role_can_replace_a_letter_in_every_statement() {
    let text = "Al writes 1 at $2; until $3 receives a message from $1; wait 1s; $3 crashes; \
                $3 restarts; $2 pauses; $2 resumes; partition $1 | $2, $3; heal; \
                cut $3 and $1 $2; heal; hold messages from $1 to $2 and $3; release $1 to $2; \
                the clock of $3 runs at 90%";
    let with = |[a, b, c]: [&str; 3]| {
        let text = text.replace("$1", a).replace("$2", b).replace("$3", c);
        met(&format!("pacelc?store=log&n=3; {text}")).link
    };
    assert_eq!(with(["The Leader", "a follower", "the other follower"]), with(["A", "B", "C"]));
}

#[test]
fn a_client_lives_beside_whichever_server_has_won() {
    let mut outcomes = BTreeSet::new();
    for seed in 1..=10 {
        let run = performed(&format!(
            "pacelc?db=etcd&seed={seed}; partition the leader; until another node leads; \
             Al writes 1 at the leader; until Al is done; Bo reads at a follower; \
             Cy reads at the old leader; expect Bo reads 1"
        ));
        let roles = letters(&run.roles[1]);
        let homes = format!("homes={}.{}.A", &roles[..1], &roles[1..2]);
        assert!(run.compiled.link.contains(&homes), "{roles}: {}", run.compiled.link);
        assert_eq!(run.history[0].reply, Some(Reply::Written));
        outcomes.insert(roles);
    }
    assert_eq!(Vec::from_iter(outcomes), ["BCAA", "CBAA"]);
}

#[test]
fn roles_change_only_at_a_line_that_reports_an_election() {
    let run = performed(
        "pacelc?db=etcd; the leader crashes; wait 10s; the leader restarts; until another node leads",
    );
    assert_eq!(letters(&run.roles[2]), "ABC");
    assert!(letters(&run.roles[3]).ends_with("AA"));
    assert_eq!(run.compiled.lines[3].start_us, run.compiled.lines[3].end_us);
    let manual = performed("pacelc?store=log&n=3; A crashes; wait 3s; C times out");
    assert_eq!(letters(&manual.roles[2]), "CBAA");
}

#[test]
fn the_new_leader_of_each_product_accepts_a_write_at_once() {
    let products = "mongodb etcd cockroachdb spanner mysql dynamodb kafka postgres redis";
    for product in products.split(' ') {
        let run = performed(&format!(
            "pacelc?db={product}&timeout=1s; the leader crashes; until another node leads; \
             Al writes 1 at the leader; until Al is done"
        ));
        assert_eq!(run.history[0].reply, Some(Reply::Written), "{product}");
    }
}

#[test]
fn an_old_leader_that_never_steps_down_is_no_successor() {
    let error = error(
        "pacelc?db=mysql; partition the leader; until another node leads; the leader crashes; \
         until another node leads",
    );
    assert!(error.line == 5 && error.message.contains("does not happen"), "{error}");
}

#[test]
fn a_store_without_a_leader_has_roles_but_no_failover() {
    assert_eq!(letters(&performed("pacelc?db=cassandra; wait 1s").roles[0]), "ABC");
    assert!(error("pacelc?db=cassandra; until another node leads").message.contains("no leader"));
}

#[test]
fn a_server_may_be_called_follower() {
    assert!(link("pacelc?n=3&names=C:Follower; partition A Follower").ev.starts_with("pAC@"));
}
