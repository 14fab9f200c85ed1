//! Shortens the host names of an imported log, so that each name fits beside its host's lane in the
//! diagram. Keeps the parts in which the names differ, so that the lanes stay distinguishable.

use sim::sorted::sort_by_key;

/// Maximum number of characters kept before and after a point at which names differ.
const CONTEXT: (usize, usize) = (3, 6);
/// Number of characters kept at the start of a name, in the longer label.
const HEAD: usize = 8;
/// Only this many characters of a name are compared.
const LENGTH_MAX: usize = 300;

/// Returns two labels for each name, the longer first. For example, next to
/// `checkout-service-bbbbb`, the name `checkout-service-aaaaa` gets `checkout…aaaaa` and `…aaaaa`.
pub(super) fn abbreviations<'n>(names: impl Iterator<Item = &'n str>) -> Vec<[String; 2]> {
    let names: Vec<Vec<char>> = names.map(|it| it.chars().take(LENGTH_MAX).collect()).collect();
    let mut order: Vec<usize> = (0..names.len()).collect();
    sort_by_key(&mut order, |at| &names[*at]);
    // For each name, the positions at which it first differs from one of the other names.
    let mut forks = vec![Vec::new(); names.len()];
    // In sorted order, it is enough to compare neighbors. `open` holds the positions at which the
    // current name first differs from the names before it. The second pass runs in reverse to cover
    // the names after it.
    for _ in 0..2 {
        let mut open: Vec<usize> = Vec::new();
        for pair in order.windows(2) {
            let same = names[pair[0]].iter().zip(&names[pair[1]]).take_while(|(a, b)| a == b);
            let common = same.count();
            open.retain(|fork| *fork < common);
            open.push(common);
            forks[pair[1]].extend_from_slice(&open);
        }
        order.reverse();
    }
    names
        .iter()
        .zip(&forks)
        .map(|(name, forks)| [HEAD, 0].map(|it| label(name, forks, it)))
        .collect()
}

/// Keeps the first `head` characters of `name`, and the words around `forks`, the positions at
/// which it branches off from other names.
fn label(name: &[char], forks: &[usize], head: usize) -> String {
    let mut is_kept: Vec<bool> = (0..name.len()).map(|at| at < head || forks.is_empty()).collect();
    for fork in forks.iter().copied() {
        let before = name[..fork].iter().rev().take(CONTEXT.0).take_while(|c| c.is_alphanumeric());
        let after = name.iter().skip(fork + 1).take(CONTEXT.1).take_while(|c| c.is_alphanumeric());
        is_kept[fork - before.count()..name.len().min(fork + 1 + after.count())].fill(true);
    }
    let mut label = String::new();
    for (c, is_kept) in name.iter().zip(is_kept) {
        if is_kept {
            label.push(*c);
        } else if !label.ends_with('…') {
            label.push('…');
        }
    }
    label
}
