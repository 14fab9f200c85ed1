//! The moments at which the user left the latest entries of the browser's history. They are kept in
//! the tab's storage, one per line and the newest first.

use crate::browser::{read_in_tab, write_in_tab};

const KEY: &str = "patternscope-moments";
/// Older moments are dropped once the text is this long.
const TEXT_BYTES: usize = 200_000;

/// The state in which an entry was left.
pub struct Moment {
    /// The fragment of that moment, unless it is the one with which the entry was opened.
    pub address: Option<String>,
    pub is_playing: bool,
}

/// Returns the moment of the entry `id`.
pub fn find(id: &str) -> Option<Moment> {
    let text = read_in_tab(KEY);
    let line = text.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(' '))?;
    let (state, address) = line.split_once(' ')?;
    let address = (!address.is_empty()).then(|| address.to_string());
    Some(Moment { address, is_playing: state == "playing" })
}

/// Replaces or removes the moment of the entry `id`.
pub fn keep(id: &str, moment: Option<Moment>) {
    let mut text = moment.map_or_else(String::new, |Moment { address, is_playing }| {
        let state = if is_playing { "playing" } else { "paused" };
        format!("{id} {state} {}\n", address.unwrap_or_default())
    });
    for line in read_in_tab(KEY).split_inclusive('\n') {
        if text.len() < TEXT_BYTES && line.split(' ').next() != Some(id) {
            text += line;
        }
    }
    write_in_tab(KEY, &text);
}

/// Removes all moments.
pub fn forget() {
    write_in_tab(KEY, "");
}
