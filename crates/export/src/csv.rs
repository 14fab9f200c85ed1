//! Writes CSV for the tables that a user saves, and reads the CSV lists that a user pastes.

mod formulas;
mod reader;
#[cfg(test)]
mod tests;
mod writer;

pub use formulas::{
    escape_formulas_in_html, needs_formula_escape, normalize_bullets, unescape_formula,
};
pub use reader::{Field, Reader};
pub use writer::{escape, format_file, line};

/// Byte order mark. Without it, Excel reads a UTF-8 file in a legacy code page.
pub const BOM: char = '\u{feff}';
