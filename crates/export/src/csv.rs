//! Writes CSV for the tables that a user saves, and reads the CSV lists that a user pastes. The
//! output has a byte order mark for Excel, and an apostrophe before any text that a spreadsheet
//! could take for a formula. The reader tolerates stray quotes.
//!
//! The writer uses the `csv` crate. The reader is hand-written for two reasons. Pasted lists mix
//! delimiters, and the crate would let one stray quote swallow all following lines.

use csv::{QuoteStyle, WriterBuilder};

/// Byte order mark. Without it, Excel reads a UTF-8 file in a legacy code page.
pub const BOM: char = '\u{feff}';

/// Maximum number of delimiters at which a record is split. Further ones on the line are read as
/// text.
const FIELDS_MAX: usize = 10_000;

const FORMULA_SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// Characters at which a spreadsheet may start a new cell inside a field. One that expects
/// semicolons or tabs ignores the quotes around a field that follows a comma.
const CELL_BREAKS: [char; 4] = [';', '\t', '\r', '\n'];

/// Whether a spreadsheet might evaluate `text` as a formula (CSV injection).
fn is_formula(text: &str) -> bool {
    text.starts_with(['\t', '\r', '\n']) || text.trim_start().starts_with(FORMULA_SIGNS)
}

/// Whether `text` is a plain number with a sign, such as `-2.00` or `+0,5`.
fn is_signed_number(text: &str) -> bool {
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    let Some(number) = text.trim_matches(' ').strip_prefix(['-', '+']) else { return false };
    number.strip_prefix('.').unwrap_or(number).split(['.', ',']).all(is_digits)
}

/// Whether `part`, which follows one of the [`CELL_BREAKS`], might be evaluated as a formula.
fn is_inner_formula(part: &str) -> bool {
    part.trim_start_matches([' ', '"']).starts_with(FORMULA_SIGNS)
}

/// Returns the text after the dash, if `line` is an item of a bulleted list.
fn after_bullet(line: &str) -> Option<&str> {
    line.trim_start_matches(' ').strip_prefix(['-', '+'])?.strip_prefix(' ')
}

/// Whether `line` is a bullet with words only. As a formula it could call nothing, and its end
/// could not be continued by the next field.
fn is_harmless_bullet(line: &str) -> bool {
    let is_word = |word: &str| {
        word.starts_with(char::is_alphanumeric)
            && word.chars().all(|c| c.is_alphanumeric() || ".,:?-'’".contains(c))
    };
    after_bullet(line).is_some_and(|text| {
        text.split(' ').all(is_word) && text.ends_with(|c: char| c.is_alphanumeric() || c == '.')
    })
}

/// Prepares a text that people will read for a field. If any of its bullets would get an
/// apostrophe, all become “•”.
pub fn normalize_bullets(text: &str) -> String {
    let text = text.trim_end();
    let is_risky = |(at, line): (usize, &str)| {
        after_bullet(line).is_some() && (at == 0 || !is_harmless_bullet(line))
    };
    if !text.lines().enumerate().any(is_risky) {
        return text.to_string();
    }
    let with_dot = |line: &str| match after_bullet(line) {
        Some(_) => line.replacen(['-', '+'], "•", 1),
        None => line.to_string(),
    };
    text.split_inclusive('\n').map(with_dot).collect()
}

/// Puts an apostrophe before each possible formula in a field.
fn guard(field: &str) -> String {
    let mut out = String::with_capacity(field.len());
    for (at, part) in field.split_inclusive(CELL_BREAKS).enumerate() {
        let is_line = out.ends_with(['\r', '\n']) && !part.ends_with([';', '\t']);
        let is_bullet = is_line && is_harmless_bullet(part.trim_end());
        // Moodle writes a dash for a missing date, and reads it back.
        let is_risky = if at == 0 {
            is_formula(field) && field != "-" && !is_signed_number(field)
        } else {
            is_inner_formula(part) && !is_bullet
        };
        if is_risky {
            out.push('\'');
        }
        out.push_str(part);
    }
    out
}

