//! The implementation of `i18n::tr!`. The crate `i18n` documents its forms.

use proc_macro2::{Span, TokenStream};
use quote::quote;
use syn::parse::{Parse, ParseStream};
use syn::{Error, Expr, Ident, LitStr, Result, Token};

/// Marks a text for translation, and formats it in the reader's language.
#[proc_macro]
pub fn tr(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let expanded = syn::parse::<Message>(input).and_then(|message| message.expand());
    expanded.unwrap_or_else(Error::into_compile_error).into()
}

/// One call of the macro.
struct Message {
    is_const: bool,
    context: Option<LitStr>,
    text: LitStr,
    /// The plural form, and the number that selects the form.
    plural: Option<(LitStr, Expr)>,
    arguments: Vec<(Ident, Expr)>,
}

impl Parse for Message {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        let is_const = input.parse::<Option<Token![const]>>()?.is_some();
        let (mut context, mut text) = (None, input.parse()?);
        if input.parse::<Option<Token![=>]>>()?.is_some() {
            context = Some(std::mem::replace(&mut text, input.parse()?));
        }
        let mut plural = None;
        if input.parse::<Option<Token![|]>>()?.is_some() {
            let form = input.parse()?;
            input.parse::<Token![%]>()?;
            plural = Some((form, input.parse()?));
        }
        let mut arguments = Vec::new();
        while input.parse::<Option<Token![,]>>()?.is_some() && !input.is_empty() {
            let name = input.parse()?;
            input.parse::<Token![=]>()?;
            arguments.push((name, input.parse()?));
        }
        Ok(Self { is_const, context, text, plural, arguments })
    }
}

impl Message {
    /// Returns the key of the message, in the form of gettext's compiled catalogues.
    fn key(&self) -> String {
        let context = self.context.iter().map(|context| context.value() + "\u{4}");
        let plural = self.plural.iter().map(|(form, _)| format!("\0{}", form.value()));
        context.chain([self.text.value()]).chain(plural).collect()
    }

    fn expand(&self) -> Result<TokenStream> {
        let (key, span) = (self.key(), self.text.span());
        let placeholders = placeholders(&key, span)?;
        if let Some((name, _)) = self.arguments.iter().find(|it| !placeholders.contains(&it.0)) {
            return Err(Error::new(name.span(), "the message does not use this argument"));
        }
        let is_plain = placeholders.is_empty() && self.plural.is_none();
        if self.is_const && !(is_plain && self.context.is_none()) {
            return Err(Error::new(span, "a constant message has no context, argument or plural"));
        }
        if is_plain {
            return Ok(if self.is_const { quote!(#key) } else { quote!(::i18n::translate(#key)) });
        }

        // Each distinct argument is evaluated once, and is then passed for each of its placeholders.
        let count = Ident::new("count", Span::mixed_site());
        let mut names: Vec<&Ident> = Vec::new();
        for name in &placeholders {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        let values =
            names.iter().map(|name| match self.arguments.iter().find(|it| it.0 == **name) {
                Some((_, value)) => quote!(&(#value)),
                None if *name == "count" && self.plural.is_some() => quote!(&#count),
                None => quote!(&#name),
            });
        let local = |name: &Ident| Ident::new(&format!("{name}_value"), Span::mixed_site());
        let locals = names.iter().map(|name| local(name));
        let passed = placeholders.iter().map(local);
        let number = self.plural.as_ref().map_or(quote!(1), |(_, it)| quote!(::i18n::count(#it)));
        Ok(quote!({
            let #count: u64 = #number;
            match (#(#values,)*) {
                (#(#locals,)*) => ::i18n::format(#key, #count, &[#(&#passed),*]),
            }
        }))
    }
}

/// Returns the name in each pair of braces. The names get the `span` of the message, so that they
/// refer to the caller's variables.
fn placeholders(key: &str, span: Span) -> Result<Vec<Ident>> {
    let error = || Error::new(span, "braces in a message enclose one name, such as {node}");
    if key.matches('{').count() != key.matches('}').count() {
        return Err(error());
    }
    let name = |after_brace: &str| {
        let (name, _) = after_brace.split_once('}').ok_or_else(error)?;
        syn::parse_str::<Ident>(name).map_err(|_| error())?;
        Ok(Ident::new(name.trim(), span))
    };
    key.split('{').skip(1).map(name).collect()
}
