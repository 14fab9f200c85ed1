//! Shrinks the page's download by renaming the wasm module's imports. The hash in each name is
//! replaced with a sequence number.
//!
//! wasm-bindgen appends a 64-bit hash to each import name. The names appear both in the module and
//! in the script that provides the imports. There are hundreds of such names. Hashes do not
//! compress, so they would add 7 KB to a first visit. A new name has the same length as the old
//! one, so the module stays valid without being encoded again.

use std::collections::BTreeMap;
use std::ops::Range;

const PREFIX: &[u8] = b"__wbg_";
const DIGITS: usize = 16;

/// Renames the imports in `module` and in the `script` that provides them.
pub(super) fn renumber(script: &mut [u8], module: &mut [u8]) {
    // Overloads differ only in their hashes, so they need different numbers. The numbering restarts
    // at 0 for each stem (the name without its hash).
    let mut hashes: BTreeMap<Vec<u8>, Vec<Vec<u8>>> = BTreeMap::new();
    for bytes in [script, module] {
        for name in hashed_names(bytes) {
            let (stem, hash) = bytes[name.clone()].split_at_mut(name.len() - DIGITS);
            let known = hashes.entry(stem.to_vec()).or_default();
            let number = known.iter().position(|it| it == hash).unwrap_or_else(|| {
                known.push(hash.to_vec());
                known.len() - 1
            });
            hash.copy_from_slice(format!("{number:0DIGITS$x}").as_bytes());
        }
    }
}

/// Returns the positions of the names that start with [`PREFIX`] and end with `_` and a hash.
fn hashed_names(bytes: &[u8]) -> Vec<Range<usize>> {
    let is_name_byte = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
    let (mut names, mut at) = (Vec::new(), 0);
    while at < bytes.len() {
        if !bytes[at..].starts_with(PREFIX) {
            at += 1;
            continue;
        }
        let end = at + bytes[at..].iter().take_while(is_name_byte).count();
        let last_word = bytes[at..end].rsplit(|byte| *byte == b'_').next().unwrap_or_default();
        if last_word.len() == DIGITS && last_word.iter().all(u8::is_ascii_hexdigit) {
            names.push(at..end);
        }
        at = end;
    }
    names
}

#[cfg(test)]
mod tests {
    use super::renumber;

    #[test]
    fn overloads_stay_distinct_and_get_the_same_names_in_both_files() {
        let mut script = *b"__wbg_new_4687d8d8c2017d52: f, __wbg_new_1f9d30630b8b1d3d: g, \
            __wbg_x_1f9d30630b8b1d3d: h, __wbg_init, __wbg_get_imports()";
        let mut module = *b"\x1a__wbg_new_1f9d30630b8b1d3d\0\x01\x1a__wbg_new_4687d8d8c2017d52\0";
        renumber(&mut script, &mut module);
        assert_eq!(
            str::from_utf8(&script).unwrap(),
            "__wbg_new_0000000000000000: f, __wbg_new_0000000000000001: g, \
             __wbg_x_0000000000000000: h, __wbg_init, __wbg_get_imports()"
        );
        assert_eq!(
            &module,
            b"\x1a__wbg_new_0000000000000001\0\x01\x1a__wbg_new_0000000000000000\0"
        );
    }
}
