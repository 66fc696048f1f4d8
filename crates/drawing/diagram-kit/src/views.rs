//! Declares a diagram's views together with an enum that names them.

/// Declares the constant `VIEWS` for [`figure::Entry::views`], and the enum `ViewId` with one variant
/// for each view. The first view is the main picture.
///
/// ```text
/// views! {
///     Timeline => View::new("lifecycle", "Timeline"),
///     Cluster => cluster::VIEWS[0],
/// }
/// ```
#[macro_export]
macro_rules! views {
    ($($name:ident => $view:expr),+ $(,)?) => {
        const VIEWS: &[figure::View] = &[$($view),+];

        /// A view of this diagram.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        enum ViewId {
            $($name),+
        }

        impl ViewId {
            /// Returns the view that `frame` asks for.
            fn of(frame: figure::Frame) -> Self {
                let all = [$(Self::$name),+];
                all.get(frame.view).copied().unwrap_or(all[0])
            }
        }
    };
}
