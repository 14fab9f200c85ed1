//! The part of `lesson::caption!` that needs a procedural macro, and so a crate of its own: it
//! finds the variables that a template such as `"It stores {price}."` names.

use proc_macro::{Delimiter, Group, Ident, Punct, Spacing, Span, TokenStream, TokenTree};

/// Expands a template and its arguments, each in parentheses, to an array with one caption for each
/// placeholder. `"{} has {count}" (name)` becomes `[(name).into_caption(), count.into_caption()]`.
///
/// # Panics
/// If a placeholder is neither `{}` nor `{variable}`, or if the number of arguments is wrong. The
/// compiler reports that as an error at the template.
#[proc_macro]
pub fn template_values(input: TokenStream) -> TokenStream {
    let mut tokens = input.into_iter();
    let template = without_group(tokens.next().expect("a template"));
    let mut values = TokenStream::new();
    for name in placeholders(&template.to_string()) {
        let value = if name.is_empty() {
            tokens.next().expect("an argument for each `{}`")
        } else {
            // With the template's span, the name resolves where the template is written.
            Ident::new(name, template.span()).into()
        };
        values.extend::<[TokenTree; 5]>([
            value,
            Punct::new('.', Spacing::Alone).into(),
            Ident::new("into_caption", Span::call_site()).into(),
            Group::new(Delimiter::Parenthesis, TokenStream::new()).into(),
            Punct::new(',', Spacing::Alone).into(),
        ]);
    }
    assert!(tokens.next().is_none(), "an argument has no `{{}}`");
    TokenTree::from(Group::new(Delimiter::Bracket, values)).into()
}

/// Removes the invisible groups in which `macro_rules!` passes on a literal.
fn without_group(token: TokenTree) -> TokenTree {
    match token {
        TokenTree::Group(group) => {
            without_group(group.stream().into_iter().next().expect("a template"))
        }
        literal => literal,
    }
}

/// Returns the name in each placeholder of a string literal's source code.
fn placeholders(source: &str) -> Vec<&str> {
    let mut names = Vec::new();
    let mut rest = source;
    while let Some((before, inside)) = rest.split_once('{') {
        let (name, after) = inside.split_once('}').expect("a `}` for each `{`");
        // The braces of an escape such as `\u{a0}` are no placeholder.
        if !before.ends_with("\\u") {
            let is_variable = name.chars().all(|it| it.is_alphanumeric() || it == '_');
            assert!(is_variable, "a placeholder must be `{{}}` or `{{variable}}`");
            names.push(name);
        }
        rest = after;
    }
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_are_listed_in_order_without_escapes() {
        let source = r#""{node} waits {}\u{a0}ms for ${new_price}.""#;
        assert_eq!(placeholders(source), ["node", "", "new_price"]);
    }

    #[test]
    #[should_panic(expected = "a placeholder must be")]
    fn a_format_specification_is_rejected() {
        placeholders(r#""φ is {level:.1}""#);
    }
}
