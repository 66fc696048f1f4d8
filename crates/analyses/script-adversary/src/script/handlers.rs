//! The handlers that a challenge calls, and the checks of their names and parameters.

use super::errors::ScriptError;
use super::outline::{Function, Outline, nearest};
use challenge_format::{SystemModel, Workload};
use i18n::tr;

/// A function that a script defines for one kind of event.
#[derive(Clone, Copy)]
pub struct Handler {
    pub name: &'static str,
    parameters: &'static [&'static str],
    /// The words that programmers use for this event, separated by spaces.
    synonyms: &'static str,
}

const HANDLERS: [Handler; 7] = [
    Handler::new("start", &[], "start init initialize initial setup startup main constructor"),
    Handler::new("on_write", &["request", "value"], "write put"),
    Handler::new("on_read", &["request"], "read get"),
    Handler::new("on_propose", &["value"], "propose proposal input"),
    Handler::new("on_message", &["from", "message"], "message msg receive recv deliver"),
    Handler::new("on_timer", &["name"], "timer timeout tick"),
    Handler::new("on_restart", &[], "restart recover recovery reboot"),
];

impl Handler {
    const fn new(
        name: &'static str,
        parameters: &'static [&'static str],
        synonyms: &'static str,
    ) -> Self {
        Self { name, parameters, synonyms }
    }

    /// Returns the handler that a function is. Where no node restarts, `on_restart` is an ordinary
    /// name.
    pub fn of(function: &Function<'_>, model: SystemModel) -> Option<Self> {
        let handler = HANDLERS.into_iter().find(|handler| handler.name == function.name)?;
        (handler.name != "on_restart" || model.faults.restarts).then_some(handler)
    }

    /// Returns the handler that the challenge calls, the script lacks, and a function resembles.
    pub fn meant_by(name: &str, outline: &Outline<'_>, model: SystemModel) -> Option<Self> {
        let letters = name.to_ascii_lowercase().replace('_', "");
        let event = ["on", "handle"].iter().find_map(|prefix| letters.strip_prefix(prefix));
        let event = event.unwrap_or(&letters);
        let missing = || called(model).filter(|handler| outline.function(handler.name).is_none());
        let is_synonym = |handler: &Self| handler.synonyms.split(' ').any(|word| word == event);
        missing().find(is_synonym).or_else(|| {
            let spelling = nearest(name, HANDLERS.map(|handler| handler.name))?;
            missing().find(|handler| handler.name == spelling)
        })
    }

    pub fn is_called(self, model: SystemModel) -> bool {
        match self.name {
            "on_write" | "on_read" => !model.is_consensus(),
            "on_propose" => model.is_consensus(),
            "on_timer" => model.timing.timers,
            "on_restart" => model.faults.restarts,
            _ => true,
        }
    }

    /// Returns true if a function with a similar name is an error. It gets only a warning if its
    /// parameters differ, or if a script can win without this handler.
    fn is_misnamed_as(self, function: &Function<'_>, model: SystemModel) -> bool {
        let is_optional = self.name == "start"
            || (self.name == "on_timer" && model.workload == Workload::Register);
        !is_optional && self.parameters.len() == function.parameters.len()
    }

    fn signature(self) -> String {
        format!("{}({})", self.name, self.parameters.join(", "))
    }

    /// Returns the advice for a function that was meant to be this handler.
    pub fn renaming(self, name: &str) -> String {
        tr!(
            "Nothing calls {name}. If it is meant as a handler, write fn {signature}.",
            signature = self.signature()
        )
    }
}

fn called(model: SystemModel) -> impl Iterator<Item = Handler> {
    HANDLERS.into_iter().filter(move |handler| handler.is_called(model))
}

/// Refuses a handler with the wrong parameters or a wrong name, and a script without handlers.
pub fn check(outline: &Outline<'_>, model: SystemModel) -> Result<(), ScriptError> {
    let names = Vec::from_iter(called(model).map(Handler::signature)).join(", ");
    for function in &outline.functions {
        let name = function.name;
        let message = match Handler::of(function, model) {
            Some(handler) if handler.parameters.len() != function.parameters.len() => {
                tr!("Write this handler as fn {signature}.", signature = handler.signature())
            }
            None if name != "on_restart" && !outline.may_call(function) => {
                // Even a mention in a comment shows that the name is deliberate.
                let is_stray = name.starts_with("on_") && outline.source.matches(name).count() == 1;
                match Handler::meant_by(name, outline, model) {
                    Some(meant) if is_stray || meant.is_misnamed_as(function, model) => {
                        meant.renaming(name)
                    }
                    None if is_stray => tr!("Nothing calls {name}. The handlers are {names}."),
                    _ => continue,
                }
            }
            _ => continue,
        };
        return Err(ScriptError::new(function.line, message));
    }
    if outline.functions.iter().any(|function| Handler::of(function, model).is_some()) {
        return Ok(());
    }
    let hides_function = |line: &str| {
        let comment = line.split_once("//").map_or("", |(_, comment)| comment);
        comment.contains("fn on_") || comment.contains("fn start(")
    };
    Err(match outline.source.lines().position(hides_function) {
        Some(index) => ScriptError::new(
            index as u32 + 1,
            tr!("The script has no handler, because // makes the rest of this line a comment. \
                 Were its line breaks lost?"),
        ),
        None => {
            let message = tr!("The script has no handler. This challenge calls {names}.");
            ScriptError::new(1, message)
        }
    })
}
