//! The grammar of one statement. Each rule returns `None` if the words do not fit it.

use super::tokens::{self, Token};
use crate::forms::CLASSES;
use crate::statement::{Action, Claim, Event, Messages, Request, Statement};
use figure::claim::{EventPattern, STATUSES};
use figure::stepper::MessageClass;
use machine::Time;

/// Parses a whole line. The rule with a subject comes first, so a client may be called "Show".
pub fn statement(tokens: &[Token<'_>]) -> Option<Statement> {
    [Words::with_subject, Words::expected_read, Words::imperative].into_iter().find_map(|rule| {
        let mut words = Words(tokens);
        rule(&mut words).filter(|_| words.0.is_empty())
    })
}

/// The words that remain to be read.
struct Words<'a>(&'a [Token<'a>]);

impl Words<'_> {
    fn with_subject(&mut self) -> Option<Statement> {
        let subject = self.name()?;
        Some(Statement::Act(match self.keyword()?.as_str() {
            "writes" => {
                let value = Some(self.name()?);
                let key = if self.skip("to") { Some(self.name()?) } else { None };
                self.request(Request { client: subject, value, key, server: None })?
            }
            "reads" => {
                let key = self.name();
                self.request(Request { client: subject, value: None, key, server: None })?
            }
            "crashes" => Action::Crash(subject),
            "restarts" => Action::Restart { server: subject, is_empty: self.skip("empty") },
            "pauses" => Action::Pause(subject),
            "resumes" => Action::Resume(subject),
            "times" if self.skip("out") => Action::TimeOut(subject),
            _ => return None,
        }))
    }

    fn request(&mut self, mut request: Request) -> Option<Action> {
        if self.skip("at") {
            request.server = Some(self.name()?);
        }
        Some(Action::Request(request))
    }

    fn expected_read(&mut self) -> Option<Statement> {
        let client = self.after("expect")?.name()?;
        let value = if self.after("reads")?.skip("nothing") { None } else { Some(self.name()?) };
        Some(Statement::ExpectRead { client, value })
    }

    fn imperative(&mut self) -> Option<Statement> {
        Some(match self.keyword()?.as_str() {
            "partition" => {
                let mut groups = vec![self.names()?];
                while self.skip("|") {
                    groups.push(self.names()?);
                }
                Statement::Act(Action::Partition(groups))
            }
            "cut" => {
                let (from, is_two_way) = (self.name()?, self.skip("and"));
                let to = if is_two_way { vec![self.name()?] } else { self.after("to")?.names()? };
                Statement::Act(Action::Cut { from, to, is_two_way })
            }
            "heal" => Statement::Act(Action::Heal),
            "hold" => Statement::Hold(self.messages()?),
            "release" if self.0.is_empty() => Statement::Act(Action::Release(None)),
            "release" => Statement::Act(Action::Release(Some(self.route(None)?))),
            "lose" => {
                let messages = self.after("the")?.after("next")?.messages();
                Statement::Lose(messages.filter(|it| it.from.len() == 1 && it.to.len() == 1)?)
            }
            "wait" => {
                // A link reads a bare number as seconds, but an author may mean milliseconds.
                let text = Some(self.rest()).filter(|it| it.ends_with(char::is_alphabetic))?;
                Statement::Wait(Time::us(params::parse_duration_us(&text).ok()?))
            }
            "until" => Statement::Until(self.event()?),
            "show" => Statement::Show,
            "expect" => Statement::Expect(claim(&self.rest())?),
            _ => return None,
        })
    }

    fn event(&mut self) -> Option<Event> {
        let subject = self.name()?;
        match self.keyword()?.as_str() {
            "leads" => Some(Event::Leads(subject)),
            "acquires" if self.skip("the") && self.skip("lock") => {
                Some(Event::AcquiresLock(subject))
            }
            "receives" if self.skip("a") || self.skip("an") => {
                let (class, from) = (self.class()?, self.after("from")?.name()?);
                Some(Event::Receives(Messages { class, from: vec![from], to: vec![subject] }))
            }
            _ => None,
        }
    }

    fn messages(&mut self) -> Option<Messages> {
        let class = self.class()?;
        self.after("from")?.route(class)
    }

    fn route(&mut self, class: Option<MessageClass>) -> Option<Messages> {
        Some(Messages { class, from: self.names()?, to: self.after("to")?.names()? })
    }

    fn class(&mut self) -> Option<Option<MessageClass>> {
        let word = self.keyword()?;
        CLASSES.iter().find(|(words, _)| words.contains(&word.as_str())).map(|(_, class)| *class)
    }

    /// Reads a list such as `A B C` or `A, B and C`.
    fn names(&mut self) -> Option<Vec<String>> {
        let mut names = Vec::new();
        while let Some(word) = self.name() {
            names.extend(word.split(',').filter(|it| !it.is_empty()).map(str::to_owned));
            if self.skip("and") {
                self.0.first()?.name()?;
            }
        }
        (!names.is_empty()).then_some(names)
    }

    fn name(&mut self) -> Option<String> {
        let name = self.0.first()?.name()?;
        self.0 = &self.0[1..];
        Some(name.to_owned())
    }

    fn keyword(&mut self) -> Option<String> {
        self.0.split_off_first()?.keyword().map(str::to_ascii_lowercase)
    }

    /// Reads an optional keyword, and returns true if it was there.
    fn skip(&mut self, keyword: &str) -> bool {
        let is_next = self.0.first().is_some_and(|it| it.is(keyword));
        self.0 = &self.0[usize::from(is_next)..];
        is_next
    }

    /// Reads a required keyword.
    fn after(&mut self, keyword: &str) -> Option<&mut Self> {
        self.skip(keyword).then_some(self)
    }

    fn rest(&mut self) -> String {
        tokens::join(std::mem::take(&mut self.0))
    }
}

fn claim(text: &str) -> Option<Claim> {
    let (subject, expected) = text.split_once(':')?;
    let (id, expected) = (subject.trim().to_ascii_lowercase(), expected.trim());
    if id == "event" {
        let mut pattern: EventPattern = expected.parse().ok()?;
        pattern.kind.make_ascii_lowercase();
        pattern.fields.iter_mut().for_each(|(name, _)| name.make_ascii_lowercase());
        return Some(Claim::Event(pattern));
    }
    let status = STATUSES.into_iter().find(|it| it.eq_ignore_ascii_case(expected))?;
    (!id.is_empty() && !id.contains(' ')).then_some(Claim::Verdict { id, status })
}
