//! The functions that the host provides. It ends the program if one of them fails.

use anyhow::Result;
use content::languages::{LANGUAGES, Language};
use site::Folder;

#[expect(unsafe_code, reason = "the host never changes the program's memory")]
#[link(wasm_import_module = "host")]
unsafe extern "C" {
    /// Returns 0 for English, and 1 for the first translation.
    safe fn language_number() -> usize;
    /// Reports the number of translations, for each of which the host runs the program again.
    safe fn set_translation_count(count: usize);
    /// Returns true to get the posters instead of the pages.
    pub safe fn wants_posters() -> bool;
    safe fn write_file(path: *const u8, path_len: usize, bytes: *const u8, len: usize);
    /// Selects the file for [`file_byte`], and returns its length.
    safe fn open_file(path: *const u8, path_len: usize) -> usize;
    safe fn file_byte(index: usize) -> u8;
    safe fn exists(path: *const u8, path_len: usize) -> bool;
    safe fn fail(message: *const u8, len: usize) -> !;
}

/// Returns the language of this run, unless it is English.
pub fn language() -> Option<&'static Language> {
    set_translation_count(LANGUAGES.len());
    Some(&LANGUAGES[language_number().checked_sub(1)?])
}

/// Reports an error, and ends the program.
pub fn exit(message: &str) -> ! {
    fail(message.as_ptr(), message.len())
}

/// The folder that the host was started with.
pub struct HostFolder;

impl Folder for HostFolder {
    fn write(&self, path: &str, bytes: &[u8]) -> Result<()> {
        write_file(path.as_ptr(), path.len(), bytes.as_ptr(), bytes.len());
        Ok(())
    }

    fn read(&self, path: &str) -> Result<Vec<u8>> {
        Ok((0..open_file(path.as_ptr(), path.len())).map(|index| file_byte(index)).collect())
    }

    fn has_folder(&self, path: &str) -> bool {
        exists(path.as_ptr(), path.len())
    }
}
