//! Numbers a bookmarked part as its lesson does. A bookmark counts through all chapters, but a
//! lesson starts again in each.

/// One line for each pattern, with its name and the number of parts in each chapter. The home page
/// loads no storyboard. `UPDATE=1 cargo test --test all golden::` writes the file.
const CHAPTER_LENGTHS: &str = include_str!("../texts/chapter_lengths.txt");

fn chapter_lengths(pattern: &str) -> Vec<u32> {
    let line = CHAPTER_LENGTHS.lines().find(|line| line.split(' ').next() == Some(pattern));
    line.unwrap_or_default().split(' ').filter_map(|word| word.parse().ok()).collect()
}

/// Returns the place of `part`, out of `total` in the whole story: "Chapter 2, part 3 of 9". Any
/// other total is already that of a text lesson or of a single run.
pub(super) fn part_number(pattern: &str, part: u32, total: u32) -> String {
    let lengths = chapter_lengths(pattern);
    if lengths.iter().sum::<u32>() == total {
        let mut rest = part;
        for (chapter, length) in (1..).zip(lengths) {
            if rest <= length {
                return format!("Chapter {chapter}, part {rest} of {length}");
            }
            rest -= length;
        }
    }
    format!("Part {part} of {total}")
}
