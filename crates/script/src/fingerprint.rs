//! The fingerprint of a program, by which the grader finds copies. It has a hash for each token
//! together with the few before it (an n-gram).
//!
//! Comments, brackets, commas, semicolons, quotation marks, the keywords that declare a name, and
//! calls of `log` are left out. A name or string that the author chose counts only by where it
//! recurs in the n-gram, so renaming changes nothing. No n-gram spans two top-level statements, so
//! neither does their order. Shorthand properties and simple destructuring are spelled out.
//!
//! Different programs can have the same fingerprint, so never use it to share a verdict.

use crate::tokens::Token::{self, Literal, Mark, Text, Word};
use crate::tokens::{is_in, tokens};

/// Number of items in an n-gram.
const GRAM: usize = 5;

const DECLARATIONS: &str = "let const var function";
const IGNORED_MARKS: &str = "( ) { } ] , ; : . ?. =>";
/// The names of JavaScript and the API that are not functions of the API.
const GLOBALS: &str = "if else for while do switch case default break continue return throw try \
    catch finally new delete typeof instanceof in of void class extends this null true false \
    undefined Infinity NaN Math Object Array JSON Number String Set Map disk memory me nodes peers";
/// These keep their meaning only where they are called, because `log` and `now` are also natural
/// names for variables.
const FUNCTIONS: &str = "on reply send every refuse after cancel now random";
const METHODS: &str = "push pop shift unshift slice splice concat includes indexOf find findIndex \
    filter map flatMap reduce some every forEach sort reverse join at keys values entries assign \
    fromEntries max min floor ceil abs stringify parse has get set add";

/// The names that a challenge prescribes, beyond those of the API.
#[derive(Clone, Debug, Default)]
pub struct PrescribedNames<'v> {
    /// The types of the requests, and the names of the nodes.
    pub strings: Vec<&'v str>,
    /// The fields of the requests and their answers.
    pub fields: Vec<&'v str>,
    /// The state that the lab watches, such as `("disk", "term")`.
    pub watched_state: Vec<(&'v str, &'v str)>,
}

#[derive(Copy, Clone, PartialEq)]
enum Item<'s> {
    /// A token that counts by its spelling. The others are the author's own names.
    Fixed(&'s str),
    Variable(&'s str),
    Field(&'s str),
    String(&'s str),
}

/// Returns the hashes of the n-grams of `source`, in order and with repeats.
pub fn fingerprint(source: &str, vocabulary: &PrescribedNames<'_>) -> Vec<u64> {
    let (tokens, mut depth, mut hashes) = (without_logging(&tokens(source)), 0, Vec::new());
    let is_one_statement = |last: &Token<'_>, next: &Token<'_>| {
        depth += nesting(*last);
        let starts = matches!(next, Word(it) if !is_in(it, "in of instanceof else catch finally"));
        !(depth <= 0 && starts && (last.ends_value() || *last == Mark(";")))
    };
    for tokens in tokens.chunk_by(is_one_statement) {
        let is_request = matches!(
            tokens,
            [Word("on"), _, Text(kind), ..] if vocabulary.strings.contains(kind)
        );
        let mut statement = Statement { vocabulary, is_request, items: vec![], aliases: vec![] };
        statement.read(tokens);
        let items = statement.items;
        hashes.extend((1..=items.len()).map(|end| hash(&items[end.saturating_sub(GRAM)..end])));
    }
    hashes
}

fn nesting(token: Token<'_>) -> i32 {
    i32::from(matches!(token, Mark("(" | "[" | "{")))
        - i32::from(matches!(token, Mark(")" | "]" | "}")))
}

/// Removes the calls of `log` and of the methods of `console`.
fn without_logging<'s>(mut rest: &[Token<'s>]) -> Vec<Token<'s>> {
    let mut kept = Vec::new();
    loop {
        match rest {
            [Word("log"), Mark("("), call @ ..]
            | [Word("console"), Mark("."), _, Mark("("), call @ ..]
                if !matches!(kept.last(), Some(Mark(".") | Word("function"))) =>
            {
                let mut depth = 1;
                let end = call.iter().position(|token| {
                    depth += nesting(*token);
                    depth == 0
                });
                rest = end.map_or(&[], |end| &call[end + 1..]);
            }
            [first, others @ ..] => {
                kept.push(*first);
                rest = others;
            }
            [] => return kept,
        }
    }
}

/// FNV-1a. An own name is hashed as its kind and its first position in `gram`.
fn hash(gram: &[Item<'_>]) -> u64 {
    let bytes = gram.iter().flat_map(|item| {
        let first = gram.iter().position(|it| it == item).unwrap_or_default() as u8;
        let (kind, text) = match item {
            Item::Fixed(text) => (0, *text),
            Item::Variable(_) => (1, ""),
            Item::Field(_) => (2, ""),
            Item::String(_) => (3, ""),
        };
        text.bytes().chain([kind, first])
    });
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, it| {
        (hash ^ u64::from(it)).wrapping_mul(0x100_0000_01b3)
    })
}

