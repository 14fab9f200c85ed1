//! Turns the bytes of a user's file into text, and words the note about guessed encodings.
//!
//! [`decode`] brings large tables. The page calls it only from chunks that a lesson does not load.

use crate::csv::BOM;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use lesson::pluralize;

/// Number of bytes that the detector sees after the first one that is not UTF-8. A whole log would
/// block the page for seconds.
const SAMPLE: usize = 256 << 10;

/// The content of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decoded {
    /// The text, without a byte order mark.
    pub text: String,
    /// The name of the guessed encoding, if the file is not Unicode.
    pub guess: Option<&'static str>,
}

/// Decodes UTF-8, UTF-16 with a byte order mark, or the likeliest legacy encoding.
pub fn decode(bytes: &[u8]) -> Decoded {
    let valid = Encoding::utf8_valid_up_to(bytes);
    let encoding = if valid == bytes.len() {
        UTF_8
    } else {
        let sample = &bytes[..bytes.len().min(valid + SAMPLE)];
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        // The file itself may be a prefix, as a log is that was cut inside a character.
        detector.feed(sample, false);
        detector.guess(None, Utf8Detection::Allow)
    };
    // A byte order mark overrides the guess.
    let (text, used, _) = encoding.decode(bytes);
    let is_unicode = used.output_encoding() == UTF_8;
    // Some programs add a mark to a file that already has one.
    let text = text.trim_start_matches(BOM).to_string();
    Decoded { text, guess: (!is_unicode).then(|| used.name()) }
}

impl Decoded {
    /// Returns the note for the user, if this is the only file and its encoding was guessed.
    pub fn note(&self, name: &str) -> Option<String> {
        let mut guesses = Guesses::default();
        guesses.add(name, self.guess);
        guesses.note()
    }
}

/// Rejects decoded text with NULs between its characters. Runs of NULs, which a crash or padding
/// leaves in a text file, are accepted.
pub fn check_is_text(name: &str, text: &str) -> Result<(), String> {
    if text.split('\0').filter(|piece| piece.len() == 1).nth(2).is_some() {
        return Err(format!("the file {name} is {NOT_TEXT}; save it as UTF-8 text"));
    }
    Ok(())
}

/// The possible causes of NULs in decoded text. Completes "The file is …".
pub const NOT_TEXT: &str = "binary, UTF-32, or UTF-16 without a byte order mark";

/// Collects the guessed encodings of any number of files for one note.
#[derive(Clone, Debug, Default)]
pub struct Guesses(Vec<Group>);

/// The files with one encoding.
#[derive(Clone, Debug)]
struct Group {
    encoding: &'static str,
    first_name: String,
    others: u64,
}

impl Guesses {
    /// Records the [`Decoded::guess`] of the file `name`.
    pub fn add(&mut self, name: &str, guess: Option<&'static str>) {
        let Some(encoding) = guess else { return };
        match self.0.iter_mut().find(|group| group.encoding == encoding) {
            Some(group) => group.others += 1,
            None => {
                let first_name = name.replace(char::is_control, " ");
                self.0.push(Group { encoding, first_name, others: 0 });
            }
        }
    }

    /// Returns one sentence that names each encoding and its first file.
    pub fn note(&self) -> Option<String> {
        let clause = |Group { encoding, first_name, others }: &Group| match others {
            0 => format!("{encoding} in “{first_name}”"),
            _ => format!("{encoding} in “{first_name}” and {}", pluralize(*others, "more file")),
        };
        let clauses = self.0.iter().map(clause).collect::<Vec<_>>().join(", and as ");
        (!self.0.is_empty()).then(|| {
            format!(
                "Text that is not valid UTF-8 was read as {clauses}; if letters look wrong, save \
                 the file as UTF-8."
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "Zoë,“5 € – so”\n";

    fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(to_bytes).collect()
    }

    #[test]
    fn unicode_is_read_without_its_mark_and_without_a_note() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in [
            TEXT.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            format!("\u{feff}{marked}").into_bytes(),
            utf16(&marked, u16::to_le_bytes),
            utf16(&marked, u16::to_be_bytes),
        ] {
            assert_eq!(decode(&bytes), Decoded { text: TEXT.to_string(), guess: None });
        }
        assert_eq!(decode(b"").note("empty"), None);
    }

    #[test]
    fn a_short_list_in_a_code_page_keeps_its_names() {
        for (name, expected, encoding) in [
            (&b"\xa3ukasz \xafak"[..], "Łukasz Żak", "windows-1250"),
            (b"\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2", "Иван Петров", "windows-1251"),
            (b"Zo\xeb, J\xf6rg", "Zoë, Jörg", "windows-1252"),
            (b"Zo\xeb,\x935 \x80 \x96 so\x94", "Zoë,“5 € – so”", "windows-1252"),
        ] {
            let decoded = decode(&[b"Name,Email\r\n", name, b",a@example.edu\r\n"].concat());
            assert_eq!(decoded.text, format!("Name,Email\r\n{expected},a@example.edu\r\n"));
            assert_eq!(decoded.guess, Some(encoding));
        }
    }

    #[test]
    fn a_code_page_is_recognized_after_much_ascii() {
        let bytes =
            [&b"a,b\n".repeat(SAMPLE)[..], b"\xc8\xe2\xe0\xed \xcf\xe5\xf2\xf0\xee\xe2,b\n"]
                .concat();
        assert!(decode(&bytes).text.ends_with("a,b\nИван Петров,b\n"));
    }

    #[test]
    fn damaged_or_mixed_utf8_gets_a_note() {
        for bytes in [&b"z\xc3\xbcrich \xff\n"[..], b"z\xc3\xbcrich\nZo\xeb, J\xf6rg\n"] {
            assert!(decode(bytes).note("a.csv").is_some_and(|it| it.contains("not valid UTF-8")));
        }
    }

    #[test]
    fn utf8_that_is_cut_inside_its_last_character_keeps_its_other_letters() {
        let whole = "zürich,köln\nzürich,Grö".as_bytes();
        assert_eq!(decode(&whole[..whole.len() - 1]).text, "zürich,köln\nzürich,Gr\u{fffd}");
    }

    #[test]
    fn utf16_without_a_mark_is_refused_but_padding_is_not() {
        for text in ["Zoe,5 EUR: done\n", TEXT, "Иван,a@example.edu\n"] {
            for bytes in [utf16(text, u16::to_le_bytes), utf16(text, u16::to_be_bytes)] {
                let why = check_is_text("a.csv", &decode(&bytes).text).expect_err(text);
                assert!(why.contains("UTF-16 without a byte order mark"), "{why}");
            }
        }
        assert_eq!(check_is_text("a.csv", "a,b\n\0\0\0\0c,d\n\0\0\0\0"), Ok(()));
    }

    #[test]
    fn many_files_share_one_note() {
        let mut guesses = Guesses::default();
        guesses.add("plain.csv", None);
        guesses.add("class\n.csv", Some("windows-1250"));
        (0..300).for_each(|at| guesses.add(&format!("{at}.txt"), Some("windows-1251")));
        let expected = "Text that is not valid UTF-8 was read as windows-1250 in “class .csv”, and \
                        as windows-1251 in “0.txt” and 299 more files; if letters look wrong, \
                        save the file as UTF-8.";
        assert_eq!(guesses.note().as_deref(), Some(expected));
    }
}
