//! The form of a source text in a link: a version digit, then raw DEFLATE in URL-safe Base64.

use std::fmt;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

use crate::limits;

const VERSION: char = '1';
const BEST_COMPRESSION: u8 = 9;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnpackError {
    UnknownVersion,
    Damaged,
    TooLong,
}

impl fmt::Display for UnpackError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::UnknownVersion => "The code in this link has a format that the lab cannot read.",
            Self::Damaged => "The code in this link is damaged. Was the link cut off?",
            Self::TooLong => "The code in this link is longer than 16 KB.",
        })
    }
}

impl std::error::Error for UnpackError {}

/// Packs `source` into letters, digits, `-` and `_`.
pub fn pack(source: &str) -> String {
    let deflated = compress_to_vec(source.as_bytes(), BEST_COMPRESSION);
    format!("{VERSION}{}", URL_SAFE_NO_PAD.encode(deflated))
}

/// Reverses [`pack`]. Inflating stops at [`limits::SOURCE_BYTES_MAX`].
pub fn unpack(packed: &str) -> Result<String, UnpackError> {
    let encoded = packed.strip_prefix(VERSION).ok_or(UnpackError::UnknownVersion)?;
    if encoded.len() > 2 * limits::SOURCE_BYTES_MAX {
        return Err(UnpackError::TooLong);
    }
    let deflated = URL_SAFE_NO_PAD.decode(encoded).map_err(|_| UnpackError::Damaged)?;
    match decompress_to_vec_with_limit(&deflated, limits::SOURCE_BYTES_MAX) {
        Ok(bytes) => String::from_utf8(bytes).map_err(|_| UnpackError::Damaged),
        Err(error) if error.status == TINFLStatus::HasMoreOutput => Err(UnpackError::TooLong),
        Err(_) => Err(UnpackError::Damaged),
    }
}

#[cfg(test)]
mod tests {
    use super::{UnpackError, limits, pack, unpack};

    #[test]
    fn a_source_up_to_the_limit_survives_packing() {
        for source in ["", "log(\"é → 🙂\");\r\n", &"x".repeat(limits::SOURCE_BYTES_MAX)] {
            let packed = pack(source);
            assert!(packed.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c)));
            assert_eq!(unpack(&packed).as_deref(), Ok(source));
        }
    }

    #[test]
    fn a_short_link_cannot_inflate_beyond_the_limit() {
        for bytes in [limits::SOURCE_BYTES_MAX + 1, 1 << 20] {
            assert_eq!(unpack(&pack(&" ".repeat(bytes))), Err(UnpackError::TooLong));
        }
    }

    #[test]
    fn a_link_that_was_cut_off_is_reported() {
        let packed = pack("on(\"take\", (msg) => reply(msg, { number: 1 }));");
        for end in 1..packed.len() - 1 {
            assert_eq!(unpack(&packed[..end]), Err(UnpackError::Damaged), "{end}");
        }
        assert_eq!(unpack("2AAAA"), Err(UnpackError::UnknownVersion));
    }
}
