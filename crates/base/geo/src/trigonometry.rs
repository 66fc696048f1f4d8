//! The sine, cosine and tangent, by their power series. Those of `libm` would add 4 KB to a page to
//! handle huge angles, which no coordinate has.

use std::f64::consts::{FRAC_PI_2, PI};

pub(crate) fn sin(angle: f64) -> f64 {
    // Each half turn changes only the sign.
    let half_turns = (angle / PI).round();
    let x = angle - half_turns * PI;
    let sum = (1..=12).rev().fold(1.0, |sum, k| 1.0 - sum * x * x / f64::from(2 * k * (2 * k + 1)));
    if half_turns as i64 % 2 == 0 { x * sum } else { -x * sum }
}

pub(crate) fn cos(angle: f64) -> f64 {
    sin(FRAC_PI_2 - angle)
}

pub(crate) fn tan(angle: f64) -> f64 {
    sin(angle) / cos(angle)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_series_agree_with_libm() {
        for step in -700..=700 {
            let angle = f64::from(step) / 100.0;
            assert!((super::sin(angle) - libm::sin(angle)).abs() < 2e-15, "{angle}");
            assert!((super::cos(angle) - libm::cos(angle)).abs() < 2e-15, "{angle}");
        }
    }
}
