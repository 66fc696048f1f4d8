//! Extracts messages, and reads, checks and compiles gettext catalogues.
