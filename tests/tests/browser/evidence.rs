//! The `evidence` diagram: pausing a lease holder until its lease expires, and resuming it.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_paused_holder_acts_on_an_expired_lease_until_the_storage_checks_it() {
    let reader = Reader::on_desktop("evidence/?seed=4&len=6s&view=cluster");
    reader.pause();
    reader.seek(1.0);
    reader.choose_from_menu("Replica A", "Pause A");
    reader.seek(3.0);
    reader.choose_from_menu("Replica A", "Resume A");
    reader.seek(5.0);
    reader.wait_for_verdict("action on an expired lease");
    reader.wait_for_verdict("not linearizable");

    // If the storage checks the lease, the same pause is harmless.
    reader.click("[data-see='control:check'] option[value=storage]");
    reader.seek(5.0);
    reader.wait_for_verdict("linearizable");
    reader.assert_no_errors("after a pause");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_paused_raft_leader_reads_by_its_lease_until_a_majority_checks() {
    let reader = Reader::on_desktop(
        "evidence/?check=leader&pace=manual&jitter=0%25&len=4s&ev=ic1-1@0.3,pA@0.7,ic3-1@2.3,ic1-0@2.5&view=cluster",
    );
    reader.pause();
    reader.seek(0.8);
    reader.choose_from_menu("Replica A", "Pause A");
    reader.seek(2.8);
    reader.choose_from_menu("Replica A", "Resume A");
    reader.seek(3.5);
    reader.wait_for_verdict("action on an expired lease");
    reader.wait_for_verdict("not linearizable");

    reader.click("[data-see='control:check'] option[value=majority]");
    reader.seek(3.5);
    reader.wait_for_verdict("no action on expired evidence");
    reader.assert_no_errors("after a leader's pause");
}
