//! The defaults that depend on the selected product, or on `short`.
//!
//! A product has its own regions and timers. Its default run cuts off the leader until the product
//! has adapted, and continues until it has recovered. A link omits the values that equal these
//! defaults, so `db=mongodb` alone is a complete link.

use super::params::Settings;
use database_models::Profile;
use figure::sentences;
use i18n::tr;
use machine::Time;
use params::{Parameters, Spec, Warning};
use store_kit::cluster::param_groups::Partition;
use store_kit::geography::Sites;

/// The limit on the extra length of a default partition, which allows for one split vote.
const MARGIN_MAX: Time = Time::s(10);

/// The approximate limit on the requests of one client in a default run.
const REQUESTS_PER_CLIENT: u64 = 120;

/// Returns the time after which a product and its clients have adapted to a partition. A request
/// that waits for the old leader must time out before its client can send another.
pub fn adaptation_time(profile: &Profile) -> Time {
    profile.failover.max(profile.timeout)
}

/// Returns the defaults of all parameters under the product of `settings`.
fn of(settings: &Settings) -> Settings {
    let mut defaults = Settings { prefers_fork: settings.prefers_short, ..Settings::default() };
    let Some(product) = settings.product.db.descriptor() else { return defaults };
    if let Some(in_sync) = &product.in_sync {
        defaults.in_sync = in_sync.clone();
    }
    let Some(profile) = settings.product.profile(&defaults.in_sync) else { return defaults };
    let Settings { faults, clients, .. } = &mut defaults;
    if product.cuts_off_leader {
        faults.partition = Partition::Leader;
    }
    faults.cut_at += profile.warm_up;
    faults.cut_for += adaptation_time(&profile) + profile.failover.min(MARGIN_MAX);
    let length = faults.cut_at + faults.cut_for + profile.recovery;
    clients.timeout = product.client_timeout.unwrap_or(profile.timeout);
    let per_second = Time::s(REQUESTS_PER_CLIENT).as_us() / length.as_us();
    clients.rate = clients.rate.min(params::rate(per_second.max(1)));
    Settings { spread: profile.spread, length, ..defaults }
}

/// Returns the specs of all parameters, with their defaults under the product of `settings`.
pub fn specs(settings: &Settings) -> Vec<Spec> {
    let (defaults, mut specs) = (of(settings), Settings::SPECS.to_vec());
    for (index, spec) in specs.iter_mut().enumerate() {
        spec.default = defaults.get(index);
    }
    specs
}

/// Parses the pairs of a link. A missing key gets its default under the link's product.
pub fn parse(pairs: &[(String, String)]) -> (Settings, Vec<Warning>) {
    let (mut settings, _) = Settings::from_pairs(pairs);
    let (values, warnings) = params::from_pairs(&specs(&settings), pairs);
    for (index, value) in values.into_iter().enumerate() {
        settings.set(index, value);
    }
    (settings, warnings)
}

/// Moves each parameter that still has its default under `before` to its default under `after`.
pub fn follow(before: &Settings, after: &mut Settings) {
    let (old, new) = (of(before), of(after));
    // A setting comes after the one on which it depends, so one pass resets both.
    for (index, spec) in Settings::SPECS.iter().enumerate() {
        let was_product_setting = before.has_product()
            && spec.applies(|id| before.text(id))
            && !spec.applies(|id| after.text(id));
        let value = before.get(index);
        if after.get(index) == value && (value == old.get(index) || was_product_setting) {
            after.set(index, new.get(index));
        }
    }
}

/// Resets one setting that the product refuses, and returns the reason.
pub fn reset_refused(settings: &mut Settings, sites: &Sites) -> Option<Warning> {
    let Warning { key, message, .. } = settings.product.refusal(sites)?;
    let index = params::find(Settings::SPECS, &key).ok()?;
    let spec = &Settings::SPECS[index];
    // A default quorum can itself be too large for the cluster.
    let allowed = if settings.get(index) == spec.default { spec.min } else { spec.default };
    if settings.get(index) == allowed {
        return None;
    }
    settings.set(index, allowed);
    let remedy = tr!("The figure uses {key}={value}.", value = spec.text(allowed));
    Some(Warning::adjustment(&key, sentences(&message, &remedy)))
}