/// Whether `field` gets an apostrophe when it is written.
pub fn needs_formula_escape(field: &str) -> bool {
    field.contains(|c| FORMULA_SIGNS.contains(&c) || c.is_control()) && guard(field) != field
}

/// Returns HTML that displays as `html` does and needs no apostrophe, because a sign that could
/// start a formula is written as a character reference.
pub fn escape_formulas_in_html(html: &str) -> String {
    if !needs_formula_escape(html) {
        return html.to_string();
    }
    let mut out = String::new();
    let mut may_start_cell = true;
    for c in html.trim_start().chars() {
        if may_start_cell && FORMULA_SIGNS.contains(&c) {
            // The reference ends in a semicolon, so a cell may start after it too.
            out.push_str(&format!("&#{};", u32::from(c)));
        } else {
            out.push(c);
            may_start_cell = CELL_BREAKS.contains(&c) || may_start_cell && matches!(c, ' ' | '"');
        }
    }
    out
}

/// Returns the content of a CSV file: a byte order mark, then one line for each record.
pub fn format_file(records: impl IntoIterator<Item = Vec<String>>) -> String {
    let lines = records.into_iter().map(|fields| line(&fields));
    std::iter::once(BOM.to_string()).chain(lines).collect()
}

/// Escapes one field. A possible formula gets a leading apostrophe.
pub fn escape(text: &str) -> String {
    // `line` would write a lone empty field as `""`, to keep the record from being a blank line.
    if text.is_empty() {
        return String::new();
    }
    let mut record = line(&[text.to_string()]);
    // Remove the line terminator.
    record.pop();
    record
}

/// Formats one record. A possible formula gets a leading apostrophe.
pub fn line(fields: &[String]) -> String {
    // Quote fields that contain a semicolon or a tab, because spreadsheets may split there.
    // Declaring `;` as the comment character makes the writer quote any field that contains `;`.
    // There is no such setting for a tab, so a tab turns on quoting for the whole record.
    let has_tab = fields.iter().any(|field| field.contains('\t'));
    let mut writer = WriterBuilder::new()
        .comment(Some(b';'))
        .quote_style(if has_tab { QuoteStyle::Always } else { QuoteStyle::Necessary })
        .buffer_capacity(256)
        .from_writer(Vec::new());
    let mut guarded: Vec<String> = fields.iter().map(|field| guard(field)).collect();
    // A spreadsheet that expects semicolons reads the record as one cell, in which a later field
    // could continue a leading number with a call.
    if let [first, rest @ ..] = guarded.as_mut_slice()
        && is_signed_number(first)
        && rest.iter().any(|field| field.contains(['(', '|']))
    {
        first.insert(0, '\'');
    }
    // Writing to a vector cannot fail.
    let _ = writer.write_record(guarded);
    String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default()
}

/// Removes the apostrophes that [`escape`] puts before formulas.
pub fn unescape_formula(field: &str) -> String {
    let field = field.strip_prefix('\'').filter(|rest| is_formula(rest)).unwrap_or(field);
    let parts = field.split_inclusive(CELL_BREAKS).enumerate();
    parts
        .map(|(at, part)| {
            part.strip_prefix('\'').filter(|rest| at > 0 && is_inner_formula(rest)).unwrap_or(part)
        })
        .collect()
}

/// One field of a record, without its quotes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    pub text: String,
    pub is_quoted: bool,
    /// The delimiter before the field; `None` for the first.
    pub delimiter: Option<char>,
}

/// Reads records as RFC 4180 describes them, from text that may be only partly CSV.
///
/// Lines end with LF, CRLF or CR. A quote that does not enclose a whole field is plain text, so a
/// stray one cannot swallow the lines after it.
#[derive(Clone)]
pub struct Reader<'t> {
    rest: &'t str,
    /// The line on which the next record starts, from 1.
    pub line_number: u32,
}

