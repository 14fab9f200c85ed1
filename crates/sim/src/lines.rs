//! A set of lines in a pattern's pseudocode, such as those that a step executed or that the learner
//! has switched off. Its capacity limits an algorithm to 64 named lines.

use std::fmt;

/// A bit set of pseudocode lines, each numbered below 64. A single line is represented as a
/// one-element set. A pattern can convert its own enum of lines into this type, and so refer to
/// lines by name.
#[derive(Copy, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Lines(u64);

impl Lines {
    /// The empty set.
    pub const NONE: Lines = Lines(0);

    /// Returns the set that contains only line `number`.
    ///
    /// # Panics
    ///
    /// If `number` is above 63.
    pub const fn at(number: u8) -> Lines {
        assert!(number < 64, "an algorithm has at most 64 lines");
        Lines(1 << number)
    }

    /// Returns the union with `others`.
    pub const fn with(self, others: Lines) -> Lines {
        Lines(self.0 | others.0)
    }

    /// Returns this set minus `others`.
    pub const fn without(self, others: Lines) -> Lines {
        Lines(self.0 & !others.0)
    }

    /// Whether the two sets intersect.
    pub const fn intersects(self, others: Lines) -> bool {
        self.0 & others.0 != 0
    }

    /// Whether the set is empty.
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the line numbers in ascending order.
    pub fn numbers(self) -> impl DoubleEndedIterator<Item = u8> {
        (0..64).filter(move |number| self.intersects(Lines::at(*number)))
    }
}

impl fmt::Debug for Lines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.numbers()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::Lines;

    #[test]
    fn lines_are_a_set() {
        let some = Lines::at(0).with(Lines::at(63)).with(Lines::at(5));
        assert_eq!(some.numbers().collect::<Vec<_>>(), [0, 5, 63]);
        assert_eq!(some.numbers().next_back(), Some(63));
        assert!(
            some.intersects(Lines::at(5)) && !some.without(Lines::at(5)).intersects(Lines::at(5))
        );
        assert!(Lines::NONE.is_empty() && some.without(some).is_empty());
        assert_eq!(format!("{some:?}"), "{0, 5, 63}");
    }
}
