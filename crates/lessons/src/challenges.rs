//! The challenges on the page `try/`, from `content/challenges/`.

use crate::parse;
use challenges::Challenge;
use std::sync::LazyLock;

macro_rules! challenge {
    ($name:literal) => {
        parse(
            concat!("challenges/", $name),
            include_str!(concat!("../../../content/challenges/", $name)),
        )
    };
}

/// The challenges, in the order of their tabs.
pub static CHALLENGES: LazyLock<[Challenge; 7]> = LazyLock::new(|| {
    [
        challenge!("cap.toml"),
        challenge!("flp.toml"),
        challenge!("register.toml"),
        challenge!("converge.toml"),
        challenge!("rounds.toml"),
        challenge!("consensus.toml"),
        challenge!("gossip.toml"),
    ]
    .map(|challenge| Challenge { is_built_in: true, ..challenge })
});

/// Returns the built-in challenge with this id.
#[must_use]
pub fn built_in(id: &str) -> Option<&'static Challenge> {
    CHALLENGES.iter().find(|challenge| challenge.id == id)
}
