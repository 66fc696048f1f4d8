//! Holds the catalogues in `content/translations/`.
