//! The page of the tours, and the stops that the quiz shares with it.
//!
//! As it is written here it is the paper form: stories, questions and stills, with the answers at the
//! end. On a screen `stop.js` takes the prediction, runs the figure, and fetches the answer from there.

use crate::frame::Page;
use crate::site::{POSTER, STILLS, escaped};
use chapter::reference::Shows;
use chapter::reference::tours::{DISTANCES, Question, Stop, TOURS, Tour};

/// The page's folder in the site.
pub const FOLDER: &str = "tours";

const ABOUT: &str =
    "At each stop you predict what will happen. Then a real protocol runs, and shows you.";

/// The page, whose folder stands in that of the site.
pub fn page(version: &str, base: Option<&str>) -> String {
    let body = format!(
        "<p id=\"gone\" role=\"status\"></p>\n<nav class=\"overview\" aria-label=\"Tours\">\n{}\
         <p class=\"progress\">Your predictions stay in this browser. \
         <a id=\"progress\" href=\"./\">Link to your progress</a> \
         <button type=\"button\" id=\"again\">Start again</button></p>\n</nav>\n{}\
         <section class=\"key\">\n<h2 class=\"serif\">Answers</h2>\n{}</section>\n",
        TOURS.iter().map(contents).collect::<String>(),
        TOURS.iter().enumerate().map(|(at, it)| tour(it, TOURS.get(at + 1))).collect::<String>(),
        TOURS.iter().map(answers).collect::<String>(),
    );
    Page { folder: FOLDER, title: "Three tours", about: ABOUT, body: &body }.html(version, base)
}

/// The ways into the tours from the gallery.
pub fn links() -> String {
    let link = |(number, Tour { title, about, stops, .. }): (u8, &Tour)| {
        format!(
            "<a class=\"card\" href=\"./{FOLDER}/#{}\"><b class=\"serif\">Tour {number}: {title}</b><p>{}</p></a>\n",
            stops[0].id,
            escaped(about)
        )
    };
    (1..).zip(TOURS).map(link).collect()
}

/// Where the still of a stop stands in the site.
pub fn still(stop: &Stop) -> String {
    format!("{FOLDER}/{STILLS}/{}.svg", stop.id)
}

fn contents(Tour { id, title, about, stops, .. }: &Tour) -> String {
    let link =
        |stop: &Stop| format!("<li><a href=\"#{}\">{}</a></li>\n", stop.id, escaped(stop.title));
    format!(
        "<div id=\"{id}\">\n<h2 class=\"serif\">{title}</h2>\n<p>{}</p>\n\
         <ol>\n{}<li><a href=\"#{id}-transfer\">Transfer tests</a></li>\n</ol>\n</div>\n",
        escaped(about),
        stops.iter().map(link).collect::<String>()
    )
}

fn tour(tour: &Tour, next: Option<&Tour>) -> String {
    let Tour { id, title, stops, .. } = tour;
    let one = |(at, it): (usize, &Stop)| {
        let last = (format!("#{id}-transfer"), "Transfer tests");
        let (to, words) =
            stops.get(at + 1).map_or(last, |next| (format!("#{}", next.id), next.title));
        stop(it, &format!("Stop {} of {}", at + 1, stops.len()), &onward(id, &to, words))
    };
    let end = ("../chapter/".to_owned(), "Tables, insights and sources");
    let (to, words) = next.map_or(end, |next| (format!("#{}", next.stops[0].id), next.title));
    let test = |(distance, it): (&&str, &Question)| {
        format!("<h4>{distance}</h4>\n{}", question(&format!("{id}-{distance}"), it))
    };
    format!(
        "<section class=\"tour\">\n<h2>{title}</h2>\n{}\
         <article class=\"stop transfer\" id=\"{id}-transfer\" tabindex=\"-1\">\n\
         <h3 class=\"serif\">Transfer tests</h3>\n\
         <p>Apply what you have seen to cases that are farther and farther from it.</p>\n{}{}</article>\n</section>\n",
        stops.iter().enumerate().map(one).collect::<String>(),
        DISTANCES.iter().zip(&tour.transfer).map(test).collect::<String>(),
        onward(id, &to, words)
    )
}

