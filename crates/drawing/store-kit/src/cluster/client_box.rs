//! The box of a store's client, with its name and its latest operation.

use crate::cluster::{ClientOperation, SHOWN_KEY, newest_value, text};
use diagram_kit::parts::label::labelled_box;
use diagram_kit::parts::replica::fills_page;
use diagram_kit::parts::text::attributes;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome, Value};
use scene::{Rect, Scene, Style, TextStyle, Token, metrics};

/// The smallest height of a box with two lines of text, and its smallest size for a larger font.
const TWO_LINE_HEIGHT: f32 = 32.0;
const LARGE_FONT_SIZE: (f32, f32) = (120.0, 42.0);
/// The width of a box that its text cannot use.
const PADDING: f32 = 6.0;

/// Returns a client's latest operation as of `now`.
pub fn latest_operation(
    all: &[ClientOperation],
    client: NodeId,
    now: Time,
) -> Option<&ClientOperation> {
    all[..all.partition_point(|operation| operation.invoked <= now)]
        .iter()
        .rfind(|operation| operation.id.client == client)
}

/// Returns the colour of an operation: red if it has failed or was stale, and blue if it has
/// written or read the `newest` value.
pub fn operation_token(operation: &ClientOperation, newest: Option<Value>, now: Time) -> Token {
    match (operation.op, operation.ended_by(now)) {
        (_, Some(Outcome::Refused | Outcome::Unknown)) => Token::Red,
        (_, Some(_)) if operation.is_old_read() => Token::Red,
        (Op::Write(SHOWN_KEY, value), _) | (Op::Read(SHOWN_KEY), Some(Outcome::Read(value, _)))
            if Some(value) == newest =>
        {
            Token::Blue
        }
        _ => Token::Ink,
    }
}

/// Returns the labels of an operation, longest first.
fn activity(operation: &ClientOperation, now: Time) -> [String; 3] {
    let mut labels = text::operation_labels(operation, now);
    if let Op::Write(key, value) = operation.op {
        let assignment = text::assignment(key, value);
        match operation.ended_by(now) {
            None => labels[0] = tr!("writing {assignment}"),
            Some(Outcome::Written) => labels[0] = tr!("wrote {assignment}"),
            Some(_) => {}
        }
    }
    labels
}

/// The box of one client.
pub struct ClientBox {
    /// The wordings of the client's latest operation, longest first.
    pub activity: [String; 3],
    /// The colour of that operation.
    pub token: Token,
}

impl ClientBox {
    /// Creates the box of `client` as of `now`, from the operations of all clients.
    pub fn new(operations: &[ClientOperation], client: NodeId, now: Time) -> Self {
        let Some(latest) = latest_operation(operations, client, now) else {
            return Self {
                activity: [tr!("idle"), "", ""].map(str::to_owned),
                token: Token::Muted,
            };
        };
        let token = operation_token(latest, newest_value(operations, now), now);
        Self { activity: activity(latest, now), token }
    }

    /// Returns the accessible name of the box, given the client's name and its home replica.
    pub fn label(&self, name: &str, home: NodeId) -> String {
        attributes(&[name, &tr!("connected to {home}", home = marked(home)), &self.activity[0]])
    }

    /// Draws the box with the first of `names` that fits. A low box has one line, and a box among
    /// many has only the name.
    pub fn draw(&self, scene: &mut Scene, rect: Rect, names: [&str; 2]) {
        let is_large =
            fills_page(scene) && rect.w >= LARGE_FONT_SIZE.0 && rect.h >= LARGE_FONT_SIZE.1;
        let style = TextStyle::new(if is_large { 15.0 } else { 13.0 });
        let width = match self.token {
            Token::Muted => 0.75,
            Token::Red => 2.5,
            _ => 1.5,
        };
        let outline = Style::stroke(self.token, width).filled(Token::Surface);
        let activity = self.activity.each_ref().map(String::as_str);
        let fits = |text: &&str| {
            !text.is_empty() && metrics::text_width(text, style.font) + PADDING <= rect.w
        };
        if rect.h >= TWO_LINE_HEIGHT && activity.iter().any(fits) {
            // In a narrow box, a regular name is clearer than a bold id.
            let fits_bold = metrics::text_width(names[0], style.bold().font) + PADDING <= rect.w;
            let name_style = if fits_bold { style.bold() } else { style };
            let lines = [(&names[..], name_style), (&activity[..], style.token(self.token))];
            labelled_box(scene, rect, outline, &lines);
        } else {
            let [name, short_name] = names;
            let line = tr!("{label}: {value}", label = name, value = activity[0]);
            let wordings = [&line, name, short_name];
            labelled_box(scene, rect, outline, &[(&wordings, style.token(self.token))]);
        }
    }
}
