//! Splits JavaScript into tokens, for `fingerprint.rs`. This is no parser: the previous token
//! decides whether a slash starts a regular expression. A wrong guess ends with its line.

/// Operators of several characters, the longest first.
const OPERATORS: &str = "=== !== ... => ?. == != <= >= && || ?? ++ -- += -=";
/// Keywords after which an expression or a name follows.
const PREFIXES: &str = "return typeof case in of instanceof new delete void throw else do let \
    const var function class extends";

#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Token<'s> {
    /// A name or a keyword.
    Word(&'s str),
    /// A string without its quotes, or the text between a template's substitutions.
    Text(&'s str),
    /// A number or a regular expression.
    Literal(&'s str),
    /// An operator or a bracket. A template's substitution is in parentheses.
    Mark(&'s str),
}

impl Token<'_> {
    /// Whether an expression can end with this token.
    pub(crate) fn ends_value(self) -> bool {
        match self {
            Token::Word(word) => !is_in(word, PREFIXES),
            Token::Mark(mark) => is_in(mark, ") ] } ++ --"),
            Token::Text(_) | Token::Literal(_) => true,
        }
    }
}

/// Whether `word` is in a space-separated list.
pub(crate) fn is_in(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// Returns the tokens of `source`, without comments.
pub(crate) fn tokens(source: &str) -> Vec<Token<'_>> {
    let is_word = |c: char| c.is_alphanumeric() || "_$#".contains(c);
    // For each open brace, whether it starts a template's substitution.
    let mut braces: Vec<bool> = Vec::new();
    let (mut all, mut rest) = (Vec::<Token<'_>>::new(), source.trim_start_matches('\u{feff}'));
    while let Some(first) = rest.chars().next() {
        let mut length = first.len_utf8();
        let is_operand = || all.last().is_none_or(|last| !last.ends_value());
        if rest.starts_with("//") {
            length = rest.find(['\n', '\r']).unwrap_or(rest.len());
        } else if let Some(comment) = rest.strip_prefix("/*") {
            length = comment.find("*/").map_or(rest.len(), |end| end + "/**/".len());
        } else if first == '`' || (first == '}' && braces.pop() == Some(true)) {
            let (text, end) = text_until(&rest[1..], ["`", "${"]);
            all.extend((first == '}').then_some(Token::Mark(")")));
            all.push(Token::Text(text));
            if end == "${" {
                braces.push(true);
                all.push(Token::Mark("("));
            }
            length += text.len() + end.len();
        } else if matches!(first, '"' | '\'') {
            let (text, end) = text_until(&rest[1..], [&rest[..1], "\n"]);
            all.push(Token::Text(text));
            length += text.len() + end.len();
        } else if let Some(regex) = regex(rest).filter(|_| is_operand()) {
            all.push(Token::Literal(regex));
            length = regex.len();
        } else if is_word(first) {
            let is_number = first.is_ascii_digit();
            length = rest.find(|c| !(is_word(c) || is_number && c == '.')).unwrap_or(rest.len());
            all.push(if is_number { Token::Literal } else { Token::Word }(&rest[..length]));
        } else if !first.is_whitespace() {
            length = OPERATORS.split(' ').find(|it| rest.starts_with(it)).map_or(length, str::len);
            braces.extend((first == '{').then_some(false));
            all.push(Token::Mark(&rest[..length]));
        }
        rest = &rest[length..];
    }
    all
}

/// Returns `text` up to the first of `ends` that is not escaped, and that end if there is one.
fn text_until<'s>(text: &'s str, ends: [&'s str; 2]) -> (&'s str, &'s str) {
    let mut chars = text.char_indices();
    while let Some((at, c)) = chars.next() {
        if c == '\\' {
            chars.next();
        } else if let Some(end) = ends.iter().find(|end| text[at..].starts_with(**end)) {
            return (&text[..at], end);
        }
    }
    (text, "")
}

/// Returns the regular expression that `text` may start with, without its flags.
fn regex(text: &str) -> Option<&str> {
    let (mut chars, mut is_in_class) = (text.strip_prefix('/')?.char_indices(), false);
    loop {
        match chars.next()? {
            (_, '\n') => return None,
            (_, '\\') => _ = chars.next(),
            (_, c @ ('[' | ']')) => is_in_class = c == '[',
            (at, '/') if !is_in_class => return Some(&text[..at + "//".len()]),
            _ => {}
        }
    }
}
