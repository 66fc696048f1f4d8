//! The values of `db` under which a figure offers a setting that several products share.
//!
//! A parameter's condition is a constant text, such as `cassandra|riak`. This module composes these
//! texts from the descriptors at compile time.

use crate::product::Product;

/// Joins with `|` the ids of the products whose descriptor has the flag `$flag`. The id of
/// [`Product::None`] is among them if `$without_product` is true.
macro_rules! ids_with {
    ($flag:ident, without_product: $without_product:literal) => {{
        const IS_LISTED: [bool; COUNT] = {
            let (mut is_listed, mut index) = ([$without_product; COUNT], 0);
            while index < COUNT {
                if let Some(descriptor) = Product::ALL[index].descriptor() {
                    is_listed[index] = descriptor.$flag;
                }
                index += 1;
            }
            is_listed
        };
        const LENGTH: usize = join::<0>(IS_LISTED).1;
        const BYTES: &[u8] = &join::<LENGTH>(IS_LISTED).0;
        match str::from_utf8(BYTES) {
            Ok(ids) => ids,
            Err(_) => panic!("the ids are text"),
        }
    }};
}

const COUNT: usize = Product::ALL.len();

/// The values of `db` under which the figure offers a clock skew.
pub const WITH_SKEW: &str = ids_with!(offers_skew, without_product: false);

/// The values of `db` under which the figure offers manual elections.
pub const WITH_MANUAL_ELECTIONS: &str = ids_with!(offers_manual_elections, without_product: true);

/// Joins the ids of the listed products. Returns the first `N` bytes, and the whole length.
const fn join<const N: usize>(is_listed: [bool; COUNT]) -> ([u8; N], usize) {
    let (mut bytes, mut length, mut index) = ([b'|'; N], 0, 0);
    while index < COUNT {
        if is_listed[index] {
            // The array starts full of separators, so skipping a byte writes one.
            length += (length > 0) as usize;
            let mut id = Product::ALL[index].id().as_bytes();
            while let [first, rest @ ..] = id {
                if length < N {
                    bytes[length] = *first;
                }
                (length, id) = (length + 1, rest);
            }
        }
        index += 1;
    }
    (bytes, length)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_condition_lists_its_products_in_the_order_of_their_declaration() {
        assert_eq!(WITH_SKEW, "cassandra|cockroachdb|riak|spanner");
        assert_eq!(WITH_MANUAL_ELECTIONS, "none|cockroachdb|dynamodb|etcd|mongodb|mysql|spanner");
    }
}
