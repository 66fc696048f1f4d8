//! Keeps the parameter `kind` in agreement with the individual fault settings that it stands for.

use super::params::{Direction, FaultPreset, FaultyLinks, Params};
use machine::{Ratio, Time};

/// Returns the parameters with the fault settings of a preset.
pub fn with_preset(params: &Params, preset: FaultPreset) -> Params {
    let (loss, delay_ms, jitter_ms) = match preset {
        FaultPreset::Custom => return params.clone(),
        FaultPreset::Healthy => (Ratio::ZERO, 0, 0),
        FaultPreset::Degraded => (Ratio::percent(10), 10, 40),
        _ => (Ratio::ONE, 0, 0),
    };
    Params {
        faulty_links: FaultyLinks::Node,
        direction: if preset == FaultPreset::OneWay { Direction::In } else { Direction::Both },
        flap: preset == FaultPreset::Flapping,
        loss,
        extra_delay: Time::ms(delay_ms),
        jitter: Time::ms(jitter_ms),
        ..params.clone()
    }
}

/// Applies a newly chosen preset, or switches to `Custom` if one of its settings has changed.
pub fn follow_change(before: &Params, after: &mut Params) {
    let applied = with_preset(after, after.kind);
    if after.kind != before.kind {
        *after = applied;
    } else if applied != *after {
        after.kind = FaultPreset::Custom;
    }
}

/// Applies the preset that a URL names, unless the URL has fault settings of its own.
pub fn normalize(params: &mut Params) {
    let applied = with_preset(params, params.kind);
    // The default settings are those of the one-way partition.
    if *params == with_preset(params, FaultPreset::OneWay) {
        *params = applied;
    } else if applied != *params {
        params.kind = FaultPreset::Custom;
    }
}
