//! The grammar of one statement. Each rule returns `None` if the words do not fit it.

use super::tokens::{self, Token};
use crate::forms::CLASSES;
use crate::roles::Role;
use crate::statement::{Action, Claim, Event, Messages, Request, Statement};
use figure::claim::{EventPattern, STATUSES};
use figure::stepper::MessageClass;
use machine::Time;

/// Parses a whole line. The rule with a subject comes first, so a client may be called "Show".
pub fn statement(tokens: &[Token<'_>]) -> Option<Statement> {
    [Words::with_subject, Words::expected_read, Words::expected_state, Words::imperative]
        .into_iter()
        .find_map(|rule| {
            let mut words = Words(tokens);
            rule(&mut words).filter(|_| words.0.is_empty())
        })
}

/// Parses words that are exactly one role, or one name of a server or a client.
pub fn process(tokens: &[Token<'_>]) -> Option<String> {
    let mut words = Words(tokens);
    words.process().filter(|_| words.0.is_empty())
}

/// The words that remain to be read.
struct Words<'a>(&'a [Token<'a>]);

impl Words<'_> {
    fn with_subject(&mut self) -> Option<Statement> {
        let subject = self.process()?;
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
            "proposes" => Action::Propose { server: subject, value: self.name()? },
            "starts" if self.skip_phrase("the transaction") => Action::StartTransaction(subject),
            "votes" if self.skip("no") => Action::VoteNo(subject),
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
            request.server = Some(self.process()?);
        }
        Some(Action::Request(request))
    }

    fn expected_read(&mut self) -> Option<Statement> {
        let client = self.after("expect")?.name()?;
        let value = if self.after("reads")?.skip("nothing") { None } else { Some(self.name()?) };
        Some(Statement::ExpectRead { client, value })
    }

    fn expected_state(&mut self) -> Option<Statement> {
        if self.after("expect")?.skip_phrase("no decision") {
            return Some(Statement::ExpectNoDecision);
        }
        let server = self.process()?;
        if self.skip_phrase("is waiting") {
            return Some(Statement::ExpectWaiting(server));
        }
        let verb = self.keyword()?;
        let value = if self.skip("nothing") { None } else { Some(self.name()?) };
        match verb.as_str() {
            "decides" => Some(Statement::ExpectDecision { server, value }),
            "stores" => {
                let key = if self.skip("in") { Some(self.name()?) } else { None };
                Some(Statement::ExpectStored { server, value, key })
            }
            _ => None,
        }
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
                let (from, is_two_way) = (self.process()?, self.skip("and"));
                let to = if is_two_way { self.names()? } else { self.after("to")?.names()? };
                Statement::Act(Action::Cut { from, to, is_two_way })
            }
            "the" if self.skip_phrase("clock of") => {
                let server = self.process()?;
                let rate = self.after("runs")?.after("at")?.rest();
                let percent = rate.strip_suffix('%')?.trim_end().parse().ok()?;
                Statement::Act(Action::ClockRate { server, percent })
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
            "start" if self.skip_phrase("the picture") => Statement::StartPicture,
            "show" => Statement::Show,
            "expect" => Statement::Expect(claim(&self.rest())?),
            _ => return None,
        })
    }

    fn event(&mut self) -> Option<Event> {
        if self.skip_phrase("another node leads") {
            return Some(Event::AnotherLeads);
        }
        let subject = self.process()?;
        match self.keyword()?.as_str() {
            "leads" => Some(Event::Leads(subject)),
            "decides" => Some(Event::Decides(subject)),
            "is" if self.skip("done") => Some(Event::Done(subject)),
            "acquires" if self.skip("the") && self.skip("lock") => {
                Some(Event::AcquiresLock(subject))
            }
            "receives" if self.skip("a") || self.skip("an") => {
                let (class, from) = (self.class()?, self.after("from")?.process()?);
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
        CLASSES.iter().find(|(words, ..)| words.contains(&word.as_str())).map(|it| it.1)
    }

    /// Reads a list such as `A B C` or `A, B and C`.
    fn names(&mut self) -> Option<Vec<String>> {
        let mut names = Vec::new();
        while let Some(word) = self.listed_process() {
            names.extend(word.split(',').filter(|it| !it.is_empty()).map(str::to_owned));
            if self.skip("and") {
                self.0.first()?.name()?;
            }
        }
        (!names.is_empty()).then_some(names)
    }

    /// Reads an item of a list. There, `A Follower` means A and a server with the name Follower.
    fn listed_process(&mut self) -> Option<String> {
        match self.0 {
            [Token::Word("A"), Token::Word("Follower" | "Follower,"), ..] => self.name(),
            _ => self.process(),
        }
    }

    /// Reads a role, or the name of a server or a client.
    fn process(&mut self) -> Option<String> {
        let role = Role::ALL.map(Role::phrase).into_iter().find(|it| self.skip_phrase(it));
        role.map(str::to_owned).or_else(|| self.name())
    }

    /// Reads all words of a phrase or none of them, and ignores a comma after a word.
    fn skip_phrase(&mut self, phrase: &str) -> bool {
        let mut rest = Words(self.0);
        let is_next = phrase
            .split(' ')
            .all(|word| rest.keyword().is_some_and(|it| it.trim_end_matches(',') == word));
        if is_next {
            self.0 = rest.0;
        }
        is_next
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
