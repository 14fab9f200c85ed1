//! Joins the guide texts of all patterns at compile time. The order of the learning path, the order
//! of the rows in "Which pattern when?" and the home page's tagline come from here.
//!
//! Each pattern registers its text files in its `Profile`. It gives itself a rank on the learning
//! path (the suggested order of study). It also ranks each row that it adds to "Which pattern
//! when?". Lower ranks come first.
//!
//! The WebAssembly build is split into chunks that load on demand. Each assembled text is a
//! separate constant, so that a chunk contains only the texts that it uses.

use crate::patterns::PROFILES;
use lesson::registry::{Profile, split_first_line};

const COUNT: usize = PROFILES.len();
/// Maximum number of pieces in an assembled text.
const PIECES_MAX: usize = 256;

/// Concatenates a constant [`Pieces`] into a `&'static str`.
macro_rules! joined {
    ($pieces:expr) => {{
        const PIECES: Pieces = $pieces;
        const BYTES: [u8; PIECES.size()] = PIECES.bytes();
        match str::from_utf8(&BYTES) {
            Ok(text) => text,
            Err(_) => panic!("joined strings are valid UTF-8"),
        }
    }};
}

/// Evaluates to an array of (pattern name, the profile's field `$text`), in the order of the
/// learning path.
macro_rules! by_name {
    ($text:ident) => {{
        let (mut all, mut at) = ([("", ""); COUNT], 0);
        while at < COUNT {
            all[at] = (PATH[at].name, PATH[at].$text);
            at += 1;
        }
        all
    }};
}

/// The profiles in the order of the learning path, which is the order in which the home page
/// presents the patterns.
const PATH: [&Profile; COUNT] = learning_path();

pub(super) const HOME: &str = joined!(home(&PATH));
pub(super) const WHICH: &str = joined!(which(PROFILES));
pub(super) const CLOSINGS: &[(&str, &str)] = &by_name!(closing_page);
pub(super) const RECAPS: &[(&str, &str)] = &by_name!(recap_cards);
/// The number of chapters of each pattern, in the order of the learning path.
pub(super) const CHAPTER_COUNTS: [u8; COUNT] = chapter_counts();
pub(super) const TAGLINE: &str = joined!(tagline(COUNT));

const fn learning_path() -> [&'static Profile; COUNT] {
    let (mut path, mut sorted) = ([&PROFILES[0]; COUNT], 0);
    while sorted < COUNT {
        let (profile, mut at) = (&PROFILES[sorted], sorted);
        while at > 0 && path[at - 1].path_rank > profile.path_rank {
            path[at] = path[at - 1];
            at -= 1;
        }
        path[at] = profile;
        sorted += 1;
    }
    path
}

/// Counts the recap cards, because the home page loads no storyboard. A story without recap cards
/// has one chapter.
const fn chapter_counts() -> [u8; COUNT] {
    let (mut counts, mut at) = ([1; COUNT], 0);
    while at < COUNT {
        let (mut rest, mut cards) = (PATH[at].recap_cards, 0);
        while !rest.is_empty() {
            let line;
            (line, rest) = split_first_line(rest);
            cards += !line.trim_ascii().is_empty() as u8;
        }
        if cards > 0 {
            counts[at] = cards;
        }
        at += 1;
    }
    counts
}

/// Joins the patterns' texts for the home page. Each text is a heading with a question, followed by
/// the pattern's card. Consecutive patterns with the same question share one heading.
const fn home(path: &[&Profile]) -> Pieces {
    let (mut pieces, mut previous, mut at) = (Pieces::EMPTY, "", 0);
    while at < path.len() {
        let (question, card) = split_first_line(path[at].home_card);
        if !question.eq_ignore_ascii_case(previous) {
            pieces.push(if at == 0 { "" } else { "\n" });
            pieces.push(question);
        }
        pieces.insert_lines(0, card);
        previous = question;
        at += 1;
    }
    pieces
}

