//! The `guarantees` diagram: a cache in front of a linearizable store causes stale reads.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_cache_violates_linearizability_and_can_be_upgraded_with_session_tokens() {
    let reader = Reader::on_desktop("guarantees/?seed=8&len=4s");
    reader.pause();
    reader.seek(4.0);
    reader.wait_for_verdict("not linearizable");
    reader.choose_from_menu("Cache 1, caches for 500 ms", "Upgrade with session tokens");
    reader.seek(4.0);
    reader.choose_from_menu("Insert a service in front of the cache", "Insert a gateway");
    reader.wait_for("the gateway", "return location.search.includes('chain=gateway')");
    reader.assert_no_errors("behind a cache");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn services_are_edited_by_menu_and_a_lane_opens_its_counterexample() {
    let reader = Reader::on_desktop("guarantees/?chain=causal");
    reader.pause();
    let wait_for_chain = |chain: &str, button: &str| {
        let script = format!(
            "return new URLSearchParams(location.search).get('chain') === '{chain}' \
             && !!document.querySelector('.hits [aria-label^=\"{button}\"]')"
        );
        reader.wait_for(chain, &script);
    };
    reader.choose_from_menu("Store 1", "Add a cache in front of store 1");
    wait_for_chain("cache,causal", "Cache 1");
    reader.choose_from_menu("Cache 1", "Remove cache 1");
    wait_for_chain("causal", "Store 1");
    reader.choose_from_menu("Store 1", "Add a shard beside store 1");
    wait_for_chain("router:2:3,causal,causal", "Store 2");
    reader.assert_no_errors("with two shards");
    reader.choose_from_menu("Scope. Lost", "Open the counterexample");
    reader.wait_for("the counterexample", "return location.search.includes('ev=')");
}