impl<'t> Reader<'t> {
    pub fn new(text: &'t str) -> Reader<'t> {
        Reader { rest: text, line_number: 1 }
    }

    /// Number of bytes that are still to be read.
    pub fn remaining(&self) -> usize {
        self.rest.len()
    }

    /// Returns the next record, split at any of `delimiters`.
    pub fn record(&mut self, delimiters: &[char]) -> Option<Vec<Field>> {
        // Skip byte order marks before every record, because concatenated files have them in the
        // middle.
        self.rest = self.rest.trim_start_matches([BOM, '\0']);
        if self.rest.is_empty() {
            return None;
        }
        let (mut fields, mut delimiter) = (Vec::new(), None);
        loop {
            let delimiters = if fields.len() < FIELDS_MAX { delimiters } else { &[] };
            let quoted = quoted(self.rest, delimiters);
            let is_quoted = quoted.is_some();
            let (text, rest) = quoted.unwrap_or_else(|| unquoted(self.rest, delimiters));
            self.line_number += text.replace("\r\n", "\n").matches(['\r', '\n']).count() as u32;
            fields.push(Field { text, is_quoted, delimiter });
            let mut after = rest.chars();
            delimiter = after.next().filter(|next| delimiters.contains(next));
            self.rest = rest.strip_prefix("\r\n").unwrap_or(after.as_str());
            if delimiter.is_none() {
                self.line_number += 1;
                return Some(fields);
            }
        }
    }
}

/// Splits off a quoted field, if `text` starts with a well-formed one.
fn quoted<'t>(text: &'t str, delimiters: &[char]) -> Option<(String, &'t str)> {
    let inner = text.trim_start_matches(' ').strip_prefix('"')?;
    let mut end = inner.find('"')?;
    while inner[end..].starts_with("\"\"") {
        end += 2 + inner[end + 2..].find('"')?;
    }
    let rest = inner[end + 1..].trim_start_matches(' ');
    let is_closed = rest.chars().next().is_none_or(|next| ends_field(next, delimiters));
    is_closed.then(|| (inner[..end].replace("\"\"", "\""), rest))
}

fn unquoted<'t>(text: &'t str, delimiters: &[char]) -> (String, &'t str) {
    let ends = |(at, c): &(usize, char)| {
        ends_field(*c, delimiters) && !(*c == ';' && ends_with_entity(&text[..*at]))
    };
    let end = text.char_indices().find(ends).map_or(text.len(), |(at, _)| at);
    (text[..end].to_string(), &text[end..])
}

fn ends_field(c: char, delimiters: &[char]) -> bool {
    matches!(c, '\r' | '\n') || delimiters.contains(&c)
}

