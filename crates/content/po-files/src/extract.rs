//! Finds the messages in source code. Each function returns their keys, in order.

mod script;

pub use script::script;

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// Returns the key of each `tr!`, and each label of a `choice!`, outside test code and comments.
/// A source that is not made of Rust's tokens has none.
#[must_use]
pub fn rust(source: &str) -> Vec<String> {
    let mut found = Vec::new();
    if source.contains("tr!") || source.contains("choice!") {
        scan(source.parse().unwrap_or_default(), false, &mut found);
    }
    found
}

fn scan(stream: TokenStream, is_choice: bool, found: &mut Vec<String>) {
    let tokens: Vec<_> = stream.into_iter().collect();
    let mut is_test_item = false;
    for (index, token) in tokens.iter().enumerate() {
        let before = &tokens[..index];
        match token {
            _ if is_test_item => is_test_item = !ends_item(token),
            TokenTree::Group(group) if is_cfg_test(before, group) => is_test_item = true,
            TokenTree::Group(group) => {
                let calls = |macro_name: &str| {
                    matches!(before, [.., TokenTree::Ident(name), bang]
                        if name == macro_name && is(bang, '!'))
                };
                if calls("tr") {
                    found.extend(key(group.stream()));
                }
                scan(group.stream(), is_choice || calls("choice"), found);
            }
            _ if is_choice && before.last().is_some_and(|arrow| is(arrow, '>')) => {
                found.extend(string(token));
            }
            _ => {}
        }
    }
}

fn is_cfg_test(before: &[TokenTree], group: &proc_macro2::Group) -> bool {
    before.last().is_some_and(|hash| is(hash, '#'))
        && group.stream().to_string().replace(' ', "") == "cfg(test)"
}

fn ends_item(token: &TokenTree) -> bool {
    is(token, ';') || matches!(token, TokenTree::Group(it) if it.delimiter() == Delimiter::Brace)
}

fn is(token: &TokenTree, char: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == char)
}

fn string(token: &TokenTree) -> Option<String> {
    let TokenTree::Literal(literal) = token else { return None };
    let syn::Lit::Str(text) = syn::Lit::new(literal.clone()) else { return None };
    Some(text.value())
}

/// Returns the key of the arguments of a `tr!`: `const "context" => "text" | "plural" % …`.
fn key(arguments: TokenStream) -> Option<String> {
    let mut key = String::new();
    for token in arguments.into_iter().take_while(|token| !is(token, ',') && !is(token, '%')) {
        match token {
            _ if is(&token, '>') => key.push('\u{4}'),
            _ if is(&token, '|') => key.push('\0'),
            _ => key.extend(string(&token)),
        }
    }
    (!key.is_empty()).then_some(key)
}

/// Returns the key of each `tr("…")` in the expressions and statements of a MiniJinja template.
#[must_use]
pub fn template(source: &str) -> Vec<String> {
    // Calls and strings look like JavaScript's. Spaces replace the rest.
    let (mut code, mut end, mut quote, mut is_escaped) = (String::new(), None, None, false);
    for (index, char) in source.char_indices() {
        let rest = &source[index..];
        let is_code = end.is_some_and(|end| end != "#}");
        code.push(if is_code { char } else { ' ' });
        match end {
            None => {
                let tags = [("{{", "}}"), ("{%", "%}"), ("{#", "#}")];
                end = tags.into_iter().find(|tag| rest.starts_with(tag.0)).map(|tag| tag.1);
            }
            _ if is_escaped => is_escaped = false,
            _ if quote == Some(char) => quote = None,
            _ if quote.is_some() => is_escaped = char == '\\',
            Some(tag) if rest.starts_with(tag) => end = None,
            _ => quote = Some(char).filter(|char| is_code && "\"'".contains(*char)),
        }
    }
    script(&code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rust_has_every_form_of_the_macro() {
        let source = r#"/// tr!("Doc")
            #[error("{}", i18n::tr!(const "A \
                b"))] // tr!("Comment")
            fn f() { vec![tr!("verb" => "One" | "{count}" % n.max("x"), a = tr!(r"Inner"))]; }
            #[cfg(test)] mod tests { const A: &str = tr!("Test"); }
            choice! { enum E { A "id" => "Label" } }"#;
        let expected = ["A b", "verb\u{4}One\0{count}", "Inner", "Label"];
        assert_eq!(rust(source), expected);
    }

    #[test]
    fn a_script_has_literals_pairs_and_contexts() {
        let source = r#"// tr("Comment")
            /* tr("Block") */ x = /["'/]tr("Pattern")/.test(a / b) + 'tr("String")';
            f(`${tr('It\'s \u00e9\u{a0}', { a: g(1, "b") })} tr("Text")`, ...tr(`Spread`));
            tr(
              ["One", "{count}",], { count, a: tr("Inner") }, "noun"); tr(variable); a.tr("No");"#;
        let expected = ["It's é\u{a0}", "Spread", "noun\u{4}One\0{count}", "Inner"];
        assert_eq!(script(source), expected);
    }

    #[test]
    fn a_template_has_calls_only_inside_its_tags() {
        let source = "It's tr(\"Text\") {# it's {{ tr(\"Comment\") }} #}\n\
            <a title=\"{{ tr(\"A \\\"{b}}\", b=tr('C')) }}\">{% set d = tr(\"D\") %}</a>";
        assert_eq!(template(source), ["A \"{b}}", "C", "D"]);
    }
}
