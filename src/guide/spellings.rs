//! Extracts the names and spellings from the glossary at compile time. A story needs only these to
//! underline its terms, and they are a fifth of the text.

use super::GLOSSARY;

/// A line `name||spellings` for each term that has spellings. Fields may have outer spaces.
pub(super) static SPELLINGS: &str = match str::from_utf8(&extract::<LENGTH>().0) {
    Ok(text) => text,
    Err(_) => panic!("whole fields are valid text"),
};

const LENGTH: usize = extract::<0>().1;

/// Returns the first `N` bytes of [`SPELLINGS`], and its length.
const fn extract<const N: usize>() -> ([u8; N], usize) {
    let (mut kept, mut length) = ([0; N], 0);
    let (mut rest, mut line_start, mut field, mut is_run) = (GLOSSARY.as_bytes(), 0, 0, false);
    while let [byte, after @ ..] = rest {
        rest = after;
        if *byte == b'|' {
            field += 1;
        }
        if field != 1 || *byte == b'|' {
            if length < N {
                kept[length] = *byte;
            }
            length += 1;
        }
        if *byte == b'\n' {
            // Drop example runs, headings, and terms without spellings.
            if is_run || field < 2 {
                length = line_start;
            }
            (line_start, field, is_run) = (length, 0, matches!(rest, [b'>', ..]));
        }
    }
    (kept, length)
}
