//! The runs that the switch `opening` selected in earlier releases. A block that was written for
//! one of them must keep building.

use crate::block::Block;
use figure::second_link;
use params::Link;

/// A release and the link of an opening on each line, for the openings that have changed since.
const FORMER_OPENINGS: &str = include_str!("former-openings.tsv");

/// Returns each release in which the block had another opening, and the block with that run.
pub fn of(block: &Block) -> Vec<(&'static str, Block)> {
    if block.shown_link(&block.link) == block.link {
        return Vec::new();
    }
    let diagram = |link: &str| Link::parse(link).0.diagram;
    let openings = FORMER_OPENINGS.lines().filter_map(|line| line.split_once('\t'));
    let own = openings.filter(|(_, opening)| diagram(opening) == diagram(&block.link));
    let with_run = |opening: &str| {
        let complete = |link: &str| match link.split_once('?') {
            _ if block.shown_link(link) == link || diagram(link) != diagram(opening) => {
                link.to_owned()
            }
            Some((_, keys)) => second_link(opening, &format!("&{keys}")),
            None => opening.to_owned(),
        };
        let mut former = Block { link: complete(&block.link), ..block.clone() };
        former.options.retain(|option| option.key != "opening");
        for against in former.options.iter_mut().filter(|option| option.key == "against") {
            against.value = complete(&against.value);
        }
        former
    };
    own.map(|(release, opening)| (release, with_run(opening))).collect()
}
