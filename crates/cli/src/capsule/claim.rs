//! Checks the evidence of a *claim*: a capsule that names an invariant and the evidence for it.
//!
//! Only the relations between the capsule's own fields can be checked. A signature is an opaque
//! string, because the capsule has no keys with which to verify it.

use serde_json::Value;
use std::collections::BTreeSet;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

/// Parses a time in the format of RFC 3339.
pub(super) fn parse_time(text: &str) -> Result<OffsetDateTime, String> {
    OffsetDateTime::parse(text, &Rfc3339)
        .map_err(|_| "expected a time with its offset, such as 2025-10-01T12:00:00Z".to_owned())
}

/// Returns an integer of the schema, in which 5.0 and 1e2 are integers too.
fn integer(value: &Value) -> Option<u128> {
    value.as_u64().map(u128::from).or_else(|| Some(value.as_f64()? as u128))
}

/// Returns a message for each way in which a claim's evidence fails. The claim must match the
/// schema. Its expiry is checked only if `now` is given.
pub(super) fn problems(claim: &Value, now: Option<OffsetDateTime>) -> Vec<String> {
    let evidence = &claim["evidence"];
    let [quorum, members, epoch] =
        ["quorum_size", "members", "epoch"].map(|name| integer(&evidence[name]));
    let signers = evidence["signatures"].as_array().map(|signatures| {
        signatures.iter().filter_map(Value::as_str).collect::<BTreeSet<_>>().len() as u128
    });
    let mut problems = Vec::new();
    if let Some((signers, quorum)) = signers.zip(quorum)
        && signers < quorum
    {
        problems.push(format!("too few distinct signatures: {signers}, for a quorum of {quorum}"));
    }
    if let Some((count, members)) = signers.max(quorum).zip(members)
        && count > members
    {
        problems.push(format!("impossible evidence: it counts {count} of {members} members"));
    }
    if let Some((quorum, members)) = quorum.zip(members)
        && claim["mode"] == "Target"
        && quorum <= members / 2
    {
        problems.push(format!(
            "target mode without a majority: the quorum has {quorum} of {members} members"
        ));
    }
    if let Some((epoch, boundary)) = epoch.zip(integer(&claim["boundary"]["epoch"]))
        && epoch != boundary
    {
        problems.push(format!(
            "the evidence is from epoch {epoch}, but the boundary is in epoch {boundary}"
        ));
    }
    if let Some((expiration, now)) = evidence["expiration"].as_str().zip(now)
        && parse_time(expiration).is_ok_and(|expiration| expiration <= now)
    {
        problems.push(format!("the evidence expired at {}", input::quote(expiration)));
    }
    problems
}