/// Turns the tokens of one top-level statement into items.
struct Statement<'s, 'v> {
    vocabulary: &'v PrescribedNames<'v>,
    /// Whether this is the handler of a client's request.
    is_request: bool,
    items: Vec<Item<'s>>,
    /// Each destructured variable, with the object and the field that it stands for.
    aliases: Vec<(&'s str, &'s str, &'s str)>,
}

impl<'s> Statement<'s, '_> {
    fn read(&mut self, tokens: &[Token<'s>]) {
        // For each open bracket, whether it is the brace of an object.
        let (mut objects, mut at) = (Vec::new(), 0);
        while at < tokens.len() {
            let last = at.checked_sub(1).map_or(Mark(";"), |at| tokens[at]);
            if let Some(length) = self.destructure(last, &tokens[at..]) {
                at += length;
                continue;
            }
            let is_key = objects.last() == Some(&true) && matches!(last, Mark("{" | ","));
            let next = tokens.get(at + 1).copied().unwrap_or(Mark(";"));
            match (last, tokens[at], next) {
                (_, Word(name), Mark("," | "}" | "=")) if is_key => {
                    self.field(name);
                    self.variable(name);
                }
                (_, Word(name) | Text(name), _) if is_key => self.field(name),
                (Mark("." | "?."), Word(name), Mark("(")) if is_in(name, METHODS) => self.fix(name),
                (Mark("." | "?."), Word(name), _) => self.field(name),
                (_, Word(name), Mark("(")) if is_in(name, FUNCTIONS) => self.fix(name),
                (_, Word(name), _) if !is_in(name, DECLARATIONS) => self.variable(name),
                (_, Text(text), _) => self.string(text),
                (_, Mark(mark @ ("===" | "!==")), _) => self.fix(&mark[..2]),
                (_, Mark(text) | Literal(text), _) if !is_in(text, IGNORED_MARKS) => self.fix(text),
                _ => {}
            }
            let is_block =
                matches!(last, Mark(")" | "=>" | ";" | "{" | "}") | Word("else" | "do" | "try"));
            match nesting(tokens[at]) {
                1 => objects.push(tokens[at] == Mark("{") && !is_block),
                -1 => _ = objects.pop(),
                _ => {}
            }
            at += 1;
        }
    }

    /// Reads `{ a, b: c }` if it is a function's only parameter, or declares variables from the
    /// fields of another. Returns the number of tokens read.
    fn destructure(&mut self, last: Token<'s>, tokens: &[Token<'s>]) -> Option<usize> {
        let inside = tokens.strip_prefix(&[Mark("{")])?;
        let end = inside.iter().position(|it| !matches!(it, Word(_) | Mark("," | ":")))?;
        let (object, length) = match (last, &inside[end..]) {
            (Mark("("), [Mark("}"), Mark(")"), Mark("=>" | "{"), ..]) => ("", end + 2),
            (Word(_), [Mark("}"), Mark("="), Word(object), Mark(";") | Word(_), ..]) => {
                (*object, end + 4)
            }
            _ => return None,
        };
        if object.is_empty() {
            self.variable(object);
        }
        for pair in inside[..end].split(|it| *it == Mark(",")) {
            if let (Some(Word(field)), Some(Word(name))) = (pair.first(), pair.last()) {
                self.aliases.push((name, object, field));
            }
        }
        Some(length)
    }

    fn fix(&mut self, text: &'s str) {
        self.items.push(Item::Fixed(text));
    }

    fn variable(&mut self, name: &'s str) {
        let alias = self.aliases.iter().rfind(|it| it.0 == name).copied();
        let name = alias.map_or(name, |it| it.1);
        self.items.push(if is_in(name, GLOBALS) { Item::Fixed } else { Item::Variable }(name));
        if let Some((_, _, field)) = alias {
            self.field(field);
        }
    }

    /// A request's field keeps its meaning only on the request. Elsewhere, as in `disk.total`, the
    /// author is free to choose another name.
    fn field(&mut self, name: &'s str) {
        let parameter = self.items.iter().find(|it| matches!(it, Item::Variable(_)));
        let is_prescribed = match self.items.last() {
            Some(Item::Fixed(object)) => self.vocabulary.watched_state.contains(&(object, name)),
            last => self.is_request && last == parameter && self.vocabulary.fields.contains(&name),
        };
        let is_fixed = is_prescribed || is_in(name, "from type length");
        self.items.push(if is_fixed { Item::Fixed } else { Item::Field }(name));
    }

    fn string(&mut self, text: &'s str) {
        let kind = text.strip_suffix("_ok").unwrap_or(text);
        let is_fixed = self.vocabulary.strings.contains(&kind) || is_in(kind, "start refused");
        self.items.push(if is_fixed { Item::Fixed } else { Item::String }(kind));
        self.items.extend((kind != text).then_some(Item::Fixed("_ok")));
    }
}
