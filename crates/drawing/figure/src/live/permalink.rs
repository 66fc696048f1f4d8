//! Writes the links to a figure's run.

use super::start::overlaid;
use super::{Figure, migration};
use machine::Time;
use params::{Link, ShortHash, Version};

impl Figure {
    /// Returns the link to this run with all its parameters and interventions, so that equal runs
    /// have equal links. With `with_moment`, it also holds the playhead time.
    pub fn link(&self, with_moment: bool) -> Link {
        Link {
            ev: self.instance.ev(),
            names: self.names.to_link_value(),
            panes: self.existing_choice().join(","),
            notes: crate::notes::to_link_value(self.notes()),
            metric: self.chosen_metric.clone(),
            detail: self.detail,
            since: self.since.map(Time::as_us),
            scenario: self.timing.scenario.as_ref().map(|it| it.text.clone()),
            moment: with_moment.then(|| self.now().max(self.picture_start()).as_us()),
            ..migration::write(self.entry, &self.params)
        }
    }

    /// Returns the link to this run for people to keep. It names the start if that is shorter.
    pub fn short_link(&self, with_moment: bool) -> Link {
        self.shortened(self.link(with_moment))
    }

    /// Returns the link to share. It carries the run's fingerprint once the run is computed.
    pub fn permalink(&self, with_moment: bool) -> Link {
        let fingerprint = self.fingerprint().map(|run| ShortHash::of(run.bits()));
        Link { fingerprint, ..self.short_link(with_moment) }
    }

    /// Returns a [full link](Self::link) of this diagram as its differences from the start, if that
    /// is shorter.
    pub fn shortened(&self, link: Link) -> Link {
        let short = self.relative_to_start(&link);
        short.filter(|short| short.query().len() < link.query().len()).unwrap_or(link)
    }

    /// A start has no key `panes`, so the link keeps its own.
    fn relative_to_start(&self, link: &Link) -> Option<Link> {
        let is_full = link.version == Version::Second && link.example.is_none();
        let example = self.entry.examples.first().filter(|_| is_full)?;
        let start = example.run();
        // A scenario's text belongs to the link's own script.
        let inherits_script = link.ev == start.ev && link.scenario.is_none();
        Some(Link {
            example: Some(example.id.to_owned()),
            pairs: self.differences(&start, link)?,
            ev: if inherits_script { String::new() } else { link.ev.clone() },
            has_empty_ev: !inherits_script && link.ev.is_empty(),
            ..link.clone()
        })
    }

    /// Returns the pairs that turn the settings of `start` into those of `link`, if any can.
    fn differences(&self, start: &Link, link: &Link) -> Option<Vec<(String, String)>> {
        let read = |link: &Link| {
            let (mut params, warnings) = migration::read(self.entry, &self.params, link);
            params.normalize();
            (params, warnings)
        };
        let (wanted, _) = read(link);
        let pair = |id: &str| (id.to_owned(), wanted.text(id).unwrap_or_default());
        let is_written = |id: &str| start.pairs.iter().chain(&link.pairs).any(|(key, _)| key == id);
        let mut own = Vec::new();
        // A default can follow another setting, so the keys that neither link writes come last.
        for takes_any_key in [false, true, true, true] {
            let pairs = self.entry.parameter_ids().filter(|id| own.contains(id)).map(pair);
            let pairs: Vec<_> = pairs.collect();
            let (found, warnings) = read(&overlaid(self.entry, start, &pairs));
            if *found == *wanted {
                return warnings.is_empty().then_some(pairs);
            }
            let differs = |id: &&str| found.text(id) != wanted.text(id);
            let ids = self.entry.parameter_ids().filter(differs);
            own.extend(ids.filter(|id| takes_any_key || is_written(id)));
        }
        None
    }

    /// Returns true if the link's text reads back as the same settings. Only a link that exceeds a
    /// limit does not.
    pub fn fits_in_link(&self) -> bool {
        let fingerprint = self.fingerprint().map(|run| ShortHash::of(run.bits()));
        let (link, warnings) = Link::parse(&Link { fingerprint, ..self.link(true) }.to_string());
        let (mut params, _) = migration::read(self.entry, &self.params, &link);
        params.normalize();
        warnings.is_empty() && *params == *self.params
    }
}
