//! The text of a file that people have, however an editor or a spreadsheet has saved it.

/// What Windows-1252 says with the bytes from 0x80 on, where Latin-1 has no letters; five of them
/// say nothing.
const WINDOWS: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}',
    '\u{90}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

/// The text in `bytes`: UTF-8, UTF-16 with or without a mark, or else Windows-1252, in which
/// spreadsheets of Western Europe save.
pub fn text_of(bytes: &[u8]) -> String {
    let wide = |bytes: &[u8], number: fn([u8; 2]) -> u16| {
        let (pairs, _) = bytes.as_chunks::<2>();
        let units: Vec<u16> = pairs.iter().map(|pair| number(*pair)).collect();
        String::from_utf16_lossy(&units)
    };
    // Latin letters in UTF-16 without a mark have a zero in every pair.
    let zero = |at: usize| bytes.iter().skip(at).step_by(2).take(8).all(|byte| *byte == 0);
    match bytes {
        [0xff, 0xfe, rest @ ..] => wide(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => wide(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] => {
            String::from_utf8_lossy(rest).trim_start_matches('\u{feff}').to_string()
        }
        [_, 0, _, 0, ..] if zero(1) => wide(bytes, u16::from_le_bytes),
        [0, _, 0, _, ..] if zero(0) => wide(bytes, u16::from_be_bytes),
        _ => match std::str::from_utf8(bytes) {
            Ok(text) => text.to_string(),
            Err(_) => bytes.iter().copied().map(letter).collect(),
        },
    }
}

fn letter(byte: u8) -> char {
    match byte.checked_sub(0x80).and_then(|at| WINDOWS.get(usize::from(at))) {
        Some(letter) => *letter,
        None => char::from(byte),
    }
}

#[cfg(test)]
mod tests {
    use super::text_of;

    const TEXT: &str = "Zoë,“5 € – so”\n";

    #[test]
    fn a_text_is_the_same_however_it_was_saved() {
        let low = || TEXT.encode_utf16().flat_map(u16::to_le_bytes);
        let high = || TEXT.encode_utf16().flat_map(u16::to_be_bytes);
        let windows = b"Zo\xeb,\x935 \x80 \x96 so\x94\n".to_vec();
        for (how, bytes) in [
            ("UTF-8", TEXT.as_bytes().to_vec()),
            ("UTF-8 with a mark", [b"\xef\xbb\xbf", TEXT.as_bytes()].concat()),
            ("UTF-16", [0xff, 0xfe].into_iter().chain(low()).collect()),
            ("UTF-16, the high byte first", [0xfe, 0xff].into_iter().chain(high()).collect()),
            ("Windows-1252", windows),
        ] {
            assert_eq!(text_of(&bytes), TEXT, "{how}");
        }
        let plain = "Zoe,5 EUR: done\n";
        let bytes: Vec<u8> = plain.encode_utf16().flat_map(u16::to_be_bytes).collect();
        assert_eq!(text_of(&bytes), plain, "UTF-16 without a mark");
    }
}
