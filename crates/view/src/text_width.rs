//! Text measurement for the diagram, the charts and the ring view: estimated widths, truncation
//! with an ellipsis, and the smallest font size. Scenes use `crates/lesson/src/draw/text.rs`
//! instead.

/// The smallest font size in a drawing.
pub const FONT_SIZE_MIN: f64 = 12.0;

/// A typeface, for estimating text widths.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Face {
    /// The proportional face, for prose.
    Sans,
    /// The monospace face, for versions, clocks and times.
    Mono,
}

/// Estimates the width of `text` at font size `size`, erring on the wide side.
pub fn text_width(text: &str, size: f64, face: Face) -> f64 {
    text.chars().map(|c| char_width(c, face)).sum::<f64>() * size
}

fn char_width(c: char, face: Face) -> f64 {
    match (face, c) {
        // East Asian characters and emoji are one em wide in either typeface.
        (_, '\u{1100}'..='\u{115f}' | '\u{2e80}'..='\u{ffdc}' | '\u{1f000}'..) => 1.0,
        (Face::Mono, _) => 0.61,
        // Widths in em, measured on DejaVu Sans, the widest of the page's fallback fonts.
        (Face::Sans, 'i' | 'j' | 'l' | '\'' | '|') => 0.29,
        (Face::Sans, 'f' | 'r' | 't' | '.' | ',' | ':' | ';' | ' ' | '-' | '(' | ')') => 0.40,
        (Face::Sans, 'm' | 'w' | 'M' | 'W' | '…' | '→' | '“' | '”') => 0.98,
        (Face::Sans, 'A'..='Z') => 0.70,
        (Face::Sans, _) => 0.63,
    }
}

/// Truncates `text` with an ellipsis so that it is at most `width` wide. Returns an empty string if
/// no character fits before the ellipsis.
pub fn truncate_to_width(text: &str, width: f64, size: f64, face: Face) -> String {
    if text_width(text, size, face) <= width {
        return text.to_string();
    }
    let mut remaining = width - char_width('…', face) * size;
    let mut out = String::new();
    for c in text.chars() {
        remaining -= char_width(c, face) * size;
        if remaining < 0.0 {
            break;
        }
        out.push(c);
    }
    let out = out.trim_end();
    if out.is_empty() {
        return String::new();
    }
    format!("{out}…")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_truncated_to_its_width() {
        let fits = |text: &str, width| truncate_to_width(text, width, 10.0, Face::Mono);
        assert_eq!(fits("v2", 20.0), "v2");
        assert_eq!(fits("a longer word", 40.0), "a lon…");
        assert_eq!(fits("two words", 31.0), "two…");
        assert_eq!(fits("anything", 3.0), "");
        assert_eq!(fits("記録記録", 30.0), "記録…");
    }
}
