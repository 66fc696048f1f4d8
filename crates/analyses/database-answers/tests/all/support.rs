//! Selects configurations, and opens links.

use content::databases::catalogue;
use database_answers::{Answer, Catalogue, Configuration, Error, Product, Question, assignments};
use figure::Figure;
use params::Link;

/// Selects a configuration by the command's arguments, such as `mongodb w=1`.
pub fn select<'a>(data: &'a Catalogue, arguments: &str) -> Result<Configuration<'a>, Error> {
    let (product, settings) = arguments.split_once(' ').unwrap_or((arguments, ""));
    let pairs = settings.split_whitespace().map(|it| it.split_once('=').expect("a pair"));
    let pairs: Vec<_> = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    Configuration::new(data, product, &pairs)
}

/// Selects a valid configuration of the built-in data.
pub fn configured(arguments: &str) -> Configuration<'static> {
    select(catalogue(), arguments).unwrap_or_else(|error| panic!("{arguments}: {error}"))
}

/// Opens a link of `pacelc`, without computing its run.
pub fn open(link: &str) -> Figure {
    catalogue::pacelc::ENTRY.open(&Link::parse(link).0.literal())
}

/// Returns the built-in data with a change to one product.
pub fn edited(id: &str, edit: impl FnOnce(&mut Product)) -> Catalogue {
    let mut data = catalogue().clone();
    edit(data.products.iter_mut().find(|it| it.id == id).unwrap());
    data
}

/// Answers one question, with its remedy.
pub fn ask(data: &Catalogue, arguments: &str, question: Question) -> Answer {
    let configuration = select(data, arguments).unwrap();
    let answer = configuration.answer(question).unwrap();
    Answer { remedy: configuration.remedy(&answer).unwrap(), ..answer }
}

/// Returns the settings that an answer's remedy changes.
pub fn changes(answer: Answer) -> String {
    assignments(&answer.remedy.expect("a remedy").changes)
}