/// Joins all patterns' rows for the page "Which pattern when?". The rows are sorted by the number
/// in the `# rank N` heading above them.
const fn which(profiles: &[Profile]) -> Pieces {
    let (mut pieces, mut at) = (Pieces::EMPTY, 0);
    pieces.push("# which\n");
    while at < profiles.len() {
        let (mut rest, mut rank) = (profiles[at].which_pattern_rows, None);
        while !rest.is_empty() {
            let line;
            (line, rest) = split_first_line(rest);
            match (line.as_bytes(), rank) {
                ([b'#', ..], _) => rank = Some(parse_rank(line)),
                (_, Some(rank)) => pieces.insert_lines(rank, line),
                (_, None) => panic!("a pattern's which.txt must start with `# rank N`"),
            }
        }
        at += 1;
    }
    pieces
}

const fn parse_rank(heading: &str) -> u32 {
    if let Some((_, number)) = heading.split_at_checked("# rank ".len())
        && let Ok(rank) = u32::from_str_radix(number.trim_ascii(), 10)
    {
        return rank;
    }
    panic!("a heading in a pattern's which.txt must be `# rank N`")
}

/// Builds the tagline below the home page's headline, for `count` patterns.
const fn tagline(count: usize) -> Pieces {
    const NUMBERS: [&str; 13] = [
        "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
        "eleven", "twelve",
    ];
    let mut pieces = Pieces::EMPTY;
    pieces.push("Learn ");
    pieces.push(if count < NUMBERS.len() { NUMBERS[count] } else { "over a dozen" });
    pieces.push(" design patterns by crashing servers, losing messages, and ");
    pieces.push("watching what happens.");
    pieces
}

/// Strings to concatenate, sorted by rank. Strings of equal rank keep their insertion order.
struct Pieces {
    ranked: [(u32, &'static str); PIECES_MAX],
    count: usize,
}

impl Pieces {
    const EMPTY: Pieces = Pieces { ranked: [(0, ""); PIECES_MAX], count: 0 };

    /// Adds `text` with rank 0, the lowest.
    const fn push(&mut self, text: &'static str) {
        self.insert(0, text);
    }

    /// Adds `lines` with this rank, and appends a line break if they do not end with one.
    const fn insert_lines(&mut self, rank: u32, lines: &'static str) {
        self.insert(rank, lines);
        if !matches!(lines.as_bytes(), [.., b'\n']) {
            self.insert(rank, "\n");
        }
    }

    const fn insert(&mut self, rank: u32, text: &'static str) {
        assert!(self.count < PIECES_MAX, "the text has more than PIECES_MAX pieces");
        let mut at = self.count;
        while at > 0 && self.ranked[at - 1].0 > rank {
            self.ranked[at] = self.ranked[at - 1];
            at -= 1;
        }
        self.ranked[at] = (rank, text);
        self.count += 1;
    }

    /// Returns the length of the whole text, in bytes.
    const fn size(&self) -> usize {
        let (mut size, mut at) = (0, 0);
        while at < self.count {
            size += self.ranked[at].1.len();
            at += 1;
        }
        size
    }

    /// Returns the whole text. `N` must be its [`size`](Self::size).
    const fn bytes<const N: usize>(&self) -> [u8; N] {
        let (mut bytes, mut at) = ([0; N], 0);
        let mut rest = bytes.as_mut_slice();
        while at < self.count {
            let piece = self.ranked[at].1.as_bytes();
            let (target, after) = rest.split_at_mut(piece.len());
            target.copy_from_slice(piece);
            rest = after;
            at += 1;
        }
        bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn profile(home: &'static str, which_pattern_rows: &'static str) -> Profile {
        Profile { which_pattern_rows, ..Profile::new("", home) }
    }

    const THREE: [Profile; 3] = [
        profile("# question | A?\none\n", "# rank 30\nlast\n> run\n# rank 10\nfirst\n"),
        profile("# question | A?\ntwo", "# rank 20\nsecond"),
        profile("# question | B?\nthree\n", "# rank 20\r\nthird\n"),
    ];

    #[test]
    fn neighbors_with_the_same_question_share_a_heading() {
        let text = joined!(home(&THREE.each_ref()));
        assert_eq!(text, "# question | A?\none\ntwo\n\n# question | B?\nthree\n");
    }

    #[test]
    fn rows_of_all_patterns_are_ordered_by_rank() {
        assert_eq!(joined!(which(&THREE)), "# which\nfirst\nsecond\nthird\nlast\n> run\n");
    }

    #[test]
    fn the_tagline_counts_the_patterns() {
        assert!(joined!(tagline(9)).contains(" nine "));
        assert!(joined!(tagline(13)).contains(" over a dozen "));
    }
}