fn onward(tour: &str, to: &str, words: &str) -> String {
    format!(
        "<p class=\"onward\"><a href=\"#{tour}\">All stops</a> <a class=\"next\" href=\"{to}\">Next: {}</a></p>\n",
        escaped(words)
    )
}

/// A stop without its answers; `place` says which one it is, `after` ends it.
pub fn stop(stop: &Stop, place: &str, after: &str) -> String {
    let Stop { id, right, run, .. } = stop;
    let [title, story, predict, link, page] =
        [stop.title, stop.story, stop.predict, run.link, &run.page()].map(escaped);
    let shows = match run.shows {
        Shows::Holds(id) | Shows::Violated(id) | Shows::Says(id, _) => {
            format!("data-verdict=\"{id}\"")
        }
        Shows::Reads(id, _) => format!("data-reading=\"{id}\""),
    };
    let choice = |(at, words): (usize, &&str)| {
        let words = escaped(words);
        format!(
            "<label><input type=\"radio\" name=\"choice\" value=\"{at}\" required> {words}</label>\n"
        )
    };
    let (width, height) = POSTER;
    format!(
        "<article class=\"stop\" id=\"{id}\" tabindex=\"-1\" data-link=\"{link}\" data-right=\"{right}\" {shows}>\n\
         <div>\n<h3 class=\"serif\"><a href=\"#{id}\">{title}</a> <small>{place}</small></h3>\n\
         <p class=\"story serif\">{story}</p>\n<form autocomplete=\"off\">\n<fieldset>\n<legend>{predict}</legend>\n{}</fieldset>\n\
         <button type=\"submit\">Run it</button>\n</form>\n</div>\n\
         <div class=\"shown\"><a class=\"still\" href=\"../{page}\"><img src=\"../{}\" alt=\"A still of the run: {title}\" \
         width=\"{width}\" height=\"{height}\" loading=\"lazy\"></a></div>\n\
         <div>\n<div class=\"result\" role=\"status\"></div>\n{}{after}</div>\n</article>\n",
        stop.choices.iter().enumerate().map(choice).collect::<String>(),
        still(stop),
        question(id, &stop.question)
    )
}

/// A question, which leads to itself so that a teacher can have its address.
fn question(id: &str, question: &Question) -> String {
    format!(
        "<div class=\"ask\" id=\"{id}-question\"><p><a href=\"#{id}-question\">Question</a>: {}</p></div>\n",
        escaped(question.words)
    )
}

fn reply(id: &str, question: &Question) -> String {
    format!("<p id=\"{id}-question-answer\">{}</p>\n", escaped(question.answer))
}

fn answers(Tour { id, title, stops, transfer, .. }: &Tour) -> String {
    let test = |(distance, it): (&&str, &Question)| {
        let reply = reply(&format!("{id}-{distance}"), it);
        format!("<h3>{title}: {} transfer</h3>\n{reply}", distance.to_lowercase())
    };
    stops.iter().map(answer).chain(DISTANCES.iter().zip(transfer).map(test)).collect()
}

/// What a stop's run shows, why, and the answer to its question.
pub fn answer(stop: &Stop) -> String {
    let Stop { id, source, .. } = stop;
    let [title, right, shown, lesson, name] =
        [stop.title, stop.choices[stop.right], &stop.run.sentence(), stop.lesson, source.name]
            .map(escaped);
    format!(
        "<h3>{title}</h3>\n<p><b>{right}.</b> {shown}.</p>\n\
         <p id=\"{id}-lesson\">{lesson} <small><a href=\"{}\">{name}</a></small></p>\n{}",
        source.address(),
        reply(id, &stop.question)
    )
}
