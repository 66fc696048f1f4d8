//! `reference.md`, which joins the reference pages of the manual into one file.

use super::diagram_pages::DiagramPage;
use site::Topic;

/// The heading of each section, and the page that it comes from.
const SECTIONS: [(&str, &str); 7] = [
    ("Links", "links"),
    ("Diagrams", "diagrams"),
    ("Shared parameters", "shared-parameters"),
    ("Models", "model-checking"),
    ("Commands", "command-line"),
    ("Fields", "output-formats"),
    ("Histories", "histories"),
];

/// Returns the file's text.
pub fn page(pages: &[&Topic], diagrams: &[DiagramPage]) -> String {
    let mut out = super::generated_file("# Reference\n");
    for (heading, name) in SECTIONS {
        out += &format!("\n## {heading}\n");
        let page = pages.iter().find(|page| page.name == name);
        let mut text = page.map_or("", |page| page.markdown).to_owned();
        if name == "diagrams" {
            text.extend(diagrams.iter().map(DiagramPage::section));
        }
        let mut in_code_block = false;
        // The section's heading replaces the page's title, and the other headings move down a
        // level.
        for line in text.lines().skip(1) {
            in_code_block ^= line.starts_with("```");
            let is_heading = !in_code_block && line.starts_with('#');
            out.extend([if is_heading { "#" } else { "" }, line, "\n"]);
        }
    }
    // Turn the markers of generated regions into plain comments. The regions are already current,
    // and filling them again would move their headings back up a level.
    out.replace(super::REGION_START, "<!-- ")
}
