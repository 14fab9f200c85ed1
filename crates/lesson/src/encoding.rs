//! Detects the encoding of a class list, a worksheet or a log file, and decodes the file. The
//! supported encodings are UTF-8, UTF-16 and Windows-1252.

/// The Windows-1252 characters for the bytes 0x80 to 0x9f, where Latin-1 has control codes. Five of
/// these bytes are unassigned.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}',
    '\u{90}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

/// Decodes `bytes` as UTF-8, or as UTF-16 with or without a byte order mark. Falls back to
/// Windows-1252, which Western European spreadsheets write.
pub fn decode_text(bytes: &[u8]) -> String {
    let decode_utf16 = |bytes: &[u8], to_unit: fn([u8; 2]) -> u16| {
        let (pairs, _) = bytes.as_chunks::<2>();
        let units: Vec<u16> = pairs.iter().map(|pair| to_unit(*pair)).collect();
        String::from_utf16_lossy(&units)
    };
    // Without a byte order mark, detect UTF-16 by the zero byte in each Latin character.
    let has_zeros_at = |at: usize| {
        let is_latin = |pair: &[u8; 2]| pair[at] == 0 && pair[1 - at] != 0;
        bytes.as_chunks::<2>().0.iter().take(8).all(is_latin)
    };
    match bytes {
        [0xff, 0xfe, rest @ ..] => decode_utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => decode_utf16(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] => {
            String::from_utf8_lossy(rest).trim_start_matches('\u{feff}').to_string()
        }
        [_, 0, _, 0, ..] if has_zeros_at(1) => decode_utf16(bytes, u16::from_le_bytes),
        [0, _, 0, _, ..] if has_zeros_at(0) => decode_utf16(bytes, u16::from_be_bytes),
        _ => match std::str::from_utf8(bytes) {
            Ok(text) => text.to_string(),
            Err(_) => decode_invalid_utf8(bytes),
        },
    }
}

/// Decodes text that is not valid UTF-8.
///
/// If at least half of its non-ASCII sequences are valid, it is read as damaged UTF-8. Otherwise,
/// only its invalid lines are read as Windows-1252, because it may join files in both encodings.
fn decode_invalid_utf8(bytes: &[u8]) -> String {
    let (mut valid, mut invalid) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        // Each non-ASCII character has exactly one byte of 0xc0 or above: its first.
        valid += chunk.valid().bytes().filter(|byte| *byte >= 0xc0).count();
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    if valid >= invalid {
        return String::from_utf8_lossy(bytes).into_owned();
    }
    let mut text = String::with_capacity(bytes.len());
    for line in bytes.split_inclusive(|byte| matches!(byte, b'\n' | b'\r')) {
        match std::str::from_utf8(line) {
            Ok(line) => text.push_str(line),
            Err(_) => text.extend(line.iter().copied().map(decode_windows_1252)),
        }
    }
    text
}

fn decode_windows_1252(byte: u8) -> char {
    match byte.checked_sub(0x80).and_then(|at| WINDOWS_1252.get(usize::from(at))) {
        Some(character) => *character,
        None => char::from(byte),
    }
}

#[cfg(test)]
mod tests {
    use super::decode_text;

    const TEXT: &str = "Zoë,“5 € – so”\n";

    #[test]
    fn a_bad_byte_affects_only_itself_or_its_line() {
        assert_eq!(decode_text(b"z\xc3\xbcrich \xff\n"), "zürich \u{fffd}\n");
        assert_eq!(decode_text(b"z\xc3\xbcrich\nZo\xeb, J\xf6rg\n"), "zürich\nZoë, Jörg\n");
    }

    #[test]
    fn every_encoding_decodes_to_the_same_text() {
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
            assert_eq!(decode_text(&bytes), TEXT, "{how}");
        }
        let plain = "Zoe,5 EUR: done\n";
        let bytes: Vec<u8> = plain.encode_utf16().flat_map(u16::to_be_bytes).collect();
        assert_eq!(decode_text(&bytes), plain, "UTF-16 without a mark");
    }
}
