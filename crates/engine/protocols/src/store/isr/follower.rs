//! A follower, which fetches entries from the leader and deletes those that the leader lacks.

use super::{Disk, Entry, Epoch, Fetch, Message, Metadata, Note, Offset, Position, Step};

impl Step<'_> {
    /// Requests the entries after the end of the log, if another replica leads.
    pub(super) fn fetch(&mut self) {
        let Disk { metadata, high_watermark, ref log, .. } = self.state.disk;
        let Metadata { leader, epoch, version, .. } = metadata;
        if let Some(leader) = leader.filter(|leader| *leader != self.me) {
            let fetch = Fetch { epoch, version, after: log.end(), high_watermark };
            self.out.send(leader, Message::Fetch(fetch));
        }
    }

    /// Returns true if an answer comes from the current leader and refers to the current log.
    pub(super) fn awaits(&self, epoch: Epoch, after: Position) -> bool {
        epoch == self.state.disk.metadata.epoch && after == self.state.disk.log.end()
    }

    pub(super) fn on_entries(&mut self, mut entries: Vec<Entry>, high_watermark: Offset) {
        let disk = &mut self.state.disk;
        let has_entries = !entries.is_empty();
        disk.log.0.append(&mut entries);
        disk.high_watermark = disk.high_watermark.max(high_watermark).min(disk.log.end().offset);
        // After an empty answer, the previous fetch is still waiting at the leader.
        if has_entries {
            self.fetch();
        }
    }

    /// Truncates the log to the end of the last epoch that it may share with the leader. The next
    /// fetch shows whether the logs now match.
    pub(super) fn on_diverged(&mut self, shared: Position) {
        let disk = &mut self.state.disk;
        let kept = shared.offset.min(disk.log.end_of_epoch(shared.epoch).offset);
        self.out.note(Note::Truncated(disk.log.end().offset - kept));
        disk.log.0.truncate(kept as usize);
        // Only an unclean election or lost disks can remove committed entries.
        disk.high_watermark = disk.high_watermark.min(kept);
        self.fetch();
    }
}
