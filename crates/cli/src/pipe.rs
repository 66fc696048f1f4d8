//! Keeps a command's exit status correct when the reader of its output exits early.

use std::io::{self, ErrorKind, Write};

/// A writer that discards all output once the pipe behind it is closed.
///
/// A reader such as `head` may close the pipe at any time. The command must still finish and exit
/// with the status of its check. Commands print their results after their long computations, so
/// little work remains at that point.
pub struct DiscardWhenClosed<W>(Option<W>);

impl<W: Write> DiscardWhenClosed<W> {
    /// Wraps an open writer.
    pub fn new(writer: W) -> Self {
        Self(Some(writer))
    }

    /// Applies `operation` to the writer. Returns `discarded` instead if the pipe is closed.
    fn if_open<T>(
        &mut self,
        discarded: T,
        operation: impl FnOnce(&mut W) -> io::Result<T>,
    ) -> io::Result<T> {
        match self.0.as_mut().map(operation) {
            Some(Err(error)) if error.kind() == ErrorKind::BrokenPipe => {
                self.0 = None;
                Ok(discarded)
            }
            Some(result) => result,
            None => Ok(discarded),
        }
    }
}

impl<W: Write> Write for DiscardWhenClosed<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.if_open(bytes.len(), |writer| writer.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.if_open((), Write::flush)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Failing(ErrorKind);

    impl Write for Failing {
        fn write(&mut self, _: &[u8]) -> io::Result<usize> {
            Err(self.0.into())
        }

        fn flush(&mut self) -> io::Result<()> {
            Err(self.0.into())
        }
    }

    #[test]
    fn only_a_closed_pipe_is_ignored() {
        let succeeds = |kind| {
            let mut writer = DiscardWhenClosed::new(Failing(kind));
            [writer.write_all(b"text").is_ok(), writer.flush().is_ok()]
        };
        assert_eq!(succeeds(ErrorKind::BrokenPipe), [true, true]);
        assert_eq!(succeeds(ErrorKind::StorageFull), [false, false]);
    }
}
