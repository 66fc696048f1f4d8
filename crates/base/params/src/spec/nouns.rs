//! The singular and the plural of the nouns that counts have as their unit.

use super::str_eq;

/// The message key of each noun: its singular, U+0000 and its plural. The table is searched at
/// compile time, so a page contains only the nouns of its own parameters.
const NOUNS: &[&str] = &[
    "block\0blocks",
    "byte\0bytes",
    "call\0calls",
    "client\0clients",
    "copy\0copies",
    "delivery\0deliveries",
    "failure\0failures",
    "key\0keys",
    "leaf\0leaves",
    "node\0nodes",
    "packet\0packets",
    "packet interval\0packet intervals",
    "participant\0participants",
    "partition\0partitions",
    "process\0processes",
    "renewal\0renewals",
    "replica\0replicas",
    "request\0requests",
    "retry\0retries",
    "round\0rounds",
    "run\0runs",
    "seed\0seeds",
    "server\0servers",
    "service\0services",
    "step\0steps",
    "stream\0streams",
    "try\0tries",
    "value\0values",
    "vote\0votes",
];

/// Returns the message key for a unit. A unit that is not in the table has only one form.
pub(crate) const fn key_of(unit: &'static str) -> &'static str {
    let mut index = 0;
    while index < NOUNS.len() {
        let noun = NOUNS[index];
        if noun.len() > unit.len() {
            let (singular, plural) = noun.split_at(noun.len() - unit.len());
            if matches!(singular.as_bytes(), [.., 0]) && str_eq(plural, unit) {
                return noun;
            }
        }
        index += 1;
    }
    unit
}
