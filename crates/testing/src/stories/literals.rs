//! Finds the sentences in the source files of a pattern's chapters and outcomes.

use proc_macro2::{TokenStream, TokenTree};
use std::fs;
use std::path::Path;

/// A shorter piece of a literal is an id or a part of a sentence.
const WORDS_MIN: usize = 4;

/// Returns the pieces between the placeholders of each string literal below `story`, except in the
/// adaptive story and the scripts.
pub(super) fn sentences(story: &Path) -> Vec<String> {
    let mut all = Vec::new();
    for entry in fs::read_dir(story).expect("the story's folder") {
        let path = entry.expect("a file").path();
        let name = path.file_name().expect("a name").to_string_lossy();
        if name.starts_with('.') || name == "adaptive" || name.contains("script") {
            continue;
        }
        if path.is_dir() {
            all.extend(sentences(&path));
        } else {
            let source = fs::read_to_string(&path).expect("a source file");
            collect(source.parse().expect("Rust"), &mut all);
        }
    }
    all
}

fn collect(tokens: TokenStream, all: &mut Vec<String>) {
    let mut is_attribute = false;
    for token in tokens {
        match &token {
            TokenTree::Group(group) if !is_attribute => collect(group.stream(), all),
            TokenTree::Literal(literal) => {
                if let Ok(text) = litrs::StringLit::parse(literal.to_string()) {
                    all.extend(pieces(text.value()));
                }
            }
            _ => {}
        }
        // A doc comment is an attribute too.
        is_attribute = matches!(&token, TokenTree::Punct(it) if it.as_char() == '#')
            || (is_attribute && matches!(token, TokenTree::Punct(_)));
    }
}

fn pieces(format: &str) -> Vec<String> {
    let pieces = format.split('{').map(|it| it.split_once('}').map_or(it, |(_, rest)| rest).trim());
    pieces.filter(|piece| piece.split(' ').count() >= WORDS_MIN).map(String::from).collect()
}