/// Whether a semicolon after `text` would close an HTML entity such as `&amp;`.
fn ends_with_entity(text: &str) -> bool {
    let in_name = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '#';
    let before = text.trim_end_matches(in_name);
    before.ends_with('&') && (2..=8).contains(&(text.len() - before.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Vec<(u32, Vec<String>)> {
        let mut reader = Reader::new(text);
        let next = || {
            let line = reader.line_number;
            Some((line, reader.record(&[',', ';'])?.into_iter().map(|it| it.text).collect()))
        };
        std::iter::from_fn(next).collect()
    }

    #[test]
    fn formulas_are_guarded_and_read_back() {
        let prefixes = ["=", "+", "-", "@", "＝", "＋", "－", "＠", "\t", "\r", "\n", "\n=", " ="];
        for sign in prefixes {
            let text = format!("{sign}SUM(\"a\";1,2)");
            let records = read(&escape(&text));
            let guarded = format!("'{}", text.replace("\n=", "\n'="));
            assert_eq!(records, [(1, vec![guarded])], "{sign:?}");
            assert_eq!(unescape_formula(&records[0].1[0]), text);
        }
        for plain in ["Zoë", "a=b", "'t Hart", ""] {
            assert_eq!([escape(plain), unescape_formula(plain)], [plain, plain]);
        }
    }

    #[test]
    fn a_plain_number_is_no_formula() {
        for number in ["-2", "-2.00", "+0,5", "-.5", "-1,000.00"] {
            assert_eq!(read(&escape(number))[0].1, [number]);
            assert_eq!(unescape_formula(&format!("'{number}")), number);
        }
        for text in ["+2 days", "-2+3", "--2", "=2", "-inf", "-2;=1", "\t-2", "-."] {
            assert!(needs_formula_escape(text), "{text}");
        }
        assert_eq!(line(&["-2", "5+SUM(1)"].map(String::from)), "'-2,5+SUM(1)\n");
    }

    #[test]
    fn guarded_html_needs_no_apostrophe() {
        assert_eq!(escape_formulas_in_html("- a-b &lt;= c"), "&#45; a-b &lt;&#61; c");
        for html in ["==1", "\n @a", "a; \"+-1", "a\t＝b"] {
            assert!(!needs_formula_escape(&escape_formulas_in_html(html)), "{html}");
        }
    }

    #[test]
    fn no_cell_is_a_formula_if_a_spreadsheet_splits_inside_a_field() {
        for text in ["done;=1+1;thanks", "a\t@b", "a\r\n-1", "a; +1", "a;\"=1\"", "=1;;=2"] {
            let written = line(&["x".to_string(), text.to_string()]);
            assert!(!written.split(CELL_BREAKS).any(is_inner_formula), "{written:?}");
            assert_eq!(unescape_formula(&read(&written)[0].1[1]), text);
        }
    }

    #[test]
    fn bullets_get_no_apostrophe_unless_they_could_call_something() {
        let written = |text: &str| read(&escape(text))[0].1[0].clone();
        for plain in ["Très bien.\n- mention atomicity\r\n  + it's on disk, so 2 fit.", "-"] {
            assert_eq!(written(&normalize_bullets(plain)), plain);
        }
        for attack in ["- SUM(1)", "- cmd|' /C x'!A0", "- cmd\t|x", "- 1&", "- 1-", "- 'a", "-a"] {
            assert_eq!(written(&format!("x\n{attack}")), format!("x\n'{attack}"));
        }
        assert_eq!(written(&normalize_bullets("- one\n- two\n")), "• one\n• two");
        assert_eq!(written(&normalize_bullets("x\n- one\n- f(1)\n=2")), "x\n• one\n• f(1)\n'=2");
    }

    #[test]
    fn fields_with_a_delimiter_quote_or_line_break_are_quoted() {
        for text in ["a,b", "a;b", "a\tb", "a\rb", "a\n"] {
            assert_eq!(escape(text), format!("\"{text}\""));
        }
        assert_eq!(escape("a\"b"), "\"a\"\"b\"");
    }

    #[test]
    fn a_table_reads_back_with_any_delimiter() {
        for text in ["a;b", "a,b", "a\tb", "a\r\nb", "a\rb", "\"a\"", "=1+1", "", "Zoë"] {
            let written = format_file([vec![text.to_string(), "x".to_string()]]);
            let fields = Reader::new(&written).record(&[',', ';', '\t']).expect("a record");
            let texts: Vec<String> =
                fields.iter().map(|field| unescape_formula(&field.text)).collect();
            assert_eq!(texts, [text, "x"]);
            assert!(written.starts_with(&format!("{BOM}{}", escape(text))), "{written:?}");
        }
    }

    #[test]
    fn records_know_their_first_line() {
        let records = read("\u{feff}a,\"b\r\n\"\"c\"\"\"\r\"d,x&amp;y;\n\"\"");
        let expected =
            [(1, vec!["a", "b\r\n\"c\""]), (3, vec!["\"d", "x&amp;y", ""]), (4, vec![""])];
        assert_eq!(records.len(), expected.len(), "{records:?}");
        for ((line, fields), (expected_line, expected_fields)) in records.iter().zip(expected) {
            assert_eq!((*line, fields.join("|")), (expected_line, expected_fields.join("|")));
        }
    }
}
