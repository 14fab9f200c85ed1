//! Percent-encodes and decodes the values and free text in a link.

use percent_encoding::{percent_decode_str, percent_encode_byte};

/// Decodes free text, in which `+` stands for a space.
pub(super) fn decode_text(value: &str) -> String {
    decode(&value.replace('+', " ")).trim().to_string()
}

/// Encodes free text, with `+` for a space.
pub(super) fn encode_text(text: &str) -> String {
    encode_value(text.trim(), "-_.").replace("%20", "+")
}

/// Percent-encodes a value. A leading `3D` is escaped too. Otherwise `name=3D…` would look like
/// quoted-printable mail encoding, and the parser would decode it.
pub(super) fn encode_value(value: &str, unescaped: &str) -> String {
    let text = encode(value, unescaped);
    if text.starts_with("3D") { format!("%33{}", &text[1..]) } else { text }
}

/// Percent-encodes the last character if it is one of `chars`.
pub(super) fn escape_last(text: &mut String, chars: &[char]) {
    if let Some(last) = text.chars().next_back().filter(|last| chars.contains(last)) {
        text.pop();
        push_escaped(text, last);
    }
}

/// Percent-encodes everything but ASCII letters, digits and the characters in `unescaped`. If
/// `unescaped` contains `%`, a `%` is still encoded when two hexadecimal digits follow it. So `5%`
/// stays readable, but never looks like an escape.
pub fn encode(text: &str, unescaped: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for (at, c) in text.char_indices() {
        let escape = c == '%' && starts_with_hex_pair(&text.as_bytes()[at + 1..]);
        if !escape && (c.is_ascii_alphanumeric() || unescaped.contains(c)) {
            out.push(c);
        } else {
            push_escaped(&mut out, c);
        }
    }
    out
}

/// Undoes [`encode`]; a `%` that starts no valid pair stays, and invalid UTF-8 becomes `�`.
pub fn decode(text: &str) -> String {
    // `decode_utf8_lossy` would add more code to the first download.
    String::from_utf8_lossy(&percent_decode_str(text).collect::<Vec<u8>>()).into_owned()
}

fn push_escaped(out: &mut String, c: char) {
    for byte in c.encode_utf8(&mut [0; 4]).bytes() {
        out.push_str(percent_encode_byte(byte));
    }
}

fn starts_with_hex_pair(bytes: &[u8]) -> bool {
    matches!(bytes, [high, low, ..] if high.is_ascii_hexdigit() && low.is_ascii_hexdigit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percent_sign_is_escaped_only_where_it_would_look_like_an_escape() {
        for (text, encoded) in
            [("5%", "5%"), ("5%,a%f", "5%%2Ca%f"), ("5%25", "5%2525"), ("%é µ", "%%C3%A9%20µ")]
        {
            assert_eq!([encode(text, "%µ"), decode(encoded)], [encoded, text]);
        }
        assert_eq!(encode("5%", ""), "5%25");
        assert_eq!(decode("%c3%a9%FF+"), "é\u{fffd}+");
    }
}
