//! Measures and wraps the text of a scene without a browser, and sets the smallest font size.

/// The smallest font size in a scene, in scene units. Its size on screen depends on how the page
/// scales the scene (see `Room::legible_in`).
pub const MIN_FONT_SIZE: f64 = 13.5;

/// Advance widths of printable ASCII in Noto Sans Bold, in hundredths of the font size. The other
/// fonts of the scene's font stack are about as wide or narrower.
const WIDTHS: [u8; 95] = [
    26, 29, 48, 65, 58, 91, 75, 27, 34, 34, 55, 58, 29, 33, 29, 42, 58, 58, 58, 58, 58, 58, 58, 58,
    58, 58, 29, 29, 58, 58, 58, 48, 90, 69, 68, 64, 74, 56, 55, 73, 77, 39, 34, 67, 57, 95, 82, 80,
    63, 80, 66, 56, 58, 76, 65, 97, 67, 63, 58, 34, 42, 34, 58, 42, 37, 61, 64, 52, 64, 60, 39, 64,
    66, 31, 31, 62, 31, 99, 66, 62, 64, 64, 46, 50, 44, 66, 57, 86, 58, 57, 49, 40, 56, 40, 58,
];

/// Returns an upper estimate of the width of `text` in bold at this font size.
pub fn width(text: &str, size: f64) -> f64 {
    let advance = |c: char| match c {
        ' '..='~' => u32::from(WIDTHS[c as usize - 32]),
        '\u{a0}' | '·' | '’' => 29,
        '−' | '≤' | '≠' | '×' | '“' | '”' | 'µ' => 62,
        '\u{a1}'..='\u{52f}' => 80,
        _ => 125,
    };
    f64::from(text.chars().map(advance).sum::<u32>()) * size / 100.0
}

/// Returns the first of `wordings` that is at most `max_width` wide at font size `size`, or the
/// last one if none is.
pub fn first_fitting<S: AsRef<str>>(wordings: &[S], size: f64, max_width: f64) -> &str {
    let mut all = wordings.iter().map(AsRef::as_ref);
    let shortest = all.clone().next_back().unwrap_or_default();
    all.find(|text| width(text, size) <= max_width).unwrap_or(shortest)
}

/// Breaks `text` into lines that are at most `max_width` wide, at spaces and at every `\n`. A word
/// that is wider than that gets a line of its own.
pub fn wrap(text: &str, size: f64, max_width: f64) -> Vec<String> {
    let mut lines = Vec::new();
    for paragraph in text.split('\n') {
        let mut line = String::new();
        for word in paragraph.split(' ') {
            let longer = if line.is_empty() { word.to_string() } else { format!("{line} {word}") };
            if line.is_empty() || width(&longer, size) <= max_width {
                line = longer;
            } else {
                lines.push(std::mem::replace(&mut line, word.to_string()));
            }
        }
        lines.push(line);
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrapping_keeps_every_word_and_respects_line_breaks() {
        let max_width = width("Where did it", 14.0);
        assert_eq!(
            wrap("Paid.\nWhere did it go?", 14.0, max_width),
            ["Paid.", "Where did it", "go?"]
        );
        assert_eq!(wrap("unbreakable", 14.0, 1.0), ["unbreakable"]);
    }

    #[test]
    fn the_longest_wording_that_fits_is_chosen() {
        let wordings = ["Write: Penicillin", "Write", "W"];
        assert_eq!(first_fitting(&wordings, 14.0, 60.0), "Write");
        assert_eq!(first_fitting(&wordings, 14.0, 1.0), "W");
    }
}
