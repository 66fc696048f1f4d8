//! `reference.md`, which joins the reference pages of the manual into one file.

use super::diagram_pages::DiagramPage;
use site::Topic;

/// The start of the links in `diagrams.md`. The reference has the diagrams' pages in their place.
const DIAGRAM_INDEX: &str = "\n<!-- generated: diagrams -->";

/// The heading of each section, and the page that it comes from.
const SECTIONS: [(&str, &str); 6] = [
    ("Links", "links"),
    ("Diagrams", "diagrams"),
    ("Models", "model-checking"),
    ("Commands", "command-line"),
    ("Fields", "output-formats"),
    ("Histories", "histories"),
];

/// Returns the file's text.
pub fn page(pages: &[&Topic], diagrams: &[DiagramPage]) -> String {
    let mut out =
        format!("{}. Edits are overwritten. -->\n\n# Reference\n", super::GENERATED_HEADER);
    for (heading, name) in SECTIONS {
        out += &format!("\n## {heading}\n");
        let text = pages.iter().find(|page| page.name == name).map_or("", |page| page.markdown);
        let text = match text.split_once(DIAGRAM_INDEX) {
            Some((introduction, _)) => {
                let sections: String = diagrams.iter().map(DiagramPage::section).collect();
                format!("{introduction}{sections}")
            }
            None => text.to_owned(),
        };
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
