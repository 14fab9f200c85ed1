//! Line wrapping for saved pictures and films, because SVG does not wrap text itself. Terms such as
//! "Clinic A" stay on one line, and a text that is too long is cut off with "…".

/// Wraps `text` to `width` in at most `max_lines` lines. `width_of` returns the width of a string.
/// Truncated text ends with "…".
pub fn lines(
    text: &str,
    width: f64,
    max_lines: usize,
    width_of: &dyn Fn(&str) -> f64,
) -> Vec<String> {
    let (mut all, mut line) = (Vec::new(), String::new());
    for word in terms(text) {
        let longer = if line.is_empty() { word.to_string() } else { format!("{line} {word}") };
        if width_of(&longer) <= width {
            line = longer;
            continue;
        }
        if !line.is_empty() {
            all.push(std::mem::take(&mut line));
        }
        // User text can contain words longer than a line.
        for ch in word.chars() {
            line.push(ch);
            if width_of(&line) > width && line.chars().count() > 1 {
                line.pop();
                all.push(std::mem::replace(&mut line, ch.to_string()));
            }
        }
    }
    all.push(line);
    all.retain(|line| !line.is_empty());
    if all.len() > max_lines {
        all.truncate(max_lines);
        if let Some(last) = all.last_mut() {
            while width_of(&format!("{last}…")) > width && last.pop().is_some() {}
            last.push('…');
        }
    }
    all
}

/// Splits text into unbreakable words. `Clinic A` and `W = 3` each count as one.
fn terms(text: &str) -> Vec<String> {
    let mut all: Vec<String> = Vec::new();
    for word in text.split(' ').filter(|word| !word.is_empty()) {
        let is_code = word.trim_end_matches(['.', ',', ':']).len() == 1;
        let is_name = |last: &str| {
            last.starts_with(char::is_uppercase) && last.chars().all(char::is_alphabetic)
        };
        match all.last_mut() {
            Some(last) if word == "=" || last.ends_with('=') || is_code && is_name(last) => {
                last.push(' ');
                last.push_str(word);
            }
            _ => all.push(word.to_string()),
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wrapped(text: &str, max_lines: usize) -> Vec<String> {
        lines(text, 10.0, max_lines, &|text| text.chars().count() as f64)
    }

    #[test]
    fn words_stay_whole_where_they_can() {
        assert_eq!(wrapped("A clinic has  the record", 9), ["A clinic", "has the", "record"]);
        assert_eq!(wrapped("", 9), [""; 0]);
        assert_eq!(wrapped("so aaaaaaaaaaaaaaa it is", 9), ["so", "aaaaaaaaaa", "aaaaa it", "is"]);
        assert_eq!(wrapped("A clinic has the record", 2), ["A clinic", "has the…"]);
        assert_eq!(wrapped("aaaaaaaaaaaa", 1), ["aaaaaaaaa…"]);
        assert_eq!(wrapped("a", 0), [""; 0]);
    }

    #[test]
    fn names_and_equations_are_not_broken() {
        assert_eq!(wrapped("to Clinic A. waits W = 3", 9), ["to", "Clinic A.", "waits", "W = 3"]);
    }
}
