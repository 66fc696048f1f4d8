//! Text parameters, for user input that a number cannot express.

use crate::{Link, Parameters, Spec, Warning};

/// The description of one text parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextSpec {
    /// The key in a link. It never changes, and must differ from the ids of the other parameters.
    pub id: &'static str,
    /// The help text, with an example.
    pub help: &'static str,
}

/// The parsed values of text parameters, such as a user's own round-trip times or quorums.
pub trait TextParams: Clone + Default + PartialEq {
    /// The descriptions of the text parameters.
    const ALL: &'static [TextSpec];

    /// Returns the parameter at `index` in link form, or `None` if it is not set.
    fn text(&self, index: usize) -> Option<String>;

    /// Sets the parameter at `index` from as much of `text` as can be parsed.
    ///
    /// # Errors
    /// Returns a message that names the ignored part, or explains why the whole text was rejected.
    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String>;
}

/// A set of numeric parameters combined with text parameters.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WithTexts<P, T> {
    /// The numeric parameters.
    pub values: P,
    /// The text parameters.
    pub texts: T,
}

fn text_index<T: TextParams>(key: &str) -> Option<usize> {
    T::ALL.iter().position(|text| text.id == key)
}

impl<P: Parameters, T: TextParams> WithTexts<P, T> {
    fn set_text_at(&mut self, index: usize, text: &str) -> Result<(), Warning> {
        let warning = |message: String| Warning::adjustment(T::ALL[index].id, message);
        self.texts.parse_text(index, text).map_err(warning)
    }
}

impl<P: Parameters, T: TextParams> Parameters for WithTexts<P, T> {
    const SPECS: &'static [Spec] = P::SPECS;
    const POSITIONS: &'static [usize] = P::POSITIONS;
    const TEXTS: &'static [TextSpec] = T::ALL;

    fn read(&self, position: usize) -> u64 {
        self.values.read(position)
    }

    fn write(&mut self, position: usize, value: u64) {
        self.values.write(position, value);
    }

    fn from_pairs(pairs: &[(String, String)]) -> (Self, Vec<Warning>) {
        let (texts, pairs): (Vec<_>, Vec<_>) =
            pairs.iter().cloned().partition(|(key, _)| text_index::<T>(key).is_some());
        let (values, mut warnings) = P::from_pairs(&pairs);
        let mut this = Self { values, texts: T::default() };
        for (position, (key, text)) in texts.iter().enumerate() {
            if texts[..position].iter().any(|(earlier, _)| earlier == key) {
                warnings.push(Warning::twice(key));
            }
            let result = text_index::<T>(key).map_or(Ok(()), |index| this.set_text_at(index, text));
            warnings.extend(result.err());
        }
        (this, warnings)
    }

    fn current_specs(&self) -> Vec<Spec> {
        self.values.current_specs()
    }

    fn to_pairs(&self) -> Vec<(String, String)> {
        let mut pairs = self.values.to_pairs();
        for (index, spec) in T::ALL.iter().enumerate() {
            pairs.extend(self.texts.text(index).map(|value| (spec.id.to_owned(), value)));
        }
        pairs
    }

    fn diff_query(&self, before: &Self) -> String {
        let (numeric_diff, _warnings) = Link::parse(&self.values.diff_query(&before.values));
        let mut pairs = numeric_diff.pairs;
        for (index, spec) in T::ALL.iter().enumerate() {
            let value = self.texts.text(index);
            if value != before.texts.text(index) {
                pairs.push((spec.id.to_owned(), value.unwrap_or_default()));
            }
        }
        Link::query_of(pairs)
    }

    fn set_text(&mut self, id: &str, text: &str) -> Result<(), Warning> {
        match text_index::<T>(id) {
            Some(index) => self.set_text_at(index, text),
            None => self.values.set_text(id, text),
        }
    }

    fn text(&self, id: &str) -> Option<String> {
        match text_index::<T>(id) {
            Some(index) => self.texts.text(index),
            None => self.values.text(id),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    crate::params! {
        /// A cluster.
        struct Cluster {
            /// Servers.
            "n" servers: Count("servers") = 5, in 3..=9;
        }
    }

    /// The name of the leader.
    #[derive(Clone, Debug, Default, PartialEq)]
    struct Names(String);

    impl TextParams for Names {
        const ALL: &'static [TextSpec] = &[TextSpec { id: "lead", help: "Who leads: `iad`." }];

        fn text(&self, _: usize) -> Option<String> {
            (!self.0.is_empty()).then(|| self.0.clone())
        }

        fn parse_text(&mut self, _: usize, text: &str) -> Result<(), String> {
            self.0 = text.chars().take(3).collect();
            if text.len() > 3 { Err(format!("{text} is too long.")) } else { Ok(()) }
        }
    }

    #[test]
    fn text_and_numeric_parameters_share_a_link() {
        let pair = |key: &str, value: &str| (key.to_owned(), value.to_owned());
        let pairs = [pair("n", "7"), pair("lead", "iad")];
        let (mut both, warnings) = WithTexts::<Cluster, Names>::from_pairs(&pairs);
        assert_eq!((both.values.servers, both.texts.0.as_str(), warnings.len()), (7, "iad", 0));
        assert_eq!(both.to_pairs(), pairs);
        let before = both.clone();
        let warning = both.set_text("lead", "dublin").expect_err("it is too long");
        assert_eq!((warning.key.as_str(), both.text("lead").as_deref()), ("lead", Some("dub")));
        assert_eq!(both.diff_query(&before), "lead=dub");
        assert!(both.set_text("who", "x").is_err(), "there is no such parameter");
    }
}
