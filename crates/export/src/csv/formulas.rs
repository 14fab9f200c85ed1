//! Keeps a spreadsheet from evaluating a field as a formula (CSV injection), usually with an
//! apostrophe before it.

const FORMULA_SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// Characters at which a spreadsheet may start a new cell inside a field. One that expects
/// semicolons or tabs ignores the quotes around a field that follows a comma.
pub(super) const CELL_BREAKS: [char; 4] = [';', '\t', '\r', '\n'];

/// Whether a spreadsheet might evaluate `text` as a formula (CSV injection).
fn is_formula(text: &str) -> bool {
    text.starts_with(['\t', '\r', '\n']) || text.trim_start().starts_with(FORMULA_SIGNS)
}

/// Whether `text` is a plain number with a sign, such as `-2.00` or `+0,5`.
pub(super) fn is_signed_number(text: &str) -> bool {
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    let Some(number) = text.trim_matches(' ').strip_prefix(['-', '+']) else { return false };
    number.strip_prefix('.').unwrap_or(number).split(['.', ',']).all(is_digits)
}

/// Whether `part`, which follows one of the [`CELL_BREAKS`], might be evaluated as a formula.
pub(super) fn is_inner_formula(part: &str) -> bool {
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
pub(super) fn guard(field: &str) -> String {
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

/// Removes the apostrophes that [`escape`](super::escape) puts before formulas.
pub fn unescape_formula(field: &str) -> String {
    let field = field.strip_prefix('\'').filter(|rest| is_formula(rest)).unwrap_or(field);
    let parts = field.split_inclusive(CELL_BREAKS).enumerate();
    parts
        .map(|(at, part)| {
            part.strip_prefix('\'').filter(|rest| at > 0 && is_inner_formula(rest)).unwrap_or(part)
        })
        .collect()
}
