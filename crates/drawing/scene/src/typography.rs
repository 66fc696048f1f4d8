//! The named styles of a picture's texts.

use crate::builder::TextStyle;
use crate::item::Scene;

/// The smallest width and height of a pane that has room for larger text.
const ROOMY_SIZE: (f32, f32) = (560.0, 330.0);

/// The styles of the texts in one pane. Each is centred on its point.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Typography {
    /// The name of a box, a zone or a state.
    pub heading: TextStyle,
    /// The result of a request, such as "got 1: stale".
    pub outcome: TextStyle,
    /// An ordinary label.
    pub label: TextStyle,
    /// A secondary label, such as the ticks of an axis.
    pub note: TextStyle,
}

impl Scene {
    /// Returns true if the pane that is being drawn has room for larger nodes and text.
    #[must_use]
    pub fn is_roomy(&self) -> bool {
        self.bounds().w >= ROOMY_SIZE.0 && self.bounds().h >= ROOMY_SIZE.1
    }

    /// Returns the text styles that suit the pane that is being drawn.
    #[must_use]
    pub fn typography(&self) -> Typography {
        let [heading, outcome, label] =
            if self.is_roomy() { [19.0, 17.0, 15.0] } else { [14.0, 14.0, 13.0] };
        let style = |size| TextStyle::new(size).middle();
        Typography {
            heading: style(heading).bold(),
            outcome: style(outcome).bold(),
            label: style(label),
            note: style(label).muted(),
        }
    }
}
