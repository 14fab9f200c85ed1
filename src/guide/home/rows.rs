//! Arranges the home page's sections in rows of four cards. The patterns keep the order of the
//! learning path, and the other sections fill the gaps between them.

/// Number of cards in a row on a wide screen. `home.css` has the same number.
const COLUMNS: usize = 4;

/// A heading with its cards.
pub(super) struct Section<T> {
    /// Number of columns that it takes.
    pub width: usize,
    pub content: T,
}

/// Returns the contents in reading order. A filler that completes no row comes last.
pub(super) fn arranged<T>(path: Vec<Section<T>>, mut fillers: Vec<Section<T>>) -> Vec<T> {
    let mut all = Vec::new();
    let mut free = COLUMNS;
    for section in path {
        let width = section.width.min(COLUMNS);
        if width > free {
            if let Some(index) = fillers.iter().position(|filler| filler.width == free) {
                all.push(fillers.remove(index).content);
            }
            free = COLUMNS;
        }
        free -= width;
        all.push(section.content);
    }
    all.extend(fillers.into_iter().map(|filler| filler.content));
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn order(path: &[&'static str], fillers: &[&'static str]) -> String {
        let sections = |all: &[&'static str]| {
            all.iter().map(|&content| Section { width: content.len(), content }).collect()
        };
        arranged(sections(path), sections(fillers)).concat()
    }

    #[test]
    fn a_filler_completes_the_first_row_that_it_fits() {
        assert_eq!(order(&["aa", "bb", "ccc", "dd", "eeee"], &["YY", "X"]), "aabbcccXddYYeeee");
    }

    #[test]
    fn a_filler_without_a_gap_comes_last() {
        assert_eq!(order(&["aaaaa", "bb", "cc"], &["X"]), "aaaaabbccX");
    }
}
