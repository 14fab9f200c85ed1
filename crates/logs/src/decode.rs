//! Turns the bytes of a log file into clean text, without ANSI color codes or NUL bytes. Refuses
//! binary files, such as gzip, Excel or PDF files, and tells the user what to do instead. The
//! character encoding is detected in `crates/export/src/encoding.rs`.

use super::notes::Notes;
use super::time_slices::{checkpoint, yield_now};
use export::encoding::{self, Decoded, NOT_TEXT};

/// The leading bytes (magic numbers) of file types that cannot be read, each with the text that
/// completes the error message "The file is …".
const SIGNATURES: [(&[u8], &str); 11] = [
    (b"\x1f\x8b", "compressed with gzip. Unpack it first"),
    (b"\x28\xb5\x2f\xfd", "compressed with zstd. Unpack it first"),
    (b"\xfd7zXZ", "compressed with xz. Unpack it first"),
    (b"PK\x03\x04", "a ZIP archive or a workbook. Unpack it, or save it as CSV"),
    (b"\xd0\xcf\x11\xe0", "an Excel workbook. Save it as CSV"),
    (b"%PDF-", "a PDF document, not a log"),
    (b"\x89PNG", "a picture, not a log"),
    (b"\xff\xd8\xff", "a picture, not a log"),
    (b"\xff\xfe\0\0", "encoded as UTF-32. Save it as UTF-8"),
    (b"\0\0\xfe\xff", "encoded as UTF-32. Save it as UTF-8"),
    (b"LPKSHHRH", "a binary journal. Export it with journalctl -o json"),
];

/// Decodes `bytes`, converts all line endings to `\n`, and removes NUL bytes and ANSI color codes.
/// The error is a message for the user.
pub(super) async fn decode(bytes: &[u8], notes: &mut Notes) -> Result<String, String> {
    if let Some((_, advice)) = SIGNATURES.iter().find(|(start, _)| bytes.starts_with(start)) {
        return Err(format!("The file is {advice}."));
    }
    let Decoded { text, guess } = encoding::decode(bytes);
    notes.guessed_encoding = guess;
    yield_now().await;
    let text = normalize_newlines(text);
    yield_now().await;
    if is_binary(&text) {
        return Err(format!(
            "The file is {NOT_TEXT}. Export the log as text, CSV or JSON in UTF-8."
        ));
    }
    if !text.contains('\0') && !text.contains('\x1b') && !text.contains('\u{fffd}') {
        return Ok(text);
    }
    let mut clean = String::with_capacity(text.len());
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        checkpoint(number as usize).await;
        if line.contains('\0') {
            notes.add_line(number, "this line has NUL bytes, which are left out.");
        }
        if line.contains('\u{fffd}') {
            notes.add_line(
                number,
                "this line has bytes that are not valid text. They are shown as �.",
            );
        }
        clean.extend(without_colors(line).flat_map(|piece| piece.split('\0')));
    }
    Ok(clean)
}

/// Returns the pieces of `text` between its ANSI color codes.
pub(super) fn without_colors(text: &str) -> impl Iterator<Item = &str> {
    text.split('\x1b').enumerate().map(|(at, piece)| {
        let code = piece.strip_prefix('[').filter(|_| at > 0);
        let code = code.map(|it| it.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';'));
        code.and_then(|it| it.strip_prefix(['m', 'K'])).unwrap_or(piece)
    })
}

/// Whether control characters are scattered through the start of `text`. A run of the same
/// character counts only once, because a crash can leave a long run of NUL bytes in a text log.
fn is_binary(text: &str) -> bool {
    let start = &text.as_bytes()[..text.len().min(4_096)];
    let is_control = |byte: u8| byte < b' ' && !b"\t\n\x0c\x1b\x1e".contains(&byte);
    let runs = start.chunk_by(|a, b| a == b).filter(|run| is_control(run[0])).count();
    runs > 2 + start.len() / 100
}

/// Decodes a file in any supported encoding, and converts all line endings to `\n`.
pub fn text_of(bytes: &[u8]) -> String {
    normalize_newlines(encoding::decode(bytes).text)
}

/// Converts all line endings to `\n`.
pub fn normalize_newlines(text: String) -> String {
    if !text.contains('\r') {
        return text;
    }
    let mut pieces = text.split('\r');
    let mut lines = String::with_capacity(text.len());
    lines.extend(pieces.next());
    for piece in pieces {
        lines.extend([if piece.starts_with('\n') { "" } else { "\n" }, piece]);
    }
    lines
}
