//! The places in which a reader of a story sees a message.

/// A place of a message. The order is that of the PO file: the most visible place comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    Picture,
    Result,
    Buttons,
    Timeline,
    Print,
    /// A picture has looked up the message, but has shown it only in part, or not at these sizes.
    TightPicture,
    Pointer,
    ScreenReader,
    /// The reader has changed a control that is visible.
    Changed,
    /// The reader has opened the controls, or has intervened in the run. Only `--all` lists these.
    Exploring,
    /// The reader has opened the dialog "Share". Only `--all` lists these.
    Sharing,
}

impl Place {
    /// Returns the name that a PO file shows above the message. `docs/stories.md` explains each.
    pub fn name(self) -> &'static str {
        match self {
            Self::Picture => "picture",
            Self::Result => "result",
            Self::Buttons => "buttons",
            Self::Timeline => "time-slider",
            Self::Print => "print",
            Self::TightPicture => "picture-at-other-sizes",
            Self::Pointer => "tooltips-and-menus",
            Self::ScreenReader => "screen-readers",
            Self::Changed => "after-a-change",
            Self::Exploring => "exploring",
            Self::Sharing => "sharing",
        }
    }
}
