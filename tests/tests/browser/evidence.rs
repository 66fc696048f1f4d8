//! The `evidence` diagram: pausing a lease holder until its lease expires, and resuming it.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_paused_holder_acts_on_an_expired_lease_until_the_storage_checks_it() {
    let reader = Reader::on_desktop("evidence/?seed=4&len=6s");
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
