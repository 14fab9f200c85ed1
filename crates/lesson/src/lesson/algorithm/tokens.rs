//! Syntax highlighting for pseudocode: splits a line into keywords, comments, parameters and other
//! code.

use super::{Line, LineSegment};

/// Words that are keywords at the start of a statement.
const KEYWORDS: &[&str] = &[
    "about",
    "after",
    "before",
    "each",
    "else",
    "every",
    "for",
    "if",
    "on",
    "periodically",
    "resend",
    "return",
    "send",
    "state",
    "until",
    "wait",
];

/// A piece of a line, classified for highlighting.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Token<'l> {
    /// A keyword, such as `if` or `send`.
    Keyword(&'l str),
    /// A comment, with its `//`.
    Comment(&'l str),
    /// Any other code.
    Code(&'l str),
    /// The value of the parameter with this name.
    Param(&'l str),
}

/// The position in a statement, which decides whether a word is a keyword.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Position {
    Start,
    /// After `send`, where `to` and `return` are keywords.
    Sending,
    Rest,
}

impl Line {
    /// Splits the line into tokens. Together they hold all of its text.
    pub fn tokens(&self) -> Vec<Token<'_>> {
        let (mut tokens, mut position) = (Vec::new(), Position::Start);
        let mut in_comment = false;
        for part in &self.parts {
            match part {
                LineSegment::Param(name) => {
                    tokens.push(Token::Param(name));
                    if position == Position::Start {
                        position = Position::Rest;
                    }
                }
                LineSegment::Text(text) if in_comment => tokens.push(Token::Comment(text)),
                LineSegment::Text(text) => {
                    let (code, comment) = text.split_at(text.find("//").unwrap_or(text.len()));
                    position = scan(code, position, &mut tokens);
                    in_comment = !comment.is_empty();
                    tokens.extend(in_comment.then_some(Token::Comment(comment)));
                }
            }
        }
        tokens
    }
}

/// Adds the tokens of `code`, and returns the position after it.
fn scan<'l>(code: &'l str, mut position: Position, tokens: &mut Vec<Token<'l>>) -> Position {
    let (mut emitted, mut at) = (0, 0);
    for piece in code.split_inclusive(' ') {
        let word = piece.trim_end_matches([' ', ':', ';', ',']);
        let is_keyword = match position {
            Position::Start => KEYWORDS.contains(&word),
            Position::Sending => matches!(word, "to" | "return"),
            Position::Rest => false,
        };
        if is_keyword {
            tokens.extend((emitted < at).then(|| Token::Code(&code[emitted..at])));
            tokens.push(Token::Keyword(word));
            emitted = at + word.len();
        }
        position = match position {
            _ if piece.trim_end().ends_with([':', ';']) => Position::Start,
            Position::Start if matches!(word, "send" | "resend") => Position::Sending,
            Position::Start if !is_keyword || matches!(word, "if" | "on" | "state") => {
                Position::Rest
            }
            same => same,
        };
        at += piece.len();
    }
    tokens.extend((emitted < at).then(|| Token::Code(&code[emitted..])));
    position
}
