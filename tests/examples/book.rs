//! Writes the chapter to target/book/ as an mdBook, an EPUB and a PDF, and each translation to a
//! folder below it. `cargo xtask book` runs this program, with the URL of the site as its argument.

use content::languages;
use std::{env, fs, io};
use suite::book::{BuiltBook, chapter_files};

fn main() -> io::Result<()> {
    let base = env::args().nth(1).ok_or_else(|| io::Error::other("the site's URL is missing"))?;
    let dir = xtask::root().join("target/book");
    drop(fs::remove_dir_all(&dir));
    fs::create_dir_all(&dir)?;
    let book = BuiltBook::chapter(dir, &base);
    book.write_epub_and_pdf();
    for file in ["html/index.html", "chapter.epub", "chapter.pdf"] {
        println!("{}", book.dir.join(file).display());
    }
    for language in languages::LANGUAGES {
        let dir = book.dir.join(language.tag);
        let translation = BuiltBook::translated_chapter(dir, &base, language, &chapter_files());
        translation.write_translated_epub();
        let mut files = vec!["html/index.html", "chapter.epub"];
        match translation.write_translated_pdf(language) {
            Ok(()) => files.push("chapter.pdf"),
            Err(message) => eprintln!("note: {message}"),
        }
        for file in files {
            println!("{}", translation.dir.join(file).display());
        }
    }
    Ok(())
}
