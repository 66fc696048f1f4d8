//! What pages have in common that are not made from the template: those without a figure of their own diagram.

use crate::machines;

/// Such a page.
pub struct Page<'a> {
    /// Its folder in the site, after which its script and its style are named.
    pub folder: &'a str,
    /// Its heading.
    pub title: &'a str,
    /// What it is for.
    pub about: &'a str,
    /// What stands below that.
    pub body: &'a str,
}

impl Page<'_> {
    /// The whole page; `version` tells this build of the site from others, `base` is the site's address.
    pub fn html(&self, version: &str, base: Option<&str>) -> String {
        let Self { folder, title, about, body } = self;
        format!(
            "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             <title>{title} \u{b7} Bivalent</title>\n\
             <meta name=\"description\" content=\"{about}\">\n\
             <meta name=\"color-scheme\" content=\"light dark\">\n\
             <link rel=\"icon\" href=\"../icon.svg\" type=\"image/svg+xml\">\n\
             <link rel=\"stylesheet\" href=\"../tokens.css\">\n\
             <link rel=\"stylesheet\" href=\"../style.css\">\n\
             <link rel=\"stylesheet\" href=\"../{folder}.css\">\n\
             <script type=\"module\" src=\"../{folder}.js\"></script>\n{}</head>\n<body>\n\
             <header class=\"top\">\n<a class=\"serif\" href=\"../\">Bivalent</a>\n\
             <nav aria-label=\"Page\">\n<button type=\"button\" id=\"glossary-all\">Glossary</button>\n\
             <button type=\"button\" id=\"theme\">theme</button>\n</nav>\n\
             </header>\n\
             <main class=\"{folder}\">\n<div class=\"head\">\n<h1 class=\"serif\">{title}</h1>\n\
             <p class=\"purpose serif\">{about}</p>\n</div>\n{body}</main>\n</body>\n</html>\n",
            machines::page(folder, (title, about), version, base),
        )
    }
}

/// The page on which two runs stand beside each other. What it compares its script reads from its address.
pub const COMPARE: Page<'_> = Page {
    folder: "compare",
    title: "Two runs beside each other",
    about: "Two runs of one figure, on one clock: where they part, and what differs.",
    body: "<form class=\"line\">\n\
           <label>First run <input type=\"text\" name=\"a\" placeholder=\"cap?mode=cp\" autocomplete=\"off\" required></label>\n\
           <label>Second run <input type=\"text\" name=\"b\" placeholder=\"cap?mode=ap\" autocomplete=\"off\" required></label>\n\
           <button type=\"submit\">Compare</button>\n</form>\n\
           <noscript><p>Runs are compared by scripts, which are switched off here. \
           <code>bivalent compare A B</code> does it on the command line.</p></noscript>\n",
};
