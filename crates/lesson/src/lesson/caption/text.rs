//! Makes the text of a caption, whole or up to the end of its first sentence.

use super::{Caption, Content};
use crate::lesson::text::capital;

/// Initial capacity of a text in bytes, which most captions fit into.
const TYPICAL_LENGTH: usize = 96;

/// A part of a caption's text.
#[derive(Copy, Clone)]
enum Piece<'c> {
    /// Words of a template that a placeholder follows.
    Words(&'static str),
    /// The words with which a template ends.
    LastWords(&'static str),
    /// A value, or the name of a node.
    Value(&'c str),
    /// An instruction to capitalize the next letter.
    Capital,
}

#[derive(Default)]
struct Writer {
    text: String,
    is_capital_due: bool,
}

impl Writer {
    fn write(&mut self, piece: Piece<'_>) {
        let (Piece::Words(text) | Piece::LastWords(text) | Piece::Value(text)) = piece else {
            self.is_capital_due = true;
            return;
        };
        let mut letters = text.chars();
        if self.is_capital_due
            && let Some(first) = letters.next()
        {
            self.text.push(capital(first));
            self.is_capital_due = false;
        }
        self.text.push_str(letters.as_str());
    }
}

impl Caption {
    /// Returns the finished text.
    pub fn text(&self) -> String {
        let mut writer =
            Writer { text: String::with_capacity(TYPICAL_LENGTH), ..Writer::default() };
        self.visit(&mut |piece| writer.write(piece));
        writer.text
    }

    /// Returns the text of the first sentence. Only a template can end it: with a full stop before
    /// a space, or at its own end.
    pub fn first_sentence(&self) -> String {
        let mut writer = Writer::default();
        let mut has_ended = false;
        self.visit(&mut |piece| match piece {
            _ if has_ended => {}
            Piece::Words(words) | Piece::LastWords(words) => {
                let full_stop = words.find(". ");
                writer.write(Piece::Words(full_stop.map_or(words, |at| &words[..=at])));
                has_ended = full_stop.is_some()
                    || matches!(piece, Piece::LastWords(_)) && words.ends_with('.');
            }
            Piece::Value(_) | Piece::Capital => writer.write(piece),
        });
        writer.text
    }

    /// Returns the number of spaces in the text, by which the room for it is measured.
    pub fn spaces(&self) -> usize {
        let mut count = 0;
        self.visit(&mut |piece| {
            if let Piece::Words(text) | Piece::LastWords(text) | Piece::Value(text) = piece {
                count += text.bytes().filter(|byte| *byte == b' ').count();
            }
        });
        count
    }

    fn visit(&self, visitor: &mut dyn FnMut(Piece<'_>)) {
        if self.is_capitalized {
            visitor(Piece::Capital);
        }
        match &self.content {
            Content::Template(id, values) => {
                let mut rest = *id;
                for value in values {
                    let position = |brace: u8| rest.bytes().position(|byte| byte == brace);
                    let Some((open, close)) = position(b'{').zip(position(b'}')) else { break };
                    visitor(Piece::Words(&rest[..open]));
                    value.visit(visitor);
                    rest = &rest[close + 1..];
                }
                visitor(Piece::LastWords(rest));
            }
            Content::Words(words) => visitor(Piece::LastWords(words)),
            Content::Node(_, name) => visitor(Piece::Value(name)),
            Content::Value(value) => visitor(Piece::Value(value)),
        }
    }
}
